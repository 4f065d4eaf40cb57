import type { MemberListed } from '../../cluster/answers.js'
import { type Desired, everyoneIn } from '../../cluster/desired.js'
import { type Member, quorumOf, toleranceOf } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { type ClusterObserved, type Observed, clusterNamed } from '../../cluster/observed.js'
import { unitSettings, settingOf } from '../../etcd/settings.js'
import { renderUnit } from '../../etcd/unit.js'
import { count } from '../../text.js'
import { blocked } from '../blocked.js'
import { isAhead } from '../change/identity.js'
import { linksMendedBy } from '../change/links.js'
import { atRest, evidenceOf, hostOf } from '../evidence.js'
import { listedAt } from '../membership.js'
import {
  aboutMembers,
  type Finding,
  aboutInput,
  type Plan,
  type QuorumPlan,
  type PlannedUnit,
} from '../plan.js'
import { memberOfRow, type Moved } from './moved.js'

/** A host in `hosts` whose member is to come into the cluster. */
export interface Joining {
  readonly member: Member
  /** Why it is none yet, one clause. */
  readonly reason: string
  /** Id of its own row: an earlier run has added it and did not finish. Absent: it is added. */
  readonly added?: string
  /** The member that was here before, and makes room; absent: there was none. */
  readonly instead?: Former
}

export interface Former {
  readonly id: string
  /** It is still in the member list, and is taken out of it before anything is done to its data. */
  readonly listed: boolean
  readonly votes: boolean
  /** It serves until it is taken out; absent: it is down, or without data. */
  readonly serves?: true
}

/** `taken`: its member is there. `unclear`: the host shows something that is not for this to decide. */
export type Seat = 'taken' | 'unclear' | Joining

/** What becomes of the host of a member, in a cluster that answers. */
export const seatOf = (
  desired: Desired,
  observed: Observed,
  cluster: ClusterObserved,
  member: Member,
): Seat => {
  const host = hostOf(observed, member)
  const row = listedAt(cluster, member.peerUrl)
  if (host.hasMemberData) return seatWithData(host, cluster, member, row)
  const { kind } = evidenceOf(desired, observed, member)
  const empty = kind === 'bare' || kind === 'lost'
  if (!empty || host.process !== undefined || atRest(desired, observed, member) !== undefined)
    return 'unclear'
  if (row === undefined) return { member, reason: 'it is not a member yet' }
  if (row.isLearner && row.name === '') return { member, reason: UNFINISHED, added: row.id }
  const was = row.name === '' ? 'was added and has never started' : 'ran there before'
  return { member, reason: `it holds no data of member ${row.id}, which ${was}`, instead: formerOf(row) }
}

/** Stands for the id of a member that left nothing which tells it. */
export const UNKNOWN = 'unknown'

/** Is its service that of a member of this cluster? It names those that were there when it joined. */
export const isServiceOf = (
  host: Pick<HostObserved, 'service' | 'environment'>,
  { members }: ClusterObserved,
): boolean => {
  const settings = unitSettings(host)
  const named = (settings && settingOf('initial-cluster', settings).value) ?? ''
  const urls = named.split(',').map((pair) => pair.slice(pair.indexOf('=') + 1))
  return members.some(({ peerUrls }) => peerUrls.some((url) => urls.includes(url)))
}

const UNFINISHED = 'an earlier run added it and did not finish'

const formerOf = ({ id, isLearner }: MemberListed): Former => ({ id, listed: true, votes: !isLearner })

