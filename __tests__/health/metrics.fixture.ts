import { IDS } from '../cluster/answers.fixture.js'

export const NOW = 1.8e9

const QUIET = {
  id: IDS[2]!,
  uptimeSeconds: 600,
  hasLeader: 1,
  leaders: 1,
  peers: IDS as readonly string[],
  /** Syncs of up to 4 ms, 256 ms and 8 s. */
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
  quota: 2 ** 31,
}

export type Figures = Partial<typeof QUIET>

/** Returns the metrics of an idle follower, except for these figures. */
export const metricsText = (figures: Figures = {}): string => {
  const all = { ...QUIET, ...figures }
  const { fast, slow, stalled } = all
  const syncs = {
    '0.004': fast,
    '0.128': fast,
    '0.256': fast + slow,
    '1.024': fast + slow,
    '8.192': fast + slow + stalled,
    '+Inf': fast + slow + stalled,
  }
  const range = 'grpc_method="Range",grpc_service="etcdserverpb.KV",grpc_type="unary"'
  return [
    `etcd_disk_defrag_inflight ${all.defragmenting}`,
    ...Object.entries(syncs).map(([le, n]) => `etcd_disk_wal_fsync_duration_seconds_bucket{le="${le}"} ${n}`),
    ...all.peers.map((peer) => `etcd_network_active_peers{Local="${all.id}",Remote="${peer}"} 1`),
    '# HELP etcd_network_peer_round_trip_time_seconds Round trips.',
    `etcd_network_peer_round_trip_time_seconds_bucket{To="${IDS[0]}",le="0.4096"} ${all.slowProbes}`,
    `etcd_server_has_leader ${all.hasLeader}`,
    `etcd_server_id{server_id="${all.id}"} 1`,
    `etcd_server_leader_changes_seen_total ${all.leaders}`,
    `etcd_server_proposals_failed_total ${all.failedProposals}`,
    `etcd_server_proposals_pending ${all.pending}`,
    `etcd_server_quota_backend_bytes ${all.quota}`,
    `etcd_server_slow_apply_total ${all.slowApplies}`,
    `grpc_server_handled_total{grpc_code="Unavailable",${range}} ${all.failedReads}`,
    `grpc_server_handled_total{grpc_code="Unavailable",grpc_method="Watch",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream"} ${all.failedWatches}`,
    `grpc_server_started_total{${range}} ${all.failedReads + all.waitingReads}`,
    'process_max_fds 1024',
    `process_open_fds ${all.openFiles}`,
    `process_start_time_seconds ${NOW - all.uptimeSeconds}`,
  ].join('\n')
}
