/**
 * The desired state of a cluster: a request, resolved against the hosts. "The action", "we" and "our" mean
 * etcd-deploy. A member that another tool installed is in one of two states:
 * - Adopted: it keeps that tool's unit, binary and TLS files, and we change it through a systemd drop-in.
 * - Migrated: it has our unit, and "inherits" the flags and data directories of its former unit.
 */
import { count } from '../text.js'
import type { DeclaredUser } from './auth/users.js'
import type { DestroyRequest, RestoreRequest } from './data/snapshots.js'
import { type Member, type SshTarget, portOf } from './member.js'
import type { OperationAndMode } from './operations.js'
import type { RebootRequest } from './roll/restarts.js'

export type CertificateMode = 'per-member' | 'shared'
export type CertificateKey = 'rsa-2048' | 'rsa-3072' | 'rsa-4096' | 'ecdsa-p256' | 'ecdsa-p384'

/** A client that gets its own key and certificate. */
export interface RequestedClient {
  /** The CN of its certificate, unless it logs in with a password. */
  readonly name: string
  /** Its certificate has no CN, which the JSON gateway would reject once authentication is on. */
  readonly usesPassword?: true
  /** On the runner. */
  readonly folder: string
}

export interface DesiredCertificates {
  /** PEM of one or more CA certificates, as it goes to the hosts. Public. Empty: none given. */
  readonly caPem: string
  /** How far a change of the CA goes; absent: `pause`. */
  // `pause` stops a CA rotation once members trust both CAs. `finish` goes on to drop the old CA.
  readonly rotation?: 'pause' | 'finish'
  /** Absent: none. */
  readonly clients?: readonly RequestedClient[]
  /** The CA in `caPem` that signs members' certificates; absent without `ca-key`. */
  readonly issuerPem?: string
  readonly mode: CertificateMode
  /** Relative distinguished names in order, e.g. [["C","CN"],["CN","etcd"]]. */
  readonly subject: readonly (readonly [string, string])[]
  /** Extra DNS names and IP addresses. */
  readonly sans: readonly string[]
  readonly key: CertificateKey
  readonly days: number
  readonly renewBeforeMs: number
}

export type ClusterState = 'auto' | 'new' | 'existing'

/** `--flag=value` of etcd, name without the dashes. */
export interface EtcdFlag {
  readonly name: string
  readonly value: string
}

/** The settings that a member keeps from another tool's unit when it gets etcd-deploy's unit. */
export interface InheritedSettings {
  // The former unit's flags. A member that has them gets none of etcd-deploy's default tuning flags.
  /** They replace our tuning values as a whole, and `etcd-args` overrides each. */
  readonly flags: readonly EtcdFlag[]
  /** The flags for listening and advertising, with placeholders for its own address and port. */
  readonly urls: readonly EtcdFlag[]
  /** Lines of the section `[Service]`. */
  readonly lines: readonly string[]
}

/** Returns the value that takes effect if a flag is given several times. */
export const lastFlag = (flags: readonly EtcdFlag[], name: string): string | undefined =>
  flags.findLast((flag) => flag.name === name)?.value

/** Returns each member's value of a flag: from `etcd-args`, or else inherited from another tool's unit. */
export const requestedFlagValues = (
  { args, inherited }: Pick<Desired['etcd'], 'args' | 'inherited'>,
  flag: string,
): readonly string[] =>
  (inherited ?? [{ flags: [] }]).flatMap(({ flags }) => lastFlag([...flags, ...args], flag) ?? [])

