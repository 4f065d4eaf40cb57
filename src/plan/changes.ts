/** The changes that planners decide on, and from which stages are built. */
import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { LinksFixedByRestart } from '../cluster/status/peer-links.js'
import type { Message } from '../message.js'
import type { HostFinding } from './findings.js'
import type { FileChange, Finding, PlannedUnit } from './plan.js'
import type { RestartCause } from './stage.js'

/** All differences between one member and the inputs, grouped by how they are fixed. */
export interface MemberChange {
  readonly member: Member
  readonly host: HostObserved
  /** True if the service is not active, or the member does not answer. */
  readonly down: boolean
  /** True if all members reject its certificate, and a new certificate fixes that. */
  readonly isCertRejected: boolean
  readonly isLeader: boolean
  /** The missing connections that its restart repairs; undefined if none. */
  readonly linksFixedByRestart: LinksFixedByRestart | undefined
  /** The version that it runs, X.Y.Z; empty if unknown. */
  readonly version: string
  /** Set if it stays on `version`, whatever the target's release is. */
  readonly keepsVersion?: true
  /** What a restart must change, each part with its reasons. Empty if the member needs no restart. */
  readonly restartCauses: ReadonlyMap<RestartCause, readonly string[]>
  /** The reasons to correct file modes, owners, the start at boot or the unit's text, without a restart. */
  readonly fileFixReasons: readonly string[]
  /** The reasons to install etcdctl or etcdutl, without a restart. */
  readonly toolInstallReasons: readonly string[]
  /** The reasons to renew its certificate, without a restart. */
  readonly renewalReasons: readonly string[]
  /** Problems that a rolling restart cannot fix. */
  readonly findings: readonly HostFinding[]
  /** The unit that it should have, or our drop-in for another tool's unit. */
  readonly unit: PlannedUnit
  /** Replaces `unit` if its restart is left to a later run. */
  readonly unitIfHeldBack: PlannedUnit
  /** The files that must be written for `unit`; empty if the host has it already. */
  readonly unitFiles: readonly FileChange[]
  readonly notes: readonly Message[]
  /** Problems that its next restart would run into, if this run does not restart it. */
  readonly warnings: readonly Message[]
}

/** A member in `hosts` that must be added to the cluster. */
export interface JoiningMember {
  readonly member: Member
  /** Why it is not a member yet, as a clause. */
  readonly reason: string
  /** Its member ID, if an interrupted run has already added it to the member list. */
  readonly addedId?: string
  readonly replaces?: ReplacedMember
}

export interface ReplacedMember {
  readonly id: string
  /** True if it is still in the member list. It is removed there before its data is touched. */
  readonly isListed: boolean
  readonly isVoter: boolean
  /** Set if it serves until it is removed; absent if it is down or has no data. */
  readonly isServing?: true
}

/** The placeholder for a member ID that cannot be read from the host. */
export const UNKNOWN_MEMBER_ID = 'unknown'

/** A member that must be removed from the cluster. */
export interface LeavingMember {
  readonly member: Member
  readonly reason: string
  readonly id: string
  /** False if it was already removed from the list, and only its host must be cleared. */
  readonly isListed: boolean
  readonly isVoter: boolean
  /** True if it is known to be serving. */
  readonly isServing: boolean
  /** True if the run can stop its service and move its data aside. False if `prune` removes it. */
  readonly isInHosts: boolean
}

/** The members that stay, join and leave, so that the member list matches `hosts`. */
export interface MembershipChange {
  readonly staying: readonly Member[]
  readonly joining: readonly JoiningMember[]
  readonly leaving: readonly LeavingMember[]
  /** Problems that block the change, such as a listed member that is missing from `hosts`. */
  readonly findings: readonly Finding[]
}

export const describeRestartOfAll = ({ members }: Pick<Desired, 'members'>): string =>
  members.length === 1 ? 'restart its member' : `restart all ${members.length} members, one at a time`
