/**
 * Reads the keys of a running cluster, or of a snapshot that a temporary etcd serves, with etcdctl on a host.
 * Keys are read in pages (batches of limited size), and only one page is in memory.
 */
import { ALL_KEYS, type KeyRange, type SnapshotContents, type StoredKey } from '../cluster/keys/keys.js'
import { MAX_KEYS_IN_RANGE, rangesStartingAt, splitRanges } from '../cluster/keys/ranges.js'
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
import { authenticationInDatabase, membersInDatabase, readDatabase } from '../etcd/storage/database.js'
import { minorOfDatabase } from '../etcd/storage/snapshot-file.js'
import { Failure, RETRY } from '../failure.js'
import { commandOnHost, passwordLine } from '../host/as-member.js'
import { describeHost } from '../host/run-script.js'
import { dataEtcdctl, type DataEtcdctl, MAX_ANSWER_BYTES, type ScratchEtcd } from '../host/scratch-member.js'
import type { Site } from '../host/site.js'
import type { HostSession } from '../ssh/host-session.js'
import { visibleLine } from '../text.js'
import { dataSourceOn, findRanges } from './data.js'

/** An etcd whose keys can be read. */
export interface KeyStore {
  readonly name: 'the snapshot' | 'the cluster'
  /** The host, for messages. */
  readonly where: string
  /** Runs etcdctl with the given arguments and stdin. Cuts its output off at `MAX_ANSWER_BYTES`. */
  readonly etcdctl: DataEtcdctl
  /** The revision to read. "0" is the newest, which no compaction can remove between two pages. */
  readonly revision: string
  /** True for serializable reads, which the member answers from its own data without a quorum. */
  readonly isSerializable: boolean
  /** The maximum number of ranges in one request. */
  readonly maxRanges: number
  /** A scan splits its ranges at these, because etcd counts all keys of a range for every page. */
  readonly cheapRanges?: readonly KeyRange[]
}

/** A temporary etcd with the data of a snapshot. */
export interface SnapshotServer {
  readonly contents: SnapshotContents
  readonly keys: KeyStore
}

/**
 * Returns a `KeyStore` that reaches the newest keys of a running cluster through the etcdctl of one host.
 * Reads nothing yet.
 */
export const clusterKeys = (site: Site, access: EtcdctlAccess): KeyStore => {
  // Removing `endpoint status` leaves only the binary and the connection flags.
  const etcdctl = dataEtcdctl(site, commandOnHost(site, endpointStatus(access).argv.slice(0, -2)))
  return {
    name: 'the cluster',
    where: describeHost(site),
    etcdctl: (args, stdin = '') => etcdctl(args, passwordLine(site) + stdin),
    revision: '0',
    isSerializable: false,
    maxRanges: MAX_OPERATIONS,
  }
}

/** A compaction, and the writes behind it, wait for a whole transaction. */
const MAX_CHEAP_RANGES = 16

const withCheapRanges = (store: KeyStore, cheapRanges: readonly KeyRange[]): KeyStore => ({
  ...store,
  cheapRanges,
  maxRanges: cheapRanges.length > 1 ? MAX_CHEAP_RANGES : store.maxRanges,
})

/**
 * Like `clusterKeys` for the member on a host, but a scan of the result blocks no write. Also returns the
 * member's status. Throws Failure.
 */
export const servingMemberKeys = async (site: Site, clientUrl: string) => {
  const keys = clusterKeys(site, { endpoint: clientUrl })
  const status = await readStoreStatus(keys)
  const ranges = await findRanges([{ ...dataSourceOn(site, { name: site.member, clientUrl }), status }])
  if (!ranges.ok)
    throw new Failure({
      what: `cannot read the keys of ${keys.name}`,
      where: keys.where,
      why: ranges.reason,
      ...RETRY,
    })
  return { status, keys: withCheapRanges(keys, ranges.value) }
}

/**
 * Like `servingMemberKeys` for a scan of only `ranges`, which must not overlap. A sample reads the whole
 * database file, so it is taken only if the ranges hold many keys. Throws Failure.
 */
export const servingMemberKeysIn = async (
  site: Site,
  clientUrl: string,
  ranges: readonly KeyRange[],
  snapshot: KeyStore,
): Promise<KeyStore> => {
  const cluster = clusterKeys(site, { endpoint: clientUrl })
  // The snapshot comes first, because writes wait while the cluster counts.
  if ((await hasFewKeys(snapshot, ranges)) && (await hasFewKeys(cluster, ranges))) return cluster
  return servingMemberKeys(site, clientUrl).then(
    ({ keys }) => keys,
    // A restore must not depend on the sample. The snapshot is the next best guide, but lacks newer keys.
    async () => withCheapRanges(cluster, await rangesOfSnapshot(snapshot, ranges)),
  )
}

