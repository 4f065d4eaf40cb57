import { vi } from 'vitest'
import { askOnce, type ClientTls, memberGateway } from './member-gateway.js'
import type { RunningCluster } from './running-cluster.js'
import { etcdctl } from './roll-faults.js'
import { queryStatus } from './sampler.js'

/** Transfers the leadership to the member on this host. Retries, because etcd refuses during an election. */
export const moveLeaderTo = ({ lab, name, leaderNow }: RunningCluster, host: number): Promise<void> =>
  vi.waitFor(
    async () => {
      const leader = await leaderNow()
      if (leader === host) return
      if (leader === 0) throw new Error('the cluster has no leader')
      const ask = etcdctl(lab, leader)
      await lab.on(leader, `${ask} move-leader $(${ask} member list | grep ${name(host)} | cut -d, -f1)`)
    },
    { timeout: 60_000, interval: 300 },
  )

/**
 * Makes the last member that responds the leader, so that a first stage, which spares the leader, restarts
 * the first hosts. Does nothing without a leader.
 */
export const leadFromLast = (addresses: readonly string[], client: ClientTls): Promise<void> =>
  vi.waitFor(
    async () => {
      const answers = addresses.map(async (address) => {
        const { ask, close } = memberGateway(address, client, { timeoutMs: 3000 })
        return queryStatus(ask)
          .then(
            (status) => [{ ...status, address }],
            () => [],
          )
          .finally(close)
      })
      const statuses = (await Promise.all(answers)).flat()
      const [leader, last] = [statuses.find(({ id, leader }) => id === leader), statuses.at(-1)]
      if (leader === undefined || leader === last) return
      await askOnce(leader.address, client, '/v3/maintenance/transfer-leadership', { targetID: last!.id })
      throw new Error('the leadership has not moved yet')
    },
    { timeout: 60_000, interval: 300 },
  )
