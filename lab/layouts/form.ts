/** The types that describe a cluster layout (a "form"), and the helpers that several layouts share. */
import { dirname } from 'node:path'
import type { LabHost } from '../lab.js'
import type { Authority, Pair } from './authority.js'

/** A file, or a directory if it has neither `text` nor `copyOf`. */
export interface Entry {
  readonly path: string
  readonly mode: string
  /** In chown's format. Defaults to root. */
  readonly owner?: string
  readonly text?: string
  /** The path of a file on this machine to copy. */
  readonly copyOf?: string
}

export interface Ports {
  readonly client: number
  readonly peer: number
}

/** The service, data directory and ports of one member. */
export interface MemberPathsAndPorts {
  /** The unit without `.service`; absent for containers. */
  readonly service?: string
  /** An absolute path, as the host sees it. */
  readonly dataDir: string
  readonly ports: Ports
}

/** Everything that a layout needs to describe one host. */
export interface InstallContext extends MemberPathsAndPorts {
  readonly host: LabHost
  readonly hosts: readonly LabHost[]
  readonly version: string
  readonly ca: Authority
  /** The directory on this machine with the binaries, or with the packages for a `packaged` layout. */
  readonly stock: string
}

/** The installation on one host. `prepare`, `start` and `stop` are shell scripts. */
export interface Installation {
  /** Runs after files are copied from the machine, and before the others are written. */
  readonly prepare?: string
  /** The fingerprint covers all of these, including the content of directories. */
  readonly files: readonly Entry[]
  /** Further paths for the fingerprint. */
  readonly alsoOwns?: readonly string[]
  /** Entries that change by themselves, which the fingerprint leaves out. */
  readonly state: readonly Entry[]
  /** Files that are replaced once the cluster is bootstrapped; it is then restarted. */
  readonly afterFounding?: readonly Entry[]
  readonly enable?: readonly string[]
  /** Must not wait for a quorum. */
  readonly start: string
  readonly stop: string
}

export interface Form {
  readonly summary: string
  /** Returns the service, data directory and ports of the member on the host with this number. */
  placesOn(host: number): MemberPathsAndPorts
  /** The ports of a second cluster on the same hosts. */
  readonly eventsPorts?: Ports
  readonly packaged?: true
  /** Plain HTTP, or certificates that each member makes itself. Absent if they come from the lab's CA. */
  readonly tls?: 'none' | 'auto'
  /** It has one member, on the first host. */
  readonly isSingle?: true
  /** The members advertise the names of their hosts, and not their addresses. */
  readonly advertisesNames?: true
  install(context: InstallContext): Promise<Installation>
}

/** Settings of etcd, by the names of their flags. */
export type Settings = Readonly<Record<string, string | number | boolean>>

export const USUAL_PORTS: Ports = { client: 2379, peer: 2380 }

/** The owner of files that belong to the service's user. */
export const ETCD_USER = 'etcd:etcd'

export const quote = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`

export const file = (
  path: string,
  text: string | readonly string[],
  mode = '644',
  owner = 'root:root',
): Entry => ({
  path,
  mode,
  owner,
  text: typeof text === 'string' ? text : `${text.join('\n')}\n`,
})

export const directory = (path: string, mode = '700', owner = 'root:root'): Entry => ({ path, mode, owner })

/** etcd 3.4 has no etcdutl. */
export const binaries = (
  { stock, version }: InstallContext,
  dir: string,
  names = version.startsWith('3.4.') ? ['etcd', 'etcdctl'] : ['etcd', 'etcdctl', 'etcdutl'],
): Entry[] => names.map((name) => ({ path: `${dir}/${name}`, mode: '755', copyOf: `${stock}/${name}` }))

/** Returns STEM.crt and STEM.key. */
export const pairFiles = (stem: string, pair: Pair, keyMode = '600', owner = 'root:root'): Entry[] => [
  file(`${stem}.crt`, pair.certificate, '644', owner),
  file(`${stem}.key`, pair.key, keyMode, owner),
]

/** Returns the subject alternative names of a member that is reached at its address and on loopback. */
export const memberNames = ({ address }: LabHost, ...dns: string[]): string[] => [
  ...dns.map((name) => `DNS:${name}`),
  `IP:${address}`,
  'IP:127.0.0.1',
]

export const url = ({ address }: LabHost, port: number): string => `https://${address}:${port}`

type Naming = (host: LabHost) => string

export const initialCluster = (hosts: readonly LabHost[], name: Naming, ports: Ports): string =>
  hosts.map((host) => `${name(host)}=${url(host, ports.peer)}`).join(',')

/** Returns a member's name, its URLs and its peers. */
export const memberSettings = ({ host, hosts, ports }: InstallContext, name: Naming): Settings => ({
  name: name(host),
  'listen-client-urls': `${url(host, ports.client)},https://127.0.0.1:${ports.client}`,
  'advertise-client-urls': url(host, ports.client),
  'listen-peer-urls': url(host, ports.peer),
  'initial-advertise-peer-urls': url(host, ports.peer),
  'initial-cluster': initialCluster(hosts, name, ports),
})

export const newCluster = (token: string): Settings => ({
  'initial-cluster-state': 'new',
  'initial-cluster-token': token,
})

/** Returns the TLS settings of one port, for a pair that has the CA's certificate beside it. */
export const portTls = (prefix: '' | 'peer-', stem: string, cert = '.crt', key = '.key'): Settings => ({
  [`${prefix}cert-file`]: `${stem}${cert}`,
  [`${prefix}key-file`]: `${stem}${key}`,
  [`${prefix}trusted-ca-file`]: `${dirname(stem)}/ca${cert}`,
  [`${prefix}client-cert-auth`]: true,
})

export const asVariables = (settings: Settings, quotes = ''): string[] =>
  Object.entries(settings).map(
    ([name, value]) => `ETCD_${name.toUpperCase().replaceAll('-', '_')}=${quotes}${value}${quotes}`,
  )

/** Returns a unit with these lines in its sections `[Unit]` and `[Service]`. */
export const unit = (name: string, head: readonly string[], service: readonly string[]): Entry =>
  file(
    `/etc/systemd/system/${name}.service`,
    `[Unit]\n${head.join('\n')}\n\n[Service]\n${service.join('\n')}\n\n[Install]\nWantedBy=multi-user.target\n`,
  )

export const runBySystemd = (...services: string[]): Pick<Installation, 'enable' | 'start' | 'stop'> => ({
  enable: services,
  start: `systemctl start --no-block ${services.join(' ')}`,
  stop: `systemctl stop ${services.join(' ')}`,
})
