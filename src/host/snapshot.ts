/**
 * Prepares, verifies and stores a snapshot on a host, and downloads it to the runner. While a snapshot is
 * unfinished, a symlink in `markerDir` points to its directory, so that a later run can clean up there.
 */

import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { type FileHandle, open, rename, rm, statfs } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { Readable, Transform } from 'node:stream'
import type { ReadableStream } from 'node:stream/web'
import { candidateSnapshotNames, SNAPSHOT_PATTERNS, type StoredSnapshot } from '../cluster/data/snapshots.js'
import { parentOf } from '../cluster/paths.js'
import { inMebibytes } from '../cluster/sizes.js'
import { syncDirectories } from '../durable.js'
import { errorChain, errorClause, Failure, RETRY, retryAfter } from '../failure.js'
import { ignoreInGit } from '../git.js'
import { keepInUse, removeAbandonedDownloads } from '../partial-downloads.js'
import type { HostSession } from '../ssh/host-session.js'
import { formatByteProgress } from '../time/format.js'
import { nonEmptyLines } from './etcdctl.js'
import { explainStderr, describeHost, runScript } from './run-script.js'
import { sh } from './scripts.js'

/** Time limit for reading or syncing a large file on a slow disk. */
const LARGE_FILE_TIMEOUT_MS = 900_000

/**
 * Creates a private directory in `dir` for a snapshot of `neededBytes`, and returns the path to save the
 * snapshot at. A missing `dir` is created with mode 0700 and owner root. Removes leftovers of failed
 * attempts. Throws Failure, also if there is not enough space.
 */
export const prepareSnapshot = async (
  session: HostSession,
  dir: string,
  neededBytes: number,
  markerDir: string,
): Promise<string> => {
  const { stdout } = await runScript(session, {
    label: 'prepare a snapshot',
    script: sh['prepare-snapshot'],
    args: [dir, String(neededBytes), markerDir],
    timeoutMs: 30_000,
    what: 'cannot take a snapshot',
    state: 'no member was touched',
    failures: ({ stderr }) => ({
      21: {
        why: `${dir} has ${inMebibytes(Number(stderr.trim()))} free, the snapshot needs ${inMebibytes(neededBytes)}`,
        next: 'free some space there, or choose another snapshot-dir',
      },
    }),
  })
  return `${stdout.trim()}/snapshot.db`
}

/** A snapshot whose digest was verified. */
export interface CheckedSnapshot {
  /** The file's digest, in lower-case hex. */
  readonly sha256: string
  /** Bytes. */
  readonly size: number
}

/**
 * Verifies the digest that etcd appends to a snapshot, and that the data ends on a page boundary. Returns the
 * file's SHA-256 and size, from one read. Throws Failure if the file is truncated or altered, which etcd's
 * own `snapshot status` does not notice.
 */
export const checkSnapshot = async (session: HostSession, path: string): Promise<CheckedSnapshot> => {
  const broken = {
    why: 'the file does not match the checksum that etcd sent with it: it was damaged during or after the write to disk',
    ...retryAfter('check that disk (dmesg)'),
  }
  const { stdout } = await runScript(session, {
    label: 'check the snapshot',
    script: sh['check-snapshot'],
    args: [path],
    timeoutMs: LARGE_FILE_TIMEOUT_MS,
    what: 'cannot keep the snapshot',
    state: 'no member was touched',
    failures: { 22: broken },
  })
  const [sha256 = '', size = ''] = stdout.trim().split(' ')
  return { sha256, size: Number(size) }
}

export interface SnapshotToStore {
  readonly dir: string
  /** The path that `prepareSnapshot` returned. */
  readonly temporaryPath: string
  /** The file name, unless another snapshot already has it. */
  readonly name: string
  /** The paths of the older snapshots in `dir` that the plan deletes. */
  readonly pathsToDelete: readonly string[]
  /** The facts that are stored beside it, for `listSnapshots`. */
  readonly record: Pick<
    StoredSnapshot,
    'release' | 'proven' | 'sha256' | 'size' | 'compared' | 'takenBy' | 'keep'
  >
}

/**
 * Formats a record as `name=value` fields. A reader skips the fields that it does not know.
 * `proven` means that a test restore matched the member's data, and `given` is when `snapshot-keep` was set.
 */
