/** Faults that need a unit of another tool, host names in the peer URLs, or separate peer certificates. */
import { writeFile } from 'node:fs/promises'
import { expect } from 'vitest'
import type { RunningCluster } from '../support/running-cluster.js'
import { pairExpiringIn } from '../support/openssl.js'
import { SETTLE, testFaults } from './fault-suite.js'
import { ADOPTED_FAULTS } from './fault-table.js'

const TLS = '/etc/kubernetes/ssl'

const UNIT = `[Service]
Type=notify
User=etcd
EnvironmentFile=/etc/etcd.env
ExecStart=/opt/kube/bin/etcd
Restart=always
LimitNOFILE=65536
[Install]
WantedBy=multi-user.target
`

const writeOnHost = ({ lab }: RunningCluster, host: number, path: string, text: string): Promise<void> =>
  writeFile(`${lab.dir}/hosts/${host}/root${path}`, text)

/** etcd reads the files at each handshake, and its open peer connections stay up. */
const installPeerCertificates = async (
  cluster: RunningCluster,
  days: number,
  usages?: string,
): Promise<void> => {
  for (const host of cluster.hosts) {
    const { address, name } = cluster.lab.hosts[host - 1]!
    const { certificate, key } = await pairExpiringIn(cluster.lab, `${address},DNS:${name}`, days, usages)
    await writeOnHost(cluster, host, `${TLS}/peer.pem`, certificate)
    await writeOnHost(cluster, host, `${TLS}/peer-key.pem`, key)
  }
  await cluster.onAll(`chown etcd ${TLS}/peer-key.pem; chmod 600 ${TLS}/peer-key.pem`)
}

const environmentOf = ({ lab, hosts, addresses, name }: RunningCluster, host: number): string => {
  const peerUrl = (of: number) => `https://${lab.hosts[of - 1]!.name}:2380`
  const clientUrl = `https://${addresses[host - 1]}:2379`
  const tls = (prefix: string, file: string) => ({
    [`${prefix}CERT_FILE`]: `${TLS}/${file}.pem`,
    [`${prefix}KEY_FILE`]: `${TLS}/${file}-key.pem`,
    [`${prefix}TRUSTED_CA_FILE`]: `${TLS}/ca.pem`,
    [`${prefix}CLIENT_CERT_AUTH`]: 'true',
  })
  const settings = {
    NAME: name(host),
    DATA_DIR: '/var/lib/etcd',
    AUTO_COMPACTION_RETENTION: '1',
    LISTEN_CLIENT_URLS: clientUrl,
    ADVERTISE_CLIENT_URLS: clientUrl,
    LISTEN_METRICS_URLS: 'http://127.0.0.1:2381',
    LISTEN_PEER_URLS: `https://${addresses[host - 1]}:2380`,
    INITIAL_ADVERTISE_PEER_URLS: peerUrl(host),
    INITIAL_CLUSTER: hosts.map((one) => `${name(one)}=${peerUrl(one)}`).join(),
    ...tls('', 'etcd'),
    ...tls('PEER_', 'peer'),
  }
  return Object.entries(settings)
    .map(([key, value]) => `ETCD_${key}=${value}\n`)
    .join('')
}

/** Replaces the deployed cluster with one as a package would set it up, with the same binaries. */
const reinstallByHand = async (cluster: RunningCluster): Promise<void> => {
  await cluster.onAll('systemctl stop etcd; rm -r /var/lib/etcd/member /var/lib/etcd-deploy')
  await installPeerCertificates(cluster, 100)
  for (const host of cluster.hosts) {
    await writeOnHost(cluster, host, '/etc/etcd.env', environmentOf(cluster, host))
    await writeOnHost(cluster, host, '/etc/systemd/system/etcd.service', UNIT)
  }
  await cluster.onAll('systemctl daemon-reload; systemctl start etcd')
}

testFaults(
  ADOPTED_FAULTS,
  {
    allFailToStart: async ({ hosts, onAll }) => {
      await onAll(`chown root ${TLS}/ca.pem; chmod 600 ${TLS}/ca.pem; systemctl restart --no-block etcd`)
      await expect
        .poll(() => onAll('systemctl show -P ActiveState etcd'), SETTLE)
        .toEqual(hosts.map(() => 'failed'))
      return {
        hosts,
        says: /(?:ca\.pem: permission denied.*){3}/s,
        fix: () => onAll(`chmod 644 ${TLS}/ca.pem; systemctl reset-failed etcd; systemctl restart etcd`),
      }
    },

    unresolvedPeers: async ({ lab, hosts, onAll }) => {
      await onAll(`cp /etc/hosts /etc/hosts.saved; grep -v ${lab.lab}- /etc/hosts.saved >/etc/hosts`)
      return {
        hosts,
        says: /may not rejoin.*name/s,
        fix: () => onAll('cat /etc/hosts.saved >/etc/hosts'),
      }
    },

    peerCertificatesExpired: async (target) => {
      await installPeerCertificates(target, 0)
      return {
        hosts: target.hosts,
        says: /expired at/,
        fix: () => installPeerCertificates(target, 100),
      }
    },

    peersWithoutClientAuth: async (target) => {
      await installPeerCertificates(target, 100, 'serverAuth')
      return { hosts: target.hosts, says: /usage clientAuth.*deploy/, fix: () => target.operate('deploy') }
    },
  },
  {},
  reinstallByHand,
)
