/**
 * The rule on slow disks, from etcd's histograms of WAL fsyncs and database commits ("syncs"). Each figure
 * exists for the `window` between the check's two readings of the metrics, and `sinceStart` of the member. A
 * "stall" is a WAL fsync that took longer than the election timeout.
 */
import { ALARM_LIST_ERROR } from '../../cluster/status/answers.js'
import { type Latency, RECOMMENDED_MS, SLOW_MS } from '../../cluster/status/diagnosis.js'
import { deadLinks } from '../../cluster/status/peer-links.js'
import { formatAge } from '../../time/format.js'
import { memberCause } from '../finding.js'
import { combinedFinding, occursAtLeastEvery, type MeasuredMember, MINUTE_MS, SPAN_TEXT } from '../metrics.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { type HealthRule, memberRule, type RuleInput } from '../rule.js'
import { readingOf, unavailable } from '../reading.js'
import type { WindowedMetrics } from '../readings.js'
import { cliCommand, shortMs, withCommas } from '../format.js'
import { slowRoundTrips } from './slow-link.js'

export const SYNC_LABELS = {
  logSyncs: 'syncs of the log',
  databaseCommits: 'commits of the database',
} as const
const SYNC_TYPES = ['logSyncs', 'databaseCommits'] as const

type SyncType = keyof typeof SYNC_LABELS
type Span = keyof typeof SPAN_TEXT

/** Reports only syncs that threaten raft's timeouts, as busy hosts often exceed etcd's recommended p99. */
export const FAST_DISKS: HealthRule = memberRule({
  kind: 'slow-disk',
  title: 'Every disk keeps up',
  subject: 'disk speed',
  reading: (member, input) => {
    const { metrics } = member
    if (!metrics?.ok || metrics.value.speed.logSyncs.window.samples > 0) return metrics
    const isInconclusive =
      slowSyncsSinceStart(metrics.value, false) &&
      !slowDiskEvidence({ ...member, reading: metrics.value }, input)
    return isInconclusive
      ? unavailable(
          'earlier syncs were slow, and nothing was written during the check; the diagnose operation shows them',
        )
      : metrics
  },
  evaluate: (members, input) => {
    const isDownFromDisk = (member: MeasuredMember): boolean =>
      member.health.down && (member.reading.syncStalls.window > 0 || isSyncHanging(member, input))
    const findingsFor = (candidates: readonly MeasuredMember[]) =>
      combinedFinding(
        candidates,
        (member) => slowDiskEvidence(member, input),
        (names, slowMembers) => ({
          cause: `the disk of ${names} ${slowMembers.some((member) => isSyncHanging(member, input) || slowSyncsNow(member.reading)) ? 'is' : 'has been'} too slow`,
          next: slowDiskAdvice(slowMembers, members, input),
          ...loginStorm(names, slowMembers),
        }),
      )
    const errors = findingsFor(members.filter(isDownFromDisk))
    const warnings = findingsFor(members.filter((member) => !isDownFromDisk(member)))
    return [
      ...errors.map((error) => ({ severity: 'error' as const, rootCauseOf: OUTAGE_SYMPTOMS, ...error })),
      ...warnings.map((warning) => ({ severity: 'warning' as const, ...warning })),
    ]
  },
})

/** etcd hashes the password of each login, which takes about 100 ms of CPU time (server/auth/store.go). */
const MANY_LOGINS = { count: 10, everyMs: 1000 } as const

/** A process that lacks CPU time measures slow syncs too, so constant logins leave the cause open. */
const loginStorm = (names: string, slowMembers: readonly MeasuredMember[]) => {
  const busy = slowMembers.find(
    ({ reading: { logins, windowMs } }) =>
      logins.window >= Math.max(MANY_LOGINS.count, windowMs / MANY_LOGINS.everyMs),
  )
  return (
    busy && {
      cause: `syncs on ${names} are too slow, because of logins that use up the CPU or because of the disk`,
      next: `clients logged in to ${busy.name} ${withCommas(busy.reading.logins.window)} times in ${formatAge(busy.reading.windowMs)}, so make them reuse their connection or use client certificates; if top shows idle CPU time, check the disk (iostat -x 1)`,
    }
  )
}

