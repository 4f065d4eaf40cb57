/** Limits, time estimates and wording that depend on the size of etcd's database. */
const MIN_MS = 60_000

/** Returns a time limit in milliseconds for processing `bytes` at the given rate, plus a minute. */
export const timeForBytes = (bytes: number, bytesPerSecond: number): number =>
  MIN_MS + Math.ceil((bytes / bytesPerSecond) * 1000)

/** The slowest disk allowed for, in bytes a second. A slower one stalls etcd anyway. */
const SLOWEST_DISK = 4 * 1024 * 1024

/** Returns a time limit in milliseconds for etcd to process a whole database of `dbSize` bytes. */
export const timeForDatabase = (dbSize: number): number => timeForBytes(dbSize, SLOWEST_DISK)

/** No member is restarted above this share of its quota: a rollout writes, and etcd stops writes at 100 %. */
const MAX_QUOTA_SHARE = 0.8

export const isNearQuota = (dbSize: number, quota: number): boolean =>
  quota > 0 && dbSize >= MAX_QUOTA_SHARE * quota

/** What helps a database that is near its quota. The steps depend on what fills it. */
export const NEAR_QUOTA_ADVICE = {
  next: 'run the diagnose operation, which shows what fills it and how to free that, or deploy with a larger --quota-backend-bytes in etcd-args',
  advisedFlags: ['quota-backend-bytes'],
}

/** The smallest unused share of a database that is worth freeing to stay below the quota. */
export const MIN_UNUSED_SHARE = 0.1

/** The `defrag-threshold` that selects every database with that much unused space. */
export const MIN_DEFRAG_THRESHOLD = `${100 * MIN_UNUSED_SHARE}% 1MiB`

const MIB = 1024 * 1024

export const inMebibytes = (bytes: number): string => `${(bytes / MIB).toFixed(1)} MiB`

const SIZE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB']

/** Formats bytes with two or three digits: "20 KiB", "1.5 GiB", "512 MiB". */
export const shortSize = (bytes: number): string => {
  const power = SIZE_UNITS.findLastIndex((_, at) => at === 0 || bytes / 1024 ** (at - 1) >= 999.5)
  const number = bytes / 1024 ** power
  return `${Number(number.toFixed(number < 10 ? 1 : 0))} ${SIZE_UNITS[power]}`
}

/** The size of a member's database before and after defragmentation, in bytes. */
export interface Defragmented {
  readonly member: string
  readonly before: number
  readonly after: number
}

/**
 * Returns the free bytes needed to defragment a database with `inUse` bytes in use. etcd fills the new pages
 * to nine tenths (server/storage/backend/backend.go defragdb), and the WAL on the same disk keeps growing.
 */
export const spaceForDefragment = (inUse: number): number => Math.ceil(inUse * 1.2) + 64 * MIB

/**
 * etcd extends the last WAL segment to 64 MB at each start, and preallocates the next. It exits if either
 * fails (server/storage/wal/wal.go SegmentSizeBytes, ReadAll with fileutil.ZeroToEnd, file_pipeline.go).
 */
export const WAL_AT_START = 128 * MIB

/**
 * The database grows by 16 MiB at a time (bbolt db.go AllocSize). A snapshot of the store is written every
 * `snapshot-count` entries.
 */
export const DATA_AT_START = 64 * MIB

/** Disks differ widely in size, so free space is low only if it is low both as a share and in total. */
export const LOW_DISK_SHARE = 0.1
const LOW_DISK_BYTES = 2048 * MIB

/**
 * Returns the bytes that must stay free on a file system with a member's data or WAL. The health check warns
 * below that, so no operation may leave less. The member must be able to start again, and to receive a
 * snapshot of `dbSize` bytes from the leader. Pass 0 for a file system that has only the WAL.
 */
export const memberReserve = (dbSize: number, { totalBytes = 0 }: { readonly totalBytes?: number }): number =>
  Math.max(
    WAL_AT_START + DATA_AT_START,
    dbSize,
    Math.min(Math.ceil(LOW_DISK_SHARE * totalBytes), LOW_DISK_BYTES),
  )

/** Space that a temporary etcd needs on top of its database: two WAL segments of 64 MB, and some growth. */
const SCRATCH_BYTES = 160 * 1024 * 1024

export const spaceForScratch = (size: number): number => size + SCRATCH_BYTES

/** Returns the free bytes needed to save a snapshot of a database and, for `restore`, to test-restore it. */
export const spaceForSnapshot = (dbSize: number, verify: 'digest' | 'restore'): number =>
  dbSize + (verify === 'restore' ? spaceForScratch(dbSize) : 0)
