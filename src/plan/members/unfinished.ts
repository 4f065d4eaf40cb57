/*
 * Plans the work that interrupted runs have left, which comes before the requested changes. These steps keep
 * the members' addresses and change nothing else.
 */
import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import { layoutInUnit } from '../bootstrap/evidence.js'
import type { Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { membersWithNewCertificate, planStages } from '../stages/planners.js'
import { ourMemberHoldsData } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { findListedMember } from '../state/member-list.js'
import type { PlannerResult } from '../step.js'
import { planMembers } from './plan-members.js'
import { membershipChange } from './membership-change.js'

/**
 * Plans to finish or roll back the data moves that hosts have recorded. This comes first, because a member's
 * unit may point to a directory that does not have its data.
 */
export const planUnfinishedMoves = (desired: Desired, observed: Observed): Plan | undefined => {
  const names = observed.hosts.flatMap(({ member, isMovingData }) => (isMovingData ? [member] : []))
  if (names.length === 0) return undefined
  return {
    kind: 'ready',
    units: [],
    stages: planStages({ ...NO_WORK, desired, observed, skipsVerify: false }),
    summary: `finish or roll back the move of the data of ${names.join(' and ')}, which an earlier run began`,
    notes: ['a move is kept if the member serves from its new directory; otherwise the data is moved back'],
  }
}

/**
 * Plans to promote or remove learners, and to replace or remove lost members, because a restart's health
 * checks need every listed member to vote and serve. Other members join and leave later. Returns undefined if
 * there is nothing to do, or if `prune` would remove a serving voter that is not in `hosts`.
 */
export const planLearnersAndLostMembers = (
  requested: Desired,
  rawObserved: Observed,
  now: Date,
): PlannerResult | undefined => {
  const { cluster } = rawObserved
  if (cluster === undefined) return undefined
  const learner = learnerOf(requested, rawObserved)
  const observed = withDataInUnitDirectories(rawObserved)
  const { leaving = [], ...inputs } = requested
  // Members that are not in the member list yet are left out, because they join in a later step.
  const listedOnly: Desired = {
    ...inputs,
    layout: learner ? layoutInUnit(requested, hostOf(rawObserved, learner)) : requested.layout,
    members: requested.members.filter((member) => {
      const memberId = hostOf(rawObserved, member).dataIdentity?.memberId
      return findListedMember(cluster, member.peerUrl) ?? cluster.members.some(({ id }) => id === memberId)
    }),
  }
  const fullChange = membershipChange({ ...listedOnly, leaving }, observed)
  if (fullChange === undefined) return undefined
  // Serving voters that are to leave stay during this step.
  const removeLater = fullChange.leaving.filter(({ isServing, isVoter }) => isServing && isVoter)
  const removeNow = fullChange.leaving.filter((entry) => entry.isListed && !removeLater.includes(entry))
  const prunesServingVoter = removeLater.some(({ isInHosts }) => !isInHosts)
  if (fullChange.joining.length + removeNow.length === 0 || prunesServingVoter) return undefined
  const stayingForNow = removeLater.map(({ member }) => member)
  const target = {
    ...listedOnly,
    members: [...listedOnly.members, ...stayingForNow],
    leaving: removeNow.flatMap(({ member, isInHosts }) => (isInHosts ? [member] : [])),
  }
  const change = { ...fullChange, staying: [...fullChange.staying, ...stayingForNow], leaving: removeNow }
  const planned = planMembers(target, observed, change, now)
  if (learner === undefined || !hasUntrustedCa(planned)) return planned
  return planWithCasOfLearner(learner, target, observed, change, now) ?? planned
}

/** Returns the requested member that is listed as a learner, if any. etcd has one learner at a time. */
export const learnerOf = ({ members }: Desired, { cluster }: Observed): Member | undefined =>
  members.find(({ peerUrl }) => cluster && findListedMember(cluster, peerUrl)?.isLearner)

export const hasUntrustedCa = ({ plan }: PlannerResult): boolean =>
  plan.kind === 'blocked' && plan.findings.some(({ kind }) => kind === 'new-ca-not-trusted')

/**
 * Plans a change of members again, with the CAs in a learner's CA file instead of `ca-cert`. Returns
 * undefined if that is blocked too, or needs a new certificate, which only the key of the old CA could sign.
 */
const planWithCasOfLearner = (
  learner: Member,
  ...[desired, observed, change, now]: Parameters<typeof planMembers>
): PlannerResult | undefined => {
  const caPem = hostOf(observed, learner).files.ca?.text
  if (caPem === undefined) return undefined
  const certificates = { ...desired.certificates, caPem, issuerPem: caPem }
  const planned = planMembers({ ...desired, certificates }, observed, change, now)
  return planned.plan.kind === 'ready' && membersWithNewCertificate(planned.plan.stages).length === 0
    ? planned
    : undefined
}

/** Sets `hasMemberData` also for members whose data is in their unit's directory, not the requested one. */
const withDataInUnitDirectories = (observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.map((host) => (ourMemberHoldsData(host) ? { ...host, hasMemberData: true } : host)),
})
