/** Detects whether the members hold different data, from their statuses and their HashKV results. */

import { setTimeout as sleep } from 'node:timers/promises'
import { shell } from '../advised-command.js'
import type { Observed } from '../cluster/observed.js'
import {
  type Answer,
  authenticationRefusal,
  type HashKvEntry,
  type StatusEntry,
} from '../cluster/status/answers.js'
import {
  findDivergence,
  suggestsDivergence,
  type DataCompared,
  type DataSample,
  type Divergence,
  type Round,
  queryAtHashPace,
  FAST_HASH_BYTES,
  hashPaceFor,
  type HashPace,
  evaluateHashes,
  type MemberHash,
  lowestRevision,
} from '../cluster/status/divergence.js'
import { LATEST_REVISION } from './query.js'

/** A member that serves. */
export interface DataMember {
  /** The member's name, or its endpoint if the name is unknown. */
  readonly name: string
  /** The status that it returned a moment ago. */
  readonly status: StatusEntry
}

/** The queries that a comparison needs. Answers come in the order of the members. */
export interface DataQueries {
  statuses(members: readonly DataMember[]): Promise<readonly Answer<StatusEntry>[]>
  /** Requests HashKV at a decimal revision, or at LATEST_REVISION. */
  hashes(members: readonly DataMember[], revision: string): Promise<readonly Answer<HashKvEntry>[]>
}

const ROUNDS = 4
/** Pause between rounds. Together the pauses let a new leader commit an entry of its own term. */
const PAUSE_MS = 500
const HASH_TRIES = 5
/** The number of times in a row that hashes must differ. A hash taken during a compaction may differ once. */
const REQUIRED_MISMATCHES = 3

const TOO_LARGE = `a database is larger than ${FAST_HASH_BYTES / 1024 ** 2} MiB, and a member applies no writes while it hashes; at a quiet time, compare them with ${shell`etcdctl endpoint hashkv --cluster`}`

/**
 * Compares the voters' data by statuses and key hashes. A member applies no writes while it hashes
 * (snapshot-source.ts accepts that before a snapshot), so large databases are hashed only if the statuses
 * suggest a difference and cannot confirm it. Rejects only if `queries` reject.
 */
export const compareData = async (
  members: readonly DataMember[],
  queries: DataQueries,
  pauseMs = PAUSE_MS,
): Promise<DataCompared> => {
  // Equal member IDs do not show that two endpoints lead to one member, so each endpoint is compared.
  const voters = members.filter(({ status }) => !status.isLearner)
  if (voters.length < 2) return { unknown: 'fewer than two voters answer at the checked URLs' }
  if (new Set(voters.map(({ status }) => status.clusterId)).size > 1)
    return { unknown: 'they belong to different clusters' }
  const isSuspect = suggestsDivergence(voters.map(toSample))
  const recheck = isSuspect ? await recheckStatuses(voters, queries, pauseMs) : NOT_SUSPECT
  const pace = hashPaceFor(voters.map(({ status }) => status))
  const areDatabasesSmall = pace === 'together'
  if (!areDatabasesSmall && !recheck.isSuspect) return { unknown: TOO_LARGE }
  const revision = lowestRevision(voters.map(({ status }) => status.revision)) ?? LATEST_REVISION
  const hash = () => compareHashes(voters, queries, { revision, pace, pauseMs })
  if (recheck.divergence === undefined) return hash()
  const hashResult = areDatabasesSmall ? await hash() : undefined
  return {
    divergence: hashResult?.divergence
      ? { ...hashResult.divergence, historiesDiffer: true }
      : recheck.divergence,
  }
}

interface Recheck {
  readonly divergence: Divergence | undefined
  /** True if every round suggested a divergence again. */
  readonly isSuspect: boolean
}

const NOT_SUSPECT: Recheck = { divergence: undefined, isSuspect: false }

/**
 * Requests the voters' statuses up to four more times, after the first statuses suggested that their data
 * differs. Returns whether every new round suggests that too, and any divergence that these rounds confirm.
 * The first statuses are not conclusive, because a member may not have applied its log yet (see
 * findDivergence).
 */
const recheckStatuses = async (
  voters: readonly DataMember[],
  queries: DataQueries,
  pauseMs: number,
): Promise<Recheck> => {
  const rounds: Round[] = []
  for (let count = 0; count < ROUNDS; count++) {
    // The first round needs no pause: under write load, most differences come from the order of the answers.
    if (count > 0) await sleep(pauseMs)
    const round = await queryVoterStatuses(voters, queries)
    if (round.length < 2 || !suggestsDivergence(round)) return NOT_SUSPECT
    rounds.push(round)
  }
  return { divergence: findDivergence(rounds), isSuspect: true }
}

/**
 * Returns the status of each voter that answers under its known member ID. The leader is asked last, so that
 * it cannot seem to lag behind.
 */
