/** The guards that all operations with changes share: plan mode, the approved digest and the host locks. */
import { readFileSync } from 'node:fs'
import { describe, expect, it, vi } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import * as restarts from '../../src/host/restarts.js'
import * as observer from '../../src/observe/observe.js'
import { makeSites } from '../../src/run/locate/sites.js'
import { withAlarms } from '../cluster/answers.fixture.js'
import { changed, cluster as running, statuses } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { ALWAYS, EVENTS, withBoots } from '../plan/restart/restart.fixture.js'
import { ALL_LOCKS, expecting, fakeCluster, STALE } from './operation.fixture.js'

const MIB = 1024 ** 2
const sizes = { dbSize: 500 * MIB, dbSizeInUse: 100 * MIB, revision: '7', raft: { term: '2', index: '9' } }
const fragmented = { ...running, statuses: statuses().map((status) => ({ ...status, ...sizes })) }

/** A cluster in which every operation has work to do. */
const clusterWithWork = (observed = changed({}, { cluster: fragmented })) => {
  const cluster = fakeCluster(observed)
  vi.spyOn(restarts, 'readBootFacts').mockImplementation(({ member }) =>
    Promise.resolve(withBoots({}).boots!.find((boot) => boot.member === member)!),
  )
  cluster.onApply = () => (cluster.observed = changed({}))
  return cluster
}

const NEW_FLAG = { etcd: { ...w.desired.etcd, args: [{ name: 'heartbeat-interval', value: '150' }] } }
const OPERATIONS: readonly (readonly [string, Partial<Desired>, stage: string])[] = [
  ['deploy', NEW_FLAG, 'roll'],
  ['defrag', { operation: 'defrag' }, 'defragment'],
  ['restart', { operation: 'restart' }, 'restart'],
  ['reboot', { operation: 'reboot', reboot: ALWAYS.reboot! }, 'reboot'],
  ['backup', { operation: 'backup' }, 'snapshot'],
]

describe.each(OPERATIONS)('%s', (_, request, stage) => {
  it('changes and locks nothing in plan mode, and then applies that plan under the locks', async () => {
    const cluster = clusterWithWork()
    const { planDigest = '' } = await cluster.perform({ ...request, mode: 'plan' })
    expect([cluster.applied, cluster.everLocked.size]).toEqual([[], 0])

    await cluster.perform({ ...request, expectPlan: planDigest })
    expect(cluster.applied).toMatchObject([{ kinds: expect.arrayContaining([stage]), locks: ALL_LOCKS }])
    expect([cluster.locks.size, cluster.open.size]).toEqual([0, 0])
  })

  it.each([
    ['the plan is not the approved one', { expectPlan: STALE }, [], 'not the one that expect-plan names'],
    [
      'the cluster is not the expected one',
      expecting({ expectClusterId: 'c0ffee' }),
      [],
      'different cluster',
    ],
    ['another run has locked the last host', {}, w.names.slice(2), 'another run is working on this host'],
  ])('changes nothing, and releases its locks, if %s', async (_, guard, locked, error) => {
    const cluster = clusterWithWork()
    cluster.lockedByOther = locked
    await expect(cluster.perform({ ...request, ...guard })).rejects.toThrow(error)
    expect([cluster.applied, cluster.locks.size, cluster.open.size]).toEqual([[], 0, 0])
  })

  it('starts no command after a cancel, except on the sessions for cleanup', async () => {
    const cluster = clusterWithWork()
    const command = { label: 'test', script: '', timeoutMs: 1 }
    const outcomes: string[] = []
    cluster.onApply = async ({ context: { hosts, cleanupSites } }) => {
      cluster.controller.abort()
      const results = await Promise.allSettled([hosts[0]!.site.run(command), cleanupSites[0]!.run(command)])
      outcomes.push(...results.map(({ status }) => status))
      throw new Error('cancelled')
    }
    await expect(cluster.perform(request)).rejects.toThrow('cancelled')
    expect(outcomes).toEqual(['rejected', 'fulfilled'])
  })
})

describe.each(OPERATIONS.filter(([name]) => name !== 'backup'))('%s', (_, request) => {
  it('changes nothing unless every host is reached', async () => {
    const cluster = clusterWithWork()
    cluster.unreachable = w.names.slice(2)
    await expect(cluster.perform(request)).rejects.toThrow('cannot connect')
    expect([cluster.applied, cluster.open.size]).toEqual([[], 0])
  })

  it('fails if the cluster is not healthy afterwards', async () => {
    const cluster = clusterWithWork()
    cluster.answers = withAlarms({ memberId: '18e1b1602639adb', alarm: 'CORRUPT' })
    await expect(cluster.perform(request)).rejects.toThrow('the cluster is not healthy')
  })
})

describe('the locks of a run', () => {
  const findAs = (cluster: ReturnType<typeof fakeCluster>, ...services: string[]): void => {
    cluster.finder.mockImplementation(({ desired: assumed }, sessions) => () => {
      const serviceName = services.length > 1 ? services.shift()! : services[0]!
      const desired = { ...assumed, layout: { ...assumed.layout, serviceName } }
      return Promise.resolve({ desired, sites: makeSites(sessions, desired), observed: w.freshState })
    })
  }

  it('are those of the service that the members turn out to have', async () => {
    const cluster = fakeCluster(w.freshState)
    findAs(cluster, 'events')
    await cluster.perform()
    expect(cluster.applied).toMatchObject([{ locks: w.names.map((name) => `${name} events`) }])
  })

  it('end the run if that service changes again', async () => {
    const cluster = fakeCluster(w.freshState)
    findAs(cluster, 'events', 'main')
    await expect(cluster.perform()).rejects.toThrow('the service that runs the members changed')
    expect(cluster.applied).toEqual([])
  })

  it('are taken before a defragmentation observes the hosts', async () => {
    const cluster = fakeCluster(changed({}, { cluster: fragmented }))
    const held: number[] = []
    vi.spyOn(observer, 'observe').mockImplementation(() => {
      held.push(cluster.locks.size)
      return Promise.resolve(cluster.observed)
    })
    await cluster.perform({ operation: 'defrag' })
    expect(held).toEqual([3])
  })
})

describe('a reboot', () => {
  const REBOOT = { operation: 'reboot', reboot: ALWAYS.reboot! } as const

  it.each([
    ['also locks', REBOOT, [...ALL_LOCKS, `${w.names[0]} etcd-events`]],
    ['differs from a restart, which does not lock', { operation: 'restart' } as const, ALL_LOCKS],
  ])('%s the other etcd services of a host', async (_, request, locks) => {
    const cluster = clusterWithWork(
      changed({ 0: () => ({ otherRunningEtcds: [EVENTS] }) }, { cluster: fragmented }),
    )
    await cluster.perform(request)
    expect(cluster.applied).toMatchObject([{ locks }])
  })

  it('is refused for the host on which the action runs', async () => {
    const cluster = clusterWithWork()
    const bootId = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()
    vi.spyOn(restarts, 'readBootFacts').mockImplementation(({ member }) =>
      Promise.resolve(withBoots({ 1: { bootId } }).boots!.find((boot) => boot.member === member)!),
    )
    await expect(cluster.perform(REBOOT)).rejects.toThrow('is the machine that runs etcd-deploy')
    expect(cluster.applied).toEqual([])
  })
})
