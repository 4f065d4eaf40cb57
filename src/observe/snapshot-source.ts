/*
 * Compares the data of the member that provides a snapshot with that of the other members, at any database
 * size. A member applies nothing while it hashes (cluster/status/divergence.ts, FAST_HASH_BYTES). To keep the
 * quorum, members hash one at a time, only as many as necessary, and the leader last.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { SourceCompared } from '../cluster/data/snapshots.js'
import { hasPeerAddress, type Member } from '../cluster/member.js'
import type { ClusterObserved } from '../cluster/observed.js'
import { timeForDatabase } from '../cluster/sizes.js'
import type { Answer, HashKvEntry, StatusEntry } from '../cluster/status/answers.js'
import {
  type Divergence,
  hashPaceFor,
  groupMembersByHash,
  type MemberHash,
} from '../cluster/status/divergence.js'
import { endpointHashKv } from '../etcd/api/etcdctl.js'
import { hashKvAnswer } from '../etcd/api/replies.js'
import { runEtcdctl } from '../host/etcdctl.js'
import { preloadDatabase } from '../host/preload-database.js'
import type { Site } from '../host/site.js'
import { LATEST_REVISION, STATUS } from './query.js'

/** The queries for one member's data. Both reject only if a session is lost or canceled. */
export interface MemberQueries {
  readonly name: string
  status(): Promise<Answer<StatusEntry>>
  hash(revision: string, status: StatusEntry): Promise<Answer<HashKvEntry>>
}

const STATUS_TIMEOUT_MS = 3000

/**
 * Returns the queries for one member's status and key hash, run on the host of `site`. If that is the
 * member's own host, a large database is preloaded before the hash.
 */
export const memberQueries = (
  { name, clientUrl }: Pick<Member, 'name' | 'clientUrl'>,
  site: Site,
): MemberQueries => ({
  name,
  status: async () =>
    STATUS.parse(
      await runEtcdctl(site, STATUS.command({ endpoint: clientUrl, commandTimeoutMs: STATUS_TIMEOUT_MS })),
      clientUrl,
    ),
  hash: async (revision, status) => {
    if (site.member === name && hashPaceFor([status]) === 'one by one') await preloadDatabase(site)
    const access = { endpoint: clientUrl, commandTimeoutMs: timeForDatabase(status.dbSize) }
    return hashKvAnswer(await runEtcdctl(site, endpointHashKv(access, revision)), clientUrl)
  },
})

/** Returns the queries for the listed members that are not in `reached`. They run on the host of `site`. */
export const queriesForUnreached = (
  cluster: ClusterObserved,
  reached: readonly Pick<Member, 'peerUrl'>[],
  site: Site,
): readonly MemberQueries[] =>
  cluster.members
    .filter((row) => !reached.some(({ peerUrl }) => hasPeerAddress(row, peerUrl)))
    .flatMap(({ name, clientUrls: [clientUrl] }) =>
      clientUrl === undefined ? [] : memberQueries({ name, clientUrl }, site),
    )

/**
 * Moves the members that did not answer in the last observation to the end, because each of them costs a
 * timeout.
 */
export const sortResponsiveFirst = (
  members: readonly MemberQueries[],
  cluster: ClusterObserved | undefined,
): readonly MemberQueries[] => {
  const answered = ({ name }: MemberQueries): boolean =>
    cluster?.statuses?.some(({ member }) => member === name) === true
  return [...members.filter(answered), ...members.filter((peer) => !answered(peer))]
}

type Comparison = SourceCompared | { readonly kind: 'differ'; readonly divergence: Divergence }

const TRIES = 5
/** A hash that is taken during a compaction may differ once. */
const REQUIRED_MISMATCHES = 2
const PAUSE_MS = 500

/**
 * Compares the key hash of `source`, the member that provides a snapshot, with that of another member. If
 * they differ, further members are queried until more than half of the `voters` agree, or none is left.
 * Returns `same`, `differ` or `unknown`, after retries. Changes nothing.
 */
export const compareSnapshotSource = async (
  source: MemberQueries,
  others: readonly MemberQueries[],
  { voters, pauseMs = PAUSE_MS }: { readonly voters: number; readonly pauseMs?: number },
): Promise<Comparison> => {
  if (others.length === 0)
    return unknownComparison(voters > 1 ? 'no other member can be queried' : 'there is no other member')
  let lastMismatch: Comparison | undefined
  for (let tries = 1, mismatches = 0; ; tries++) {
    const { compared, isTransient } = await compareOnce(source, others, voters, pauseMs)
    if (compared.kind === 'same') return compared
    if (compared.kind === 'differ') lastMismatch = compared
    const isSettled = compared.kind === 'differ' ? ++mismatches === REQUIRED_MISMATCHES : !isTransient
    // A difference that could not be checked again is not dismissed.
    if (isSettled || tries === TRIES) return lastMismatch ?? compared
    await sleep(pauseMs)
  }
}

