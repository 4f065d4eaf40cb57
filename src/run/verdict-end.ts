import { Agent as HttpAgent } from 'node:http'
import { Agent as HttpsAgent } from 'node:https'
import { setImmediate } from 'node:timers/promises'
import type { HealthVerdict, EndpointHealth } from '../cluster/health.js'
import type { Observed } from '../cluster/observed.js'
import { type AtOdds, findRaftMismatch } from '../cluster/raft-members.js'
import { deadLinks, type PeerReport } from '../cluster/verdict.js'
import { type RunEtcdctl, consensusTimeoutMs, requestTimeoutMs } from '../etcd/etcdctl.js'
import { metricsPorts } from '../etcd/flags.js'
import { Failure } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import type { Site } from '../host/site.js'
import { etcdLoginOf } from '../inputs/etcd-login.js'
import type { RecentReads } from '../observe/cluster.js'
import { measureCommitLatency, type CommitProbe } from '../observe/commit-probe.js'
import { type DataCompared, observedComparison } from '../observe/data.js'
import { memberAgent, memberSites } from '../observe/gateway.js'
import { type HealthProbe, withReadsAhead } from '../observe/health.js'
import { withOpenStreams, areAllLinked } from '../observe/links.js'
import { connectedAhead, readPeersAndLeaderChanges } from '../observe/loopback.js'
import { askRaftMembers } from '../observe/raft-members.js'
import { touchesMembers } from '../plan/plan-kind.js'
import { type ReadyPlan } from '../plan/plan.js'
import { membersIn } from '../plan/stage.js'
import { certifiedIn } from '../plan/stages/planners.js'
import { commitLatencyLines } from '../report/lines.js'
import { withTrustAnchors } from '../ssh/trust-anchors.js'
import { formatDuration } from '../time/format.js'
import { pollUntil } from '../time/poll.js'
import { noteCertificateDays, observedPems, readMemberPems } from './certificate-expiry.js'
import { clientTls, readMemberCas } from './client-tls.js'
import type { Run } from './run.js'
import { checkSettingsInForce, requireSettingsInForce } from './verdict-effects.js'
import { withQueryTimeout, gateOnHealth, probeFromHosts } from './verdict.js'

/**
 * Returns a check that finds the members whose raft disagrees with the member list. It never rejects: a
 * member that does not respond is reported elsewhere.
 */
export const raftMembershipCheck =
  (sites: readonly Site[]) =>
  async ({ endpoints, members }: HealthVerdict): Promise<readonly AtOdds[]> => {
    // Without a quorum there is no member list.
    if (members.length === 0) return []
    const replies = await Promise.all(
      endpoints.map(async ({ name, version }) => {
        const site = sites.find(({ member }) => member === name)
        const seen = site && (await askRaftMembers(site, version).catch(() => undefined))
        return findRaftMismatch(name, seen, members)
      }),
    )
    return replies.filter((mismatch) => mismatch !== undefined)
  }

/**
 * Measures real writes through every reachable member, if `commit-probe` is set. `requestMs` is etcd's own
 * request timeout.
 */
export const probeCommits = async (run: Run, sites: readonly Site[], requestMs: number): Promise<void> => {
  const { desired } = run.inputs
  if (desired.health.commitProbe === 0) return
  const tls = await clientTls(run, await readMemberCas(sites), sites)
  const targets = memberSites(desired, sites).map(({ member, site }): ProbeTarget => {
    const { name, clientUrl } = member
    const agent = tls && memberAgent(site, member, tls)
    const fallback = {
      run: etcdctlOn(site),
      access: { endpoint: clientUrl, commandTimeoutMs: consensusTimeoutMs(requestMs) },
    }
    return { name, endpoint: clientUrl, agent, fallback, requestMs }
  })
  await measureCommits(run, targets)
}

/** Measures real writes from the runner through each of `endpoints`, if `commit-probe` is set. */
export const probeCommitsFromRunner = async (run: Run, etcdctl: RunEtcdctl): Promise<void> => {
  const { desired, secrets } = run.inputs
  if (desired.health.commitProbe === 0) return
  const tls = {
    ca: withTrustAnchors(desired.certificates.caPem),
    cert: secrets.clientCert,
    key: secrets.clientKey,
  }
  const nameOf = (endpoint: string): string =>
    run.progress.verdict?.endpoints.find((seen) => seen.endpoint === endpoint)?.name ?? ''
  const targets = desired.endpoints.map((endpoint) => ({
    name: nameOf(endpoint),
    endpoint,
    agent: endpoint.startsWith('https:')
      ? new HttpsAgent({ keepAlive: true, ...tls })
      : new HttpAgent({ keepAlive: true }),
    fallback: { run: etcdctl, access: { endpoint } },
  }))
  await measureCommits(run, targets)
}

type ProbeTarget = Omit<CommitProbe, 'count'>

