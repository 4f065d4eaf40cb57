import { describe, expect, it } from 'vitest'
import type { RestoreRequest } from '../../../src/cluster/data/snapshots.js'
import { clientCounter, type Clients } from '../../../src/cluster/keys/clients.js'
import type { RestoreSituation } from '../../../src/plan/restore/old-cluster.js'
import { newRestoreRecord, planRestore } from '../../../src/plan/restore/restore.js'
import { planResumedRestore } from '../../../src/plan/restore/resume.js'
import { readyOf } from '../acts.js'
import { digestFor } from '../digest.fixture.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { findingsIn, interrupted, proven, record, situation } from './fixtures.js'

type Leases = RestoreRequest['leases']

/** A key that ends in `*` has a lease. */
const clientsOf = (...keys: readonly string[]): Clients => {
  const counter = clientCounter()
  for (const key of keys) counter.add(key.replace(/\*$/, ''), key.endsWith('*'))
  return counter.result()
}
const patroniIn = (dir: string): string[] =>
  ['config', 'initialize', 'leader*', 'members/a*', 'optime/leader', 'status'].map((name) => `${dir}/${name}`)
const PATRONI = patroniIn('/service/pg')

const asking = (leases: Leases, seen: RestoreSituation = situation()): RestoreSituation => ({
  ...seen,
  restoreRequest: { ...seen.restoreRequest, ...(leases && { leases }) },
})
const planOf = (clients: Clients, seen = situation()) =>
  readyOf(planRestore(seen, { ...proven, clients }, w.now))

describe("the clients that a snapshot's keys reveal", () => {
  const NONE = { hasKubernetes: false, hasApisix: false, hasOthers: false, patroni: [] }
  it.each<[string, string[], Partial<Clients>]>([
    ['only keys of this action', ['etcd-deploy/canary/a*'], { leased: [] }],
    ['Kubernetes', ['/registry/pods/a/b', 'compact_rev_key'], { hasKubernetes: true }],
    ['APISIX', ['/apisix/routes/1'], { hasApisix: true }],
    ['Patroni', PATRONI, { patroni: ['/service/pg'], leased: [{ prefix: '/service/pg', keys: 2 }] }],
    [
      'Patroni in other namespaces',
      [...patroniIn('/pg'), ...patroniIn('/a/b/c/0')],
      { patroni: ['/a/b/c/0', '/pg'] },
    ],
    ['a stopped Patroni', ['/db/x/config', '/db/x/initialize'], { patroni: ['/db/x'] }],
    ['a scope with a line break', patroniIn('/a\nb'), { patroni: ['/a\\x0ab'] }],
    [
      'keys that only resemble those of known clients',
      ['/app/config', '/app/leader', '/registry-of-cars/1'],
      { hasOthers: true },
    ],
    [
      'a lock key without a prefix',
      ['lock*'],
      { hasOthers: true, leased: [{ prefix: 'other keys', keys: 1 }] },
    ],
  ])('are identified for %s', (_, keys, found) =>
    expect(clientsOf(...keys)).toMatchObject({ ...NONE, ...found }),
  )
})

