/**
 * The steps of every health check: wait until a probe of the endpoints passes, collect the other signals (the
 * details), evaluate the rules, and report the verdict. `requireHealthy` is the entry point.
 */
import { OPERATIONS, type Operation } from '../../cluster/operations.js'
import { databaseQuota } from '../../etcd/flags/flags.js'
import { isBlockedByAuthentication, healthAdvice, alarmWarnings } from '../../health/advice.js'
import { toAttempt, withAttempts } from '../../health/attempts.js'
import { withSkippedChecks, evaluateHealth } from '../../health/evaluate.js'
import { findingMessage, type HealthFinding } from '../../health/finding.js'
import type {
  DetailReadings,
  HealthReadings,
  ProbeReadings,
  RuleContext,
  SignalSource,
} from '../../health/readings.js'
import type { HealthVerdict } from '../../health/verdict.js'
import { releaseWarning } from '../../inputs/etcd.js'
import { waitHealthy } from '../../observe/health/probe.js'
import { verdictLines } from '../../report/lines.js'
import { untilAborted, waitAtMost } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import type { Run } from '../run.js'
import { unhealthyFailure } from './failure.js'
import { membersToTime, type LatencyMeter, type PendingLatencies } from './read-latency.js'
import { rootLoginHints } from './repair-login.js'

/** The result of the wait for a healthy cluster. */
export interface ProbeResult {
  /** The verdict on the last probe alone. */
  readonly verdict: HealthVerdict
  /** True if the first probe passed, so signals that were read alongside it are still current. */
  readonly passedFirstProbe: boolean
  /** The reads that are timed while the details are collected. */
  readonly readLatencies: PendingLatencies
  /** The details from the start of the wait, if there are any. */
  readonly detailsBeforeWait?: DetailReadings | undefined
}

/** Reads the signals that the health rules evaluate. Health checks differ only in their collector. */
export interface HealthCollector {
  readonly from: SignalSource
  /** Queries every endpoint once. It is repeated until the cluster is healthy or the time is up. */
  readonly probe: () => Promise<ProbeReadings>
  /** The pause between two probes. */
  readonly everyMs: number
  /** Reads the other signals. One that cannot be read is a failed answer, not an exception. */
  readonly readDetails: (probeResult: ProbeResult) => Promise<DetailReadings>
  /** Absent: the latency of a member is the duration of its probe. */
  readonly measureLatency?: LatencyMeter
  /** Checks whether the cluster is stopped, which ends the wait. Must not throw. */
  readonly isStopped?: () => Promise<boolean>
  /** Checks whether a host denies the check its access, which also ends the wait. */
  readonly isRejected?: () => boolean
}

export interface HealthResult {
  readonly readings: HealthReadings
  readonly verdict: HealthVerdict
  readonly isStopped: boolean
}

/** Waits up to `health-timeout` for the probe to pass, and then evaluates all rules and all attempts. */
export const assessHealth = async (run: Run, collector: HealthCollector): Promise<HealthResult> => {
  const { desired } = run.inputs
  const { timeoutMs } = desired.health
  const context = ruleContext(run, collector.from)
  const attempts = [...(run.progress.failedConnections ?? [])]
  let firstProbe: ProbeAttempt | undefined
  let lastProbe!: ProbeAttempt
  let isStopped = false
  const probeVerdict = await waitHealthy({
    observe: async () => {
      const began = performance.now()
      lastProbe = await probeOnce(collector, context, firstProbe === undefined)
      firstProbe ??= lastProbe
      attempts.push(toAttempt(began, performance.now(), lastProbe.verdict))
      return lastProbe.verdict
    },
    isHopeless: async (verdict) => {
      if (isWaitingPointless(verdict, context) || collector.isRejected?.()) return true
      isStopped =
        !verdict.endpoints.some(({ healthy }) => healthy) && (await collector.isStopped?.()) === true
      return isStopped
    },
    timeoutMs: timeoutMs - (attempts[0] ? performance.now() - attempts[0].from : 0),
    everyMs: collector.everyMs,
    signal: run.signal,
    onWaiting: (text) => {
      run.activity.set(`waiting up to ${formatDuration(timeoutMs)} for every endpoint: ${text}`)
      run.ci.info(`waiting up to ${formatDuration(timeoutMs)}: ${text}`)
    },
  })
  // After a wait, the details are read again, so that their metrics cover all of it.
  const earlier = lastProbe.details ? undefined : await firstProbe?.details
  const timedReads = lastProbe.reads
    ? Promise.resolve(lastProbe.reads)
    : timeReads(collector, probeVerdict).then((reads) =>
        watchForStalls(collector, context, probeVerdict, reads),
      )
  const [reads, details] = await untilAborted(
    Promise.all([
      timedReads,
      lastProbe.details ??
        collectDetails(collector, {
          verdict: probeVerdict,
          passedFirstProbe: false,
          readLatencies: timedReads,
          detailsBeforeWait: earlier,
        }),
    ]),
    run.signal,
  )
  const members = probeVerdict.endpoints.map(({ name }, index) => {
    const memberSignals = details.members?.[index]
    // The flags of a cluster that is checked through `endpoints` are unknown.
    return {
      ...memberSignals,
      quota: memberSignals?.quota ?? (desired.members.length > 0 ? databaseQuota(desired, name) : undefined),
    }
  })
  const signals = { ...context, ...lastProbe.probed, ...details, members, readLatencies: reads }
  // This is the final verdict. The earlier evaluations only decided whether to keep waiting or measuring.
  const verdict = withAttempts(evaluateHealth(signals), attempts, run.progress.changed)
  return { readings: signals, verdict: withSkippedChecks(verdict, run.progress.skippedChecks), isStopped }
}

