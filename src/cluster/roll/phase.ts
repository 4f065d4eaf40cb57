/** A phase of one member's change, listed in the usual order, or a phase of the whole cluster. */
export type RolloutPhase =
  /** A change that an earlier run left unconfirmed is confirmed or rolled back. */
  | 'earlier run'
  /** The rest of the cluster must be healthy before the member may be stopped. */
  | 'gate'
  | 'before-member'
  /** Leadership is transferred, the rollback timer is started, and the new files are switched in. */
  | 'hand over'
  | 'arm'
  | 'swap'
  | 'restart'
  /** The member's host is rebooted. The phase lasts until the boot has reached etcd. */
  | 'reboot'
  /** The member rewrites its database, and does not respond during that. */
  | 'defragment'
  /** The member is added as a learner, is started, receives all data, and gets its vote. */
  | 'add'
  | 'start'
  | 'catch up'
  | 'promote'
  /** The member is removed from the member list. */
  | 'remove'
  /** The member moves to another address, or its data to another directory. */
  | 'move'
  /** New connections to and from the member show that its new certificate is accepted. */
  | 'prove'
  /** The member becomes healthy after its restart. */
  | 'join'
  /** The member must stay healthy for a while. */
  | 'soak'
  /** The member must have no error, and no closed client port, that it did not have before its restart. */
  | 'compare health'
  | 'confirm'
  | 'gate after'
  | 'after-member'
  /** The services that stopped with the member, or with its host, must run again. */
  | 'other services'
  | 'revert'
  /** Phases of the cluster: first check, wait for unhealthy members, data comparison, final health check. */
  | 'look'
  | 'choose'
  | 'compare data'
  | 'whole cluster'

/** A finished phase. Times are milliseconds on one clock. */
export interface PhaseSpan {
  /** The member's name; empty for the whole cluster. */
  readonly member: string
  readonly phase: RolloutPhase
  readonly from: number
  readonly to: number
  /** True if the phase succeeded. */
  readonly ok: boolean
  /** The last check of a phase that waited for something. */
  readonly verdict?: PhaseVerdict
}

/** The final result of a health check. */
export interface PhaseVerdict {
  readonly ok: boolean
  /** The condition that did not hold; empty if all did, or it has no name. */
  readonly condition: string
  /** One clause; empty if all held. */
  readonly reason: string
}

/** The progress of a roll. */
export interface RolloutProgress {
  /** Members that were changed and confirmed, in order. */
  readonly rolled: readonly string[]
  readonly reverted: string | undefined
  /** Members that needed the change but were not touched. */
  readonly untouched: readonly string[]
}

/** A member as the last observation of a rolling restart showed it. */
export interface MemberObserved {
  readonly member: string
  /** X.Y.Z that it serves; empty if it did not answer. */
  readonly version: string
  readonly isLeader: boolean
  /** True if it serves linearizable reads. */
  readonly ready: boolean
  /** systemd's words: "active/running"; empty if its host did not answer. */
  readonly state: string
}

/** The conditions of a healthy member, in the order in which they are checked. */
export const MEMBER_CONDITIONS = [
  'host answers',
  'restarted',
  'service runs',
  'same process',
  'answers',
  'same cluster and id',
  'voter',
  'version',
  'no alarm',
  'sees a leader',
  'ready',
  'caught up',
  'links up',
] as const
export type MemberCondition = (typeof MEMBER_CONDITIONS)[number]

/** The conditions of a healthy cluster, in the order in which they are checked. */
export const CLUSTER_CONDITIONS = [
  'member list',
  'members healthy',
  'one leader',
  'no alarms',
  'room in the database',
  'no timer armed',
  'links up',
  'cluster version',
] as const
export type ClusterCondition = (typeof CLUSTER_CONDITIONS)[number]
