import { allAddressesOf } from '../cluster/addresses.js'
import { CANNOT_BE_JUDGED, type ClusterAnswers } from '../cluster/answers.js'
import { type Desired, stayingAndLeavingMembers } from '../cluster/desired.js'
import {
  cannotBeJudged,
  distinctProblems,
  healthAdvice,
  memberToBlame,
  worksWithOldMembers,
  healthWarnings,
} from '../cluster/health-advice.js'
import { type HealthVerdict, problemTexts } from '../cluster/health.js'
import { type Member, portOf } from '../cluster/member.js'
import { OPERATIONS } from '../cluster/operations.js'
import type { Discovery, MemberPems } from '../cluster/places.js'
import type { AtOdds } from '../cluster/raft-members.js'
import type { MemberReading } from '../cluster/status.js'
import {
  judgeClusterHealth,
  withChecksLeftOut,
  withDataComparison,
  withRaftMismatches,
} from '../cluster/verdict.js'
import { requestTimeoutMs } from '../etcd/etcdctl.js'
import { databaseQuota } from '../etcd/flags.js'
import { judgeInForce, servesClientsWithTls } from '../etcd/in-force.js'
import { quotaInSettings } from '../etcd/quota.js'
import { knownSettings } from '../etcd/settings.js'
import { isOurUnit } from '../etcd/unit.js'
import { errorClause, Failure, type FailureFacts, kindsOf } from '../failure.js'
import { canQuery } from '../host/as-member.js'
import { prefetchingEtcdctl, etcdctlOn } from '../host/etcdctl.js'
import {
  type ClientsSeen,
  readConnectedClients,
  readRunningFacts,
  type RunningFacts,
} from '../host/network.js'
import type { Site } from '../host/site.js'
import { releaseWarning } from '../inputs/etcd.js'
import { compareData, type DataCompared } from '../observe/data.js'
import { memberSites } from '../observe/gateway.js'
import {
  dataQueries,
  comparableMembers,
  type HealthProbe,
  probeHealth,
  waitHealthy,
} from '../observe/health.js'
import { observe } from '../observe/observe.js'
import { describeFinding } from '../plan/blocked.js'
import { CA_NOT_LOADED } from '../plan/change/outdated-ca.js'
import { recoveryOptions } from '../plan/recovery/lost-quorum.js'
import { startedByDeploy } from '../plan/recovery/stopped.js'
import { riskWarnings } from '../plan/warnings/risks.js'
import { sandboxWarning, settingWarnings, unprovenSwitchWarning } from '../plan/warnings/weaknesses.js'
import { verdictLines } from '../report/lines.js'
import { mergeSentences } from '../report/steps.js'
import { untilAborted } from '../time/abort.js'
import { formatDuration } from '../time/format.js'
import { certificateDaysLeft, hasUnloadedCa } from './certificate-expiry.js'
import type { Run } from './run.js'

/**
 * Logs the clients that are connected now, to help find all of them before a change that may lock some out.
 * `unknown` is a clause on what the list cannot show. Never rejects.
 */
export const logConnectedClients = async (
  run: Run,
  sites: readonly Site[],
  unknown: string,
): Promise<void> => {
  const { desired } = run.inputs
  const { members } = desired
  const replies = await Promise.all(
    memberSites({ members: stayingAndLeavingMembers(desired) }, sites).map(({ member, site }) =>
      readConnectedClients(site, portOf(member.clientUrl)).then(
        (seen) => ({ member: site.member, seen, why: 'ss is not installed' }),
        (error: unknown) => ({ member: site.member, seen: undefined, why: errorClause(error) }),
      ),
    ),
  )
  run.ci.info(`Clients connected now (${unknown}):`)
  for (const { member, seen, why } of replies) {
    run.ci.info(`  ${member}: ${seen === undefined ? `not known: ${why}` : describeClients(seen, members)}`)
  }
}

