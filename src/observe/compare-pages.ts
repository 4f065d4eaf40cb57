/**
 * Compares the members' keys with ordinary reads, which run beside writes. HashKV would block them: it holds
 * the backend's read lock, for which each commit waits (server/storage/mvcc/kvstore.go hashByRev,
 * server/storage/backend/batch_tx.go Unlock).
 */
import { groupBy } from '../cluster/group-by.js'
import type { KeyRange } from '../cluster/keys/keys.js'
import { joinRanges } from '../cluster/keys/ranges.js'
import { type Answer, authenticationRefusal } from '../cluster/status/answers.js'
import {
  type DataCompared,
  divergenceOfKeys,
  highestRevision,
  lowestRevision,
} from '../cluster/status/divergence.js'
import {
  changeAnswer,
  changeDigest,
  digestAnswer,
  type KeyDigest,
  pageDigest,
} from '../etcd/api/key-digest.js'
import { pause, untilAborted } from '../time/abort.js'
import { type EndpointRoute, LATEST_REVISION, runAndParse } from './query.js'

export interface KeyReader {
  /** The member's name, or its endpoint if the name is unknown. */
  readonly name: string
  readonly route: EndpointRoute
  /** If set, an answer of another member is an error. One address may lead to several members. */
  readonly memberId?: string
}

export interface PageOptions {
  /** A revision that one of the members has applied, in decimal. */
  readonly revision: string
  /** By default, a comparison whose revision gets compacted continues at a newer one. */
  readonly isRevisionFixed?: boolean
  readonly signal?: AbortSignal | undefined
  readonly pauseMs?: number | undefined
}

/** etcd reads this many in tens of milliseconds. A compaction, and the writes behind it, wait that long. */
const PAGE_KEYS = 10_000
/**
 * Each request starts etcdctl, which costs as much as reading a range. Together, this many still stay below
 * `ONE_RANGE_BYTES`.
 */
const RANGES_PER_REQUEST = 4
const PAGE_TIMEOUT_MS = 25_000
const WATCH_TIMEOUT_MS = 3000
const TRIES = 3
/** A try after a compaction needs no pause, so there are more of them. */
const COMPACTION_TRIES = 8
const PAUSE_MS = 500

/** Errors of server/storage/mvcc/kvstore.go. */
export const COMPACTED = /required revision has been compacted/
const FUTURE = /required revision is a future revision/
const OTHER_MEMBER = 'another member answers at its URL'

/** A range that costs nothing to read. */
const ONE_KEY: KeyRange = { from: 'health', to: 'health\0' }

/** Reads the digest of a range's first page. Never rejects. */
const readPage = (route: EndpointRoute, range: KeyRange, revision: string): Promise<Answer<KeyDigest>> => {
  const access = { ...route.access, commandTimeoutMs: PAGE_TIMEOUT_MS }
  return runAndParse(route.run, pageDigest(access, { ...range, revision, limit: PAGE_KEYS }), digestAnswer)
}

/** Checks whether a member has compacted at least to a decimal revision above 1. Never rejects. */
export const hasCompactedTo = async (route: EndpointRoute, revision: string): Promise<Answer<boolean>> => {
  const answer = await readPage(route, ONE_KEY, revisionBefore(revision))
  return answer.ok || COMPACTED.test(answer.reason) ? { ok: true, value: !answer.ok } : answer
}

const revisionBefore = (revision: string): string => String(BigInt(revision) - 1n)

const readChange = ({ run, access }: EndpointRoute, revision: string): Promise<Answer<KeyDigest>> =>
  runAndParse(run, changeDigest({ ...access, commandTimeoutMs: WATCH_TIMEOUT_MS }, revision), changeAnswer)

/** The progress of one comparison. */
interface Comparison extends PageOptions {
  revision: string
  /** Groups of members that have agreed so far. */
  sides: readonly (readonly KeyReader[])[]
  /** The revision at which keys first differed. */
  differedAt?: string
  /** The members that could not be read. They are in no side. */
  readonly failures: { readonly name: string; readonly reason: string }[]
}

