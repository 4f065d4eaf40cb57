/** The facts that `destroy` needs of a host. They come from its disk, so the cluster need not run. */
import type { MemberListed } from '../status/answers.js'

/** The service and the directories of a member. `destroy` touches nothing else. */
export interface MemberPaths {
  readonly serviceName: string
  readonly dataDir: string
  /** The value of `--wal-dir`; empty if the log is inside `member` in the data directory. */
  readonly logDir: string
  /** Its advertised URLs with commas, by which a later run recognises it. */
  readonly peerUrls: string
  readonly clientUrls: string
}

/** The state of a member's service and directories. */
export interface MemberPathsState {
  /** The path of its unit; empty if there is none. */
  readonly unit: string
  readonly isOurUnit: boolean
  readonly isActive: boolean
  readonly isEnabled: boolean
  /** True if a move of its data is unfinished, so that the data may not be where its unit says. */
  readonly isMoving?: boolean
  /** Running units that systemd stops with it. */
  readonly dependents?: readonly string[]
  /** True if the drop-in of an earlier `destroy` keeps it from starting. */
  readonly isStartBlocked: boolean
  /** True if etcd-deploy's drop-in adds a release or TLS to another tool's unit. A restore needs it. */
  readonly keepsDropIn?: boolean
  /** The units that start it when they start, except the targets of a boot. */
  readonly wantedBy: readonly string[]
  /** True if etcd-deploy has drop-ins or marker files for the service. */
  readonly hasOurFiles: boolean
  /** The paths of its data and WAL directories, if they exist. */
  readonly data: readonly string[]
  /** The paths of data that earlier runs renamed and kept. */
  readonly oldData: readonly string[]
  /** Paths that cannot be renamed safely. */
  readonly unrenamable: readonly string[]
  /** The IDs in its WAL; each empty if that is missing or unreadable. */
  readonly clusterId: string
  readonly memberId: string
  /** The cluster that an unfinished restore or an earlier `destroy` has recorded; empty if neither did. */
  readonly recordedClusterId: string
  /** The member list in its database; empty if that is missing or unreadable. */
  readonly members: readonly MemberListed[]
  /** The IP addresses of its host. They are read only if it has no data. */
  readonly addresses: readonly string[]
}

/** A member that was found on its host. */
export interface MemberToDestroy extends MemberPathsState {
  readonly member: string
  readonly home: MemberPaths
  /** The other etcds of its host that have the same data directory. */
  readonly dataDirSharers: readonly { readonly owner: string; readonly isInUse: boolean }[]
}
