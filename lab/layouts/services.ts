/** The layouts in which systemd runs etcd. */
import { stringify } from 'yaml'
import { documentUnit, unitText } from '../../__tests__/e2e/support/document.js'
import type { LabHost } from '../lab.js'
import { type Pair, SERVER_AND_CLIENT } from './authority.js'
import {
  asVariables,
  type Entry,
  ETCD_USER,
  file,
  directory,
  type Form,
  initialCluster,
  memberNames,
  memberSettings,
  newCluster,
  pairFiles,
  type Ports,
  portTls,
  binaries,
  runBySystemd,
  type Settings,
  unit,
  USUAL_PORTS,
} from './form.js'

const ADD_USER = 'useradd --system --user-group --shell /sbin/nologin etcd'

const hostName = ({ name }: LabHost): string => name

export const kubeasz: Form = {
  summary: 'kubeasz: flags, runs as root, one pair for all members, plain HTTP on loopback',
  placesOn: () => ({ service: 'etcd', dataDir: '/var/lib/etcd', ports: USUAL_PORTS }),
  async install(context) {
    const { host, hosts, ca, dataDir } = context
    const names = [...hosts.map(({ address }) => `IP:${address}`), 'IP:127.0.0.1']
    const subject = '/C=CN/ST=HangZhou/L=XS/O=k8s/OU=System/CN=etcd'
    const pair = await ca.issue('etcd', subject, SERVER_AND_CLIENT, names, 18250)
    const cluster = initialCluster(hosts, ({ address }) => `etcd-${address}`, context.ports)
    return {
      files: [
        ...binaries(context, '/opt/kube/bin'),
        file('/etc/kubernetes/ssl/ca.pem', ca.certificate),
        file('/etc/kubernetes/ssl/etcd.pem', pair.certificate),
        file('/etc/kubernetes/ssl/etcd-key.pem', pair.key),
        file('/etc/systemd/system/etcd.service', unitText(documentUnit(host.address, cluster))),
      ],
      state: [directory(dataDir)],
      ...runBySystemd('etcd'),
    }
  },
}

export const debian: Form = {
  summary: "Debian's package: its unit in /usr/lib with the alias etcd2, variables in /etc/default/etcd",
  placesOn: () => ({ service: 'etcd', dataDir: '/var/lib/etcd/default', ports: USUAL_PORTS }),
  packaged: true,
  async install(context) {
    const { host, ca, stock, dataDir } = context
    const pair = await ca.issue(
      host.name,
      `/CN=${host.name}`,
      SERVER_AND_CLIENT,
      memberNames(host, host.name, 'localhost'),
    )
    const settings = {
      ...memberSettings(context, hostName),
      'data-dir': dataDir,
      ...newCluster('prod'),
      ...portTls('', '/etc/etcd/server'),
      ...portTls('peer-', '/etc/etcd/server'),
    }
    return {
      // Without this policy, installing the package would bootstrap a single-member cluster.
      // The package keeps the owner of an existing data directory, such as a mount point.
      prepare: `printf '#!/bin/sh\\nexit 101\\n' >/usr/sbin/policy-rc.d
chmod 755 /usr/sbin/policy-rc.d
dpkg --force-unsafe-io --log=/dev/null --install /root/etcd-*.deb
rm /usr/sbin/policy-rc.d
chown etcd:etcd /var/lib/etcd`,
      files: [
        directory('/etc/etcd', '755'),
        file('/etc/etcd/ca.crt', ca.certificate),
        file('/etc/etcd/server.crt', pair.certificate),
        file('/etc/etcd/server.key', pair.key, '640', 'root:etcd'),
        file('/etc/default/etcd', asVariables(settings, '"')),
      ],
      alsoOwns: [
        '/usr/bin/etcd',
        '/usr/bin/etcdctl',
        '/usr/bin/etcdutl',
        '/usr/lib/systemd/system/etcd.service',
        '/etc/systemd/system/etcd2.service',
      ],
      state: ['etcd-server.deb', 'etcd-client.deb'].map((name) => ({
        path: `/root/${name}`,
        mode: '644',
        copyOf: `${stock}/${name}`,
      })),
      ...runBySystemd('etcd'),
    }
  },
}

