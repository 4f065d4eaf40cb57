import type { AdvisedRun } from '../../failure.js'
import { count } from '../../text.js'
import { formatAge } from '../../time/format.js'

/** What has happened to a member since it got a new version or new settings, according to its host. */
export interface MemberHistory {
  readonly member: string
  /** The version that this history is about, X.Y.Z. A member that was replaced may now run an older one. */
  readonly version: string
  /** The time since the new version or settings were confirmed; absent if the journal lacks that entry. */
  readonly upgradedAgoMs?: number
  /**
   * How often etcd has ended unexpectedly since the change, or since an operator dismissed the earlier
   * crashes by running the restart operation. Absent if systemd is too old to record that.
   */
  readonly crashes?: number
  /** Absent if the journal has no crash. `result` is systemd's, such as `oom-kill`, or empty. */
  readonly lastCrash?: { readonly agoMs: number; readonly result: string }
  /** Set if the journal does not reach back that far, so that there may have been more crashes. */
  readonly isPartial?: true
  /** Set if a person or another tool has given the member an older version since. */
  readonly isUndone?: true
  /** Why the history could not be read, as one clause. */
  readonly unread?: string
}

export interface SettingsHistory extends MemberHistory {
  /**
   * `staged`: the input `stop-after` has given them to only some members. `settled`: no such rollout is open.
   * `unknown`: the journal is incomplete, the member has joined since, or its entries lack `changes=`.
   */
  readonly state: 'staged' | 'settled' | 'unknown'
}

/** What a plan shows about one member while a rollout is unfinished. */
export interface MemberEvidence extends Pick<MemberHistory, 'member' | 'version'> {
  /** Set if the rollout changes only settings. */
  readonly ofSettings?: true
  /** Undefined if the member does not have the change yet. */
  readonly history: MemberHistory | undefined
  readonly findings: readonly string[]
  readonly latencyMs?: number | undefined
  readonly memoryBytes?: number | undefined
}

/** The prefixes of audit entries that later runs read. Hosts have stored them, so they must not change. */
export const ROLLOUT_ENTRY = 'rolled, serves'
export const RESTARTED_ENTRY = 'restarted, and healthy again'
export const BOOTSTRAPPED_ENTRY = 'started as a member of a new cluster,'
export const JOINED_ENTRY = 'joined the cluster'
export const RESTORED_ENTRY = 'restored'
export const REBOOTED_ENTRY = 'rebooted, and healthy again'
export const DATA_MOVED_ENTRY = 'data moved:'
export const STARTED_AFTER_MOVE_ENTRY = 'started where its data had been moved'
export const RESTORE_CANCELLED_ENTRY = 'cancelled an unfinished restore'
export const ONLY_MEMBER_ENTRY = 'made the only member of its cluster'
export const ROLLED_BACK_ENTRY = 'reverted'
export const ALARM_DISARMED_ENTRY = 'alarm NOSPACE disarmed'
export const JOINS_ROLLOUT_ENTRY = 'joins during a staged rollout' // Before a join, if a rollout is open.
export const SETTINGS_ENDED_ENTRY = 'staged settings ended' // A `stop-after` rollout of settings is over.

/** The entries that a run writes after it has stopped a member. They distinguish its work from an outage. */
export const ENTRIES_AFTER_STOP = [
  ROLLOUT_ENTRY,
  RESTARTED_ENTRY,
  BOOTSTRAPPED_ENTRY,
  JOINED_ENTRY,
  RESTORED_ENTRY,
  REBOOTED_ENTRY,
  DATA_MOVED_ENTRY,
  STARTED_AFTER_MOVE_ENTRY,
  RESTORE_CANCELLED_ENTRY,
  ONLY_MEMBER_ENTRY,
]

/** What a restart by a deploy changes, if anything. `staged-settings` go to only some members for now. */
export type RolloutChange = 'version' | 'settings' | 'staged-settings'

export const rolloutEntry = (version: string, changes: readonly RolloutChange[] | undefined): string =>
  `${ROLLOUT_ENTRY} ${version}${changes === undefined ? '' : ` changes=${changes.join() || 'none'}`}`

/** The restart operation is the only way to accept a crash, and needs no login to the host. */
export const ACCEPT_CRASH: AdvisedRun = {
  set: { operation: 'restart', 'stop-after': 'crashed' },
  isFirst: true,
}

export const ROLL_BACK_SETTINGS = 'giving the changed settings their previous values'

export const rollBackVersion = (previous: string | undefined): string =>
  `setting version to ${previous ?? 'the previous release'}`

/** Advises on a crash in a rollout. `stop-after` must be removed, or it would end the rollback at once. */
export const crashAdvice = (member: string, rollBack: string): string =>
  `find the cause in the journal of ${member}; then either roll back by ${rollBack} and removing stop-after, ` +
  'or accept the crash by running restart with stop-after: crashed'

/** Returns, for example, "2 crashes, the last one 3 h ago (oom-kill)". */
export const describeCrashes = ({ crashes, lastCrash, isPartial, unread }: MemberHistory): string => {
  if (unread !== undefined) return `crashes not checked: ${unread}`
  if (crashes === undefined) return 'crashes not checked, because systemd before 235 does not record them'
  if (crashes === 0)
    return isPartial ? 'crashes unknown, because its journal lacks part of the rollout' : 'no crash'
  const times = count(crashes, 'crash', 'crashes')
  if (lastCrash === undefined) return times
  const result = lastCrash.result === '' ? '' : ` (${lastCrash.result})`
  return `${times}, ${crashes > 1 ? 'the last one ' : ''}${formatAge(lastCrash.agoMs)} ago${result}`
}
