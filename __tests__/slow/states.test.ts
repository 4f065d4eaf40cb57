import { existsSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { renderMessage } from '../../src/message.js'
import { type StepPlan, stepsIn } from '../../src/plan/plan.js'
import type { StageKind } from '../../src/plan/stage.js'
import { workFingerprint } from '../../src/plan/steps/digest.js'
import { answerTo } from '../plan/states/answers.js'
import { members, REAL, STATE_NAMES, type StateName } from '../plan/states/hosts.js'
import { statesPage } from '../plan/states/page.js'
import { type Hosts, isPossible } from '../plan/states/fixtures.js'

const PAGE = '../../docs/develop/states.md'

/** The stages that may run on a host that is already in the desired state. */
const HARMLESS: readonly StageKind[] = ['fetch', 'snapshot', 'late-save-snapshots', 'prune', 'verify']

const pairs = (others: number): readonly Hosts[] =>
  STATE_NAMES.flatMap((one, at) =>
    STATE_NAMES.slice(at).map((two) => [...Array<StateName>(others).fill('healthy'), one, two]),
  ).filter(isPossible)

describe('the plans for every host state and every pair of host states', () => {
  it('match docs/develop/states.md (script/generate states)', { timeout: 600_000 }, async () => {
    await expect(statesPage()).toMatchFileSnapshot(PAGE)
  })

  it.each([1, 3])(
    'do not change the %i healthy hosts, or a host with data of another cluster',
    { timeout: 600_000 },
    (others) => {
      const touched = pairs(others).flatMap((states) =>
        answerTo(states).plans.flatMap(({ stages }) =>
          stages.flatMap(({ kind, items }) =>
            items.flatMap(({ member }) => {
              const state = states[members.findIndex(({ name }) => name === member)]
              const isOthers = state === 'foreign' || (state === 'healthy' && !HARMLESS.includes(kind))
              return isOthers ? [`${states.join(', ')}: ${kind} ${member}`] : []
            }),
          ),
        ),
      )
      expect(touched).toEqual([])
    },
  )

  it('predict all later steps, unless they are marked as open-ended', { timeout: 600_000 }, () => {
    const workOf = (steps: readonly StepPlan[]) => steps.map(({ stages }) => workFingerprint(stages))
    for (const states of [...pairs(1), ...pairs(3)]) {
      const { plans, blocked } = answerTo(states)
      const [first] = plans
      if (first?.openEnd?.includes('refused'))
        expect(blocked, `${states.join(', ')}: ${first.warnings?.map(renderMessage).join()}`).toBeDefined()
      if (first === undefined || first.openEnd !== undefined) continue
      expect(workOf(stepsIn(first)), states.join(', ')).toEqual(workOf(plans))
      expect(blocked, states.join(', ')).toBeUndefined()
    }
  })

  it('cite only end-to-end tests that exist', () => {
    for (const name of Object.values(REAL)) {
      expect(existsSync(new URL(`../e2e/${name}.test.ts`, import.meta.url))).toBe(true)
    }
  })
})
