/** Reads and compares the keys of a snapshot and of a running cluster. Only one page of each is in memory. */
import { createHash, type Hash } from 'node:crypto'
import { adviceOnAuthenticationError, type Answer, type StatusEntry } from '../cluster/answers.js'
import type { ClientCounter } from '../cluster/clients.js'
import {
  ALL_KEYS,
  type Bytes,
  type KeyRange,
  type KeySample,
  type KeyState,
  type Loss,
  lossCounter,
  NO_KEYS,
  prefixRange,
  type PrefixSurvey,
  type SnapshotContents,
  type StoredKey,
  sampleWithKey,
} from '../cluster/keys.js'
import type { RestoreAsked } from '../cluster/snapshots.js'
import { compareMinors } from '../cluster/version.js'
import { parseSnapshotStatus } from '../etcd/data.js'
import { authenticationInDatabase, knownMembers, readDatabase } from '../etcd/database.js'
import { endpointStatus, type EtcdctlAccess, type EtcdctlResult } from '../etcd/etcdctl.js'
import { etcdctlError, parseEndpointHashKv, parseEndpointStatus } from '../etcd/replies.js'
import {
  isTransactionTooLarge,
  MAX_OPERATIONS,
  type Page,
  type PageRequest,
  pageTransaction,
  parseLeases,
  parsePages,
} from '../etcd/transactions.js'
import { errorClause, Failure } from '../failure.js'
import { commandAt } from '../host/as-member.js'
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
export const clusterKeys = (site: Site, access: EtcdctlAccess): KeyStore => ({
  name: 'the cluster',
  where: describeHost(site),
  // Without its last two words, the command is only the program and the flags for the connection.
  etcdctl: dataEtcdctl(site, commandAt(site, endpointStatus(access).argv.slice(0, -2))),
  revision: '0',
  isLocal: false,
  maxRanges: MAX_OPERATIONS,
})

/** Returns the output of a command. Throws Failure if it failed. */
const outputOf = ({ name, where }: KeyStore, result: EtcdctlResult): string => {
  if (result.code === 0) return result.stdout
  const why = visibleLine(etcdctlError(result))
  throw new Failure({
    what: `cannot read the keys of ${name}`,
    where,
    why,
    next: adviceOnAuthenticationError(why),
  })
}

/** Runs a command of `etcdctl endpoint`, and returns its only row. Throws Failure. */
const endpointRow = async <T>(
  store: KeyStore,
  words: string[],
  parse: (stdout: string) => T[],
): Promise<T> => {
  const [row] = parse(outputOf(store, await store.etcdctl(['endpoint', ...words])))
  if (row !== undefined) return row
  throw new Failure({ what: `${store.name} did not return its ${words[0]}`, where: store.where })
}

const statusOf = (store: KeyStore): Promise<StatusEntry> =>
  endpointRow(store, ['status'], parseEndpointStatus)

/** Returns the IDs of all leases. Throws Failure. */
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
const readPages = async (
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

/** Returns the number of keys in each range. Throws Failure. */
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

const countKeys = async (store: KeyStore): Promise<number> => (await countKeysIn(store, [ALL_KEYS]))[0]!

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
    release: /^\d{1,3}\.\d{1,3}/.exec(bucket('cluster')?.get('clusterVersion')?.toString() ?? '')?.[0] ?? '',
    alarms: ['NOSPACE', 'CORRUPT'].filter((alarm) => errors.some((error) => error.includes(alarm))),
    access: authenticationInDatabase(pages) ?? { isOn: false, users: undefined, roles: undefined },
    leases: leases.size,
    members: knownMembers(pages, '').rows,
  }
  return { contents, keys }
}

const PAGE_BYTES = 4 * 1024 * 1024
const FIRST_PAGE_KEYS = 64
const MAX_PAGE_KEYS = 4096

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

/** Returns the first ranges that together have at most `limit` keys, or else the very first. */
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

const valueTooLargeFailure = ({ name, where }: KeyStore): Failure =>
  new Failure({ what: `cannot read the keys of ${name}`, where, why: 'a value has 12 MiB or more' })

