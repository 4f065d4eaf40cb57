/**
 * The faults that this shard injects, and what each check must report. script/generate writes the table into
 * docs/develop/health-faults.md and docs/health.md, so this file imports nothing from the lab.
 */
import type { Capability } from '../../../campaign/client-experience.js'

/** The kinds of the findings that a check must report, and of the rules that it must list as not checked. */
export interface Expected {
  readonly errors?: readonly string[]
  readonly warnings?: readonly string[]
  readonly unchecked?: readonly string[]
}

export interface Fault {
  readonly title: string
  /** Also applies to `status` and `diagnose`. */
  readonly root: Expected
  readonly withoutRoot: Expected
  readonly endpoints: Expected
  /** Kinds that are true side effects of the fault on any member, and that may or may not be reported. */
  readonly sideEffects?: readonly string[]
  /** What the independent clients must find lost. This shows that both the injection and the clients work. */
  readonly clientsLose?: readonly Capability[]
  /** `diagnose` refuses a cluster in this state, so it is not run. */
  readonly hasNoDiagnosis?: true
}

type Modes = Pick<Fault, 'root' | 'withoutRoot' | 'endpoints'>

const everywhere = (expected: Expected): Modes => ({
  root: expected,
  withoutRoot: expected,
  endpoints: expected,
})

const onlyRoot = (severity: 'errors' | 'warnings', kind: string): Modes => ({
  ...everywhere({ unchecked: [kind] }),
  root: { [severity]: [kind] },
})

/** Every check sees that the member is down, and only root sees why. */
const downBecause = (kind: string): Modes => ({
  ...everywhere({ errors: ['down'], unchecked: [kind] }),
  root: { errors: ['down', kind] },
})

const FAILING_REQUESTS = ['failed-proposals', 'failed-requests', 'slow-requests']

export const SERVICE_FAULTS = {
  stopped: { title: 'A member is stopped', ...downBecause('stopped'), clientsLose: ['connect'] },
  stoppedAndUnlisted: {
    title: 'A stopped member is left out of the inputs',
    root: { errors: ['members'] },
    withoutRoot: { unchecked: ['members'] },
    endpoints: { warnings: ['peer-link'] },
    clientsLose: ['connect'],
  },
  lostQuorum: {
    title: 'Two of three members are stopped',
    ...downBecause('stopped'),
    sideEffects: ['down', 'leader', ...FAILING_REQUESTS],
  },
  hostOff: { title: 'A host is powered off', ...everywhere({ errors: ['down'] }) },
  pastQuorumLoss: {
    title: 'Two of three members were stopped, and run again',
    ...onlyRoot('warnings', 'recent-outage'),
    sideEffects: FAILING_REQUESTS,
  },
  pastPowerLoss: { title: 'All hosts lost power, and have booted', ...onlyRoot('warnings', 'recent-outage') },
  frozen: { title: 'A process is frozen', ...downBecause('frozen') },
  crashes: { title: 'A member keeps crashing, but is up now', ...onlyRoot('warnings', 'restarts') },
  cannotStart: {
    title: 'A member exits at every start',
    ...downBecause('stopped'),
    sideEffects: ['restarts'],
  },
  outsideUnit: { title: 'etcd was started by hand, outside its unit', ...onlyRoot('warnings', 'stopped') },
  disabled: { title: 'A unit would not start at boot', ...onlyRoot('warnings', 'boot') },
  clockSkew: { title: 'A clock is wrong', ...onlyRoot('warnings', 'clock') },
  fewDescriptors: {
    title: 'File descriptors are running out',
    ...everywhere({ warnings: ['file-descriptors'] }),
  },
  noDescriptors: {
    title: 'Clients have used up the file descriptors',
    root: { errors: ['down', 'file-descriptors'] },
    withoutRoot: { errors: ['file-descriptors'], unchecked: ['client-port'] },
    endpoints: { errors: ['down'], unchecked: ['file-descriptors'] },
  },
} satisfies Record<string, Fault>

