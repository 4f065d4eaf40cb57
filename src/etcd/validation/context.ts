/** What the checks of flag values know about one start of etcd, and what they report. */
import { compareMinors } from '../../cluster/version.js'

export interface StartContext {
  /** The release, X.Y.Z. */
  readonly version: string
  /** The release is unknown or newer than the flag table, so it may have values that are not listed here. */
  readonly allowsUnknownValues: boolean
  /** False for a config file, and if the settings may end up in one. etcd parses some keys differently. */
  readonly isCommandLine: boolean
  /** The names of the flags that are set. */
  readonly names: readonly string[]
  /** Returns a flag's value, or `fallback` if it is known to be unset. Undefined if the value is unknown. */
  readonly get: (name: string, fallback?: string) => string | undefined
}

export interface Objection {
  /** A clause that follows the flag and its value. */
  readonly problem: string
  /** The fix, as a clause. */
  readonly next: string
}

export type ValueCheck = (value: string, context: StartContext) => Objection | undefined

/** Checks whether the release belongs to `minor` (X.Y) or a later one. */
export const isSinceMinor = ({ version }: StartContext, minor: string): boolean =>
  compareMinors(version, `${minor}.0`) >= 0
