/*
 * Decides from a member's audit entries which of its crashes count against a rollout. They count from the
 * member's first restart with the change, until the restart operation accepts them or a deploy takes the
 * change back. No other entry moves the start, so a repair cannot clear a crash.
 */
import { isDowngrade } from '../version.js'
import {
  BOOTSTRAPPED_ENTRY,
  JOINED_ENTRY,
  JOINS_ROLLOUT_ENTRY,
  RESTARTED_ENTRY,
  RESTORED_ENTRY,
  ROLLED_ENTRY,
  SETTINGS_ENDED_ENTRY,
  type SettingsHistory,
} from './history.js'

/** An audit entry about the member. `index` is its position in the journal. */
export interface OwnEntry {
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

const begins = ({ what }: OwnEntry, ...texts: readonly string[]): boolean =>
  texts.some((text) => `${what} `.startsWith(`${text} `))

/** `changes` is undefined before 1.3.0, and if a run confirmed the change of an earlier run. */
const parseRolled = (entry: OwnEntry) => {
  if (!begins(entry, ROLLED_ENTRY)) return undefined
  const [version = '', changes] = entry.what.slice(ROLLED_ENTRY.length + 1).split(' changes=')
  return { version, changes: changes?.split(',') }
}

export const lastRestart = (entries: readonly OwnEntry[]): number =>
  entries.findLast((entry) => begins(entry, ROLLED_ENTRY, RESTARTED_ENTRY))?.index ?? Infinity

/**
 * Returns the window that begins at `entry`. If the member joined during a rollout and the journal has
 * nothing from before that, it may replace a member that crashed with this change.
 */
const windowAt = ({ index }: OwnEntry, entries: readonly OwnEntry[]): CrashWindow => {
  const [first, ...later] = entries.filter(
    (entry) =>
      entry.index < index &&
      begins(entry, BOOTSTRAPPED_ENTRY, ROLLED_ENTRY, JOINED_ENTRY, JOINS_ROLLOUT_ENTRY),
  )
  const isFirstChange = !later.some((entry) => parseRolled(entry)?.changes?.includes('version'))
  const isPartial = first !== undefined && begins(first, JOINS_ROLLOUT_ENTRY) && isFirstChange
  return { changedAt: index, start: index, isPartial }
}

const withAcceptance = <T extends CrashWindow>(window: T, entries: readonly OwnEntry[]): T => {
  const accepted = entries.findLast((entry) => begins(entry, RESTARTED_ENTRY))?.index ?? -1
  return accepted > window.start ? { ...window, start: accepted, isPartial: false } : window
}

/**
 * Returns the window of the version that the member runs. A replacement or a restore can return a member to
 * an older version without a rollback. The window is then still that of the later version.
 */
export const releaseWindow = (
  entries: readonly OwnEntry[],
  running: string,
): CrashWindow & { readonly version: string } => {
  let window = { ...WHOLE_JOURNAL, version: '' }
  let isReplaced = false
  const continuesOn = (version: string): boolean =>
    version === window.version || (isReplaced && isDowngrade([window.version], version))
  // Nobody recorded when the member got this version, so every crash since the last record may be on it.
  const unrecorded = (version: string, end: number) => {
    const start = entries.findLast(
      (entry) => entry.index < end && begins(entry, ROLLED_ENTRY, BOOTSTRAPPED_ENTRY),
    )
    return { start: start?.index ?? -1, isPartial: true, version }
  }
  for (const entry of entries) {
    const rolled = parseRolled(entry)
    if (begins(entry, BOOTSTRAPPED_ENTRY)) window = { ...WHOLE_JOURNAL, version: '' }
    if (begins(entry, JOINED_ENTRY, RESTORED_ENTRY)) isReplaced = true
    if (rolled === undefined) continue
    const { version, changes } = rolled
    if (version !== window.version && (changes?.includes('version') || !continuesOn(version)))
      window =
        changes?.includes('version') === false
          ? unrecorded(version, entry.index)
          : { ...windowAt(entry, entries), version }
    if (version === window.version) isReplaced = false
  }
  return withAcceptance(continuesOn(running) ? window : unrecorded(running, Infinity), entries)
}

/** Further settings do not move the start of a staged window, because they may include the earlier ones. */
export const settingsWindow = (
  entries: readonly OwnEntry[],
): CrashWindow & Pick<SettingsHistory, 'state'> => {
  let window: ReturnType<typeof settingsWindow> = { ...WHOLE_JOURNAL, state: 'unknown' }
  for (const entry of entries) {
    const rolled = parseRolled(entry)
    // A member joins with the requested settings, unless it replaces one that may have had them already.
    const mayBeStaged = rolled
      ? rolled.changes === undefined
      : begins(entry, JOINED_ENTRY) && (window.state === 'settled' || window.changedAt === undefined)
    if (rolled?.changes?.includes('settings') || begins(entry, BOOTSTRAPPED_ENTRY, SETTINGS_ENDED_ENTRY))
      window = { ...windowAt(entry, []), state: 'settled' }
    else if (window.state === 'staged') continue
    else if (rolled?.changes?.includes('staged-settings'))
      window = { ...windowAt(entry, []), state: 'staged' }
    else if (mayBeStaged) window = { ...windowAt(entry, entries), state: 'unknown' }
  }
  return withAcceptance(window, entries)
}
