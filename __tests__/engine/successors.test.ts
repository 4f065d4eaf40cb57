import { describe, expect, it } from 'vitest'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import type { MemberView, RolloutTask } from '../../src/engine/driver.js'
import { transferLeadership } from '../../src/engine/turns.js'
import { createState } from '../../src/engine/state.js'
import { withMember } from './operations.fixture.js'
import { POLICY, setUp } from './rolling.fixture.js'
import { statusOf } from './views.fixture.js'

/** Returns who takes over from etcd-1, if etcd-2 and etcd-3 run `versions` and `done` have had their turn. */
const successor = async (
  versions: readonly [string, string],
  done: readonly string[],
  changed: Partial<RolloutTask> = {},
): Promise<string | undefined> => {
  const { cluster, run, task } = setUp(['good', 'good', 'good'])
  const work = createState({ ...task, ...changed }, POLICY, run.driver, run.signal, DEFAULT_RULES, {})
  work.finishedMembers.push(...done)
  const view = await run.driver.observe()
  const members = view.members.map((member, index) => ({
    ...member,
    status: { ...member.status!, version: ['3.5.33', ...versions][index]! },
  }))
  await transferLeadership(work, 'etcd-1', { ...view, members })
  return cluster.leader?.name
}

describe('the member that receives leadership while members run different versions', () => {
  const BOTH = ['etcd-2', 'etcd-3']

  it.each(['roll', 'restart', 'reboot', 'defragment'] as const)(
    'runs the oldest version if the operation (%s) changes no version',
    async (act) => {
      expect(await successor(['3.6.15', '3.5.33'], BOTH, { kind: act })).toBe('etcd-3')
      expect(await successor(['3.5.33', '3.6.15'], BOTH, { kind: act })).toBe('etcd-2')
      expect(await successor(['3.5.33', '3.5.9'], BOTH, { kind: act })).toBe('etcd-3')
    },
  )

  it('is an already restarted member on any version, so that leadership moves only once', async () => {
    expect(await successor(['3.6.15', '3.5.33'], ['etcd-2'], { kind: 'restart' })).toBe('etcd-2')
  })

  it('runs the oldest version while settings are staged, even if a later stage restarts it', async () => {
    const members = setUp(['good', 'good', 'good']).task.members.map((member) =>
      member.name === 'etcd-3' ? { ...member, needsChange: false, heldBack: true } : member,
    )
    expect(await successor(['3.6.15', '3.5.33'], ['etcd-2'], { members })).toBe('etcd-3')
  })

  it('does not depend on the versions during an upgrade', async () => {
    expect(await successor(['3.6.15', '3.5.33'], BOTH, { upgradesFrom: '3.5.33' })).toBe('etcd-2')
  })
})

describe('a staged rollout', () => {
  /** Restarts one member in each stage, and counts the transfers. The last member has applied the most. */
  const transfersInStages = async (size: number, leader: number): Promise<number> => {
    const { cluster, run, task, calls } = setUp(Array<'good'>(size).fill('good'))
    cluster.moveLeader(cluster.hosts[leader]!)
    cluster.advance(2_000)
    for (const [stage, { name }] of task.members.entries()) {
      const members = task.members.map((member, index) => ({
        ...member,
        needsChange: index === stage,
        heldBack: index > stage,
      }))
      const work = createState({ ...task, members }, POLICY, run.driver, run.signal, DEFAULT_RULES, {})
      const view = await run.driver.observe()
      const busy = view.members.map((member, index) => ({
        ...member,
        status: { ...member.status!, raftAppliedIndex: String(1000 + index) },
      }))
      await transferLeadership(work, name, { ...view, members: busy })
    }
    return calls().filter((call) => call.startsWith('moveLeader')).length
  }

  it.each([
    [3, 1],
    [3, 2],
    [5, 1],
    [5, 3],
  ])('of %i members transfers leadership once if the member with index %i leads', async (size, leader) => {
    expect(await transfersInStages(size, leader)).toBe(1)
  })

  it.each([3, 5])(
    'of %i members transfers leadership twice if the first stage has the leader',
    async (size) => {
      expect(await transfersInStages(size, 0)).toBe(2)
    },
  )
})

it.each<[string, Partial<MemberView>, Partial<RolloutTask['members'][number]>]>([
  ['is not ready', { ready: false }, {}],
  ['is a learner', { status: statusOf('b', { isLearner: true, raftAppliedIndex: '999999' }) }, {}],
  ['is behind the others', { status: statusOf('b', { raftAppliedIndex: '1', version: '3.5.16' }) }, {}],
  ['is about to be removed', {}, { leavingId: 'b1' }],
])('leadership does not go to a member that %s', async (_, observed, planned) => {
  const { cluster, run, task } = setUp(['good', 'good', 'good'])
  const members = task.members.with(1, { ...task.members[1]!, ...planned })
  const upgrade = { ...task, members, upgradesFrom: '3.5.16' }
  const work = createState(upgrade, POLICY, run.driver, run.signal, DEFAULT_RULES, {})
  await transferLeadership(work, 'etcd-1', withMember('etcd-2', observed)(await run.driver.observe()))
  expect(cluster.leader?.name).toBe('etcd-3')
})
