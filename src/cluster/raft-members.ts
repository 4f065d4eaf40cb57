import type { MemberListed } from './answers.js'
import { minorOf } from './version.js'

/** The members that one member's raft works with: ids in lower-case hexadecimal. etcd calls this its configuration. */
export interface RaftMembers {
  readonly voters: readonly string[]
  readonly learners: readonly string[]
}

/** Can a member of this release (X.Y.Z) lose changes that way? 3.5 saves no such snapshot, and 3.7 reads its members from its database. */
export const canLoseMembers = (version: string): boolean => minorOf(version) === '3.6'

/** What a host tells of the members that its etcd works with. Empty: its log has no snapshot yet, so that it always begins with the first entry. */
export interface RaftMembersSeen {
  /** As its process has them now; looked at only if its snapshot leaves a doubt, and absent if nothing tells it. */
  readonly now?: RaftMembers
  /** As its newest raft snapshot has them: the next start begins with `raft`, and compares later changes with `listed`. Absent where there is none. */
  readonly snapshot?: { readonly raft: RaftMembers; readonly listed: RaftMembers }
}

/**
 * Does a member's raft work with the members in the member list? etcd 3.6 can lose changes of members when it starts, while its member list
 * stays right.
 *
 * - `yes`
 * - `until-restart`: it does, but its next restart brings old members back.
 * - `no`: it works with old members now. As leader it ignores new ones, and two majorities are possible.
 * - `unknown`: the host did not say.
 */
export type WorksWithListed = 'yes' | 'until-restart' | 'no' | 'unknown'

export const worksWithListed = (
  seen: RaftMembersSeen | undefined,
  listed: readonly MemberListed[],
): WorksWithListed => {
  if (seen === undefined) return 'unknown'
  if (seen.now !== undefined && !areSame(seen.now, raftMembersOf(listed))) return 'no'
  const { snapshot } = seen
  return snapshot !== undefined && !areSame(snapshot.raft, snapshot.listed) ? 'until-restart' : 'yes'
}

export const raftMembersOf = (listed: readonly Pick<MemberListed, 'id' | 'isLearner'>[]): RaftMembers => {
  const idsOf = (learner: boolean) =>
    listed.filter(({ isLearner }) => isLearner === learner).map(({ id }) => id)
  return { voters: idsOf(false), learners: idsOf(true) }
}

export const areSame = (a: RaftMembers, b: RaftMembers): boolean =>
  keyOf(a.voters) === keyOf(b.voters) && keyOf(a.learners) === keyOf(b.learners)

const keyOf = (ids: readonly string[]): string => [...ids].sort().join()

/** A member whose raft is at odds with the member list, now or after its next restart. */
export interface AtOdds {
  /** Name of the member. */
  readonly member: string
  readonly works: 'no' | 'until-restart'
  /** How its members differ from those in the list, one clause that follows its name. */
  readonly says: string
}

/** undefined: it works with the members in the list, or nobody knows. */
export const atOddsOf = (
  member: string,
  seen: RaftMembersSeen | undefined,
  listed: readonly MemberListed[],
): AtOdds | undefined => {
  const works = worksWithListed(seen, listed)
  if (works === 'no')
    return { member, works, says: `works with old members: ${differences(seen!.now!, listed)}` }
  if (works !== 'until-restart') return undefined
  return { member, works, says: 'would come back from a restart with old members (a fault of etcd 3.6)' }
}

/** What to do about a member that works with old members. */
export const OLD_NEXT = 'run deploy, which repairs it; until then, do not restart, add or remove any member'

const differences = (now: RaftMembers, listed: readonly MemberListed[]): string => {
  const named = (rows: readonly MemberListed[]): string =>
    rows.map(({ name, id }) => name || id).join(' and ')
  const known = [...now.voters, ...now.learners]
  const missing = listed.filter(({ id }) => !known.includes(id))
  const removed = known.filter((id) => !listed.some((row) => row.id === id))
  const learners = listed.filter(({ id, isLearner }) => !isLearner && now.learners.includes(id))
  return [
    ...(missing.length > 0 ? [`it leaves out ${named(missing)}`] : []),
    ...(removed.length > 0
      ? [`it still counts ${removed.join(' and ')}, which ${removed.length > 1 ? 'were' : 'was'} removed`]
      : []),
    ...(learners.length > 0 ? [`it gives ${named(learners)} no vote`] : []),
  ].join(', and ')
}

/** Do two lists have the same members, with the same names, URLs and votes? In any order. */
export const sameMembers = (one: readonly MemberListed[], other: readonly MemberListed[]): boolean =>
  one.length === other.length && one.every((row) => other.some((of) => textOf(of) === textOf(row)))

const textOf = ({ id, name, isLearner, peerUrls, clientUrls }: MemberListed): string =>
  JSON.stringify([id, name, isLearner, [...peerUrls].sort(), [...clientUrls].sort()])

/**
 * The one of several member lists that knows most. A member of etcd 3.6 tells what it found in its database, and one of 3.5 may have left that without the
 * names of others, which are up (etcd issue 19557). The first one of those that know as much; undefined where there is none.
 */
export const fullestOf = <T extends { readonly members: readonly MemberListed[] }>(
  lists: readonly T[],
): T | undefined => {
  const known = ({ members }: T): number =>
    members.filter(({ name, isLearner, clientUrls }) => name !== '' && !isLearner && clientUrls.length > 0)
      .length
  return lists.reduce<T | undefined>(
    (best, list) => (best === undefined || known(list) > known(best) ? list : best),
    undefined,
  )
}