const seatWithData = (
  host: HostObserved,
  cluster: ClusterObserved,
  member: Member,
  row: MemberListed | undefined,
): Seat => {
  const { dataOf, damaged } = host
  // Of another cluster: whoever that is may need them.
  if (dataOf !== undefined && dataOf.clusterId !== cluster.clusterId) {
    return row === undefined || row.isLearner ? 'unclear' : 'taken'
  }
  const owner = cluster.members.find(({ id }) => id === dataOf?.memberId)
  if (row === undefined && owner?.isLearner === true) {
    const reason = `it is a learner that is listed at ${owner.peerUrls.join(', ')}, and is added again at ${member.peerUrl}`
    return { member, reason, instead: formerOf(owner) }
  }
  if (row !== undefined && damaged !== undefined) {
    return { member, reason: `its data is damaged (${damaged})`, instead: formerOf(row) }
  }
  // A damaged log may not even tell whose it is.
  const unread = damaged !== undefined && isServiceOf(host, cluster) ? UNKNOWN : undefined
  const removed = dataOf === undefined ? unread : owner ? undefined : dataOf.memberId
  if (row?.isLearner === true) {
    const added = { member, reason: UNFINISHED, added: row.id }
    return removed === undefined ? added : { ...added, instead: { id: removed, listed: false, votes: false } }
  }
  const holds = `it holds the data of member ${removed}, which was removed`
  // One that has never been up may be of a cluster that was founded anew, without these data.
  const isGone = host.service.activeState !== 'active' && (row === undefined || row.clientUrls.length > 0)
  if (removed === undefined || !isGone || isAhead(host, cluster))
    return row === undefined ? 'unclear' : 'taken'
  return row === undefined
    ? { member, reason: holds, instead: { id: removed, listed: false, votes: false } }
    : { member, reason: `${holds}, and none of member ${row.id}`, instead: formerOf(row) }
}

/** A member that goes. */
export interface Going {
  readonly member: Member
  readonly reason: string
  readonly id: string
  /** false: it is out of the list already, and its host is still to be cleared. */
  readonly listed: boolean
  readonly votes: boolean
  /** It serves, as far as anybody can tell. */
  readonly up: boolean
  /** Its host is reached: its service is stopped there, and its data set aside. */
  readonly reached: boolean
}

/** How `hosts` and the member list go together. */
export interface MembershipChange {
  readonly staying: readonly Member[]
  readonly joining: readonly Joining[]
  readonly going: readonly Going[]
  /** Members that nobody has asked to go, and that are in no line of `hosts`. */
  readonly findings: readonly Finding[]
}

type FirstToGo = Pick<Going, 'member' | 'votes'> & Pick<Former, 'serves'>

/** Those in the member list that are down, without data, or to be repaired: they go before any other comes. */
export const firstToGo = ({
  joining,
  going,
}: Pick<MembershipChange, 'joining' | 'going'>): readonly FirstToGo[] => [
  ...joining.flatMap(({ member, instead }) => (instead?.listed ? [{ member, ...instead }] : [])),
  ...going.filter(({ listed, up }) => listed && !up),
]

/**
 * What has to come and go for the members to be those in `hosts`; undefined where none has, and where that is not for this to decide: no cluster
 * answers, or a host shows something else than a member of it, or nothing.
 */
export const membershipChange = (desired: Desired, observed: Observed): MembershipChange | undefined => {
  const { cluster, hosts } = observed
  const unfinished = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
  if (cluster === undefined || cluster.elsewhere !== undefined || unfinished) return undefined
  const seats = desired.members.map((member) => seatOf(desired, observed, cluster, member))
  if (seats.includes('unclear')) return undefined
  const coming = seats.filter((seat) => typeof seat === 'object')
  // etcd has one learner at a time.
  const joining = [...coming.filter(({ added }) => added), ...coming.filter(({ added }) => !added)]
  const known = everyoneIn(desired).map(({ peerUrl }) => listedAt(cluster, peerUrl)?.id)
  const replaced = coming.flatMap(({ instead }) => instead?.id ?? [])
  const surplus = cluster.members.filter(({ id }) => !known.includes(id) && !replaced.includes(id))
  const going = [
    ...(desired.leaving ?? []).flatMap((member) => leavingOne(observed, cluster, member)),
    ...(desired.prune === true ? surplus.map((row) => pruned(observed, row)) : []),
  ]
  if (joining.length + going.length === 0) return undefined
  return {
    staying: desired.members.filter((_, index) => seats[index] === 'taken'),
    joining,
    going,
    findings: [
      ...(desired.prune === true ? [] : surplus.map(surplusFinding)),
      ...(desired.leaving ?? []).flatMap((member) => strangerFindings(observed, cluster, member)),
    ],
  }
}

