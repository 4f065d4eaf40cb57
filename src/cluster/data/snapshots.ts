/** Types for stored snapshots, and for the operations that use them. */
import { fileTimestamp } from '../../time/format.js'
import type { AmbiguousLine } from '../keys/prefixes.js'

/** The snapshot that `restore-from` asks for. */
export type RestoreFrom =
  | { readonly kind: 'latest' }
  /** The newest snapshot that is not later than `time`, which is ISO 8601 in UTC. */
  | { readonly kind: 'time'; readonly time: string }
  /** A file in `snapshot-dir`, or an old data directory, on any host. */
  | { readonly kind: 'name'; readonly name: string }
  /** An absolute path on the host of `member`, or without it on any host. */
  | { readonly kind: 'path'; readonly path: string; readonly member?: string }
  /** A file on the runner. */
  | { readonly kind: 'file'; readonly path: string }

/** The request to restore a cluster, or single keys. */
export interface RestoreRequest {
  readonly from: RestoreFrom
  /** The ID of the cluster that is there now, in lower-case hex; empty if `confirm` is not set. */
  readonly confirm: string
  /** Names of members whose hosts are permanently lost. */
  readonly gone: readonly string[]
  /** A database without etcd's digest at its end is accepted. */
  readonly allowUnhashed: boolean
  /** Prefixes of the keys that are written into the running cluster; none: the whole cluster is restored. */
  readonly keys: readonly string[]
  /** Those of `keys` that can be read in other ways too; absent if there are none. */
  readonly unclear?: readonly AmbiguousLine[]
  /** Keys whose values differ are written too. */
  readonly overwrite: boolean
  /** What happens to keys that have a lease; absent if `restore-leases` is not set. */
  readonly leases?: 'keep' | 'revoke'
}

/** The request to destroy a cluster. */
export interface DestroyRequest {
  /** The ID of the cluster, in lower-case hex. Empty only in a plan. */
  readonly confirm: string
  /** Names of members whose hosts are permanently lost. */
  readonly gone: readonly string[]
  /** The data is deleted instead of set aside. */
  readonly removeData: boolean
}

/** A value of `snapshot-keep`. */
export interface KeepSetting {
  readonly count: number
  /** The start of the run that was given it, ISO 8601 in UTC. */
  readonly time: string
}

/** The result of comparing the member that gives a snapshot with others, unless that refuses the snapshot. */
export type SourceCompared =
  /** These members have the same keys, whose number is `keys`. */
  | { readonly kind: 'same'; readonly members: readonly string[]; readonly keys?: number | undefined }
  /** No comparison was possible. `reason` is one clause. */
  | { readonly kind: 'unknown'; readonly reason: string }

/** A snapshot in `snapshot-dir` on one host. */
export interface StoredSnapshot {
  readonly name: string
  /** The member whose host has it. */
  readonly member: string
  readonly path: string
  /** Lower-case hex. */
  readonly clusterId: string
  /** Decimal text. */
  readonly revision: string
  /** The time when it was taken, ISO 8601 in UTC. */
  readonly time: string
  /** Bytes. */
  readonly size: number
  /** X.Y.Z of the member that it came from; empty if that was not recorded. */
  readonly release: string
  /** The digest that it had when it was taken, in lower-case hex; empty if that was not recorded. */
  readonly sha256: string
  /** A test restore had the data of its member. */
  readonly proven: boolean
  /** Whether another member had the same data as its member; absent if that was not recorded. */
  readonly compared?: boolean
  /** The operation that took it; absent if that was not recorded, and it then counts as a backup's. */
  readonly takenBy?: string
  /** The `snapshot-keep` that was last given when it was taken; absent if there was none. */
  readonly keep?: KeepSetting
  /** Set if an unfinished restore needs it. */
  readonly inUse?: true
  /** False if its size shows that the file is cut off. */
  readonly complete: boolean
}

/** A file in `snapshot-dir`, with the record that was written beside it. */
export interface SnapshotListed extends Pick<
  StoredSnapshot,
  'name' | 'size' | 'release' | 'sha256' | 'proven' | 'compared' | 'takenBy' | 'keep' | 'inUse'
> {
  /** The size when it was taken; its present size if that was not recorded. */
  readonly recordedSize: number
}

/** The snapshots on the hosts. */
export interface SnapshotListing {
  /** The newest first. */
  readonly found: readonly StoredSnapshot[]
  /** The number of hosts that were asked, and of those that could be read. */
  readonly hosts: number
  readonly hostsRead: number
}