/** The places and names on a host. Paths are absolute, without trailing slash. */
export interface Layout {
  readonly binDir: string
  readonly caDir: string
  readonly dataDir: string
  /** The log itself is in `wal` below it. Empty: inside the data directory, etcd's default. */
  // In this type, "the log" is etcd's write-ahead log (WAL).
  readonly walDir: string
  /** systemd unit name without `.service`. */
  readonly serviceName: string
  readonly serviceUser: string
  /** Another tool chose the directories of data and log, so their parents may belong to the service user. */
  readonly inheritsDirectories?: true
  /** `walDir` is the log's own folder, as another tool had it. */
  readonly isLogInWalDir?: true
  /**
   * The places that another tool chose, which replace our rules. `binDir` is then a folder of ours that holds
   * the releases which we installed, and `walDir` is the log's own folder.
   */
  readonly adopted?: AdoptedPaths
}

/** The values that the inputs set. The others are left out, and may be found on the hosts. */
export interface GivenPaths extends Partial<Layout> {
  readonly clientPort?: number
  readonly peerPort?: number
}

/**
 * The purpose of a TLS file: the trusted CA, the pair for clients, or the pair for peers
 * (`--trusted-ca-file`, `--cert-file`, `--peer-cert-file` and their keys). One file may have several roles.
 */
export type FileRole = 'ca' | 'serverCertificate' | 'serverKey' | 'peerCertificate' | 'peerKey'

/** A TLS file of another tool. Its path is empty if it is not set, and its mode if it is missing. */
export interface AdoptedFile {
  readonly path: string
  /** Octal without leading zero: "640". */
  readonly mode: string
  readonly owner: string
  readonly group: string
}

/** The places of a member that another tool has set up, and that keeps that tool's unit. */
export interface AdoptedPaths {
  /** The etcd that its next start runs: the other tool's, or the one in `binDir`. */
  readonly program: string
  readonly files: Readonly<Record<FileRole | 'peerCa', AdoptedFile>>
  /** The pair that etcd accepts from a client; absent if it serves clients without TLS. */
  readonly clientPair?: 'server' | 'peer'
  readonly serviceGroup: string
  /** 0 or absent for etcd's default. */
  readonly quotaBytes?: number
  /** The URL on loopback at which it serves metrics, if there is one. */
  readonly metricsUrl?: string
}

export interface DesiredSsh {
  /** known_hosts lines. */
  readonly knownHosts: string
  readonly hostKeyChecking: 'strict' | 'accept-new'
  /** Bastions in the order they are passed. */
  readonly jumps: readonly SshTarget[]
}

/** The SHA-256 that an archive must have. */
export interface ArchiveDigest {
  /** The release, X.Y.Z; empty: whichever is installed. */
  readonly version: string
  /** As release names have it: amd64, arm64, ...; empty: any. */
  readonly arch: string
  /** Lower-case hex. */
  readonly sha256: string
}

export interface DesiredRelease {
  // A `Target` (target.ts) is the desired state of one step of a run, with omitted inputs filled in.
  /** X.Y.Z without `v`; empty if `version` is not set. A `Target` has the release that was chosen. */
  readonly version: string
  /** Without trailing slash. */
  readonly downloadBaseUrl: string
  /** Path on the runner, may hold `{version}` and `{arch}`; empty: download. */
  readonly archive: string
  /** The expected digests. If none fits, the pinned digest or SHA256SUMS is used. */
  readonly archiveSha256: readonly ArchiveDigest[]
}

export interface DesiredEtcd {
  readonly clientPort: number
  readonly peerPort: number
  /** Empty if `cluster-token` is not set. A `Target` has the token that was found or generated. */
  readonly clusterToken: string
  /** Absent unless the members came from another tool. */
  readonly inherited?: readonly (InheritedSettings & { readonly member: string })[]
  /** The port of loopback at which this action reads metrics; absent: 2381. */
  readonly metricsPort?: number
  /** The peer port admits only the members' common name, unless `etcd-args` says whom it admits. */
  readonly membersOnly?: true
  readonly clusterState: ClusterState
  readonly localHttpListener: boolean
  /** Further URLs for metrics besides loopback. `{address}` stands for each member's own. */
  readonly metricsUrls?: readonly string[]
  /** etcd keeps the proxy variables that systemd or a drop-in gives it. */
  readonly keepProxy: boolean
  readonly hardening: boolean
  /** The user's own flags; they override kubeasz's tuning values. */
  // The input `etcd-args`. etcd-deploy's default flags come from the installer kubeasz.
  readonly args: readonly EtcdFlag[]
  /** `etcd-args` is `none`. Otherwise, an empty `args` means that the cluster keeps its flags. */
  readonly clearsArgs?: true
  /** `etcd-args` is omitted, and `args` was read from the members' units. */
  readonly areArgsRetained?: true
  /** `Name=value` lines for [Service], sorted by name. Empty for `none`, and absent if omitted. */
  // A value of Environment= may be secret, so print a line only with `redactSetting`.
  readonly systemdSettings?: readonly string[]
  /** `systemd-settings` is omitted, and `systemdSettings` was read from the members' units. */
  readonly areSystemdSettingsRetained?: true
}

