import { existsSync, lstatSync, mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { Failure, errorSentence } from '../failure.js'

export interface NewFile {
  readonly path: string
  readonly text: string
  /** A private file gets mode 0600, and the folders that are created for it 0700. */
  readonly isPrivate: boolean
}

/** Checks whether anything has this name. A symbolic link that points nowhere counts too. */
export const isTaken = (path: string): boolean => {
  try {
    lstatSync(path)
    return true
  } catch {
    return false
  }
}

/** Resolves the symbolic links in an absolute path whose last parts may not exist yet. */
export const realPath = (path: string): string =>
  existsSync(path) ? realpathSync(path) : join(realPath(dirname(path)), basename(path))

/** Returns the root of the Git work tree that an absolute path is in, or undefined if it is in none. */
export const repositoryRoot = (path: string): string | undefined => {
  for (let folder = realPath(path); ; folder = dirname(folder)) {
    if (existsSync(join(folder, '.git'))) return folder
    if (folder === dirname(folder)) return undefined
  }
}

/** Returns the first of `PATH`, `PATH-2`, `PATH-3`, ... that does not exist. */
export const unusedPath = (path: string): string => {
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? path : `${path}-${number}`
    if (!isTaken(candidate)) return candidate
  }
}

/**
 * Writes all of the files or none, and never replaces one. A file that already has its text is left alone.
 * Throws Failure.
 */
export const writeNewFiles = (files: readonly NewFile[]): void => {
  const created: string[] = []
  for (const { path, text, isPrivate } of files) {
    try {
      if (existsSync(path) && readFileSync(path, 'utf8') === text) continue
      mkdirSync(dirname(path), { recursive: true, mode: isPrivate ? 0o700 : 0o777 })
      // The file is noted before it is filled, so that a full disk leaves no half of a key behind.
      writeFileSync(path, '', { flag: 'wx', mode: isPrivate ? 0o600 : 0o666 })
      created.push(path)
      writeFileSync(path, text, { flag: 'r+' })
    } catch (cause) {
      for (const file of created) rmSync(file, { force: true })
      throw new Failure({
        what: `cannot write ${path}`,
        why: isTaken(path) ? 'it exists, and init overwrites no file' : errorSentence(cause),
        next: `choose another place with ${isPrivate ? '--keys-dir' : '--workflow'}`,
        cause,
      })
    }
  }
}
