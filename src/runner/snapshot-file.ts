/** Reads a snapshot on the runner. It is decrypted and unpacked as a stream, and never written there. */
import { createReadStream } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { SnapshotFileFacts } from '../cluster/data/snapshots.js'
import {
  describePacking,
  type FileProblem,
  HEAD_BYTES,
  type Packing,
  packingOf,
  scanSnapshot,
  UNPACK_FIRST_ADVICE,
} from '../etcd/storage/snapshot-file.js'
import { errorClause, Failure } from '../failure.js'
import { count } from '../text.js'
import { explainUnpackError } from './unpack-errors.js'
import {
  asWebStream,
  CHUNK_BYTES,
  type Chunks,
  type Content,
  decodedContent,
  UNPACKERS,
  Unsupported,
} from './unpack.js'

export interface RunnerFile {
  readonly path: string
  /** The age identities that may decrypt it. */
  readonly identities: readonly string[]
  readonly signal: AbortSignal
}

/** An artifact is a zip, which may hold a tar archive that was compressed and then encrypted. */
const MAX_LAYERS = 4

export const unusableSnapshotFailure = (path: string, problem: FileProblem): Failure =>
  new Failure({ what: `cannot restore from ${path}`, ...problem })

const unreadableSnapshotFailure = (path: string, error: unknown): Failure =>
  unusableSnapshotFailure(path, {
    why: errorClause(error),
    next: 'make it readable for the user who runs this',
  })

/**
 * Returns the files that `path` may mean: the file itself, the only visible entry of a directory, or else the
 * entries for which `isBackup` holds. Throws Failure if there is none, or for a pipe, a device, or a path
 * that cannot be read.
 */
export const findSnapshotFiles = async (
  path: string,
  isBackup: (name: string) => boolean,
): Promise<readonly string[]> => {
  const fail = (error: unknown): Promise<never> => Promise.reject(unreadableSnapshotFailure(path, error))
  const found = await stat(path).catch(fail)
  if (found.isFile()) return [path]
  if (!found.isDirectory())
    throw unusableSnapshotFailure(path, {
      why: 'it is a pipe or a device',
      next: 'save the snapshot in a file',
    })
  const names = (await readdir(path).catch(fail)).filter((name) => !name.startsWith('.'))
  if (names.length === 1) return findSnapshotFiles(join(path, names[0]!), isBackup)
  const backups = names.filter(isBackup)
  if (backups.length > 0) return backups.map((name) => join(path, name))
  throw unusableSnapshotFailure(path, {
    why: `it is a directory with ${count(names.length, 'entry', 'entries')}, and no file has the name that backup gives`,
    next: 'give the path of one snapshot',
  })
}

/** Throws Failure if the file cannot be read, and the signal's reason after an abort. */
async function* readChunks({ path, signal }: RunnerFile): Chunks {
  try {
    yield* createReadStream(path, { highWaterMark: CHUNK_BYTES, signal })
  } catch (error) {
    signal.throwIfAborted()
    throw unreadableSnapshotFailure(path, error)
  }
}

/** Reads the first `HEAD_BYTES` bytes of the content, by which its format is recognised. */
const readLeadingBytes = async ({ read }: Content): Promise<Buffer> => {
  let head = Buffer.alloc(0)
  for await (const chunk of read()) if ((head = Buffer.concat([head, chunk])).length >= HEAD_BYTES) break
  return head.subarray(0, HEAD_BYTES)
}

/**
 * Returns content that is decrypted while it is read. Throws Unsupported at once if there is no identity, and
 * on reading if none of them matches.
 */
const decryptWithAge = (content: Content, identities: readonly string[]): Content => {
  const next = 'set snapshot-identity to the identity of a recipient in snapshot-encrypt-to'
  if (identities.length === 0) throw new Unsupported({ why: 'it is encrypted with age', next })
  return decodedContent(content, async function* (source) {
    const { Decrypter } = await import('age-encryption')
    const decrypter = new Decrypter()
    for (const identity of identities) decrypter.addIdentity(identity)
    yield* await decrypter.decrypt(asWebStream(source)).catch((error: unknown) => {
      if (!errorClause(error).startsWith('no identity matched')) throw error
      throw new Unsupported({ why: 'it is encrypted for another key than snapshot-identity', next })
    })
  })
}

/**
 * Returns what is inside one layer of encryption, compression or archive around a snapshot. Every error
 * except an abort becomes a Failure, also while the result is read.
 */
const decryptOrUnpackOnce = async (
  content: Content,
  packing: Packing,
  file: RunnerFile,
): Promise<Content> => {
  const explain = (error: unknown): unknown => {
    if (error instanceof Failure || file.signal.aborted) return error
    if (error instanceof Unsupported) return unusableSnapshotFailure(file.path, error.problem)
    return unusableSnapshotFailure(file.path, explainUnpackError(packing, error))
  }
  try {
    const inner =
      packing === 'age' ? decryptWithAge(content, file.identities) : await UNPACKERS[packing](content)
    return decodedContent(inner, async function* (source) {
      try {
        yield* source
      } catch (error) {
        throw explain(error)
      }
    })
  } catch (error) {
    throw explain(error)
  }
}

/** The decrypted and unpacked content of a file, and the facts that are needed to check it. */
export interface OpenedSnapshot extends Content {
  readonly facts: SnapshotFileFacts
}

/**
 * Decrypts and unpacks a snapshot file, recognising each format by its content, and scans it to its end.
 * Returns the plain content and what the scan has shown; throws Failure if the file cannot be read, decrypted
 * or unpacked.
 */
export const openSnapshotFile = async (file: RunnerFile): Promise<OpenedSnapshot> => {
  let content: Content = { name: file.path, read: () => readChunks(file) }
  for (const layers: Packing[] = []; ;) {
    const head = await readLeadingBytes(content)
    const packing = packingOf(head)
    if (packing === undefined)
      return { ...content, name: basename(content.name), facts: await scanSnapshot(head, content.read()) }
    // The xz library decodes one stream at a time, so nested xz would deadlock.
    if (layers.length === MAX_LAYERS || (packing === 'xz' && layers.includes('xz'))) {
      const why = `it is still ${describePacking(packing)} after ${layers.join(', ')} were taken off`
      throw unusableSnapshotFailure(file.path, { why, next: UNPACK_FIRST_ADVICE })
    }
    content = await decryptOrUnpackOnce(content, packing, file)
    layers.push(packing)
  }
}
