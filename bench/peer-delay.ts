import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import type { Lab } from '../lab/lab.js'

const PROXY = join(import.meta.dirname, 'peer-delay-proxy.mts')
/** The proxies reach the peer port under this number, so that their own connections are not redirected. */
const BYPASS_PORT = 12380

/**
 * Restarts the first three members with a round trip of `rttMs` between them, and runs `work`. Not every
 * kernel has netem, so each host redirects its peer connections to proxies. They run in its network
 * namespace, because etcd checks a peer's source address.
 */
export const withPeerDelay = async <T>(lab: Lab, rttMs: number, work: () => Promise<T>): Promise<T> => {
  const hosts = lab.hosts.slice(0, 3)
  const peers = hosts.map(({ address }) => address)
  const cleanups: (() => unknown)[] = []
  try {
    for (const { number } of hosts) {
      const inHost = ['netns', 'exec', `${lab.interface}-${number}`]
      const nft = (input: string) => execFileSync('ip', [...inHost, 'nft', '-f', '-'], { input })
      const node = [process.execPath, '--import=tsx', PROXY, String(rttMs), String(BYPASS_PORT), ...peers]
      const proxy = spawn('ip', [...inHost, ...node], { stdio: ['pipe', 'pipe', 'inherit'] })
      cleanups.push(() => proxy.stdin.end())
      const ports = String(await once(proxy.stdout, 'data', { signal: AbortSignal.timeout(30_000) }))
        .trim()
        .split(' ')
      const rules = peers.flatMap((peer, index) => [
        `ip daddr ${peer} tcp dport 2380 dnat to 127.0.0.1:${ports[index]}`,
        `ip daddr ${peer} tcp dport ${BYPASS_PORT} dnat to ${peer}:2380`,
      ])
      // Any rule of the lab's own makes it install nft, and flush ours at a reset if this process is killed.
      await lab.command('firewall', String(number), 'drop', String(BYPASS_PORT))
      nft(`table ip delay {\nchain output {\ntype nat hook output priority -100\n${rules.join('\n')}\n}\n}\n`)
      cleanups.push(() => lab.command('firewall', String(number), 'off'))
    }
    await Promise.all(hosts.map(({ number }) => lab.on(number, 'systemctl restart etcd')))
    return await work()
  } finally {
    for (const cleanup of cleanups.toReversed()) await cleanup()
  }
}