const EVENTS_PORTS: Ports = { client: 2383, peer: 2382 }

export const kubespray: Form = {
  summary: 'kubespray: variables in /etc/etcd.env, pairs named by host, a second cluster for events',
  placesOn: () => ({ service: 'etcd', dataDir: '/var/lib/etcd', ports: USUAL_PORTS }),
  eventsPorts: EVENTS_PORTS,
  async install(context) {
    const { host, hosts, ca, dataDir } = context
    const ssl = '/etc/ssl/etcd/ssl'
    const nodes = hosts.map(({ number }) => `node${number}`)
    const names = [
      ...['localhost', ...nodes, 'etcd', 'etcd.kube-system', 'etcd.kube-system.svc'].map(
        (name) => `DNS:${name}`,
      ),
      ...hosts.map(({ address }) => `IP:${address}`),
      'IP:127.0.0.1',
      'IP:::1',
    ]
    const pemFiles = (stem: string, pair: Pair): Entry[] => [
      file(`${ssl}/${stem}.pem`, pair.certificate, '640', 'etcd:root'),
      file(`${ssl}/${stem}-key.pem`, pair.key, '640', 'etcd:root'),
    ]
    // Every host has the pairs of all hosts, and the CA's key.
    const stems = nodes.flatMap((node) => [`member-${node}`, `admin-${node}`, `node-${node}`])
    const pairs = await Promise.all(
      stems.map(async (stem) =>
        pemFiles(stem, await ca.issue(stem, `/CN=etcd-${stem}`, SERVER_AND_CLIENT, names, 36500)),
      ),
    )
    const clusterFiles = (suffix: string, ports: Ports, token: string, more: string[] = []): Entry[] => {
      const settings = {
        ...memberSettings({ ...context, ports }, ({ number }) => `etcd${number}${suffix}`),
        'data-dir': `${dataDir}${suffix}`,
        ...newCluster(token),
        'heartbeat-interval': 250,
        'election-timeout': 5000,
        metrics: 'basic',
        proxy: 'off',
        'auto-compaction-retention': 8,
        'snapshot-count': 100000,
        'quota-backend-bytes': 2147483648,
        'max-request-bytes': 1572864,
        ...portTls('', `${ssl}/member-node${host.number}`, '.pem', '-key.pem'),
        ...portTls('peer-', `${ssl}/member-node${host.number}`, '.pem', '-key.pem'),
        // Ansible writes Python's spelling.
        'peer-client-cert-auth': 'True',
      }
      return [
        file(`/etc/etcd${suffix}.env`, [...asVariables(settings), ...more], '640'),
        unit(
          `etcd${suffix}`,
          ['Description=etcd', 'After=network.target'],
          [
            'Type=notify',
            'NotifyAccess=all',
            'User=root',
            `EnvironmentFile=/etc/etcd${suffix}.env`,
            'ExecStart=/usr/local/bin/etcd',
            'Restart=always',
            'RestartSec=10s',
            'LimitNOFILE=40000',
          ],
        ),
      ]
    }
    return {
      prepare: ADD_USER,
      files: [
        ...binaries(context, '/usr/local/bin'),
        directory(ssl, '700', 'etcd:root'),
        ...pemFiles('ca', ca),
        ...pairs.flat(),
        ...clusterFiles('', context.ports, 'k8s_etcd', [
          'ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK=True',
          'ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL=5s',
          'ETCDCTL_ENDPOINTS=https://127.0.0.1:2379',
          `ETCDCTL_CACERT=${ssl}/ca.pem`,
          `ETCDCTL_CERT=${ssl}/admin-node${host.number}.pem`,
          `ETCDCTL_KEY=${ssl}/admin-node${host.number}-key.pem`,
        ]),
        ...clusterFiles('-events', EVENTS_PORTS, 'k8s_events_etcd'),
      ],
      state: [directory(dataDir), directory(`${dataDir}-events`)],
      ...runBySystemd('etcd', 'etcd-events'),
    }
  },
}