/** Measures the commit latency of each target, logs it and records it for the report. */
const measureCommits = (run: Run, targets: readonly ProbeTarget[]): Promise<void> =>
  run.part('Commit latency of every endpoint', async () => {
    const count = run.inputs.desired.health.commitProbe
    const latencies = []
    // Members are measured in turn, because parallel probes would slow each other down.
    for (const target of targets) {
      const latency = await measureCommitLatency({
        ...target,
        login: etcdLoginOf(run.inputs),
        count,
        signal: run.signal,
      })
      if (latency.method === 'etcdctl') {
        run.ci.info(
          `${target.name || target.endpoint}: measured with etcdctl, including its startup time: ${latency.reason}`,
        )
      }
      latencies.push(latency)
    }
    run.progress.commitLatencies = latencies
    for (const line of commitLatencyLines(latencies)) run.ci.info(line)
  })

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

/**
 * Returns the result "no differences" if this step's rolling restart ended with a successful comparison of
 * the members' data, so that the final check can skip its own. Otherwise returns undefined.
 */
const rollComparison = ({ progress }: Run, { stages }: ReadyPlan): DataCompared | undefined => {
  const last = progress.phases?.at(-1)
  return membersIn(stages, 'roll', 'restart', 'reboot').length > 0 &&
    last?.phase === 'compare data' &&
    last.ok
    ? {}
    : undefined
}

/**
 * Starts the reads of the final health check, so that the hosts answer while the runner plans, and returns
 * their probe. Undefined unless this is a deploy and every member serves the requested release.
 */
export const readWhilePlanning = async (
  run: Run,
  sites: readonly Site[],
  { cluster, hosts }: Observed,
  recentReads?: RecentReads,
): Promise<HealthProbe | undefined> => {
  const { operation, members, release } = run.inputs.desired
  const serving = cluster?.statuses?.filter(({ version }) => ['', version].includes(release.version)) ?? []
  const isComplete = [serving, hosts, cluster?.members].every((list) => list?.length === members.length)
  if (operation !== 'deploy' || !isComplete) return undefined
  const probe = withReadsAhead(withQueryTimeout(run, probeFromHosts(run, sites)), recentReads)
  // Planning blocks the event loop, so the commands must be sent first.
  await setImmediate()
  return probe
}

const changesTlsFiles = ({ stages }: ReadyPlan): boolean =>
  certifiedIn(stages).length > 0 ||
  stages.some((stage) => stage.kind === 'roll' && stage.items.some(({ parts }) => parts.includes('ca')))

export interface FinishedPlan {
  /** The result of `readWhilePlanning`. Only an empty plan uses it. */
  readonly earlyProbe?: HealthProbe | undefined
  readonly plan: ReadyPlan
  readonly observed: Observed
  readonly sites: readonly Site[]
}

/**
 * Returns the two functions that end a change. `verify`, a stage of the plan, checks the health and, after a
 * change to members, their connections and settings. `close` calls `verify` if the plan is empty, then
 * records certificate expiry and commit latency.
 */
export const finalChecks = (run: Run, { plan, observed, sites: all, earlyProbe }: FinishedPlan) => {
  const isMember = ({ member }: { readonly member: string }): boolean =>
    run.inputs.desired.members.some(({ name }) => name === member)
  const sites = all.filter(isMember)
  // These are slow and independent of the verdict, so they are read while the data is compared.
  let replies: ReturnType<typeof readPeerLinks> | undefined
  let certificates: ReturnType<typeof readMemberPems> | undefined
  let effects: ReturnType<typeof checkSettingsInForce> | undefined
  /** Throws Failure if the cluster is unhealthy, members cannot reach each other, or a setting is ignored. */
  const verify = async (): Promise<void> => {
    // Each member's metrics are asked for its peers and, before 3.6, for its quota.
    const connected = touchesMembers(plan) ? sites.map((site) => connectedAhead(site, 2)) : sites
    await gateOnHealth(run, probeFromHosts(run, sites), {
      checkRaft: raftMembershipCheck(sites),
      ...(plan.stages.length === 0
        ? { first: earlyProbe, compared: observedComparison(observed) }
        : { compared: rollComparison(run, plan) }),
      whileComparing: ({ endpoints }) => {
        // A plan with nothing before its verdict may end a run whose earlier steps have started members.
        if (touchesMembers(plan) || ((plan.stages[0]?.kind ?? 'verify') === 'verify' && run.progress.changed))
          effects = checkSettingsInForce(run, { plan, observed, sites: connected }, endpoints)
        if (plan.stages.length === 0) return
        replies = readPeerLinks(endpoints, connected)
        if (!changesTlsFiles(plan)) return
        certificates = readMemberPems(sites)
        // `close` gets the error. If the verdict fails, nothing awaits this promise.
        certificates.catch(() => undefined)
      },
    })
    // If no member was started or got a new certificate, the plan has already warned about missing links.
    if (touchesMembers(plan)) await checkLinks(run, sites, { strict: true, first: replies })
    requireSettingsInForce(run, (await effects) ?? [])
  }
  const close = async (): Promise<void> => {
    if (plan.stages.length === 0) await verify()
    noteCertificateDays(
      run,
      (await certificates) ??
        observed.hosts
          .filter(isMember)
          .map((host) => observedPems(host, sites.find(({ member }) => member === host.member)?.discovery)),
    )
    await probeCommits(run, sites, requestTimeoutMs(run.inputs.desired, observed.hosts))
  }
  return { verify, close }
}
