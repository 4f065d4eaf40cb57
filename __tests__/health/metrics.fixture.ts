import { DEFAULT_TIMEOUTS, parseVitalMetrics } from '../../src/etcd/api/vital-signs.js'
import type { MemberReadings } from '../../src/health/readings.js'
import { IDS, ok } from '../cluster/answers.fixture.js'

export const NOW = 1.8e9

const QUIET = {
  id: IDS[2]!,
  uptimeSeconds: 600,
  hasLeader: 1,
  leaders: 1,
  peers: IDS as readonly string[],
  /** The numbers of syncs that took up to 4 ms, 256 ms and 8 s. */
  fast: 20,
  slow: 0,
  stalled: 0,
  slowProbes: 0,
  pending: 0,
  failedProposals: 0,
  slowApplies: 0,
  waitingReads: 0,
  failedReads: 0,
  failedWatches: 0,
  openFiles: 30,
  defragmenting: 0,
  slowWatchers: 0,
  quota: 2 ** 31,
  commitIndex: 0,
  puts: 0,
  isLeader: 0,
  sentBytes: 0,
  logins: 0,
  /** Additional syncs, which all took this long. */
  delayed: { count: 0, ms: 0 },
}

const BUCKETS_MS = Array.from({ length: 14 }, (_, power) => 2 ** power)

export type Figures = Partial<typeof QUIET>

/** Returns the metrics of an idle follower, with the given overrides. */
export const metricsText = (figures: Figures = {}): string => {
  const all = { ...QUIET, ...figures }
  const { fast, slow, stalled, delayed } = all
  const syncsUpTo = (ms: number): number =>
    (ms >= 4 ? fast : 0) +
    (ms >= 256 ? slow : 0) +
    (ms >= 8192 ? stalled : 0) +
    (ms >= delayed.ms ? delayed.count : 0)
  const syncs = [...BUCKETS_MS.map((ms) => [ms / 1000, syncsUpTo(ms)]), ['+Inf', syncsUpTo(Infinity)]]
  const range = 'grpc_method="Range",grpc_service="etcdserverpb.KV",grpc_type="unary"'
  return [
    `etcd_debugging_mvcc_slow_watcher_total ${all.slowWatchers}`,
    'etcd_debugging_mvcc_watcher_total 400',
    `etcd_disk_defrag_inflight ${all.defragmenting}`,
    ...syncs.map(([le, n]) => `etcd_disk_wal_fsync_duration_seconds_bucket{le="${le}"} ${n}`),
    `etcd_mvcc_put_total ${all.puts}`,
    ...all.peers.map((peer) => `etcd_network_active_peers{Local="${all.id}",Remote="${peer}"} 1`),
    '# HELP etcd_network_peer_round_trip_time_seconds Round trips.',
    `etcd_network_peer_round_trip_time_seconds_bucket{To="${IDS[0]}",le="0.4096"} ${all.slowProbes}`,
    `etcd_network_peer_sent_bytes_total{To="${IDS[0]}"} ${all.sentBytes}`,
    `etcd_server_has_leader ${all.hasLeader}`,
    `etcd_server_id{server_id="${all.id}"} 1`,
    `etcd_server_is_leader ${all.isLeader}`,
    `etcd_server_leader_changes_seen_total ${all.leaders}`,
    `etcd_server_proposals_committed_total ${all.commitIndex}`,
    `etcd_server_proposals_failed_total ${all.failedProposals}`,
    `etcd_server_proposals_pending ${all.pending}`,
    `etcd_server_quota_backend_bytes ${all.quota}`,
    `etcd_server_slow_apply_total ${all.slowApplies}`,
    `grpc_server_handled_total{grpc_code="Unavailable",${range}} ${all.failedReads}`,
    `grpc_server_handled_total{grpc_code="Unavailable",grpc_method="Watch",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"} ${all.failedWatches}`,
    `grpc_server_started_total{${range}} ${all.failedReads + all.waitingReads}`,
    `grpc_server_started_total{grpc_method="Authenticate",grpc_service="etcdserverpb.Auth",grpc_type="unary"} ${all.logins}`,
    'process_max_fds 1024',
    `process_open_fds ${all.openFiles}`,
    `process_start_time_seconds ${NOW - all.uptimeSeconds}`,
  ].join('\n')
}

/** Returns a member's signal after two readings, the second of which has `later` too. */
export const metricsAfter = (first: Figures, later: Figures = {}): MemberReadings => {
  const texts = [metricsText(first), metricsText({ ...first, ...later })]
  const read = parseVitalMetrics(texts, { now: NOW, ...DEFAULT_TIMEOUTS })!
  return { metrics: ok({ ...read, ...DEFAULT_TIMEOUTS, knowsTimeouts: true, windowMs: 5000 }) }
}
