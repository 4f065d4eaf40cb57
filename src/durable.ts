/** Syncs files on the runner to disk, so that they survive a power loss. */
import { closeSync, fsyncSync, openSync } from 'node:fs'
import { dirname, resolve } from 'node:path'

/** The directory is not readable, or its file system or platform cannot sync directories. */
const UNSUPPORTED = new Set(['EACCES', 'EBADF', 'EINVAL', 'EISDIR', 'ENOTSUP', 'EPERM', 'EROFS'])

const syncPath = (path: string, flags: string): void => {
  const descriptor = openSync(path, flags)
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

const withParents = (path: string): readonly string[] =>
  path === dirname(path) ? [path] : [path, ...withParents(dirname(path))]

/**
 * Syncs directories on the runner, so that their new and renamed files keep their names after a power loss.
 * Their parents are synced too, because they may be just as new.
 */
export const syncDirectories = (...directories: readonly string[]): void => {
  for (const path of new Set(directories.flatMap((directory) => withParents(resolve(directory))))) {
    try {
      syncPath(path, 'r')
    } catch (error) {
      if (!UNSUPPORTED.has((error as NodeJS.ErrnoException).code ?? '')) throw error
    }
  }
}

/** Syncs the content, but not the name, of a file that was just written on the runner. */
export const syncContent = (path: string): void => syncPath(path, 'r+')

/** Syncs the content and the name of a file that was just written on the runner. */
export const syncFile = (path: string): void => {
  syncContent(path)
  syncDirectories(dirname(path))
}
