/**
 * The facts that are read from one host. A member's "layout" is its service name, user and directories. An
 * "adopted" or "found" member is one that another tool installed. "Ours" means etcd-deploy's. During a layout
 * change, the field `adopted` has the old layout even if that is ours.
 */
import type { TurnMarker } from './roll/turn.js'
import type { HostHistory } from './data/history.js'
import type { AdoptedFile, Layout } from './desired.js'
import type { EtcdStart, ForeignEtcdFact, DormantEtcdFact, UnexplainedData } from './facts/etcds.js'
import type { ExposedFact, FileAtPath, ForeignEntry, DirectoryFact } from './facts/files.js'
import type { AccountFact, HostCapabilities } from './facts/capabilities.js'
import type { PathFact } from './facts/paths.js'
import type {
  ServiceFact,
  ProcessFact,
  BinaryFact,
  ListenerFact,
  EnvironmentFact,
  EnvironmentRow,
} from './facts/service.js'
import type { EtcdProcess, DiscoveredMember, FileRole } from './paths.js'
import type { RaftMembersObserved } from './status/raft-members.js'

/** The result of a TLS handshake at a member's client URL, or at its peer URL if it serves no clients yet. */
export type HandshakeFact =
  /** A certificate with this serial number, lower-case hex without leading zeros. */
  | { readonly kind: 'served'; readonly serial: string }
  /** The member aborts every handshake: its key and certificate do not match, or cannot be read. */
  | { readonly kind: 'broken' }

/** The cluster and the member that a WAL belongs to. IDs are lower-case hex without leading zeros. */
export interface DataIdentity {
  readonly clusterId: string
  readonly memberId: string
}

/** A unit or a drop-in. */
export interface UnitFile {
  readonly path: string
  readonly unitText: string
}

/** A whole config file of etcd. */
export interface ConfigText {
  readonly path: string
  readonly lines: string
}

/** The texts of the files at `overridePaths`. Each is absent if there is no such file. */
export interface Override {
  /** The drop-in. */
  readonly unitText?: string
  readonly config?: ConfigText
}

/** A member that another tool has set up as a systemd service, whether it runs or not. */
export interface AdoptedFact {
  /** The layout that it has now. */
  readonly layout: Layout
  /** The other tool's unit, then its drop-ins in systemd's order. Ours is not among them. */
  readonly units: readonly UnitFile[]
  /** The etcd that `units` start. Its version is empty if it does not run. */
  readonly program: { readonly path: string; readonly version: string }
  /** The config file that `units` name; absent if there is none. */
  readonly config?: ConfigText
  readonly override: Override
  /** The config file that is in force was edited after the process started. */
  readonly configChangedSince?: true
  /** The CA file for peers, as PEM. `HostObserved.files.ca` is the one for clients. */
  readonly peerCaPem: string
  /** Absent if it serves no metrics that its host can read over plain HTTP. */
  readonly metricsUrl?: string
}

