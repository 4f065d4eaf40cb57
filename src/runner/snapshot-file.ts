/** Reads a snapshot on the runner. It is decrypted and decompressed as a stream, and never written there. */
import { createReadStream } from 'node:fs'
import { readdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { ReadableStream } from 'node:stream/web'
import { createGunzip } from 'node:zlib'
import type { SnapshotFileFacts } from '../cluster/snapshots.js'
import {
  AGE_SIGN,
  ANOTHER_COPY,
  type FileProblem,
  GZIP_SIGN,
  HEAD_BYTES,
  scanSnapshot,
} from '../etcd/snapshot-file.js'
import { errorClause, Failure } from '../failure.js'
import { count } from '../text.js'

type Chunks = AsyncGenerator<Uint8Array>

export interface RunnerFile {
  readonly path: string
  /** The age identities that may decrypt it. */
  readonly identities: readonly string[]
  readonly signal: AbortSignal
}

const CHUNK_BYTES = 256 * 1024
/** A file may be compressed before it is encrypted, and again afterwards. */
const MAX_LAYERS = 3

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

/** Returns the first bytes of a stream, and the stream from its beginning. */
const peek = async (source: Chunks): Promise<{ head: Buffer; chunks: Chunks }> => {
  let start = Buffer.alloc(0)
  while (start.length < HEAD_BYTES) {
    const next = await source.next()
    if (next.done) break
    start = Buffer.concat([start, next.value])
  }
  async function* chunks(): Chunks {
    yield start
    yield* source
  }
  return { head: start.subarray(0, HEAD_BYTES), chunks: chunks() }
}

async function* decrypt(source: Chunks, { path, identities }: RunnerFile): Chunks {
  const next = 'set snapshot-identity to the identity of a recipient in snapshot-encrypt-to'
  if (identities.length === 0) throw unusableFile(path, { why: 'it is encrypted with age', next })
  const { Decrypter } = await import(/* webpackMode: "eager" */ 'age-encryption')
  const encrypted = new ReadableStream<Uint8Array>({
    pull: async (controller) => {
      const chunk = await source.next()
      if (chunk.done) controller.close()
      else controller.enqueue(chunk.value)
    },
  })
  try {
    const decrypter = new Decrypter()
    for (const identity of identities) decrypter.addIdentity(identity)
    yield* await decrypter.decrypt(encrypted)
  } catch (error) {
    if (error instanceof Failure) throw error
    throw unusableFile(
      path,
      errorClause(error).startsWith('no identity matched')
        ? { why: 'it is encrypted for another key than snapshot-identity', next }
        : { why: 'it cannot be decrypted, because it is cut off or altered', next: ANOTHER_COPY },
    )
  }
}

async function* decompress(source: Chunks, { path }: RunnerFile): Chunks {
  try {
    // The reader gets every error, so the callback has nothing to do.
    yield* pipeline(source, createGunzip({ chunkSize: CHUNK_BYTES }), () => undefined)
  } catch (error) {
    if (error instanceof Failure) throw error
    const why = 'it cannot be decompressed, because it is cut off or altered'
    throw unusableFile(path, { why, next: ANOTHER_COPY })
  }
}

/** Removes the layers of age and gzip, which are recognized by their content. */
async function* unwrap(source: Chunks, file: RunnerFile, layers: number): Chunks {
  const { head, chunks } = await peek(source)
  const text = layers === 0 ? '' : head.toString('latin1')
  if (text.startsWith(AGE_SIGN)) yield* unwrap(decrypt(chunks, file), file, layers - 1)
  else if (text.startsWith(GZIP_SIGN)) yield* unwrap(decompress(chunks, file), file, layers - 1)
  else yield* chunks
}

async function* readChunks({ path, signal }: RunnerFile): Chunks {
  try {
    yield* createReadStream(path, { highWaterMark: CHUNK_BYTES, signal })
  } catch (error) {
    signal.throwIfAborted()
    throw unreadableFile(path, error)
  }
}

/** Yields the plain content of a file. Throws Failure. */
export async function* readSnapshotFile(file: RunnerFile): Chunks {
  const stored = readChunks(file)
  try {
    yield* unwrap(stored, file, MAX_LAYERS)
  } finally {
    await stored.return(undefined)
  }
}

/** Reads the plain content of a file to its end, and returns the facts to judge it by. Throws Failure. */
export const inspectSnapshotFile = async (file: RunnerFile): Promise<SnapshotFileFacts> => {
  const content = readSnapshotFile(file)
  try {
    const { head, chunks } = await peek(content)
    return await scanSnapshot(head, chunks)
  } finally {
    await content.return(undefined)
  }
}
