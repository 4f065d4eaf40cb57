import { type NextStep, advisedRun } from '../../failure.js'
import { minorOf } from '../version.js'
import type { MemberListed } from './answers.js'

/**
 * The members that one member's raft works with: IDs in lower-case hexadecimal. etcd calls this its
 * configuration.
 */
export interface RaftMembers {
  readonly voters: readonly string[]
  readonly learners: readonly string[]
}

/**
 * Checks whether a release (X.Y.Z) can lose membership changes at a restart, through an inconsistent raft
 * snapshot. Only 3.6 can: 3.5 saves no such snapshot, and 3.7 reads its members from the database.
 */
export const hasStaleRaftBug = (version: string): boolean => minorOf(version) === '3.6'

/**
 * The evidence on a host of which members its etcd works with. Empty if the log has no snapshot yet, and so
 * is always replayed from its first entry.
 */
export interface RaftMembersObserved {
  /** The members of the running process. Read only if the snapshot leaves a doubt; absent if unknown. */
  readonly now?: RaftMembers
  /**
   * The members in the newest raft snapshot, if any. The next start begins with `raft`, and compares later
   * changes with `listed`.
   */
  readonly snapshot?: { readonly raft: RaftMembers; readonly listed: RaftMembers }
}

/**
 * The agreement of a member's raft with the member list. etcd 3.6 can lose membership changes when it starts,
 * while its member list stays right.
 *
 * - `yes`: they agree.
 * - `until-restart`: they agree, but the next restart brings an outdated member list back.
 * - `no`: raft uses an outdated list now. As leader it ignores new members, and two majorities are possible.
 * - `unknown`: the host gave no evidence.
 */
export type RaftAgreement = 'yes' | 'until-restart' | 'no' | 'unknown'

export const judgeRaftAgreement = (
  observed: RaftMembersObserved | undefined,
  listed: readonly MemberListed[],
): RaftAgreement => {
  if (observed === undefined) return 'unknown'
  if (observed.now !== undefined && !sameRaftMembers(observed.now, raftMembersOf(listed))) return 'no'
  const { snapshot } = observed
  return snapshot !== undefined && !sameRaftMembers(snapshot.raft, snapshot.listed) ? 'until-restart' : 'yes'
}

export const raftMembersOf = (listed: readonly Pick<MemberListed, 'id' | 'isLearner'>[]): RaftMembers => {
  const idsOf = (learner: boolean) =>
    listed.filter(({ isLearner }) => isLearner === learner).map(({ id }) => id)
  return { voters: idsOf(false), learners: idsOf(true) }
}

export const sameRaftMembers = (a: RaftMembers, b: RaftMembers): boolean =>
  idSetKey(a.voters) === idSetKey(b.voters) && idSetKey(a.learners) === idSetKey(b.learners)

const idSetKey = (ids: readonly string[]): string => [...ids].sort().join()

/** A member whose raft configuration differs from the member list, now or after its next restart. */
export interface RaftMismatch {
  /** Name of the member. */
  readonly member: string
  // Whether its raft agrees with the member list; see `RaftAgreement`.
  readonly works: 'no' | 'until-restart'
  /** The difference from the member list, as a clause that follows the member's name. */
  readonly says: string
}

/** Describes how a member's raft differs from the member list, now or after a restart, if that is known. */
export const findRaftMismatch = (
  member: string,
  observed: RaftMembersObserved | undefined,
  listed: readonly MemberListed[],
): RaftMismatch | undefined => {
  const works = judgeRaftAgreement(observed, listed)
  if (works === 'no')
    return {
      member,
      works,
      says: `uses an outdated member list: ${describeRaftMismatch(observed!.now!, listed)}`,
    }
  if (works !== 'until-restart') return undefined
  return { member, works, says: 'would restart with an outdated member list (a bug in etcd 3.6)' }
}

export const OUTDATED_LIST_ADVICE =
  'run deploy, which repairs it; until then, do not restart, add or remove any member'

export const OUTDATED_LIST_STEP: NextStep = { next: OUTDATED_LIST_ADVICE, nextRun: advisedRun('deploy') }

const describeRaftMismatch = (raft: RaftMembers, listed: readonly MemberListed[]): string => {
  const joinNames = (rows: readonly MemberListed[]): string =>
    rows.map(({ name, id }) => name || id).join(' and ')
  const raftIds = [...raft.voters, ...raft.learners]
  const missing = listed.filter(({ id }) => !raftIds.includes(id))
  const removed = raftIds.filter((id) => !listed.some((row) => row.id === id))
  const learners = listed.filter(({ id, isLearner }) => !isLearner && raft.learners.includes(id))
  const voters = listed.filter(({ id, isLearner }) => isLearner && raft.voters.includes(id))
  return [
    ...(missing.length > 0 ? [`it leaves out ${joinNames(missing)}`] : []),
    ...(removed.length > 0
      ? [`it still counts ${removed.join(' and ')}, which ${removed.length > 1 ? 'were' : 'was'} removed`]
      : []),
    ...(learners.length > 0 ? [`it gives ${joinNames(learners)} no vote`] : []),
    ...(voters.length > 0 ? [`it gives ${joinNames(voters)} a vote`] : []),
  ].join(', and ')
}

/** Checks whether two lists have the same members, with the same names, URLs and votes, in any order. */
export const sameMembers = (one: readonly MemberListed[], other: readonly MemberListed[]): boolean =>
  one.length === other.length &&
  one.every((row) => other.some((candidate) => rowKey(candidate) === rowKey(row)))

const rowKey = ({ id, name, isLearner, peerUrls, clientUrls }: MemberListed): string =>
  JSON.stringify([id, name, isLearner, [...peerUrls].sort(), [...clientUrls].sort()])

/**
 * Picks the member list with the most started voters; the first wins a tie. Returns undefined if there is
 * none. etcd 3.6 returns the list in its database, which 3.5 may have left without the names of running
 * members (etcd issue 19557).
 */
export const mostCompleteList = <T extends { readonly members: readonly MemberListed[] }>(
  lists: readonly T[],
): T | undefined => {
  const startedVoters = ({ members }: T): number =>
    members.filter(({ name, isLearner, clientUrls }) => name !== '' && !isLearner && clientUrls.length > 0)
      .length
  return lists.reduce<T | undefined>(
    (best, list) => (best === undefined || startedVoters(list) > startedVoters(best) ? list : best),
    undefined,
  )
}
