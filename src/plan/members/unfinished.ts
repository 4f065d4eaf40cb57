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
 * there is nothing to do, or if a running voter is to be pruned.
 */
export const planLearnersAndLostMembers = (
  requested: Desired,
  actual: Observed,
  now: Date,
): PlannerResult | undefined => {
  const { cluster } = actual
  if (cluster === undefined) return undefined
  const learner = learnerOf(requested, actual)
  const observed = withDataInUnitDirectories(actual)
  const { leaving = [], ...inputs } = requested
  const desired: Desired = {
    ...inputs,
    layout: learner ? layoutInUnit(requested, hostOf(actual, learner)) : requested.layout,
    members: requested.members.filter((member) => {
      const memberId = hostOf(actual, member).dataIdentity?.memberId
      return findListedMember(cluster, member.peerUrl) ?? cluster.members.some(({ id }) => id === memberId)
    }),
  }
  const change = membershipChange({ ...desired, leaving }, observed)
  if (change === undefined) return undefined
  const removeLater = change.leaving.filter(({ isServing, isVoter }) => isServing && isVoter)
  const removeNow = change.leaving.filter((entry) => entry.isListed && !removeLater.includes(entry))
  if (change.joining.length + removeNow.length === 0 || removeLater.some(({ isInHosts }) => !isInHosts))
    return undefined
  const leavingLater = removeLater.map(({ member }) => member)
  const target = {
    ...desired,
    members: [...desired.members, ...leavingLater],
    leaving: removeNow.flatMap(({ member, isInHosts }) => (isInHosts ? [member] : [])),
  }
  const changeNow = { ...change, staying: [...change.staying, ...leavingLater], leaving: removeNow }
  const planned = planMembers(target, observed, changeNow, now)
  return (
    (learner && hasUntrustedCa(planned) && planWithCasOfLearner(learner, target, observed, changeNow, now)) ||
    planned
  )
}

/** etcd has one learner at a time. */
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

/** An observation sets `hasMemberData` only for the directories of the inputs. */
const withDataInUnitDirectories = (observed: Observed): Observed => ({
  ...observed,
  hosts: observed.hosts.map((host) => (ourMemberHoldsData(host) ? { ...host, hasMemberData: true } : host)),
})
