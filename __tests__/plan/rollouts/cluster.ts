/** A model of a cluster on systemd hosts, and of what can happen to it. It imports nothing from src/. */

/** A journal entry: the start, stop or crash of etcd's service, or a line that a run has written. */
export type JournalEntry = 'start' | 'stop' | 'crash' | 'restart-scheduled' | AuditEntry

export interface AuditEntry {
  readonly audit: string
  /** Orders the entries of different hosts. If it is absent, the entry has the time of the one before. */
  readonly time?: number
}

export interface Host {
  /** From 1. */
  readonly number: number
  /** `no-data` has a unit and binaries, but its member's data is lost or was set aside. */
  readonly status: 'blank' | 'running' | 'stopped' | 'no-data'
  /** The release that the service runs, or else starts; empty on a blank host. */
  readonly version: string
  readonly unit: string
  /** Set if another tool has written `unit`. `version` is the release of that tool's binary. */
  readonly adopted?: { readonly version: string; readonly dropIn: string } | undefined
  /** The files as another tool has changed them while etcd runs. The fields above describe the process. */
  readonly changedFiles?: Files | undefined
  /** The release that a run has last installed. An adopted member starts it only with its drop-in. */
  readonly installed?: string | undefined
  /** Its log lacks entries that it has acknowledged, so etcd exits once the leader contacts it. */
  readonly hasOutdatedData?: boolean
  /** A stopped member has exited at every start, until systemd gave up. */
  readonly hasFailed?: boolean
  /** systemd's counter of automatic restarts. */
  readonly restarts: number
  readonly journal: readonly JournalEntry[]
  /** What a reinstalled host was before. Only the checker knows that. */
  readonly lost?: Host
}

export type Files = Pick<Host, 'version' | 'unit' | 'adopted'>

export interface Cluster {
  readonly hosts: readonly Host[]
  /** The numbers of the hosts in etcd's member list, in ascending order. */
  readonly members: readonly number[]
  /** etcd's cluster version, X.Y. A member of an older minor version cannot start. */
  readonly minor: string
}

export const blankHost = (number: number): Host => ({
  number,
  status: 'blank',
  version: '',
  unit: '',
  restarts: 0,
  journal: [],
})

export const minorOf = (version: string): string => version.split('.').slice(0, 2).join('.')

export const compareVersions = (a: string, b: string): number => {
  const rank = (version: string): number => {
    const [, minor = 0, patch = 0] = version.split('.').map(Number)
    return minor * 1000 + patch
  }
  return rank(a) - rank(b)
}

export const hostAt = ({ hosts }: Cluster, number: number): Host => hosts[number - 1]!

export const memberHosts = (cluster: Cluster): readonly Host[] =>
  cluster.members.map((number) => hostAt(cluster, number))

export const isRunning = ({ status }: Host): boolean => status === 'running'

export const hasData = ({ status }: Host): boolean => status === 'running' || status === 'stopped'

export const hasQuorum = (cluster: Cluster): boolean =>
  memberHosts(cluster).filter(isRunning).length > cluster.members.length / 2

/** Checks whether the service's command line has a flag. A drop-in replaces that line or adds to it. */
export const hasFlag = ({ unit, adopted }: Host, flag: string): boolean =>
  `${unit}${adopted?.dropIn ?? ''}`.includes(flag)

export const withHost = (cluster: Cluster, host: Host): Cluster => ({
  ...cluster,
  hosts: cluster.hosts.with(host.number - 1, host),
})

/**
 * The leader raises the cluster version once every listed member answers with a newer minor version
 * (server/etcdserver/version/monitor.go). That takes up to five seconds, but the model does not rely on them.
 */
export const withClusterVersionUpdated = (cluster: Cluster): Cluster => {
  const hosts = memberHosts(cluster)
  if (hosts.length === 0 || !hosts.every(isRunning)) return cluster
  const [oldest = ''] = hosts.map(({ version }) => minorOf(version)).sort(compareVersions)
  return compareVersions(oldest, cluster.minor) > 0 ? { ...cluster, minor: oldest } : cluster
}

export const logged = (host: Host, ...entries: readonly JournalEntry[]): Host => ({
  ...host,
  journal: [...host.journal, ...entries],
})

export const auditEntries = ({ journal }: Host): readonly AuditEntry[] =>
  journal.filter((entry) => typeof entry === 'object')

/** Returns the host as its next start finds it. */
export const onDisk = ({ changedFiles, ...host }: Host): Host => ({ ...host, ...changedFiles })

export const canStart = ({ minor }: Cluster, host: Host): boolean =>
  compareVersions(host.version, minor) >= 0 && !host.hasOutdatedData

export const withFailedStarts = (cluster: Cluster): Cluster => ({
  ...cluster,
  hosts: cluster.hosts.map((host) =>
    isRunning(host) && !canStart(cluster, host) ? { ...host, status: 'stopped', hasFailed: true } : host,
  ),
})

export const stopped = (host: Host): Host =>
  isRunning(host) ? { ...logged(onDisk(host), 'stop'), status: 'stopped' } : host

/** Any start other than systemd's automatic restart resets its counter. */
export const restarted = (host: Host): Host => ({
  ...logged(stopped(host), 'start'),
  status: 'running',
  restarts: 0,
  hasFailed: false,
})

const crashed = (host: Host): Host => ({
  ...logged(onDisk(host), 'crash', 'restart-scheduled', 'start'),
  restarts: host.restarts + 1,
})

/** What can happen to one host between runs. `name` is the name of its member. */
export const EVENTS = {
  /** etcd is killed, and systemd starts it again. */
  crash: crashed,
  /** etcd is killed, and somebody stops the service before systemd starts it again. */
  'crash and stop': (host) => ({ ...logged(onDisk(host), 'crash'), status: 'stopped' }),
  stop: stopped,
  'lose disk': (host) => ({ ...stopped(host), status: 'no-data', hasOutdatedData: false }),
  /** The host is reinstalled, so its journal is gone too. */
  'lose host': (host) => ({ ...blankHost(host.number), lost: host }),
  reboot: restarted,
  /** A second cluster on the host has a member of the same default name, and its `restart` writes this. */
  'restart second cluster': (host, name) => logged(host, { audit: secondClusterEntry(name) }),
} satisfies Record<string, (host: Host, name: string) => Host>

export type EventName = keyof typeof EVENTS

export const secondClusterEntry = (name: string): string =>
  `${name}: restarted, and healthy again service=etcd-events`
