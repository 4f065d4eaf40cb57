/**
 * Where each kind of health check gets a member's metrics. A check compares two downloads of them, to see
 * what happened in between. A `Reading` is a value, or the reason why it is missing.
 */
import { errorClause } from '../../failure.js'
import { NO_SESSION } from '../../health/metrics-port.js'
import { unavailable, type Reading } from '../../health/reading.js'
import type { Site } from '../../host/site.js'
import {
  ALL_METRICS,
  toMetricsReading,
  type MetricsReading,
  noMetrics,
  readMetricsAsRoot,
  readRoundTrips,
} from '../../observe/health/metrics.js'
import { type MetricsGetter, keepAliveClient, startMetricsRequest } from '../../observe/metrics-client.js'
import { endpointAgent } from '../../runner/endpoint-connection.js'
import { endpointTls } from '../certificates/client-tls.js'
import type { Run } from '../run.js'

type ReadMetrics = () => Promise<Reading<MetricsReading>>

/** None of its functions rejects. */
export interface MetricsSource {
  /** The cached download from the start of the check, so that the comparison covers the whole check. */
  readonly initialReading: ReadMetrics
  readonly readAgain: ReadMetrics
  /** The round-trip times to all members as the kernel measures them, in the order of the members. */
  readonly roundTrips?: () => Promise<readonly (number | undefined)[]>
  readonly close?: () => void
}

const startReading = (read: ReadMetrics): MetricsSource => {
  const first = read()
  return { initialReading: () => first, readAgain: read }
}

export const UNREACHED_SOURCE = startReading(() => Promise.resolve(noMetrics(NO_SESSION)))

/** Starts to read the metrics of every member as root. */
export const metricsFromHosts = ({ desired }: Run, sites: readonly Site[]): readonly MetricsSource[] =>
  desired.members.map((member) => {
    const site = sites.find((one) => one.member === member.name)
    if (site === undefined) return UNREACHED_SOURCE
    const { get, close } = keepAliveClient(site)
    return {
      ...startReading(() => readMetricsAsRoot(site, member, get)),
      close,
      roundTrips: () => readRoundTrips(site, member, desired.members),
    }
  })

/**
 * Returns a source for a check whose health probe downloads the metrics anyway. The probe must send its
 * requests through the returned `get`, which keeps the first download as the initial reading.
 */
export const metricsFromProbe = (send: MetricsGetter): MetricsSource & { readonly get: MetricsGetter } => {
  let first: ReturnType<ReadMetrics> | undefined
  const readAgain: ReadMetrics = () => send(ALL_METRICS).then(toMetricsReading)
  return {
    get: (request) => {
      const reply = send(request)
      if (request.path === ALL_METRICS.path) first ??= reply.then(toMetricsReading)
      return reply
    },
    initialReading: () => first ?? readAgain(),
    readAgain,
  }
}

/**
 * Starts to read the metrics at each of `endpoints`. The connection stays open, so that a load balancer sends
 * both readings to one member.
 */
export const metricsFromEndpoints = ({ inputs }: Run): readonly MetricsSource[] =>
  inputs.request.endpoints.map((endpoint) => {
    const agent = endpointAgent(endpoint, endpointTls(inputs))
    const read: ReadMetrics = async () => {
      try {
        const path = new URL(ALL_METRICS.path, endpoint).href
        const keepAlive = true
        const { reply } = startMetricsRequest(agent, { ...ALL_METRICS, path }, keepAlive)
        const reading = toMetricsReading(await reply)
        // A client URL need not serve HTTP, for example behind a proxy or with --listen-client-http-urls.
        return reading.ok ? reading : unavailable(reading.reason)
      } catch (error) {
        // Node throws at once for a key that it cannot load.
        return noMetrics(errorClause(error))
      }
    }
    return { ...startReading(read), close: () => agent.destroy() }
  })
