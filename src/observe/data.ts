/** Detects whether the members hold different data, from their statuses and keys. It blocks no write. */

import { setTimeout as sleep } from 'node:timers/promises'
import { ALL_KEYS, type Bytes, type KeyRange } from '../cluster/keys/keys.js'
import { fitsOneRange, rangesFromSamples } from '../cluster/keys/ranges.js'
import type { Member } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import type { Answer, StatusEntry } from '../cluster/status/answers.js'
import {
  findDivergence,
  suggestsDivergence,
  type DataCompared,
  type Divergence,
  highestRevision,
  type Round,
} from '../cluster/status/divergence.js'
import { errorClause } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { sampleKeys } from '../host/key-sample.js'
import type { Site } from '../host/site.js'
import { untilAborted } from '../time/abort.js'
import { compareNewestChange, comparePages, type KeyReader } from './compare-pages.js'
import { queryEndpoint, STATUS } from './query.js'

/** A member whose data can be read. */
export interface DataSource extends Pick<KeyReader, 'name' | 'route'> {
  /** Samples the keys in its database file (cluster/keys/ranges.ts). Absent if the file is out of reach. */
  readonly sample?: ((dbSize: number) => Promise<readonly Bytes[]>) | undefined
}

/** A member that serves. */
export interface DataMember extends DataSource {
  /** The status that it returned a moment ago. */
  readonly status: StatusEntry
}

/** A short limit: a live member answers in milliseconds, and a dead one must not hold up the others. */
const STATUS_TIMEOUT_MS = 3000

/** Returns a member as the host of `site` reaches it. That need not be its own host. */
export const dataSourceOn = (
  site: Site,
  { name, clientUrl }: Pick<Member, 'name' | 'clientUrl'>,
): DataSource => ({
  name,
  route: { run: etcdctlOn(site), access: { endpoint: clientUrl, commandTimeoutMs: STATUS_TIMEOUT_MS } },
  sample: site.member === name ? (dbSize) => sampleKeys(site, dbSize) : undefined,
})

const ROUNDS = 4
/** Pause between rounds. Together the pauses let a new leader commit an entry of its own term. */
const PAUSE_MS = 500

/**
 * Compares the voters' data as far as a routine check can afford: their statuses, and all keys of a small
 * database, or else the newest change. Never rejects.
 */
export const checkData = async (
  members: readonly DataMember[],
  pauseMs = PAUSE_MS,
): Promise<DataCompared> => {
  // Equal member IDs do not show that two endpoints lead to one member, so each endpoint is compared.
  const voters = members.filter(({ status }) => !status.isLearner)
  if (voters.length < 2) return { unknown: 'fewer than two voters answer at the checked URLs' }
  const statuses = voters.map(({ status }) => status)
  if (new Set(statuses.map(({ clusterId }) => clusterId)).size > 1)
    return { unknown: 'they belong to different clusters' }
  const divergence = suggestsDivergence(voters) ? await recheckStatuses(voters, pauseMs) : undefined
  if (divergence) return { divergence, isPartial: true }
  if (fitsOneRange(statuses)) return compareAllKeys(voters, { pauseMs })
  const revisions = statuses.map(({ revision }) => revision)
  const wereRevisionsEqual = new Set(revisions).size === 1
  return compareNewestChange(voters.map(toReader), {
    revision: highestRevision(revisions),
    wereRevisionsEqual,
    pauseMs,
  })
}

/**
 * Compares every key of two or more voters, which takes as long as reading them all. Rejects only if `signal`
 * is aborted.
 */
export const compareAllKeys = async (
  voters: readonly DataMember[],
  options: { readonly signal?: AbortSignal; readonly pauseMs?: number } = {},
): Promise<DataCompared> => {
  const ranges = await untilAborted(findRanges(voters), options.signal)
  if (!ranges.ok) return { unknown: ranges.reason, isUnexpected: true }
  const revision = highestRevision(voters.map(({ status }) => status.revision))
  return comparePages(voters.map(toReader), ranges.value, { ...options, revision })
}

/** Splits the members' keys into ranges that are cheap to read. One member's sample is enough. */
export const findRanges = async (
  members: readonly (DataSource & { readonly status: Pick<StatusEntry, 'dbSize' | 'dbSizeInUse'> })[],
): Promise<Answer<readonly KeyRange[]>> => {
  if (fitsOneRange(members.map(({ status }) => status))) return { ok: true, value: [ALL_KEYS] }
  const results = await Promise.allSettled(
    members.flatMap(({ sample, status }) => sample?.(status.dbSize) ?? []),
  )
  const samples = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))
  if (samples.length > 0) return { ok: true, value: rangesFromSamples(samples) }
  const [failed] = results.filter((result) => result.status === 'rejected')
  return { ok: false, reason: failed ? errorClause(failed.reason) : 'no database file can be read' }
}

const toReader = ({ name, route, status }: DataMember): KeyReader => ({
  name,
  route,
  memberId: status.memberId,
})

/**
 * Requests the voters' statuses up to four more times, after the first statuses suggested that their data
 * differs. Returns the divergence that these rounds confirm, if any. The first statuses are not conclusive,
 * because a member may not have applied its log yet (see findDivergence).
 */
const recheckStatuses = async (
  voters: readonly DataMember[],
  pauseMs: number,
): Promise<Divergence | undefined> => {
  const rounds: Round[] = []
  for (let count = 0; count < ROUNDS; count++) {
    // The first round needs no pause: under write load, most differences come from the order of the answers.
    if (count > 0) await sleep(pauseMs)
    const round = await queryVoterStatuses(voters)
    if (round.length < 2 || !suggestsDivergence(round)) return undefined
    rounds.push(round)
  }
  return findDivergence(rounds)
}

/**
 * Returns the status of each voter that answers under its known member ID. The leader is asked last, so that
 * it cannot seem to lag behind.
 */
const queryVoterStatuses = async (voters: readonly DataMember[]): Promise<Round> => {
  const isLeader = ({ status }: DataMember): boolean => status.leader === status.memberId
  const query = async ({ name, route, status }: DataMember): Promise<Round> => {
    const answer = await queryEndpoint(route, STATUS)
    // One address may lead to several members.
    return answer.ok && answer.value.memberId === status.memberId ? [{ name, status: answer.value }] : []
  }
  const followers = await Promise.all(voters.filter((member) => !isLeader(member)).map(query))
  return [...followers, ...(await Promise.all(voters.filter(isLeader).map(query)))].flat()
}

/**
 * Returns the result of comparing the members' data during an observation, or undefined if the comparison did
 * not cover every member of the cluster. Hosts without a member, such as a host whose member has just left,
 * are ignored.
 */
export const observedComparison = ({ cluster, silentMembers = [] }: Observed): DataCompared | undefined => {
  if (!cluster || silentMembers.length > 0 || cluster.elsewhere !== undefined) return undefined
  return cluster.statuses?.length === cluster.members.length ? cluster.dataCompared : undefined
}