/** Reports a member that seems to wait for its disk, but is only starved of log entries. */
export const ENTRIES_ARRIVE: HealthRule = memberRule({
  kind: 'peer-link',
  title: 'No member is down because log entries do not reach it',
  subject: 'whether log entries reach the members',
  reading: (member, input) => {
    const all = input.members.flatMap(({ metrics }) => (metrics?.ok ? metrics.value : []))
    const leader = all.find(({ role }) => role === 'leader')
    if (!member.metrics?.ok || leader === undefined) return undefined
    const reading = member.metrics.value
    const behind = leader.commitIndex - reading.commitIndex
    return behind > 0 && waitsWithoutSyncing({ ...member, reading }, input) && keepsUpHeartbeats(reading)
      ? readingOf({ behind, windowMs: reading.windowMs })
      : undefined
  },
  evaluate: (members) =>
    members.map(({ name, reading: { behind, windowMs } }) => ({
      severity: 'warning',
      members: [name],
      ...memberCause(name, "does not receive the leader's log entries"),
      evidence: `it answers heartbeats, but has synced nothing in ${formatAge(windowMs)}, and its commit index is ${withCommas(behind)} behind`,
      next: `check the link between ${name} and the leader for a wrong MTU and for packet loss, unless its journal shows that it is receiving a snapshot`,
      rootCauseOf: { kinds: OUTAGE_SYMPTOMS.kinds.filter((kind) => kind !== 'peer-link') },
    })),
})

export const slowDiskEvidence = (member: MeasuredMember, input: RuleInput): string | undefined => {
  const { reading } = member
  if (isSyncHanging(member, input))
    return `a sync seems to hang: none finished in ${formatAge(reading.windowMs)}, while the member had a leader, requests were waiting and its heartbeats stopped`
  return slowSyncsNow(reading) ?? (input.isDiagnosis ? slowSyncsSinceStart(reading, true) : undefined)
}

/** Describes the slow syncs between the two readings (the window), or returns undefined if there are none. */
export const slowSyncsNow = (metrics: WindowedMetrics): string | undefined => {
  if (metrics.syncStalls.window > 0) return describeStalls(metrics, 'window')
  const type = SYNC_TYPES.find(
    (candidate) => countHarmfulSyncs(metrics.speed[candidate].window, candidate) > 0,
  )
  if (type) return describeSyncs(metrics, type, 'window')
  return hasSlowSyncsInWindow(metrics) ? slowSyncsSinceStart(metrics, false) : undefined
}

export const hasSlowSyncsInWindow = ({ speed }: WindowedMetrics): boolean =>
  SYNC_TYPES.some((type) => speed[type].window.overHeartbeat > 0 || hasSlowMedian(speed[type].window, type))

/**
 * Infers that a sync is hanging, because etcd records a sync only when it ends. Until then, the sync blocks
 * the loop that serves reads, answers heartbeats and updates `has_leader` (server/etcdserver/raft.go). In
 * contrast, a partitioned member reports that it has no leader within two election timeouts.
 */
const isSyncHanging = (member: MeasuredMember, input: RuleInput): boolean =>
  waitsWithoutSyncing(member, input) && !keepsUpHeartbeats(member.reading)

const waitsWithoutSyncing = (member: MeasuredMember, input: RuleInput): boolean =>
  seemsBlocked(member, input) && syncedNothingWithLeader(member.reading) && !hasOtherCause(member, input)

/** A little less than the size of a heartbeat or of its reply (raftpb.Message). */
const HEARTBEAT_BYTES = 36
/** Each of the two streams to a peer sends a keepalive every 1.7 s (etcd rafthttp/stream.go). */
const KEEPALIVE_BYTES_PER_MS = 0.05

/** Checks whether a member has sent or answered most of the heartbeats in the window. */
const keepsUpHeartbeats = ({ sentToPeerBytes, windowMs, heartbeatMs }: WindowedMetrics): boolean =>
  sentToPeerBytes / windowMs > KEEPALIVE_BYTES_PER_MS + (0.6 * HEARTBEAT_BYTES) / heartbeatMs

const seemsBlocked = ({ health, reading }: MeasuredMember, { from }: RuleInput): boolean => {
  // A learner rejects reads as Unavailable, which counts as no reply (api/v3rpc/rpctypes/error.go).
  if (!health.down || health.isLearner) return false
  // A follower that serves reads is not blocked. It syncs nothing if the entries do not reach it.
  if (!health.isLeader && health.error === ALARM_LIST_ERROR) return false
  // A read at the metrics port is not a gRPC call, and has no TLS or login that could fail instead.
  return reading.waitsForRaft || from === 'metrics'
}

const syncedNothingWithLeader = ({
  hadStableLeader,
  speed,
  windowMs,
  electionMs,
}: WindowedMetrics): boolean =>
  hadStableLeader && speed.logSyncs.window.samples === 0 && windowMs >= 2 * electionMs

const hasOtherCause = ({ name, reading }: MeasuredMember, { links = [] }: RuleInput): boolean =>
  reading.isDefragmenting ||
  slowRoundTrips(reading).length > 0 ||
  deadLinks(links).some((link) => link.from === name || link.to.includes(name))