/** Checks whether the user has set `etcd-args`, to flags or to `none`. */
export const setsEtcdArgs = ({ args, clearsArgs, areArgsRetained }: DesiredEtcd): boolean =>
  clearsArgs === true || (args.length > 0 && !areArgsRetained)

/** Checks whether the user has set `systemd-settings`, to settings or to `none`. */
export const setsSystemdSettings = ({ systemdSettings, areSystemdSettingsRetained }: DesiredEtcd): boolean =>
  systemdSettings !== undefined && !areSystemdSettingsRetained

export interface HealthPolicy {
  /** Milliseconds; undefined: no limit. */
  readonly maxLatencyMs: number | undefined
  readonly timeoutMs: number
  /** `health-timeout` is not set, so a member that is still starting gets more time. */
  readonly isTimeoutOmitted?: true
  /** Leased keys written through each endpoint; 0: none. */
  readonly commitProbe: number
  /** Absent: only errors fail `health` and `status`. */
  readonly failsOnWarning?: true
  /** The kinds of warning that fail them even without `failsOnWarning`. */
  readonly failsOnKinds?: readonly string[]
  /** Lower-case hex without leading zeros; empty: any. */
  readonly expectClusterId: string
}

/** How members of a running cluster are changed, one at a time. */
export interface RolloutSettings {
  /** A restart may stop writes: with one or two voters there is no other way. */
  readonly allowDowntime: boolean
  /** How long each member must stay healthy before the next one is touched, milliseconds; 0: not at all. */
  readonly soakMs: number
  /** The roll stops when its own writer saw a longer gap, milliseconds; undefined: no limit. */
  readonly maxWriteGapMs: number | undefined
  /** Writes a leased key all through the roll and measures the gaps. */
  readonly canary: boolean
  /** Commands that the runner's shell runs around each member's step; empty: none. */
  readonly beforeMember: string
  readonly afterMember: string
}

/** `snapshot-keep` has no default as an input, because the hosts may have recorded an earlier value. */
export const DEFAULT_KEEP = 5

export interface SnapshotPolicy {
  /** `auto`: before a roll that changes the version. `always`: before every roll. */
  readonly when: 'auto' | 'always' | 'never'
  /** On the host; absolute, without trailing slash. */
  readonly dir: string
  /** How many are kept there. */
  readonly keep: number
  /** `snapshot-keep` is not set, so `keep` only counts if the hosts have recorded no number. */
  readonly isKeepOmitted?: true
  /** Folder on the runner that a copy goes to; empty: none. */
  readonly download: string
  /** age recipients that the copy is encrypted to; none: it is as it is on the host. */
  readonly encryptTo: readonly string[]
  /** The check of a snapshot: its digest, or also the contents of a member restored from it. */
  readonly verify: 'digest' | 'restore'
}

/** The unused space from which a database is defragmented. Both limits must be reached. */
export interface DefragThreshold {
  /** The share of the file, 0 to 1. */
  readonly unusedShare: number
  readonly unusedBytes: number
}

export interface DefragPolicy {
  readonly threshold: DefragThreshold
  /** A full database may be compacted, which ends its history, and the alarm NOSPACE disarmed. */
  readonly recoverSpace: boolean
}