/** The snapshot that a restore uses. It was read to its end and verified. */
export interface ChosenSnapshot {
  /** The file's name, without its folder. */
  readonly name: string
  /** The member whose host has it; empty if it is on the runner. */
  readonly member: string
  readonly path: string
  /** The digest of the decrypted and decompressed file, in lower-case hex. */
  readonly sha256: string
  /** The size of the decrypted and decompressed file, in bytes. */
  readonly size: number
  /** False if it lacks etcd's digest, so that `snapshot restore` needs `--skip-hash-check`. */
  readonly hasHash: boolean
  /** X.Y of its cluster, from the database; empty if the database has none. */
  readonly minor: string
  /** X.Y.Z of the member that it came from; empty if that was not recorded. */
  readonly release: string
  /** The cluster's ID, the revision and the time (ISO 8601) come from its name, and are empty otherwise. */
  readonly clusterId: string
  readonly revision: string
  readonly time: string
  /** Set if it is the database of data that was set aside. The three fields above then describe that data. */
  readonly isOldData?: true
  /** Set if it comes from a big-endian host (s390x). */
  readonly isBigEndian?: true
}

/** The counts of keys below one prefix that differ between a snapshot and the cluster. */
export interface PrefixDifference {
  readonly prefix: string
  /** Keys that only the cluster has. */
  readonly onlyInCluster: number
  /** Keys that only the snapshot has. */
  readonly onlyInSnapshot: number
  /** Keys that were written after the snapshot. */
  readonly changed: number
}

/** The result of a restore, or the forecast of its plan. */
export interface Restored {
  readonly snapshot: ChosenSnapshot
  /** The newest revision in the snapshot, in decimal; absent until a scratch member has read it. */
  readonly revision?: string | undefined
  /** The number of revisions that the old cluster had after the snapshot, in decimal; absent if unknown. */
  readonly lostRevisions?: string | undefined
  /** Absent if the old data could not be compared. */
  readonly differences?: readonly PrefixDifference[] | undefined
  /** The number of keys that `restore-keys` wrote. */
  readonly keysWritten?: number | undefined
}

/** The facts that show whether a file is a whole snapshot. */
export interface SnapshotFileFacts {
  /** Its first 512 bytes. */
  readonly head: Buffer
  /** Bytes. */
  readonly size: number
  /** The digest of the whole file, in lower-case hex. */
  readonly sha256: string
  /** Its last 32 bytes are the SHA-256 of the rest. */
  readonly digestMatches: boolean
  /** The pages that list its buckets, for `readDatabase`. */
  readonly pages: readonly string[]
}

/** Returns the milliseconds from a snapshot to a later time, both in ISO 8601. Never negative. */
export const ageAt = ({ time }: Pick<StoredSnapshot, 'time'>, later: string): number =>
  Math.max(0, Date.parse(later) - Date.parse(time))

/** Errors of etcd on a record, and of bbolt on a page, that it cannot read. */
const UNREADABLE = [
  /\b(?:failed to|cannot) unmarshal (?:mvccpb\.KeyValue|event|value|lease)/,
  /\binvalid (?:database|meta pages|freelist page)\b|\bchecksum error\b|\bPage expected to be\b/,
  /\bfailed to get all reachable pages\b|\bsnapshot file integrity check failed\b/,
]

export const isDamagedSnapshotError = (error: string): boolean => UNREADABLE.some((sign) => sign.test(error))

/**
 * Cuts from an error of `snapshot status` the key and value that it quotes if it cannot decode them. They may
 * hold a secret.
 */
export const withoutQuotedRecord = (error: string): string =>
  error.replace(/(cannot unmarshal value), key: [^]*/, '$1')

/** gitignore patterns for snapshots on the runner, including those that are still being written. */
export const SNAPSHOT_PATTERNS: readonly string[] = ['', '.part', '.age', '.age.part'].map(
  (suffix) => `etcd-*Z-rev*.db${suffix}`,
)

const TIMESTAMP = /(\d{4})(\d\d)(\d\dT\d\d)(\d\d)(\d\dZ)/
const MAX_NAMES = 30

/**
 * Returns a snapshot's name, followed by the names to use if it is taken. Each alternative has a timestamp
 * one second later instead of a suffix, so that every release of etcd-deploy can list, restore and delete it.
 */
export const candidateSnapshotNames = (name: string): readonly string[] => {
  const timestamp = TIMESTAMP.exec(name)?.[0]
  if (timestamp === undefined) return [name]
  const time = Date.parse(timestamp.replace(TIMESTAMP, '$1-$2-$3:$4:$5'))
  return Array.from({ length: MAX_NAMES }, (_, seconds) =>
    name.replace(timestamp, fileTimestamp(new Date(time + seconds * 1000))),
  )
}
