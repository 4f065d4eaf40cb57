import { describe, expect, it } from 'vitest'
import { type ClusterRequirements, checkCluster } from '../../src/engine/gates.js'
import type { ClusterView, MemberView } from '../../src/engine/driver.js'
import { IDS, memberOf, statusOf, taskOf, viewOf } from './views.fixture.js'

const taskWithQuota = (quotaOf: (name: string) => number) => {
  const task = taskOf('3.5.30')
  return { ...task, members: task.members.map((member) => ({ ...member, quotaBytes: quotaOf(member.name) })) }
}

const WANT: ClusterRequirements = {
  task: taskOf('3.5.30'),
  ids: IDS,
  upToDate: [],
  except: [],
  leaderIndex: '500',
}
const [rowA, rowB, rowC] = viewOf().memberList!
const DOWN = { activeState: 'failed', status: undefined, ready: false }

interface Case {
  readonly name: string
  readonly members?: readonly MemberView[]
  readonly view?: Partial<ClusterView>
  readonly want?: Partial<ClusterRequirements>
  readonly member: string | undefined
  readonly condition: string
  readonly reason: RegExp
  readonly isPermanent: boolean
}

const CASES: readonly Case[] = [
  {
    name: 'an unhealthy voter',
    members: [memberOf('c', { ready: false })],
    member: 'c',
    condition: 'members healthy',
    reason: /not ready/,
    isPermanent: false,
  },
  {
    name: 'a voter behind the leader',
    members: [memberOf('c', { status: statusOf('c', { raftAppliedIndex: '499' }) })],
    member: 'c',
    condition: 'members healthy',
    reason: /applied 499/,
    isPermanent: false,
  },
  {
    name: 'an updated member that serves the wrong version',
    want: { upToDate: ['a'], task: taskOf('3.5.33') },
    member: 'a',
    condition: 'members healthy',
    reason: /expected 3.5.33/,
    isPermanent: true,
  },
  {
    name: 'a member list that no member returned',
    view: { memberList: undefined },
    member: undefined,
    condition: 'member list',
    reason: /returned the member list/,
    isPermanent: false,
  },
  {
    name: 'a member that was added and never started',
    view: { memberList: [rowA!, rowB!, rowC!, { ...rowC!, id: 'd1', name: '' }] },
    member: undefined,
    condition: 'member list',
    reason: /d1 at https:\/\/c:2380 was added/,
    isPermanent: true,
  },
  {
    name: 'a learner',
    view: { memberList: [rowA!, rowB!, { ...rowC!, isLearner: true }] },
    member: undefined,
    condition: 'member list',
    reason: /c is a learner/,
    isPermanent: true,
  },
  {
    name: 'a member that never started in the current cluster and may hold data from before it was re-created',
    members: [memberOf('c', DOWN)],
    view: { memberList: [rowA!, rowB!, { ...rowC!, clientUrls: [] }] },
    want: { except: ['c'] },
    member: 'c',
    condition: 'member list',
    reason: /never been up in the current cluster .*from before the cluster was re-created/,
    isPermanent: true,
  },
  {
    name: 'a member whose ID has changed',
    view: { memberList: [rowA!, rowB!, { ...rowC!, id: 'c2' }] },
    member: undefined,
    condition: 'member list',
    reason: /c \(c2\) was not in the member list/,
    isPermanent: true,
  },
  {
    name: 'a member that was removed',
    view: { memberList: [rowA!, rowB!] },
    member: 'c',
    condition: 'member list',
    reason: /no longer/,
    isPermanent: true,
  },
  {
    name: 'an unknown voter',
    view: { memberList: [rowA!, rowB!, rowC!, { ...rowC!, id: 'd1', name: 'd' }] },
    member: undefined,
    condition: 'member list',
    reason: /d \(d1\) was not in the member list/,
    isPermanent: true,
  },
  {
    name: 'a leader that is not a member',
    members: ['a', 'b', 'c'].map((name) => memberOf(name, { status: statusOf(name, { leader: 'd1' }) })),
    member: undefined,
    condition: 'one leader',
    reason: /d1 is not in the member list/,
    isPermanent: false,
  },
  {
    name: 'an unhealthy last voter, if the cluster answers although the other two are excused',
    members: [memberOf('c', { ready: false })],
    want: { except: ['a', 'b'] },
    member: 'c',
    condition: 'members healthy',
    reason: /not ready/,
    isPermanent: false,
  },
  {
    name: 'two leaders',
    members: [memberOf('c', { status: statusOf('c', { leader: 'c1' }) })],
    member: undefined,
    condition: 'one leader',
    reason: /do not agree on a leader \(a1, c1\)/,
    isPermanent: false,
  },
  {
    name: 'an alarm',
    view: { alarms: [{ memberId: 'e5', alarm: 'NOSPACE' }] },
    member: undefined,
    condition: 'no alarms',
    reason: /alarm NOSPACE/,
    isPermanent: true,
  },
  {
    name: 'an alarm list that no member returned',
    view: { alarms: undefined },
    member: undefined,
    condition: 'no alarms',
    reason: /returned the alarms/,
    isPermanent: false,
  },
  {
    name: 'a database near the quota that its member reports',
    members: [memberOf('b', { status: statusOf('b', { dbSize: 80, dbSizeQuota: 100 }) })],
    member: 'b',
    condition: 'room in the database',
    reason: /80 % or more of the quota of 100/,
    isPermanent: true,
  },
  {
    name: 'a database near the requested quota',
    want: { task: taskWithQuota(() => 1250) },
    member: 'a',
    condition: 'room in the database',
    reason: /quota of 1.2 KiB/,
    isPermanent: true,
  },
  {
    name: 'an armed rollback timer on another member',
    members: [memberOf('b', { hasRollbackTimer: true })],
    member: 'b',
    condition: 'no timer armed',
    reason: /timer is armed/,
    isPermanent: true,
  },
  {
    name: 'a cluster version that is still lower than the version of all members',
    want: { upToDate: ['a', 'b', 'c'] },
    view: { clusterVersion: '3.4.0' },
    member: undefined,
    condition: 'cluster version',
    reason: /all members serve 3.5, but the cluster version is still 3.4.0/,
    isPermanent: false,
  },
]

