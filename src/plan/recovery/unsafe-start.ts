/**
 * Finds competing versions of a stopped cluster's data. Each host's data is read from disk (`OfflineData`);
 * its field `of` has the cluster and member ID.
 */
import { quorumOf } from '../../cluster/member.js'
import { clusterNamed, type Observed, type OfflineData } from '../../cluster/observed.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'
import type { Survivors } from '../state/survivors.js'

/**
 * Reports why no member of a stopped cluster may be started: there are competing versions of its data, or a
 * member outside `hosts` may still serve.
 */
export const unsafeStartFindings = (
  survivors: Survivors,
  { offlineData = [] }: Observed,
): readonly Finding[] => {
  const { otherClusters, answeringOutsiders, clusterId } = survivors
  const rivalNames = membersOfRivalQuorum(survivors, offlineData)
  const unknownNames = membersUnknownToOthers(survivors)
  return [
    ...otherClusters.map(({ member, of }) => ({
      kind: 'data-of-other-cluster' as const,
      about: aboutMembers(member),
      problem: `has data of a different cluster, ${clusterNamed(of.clusterId)}, and the other hosts have data of ${clusterNamed(clusterId)}`,
      next: 'leave its host out of hosts',
    })),
    ...answeringOutsiders.map((name) => ({
      kind: 'unlisted-member-answers' as const,
      about: aboutMembers(name),
      problem:
        'is a member of this cluster, is not in hosts, and its peer address answers: it may serve with others that have replaced the members in hosts',
      next: 'add its host to hosts, so that it can be queried; if something else answers there, stop that',
    })),
    ...unknownNames.map((name) => ({
      kind: 'data-of-unstarted-member' as const,
      about: aboutMembers(name),
      problem:
        'has data, but according to most other members it has never started: they bootstrapped the cluster again without this data, and starting it would mix the data of both clusters',
      next: 'decide which data to keep, stop etcd on the hosts of the other data, move that data elsewhere, and run again',
    })),
    ...when(rivalNames.length > 0, {
      kind: 'split-cluster',
      about: aboutMembers(...rivalNames),
      problem: `could serve without ${survivors.votersWithData.map(({ member }) => member).join(', ')}, whose newer data does not list them as members: the cluster was split, and there are two versions of the data`,
      next: 'decide which version to keep, stop etcd on the hosts of the other data, move that data elsewhere, and run again',
    }),
  ]
}

/**
 * Checks whether a host's data records that the member `memberId` has ever started. etcd 3.5.1 to 3.5.19
 * writes that only to the WAL, and 3.6 only to the database.
 */
const recordsStartOf = ({ members, published: startedIds = [] }: OfflineData, memberId: string): boolean =>
  startedIds.includes(memberId) ||
  members.some(({ id, clientUrls }) => id === memberId && clientUrls.length > 0)

/**
 * Detects a cluster bootstrapped again with the same IDs (see checks/identity.ts). Returns the members
 * left from the first bootstrap: their data records that they started, and most other members' data does not.
 */
const membersUnknownToOthers = ({ votersWithData }: Survivors): readonly string[] =>
  votersWithData
    .filter((candidate) => {
      const { memberId } = candidate.of
      // A member publishes its client URLs once it is up. A peer that was down may have missed that, so the
      // peers are counted.
      const peers = votersWithData.filter(({ members }) => members.some(({ id }) => id === memberId))
      const sawStart = peers.filter((data) => recordsStartOf(data, memberId))
      const missedStart = peers.filter((data) => !sawStart.includes(data))
      // Members of the second bootstrap have recorded each other's start.
      const knowEachOther = missedStart.every((one) =>
        missedStart.every(({ of }) => recordsStartOf(one, of.memberId)),
      )
      return sawStart.includes(candidate) && knowEachOther && missedStart.length >= sawStart.length
    })
    .map(({ member }) => member)

/**
 * Returns members that the newest data does not list, but that are a quorum of their own member list.
 * `--force-new-cluster` leaves such members behind; removing them one by one does not.
 */
const membersOfRivalQuorum = (
  { votersWithData, clusterId }: Survivors,
  offlineData: readonly OfflineData[],
): readonly string[] => {
  const dropped = offlineData.filter(
    (entry) => entry.of.clusterId === clusterId && !votersWithData.includes(entry),
  )
  const voterIds = ({ members }: OfflineData): string =>
    members
      .flatMap(({ id, isLearner }) => (isLearner ? [] : [id]))
      .sort()
      .join()
  return dropped
    .filter((entry) => {
      const voters = voterIds(entry).split(',')
      const agreeing = dropped.filter(
        (other) => voterIds(other) === voterIds(entry) && voters.includes(other.of.memberId),
      )
      return voters.includes(entry.of.memberId) && agreeing.length >= quorumOf(voters.length)
    })
    .map(({ member }) => member)
}
