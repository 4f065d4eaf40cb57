import { expect, it, vi } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import type { EtcdCandidate } from '../../src/cluster/observed-host.js'
import { walIdentity } from '../../src/etcd/storage/wal.js'
import * as host from '../../src/host/destroy.js'
import * as finder from '../../src/host/find-etcds.js'
import { RECORDED } from '../etcd/wal.fixture.js'
import * as w from '../plan/fixtures.js'
import { ALL_LOCKS, etcdOf, fakeCluster, STALE } from './operation.fixture.js'

const { clusterId } = walIdentity(RECORDED)!

const destroyable = (etcdsOn = (name: string) => [etcdOf(name, 'etcd', '/d')]) => {
  const cluster = fakeCluster(w.freshState)
  vi.spyOn(finder, 'findEtcds').mockImplementation(({ member }) => Promise.resolve(etcdsOn(member)))
  const inspect = host.inspectServiceAndData
  vi.spyOn(host, 'inspectServiceAndData').mockImplementation(async (session, paths) => ({
    ...(await inspect(session, paths)),
    unit: '/etc/systemd/system/etcd.service',
    isActive: true,
    data: ['/d/member'],
    walHead: RECORDED,
  }))
  const destroy = (change: Partial<Desired> = {}, confirm = clusterId, givenPlaces = {}) =>
    cluster.perform(
      { operation: 'destroy', destroy: { confirm, gone: [], removeData: false }, ...change },
      { explicitLayout: givenPlaces },
    )
  return { cluster, destroy }
}

it('destroy changes and locks nothing in plan mode, and then applies that plan under the locks', async () => {
  const { cluster, destroy } = destroyable()
  const { planDigest = '' } = await destroy({ mode: 'plan' })
  expect([cluster.applied, cluster.everLocked.size]).toEqual([[], 0])

  const { undoInputs: wayBack } = await destroy({ expectPlan: planDigest })
  expect(cluster.applied).toMatchObject([{ kinds: ['shut-down', 'dispose'], locks: ALL_LOCKS }])
  expect(cluster.applied[0]!.stages[1]!.items[0]).toMatchObject({ act: 'set-aside', isOurUnit: false })
  expect(wayBack?.name).toContain(`member.removed-${clusterId}-`)
})

it.each([
  ['the plan is not the approved one', { expectPlan: STALE }, clusterId, 'expect-plan'],
  ['confirm names another cluster', {}, 'c0ffee', `but the hosts have cluster ${clusterId}`],
])('destroy changes nothing if %s', async (_, change, confirm, error) => {
  const { cluster, destroy } = destroyable()
  await expect(destroy(change, confirm)).rejects.toThrow(error)
  expect(cluster.applied).toEqual([])
})

it.each<readonly [string, (name: string) => EtcdCandidate[], object, string]>([
  [
    'the hosts have two clusters, neither at the default port',
    (name) => [etcdOf(name, 'main', '/d', 4380), etcdOf(name, 'events', '/e', 3380)],
    {},
    'several etcd clusters',
  ],
  [
    "one member's data directory is unknown",
    (name) => [etcdOf(name, 'etcd', name === w.names[2] ? '/d/$NAME' : '/d')],
    {},
    'which directories hold only its data',
  ],
  [
    'another service has the same data directory',
    (name) => [etcdOf(name, 'main', '/d'), etcdOf(name, 'events', '/d', 3380)],
    { serviceName: 'main' },
    'is the data directory of events.service too',
  ],
])('destroy changes nothing if %s', async (_, etcdsOn, given, error) => {
  const { cluster, destroy } = destroyable(etcdsOn)
  await expect(destroy({}, clusterId, given)).rejects.toThrow(error)
  expect(cluster.applied).toEqual([])
})

it('destroy includes the leaving members, and locks the service that it has found', async () => {
  const { cluster, destroy } = destroyable((name) => [etcdOf(name, 'main', '/d')])
  await destroy({ members: w.members.slice(0, 1), leaving: w.members.slice(1) })
  expect(cluster.applied).toMatchObject([{ locks: w.names.map((name) => `${name} main`) }])
})
