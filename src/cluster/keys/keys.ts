/** The keys of a snapshot, and how they differ from those of a running cluster. */
import { count, escapeForLog } from '../../text.js'
import type { AuthState } from '../auth/access.js'
import type { MemberListed } from '../status/answers.js'

/** The facts of a snapshot, from an etcd that was started on it. Revisions are decimal text. */
export interface SnapshotContents {
  readonly revision: string
  /** "0" if it was never compacted. */
  readonly compactRevision: string
  readonly keys: number
  /** HashKV in decimal, at `revision` or the bumped revision. Empty if an old etcd cannot hash that one. */
  readonly hash: string
  readonly sizeBytes: number
  readonly sizeInUseBytes: number
  /** The cluster's version as X.Y; empty if the snapshot has none. */
  readonly release: string
  /** `NOSPACE` or `CORRUPT`, each at most once. */
  readonly alarms: readonly string[]
  readonly authState: AuthState
  /** A lease of a few seconds may expire before it is counted. */
  readonly leases: number
  readonly members: readonly MemberListed[]
}

/** Bytes as a string with one character for each (latin1). Such strings sort like etcd's keys. */
export type Bytes = string

/** One key as etcd stores it. Revisions are decimal text. */
export interface StoredKey {
  readonly key: Bytes
  /** Empty if values were not requested. */
  readonly value: Bytes
  readonly createRevision: string
  readonly modRevision: string
  /** The ID in signed hex; empty if the key has no lease. */
  readonly lease: string
}

/** The keys from `from` up to but not including `to`. To etcd, a `to` of one zero byte means no end. */
export interface KeyRange {
  readonly from: Bytes
  readonly to: Bytes
}

export const ALL_KEYS: KeyRange = { from: '\0', to: '\0' }

/**
 * Returns the range of the keys that begin with `prefix`. Its end is the prefix with the last byte raised by
 * one, which cannot overflow: UTF-8 has no byte 0xff.
 */
export const prefixRange = (prefix: string): KeyRange => {
  const from = Buffer.from(prefix).toString('latin1')
  if (from === '') return ALL_KEYS
  return { from, to: from.slice(0, -1) + String.fromCharCode(from.charCodeAt(from.length - 1) + 1) }
}

/** Sorts prefixes, and drops those that another one covers. */
export const widestPrefixes = (prefixes: readonly string[]): readonly string[] => {
  const widest: string[] = []
  for (const prefix of prefixes.toSorted())
    if (widest.length === 0 || !prefix.startsWith(widest.at(-1)!)) widest.push(prefix)
  return widest
}

export const escapedByte = (byte: Bytes): string => `\\x${byte.charCodeAt(0).toString(16).padStart(2, '0')}`

const MAX_SHOWN_BYTES = 200

/**
 * Makes a key's name safe for one line of a log, because anybody who can write to etcd may have chosen it.
 * The name is cut after 200 bytes. Unless it is printable UTF-8, all bytes outside printable ASCII become
 * `\xNN`.
 */
export const showKey = (key: Bytes): string => {
  const start = key.slice(0, MAX_SHOWN_BYTES)
  const text = Buffer.from(start, 'latin1').toString('utf8')
  const shown = /[\p{Cc}\uFFFD]/u.test(text) ? start.replace(/[^ -~]/g, escapedByte) : text
  return escapeForLog(shown) + (start === key ? '' : '...')
}

export const showPrefix = (prefix: string): string => showKey(prefixRange(prefix).from)

/** The numbers of keys that a restore changes. */
export interface LossCounts {
  /** Keys that were created after the snapshot. */
  readonly gone: number
  /** Keys that get an older value. */
  readonly older: number
  /** Keys that were deleted after the snapshot. */
  readonly back: number
}

export interface PrefixLoss extends LossCounts {
  /** Safe to show. */
  readonly prefix: string
}

/** The effect of a restore on the keys of a running cluster. */
export interface Loss extends LossCounts {
  readonly liveRevision: string
  /** The prefixes with the most changes come first. */
  readonly prefixes: readonly PrefixLoss[]
  /** True if revisions were compared instead of values, which makes `older` an estimate. */
  readonly isEstimate?: boolean
}

const OTHER_KEYS = 'other keys'
const MAX_COUNTED_PREFIXES = 10_000
const MAX_SHOWN_PREFIXES = 20

/** Returns at most the first two directories of a key, such as `/registry/secrets`. Empty if it has none. */
const keyDirectory = (key: Bytes): Bytes =>
  key
    .slice(0, MAX_SHOWN_BYTES)
    .split('/', key.startsWith('/') ? 4 : 3)
    .slice(0, -1)
    .join('/')

