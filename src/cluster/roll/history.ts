import { type AdvisedRun, runOf } from '../../failure.js'
import { count } from '../../text.js'
import { formatAge } from '../../time/format.js'

/** What has happened to a member since its upgrade, according to systemd on its host. */
export interface MemberHistory {
  readonly member: string
  /** The version that the member runs, X.Y.Z. */
  readonly version: string
  /** The time since etcd-deploy confirmed that version; absent if the journal does not have that entry. */
  readonly upgradedAgoMs?: number
  /**
   * How often etcd has ended unexpectedly since etcd-deploy last restarted it. Absent if systemd is too
   * old to record that.
   */
  readonly crashes?: number
  /** Absent if the journal has no crash. `result` is systemd's, such as `oom-kill`, or empty. */
  readonly lastCrash?: { readonly agoMs: number; readonly result: string }
  /** Set if the journal does not reach back to that restart. A crash before a reboot is then not counted. */
  readonly isPartial?: true
  /** Why the history could not be read, as one clause. */
  readonly unread?: string
}

/** What a plan shows about one member while an upgrade is unfinished. */
export interface MemberEvidence extends Pick<MemberHistory, 'member' | 'version'> {
  /** Undefined if the member is not upgraded yet. */
  readonly history: MemberHistory | undefined
  readonly findings: readonly string[]
  readonly latencyMs?: number | undefined
}

/** The audit entries that begin a history. Hosts have stored these texts, so they must not change. */
export const ROLLED_ENTRY = 'rolled, serves'
export const RESTARTED_ENTRY = 'restarted, and healthy again'

/** A restart begins a new history, so it is how a user accepts a crash without logging in to the host. */
export const ACCEPT_CRASH: AdvisedRun = { ...runOf('restart'), isFirst: true }

export const crashAdvice = (member: string, previousVersion: string | undefined): string =>
  `find the cause in the journal of ${member}; then either roll back by setting version to ${previousVersion ?? 'the previous release'}, ` +
  'or accept the crash with the restart operation, which restarts every member, and deploy again'

/** Returns, for example, "2 crashes, the last one 3 h ago (oom-kill)". */
export const describeCrashes = ({ crashes, lastCrash, isPartial, unread }: MemberHistory): string => {
  if (unread !== undefined) return `crashes not checked: ${unread}`
  if (crashes === undefined) return 'crashes not checked, because systemd before 235 does not record them'
  if (crashes === 0) return isPartial ? 'no crash since the service was last started' : 'no crash'
  const times = count(crashes, 'crash', 'crashes')
  if (lastCrash === undefined) return times
  const result = lastCrash.result === '' ? '' : ` (${lastCrash.result})`
  return `${times}, ${crashes > 1 ? 'the last one ' : ''}${formatAge(lastCrash.agoMs)} ago${result}`
}
