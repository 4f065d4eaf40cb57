import { shell } from '../../advised-command.js'
import { type Desired, stayingAndLeavingMembers, layoutOf } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { ClusterObserved, Observed } from '../../cluster/observed.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { type AtOdds, findRaftMismatch } from '../../cluster/status/raft-members.js'
import { blocked } from '../blocked.js'
import type { Joining, MembershipChange } from '../changes.js'
import { summaryOf, aboutMembers, type Finding, type Plan } from '../plan.js'
import { listedAt, remedyAtOldPort } from '../state/member-list.js'
import { findMovedMembers } from '../state/moved-members.js'
import { withOldAddresses } from './new-address.js'
import { planMembers } from './plan-members.js'
import { hostRole } from './who-joins-and-leaves.js'

/**
 * Returns the members whose raft uses a different set of members than the member list has, which is a bug in
 * etcd 3.6. While such a member exists, two majorities are possible, and each accepts writes that the other
 * never gets.
 */
export const membersWithOutdatedList = ({ cluster, hosts }: Observed): readonly AtOdds[] =>
  cluster === undefined
    ? []
    : hosts.flatMap((host) => {
        const found =
          isStillListed(host, cluster) && findRaftMismatch(host.member, host.raftMembers, cluster.members)
        return found && found.works === 'no' ? [found] : []
      })

/**
 * A removed member's raft differs from the member list too, but that member exits by itself. Returns true if
 * the member's ID is unknown.
 */
const isStillListed = ({ dataOf }: HostObserved, { members }: ClusterObserved): boolean =>
  dataOf === undefined || members.some(({ id }) => id === dataOf.memberId)

/**
 * Plans or refuses to replace one member whose raft uses an outdated member list, an interrupted replacement
 * first. `desired` is the inputs for that step alone. Undefined if no member is affected, or no single
 * bootstrapped cluster answers.
 */
export const planOutdatedListRepair = (
  asked: Desired,
  observed: Observed,
  now: Date,
): { readonly plan: Plan; readonly desired: Desired } | undefined => {
  const old = membersWithOutdatedList(observed)
  const { cluster, hosts } = observed
  const isUnfinished = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
  if (cluster === undefined || old.length === 0 || cluster.elsewhere !== undefined || isUnfinished)
    return undefined
  const { leaving, prune, ...desired } = withOldAddresses(asked, findMovedMembers(asked, observed))
  const everyone = stayingAndLeavingMembers({ ...desired, ...(leaving && { leaving }) })
  const listed = everyone.filter(({ peerUrl }) => listedAt(cluster, peerUrl) !== undefined)
  const isOld = ({ name }: Member): boolean => old.some(({ member }) => member === name)
  const correct = listed.filter((member) => !isOld(member) && hasStatus(cluster, member))
  if (correct.length === 0) {
    return { plan: blocked(ALL_AFFECTED, { findings: manualRepairFindings(desired, old) }), desired: asked }
  }
  const begun = unfinishedRepair(desired, observed, everyone)
  const known = everyone.map(({ peerUrl }) => listedAt(cluster, peerUrl)?.id)
  const unlisted = everyone.filter((member) => !listed.includes(member))
  const unknown = cluster.members
    .filter(({ id }) => !known.includes(id))
    .map((row) => ({ ...notInHostsFinding(row), ...remedyAtOldPort({ members: unlisted }, row) }))
  const affected = listed.find(isOld)
  const joining = begun ?? (affected && replacementFor(cluster, affected, old))
  if (joining === undefined)
    return {
      plan: blocked(CANNOT_REPAIR, { findings: [...unknown, ...old.map(waitingFinding)] }),
      desired: asked,
    }
  const staying = listed
    .filter(({ name }) => name !== joining.member.name)
    // The first of them gives the snapshot.
    .sort((one, other) => Number(correct.includes(other)) - Number(correct.includes(one)))
  const members = everyone.filter((member) => staying.includes(member) || member.name === joining.member.name)
  const change: MembershipChange = { staying, joining: [joining], leaving: [], findings: unknown }
  const planned = planMembers({ ...desired, members }, observed, change, now)
  if (planned.plan.kind === 'blocked') {
    const findings = [...(planned.plan.findings ?? []), ...old.map(waitingFinding)]
    return { plan: { ...planned.plan, summary: CANNOT_REPAIR, findings }, desired: asked }
  }
  const rest = old.length > 1 || begun ? '; other affected members are repaired next' : ''
  return {
    ...planned,
    plan: {
      ...planned.plan,
      ...summaryOf(
        cluster.clusterId,
        `replace ${joining.member.name}, which ${begun ? 'an earlier run began to repair' : 'uses an outdated member list'}`,
      ),
      notes: [
        `a restart would not repair it; nothing else is changed until all members use the current member list${rest}`,
      ],
    },
  }
}

const CANNOT_REPAIR = 'a member uses an outdated member list, and cannot be repaired now'
const ALL_AFFECTED = 'no member uses the current member list, so none can repair the others'

const waitingFinding = ({ member, says }: AtOdds): Finding => ({
  kind: 'old-members',
  about: aboutMembers(member),
  problem: says,
  next: 'deploy repairs it once the other problems are fixed; until then do not restart, add or remove any member',
})

const hasStatus = ({ statuses = [] }: ClusterObserved, { name }: Member): boolean =>
  statuses.some(({ member }) => member === name)

/** Finds a member that was removed from the list, or added to it, and has yet to join as a voter. */
const unfinishedRepair = (
  desired: Desired,
  observed: Observed,
  everyone: readonly Member[],
): Joining | undefined => {
  const roles = everyone.map((member) => hostRole(desired, observed, observed.cluster!, member))
  return roles.find(
    (role) => typeof role === 'object' && (role.added !== undefined || role.replaces?.listed === false),
  ) as Joining | undefined
}

const replacementFor = (cluster: ClusterObserved, member: Member, old: readonly AtOdds[]): Joining => {
  const { id, isLearner } = listedAt(cluster, member.peerUrl)!
  return {
    member,
    reason: `it ${old.find((entry) => entry.member === member.name)!.says}`,
    replaces: { id, listed: true, votes: !isLearner, serves: true },
  }
}

const notInHostsFinding = (row: MemberListed): Finding => ({
  kind: 'not-in-hosts',
  about: { kind: 'listed', row },
  problem: 'is in the member list but not in hosts, and a repair must check all members',
  next: `add its host to hosts, with that address or peer=; if that host is permanently lost, run ${shell`etcdctl member remove ${row.id}`}`,
})

/** The manual steps are for a cluster in which no correct member answers. */
const manualRepairFindings = (desired: Desired, old: readonly AtOdds[]): readonly Finding[] =>
  old.map(({ member, says }) => {
    const { dataDir, serviceName } = layoutOf(desired, { name: member })
    return {
      kind: 'only-old-members',
      about: aboutMembers(member),
      problem: says,
      next:
        `run ${shell`systemctl stop ${serviceName}`} on one of them, move the newest file in ${dataDir}/member/snap that ends in .snap elsewhere, and start it again ` +
        '(if it does not start, put that file back); once it uses the current member list, deploy repairs the others',
    }
  })
