import type { HostNetwork, UnresolvedName } from './addresses.js'
import type { AuthObserved } from './auth/users.js'
import type { OldDataListing } from './data/old-data.js'
import type { SnapshotListing, SourceCompared } from './data/snapshots.js'
import type { V2Keys } from './keys/v2-keys.js'
import type { DataIdentity, HostObserved } from './observed-host.js'
import type { MemberHistory, SettingsHistory } from './roll/history.js'
import type { BootFacts } from './roll/restarts.js'
import type { MemberListed } from './status/answers.js'
import type { DataCompared, Divergence } from './status/divergence.js'

/**
 * The result of a TCP connection from the host `from` to the peer address of `to`. If both are the same, it
 * went to the host's own client port, and is listed only if it failed.
 */
export interface PeerLink {
  readonly from: string
  readonly to: string
  /**
   * `probed`: our temporary listener answered, so the route is open and the port was free. `reached`: another
   * process answered. `refused`: nothing listens, but the route is open.
   */
  readonly outcome: 'probed' | 'reached' | 'refused' | 'failed' | 'not-checked'
  /** The cause, for `failed` and `not-checked`. */
  readonly reason: string
}

/** A running cluster as its members report it. */
export interface ClusterObserved {
  readonly clusterId: string
  readonly members: readonly MemberListed[]
  /** Hosts whose etcd reports another cluster ID than most do. */
  readonly elsewhere?: readonly { readonly member: string; readonly clusterId: string }[]
  /** The status of each member that returned one; absent if none did. */
  readonly statuses?: readonly MemberStatus[]
  /**
   * IDs of members that are on none of the observed hosts, but answer at their client URL; absent if none.
   */
  readonly answering?: readonly string[]
  /** IDs that the cluster has removed; read only if an unstarted member's host has another ID's data. */
  readonly removedIds?: readonly string[]
  /** Evidence that members hold different data; absent if none was found. */
  readonly divergence?: Divergence
  /** The reason why the data was not compared, as a clause. */
  readonly dataUnknown?: string
  /** The full result of the data comparison. If the plan is empty, the final health check reuses it. */
  readonly dataCompared?: DataCompared
  /** The alarms that members report; absent if none is raised. */
  readonly alarms?: readonly { readonly memberId: string; readonly alarm: string }[]
}

/** Members whose certificate lacks the permissions in etcd that a roll needs. */
export interface AccessRefused {
  /** Names of members whose certificates share one common name. */
  readonly members: readonly string[]
  /** Common name (CN) of those certificates; empty if it is not known. */
  readonly user: string
  /** etcd's own words. */
  readonly reason: string
}

/** A member that was asked and did not answer as it should. */
export interface SilentMember {
  /** Set if even the status request, which needs no quorum, timed out. */
  readonly statusTimedOut?: true
  readonly member: string
  /** One clause. */
  readonly reason: string
}

/** The status that a member reports. */
export interface MemberStatus {
  /** Name in `hosts`. */
  readonly member: string
  /** X.Y.Z that it serves. */
  readonly version: string
  /** X.Y.Z of its data; empty before 3.6. */
  readonly storageVersion: string
  readonly isLeader: boolean
  /** The size of its database in bytes; absent if not reported. */
  readonly dbSize?: number
  /** The bytes of its database that are in use; absent if not reported. */
  readonly dbSizeInUse?: number
  /** The member's newest revision, as decimal text; absent if not reported. */
  readonly revision?: string
  /** The target (X.Y.Z) of `etcdctl downgrade enable`; absent if no downgrade is enabled, and before 3.6. */
  readonly downgradeTo?: string
  /**
   * Term and commit index, as decimal text. Absent if the member sees no leader, and so may be out of date.
   */
  readonly raft?: { readonly term: string; readonly index: string }
}

/** The result of the check for v2 API data on a member's disks. etcd 3.6 does not start if there is any. */
export interface V2Fact {
  readonly member: string
  /**
   * `none`: no v2 data in the store or the log. `unread-log`: none in the store, but this release's tool does
   * not read the log. `found`: there is some. `unknown`: the check failed.
   */
  readonly kind: 'none' | 'unread-log' | 'found' | 'unknown'
  /** The tool's message, as a clause; empty for `none`. */
  readonly reason: string
}

/** The member list in one member's database, which etcd 3.6 starts with. */
export interface MemberRows {
  readonly member: string
  /** Empty if the database could not be read. */
  readonly rows: readonly MemberListed[]
}

