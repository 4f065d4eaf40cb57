/**
 * The format of a snapshot: a database (go.etcd.io/bbolt), followed by its SHA-256
 * (etcd server/etcdserver/api/v3rpc/maintenance.go, Snapshot).
 */
import { createHash } from 'node:crypto'
import type { SnapshotFileFacts } from '../../cluster/data/snapshots.js'
import { isNegotiatedVersion } from '../../cluster/version.js'
import { type ByteOrder, byteOrderOf } from './byte-order.js'
import { readDatabase } from './database.js'

/** The number of bytes at the start of a file that show its kind. */
export const HEAD_BYTES = 512
const DIGEST_BYTES = 32

/** Offsets in the two header pages of a database (bbolt, internal/common/meta.go). */
const HEADER = { start: 16, pageSize: 24, root: 32, pages: 56, transaction: 64, end: 80 } as const
const PAGE_SIZES = [4096, 8192, 16384, 32768, 65536]

interface DatabaseFormat {
  readonly order: ByteOrder
  readonly pageSize: number
}

/** Returns the format of the database that begins with `head`, or undefined for any other file. */
const databaseFormatOf = (head: Buffer): DatabaseFormat | undefined => {
  const order = byteOrderOf(head.subarray(HEADER.start))
  const pageSize = PAGE_SIZES.find((size) => size === order?.u32(head, HEADER.pageSize))
  return order && pageSize ? { order, pageSize } : undefined
}

export const isBigEndianSnapshot = ({ head }: SnapshotFileFacts): boolean =>
  databaseFormatOf(head)?.order.isBigEndian === true

/** The reason why a file cannot be restored, and the advice. */
export interface FileProblem {
  readonly why: string
  readonly next: string
}

export const UNPACK_FIRST_ADVICE = 'unpack it first, and give the snapshot in it'
export const ANOTHER_COPY = 'use another copy or another snapshot'

