/**
 * Parses a member's size and performance from its metrics, and round-trip times from its host's sockets. A
 * `Watched` figure has two values: in the window between two readings, and since the member's start.
 */
import { lastFlag } from '../../cluster/desired.js'
import { bareHost, canonicalAddress, isIpAddress } from '../../cluster/member.js'
import {
  type Latency,
  type MemberExamined,
  type MemberSpeed,
  SLOW_MS,
  type Watched,
} from '../../cluster/status/diagnosis.js'
import { DEFAULT_ELECTION_MS, ELECTION_FLAG } from './etcdctl.js'
import { activeLabel, type Sample, samplesOf } from './metrics.js'

/** The metrics that are read, by what they mean. All but `lastCompaction` exist from etcd 3.4 to 3.7. */
const METRICS = {
  id: 'etcd_server_id',
  version: 'etcd_server_version',
  hasLeader: 'etcd_server_has_leader',
  isLeader: 'etcd_server_is_leader',
  isLearner: 'etcd_server_is_learner',
  dbSize: 'etcd_mvcc_db_total_size_in_bytes',
  dbSizeInUse: 'etcd_mvcc_db_total_size_in_use_in_bytes',
  quota: 'etcd_server_quota_backend_bytes',
  lastCompaction: 'etcd_debugging_mvcc_db_compaction_last',
  startTime: 'process_start_time_seconds',
  logSyncs: 'etcd_disk_wal_fsync_duration_seconds_bucket',
  databaseCommits: 'etcd_disk_backend_commit_duration_seconds_bucket',
  roundTrips: 'etcd_network_peer_round_trip_time_seconds_bucket',
  sentBytes: 'etcd_network_peer_sent_bytes_total',
  leaderChanges: 'etcd_server_leader_changes_seen_total',
  slowApplies: 'etcd_server_slow_apply_total',
  commitIndex: 'etcd_server_proposals_committed_total',
  puts: 'etcd_mvcc_put_total',
  deletes: 'etcd_mvcc_delete_total',
  reads: 'etcd_mvcc_range_total',
  defragmenting: 'etcd_disk_defrag_inflight',
  watchers: 'etcd_debugging_mvcc_watcher_total',
  slowWatchers: 'etcd_debugging_mvcc_slow_watcher_total',
  pendingProposals: 'etcd_server_proposals_pending',
  failedProposals: 'etcd_server_proposals_failed_total',
  slowReadIndexes: 'etcd_server_slow_read_indexes_total',
  memory: 'process_resident_memory_bytes',
  openFiles: 'process_open_fds',
  maxFiles: 'process_max_fds',
  startedCalls: 'grpc_server_started_total',
  handledCalls: 'grpc_server_handled_total',
} as const

/** Matches their lines, those that show the active peers, and the HTTP date, for `grep -E`. */
export const METRICS_PATTERN = `^(${Object.values(METRICS).join('|')}|etcd_network_active_peers|# HELP etcd_network_[a-z_]+|Date:)[ {]`

export type RaftTimeouts = Pick<MemberExamined, 'heartbeatMs' | 'electionMs'>

/** etcd's defaults (server/embed/config.go). */
export const DEFAULT_TIMEOUTS: RaftTimeouts = { heartbeatMs: 100, electionMs: DEFAULT_ELECTION_MS }

export const timeoutsInSettings = (settings: Parameters<typeof lastFlag>[0]): RaftTimeouts => ({
  heartbeatMs: Number(lastFlag(settings, 'heartbeat-interval')) || DEFAULT_TIMEOUTS.heartbeatMs,
  electionMs: Number(lastFlag(settings, ELECTION_FLAG)) || DEFAULT_TIMEOUTS.electionMs,
})

/** Returns the ID of the member whose metrics these are. It is empty for a gRPC proxy or another server. */
export const memberIdIn = (text: string): string =>
  /^[\da-f]{1,16}$/.exec(activeLabel(text, METRICS.id, 'server_id'))?.[0] ?? ''

/** etcd lists every pair of gRPC method and status code. These hundreds of lines add nothing to a sum. */
const UNUSED_CALLS = /^grpc_server_.{1,300} 0$/gm

const samplesIn = (text: string): readonly Sample[] =>
  samplesOf(text.replace(UNUSED_CALLS, ''), ...Object.values(METRICS))

