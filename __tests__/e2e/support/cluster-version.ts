import { get } from 'node:https'
import { json } from 'node:stream/consumers'
import { expect } from 'vitest'
import { minorOf } from '../../plan/rollouts/cluster.js'
import { CLIENT_PORT, type ClientTls } from './member-gateway.js'
import type { RunningCluster } from './running-cluster.js'

interface Versions {
  readonly etcdserver: string
  readonly etcdcluster: string
  /** Since etcd 3.6. */
  readonly storage?: string
}

/** Returns the versions that the member at `address` reports. */
export const readVersions = async (address: string, client: ClientTls): Promise<Versions> =>
  (await new Promise<unknown>((resolve, reject) => {
    const options = { ...client, agent: false, signal: AbortSignal.timeout(10_000) }
    const url = `https://${address}:${CLIENT_PORT}/version`
    get(url, options, (reply) => resolve(json(reply))).on('error', reject)
  })) as Versions

/**
 * Waits until a new cluster has negotiated its version. If a member starts after the first election, that takes
 * up to 4 s, in which health warns that the cluster version lags behind.
 */
export const waitForClusterVersion = async ({ addresses, client }: RunningCluster): Promise<void> => {
  const lagging = async () =>
    (await Promise.all(addresses.map((address) => readVersions(address, client)))).filter(
      (versions) => new Set(Object.values(versions).map(minorOf)).size > 1,
    )
  await expect.poll(lagging, { timeout: 30_000, interval: 200 }).toEqual([])
}