const hasFewKeys = async (store: KeyStore, ranges: readonly KeyRange[]): Promise<boolean> =>
  (await countKeysInRanges(store, ranges)).reduce((sum, keys) => sum + keys, 0) <= MAX_KEYS_IN_RANGE

const rangesOfSnapshot = async (snapshot: KeyStore, ranges: readonly KeyRange[]) => {
  const sorted = ranges.toSorted((a, b) => (a.from < b.from ? -1 : 1))
  const bounds = []
  let keyCount = 0
  for await (const { key } of scanKeys(snapshot, { ranges: sorted, withValues: false }))
    if (++keyCount % MAX_PAGE_KEYS === 0) bounds.push(key)
  return rangesStartingAt(bounds)
}

const stdoutOrThrow = ({ name, where }: KeyStore, result: EtcdctlResult): string => {
  if (result.code === 0) return result.stdout
  const why = visibleLine(etcdctlError(result))
  throw new Failure({
    what: `cannot read the keys of ${name}`,
    where,
    why,
    // Adds advice if etcd refused the login or its permissions.
    ...stepOnAuthenticationError(why),
  })
}

const queryEndpointRow = async <T>(
  store: KeyStore,
  args: string[],
  parse: (stdout: string) => T[],
): Promise<T> => {
  const [row] = parse(stdoutOrThrow(store, await store.etcdctl(['endpoint', ...args])))
  if (row !== undefined) return row
  throw new Failure({ what: `${store.name} did not return its ${args[0]}`, where: store.where })
}

const readStoreStatus = (store: KeyStore): Promise<StatusEntry> =>
  queryEndpointRow(store, ['status'], parseEndpointStatus)

export const listLeases = async (store: KeyStore): Promise<ReadonlySet<string>> =>
  new Set(parseLeases(stdoutOrThrow(store, await store.etcdctl(['lease', 'list']))))

/** The first keys of several ranges. */
interface Pages {
  readonly pages: readonly Page[]
  /** The size of the answers. */
  readonly bytes: number
}

/**
 * Reads a page of each range, in as few transactions as etcd accepts. `isByValue` sorts the keys by value.
 * Returns undefined if an answer is too long. Throws Failure.
 */
export const readPages = async (
  store: KeyStore,
  ranges: readonly KeyRange[],
  options: Pick<PageRequest, 'limit' | 'withValues' | 'isByValue'>,
): Promise<Pages | undefined> => {
  const requests = ranges.map((range) => ({ ...store, ...range, ...options }))
  const result = await store.etcdctl(['txn'], pageTransaction(requests))
  const { length: bytes } = result.stdout
  if (bytes >= MAX_ANSWER_BYTES) return undefined
  if (ranges.length === 1 || !isTransactionTooLarge(result.stderr))
    return { pages: parsePages(stdoutOrThrow(store, result), ranges.length), bytes }
  const half = Math.ceil(ranges.length / 2)
  const first = await readPages(store, ranges.slice(0, half), options)
  const second = first && (await readPages(store, ranges.slice(half), options))
  return first && second && { pages: [...first.pages, ...second.pages], bytes: first.bytes + second.bytes }
}

export const countKeysInRanges = async (
  store: KeyStore,
  ranges: readonly KeyRange[],
): Promise<readonly number[]> => {
  const totals = []
  for (let start = 0; start < ranges.length; start += store.maxRanges) {
    const reply = await readPages(store, ranges.slice(start, start + store.maxRanges), {
      limit: 1,
      withValues: false,
    })
    if (reply === undefined) throw valueTooLargeFailure(store)
    totals.push(...reply.pages.map(({ total }) => total))
  }
  return totals
}

const countKeys = async (store: KeyStore): Promise<number> => (await countKeysInRanges(store, [ALL_KEYS]))[0]!

/** The limit on operations per transaction that scratch-member.sh sets for the temporary etcd. */
const SNAPSHOT_MAX_TXN_OPS = 4096

/**
 * Reads revision, hash, size and other facts of the snapshot that a temporary etcd was started on. Returns
 * them with a `KeyStore` for its keys. Throws Failure.
 */