const gaugeIn = (samples: readonly Sample[], metric: keyof typeof METRICS): number | undefined =>
  samples.find(({ name }) => name === METRICS[metric])?.value

/**
 * Summarizes the cumulative buckets of a histogram, minus those of an earlier reading. Samples above the last
 * bucket count as twice its bound. `overHeartbeat` counts the samples above `limitMs`, whichever limit it is.
 */
const latencyOf = (buckets: readonly Sample[], earlier: readonly Sample[], limitMs: number): Latency => {
  const bounds = buckets.map(({ labels }) => Number(labels['le']) * 1000)
  const rows = buckets.map(({ value }, at) => ({
    ms: Number((bounds[at] || 2 * (bounds[at - 1] ?? 0) || 0).toPrecision(6)),
    upTo: value - (earlier[at]?.value ?? 0),
  }))
  const samples = rows.at(-1)?.upTo ?? 0
  if (samples <= 0) return { samples: 0, overHeartbeat: 0 }
  const quantile = (share: number): number => rows.find(({ upTo }) => upTo >= share * samples)!.ms
  const onTimeCount = rows.find(({ ms }) => ms >= limitMs)?.upTo ?? samples
  return { samples, medianMs: quantile(0.5), p99Ms: quantile(0.99), overHeartbeat: samples - onTimeCount }
}

/** Checks whether a WAL fsync has taken longer than `SLOW_MS` since the member's start. */
export const hasHadSlowSync = (text: string): boolean =>
  latencyOf(samplesOf(text, METRICS.logSyncs), [], SLOW_MS.logSyncs).overHeartbeat > 0

/** The codes that etcd's alert etcdHighNumberOfFailedGRPCRequests counts (contrib/mixin). */
const SERVER_ERRORS = [
  'Unknown',
  'FailedPrecondition',
  'ResourceExhausted',
  'Internal',
  'Unavailable',
  'DataLoss',
  'DeadlineExceeded',
]
const isServerError = (code: string): boolean => SERVER_ERRORS.includes(code)

/**
 * Counts the gRPC calls for keys and leases. Streams are left out, because they end with an error whenever a
 * client leaves. So are the other services, which deploys and logins call until they succeed.
 */
const countCalls = (
  samples: readonly Sample[],
  metric: 'startedCalls' | 'handledCalls',
  matches: (code: string) => boolean = () => true,
): number =>
  samples
    .filter(
      ({ name, labels: { grpc_type: type, grpc_service: service = '', grpc_code: code = '' } }) =>
        name === METRICS[metric] &&
        type === 'unary' &&
        ['etcdserverpb.KV', 'etcdserverpb.Lease'].includes(service) &&
        matches(code),
    )
    .reduce((sum, { value }) => sum + value, 0)

/** Counts the calls that are still waiting, or that ended without a reply. */
const unansweredCalls = (samples: readonly Sample[]): number =>
  countCalls(samples, 'startedCalls') -
  countCalls(
    samples,
    'handledCalls',
    (code) => !['Canceled', 'DeadlineExceeded', 'Unavailable', 'Unknown'].includes(code),
  )

const hasSameLeader = (first: readonly Sample[], last: readonly Sample[]): boolean =>
  [first, last].every((samples) => gaugeIn(samples, 'hasLeader')) &&
  gaugeIn(first, 'leaderChanges') === gaugeIn(last, 'leaderChanges')

const waitsForRaft = (first: readonly Sample[], last: readonly Sample[]): boolean =>
  gaugeIn(last, 'slowReadIndexes') !== gaugeIn(first, 'slowReadIndexes') ||
  unansweredCalls(last) > unansweredCalls(first) ||
  [first, last].every((samples) => gaugeIn(samples, 'pendingProposals'))

const mostBytesToOnePeer = (first: readonly Sample[], last: readonly Sample[]): number => {
  const sent = (samples: readonly Sample[]) => samples.filter(({ name }) => name === METRICS.sentBytes)
  const earlier = new Map(sent(first).map(({ labels, value }) => [labels['To'], value]))
  return sent(last).reduce(
    (most, { labels, value }) => Math.max(most, value - (earlier.get(labels['To']) ?? 0)),
    0,
  )
}

