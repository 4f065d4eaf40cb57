import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { ClusterObserved, MemberStatus, Observed } from '../../../src/cluster/observed.js'
import { DIVERGED } from '../../../src/cluster/status/divergence.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { findingsOf, readyOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const desired = { ...w.desired, operation: 'backup' } as const
const seen = running('3.5.30', '3.5.30', '3.5.30')
const cluster = seen.cluster!
const [first, second, third] = w.names

/** Member statuses. `leader` is an index, and `lost` has the indexes of members that see no leader. */
const answering = (leader: number, lost: readonly number[] = []): readonly MemberStatus[] =>
  w.names.map((member, index) => ({
    member,
    version: '3.5.30',
    storageVersion: '',
    dbSize: 20_480,
    isLeader: index === leader,
    ...(lost.includes(index) ? {} : { raft: { term: '2', index: '40' } }),
  }))
const observedWith = (change: Partial<ClusterObserved>, more: Partial<Observed> = {}): Observed => ({
  ...seen,
  cluster: { ...cluster, statuses: answering(0), ...change },
  ...more,
})
const plan = (observed: Observed, asked = {}) => makePlan({ ...desired, ...asked }, observed, { now: w.now })
const stagesOrFindings = (observed: Observed): unknown => {
  const made = plan(observed)
  return made.kind === 'ready' ? made.stages : made.findings
}
/** Gives the members at these indexes an outdated member list. */
const withOld = (observed: Observed, ...old: readonly number[]): Observed => {
  const raftMembers = { now: { voters: ['abc'], learners: [] } }
  return {
    ...observed,
    hosts: observed.hosts.map((host, at) => (old.includes(at) ? { ...host, raftMembers } : host)),
  }
}
const on = (member: string | undefined, reason: string) => [{ kind: 'snapshot', items: [{ member, reason }] }]

