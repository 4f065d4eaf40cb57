import { describe, expect, it } from 'vitest'
import { rollingRestartTask } from '../../src/apply/tasks.js'
import type { Desired } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { stepsIn } from '../../src/plan/plan.js'
import { membersIn } from '../../src/plan/stage.js'
import { type Decision, decideNextStep, planFrom } from '../../src/run/deploy/decide.js'
import { withApprovedMembers, withSparedMember } from '../../src/run/deploy/first-stage.js'
import type { Run } from '../../src/run/run.js'
import { cluster, running, statuses } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { requestOf } from '../request.fixture.js'

const [one, two, three] = w.names as [string, string, string]
const [OLD, NEW] = ['3.5.33', '3.6.14']

const ledBy = (leader: number, versions = [OLD, OLD, OLD]): Observed => ({
  ...running(...versions),
  cluster: { ...cluster, statuses: statuses(leader, versions) },
})

const runOf = (change: Partial<Desired>): Run => {
  const desired = { ...w.desired, stopAfter: 1, ...change }
  const ci = { info: () => {}, warning: () => {} }
  return {
    ci,
    desired,
    inputs: { request: requestOf(desired) },
    progress: {},
    startedAt: w.now,
  } as unknown as Run
}

const decide = (seen: Observed, change: Partial<Desired> = {}) => {
  const run = runOf(change)
  const spared = withSparedMember(run, seen)
  const { observed, planned } = withApprovedMembers(run, { observed: spared, planned: planFrom(run, spared) })
  const decision = decideNextStep(run, observed, undefined, planned)
  return { ...run.progress, decision, observed, staged: stagedBy(decision) }
}

const stagedBy = ({ plan }: Decision): readonly string[] => membersIn(stepsIn(plan).at(-1)!.stages, 'roll')

describe('the first stage of a rollout', () => {
  it.each<[number, Desired['stopAfter'] & {}, readonly string[]]>([
    [0, 1, [two]],
    [1, 1, [one]],
    [0, 'all-but-one', [two, three]],
    [1, 'all-but-one', [one, three]],
  ])('spares the leader %i with stop-after %s', (leader, stopAfter, expected) => {
    expect(decide(ledBy(leader), { stopAfter }).staged).toEqual(expected)
  })

  it('is followed by stages in the order of hosts', () => {
    expect(decide(ledBy(0, [OLD, NEW, OLD]), { stopAfter: 2 }).staged).toEqual([one])
  })

  it.each([0, 1, 2])('restarts the approved member, although member %i leads by then', (leader) => {
    const expectPlan = decide(ledBy(0), { mode: 'plan' }).planDigest!
    expect(decide(ledBy(leader), { expectPlan }).staged).toEqual([two])
    expect(decide(ledBy(leader), { mode: 'plan' }).equivalentDigests).toContain(expectPlan)
  })

  it.each([0, 1, 2])(
    'accepts the digest of a stage in the order of hosts while member %i leads',
    (leader) => {
      const planning = runOf({ mode: 'plan' })
      decideNextStep(planning, ledBy(0))
      expect(decide(ledBy(leader), { expectPlan: planning.progress.planDigest! }).staged).toEqual([one])
    },
  )

  it('refuses the digest of a stage with another limit', () => {
    const expectPlan = decide(ledBy(0), { mode: 'plan', stopAfter: 2 }).planDigest!
    expect(() => decide(ledBy(0), { expectPlan })).toThrow(/expect-plan/)
  })

  it('keeps its choice after earlier steps, which move the leadership to a member that it spares', () => {
    const { decision, observed, staged } = decide(ledBy(0, ['3.5.16', '3.5.16', '3.5.16']))
    expect([decision.laterSteps.length > 0, staged]).toEqual([true, [two]])
    expect(withSparedMember(runOf({}), ledBy(2), decision).sparedMember).toBe(one)
    const { members } = rollingRestartTask({ desired: decision.target, observed, plan: decision.plan })
    expect(members.filter(({ heldBack }) => heldBack).map(({ name }) => name)).toEqual([two])
  })
})
