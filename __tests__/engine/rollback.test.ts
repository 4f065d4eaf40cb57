import { describe, expect, it } from 'vitest'
import type { ClusterView, RolloutTask, ClusterDriver } from '../../src/engine/driver.js'
import { resolveUnconfirmedEngine, rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { CLUSTER_ID } from '../simulation/observe.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

type Left = Awaited<ReturnType<NonNullable<ClusterDriver['inspectUnconfirmed']>>>

/**
 * Simulates a renewal that was killed after it swapped the certificate of etcd-2. The host reports `left`.
 */
const killed = async (left: Left | Error, clusterId = CLUSTER_ID, gotPeerTls = false) => {
  const { cluster, run, calls } = setUp(['good', 'good', 'good'])
  await run.driver.startRollbackTimer('etcd-2', 300)
  await run.driver.swapFiles('etcd-2')
  const host = cluster.hosts[1]!
  const began = cluster.now
  const task: RolloutTask = {
    members: cluster.hosts.map(({ name }) => ({
      name,
      isVoter: true,
      version: '',
      needsChange: false,
      unconfirmed: name === 'etcd-2',
      gotPeerTls,
    })),
    clusterId,
    minorUpgrade: false,
    ...(clusterId === '' ? { kind: 'renew' as const } : {}),
  }
  const leftChange = () => (left instanceof Error ? Promise.reject(left) : Promise.resolve(left))
  const go = <T>(
    way: (task: RolloutTask, policy: typeof POLICY, driver: ClusterDriver, signal: AbortSignal) => Promise<T>,
    driver: Partial<ClusterDriver> = {},
  ) => way(task, POLICY, { ...run.driver, inspectUnconfirmed: leftChange, ...driver }, run.signal)
  const did = () => calls().slice(2)
  return { cluster, run, host, go, did, took: () => cluster.now - began }
}

/** Returns an `observe` in which there is no quorum and every unit has this state and process ID. */
const helpless =
  (driver: ClusterDriver, subState = 'start', mainPid = 7) =>
  async (): Promise<ClusterView> => {
    const view = await driver.observe()
    const members = view.members.map((member) => ({
      ...member,
      status: undefined,
      ready: false,
      reason: 'no leader',
      activeState: 'activating',
      subState,
      mainPid,
    }))
    return { members, memberList: undefined, alarms: undefined, clusterVersion: undefined }
  }

describe('a certificate that a killed renewal left unconfirmed', () => {
  it('is rolled back without a restart if the process is older than the certificate', async () => {
    const { go, did, host, run } = await killed('same-process')
    const pid = host.process?.pid
    expect(await go(resolveUnconfirmedEngine)).toEqual(['etcd-2'])
    expect(did()).toEqual(['revert etcd-2', 'audit etcd-2'])
    expect(host.files.id).toBe('old')
    expect(host.process?.pid).toBe(pid)
    expect(run.said.at(-1)).toBe(
      'etcd-2: the new certificate was rolled back because it is unknown whether the other members accept it',
    )
  })

  it('is rolled back and stops a rolling change that relied on it', async () => {
    const { go } = await killed('same-process')
    const failure = await failureOf(go(rollingRestartEngine))
    expect(failure.message).toMatch(
      /^etcd-2: an earlier run left it unconfirmed, and this run could not confirm it either: it was rolled back because its process is older/,
    )
    expect(failure.result.reverted).toBe('etcd-2')
  })

  it.each([undefined, 'started'] as const)(
    'is kept if the process started with it and is healthy (state left on the host: %s)',
    async (left) => {
      const { go, did, host } = await killed(left)
      expect(await go(resolveUnconfirmedEngine)).toEqual([])
      expect(did()).toEqual(['disarm etcd-2'])
      expect(host.files.id).toBe('new')
    },
  )

  it('is left to the rollback timer if the host cannot report which process used it', async () => {
    const { go, did, host } = await killed(new Error('the connection is lost'))
    const failure = await failureOf(go(resolveUnconfirmedEngine))
    expect(failure.facts).toMatchObject({ where: 'etcd-2', why: 'the connection is lost' })
    expect(did()).toEqual([])
    expect(host.timerAt).toBeDefined()
  })

  it('is queried again after one lost connection', async () => {
    const { go, run } = await killed(undefined)
    let asked = 0
    const leftChange = (member: string) =>
      ++asked === 1
        ? Promise.reject(new Error('the connection is lost'))
        : run.driver.inspectUnconfirmed!(member)
    expect(await go(resolveUnconfirmedEngine, { inspectUnconfirmed: leftChange })).toEqual(['etcd-2'])
  })

  it('is confirmed without waiting for a quorum if it let a crashed member start', async () => {
    const { go, did, run, took } = await killed('started', '')
    expect(await go(resolveUnconfirmedEngine, { observe: helpless(run.driver) })).toEqual([])
    expect(did()).toEqual(['disarm etcd-2'])
    expect(took()).toBeLessThan(POLICY.timeoutMs)
  })

  it('is confirmed if the quorum has returned in the meantime', async () => {
    const { go, did } = await killed(undefined, '')
    expect(await go(resolveUnconfirmedEngine)).toEqual([])
    expect(did()).toEqual(['disarm etcd-2'])
  })

  it.each([
    ['the old process is still waiting for its peers', 'same-process', 'start', 7],
    ['etcd also exits with the new certificate', 'started', 'auto-restart', 0],
  ] as const)('is rolled back immediately, without a quorum, if %s', async (_name, left, subState, pid) => {
    const { go, did, run, took } = await killed(left, '')
    expect(await go(resolveUnconfirmedEngine, { observe: helpless(run.driver, subState, pid) })).toEqual([
      'etcd-2',
    ])
    expect(did()).toEqual(['revert etcd-2', 'audit etcd-2'])
    expect(took()).toBeLessThan(POLICY.timeoutMs)
  })
})

describe('a member whose peer port was switched to TLS by a killed run', () => {
  const settle = async (connected: number) => {
    const { go, did, run } = await killed(undefined, CLUSTER_ID, true)
    const connectedPeers = () => run.driver.sleep(500).then(() => connected)
    return { did, settled: go(resolveUnconfirmedEngine, { connectedPeers }) }
  }

  it('is confirmed if the others are connected to it', async () => {
    const { did, settled } = await settle(2)
    expect([await settled, did()]).toEqual([[], ['disarm etcd-2']])
  })

  it('is rolled back if one peer is not connected to it', async () => {
    const { did, settled } = await settle(1)
    expect((await failureOf(settled)).message).toMatch(/cannot connect to it with TLS: 1 of 2 are connected/)
    expect(did()).toContain('revert etcd-2')
  })
})
