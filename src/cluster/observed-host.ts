import type { DependentUnits } from './dependent-units.js'
import type { AdoptedFile, Layout } from './desired.js'
import type { HostHistory } from './history.js'
import type { AccountFact, HostOffers } from './host-offers.js'
import type { PathFact } from './member-setup.js'
import type { EtcdProcess, Discovery, FileRole } from './places.js'
import type { RaftMembersSeen } from './raft-members.js'

/** The settings that an etcd was or would be started with, as far as they name its directories and URLs. */
export interface EtcdStart {
  /** The command line, including the program; empty if `unitText` has it. */
  readonly argv: readonly string[]
  /** The text of a stopped unit, followed by its drop-ins. */
  readonly unitText?: string
  /** Variables for paths and URLs, from the process or the unit's environment files; absent if none. */
  readonly variables?: Readonly<Record<string, string>>
  /** The config file that replaces flags and variables, with only its lines for paths and URLs. */
  readonly config?: { readonly path: string; readonly lines: string }
  /** The working directory, which relative paths start from; absent if unknown. */
  readonly folder?: string
}

/** An etcd process other than the main process that systemd named for our service a moment before. */
export interface ForeignEtcdFact extends EtcdStart {
  readonly pid: number
  /** The systemd unit that it runs in; empty if none. */
  readonly unit: string
  /** The cgroup name of its container; absent outside of containers. */
  readonly container?: string
  /** True if somebody started it manually, and not that unit. Absent if the unit did, or it is unknown. */
  readonly byHand?: boolean
  /** Set if this action has written its unit. */
  readonly hasOurUnit?: true
}

/**
 * An etcd that does not run: a static pod, a container that mounts etcd data, or a unit that names a path
 * ending in /etcd. Such a unit may turn out to be something else.
 */
export interface DormantEtcdFact extends EtcdStart {
  readonly kind: 'unit' | 'manifest' | 'container'
  /** `etcd-main.service`, the path of the manifest, or the name of the container. */
  readonly name: string
  /** A unit's state (`inactive`, `failed`, ...); empty for the other kinds. */
  readonly state: string
  /** systemd, or the kubelet, starts it at the next boot. */
  readonly enabled: boolean
  /** The directories that it names and that hold a member's data. */
  readonly dataIn: readonly string[]
}

/** A directory with the data of a member that none of the etcds of its host explains. */
export interface UnexplainedData {
  readonly dir: string
  /** The process that has locked the database in it; absent if none has. */
  readonly holder?: { readonly pid: number; readonly command: string }
}

/** The mount that a directory is on. */
export interface MountFact {
  /** `MAJOR:MINOR` of the file system. Directories on the same device share its space. */
  readonly device: string
  readonly point: string
  /** The kernel's name of the file system: "ext4", "tmpfs", "nfs4", "fuse.sshfs". */
  readonly type: string
  readonly noexec: boolean
}

/** A directory on the path to one of ours that a user other than root can write to. */
export interface ExposedFact {
  /** The directory of ours that it leads to. */
  readonly of: 'bin' | 'ca' | 'data' | 'wal' | 'unit' | 'state' | 'snapshot'
  readonly path: string
  /** Mode and owner: "drwxrwxr-x, owner etcd". */
  readonly how: string
  /** True if it is `data-dir` or `wal-dir`, which the service user must own. */
  readonly isEtcds: boolean
}

/** A file as it is on a host; `undefined` where it is absent. */
export interface FileFact {
  /** Octal without leading zero: "600". */
  readonly mode: string
  readonly owner: string
  /** The text of a public file. Empty for private keys, which are never read. */
  readonly text: string
}

/** A file with its path. */
export interface PlacedFile extends FileFact {
  readonly path: string
  /**
   * Why an adopted file cannot be replaced. `content`: a certificate file holds a key, or a key file none.
   * `link`: a link that others than root control leads to a folder that is not theirs. `name-taken`: beside
   * the file, something else has the name of the folder that the replacement needs.
   */
  readonly obstacle?: 'content' | 'link' | 'name-taken'
}

export interface DirectoryFact {
  readonly exists: boolean
  /** True if it is missing, or holds only `lost+found` and files that this action left or set aside. */
  readonly empty: boolean
  /** The first few plain names that keep `data-dir` or `wal-dir` from being empty; absent if none. */
  readonly entries?: readonly string[]
  readonly mode: string
  readonly owner: string
  /**
   * True if root can write there, so false on a read-only file system. The nearest parent counts if it is
   * missing.
   */
  readonly writable: boolean
  /** Free space in bytes. The nearest parent counts if the directory is missing. */
  readonly availableBytes: number
  /** Free inodes; absent if the file system does not count them. */
  readonly availableInodes?: number
  /** The mount that it is on; absent if unknown. */
  readonly mount?: MountFact
}

