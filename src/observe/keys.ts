/** Reads the keys of a snapshot or of a running cluster. Only one page is in memory. */
import { ALL_KEYS, type KeyRange, type SnapshotContents, type StoredKey } from '../cluster/keys/keys.js'
import { type StatusEntry, stepOnAuthenticationError } from '../cluster/status/answers.js'
import { endpointStatus, type EtcdctlAccess, type EtcdctlResult } from '../etcd/api/etcdctl.js'
import { etcdctlError, parseEndpointHashKv, parseEndpointStatus } from '../etcd/api/replies.js'
import {
  isTransactionTooLarge,
  MAX_OPERATIONS,
  type Page,
  type PageRequest,
  pageTransaction,
  parseLeases,
  parsePages,
} from '../etcd/api/transactions.js'
import { parseSnapshotStatus } from '../etcd/storage/data.js'
import { authenticationInDatabase, knownMembers, readDatabase } from '../etcd/storage/database.js'
import { minorOfDatabase } from '../etcd/storage/snapshot-file.js'
import { Failure } from '../failure.js'
import { commandAt, passwordLine } from '../host/as-member.js'
import { describeHost } from '../host/refusal.js'
import { dataEtcdctl, type DataEtcdctl, MAX_ANSWER_BYTES, type ScratchEtcd } from '../host/scratch-member.js'
import type { Site } from '../host/site.js'
import type { HostSession } from '../ssh/port.js'
import { visibleLine } from '../text.js'

/** An etcd whose keys can be read. */
export interface KeyStore {
  readonly name: 'the snapshot' | 'the cluster'
  /** The host, for messages. */
  readonly where: string
  readonly etcdctl: DataEtcdctl
  /** The revision to read. "0" is the newest, which no compaction can remove between two pages. */
  readonly revision: string
  /** True if the member may answer without a quorum. */
  readonly isLocal: boolean
  /** The most ranges in a request. */
  readonly maxRanges: number
}

/** A temporary etcd with the data of a snapshot. */
export interface ScratchMember {
  readonly contents: SnapshotContents
  readonly keys: KeyStore
}

/**
 * Returns a `KeyStore` that reaches the newest keys of a running cluster through the etcdctl of one host.
 * Reads nothing yet.
 */
export const clusterKeys = (site: Site, access: EtcdctlAccess): KeyStore => {
  // Without its last two words, the command is only the program and the flags for the connection.
  const etcdctl = dataEtcdctl(site, commandAt(site, endpointStatus(access).argv.slice(0, -2)))
  return {
    name: 'the cluster',
    where: describeHost(site),
    etcdctl: (words, stdin = '') => etcdctl(words, passwordLine(site) + stdin),
    revision: '0',
    isLocal: false,
    maxRanges: MAX_OPERATIONS,
  }
}

const outputOf = ({ name, where }: KeyStore, result: EtcdctlResult): string => {
  if (result.code === 0) return result.stdout
  const why = visibleLine(etcdctlError(result))
  throw new Failure({
    what: `cannot read the keys of ${name}`,
    where,
    why,
    ...stepOnAuthenticationError(why),
  })
}

const endpointRow = async <T>(
  store: KeyStore,
  words: string[],
  parse: (stdout: string) => T[],
): Promise<T> => {
  const [row] = parse(outputOf(store, await store.etcdctl(['endpoint', ...words])))
  if (row !== undefined) return row
  throw new Failure({ what: `${store.name} did not return its ${words[0]}`, where: store.where })
}

export const statusOf = (store: KeyStore): Promise<StatusEntry> =>
  endpointRow(store, ['status'], parseEndpointStatus)

export const leasesIn = async (store: KeyStore): Promise<ReadonlySet<string>> =>
  new Set(parseLeases(outputOf(store, await store.etcdctl(['lease', 'list']))))

/** The first keys of several ranges. */
interface Pages {
  readonly pages: readonly Page[]
  /** The size of the answers. */
  readonly bytes: number
}

/**
 * Reads a page of each range, in as few transactions as etcd accepts. Returns undefined if an answer is too
 * long. Throws Failure.
 */
export const readPages = async (
  store: KeyStore,
  ranges: readonly KeyRange[],
  how: Pick<PageRequest, 'limit' | 'withValues' | 'isByValue'>,
): Promise<Pages | undefined> => {
  const requests = ranges.map((range) => ({ ...store, ...range, ...how }))
  const result = await store.etcdctl(['txn'], pageTransaction(requests))
  const { length: bytes } = result.stdout
  if (bytes >= MAX_ANSWER_BYTES) return undefined
  if (ranges.length === 1 || !isTransactionTooLarge(result.stderr))
    return { pages: parsePages(outputOf(store, result), ranges.length), bytes }
  const half = Math.ceil(ranges.length / 2)
  const first = await readPages(store, ranges.slice(0, half), how)
  const second = first && (await readPages(store, ranges.slice(half), how))
  return first && second && { pages: [...first.pages, ...second.pages], bytes: first.bytes + second.bytes }
}

export const countKeysIn = async (
  store: KeyStore,
  ranges: readonly KeyRange[],
): Promise<readonly number[]> => {
  const totals = []
  for (let at = 0; at < ranges.length; at += store.maxRanges) {
    const read = await readPages(store, ranges.slice(at, at + store.maxRanges), {
      limit: 1,
      withValues: false,
    })
    if (read === undefined) throw valueTooLargeFailure(store)
    totals.push(...read.pages.map(({ total }) => total))
  }
  return totals
}

