/**
 * The layouts that packages, guides and database installers create. Each lacks something that the layouts of
 * Kubernetes installers have: a CA, a unit that starts etcd directly, IP addresses in URLs, or several
 * members.
 */
import { stringify } from 'yaml'
import type { LabHost } from '../lab.js'
import { SERVER_AND_CLIENT } from './authority.js'
import {
  asVariables,
  type Entry,
  ETCD_USER,
  file,
  directory,
  type Form,
  type Installation,
  type InstallContext,
  memberSettings,
  newCluster,
  pairFiles,
  portTls,
  binaries,
  runBySystemd,
  type Settings,
  unit,
  USUAL_PORTS,
} from './form.js'

const VARIABLES = '/etc/etcd/etcd.conf'

const pathsAndPortsOn = () => ({ service: 'etcd', dataDir: '/var/lib/etcd', ports: USUAL_PORTS })
const nodeName = ({ number }: LabHost): string => `node${number}`

/** Returns the settings with `http://` in place of `https://`. */
const withoutTls = (settings: Settings): Settings =>
  Object.fromEntries(
    Object.entries(settings).map(([name, value]) => [name, String(value).replaceAll('https://', 'http://')]),
  )

/** Returns a host on which etcd.service runs as the user etcd, with these further lines in `[Service]`. */
const etcdService = (
  { dataDir }: InstallContext,
  files: readonly Entry[],
  lines: readonly string[],
): Installation => ({
  prepare: 'useradd --system --user-group --shell /sbin/nologin etcd',
  files: [
    ...files,
    unit('etcd', ['Description=etcd'], ['Type=notify', 'User=etcd', ...lines, 'Restart=on-failure']),
  ],
  state: [directory(dataDir, '700', ETCD_USER)],
  ...runBySystemd('etcd'),
})

export const plainHttp: Form = {
  summary: "Patroni's guides: plain HTTP, a config file, no listener on loopback",
  placesOn: pathsAndPortsOn,
  tls: 'none',
  install(context) {
    const config = {
      ...withoutTls(memberSettings(context, nodeName)),
      'listen-client-urls': `http://${context.host.address}:${context.ports.client}`,
      'data-dir': context.dataDir,
      ...newCluster('postgres'),
    }
    const files = [...binaries(context, '/usr/bin'), file('/etc/etcd/etcd.yaml', stringify(config))]
    return Promise.resolve(
      etcdService(context, files, ['ExecStart=/usr/bin/etcd --config-file /etc/etcd/etcd.yaml']),
    )
  },
}

export const autobase: Form = {
  summary: 'autobase: bash -c sets GOMAXPROCS and starts etcd, one pair for all members, no etcdutl',
  placesOn: pathsAndPortsOn,
  async install(context) {
    const { hosts, ca, dataDir } = context
    const names = [...hosts.map(({ address }) => `IP:${address}`), 'IP:127.0.0.1', 'DNS:localhost']
    const pair = await ca.issue('etcd', '/O=Autobase/CN=etcd', SERVER_AND_CLIENT, names)
    const settings = {
      ...memberSettings(context, nodeName),
      'data-dir': dataDir,
      ...newCluster('postgres'),
      ...portTls('', '/etc/etcd/tls/server'),
      ...portTls('peer-', '/etc/etcd/tls/server'),
    }
    const files = [
      ...binaries(context, '/usr/local/bin', ['etcd', 'etcdctl']),
      directory('/etc/etcd', '750', ETCD_USER),
      file('/etc/etcd/tls/ca.crt', ca.certificate, '644', ETCD_USER),
      ...pairFiles('/etc/etcd/tls/server', pair, '400', ETCD_USER),
      file(VARIABLES, asVariables(settings, '"'), '644', ETCD_USER),
    ]
    return etcdService(context, files, [
      `WorkingDirectory=${dataDir}`,
      `EnvironmentFile=-${VARIABLES}`,
      'ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /usr/local/bin/etcd"',
    ])
  },
}

export const autoTls: Form = {
  summary: "etcd's clustering guide: --auto-tls and --peer-auto-tls, so there is no CA",
  placesOn: pathsAndPortsOn,
  tls: 'auto',
  install(context) {
    const settings = { ...memberSettings(context, nodeName), 'data-dir': context.dataDir }
    const flags = Object.entries(settings).map(([name, value]) => `--${name}=${value}`)
    const start = `ExecStart=/usr/local/bin/etcd --auto-tls --peer-auto-tls ${flags.join(' ')}`
    return Promise.resolve(etcdService(context, binaries(context, '/usr/local/bin'), [start]))
  },
}

export const rpm: Form = {
  summary: "RHEL's package: one member, plain HTTP, etcd's default peer URL, a start through bash -c",
  placesOn: () => ({ ...pathsAndPortsOn(), dataDir: '/var/lib/etcd/default.etcd' }),
  tls: 'none',
  isSingle: true,
  install(context) {
    const own = `http://${context.host.address}:${context.ports.client}`
    const settings = {
      name: 'default',
      'data-dir': context.dataDir,
      'listen-client-urls': `${own},http://localhost:${context.ports.client}`,
      'advertise-client-urls': own,
    }
    const files = [...binaries(context, '/usr/bin'), file(VARIABLES, asVariables(settings, '"'))]
    const installation = etcdService(context, files, [
      'WorkingDirectory=/var/lib/etcd/',
      `EnvironmentFile=-${VARIABLES}`,
      'ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd"',
    ])
    return Promise.resolve({
      ...installation,
      state: [directory('/var/lib/etcd', '755', ETCD_USER), ...installation.state],
    })
  },
}

export const hostNames: Form = {
  summary: "EDB's TPA: plain HTTP, members that advertise host names and listen on every interface",
  placesOn: pathsAndPortsOn,
  tls: 'none',
  advertisesNames: true,
  install(context) {
    const { host, hosts, ports, dataDir } = context
    const settings = {
      name: host.name,
      'data-dir': dataDir,
      'listen-client-urls': `http://0.0.0.0:${ports.client}`,
      'advertise-client-urls': `http://${host.name}:${ports.client}`,
      'listen-peer-urls': `http://0.0.0.0:${ports.peer}`,
      'initial-advertise-peer-urls': `http://${host.name}:${ports.peer}`,
      'initial-cluster': hosts.map(({ name }) => `${name}=http://${name}:${ports.peer}`).join(','),
      ...newCluster('postgres'),
    }
    const files = [...binaries(context, '/usr/bin'), file(VARIABLES, asVariables(settings))]
    return Promise.resolve(
      etcdService(context, files, [`EnvironmentFile=${VARIABLES}`, 'ExecStart=/usr/bin/etcd']),
    )
  },
}
