import type { Host } from './host.js'

/**
 * One incarnation of the cluster, which begins with a bootstrap. Member IDs are hashes of URLs and token, so
 * a second bootstrap reuses them, and raft cannot distinguish members of different incarnations.
 */
export interface Life {
  readonly foundedAt: number
  /** The members that have run in this incarnation, and so have client URLs in its member list. */
  readonly published: Set<string>
}

export const foundLife = (now: number): Life => ({ foundedAt: now, published: new Set() })

/** Models the unit's guard, which checks that the configured WAL exists. */
export const hasWal = ({ files, life, otherWal }: Host): boolean =>
  files.behaviour === 'amnesia' ? otherWal : life !== undefined

/**
 * Models a start without data under `--initial-cluster-state=new`. A peer that knows the member rejects it
 * ("has already been bootstrapped"). Otherwise the member joins the incarnation of a running peer, or starts
 * a new one if there is none.
 */
export const lifeFor = (host: Host, hosts: readonly Host[], now: number): Life | 'refused' => {
  const peers = hosts.filter((peer) => peer !== host && peer.process?.voting)
  if (peers.some(({ life }) => life?.published.has(host.name))) return 'refused'
  return peers.find(({ life }) => life !== undefined)?.life ?? foundLife(now)
}

/** The number of entries of this incarnation that are still on some disk. */
export const heldOf = (hosts: readonly Host[], life: Life | undefined): number =>
  hosts.reduce((most, host) => (host.life === life ? Math.max(most, host.log.main) : most), 0)

/** Models a manual repair (re-adding or restoring): every empty disk gets the most complete member's data. */
export const repairDisks = (hosts: readonly Host[], now: number): void => {
  const [best] = [...hosts].filter(({ life }) => life !== undefined).sort((a, b) => b.log.main - a.log.main)
  const life = best?.life ?? foundLife(now)
  for (const host of hosts) {
    if (host.life !== undefined) continue
    host.life = life
    host.log.main = best?.log.main ?? 0
    life.published.add(host.name)
  }
}