const countLogins = (samples: readonly Sample[]): number =>
  samples.find(
    ({ name, labels }) => name === METRICS.startedCalls && labels['grpc_method'] === 'Authenticate',
  )?.value ?? 0

/** The values in a member's metrics. Round trips are keyed by the peer's member ID. */
export interface MemberMetrics extends Pick<
  MemberExamined,
  'role' | 'version' | 'dbSize' | 'dbSizeInUse' | 'quota' | 'compactedAgoMs'
> {
  readonly id: string
  readonly speed: MemberSpeed
  /** The WAL fsyncs that took longer than the election timeout. */
  readonly syncStalls: Watched<number>
  /** It had one leader throughout the window. False without a window. */
  readonly hadStableLeader: boolean
  /** Requests reached it in the window, and got no reply. */
  readonly waitsForRaft: boolean
  /** The most bytes that it sent to one peer in the window. */
  readonly sentToPeerBytes: number
  readonly commitIndex: number
  readonly logins: Watched<number>
  readonly isDefragmenting: boolean
  /** `behind` estimates the watchers that were slow at both ends of the window, from the two totals. */
  readonly watchers: { readonly all: number; readonly behind: number }
  readonly pendingProposals: number
  readonly proposals: Watched<number>
  readonly failedProposals: Watched<number>
  /** Finished gRPC calls for keys and leases. */
  readonly calls: Watched<number>
  readonly failedCalls: Watched<number>
  /** The resident memory, which includes the pages of the database that etcd has read. */
  readonly memoryBytes?: number | undefined
  readonly descriptors: { readonly open: number; readonly limit: number }
}

/**
 * Parses the metrics from the start and the end of a time window. Returns undefined if they are not etcd's.
 * `now` is in seconds since 1970, by the member's clock. If the member restarted, the window begins at the
 * restart. The window is empty with one reading, or with readings of two members behind a load balancer.
 */