/** The request to rebuild a cluster from one member, after its quorum is permanently lost. */
export interface ForceNewCluster {
  /** The member's name in `hosts`. */
  readonly member: string
  /** The cluster that is meant; lower-case hex without leading zeros. */
  readonly clusterId: string
  /** Names of members whose hosts are permanently lost. */
  readonly gone: readonly string[]
}

/** The inputs for which an existing cluster retains its current value if they are omitted. */
export const RETAINED_INPUTS = [
  'bin-dir',
  'ca-dir',
  'data-dir',
  'wal-dir',
  'service-name',
  'service-user',
  'client-port',
  'peer-port',
  'hardening',
  'local-http-listener',
  'metrics-urls',
  'certificate-mode',
  'certificate-subject',
  'certificate-sans',
  'certificate-key',
] as const

export type RetainedInput = (typeof RETAINED_INPUTS)[number]

/** Checks whether the user has set an input. Otherwise its value is a default, or was read from the hosts. */
export const isInputSet = (
  { unsetInputs = [] }: Pick<Desired, 'unsetInputs'>,
  input: RetainedInput,
): boolean => !unsetInputs.includes(input)

/** The desired state that the inputs describe. It is immutable and has no secrets, so it may be printed. */
export interface Desired extends OperationAndMode {
  /** The members that the cluster must have. */
  readonly members: readonly Member[]
  /** The members marked to leave. Their hosts are logged in to. */
  readonly leaving?: readonly Member[]
  /** Members that are not in `hosts` are removed; absent: they are reported, and stay. */
  readonly prune?: true
  /** The empty items of `hosts`, as a clause: "item 2 of 3 is empty". Absent if there are none. */
  readonly emptyHosts?: string
  /** The slowest log write (p99, milliseconds) that the disk of a new member may have; absent: any. */
  readonly maxFsyncMs?: number
  /** Absent: no cluster is forced. */
  readonly forceNewCluster?: ForceNewCluster
  /** Only a restore has it. */
  readonly restore?: RestoreRequest
  /** Only `reboot` has it. */
  readonly reboot?: RebootRequest
  /** Only `destroy` has it. */
  readonly destroy?: DestroyRequest
  /** Keys of the v2 API may become unreachable; absent: a run that would do that is refused. */
  readonly allowV2Loss?: true
  /** A deploy may take the cluster back by one minor version; absent: a run that would is refused. */
  readonly allowDowngrade?: true
  /** The total number of members that a deploy brings to the requested version and settings; absent: all. */
  readonly stopAfter?: number | 'all-but-one'
  /** `restart` leaves out the members that have no crash to accept. */
  readonly restartsOnlyCrashed?: true
  /** A deploy may put the old cluster back after a restore that was interrupted before its commit. */
  readonly cancelRestore?: true
  /** A backup deletes data that was set aside longer ago, milliseconds; absent: it deletes none. */
  readonly removeOldDataMs?: number
  /** `health` fails if the newest snapshot is older, milliseconds; absent: snapshots are not checked. */
  readonly maxSnapshotAgeMs?: number
  /** The user that the action logs in to etcd as, with a password; absent: a certificate names it. */
  readonly etcdUser?: string
  /** The users that a deploy sets up, sorted by name; absent: none. Others are left alone. */
  readonly users?: readonly DeclaredUser[]
  /** Whether etcd's authentication must be on after a deploy; absent: it stays as it is. */
  readonly authentication?: boolean
  /** Data and logs that are elsewhere than asked for are moved; absent: nobody touches them. */
  readonly moveData?: true
  /** Members that another tool has set up get our unit, paths, user and sandbox; absent: they keep theirs. */
  readonly migrateLayout?: true
  /** How far members that serve plain HTTP go toward TLS; absent: they stay as they are. */
  // Peers use TLS with either value. Clients may also use plain HTTP with `both`, but not with `only`.
  readonly tls?: 'both' | 'only'
  // The published comments below say `isGiven` for `isInputSet`, and `layouts` for `adoptedLayouts`.
  /** The inputs that are not set (see `isGiven`); absent: none. */
  readonly unsetInputs?: readonly RetainedInput[]
  /** Client URLs for `health` straight from the runner; empty: health over SSH. */
  readonly endpoints: readonly string[]
  readonly ssh: DesiredSsh
  readonly release: DesiredRelease
  /** The layout of members that are not in `layouts`. If all are adopted, it is that of one of them. */
  readonly layout: Layout
  /** The layouts of members that keep or get another tool's, by member name; absent if none does. */
  readonly adoptedLayouts?: Readonly<Record<string, Layout>>
  /** The paths and ports that the inputs set, which `layouts` may contradict. Absent without `layouts`. */
  readonly explicitLayout?: GivenPaths
  readonly etcd: DesiredEtcd
  readonly certificates: DesiredCertificates
  readonly health: HealthPolicy
  readonly roll: RolloutSettings
  readonly snapshot: SnapshotPolicy
  readonly defrag: DefragPolicy
  /** `deploy` refuses to do any other plan than the one with this digest; empty: any. */
  readonly expectPlan: string
}

