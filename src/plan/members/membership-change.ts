/** Compares `hosts` with etcd's member list, to work out which members stay, join, are replaced or leave. */
import { shell } from '../../advised-command.js'
import {
  type Desired,
  desiredFor,
  type EtcdFlag,
  stayingAndLeavingMembers,
  layoutOf,
} from '../../cluster/desired.js'
import { describeEndpointChange } from '../../cluster/endpoint-change.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { type Member, quorumOf, faultTolerance, hasPeerAddress } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { type ClusterObserved, type Observed, clusterNamed } from '../../cluster/observed.js'
import { countVoters, type MemberListed } from '../../cluster/status/answers.js'
import { unitSettings } from '../../etcd/settings/settings.js'
import { count } from '../../text.js'
import { isLoneMemberUnreachable } from '../adopted/lone-member.js'
import { blockedIfAny } from '../blocked.js'
import { stoppedEtcdEvidence, classifyHost } from '../bootstrap/evidence.js'
import {
  type JoiningMember,
  type ReplacedMember,
  UNKNOWN_MEMBER_ID,
  type LeavingMember,
  type MembershipChange,
} from '../changes.js'
import { isAheadOfCluster } from '../checks/identity.js'
import { linksFixedByRestartOf } from '../checks/links.js'
import { surplusMemberFinding, isUp } from '../checks/surplus-members.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding, aboutInput, type Plan, type QuorumPlan } from '../plan.js'
import { hostOf } from '../state/hosts.js'
import { findListedMember } from '../state/member-list.js'
import { memberOfListEntry, type MovedMember } from '../state/moved-members.js'

/** Whether a host has its member, other checks must decide, or a member must join there. */
export type HostRole = 'already-member' | 'undetermined' | JoiningMember

/**
 * Decides whether a host has its member in the running cluster, or needs a member added or replaced. Returns
 * `undetermined` if the host has data or an etcd that the member list does not explain.
 */
export const hostRole = (
  desired: Desired,
  observed: Observed,
  cluster: ClusterObserved,
  member: Member,
): HostRole => {
  const host = hostOf(observed, member)
  const entryAtUrl = findListedMember(cluster, member.peerUrl)
  if (host.hasMemberData) return roleOfHostWithData(host, cluster, member, entryAtUrl)
  // During a migration to TLS, a lost voter may be listed with another scheme than its replacement gets.
  const entry =
    entryAtUrl ?? cluster.members.find((one) => !one.isLearner && hasPeerAddress(one, member.peerUrl))
  const memberDesired = desiredFor(desired, member)
  const { kind } = classifyHost(memberDesired, observed, member)
  // `bare`: the host has no etcd. `lost`: its unit requires a WAL that is gone.
  const isEmpty = kind === 'bare' || kind === 'lost'
  if (!isEmpty || host.process !== undefined) return 'undetermined'
  if (stoppedEtcdEvidence(memberDesired, observed, member) !== undefined) return 'undetermined'
  // A start that fails before the WAL exists leaves a database, which a full disk may have truncated.
  const isDamaged = host.damaged !== undefined
  const hasLeftovers = (!policyOn(host).setsDirectories || isDamaged) && !host.dataDir.empty
  // Leftover files are moved aside like the data of a removed member.
  const replacement = hasLeftovers && { replaces: removedMember(UNKNOWN_MEMBER_ID) }
  if (entry === undefined) return { member, reason: 'it is not a member yet', ...replacement }
  if (entry.isLearner && entry.name === '' && !isDamaged)
    return { member, reason: UNFINISHED_JOIN, addedId: entry.id }
  const history = entry.name === '' ? 'was added and has never started' : 'ran there before'
  return {
    member,
    reason: `it holds no data of member ${entry.id}, which ${history}`,
    replaces: listedMember(entry),
  }
}

/** Checks whether the host's unit belongs to this cluster: its `--initial-cluster` names a present member. */
export const isUnitOfCluster = (
  host: Pick<HostObserved, 'service' | 'environment'>,
  { members }: ClusterObserved,
): boolean => {
  const initialCluster = unitSettings(host)?.value('initial-cluster') ?? ''
  const urls = initialCluster.split(',').map((pair) => pair.slice(pair.indexOf('=') + 1))
  return members.some((entry) => urls.some((url) => hasPeerAddress(entry, url)))
}

const UNFINISHED_JOIN = 'an earlier run added it and did not finish'

const removedMember = (id: string): ReplacedMember => ({ id, isListed: false, isVoter: false })

const listedMember = ({ id, isLearner }: MemberListed): ReplacedMember => ({
  id,
  isListed: true,
  isVoter: !isLearner,
})

