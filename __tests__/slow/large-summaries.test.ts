import * as fc from 'fast-check'
import { it } from 'vitest'
import { expectBounded } from '../report/harmless.js'

const huge = fc.record({
  text: fc.constantFrom('x', 'ü'.repeat(60), '<'.repeat(3000), '```\n', '| |'),
  many: fc.constantFrom(1, 30, 3000),
})

it.each(await fc.sample(fc.tuple(huge, huge, huge), { numRuns: 10 }))(
  'a summary of very large results stays below 1 MiB and well-formed: sample %#',
  { timeout: 600_000 },
  (a, b, c) => expectBounded(a, b, c),
)