/** The answers of the members that are still being compared. */
type Answers = ReadonlyMap<KeyReader, Answer<KeyDigest>>

const digestsOf = (answers: Answers): readonly KeyDigest[] =>
  [...answers.values()].flatMap((answer) => (answer.ok ? [answer.value] : []))
const errorsOf = (answers: Answers): readonly string[] =>
  [...answers.values()].flatMap((answer) => (answer.ok ? [] : [answer.reason]))
const revisionsOf = (answers: Answers): readonly string[] =>
  digestsOf(answers).map(({ revision }) => revision)
const doAgree = (answers: Answers): boolean =>
  new Set(digestsOf(answers).map(({ sha256 }) => sha256)).size < 2

/** Sends one request to each member that still has another one to agree with. */
const askAll = async (
  { sides, signal }: Comparison,
  read: (route: EndpointRoute) => Promise<Answer<KeyDigest>>,
): Promise<Answers> => {
  signal?.throwIfAborted()
  const ask = async (reader: KeyReader): Promise<[KeyReader, Answer<KeyDigest>]> => {
    const answer = await read(reader.route)
    const isOther = answer.ok && answer.value.memberId !== (reader.memberId ?? answer.value.memberId)
    return [reader, isOther ? { ok: false, reason: OTHER_MEMBER } : answer]
  }
  const readers = sides.filter((side) => side.length > 1).flat()
  return new Map(await untilAborted(Promise.all(readers.map(ask)), signal))
}

/** Checks for a refusal that no retry fixes, as for a user who may not read every key. */
const isAccessDenied = (reason: string): boolean =>
  (authenticationRefusal(reason)?.cause ?? 'token') !== 'token'

/** Repeats `attempt` until all members have answered, or an error turns out to last. */
const withRetries = async (
  { pauseMs = PAUSE_MS, signal, isRevisionFixed }: Comparison,
  attempt: (wasCompacted: boolean) => Promise<Answers>,
): Promise<Answers> => {
  let [failures, compactions, wasCompacted] = [0, 0, false]
  for (;;) {
    const answers = await attempt(wasCompacted)
    const errors = errorsOf(answers)
    if (errors.every(isAccessDenied)) return answers
    wasCompacted = errors.some((reason) => COMPACTED.test(reason))
    if (wasCompacted ? isRevisionFixed || ++compactions === COMPACTION_TRIES : ++failures === TRIES)
      return answers
    if (!wasCompacted) await pause(pauseMs, signal)
  }
}

/** Reads one page from all members, at a revision at which their answers can be compared. */
const readPageFromAll = (comparison: Comparison, range: KeyRange): Promise<Answers> =>
  withRetries(comparison, async (wasCompacted) => {
    if (wasCompacted) {
      // No compaction can overtake this read, and it suffices unless a client has written to the range.
      const latest = await askAll(comparison, (route) => readPage(route, range, LATEST_REVISION))
      comparison.revision = highestRevision([comparison.revision, ...revisionsOf(latest)])
      if (doAgree(latest)) return latest
    }
    return askAll(comparison, (route) => readPage(route, range, comparison.revision))
  })

/** Splits the sides whose members have given different answers, and drops the members that gave none. */
const recordAnswers = (comparison: Comparison, answers: Answers, revision: string): void => {
  const digestOf = (reader: KeyReader): string => {
    const answer = answers.get(reader)
    return answer?.ok ? answer.value.sha256 : ''
  }
  for (const [{ name }, answer] of answers)
    if (!answer.ok) comparison.failures.push({ name, reason: answer.reason })
  comparison.sides = comparison.sides.flatMap((side): Comparison['sides'] => {
    if (side.length === 1) return [side]
    const parts = groupBy(side.filter(digestOf), digestOf)
    if (parts.length > 1) comparison.differedAt ??= revision
    return parts
  })
}

/**
 * A linearizable read waits until its member has applied all that was committed. A member that lacks another
 * member's revision even then has skipped writes.
 */
