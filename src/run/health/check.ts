/**
 * The steps of every health check: probe the endpoints until they pass, measure the latency of reads, collect
 * the details (all other readings, such as metrics and certificates), evaluate the health rules, and report
 * their result, the verdict. `requireHealthy` is the entry point.
 */
import { OPERATIONS, type Operation } from '../../cluster/operations.js'
import { withLayouts } from '../../cluster/request.js'
import { databaseQuota } from '../../etcd/flags/flags.js'
import { releaseWarning } from '../../etcd/releases/release-warning.js'
import { isBlockedByAuthentication, healthAdvice, alarmWarnings } from '../../health/advice.js'
import { toAttempt, withAttempts } from '../../health/attempts.js'
import { withSkippedChecks, evaluateHealth } from '../../health/evaluate.js'
import { mergedMessages, type HealthFinding } from '../../health/finding.js'
import type {
  DetailReadings,
  HealthReadings,
  ProbeReadings,
  RuleContext,
  SignalSource,
} from '../../health/readings.js'
import type { HealthVerdict } from '../../health/verdict.js'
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
  /** True if the first probe passed, so readings that were taken alongside it are still current. */
  readonly passedFirstProbe: boolean
  /** The latency measurement, which runs while the details are collected. */
  readonly readLatencies: PendingLatencies
  /** The details from the start of the wait, if there are any. */
  readonly detailsBeforeWait?: DetailReadings | undefined
}

/** Takes the readings that the health rules evaluate. Health checks differ only in their collector. */
export interface HealthCollector {
  readonly from: SignalSource
  /** Queries every endpoint once. It is repeated until the cluster is healthy or the time is up. */
  readonly probe: () => Promise<ProbeReadings>
  /** The pause between two probes. */
  readonly everyMs: number
  /** Takes all other readings. One that fails is returned with its reason, and does not throw. */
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
  const { desired } = run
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
  // After a wait, the details are collected again, so that their metrics cover the whole wait.
  const detailsBeforeWait = lastProbe.details ? undefined : await firstProbe?.details
  const pendingLatencies = lastProbe.latencies
    ? Promise.resolve(lastProbe.latencies)
    : measureLatencies(collector, probeVerdict).then((sample) =>
        watchForStalls(collector, context, probeVerdict, sample),
      )
  const [readLatencies, details] = await untilAborted(
    Promise.all([
      pendingLatencies,
      lastProbe.details ??
        collectDetails(collector, {
          verdict: probeVerdict,
          passedFirstProbe: false,
          readLatencies: pendingLatencies,
          detailsBeforeWait,
        }),
    ]),
    run.signal,
  )
  const members = probeVerdict.endpoints.map(({ name }, index) => {
    const memberReadings = details.members?.[index]
    // The flags of a cluster that is checked through `endpoints` are unknown.
    return {
      ...memberReadings,
      quota:
        memberReadings?.quota ??
        (desired.members.length > 0 ? databaseQuota(withLayouts(desired), name) : undefined),
    }
  })
  const readings = { ...context, ...lastProbe.probed, ...details, members, readLatencies }
  // This is the final verdict. The earlier evaluations only decided whether to keep waiting or measuring.
  const verdict = withAttempts(evaluateHealth(readings), attempts, run.progress.changed)
  return { readings, verdict: withSkippedChecks(verdict, run.progress.skippedChecks), isStopped }
}

interface ProbeAttempt {
  readonly probed: ProbeReadings
  /** The verdict on the probe and the latencies. */
  readonly verdict: HealthVerdict
  /** Absent if the probe failed. */
  readonly latencies?: Awaited<PendingLatencies>
  /** Set only for a first probe that passes. They are collected while the latencies are measured. */
  readonly details?: Promise<DetailReadings> | undefined
}

const probeOnce = async (
  collector: HealthCollector,
  context: RuleContext,
  isFirst: boolean,
): Promise<ProbeAttempt> => {
  const probed = await collector.probe()
  const evaluate = (readings: DetailReadings): HealthVerdict =>
    evaluateHealth({ ...context, ...probed, ...readings })
  // The latency limit is left out here, because it is checked against the more exact measurement below.
  const expected = { ...context.expected, maxLatencyMs: undefined }
  const verdict = evaluateHealth({ ...context, ...probed, expected })
  if (!verdict.healthy) return { probed, verdict }
  const pendingLatencies = measureLatencies(collector, verdict)
  const details = isFirst
    ? collectDetails(collector, { verdict, passedFirstProbe: true, readLatencies: pendingLatencies })
    : undefined
  // After a cancel, nothing awaits the details.
  details?.catch(() => undefined)
  const sample = await pendingLatencies
  const hasTrouble =
    !isFirst || evaluate({ ...(await details), readLatencies: sample }).findings.some(isAboutSpeed)
  const latencies = hasTrouble ? await watchForStalls(collector, context, verdict, sample) : sample
  return { probed, verdict: evaluate({ readLatencies: latencies }), latencies, details }
}

/**
 * Extends a latency sample by several seconds of reads, if `max-latency` is set. A sample takes only
 * milliseconds, so it can easily miss a stall.
 */
const watchForStalls = async (
  collector: HealthCollector,
  { expected }: RuleContext,
  verdict: HealthVerdict,
  sample: Awaited<PendingLatencies>,
): PendingLatencies =>
  expected.maxLatencyMs !== undefined && collector.measureLatency
    ? collector.measureLatency(membersToTime(verdict), sample)
    : sample

const isAboutSpeed = ({ kind }: HealthFinding): boolean =>
  ['latency', 'slow-disk', 'slow-link', 'slow-requests'].includes(kind)

const measureLatencies = (collector: HealthCollector, verdict: HealthVerdict): PendingLatencies =>
  collector.measureLatency?.(membersToTime(verdict)) ?? Promise.resolve([])

const HEAD_START_MS = 60

/**
 * Collects the details after a short head start for the latency measurement, which their processes would
 * disturb. Waiting for the whole measurement would cost a round trip to a distant host.
 */
const collectDetails = (collector: HealthCollector, probeResult: ProbeResult): Promise<DetailReadings> =>
  waitAtMost(probeResult.readLatencies, HEAD_START_MS).then(() => collector.readDetails(probeResult))

/** Waiting cannot fix a denied login, missing permissions, or the wrong cluster. */
const isWaitingPointless = (verdict: HealthVerdict, { expected }: RuleContext): boolean =>
  isBlockedByAuthentication(verdict) ||
  (expected.clusterId !== '' && verdict.clusterId !== '' && verdict.clusterId !== expected.clusterId)

const ruleContext = (
  { desired, inputs: { clusterName, secrets }, startedAt }: Run,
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
        ...versionAdvisories(assessed, run.desired.operation),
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
  ...mergedMessages(verdict.findings.filter(({ severity }) => severity === 'warning')),
]

/** Returns notes on outdated etcd versions that members run. A deploy warns of its own release instead. */
export const versionAdvisories = ({ endpoints }: HealthVerdict, operation: Operation): readonly string[] => {
  const versions = new Set(endpoints.map(({ version }) => version).filter(Boolean))
  return OPERATIONS[operation].configuresMembers
    ? []
    : [...versions].flatMap((version) => releaseWarning(version) ?? [])
}