/** Lists a member's clients other than members: remote ones by address, local ones by program name. */
const describeClients = ({ addresses, programs }: ClientsSeen, members: readonly Member[]): string => {
  const own = [...members.flatMap(allAddressesOf), '127.0.0.1', '::1']
  const others = addresses.filter((address) => !own.includes(address))
  const here = programs.filter((name) => name !== 'etcd').map((name) => `${name} on its host`)
  return [...others, ...here].join(', ') || 'only members'
}

const LOOK_EVERY_MS = 250

/**
 * Returns the timeout of one query: etcdctl's 5 s or a shorter `health-timeout`, but at least 2 s for a busy
 * host.
 */
export const commandTimeoutMs = (timeoutMs: number): number => Math.min(5000, Math.max(2000, timeoutMs))

/** Returns a health probe with the time limit for each query, which follows from `health-timeout`. */
export const withQueryTimeout = ({ inputs: { desired } }: Run, probe: HealthProbe): HealthProbe => ({
  ...probe,
  commandTimeoutMs: commandTimeoutMs(desired.health.timeoutMs),
})

export interface GateOptions {
  /** The probe for the first check, if its reads began a moment ago and nothing has changed since. */
  readonly first?: HealthProbe | undefined
  /** The result of a data comparison earlier in this run, if nothing has changed since. */
  readonly compared?: DataCompared | undefined
  /** Called after the wait, to start other queries while the data is compared. Must not throw. */
  readonly whileComparing?: (verdict: HealthVerdict) => void
  /**
   * Finds the members whose raft disagrees with the member list; absent if that cannot be checked. Must not
   * throw.
   */
  readonly checkRaft?: (verdict: HealthVerdict) => Promise<readonly AtOdds[]>
  /** Checks whether the cluster is stopped, which ends the wait. Must not throw. */
  readonly isStopped?: () => Promise<boolean>
}

/**
 * Waits up to `health-timeout` for a healthy cluster, unless it is stopped. Compares the members' data,
 * unless `compared` is given. Logs and records the verdict. Throws Failure with every problem.
 */
export const gateOnHealth = (
  run: Run,
  probe: HealthProbe,
  { first, compared: known, whileComparing, checkRaft, isStopped }: GateOptions = {},
): Promise<void> =>
  run.part('Health of every endpoint', async () => {
    const { health, members } = run.inputs.desired
    const limited = withQueryTimeout(run, probe)
    const expectations = {
      members: members.length > 0 ? members : undefined,
      maxLatencyMs: health.maxLatencyMs,
      clusterId: health.expectClusterId,
    }
    let answers: ClusterAnswers | undefined
    let stopped = false
    const waited = await waitHealthy({
      isHopeless: async (verdict) => {
        if (cannotBeJudged(verdict)) return true
        stopped = !verdict.endpoints.some(({ healthy }) => healthy) && (await isStopped?.()) === true
        return stopped
      },
      look: async () => {
        answers = await probeHealth(first && !answers ? first : limited)
        return judgeClusterHealth(answers, expectations)
      },
      timeoutMs: health.timeoutMs,
      everyMs: LOOK_EVERY_MS,
      signal: run.signal,
      onWaiting: (text) => {
        run.live.set(`waiting up to ${formatDuration(health.timeoutMs)} for every endpoint: ${text}`)
        run.ci.info(`waiting up to ${formatDuration(health.timeoutMs)}: ${text}`)
      },
    })
    whileComparing?.(waited)
    const raft = checkRaft?.(waited) ?? []
    // Data is compared only once: waiting does not heal a difference, and hashing all keys is expensive.
    const compared =
      known ??
      (answers &&
        (await untilAborted(compareData(comparableMembers(answers), dataQueries(limited)), run.signal)))
    const judged = withDataComparison(withRaftMismatches(waited, await raft), compared ?? {})
    const verdict = withChecksLeftOut(judged, run.progress.leftOut)
    run.progress.verdict = verdict
    for (const line of verdictLines(verdict)) run.ci.info(line)
    logWarnings(run, verdict)
    const what = 'the cluster is not healthy, because it is stopped'
    if (!verdict.healthy) throw unhealthyFailure(run, verdict).withFacts(stopped ? { what } : {})
  })

