import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { DataIdentity, HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { memberAt } from '../../pki/members.js'
import { findingsOf, readyOf } from '../acts.js'
import { advice, expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rowOf, rows, stopped, toldBy, observedCluster } from './fixtures.js'

const [one, two, three] = w.members as [(typeof w.members)[0], (typeof w.members)[0], (typeof w.members)[0]]
const removed = { clusterId: CLUSTER, memberId: 'abc' }
const leave = { members: [one, two], leaving: [three] }

describe('a host whose data does not belong to its member', () => {
  it('has its member replaced if the data is from a removed member', () => {
    expect(toldBy(planOf(observedCluster(rows, stopped(removed))))).toEqual([
      'snapshot: 1',
      'take-out: 3',
      'make-ready: 3, cleared',
      'join: 3',
      'late-save-snapshots: 1 2 3',
    ])
  })

  it.each([
    [
      'its member never started',
      observedCluster([...rows.slice(0, 2), rowOf(2, { clientUrls: [] })], stopped(removed)),
      'data-of-unstarted-member',
    ],
    [
      'the data is ahead of the cluster',
      (({ cluster, ...observed }) => ({
        ...observed,
        cluster: {
          ...cluster!,
          statuses: cluster!.statuses!.map((status) => ({ ...status, raft: { term: '2', index: '9' } })),
        },
      }))(
        observedCluster(rows.slice(0, 2), stopped(removed, { raftSnapshot: { term: '2', index: '50000' } })),
      ),
      'data-of-unlisted-member',
    ],
  ])('keeps the data if %s, because the cluster may have been bootstrapped again', (_, observed, kind) => {
    expect(findingsOf(planOf(observed))).toContainEqual(advice(kind, three.name, '/var/lib/etcd'))
  })

  it.each<[whose: string, dataOf: DataIdentity, says: string]>([
    ['another cluster', { clusterId: 'f00', memberId: 'abc' }, 'cluster f00'],
    ['another member', { clusterId: CLUSTER, memberId: rows[1]!.id }, `${two.name} (${rows[1]!.id})`],
  ])('is not cleared when it leaves if the data belongs to %s', (_, dataOf, says) => {
    const plan = planOf(observedCluster(rows, w.but(w.runningHost, { dataIdentity: dataOf })), leave)
    expect(findingsOf(plan)).toEqual([finding('leaving-host-has-other-data', three.name, says)])
  })

  it('has the expected wording for why it cannot leave', async () => {
    const observed = observedCluster(
      rows,
      w.but(w.runningHost, { dataIdentity: { ...removed, clusterId: 'f00' } }),
    )
    await expectWording('seats', findingsOf(planOf(observed, leave)))
  })
})

describe('a member that was removed and added again by hand, and has kept its old data', () => {
  const added = [...rows.slice(0, 2), rowOf(2, { name: '', clientUrls: [] })]
  const restarting = { activeState: 'activating', subState: 'auto-restart' }
  const planWith = (removedIds: readonly string[], host = stopped(removed)) => {
    const { cluster, ...observed } = observedCluster(added, host)
    const statuses = cluster!.statuses!.map((status) => ({ ...status, raft: { term: '2', index: '9' } }))
    return planOf({ ...observed, cluster: { ...cluster!, statuses, removedIds } })
  }

  it.each([
    ['is stopped', stopped(removed)],
    ['is in a crash loop', w.butService(stopped(removed), restarting)],
  ])('has its data set aside and joins if it %s', (_, host) => {
    expect(toldBy(planWith(['abc'], host)).slice(0, 4)).toEqual([
      'snapshot: 1',
      'take-out: 3',
      'make-ready: 3, cleared',
      'join: 3',
    ])
  })

  it.each([
    ['the cluster has not removed that ID', ['def'], stopped(removed)],
    ['the data is from another cluster', ['abc'], stopped({ ...removed, clusterId: 'f00' })],
    ['the data is ahead', ['abc'], stopped(removed, { raftSnapshot: { term: '2', index: '50000' } })],
  ])('keeps its data, and gets advice that can be followed, if %s', (_, removedIds, host) => {
    const findings = findingsOf(planWith(removedIds, host))
    const { problem, next } = findings.find(({ kind }) => kind === 'data-of-unstarted-member')!
    expect(problem).toContain('either the member was removed and added again, or')
    expect(next).toMatch(/systemctl stop etcd there, move the contents/)
    expect(JSON.stringify(findings)).not.toContain('make hosts match')
  })
})

describe('a new member', () => {
  const etcd = { ...w.desired.etcd, args: [{ name: 'feature-gates', value: 'InitialCorruptCheck=true' }] }
  it('is not added if the release that the others run does not know its flags', () => {
    const { cluster, ...observed } = observedCluster(rows.slice(0, 2), w.bareHost)
    const statuses = cluster!.statuses!.map((status) => ({ ...status, version: '3.5.30' }))
    const [first] = findingsOf(planOf({ ...observed, cluster: { ...cluster!, statuses } }, { etcd }))
    expect(first).toEqual(finding('flag-unknown-to-release', 'etcd-args', '--feature-gates', '3.5.30'))
    expect(first?.next).toMatchInlineSnapshot(
      `"new members begin with 3.5.30, which the others run: set it once all members run 3.6.14"`,
    )
  })
})

const fresh = ['10.0.0.4', '10.0.0.5', '10.0.0.6'].map(memberAt)
const toThem = { members: fresh, leaving: w.members }
const observedWith = (old: readonly HostObserved[], more: Partial<Observed> = {}): Observed =>
  w.observedState([...old, ...fresh.map(w.bareHost)], more)

describe('moving all members to other hosts', () => {
  it('adds the new members, with the running release, before it removes an old member', () => {
    const statuses = w.members.map(({ name }, at) => ({
      member: name,
      version: '3.6.13',
      storageVersion: '',
      isLeader: at === 0,
    }))
    const old = w.members.map((member) => {
      const { binaries, ...host } = w.runningHost(member)
      const etcd = { ...binaries.etcd!, version: '3.6.13' }
      return { ...host, binaries: { ...binaries, etcd } }
    })
    const observed = observedWith(old, { cluster: { ...w.cluster, statuses } })
    for (const version of ['3.6.14', '']) {
      const plan = readyOf(planOf(observed, { ...toThem, release: { ...w.desired.release, version } }))
      expect(toldBy(plan)).toEqual([
        'fetch: 4 5 6',
        'snapshot: 2',
        'make-ready: 4 5 6',
        'join: 4 5 6',
        'remove: 1 2 3',
        'retire: 1 2 3',
        'late-save-snapshots: 4 5 6',
      ])
      expect(plan.stages[0]).toMatchObject({ items: [{ version: '3.6.13' }, {}, {}] })
      expect(plan.quorum?.note).toContain('3 -> 4 -> 5 -> 6 -> 5 -> 4 -> 3 voters')
    }
  })

  it.each<[what: string, world: Observed, more: Partial<Desired>, expected: unknown]>([
    [
      'the old members are only stopped',
      observedWith(
        w.members.map((member, at) => stopped({ clusterId: CLUSTER, memberId: rows[at]!.id })(member)),
      ),
      toThem,
      finding('leave-without-cluster', one.name, '/var/lib/etcd'),
    ],
    [
      'the old hosts are gone and prune is set',
      w.freshState,
      { prune: true },
      finding('prune-without-cluster', 'prune'),
    ],
  ])('does not bootstrap an empty cluster if %s', async (_, observed, more, expected) => {
    const [first] = findingsOf(planOf(observed, more))
    await expectWording(first!.kind, [first!])
    expect(first).toEqual(expected)
  })

  it('bootstraps a new cluster if the old hosts are blank', () => {
    expect(toldBy(planOf(observedWith(w.members.map(w.bareHost)), toThem))).toContain('bootstrap: 4 5 6')
  })
})
