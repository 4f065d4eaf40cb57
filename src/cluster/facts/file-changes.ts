/** Decides whether a file that etcd reads only at its start has changed since then. */

/** By path, whether a file differs from the checksum that was recorded for the running process. */
export type ChecksumChanges = ReadonlyMap<string, boolean>

/** Returns whether any of the files has changed; undefined if the record does not tell. */
export const changedByChecksum = (record: ChecksumChanges, paths: readonly string[]): boolean | undefined => {
  const answers = paths.filter((path) => path !== '').map((path) => record.get(path))
  if (answers.includes(true)) return true
  return answers.includes(undefined) ? undefined : false
}

/** A file is written right after its creation, whose time is known only to the second. */
const WRITE_AFTER_CREATION_S = 3

/** Epoch seconds. A time that is unknown is NaN or 0. */
export interface FileTimes {
  readonly created: number
  readonly modified: number
  /** The ctime: the last change of the content or the metadata. */
  readonly changed: number
}

export interface ProcessStart {
  /** The time by which it had read its files, in epoch seconds (host/sh/lib/load-time.sh). */
  readonly loadedBy: number
  /** The service has not been restarted since the boot. */
  readonly isFirstSinceBoot: boolean
}

/**
 * Decides from timestamps alone, for a file without a recorded checksum. Only the ctime reveals a file that
 * was moved or copied into place with an older mtime, but chmod, chown and an SELinux relabel also set it. A
 * newer ctime is therefore a change, unless the other timestamps show that only metadata has changed.
 */
export const changedByTimestamps = (file: FileTimes, directory: FileTimes, start: ProcessStart): boolean => {
  const isLater = (time: number): boolean => time > start.loadedBy
  // An mtime that differs from the creation time means that the file was rewritten or copied with its mtime.
  const wasWritten =
    isLater(file.modified) || !(Math.abs(file.modified - file.created) < WRITE_AFTER_CREATION_S)
  const wasMovedIn = isLater(directory.modified)
  // Someone may have edited the file, restarted etcd, and copied the original back with `cp -p`, which
  // restores the mtime. A relabel looks the same, except that it also sets the directory's ctime.
  const mayBeCopiedBack = !start.isFirstSinceBoot && !isLater(directory.changed)
  return isLater(file.changed) && (wasWritten || wasMovedIn || mayBeCopiedBack)
}