const unknownComparison = (reason: string): SourceCompared => ({ kind: 'unknown', reason })

/** Errors of a member that is behind or ahead for a moment (server/storage/mvcc/kvstore.go, hashByRev). */
const [BEHIND, COMPACTED] = [/future revision/, /has been compacted/]

/**
 * Compares the key hash of `source`, at its newest revision, with those of `others`, one at a time, until the
 * result is clear. `isTransient` is set if an unknown result may be temporary, as during a compaction.
 */
const compareOnce = async (
  source: MemberQueries,
  others: readonly MemberQueries[],
  voters: number,
  pauseMs: number,
): Promise<{ readonly compared: Comparison; readonly isTransient?: boolean }> => {
  const sourceStatus = await source.status()
  if (!sourceStatus.ok) return { compared: unknownComparison(`${source.name}: ${sourceStatus.reason}`) }
  const sourceHash = await source.hash(LATEST_REVISION, sourceStatus.value)
  if (!sourceHash.ok) return { compared: unknownComparison(`${source.name}: ${sourceHash.reason}`) }
  const { revision, compactRevision, hash } = sourceHash.value
  const { version } = sourceStatus.value
  // At its compact revision a member returns a hash that it has cached, which hides later damage.
  const hashRevision = revision === compactRevision ? LATEST_REVISION : revision
  const hashes: MemberHash[] = [{ name: source.name, version, hash, compactRevision }]
  const reasons: string[] = []
  let isTransient = false
  for await (const { peer, status } of otherVotersLeaderLast(others, sourceStatus.value, reasons)) {
    const { name } = peer
    let answer = await peer.hash(hashRevision, status)
    for (let tries = 1; !answer.ok && BEHIND.test(answer.reason) && tries < TRIES; tries++) {
      await sleep(pauseMs)
      answer = await peer.hash(hashRevision, status)
    }
    if (!answer.ok) {
      reasons.push(`${name}: ${answer.reason}`)
      isTransient ||= COMPACTED.test(answer.reason)
      continue
    }
    const peerHash = answer.value
    if (
      peerHash.compactRevision !== compactRevision ||
      (hashRevision === LATEST_REVISION && peerHash.revision !== revision)
    ) {
      reasons.push(`${name} is at another revision or compaction`)
      isTransient = true
    } else if (status.version !== version && !hashes.some((known) => known.hash === peerHash.hash)) {
      reasons.push(`${name} runs etcd ${status.version}, which may hash differently than ${version}`)
    } else {
      hashes.push({ name, version: status.version, hash: peerHash.hash, compactRevision })
      const sides = groupMembersByHash(hashes, revision)
      if (sides.length === 1) return { compared: { kind: 'same', members: [source.name, name] } }
      if (sides.some(({ members }) => 2 * members.length > voters)) break
    }
  }
  if (hashes.length === 1) return { compared: unknownComparison(reasons.join('; ')), isTransient }
  return {
    compared: {
      kind: 'differ',
      divergence: { shownBy: 'hashes', sides: groupMembersByHash(hashes, revision) },
    },
  }
}

/**
 * Yields the other voters of the source's cluster that answer, each with its status, the leader last. Appends
 * to `reasons` why each of the rest is left out.
 */
async function* otherVotersLeaderLast(
  others: readonly MemberQueries[],
  source: StatusEntry,
  reasons: string[],
) {
  const seenIds = new Set([source.memberId])
  const leaders: { readonly peer: MemberQueries; readonly status: StatusEntry }[] = []
  for (const peer of others) {
    const answer = await peer.status()
    if (!answer.ok) {
      reasons.push(`${peer.name}: ${answer.reason}`)
      continue
    }
    const status = answer.value
    if (status.clusterId !== source.clusterId || status.isLearner || seenIds.has(status.memberId))
      reasons.push(`${peer.name} is not another voter of this cluster`)
    else if (status.memberId === source.leader) leaders.push({ peer, status })
    else yield { peer, status }
    seenIds.add(status.memberId)
  }
  yield* leaders
}
