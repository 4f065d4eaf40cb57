/** Measures the latency of reads on each member, for a health check. */
import { portOf } from '../../cluster/member.js'
import type { RunSettings } from '../../cluster/request.js'
import { hasServedRead, type ReadLatency } from '../../health/latency.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import {
  measureReadLatency,
  type ReadRoute,
  type ProbedMember,
  watchReadLatency,
} from '../../observe/health/read-latency.js'
import { preconnect } from '../../observe/metrics-client.js'
import { connectToEndpoint } from '../../runner/endpoint-connection.js'
import { endpointTls } from '../certificates/client-tls.js'
import type { Run } from '../run.js'

export type PendingLatencies = Promise<readonly (ReadLatency | undefined)[]>

/**
 * Times reads through the given members, in the order of the endpoints. If `measured` has the result of an
 * earlier call, it watches the members for a few seconds and adds their stalls. Never rejects.
 */
export type LatencyMeter = (
  members: readonly (ProbedMember | undefined)[],
  measured?: Awaited<PendingLatencies>,
) => PendingLatencies

const CONNECT_MS = 2000

export const membersToTime = ({ endpoints }: HealthVerdict): readonly (ProbedMember | undefined)[] =>
  endpoints.map((endpoint) => (hasServedRead(endpoint) ? endpoint : undefined))

const meterOnRoutes =
  (routes: readonly (ReadRoute | undefined)[]): LatencyMeter =>
  (members, measured) =>
    Promise.all(
      routes.map(async (route, index) => {
        const member = members[index]
        if (!route || !member) return undefined
        return measured ? watchReadLatency(route, member, measured[index]) : measureReadLatency(route, member)
      }),
    )

/** Returns a meter that uses each member's metrics port. It connects now, which saves a round trip later. */
export const latencyMeterOverSsh = (
  { members }: RunSettings,
  sites: readonly Pick<Site, 'member' | 'openTcp' | 'metricsUrl'>[],
): LatencyMeter =>
  meterOnRoutes(
    members.map(({ name, clientUrl }) => {
      const site = sites.find(({ member }) => member === name)
      if (site?.metricsUrl === undefined) return undefined
      const url = site.metricsUrl
      return { url, isClientPort: portOf(url) === portOf(clientUrl), connect: preconnect(site, CONNECT_MS) }
    }),
  )

export const latencyMeterAtEndpoints = ({ inputs }: Run): LatencyMeter =>
  meterOnRoutes(
    inputs.request.endpoints.map((url) => ({
      url,
      isClientPort: true,
      connect: () => connectToEndpoint(url, endpointTls(inputs)),
    })),
  )