/** What is stopped on the host of a line has to be the member of that line: a wrong `ssh=` leads to somebody else's. */
const strangerFindings = (
  observed: Observed,
  cluster: ClusterObserved,
  member: Member,
): readonly Finding[] => {
  const { dataOf } = hostOf(observed, member)
  const row = listedAt(cluster, member.peerUrl)
  if (row === undefined || dataOf === undefined || dataOf.memberId === row.id) return []
  const owner = cluster.members.find(({ id }) => id === dataOf.memberId)
  const isOurs = dataOf.clusterId === cluster.clusterId
  if (isOurs && owner === undefined) return []
  return [
    {
      kind: 'leaving-host-has-other-data',
      about: aboutMembers(member.name),
      problem: `is marked to leave, but its host holds the data of ${isOurs ? `${owner?.name} (${dataOf.memberId})` : clusterNamed(dataOf.clusterId)}`,
      next: 'check its line in hosts, especially ssh=',
    },
  ]
}

/** What to do about a member that is in no line of `hosts`. */
export const surplusFinding = (row: Pick<MemberListed, 'id' | 'name' | 'peerUrls'>): Finding => ({
  kind: 'not-in-hosts',
  about: { kind: 'listed', row },
  problem: 'is in the member list but not in hosts',
  next:
    row.name === ''
      ? 'set prune to true to remove it from the member list; to keep it, add its host to hosts, with the address that is listed'
      : 'add its host to hosts to keep it; to remove it, add its host with leave at the end of the line, or, if that host is permanently lost, set prune to true',
})

const leavingOne = (observed: Observed, cluster: ClusterObserved, member: Member): readonly Going[] => {
  const row = listedAt(cluster, member.peerUrl)
  if (row !== undefined) {
    return [{ ...goingOf(observed, row), member, reason: 'its line in hosts says leave', reached: true }]
  }
  const host = hostOf(observed, member)
  const { hasMemberData, dataOf, service } = host
  const isOurs = dataOf ? dataOf.clusterId === cluster.clusterId : isServiceOf(host, cluster)
  if (!isOurs || !(hasMemberData || service.unitFileState === 'enabled')) return []
  const reason = `it was already removed from the member list, but its service ${hasMemberData ? 'and data are' : 'is'} still there`
  const id = dataOf?.memberId ?? UNKNOWN
  return [{ member, reason, id, listed: false, votes: false, up: false, reached: true }]
}

const pruned = (observed: Observed, row: MemberListed): Going => ({
  ...goingOf(observed, row),
  member: memberOfRow(row),
  reason: 'it is not listed in hosts, and prune is true',
  reached: false,
})

const goingOf = ({ cluster, hosts }: Observed, { id, name, isLearner }: MemberListed) => ({
  id,
  listed: true,
  votes: !isLearner,
  up:
    cluster?.statuses?.some(({ member }) => member === name) === true ||
    cluster?.answering?.includes(id) === true ||
    hosts.some(({ peers }) => peers?.includes(id) === true),
})

/**
 * The refusal to found a cluster where the inputs speak of members that are to go: they mean one that is there, and only does not answer. A new one would
 * serve without a key of it. undefined where nothing speaks of one.
 */
export const refusalOfFounding = (desired: Desired, observed: Observed): Plan | undefined => {
  const findings = [...leftBehind(desired, observed), ...(desired.prune === true ? [PRUNE] : [])]
  return findings.length === 0
    ? undefined
    : blocked(
        'the inputs remove members, but no cluster answers; no new cluster is bootstrapped in its place',
        { findings },
      )
}

const PRUNE: Finding = {
  kind: 'prune-without-cluster',
  about: aboutInput('prune'),
  problem: 'removes members of an existing cluster, but there is none on these hosts',
  next: 'check hosts: at least one must be a member of that cluster; leave prune out to bootstrap a new cluster',
}

const leftBehind = (desired: Desired, observed: Observed): readonly Finding[] =>
  (desired.leaving ?? []).flatMap((member) => {
    const seen = evidenceOf(desired, observed, member)
    const left = seen.kind === 'bare' ? atRest(desired, observed, member) : seen
    return left === undefined || left.kind === 'marked'
      ? []
      : [
          {
            kind: 'leave-without-cluster',
            about: aboutMembers(member.name),
            problem: `is marked to leave, and ${left.says}`,
            next: `start etcd there (systemctl start ${desired.layout.serviceName}), because new members get their data from it; if you do not need its data, leave it out of hosts`,
          },
        ]
  })

