import type { MemberListed } from '../cluster/answers.js'
import { type Desired, everyoneIn } from '../cluster/desired.js'
import { quorumOf } from '../cluster/member.js'
import type { Observed, OfflineData } from '../cluster/observed.js'
import { count } from '../text.js'
import { blocked } from './blocked.js'
import { ABOUT_CLUSTER, aboutMembers, type Finding, type Plan } from './plan.js'

/** What is left of a cluster that has lost its quorum. */
export interface Standing {
  readonly clusterId: string
  /** Voters that have data of use, whoever has the most first: as raft compares logs, by the term of the last entry, then by its index. */
  readonly holders: readonly OfflineData[]
  /** Names of the voters that have none, but for those in `unstarted`. */
  readonly missing: readonly string[]
  /** Names of those that may be members besides, and are on none of these hosts. */
  readonly perhaps: readonly string[]
  /** Names of voters that were added and have never been up: nothing is lost with them, and they cannot come back. */
  readonly unstarted: readonly string[]
  /** Voters that have to be up. */
  readonly quorum: number
  /**
   * Hosts whose data make a quorum by themselves, for each configuration that one of them has; none: nowhere. The one that holds the most may have been
   * made the only member by hand, while the others are still a quorum of what was before.
   */
  readonly majorities: readonly Majority[]
  /** Data of other clusters on these hosts. */
  readonly others: readonly OfflineData[]
  /** Hosts that have data of which nobody can tell whose they are, or how far they go. */
  readonly unread: readonly string[]
  /** Names of members that are on none of these hosts, and whose peer address answers one of them. */
  readonly answering: readonly string[]
}

/** Hosts with data of voters, and how many of these are a quorum. */
export interface Majority {
  readonly members: readonly string[]
  readonly quorum: number
}

/**
 * How its members stand to each other; undefined where there is a quorum, no cluster, or nothing that could be read. Which cluster: the one that is meant,
 * else the one that most hosts have data of.
 */
export const standingOf = (
  desired: Pick<Desired, 'members' | 'leaving' | 'force'>,
  { remains = [], hosts }: Observed,
): Standing | undefined => {
  const clusterId = clusterIn(remains, desired.force?.clusterId)
  const found = remains.filter(({ of }) => of.clusterId === clusterId).sort(byLog)
  const damaged = hosts.filter((host) => host.damaged !== undefined).map(({ member }) => member)
  const good = found
    .filter(({ member }) => !damaged.includes(member))
    // A copy on another host is no second vote.
    .filter(({ of }, at, all) => all.findIndex((other) => other.of.memberId === of.memberId) === at)
  // A member that was removed, or has no vote yet, may have its data too. Whoever has the most knows best who votes.
  const best = good.find((of) => votes(of, of.members)) ?? good[0]
  const knowing = best ?? found[0]
  if (clusterId === undefined || knowing === undefined) return undefined
  const everyone = everyoneIn(desired)
  const placeOf = ({ peerUrls }: MemberListed): number => {
    const place = everyone.findIndex(({ peerUrl }) => peerUrls.includes(peerUrl))
    return place < 0 ? everyone.length : place
  }
  const voters = knowing.members
    .filter(({ isLearner }) => !isLearner)
    .sort((one, other) => placeOf(one) - placeOf(other))
  const holders = good.filter((of) => of === best || votes(of, knowing.members))
  const without = voters.filter(({ id }) => !holders.some(({ of }) => of.memberId === id))
  const asked = everyone.map(({ name }) => name)
  const nameOf = (of: MemberListed): string => everyone[placeOf(of)]?.name ?? (of.name || of.id)
  return {
    clusterId,
    holders,
    // Where its database tells nobody, those that are asked for are taken for them.
    missing:
      voters.length > 0
        ? without.filter(({ name }) => name !== '').map(nameOf)
        : asked.filter((name) => !holders.some(({ member }) => member === name)),
    perhaps: (knowing.perhaps ?? [])
      .filter(({ id }) => !found.some(({ of }) => of.memberId === id))
      .map(nameOf),
    unstarted: without.filter(({ name }) => name === '').map(nameOf),
    quorum: quorumOf(voters.length || asked.length),
    majorities: good.flatMap(({ members, perhaps = [] }) => [
      ...majorityOf(members, good),
      ...(perhaps.length === 0 ? [] : majorityOf([...members, ...perhaps], good)),
    ]),
    others: remains.filter(({ of }) => of.clusterId !== clusterId),
    unread: hosts
      .filter(
        ({ member, hasMemberData }) =>
          hasMemberData && !damaged.includes(member) && !remains.some((of) => of.member === member),
      )
      .map(({ member }) => member),
    answering: voters
      .filter(({ id }) => found.some(({ answering = [] }) => answering.includes(id)))
      .map(nameOf),
  }
}

const majorityOf = (members: readonly MemberListed[], good: readonly OfflineData[]): readonly Majority[] => {
  const voters = members.filter(({ isLearner }) => !isLearner)
  const there = good.filter((of) => votes(of, voters))
  const quorum = quorumOf(voters.length)
  return voters.length > 0 && there.length >= quorum
    ? [{ members: there.map(({ member }) => member), quorum }]
    : []
}

/** Do enough members have their data for the quorum to come back by itself? */
export const isEnough = ({ holders, quorum, majorities }: Standing): boolean =>
  holders.length >= quorum || majorities.length > 0

/**
 * Could it come back by itself for all that anybody can tell? Members that answer somewhere else, and data that could not be read, are not lost: whoever
 * was told so might give them up.
 */