/** Returns all members whose hosts are worked on: those that stay, then those marked to leave. */
export const stayingAndLeavingMembers = ({
  members,
  leaving = [],
}: Pick<Desired, 'members' | 'leaving'>): readonly Member[] => [...members, ...leaving]

/**
 * Returns the inputs with their members replaced by `replacements`, position by position: first the staying
 * members, then the leaving ones. Member names in `forceNewCluster` and `etcd.inherited` are updated too.
 */
export const withMembersReplaced = (desired: Desired, replacements: readonly Member[]): Desired => {
  const { members, leaving, forceNewCluster, etcd } = desired
  const rename = <T extends { readonly member: string }>(about: T): T => {
    const index = stayingAndLeavingMembers(desired).findIndex(({ name }) => name === about.member)
    return { ...about, member: replacements[index]?.name ?? about.member }
  }
  return {
    ...desired,
    ...(etcd.inherited && { etcd: { ...etcd, inherited: etcd.inherited.map(rename) } }),
    members: replacements.slice(0, members.length),
    ...(leaving && { leaving: replacements.slice(members.length) }),
    ...(forceNewCluster && { forceNewCluster: rename(forceNewCluster) }),
  }
}

export type MemberLayouts = Pick<Desired, 'layout' | 'adoptedLayouts'>

/** Returns the layout that was found or planned for this very member; undefined if it has the common one. */
export const individualLayoutOf = (
  { adoptedLayouts = {} }: MemberLayouts,
  { name }: Pick<Member, 'name'>,
): Layout | undefined => (Object.hasOwn(adoptedLayouts, name) ? adoptedLayouts[name] : undefined)

export const layoutOf = (layouts: MemberLayouts, member: Pick<Member, 'name'>): Layout =>
  individualLayoutOf(layouts, member) ?? layouts.layout

export const withIndividualLayouts = <T extends MemberLayouts>(
  desired: T,
  layouts: readonly (readonly [member: string, Layout])[],
): T =>
  layouts.length === 0
    ? desired
    : { ...desired, adoptedLayouts: { ...desired.adoptedLayouts, ...Object.fromEntries(layouts) } }

/** Returns `desired` with one member's own layout and client port, if any member is adopted. */
export const desiredFor = (desired: Desired, member: Pick<Member, 'name' | 'clientUrl'>): Desired =>
  desired.adoptedLayouts
    ? {
        ...desired,
        layout: layoutOf(desired, member),
        etcd: { ...desired.etcd, clientPort: portOf(member.clientUrl) },
      }
    : desired

export const describeCluster = ({ members, release }: Desired): string =>
  `${count(members.length, 'member')} with etcd ${release.version}`
