/** Lists and reads the snapshots that a host keeps, and copies one to other hosts. */
import { PassThrough } from 'node:stream'
import type { ChosenSnapshot, SnapshotFileFacts, SnapshotListed } from '../cluster/data/snapshots.js'
import { parentOf } from '../cluster/paths.js'
import { inMebibytes, timeForDatabase } from '../cluster/sizes.js'
import { Failure, retryAfter } from '../failure.js'
import type { HostSession } from '../ssh/host-session.js'
import { describeHost, runScript } from './run-script.js'
import { sh } from './scripts.js'
import { streamFromHost, timeForTransfer } from './snapshot.js'

const MIB = 1024 * 1024

/**
 * Parses the output of sh/snapshots/list-snapshots.sh into files, each with its size and the facts that were
 * stored beside it. Facts that are missing or damaged count as empty. `proven` means that a test restore
 * matched the member's data, and `compared` that another member had the same data. `keep` and `given` are the
 * value of the input `snapshot-keep`, and when it was set.
 */
export const parseListedSnapshots = (stdout: string): readonly SnapshotListed[] =>
  stdout.split('\n').flatMap((line) => {
    const [size = '', name = '', ...record] = line.split(' ')
    if (!/^\d{1,15}$/.test(size) || !/^[\w.:+@=-]{1,255}$/.test(name)) return []
    const field = (pattern: RegExp): string => record.find((pair) => pattern.test(pair))?.split('=')[1] ?? ''
    const [compared, takenBy] = [field(/^compared=(?:true|false)$/), field(/^by=[a-z-]{1,30}$/)]
    const keep = {
      count: Number(field(/^keep=[1-9]\d{0,3}$/)),
      time: field(/^given=\d{4}-\d\d-\d\dT[\d:.]{8,12}Z$/),
    }
    return {
      name,
      size: Number(size),
      release: field(/^release=\d[\w.-]{0,30}$/),
      sha256: field(/^sha256=[0-9a-f]{64}$/),
      proven: record.includes('proven=true'),
      ...(compared !== '' && { compared: compared === 'true' }),
      ...(takenBy !== '' && { takenBy }),
      ...(keep.count > 0 && !Number.isNaN(Date.parse(keep.time)) && { keep }),
      ...(record.includes('in-use') && { inUse: true as const }),
      recordedSize: Number(field(/^size=\d{1,15}$/) || size),
    }
  })

/**
 * Lists the files in a host's snapshot directory, each with the facts that were stored beside it; none if
 * `dir` is missing. Throws Failure.
 */
export const listSnapshots = async (
  session: HostSession,
  dir: string,
): Promise<readonly SnapshotListed[]> => {
  const { stdout } = await runScript(session, {
    label: 'list the snapshots',
    script: sh['list-snapshots'],
    args: [dir],
    timeoutMs: 60_000,
    maxBytes: 8 * MIB,
    what: `cannot list the snapshots in ${dir}`,
  })
  return parseListedSnapshots(stdout)
}

/**
 * Returns the real path and size of the snapshot file at `path` on a host, or undefined if nothing is there.
 * Throws Failure if it is not a regular file, or if a user other than root could exchange it.
 */
export const findSnapshotOnHost = async (
  session: HostSession,
  path: string,
): Promise<Pick<ChosenSnapshot, 'path' | 'size'> | undefined> => {
  const command = { label: 'look for the snapshot', script: sh['find-file'], args: [path], timeoutMs: 30_000 }
  const { stdout } = await runScript(session, { ...command, what: `cannot look for ${path}` })
  const [kind, detail = '', real = ''] = stdout.slice(0, -1).split('\t')
  if (kind === '') return undefined
  if (kind === 'file') return { path: real, size: Number(detail) }
  throw new Failure({
    what: `cannot restore from ${path}`,
    where: describeHost(session),
    ...(kind === 'exposed'
      ? {
          why: `${detail} is not owned by root, or others can write to it, so the file could be replaced`,
          next: `copy ${real} to /root/etcd.db on that host, and give that path`,
        }
      : { why: 'it is a directory, a pipe or a device', next: 'give the path of one snapshot' }),
  })
}

/**
 * Reads a snapshot on a host to its end. Returns its size, first bytes, SHA-256 and some database pages, and
 * whether the digest that etcd appended matches. Throws Failure.
 */
export const inspectSnapshot = async (
  session: HostSession,
  { path, size: listedSize }: Pick<ChosenSnapshot, 'path' | 'size'>,
): Promise<SnapshotFileFacts> => {
  const { stdout } = await runScript(session, {
    label: 'read the snapshot',
    script: sh['inspect-snapshot'],
    args: [path],
    timeoutMs: 2 * timeForDatabase(listedSize),
    maxBytes: 8 * MIB,
    what: `cannot read ${path}`,
  })
  const [size, head = '', appendedDigest, pagesDigest = '', fileDigest = '', ...pages] = stdout
    .trimEnd()
    .split('\n')
  return {
    size: Number(size),
    head: Buffer.from(head, 'base64'),
    sha256: /^[0-9a-f]{64}/.exec(fileDigest)?.[0] ?? '',
    digestMatches: pagesDigest.slice(0, 64) === appendedDigest,
    pages,
  }
}