/** Everything known of one host, taken in one round trip. */
export interface HostObserved extends HostHistory {
  /** Name of the member that this host is to run. */
  readonly member: string
  /**
   * Set if another tool's unit runs the member. The other facts are then about its layout, and the text of
   * `service.unit` is that unit followed by all drop-ins, including ours.
   */
  readonly adopted?: AdoptedFact
  /** The facts at the new places of a member that must leave the layout in `adopted`, which may be ours. */
  // The same host, observed at the new paths of a member that changes its layout.
  readonly destination?: HostObserved
  /** The container or static pod that runs the member, which is never changed; absent for a service. */
  readonly container?: string
  /** True if `container` is a static pod, or its container. */
  readonly isPod?: boolean
  /** Files and folders of another tool's layout. They are read only if a member must be set up in it. */
  readonly paths?: readonly PathFact[]
  /** The host's own addresses that the member's host name has there. They are read together with `paths`. */
  // That is, what the name resolves to on this host.
  readonly addressesOfName?: readonly string[]
  /** Name of pid 1: "systemd". */
  readonly init: string
  /** `uname -m`. */
  readonly machine: string
  /** Absent if it was not read. */
  readonly capabilities?: HostCapabilities
  /**
   * Host clock minus runner clock, milliseconds, and how far off that estimate may be (half the round trip).
   */
  readonly clockSkewMs: number
  readonly clockErrorMs: number
  readonly service: ServiceFact
  readonly process: ProcessFact | undefined
  readonly binaries: {
    readonly etcd?: BinaryFact
    readonly etcdctl?: BinaryFact
    readonly etcdutl?: BinaryFact
  }
  /** The release that a run has installed for an adopted member. Only our drop-in starts it. */
  readonly releaseInBinDir?: string
  /** etcd's TLS files, by role. */
  readonly files: Readonly<Record<FileRole, FileAtPath | undefined>>
  /** The paths of the API server's and the kubelet's certificates in `ca-dir`; absent if it has none. */
  readonly kubernetesCertificates?: readonly string[]
  /** Entries at the member's paths that etcd-deploy never creates; absent if there are none. */
  readonly foreignEntries?: readonly ForeignEntry[]
  /** `ca.pem` was there before etcd-deploy. Not read for a member that runs, once its bootstrap is done. */
  readonly hasOlderCaFile?: true
  readonly dataDir: DirectoryFact
  /** The data directory holds an etcd member (a WAL), wherever `wal-dir` puts it. */
  readonly hasMemberData: boolean
  /** The size of the database file in the data directory, which a stopped member cannot report. */
  readonly databaseBytes?: number
  /** The mount points of the data and WAL in its unit, unless those are in the requested directories. */
  readonly unitDataMounts?: readonly { readonly path: string; readonly point: string }[]
  /** Directories that its unit names, and that hold data; absent if its service runs, or has no unit. */
  readonly stoppedUnitDataDirs?: readonly string[]
  /** The cluster and member that the data belongs to; absent if the WAL is missing or unreadable. */
  readonly dataIdentity?: DataIdentity
  /** A deleted database file or WAL. `isRewritable`: a defragmentation restores all that is missing. */
  readonly deletedOpenFile?: { readonly path: string; readonly isRewritable: boolean }
  /** Why a member that is down cannot start from its WAL or database, usually as etcd's error. */
  readonly damaged?: string
  /**
   * Term and index of the last entry in the member's newest raft snapshot, as decimal text. That entry was
   * committed. Absent if there is no snapshot or no member.
   */
  readonly raftSnapshot?: { readonly term: string; readonly index: string }
  /**
   * A data path that the service user cannot read or write, so that etcd cannot start. Absent if there is
   * none, or the member serves.
   */
  readonly inaccessibleData?: { readonly path: string; readonly user: string; readonly owner: string }
  /** The host's IP addresses, and further ranges that it can bind (ADDRESS/PREFIX); absent if unknown. */
  readonly addresses?: readonly string[]
  /**
   * The members that its raft works with, for `judgeRaftAgreement`. Absent if it is not on 3.6, has no data,
   * or they are unknown.
   */
  readonly raftMembers?: RaftMembersObserved
  /** undefined if `wal-dir` is not set. */
  readonly walDir: DirectoryFact | undefined
  readonly binDir: DirectoryFact
  readonly caDir: DirectoryFact
  readonly unitDir: DirectoryFact
  readonly tempDir: DirectoryFact
  /** The action's state folder; absent if it was not read. */
  readonly stateDir?: DirectoryFact
  /** Absent if no snapshot is ever taken. */
  readonly snapshotDir?: DirectoryFact & {
    /** A mount point in /etc/fstab, at or above it, that is not mounted; absent if there is none. */
    readonly unmounted?: string
  }
  /** Unmounted entries of /etc/fstab at or above `data-dir` or `wal-dir`; absent if none. */
  readonly unmounted?: readonly string[]
  /** Directories on our paths that users other than root can write to; absent if none. */
  readonly exposedParents?: readonly ExposedFact[]
  /** The service user exists. */
  readonly userExists: boolean
  /** The service user's account; absent if it does not exist, or no details are known. */
  readonly account?: AccountFact
  readonly listeners: readonly ListenerFact[]
  readonly otherRunningEtcds: readonly ForeignEtcdFact[]
  /** Etcds that do not run; absent: none. */
  readonly otherStoppedEtcds?: readonly DormantEtcdFact[]
  /** The path of a package's unit that has the name of the service, and is hidden by its unit. */
  readonly hiddenUnit?: string
  /** What was not searched for other etcds because the time ran out; absent if the search was complete. */
  readonly unsearched?: readonly string[]
  /** Data of other etcds in the usual places; absent if none. */
  readonly foundData?: readonly UnexplainedData[]
  /** The text of the marker of an unfinished bootstrap; undefined if there is none. */
  readonly bootstrapMarker: string | undefined
  /**
   * True if an earlier run enabled a downgrade to make members save raft snapshots, and did not record that
   * it cancelled it. The downgrade may still be enabled.
   */
  readonly hasDowngradeMarker?: true
  /** True if a restore is unfinished on this host, so that its service cannot start. */
  readonly restoring?: true
  /** True if a run has left temporary files, or those of a change that it has not begun. */
  // The latter are files that were uploaded for a restart which did not happen.
  readonly hasLeftoverFiles?: true
  /** True if a change of this member is neither confirmed nor reverted: its run died, or still works. */
  readonly unconfirmed?: boolean
  /** True if that change is a move of its data, which may be in either place. */
  readonly isMovingData?: true
  /** The marker files of a member's restart, reboot or other rolling change that an earlier run left open. */
  readonly unfinishedTurns?: readonly TurnMarker[]
  /** The folders for data and log that exist in the directories of the inputs; absent if none does. */
  readonly existingDataDirs?: readonly string[]
  /** The certificate that the member serves; absent if it does not run, or could not be checked. */
  readonly handshake?: HandshakeFact
  /**
   * Source addresses that other members reject because its certificate lacks them; absent if none is known.
   */
  readonly rejectedFrom?: readonly string[]
  /** etcd's error, as a clause, if it exited because of its key or certificate. */
  readonly keyPairError?: string
  /** etcd's environment; absent if it was not read. */
  readonly environment?: EnvironmentFact
  /** The lines of its service's files that concern `systemd-settings`; absent unless that input is set. */
  readonly settingSources?: readonly EnvironmentRow[]
  /** The directories of log files that do not exist; absent if there are none. */
  readonly missingLogDirectories?: readonly string[]
  /** The quota of a found member, which may come from a config file; absent if none is known. */
  readonly quotaBytes?: number
  /** IDs of the members that this one has a live connection to; absent if it does not report them. */
  readonly connectedPeerIds?: readonly string[]
}