export const parseVitalMetrics = (
  readings: readonly string[],
  { now, heartbeatMs, electionMs }: { readonly now: number } & RaftTimeouts,
): MemberMetrics | undefined => {
  const [firstText = '', lastText = firstText] = readings
  const last = samplesIn(lastText)
  const hasWindow = readings.length > 1 && memberIdIn(firstText) === memberIdIn(lastText)
  const first = hasWindow ? samplesIn(firstText) : last
  const [startTime, hasLeader] = [gaugeIn(last, 'startTime'), gaugeIn(last, 'hasLeader')]
  if (startTime === undefined || hasLeader === undefined) return undefined
  // After a restart, count from zero. The start time derives from the boot time, so setting the clock shifts
  // it a little.
  const baseline = Math.abs((gaugeIn(first, 'startTime') ?? 0) - startTime) < 2 ? first : []
  const samplesFor = (samples: readonly Sample[], metric: keyof typeof METRICS) =>
    samples.filter(({ name }) => name === METRICS[metric])
  const histogram = (metric: 'logSyncs' | 'databaseCommits'): Watched<Latency> => ({
    window: latencyOf(samplesFor(last, metric), samplesFor(baseline, metric), heartbeatMs),
    sinceStart: latencyOf(samplesFor(last, metric), [], heartbeatMs),
  })
  const counter = (read: (samples: readonly Sample[]) => number): Watched<number> => ({
    window: Math.max(0, read(last) - read(baseline)),
    sinceStart: read(last),
  })
  // The commit index survives a restart (etcd server/etcdserver/raft.go), so only its growth is a count.
  const [firstCommit, lastCommit = 0] = [gaugeIn(baseline, 'commitIndex'), gaugeIn(last, 'commitIndex')]
  const writes = counter((samples) => (gaugeIn(samples, 'puts') ?? 0) + (gaugeIn(samples, 'deletes') ?? 0))
  const logSyncs = histogram('logSyncs')
  // etcd has no total of its proposals or requests. This estimates one: the raft entries plus `metric`.
  const estimateTotal = (metric: 'failedProposals' | 'reads'): Watched<number> => {
    const { window, sinceStart } = counter((samples) => gaugeIn(samples, metric) ?? 0)
    return {
      window: window + (firstCommit ? Math.max(0, lastCommit - firstCommit) : writes.window),
      // Entries that change no key, such as those of leases, show only as syncs.
      sinceStart: sinceStart + Math.max(writes.sinceStart, logSyncs.sinceStart.samples),
    }
  }
  const probes = samplesFor(last, 'roundTrips')
  const peerIds = new Set(probes.flatMap(({ labels }) => /^[\da-f]{1,16}$/.exec(labels['To'] ?? '') ?? []))
  const probesTo = (id: string) => probes.filter(({ labels }) => labels['To'] === id)
  const compactedAt = gaugeIn(last, 'lastCompaction')
  const role = gaugeIn(last, 'isLeader') ? 'leader' : gaugeIn(last, 'isLearner') ? 'learner' : 'follower'
  return {
    id: memberIdIn(lastText),
    version: /^[\w.+-]{1,40}$/.exec(activeLabel(lastText, METRICS.version, 'server_version'))?.[0] ?? '',
    role: hasLeader ? role : 'no leader',
    dbSize: gaugeIn(last, 'dbSize') ?? 0,
    dbSizeInUse: gaugeIn(last, 'dbSizeInUse') ?? 0,
    quota: Math.max(0, gaugeIn(last, 'quota') ?? 0),
    ...(compactedAt && { compactedAgoMs: Math.max(0, now - compactedAt) * 1000 }),
    syncStalls: counter(
      (samples) => latencyOf(samplesFor(samples, 'logSyncs'), [], electionMs).overHeartbeat,
    ),
    hadStableLeader: baseline !== last && hasSameLeader(baseline, last),
    waitsForRaft: waitsForRaft(baseline, last),
    sentToPeerBytes: mostBytesToOnePeer(baseline, last),
    commitIndex: lastCommit,
    logins: counter(countLogins),
    isDefragmenting: [baseline, last].some((samples) => gaugeIn(samples, 'defragmenting')),
    watchers: {
      all: gaugeIn(last, 'watchers') ?? 0,
      behind: Math.min(...[baseline, last].map((samples) => gaugeIn(samples, 'slowWatchers') ?? 0)),
    },
    pendingProposals: gaugeIn(last, 'pendingProposals') ?? 0,
    proposals: estimateTotal('failedProposals'),
    failedProposals: counter((samples) => gaugeIn(samples, 'failedProposals') ?? 0),
    calls: counter((samples) => countCalls(samples, 'handledCalls')),
    failedCalls: counter((samples) => countCalls(samples, 'handledCalls', isServerError)),
    memoryBytes: gaugeIn(last, 'memory'),
    descriptors: { open: gaugeIn(last, 'openFiles') ?? 0, limit: gaugeIn(last, 'maxFiles') ?? 0 },
    speed: {
      uptimeMs: Math.max(0, Math.round(now - startTime)) * 1000,
      logSyncs,
      databaseCommits: histogram('databaseCommits'),
      roundTrips: [...peerIds].map((to) => ({ to, sinceStart: latencyOf(probesTo(to), [], heartbeatMs) })),
      leaderChanges: counter((samples) => Math.max(0, (gaugeIn(samples, 'leaderChanges') ?? 0) - 1)),
      slowApplies: counter((samples) => gaugeIn(samples, 'slowApplies') ?? 0),
      requests: estimateTotal('reads'),
    },
  }
}

/**
 * Reads the round-trip time to each address, in milliseconds, from the output of `ss -tin state established`.
 * It uses the connection that has sent the most, because an idle one keeps an old value.
 */
export const parseSocketRoundTrips = (text: string): ReadonlyMap<string, number> => {
  const best = new Map<string, { readonly sent: number; readonly ms: number }>()
  let address = ''
  for (const line of text.split('\n')) {
    const columns = line.trim().split(/\s+/, 80)
    const field = (name: string): number =>
      Number.parseFloat(columns.find((column) => column.startsWith(`${name}:`))?.slice(name.length + 1) ?? '')
    const [ms, sent] = [field('rtt'), field('data_segs_out') || field('segs_out') || 0]
    const peer = columns[3] ?? ''
    if (Number.isNaN(ms)) address = bareHost(peer.slice(0, peer.lastIndexOf(':'))).replace(/^::ffff:/, '')
    else if (isIpAddress(address) && sent >= (best.get(address)?.sent ?? 0)) best.set(address, { sent, ms })
  }
  return new Map([...best].map(([to, { ms }]) => [canonicalAddress(to), ms]))
}
