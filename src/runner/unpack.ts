/**
 * Unpacks compressed and archived snapshots. All formats are read as streams, so nothing is written to the
 * runner's disk, and memory use does not grow with the file. Each library is loaded on first use.
 */
import { posix } from 'node:path'
import { pipeline, Readable, type Transform } from 'node:stream'
import { ReadableStream } from 'node:stream/web'
import { createGunzip, createInflate } from 'node:zlib'
import {
  type FileProblem,
  hasDigestBySize,
  type Packing,
  UNPACK_FIRST_ADVICE,
} from '../etcd/storage/snapshot-file.js'
import { count } from '../text.js'
import { type ZstdFrame, zstdFrameScanner } from './zstd-frames.js'

export type Chunks = AsyncGenerator<Uint8Array>

/** Bytes that can be read from their start any number of times. */
export interface Content {
  /** The name of the file that holds them: on the runner, or in an archive. */
  readonly name: string
  readonly read: () => Chunks
}

/** The error for content that is intact, but in an unsupported format. */
export class Unsupported extends Error {
  constructor(readonly problem: FileProblem) {
    super(problem.why)
  }
}

export const CHUNK_BYTES = 256 * 1024
const MIB = 1024 * 1024

/**
 * Returns content that passes the bytes of `outer` through `decode` each time it is read. The stream of
 * `outer` is closed however the reading ends.
 */
export const decodedContent = (
  outer: Content,
  decode: (source: Chunks) => Chunks,
  name = outer.name,
): Content => ({
  name,
  async *read() {
    const source = outer.read()
    try {
      yield* decode(source)
    } finally {
      await source.return(undefined)
    }
  },
})

export const asWebStream = (source: Chunks): ReadableStream<Uint8Array> =>
  new ReadableStream({
    pull: async (controller) => {
      const chunk = await source.next()
      if (chunk.done) controller.close()
      else controller.enqueue(chunk.value)
    },
  })

const zlibDecompressor = (create: typeof createGunzip | typeof createInflate) =>
  async function* (source: Chunks): Chunks {
    const transform: Transform = create({ chunkSize: CHUNK_BYTES })
    // The reader gets every error, so the callback has nothing to do.
    yield* pipeline(source, transform, () => undefined)
  }

/** The footer of an xz stream, followed by the header of another. */
const XZ_BOUNDARY = Buffer.from('YZ\xfd7zXZ\0', 'latin1')

/** The library stops after the first stream, which would make the snapshot look truncated. */
async function* singleXzStream(source: Chunks): Chunks {
  let previous: Uint8Array = new Uint8Array()
  for await (const chunk of source) {
    if (Buffer.concat([previous.subarray(-XZ_BOUNDARY.length), chunk]).includes(XZ_BOUNDARY))
      throw new Unsupported({ why: 'it consists of several xz streams', next: UNPACK_FIRST_ADVICE })
    // One chunk is held back, because a boundary may start at its end.
    if (previous.length > 0) yield previous
    previous = chunk
  }
  yield previous
}

async function* decompressXz(source: Chunks): Chunks {
  const { XzReadableStream } = await import('xz-decompress')
  const stream = new XzReadableStream(asWebStream(singleXzStream(source)))
  try {
    yield* stream.values({ preventCancel: true })
  } finally {
    // The library throws if it is cancelled after it has decoded its last chunk.
    await stream.cancel().catch(() => undefined)
  }
}

/** Enough for zstd's levels up to 20. The decoder copies its window for every block that it writes. */
const MAX_ZSTD_WINDOW = 32 * MIB
/** One byte of zstd can expand to 32 KiB, and the decoder returns all of a piece's output at once. */
const ZSTD_PIECE_BYTES = 1024

const requireSupportedFrame = ({ windowBytes, needsDictionary }: ZstdFrame): void => {
  if (windowBytes > MAX_ZSTD_WINDOW)
    throw new Unsupported({
      why: 'it is compressed with zstd and a window above 32 MiB',
      next: UNPACK_FIRST_ADVICE,
    })
  if (needsDictionary)
    throw new Unsupported({ why: 'it is compressed with a zstd dictionary', next: UNPACK_FIRST_ADVICE })
}

async function* decompressZstd(source: Chunks): Chunks {
  const { Decompress } = await import('fzstd')
  const blocks: Uint8Array[] = []
  const decoder = new Decompress((block) => void blocks.push(block))
  const scanFrames = zstdFrameScanner(requireSupportedFrame)
  for await (const chunk of source) {
    scanFrames(chunk)
    for (let at = 0; at < chunk.length; at += ZSTD_PIECE_BYTES) {
      decoder.push(chunk.subarray(at, at + ZSTD_PIECE_BYTES))
      if (blocks.length > 0) yield* blocks.splice(0)
    }
  }
  decoder.push(new Uint8Array(), true)
  yield* blocks
}

interface ArchivedFile {
  readonly name: string
  readonly size: number
}

/** A directory of backups has fewer entries, and an archive with more is not a backup of etcd. */
const MAX_ENTRIES = 1000
const SHOWN_NAMES = 5

const tooManyEntriesError = (): Unsupported =>
  new Unsupported({
    why: `it is an archive with more than ${MAX_ENTRIES} entries`,
    next: UNPACK_FIRST_ADVICE,
  })

