import { CANNOT_BE_JUDGED, type ClusterAnswers } from '../../cluster/answers.js'
import { OPERATIONS } from '../../cluster/operations.js'
import type { AtOdds } from '../../cluster/raft-members.js'
import { databaseQuota } from '../../etcd/flags.js'
import { Failure, kindsOf } from '../../failure.js'
import {
  cannotBeJudged,
  distinctProblems,
  healthAdvice,
  memberToBlame,
  worksWithOldMembers,
  healthWarnings,
} from '../../health/advice.js'
import {
  judgeClusterHealth,
  withChecksLeftOut,
  withDataComparison,
  withRaftMismatches,
} from '../../health/evaluate.js'
import { type HealthVerdict, problemTexts } from '../../health/verdict.js'
import { canQuery } from '../../host/as-member.js'
import { prefetchingEtcdctl, etcdctlOn } from '../../host/etcdctl.js'
import type { Site } from '../../host/site.js'
import { releaseWarning } from '../../inputs/etcd.js'
import { compareData, type DataCompared } from '../../observe/data.js'
import {
  dataQueries,
  comparableMembers,
  type HealthProbe,
  probeHealth,
  waitHealthy,
} from '../../observe/health/probe.js'
import { verdictLines } from '../../report/lines.js'
import { untilAborted } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import type { Run } from '../run.js'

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
