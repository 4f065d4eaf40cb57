import { isLockedOut } from '../cluster/status/answers.js'
import type { EndpointHealth, LatencyMethod } from './verdict.js'

/** The measured read latency of one endpoint. */
export interface ReadLatency {
  readonly latencyMs: number
  readonly latencyMethod: LatencyMethod
  readonly slowestReadMs?: number
}

const OVERHEADS: Readonly<Partial<Record<LatencyMethod, string>>> = {
  // Several reads whose responses arrived together, so that only their mean is known.
  batch: 'a share of the network path from this machine',
  etcdctl: "etcdctl's connection set-up",
  request: 'the network path from this machine',
}

/** Returns what a latency figure includes besides the read, or undefined if it measures only the read. */
export const latencyOverhead = (method: LatencyMethod | undefined): string | undefined =>
  method && OVERHEADS[method]

export const upperBoundNotes = (endpoints: readonly EndpointHealth[]): readonly string[] =>
  Object.entries(OVERHEADS).flatMap(([method, overhead]) => {
    const names = endpoints
      .filter(({ latencyMethod }) => latencyMethod === method)
      .map(({ name, endpoint }) => name || endpoint)
    const subject = names.length === endpoints.length ? 'each member' : names.join(', ')
    return names.length === 0 ? [] : `The latency of ${subject} includes ${overhead}.`
  })

export const hasServedRead = ({ down, error }: EndpointHealth): boolean => !down && !isLockedOut(error)

export const withLatency = (
  health: EndpointHealth,
  measured: ReadLatency | undefined,
  checkedBy: 'etcdctl' | 'request',
): EndpointHealth => {
  const { tookMs: latencyMs } = health
  if (latencyMs === undefined) return health
  if (!hasServedRead(health)) return { ...health, latencyMs, latencyMethod: 'timeout' }
  return { ...health, latencyMs, latencyMethod: checkedBy, slowestReadMs: latencyMs, ...measured }
}