const resultOf = ({ sides, failures, differedAt, revision }: Comparison, keys?: number): DataCompared => {
  const names = sides.map((side) => side.map(({ name }) => name))
  const behind = failures.filter(({ reason }) => FUTURE.test(reason)).map(({ name }) => name)
  const extent = keys === undefined ? { isPartial: true as const } : { keys }
  if (differedAt !== undefined || (behind.length > 0 && sides.length > 0))
    return { divergence: divergenceOfKeys({ sides: names, differedAt, behind, revision }), ...extent }
  const [matching = []] = names
  const [failure] = failures
  if (failure === undefined) return { matching, ...extent }
  const reason = `${failure.name}: ${failure.reason}`
  const isExpected = COMPACTED.test(reason) || isAccessDenied(reason) || failure.reason === OTHER_MEMBER
  const unexpected = !isExpected && { isUnexpected: true as const }
  return matching.length < 2
    ? { unknown: reason, ...unexpected }
    : { matching, ...extent, unread: reason, ...unexpected }
}

/**
 * Compares all keys of `ranges`, which have no gaps, among two or more members. After a difference, it
 * continues among the members that agree, so that each side of a divergence is known to be the same
 * throughout. Rejects only if aborted.
 */
export const comparePages = async (
  readers: readonly KeyReader[],
  ranges: readonly KeyRange[],
  options: PageOptions,
): Promise<DataCompared> => {
  const comparison: Comparison = { ...options, sides: [readers], failures: [] }
  let keys = 0
  for (const { from: start, to } of joinRanges(ranges, RANGES_PER_REQUEST)) {
    for (let from: string | undefined = start; from !== undefined;) {
      const answers = await readPageFromAll(comparison, { from, to })
      recordAnswers(comparison, answers, comparison.revision)
      const digests = digestsOf(answers)
      keys += digests[0]?.keys ?? 0
      const [last] = digests.flatMap((page) => (page.keys < PAGE_KEYS ? [] : [page.lastKey])).sort()
      from = last && `${last}\0`
    }
  }
  return resultOf(comparison, keys)
}

/**
 * Finds a member that has skipped writes, at a cost that does not depend on the size of the data. Such a
 * member numbers all later changes differently. So it either lacks the revision of the others, or, if clients
 * have written enough since, has another change under that revision. Rejects only if aborted.
 */
export const compareNewestChange = async (
  readers: readonly KeyReader[],
  options: PageOptions & { readonly wereRevisionsEqual: boolean },
): Promise<DataCompared> => {
  const comparison: Comparison = { ...options, sides: [readers], failures: [] }
  const first = await readPageFromAll(comparison, ONE_KEY)
  recordAnswers(comparison, first, comparison.revision)
  // etcd blocks writes while it loads a watch's past changes (server/storage/mvcc/watchable_store.go,
  // syncWatchers). The last change of an idle cluster may be huge and no longer in memory.
  const isIdle = options.wereRevisionsEqual && revisionsOf(first).every((one) => one === options.revision)
  if (isIdle || comparison.sides.every((side) => side.length < 2)) return resultOf(comparison)
  let revision = lowestRevision(revisionsOf(first))!
  const answers = await withRetries(comparison, async (wasCompacted) => {
    if (wasCompacted) {
      const latest = await askAll(comparison, (route) => readPage(route, ONE_KEY, LATEST_REVISION))
      if (revisionsOf(latest).every((one) => one === revision)) return latest
      revision = lowestRevision(revisionsOf(latest))!
    }
    const changes = await askAll(comparison, (route) => readChange(route, revision))
    return withoutPartialCompaction(comparison, changes, revision)
  })
  recordAnswers(comparison, answers, revision)
  return resultOf(comparison)
}

/**
 * Returns the errors of a compaction in place of `changes`, if they differ or are missing, and a compaction
 * has reached their revision. Older releases remove that revision's deletions, each member in its own time.
 */
const withoutPartialCompaction = async (
  comparison: Comparison,
  changes: Answers,
  revision: string,
): Promise<Answers> => {
  if (doAgree(changes) && errorsOf(changes).length === 0) return changes
  const before = await askAll(comparison, (route) => readPage(route, ONE_KEY, revisionBefore(revision)))
  return errorsOf(before).some((reason) => COMPACTED.test(reason)) ? before : changes
}
