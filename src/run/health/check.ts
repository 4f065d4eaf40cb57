/** The steps of every health check: wait for the cluster, collect the details, evaluate and report. */
import { OPERATIONS, type Operation } from '../../cluster/operations.js'
import { databaseQuota } from '../../etcd/flags/flags.js'
import { cannotBeJudged, healthAdvice, alarmWarnings } from '../../health/advice.js'
import { withChecksLeftOut, evaluateHealth } from '../../health/evaluate.js'
import { findingMessage } from '../../health/finding.js'
import { isUnasked } from '../../health/metrics-port.js'
import type {
  DetailSignals,
  HealthSignals,
  ProbeSignals,
  RuleContext,
  SignalSource,
} from '../../health/signals.js'
import type { HealthVerdict } from '../../health/verdict.js'
import { releaseWarning } from '../../inputs/etcd.js'
import { waitHealthy } from '../../observe/health/probe.js'
import { verdictLines } from '../../report/lines.js'
import { untilAborted } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import type { Run } from '../run.js'
import { unhealthyFailure } from './failure.js'
import { giveHeadStart, membersToTime, type ReadTimer, type TimedReads } from './read-latency.js'

/** The result of the wait for a healthy cluster. */
export interface Waited {
  /** The verdict on the last probe alone. */
  readonly verdict: HealthVerdict
  /** The first probe passed, so signals that were read beside it are still current. */
  readonly passedAtOnce: boolean
  /** The reads that are timed while the details are collected. */
  readonly reads?: TimedReads
}

/** Reads signals. Health checks differ only in their collector. */
export interface Collector {
  readonly from: SignalSource
  readonly probe: () => Promise<ProbeSignals>
  /** The pause between two probes. */
  readonly everyMs: number
  /** Reads the other signals, once. One that cannot be read is a failed answer, not an exception. */
  readonly details: (waited: Waited) => Promise<DetailSignals>
  /** Absent: the latency of a member is the duration of its probe. */
  readonly timeReads?: ReadTimer
  /** Reads that were timed just before the first probe. They count if that probe passes. */
  readonly earlyReads?: TimedReads | undefined
  /** Checks whether the cluster is stopped, which ends the wait. Must not throw. */
  readonly isStopped?: () => Promise<boolean>
}

export interface HealthResult {
  readonly signals: HealthSignals
  readonly verdict: HealthVerdict
  readonly isStopped: boolean
}

/** Waits up to `health-timeout` for the probe to pass, and then evaluates all rules. */
export const assessHealth = async (run: Run, collector: Collector): Promise<HealthResult> => {
  const { desired } = run.inputs
  const { timeoutMs } = desired.health
  const context = ruleContext(run, collector.from)
  let probed!: ProbeSignals
  let probes = 0
  let isStopped = false
  let followUp: FollowUp | undefined
  const waited = await waitHealthy({
    observe: async () => {
      probed = await collector.probe()
      probes++
      const verdict = evaluateHealth({
        ...context,
        ...probed,
        expected: { ...context.expected, maxLatencyMs: undefined },
      })
      followUp = verdict.healthy
        ? followProbe(collector, { verdict, passedAtOnce: probes === 1 }, followUp)
        : undefined
      return followUp ? evaluateHealth({ ...context, ...probed, reads: await followUp.reads }) : verdict
    },
    isHopeless: async (verdict) => {
      if (isWaitingPointless(verdict, context)) return true
      isStopped =
        !verdict.endpoints.some(({ healthy }) => healthy) && (await collector.isStopped?.()) === true
      return isStopped
    },
    timeoutMs,
    everyMs: collector.everyMs,
    signal: run.signal,
    onWaiting: (text) => {
      run.live.set(`waiting up to ${formatDuration(timeoutMs)} for every endpoint: ${text}`)
      run.ci.info(`waiting up to ${formatDuration(timeoutMs)}: ${text}`)
    },
  })
  followUp ??= followProbe(collector, { verdict: waited, passedAtOnce: false })
  const [reads, details] = await untilAborted(Promise.all([followUp.reads, followUp.details]), run.signal)
  const members = waited.endpoints.map(({ name }, index) => {
    const read = details.members?.[index]
    // The flags of a cluster that is checked through `endpoints` are unknown.
    return {
      ...read,
      quota: read?.quota ?? (desired.members.length > 0 ? databaseQuota(desired, name) : undefined),
    }
  })
  const signals = { ...context, ...probed, ...details, members, reads }
  return { signals, verdict: withChecksLeftOut(evaluateHealth(signals), run.progress.leftOut), isStopped }
}

