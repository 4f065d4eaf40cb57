import { deadLinks, type PeerReport } from '../../cluster/peer-links.js'
import { metricsPorts } from '../../etcd/flags.js'
import { Failure } from '../../failure.js'
import type { EndpointHealth } from '../../health/verdict.js'
import type { Site } from '../../host/site.js'
import { withOpenStreams, areAllLinked } from '../../observe/links.js'
import { readPeersAndLeaderChanges } from '../../observe/loopback.js'
import { formatDuration } from '../../time/format.js'
import { pollUntil } from '../../time/poll.js'
import type { Run } from '../run.js'

const METRICS_MS = 3000

const LOOK_EVERY_MS = 250

/** A member that just started needs time to connect, and a silently dropped connection takes time to show. */
const LINK_WAIT_MS = 5000

/**
 * Waits until every member of a healthy cluster has an outgoing connection to all others. Two members that
 * reach each other only through a third lose their quorum with it. With `strict`, used after a change, throws
 * Failure after `health-timeout`; otherwise warns after at most 5 s. Members without metrics are only logged.
 * `first` is an earlier result of `readPeerLinks`.
 */
export const checkLinks = async (
  run: Run,
  sites: readonly Site[],
  {
    strict,
    first,
  }: { readonly strict: boolean; readonly first?: Promise<readonly PeerReport[]> | undefined },
): Promise<void> => {
  const endpoints = run.progress.verdict?.endpoints ?? []
  if (endpoints.length < 2) return
  const { timeoutMs } = run.inputs.desired.health
  const siteOf = (name: string) => sites.find(({ member }) => member === name)
  const unused = [first]
  const look = async () => withOpenStreams(await (unused.pop() ?? readPeerLinks(endpoints, sites)), siteOf)
  const patience = {
    timeoutMs: strict ? timeoutMs : Math.min(timeoutMs, LINK_WAIT_MS),
    everyMs: LOOK_EVERY_MS,
    signal: run.signal,
  }
  reportLinks(run, await pollUntil(look, areAllLinked, patience), strict)
}

/** Reads each member's active peer connections from its metrics. Never rejects. */
export const readPeerLinks = (
  endpoints: readonly EndpointHealth[],
  sites: readonly Site[],
): Promise<readonly PeerReport[]> =>
  Promise.all(
    endpoints.map(async ({ name, memberId }) => {
      const site = sites.find(({ member }) => member === name)
      return {
        name,
        memberId,
        peers: undefined,
        ...(site && (await readPeersAndLeaderChanges(site, METRICS_MS))),
      }
    }),
  )

/** Throws Failure on missing peer connections if `strict`, else warns. Logs members without metrics. */
const reportLinks = (run: Run, replies: readonly PeerReport[], strict: boolean): void => {
  const withoutMetrics = replies.filter(({ peers }) => peers === undefined).map(({ name }) => name)
  if (withoutMetrics.length > 0) {
    run.ci.info(
      `cannot check whether ${withoutMetrics.join(', ')} can open connections to the other members: no metrics at port ${metricsPorts(run.inputs.desired.etcd)[0]}`,
    )
  }
  const dead = deadLinks(replies)
  if (dead.length === 0) return
  const clauses = dead.map(({ from, to }) => `${from} has no live connection of its own to ${to.join(', ')}`)
  const next =
    'search its journal for "dial", then check firewalls and routes to the peer port, and proxy variables in its environment'
  if (!strict) {
    for (const clause of clauses) run.ci.warning(`${clause}: ${next}`)
    return
  }
  throw new Failure({
    what: `not every member can reach every other one after ${formatDuration(run.inputs.desired.health.timeoutMs)}`,
    why: clauses.join('; '),
    state: 'every endpoint is healthy, but some will not be if another member goes down',
    next,
    member: dead[0]?.from,
  })
}