interface ProbeAttempt {
  readonly probed: ProbeReadings
  /** The verdict on the probe and the reads. */
  readonly verdict: HealthVerdict
  /** Absent if the probe failed. */
  readonly reads?: Awaited<PendingLatencies>
  /** Set only for a first probe that passes. They are collected in the same round trip as its reads. */
  readonly details?: Promise<DetailReadings> | undefined
}

const probeOnce = async (
  collector: HealthCollector,
  context: RuleContext,
  isFirst: boolean,
): Promise<ProbeAttempt> => {
  const probed = await collector.probe()
  const evaluate = (signals: DetailReadings): HealthVerdict =>
    evaluateHealth({ ...context, ...probed, ...signals })
  // Latency is left out here, because it is checked against the timed reads below.
  const verdict = evaluateHealth({
    ...context,
    ...probed,
    expected: { ...context.expected, maxLatencyMs: undefined },
  })
  if (!verdict.healthy) return { probed, verdict }
  const timedReads = timeReads(collector, verdict)
  const details = isFirst
    ? collectDetails(collector, { verdict, passedFirstProbe: true, readLatencies: timedReads })
    : undefined
  // After a cancel, nothing awaits the details.
  details?.catch(() => undefined)
  const measured = await timedReads
  const hasTrouble =
    !isFirst || evaluate({ ...(await details), readLatencies: measured }).findings.some(isAboutSpeed)
  const reads = hasTrouble ? await watchForStalls(collector, context, verdict, measured) : measured
  return { probed, verdict: evaluate({ readLatencies: reads }), reads, details }
}

/**
 * Timed reads take only milliseconds, so they can easily miss a stall. After any sign of trouble,
 * `max-latency` is therefore checked against several seconds of reads.
 */
const watchForStalls = async (
  collector: HealthCollector,
  { expected }: RuleContext,
  verdict: HealthVerdict,
  measured: Awaited<PendingLatencies>,
): PendingLatencies =>
  expected.maxLatencyMs !== undefined && collector.measureLatency
    ? collector.measureLatency(membersToTime(verdict), measured)
    : measured

const isAboutSpeed = ({ kind }: HealthFinding): boolean =>
  ['latency', 'slow-disk', 'slow-link', 'slow-requests'].includes(kind)

const timeReads = (collector: HealthCollector, verdict: HealthVerdict): PendingLatencies =>
  collector.measureLatency?.(membersToTime(verdict)) ?? Promise.resolve([])

const HEAD_START_MS = 60

/**
 * Starts after the hosts have probably served the timed reads, so that its processes do not compete with
 * them. Waiting for the responses of a distant host would cost a round trip.
 */
const collectDetails = (collector: HealthCollector, probeResult: ProbeResult): Promise<DetailReadings> =>
  waitAtMost(probeResult.readLatencies, HEAD_START_MS).then(() => collector.readDetails(probeResult))

/** Waiting cannot fix a denied login, missing permissions, or the wrong cluster. */
const isWaitingPointless = (verdict: HealthVerdict, { expected }: RuleContext): boolean =>
  isBlockedByAuthentication(verdict) ||
  (expected.clusterId !== '' && verdict.clusterId !== '' && verdict.clusterId !== expected.clusterId)

const ruleContext = (
  { inputs: { desired, clusterName, secrets }, startedAt }: Run,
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
    certificateCheck: { now: startedAt, inputs: certificates, clientCertificate: secrets.clientCert },
    hasListenerSettings: members.length > 0 && ['deploy', 'health', 'status', 'diagnose'].includes(operation),
    isDiagnosis: operation === 'diagnose',
    clusterName,
    mayHaveChangedVersion: OPERATIONS[operation].configuresMembers,
  }
}

/** Checks the health, and logs and records the verdict. Throws Failure with every error. */
export const requireHealthy = (run: Run, collector: HealthCollector): Promise<void> =>
  run.group(
    collector.from === 'metrics' ? 'Health of every member, by its metrics port' : 'Health of every endpoint',
    async () => {
      const began = performance.now()
      const { verdict: assessed, isStopped } = await assessHealth(run, collector)
      const notes = [
        ...(assessed.notes ?? []),
        ...versionAdvisories(assessed, run.inputs.desired.operation),
        ...rootLoginHints(assessed, collector.from),
      ]
      const verdict = { ...assessed, ...(notes.length > 0 && { notes }) }
      run.progress.verdict = verdict
      for (const line of verdictLines(verdict, collector.from)) run.ci.info(line)
      for (const warning of verdictWarnings(verdict)) run.ci.warning(warning)
      if (verdict.healthy) return
      const failure = unhealthyFailure(run, verdict, performance.now() - began)
      const hasSurvivor = verdict.endpoints.some(({ memberId }) => memberId !== '')
      const reason = hasSurvivor ? 'most of its members are not running' : 'it is stopped'
      throw failure.withFacts(isStopped ? { what: `the cluster is not healthy, because ${reason}` } : {})
    },
  )

export const verdictWarnings = (verdict: HealthVerdict): readonly string[] => [
  ...alarmWarnings(verdict, healthAdvice(verdict, { queriedFrom: 'hosts' })),
  ...verdict.findings.filter(({ severity }) => severity === 'warning').map(findingMessage),
]

/** A deploy gives this advisory for the requested release instead, as a warning. */
export const versionAdvisories = ({ endpoints }: HealthVerdict, operation: Operation): readonly string[] => {
  const versions = new Set(endpoints.map(({ version }) => version).filter(Boolean))
  return OPERATIONS[operation].configuresMembers
    ? []
    : [...versions].flatMap((version) => releaseWarning(version) ?? [])
}