/** An etcd that root has set up on a host, running or not. */
export interface EtcdCandidate extends EtcdStart, Pick<DiscoveredMember, 'owner' | 'serviceName' | 'isPod'> {
  /** systemd, or the kubelet, starts it at the next boot; absent if that is unknown. */
  readonly enabled?: boolean
  /** Absent if it is only known from its unit, manifest or container. */
  readonly running?: {
    readonly process: EtcdProcess
    /** The binary and the data directory as the kernel reports them. */
    readonly program: string
    readonly dataDir: string
    readonly hasHostNetwork: boolean
  }
}

/** A binary or TLS file that a running etcd may have. */
export interface FileToCheck {
  /** `release` is an etcd binary whose version is read, and `text` is a file that is read whole. */
  readonly kind: 'program' | 'release' | 'certificate' | 'key' | 'text'
  readonly path: string
}

export interface CheckedFile extends FileToCheck, Pick<FileAtPath, 'obstacle'> {
  /** `unsafe` is a binary that another user could replace. */
  readonly state: 'ok' | 'missing' | 'unsafe'
  /** By `kind`: the file's certificates as PEM, its whole text, or a release's digest and version. */
  readonly content: string
  /** Absent for binaries, and in a container. `modified` is in epoch seconds. */
  readonly stat?: Omit<AdoptedFile, 'path'> & { readonly modified: number }
}

/** The files and the account with which systemd starts a service. */
export interface DiscoveredService {
  readonly serviceName: string
  /** The unit, then all drop-ins in systemd's order. */
  readonly units: readonly UnitFile[]
  readonly environment: EnvironmentFact
  readonly user: string
  readonly group: string
  readonly privileges: EtcdProcess
  /** The time by which its process had read its files, in epoch seconds; absent if none runs. */
  readonly loadedBy?: number
}

/** The facts of an adopted member that replace those of the facts script. */
export interface AdoptedHost
  extends Pick<HostObserved, 'binaries' | 'files'>, Pick<EnvironmentFact, 'given'> {
  readonly adopted: AdoptedFact
  readonly unitText: string
  readonly caChangedSince: boolean
  /** The path of the config file that its process has read; empty if there is none. */
  readonly configInUse: string
}