export const mayComeBack = (standing: Standing): boolean => {
  const { holders, unread, answering, quorum } = standing
  return isEnough(standing) || holders.length + unread.length + answering.length >= quorum
}

/** Has one more than another? */
export const hasMore = (one: OfflineData, other: OfflineData): boolean => compareLogs(one, other) > 0

const clusterIn = (remains: readonly OfflineData[], meant = ''): string | undefined => {
  const ids = remains.map(({ of }) => of.clusterId)
  const hostsOf = (id: string): number => ids.filter((other) => other === id).length
  return ids.includes(meant) ? meant : [...ids].sort((a, b) => hostsOf(b) - hostsOf(a))[0]
}

const votes = ({ of }: OfflineData, members: readonly MemberListed[]): boolean =>
  members.length === 0 || members.some(({ id, isLearner }) => id === of.memberId && !isLearner)

const byLog = (one: OfflineData, other: OfflineData): number => compareLogs(other, one)

const compareLogs = ({ last: one }: OfflineData, { last: other }: OfflineData): number =>
  compare(one?.term, other?.term) || compare(one?.index, other?.index)

const compare = (one = '-1', other = '-1'): number => {
  const difference = BigInt(one) - BigInt(other)
  return difference > 0n ? 1 : difference < 0n ? -1 : 0
}

const DOCS = 'docs/lost-quorum.md'

/**
 * What is left of a cluster that cannot get its quorum back by itself, and each way out with what it loses and takes, the best first. None where
 * there is a quorum, or enough members have their data: then they only have to be started.
 */
export const waysOut = (
  desired: Pick<Desired, 'members' | 'leaving'>,
  observed: Observed,
): readonly Finding[] => {
  const standing = standingOf(desired, observed)
  if (standing === undefined || mayComeBack(standing)) return []
  const { holders, missing, unstarted } = standing
  const [best, ...others] = holders
  return [
    firstWay(standing),
    ...(best === undefined
      ? []
      : [
          {
            kind: 'option-force-new-cluster',
            about: aboutMembers(best.member),
            problem: `holds the most recent data (${extentOf(best)})${others.map((of) => compared(of, best)).join('')}; a cluster rebuilt from it keeps all of that, and ${lostWith(missing)}`,
            next: `second option, if ${missing.length === 0 ? `${unstarted.join(' and ')} cannot be started` : 'the missing members are permanently lost'}: deploy with ${inputsFor(best.member, standing, observed)}; see ${DOCS}`,
          },
        ]),
    {
      kind: 'option-restore-snapshot',
      about: ABOUT_CLUSTER,
      problem: 'restoring a snapshot loses everything that was written after it was taken',
      next: `last option, if no member has usable data: see ${DOCS}`,
    },
  ]
}

const firstWay = ({ holders, missing, unstarted, quorum }: Standing): Finding => {
  const more = quorum - holders.length
  return missing.length === 0
    ? {
        kind: 'option-start-added-member',
        about: ABOUT_CLUSTER,
        problem: `has no quorum of ${quorum}, because ${unstarted.join(' and ')} ${unstarted.length === 1 ? 'was' : 'were'} added and never started`,
        next: 'first option: start etcd there with the settings that etcdctl member add printed',
      }
    : {
        kind: 'option-bring-members-back',
        about: ABOUT_CLUSTER,
        problem: `has lost its quorum of ${quorum}; no write is lost if ${count(more, 'more member')} ${more === 1 ? 'comes' : 'come'} back with ${more === 1 ? 'its' : 'their'} data`,
        next: `first option: bring back the disk or host of ${missing.join(' or ')}, and start etcd there`,
      }
}

/** "what only etcd-2 and etcd-3 had is lost" */
export const lostWith = (missing: Standing['missing']): string =>
  missing.length === 0 ? 'nothing is lost' : `writes that only ${missing.join(' and ')} had are lost`

/**
 * The plan of a deploy with the ways out of a lost quorum, where none of them is taken yet. Nothing else is done then, but for what may bring members
 * back: new certificates in place of those that nobody takes.
 */
export const withWaysOut = (plan: Plan, desired: Desired, observed: Observed): Plan => {
  const ways = desired.operation === 'deploy' && desired.force === undefined ? waysOut(desired, observed) : []
  if (ways.length === 0 || (plan.kind === 'ready' && plan.first === true)) return plan
  return plan.kind === 'blocked'
    ? { ...plan, findings: [...plan.findings, ...ways] }
    : blocked('the cluster has lost its quorum', { findings: ways })
}

/** "log up to term 3, index 120; revision 61" */
export const extentOf = ({ last, revision }: OfflineData): string =>
  [
    last === undefined
      ? 'the end of its log could not be read'
      : `log up to term ${last.term}, index ${last.index}`,
    ...(revision === undefined ? [] : [`revision ${revision}`]),
  ].join('; ')

const compared = (of: OfflineData, best: OfflineData): string =>
  `, ${hasMore(best, of) ? 'ahead of' : 'level with'} ${of.member} (${extentOf(of)})`

/** "force-new-cluster: etcd-1 and confirm: 8149bcdbc6aad324" */
const inputsFor = (member: string, { clusterId, missing }: Standing, { hosts }: Observed): string => {
  const gone = missing.filter((name) => !hosts.some((host) => host.member === name))
  return gone.length === 0
    ? `force-new-cluster: ${member} and confirm: ${clusterId}`
    : `force-new-cluster: ${member}, confirm: ${clusterId} and gone-members: ${gone.join(', ')}, and leave those members out of hosts`
}