/** Facts that are read only if an upgrade that needs them lies ahead. */
export interface UpgradeFacts {
  /** Whether authentication is on, for an upgrade from 3.4 to 3.5; absent if unknown. */
  readonly authentication?: boolean
  /** Why `authentication` is unknown, although a running 3.4 member was asked. */
  readonly authenticationError?: string
  /** The v2 check of each 3.5 member, and of 3.4 members that have v2 data, for an upgrade to 3.6. */
  readonly v2?: readonly V2Fact[]
  /** The stored member list of each 3.5 member, for an upgrade to 3.6. */
  readonly rows?: readonly MemberRows[]
}

/** The state of one member of a cluster without a quorum, read from its disk whether it runs or not. */
export interface OfflineData {
  readonly member: string
  /** The cluster and the member that the data belongs to. */
  readonly of: DataIdentity
  /** The last entry of its log, decimal text; absent if it could not be found. */
  readonly last?: { readonly term: string; readonly index: string }
  /** The last index that its database has applied, as decimal text; present only if its log ends earlier. */
  readonly appliedBeyondLog?: string
  /** The newest revision of its keys, as decimal text; absent if it could not be read. */
  readonly revision?: string
  /** The member list that it last knew; empty if that could not be read. */
  readonly members: readonly MemberListed[]
  /** IDs of members that have been up, according to its log; absent if it names none. */
  readonly published?: readonly string[]
  /** Further possible members, if its data is contradictory; absent if none. */
  readonly perhaps?: readonly MemberListed[]
  /** IDs of members that are on none of the observed hosts, but answer at their peer URL; absent if none. */
  readonly answering?: readonly string[]
}

/** The hosts and the cluster as they were a moment ago. */
export interface Observed {
  readonly hosts: readonly HostObserved[]
  readonly links: readonly PeerLink[]
  readonly cluster: ClusterObserved | undefined
  /** etcd's cluster version, X.Y.0; read only while a member does not answer, and absent if unknown. */
  readonly clusterVersion?: string
  /** Members whose service is active but whose etcd did not answer, with the reason; absent if none. */
  readonly silentMembers?: readonly SilentMember[]
  /** Certificates that lack the role root; absent if none does, or authentication is off. */
  readonly deniedAccess?: readonly AccessRefused[]
  /** The metrics of a member show that etcd has, or once had, users or roles. */
  readonly hasUsers?: true
  /** The hosts' routes; read only if a member has `listen=` or `peer=`. */
  readonly networks?: readonly HostNetwork[]
  /** Failed lookups of the names of new and moving members; absent if there are none. */
  readonly unresolvedNames?: readonly UnresolvedName[]
  /** Read by a deploy that manages users, or whose cluster may have some. `usersUnread` has the error. */
  readonly users?: AuthObserved
  readonly usersUnread?: string
  /** Facts for a minor upgrade; absent unless one that needs them is requested. */
  readonly upgrade?: UpgradeFacts
  /** Keys of the v2 API; absent if no member enables it or shows such keys, or if they do not matter. */
  readonly v2Keys?: V2Keys
  /** The members' data after a loss of quorum; absent if there is a quorum, or no cluster yet. */
  readonly offlineData?: readonly OfflineData[]
  /** The stored snapshots; read only if the first step of a run takes one, as no other step deletes any. */
  readonly snapshots?: SnapshotListing
  /** The crash history of the upgraded members; read only while an upgrade is unfinished. */
  readonly histories?: readonly MemberHistory[]
  /** The history of each member's settings; read only if members change or leave, or versions differ. */
  readonly settingsHistories?: readonly SettingsHistory[]
  /** The member that the first stage of `stop-after` restarts only if it must: usually the leader. */
  readonly sparedMember?: string
  /** One for each host; read only for `restart` and `reboot`. */
  readonly boots?: readonly BootFacts[]
  /** The data that was set aside; read only for `remove-old-data`. */
  readonly oldData?: OldDataListing
  /** The comparison of the member that gives a backup with the others; absent for other operations. */
  readonly source?: SourceCompared
}

/** Checks whether an earlier run enabled a downgrade, and did not record that it ended. */
export const hasDowngradeMarker = (hosts: readonly Pick<HostObserved, 'hasDowngradeMarker'>[]): boolean =>
  hosts.some(({ hasDowngradeMarker }) => hasDowngradeMarker)

/** Names a cluster for messages: "cluster 8149bcdbc6aad324", or "a cluster of unknown id". */
export const clusterNamed = (id: string | undefined): string =>
  id === undefined || id === '' ? 'a cluster of unknown id' : `cluster ${id}`
