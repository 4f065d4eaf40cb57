import {
  deadLinks,
  type PeerReport,
  describeDeadLink,
  DEAD_LINK_ADVICE,
} from '../../cluster/status/peer-links.js'
import { Failure } from '../../failure.js'
import type { EndpointHealth } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { readMetricsText } from '../../observe/health/metrics.js'
import { withRaftStreamPeers, areAllLinked } from '../../observe/links.js'
import { parseActivePeers, readMemberMetrics } from '../../observe/metrics-client.js'
import { formatDuration } from '../../time/format.js'
import { pollUntil } from '../../time/poll.js'
import type { Run } from '../run.js'

const METRICS_MS = 3000

const POLL_INTERVAL_MS = 250

/** An adopted member may serve its metrics only at its client port. */
const readPeers = async (site: Site, clientUrl: string): Promise<PeerReport['peers']> =>
  (await readMemberMetrics(site, METRICS_MS)).peers ??
  parseActivePeers(await readMetricsText(site, clientUrl))

/** Reads each member's active peer connections from its metrics. Never rejects. */
export const readPeerLinks = (
  endpoints: readonly EndpointHealth[],
  sites: readonly Site[],
): Promise<readonly PeerReport[]> =>
  Promise.all(
    endpoints.map(async ({ name, memberId, endpoint }) => {
      const site = sites.find(({ member }) => member === name)
      return { name, memberId, peers: site && (await readPeers(site, endpoint)) }
    }),
  )

/**
 * After a change, throws Failure unless every member reaches all others within `health-timeout`. `first` is
 * an earlier result of `readPeerLinks`.
 */
export const requirePeerLinks = async (
  run: Run,
  sites: readonly Site[],
  first: Promise<readonly PeerReport[]> | undefined,
): Promise<void> => {
  const { timeoutMs } = run.desired.health
  const endpoints = run.progress.verdict?.endpoints ?? []
  if (endpoints.length < 2) return
  const siteOf = (name: string) => sites.find(({ member }) => member === name)
  // The first poll reuses `first`.
  const reusable = [first]
  const observe = async () =>
    withRaftStreamPeers(await (reusable.pop() ?? readPeerLinks(endpoints, sites)), siteOf)
  const replies = await pollUntil(observe, areAllLinked, {
    timeoutMs,
    everyMs: POLL_INTERVAL_MS,
    signal: run.signal,
  })
  const withoutMetrics = replies.filter(({ peers }) => peers === undefined).map(({ name }) => name)
  if (withoutMetrics.length > 0) {
    run.ci.info(
      `cannot check whether ${withoutMetrics.join(', ')} can open connections to the other members: no port serves their metrics`,
    )
  }
  const dead = deadLinks(replies)
  if (dead.length === 0) return
  throw new Failure({
    what: `not every member can reach every other one after ${formatDuration(timeoutMs)} (health-timeout)`,
    why: dead.map(describeDeadLink).join('; '),
    state: 'every endpoint is healthy, but some will not be if another member goes down',
    next: DEAD_LINK_ADVICE,
    member: dead[0]?.from,
  })
}