export const DISK_FAULTS = {
  slowDisk: {
    title: 'Disk syncs take 120 ms on one member',
    ...everywhere({ warnings: ['slow-disk'] }),
  },
  stalledDisks: {
    title: 'Disk syncs take 8 s on all members',
    ...everywhere({ errors: ['slow-disk'] }),
    sideEffects: [
      'down',
      'status',
      'unread',
      'latency',
      'leader',
      'term',
      'leader-changes',
      ...FAILING_REQUESTS,
    ],
  },
  hungDisk: {
    title: 'A disk hangs',
    ...everywhere({ errors: ['down', 'slow-disk'] }),
    sideEffects: FAILING_REQUESTS,
  },
  noSpace: { title: 'A disk is almost full', ...onlyRoot('warnings', 'disk-full'), sideEffects: ['boot'] },
  noInodes: {
    title: 'A disk has no free inodes',
    ...onlyRoot('warnings', 'disk-full'),
    sideEffects: ['boot'],
  },
  readOnly: {
    title: 'A disk is read-only',
    ...downBecause('disk-full'),
    root: { errors: ['down', 'stopped', 'disk-full'] },
    sideEffects: ['restarts', 'boot'],
  },
  unlistedDisk: { title: 'Nothing mounts a data disk at boot', ...onlyRoot('warnings', 'boot') },
  databaseDeleted: { title: 'The database file was deleted', ...onlyRoot('errors', 'data-missing') },
  walDeleted: { title: 'The WAL files were deleted', ...onlyRoot('errors', 'data-missing') },
} satisfies Record<string, Fault>

export const DATABASE_FAULTS = {
  diverged: {
    title: 'A member holds different data',
    ...everywhere({ errors: ['data'] }),
    withoutRoot: { unchecked: ['data'] },
    clientsLose: ['read'],
  },
  nearQuota: {
    title: 'The database is near its quota',
    ...everywhere({ warnings: ['database-full'] }),
    sideEffects: ['large-prefix'],
  },
  overQuota: {
    title: 'The database has exceeded its quota',
    ...everywhere({ errors: ['alarm'] }),
    sideEffects: ['large-prefix'],
  },
  orphanedAlarm: { title: 'A removed member has left an alarm', ...everywhere({ errors: ['alarm'] }) },
  fragmented: { title: 'The database is mostly free pages', ...everywhere({ warnings: ['free-pages'] }) },
  defragmenting: {
    title: 'A defragmentation blocks a member',
    ...everywhere({ errors: ['down'] }),
    sideEffects: FAILING_REQUESTS,
  },
  unstartedLearner: {
    title: 'A learner was added and never started',
    ...everywhere({ errors: ['members'] }),
    withoutRoot: { unchecked: ['members'] },
  },
} satisfies Record<string, Fault>

export const NETWORK_FAULTS = {
  clientPortClosed: {
    title: 'A firewall blocks a client port',
    ...onlyRoot('warnings', 'client-port'),
    endpoints: { errors: ['down'] },
  },
  allClientPortsClosed: {
    title: 'A firewall blocks every client port',
    ...everywhere({ unchecked: ['client-port'] }),
    endpoints: { errors: ['down'] },
    clientsLose: ['connect'],
  },
  newPeerConnectionsDropped: {
    title: 'A firewall drops only new connections to the peer ports',
    ...onlyRoot('warnings', 'peer-link'),
    clientsLose: ['rejoin'],
  },
  largePacketsDropped: {
    title: 'A wrong MTU blocks writes, but not reads',
    ...everywhere({ errors: ['latency'] }),
    withoutRoot: { unchecked: ['writes'] },
    // The blocked connections time out after a while, and a TLS handshake needs large packets too.
    sideEffects: ['peer-link', ...FAILING_REQUESTS],
    clientsLose: ['write'],
  },
  peerPortClosed: {
    title: 'A firewall blocks a peer port',
    ...everywhere({ warnings: ['peer-link'] }),
  },
  partitioned: {
    title: 'A member is cut off from its peers',
    ...everywhere({ errors: ['down'] }),
    sideEffects: ['leader', 'peer-link', ...FAILING_REQUESTS],
  },
  noRouteToLeader: {
    title: 'A member has no route to the leader',
    ...everywhere({ errors: ['down'] }),
    root: { errors: ['down'], warnings: ['peer-link'] },
    sideEffects: ['leader', 'peer-link', 'client-port', ...FAILING_REQUESTS],
  },
  slowLink: {
    title: 'The link to a member is congested',
    ...onlyRoot('warnings', 'slow-link'),
    sideEffects: ['slow-requests', 'recovered'],
  },
  leaderChanges: { title: 'The leader keeps changing', ...everywhere({ warnings: ['leader-changes'] }) },
  certificateDue: {
    title: 'A certificate expires soon',
    ...everywhere({ warnings: ['certificates'] }),
    withoutRoot: { unchecked: ['certificates'] },
  },
  certificatesExpired: {
    title: 'All certificates have expired',
    ...everywhere({ errors: ['tls', 'certificates'] }),
    withoutRoot: { unchecked: ['certificates'] },
  },
  oneWithoutClientAuth: {
    title: 'One certificate lacks `clientAuth`',
    ...everywhere({ unchecked: ['peer-link'] }),
    root: { warnings: ['certificates'] },
  },
  allWithoutClientAuth: {
    title: 'All certificates lack `clientAuth`',
    ...everywhere({ unchecked: ['peer-link'] }),
    root: { errors: ['certificates'] },
    // The error of etcdctl depends on when the member closes the connection.
    sideEffects: ['down', 'tls'],
  },
  restartedWithoutClientAuth: {
    title: 'All members have restarted with certificates that lack `clientAuth`',
    ...everywhere({ errors: ['down'] }),
    root: { errors: ['certificates'] },
    sideEffects: ['down', 'tls', 'stopped', 'leader', 'no-leader', 'peer-link'],
  },
} satisfies Record<string, Fault>

