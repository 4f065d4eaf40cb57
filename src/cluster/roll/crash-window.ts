/**
 * Decides which crashes of a member count against a rollout, from the audit entries that etcd-deploy writes
 * to its host's journal. This "window" begins at the member's first restart with the change. It begins anew
 * when an operator accepts the crashes by running the restart operation (RESTARTED_ENTRY), or a deploy rolls
 * the change back. A restart that changes neither version nor settings does not move it.
 */
import { isDowngrade } from '../version.js'
import {
  BOOTSTRAPPED_ENTRY,
  ENTRIES_AFTER_STOP,
  JOINED_ENTRY,
  JOINS_ROLLOUT_ENTRY,
  RESTARTED_ENTRY,
  RESTORED_ENTRY,
  ROLLOUT_ENTRY,
  SETTINGS_ENDED_ENTRY,
  type SettingsHistory,
} from './history.js'

/** An audit entry about the member. `index` is its position in the journal. */
export interface AuditEntry {
  readonly index: number
  readonly what: string
}

export interface CrashWindow {
  /** The position of the entry that records the change; absent if the journal does not have it. */
  readonly changedAt?: number
  /** Crashes after this position count. */
  readonly start: number
  /** True if earlier crashes would count too, but are not in the journal. */
  readonly isPartial: boolean
}

const WHOLE_JOURNAL: CrashWindow = { start: -1, isPartial: true }

const startsWithAny = ({ what }: AuditEntry, ...texts: readonly string[]): boolean =>
  texts.some((text) => `${what} `.startsWith(`${text} `))

/**
 * Parses an entry such as "rolled, serves 3.6.5 changes=version,settings". `changes` is undefined if the
 * entry lacks that field, as it does if a run confirmed the change of an earlier run.
 */
const parseRolloutEntry = (entry: AuditEntry) => {
  if (!startsWithAny(entry, ROLLOUT_ENTRY)) return undefined
  const [version = '', changes] = entry.what.slice(ROLLOUT_ENTRY.length + 1).split(' changes=')
  return { version, changes: changes?.split(',') }
}

/** Returns the position of the last start by any run. Without one, Infinity: no crash comes after it. */
export const lastRestart = (entries: readonly AuditEntry[]): number =>
  entries.findLast((entry) => startsWithAny(entry, ...ENTRIES_AFTER_STOP))?.index ?? Infinity

/**
 * Returns a function for the window that begins at an entry. It is partial if the member was added during a
 * rollout (JOINS_ROLLOUT_ENTRY, unlike JOINED_ENTRY for any join) and has had no new version since: it may
 * have replaced a member that crashed with this change.
 */
const windowFinder = (entries: readonly AuditEntry[]): ((entry: AuditEntry) => CrashWindow) => {
  const oldest = entries.find((entry) =>
    startsWithAny(entry, BOOTSTRAPPED_ENTRY, ROLLOUT_ENTRY, JOINED_ENTRY, JOINS_ROLLOUT_ENTRY),
  )
  const addedAt = oldest && startsWithAny(oldest, JOINS_ROLLOUT_ENTRY) ? oldest.index : Infinity
  const newVersionAt =
    entries.find((entry) => parseRolloutEntry(entry)?.changes?.includes('version'))?.index ?? Infinity
  return ({ index }) => ({
    changedAt: index,
    start: index,
    isPartial: addedAt < index && index <= newVersionAt,
  })
}

const skipAcceptedCrashes = <T extends CrashWindow>(window: T, entries: readonly AuditEntry[]): T => {
  const accepted = entries.findLast((entry) => startsWithAny(entry, RESTARTED_ENTRY))?.index ?? -1
  return accepted > window.start ? { ...window, start: accepted, isPartial: false } : window
}

/**
 * Returns the window of the version that the member runs. Only a deploy rolls a version back. If anything
 * else took the member from 3.6 back to 3.5, say, the window remains that of 3.6, whose crashes still count.
 * `isUndone` is set if that was neither a replacement nor a restore, but a person or another tool.
 */
export const releaseWindow = (
  entries: readonly AuditEntry[],
  runningVersion: string,
): CrashWindow & { readonly version: string; readonly isUndone?: true } => {
  const windowAt = windowFinder(entries)
  let window = { ...WHOLE_JOURNAL, version: '' }
  let lastRecordedStart = -1
  let wasReplacedOrRestored = false
  const windowCovers = (version: string): boolean =>
    version === window.version || isDowngrade([window.version], version)
  // No entry records when the member got this version, so any crash since the last entry may be on it.
  const unrecordedWindow = (version: string) => ({ start: lastRecordedStart, isPartial: true, version })
  for (const entry of entries) {
    const rollout = parseRolloutEntry(entry)
    if (startsWithAny(entry, BOOTSTRAPPED_ENTRY)) {
      window = { ...WHOLE_JOURNAL, version: '' }
      lastRecordedStart = entry.index
    }
    if (startsWithAny(entry, JOINED_ENTRY, RESTORED_ENTRY)) wasReplacedOrRestored = true
    if (rollout === undefined) continue
    const { version, changes } = rollout
    // False if the member got its version before this restart. Undefined if the entry does not tell.
    const setsVersion = changes?.includes('version')
    if (version !== window.version && ((setsVersion ?? !wasReplacedOrRestored) || !windowCovers(version))) {
      if (setsVersion === false) window = unrecordedWindow(version)
      else window = { ...windowAt(entry), version }
    }
    if (version === window.version) wasReplacedOrRestored = false
    lastRecordedStart = entry.index
  }
  if (!windowCovers(runningVersion)) window = unrecordedWindow(runningVersion)
  const isUndone = window.version !== runningVersion && !wasReplacedOrRestored
  return { ...skipAcceptedCrashes(window, entries), ...(isUndone && { isUndone }) }
}

/**
 * Returns the window of the member's settings, with their state:
 * - `staged`: a rollout gave them to only some members. Further staged settings do not move the window's
 *   start, because they may include the earlier ones.
 * - `settled`: no such rollout is open.
 * - `unknown`: the journal does not tell.
 */
export const settingsWindow = (
  entries: readonly AuditEntry[],
): CrashWindow & Pick<SettingsHistory, 'state'> => {
  const windowAt = windowFinder(entries)
  let window: ReturnType<typeof settingsWindow> = { ...WHOLE_JOURNAL, state: 'unknown' }
  for (const entry of entries) {
    const rollout = parseRolloutEntry(entry)
    // The entry of a join does not tell whether the new member's settings are staged. A member that replaces
    // another during a rollout takes over its window.
    const mayBeStaged = rollout
      ? rollout.changes === undefined
      : startsWithAny(entry, JOINED_ENTRY) && (window.state === 'settled' || window.changedAt === undefined)
    const endsStaging = startsWithAny(entry, BOOTSTRAPPED_ENTRY, SETTINGS_ENDED_ENTRY)
    const fromHere = { changedAt: entry.index, start: entry.index, isPartial: false }
    if (endsStaging || rollout?.changes?.includes('settings')) window = { ...fromHere, state: 'settled' }
    else if (window.state === 'staged') continue
    else if (rollout?.changes?.includes('staged-settings'))
      // A member that joined during this rollout may have replaced one that crashed with these settings.
      window = { ...(window.state === 'settled' ? fromHere : windowAt(entry)), state: 'staged' }
    else if (mayBeStaged) window = { ...windowAt(entry), state: 'unknown' }
  }
  return skipAcceptedCrashes(window, entries)
}
