/**
 * Works out which members still have their data after a loss of quorum. In each host's `OfflineData`, `of`
 * has the cluster and member ID, and `perhaps` the members that only its database lists.
 */
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { quorumOf, hasPeerAddress } from '../../cluster/member.js'
import type { Observed, OfflineData } from '../../cluster/observed.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { when } from '../findings.js'

/** What is left of a cluster that has lost its quorum. */
export interface Survivors {
  readonly clusterId: string
  /** Voters with usable data, the most recent log first. */
  readonly votersWithData: readonly OfflineData[]
  /** Names of the voters without usable data, except those in `unstarted`. */
  readonly missing: readonly string[]
  /** Names of members that contradictory data may or may not list, and that are on none of these hosts. */
  readonly possibleMembers: readonly string[]
  /** Names of voters that were added and never started. They have no data to lose or to bring back. */
  readonly unstarted: readonly string[]
  /** Voters that have to be up. */
  readonly quorum: number
  /**
   * Sets of hosts whose data forms a quorum of some host's member list. The member with the newest log may
   * have been made the only member by hand, while the others are still a quorum of the earlier list.
   */
  readonly majorities: readonly Majority[]
  readonly otherClusters: readonly OfflineData[]
  /** Hosts with data whose member or end of log could not be read. */
  readonly unreadableHosts: readonly string[]
  /** Names of members that are on none of these hosts, but still answer at their peer address. */
  readonly answeringOutsiders: readonly string[]
}

/** Hosts that have the data of voters, and the quorum of their member list. */
export interface Majority {
  readonly members: readonly string[]
  readonly quorum: number
}

/**
 * Works out which voters still have their data. It inspects the cluster that `confirm` names, or else the
 * cluster that is on most hosts. Returns undefined if there is a quorum, or no readable data.
 */
export const findSurvivors = (
  desired: Pick<Desired, 'members' | 'leaving' | 'forceNewCluster'>,
  { offlineData = [], hosts }: Observed,
): Survivors | undefined => {
  const clusterId = chooseClusterId(offlineData, desired.forceNewCluster?.clusterId)
  const clusterData = offlineData.filter(({ of }) => of.clusterId === clusterId).sort(newestLogFirst)
  const damaged = hosts.filter((host) => host.damaged !== undefined).map(({ member }) => member)
  const usable = clusterData
    .filter(({ member }) => !damaged.includes(member))
    // A copy on another host is not a second vote.
    .filter(({ of }, at, all) => all.findIndex((other) => other.of.memberId === of.memberId) === at)
  // Removed members and learners may have data too. The most recent voter has the best member list.
  const newestVoter = usable.find((entry) => isDataOfVoter(entry, entry.members)) ?? usable[0]
  const reference = newestVoter ?? clusterData[0]
  if (clusterId === undefined || reference === undefined) return undefined
  const everyone = stayingAndLeavingMembers(desired)
  const indexInHosts = (row: MemberListed): number => {
    const index = everyone.findIndex(({ peerUrl }) => hasPeerAddress(row, peerUrl))
    return index < 0 ? everyone.length : index
  }
  const voters = reference.members
    .filter(({ isLearner }) => !isLearner)
    .sort((one, other) => indexInHosts(one) - indexInHosts(other))
  const votersWithData = usable.filter(
    (entry) => entry === newestVoter || isDataOfVoter(entry, reference.members),
  )
  const withoutData = voters.filter(({ id }) => !votersWithData.some(({ of }) => of.memberId === id))
  const namesInHosts = everyone.map(({ name }) => name)
  const nameOf = (entry: MemberListed): string =>
    everyone[indexInHosts(entry)]?.name ?? (entry.name || entry.id)
  return {
    clusterId,
    votersWithData,
    // If the database lists no members, assume those in `hosts`.
    missing:
      voters.length > 0
        ? withoutData.filter(({ name }) => name !== '').map(nameOf)
        : namesInHosts.filter((name) => !votersWithData.some(({ member }) => member === name)),
    possibleMembers: (reference.perhaps ?? [])
      .filter(({ id }) => !clusterData.some(({ of }) => of.memberId === id))
      .map(nameOf),
    unstarted: withoutData.filter(({ name }) => name === '').map(nameOf),
    quorum: quorumOf(voters.length || namesInHosts.length),
    majorities: usable.flatMap(({ members, perhaps: uncertain = [] }) => [
      ...majorityOf(members, usable),
      ...(uncertain.length === 0 ? [] : majorityOf([...members, ...uncertain], usable)),
    ]),
    otherClusters: offlineData.filter(({ of }) => of.clusterId !== clusterId),
    unreadableHosts: hosts
      .filter(
        ({ member, hasMemberData }) =>
          hasMemberData && !damaged.includes(member) && !offlineData.some((entry) => entry.member === member),
      )
      .map(({ member }) => member),
    answeringOutsiders: voters
      .filter(({ id }) => clusterData.some(({ answering = [] }) => answering.includes(id)))
      .map(nameOf),
  }
}