export const examineSnapshotEtcd = async (
  session: HostSession,
  { etcdctl, status, pages: bboltPages, bump: revisionBump }: ScratchEtcd,
): Promise<SnapshotServer> => {
  const bucketNamed = readDatabase(bboltPages)
  const compactRevBytes = bucketNamed('meta')?.get('scheduledCompactRev')
  const compactRevision =
    compactRevBytes && compactRevBytes.length >= 8 ? compactRevBytes.readBigInt64BE(0) : 0n
  // The revision comes from the file, because leases expire in the temporary etcd too. A compaction may have
  // removed the last change, and an empty store is at revision 1 (server/storage/mvcc/kvstore.go, restore).
  const lastChange = BigInt(parseSnapshotStatus(status).revision)
  const revision = String([lastChange, compactRevision, 1n].reduce((a, b) => (a > b ? a : b)))
  // The temporary etcd serves a higher revision if the snapshot was restored with `--bump-revision`.
  const servedRevision = revisionBump === '0' ? revision : String(lastChange + BigInt(revisionBump))
  const where = describeHost(session)
  const keys: KeyStore = {
    name: 'the snapshot',
    where,
    etcdctl,
    revision: servedRevision,
    isSerializable: true,
    maxRanges: SNAPSHOT_MAX_TXN_OPS,
  }
  const hashAt = (at: string) => queryEndpointRow(keys, ['hashkv', `--rev=${at}`], parseEndpointHashKv)
  const [leases, { dbSize, dbSizeInUse, errors }] = await Promise.all([
    listLeases(keys),
    readStoreStatus(keys),
  ])
  const [{ hash }, total] = await Promise.all([
    // Older releases refuse to hash at the compact revision, but accept 0, which means the latest revision.
    hashAt(servedRevision).catch(() =>
      hashAt('0').then((row) => (row.revision === servedRevision ? row : { hash: '' })),
    ),
    countKeys(keys),
  ])
  const contents = {
    revision,
    compactRevision: String(compactRevision),
    keys: total,
    hash,
    sizeBytes: dbSize,
    sizeInUseBytes: dbSizeInUse,
    release: minorOfDatabase(bboltPages),
    alarms: ['NOSPACE', 'CORRUPT'].filter((alarm) => errors.some((error) => error.includes(alarm))),
    authState: authenticationInDatabase(bboltPages) ?? { isOn: false, users: undefined, roles: undefined },
    leases: leases.size,
    members: membersInDatabase(bboltPages, '').rows,
  }
  return { contents, keys }
}

const PAGE_BYTES = 4 * 1024 * 1024
export const FIRST_PAGE_KEYS = 64
export const MAX_PAGE_KEYS = 4096

export interface ScanOptions {
  /** Sorted and not overlapping. */
  readonly ranges: readonly KeyRange[]
  readonly withValues: boolean
  /** The maximum number of keys in one page. */
  readonly maxKeys?: number
}

/** A range with its expected number of keys, which is Infinity until etcd has reported it. */
interface CountedRange extends KeyRange {
  readonly total: number
}

/** Returns as many leading ranges as hold at most `limit` keys together, but at least one range. */
const fittingRanges = (ranges: readonly CountedRange[], limit: number): readonly CountedRange[] => {
  let sum = 0
  const end = ranges.findIndex(({ total }) => (sum += total) > limit)
  return end < 0 ? ranges : ranges.slice(0, Math.max(end, 1))
}

/**
 * Yields the keys of ranges in order, page by page. Small ranges share a request, because each request starts
 * etcdctl on a host; ranges of unknown size share a page evenly. etcd limits a page only by its number of
 * keys, so that number is adapted to the sizes of the values. Throws Failure, also if one value is too large.
 */
export async function* scanKeys(store: KeyStore, options: ScanOptions): AsyncGenerator<StoredKey, undefined> {
  const { ranges, withValues, maxKeys = MAX_PAGE_KEYS } = options
  const remaining = splitRanges(ranges, store.cheapRanges ?? []).map((range) => ({
    ...range,
    total: Infinity,
  }))
  for (let pageLimit = Math.min(FIRST_PAGE_KEYS, maxKeys); remaining.length > 0;) {
    const isCounted = remaining[0]!.total < Infinity
    const candidates = remaining.slice(0, store.maxRanges)
    const batch = isCounted ? fittingRanges(candidates, pageLimit) : candidates.slice(0, pageLimit)
    const limitPerRange = isCounted ? pageLimit : Math.floor(pageLimit / batch.length)
    const reply = await readPages(store, batch, { limit: limitPerRange, withValues })
    if (reply === undefined) {
      if (pageLimit === 1) throw valueTooLargeFailure(store)
      // The answer was too long, so retry with a much smaller page.
      pageLimit = Math.ceil(pageLimit / 16)
      continue
    }
    for (const [index, { total }] of reply.pages.entries()) remaining[index]!.total = total
    for (const { keys, hasMore, total } of reply.pages) {
      yield* keys
      const range = remaining.shift()!
      const last = keys.at(-1)
      if (!hasMore || last === undefined) continue
      // The rest of this range comes next. To keep the order, the later ranges of the batch are read again.
      remaining.unshift({ ...range, from: `${last.key}\0`, total: total - keys.length })
      break
    }
    const keyCount = reply.pages.reduce((sum, { keys }) => sum + keys.length, 0) || 1
    // Aim for `PAGE_BYTES` at the average size of these keys, but grow at most eightfold in one step.
    pageLimit = Math.min(maxKeys, 8 * pageLimit, Math.ceil((keyCount * PAGE_BYTES) / reply.bytes))
  }
}

export const valueTooLargeFailure = ({ name, where }: KeyStore): Failure =>
  new Failure({ what: `cannot read the keys of ${name}`, where, why: 'a value has 12 MiB or more' })
