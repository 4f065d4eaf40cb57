import { describe, expect, it } from 'vitest'
import type { StoredSnapshot } from '../../../src/cluster/data/snapshots.js'
import type { ClusterState } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { blockedOf, findingsOf } from '../acts.js'
import { expectWording } from '../findings.js'
import * as w from '../fixtures.js'

const planOf = (observed: Observed, clusterState: ClusterState = 'auto', expectClusterId = '') =>
  makePlan(
    {
      ...w.desired,
      etcd: { ...w.desired.etcd, clusterState },
      health: { ...w.desired.health, expectClusterId },
    },
    observed,
    { now: w.now },
  )

const onFirstHost = (facts: Partial<HostObserved>): Observed =>
  w.observedState(w.hostsOf(w.but(w.bareHost, facts), w.bareHost, w.bareHost))

const withSnapshot = (observed: Observed): Observed => {
  const snapshot = { member: w.names[0], clusterId: 'c1', path: '/var/backups/etcd/a.db' } as StoredSnapshot
  return { ...observed, snapshots: { found: [snapshot], hostsRead: 3, hosts: 3 } }
}

const { files, dataDir } = w.runningHost(w.members[0]!)
const stateDir = { ...dataDir, exists: true, empty: true }
const destroyed = { serviceName: 'etcd', clusterId: 'c1', dataDir: '/var/lib/etcd', unitText: '' }
const marked = w.but(w.readyHost, { bootstrapMarker: w.marker })
const unfinished = w.observedState(w.hostsOf(w.waitingHost, marked, marked))

const TRACES: readonly (readonly [string, Observed])[] = [
  ['a destroyed member', onFirstHost({ destroyed })],
  ['old data', onFirstHost({ oldData: ['/var/lib/etcd/member.removed-c1-20260101T000000Z'] })],
  ["a member's state directory and certificate", onFirstHost({ stateDir, files })],
  ['a snapshot', withSnapshot(w.freshState)],
]

describe.each(TRACES)('hosts that have no data, but %s,', (_, observed) => {
  it('get no empty cluster by default', () => expect(planKind(planOf(observed))).toBe('blocked'))

  it('get one with cluster-state: new', () => expect(planKind(planOf(observed, 'new'))).toBe('bootstrap'))
})

it.each<readonly [string, Observed]>([
  ['a run was killed before it wrote the first marker', onFirstHost({ stateDir })],
  ['an earlier run has begun it', onFirstHost({ destroyed, bootstrapMarker: w.marker })],
  [
    'the snapshots may belong to a cluster beside it',
    withSnapshot(onFirstHost({ destroyedOthers: [{ ...destroyed, serviceName: 'etcd-events' }] })),
  ],
])('a bootstrap needs no input if %s', (_, observed) => expect(planKind(planOf(observed))).toBe('bootstrap'))

it.each([unfinished, w.observedState(w.hostsOf(marked, marked, marked))])(
  'with existing, advises the run that finishes an interrupted bootstrap',
  (observed) => {
    const { advice } = blockedFailure(blockedOf(planOf(observed, 'existing'))).facts
    expect(advice).toEqual([{ set: { 'cluster-state': 'new' } }])
    expect(planKind(planOf(observed, 'new'))).toBe('bootstrap')
  },
)

it('offers no command that would replace a lost cluster with an empty one', () =>
  expect(blockedFailure(blockedOf(planOf(w.freshState, 'existing'))).facts.advice).toBeUndefined())

it('points to restore before it explains how to start again', () =>
  expectWording(
    'cluster-state',
    [
      planOf(w.freshState, 'existing'),
      planOf(w.freshState, 'existing', 'c1'),
      planOf(onFirstHost({ destroyed }), 'new', 'c1'),
      ...TRACES.map(([, observed]) => planOf(observed)),
      planOf(unfinished, 'existing'),
      planOf(w.convergedState, 'new'),
    ].map((plan) => findingsOf(plan)[0]!),
  ))