/** Describes the slow syncs since etcd started. Unless `includeRare` is set, they have to be frequent. */
export const slowSyncsSinceStart = (metrics: WindowedMetrics, includeRare: boolean): string | undefined => {
  const { speed, syncStalls } = metrics
  const { sinceStart } = speed.logSyncs
  if (
    syncStalls.sinceStart >= sinceStart.samples / 100 &&
    occursAtLeastEvery(syncStalls.sinceStart, metrics, 15 * MINUTE_MS)
  )
    return describeStalls(metrics, 'sinceStart')
  const maxIntervalMs = includeRare ? Infinity : MINUTE_MS
  const type = SYNC_TYPES.find((candidate) =>
    occursAtLeastEvery(countHarmfulSyncs(speed[candidate].sinceStart, candidate), metrics, maxIntervalMs),
  )
  return type && describeSyncs(metrics, type, 'sinceStart')
}

/** The median is the upper bound of a bucket. Buckets double in size, so only half of it is certain. */
const hasSlowMedian = ({ medianMs = 0 }: Latency, type: SyncType): boolean => medianMs / 2 >= SLOW_MS[type]

/** Fewer syncs fit into a window when they are slow, so either their count or their total time is enough. */
const ENOUGH_SYNCS = { count: 10, totalMs: 1000 } as const

/** Returns the number of slow syncs, or 0 if they are too few to do harm. */
const countHarmfulSyncs = (latency: Latency, type: SyncType): number => {
  const { samples, medianMs = 0, overHeartbeat } = latency
  const isEnough = samples >= ENOUGH_SYNCS.count || (samples * medianMs) / 2 >= ENOUGH_SYNCS.totalMs
  if (isEnough && hasSlowMedian(latency, type)) return Math.max(samples / 2, overHeartbeat)
  return overHeartbeat >= Math.max(ENOUGH_SYNCS.count, samples / 100) ? overHeartbeat : 0
}

const describeStalls = (
  { syncStalls, speed, electionMs, knowsTimeouts }: WindowedMetrics,
  span: Span,
): string =>
  `${withCommas(syncStalls[span])} of ${withCommas(speed.logSyncs[span].samples)} ${SYNC_LABELS.logSyncs} ${SPAN_TEXT[span]} outlasted the ${knowsTimeouts ? '' : 'default '}election timeout of ${electionMs} ms`

const describeSyncs = (
  { speed, heartbeatMs, knowsTimeouts }: WindowedMetrics,
  type: SyncType,
  span: Span,
): string => {
  const { samples, medianMs = 0, p99Ms = 0, overHeartbeat } = speed[type][span]
  return `${withCommas(samples)} ${SYNC_LABELS[type]} ${SPAN_TEXT[span]} had a median of up to ${shortMs(medianMs)} and a p99 of up to ${shortMs(p99Ms)}, where etcd recommends ${RECOMMENDED_MS[type]} ms, and ${withCommas(overHeartbeat)} outlasted the ${knowsTimeouts ? '' : 'default '}heartbeat of ${heartbeatMs} ms`
}

/** Every write waits for the leader's disk, but only for a quorum of the others. */
const slowDiskAdvice = (
  slowMembers: readonly MeasuredMember[],
  members: readonly MeasuredMember[],
  input: RuleInput,
): string => {
  // A member that is down can neither transfer the leadership nor move its data.
  if (slowMembers.some(({ health }) => health.down))
    return `check the disk of ${slowMembers.map(({ name }) => name).join(', ')} for errors (dmesg), for throttling and for other writers (iostat -x 1); if the disk is fast, etcd lacks CPU time or memory (top); etcd recovers by itself once its syncs are fast again`
  const fix =
    'stop what else writes to that disk, or deploy with wal-dir or data-dir on a faster one and move-data: true; if iostat -x 1 shows a fast disk, etcd lacks CPU time, which also delays its syncs'
  const leader = slowMembers.find(({ reading }) => reading.role === 'leader')
  if (leader === undefined) return fix
  const fast = members.find(
    (member) => member.reading.role === 'follower' && !slowDiskEvidence(member, input),
  )
  // A check without root does not know the client URLs.
  return fast && input.from !== 'metrics'
    ? `first move the leadership to ${fast.name}, whose disk keeps up: ${cliCommand(input, 'etcdctl', ['--', `--endpoints=${leader.health.endpoint}`, 'move-leader', fast.reading.id])}; then ${fix}`
    : `${fix}; until then, a longer --heartbeat-interval and --election-timeout in etcd-args avoid elections`
}