/** What a change of members comes to, in words, and how many votes there are at each step of it. */
export const onTheWay = (
  listed: readonly MemberListed[],
  seats: MembershipChange,
): { readonly summary: string; readonly quorum: QuorumPlan } => {
  const { joining, going } = seats
  const last = going.filter(({ listed, up }) => listed && up)
  const steps = [...firstToGo(seats).map(leaves), ...joining.map(() => 1), ...last.map(leaves)]
  const voters = steps.reduce<readonly number[]>(
    (way, step) => [...way, way.at(-1)! + step],
    [listed.filter(({ isLearner }) => !isLearner).length],
  )
  const fewest = Math.min(...voters)
  const [replaced, added] = [
    joining.filter(({ instead }) => instead?.listed),
    joining.filter(({ instead }) => !instead?.listed),
  ]
  const parts = [
    ...named('replace', replaced),
    ...named('add', added),
    ...named(
      'remove',
      going.filter((of) => of.listed),
    ),
    ...named(
      'clear the host of',
      going.filter((of) => !of.listed),
    ),
  ]
  return {
    summary: `${parts.join(', ')}${joining.length + going.length > 1 ? ', one at a time' : ''}`,
    quorum: {
      voters: fewest,
      quorum: quorumOf(fewest),
      tolerance: toleranceOf(fewest),
      note: `${withoutRepeats(voters).join(' -> ')} ${voters.at(-1) === 1 ? 'voter' : 'voters'}, one change at a time; a new member votes once it has caught up`,
    },
  }
}

const leaves = ({ votes }: { readonly votes: boolean }): number => (votes ? -1 : 0)

const named = (
  verb: string,
  of: readonly { readonly member: { readonly name: string } }[],
): readonly string[] =>
  of.length === 0
    ? []
    : [
        `${verb} ${of.length > 3 ? count(of.length, 'member') : of.map(({ member }) => member.name).join(' and ')}`,
      ]

const withoutRepeats = (numbers: readonly number[]): readonly number[] =>
  numbers.filter((number, index) => number !== numbers[index - 1])

/**
 * The same cluster with those alone that serve in it, or are to, where one that stays has to be restarted before anybody may come or go: it does not
 * run, or the others look for it where it does not listen yet. undefined where all that stay serve.
 */
export const onlyThoseThere = (
  { leaving, prune, ...desired }: Desired,
  observed: Observed,
  { staying, going }: Pick<MembershipChange, 'staying' | 'going'>,
  moved: readonly Moved[] = [],
): Desired | undefined => {
  const waits = staying.some(
    (member) =>
      hostOf(observed, member).service.activeState !== 'active' ||
      linksMendedBy(desired, observed, member) !== undefined ||
      moved.some((of) => of.member.name === member.name),
  )
  const serving = going.filter(({ listed, up, reached }) => listed && up && reached)
  return waits ? { ...desired, members: [...staying, ...serving.map(({ member }) => member)] } : undefined
}

/**
 * The units of members that join, each with the members that there are when its turn comes: etcd holds `--initial-cluster` against the member list
 * and ends where one is missing (server/etcdserver/api/membership/cluster.go, ValidateClusterAndAssignIDs). With `existing` it never
 * founds a cluster.
 */
export const joiningUnits = (
  desired: Desired,
  there: readonly MemberListed[],
  joining: readonly Joining[],
): readonly PlannedUnit[] =>
  joining.map(({ member }, turn) => {
    const members = [
      ...there.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)),
      ...joining.slice(0, turn + 1).map(({ member: { name, peerUrl } }) => `${name}=${peerUrl}`),
    ]
    const kept = new Map([
      ['initial-cluster', members.join(',')],
      ['initial-cluster-state', 'existing'],
    ])
    return {
      member: member.name,
      founding: renderUnit(desired, member, { kept, founded: false }),
      settled: renderUnit(desired, member, { kept, founded: true }),
    }
  })
