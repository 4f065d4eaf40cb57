/**
 * kubeasz's unit (docs/setup/02-install_etcd.md) for one member, without blank lines and line continuations.
 * It includes the plain HTTP listener on loopback.
 */
export const documentUnit = (address: string, cluster: string): readonly string[] => [
  '[Unit]',
  'Description=Etcd Server',
  'After=network.target',
  'After=network-online.target',
  'Wants=network-online.target',
  'Documentation=https://github.com/coreos',
  '[Service]',
  'Type=notify',
  'WorkingDirectory=/var/lib/etcd',
  'ExecStart=/opt/kube/bin/etcd',
  `--name=etcd-${address}`,
  '--cert-file=/etc/kubernetes/ssl/etcd.pem',
  '--key-file=/etc/kubernetes/ssl/etcd-key.pem',
  '--peer-cert-file=/etc/kubernetes/ssl/etcd.pem',
  '--peer-key-file=/etc/kubernetes/ssl/etcd-key.pem',
  '--trusted-ca-file=/etc/kubernetes/ssl/ca.pem',
  '--peer-trusted-ca-file=/etc/kubernetes/ssl/ca.pem',
  `--initial-advertise-peer-urls=https://${address}:2380`,
  `--listen-peer-urls=https://${address}:2380`,
  `--listen-client-urls=https://${address}:2379,http://127.0.0.1:2379`,
  `--advertise-client-urls=https://${address}:2379`,
  '--initial-cluster-token=etcd-cluster-0',
  `--initial-cluster=${cluster}`,
  '--initial-cluster-state=new',
  '--data-dir=/var/lib/etcd',
  '--wal-dir=',
  '--snapshot-count=50000',
  '--auto-compaction-retention=1',
  '--auto-compaction-mode=periodic',
  '--max-request-bytes=10485760',
  '--quota-backend-bytes=8589934592',
  'Restart=always',
  'RestartSec=15',
  'LimitNOFILE=65536',
  'OOMScoreAdjust=-999',
  '[Install]',
  'WantedBy=multi-user.target',
]

/** Joins the lines into a unit file, with the flags as continuation lines of ExecStart. */
export const unitText = (lines: readonly string[]): string =>
  lines
    .map((line, index) =>
      /^(ExecStart|--)/.test(line) && lines[index + 1]?.startsWith('--') ? `${line} \\` : line,
    )
    .join('\n')
    .concat('\n')

/**
 * What the action adds to kubeasz's unit without hardening: mutual TLS, metrics, no start timeout, no start
 * without the WAL, and no proxy between members.
 */
const OURS = [
  'AssertPathExists=/var/lib/etcd/member/wal',
  '--client-cert-auth=true',
  '--peer-client-cert-auth=true',
  '--peer-cert-allowed-cn=etcd',
  '--listen-metrics-urls=http://127.0.0.1:2381',
  'TimeoutStartSec=infinity',
  'UnsetEnvironment=HTTP_PROXY HTTPS_PROXY ALL_PROXY http_proxy https_proxy all_proxy',
]

/** Returns a unit's lines without the action's additions. Throws if one of those is missing. */
export const documentPart = (unit: string): readonly string[] => {
  const lines = unit
    .split('\n')
    .map((line) => line.replace(/ \\$/, '').trim())
    .filter((line) => line !== '' && !line.startsWith('#'))
  const missing = OURS.filter((line) => !lines.includes(line))
  if (missing.length > 0) throw new Error(`not in the unit: ${missing.join(', ')}`)
  return lines.filter((line) => !OURS.includes(line))
}
