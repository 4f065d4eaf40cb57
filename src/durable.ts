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

/**
 * Syncs a directory on the runner, so that its new and renamed files keep their names after a power loss.
 * Its parents are synced too, because they may be just as new.
 */
export const syncDirectory = (directory: string): void => {
  for (let path = resolve(directory); ; path = dirname(path)) {
    try {
      syncPath(path, 'r')
    } catch (error) {
      if (!UNSUPPORTED.has((error as NodeJS.ErrnoException).code ?? '')) throw error
    }
    if (path === dirname(path)) return
  }
}

/** Syncs the content and the name of a file that was just written on the runner. */
export const syncFile = (path: string): void => {
  syncPath(path, 'r+')
  syncDirectory(dirname(path))
}
