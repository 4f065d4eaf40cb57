/** Reads and compares the keys of a snapshot and of a running cluster. Only one page of each is in memory. */
import { createHash } from 'node:crypto'
import { adviceOnRefusal, type Answer, type StatusEntry } from '../cluster/answers.js'
import {
  ALL_KEYS,
  type Bytes,
  type KeyRange,
  type KeyState,
  type Loss,
  lossCounter,
  NO_KEYS,
  prefixRange,
  type PrefixSurvey,
  type SnapshotContents,
  type StoredKey,
  withKey,
} from '../cluster/keys.js'
import { parseSnapshotStatus } from '../etcd/data.js'
import { knownMembers, readDatabase } from '../etcd/database.js'
import { endpointStatus, type EtcdctlAccess, type EtcdctlResult } from '../etcd/etcdctl.js'
import { etcdctlError, parseEndpointHashKv, parseEndpointStatus } from '../etcd/replies.js'
import { pageTransaction, parseLeases, parsePage } from '../etcd/transactions.js'
import { errorClause, Failure } from '../failure.js'
import { commandAt } from '../host/as-member.js'
import { describeHost } from '../host/refusal.js'
import { dataEtcdctl, type DataEtcdctl, MAX_ANSWER_BYTES, type ScratchEtcd } from '../host/scratch-member.js'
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
}

/** A temporary etcd with the data of a snapshot. */
export interface ScratchMember {
  readonly contents: SnapshotContents
  readonly keys: KeyStore
}

/** Returns the keys of a running cluster, as the etcdctl of one host reaches them. */
export const clusterKeys = (session: HostSession, access: EtcdctlAccess): KeyStore => ({
  name: 'the cluster',
  where: describeHost(session),
  // Without its last two words, the command is only the program and the flags for the connection.
  etcdctl: dataEtcdctl(session, commandAt(session.places, endpointStatus(access).argv.slice(0, -2))),
  revision: '0',
  isLocal: false,
})

/** Returns the output of a command. Throws Failure if it failed. */
const outputOf = ({ name, where }: KeyStore, result: EtcdctlResult): string => {
  if (result.code === 0) return result.stdout
  const why = visibleLine(etcdctlError(result))
  throw new Failure({ what: `cannot read the keys of ${name}`, where, why, next: adviceOnRefusal(why) })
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

const countKeys = async (store: KeyStore): Promise<number> => {
  const request = pageTransaction({ ...store, ...ALL_KEYS, limit: 1, withValues: false })
  return parsePage(outputOf(store, await store.etcdctl(['txn'], request))).total
}

/** Reads the facts of the snapshot that a temporary etcd was started on. Throws Failure. */
export const examineScratch = async (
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
  const keys: KeyStore = { name: 'the snapshot', where, etcdctl, revision: served, isLocal: true }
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
    authEnabled: bucket('auth')?.get('authEnabled')?.[0] === 1,
    leases: leases.size,
    members: knownMembers(pages, '').rows,
  }
  return { contents, keys }
}

const PAGE_BYTES = 4 * 1024 * 1024
const FIRST_PAGE_KEYS = 64
const MAX_PAGE_KEYS = 4096

export interface Reading extends KeyRange {
  readonly withValues: boolean
  /** The most keys in a page. */
  readonly maxKeys?: number
}

/** Yields the keys of a range in order. etcd limits only the number of keys, so that follows their sizes. */
export async function* keysIn(store: KeyStore, reading: Reading): AsyncGenerator<StoredKey, undefined> {
  const { maxKeys = MAX_PAGE_KEYS } = reading
  for (let { from } = reading, limit = Math.min(FIRST_PAGE_KEYS, maxKeys); ;) {
    const result = await store.etcdctl(['txn'], pageTransaction({ ...store, ...reading, from, limit }))
    if (result.stdout.length >= MAX_ANSWER_BYTES) {
      if (limit === 1) throw tooLarge(store)
      limit = Math.ceil(limit / 16)
      continue
    }
    const { keys, hasMore } = parsePage(outputOf(store, result))
    yield* keys
    const last = keys.at(-1)
    if (!hasMore || last === undefined) return
    from = `${last.key}\0`
    limit = Math.min(maxKeys, 8 * limit, Math.ceil((limit * PAGE_BYTES) / result.stdout.length))
  }
}

const tooLarge = ({ name, where }: KeyStore): Failure =>
  new Failure({ what: `cannot read the keys of ${name}`, where, why: 'a value has 12 MiB or more' })

/** One key in the snapshot and in the cluster. At least one of them has it. */
export type KeyPair =
  | { readonly saved: StoredKey; readonly live: StoredKey | undefined }
  | { readonly saved: undefined; readonly live: StoredKey }

/** Merges two sorted sequences of keys. */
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

/** Counts the keys that a restore changes, against one member, which needs no quorum. Never rejects. */
export const lossAgainst = async (
  { contents, keys }: ScratchMember,
  session: HostSession,
  access: EtcdctlAccess,
): Promise<Answer<Loss>> => {
  try {
    const cluster = { ...clusterKeys(session, access), isLocal: true }
    const [status, total] = await Promise.all([statusOf(cluster), countKeys(cluster)])
    const liveBytes = status.dbSizeInUse || status.dbSize
    const withValues = Math.max(contents.sizeInUseBytes, liveBytes) <= MAX_COMPARED_BYTES
    const read = (store: KeyStore, number: number, bytes: number) => {
      const fitting = Math.max(FIRST_PAGE_KEYS, Math.ceil((number * LOADED_BYTES) / (bytes + 1)))
      return keysIn(store, { ...ALL_KEYS, withValues, maxKeys: Math.min(MAX_PAGE_KEYS, fitting) })
    }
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
      if (!saved) counter.add(live.key, 'gone')
      else if (!live) counter.add(saved.key, 'back')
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

/** Finds the keys below a prefix that `restore-keys` must write. Keeps no value. Throws Failure. */
export const surveyPrefix = async (
  { snapshot, cluster }: KeyStores,
  prefix: string,
  overwrite: boolean,
): Promise<PrefixSurvey> => {
  let leases: ReadonlySet<string> | undefined
  const stateOf = async (saved: StoredKey, live: StoredKey | undefined): Promise<KeyState> => {
    if (saved.value === live?.value) return 'same'
    if (live && !overwrite) return 'different'
    if (saved.lease !== '' && !(leases ??= await leasesIn(cluster)).has(saved.lease)) return 'expired'
    return live ? 'different' : 'missing'
  }
  const found = { same: NO_KEYS, missing: NO_KEYS, different: NO_KEYS, expired: NO_KEYS, added: 0, bytes: 0 }
  const writes = new Map<Bytes, string>()
  const hash = createHash('sha256')
  const reading = { ...prefixRange(prefix), withValues: true }
  for await (const { saved, live } of pairKeys(keysIn(snapshot, reading), keysIn(cluster, reading))) {
    if (saved === undefined) {
      found.added++
      continue
    }
    const state = await stateOf(saved, live)
    found[state] = withKey(found[state], saved.key)
    if (state !== 'missing' && !(state === 'different' && overwrite)) continue
    const ifRevision = live?.modRevision ?? '0'
    writes.set(saved.key, ifRevision)
    found.bytes += saved.key.length + saved.value.length
    // The digest is published, so it covers no value: a short one could be guessed from it.
    hash.update(JSON.stringify([saved.key, ifRevision]))
  }
  return { ...found, prefix, writes, sha256: hash.digest('hex') }
}
