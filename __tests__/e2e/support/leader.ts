import { vi } from 'vitest'
import type { RunningCluster } from './running-cluster.js'
import { etcdctl } from './roll-faults.js'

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