/** One key in the snapshot and in the cluster. At least one of them has it. */
export type KeyPair =
  | { readonly saved: StoredKey; readonly live: StoredKey | undefined }
  | { readonly saved: undefined; readonly live: StoredKey }

/**
 * Merges the sorted keys of a snapshot and of a cluster. Yields each key once, in order, with its entry on
 * each side that has it.
 */
export async function* pairKeys(
  savedKeys: AsyncIterator<StoredKey, undefined>,
  liveKeys: AsyncIterator<StoredKey, undefined>,
): AsyncGenerator<KeyPair> {
  const next = async (keys: typeof savedKeys) => (await keys.next()).value
  let [saved, live] = await Promise.all([next(savedKeys), next(liveKeys)])
  for (;;) {
    if (live && (!saved || live.key < saved.key)) {
      yield { saved: undefined, live }
      live = await next(liveKeys)
    } else if (!saved) return
    else if (saved.key === live?.key) {
      yield { saved, live }
      ;[saved, live] = await Promise.all([next(savedKeys), next(liveKeys)])
    } else {
      yield { saved, live: undefined }
      saved = await next(savedKeys)
    }
  }
}

/**
 * Values are compared in databases up to this size. In larger ones a key counts as older if it was written.
 */
const MAX_COMPARED_BYTES = 32 * 1024 * 1024
/**
 * etcd loads the values of a page even if it returns only the keys. A page should cost it about this much.
 */
const LOADED_BYTES = 32 * 1024 * 1024

/** Returns the most keys in a page for a store with this many keys and bytes. */
const keysPerPage = (number: number, bytes: number): number =>
  Math.min(MAX_PAGE_KEYS, Math.max(FIRST_PAGE_KEYS, Math.ceil((number * LOADED_BYTES) / (bytes + 1))))

/**
 * Passes each key of a snapshot, and whether it has a lease, to `counter`, which tells from them which
 * programs use the cluster. `version` is that of the temporary etcd. Throws Failure.
 */
export const countSnapshotClients = async (
  { contents, keys }: ScratchMember,
  version: string,
  counter: ClientCounter,
): Promise<void> => {
  const maxKeys = keysPerPage(contents.keys, contents.sizeInUseBytes)
  // Since 3.7 etcd takes keys without values from its index, which knows no leases, unless it must sort them
  // by value (server/etcdserver/txn/range.go, FastKeysOnly). So each page is read once more in that way.
  const hidesLeases = compareMinors(version, '3.7.0') >= 0
  const withLeases = async (page: readonly StoredKey[]): Promise<readonly StoredKey[]> => {
    if (!hidesLeases || page.length === 0) return page
    const range = { from: page[0]!.key, to: `${page.at(-1)!.key}\0` }
    const read = await readPages(keys, [range], { limit: page.length, withValues: false, isByValue: true })
    if (read === undefined) throw valueTooLargeFailure(keys)
    return read.pages[0]!.keys
  }
  const page: StoredKey[] = []
  const countPage = async (): Promise<void> => {
    for (const { key, lease } of await withLeases(page.splice(0))) counter.add(key, lease !== '')
  }
  for await (const key of keysIn(keys, { ranges: [ALL_KEYS], withValues: false, maxKeys }))
    if (page.push(key) === maxKeys) await countPage()
  await countPage()
}

/**
 * Counts the keys that restoring a snapshot would delete, bring back or set to an older value, by comparing
 * it with one member, which needs no quorum. `onGone` gets each key that only the cluster has. Never rejects.
 */
