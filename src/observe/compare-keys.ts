/** Compares the keys of a snapshot (`saved`) with those of a running cluster (`live`). */
import { createHash, type Hash } from 'node:crypto'
import type { RestoreRequest } from '../cluster/data/snapshots.js'
import type { ClientCounter } from '../cluster/keys/clients.js'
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
  sampleWithKey,
  type StoredKey,
} from '../cluster/keys/keys.js'
import type { Answer } from '../cluster/status/answers.js'
import { compareMinors } from '../cluster/version.js'
import { errorClause } from '../failure.js'
import type { Site } from '../host/site.js'
import {
  FIRST_PAGE_KEYS,
  scanKeys,
  type KeyStore,
  listLeases,
  MAX_PAGE_KEYS,
  readPages,
  type SnapshotServer,
  servingMemberKeys,
  valueTooLargeFailure,
} from './keys.js'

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

/** Values are compared only in databases up to this size. In larger databases, revisions are compared. */
const MAX_COMPARED_BYTES = 32 * 1024 * 1024
/** The bytes that etcd should load for one page. It loads the values even if it returns only the keys. */
const LOADED_BYTES = 32 * 1024 * 1024

const keysPerPage = (keyCount: number, bytes: number): number =>
  Math.min(MAX_PAGE_KEYS, Math.max(FIRST_PAGE_KEYS, Math.ceil((keyCount * LOADED_BYTES) / (bytes + 1))))

/**
 * Yields the keys of a snapshot without their values. Also passes each, and whether it has a lease, to
 * `counter`, which infers the programs that use the cluster. `version` is that of the temporary etcd that
 * serves the snapshot. Throws Failure.
 */
export async function* scanForClients(
  { contents, keys }: SnapshotServer,
  version: string,
  counter: ClientCounter,
): AsyncGenerator<StoredKey, undefined> {
  const maxKeys = keysPerPage(contents.keys, contents.sizeInUseBytes)
  // Since 3.7, a keys-only read comes from etcd's index, which has no leases. Sorting by value bypasses the
  // index (server/etcdserver/txn/range.go, FastKeysOnly), so each page is read again with that order.
  const hidesLeases = compareMinors(version, '3.7.0') >= 0
  const withLeases = async (page: readonly StoredKey[]): Promise<readonly StoredKey[]> => {
    if (!hidesLeases || page.length === 0) return page
    const range = { from: page[0]!.key, to: `${page.at(-1)!.key}\0` }
    const reply = await readPages(keys, [range], { limit: page.length, withValues: false, isByValue: true })
    if (reply === undefined) throw valueTooLargeFailure(keys)
    return reply.pages[0]!.keys
  }
  const page: StoredKey[] = []
  const countPage = async (): Promise<void> => {
    for (const { key, lease } of await withLeases(page.splice(0))) counter.add(key, lease !== '')
  }
  for await (const key of scanKeys(keys, { ranges: [ALL_KEYS], withValues: false, maxKeys })) {
    if (page.push(key) === maxKeys) await countPage()
    yield key
  }
  await countPage()
}

export interface LossOptions {
  /** All keys of the snapshot without their values, if the caller reads them anyway. */
  readonly savedKeys?: AsyncIterator<StoredKey, undefined>
  /** Called with each key that only the cluster has. */
  readonly onGone?: (key: Bytes) => void
}

/**
 * Counts the keys that restoring a snapshot would delete, bring back or set to an older value. Reads from a
 * single member, so it needs no quorum. Never rejects.
 */
export const countRestoreLoss = async (
  { contents, keys }: SnapshotServer,
  site: Site,
  clientUrl: string,
  { savedKeys, onGone }: LossOptions = {},
): Promise<Answer<Loss>> => {
  try {
    const { status, keys: cluster } = await servingMemberKeys(site, clientUrl)
    const liveBytes = status.dbSizeInUse || status.dbSize
    const withValues = Math.max(contents.sizeInUseBytes, liveBytes) <= MAX_COMPARED_BYTES
    const all = { ranges: [ALL_KEYS], withValues }
    const maxKeys = keysPerPage(contents.keys, contents.sizeInUseBytes)
    const isSame = (a: StoredKey, b: StoredKey): boolean =>
      withValues
        ? a.value === b.value
        : a.modRevision === b.modRevision && a.createRevision === b.createRevision
    const counter = lossCounter()
    const pairs = pairKeys(
      savedKeys && !withValues ? savedKeys : scanKeys(keys, { ...all, maxKeys }),
      scanKeys({ ...cluster, isSerializable: true }, all),
    )
    for await (const { saved, live } of pairs) {
      if (!saved) {
        counter.add(live.key, 'gone')
        onGone?.(live.key)
      } else if (!live) counter.add(saved.key, 'back')
      else if (!isSame(saved, live)) counter.add(saved.key, 'older')
    }
    return { ok: true, value: { ...counter.result(status.revision), isEstimate: !withValues } }
  } catch (error) {
    return { ok: false, reason: errorClause(error) }
  }
}

/** The source and destination of `restore-keys`. */
export interface KeyStores {
  readonly snapshot: KeyStore
  readonly cluster: KeyStore
}

/** The running totals for one prefix while its keys are read. */
interface Tally extends Record<KeyState, KeySample> {
  added: number
  bytes: number
  readonly prefix: string
  readonly range: KeyRange
  readonly writes: Map<Bytes, string>
  readonly hash: Hash
}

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
 * Compares the snapshot with the cluster under prefixes that do not overlap. Returns for each prefix, in key
 * order, how its keys differ and which keys `restore-keys` must write, but no values. Throws Failure.
 */
export const surveyPrefixes = async (
  { snapshot, cluster }: KeyStores,
  prefixes: readonly string[],
  { overwrite, leases }: Pick<RestoreRequest, 'overwrite' | 'leases'>,
): Promise<readonly PrefixSurvey[]> => {
  let liveLeases: ReadonlySet<string> | undefined
  const stateOf = async (saved: StoredKey, live: StoredKey | undefined): Promise<KeyState> => {
    if (saved.value === live?.value) return 'same'
    if (live && !overwrite) return 'different'
    if (saved.lease !== '' && !(liveLeases ??= await listLeases(cluster)).has(saved.lease)) return 'expired'
    // A live lease does not show that the key is wanted: a client keeps its lease when it releases a lock.
    if (leases !== 'keep' && (saved.lease || live?.lease)) return 'leased'
    return live ? 'different' : 'missing'
  }
  const tallies = prefixes.map(newTally).sort((a, b) => (a.range.from < b.range.from ? -1 : 1))
  const readOptions = { ranges: tallies.map(({ range }) => range), withValues: true }
  let index = 0
  for await (const { saved, live } of pairKeys(
    scanKeys(snapshot, readOptions),
    scanKeys(cluster, readOptions),
  )) {
    while (!(saved ?? live).key.startsWith(tallies[index]!.range.from)) index++
    const tally = tallies[index]!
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
  return tallies.map(({ hash, ...survey }) => ({ ...survey, sha256: hash.digest('hex') }))
}
