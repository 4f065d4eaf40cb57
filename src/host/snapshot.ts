import { createHash } from 'node:crypto'
import { open, rename, rm, statfs } from 'node:fs/promises'
import { dirname } from 'node:path'
import { Readable, Transform } from 'node:stream'
import type { ReadableStream } from 'node:stream/web'
import { folderOf } from '../cluster/places.js'
import { inMebibytes } from '../cluster/sizes.js'
import { clauseOf, Failure } from '../failure.js'
import type { HostSession } from '../ssh/port.js'
import { bytesOf } from '../time/format.js'
import { linesIn } from './etcdctl.js'
import { mustSucceed, reasonIn, whereOf } from './refusal.js'
import sh from './sh.json'

/** To read a large file through, or have it written, takes a slow disk its time. */
const LONG_MS = 900_000

/**
 * Makes `dir` (0700 of root where it is missing) and a private folder in it for a snapshot that takes `need` bytes; gives
 * the path to save it at. What broken tries left goes. Throws Failure, also where there is no room.
 */
export const prepareSnapshot = async (session: HostSession, dir: string, need: number): Promise<string> => {
  const result = await session.run({
    label: 'prepare a snapshot',
    script: sh['prepare-snapshot'],
    args: [dir, String(need)],
    timeoutMs: 30_000,
  })
  mustSucceed(
    session,
    'cannot take a snapshot',
    result,
    {
      21: {
        why: `${dir} has ${inMebibytes(Number(result.stderr.trim()))} free, the snapshot needs ${inMebibytes(need)}`,
        next: 'free some space there, or choose another snapshot-dir',
      },
    },
    'no member was touched',
  )
  return `${result.stdout.trim()}/snapshot.db`
}

/** A snapshot that is whole. */
export interface CheckedSnapshot {
  /** Lower-case hex of the file. */
  readonly sha256: string
  /** Bytes. */
  readonly size: number
}

/**
 * Checks the digest that etcd sent behind a snapshot, and that it ends where a page does. Reads it once. Throws Failure for one that was cut off or
 * altered, which etcd's own `snapshot status` does not notice.
 */
export const checkSnapshot = async (session: HostSession, saved: string): Promise<CheckedSnapshot> => {
  const result = await session.run({
    label: 'check the snapshot',
    script: sh['check-snapshot'],
    args: [saved],
    timeoutMs: LONG_MS,
  })
  const broken = {
    why: 'the file does not match the digest that etcd sent with it: it was damaged during or after the write to disk',
    next: 'look at that disk (dmesg), then run again',
  }
  mustSucceed(session, 'cannot keep the snapshot', result, { 22: broken }, 'no member was touched')
  const [sha256 = '', size = ''] = result.stdout.trim().split(' ')
  return { sha256, size: Number(size) }
}

export interface SnapshotToKeep {
  readonly dir: string
  /** Where `prepareSnapshot` said it should be saved. */
  readonly saved: string
  /** Its name from now on. */
  readonly name: string
  /** How the names of this cluster's snapshots begin; then comes the time. */
  readonly prefix: string
  /** How many there are to be, this one included; at least 1. */
  readonly keep: number
}

/**
 * Gives a checked snapshot its name, 0600 of root, and once it is on the disk deletes the oldest others of this cluster so that `keep` are left, whose
 * paths it gives; other files are never touched. Throws Failure.
 */
export const keepSnapshot = async (
  session: HostSession,
  { dir, saved, name, prefix, keep }: SnapshotToKeep,
): Promise<readonly string[]> => {
  const result = await session.run({
    label: 'keep the snapshot',
    script: sh['keep-snapshot'],
    args: [dir, folderOf(saved), name, prefix, String(Math.max(1, keep))],
    timeoutMs: LONG_MS,
  })
  mustSucceed(session, 'cannot keep the snapshot', result, {}, 'no member was touched')
  return linesIn(result.stdout)
}

/** Deletes what `prepareSnapshot` made and whatever is in it. Never rejects, as something else has failed already: false where it is not sure. */
export const discardSnapshot = async (session: HostSession, saved: string): Promise<boolean> => {
  const command = { script: sh['discard-snapshot'], args: [folderOf(saved)], timeoutMs: 15_000 }
  const gone = session.run({ label: 'remove an unfinished snapshot', ...command })
  return gone.then(
    ({ code }) => code === 0,
    () => false,
  )
}

const MIB = 1024 * 1024
/** After so many bytes the progress is told again. */
const STEP = 4 * MIB

/** What is slower counts as stalled, in bytes a millisecond. */
const SLOWEST = 20
const MIN_MS = 300_000

