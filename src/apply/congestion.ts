/**
 * Finds the times at which the write probe cannot see etcd. The probe shares its SSH connections with the
 * upload of a release, so on a slow link its writes wait for seconds before they reach a host. A ping waits
 * in the same queue, but does not depend on etcd.
 */
import { setTimeout as sleep } from 'node:timers/promises'

const PING_EVERY_MS = 25
/** A ping that takes this much longer than the fastest one has waited in a queue. */
const LATE_BY_MS = 100

export interface Congestion {
  /** Returns the total time of the late pings, including one that is still open, in milliseconds. */
  totalMs(): number
  stop(): void
}

/** Pings until it is stopped. Call it while the connections are idle: it waits for the first response. */
export const watchCongestion = async (ping: () => Promise<unknown>): Promise<Congestion> => {
  let began = performance.now()
  let stoppedAt: number | undefined
  let fastestMs = Infinity
  let finishedMs = 0
  const currentMs = (): number => (stoppedAt ?? performance.now()) - began
  const totalMs = (): number => finishedMs + (currentMs() > fastestMs + LATE_BY_MS ? currentMs() : 0)
  const pingOnce = async (): Promise<void> => {
    // The pause is part of the measured time, so that a blocked event loop makes the ping late too.
    await Promise.allSettled([ping(), sleep(PING_EVERY_MS, undefined, { ref: false })])
    if (stoppedAt !== undefined) return
    finishedMs = totalMs()
    fastestMs = Math.min(fastestMs, currentMs())
    began = performance.now()
  }
  const keepPinging = async (): Promise<void> => {
    while (stoppedAt === undefined) await pingOnce()
  }
  await pingOnce()
  void keepPinging()
  return { totalMs, stop: () => void (stoppedAt ??= performance.now()) }
}