/** Logs the warnings that follow from a verdict, such as a nearly full database or an outdated release. */
export const logWarnings = ({ ci, inputs: { desired } }: Run, verdict: HealthVerdict): void => {
  const warnings = healthWarnings(verdict, {
    // The flags of a cluster that is checked only through `endpoints` are unknown.
    quotaOf: (member) => (desired.members.length > 0 ? databaseQuota(desired, member) : undefined),
    knowsListeners: desired.members.length > 0 && ['deploy', 'health', 'status'].includes(desired.operation),
    lastAdvice: verdict.healthy ? undefined : healthAdvice(verdict, { askedFrom: 'hosts' }),
    changesRelease: OPERATIONS[desired.operation].configuresMembers,
    // A deploy gives this advice for the requested release instead.
    releaseWarning: !OPERATIONS[desired.operation].configuresMembers ? releaseWarning : () => undefined,
  })
  for (const warning of warnings) ci.warning(warning)
}

/** Builds the failure for an unhealthy verdict, with its problems, the advice and the member to diagnose. */
export const unhealthyFailure = ({ inputs: { desired } }: Run, verdict: HealthVerdict): Failure => {
  const { endpoints, problems, divergence } = verdict
  const healthyCount = `${endpoints.filter(({ healthy }) => healthy).length} of ${endpoints.length} endpoints are healthy`
  const isOld = worksWithOldMembers(verdict)
  const failure = new Failure({
    // Waiting heals neither different data nor an outdated membership.
    what:
      divergence === undefined && !isOld && desired.health.timeoutMs > 0
        ? `the cluster is not healthy after ${formatDuration(desired.health.timeoutMs)}`
        : 'the cluster is not healthy',
    why: problemTexts(distinctProblems(problems)).join('; '),
    state:
      divergence !== undefined
        ? `${healthyCount}, each with its own copy: what a client reads depends on the member it asks`
        : isOld
          ? `${healthyCount}; while members disagree on who votes, acknowledged writes can be lost`
          : healthyCount,
    next: healthAdvice(verdict, { askedFrom: desired.endpoints.length > 0 ? 'runner' : 'hosts' }),
    kinds: kindsOf(problems),
    member: memberToBlame(verdict),
  })
  return cannotBeJudged(verdict)
    ? failure.withFacts({ what: CANNOT_BE_JUDGED, state: 'it may well serve its own clients' })
    : failure
}

/**
 * Runs the health check `judge`. If it fails with no healthy endpoint, adds to the failure how to recover the
 * quorum. Adds nothing if the members were found by a search, because their data is not read then.
 */
export const withLostQuorumAdvice = async (
  run: Run,
  sites: readonly Site[],
  judge: () => Promise<void>,
): Promise<void> => {
  try {
    await judge()
  } catch (error) {
    const { verdict } = run.progress
    const serves = !verdict || cannotBeJudged(verdict) || verdict.endpoints.some(({ healthy }) => healthy)
    if (run.signal.aborted || !(error instanceof Failure) || serves) throw error
    // The advice needs the members' data, which is not read at found places.
    if (sites.some(({ discovery }) => discovery)) throw error
    throw error.withFacts(await lostQuorumAdvice(run, sites, error.facts).catch(() => ({})))
  }
}

/**
 * Looks at the hosts, and returns the facts to add to the failure of a cluster without a quorum: that a
 * deploy would start the members, or else the options for recovery, if any.
 */
const lostQuorumAdvice = async (
  { inputs: { desired }, startedAt }: Run,
  sites: readonly Site[],
  { each = [], kinds = [] }: FailureFacts,
): Promise<Partial<FailureFacts>> => {
  const members = desired.members.filter(({ name }) => sites.some(({ member }) => member === name))
  const observed = await observe({ ...desired, members }, sites)
  const started = startedByDeploy(desired, observed, startedAt)
  if (started.length > 0) {
    return { next: `operation deploy starts ${started.join(', ')} with the data that is there` }
  }
  const options = recoveryOptions(desired, observed)
  if (options.length === 0) return {}
  return { each: [...each, ...options.map(describeFinding)], kinds: [...kinds, ...kindsOf(options)] }
}