const sumLossCounts = (rows: readonly LossCounts[]): LossCounts => {
  const sum = (kind: keyof LossCounts): number => rows.reduce((total, row) => total + row[kind], 0)
  return { gone: sum('gone'), older: sum('older'), back: sum('back') }
}

/**
 * Returns a counter of the keys that a restore deletes, sets back or brings back, grouped by their first two
 * directories. Its result has the largest groups and one row for the rest. Its memory is bounded, however
 * many prefixes there are.
 */
export const lossCounter = () => {
  const byDirectory = new Map<Bytes, Record<keyof LossCounts, number>>()
  return {
    add: (key: Bytes, kind: keyof LossCounts): void => {
      const keyDir = keyDirectory(key)
      const directory = byDirectory.has(keyDir) || byDirectory.size < MAX_COUNTED_PREFIXES ? keyDir : ''
      const counts = byDirectory.get(directory) ?? { gone: 0, older: 0, back: 0 }
      counts[kind]++
      byDirectory.set(directory, counts)
    },
    result: (liveRevision: string): Loss => {
      const size = ({ gone, older, back }: LossCounts): number => gone + older + back
      const rows = [...byDirectory].map(([directory, counts]) => ({ prefix: showKey(directory), ...counts }))
      const named = rows.filter(({ prefix }) => prefix !== '').sort((a, b) => size(b) - size(a))
      const shown = named.slice(0, MAX_SHOWN_PREFIXES - 1)
      const rest = rows.filter((row) => !shown.includes(row))
      const others = rest.length === 0 ? [] : [{ prefix: OTHER_KEYS, ...sumLossCounts(rest) }]
      return { liveRevision, ...sumLossCounts(rows), prefixes: [...shown, ...others] }
    },
  }
}

const describeLoss = ({ gone, older, back }: LossCounts, isEstimate = false): string =>
  [
    gone > 0 && `deletes ${count(gone, 'newer key')}`,
    older > 0 && `sets ${isEstimate ? 'an estimated ' : ''}${count(older, 'key')} back to an older value`,
    back > 0 && `brings back ${count(back, 'deleted key')}`,
  ]
    .filter(Boolean)
    .join(', ')

/** Returns a line for each prefix: "/registry/secrets: the restore deletes 3 newer keys". */
export const lossLines = ({ prefixes, older, isEstimate }: Loss): string[] => [
  ...prefixes.map((row) => `${row.prefix}: the restore ${describeLoss(row, isEstimate)}`),
  ...(isEstimate && older > 0
    ? [
        'the database is too large to compare values, so the estimate includes keys that were rewritten with the same value',
      ]
    : []),
]

/** Describes a snapshot in a few words: "revision 42, 17 keys, etcd 3.5". */
export const describeSnapshotContents = ({ revision, keys, release }: SnapshotContents): string =>
  `revision ${revision}, ${count(keys, 'key')}${release === '' ? '' : `, etcd ${release}`}`

/** A number of keys, with the first names among them. The names are safe to show. */
export interface KeySample {
  readonly count: number
  readonly names: readonly string[]
}

/**
 * The state of a snapshot's key in the cluster. Two states are for keys that are not written because of a
 * lease. `leased`: the key has a lease in the snapshot or the cluster, and `restore-leases` is not `keep`.
 * `expired`: its lease has ended, so etcd would have deleted it anyway.
 */
export type KeyState = 'same' | 'missing' | 'different' | 'leased' | 'expired'

/** The keys that a snapshot has below one prefix, compared with the cluster. */
export interface PrefixSurvey extends Readonly<Record<KeyState, KeySample>> {
  readonly prefix: string
  /** The number of keys that only the cluster has. */
  readonly added: number
  /** The keys to write, in order, each with the revision that it must still have; "0" if it is missing. */
  readonly writes: ReadonlyMap<Bytes, string>
  /** The size of these keys and their values. */
  readonly bytes: number
  /** The SHA-256 of these keys and revisions, in lower-case hex. */
  readonly sha256: string
}

const MAX_NAMES = 20

/** Lists the key names in a sample, and counts the rest: "/a, /b and 7 more". */
export const listSample = ({ count: total, names }: KeySample): string =>
  names.join(', ') + (total > names.length ? ` and ${total - names.length} more` : '')

export const sampleWithKey = ({ count: total, names }: KeySample, key: Bytes): KeySample => ({
  count: total + 1,
  names: names.length < MAX_NAMES ? [...names, showKey(key)] : names,
})

export const joinSamples = (samples: readonly KeySample[]): KeySample => ({
  count: samples.reduce((sum, sample) => sum + sample.count, 0),
  names: samples.flatMap(({ names }) => names).slice(0, MAX_NAMES),
})

export const NO_KEYS: KeySample = { count: 0, names: [] }
