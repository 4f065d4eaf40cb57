/** The simulation of membership changes must detect an engine that violates an invariant. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Engine } from '../../src/engine/engine.js'
import { MEMBER_RULES } from '../../src/engine/members.js'
import { PASSED, type RolloutResult, type RolloutTask } from '../../src/engine/driver.js'
import { checkProperty } from '../check-property.js'
import { GOOD, type Hands } from '../simulation/members-stages.js'
import { memberScenarios, simulateMembers } from '../simulation/members.js'
import { SEED } from '../simulation/play.js'

const { join, remove, stages } = GOOD

/** Treats every started member as if it had caught up. */
const withoutPatience: Engine<RolloutResult> = (task, policy, driver, signal, rules = MEMBER_RULES) =>
  join(task, policy, driver, signal, {
    ...rules,
    checkMember: (view, want) => (want.version === undefined ? rules.checkMember(view, want) : PASSED),
  })

const withoutLearner: Engine<RolloutResult> = (task, policy, driver, signal, rules) => {
  const addLearner = async (member: string, through: string): Promise<string> => {
    const id = await driver.addLearner(member, through)
    await driver.promote(member, id, through)
    return id
  }
  return join(task, policy, { ...driver, addLearner }, signal, rules)
}

/** Ignores the health of the other members. */
const withoutGate: Engine<RolloutResult> = (task, policy, driver, signal, rules = MEMBER_RULES) =>
  remove(task, policy, driver, signal, {
    checkMember: () => PASSED,
    checkCluster: () => PASSED,
    nextMember: (view, asked, done) => rules.nextMember(view, asked, done, []),
  })

const finished = ({ members }: RolloutTask): RolloutResult => ({
  rolled: members.map(({ name }) => name),
  reverted: undefined,
  untouched: [],
})

const allAtOnce: Engine<RolloutResult> = async (task, _, driver) => {
  const through = task.members.find(({ leavingId }) => leavingId === undefined)?.name ?? ''
  for (const { leavingId } of task.members) {
    if (leavingId !== undefined) await driver.remove(leavingId, through).catch(() => undefined)
  }
  return finished(task)
}

const withoutVote: Engine<RolloutResult> = async (task, _, driver) => {
  const through = task.members.find(({ joiningPeerUrl }) => joiningPeerUrl === undefined)?.name ?? ''
  for (const { name, joiningPeerUrl } of task.members) {
    if (joiningPeerUrl === undefined) continue
    await driver.addLearner(name, through).catch(() => undefined)
    await driver.startNewMember(name).catch(() => undefined)
  }
  return finished(task)
}

const withoutSnapshots = stages.filter((stage) => !stage.endsWith('save-snapshots'))

it.each<[what: string, hands: Partial<Hands>, invariant: string]>([
  ['removes a member while another one is unhealthy', { remove: withoutGate }, 'one voter at a time'],
  ['removes all members at once', { remove: allAtOnce }, 'one voter at a time'],
  [
    'replaces members that are only down',
    { isLost: (cluster, host) => !cluster.isHealthy(host) },
    'stable identity',
  ],
  ['sets data aside before the member is removed', { stages: [...stages].reverse() }, 'data preservation'],
  ['never promotes learners', { join: withoutVote }, 'convergence'],
  ['promotes learners that have no data', { join: withoutPatience }, 'planned quorum'],
  ['adds members as voters', { join: withoutLearner }, 'planned quorum'],
  ['never makes members save raft snapshots', { stages: withoutSnapshots }, 'consistent membership'],
  [
    'keeps members with stale raft membership',
    { isLost: (_, { life }) => life === undefined },
    'consistent membership',
  ],
])(
  'the simulation detects an engine that %s',
  async (_, hands, invariant) => {
    const details = await checkProperty(
      fc.property(memberScenarios, async (scenario) => {
        const { violations } = await simulateMembers(scenario, hands)
        return !violations.some((violation) => violation.startsWith(invariant))
      }),
      { numRuns: 2_000, seed: SEED, endOnFailure: true },
    )
    expect(details.failed).toBe(true)
  },
  120_000,
)
