/** Repairs members whose raft configuration is outdated, by replacing them one at a time. */
import { shell } from '../../advised-command.js'
import { type Desired, stayingAndLeavingMembers, layoutOf } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { type RaftMismatch, findRaftMismatch } from '../../cluster/status/raft-members.js'
import { blocked } from '../blocked.js'
import type { JoiningMember, MembershipChange } from '../changes.js'
import { clusterSummary, aboutMembers, type Finding, type Plan } from '../plan.js'
import { findListedMember, oldPortAdvice } from '../state/member-list.js'
import { findMovedMembers } from '../state/moved-members.js'
import type { PlannerResult } from '../step.js'
import { withOldAddresses } from './new-address.js'
import { planMembers } from './plan-members.js'
import { hostRole } from './membership-change.js'

/**
 * Returns the members whose raft uses a different set of members than the member list has, which is a bug in
 * etcd 3.6. While such a member exists, two majorities are possible, and each accepts writes that the other
 * never gets.
 */
export const membersWithOutdatedList = ({ cluster, hosts }: Observed): readonly RaftMismatch[] =>
  cluster === undefined
    ? []
    : hosts.flatMap((host) => {
        const mismatch =
          isStillListed(host, cluster) && findRaftMismatch(host.member, host.raftMembers, cluster.members)
        // `works` is `until-restart` if the member's raft would differ only after its next restart.
        return mismatch && mismatch.works === 'no' ? [mismatch] : []
      })

/**
 * A removed member's raft differs from the member list too, but that member exits by itself. Returns true if
 * the member's ID is unknown.
 */
const isStillListed = ({ dataIdentity }: HostObserved, { members }: ClusterObserved): boolean =>
  dataIdentity === undefined || members.some(({ id }) => id === dataIdentity.memberId)

/**
 * Plans or refuses to replace one member whose raft uses an outdated member list. An interrupted replacement
 * comes first. The returned `desired` is the target of that step alone. Returns undefined if no member is
 * affected, or unless exactly one fully bootstrapped cluster answers.
 */
export const planOutdatedListRepair = (
  requested: Desired,
  observed: Observed,
  now: Date,
): PlannerResult | undefined => {
  const outdated = membersWithOutdatedList(observed)
  const { cluster, hosts } = observed
  const refuse = (plan: Plan): PlannerResult => ({ plan, desired: requested })
  // `cluster.elsewhere` lists the hosts whose etcd reports another cluster ID.
  const isBootstrapping = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
  if (cluster === undefined || outdated.length === 0 || cluster.elsewhere !== undefined || isBootstrapping)
    return undefined
  const { leaving, prune, ...desired } = withOldAddresses(requested, findMovedMembers(requested, observed))
  const allMembers = stayingAndLeavingMembers({ ...desired, ...(leaving && { leaving }) })
  const listed = allMembers.filter(({ peerUrl }) => findListedMember(cluster, peerUrl) !== undefined)
  const isOutdated = ({ name }: Member): boolean => outdated.some(({ member }) => member === name)
  const upToDate = listed.filter((member) => !isOutdated(member) && hasStatus(cluster, member))
  if (upToDate.length === 0)
    return refuse(blocked(ALL_AFFECTED, { findings: manualRepairFindings(desired, outdated) }))
  const resumedJoin = unfinishedRepair(desired, observed, allMembers)
  const knownIds = allMembers.map(({ peerUrl }) => findListedMember(cluster, peerUrl)?.id)
  const nonMembers = allMembers.filter((member) => !listed.includes(member))
  const notInHosts = cluster.members
    .filter(({ id }) => !knownIds.includes(id))
    .map((row) => ({ ...notInHostsFinding(row), ...oldPortAdvice({ members: nonMembers }, row) }))
  const nextToReplace = listed.find(isOutdated)
  const joining = resumedJoin ?? (nextToReplace && replacementFor(cluster, nextToReplace, outdated))
  if (joining === undefined)
    return refuse(blocked(CANNOT_REPAIR, { findings: [...notInHosts, ...outdated.map(waitingFinding)] }))
  const staying = listed
    .filter(({ name }) => name !== joining.member.name)
    // The snapshot is taken from the first member.
    .sort((one, other) => Number(upToDate.includes(other)) - Number(upToDate.includes(one)))
  const members = allMembers.filter(
    (member) => staying.includes(member) || member.name === joining.member.name,
  )
  const change: MembershipChange = { staying, joining: [joining], leaving: [], findings: notInHosts }
  const planned = planMembers({ ...desired, members }, observed, change, now)
  if (planned.plan.kind === 'blocked') {
    const findings = [...(planned.plan.findings ?? []), ...outdated.map(waitingFinding)]
    return refuse({ ...planned.plan, summary: CANNOT_REPAIR, findings })
  }
  const othersClause = outdated.length > 1 || resumedJoin ? '; other affected members are repaired next' : ''
  return {
    ...planned,
    plan: {
      ...planned.plan,
      ...clusterSummary(
        cluster.clusterId,
        `replace ${joining.member.name}, which ${resumedJoin ? 'an earlier run began to repair' : 'uses an outdated member list'}`,
      ),
      notes: [
        `a restart would not repair it; nothing else is changed until all members use the current member list${othersClause}`,
      ],
    },
  }
}

