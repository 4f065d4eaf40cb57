/**
 * Detects SSH congestion, during which the write probe cannot measure etcd. The probe shares its SSH
 * connections with the upload of a release, so on a slow link its writes wait for seconds before they reach a
 * host. A ping waits in the same queue, but does not depend on etcd.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { HostSession } from '../ssh/host-session.js'

const PING_EVERY_MS = 25
/** A ping that takes this much longer than the fastest one on its link has waited in a queue. */
const LATE_BY_MS = 100

export type Link = Pick<HostSession, 'ping'>

export interface Congestion {
  /** Keeps pinging this link instead of the previous one, whose queue no longer delays the writes. */
  follow(link: Link): void
  /** Returns the total time of the late pings, including one that is still open, in milliseconds. */
  totalMs(): number
  stop(): void
}

/** Call this while the links are idle: it waits for one ping on each, to learn their round-trip times. */
export const watchCongestion = async (links: readonly Link[]): Promise<Congestion> => {
  const fastestMs = new Map<Link, number>()
  const fastestOn = (link: Link): number => fastestMs.get(link) ?? Infinity
  const ping = async (link: Link): Promise<void> => {
    const began = performance.now()
    // The pause is part of the measured time, so that a blocked event loop makes the ping late too.
    await Promise.allSettled([link.ping(), sleep(PING_EVERY_MS, undefined, { ref: false })])
    fastestMs.set(link, Math.min(fastestOn(link), performance.now() - began))
  }
  await Promise.all(links.map(ping))

  let pending: { readonly link: Link; readonly began: number } | undefined
  let finishedMs = 0
  let isStopped = false
  const totalMs = (): number => {
    if (!pending) return finishedMs
    const ms = performance.now() - pending.began
    return finishedMs + (ms > fastestOn(pending.link) + LATE_BY_MS ? ms : 0)
  }
  const follow = (link: Link): void => {
    if (isStopped) return
    finishedMs = totalMs()
    const current = { link, began: performance.now() }
    pending = current
    void ping(link).then(() => {
      if (pending === current) follow(link)
    })
  }
  const stop = (): void => {
    finishedMs = totalMs()
    pending = undefined
    isStopped = true
  }
  return { follow, totalMs, stop }
}
