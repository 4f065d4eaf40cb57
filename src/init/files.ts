import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { syncContent, syncDirectories } from '../durable.js'
import { Failure, errorSentence } from '../failure.js'
import { realPath } from '../git.js'

export interface NewFile {
  readonly path: string
  readonly text: string
  /** A private file gets mode 0600, and the directories that are created for it 0700. */
  readonly isPrivate: boolean
}

/** A file that may exist, with its whole new text. */
export interface ChangedFile {
  readonly path: string
  readonly text: string
  readonly encoding: 'utf8' | 'utf16le'
}

/** Unlike `existsSync`, this is also true for a dangling symbolic link. */
export const isTaken = (path: string): boolean => {
  try {
    lstatSync(path)
    return true
  } catch {
    return false
  }
}

/** False for a pipe, and for a path that depends on the process, such as that of `@<(command)`. */
export const isPlainFile = (path: string): boolean => {
  try {
    return !/^\/(?:dev\/(?:fd\/|stdin$)|proc\/)/.test(path) && statSync(path).isFile()
  } catch {
    return false
  }
}

/** Returns the first of `NAME`, `NAME-2`, `NAME-3`, ... that is not in use: by default, as a path. */
export const firstUnused = (name: string, isUsed = isTaken): string => {
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? name : `${name}-${number}`
    if (!isUsed(candidate)) return candidate
  }
}

/**
 * Writes all of the files or none. Only `changed` may be overwritten, and a file that already has the same
 * content is skipped. Throws Failure.
 */
export const writeNewFiles = (files: readonly NewFile[], changed?: ChangedFile): void => {
  const created: string[] = []
  const create = (path: string, content: string | Buffer, mode: number): void => {
    // Record the file before writing its content, so that a partial key is removed if the disk is full.
    writeFileSync(path, '', { flag: 'wx', mode })
    created.push(path)
    writeFileSync(path, content, { flag: 'r+' })
    syncContent(path)
  }
  const undo = (path: string, why: string, next: string, cause: unknown): Failure => {
    for (const file of created) rmSync(file, { force: true })
    return new Failure({ what: `cannot write ${path}`, why, next, cause })
  }
  for (const { path, text, isPrivate } of files) {
    try {
      if (existsSync(path) && readFileSync(path, 'utf8') === text) continue
      mkdirSync(dirname(path), { recursive: true, mode: isPrivate ? 0o700 : 0o777 })
      create(path, text, isPrivate ? 0o600 : 0o666)
    } catch (cause) {
      const isInTheWay = isTaken(path) && !created.includes(path)
      const why = isInTheWay ? 'it already exists, and init does not overwrite files' : errorSentence(cause)
      const flags = isPrivate ? '--keys-dir' : '--cluster or --workflow'
      throw undo(path, why, `choose another path with ${flags}`, cause)
    }
  }
  try {
    syncDirectories(...created.map((path) => dirname(path)))
  } catch (cause) {
    throw undo(created.join(', '), errorSentence(cause), 'check the disk, and run init again', cause)
  }
  if (changed === undefined) return
  try {
    // Replace the file atomically. Resolving the path first preserves a symbolic link to it.
    const path = realPath(changed.path)
    const draft = firstUnused(`${path}.new`)
    mkdirSync(dirname(path), { recursive: true })
    create(draft, Buffer.from(changed.text, changed.encoding), existsSync(path) ? statSync(path).mode : 0o666)
    renameSync(draft, path)
    syncDirectories(dirname(path))
  } catch (cause) {
    throw undo(changed.path, errorSentence(cause), 'choose another file with --config', cause)
  }
}