export const MISTAKES = {
  forcedStart: {
    title: '`force-new-cluster` is set for the next start',
    ...onlyRoot('warnings', 'settings'),
  },
  wrongOwner: { title: 'Another user owns the data', ...onlyRoot('warnings', 'boot') },
  wrongScheme: {
    title: 'A member advertises `http` for a TLS port',
    ...onlyRoot('warnings', 'settings'),
    endpoints: { warnings: ['no-tls'] },
  },
  removed: {
    title: 'A member was removed by hand after a crash',
    ...downBecause('stopped'),
    sideEffects: ['members', 'restarts'],
  },
  runningLearner: {
    title: 'A learner runs and was never promoted',
    ...everywhere({ errors: ['members', 'down'] }),
    withoutRoot: { errors: ['members'] },
    sideEffects: ['down', 'failed-requests'],
  },
  stillDrained: { title: '`after-member` has not succeeded', ...onlyRoot('warnings', 'settings') },
  lockedDatabase: {
    title: 'Another process has locked the database',
    ...downBecause('stopped'),
    // The member completes no TLS handshake, so its certificate cannot be read.
    endpoints: { errors: ['down'], unchecked: ['stopped', 'certificates'] },
  },
  wrongCertificate: {
    title: "A member has another member's certificate",
    root: { errors: ['tls', 'certificates'] },
    withoutRoot: { unchecked: ['certificates'] },
    endpoints: { errors: ['tls'] },
    sideEffects: ['peer-link'],
  },
  unreadableKey: {
    title: "Only root can read a member's key",
    root: { errors: ['tls'], warnings: ['boot'] },
    withoutRoot: { unchecked: ['boot'] },
    endpoints: { errors: ['tls'] },
    sideEffects: ['peer-link'],
  },
  shadowedFlag: { title: 'A variable repeats a flag', ...onlyRoot('warnings', 'boot') },
  loopbackUrl: {
    title: 'A member advertises only a loopback URL',
    ...everywhere({ warnings: ['settings'] }),
    withoutRoot: { unchecked: ['settings'] },
  },
  smallQuota: {
    title: 'One member has a smaller quota, and exceeds it',
    ...everywhere({ errors: ['alarm'] }),
    sideEffects: ['free-pages', 'large-prefix'],
  },
  strayCluster: {
    title: 'A wiped member has started a cluster of its own',
    ...everywhere({ errors: ['cluster'] }),
    withoutRoot: { errors: ['leader'] },
    sideEffects: ['members', 'peer-link'],
  },
  clustersWithEqualIds: {
    title: 'Each host runs a cluster of its own, all with the same IDs',
    ...everywhere({ errors: ['cluster', 'data'] }),
    withoutRoot: { errors: ['leader', 'members'] },
    sideEffects: ['members', 'peer-link'],
    clientsLose: ['read'],
  },
} satisfies Record<string, Fault>