/** `systemctl show` of the service. */
export interface ServiceFact extends DependentUnits {
  /** `loaded`, `not-found`, `masked`, ... */
  readonly loadState: string
  readonly activeState: string
  readonly subState: string
  readonly result: string
  readonly mainPid: number
  readonly restarts: number
  /** `enabled`, `disabled`, empty if there is no unit. */
  readonly unitFileState: string
  /** The file on disk is newer than what systemd has loaded. */
  readonly needsReload: boolean
  /**
   * The kind of check, `Assert...=` or `Condition...=`, that made systemd refuse the last start before any
   * process ran. Absent if it did not refuse.
   */
  readonly startRefused?: 'assert' | 'condition'
  /** When it stopped: "Thu 2026-11-26 06:02:30 UTC". Absent if it runs, or has not run since the boot. */
  readonly downSince?: string
  /** Files in `NAME.service.d` that override the unit; absent if there are none. */
  readonly dropIns?: readonly string[]
  /** The marker file with the member's health before an earlier restart; absent if there is none. */
  readonly healthBaselineFile?: string
  /** `/etc/systemd/system/NAME.service` as it is on disk. */
  readonly unit: FileFact | undefined
}

/** The running main process of the service, so that drift is found in what runs, not only in files. */
export interface ProcessFact {
  readonly pid: number
  /** SHA-256 of `/proc/PID/exe`. If that equals the etcd in `bin-dir`, it is that one's `sha256`. */
  readonly exeSha256: string
  readonly argv: readonly string[]
  /** True if the CA file changed after the process read it at its start. Absent if unknown. */
  readonly caChangedSince?: boolean
  /** Set if a stop signal or the cgroup freezer keeps the process from running. */
  readonly suspended?: 'signal' | 'freezer'
}

export interface BinaryFact {
  /** The digest of etcd, to compare the running process with; `-` if it was not recorded. */
  readonly sha256: string
  /** X.Y.Z as the binary itself prints it; empty if it does not run. */
  readonly version: string
}

/** A listening TCP socket on one of the member's ports. */
export interface ListenerFact {
  readonly port: number
  readonly pid: number
  /** Command name of the process, empty if unknown. */
  readonly command: string
}

/**
 * One setting that affects etcd's environment. The kinds are:
 * - `manager`: systemd's environment for all services.
 * - `passed`: a variable of PID 1 that PassEnvironment= names.
 * - `unit`: Environment= of a unit or drop-in.
 * - `file`: a line of an EnvironmentFile=.
 * - `process`: a variable of the running process.
 * - `reset`: an empty setting.
 * - `unset`: UnsetEnvironment=.
 * - `start`: ExecStart= of a drop-in.
 * - `missing`: a required EnvironmentFile= that does not exist.
 * - `specifier`: what a specifier in the unit stands for, such as `i=main` for `%i`.
 */
export interface EnvironmentRow {
  readonly kind:
    'manager' | 'passed' | 'unit' | 'file' | 'process' | 'reset' | 'unset' | 'start' | 'missing' | 'specifier'
  /** Absent for `manager`, `process` and `specifier`. */
  readonly file?: string
  /** The line number, from 1. */
  readonly line?: number
  /** The unit or drop-in that sets the variable or names the file; may be absent if that is `file` itself. */
  readonly by?: string
  /** One `NAME=VALUE` as written, with the quoting of that kind of file. */
  readonly text: string
  /** The value may be secret and was not read: empty in `text`. */
  readonly hidden: boolean
}

/**
 * The variables that affect etcd or its Go runtime. No others are read. Proxy URLs have no user and password.
 */
