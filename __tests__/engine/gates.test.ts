import { describe, expect, it } from 'vitest'
import { MEMBER_CONDITIONS } from '../../src/cluster/roll/phase.js'
import {
  type ClusterRequirements,
  checkCluster,
  checkMember,
  type MemberRequirements,
} from '../../src/engine/gates.js'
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

describe('the health check of a restarted member', () => {
  const WANT: MemberRequirements = {
    name: 'b',
    clusterId: 'c1',
    memberId: 'b1',
    version: '3.5.30',
    oldPid: 9,
    process: { pid: 10, restarts: 0 },
    leaderIndex: '500',
  }

  interface Case {
    readonly name: string
    readonly member?: Partial<MemberView>
    readonly view?: Partial<ClusterView>
    readonly want?: Partial<MemberRequirements>
    readonly condition: string
    readonly reason: RegExp
    readonly isPermanent: boolean
  }

  const CASES: readonly Case[] = [
    {
      name: 'a host that does not answer',
      member: { activeState: '', status: undefined, reason: 'the connection is lost' },
      condition: 'host answers',
      reason: /the connection is lost/,
      isPermanent: false,
    },
    {
      name: 'a member that still runs its old process',
      want: { oldPid: 10 },
      condition: 'restarted',
      reason: /not been restarted yet/,
      isPermanent: false,
    },
    {
      name: 'a failed unit that still has the old process ID',
      member: { activeState: 'failed' },
      want: { oldPid: 10 },
      condition: 'restarted',
      reason: /not been restarted yet/,
      isPermanent: false,
    },
    {
      name: 'a failed unit',
      member: { activeState: 'failed', subState: 'failed', mainPid: 0, status: undefined },
      condition: 'service runs',
      reason: /systemd reports failed\/failed/,
      isPermanent: true,
    },
    {
      name: 'a crash loop',
      member: { activeState: 'activating', subState: 'auto-restart', mainPid: 0, status: undefined },
      condition: 'service runs',
      reason: /etcd exited/,
      isPermanent: true,
    },
    {
      name: 'a changed process ID',
      member: { mainPid: 11 },
      condition: 'same process',
      reason: /has restarted since/,
      isPermanent: true,
    },
    {
      name: 'an increased systemd restart count',
      member: { restarts: 1 },
      condition: 'same process',
      reason: /has restarted since/,
      isPermanent: true,
    },
    {
      name: 'a unit that is still starting',
      member: { activeState: 'activating', subState: 'start', status: undefined },
      condition: 'service runs',
      reason: /systemd reports activating\/start/,
      isPermanent: false,
    },
    {
      name: 'a member that returns no status',
      member: { status: undefined, reason: 'context deadline exceeded' },
      condition: 'answers',
      reason: /context deadline exceeded/,
      isPermanent: false,
    },
    {
      name: 'a different cluster ID',
      member: { status: statusOf('b', { clusterId: 'c2' }) },
      condition: 'same cluster and id',
      reason: /in cluster c2, expected cluster c1/,
      isPermanent: true,
    },
    {
      name: 'a different member ID',
      member: { status: statusOf('b', { memberId: 'b2' }) },
      condition: 'same cluster and id',
      reason: /member id is b2, it was b1/,
      isPermanent: true,
    },
    {
      name: 'a learner',
      member: { status: statusOf('b', { isLearner: true }) },
      condition: 'voter',
      reason: /learner/,
      isPermanent: false,
    },
    {
      name: 'the wrong version',
      member: { status: statusOf('b', { version: '3.5.16' }) },
      condition: 'version',
      reason: /serves version 3.5.16, expected 3.5.30/,
      isPermanent: true,
    },
    {
      name: 'an alarm on the member',
      view: { alarms: [{ memberId: 'b1', alarm: 'CORRUPT' }] },
      condition: 'no alarm',
      reason: /alarm CORRUPT/,
      isPermanent: true,
    },
    {
      name: 'a member without a leader',
      member: { status: statusOf('b', { leader: '' }) },
      condition: 'sees a leader',
      reason: /sees no leader/,
      isPermanent: false,
    },
    {
      name: 'a member that is not ready',
      member: { ready: false },
      condition: 'ready',
      reason: /not ready/,
      isPermanent: false,
    },
    {
      name: 'a member behind the leader, with raft indexes above 2^53',
      member: { status: statusOf('b', { raftAppliedIndex: '9007199254740992' }) },
      want: { leaderIndex: '9007199254740993' },
      condition: 'caught up',
      reason: /applied 9007199254740992 of the 9007199254740993/,
      isPermanent: false,
    },
  ]

  it('passes a member that meets all requirements', () =>
    expect(checkMember(viewOf(), WANT)).toEqual({ ok: true }))

  it('skips the requirements that are not specified', () =>
    expect(
      checkMember(viewOf([memberOf('b', { restarts: 7, mainPid: 99 })]), {
        name: 'b',
        clusterId: 'c1',
        memberId: undefined,
      }),
    ).toEqual({ ok: true }))

  it('accepts any cluster ID if the expected ID is unknown', () =>
    expect(checkMember(viewOf(), { ...WANT, clusterId: '' })).toEqual({ ok: true }))

  it("ignores another member's alarm", () =>
    expect(checkMember(viewOf([], { alarms: [{ memberId: 'c1', alarm: 'NOSPACE' }] }), WANT).ok).toBe(true))

  it.each(CASES)('rejects $name', ({ member = {}, view = {}, want = {}, condition, reason, isPermanent }) => {
    const verdict = checkMember(viewOf([memberOf('b', member)], view), { ...WANT, ...want })
    expect(verdict).toMatchObject({
      ok: false,
      member: 'b',
      condition,
      reason: expect.stringMatching(reason),
      isPermanent,
    })
    expect(MEMBER_CONDITIONS).toContain(verdict.ok ? '' : verdict.condition)
  })
})