/**
 * A host with data rejoins if that data is damaged, or belongs to a learner or a removed member. Any other
 * host is `already-member` if a voter is listed at its peer URL, even with foreign data, and else
 * `undetermined`.
 */
const roleOfHostWithData = (
  host: HostObserved,
  cluster: ClusterObserved,
  member: Member,
  entry: MemberListed | undefined,
): HostRole => {
  const { dataIdentity, damaged } = host
  // Data of another cluster is never replaced, because somebody may need it.
  if (dataIdentity !== undefined && dataIdentity.clusterId !== cluster.clusterId) {
    return entry === undefined || entry.isLearner ? 'undetermined' : 'already-member'
  }
  const owner = cluster.members.find(({ id }) => id === dataIdentity?.memberId)
  if (entry === undefined && owner?.isLearner === true) {
    const reason = `it is a learner that is listed at ${owner.peerUrls.join(', ')}, and is added again at ${member.peerUrl}`
    return { member, reason, replaces: listedMember(owner) }
  }
  if (entry !== undefined && damaged !== undefined) {
    return { member, reason: `its data is damaged (${damaged})`, replaces: listedMember(entry) }
  }
  // A damaged WAL may not even show which member it belongs to.
  const unreadableId = damaged !== undefined && isUnitOfCluster(host, cluster) ? UNKNOWN_MEMBER_ID : undefined
  // The ID in the data counts as removed if no listed member has it.
  const removedId = owner ? undefined : (dataIdentity?.memberId ?? unreadableId)
  if (entry?.isLearner === true) {
    const joiner = { member, reason: UNFINISHED_JOIN, addedId: entry.id }
    return removedId === undefined ? joiner : { ...joiner, replaces: removedMember(removedId) }
  }
  const oldDataReason = `it holds the data of member ${removedId}, which was removed`
  // A listed member gets client URLs at its first start. Until then, the cluster may be one that was
  // bootstrapped again without this data, which must stay. Such a cluster has not removed the data's member.
  const mayBeOnlyCopy = entry?.clientUrls.length === 0 && !cluster.removedIds?.some((id) => id === removedId)
  const isReplaceable = host.service.activeState !== 'active' && !mayBeOnlyCopy
  if (removedId === undefined || !isReplaceable || isAheadOfCluster(host, cluster))
    return entry === undefined ? 'undetermined' : 'already-member'
  return entry === undefined
    ? { member, reason: oldDataReason, replaces: removedMember(removedId) }
    : { member, reason: `${oldDataReason}, and none of member ${entry.id}`, replaces: listedMember(entry) }
}

type RemovedFirst = Pick<LeavingMember, 'member' | 'isVoter'> & { readonly isServing?: boolean }

/** Returns the members that are removed before any is added: those that are replaced, or leave while down. */
export const removedFirst = ({
  joining,
  leaving,
}: Pick<MembershipChange, 'joining' | 'leaving'>): readonly RemovedFirst[] => [
  ...joining.flatMap(({ member, replaces }) => (replaces?.isListed ? [{ member, ...replaces }] : [])),
  ...leaving.filter(({ isListed, isServing }) => isListed && !isServing),
]

/**
 * Works out which members stay, join and leave. Returns undefined if none joins or leaves, no single cluster
 * answers, a bootstrap is unfinished, or `hostRole` returns `undetermined`.
 */
export const membershipChange = (desired: Desired, observed: Observed): MembershipChange | undefined => {
  const { cluster, hosts } = observed
  const isBootstrapping = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
  if (cluster === undefined || cluster.elsewhere !== undefined || isBootstrapping) return undefined
  const roles = desired.members.map((member) => hostRole(desired, observed, cluster, member))
  if (roles.includes('undetermined')) return undefined
  const newMembers = roles.filter((role) => typeof role === 'object')
  // etcd has one learner at a time.
  const joining = [
    ...newMembers.filter(({ addedId }) => addedId),
    ...newMembers.filter(({ addedId }) => !addedId),
  ]
  const knownIds = stayingAndLeavingMembers(desired).map(
    ({ peerUrl }) => findListedMember(cluster, peerUrl)?.id,
  )
  const replacedIds = newMembers.flatMap(({ replaces }) => replaces?.id ?? [])
  const surplus = cluster.members.filter(({ id }) => !knownIds.includes(id) && !replacedIds.includes(id))
  const leaving = [
    ...(desired.leaving ?? []).flatMap((member) => removalByLeave(observed, cluster, member)),
    ...(desired.prune === true ? surplus.map((entry) => removalByPrune(observed, entry)) : []),
  ]
  if (joining.length + leaving.length === 0) return undefined
  return {
    staying: desired.members.filter((_, index) => roles[index] === 'already-member'),
    joining,
    leaving,
    findings: [
      ...(desired.prune === true
        ? []
        : surplus.map((entry) => surplusMemberFinding(desired, observed, entry))),
      ...(desired.leaving ?? []).flatMap((member) => wrongHostFindings(observed, cluster, member)),
    ],
  }
}