export const etcdadm: Form = {
  summary: 'etcdadm: /opt/bin without etcdutl, variables in /etc/etcd/etcd.env, members that joined in turn',
  placesOn: () => ({ service: 'etcd', dataDir: '/var/lib/etcd', ports: USUAL_PORTS }),
  async install(context) {
    const { host, hosts, ca, dataDir } = context
    const pki = '/etc/etcd/pki'
    const pair = async (stem: string, subject: string, names?: string[]): Promise<Entry[]> =>
      pairFiles(
        `${pki}/${stem}`,
        await ca.issue(
          `${stem}-${host.number}`,
          subject,
          names ? SERVER_AND_CLIENT : 'clientAuth',
          names,
          365,
        ),
      )
    const settings = {
      ...memberSettings(context, hostName),
      'data-dir': dataDir,
      ...newCluster('5d1c7e42'),
      ...portTls('', `${pki}/server`),
      ...portTls('peer-', `${pki}/peer`),
      'strict-reconfig-check': true,
    }
    const environment = (values: Settings): Entry => file('/etc/etcd/etcd.env', asVariables(values))
    const joinedSoFar = hosts.slice(0, hosts.indexOf(host) + 1)
    return {
      files: [
        ...binaries(context, '/opt/bin', ['etcd', 'etcdctl']),
        directory('/etc/etcd', '755'),
        directory(pki),
        ...pairFiles(`${pki}/ca`, ca),
        ...(await pair('server', `/CN=${host.name}`, memberNames(host, host.name))),
        ...(await pair('peer', `/CN=${host.name}`, [`DNS:${host.name}`, `IP:${host.address}`])),
        ...(await pair('etcdctl-etcd-client', `/O=system:masters/CN=${host.name}-etcdctl`)),
        ...(await pair(
          'apiserver-etcd-client',
          `/O=system:masters/CN=${host.name}-kube-apiserver-etcd-client`,
        )),
        environment(settings),
        file('/etc/etcd/etcdctl.env', [
          'export ETCDCTL_API=3',
          `export ETCDCTL_CACERT=${pki}/ca.crt`,
          `export ETCDCTL_CERT=${pki}/etcdctl-etcd-client.crt`,
          `export ETCDCTL_KEY=${pki}/etcdctl-etcd-client.key`,
        ]),
        file(
          '/opt/bin/etcdctl.sh',
          '#!/bin/sh\n. /etc/etcd/etcdctl.env\nexec /opt/bin/etcdctl "$@"\n',
          '755',
        ),
        unit(
          'etcd',
          ['Description=etcd', 'Conflicts=etcd-member.service etcd2.service'],
          [
            'Type=notify',
            'EnvironmentFile=/etc/etcd/etcd.env',
            'ExecStart=/opt/bin/etcd',
            'Restart=on-failure',
            'RestartSec=5s',
            'TimeoutStartSec=0',
            'LimitNOFILE=65536',
            'Nice=-10',
            'IOSchedulingClass=best-effort',
            'IOSchedulingPriority=2',
          ],
        ),
      ],
      // Real joins leave these settings. They are simulated, because etcd requires five seconds between
      // joins.
      afterFounding: [
        environment({
          ...settings,
          'initial-cluster': initialCluster(joinedSoFar, hostName, context.ports),
          'initial-cluster-state': joinedSoFar.length === 1 ? 'new' : 'existing',
        }),
      ],
      state: [directory(dataDir)],
      ...runBySystemd('etcd'),
    }
  },
}