/** Returns a probe that queries each endpoint from its own host, with the etcdctl and certificate there. */
export const probeFromHosts = ({ inputs: { desired } }: Run, sites: readonly Site[]): HealthProbe => {
  const able = sites.filter(canQuery)
  return {
    endpoints: desired.members.map(({ name, clientUrl }) => {
      const own = able.findIndex(({ member }) => member === name)
      return { name, endpoint: clientUrl, ...(own >= 0 && { own }) }
    }),
    from: able.map(etcdctlOn),
    prefetch: (runner, commands) => prefetchingEtcdctl(able[runner]!, commands),
  }
}

/** Facts about the running members. */
export interface Running {
  readonly certificates: readonly MemberPems[]
  /** etcd's own request timeout, in milliseconds. */
  readonly requestMs: number
  readonly readings: readonly MemberReading[]
  /** False if every host has said that it has no record of an unfinished restore. */
  readonly mayBeRestoring: boolean
}

/**
 * Returns the warnings about a running member: weak or risky settings, a service without a sandbox, a CA that
 * it has not loaded, and listening sockets that do not match its settings.
 */
const runningWarnings = (
  desired: Desired,
  host: RunningFacts,
  discovery: Discovery | undefined,
): readonly string[] => {
  const [config, isInContainer] = [discovery?.config, discovery?.pems.isInContainer]
  const isOurs = isOurUnit(host.heading)
  const settings = knownSettings(host, config)
  const { faults } = judgeInForce({ settings, sockets: host.sockets, quotaBytes: undefined })
  const weaknesses = [
    ...settingWarnings(settings ?? [], isInContainer),
    ...(host.isUnconfined ? [sandboxWarning(isOurs, settings)] : []),
    ...(host.startedAt && hasUnloadedCa(discovery?.pems ?? host.pems, host.startedAt) ? [CA_NOT_LOADED] : []),
    ...faults.map(({ problem }) => problem),
    ...(host.switchTimer && desired.operation !== 'deploy' ? [unprovenSwitchWarning(host.switchTimer)] : []),
  ]
  return [
    ...riskWarnings(desired, { ...host, config }, !isOurs),
    ...weaknesses.map((text) => `${host.member}: ${text}`),
  ]
}

/**
 * Warns about settings that expose running members or risk their data, and returns their certificates and
 * request timeout. A host that does not respond is only logged. Never rejects.
 */
export const inspectRunningMembers = async (
  { ci, inputs: { desired }, startedAt }: Run,
  sites: readonly Site[],
): Promise<Running> => {
  const replies = await Promise.all(
    sites.map((site) =>
      readRunningFacts(site).then(
        (host) => ({
          ...host,
          pems: site.discovery?.pems ?? host.pems,
          warnings: runningWarnings(desired, host, site.discovery),
          settings: knownSettings(host, site.discovery?.config),
          silent: '',
        }),
        (error: unknown) => ({
          pems: { certificate: '', ca: '' },
          process: undefined,
          isRestoring: true,
          settings: undefined,
          warnings: [],
          silent: `${site.member}: ${errorClause(error)}`,
        }),
      ),
    ),
  )
  for (const { silent } of replies)
    if (silent !== '') ci.info(`could not check for insecure settings: ${silent}`)
  for (const warning of mergeSentences(replies.flatMap(({ warnings }) => warnings))) ci.warning(warning)
  return {
    certificates: replies.map(({ pems }) => pems),
    requestMs: requestTimeoutMs(desired, replies),
    mayBeRestoring: replies.some(({ isRestoring }) => isRestoring),
    readings: replies.map(({ pems, settings }, index) => ({
      of: sites[index]!.member,
      certificateDaysLeft: certificateDaysLeft([pems], startedAt),
      quota: quotaInSettings(settings),
      servesTls: servesClientsWithTls(settings ?? []),
    })),
  }
}
