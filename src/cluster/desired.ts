import { count } from '../text.js'
import type { Member, SshTarget } from './member.js'
import type { Asked } from './operations.js'

export type CertificateMode = 'per-member' | 'shared'
export type CertificateKey = 'rsa-2048' | 'rsa-3072' | 'rsa-4096' | 'ecdsa-p256' | 'ecdsa-p384'

/**
 * What one leg of a change of the CA comes to. `trust`: members trust the old CA and the new one, and keep their certificates. `renew`: they get
 * certificates of the new one. `drop`: they trust the new one alone.
 */
export type CaStep = 'trust' | 'renew' | 'drop'

export interface CaChange {
  readonly step: CaStep
  /** PEM of the CAs that are to go. */
  readonly oldPem: string
}

/** A client that is to have a pair of its own. */
export interface ClientAsked {
  /** CN of its certificate. */
  readonly name: string
  /** On the runner. */
  readonly folder: string
}

export interface DesiredCertificates {
  /** PEM of one or more CA certificates, as it goes to the hosts. Public. Empty: none given. */
  readonly caPem: string
  /** How far a change of the CA goes; absent: `pause`. */
  readonly rotation?: 'pause' | 'finish'
  /** Absent where the CA is not being changed. */
  readonly caChange?: CaChange
  /** Absent: none. */
  readonly clients?: readonly ClientAsked[]
  /** The one in `caPem` that `ca-key` belongs to, which members' certificates must come from; absent without `ca-key`. */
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

/** What one member keeps, whatever this action would give a new one. */
export interface KeptFlags {
  readonly member: string
  readonly flags: readonly EtcdFlag[]
}

/** Where things are on a host; absolute paths without trailing slash. */
export interface Layout {
  readonly binDir: string
  readonly caDir: string
  readonly dataDir: string
  /** The log itself is in `wal` below it. Empty: inside the data directory, etcd's default. */
  readonly walDir: string
  /** systemd unit name without `.service`. */
  readonly serviceName: string
  readonly serviceUser: string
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
  /** X.Y.Z that it is of; empty: of whichever release is meant. */
  readonly version: string
  /** As release names have it: amd64, arm64, ...; empty: any. */
  readonly arch: string
  /** Lower-case hex. */
  readonly sha256: string
}

export interface DesiredRelease {
  /** X.Y.Z without `v`. Empty where the inputs leave it out, until a look at the hosts has told what that means there. */
  readonly version: string
  /** `version` was left out and is what every member runs: nothing of it is fetched or installed. Absent: no. */
  readonly kept?: true
  /** Without trailing slash. */
  readonly downloadBaseUrl: string
  /** Path on the runner, may hold `{version}` and `{arch}`; empty: download. */
  readonly archive: string
  /** Where none fits: pinned digest or SHA256SUMS. */
  readonly archiveSha256: readonly ArchiveDigest[]
}

export interface DesiredEtcd {
  readonly clientPort: number
  readonly peerPort: number
  /** Empty where the inputs leave it out, until a look at the hosts has told which one there is. */
  readonly clusterToken: string
  /** Flags of members that stay as their units have them, as the inputs leave them out; absent: none. */
  readonly kept?: readonly KeptFlags[]
  readonly clusterState: ClusterState
  readonly localHttpListener: boolean
  /** Where metrics are served beside loopback, `{address}` for each member's own; absent: nowhere. */
  readonly metricsUrls?: readonly string[]
  /** etcd is left the proxy variables that systemd or a drop-in gives it. */
  readonly keepProxy: boolean
  readonly hardening: boolean
  /** The user's own flags; they override the document's tuning values. */
  readonly args: readonly EtcdFlag[]
}

export interface HealthPolicy {
  /** Milliseconds; undefined: no limit. */
  readonly maxLatencyMs: number | undefined
  readonly timeoutMs: number
  /** Leased keys written through each endpoint; 0: none. */
  readonly commitProbe: number
  /** Lower-case hex without leading zeros; empty: any. */
  readonly expectClusterId: string
}

/** How members of a running cluster are changed, one at a time. */
export interface RollSettings {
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

export interface SnapshotPolicy {
  /** `auto`: before a roll that changes the version. `always`: before every roll. */
  readonly when: 'auto' | 'always' | 'never'
  /** On the host; absolute, without trailing slash. */
  readonly dir: string
  /** How many are kept there. */
  readonly keep: number
  /** Folder on the runner that a copy goes to; empty: none. */
  readonly download: string
  /** age recipients that the copy is encrypted to; none: it is as it is on the host. */
  readonly encryptTo: readonly string[]
  /** What has to be right before it counts: its digest, or all that a member restored from it holds as well. */
  readonly verify: 'digest' | 'restore'
}

/** From when on a database is worth a defragmentation: both have to be unused. */
export interface DefragThreshold {
  /** Of the file, 0 to 1. */
  readonly unusedShare: number
  readonly unusedBytes: number
}

export interface DefragPolicy {
  readonly threshold: DefragThreshold
  /** A full database may be compacted, which ends its history, and the alarm NOSPACE disarmed. */
  readonly recoverSpace: boolean
}

/** A quorum is lost for good, and one member is to be the cluster again. */
export interface ForceNewCluster {
  /** Its name in `hosts`. */
  readonly member: string
  /** The cluster that is meant; lower-case hex without leading zeros. */
  readonly clusterId: string
  /** Names of members that cannot come back, as their hosts are gone for good. */
  readonly gone: readonly string[]
}

/** Everything the inputs ask for, frozen, without a single secret: it may be printed. */
export interface Desired extends Asked {
  /** Those that there are to be. */
  readonly members: readonly Member[]
  /** Members that are to go, and whose hosts are reached; absent: none. */
  readonly leaving?: readonly Member[]
  /** Members that are in no line of `hosts` go as well; absent: they are named, and stay. */
  readonly prune?: true
  /** No member is put on a disk that takes longer (p99) for a write of its log, milliseconds; absent: on any. */
  readonly maxFsyncMs?: number
  /** Absent: no cluster is forced. */
  readonly force?: ForceNewCluster
  /** Data and logs that are elsewhere than asked for are moved; absent: nobody touches them. */
  readonly moveData?: true
  /** Client URLs for `health` straight from the runner; empty: health over SSH. */
  readonly endpoints: readonly string[]
  readonly ssh: DesiredSsh
  readonly release: DesiredRelease
  readonly layout: Layout
  readonly etcd: DesiredEtcd
  readonly certificates: DesiredCertificates
  readonly health: HealthPolicy
  readonly roll: RollSettings
  readonly snapshot: SnapshotPolicy
  readonly defrag: DefragPolicy
  /** `deploy` refuses to do any other plan than the one with this digest; empty: any. */
  readonly expectPlan: string
}

/**
 * The state that one step of a run is heading for. It has a value for every input that is not set, and its
 * members, release and CA may be a stop on the way to those that were asked for. Only the planner makes one.
 */
export interface Target extends Desired {
  /** The stops that follow on an upgrade path or in a change of the CA, in order. */
  readonly waypoints: readonly Desired[]
  /** Reaching it completes the run. Otherwise the hosts are looked at again afterwards. */
  readonly isFinal: boolean
}

/** Everybody whose host is worked on, those that stay first. */
export const everyoneIn = ({
  members,
  leaving = [],
}: Pick<Desired, 'members' | 'leaving'>): readonly Member[] => [...members, ...leaving]

/** "3 members with etcd 3.6.14" */
export const describeCluster = ({ members, release }: Desired): string =>
  `${count(members.length, 'member')} with etcd ${release.version}`
