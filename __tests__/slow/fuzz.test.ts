import { describe, expect, it } from 'vitest'
import { fuzz, SEED, shared } from '../parsers/fuzz.js'
import { PARSERS } from '../parsers/registry.js'

const CASES = 30_000

describe(`parsers neither crash nor misbehave on ${CASES} mutated inputs`, { timeout: 300_000 }, () => {
  it.each(shared(PARSERS, CASES).map(([parser, cases]) => [parser.name, parser, cases] as const))(
    '%s',
    async (_, parser, cases) => expect(await fuzz(parser, cases, SEED)).toBe(undefined),
  )
})