export const configFile: Form = {
  summary: 'a config file: etcd-prod.service, ports 12379 and 12380, the log in a folder of its own',
  placesOn: () => ({
    service: 'etcd-prod',
    dataDir: '/srv/etcd/data',
    ports: { client: 12379, peer: 12380 },
  }),
  async install(context) {
    const { host, ca, dataDir } = context
    const name = `db-${host.number}`
    const pair = await ca.issue(name, `/CN=${name}`, SERVER_AND_CLIENT, memberNames(host, name))
    const config = {
      ...memberSettings(context, ({ number }) => `db-${number}`),
      'data-dir': dataDir,
      'wal-dir': '/srv/etcd/log',
      ...newCluster('db-prod'),
      'heartbeat-interval': 200,
      'election-timeout': 2000,
      'quota-backend-bytes': 4294967296,
      'client-transport-security': portTls('', '/etc/etcd/tls/node'),
      'peer-transport-security': portTls('', '/etc/etcd/tls/node'),
    }
    return {
      prepare: ADD_USER,
      files: [
        ...binaries(context, '/opt/etcd/bin'),
        directory('/etc/etcd/tls', '755', ETCD_USER),
        file('/etc/etcd/tls/ca.crt', ca.certificate, '644', ETCD_USER),
        ...pairFiles('/etc/etcd/tls/node', pair, '600', ETCD_USER),
        file('/etc/etcd/prod.yml', stringify(config, { lineWidth: 0 })),
        unit(
          'etcd-prod',
          ['Description=etcd for the databases', 'After=network-online.target'],
          [
            'Type=notify',
            'User=etcd',
            'ExecStart=/opt/etcd/bin/etcd --config-file /etc/etcd/prod.yml',
            'Restart=always',
            'LimitNOFILE=65536',
          ],
        ),
      ],
      state: [directory('/srv/etcd', '755', ETCD_USER), directory(dataDir, '700', ETCD_USER)],
      ...runBySystemd('etcd-prod'),
    }
  },
}

export const byHand: Form = {
  summary: 'by hand: etcd3.service of Type=simple, flags without "=", a server pair without clientAuth',
  placesOn: () => ({ service: 'etcd3', dataDir: '/data/etcd', ports: USUAL_PORTS }),
  async install(context) {
    const { host, ca, dataDir } = context
    const certs = '/etc/etcd/certs'
    const [serverName, peerName] = [`server${host.number}`, `peer${host.number}`]
    const server = await ca.issue(serverName, `/CN=${serverName}`, 'serverAuth', memberNames(host))
    const peer = await ca.issue(peerName, `/CN=${peerName}`, SERVER_AND_CLIENT, [`IP:${host.address}`])
    const settings: Settings = {
      ...memberSettings(context, ({ number }) => `node${number}`),
      'data-dir': dataDir,
      ...newCluster('my-etcd'),
      ...portTls('', `${certs}/server`),
      ...portTls('peer-', `${certs}/peer`),
    }
    const flags = Object.entries(settings).map(([name, value]) =>
      value === true ? `--${name}` : `--${name} ${value}`,
    )
    return {
      prepare: ADD_USER,
      files: [
        ...binaries(context, '/usr/local/bin'),
        directory(certs, '755', ETCD_USER),
        file(`${certs}/ca.crt`, ca.certificate, '644', ETCD_USER),
        ...pairFiles(`${certs}/server`, server, '600', ETCD_USER),
        ...pairFiles(`${certs}/peer`, peer, '600', ETCD_USER),
        unit(
          'etcd3',
          ['Description=etcd3', 'After=network-online.target'],
          [
            'User=etcd',
            `ExecStart=/usr/local/bin/etcd ${flags.join(' \\\n  ')}`,
            'Restart=on-failure',
            'LimitNOFILE=65536',
          ],
        ),
      ],
      state: [directory(dataDir, '700', ETCD_USER)],
      ...runBySystemd('etcd3'),
    }
  },
}