interface FollowUp {
  readonly reads: TimedReads
  readonly details: Promise<DetailSignals>
}

/**
 * Times reads and collects the details, in the same round trip. While the check waits only for `max-latency`,
 * it keeps the details of the `previous` probe, because hashing all keys again would add load to a slow
 * cluster.
 */
const followProbe = (collector: Collector, waited: Waited, previous?: FollowUp): FollowUp => {
  const early = waited.passedAtOnce ? collector.earlyReads : undefined
  const reads = early ?? collector.timeReads?.(membersToTime(waited.verdict)) ?? Promise.resolve([])
  const details =
    previous?.details ?? giveHeadStart(reads).then(() => collector.details({ ...waited, reads }))
  // If a later probe fails, nothing awaits these details.
  details.catch(() => undefined)
  return { reads, details }
}

/** Waiting brings neither a login, nor permissions, nor another cluster. */
const isWaitingPointless = (verdict: HealthVerdict, { expected }: RuleContext): boolean =>
  cannotBeJudged(verdict) ||
  verdict.endpoints.some(({ error }) => isUnasked(error)) ||
  (expected.clusterId !== '' && verdict.clusterId !== '' && verdict.clusterId !== expected.clusterId)

const ruleContext = (
  { inputs: { desired, clusterName }, startedAt }: Run,
  from: SignalSource,
): RuleContext => {
  const { health, members, operation, certificates } = desired
  return {
    from,
    expected: {
      members: members.length > 0 ? members : undefined,
      maxLatencyMs: health.maxLatencyMs,
      clusterId: health.expectClusterId,
    },
    renewal: { now: startedAt, inputs: certificates },
    knowsListeners: members.length > 0 && ['deploy', 'health', 'status', 'diagnose'].includes(operation),
    reportsPast: operation === 'diagnose',
    clusterName,
    changesRelease: OPERATIONS[operation].configuresMembers,
  }
}

/** Checks the health, and logs and records the verdict. Throws Failure with every error. */
export const gateOnHealth = (run: Run, collector: Collector): Promise<void> =>
  run.part(
    collector.from === 'metrics' ? 'Health of every member, by its metrics port' : 'Health of every endpoint',
    async () => {
      const began = performance.now()
      const { verdict, isStopped } = await assessHealth(run, collector)
      run.progress.verdict = verdict
      for (const line of verdictLines(verdict, collector.from)) run.ci.info(line)
      for (const warning of verdictWarnings(verdict, run.inputs.desired.operation)) run.ci.warning(warning)
      if (verdict.healthy) return
      const failure = unhealthyFailure(run, verdict, performance.now() - began)
      throw failure.withFacts(isStopped ? { what: 'the cluster is not healthy, because it is stopped' } : {})
    },
  )

export const verdictWarnings = (verdict: HealthVerdict, operation: Operation): readonly string[] => {
  const versions = new Set(verdict.endpoints.map(({ version }) => version).filter(Boolean))
  return [
    ...alarmWarnings(verdict, healthAdvice(verdict, { askedFrom: 'hosts' })),
    ...verdict.findings.filter(({ severity }) => severity === 'warning').map(findingMessage),
    // A deploy gives this advisory for the requested release instead.
    ...(OPERATIONS[operation].configuresMembers
      ? []
      : [...versions].flatMap((version) => releaseWarning(version) ?? [])),
  ]
}