export const countRestoreLoss = async (
  { contents, keys }: ScratchMember,
  site: Site,
  access: EtcdctlAccess,
  onGone?: (key: Bytes) => void,
): Promise<Answer<Loss>> => {
  try {
    const cluster = { ...clusterKeys(site, access), isLocal: true }
    const [status, total] = await Promise.all([statusOf(cluster), countKeys(cluster)])
    const liveBytes = status.dbSizeInUse || status.dbSize
    const withValues = Math.max(contents.sizeInUseBytes, liveBytes) <= MAX_COMPARED_BYTES
    const read = (store: KeyStore, number: number, bytes: number) =>
      keysIn(store, { ranges: [ALL_KEYS], withValues, maxKeys: keysPerPage(number, bytes) })
    const isSame = (a: StoredKey, b: StoredKey): boolean =>
      withValues
        ? a.value === b.value
        : a.modRevision === b.modRevision && a.createRevision === b.createRevision
    const counter = lossCounter()
    const pairs = pairKeys(
      read(keys, contents.keys, contents.sizeInUseBytes),
      read(cluster, total, liveBytes),
    )
    for await (const { saved, live } of pairs) {
      if (!saved) {
        counter.add(live.key, 'gone')
        onGone?.(live.key)
      } else if (!live) counter.add(saved.key, 'back')
      else if (!isSame(saved, live)) counter.add(saved.key, 'older')
    }
    return { ok: true, value: counter.result(status.revision) }
  } catch (error) {
    return { ok: false, reason: errorClause(error) }
  }
}

/** The two ends of `restore-keys`. */
export interface KeyStores {
  readonly snapshot: KeyStore
  readonly cluster: KeyStore
}

/** The survey of a prefix while its keys are read. */
interface Tally extends Record<KeyState, KeySample> {
  added: number
  bytes: number
  readonly prefix: string
  readonly range: KeyRange
  readonly writes: Map<Bytes, string>
  readonly hash: Hash
}

/**
 * Returns the empty counts in which `surveyPrefixes` collects how the keys below one prefix differ between
 * snapshot and cluster.
 */
const newTally = (prefix: string): Tally => ({
  prefix,
  range: prefixRange(prefix),
  same: NO_KEYS,
  missing: NO_KEYS,
  different: NO_KEYS,
  leased: NO_KEYS,
  expired: NO_KEYS,
  added: 0,
  bytes: 0,
  writes: new Map(),
  hash: createHash('sha256'),
})

/**
 * Compares snapshot and cluster below prefixes that do not overlap. Returns for each prefix, in the order of
 * etcd's keys, how its keys differ and which ones `restore-keys` must write, but no values. Throws Failure.
 */
export const surveyPrefixes = async (
  { snapshot, cluster }: KeyStores,
  prefixes: readonly string[],
  { overwrite, leases }: Pick<RestoreAsked, 'overwrite' | 'leases'>,
): Promise<readonly PrefixSurvey[]> => {
  let alive: ReadonlySet<string> | undefined
  const stateOf = async (saved: StoredKey, live: StoredKey | undefined): Promise<KeyState> => {
    if (saved.value === live?.value) return 'same'
    if (live && !overwrite) return 'different'
    if (saved.lease !== '' && !(alive ??= await leasesIn(cluster)).has(saved.lease)) return 'expired'
    // A live lease does not show that the key is wanted: a client keeps its lease when it releases a lock.
    if (leases !== 'keep' && (saved.lease || live?.lease)) return 'leased'
    return live ? 'different' : 'missing'
  }
  const tallies = prefixes.map(newTally).sort((a, b) => (a.range.from < b.range.from ? -1 : 1))
  const reading = { ranges: tallies.map(({ range }) => range), withValues: true }
  let at = 0
  for await (const { saved, live } of pairKeys(keysIn(snapshot, reading), keysIn(cluster, reading))) {
    while (!(saved ?? live).key.startsWith(tallies[at]!.range.from)) at++
    const tally = tallies[at]!
    if (saved === undefined) {
      tally.added++
      continue
    }
    const state = await stateOf(saved, live)
    tally[state] = sampleWithKey(tally[state], saved.key)
    if (state !== 'missing' && !(state === 'different' && overwrite)) continue
    const ifRevision = live?.modRevision ?? '0'
    tally.writes.set(saved.key, ifRevision)
    tally.bytes += saved.key.length + saved.value.length
    // The digest is published, so it covers no value: a short one could be guessed from it.
    tally.hash.update(JSON.stringify([saved.key, ifRevision]))
  }
  return tallies.map(({ hash, ...found }) => ({ ...found, sha256: hash.digest('hex') }))
}