const queryVoterStatuses = async (voters: readonly DataMember[], queries: DataQueries): Promise<Round> => {
  const isLeader = ({ status }: DataMember): boolean => status.leader === status.memberId
  const query = async (group: readonly DataMember[]): Promise<readonly DataSample[]> => {
    const answers = group.length === 0 ? [] : await queries.statuses(group)
    return answers.flatMap((answer, index) => {
      const member = group[index]!
      // One address may lead to several members.
      const isSameMember = answer.ok && answer.value.memberId === member.status.memberId
      return isSameMember ? [{ name: member.name, status: answer.value }] : []
    })
  }
  const followers = await query(voters.filter((member) => !isLeader(member)))
  return [...followers, ...(await query(voters.filter(isLeader)))]
}

interface HashOptions {
  /** The revision of the first try. */
  readonly revision: string
  readonly pace: HashPace
  readonly pauseMs?: number
}

/**
 * Compares the voters' key hashes, in up to five tries (after etcd tests/robustness/client/kvhash.go).
 * Returns a divergence if they differ three times in a row, or `unknown` if they cannot be compared.
 *
 * Retries use the newest common revision, or LATEST_REVISION if the members' compactions differ or that
 * revision is compacted. etcd always recomputes that hash. At the compact revision, 3.4 fails, and later
 * releases return a cached hash unless they have been restarted (server/storage/mvcc/hash.go, HashByRev).
 */
export const compareHashes = async (
  voters: readonly DataMember[],
  queries: DataQueries,
  { revision, pace, pauseMs = PAUSE_MS }: HashOptions,
): Promise<DataCompared> => {
  let unknown = COMPACTING
  let mismatches = 0
  for (let triesLeft = HASH_TRIES; triesLeft > 0; triesLeft--) {
    const triedRevision = revision
    const answers = await queryAtHashPace(voters, pace, (group) => queries.hashes(group, triedRevision))
    const failedIndex = answers.findIndex((answer) => !answer.ok)
    const revisions = answers.flatMap((answer) => (answer.ok ? [answer.value.revision] : []))
    const common = triedRevision === LATEST_REVISION ? commonValue(revisions) : triedRevision
    const hashes = memberHashes(voters, answers)
    const verdict = common === undefined ? UNCLEAR : evaluateHashes(hashes, common)
    if (verdict.kind === 'differ' && ++mismatches === REQUIRED_MISMATCHES)
      return { divergence: verdict.divergence }
    if (verdict.kind !== 'differ') {
      const failedAnswer = answers[failedIndex]
      if (verdict.kind === 'same' && !failedAnswer) return { matching: hashes.map(({ name }) => name) }
      mismatches = 0
      unknown =
        failedAnswer?.ok === false ? `${voters[failedIndex]?.name}: ${failedAnswer.reason}` : COMPACTING
      if (isAccessDenied(unknown)) break
    }
    await sleep(pauseMs)
    const allAnswered = revisions.length === voters.length
    const latest = allAnswered
      ? revisions
      : (await queryVoterStatuses(voters, queries)).map(({ status }) => status.revision)
    const newest = lowestRevision(latest) ?? revision
    const isUnclear = allAnswered && verdict.kind === 'unclear' && revision !== LATEST_REVISION
    const isStillOutdated = newest === revision && OUTDATED_REVISION.test(unknown)
    revision = isUnclear || isStillOutdated ? LATEST_REVISION : newest
  }
  const isExpected = unknown === COMPACTING || OUTDATED_REVISION.test(unknown) || isAccessDenied(unknown)
  return isExpected ? { unknown } : { unknown, isUnexpected: true }
}

const COMPACTING = 'a compaction has not reached all members yet'

/** Writes and compactions of a healthy cluster can outrun the requests (server/storage/mvcc/kvstore.go). */
const OUTDATED_REVISION = /required revision (?:has been compacted|is a future revision)/

const UNCLEAR = { kind: 'unclear' } as const

const commonValue = ([first, ...others]: readonly string[]): string | undefined =>
  others.every((other) => other === first) ? first : undefined

/**
 * Checks for a refusal that no retry fixes: HashKV needs the role root
 * (server/etcdserver/api/v3rpc/maintenance.go, authMaintenanceServer).
 */
const isAccessDenied = (reason: string): boolean => {
  const refusal = authenticationRefusal(reason)
  return refusal !== undefined && refusal.cause !== 'token'
}

/** Pairs each voter with its hash. Drops failed answers, and those that came from another member. */
const memberHashes = (
  voters: readonly DataMember[],
  answers: readonly Answer<HashKvEntry>[],
): readonly MemberHash[] =>
  voters.flatMap(({ name, status }, index) => {
    const answer = answers[index]
    if (!answer?.ok || answer.value.memberId !== status.memberId) return []
    const { hash, compactRevision } = answer.value
    return [{ name, version: status.version, hash, compactRevision }]
  })

const toSample = ({ name, status }: DataMember): DataSample => ({ name, status })

/**
 * Returns the result of comparing the members' data during an observation, or undefined if the comparison did
 * not cover every member of the cluster. Hosts without a member, such as a host whose member has just left,
 * are ignored.
 */
export const observedComparison = ({ cluster, silentMembers = [] }: Observed): DataCompared | undefined => {
  if (!cluster || silentMembers.length > 0 || cluster.elsewhere !== undefined) return undefined
  return cluster.statuses?.length === cluster.members.length ? cluster.dataCompared : undefined
}