/** Reports a leaving member whose host has other data, because a wrong `ssh=` would stop the wrong etcd. */
const wrongHostFindings = (
  observed: Observed,
  cluster: ClusterObserved,
  member: Member,
): readonly Finding[] => {
  const { dataIdentity } = hostOf(observed, member)
  const entry = findListedMember(cluster, member.peerUrl)
  if (entry === undefined || dataIdentity === undefined || dataIdentity.memberId === entry.id) return []
  const owner = cluster.members.find(({ id }) => id === dataIdentity.memberId)
  const isOfThisCluster = dataIdentity.clusterId === cluster.clusterId
  if (isOfThisCluster && owner === undefined) return []
  return [
    {
      kind: 'leaving-host-has-other-data',
      about: aboutMembers(member.name),
      problem: `is marked to leave, but its host holds the data of ${isOfThisCluster ? `${owner?.name} (${dataIdentity.memberId})` : clusterNamed(dataIdentity.clusterId)}`,
      next: 'check its line in hosts, especially ssh=',
    },
  ]
}

/** Returns the removal of a member that is marked `leave`, or nothing if it has been fully removed. */
const removalByLeave = (
  observed: Observed,
  cluster: ClusterObserved,
  member: Member,
): readonly LeavingMember[] => {
  const entry = findListedMember(cluster, member.peerUrl)
  if (entry !== undefined) {
    return [
      { ...listedState(observed, entry), member, reason: 'its line in hosts says leave', isInHosts: true },
    ]
  }
  const host = hostOf(observed, member)
  const { hasMemberData, dataIdentity, service } = host
  const isOfThisCluster = dataIdentity
    ? dataIdentity.clusterId === cluster.clusterId
    : isUnitOfCluster(host, cluster)
  if (!isOfThisCluster || !(hasMemberData || service.unitFileState === 'enabled')) return []
  const reason = `it was already removed from the member list, but its service ${hasMemberData ? 'and data are' : 'is'} still there`
  const id = dataIdentity?.memberId ?? UNKNOWN_MEMBER_ID
  return [{ member, reason, id, isListed: false, isVoter: false, isServing: false, isInHosts: true }]
}

/** The host of a pruned member is not touched. */
const removalByPrune = (observed: Observed, entry: MemberListed): LeavingMember => ({
  ...listedState(observed, entry),
  member: memberOfListEntry(entry),
  reason: 'it is not listed in hosts, and prune is true',
  isInHosts: false,
})

const listedState = (observed: Observed, entry: MemberListed) => ({
  id: entry.id,
  isListed: true,
  isVoter: !entry.isLearner,
  isServing: isUp(observed, entry),
})

/**
 * Refuses a bootstrap if `prune` is set, or a host marked `leave` has traces of an etcd. Both imply a cluster
 * that just does not answer, and a new one would serve without its keys.
 */
export const refusalOfBootstrap = (desired: Desired, observed: Observed): Plan | undefined => {
  const findings = [
    ...leavingHostFindings(desired, observed),
    ...when(desired.prune === true, PRUNE_WITHOUT_CLUSTER),
  ]
  return blockedIfAny(
    'the inputs remove members, but no cluster answers; no new cluster is bootstrapped in its place',
    findings,
  )
}

const PRUNE_WITHOUT_CLUSTER: Finding = {
  kind: 'prune-without-cluster',
  about: aboutInput('prune'),
  problem: 'removes members of an existing cluster, but there is none on these hosts',
  next: 'check hosts: at least one must be a member of that cluster; leave prune out to bootstrap a new cluster',
}

const leavingHostFindings = (desired: Desired, observed: Observed): readonly Finding[] =>
  (desired.leaving ?? []).flatMap((member) => {
    const evidence = classifyHost(desired, observed, member)
    const traces = evidence.kind === 'bare' ? stoppedEtcdEvidence(desired, observed, member) : evidence
    // `marked`: the host has only the marker file of an unfinished bootstrap, and no data.
    if (traces === undefined || traces.kind === 'marked') return []
    return [
      {
        kind: 'leave-without-cluster',
        about: aboutMembers(member.name),
        problem: `is marked to leave, and ${traces.clause}`,
        next: `start etcd there (${shell`systemctl start ${layoutOf(desired, member).serviceName}`}), because new members get their data from it; if you do not need its data, leave it out of hosts`,
      },
    ]
  })