/** The formats that are unpacked on the runner, each with its first bytes and its name in messages. */
const PACKINGS = {
  age: [/^age-encryption\.org\//, 'encrypted with age'],
  tar: [/^[^]{257}ustar/, 'a tar archive'],
  /* eslint-disable no-control-regex -- the bytes are meant */
  zip: [/^PK\x03\x04/, 'a zip archive'],
  gzip: [/^\x1f\x8b/, 'compressed with gzip'],
  zlib: [/^\x78[\x01\x5e\x9c\xda]/, 'compressed with zlib'],
  // pzstd starts with a skippable frame (RFC 8878, 3.1.2).
  zstd: [/^(?:\x28\xb5\x2f\xfd|[\x50-\x5f]\x2a\x4d\x18)/, 'compressed with zstd'],
  /* eslint-enable no-control-regex */
  xz: [/^\xfd7zXZ/, 'compressed with xz'],
} as const

export type Packing = keyof typeof PACKINGS

/**
 * Returns the archive, compression or encryption format of a file (such as tar, gzip or age), by its first
 * bytes; undefined if it has none that is known.
 */
export const packingOf = (head: Buffer): Packing | undefined =>
  (Object.keys(PACKINGS) as Packing[]).find((packing) => PACKINGS[packing][0].test(head.toString('latin1')))

export const describePacking = (packing: Packing): string => PACKINGS[packing][1]

/** Other files that are mistaken for a snapshot, by their first bytes. */
const OTHER_FILES: readonly (readonly [sign: string, kind: string, next: string])[] = [
  ['-----BEGIN AGE', 'encrypted with age --armor', 'decrypt it first with age --decrypt'],
  ['-----BEGIN PGP', 'encrypted with PGP', 'decrypt it first'],
  ['Salted__', 'encrypted with openssl', 'decrypt it first'],
  ['BZh', 'compressed with bzip2', UNPACK_FIRST_ADVICE],
  ['AAAAAAAAAAAEAAAA', 'encoded as base64', 'decode it first'],
  ['version https://git-lfs', 'a pointer of Git LFS', 'fetch the file itself with git lfs pull'],
  ['<', 'HTML or XML, probably an error page', 'check the step that downloaded it'],
]

const explainOtherFile = (head: Buffer): FileProblem => {
  if (head.length === 0) return { why: 'it is empty', next: 'check the step that wrote it' }
  const packing = packingOf(head)
  if (packing) return { why: `it is ${describePacking(packing)}`, next: 'give it as a file on this machine' }
  const text = head.toString('latin1')
  const [, kind = 'not an etcd snapshot', next = 'give a file from backup or from etcdctl snapshot save'] =
    OTHER_FILES.find(([sign]) => text.startsWith(sign)) ?? []
  return { why: `it is ${kind}`, next }
}

/**
 * Checks whether a snapshot of this size ends with a SHA-256, which it does if 32 bytes follow whole pages.
 * The default page size is the one that `snapshot restore` assumes for this test.
 */
export const hasDigestBySize = (size: number, pageSize = 512): boolean =>
  size > pageSize && size % pageSize === DIGEST_BYTES

/**
 * Returns why a file cannot be restored, with advice, or undefined if it is a whole snapshot. `allowUnhashed`
 * also accepts an etcd database without a digest at its end, but never a wrong digest.
 */
export const snapshotFileProblem = (
  { head, size, digestMatches, pages }: SnapshotFileFacts,
  allowUnhashed: boolean,
): FileProblem | undefined => {
  const format = databaseFormatOf(head)
  if (format === undefined) return explainOtherFile(head)
  const { order, pageSize } = format
  const damaged = (why: string): FileProblem => ({ why, next: ANOTHER_COPY })
  const expected = Number(order.u64(head, HEADER.pages)) * pageSize + DIGEST_BYTES
  if (size < expected && size !== expected - DIGEST_BYTES)
    return damaged(`it is cut off after ${size} of ${expected} bytes`)
  if (size % pageSize !== 0 && !digestMatches)
    return damaged('it was altered or damaged, because it does not match the checksum at its end')
  if (!digestMatches && !allowUnhashed) {
    return {
      why: 'it has no checksum at its end, like a database that was copied from a data directory, so damage could go unnoticed',
      next: 'set allow-unhashed-snapshot: true if there is no better copy',
    }
  }
  return digestMatches || readDatabase(pages)('meta') !== undefined
    ? undefined
    : damaged('it is a database of another program, or damaged')
}

/** Returns X.Y of the cluster that a database belongs to; empty if its members had not agreed on one. */
export const minorOfDatabase = (pages: readonly string[]): string => {
  const stored = readDatabase(pages)('cluster')?.get('clusterVersion')?.toString() ?? ''
  const [minor = ''] = /^\d{1,3}\.\d{1,3}/.exec(stored) ?? []
  return isNegotiatedVersion(`${minor}.0`) ? minor : ''
}

const LEAF = 2
/** Free pages hold old lists of buckets, so there may be many. */
const MAX_KEPT_PAGES = 2000

/** Checks whether a page is a leaf whose first row is a bucket. */
const listsBuckets = (page: Buffer, order: ByteOrder): boolean =>
  order.u16(page, 8) === LEAF && order.u32(page, 16) === 1

/**
 * Returns a collector that picks from a database the newest header and the pages that list buckets. Call
 * `add` with every page in order. `lines` then holds the result, in the form that `readDatabase` reads.
 */
const bucketPageCollector = (order: ByteOrder) => {
  const lines: string[] = []
  let [number, root, transaction] = [0, -1, -1n]
  const add = (page: Buffer): void => {
    if (number < 2 && order.u64(page, HEADER.transaction) > transaction) {
      transaction = order.u64(page, HEADER.transaction)
      root = Number(order.u64(page, HEADER.root))
      lines[0] = `${page.length}\t${page.toString('base64', HEADER.start, HEADER.end)}`
    } else if (number === root || (listsBuckets(page, order) && lines.length < MAX_KEPT_PAGES))
      lines.push(`${number}\t${page.toString('base64')}`)
    number++
  }
  return { lines, add }
}

/**
 * Streams a snapshot once, and returns its size, its SHA-256, whether the digest at its end matches, and the
 * pages that list its buckets. `chunks` is the whole file, and is not read if `head` is not that of a
 * database.
 */
export const scanSnapshot = async (
  head: Buffer,
  chunks: AsyncIterable<Uint8Array>,
): Promise<SnapshotFileFacts> => {
  const format = databaseFormatOf(head)
  if (format === undefined) return { head, size: 0, sha256: '', digestMatches: false, pages: [] }
  const { order, pageSize } = format
  const hash = createHash('sha256')
  const { lines, add } = bucketPageCollector(order)
  let rest = Buffer.alloc(0)
  let size = 0
  for await (const chunk of chunks) {
    size += chunk.length
    const bytes = Buffer.concat([rest, chunk])
    const end = bytes.length - (bytes.length % pageSize)
    for (let at = 0; at < end; at += pageSize) add(bytes.subarray(at, at + pageSize))
    hash.update(bytes.subarray(0, end))
    rest = bytes.subarray(end)
  }
  const digestMatches = hash.copy().digest().equals(rest)
  return { head, size, sha256: hash.update(rest).digest('hex'), digestMatches, pages: lines }
}
