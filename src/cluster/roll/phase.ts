/** A phase of one member's change, listed in the usual order, or a phase of the whole cluster. */
export type RolloutPhase =
  | 'earlier run' // A change that an earlier run left unconfirmed is confirmed or rolled back.
  | 'gate' // The rest of the cluster must be healthy before the member may be stopped.
  | 'before-member' // The user's hook of that name runs.
  | 'hand over' // Leadership is transferred.
  | 'arm' // The host starts a timer that rolls the change back unless it is confirmed.
  | 'swap' // The new files are switched in.
  | 'restart'
  | 'reboot' // The member's host is rebooted. The phase lasts until the boot has reached etcd.
  | 'defragment' // The member rewrites its database, and does not respond during that.
  | 'add' // A new member is added as a learner.
  | 'start'
  | 'catch up' // The learner receives all data.
  | 'promote' // The learner becomes a voter.
  | 'remove' // The member is removed from the member list.
  | 'move' // The member moves to another address, or its data to another directory.
  | 'prove' // New connections to and from the member verify that its new certificate is accepted.
  | 'join' // The member becomes healthy after its restart.
  | 'soak' // The member must stay healthy for a while.
  | 'compare health' // The member must have no new error, and no newly closed client port.
  | 'confirm' // The rollback timer is cancelled.
  | 'gate after' // The cluster must be healthy again.
  | 'after-member' // The user's hook of that name runs.
  | 'other services' // The services that stopped with the member, or with its host, must run again.
  | 'revert' // A failed change is rolled back.
  // The remaining phases concern the whole cluster.
  | 'look' // The first health check.
  | 'choose' // The wait for unhealthy members, before the next member is chosen.
  | 'compare data' // The members must have the same data.
  | 'whole cluster' // The final health check.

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
  'same process', // etcd has not restarted since it was first seen healthy.
  'answers',
  'same cluster and id',
  'voter',
  'version',
  'no alarm',
  'sees a leader',
  'ready',
  'caught up',
  'links up', // It has connections to its peers.
] as const
export type MemberCondition = (typeof MEMBER_CONDITIONS)[number]

/** The conditions of a healthy cluster, in the order in which they are checked. */
export const CLUSTER_CONDITIONS = [
  'member list',
  'members healthy',
  'one leader',
  'no alarms',
  'room in the database',
  'no timer armed', // No host is waiting to roll back a change.
  'links up',
  'cluster version',
] as const
export type ClusterCondition = (typeof CLUSTER_CONDITIONS)[number]