/**
 * Keeps later backups from deleting the snapshot `name` in `dir`. Only one snapshot is protected at a time,
 * and an empty name protects none. Throws Failure.
 */
export const protectSnapshot = async (session: HostSession, dir: string, name: string): Promise<void> => {
  const command = { script: sh['protect-snapshot'], args: [dir, name], timeoutMs: 30_000 }
  await runScript(session, {
    label: 'record the snapshot in use',
    ...command,
    what: `cannot record which snapshot in ${dir} is in use`,
  })
}

/** Lets later backups delete the protected snapshot in `dir` again, if there is one. Throws Failure. */
export const unprotectSnapshots = (session: HostSession, dir: string): Promise<void> =>
  protectSnapshot(session, dir, '')

/** Yields the content of a snapshot on a host. Throws Failure. */
export const readStoredSnapshot = (
  session: HostSession,
  snapshot: ChosenSnapshot,
): AsyncIterable<Uint8Array> => {
  const content = new PassThrough({ highWaterMark: MIB }).on('error', () => undefined)
  void streamFromHost(session, snapshot, content)
  return content
}

/** The destination for a copy of a snapshot. Its directory exists, and only root can write there. */
export interface Destination {
  readonly session: HostSession
  readonly path: string
}

/** The snapshot that a restore uses, on the runner or on a host. */
export interface SnapshotSource {
  readonly snapshot: ChosenSnapshot
  /** Copies it to hosts, with owner root and mode 0600, and compares the digest on each. Throws Failure. */
  copyToHosts(destinations: readonly Destination[]): Promise<void>
  /** Keeps backups from deleting it, until `unprotectSnapshots` is called. Throws Failure. */
  protectFromDeletion(): Promise<void>
}

/**
 * Writes a copy of a snapshot on a host, from `stdin` or else from the snapshot's own file there, and checks
 * its SHA-256. Throws Failure, also if there is not enough space.
 */
const receiveSnapshot = async (
  { session, path }: Destination,
  snapshot: ChosenSnapshot,
  stdin: PassThrough | undefined,
): Promise<void> => {
  const { size, sha256 } = snapshot
  await runScript(session, {
    label: 'receive the snapshot',
    script: sh['receive-snapshot'],
    args: [path, String(size), sha256, stdin ? '' : snapshot.path],
    timeoutMs: timeForTransfer(size),
    ...(stdin && { stdin }),
    what: 'cannot copy the snapshot there',
    failures: ({ stderr }) => ({
      21: {
        why: `${parentOf(path)} has ${inMebibytes(Number(stderr.trim()))} free, the snapshot needs ${inMebibytes(size)}`,
        ...retryAfter('free some space there'),
      },
      22: {
        why: `the copy does not have the SHA-256 ${sha256}`,
        ...retryAfter(`make sure that nothing writes to ${snapshot.path}`),
      },
    }),
  })
}

/** Writes a chunk, and waits until the stream has space again or is closed. */
const writeChunk = (stream: PassThrough, chunk: Uint8Array): Promise<void> =>
  new Promise((resolve) => {
    if (stream.destroyed || stream.write(chunk)) return resolve()
    const done = (): void => {
      stream.off('drain', done).off('close', done)
      resolve()
    }
    stream.on('drain', done).on('close', done)
  })

/**
 * Copies a snapshot to all destinations at once, and compares its digest on each. `read` is called at most
 * once, and is consumed at the pace of the slowest host. Throws the first Failure once all copies have ended.
 */
export const deliverSnapshot = async (
  snapshot: ChosenSnapshot,
  destinations: readonly Destination[],
  read: () => AsyncIterable<Uint8Array>,
): Promise<void> => {
  const failures: unknown[] = []
  const streams: PassThrough[] = []
  const copies = destinations.map((destination) => {
    const isLocal = destination.session.member === snapshot.member
    const stdin = isLocal ? undefined : new PassThrough({ highWaterMark: MIB })
    if (stdin) streams.push(stdin)
    return receiveSnapshot(destination, snapshot, stdin)
      .catch((error: unknown) => void failures.push(error))
      .finally(() => stdin?.destroy())
  })
  try {
    for await (const chunk of streams.length > 0 ? read() : []) {
      if (failures.length > 0 || streams.every(({ destroyed }) => destroyed)) break
      await Promise.all(streams.map((stream) => writeChunk(stream, chunk)))
    }
  } catch (error) {
    failures.push(error)
  }
  // A host deletes a copy that ends early.
  for (const stream of streams) stream.end()
  await Promise.all(copies)
  if (failures.length > 0) throw failures[0]
}
