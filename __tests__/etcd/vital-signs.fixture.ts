/** Returns the metrics that `diagnose` reads. `syncs` counts syncs up to 4 ms, up to 256 ms, and slower. */
export const vitalMetrics = ({ syncs = [0, 0, 0], leaders = 1, start = 1.7985e9 } = {}): string => {
  const [quick = 0, slow = 0, stuck = 0] = syncs
  const buckets = { '0.004': quick, '0.128': quick, '0.256': quick + slow, '+Inf': quick + slow + stuck }
  return [
    ...Object.entries(buckets).map(
      ([le, n]) => `etcd_disk_wal_fsync_duration_seconds_bucket{le="${le}"} ${n}`,
    ),
    'etcd_mvcc_db_total_size_in_bytes 4.3167744e+07',
    'etcd_network_peer_round_trip_time_seconds_bucket{To="b2",le="0.0008"} 4',
    'etcd_network_peer_round_trip_time_seconds_bucket{To="b2",le="+Inf"} 4',
    'etcd_server_has_leader 1',
    'etcd_server_id{server_id="a1"} 1',
    `etcd_server_leader_changes_seen_total ${leaders}`,
    'etcd_server_quota_backend_bytes -1',
    'etcd_server_version{server_version="3.5.30"} 1',
    `process_start_time_seconds ${start.toExponential()}`,
  ].join('\n')
}

export const SOCKETS = `Recv-Q Send-Q Local Address:Port Peer Address:Port Process
0 0 10.0.0.1:2380 10.0.0.2:41000
\t cubic wscale:7,7 rto:204 rtt:0.05/0.01 segs_out:900 data_segs_out:3 minrtt:0.01
0 0 [::ffff:10.0.0.1]:2380 [::ffff:10.0.0.2]:41002
\t cubic wscale:7,7 rto:404 rtt:180.5/9 segs_out:800 data_segs_out:700 minrtt:0.01
0 0 [fd00::1]:50000 [fd00::3]:2380
\t cubic rtt:1.5/0.5
`