export const countKeys = async (store: KeyStore): Promise<number> =>
  (await countKeysIn(store, [ALL_KEYS]))[0]!

/** What scratch-member.sh lets a temporary etcd accept in a transaction. */
const SCRATCH_OPERATIONS = 4096

/**
 * Reads revision, hash, size and other facts of the snapshot that a temporary etcd was started on. Returns
 * them with a `KeyStore` for its keys. Throws Failure.
 */
export const examineSnapshotEtcd = async (
  session: HostSession,
  { etcdctl, status, pages, bump }: ScratchEtcd,
): Promise<ScratchMember> => {
  const bucket = readDatabase(pages)
  const compacted = bucket('meta')?.get('scheduledCompactRev')
  const compactRevision = compacted && compacted.length >= 8 ? compacted.readBigInt64BE(0) : 0n
  // The revision comes from the file, because leases expire in the temporary etcd too. A compaction may have
  // removed the last change, and an empty store is at revision 1 (server/storage/mvcc/kvstore.go, restore).
  const lastChange = BigInt(parseSnapshotStatus(status).revision)
  const revision = String([lastChange, compactRevision, 1n].reduce((a, b) => (a > b ? a : b)))
  const served = bump === '0' ? revision : String(lastChange + BigInt(bump))
  const where = describeHost(session)
  const keys: KeyStore = {
    name: 'the snapshot',
    where,
    etcdctl,
    revision: served,
    isLocal: true,
    maxRanges: SCRATCH_OPERATIONS,
  }
  const hashAt = (at: string) => endpointRow(keys, ['hashkv', `--rev=${at}`], parseEndpointHashKv)
  const [leases, { dbSize, dbSizeInUse, errors }] = await Promise.all([leasesIn(keys), statusOf(keys)])
  const [{ hash }, total] = await Promise.all([
    // Older releases refuse to hash at the revision of a compaction, but accept "the newest".
    hashAt(served).catch(() => hashAt('0').then((row) => (row.revision === served ? row : { hash: '' }))),
    countKeys(keys),
  ])
  const contents = {
    revision,
    compactRevision: String(compactRevision),
    keys: total,
    hash,
    sizeBytes: dbSize,
    sizeInUseBytes: dbSizeInUse,
    release: minorOfDatabase(pages),
    alarms: ['NOSPACE', 'CORRUPT'].filter((alarm) => errors.some((error) => error.includes(alarm))),
    access: authenticationInDatabase(pages) ?? { isOn: false, users: undefined, roles: undefined },
    leases: leases.size,
    members: knownMembers(pages, '').rows,
  }
  return { contents, keys }
}

const PAGE_BYTES = 4 * 1024 * 1024
export const FIRST_PAGE_KEYS = 64
export const MAX_PAGE_KEYS = 4096

export interface Reading {
  /** They are in order, and do not overlap. */
  readonly ranges: readonly KeyRange[]
  readonly withValues: boolean
  /** The most keys in a page. */
  readonly maxKeys?: number
}

/** A range with the number of keys that it is expected to have; Infinity until etcd has told it. */
interface Counted extends KeyRange {
  readonly total: number
}

/** Returns as many leading ranges as hold at most `limit` keys together, but at least one range. */
const fittingRanges = (ranges: readonly Counted[], limit: number): readonly Counted[] => {
  let sum = 0
  const end = ranges.findIndex(({ total }) => (sum += total) > limit)
  return end < 0 ? ranges : ranges.slice(0, Math.max(end, 1))
}

/**
 * Yields the keys of ranges in order, page by page. Small ranges share a request, because each request starts
 * etcdctl on a host; ranges of unknown size share a page evenly. etcd limits a page only by its number of
 * keys, so that number is adapted to the sizes of the values. Throws Failure, also if one value is too large.
 */
export async function* keysIn(store: KeyStore, reading: Reading): AsyncGenerator<StoredKey, undefined> {
  const { ranges, withValues, maxKeys = MAX_PAGE_KEYS } = reading
  const left = ranges.map((range) => ({ ...range, total: Infinity }))
  for (let limit = Math.min(FIRST_PAGE_KEYS, maxKeys); left.length > 0;) {
    const isCounted = left[0]!.total < Infinity
    const next = left.slice(0, store.maxRanges)
    const asked = isCounted ? fittingRanges(next, limit) : next.slice(0, limit)
    const share = isCounted ? limit : Math.floor(limit / asked.length)
    const read = await readPages(store, asked, { limit: share, withValues })
    if (read === undefined) {
      if (limit === 1) throw valueTooLargeFailure(store)
      limit = Math.ceil(limit / 16)
      continue
    }
    for (const [at, { total }] of read.pages.entries()) left[at]!.total = total
    for (const { keys, hasMore, total } of read.pages) {
      yield* keys
      const range = left.shift()!
      const last = keys.at(-1)
      if (!hasMore || last === undefined) continue
      left.unshift({ ...range, from: `${last.key}\0`, total: total - keys.length })
      break
    }
    const number = read.pages.reduce((sum, { keys }) => sum + keys.length, 0) || 1
    limit = Math.min(maxKeys, 8 * limit, Math.ceil((number * PAGE_BYTES) / read.bytes))
  }
}

export const valueTooLargeFailure = ({ name, where }: KeyStore): Failure =>
  new Failure({ what: `cannot read the keys of ${name}`, where, why: 'a value has 12 MiB or more' })
