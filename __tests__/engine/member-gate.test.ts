import { describe, expect, it } from 'vitest'
import { MEMBER_CONDITIONS } from '../../src/cluster/roll/phase.js'
import type { ClusterView, MemberView } from '../../src/engine/driver.js'
import { checkMember, type MemberRequirements } from '../../src/engine/gates.js'
import { memberOf, statusOf, viewOf } from './views.fixture.js'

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