describe('the plan of a backup', () => {
  it.each<readonly [string, Observed, string | undefined, string]>([
    ['the first follower', observedWith({}), second, 'it is a follower'],
    [
      'the first follower if another member leads',
      observedWith({ statuses: answering(1) }),
      first,
      'it is a follower',
    ],
    [
      'a follower that sees a leader',
      observedWith({ statuses: answering(0, [1]) }),
      third,
      'it is a follower',
    ],
    [
      'the leader if no other member is healthy',
      observedWith({ statuses: answering(0, [1, 2]) }),
      first,
      'no other member is healthy',
    ],
    [
      'a follower whose host can be reached',
      observedWith({}, { hosts: seen.hosts.filter(({ member }) => member !== second) }),
      third,
      'it is a follower',
    ],
    [
      'a voter instead of a learner',
      observedWith({
        members: cluster.members.map((row) => ({ ...row, isLearner: row.name === second })),
      }),
      third,
      'it is a follower',
    ],
    ['a follower with a current member list', withOld(observedWith({}), 1), third, 'it is a follower'],
    [
      'the leader if all followers have an outdated member list',
      withOld(observedWith({}), 1, 2),
      first,
      'all others use an outdated member list',
    ],
    [
      'a follower if all members have an outdated member list',
      withOld(observedWith({}), 0, 1, 2),
      second,
      'it is a follower',
    ],
  ])('takes the snapshot on %s', (_, observed, member, reason) => {
    expect(stagesOrFindings(observed)).toEqual(on(member, reason))
  })

  it('restarts nothing, writes no unit, and includes the cluster ID', () => {
    expect(plan(observedWith({}))).toMatchObject({ units: [], clusterId: cluster.clusterId })
    expect(digestFor(plan(observedWith({})), desired)).toMatch(/^[0-9a-f]{64}$/)
  })

  it('continues with warnings while a member is down and NOSPACE is raised', () => {
    const alarms = [{ memberId: '', alarm: 'NOSPACE' }]
    const made = plan(
      observedWith({ alarms }, { silentMembers: [{ member: third!, reason: 'connection refused' }] }),
    )
    expect(made).toMatchObject({
      warnings: [`${third} does not answer: connection refused`, expect.stringContaining('NOSPACE')],
    })
  })

  it('warns of a member whose service is stopped', () => {
    const [stopped, ...others] = seen.hosts.toReversed()
    const hosts = [...others, { ...stopped!, service: { ...stopped!.service, activeState: 'inactive' } }]
    expect(plan(observedWith({}, { hosts }))).toMatchObject({
      warnings: [expect.stringContaining(`${third} is down`)],
    })
  })

  const withDir = (availableBytes: number): readonly HostObserved[] =>
    seen.hosts.map((host) => ({ ...host, snapshotDir: { ...host.binDir, availableBytes } }))
  const refusals: readonly [string, Observed, unknown][] = [
    ['there is no cluster', { ...seen, cluster: undefined }, finding('member-down', first!)],
    [
      'no member sees a leader',
      observedWith({ statuses: answering(0, [0, 1, 2]) }),
      finding('member-down', third!),
    ],
    [
      'the hosts belong to two clusters',
      observedWith({ elsewhere: [{ member: third!, clusterId: 'ab' }] }),
      finding('several-clusters', third!, 'cluster ab', cluster.clusterId),
    ],
  ]
  it.each<readonly [string, Observed, unknown]>([
    ...refusals,
    [
      'data may be corrupt',
      observedWith({ alarms: [{ memberId: '', alarm: 'CORRUPT' }] }),
      finding('alarm', 'the cluster', 'CORRUPT'),
    ],
    [
      'there is no space',
      observedWith({}, { hosts: withDir(1024 ** 2) }),
      finding('no-space', second!, '/var/backups/etcd', ' 1 MiB', '193 MiB'),
    ],
    [
      'the etcdutl binary that verifies the snapshot is missing',
      observedWith({}, { hosts: seen.hosts.map((host) => ({ ...host, binaries: {} })) }),
      expect.objectContaining({
        kind: 'snapshot-tool-missing',
        problem: mentioning('/opt/kube/bin/etcdutl'),
        next: mentioning('deploy', '3.5.30'),
      }),
    ],
  ])('refuses if %s', (_, observed, expected) => {
    expect(findingsOf(plan(observed))).toContainEqual(expected)
  })

  it('has the expected wording for its refusals', async () => {
    expect(plan({ ...seen, cluster: undefined }).summary).toBe(
      'there is no healthy member to take a snapshot from',
    )
    await expectWording(
      'backup',
      refusals.flatMap(([, observed]) => findingsOf(plan(observed))),
    )
  })

  it('refuses if members hold different data', () => {
    expect(plan(observedWith({ divergence: { shownBy: 'hashes', sides: [] } }))).toMatchObject({
      kind: 'blocked',
      summary: DIVERGED,
    })
  })

  /** A diverged cluster. `groups` has the indexes of members with equal data. */
  const diverged = (groups: readonly (readonly number[])[], revisions = [9, 9, 9], more = {}): Observed =>
    observedWith({
      statuses: answering(0).map((status, at) => ({ ...status, revision: String(revisions[at]) })),
      divergence: {
        shownBy: 'hashes',
        sides: groups.map((group) => ({ members: group.map((at) => w.names[at]!), holds: 'differ' })),
        ...more,
      },
    })

  it.each([
    ['a follower has other keys', diverged([[1], [0, 2]]), third, second],
    ['the leader has other keys', diverged([[0], [1, 2]]), second, first],
    [
      'a follower has missed writes',
      diverged([[1], [0, 2]], [9, 7, 9], { shownBy: 'revisions' }),
      third,
      second,
    ],
  ])(
    'takes the snapshot from the majority, and warns about the other member, if %s',
    (_, observed, member, outvoted) => {
      expect(plan(observed)).toMatchObject({
        stages: on(member, 'it is a follower'),
        warnings: [mentioning(`skips ${outvoted}`)],
      })
    },
  )

  it.each([
    ['all three differ', diverged([[0], [1], [2]])],
    ['two differ and the third is down', diverged([[0], [1]])],
    [
      'the revisions do not show which history is newer',
      diverged([[1], [0, 2]], [9, 9, 9], { historiesDiffer: true }),
    ],
    ['only the logs show the difference', diverged([[1], [0, 2]], [9, 7, 9], { shownBy: 'log' })],
    ['the majority lacks writes', diverged([[1], [0, 2]], [3, 61, 3], { historiesDiffer: true })],
  ])('refuses if %s', (_, observed) => {
    expect(findingsOf(plan(observed))).toEqual([finding('data-diverged', 'the cluster')])
  })

  it.each([
    ['3.4.23', [mentioning('3.4.23', '3.4.27')]],
    ['3.5.9', [mentioning('3.5.9', '3.5.10')]],
    ['3.5.10', undefined],
  ])('warns only if a restore cannot use the running version (%s)', (version, warnings) => {
    const statuses = answering(0).map((status) => ({ ...status, version }))
    expect(readyOf(plan(observedWith({ statuses }))).warnings).toEqual(warnings)
  })

  it('refuses a cluster that does not match expect-cluster-id', () => {
    const health = { ...desired.health, expectClusterId: 'abc' }
    expect(plan(observedWith({}), { health })).toMatchObject({
      kind: 'blocked',
      summary: 'the hosts belong to a different cluster than expected',
    })
  })
})
