/**
 * The first stage of a rollout (`stop-after`) spares the leader, and its digest covers the members that it
 * restarts. So that an election voids no approval, a run applies the approved choice, whoever leads by then.
 * A digest of 1.3.0, which followed the order of `hosts`, is the choice that spares the last member.
 */
import type { Observed } from '../../cluster/observed.js'
import type { ReadyPlan } from '../../plan/plan.js'
import type { PlanWithTarget } from '../../plan/step.js'
import type { Run } from '../run.js'
import { type Decision, planFrom } from './decide.js'
import { approvedPlan, checksExpectedPlan, digestOfRun } from './expected-plan.js'

/** A plan that is not approved yet, and the facts that it was made from. */
export interface ObservedPlan {
  readonly observed: Observed
  readonly planned: PlanWithTarget
}

/** Earlier steps of a run move the leadership, so later steps keep the choice that was shown. */
export const withSparedMember = ({ desired }: Run, observed: Observed, previous?: Decision): Observed => {
  const sparedMember =
    previous?.sparedMember ?? observed.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member
  return desired.stopAfter === undefined || sparedMember === undefined
    ? observed
    : { ...observed, sparedMember }
}

/**
 * Returns the choice of members that `expect-plan` approves, or else `proposal`. A run that only plans
 * records the digests of all choices, because each of them would be accepted.
 */
export const withApprovedMembers = (run: Run, proposal: ObservedPlan): ObservedPlan => {
  const { stopAfter, mode, expectPlan, members } = run.desired
  if (stopAfter === undefined || (mode === 'do' && expectPlan === '')) return proposal
  const others = members.map(({ name }) => {
    const observed = { ...proposal.observed, sparedMember: name }
    return { observed, planned: planFrom(run, observed) }
  })
  const choices = [proposal, ...others].filter(isReady)
  if (checksExpectedPlan(run))
    return choices.find(({ observed, planned }) => approvedPlan(run, observed, planned)) ?? proposal
  run.progress.equivalentDigests = choices.map(({ observed, planned }) => digestOfRun(run, observed, planned))
  return proposal
}

const isReady = (choice: ObservedPlan): choice is ObservedPlan & { planned: { plan: ReadyPlan } } =>
  choice.planned.plan.kind === 'ready'
