/** The changes that planners decide on, and from which stages are built. */
import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import type { LinksFixedByRestart } from '../cluster/status/peer-links.js'
import type { Message } from '../message.js'
import type { HostFinding } from './findings.js'
import type { PlannedUnit, Finding } from './plan.js'
import type { Restarted } from './stage.js'

/** All differences between one member and the inputs, grouped by how they are fixed. */
export interface MemberChange {
  readonly member: Member
  readonly host: HostObserved
  /** True if the service is not active, or the member does not answer. */
  readonly down: boolean
  /** True if all members reject its certificate (`isCutOff`), and a new certificate fixes that. */
  readonly cutOff: boolean
  readonly isLeader: boolean
  /** The missing connections that its restart repairs; undefined if none. */
  readonly repairedLinks: LinksFixedByRestart | undefined
  /** The version that it runs, X.Y.Z; empty if unknown. */
  readonly version: string
  /** Set if it stays on `version`, whatever the target's release is. */
  readonly keepsVersion?: true
  /** The parts that need a restart, each with its reasons. */
  readonly parts: ReadonlyMap<Restarted, readonly string[]>
  /** `correct`, `tools` and `renew` list the reasons for changes that need no restart. */
  readonly correct: readonly string[]
  readonly tools: readonly string[]
  readonly renew: readonly string[]
  /** Problems that a rolling restart cannot fix. */
  readonly findings: readonly HostFinding[]
  /** The text that its unit should have. */
  readonly unit: string
  /** Set for an adopted member, whose `unit` is our drop-in. */
  readonly override?: Pick<PlannedUnit, 'config' | 'flags'>
  /** True if the unit on the host differs from `unit`. */
  readonly rewritesUnit: boolean
  readonly notes: readonly Message[]
  /** Problems that its next restart would run into, if this run does not restart it. */
  readonly warnings: readonly Message[]
}

/** A member in `hosts` that must be added to the cluster. */
export interface JoiningMember {
  readonly member: Member
  /** Why it is not a member yet, as a clause. */
  readonly reason: string
  /** The ID of its entry, if an interrupted run has added it already. */
  readonly added?: string
  /** The member on this host that it replaces, if any. */
  readonly replaces?: ReplacedMember
}

export interface ReplacedMember {
  readonly id: string
  /** True if it is still in the member list. It is removed there before its data is touched. */
  readonly listed: boolean
  readonly votes: boolean
  /** Set if it serves until it is removed; absent if it is down or has no data. */
  readonly serves?: true
}

/** The placeholder for a member ID that cannot be read from the host. */
export const UNKNOWN_MEMBER_ID = 'unknown'

/** A member that must be removed from the cluster. */
export interface LeavingMember {
  readonly member: Member
  readonly reason: string
  readonly id: string
  /** False if it was already removed from the list, and only its host must be cleared. */
  readonly listed: boolean
  readonly votes: boolean
  /** True if it is known to be serving. */
  readonly up: boolean
  /** True if its host is in `hosts`, so that its service can be stopped and its data moved aside. */
  readonly reached: boolean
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
