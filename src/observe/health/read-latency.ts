import type { Duplex } from 'node:stream'
import { parseVersion } from '../../cluster/version.js'
import type { ReadLatency } from '../../health/latency.js'
import { rejectIfLate } from '../../time/abort.js'
import { percentilesOf } from './percentiles.js'
import { timePipelined } from './pipeline.js'

/** A port at which a member serves its health endpoints, which need no login. */
export interface ReadRoute {
  readonly url: string
  readonly isClientPort: boolean
  readonly connect: () => Promise<Duplex>
}

export interface ServingMember {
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
  { version, tookMs = ASSUMED_READ_MS }: ServingMember,
): Promise<ReadLatency | undefined> => {
  const length = Math.min(MAX_READS, Math.floor(BUDGET_MS / tookMs))
  if (length < MIN_READS) return undefined
  try {
    const url = new URL(linearizableReadPath(version, route), route.url)
    const requests = Array.from({ length }, () => ({ url }))
    const connection = await route.connect()
    const { samples, isUpperBound } = await rejectIfLate(
      timePipelined(connection, requests, BUDGET_MS),
      2 * BUDGET_MS,
    ).finally(() => connection.destroy())
    return {
      latencyMs: Number(percentilesOf(samples).p50.toFixed(3)),
      latencyMethod: isUpperBound ? 'batch' : 'reads',
    }
  } catch {
    // The health check decides whether the member serves, and has a figure of its own.
    return undefined
  }
}
