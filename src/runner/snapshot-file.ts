/** Reads a snapshot on the runner. It is decrypted and unpacked as a stream, and never written there. */
import { createReadStream } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { SnapshotFileFacts } from '../cluster/snapshots.js'
import {
  ANOTHER_COPY,
  describePacking,
  type FileProblem,
  HEAD_BYTES,
  type Packing,
  packingOf,
  scanSnapshot,
  UNPACK,
} from '../etcd/snapshot-file.js'
import { errorClause, Failure } from '../failure.js'
import { count } from '../text.js'
import {
  asWebStream,
  CHUNK_BYTES,
  type Chunks,
  type Content,
  decoded,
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

/** Returns the failure for a file that cannot be used. */
export const unusableFile = (path: string, problem: FileProblem): Failure =>
  new Failure({ what: `cannot restore from ${path}`, ...problem })

const unreadableFile = (path: string, error: unknown): Failure =>
  unusableFile(path, { why: errorClause(error), next: 'make it readable for the user of the job' })

/** Returns the path of a file, or that of the only file in a folder. Throws Failure. */
export const findSnapshotFile = async (path: string): Promise<string> => {
  const fail = (error: unknown): Promise<never> => Promise.reject(unreadableFile(path, error))
  const found = await stat(path).catch(fail)
  if (found.isFile()) return path
  if (!found.isDirectory())
    throw unusableFile(path, { why: 'it is a pipe or a device', next: 'save the snapshot in a file' })
  const names = (await readdir(path).catch(fail)).filter((name) => !name.startsWith('.'))
  if (names.length === 1) return findSnapshotFile(join(path, names[0]!))
  throw unusableFile(path, {
    why: `it is a folder with ${count(names.length, 'entry', 'entries')}`,
    next: 'give the path of one snapshot',
  })
}

async function* readChunks({ path, signal }: RunnerFile): Chunks {
  try {
    yield* createReadStream(path, { highWaterMark: CHUNK_BYTES, signal })
  } catch (error) {
    signal.throwIfAborted()
    throw unreadableFile(path, error)
  }
}

const headOf = async ({ read }: Content): Promise<Buffer> => {
  let head = Buffer.alloc(0)
  for await (const chunk of read()) if ((head = Buffer.concat([head, chunk])).length >= HEAD_BYTES) break
  return head.subarray(0, HEAD_BYTES)
}

const decrypt = (content: Content, identities: readonly string[]): Content => {
  const next = 'set snapshot-identity to the identity of a recipient in snapshot-encrypt-to'
  if (identities.length === 0) throw new Unsupported({ why: 'it is encrypted with age', next })
  return decoded(content, async function* (source) {
    const { Decrypter } = await import(/* webpackMode: "eager" */ 'age-encryption')
    const decrypter = new Decrypter()
    for (const identity of identities) decrypter.addIdentity(identity)
    yield* await decrypter.decrypt(asWebStream(source)).catch((error: unknown) => {
      if (!errorClause(error).startsWith('no identity matched')) throw error
      throw new Unsupported({ why: 'it is encrypted for another key than snapshot-identity', next })
    })
  })
}

/** Takes one layer off. Whatever goes wrong with it, then or while it is read, becomes a Failure. */
const unwrap = async (
  content: Content,
  head: Buffer,
  packing: Packing,
  file: RunnerFile,
): Promise<Content> => {
  const explain = (error: unknown): unknown => {
    if (error instanceof Failure || file.signal.aborted) return error
    if (error instanceof Unsupported) return unusableFile(file.path, error.problem)
    const why = `it cannot be ${packing === 'age' ? 'decrypted' : `unpacked as ${packing}`}, because it is cut off or altered`
    return unusableFile(file.path, { why, next: ANOTHER_COPY })
  }
  try {
    const inner =
      packing === 'age' ? decrypt(content, file.identities) : await UNPACKERS[packing](content, head)
    return decoded(inner, async function* (source) {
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

/** The plain content of a file, and the facts to judge it by. */
export interface OpenedSnapshot extends Content {
  readonly facts: SnapshotFileFacts
}

/** Takes all layers off a file, recognizing each by its content, and reads it to its end. Throws Failure. */
export const openSnapshotFile = async (file: RunnerFile): Promise<OpenedSnapshot> => {
  let content: Content = { name: file.path, read: () => readChunks(file) }
  for (const layers: Packing[] = []; ;) {
    const head = await headOf(content)
    const packing = packingOf(head)
    if (packing === undefined)
      return { ...content, name: basename(content.name), facts: await scanSnapshot(head, content.read()) }
    // The library for xz decodes one stream at a time, so it would wait for itself.
    if (layers.length === MAX_LAYERS || (packing === 'xz' && layers.includes('xz'))) {
      const why = `it is still ${describePacking(packing)} after ${layers.join(', ')} were taken off`
      throw unusableFile(file.path, { why, next: UNPACK })
    }
    content = await unwrap(content, head, packing, file)
    layers.push(packing)
  }
}
