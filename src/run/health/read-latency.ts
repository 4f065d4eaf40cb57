import type { Desired } from '../../cluster/desired.js'
import { bareHost, portOf } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { hasServedRead, type ReadLatency } from '../../health/latency.js'
import type { HealthVerdict } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import {
  measureReadLatency,
  type ReadRoute,
  type ServingMember,
  watchReadLatency,
} from '../../observe/health/read-latency.js'
import { connectedAhead } from '../../observe/loopback.js'
import { connectToEndpoint } from '../../runner/endpoint-connection.js'
import { waitAtMost } from '../../time/abort.js'
import { endpointTls } from '../certificates/client-tls.js'
import type { Run } from '../run.js'

export type TimedReads = Promise<readonly (ReadLatency | undefined)[]>

/**
 * Times reads through the members that are given, in the order of the endpoints. With the result of such a
 * call as `measured`, it watches the members for a few seconds and adds their stalls. Never rejects.
 */
export type ReadTimer = (
  members: readonly (ServingMember | undefined)[],
  measured?: Awaited<TimedReads>,
) => TimedReads

const OPEN_MS = 2000
const HEAD_START_MS = 60

/**
 * Waits until the hosts have probably served the reads, so that the processes of the next command do not
 * compete with them. Waiting for the responses of a distant host would cost a round trip.
 */
export const giveHeadStart = (reads: TimedReads): Promise<void> => waitAtMost(reads, HEAD_START_MS)

export const membersToTime = ({ endpoints }: HealthVerdict): readonly (ServingMember | undefined)[] =>
  endpoints.map((endpoint) => (hasServedRead(endpoint) ? endpoint : undefined))

const timerOnRoutes =
  (routes: readonly (ReadRoute | undefined)[]): ReadTimer =>
  (members, measured) =>
    Promise.all(
      routes.map(async (route, index) => {
        const member = members[index]
        if (!route || !member) return undefined
        return measured ? watchReadLatency(route, member, measured[index]) : measureReadLatency(route, member)
      }),
    )

/** Returns a timer that uses each member's metrics port. It connects now, which saves a round trip later. */
export const readTimerOverSsh = (
  { members }: Desired,
  sites: readonly Pick<Site, 'member' | 'openTcp' | 'metricsUrl'>[],
): ReadTimer =>
  timerOnRoutes(
    members.map(({ name, clientUrl }) => {
      const site = sites.find(({ member }) => member === name)
      if (site?.metricsUrl === undefined) return undefined
      const [url, connected] = [new URL(site.metricsUrl), connectedAhead(site, 1)]
      return {
        url: site.metricsUrl,
        isClientPort: portOf(url) === portOf(clientUrl),
        connect: () => connected.openTcp(bareHost(url.hostname), portOf(url), OPEN_MS),
      }
    }),
  )

export const readTimerAtEndpoints = ({ inputs }: Run): ReadTimer =>
  timerOnRoutes(
    inputs.desired.endpoints.map((url) => ({
      url,
      isClientPort: true,
      connect: () => connectToEndpoint(url, endpointTls(inputs)),
    })),
  )

/** Times reads through all members, before their health is checked. Never rejects. */
export type EarlyReadTimer = () => TimedReads

/**
 * Returns the timer for a deploy that may have nothing to change. Its health check is a single round trip, so
 * the connections must open during the observation. Undefined for other runs, and unless every member runs.
 */
export const earlyReadTimer = (
  desired: Desired,
  sites: readonly Site[],
  { cluster }: Observed,
): EarlyReadTimer | undefined => {
  const statuses = desired.members.map(({ name }) => cluster?.statuses?.find(({ member }) => member === name))
  if (desired.operation !== 'deploy' || statuses.includes(undefined)) return undefined
  const timer = readTimerOverSsh(desired, sites)
  return () => timer(statuses)
}