describe('the cluster health check between restarts', () => {
  it('passes a healthy cluster', () => expect(checkCluster(viewOf(), WANT)).toEqual({ ok: true }))

  it('ignores the health and the rollback timer of the member being changed', () =>
    expect(
      checkCluster(viewOf([memberOf('b', { ...DOWN, hasRollbackTimer: true })]), { ...WANT, except: ['b'] }),
    ).toEqual({ ok: true }))

  it("rejects another member's rollback timer while a member is being changed", () =>
    expect(
      checkCluster(viewOf([memberOf('c', { hasRollbackTimer: true })]), { ...WANT, except: ['b'] }),
    ).toMatchObject({
      member: 'c',
      condition: 'no timer armed',
    }))

  it('ignores a member that has not joined yet or has been removed, whether or not it is listed', () => {
    const [a, b, c] = taskOf('3.5.30').members
    const learner = { ...rowC!, name: '', isLearner: true, clientUrls: [] }
    const task = { ...WANT.task, members: [a!, b!, { ...c!, joiningPeerUrl: rowC!.peerUrls[0]! }] }
    const view = viewOf([memberOf('c', DOWN)], { memberList: [rowA!, rowB!, learner] })
    expect(checkCluster(view, { ...WANT, task })).toEqual({ ok: true })
    expect(checkCluster(view, { ...WANT, task, upToDate: ['c'] }).ok).toBe(false)
    const going = { ...WANT.task, members: [a!, b!, { ...c!, leavingId: rowC!.id }] }
    for (const listed of [
      [rowA!, rowB!],
      [rowA!, rowB!, rowC!],
    ]) {
      const view = viewOf([memberOf('c', DOWN)], { memberList: listed })
      expect(checkCluster(view, { ...WANT, task: going, upToDate: ['c'] })).toEqual({ ok: true })
      // Until its removal is done, the member still counts as a voter.
      expect(checkCluster(view, { ...WANT, task: going }).ok).toBe(false)
    }
  })

  it('passes a database that is below 80% of its quota', () =>
    expect(checkCluster(viewOf(), { ...WANT, task: taskWithQuota(() => 1251) }).ok).toBe(true))

  it('compares each database with the quota of its own member', () => {
    const view = viewOf([memberOf('b', { status: statusOf('b', { dbSize: 5000 }) })])
    const evaluate = (ofB: number, ofOthers: number) =>
      checkCluster(view, { ...WANT, task: taskWithQuota((name) => (name === 'b' ? ofB : ofOthers)) }).ok
    expect([evaluate(10_000, 2000), evaluate(2000, 10_000)]).toEqual([true, false])
  })

  it('uses the requested quota, not the quota that the change replaces', () =>
    expect(
      checkCluster(viewOf([memberOf('b', { status: statusOf('b', { dbSize: 990, dbSizeQuota: 1000 }) })]), {
        ...WANT,
        task: taskWithQuota(() => 10_000),
      }),
    ).toEqual({ ok: true }))

  it('allows the repair of a cluster that has no quorum and so returns no member list or alarms', () => {
    const silent = viewOf([memberOf('a', DOWN), memberOf('b', DOWN), memberOf('c', { ready: false })], {
      memberList: undefined,
      alarms: undefined,
    })
    expect(checkCluster(silent, { ...WANT, except: ['a', 'b', 'c'] })).toEqual({ ok: true })
    expect(checkCluster(silent, { ...WANT, except: ['a'] }).ok).toBe(false)
    // A learner does not count toward the quorum.
    const learner = { name: 'd', isVoter: false, version: '', needsChange: false }
    const task = { ...WANT.task, members: [...WANT.task.members, learner] }
    expect(checkCluster(silent, { ...WANT, task, except: ['a', 'd'] }).ok).toBe(false)
    expect(checkCluster(silent, { ...WANT, task, except: ['a', 'b'] }).ok).toBe(true)
  })

  it.each(CASES)(
    'rejects $name',
    ({ members = [], view = {}, want = {}, member, condition, reason, isPermanent }) =>
      expect(checkCluster(viewOf(members, view), { ...WANT, ...want })).toEqual({
        ok: false,
        member,
        reason: expect.stringMatching(reason),
        isPermanent,
        condition,
      }),
  )
})