/** Returns the summary of a change of members, and the quorum when the voters are fewest. */
export const describeMembershipChange = (
  memberList: readonly MemberListed[],
  change: MembershipChange,
): { readonly summary: string; readonly quorum: QuorumPlan } => {
  const { joining, leaving } = change
  const removedLast = leaving.filter(({ isListed, isServing }) => isListed && isServing)
  const voterChanges = [
    ...removedFirst(change).map(voterChangeOnRemoval),
    ...joining.map(() => 1),
    ...removedLast.map(voterChangeOnRemoval),
  ]
  const voterCounts = voterChanges.reduce<readonly number[]>(
    (counts, step) => [...counts, counts.at(-1)! + step],
    [countVoters(memberList)],
  )
  const fewest = Math.min(...voterCounts)
  const replaced = joining.filter(({ replaces }) => replaces?.isListed)
  const added = joining.filter(({ replaces }) => !replaces?.isListed)
  const removed = leaving.filter(({ isListed }) => isListed)
  const removedEarlier = leaving.filter(({ isListed }) => !isListed)
  const actions = [
    ...describeAction('replace', replaced),
    ...describeAction('add', added),
    ...describeAction('remove', removed),
    ...describeAction('clean up the host of', removedEarlier),
  ]
  return {
    summary: `${actions.join(', ')}${joining.length + leaving.length > 1 ? ', one at a time' : ''}`,
    quorum: {
      voters: fewest,
      quorum: quorumOf(fewest),
      tolerance: faultTolerance(fewest),
      note: `${withoutRepeats(voterCounts).join(' -> ')} ${voterCounts.at(-1) === 1 ? 'voter' : 'voters'}, one change at a time; a new member votes once it has caught up`,
    },
  }
}

/** A member that is replaced on its own host keeps its address, and so needs no mention. */
export const endpointEffects = (
  memberList: readonly MemberListed[],
  { joining, leaving }: MembershipChange,
): readonly string[] =>
  describeEndpointChange(
    memberList
      .filter((row) => leaving.some(({ id }) => id === row.id))
      .flatMap(({ clientUrls }) => clientUrls),
    joining.flatMap(({ member, replaces }) => (replaces?.isListed ? [] : member.clientUrl)),
  ).map((advice) => `the members' addresses change: ${advice}`)

const voterChangeOnRemoval = ({ isVoter }: { readonly isVoter: boolean }): number => (isVoter ? -1 : 0)

const describeAction = (
  verb: string,
  members: readonly { readonly member: { readonly name: string } }[],
): readonly string[] =>
  when(
    members.length > 0,
    `${verb} ${members.length > 3 ? count(members.length, 'member') : members.map(({ member }) => member.name).join(' and ')}`,
  )

const withoutRepeats = (numbers: readonly number[]): readonly number[] =>
  numbers.filter((number, index) => number !== numbers[index - 1])

/**
 * Checks whether a staying member must restart before the member list changes: it is stopped, gets a new
 * address, or cannot connect until it restarts. `current` describes the members that are listed now. Returns
 * false while one of them is still to be replaced or promoted, because no member can restart until then.
 */
export const mustRestartFirst = (
  current: Desired,
  observed: Observed,
  change: Pick<MembershipChange, 'staying' | 'joining'>,
  moving: readonly MovedMember[],
): boolean => {
  const currentAmong = (members: readonly Member[]): readonly Member[] =>
    current.members.filter(({ name }) => members.some((member) => member.name === name))
  const staying = currentAmong(change.staying)
  const needsRestart = (member: Member): boolean =>
    hostOf(observed, member).service.activeState !== 'active' ||
    linksFixedByRestartOf(current, observed, member) !== undefined ||
    moving.some((entry) => entry.member.name === member.name)
  if (currentAmong(change.joining.map(({ member }) => member)).length > 0) return false
  return staying.some(needsRestart) || isLoneMemberUnreachable(staying, observed)
}

/**
 * Returns `--initial-cluster` and the state `existing` for each joining member. The list has the members that
 * exist when it joins, because etcd exits on a mismatch (server/etcdserver/api/membership/cluster.go,
 * ValidateClusterAndAssignIDs). `existing` keeps it from bootstrapping a cluster.
 */
export const joiningFlags = (
  present: readonly MemberListed[],
  joining: readonly JoiningMember[],
): readonly (readonly EtcdFlag[])[] =>
  joining.map((_, index) => {
    const members = [
      ...present.flatMap(({ name, peerUrls }) => peerUrls.map((url) => `${name}=${url}`)),
      ...joining.slice(0, index + 1).map(({ member: { name, peerUrl } }) => `${name}=${peerUrl}`),
    ]
    return [
      { name: 'initial-cluster', value: members.join(',') },
      { name: 'initial-cluster-state', value: 'existing' },
    ]
  })
