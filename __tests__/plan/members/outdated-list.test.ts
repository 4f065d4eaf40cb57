import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { raftMembersOf } from '../../../src/cluster/status/raft-members.js'
import { findingsOf, readyOf } from '../acts.js'
import { expectWording, advice, finding } from '../findings.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rowOf, rows, stopped, toldBy, unstarted, observedCluster } from './fixtures.js'

const ids = rows.map(({ id }) => id)
const RIGHT = { now: { voters: ids, learners: [] } }
const OLD = { now: { voters: [...ids.slice(0, 2), 'abc'], learners: [] } }
const [one, two, three] = w.members as [(typeof w.members)[0], (typeof w.members)[0], (typeof w.members)[0]]

/** Gives these members, numbered from 1, an outdated member list. */
const withOld = (observed: Observed, ...old: readonly number[]): Observed => ({
  ...observed,
  hosts: observed.hosts.map((host, at): HostObserved => {
    const seen = old.includes(at + 1) ? OLD : { now: raftMembersOf(observed.cluster!.members) }
    return host.process === undefined ? host : { ...host, raftMembers: seen }
  }),
})
const THREE = observedCluster(rows, w.runningHost)
const REPAIR_2 = ['snapshot: 1', 'take-out: 2', 'make-ready: 2, cleared', 'join: 2']

it('defrag advises a deploy to repair a member with an outdated member list', () => {
  const [refusal] = findingsOf(planOf(withOld(THREE, 2), { operation: 'defrag' }))
  expect(refusal).toMatchObject({ kind: 'old-members', advice: { set: { operation: 'deploy' } } })
  expect(toldBy(planOf(withOld(THREE, 2), { operation: 'deploy' }))).toEqual(expect.arrayContaining(REPAIR_2))
})

describe('a member that uses an outdated member list', () => {
  it.each<[string, Observed, Partial<Desired>, string?]>([
    ['if all other members are healthy', withOld(THREE, 2), {}],
    [
      'even if an upgrade is requested',
      withOld(THREE, 2),
      { release: { ...w.desired.release, version: '3.6.17' } },
    ],
    ['even if another member is to leave', withOld(THREE, 2), { members: [one, two], leaving: [three] }],
    ['even if it is to leave itself', withOld(THREE, 2), { members: [one, three], leaving: [two] }, '1 3 2'],
    ['even if a new member is to join', withOld(observedCluster(rows.slice(0, 2), w.bareHost), 2), {}, '1 2'],
    [
      'in a cluster of two',
      withOld(observedCluster(rows.slice(0, 2), w.bareHost), 2),
      { members: [one, two] },
      '1 2',
    ],
    ['one at a time if there are several', withOld(THREE, 2, 3), {}],
  ])('is replaced before any other change, %s', (_, observed, more, all = '1 2 3') => {
    const plan = planOf(observed, more)
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan)).toEqual([...REPAIR_2, `late-save-snapshots: ${all}`])
    const { summary, openEnd, stages } = readyOf(plan)
    expect(openEnd).toBeDefined()
    expect(summary).toMatch(/replace etcd-10\.0\.0\.2, which uses an outdated member list$/)
    expect(stages[1]?.items[0]?.reason).toMatch(/^it uses an outdated member list: .*it still counts abc, /)
  })

  it.each([
    [
      'is not in the member list',
      observedCluster(rows.slice(0, 2), stopped({ clusterId: CLUSTER, memberId: 'def' })),
      ['snapshot: 1', 'make-ready: 3, cleared', 'join: 3'],
    ],
    [
      'is still a learner',
      observedCluster([...rows.slice(0, 2), unstarted(2)], stopped()),
      ['snapshot: 1', 'make-ready: 3', 'join: 3'],
    ],
  ])(
    'waits until the repair that an earlier run began is finished for a member that %s',
    (_, observed, stages) => {
      const plan = planOf(withOld(observed, 2))
      expect(toldBy(plan)).toEqual([...stages, 'late-save-snapshots: 1 2 3'])
      expect(readyOf(plan).summary).toContain('which an earlier run began to repair')
    },
  )

  it('cannot be repaired if no member has the current list', async () => {
    const plan = planOf(withOld(THREE, 1, 2, 3))
    expect(plan.summary).toMatchInlineSnapshot(
      `"no member uses the current member list, so none can repair the others"`,
    )
    expect(findingsOf(plan)).toEqual(w.names.map((name) => finding('only-old-members', name)))
    expect(findingsOf(plan)[0]?.next).toContain('/var/lib/etcd/member/snap')
    await expectWording('old-members-all', findingsOf(plan).slice(0, 1))
  })

  it('is not replaced while another member is down, and both are reported', async () => {
    const down = stopped({ clusterId: CLUSTER, memberId: rows[2]!.id })
    const plan = planOf(withOld(observedCluster(rows, down), 2))
    expect(plan.summary).toMatchInlineSnapshot(
      `"a member uses an outdated member list, and cannot be repaired now"`,
    )
    expect(findingsOf(plan)).toMatchObject([
      finding('member-down', three.name, 'inactive'),
      finding('old-members', two.name),
    ])
    await expectWording('old-members', findingsOf(plan).slice(1))
  })

  it('is not replaced while it is marked to leave at another port', () => {
    const [first, leaves, third] = w.members.map((member) => ({
      ...member,
      peerUrl: member.peerUrl.replace(':2380', ':2390'),
    }))
    const hosts = THREE.hosts.map((host, at) => ({
      ...host,
      dataIdentity: { clusterId: CLUSTER, memberId: ids[at]! },
    }))
    const plan = planOf(withOld({ ...THREE, hosts }, 2), { members: [first!, third!], leaving: [leaves!] })
    expect(findingsOf(plan).map(({ kind }) => kind)).toEqual(['not-in-hosts', 'old-members'])
    expect(findingsOf(plan)[0]?.next).toContain('first deploy with peer-port 2380')
  })

  it('is not replaced while the cluster has a member that is not in hosts', () => {
    const former = rowOf(2, { id: 'def', name: 'old', peerUrls: ['https://10.0.0.9:2380'] })
    const plan = planOf(withOld(observedCluster([...rows, former], w.runningHost), 2), { prune: true })
    expect(findingsOf(plan)[0]).toEqual(advice('not-in-hosts', 'old (def)', 'etcdctl member remove def'))
  })

  it("is not replaced while a former member is listed at another port of a current member's host", () => {
    const former = rowOf(2, { id: 'def', name: 'old', peerUrls: ['https://10.0.0.1:2390'] })
    const plan = planOf(withOld(observedCluster([...rows, former], w.runningHost), 2))
    expect(findingsOf(plan)[0]).toEqual(advice('not-in-hosts', 'old (def)', 'etcdctl member remove def'))
  })
})

it('a member is not replaced if its member list is unknown, or outdated only after a restart', () => {
  const snapshot = { raft: OLD.now, listed: RIGHT.now }
  for (const raftMembers of [{ ...RIGHT, snapshot }, undefined]) {
    const hosts = THREE.hosts.map((host) => (raftMembers ? { ...host, raftMembers } : host))
    expect(toldBy(planOf({ ...THREE, hosts }))).not.toContain('take-out: 1')
  }
})
