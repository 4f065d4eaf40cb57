/** Writes keys from a snapshot. Each write is conditional, so it can be repeated and keeps a newer value. */
import {
  type KeySample,
  listSample,
  NO_KEYS,
  type PrefixSurvey,
  sampleWithKey,
} from '../../cluster/keys/keys.js'
import { stepOnAuthenticationError } from '../../cluster/status/answers.js'
import { etcdctlError } from '../../etcd/api/replies.js'
import {
  type GuardedPut,
  isTransactionTooLarge,
  MAX_OPERATIONS,
  parseWritten,
  putTransaction,
} from '../../etcd/api/transactions.js'
import { Failure, advisedRun } from '../../failure.js'
import type { KeyStores } from '../../observe/compare-keys.js'
import { scanKeys, type KeyStore } from '../../observe/keys.js'
import type { KeysToWrite } from '../../plan/stages/keys.js'
import { count, visibleLine } from '../../text.js'
import { hostsOfItems, type VerifyingContext, withState } from '../context.js'

export interface KeysContext extends VerifyingContext {
  /** The open snapshot, and the cluster. */
  readonly stores: KeyStores
  /** The keys that the plan has shown. */
  readonly surveys: readonly PrefixSurvey[]
  /** Called with the number of keys written so far. */
  readonly onWritten: (keys: number) => void
}

/** By default etcd accepts 1.5 MiB in a request (server/embed/config.go). */
const MAX_BYTES = 512 * 1024
/** etcdctl sends no more than this, unless it has the flag that raises the limit (client/v3/options.go). */
const CLIENT_BYTES = 2 * 1024 * 1024

/** The key counts twice, because the transaction also compares its revision. */
const estimatePutBytes = ({ key, value }: GuardedPut): number => 2 * key.length + value.length + 32

async function* readPutBatches(
  snapshot: KeyStore,
  surveys: readonly PrefixSurvey[],
): AsyncGenerator<readonly GuardedPut[]> {
  const writes = new Map(surveys.flatMap((survey) => [...survey.writes]))
  const ranges = surveys
    .map((survey) => [...survey.writes.keys()])
    .map((keys) => ({ from: keys[0]!, to: `${keys.at(-1)}\0` }))
  let [batch, bytes] = [[] as GuardedPut[], 0]
  for await (const saved of scanKeys(snapshot, { ranges, withValues: true })) {
    const ifRevision = writes.get(saved.key)
    if (ifRevision === undefined) continue
    const put = { ...saved, ifRevision }
    if (batch.length === MAX_OPERATIONS || (batch.length > 0 && bytes + estimatePutBytes(put) > MAX_BYTES)) {
      yield batch
      ;[batch, bytes] = [[], 0]
    }
    batch.push(put)
    bytes += estimatePutBytes(put)
  }
  yield batch
}

type WriteResult = 'written' | 'changed' | 'expired' | 'tooLarge'

/**
 * Puts keys in one conditional transaction, and returns `written`, or why it wrote nothing: a key has
 * changed, a lease has expired, or the request is too large. Throws Failure for any other error.
 */
const tryPutTransaction = async (
  { etcdctl, where }: KeyStore,
  puts: readonly GuardedPut[],
): Promise<WriteResult> => {
  const bytes = puts.reduce((sum, put) => sum + estimatePutBytes(put), 0)
  const flags = bytes > CLIENT_BYTES ? [`--max-request-bytes=${2 * bytes}`] : []
  const result = await etcdctl(['txn', ...flags], putTransaction(puts))
  if (result.code === 0) return parseWritten(result.stdout) ? 'written' : 'changed'
  if (result.stderr.includes('requested lease not found')) return 'expired'
  if (isTransactionTooLarge(result.stderr) || result.stderr.includes('unknown flag')) return 'tooLarge'
  const why = visibleLine(etcdctlError(result))
  const step = stepOnAuthenticationError(why) ?? {
    next: 'check the cluster with the health operation, then run again to write the rest',
    nextRun: advisedRun('health'),
  }
  throw new Failure({ what: 'cannot write the keys', where, why, ...step })
}

/**
 * Writes a batch of keys, and halves a rejected one until the keys that cause it are isolated. Calls `record`
 * with the result of each part. Throws Failure.
 */
const writeKeyBatch = async (
  cluster: KeyStore,
  puts: readonly GuardedPut[],
  record: (outcome: WriteResult, puts: readonly GuardedPut[]) => void,
): Promise<void> => {
  const outcome = await tryPutTransaction(cluster, puts)
  if (outcome === 'written' || puts.length <= 1) return record(outcome, puts)
  const half = Math.ceil(puts.length / 2)
  await writeKeyBatch(cluster, puts.slice(0, half), record)
  await writeKeyBatch(cluster, puts.slice(half), record)
}

/**
 * Writes the planned keys of a snapshot into the cluster, and warns of those that it leaves out because they
 * have changed or lost their lease since the plan. Throws Failure, also if a key is too large.
 */
export const writeKeys = async (items: readonly KeysToWrite[], context: KeysContext): Promise<void> => {
  const { stores, surveys, onWritten } = context
  const prefixes = new Set(items.map(({ prefix }) => prefix))
  const planned = surveys.filter(({ prefix }) => prefixes.has(prefix))
  const total = planned.reduce((sum, { writes }) => sum + writes.size, 0)
  const results: Record<WriteResult, KeySample> = {
    written: NO_KEYS,
    changed: NO_KEYS,
    expired: NO_KEYS,
    tooLarge: NO_KEYS,
  }
  const progress = (): string => `${results.written.count} of ${count(total, 'key')} restored`
  const record = (outcome: WriteResult, puts: readonly GuardedPut[]): void => {
    for (const { key } of puts) results[outcome] = sampleWithKey(results[outcome], key)
    onWritten(results.written.count)
    context.activity.set(progress())
  }
  try {
    for await (const batch of readPutBatches(stores.snapshot, planned))
      await writeKeyBatch(stores.cluster, batch, record)
  } catch (error) {
    throw withState(error, `at least ${progress()}`)
  }
  context.say(progress())
  await context.audit(hostsOfItems(context, items)[0]!, progress())
  const { changed, expired, tooLarge } = results
  if (changed.count > 0)
    context.warn(`keys that were changed during this run are left as they are: ${listSample(changed)}`)
  if (expired.count > 0)
    context.warn(`keys whose lease ended during this run are not restored: ${listSample(expired)}`)
  if (tooLarge.count === 0) return
  throw new Failure({
    what: `cannot write ${listSample(tooLarge)}`,
    why: 'the request is larger than etcd or its etcdctl accepts',
    state: progress(),
    next: 'raise --max-request-bytes in etcd-args, then run again; above 2 MiB, etcdctl must have that flag too',
  })
}