const CANNOT_REPAIR = 'a member uses an outdated member list, and cannot be repaired now'
const ALL_AFFECTED = 'no member uses the current member list, so none can repair the others'

/** The released finding kinds call an outdated member list `old-members`. */
const waitingFinding = ({ member, says: problem }: RaftMismatch): Finding => ({
  kind: 'old-members',
  about: aboutMembers(member),
  problem,
  next: 'deploy repairs it once the other problems are fixed; until then do not restart, add or remove any member',
})

const hasStatus = ({ statuses = [] }: ClusterObserved, { name }: Member): boolean =>
  statuses.some(({ member }) => member === name)

/** Finds a member that was removed from the list, or added to it, and has yet to join as a voter. */
const unfinishedRepair = (
  desired: Desired,
  observed: Observed,
  allMembers: readonly Member[],
): JoiningMember | undefined => {
  const roles = allMembers.map((member) => hostRole(desired, observed, observed.cluster!, member))
  // A role is a string unless a member must join on that host.
  const joiners = roles.filter((role) => typeof role === 'object')
  return joiners.find(({ addedId, replaces }) => addedId !== undefined || replaces?.isListed === false)
}

const replacementFor = (
  cluster: ClusterObserved,
  member: Member,
  outdated: readonly RaftMismatch[],
): JoiningMember => {
  const { id, isLearner } = findListedMember(cluster, member.peerUrl)!
  const { says: mismatch } = outdated.find((entry) => entry.member === member.name)!
  return {
    member,
    reason: `it ${mismatch}`,
    replaces: { id, isListed: true, isVoter: !isLearner, isServing: true },
  }
}

const notInHostsFinding = (row: MemberListed): Finding => ({
  kind: 'not-in-hosts',
  about: { kind: 'listed-member', row },
  problem: 'is in the member list but not in hosts, and a repair must check all members',
  next: `add its host to hosts, with that address or peer=; if that host is permanently lost, run ${shell`etcdctl member remove ${row.id}`}`,
})

/** The manual steps are for a cluster in which no correct member answers. */
const manualRepairFindings = (desired: Desired, outdated: readonly RaftMismatch[]): readonly Finding[] =>
  outdated.map(({ member, says: problem }) => {
    const { dataDir, serviceName } = layoutOf(desired, { name: member })
    return {
      kind: 'only-old-members',
      about: aboutMembers(member),
      problem,
      next:
        `run ${shell`systemctl stop ${serviceName}`} on one of them, move the newest file in ${dataDir}/member/snap that ends in .snap elsewhere, and start it again ` +
        '(if it does not start, put that file back); once it uses the current member list, deploy repairs the others',
    }
  })