/** `diagnose` also reports that the unit has no sandbox, as `settings`. */
export const ADOPTED_FAULTS = {
  allFailToStart: {
    title: 'No member of an adopted cluster can start',
    ...downBecause('stopped'),
    sideEffects: ['restarts', 'boot'],
    clientsLose: ['connect'],
    hasNoDiagnosis: true,
  },
  unresolvedPeers: {
    title: 'The names in the peer URLs no longer resolve',
    ...onlyRoot('warnings', 'peer-link'),
    sideEffects: ['settings'],
    clientsLose: ['rejoin'],
  },
  peerCertificatesExpired: {
    title: 'Only the peer certificates have expired',
    ...everywhere({ unchecked: ['peer-link'] }),
    root: { warnings: ['certificates'] },
    sideEffects: ['settings'],
    clientsLose: ['rejoin'],
  },
  peersWithoutClientAuth: {
    title: 'Only the peer certificates lack `clientAuth`',
    ...everywhere({ unchecked: ['peer-link'] }),
    root: { warnings: ['certificates'] },
    sideEffects: ['settings'],
    clientsLose: ['rejoin'],
  },
} satisfies Record<string, Fault>

export const ALL_FAULTS: readonly Fault[] = [
  SERVICE_FAULTS,
  DISK_FAULTS,
  DATABASE_FAULTS,
  NETWORK_FAULTS,
  MISTAKES,
  ADOPTED_FAULTS,
].flatMap((group) => Object.values<Fault>(group))

/** The rows of the table in docs/health.md. Each fault that some check does not see must be in one. */
export const PROBLEMS: Readonly<Record<string, readonly Fault[]>> = {
  '[Different data](health-rules.md#how-much-data-is-compared)': [DATABASE_FAULTS.diverged],
  'Writes fail, but reads succeed': [NETWORK_FAULTS.largePacketsDropped],
  'A member that was added and never started': [DATABASE_FAULTS.unstartedLearner],
  'A stopped member that the inputs omit': [SERVICE_FAULTS.stoppedAndUnlisted],
  'A wrong or expired certificate at the client port': [
    NETWORK_FAULTS.certificatesExpired,
    MISTAKES.wrongCertificate,
    MISTAKES.unreadableKey,
  ],
  'A certificate at the client port that expires soon': [NETWORK_FAULTS.certificateDue],
  'Expired peer certificates': [ADOPTED_FAULTS.peerCertificatesExpired],
  'A certificate that peers reject, while their connections stay open': [
    NETWORK_FAULTS.oneWithoutClientAuth,
    ADOPTED_FAULTS.peersWithoutClientAuth,
  ],
  'Peers and the etcdctl on the hosts reject all certificates': [NETWORK_FAULTS.allWithoutClientAuth],
  'Peers that stay connected, but could not connect again': [
    NETWORK_FAULTS.newPeerConnectionsDropped,
    ADOPTED_FAULTS.unresolvedPeers,
  ],
  'One blocked client port': [NETWORK_FAULTS.clientPortClosed],
  'All client ports blocked': [NETWORK_FAULTS.allClientPortsClosed],
  'A wrong advertised client URL': [MISTAKES.wrongScheme, MISTAKES.loopbackUrl],
  'Deleted data files': [DISK_FAULTS.databaseDeleted, DISK_FAULTS.walDeleted],
  'Almost full disks': [DISK_FAULTS.noSpace, DISK_FAULTS.noInodes],
  'An etcd that runs outside its unit': [SERVICE_FAULTS.outsideUnit],
  'Recent crashes': [SERVICE_FAULTS.crashes],
  'An outage in the [last hour](#what-a-check-remembers)': [
    SERVICE_FAULTS.pastQuorumLoss,
    SERVICE_FAULTS.pastPowerLoss,
  ],
  'A unit that would not start at boot, or risky settings': [
    SERVICE_FAULTS.disabled,
    DISK_FAULTS.unlistedDisk,
    MISTAKES.wrongOwner,
    MISTAKES.shadowedFlag,
    MISTAKES.forcedStart,
    MISTAKES.stillDrained,
  ],
  'Wrong clocks, or slow links between members': [SERVICE_FAULTS.clockSkew, NETWORK_FAULTS.slowLink],
}
