/**
 * Finds the partial snapshots that killed runs left in `snapshot-download`. They may be unencrypted. Runs on
 * several machines can share that directory, so neither a process ID nor a clock shows whether a file is in
 * use. Instead, a running download keeps changing its file's modification time.
 */
import { type FileHandle, lstat, readdir, unlink } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

const PARTIAL_SNAPSHOT = /^etcd-[0-9a-f]{1,16}-\d{8}T\d{6}Z-rev\d{1,20}\.db(?:\.age)?\.part$/

const TOUCH_EVERY_MS = 250
const ABANDONED_AFTER_MS = 5000

/** Marks a partial file as in use, even while no data arrives, until the returned function is called. */
export const keepInUse = (file: FileHandle): (() => void) => {
  const touch = (): void => void file.utimes(new Date(), new Date()).catch(() => undefined)
  const timer = setInterval(touch, TOUCH_EVERY_MS).unref()
  return () => clearInterval(timer)
}

/**
 * Deletes the partial snapshots that no run is writing, and returns their names. Takes a few seconds only if
 * there are any. Ignores files that it cannot delete, because they must not block a backup.
 */
export const removeAbandonedDownloads = async (directory: string): Promise<readonly string[]> => {
  const modifiedAt = async (name: string): Promise<number | undefined> =>
    (await lstat(join(directory, name)).catch(() => undefined))?.mtimeMs
  const removeIfAbandoned = async (name: string): Promise<readonly string[]> => {
    const before = await modifiedAt(name)
    for (let waited = 0; waited < ABANDONED_AFTER_MS; waited += TOUCH_EVERY_MS) {
      await sleep(TOUCH_EVERY_MS)
      if ((await modifiedAt(name)) !== before) return []
    }
    return unlink(join(directory, name)).then(
      () => [name],
      () => [],
    )
  }
  const names = (await readdir(directory).catch(() => [])).filter((name) => PARTIAL_SNAPSHOT.test(name))
  return (await Promise.all(names.map(removeIfAbandoned))).flat()
}
