import { expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'

const PEER_SOCKETS = `ss -Htni state established '( sport = :2380 or dport = :2380 )'`

/**
 * Waits until the connections between members have resumed after a network outage. TCP doubles its pause
 * after each retransmission, so a connection can stay silent for as long again as the outage, while etcd
 * reports it as active.
 */
export const waitForPeerConnections = async (lab: Lab, hosts: readonly number[]): Promise<void> => {
  const sockets = async () => (await Promise.all(hosts.map((host) => lab.on(host, PEER_SOCKETS)))).join()
  await expect.poll(sockets, { timeout: 150_000, interval: 1000 }).not.toContain('backoff:')
}
