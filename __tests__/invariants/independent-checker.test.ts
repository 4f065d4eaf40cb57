import { expect, it } from 'vitest'
import { textOf } from '../workflows/workflow.js'

it.each(['defaults/checker', 'support/writers', 'support/member-gateway'])(
  'the checker of the default path imports nothing from src/ in %s.ts',
  (file) => {
    expect(textOf(`__tests__/e2e/${file}.ts`)).not.toMatch(/from '.*\/src\//)
  },
)