/** A snapshot consists of whole pages of its database, followed by a SHA-256. */
const BOLT_PAGE_BYTES = 4096

/** Hidden files, and those that a data directory has beside its database. */
const NEVER_A_SNAPSHOT = /^(?:\.|[\da-f]{16}-[\da-f]{16}\.(?:snap|wal)$|[01]\.tmp$)/

/**
 * Picks the snapshot among the files of an archive, by name and size. Backups of kubespray and RKE have other
 * files beside it. Throws Unsupported unless exactly one file can be the snapshot.
 */
const pickSnapshot = <File extends ArchivedFile>(all: readonly File[]): File => {
  const files = all.filter(({ name }) => !NEVER_A_SNAPSHOT.test(posix.basename(name)))
  const likely = files.filter(
    ({ name, size }) => hasDigestBySize(size, BOLT_PAGE_BYTES) || /\.(?:db|age|gz|zst|xz|zip)$/.test(name),
  )
  const candidates = likely.length > 0 ? likely : files
  if (candidates.length === 1) return candidates[0]!
  const names = candidates.slice(0, SHOWN_NAMES).map(({ name }) => name)
  const listed = `${names.join(', ')}${candidates.length > SHOWN_NAMES ? ', ...' : ''}`
  throw new Unsupported({
    why: `it is an archive with ${count(candidates.length, 'file')} that could be the snapshot${listed && ` (${listed})`}`,
    next: UNPACK_FIRST_ADVICE,
  })
}

/** Yields the entries of a tar archive. Each must be read or resumed before the next one comes. */
async function* tarEntries(source: Chunks) {
  const { extract } = await import('tar-stream')
  const entries = extract()
  pipeline(Readable.from(source), entries, () => undefined)
  yield* entries
}

/**
 * Reads a tar archive once to list its files, and returns the content of the one that is the snapshot. Throws
 * Unsupported if there is not exactly one, or the archive has too many entries.
 */
const snapshotInTar = async (archive: Content): Promise<Content> => {
  const files: (ArchivedFile & { readonly index: number })[] = []
  const listing = archive.read()
  let entries = 0
  try {
    for await (const entry of tarEntries(listing)) {
      const { type, name, size = 0 } = entry.header
      if (type === 'file') files.push({ name, size, index: entries })
      if (++entries > MAX_ENTRIES) throw tooManyEntriesError()
      entry.resume()
    }
  } finally {
    await listing.return(undefined)
  }
  const { name, index } = pickSnapshot(files)
  async function* readEntry(source: Chunks): Chunks {
    let skipped = 0
    for await (const entry of tarEntries(source)) {
      if (skipped++ === index) return yield* entry as AsyncIterable<Uint8Array>
      entry.resume()
    }
  }
  return decodedContent(archive, readEntry, name)
}

/** Yields the bytes from `start` up to `end`, which is not included. */
async function* byteRange(source: Chunks, start: number, end: number): Chunks {
  let at = 0
  for await (const chunk of source) {
    if (at + chunk.length > start) yield chunk.subarray(Math.max(0, start - at), end - at)
    if ((at += chunk.length) >= end) return
  }
}

/**
 * Returns the content of the snapshot in a zip archive. Reads the whole archive first, because its list of
 * files is at the end. Throws Unsupported unless exactly one file can be the snapshot, and for too many
 * entries, a password or an unusual compression.
 */
const snapshotInZip = async (archive: Content): Promise<Content> => {
  const { default: yauzl } = await import('yauzl')
  let [size, tail] = [0, Buffer.alloc(0)]
  for await (const chunk of archive.read()) {
    size += chunk.length
    tail = Buffer.concat([tail.subarray(-MIB), chunk])
  }
  const tailStart = size - tail.length
  const reader = Object.assign(new (class extends yauzl.RandomAccessReader {})(), {
    _readStreamForRange: (start: number, end: number): Readable =>
      Readable.from(
        start >= tailStart
          ? [tail.subarray(start - tailStart, end - tailStart)]
          : byteRange(archive.read(), start, end),
        { objectMode: false },
      ),
  })
  const zip = await yauzl.fromRandomAccessReaderPromise(reader, size, { autoClose: false })
  if (zip.entryCount > MAX_ENTRIES) throw tooManyEntriesError()
  const files = []
  for await (const entry of zip.eachEntry())
    if (!entry.fileName.endsWith('/'))
      files.push({ name: entry.fileName, size: entry.uncompressedSize, entry })
  const { name, entry } = pickSnapshot(files)
  if (!entry.canDecodeFileData())
    throw new Unsupported({
      why: 'it is a zip archive with a password or an unusual compression',
      next: UNPACK_FIRST_ADVICE,
    })
  return {
    name,
    async *read() {
      yield* await zip.openReadStreamPromise(entry)
    },
  }
}

/** Returns the content inside one layer. Throws Unsupported, or the error of a library. */
type Unpack = (content: Content) => Content | Promise<Content>

export const UNPACKERS: Readonly<Record<Exclude<Packing, 'age'>, Unpack>> = {
  gzip: (content) => decodedContent(content, zlibDecompressor(createGunzip)),
  zlib: (content) => decodedContent(content, zlibDecompressor(createInflate)),
  xz: (content) => decodedContent(content, decompressXz),
  zstd: (content) => decodedContent(content, decompressZstd),
  tar: snapshotInTar,
  zip: snapshotInZip,
}