export interface EnvironmentFact {
  /** The configured settings, in the order in which systemd reads them. */
  readonly given: readonly EnvironmentRow[]
  /** The variables of the running process; absent if none runs, or it could not be read. */
  readonly process?: readonly EnvironmentRow[]
}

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
  readonly destination?: HostObserved
  /** The container or static pod that runs the member, which is never changed; absent for a service. */
  readonly runBy?: string
  /** Files and folders of another tool's layout. They are read only if a member must be set up in it. */
  readonly paths?: readonly PathFact[]
  /** The host's own addresses that the member's host name has there. They are read together with `paths`. */
  readonly addressesOfName?: readonly string[]
  /** Name of pid 1: "systemd". */
  readonly init: string
  /** `uname -m`. */
  readonly machine: string
  /** Absent if it was not read. */
  readonly offers?: HostOffers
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
  /** etcd's TLS files, by role. */
  readonly files: Readonly<Record<FileRole, PlacedFile | undefined>>
  /** The paths of the API server's and the kubelet's certificates in `ca-dir`; absent if it has none. */
  readonly kubernetesCertificates?: readonly string[]
  readonly dataDir: DirectoryFact
  /** The data directory holds an etcd member (a WAL), wherever `wal-dir` puts it. */
  readonly hasMemberData: boolean
  /** Directories that its unit names, and that hold data; absent if its service runs, or has no unit. */
  readonly unitHolds?: readonly string[]
  /** The cluster and member that the data belongs to; absent if the WAL is missing or unreadable. */
  readonly dataOf?: DataIdentity
  /** A deleted database file or WAL. `isRewritable`: a defragmentation restores all that is missing. */
  readonly deleted?: { readonly path: string; readonly isRewritable: boolean }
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
  readonly locked?: { readonly path: string; readonly user: string; readonly owner: string }
  /** The host's IP addresses, and further ranges that it can bind (ADDRESS/PREFIX); absent if unknown. */
  readonly addresses?: readonly string[]
  /**
   * The members that its raft works with, for `judgeRaftAgreement`. Absent if it is not on 3.6, has no data,
   * or they are unknown.
   */
  readonly raftMembers?: RaftMembersSeen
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
  readonly exposed?: readonly ExposedFact[]
  /** The service user exists. */
  readonly userExists: boolean
  /** The service user's account; absent if it does not exist, or no details are known. */
  readonly account?: AccountFact
  readonly listeners: readonly ListenerFact[]
  readonly foreignEtcd: readonly ForeignEtcdFact[]
  /** Etcds that do not run; absent: none. */
  readonly dormantEtcd?: readonly DormantEtcdFact[]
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
  readonly downgradeNote?: true
  /** True if a restore is unfinished on this host, so that its service cannot start. */
  readonly restoring?: true
  /** True if a run has left temporary files, or those of a change that it has not begun. */
  readonly abandoned?: true
  /** True if a change of this member is neither confirmed nor reverted: its run died, or still works. */
  readonly unconfirmed?: boolean
  /** True if that change is a move of its data, which may be in either place. */
  readonly moving?: true
  /** The folders for data and log that exist in the directories of the inputs; absent if none does. */
  readonly dataFolders?: readonly string[]
  /** The certificate that the member serves; absent if it does not run, or could not be checked. */
  readonly handshake?: HandshakeFact
  /**
   * Source addresses that other members reject because its certificate lacks them; absent if none is known.
   */
  readonly rejectedFrom?: readonly string[]
  /** etcd's error, as a clause, if it exited because of its key or certificate. */
  readonly pairRefused?: string
  /** etcd's environment; absent if it was not read. */
  readonly environment?: EnvironmentFact
  /** The quota of a found member, which may come from a config file; absent if none is known. */
  readonly quotaBytes?: number
  /** IDs of the members that this one has a live connection to; absent if it does not report them. */
  readonly peers?: readonly string[]
}

/** An etcd that root has set up on a host, running or not. */
export interface EtcdCandidate extends EtcdStart, Pick<Discovery, 'owner' | 'serviceName'> {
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
export interface WantedFile {
  /** `release` is an etcd that is asked for its version, and `text` is a file that is read whole. */
  readonly kind: 'program' | 'release' | 'certificate' | 'key' | 'text'
  readonly path: string
}

export interface CheckedFile extends WantedFile, Pick<PlacedFile, 'obstacle'> {
  /** `unsafe` is a binary that another user could replace. */
  readonly state: 'ok' | 'missing' | 'unsafe'
  /** The certificates in the file, all of a `text`, or the digest and the version of a `release`. */
  readonly pem: string
  /** Absent for binaries, and in a container. `modified` is in epoch seconds. */
  readonly stat?: Omit<AdoptedFile, 'path'> & { readonly modified: number }
}

/** The files and the account with which systemd starts a service. */
export interface FoundService {
  readonly serviceName: string
  /** The unit, then all drop-ins in systemd's order. */
  readonly units: readonly UnitFile[]
  readonly environment: EnvironmentFact
  readonly user: string
  readonly group: string
  readonly rights: EtcdProcess
  /** The start of its process in epoch seconds; absent if none runs. */
  readonly born?: number
}

/** The facts of an adopted member that replace those of the facts script. */
export interface AdoptedHost
  extends Pick<HostObserved, 'binaries' | 'files'>, Pick<EnvironmentFact, 'given'> {
  readonly adopted: AdoptedFact
  readonly unitText: string
  readonly caChangedSince: boolean
}