/** Makes of the bytes of a file what goes to the runner's disk, as they come. */
export type Seal = (plain: ReadableStream<Uint8Array>) => Promise<ReadableStream<Uint8Array>>

export interface FileToFetch {
  /** On the host. */
  readonly path: string
  /** On the runner; its folder exists. */
  readonly to: string
  /** Lower-case hex of the whole file. */
  readonly sha256: string
  /** Bytes. */
  readonly size: number
  /** Absent: the file arrives as it is. */
  readonly seal?: Seal | undefined
  /** Bytes that have come so far. */
  readonly onProgress?: (bytes: number) => void
}

/**
 * Copies a file from a host to the runner, readable for its owner alone, as it comes, so that neither side holds it in memory.
 * It gets its name only once all of it is on the disk and its digest is right. Throws Failure; nothing is left at `to` then.
 */
export const fetchFile = async (session: HostSession, file: FileToFetch): Promise<void> => {
  const { path, to, sha256, size, seal, onProgress } = file
  const partial = `${to}.part`
  const hash = createHash('sha256')
  const content = passing((chunk) => hash.update(chunk), onProgress)
  try {
    await mustFit(dirname(to), size)
    void send(session, file, content)
    await write(partial, seal ? Readable.fromWeb(await seal(Readable.toWeb(content))) : content)
    const found = hash.digest('hex')
    if (found !== sha256) throw new Error(`SHA-256 of what arrived is ${found}, expected ${sha256}`)
    await rename(partial, to)
  } catch (error) {
    content.destroy()
    await rm(partial, { force: true }).catch(() => undefined)
    const why = clauseOf(error)
    throw new Failure({
      what: `cannot copy ${path} to the runner`,
      where: whereOf(session),
      why,
      state: `the file on the host is untouched, and nothing is left at ${to}`,
      next: RUNNER_ERROR.test(why)
        ? 'free some space on the runner, or choose another folder'
        : (reasonIn(why)?.next ?? 'run again'),
      cause: error,
    })
  }
}

const RUNNER_ERROR = /^(?:E[A-Z]{1,20}: |the runner has )/

/** Encrypted, a file grows by less than a thousandth. */
const mustFit = async (folder: string, size: number): Promise<void> => {
  const { bavail, bsize } = await statfs(folder)
  const need = Math.ceil(size * 1.001) + MIB
  if (bavail * bsize >= need) return
  throw new Error(
    `the runner has ${bytesOf(bavail * bsize, undefined)} free in ${folder}, and ${bytesOf(need, undefined)} are needed`,
  )
}

const write = async (path: string, source: Readable): Promise<void> => {
  await rm(path, { force: true })
  const file = await open(path, 'wx', 0o600)
  try {
    // It gives all that it holds at once. Where a disk is nearly full, a single write may take less than it was given.
    for await (const chunk of source) await file.appendFile(chunk as Buffer)
    await file.sync()
  } finally {
    await file.close()
  }
}

/** Lets everything through, shown to `take`, and tells how many bytes that were: now and then, and at the end. */
const passing = (take: (chunk: Buffer) => void, tell?: (bytes: number) => void): Transform => {
  let [bytes, told] = [0, 0]
  const content = new Transform({
    highWaterMark: MIB,
    transform: (chunk: Buffer, _encoding, done) => {
      take(chunk)
      bytes += chunk.length
      if (bytes - told >= STEP) tell?.((told = bytes))
      done(null, chunk)
    },
    flush: (done) => {
      tell?.(bytes)
      done()
    },
  })
  // Whoever reads it hears of it too, but may not have begun to.
  return content.on('error', () => undefined)
}

/** Prints the file on its host into `content`, and ends that. Never rejects: what goes wrong is the error of `content`. */
const send = async (session: HostSession, { path, size }: FileToFetch, content: Transform): Promise<void> => {
  try {
    const result = await session.run({
      label: `read ${path}`,
      script: sh['print-file'],
      args: [path],
      timeoutMs: MIN_MS + size / SLOWEST,
      stdout: content,
    })
    mustSucceed(session, `cannot read ${path}`, result)
    content.end()
  } catch (error) {
    content.destroy(error as Error)
  }
}

/** Bytes that are free on the file system of a directory. Throws Failure. */
export const freeRoom = async (session: HostSession, directory: string): Promise<number> => {
  const result = await session.run({
    label: 'read the free space',
    script: sh['free-room'],
    args: [directory],
    timeoutMs: 15_000,
  })
  return Number(mustSucceed(session, `cannot read the free space of ${directory}`, result).stdout.trim())
}