describe('the plan of a restore', () => {
  it.each([
    [[], []],
    [['/registry/pods/a'], ['Kubernetes']],
    [
      ['/apisix/routes/1', '/mine'],
      ['APISIX', 'other'],
    ],
    [PATRONI, ['keys', 'Patroni']],
    [['/mine'], ['clients']],
  ])('gives advice only for the clients found in the keys %j', (keys, subjects) =>
    expect(
      (planOf(clientsOf(...keys), asking('keep')).clientEffects ?? []).map((line) => line.split(' ')[0]),
    ).toEqual(subjects),
  )

  it.each<[Leases, number]>([
    [undefined, 1],
    ['keep', 0],
    ['revoke', 0],
  ])('lists leased keys with restore-leases %s, and warns %i times', (leases, warnings) => {
    const plan = planOf(clientsOf('/locks/job/1*', '/locks/job/2*'), asking(leases))
    expect(plan.clientEffects?.[0]).toContain('/locks/job (2 keys)')
    expect(plan.warnings?.filter((line) => line.includes('/locks/job (2 keys)'))).toHaveLength(warnings)
  })

  it('has another digest only if leases are revoked', () => {
    const digest = (leases: Leases, ...keys: string[]) =>
      digestFor(planOf(clientsOf(...keys), asking(leases)), w.desired)
    expect(digest('keep', ...PATRONI)).toBe(digest(undefined))
    expect(digest('revoke')).not.toBe(digest(undefined))
  })

  it('has the expected wording for the effects on clients', () => {
    const clients = { ...clientsOf(...PATRONI, '/registry/a', '/apisix/a'), incompleteReason: 'it timed out' }
    const statuses = [{ member: w.names[0]!, version: '3.6.14', storageVersion: '', isLeader: true }]
    const observed = { ...situation().observed, cluster: { ...w.cluster, statuses } }
    const { clientEffects } = planOf(clients, asking('keep', { ...situation(), observed }))
    const { warnings } = planOf({ ...clients, patroni: [] })
    const down = planOf(clientsOf(...PATRONI), asking('revoke'))
    expect([clientEffects, warnings, down.clientEffects].flat()).toMatchInlineSnapshot(`
      [
        "keys with a lease come back, so locks and leader keys belong to their holders of that time until the lease runs out: /service/pg (2 keys)",
        "Patroni (/service/pg) gets its settings of that time, and fails over to the primary of that time if its leader key comes back; to keep the primary, run patronictl pause --wait, stop Patroni on the replicas, and restore with restore-leases: revoke; once patronictl list shows the leader, start Patroni on the replicas, and run patronictl resume if it is still paused; see docs/restore.md#patroni",
        "Kubernetes needs the encryption keys of that time, a restart of its controllers, and a check of its nodes: see docs/restore.md#kubernetes",
        "APISIX reads its configuration again by itself, and then serves the routes, consumers and certificates of that time",
        "other clients lose their watches, and the leases that they got after the snapshot: restart those that do not read their keys again by themselves",
        "the plan may not name all clients, locks and leader keys of the snapshot: it timed out",
        "keys with a lease, such as old locks and leader keys, become valid again: /service/pg (2 keys); set restore-leases to revoke to leave them out, or to keep if they are wanted",
        "all leases are revoked, which deletes their keys, so clients must take locks and register again: /service/pg (2 keys)",
        "Patroni (/service/pg) gets its settings of that time, and fails over to the primary of that time if its leader key comes back; Patroni cannot be paused while etcd has no leader: keep it running on all nodes, and restore with restore-leases: revoke, so that they elect a node with the newest data; see docs/restore.md#patroni",
      ]
    `)
  })

  it.each<[Leases, Leases, string[]]>([
    ['revoke', 'revoke', []],
    ['revoke', undefined, []],
    [undefined, 'keep', []],
    [undefined, 'revoke', ['restore-has-other-inputs']],
    ['revoke', 'keep', ['restore-has-other-inputs']],
  ])('begun with restore-leases %s and resumed with %s reports the problems %j', (first, second, kinds) => {
    const committed = { ...record('committed'), ...newRestoreRecord(asking(first), proven, 'token') }
    const plan = planResumedRestore(
      asking(second, interrupted(['committed', 'begun', 'begun'])),
      committed,
      w.now,
    )
    expect(findingsIn(plan).map(({ kind }) => kind)).toEqual(kinds)
  })
})

describe('a restore of a cluster that Patroni uses, without restore-leases', () => {
  const verified = { ...proven, clients: clientsOf(...PATRONI) }
  const ofOtherHosts = { ...verified, contents: { ...proven.contents, members: [] } }
  const kinds = (seen: RestoreSituation, snapshot = verified) =>
    findingsIn(planRestore(seen, snapshot, w.now)).map(({ kind }) => kind)
  const REFUSED = ['leases-not-chosen']

  it.each([
    [true, ['patronictl pause --wait', 'restore-leases: revoke', 'restore-leases: keep']],
    [false, ['keep it running on all nodes', 'restore-leases: revoke', 'restore-leases: keep']],
  ])('is refused with the steps for a cluster that has a leader: %s', (isLeader, steps) => {
    const statuses = [{ member: w.names[0]!, version: '3.6.14', storageVersion: '', isLeader }]
    const observed = { ...situation().observed, cluster: { ...w.cluster, statuses } }
    expect(findingsIn(planRestore({ ...situation(), observed }, verified, w.now))).toMatchObject([
      { kind: 'leases-not-chosen', problem: mentioning('Patroni (/service/pg)'), next: mentioning(...steps) },
    ])
  })

  it('is refused on reinstalled hosts, and if a snapshot of other hosts replaces a cluster', () => {
    expect(kinds(situation({ all: w.bareHost, confirm: '' }))).toEqual(REFUSED)
    expect(kinds(situation(), ofOtherHosts)).toEqual(REFUSED)
  })

  it('creates a clone on empty hosts', () =>
    expect(kinds(situation({ all: w.bareHost, confirm: '' }), ofOtherHosts)).toEqual([]))

  it('finishes an interrupted restore only if that kept the leases of the same snapshot', () => {
    const after = (more: object) =>
      situation({ all: w.readyHost, records: [{ ...record('begun'), ...more }] })
    expect(kinds(after({}))).toEqual([])
    expect(kinds(after({ revokesLeases: true }))).toEqual(REFUSED)
    expect(kinds(after({ snapshot: { ...proven.snapshot, sha256: 'other' } }))).toEqual(REFUSED)
  })
})