const recordLine = (record: SnapshotToStore['record']): string => {
  const { release, proven, sha256, size, compared, takenBy: by, keep } = record
  return Object.entries({ release, proven, sha256, size, compared, by, keep: keep?.count, given: keep?.time })
    .flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`))
    .join(' ')
}

/**
 * Gives a verified snapshot its final name, mode 0600 and owner root, and stores `record` beside it. After a
 * sync, deletes the snapshots in `pathsToDelete`, and no others. Throws Failure.
 */
export const storeSnapshot = async (
  session: HostSession,
  { dir, temporaryPath, name, pathsToDelete, record }: SnapshotToStore,
  markerDir: string,
): Promise<{ readonly path: string; readonly deleted: readonly string[] }> => {
  const { stdout } = await runScript(session, {
    label: 'keep the snapshot',
    script: sh['keep-snapshot'],
    args: [
      dir,
      parentOf(temporaryPath),
      candidateSnapshotNames(name).join(' '),
      recordLine(record),
      markerDir,
      ...pathsToDelete.map((path) => path.slice(path.lastIndexOf('/') + 1)),
    ],
    timeoutMs: LARGE_FILE_TIMEOUT_MS,
    state: 'no member was touched',
  })
  const [storedName = name, ...deleted] = nonEmptyLines(stdout)
  return { path: `${dir}/${storedName}`, deleted }
}

/**
 * Deletes the directory that `prepareSnapshot` created. Returns false if the directory may still exist. Never
 * rejects, because it runs after another failure.
 */
export const discardSnapshot = async (
  session: HostSession,
  path: string,
  markerDir: string,
): Promise<boolean> => {
  const command = { script: sh['discard-snapshot'], args: [parentOf(path), markerDir], timeoutMs: 15_000 }
  const removal = session.run({ label: 'remove an unfinished snapshot', ...command })
  return removal.then(
    ({ code }) => code === 0,
    () => false,
  )
}

const MIB = 1024 * 1024
/** Bytes between two progress reports. */
const PROGRESS_STEP = 4 * MIB

/** The slowest transfer that does not count as stalled. */
const MIN_BYTES_PER_MS = 20
const MIN_MS = 300_000

/** Returns the time limit in milliseconds for copying `size` bytes over SSH. */
export const timeForTransfer = (size: number): number => MIN_MS + size / MIN_BYTES_PER_MS

/** Encrypts a file's bytes as they stream to the runner's disk. */
export type Encrypt = (plain: ReadableStream<Uint8Array>) => Promise<ReadableStream<Uint8Array>>

export interface FileToFetch {
  /** The source, on the host. */
  readonly path: string
  /** The target on the runner, in an existing directory. If the name is taken, the next free name is used. */
  readonly to: string
  /** The digest of the whole file, in lower-case hex. */
  readonly sha256: string
  /** Bytes. */
  readonly size: number
  /** Absent if the file is stored unencrypted. */
  readonly encrypt?: Encrypt | undefined
  /** Called with the number of bytes received so far. */
  readonly onProgress?: (bytes: number) => void
  readonly warn?: (message: string) => void
}

/**
 * Writes a file to `to` on the runner, readable only by its owner and optionally encrypted. `fill` must pipe
 * the content into the stream and then end or destroy it. The file gets its name only once it is synced and
 * its digest matches. Returns its path. If it rejects, no partial file is left. Also deletes the partial
 * files of killed runs.
 */
export const storeOnRunner = async (
  { to, sha256, size, encrypt, onProgress, warn }: Omit<FileToFetch, 'path'>,
  fill: (content: Transform) => Promise<void>,
): Promise<string> => {
  await removeAbandonedDownloads(dirname(to))
  await requireRunnerSpace(dirname(to), size)
  await ignoreInGit(dirname(to), SNAPSHOT_PATTERNS, warn)
  const { path, partial, file } = await reserveSnapshotPath(to)
  const release = keepInUse(file)
  const hash = createHash('sha256')
  const content = tapStream((chunk) => hash.update(chunk), onProgress)
  try {
    void fill(content)
    await writeAndClose(file, encrypt ? Readable.fromWeb(await encrypt(Readable.toWeb(content))) : content)
    const digest = hash.digest('hex')
    if (digest !== sha256) throw new Error(`SHA-256 of what arrived is ${digest}, expected ${sha256}`)
    await rename(partial, path)
    syncDirectories(dirname(path))
    return path
  } catch (error) {
    content.destroy()
    await file.close().catch(() => undefined)
    await rm(partial, { force: true }).catch(() => undefined)
    throw error
  } finally {
    release()
  }
}

/** Streams a file from a host into `storeOnRunner`, and returns the path of the copy. Throws Failure. */
export const fetchFile = async (session: HostSession, file: FileToFetch): Promise<string> => {
  const { path, to } = file
  try {
    return await storeOnRunner(file, (content) => streamFromHost(session, file, content))
  } catch (error) {
    const why = errorClause(error)
    throw new Failure({
      what: `cannot copy ${path} to this machine`,
      where: describeHost(session),
      why,
      state: `the file on the host is untouched, and nothing is left at ${to}`,
      ...(isRunnerError(error)
        ? { next: 'free some space on this machine, or choose another directory' }
        : (explainStderr(why)?.step ?? RETRY)),
      cause: error,
    })
  }
}

class NoRunnerSpace extends Error {}

/** A host reports its own file errors as text, so these codes can only come from the runner. */
const FILE_ERRORS: ReadonlySet<unknown> = new Set(
  'EACCES EDQUOT EFBIG EIO EISDIR ELOOP ENAMETOOLONG ENOENT ENOSPC ENOTDIR EPERM EROFS'.split(' '),
)

const isRunnerError = (error: unknown): boolean =>
  errorChain(error).some(
    (one) =>
      one instanceof NoRunnerSpace || FILE_ERRORS.has((one as NodeJS.ErrnoException | undefined)?.code),
  )

/** Throws unless a directory on the runner has space for `size` bytes, plus a margin for encryption. */
export const requireRunnerSpace = async (directory: string, size: number): Promise<void> => {
  const { bavail, bsize } = await statfs(directory)
  const neededBytes = Math.ceil(size * 1.001) + MIB
  if (bavail * bsize >= neededBytes) return
  throw new NoRunnerSpace(
    `this machine has ${formatByteProgress(bavail * bsize, undefined)} free in ${directory}, and ${formatByteProgress(neededBytes, undefined)} are needed`,
  )
}

interface ReservedPath {
  readonly path: string
  readonly partial: string
  readonly file: FileHandle
}

/**
 * Creates PATH.part with mode 0600 for the first free name. Only its creator may rename it to PATH, so runs
 * that share a directory never overwrite each other's snapshots.
 */
const reserveSnapshotPath = async (preferred: string): Promise<ReservedPath> => {
  for (const name of candidateSnapshotNames(basename(preferred))) {
    const path = join(dirname(preferred), name)
    const partial = `${path}.part`
    const file = await open(partial, 'wx', 0o600).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    })
    if (!file) continue
    if (!existsSync(path)) return { path, partial, file }
    await file.close()
    await rm(partial)
  }
  throw new Error(`${preferred} already exists`)
}

const writeAndClose = async (file: FileHandle, source: Readable): Promise<void> => {
  // appendFile writes the whole chunk. A single write may be short on a nearly full disk.
  for await (const chunk of source) await file.appendFile(chunk as Buffer)
  await file.sync()
  await file.close()
}

const tapStream = (onChunk: (chunk: Buffer) => void, onProgress?: (bytes: number) => void): Transform => {
  let [bytes, reported] = [0, 0]
  const content = new Transform({
    highWaterMark: MIB,
    transform: (chunk: Buffer, _encoding, done) => {
      onChunk(chunk)
      bytes += chunk.length
      if (bytes - reported >= PROGRESS_STEP) onProgress?.((reported = bytes))
      done(null, chunk)
    },
    flush: (done) => {
      onProgress?.(bytes)
      done()
    },
  })
  // An error may come before the reader listens. The reader still gets it.
  return content.on('error', () => undefined)
}

/** Pipes a file on the host into `content`, and ends it. Never rejects: an error destroys the stream. */
export const streamFromHost = async (
  session: HostSession,
  { path, size }: Pick<FileToFetch, 'path' | 'size'>,
  content: Transform,
): Promise<void> => {
  try {
    await runScript(session, {
      label: `read ${path}`,
      script: sh['print-file'],
      args: [path],
      timeoutMs: timeForTransfer(size),
      stdout: content,
    })
    content.end()
  } catch (error) {
    content.destroy(error as Error)
  }
}

/** Returns the free bytes on the file system of a directory. Throws Failure. */
export const queryFreeSpace = async (session: HostSession, directory: string): Promise<number> => {
  const { stdout } = await runScript(session, {
    label: 'read the free space',
    script: sh['free-space'],
    args: [directory],
    timeoutMs: 15_000,
    what: `cannot read the free space of ${directory}`,
  })
  return Number(stdout.trim())
}
