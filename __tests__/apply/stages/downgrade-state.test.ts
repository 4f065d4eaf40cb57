import { expect, it } from 'vitest'
import type { ApplyContext } from '../../../src/apply/context.js'
import { withDowngradeState } from '../../../src/apply/stages/downgrade.js'
import { Failure, failureFacts } from '../../../src/failure.js'
import * as w from '../../plan/fixtures.js'

it('the error of an unfinished downgrade gives the version that undoes it', () => {
  const from = ['3.5.33', '3.6.9', '3.6.15'].map((version, index) => ({ member: w.names[index], version }))
  const stages = [{ kind: 'end-downgrade', items: from }]
  const context = { plan: { upgrade: { from, to: '3.5.33' }, stages }, observed: w.convergedState }
  const error = withDowngradeState(new Failure({ what: 'cancelled' }), context as unknown as ApplyContext)
  expect(failureFacts(error).state).toBe(
    'the downgrade is unfinished, and a deploy with version 3.6.15 undoes it',
  )
})