const majorityOf = (
  members: readonly MemberListed[],
  usable: readonly OfflineData[],
): readonly Majority[] => {
  const voters = members.filter(({ isLearner }) => !isLearner)
  const present = usable.filter((entry) => isDataOfVoter(entry, voters))
  const quorum = quorumOf(voters.length)
  return when(voters.length > 0 && present.length >= quorum, {
    members: present.map(({ member }) => member),
    quorum,
  })
}

/** Checks whether enough members have their data to form a quorum once they are started. */
export const hasDataForQuorum = ({ votersWithData, quorum, majorities }: Survivors): boolean =>
  votersWithData.length >= quorum || majorities.length > 0

/**
 * Checks whether the quorum might still return. Unreadable data and members that answer elsewhere count as
 * present, so that nobody is advised to give them up.
 */
const mayRegainQuorum = (survivors: Survivors): boolean => {
  const { votersWithData, unreadableHosts, answeringOutsiders, quorum } = survivors
  return (
    hasDataForQuorum(survivors) ||
    votersWithData.length + unreadableHosts.length + answeringOutsiders.length >= quorum
  )
}

/** Returns the survivors only if the quorum cannot return without a rebuild, a restore or a lost member. */
export const survivorsOfLostQuorum: typeof findSurvivors = (desired, observed) => {
  const survivors = findSurvivors(desired, observed)
  return survivors && !mayRegainQuorum(survivors) ? survivors : undefined
}

/** A log whose end is unknown is behind every other log. */
export const hasNewerLog = (one: OfflineData, other: OfflineData): boolean => compareLogs(one, other) > 0

const chooseClusterId = (offlineData: readonly OfflineData[], preferred = ''): string | undefined => {
  const ids = offlineData.map(({ of }) => of.clusterId)
  const countHosts = (id: string): number => ids.filter((other) => other === id).length
  return ids.includes(preferred) ? preferred : [...ids].sort((a, b) => countHosts(b) - countHosts(a))[0]
}

/** Checks whether the data belongs to a voter in `members`. An empty list means unknown, and returns true. */
const isDataOfVoter = ({ of }: OfflineData, members: readonly MemberListed[]): boolean =>
  members.length === 0 || members.some(({ id, isLearner }) => id === of.memberId && !isLearner)

const newestLogFirst = (one: OfflineData, other: OfflineData): number => compareLogs(other, one)

/** Compares logs as raft does: by the term of the last entry, then by its index. */
const compareLogs = ({ last: one }: OfflineData, { last: other }: OfflineData): number =>
  compareDecimals(one?.term, other?.term) || compareDecimals(one?.index, other?.index)

/** Compares two 64-bit numbers in decimal. A missing one is the smallest. */
const compareDecimals = (one = '-1', other = '-1'): number => {
  const difference = BigInt(one) - BigInt(other)
  return difference > 0n ? 1 : difference < 0n ? -1 : 0
}
