import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '../../../lab/lab.js'
import { type Ask, base64, type ClientTls, fromBase64, memberGateway } from './member-gateway.js'
import { etcdctl } from './roll-faults.js'
import { queryStatus } from './sampler.js'

/** For conditions that must come true by themselves, which can be slow on a busy machine. */
const PATIENCE_MS = 30_000
const ANSWER_MS = 20_000
const WRITES_PER_LEADER = 5

/** Sorted decimal member IDs. */
interface Members {
  readonly voters: readonly string[]
  readonly learners: readonly string[]
}

/**
 * Returns the member list from the first member that answers. One with an outdated raft configuration may
 * not.
 */
const listedBy = async (lab: Lab, hosts: readonly number[]): Promise<Members> => {
  const list = (host: number): Promise<string> => lab.on(host, `${etcdctl(lab, host)} member list`)
  const rows = (await Promise.any(hosts.map(list)))
    .trim()
    .split('\n')
    .map((row) => row.split(', '))
  const idsOf = (learner: string): readonly string[] =>
    rows.flatMap((row) => (row.at(-1) === learner ? [BigInt(`0x${row[0]}`).toString()] : [])).sort()
  return { voters: idsOf('false'), learners: idsOf('true') }
}

/** Returns the raft configuration that the host's etcd logged last since its current start. */
const workedWith = async (lab: Lab, host: number): Promise<Members> => {
  const said = await lab.on(
    host,
    `journalctl -q -o cat _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID etcd) | grep -o 'switched to configuration voters=.*' | tail -n 1`,
  )
  const idsOf = (kind: string): readonly string[] =>
    (new RegExp(`${kind}=\\(([\\d ]*)\\)`).exec(said)?.[1] ?? '').split(' ').filter(Boolean).sort()
  return { voters: idsOf('voters'), learners: idsOf('learners') }
}

/**
 * Returns a message for each member whose raft configuration differs from the member list. It waits for them
 * to agree, because a member may apply a change a moment after the others.
 */
export const withOldMembers = async (lab: Lab, hosts: readonly number[]): Promise<readonly string[]> => {
  const until = performance.now() + PATIENCE_MS
  for (;;) {
    const [listed, ...worked] = await Promise.all([
      listedBy(lab, hosts),
      ...hosts.map((host) => workedWith(lab, host)),
    ])
    const odd = hosts.flatMap((host, index) =>
      JSON.stringify(listed) === JSON.stringify(worked[index])
        ? []
        : [
            `host ${host} works with ${JSON.stringify(worked[index])}, and the member list has ${JSON.stringify(listed)}`,
          ],
    )
    if (odd.length === 0 || performance.now() > until) return odd
    await sleep(500)
  }
}

/**
 * Makes each member the leader once, writes through it, and waits until all members have the writes. Throws
 * if a member does not become leader, loses the leadership, or does not replicate its writes.
 */
export const everyoneLeads = async (lab: Lab, hosts: readonly number[], tls: ClientTls): Promise<void> => {
  const addressOf = (host: number): string => lab.hosts[host - 1]!.address
  const gateways = hosts.map((host) => ({
    host,
    ...memberGateway(addressOf(host), tls, { timeoutMs: ANSWER_MS }),
  }))
  const leads = async (ask: Ask): Promise<boolean> => {
    const { id, leader } = await queryStatus(ask)
    return id === leader
  }
  const leaderNow = async (): Promise<number | undefined> => {
    const found = await Promise.all(gateways.map(async ({ host, ask }) => ((await leads(ask)) ? [host] : [])))
    return found.flat()[0]
  }
  try {
    for (const { host, ask } of gateways) {
      const id = BigInt((await queryStatus(ask)).id).toString(16)
      await until(`host ${host} to lead`, async () => {
        const leader = await leaderNow()
        if (leader === host) return true
        // A transfer that is refused during an election or another transfer is retried.
        if (leader !== undefined) await lab.on(leader, `${etcdctl(lab, leader)} move-leader ${id} || true`)
        return false
      })
      const keys = Array.from({ length: WRITES_PER_LEADER }, (_, index) => `led/${host}/${index}`)
      const value = `${Date.now()}`
      for (const key of keys) await ask('/v3/kv/put', { key: base64(key), value: base64(value) })
      if (!(await leads(ask))) throw new Error(`host ${host} lost the leadership while it took writes`)
      for (const other of gateways) {
        await until(`host ${other.host} to have what host ${host} took as leader`, async () => {
          const has = await Promise.all(keys.map((key) => ownValue(other.ask, key)))
          return has.every((text) => text === value)
        })
      }
    }
  } finally {
    for (const { close } of gateways) close()
  }
}

/** Reads the member's local value. */
const ownValue = async (ask: Ask, key: string): Promise<string | undefined> => {
  const { kvs = [] } = (await ask('/v3/kv/range', { key: base64(key), serializable: true })) as {
    kvs?: readonly { readonly value: string }[]
  }
  return kvs[0] && fromBase64(kvs[0].value)
}

const until = async (what: string, isSo: () => Promise<boolean>): Promise<void> => {
  const end = performance.now() + PATIENCE_MS
  while (!(await isSo())) {
    if (performance.now() > end) throw new Error(`waited ${PATIENCE_MS / 1000} s in vain for ${what}`)
    await sleep(200)
  }
}
