/** Measures the latency of linearizable reads through a member's HTTP health endpoints. */

import type { Duplex } from 'node:stream'
import { parseVersion } from '../../cluster/version.js'
import { COMMAND_TIMEOUT_MS } from '../../etcd/api/etcdctl.js'
import type { ReadLatency } from '../../health/latency.js'
import { pause, rejectIfLate } from '../../time/abort.js'
import { percentilesOf } from './percentiles.js'
import { timePipelined } from './pipeline.js'

/** A port at which a member serves its health endpoints, which need no login. */
export interface ReadRoute {
  readonly url: string
  readonly isClientPort: boolean
  readonly connect: () => Promise<Duplex>
}

export interface ProbedMember {
  /** Empty if etcd has denied the status. */
  readonly version: string
  /** The duration of its health check, if there was one. */
  readonly tookMs?: number | undefined
}

const MAX_READS = 32
const MIN_READS = 4
/** A slow member gets fewer reads, or none, so that they fit into this time. */
const BUDGET_MS = 2000
const ASSUMED_READ_MS = 100

/**
 * Returns a path that does one linearizable read, also with an alarm or authentication (etcd
 * server/etcdserver/api/etcdhttp/health.go). Releases without it answer 404. `/health` is a harmful v2
 * request on 3.4 (see `isReady`), and at the client port of a 3.5 with `--enable-v2`.
 */
const linearizableReadPath = (version: string, { isClientPort }: ReadRoute): string => {
  const release = parseVersion(version)
  return release?.minor === 5 && release.patch < 12 && !isClientPort
    ? '/health?exclude=NOSPACE&exclude=CORRUPT'
    : '/readyz/linearizable_read'
}

/** Times several linearizable reads. Returns undefined unless all of them succeed. Never rejects. */
export const measureReadLatency = async (
  route: ReadRoute,
  { version, tookMs = ASSUMED_READ_MS }: ProbedMember,
): Promise<ReadLatency | undefined> => {
  const readCount = Math.min(MAX_READS, Math.floor(BUDGET_MS / tookMs))
  if (readCount < MIN_READS) return undefined
  try {
    const url = new URL(linearizableReadPath(version, route), route.url)
    const requests = Array.from({ length: readCount }, () => ({ url }))
    const connection = await route.connect()
    const { samples, isUpperBound } = await rejectIfLate(
      timePipelined(connection, requests, BUDGET_MS),
      2 * BUDGET_MS,
    ).finally(() => connection.destroy())
    const { p50, max } = percentilesOf(samples)
    return {
      latencyMs: rounded(p50),
      latencyMethod: isUpperBound ? 'batch' : 'reads',
      slowestReadMs: rounded(max),
    }
  } catch {
    // The health check decides whether the member serves, and has a figure of its own.
    return undefined
  }
}

const rounded = (ms: number): number => Number(ms.toFixed(3))

const WATCH_MS = 3000
const WATCH_PAUSE_MS = 20
/** etcd's default heartbeat interval. A shorter delay may be jitter on the path from the runner. */
const MIN_STALL_MS = 100

/**
 * Reads through a member one request at a time for a few seconds, and adds its stalls to the `measured`
 * latency. Returns `measured` if a read fails. Never rejects.
 */
export const watchReadLatency = async (
  route: ReadRoute,
  { version }: ProbedMember,
  measured: ReadLatency | undefined,
): Promise<ReadLatency | undefined> => {
  let connection: Duplex | undefined
  try {
    const url = new URL(linearizableReadPath(version, route), route.url)
    connection = await route.connect()
    const durations: number[] = []
    const end = performance.now() + WATCH_MS
    do {
      const began = performance.now()
      await timePipelined(connection, [{ url }], COMMAND_TIMEOUT_MS)
      durations.push(performance.now() - began)
      await pause(WATCH_PAUSE_MS)
    } while (performance.now() < end)
    return withStalls(measured, durations)
  } catch {
    return measured
  } finally {
    connection?.destroy()
  }
}

/**
 * Adds stalls to the `measured` latency. `durations` are those of consecutive reads, including the network
 * path from the runner. Their median would hide stalls, because hundreds of fast reads fit between two slow
 * ones. So each read is weighted by its duration, and the result is the time-weighted 75th percentile.
 */
export const withStalls = (measured: ReadLatency | undefined, durations: readonly number[]): ReadLatency => {
  const sorted = [...durations].sort((a, b) => b - a)
  let leftMs = sorted.reduce((sum, ms) => sum + ms + WATCH_PAUSE_MS, 0) / 4
  const p75Ms = sorted.find((ms) => (leftMs -= ms + WATCH_PAUSE_MS) <= 0)!
  const [slowestMs, fastestMs] = [sorted[0]!, sorted.at(-1)!]
  if (!measured)
    return { latencyMs: rounded(p75Ms), latencyMethod: 'request', slowestReadMs: rounded(slowestMs) }
  // The fastest read shows how long the path from the runner is at most.
  const pathMs = Math.max(0, fastestMs - measured.latencyMs)
  const withStall = (ms: number, otherwise: number): number =>
    ms - fastestMs < MIN_STALL_MS ? otherwise : Math.max(otherwise, rounded(ms - pathMs))
  return {
    ...measured,
    latencyMs: withStall(p75Ms, measured.latencyMs),
    slowestReadMs: withStall(slowestMs, measured.slowestReadMs ?? measured.latencyMs),
  }
}
