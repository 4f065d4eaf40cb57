/**
 * The phases of a deploy that change the layout (unit, user and paths), the data directories or the member
 * list, but never the release. Each plans one step, or returns undefined if it has no work. `runDesired` is
 * the state at the end of the whole run, and `currentLayoutDesired` is that state without the new layout.
 * `target` is the present state with only this phase's changes. `targetWithRetainedFlags` adds the members'
 * present cluster token and tuning flags to it. After any step but a `finalStep`, the run plans again.
 */
import type { Desired } from '../../cluster/desired.js'
import { refusalOfClusterState } from '../bootstrap/cluster-state.js'
import { classifyHost } from '../bootstrap/evidence.js'
import { findDataMoves, planDataMoves } from '../members/move-data.js'
import { planMembers } from '../members/plan-members.js'
import { hasUntrustedCa, learnerOf, planLearnersAndLostMembers } from '../members/unfinished.js'
import { membershipChange } from '../members/membership-change.js'
import { isLayoutPending, planNewLayout } from '../new-layout/new-layout.js'
import { managerOf } from '../state/current-member.js'
import { finalStep } from '../step.js'
import { caChangeSteps } from '../steps/intermediate-targets.js'
import { needsTlsBeforeLayout } from '../tls/steps.js'
import {
  type ChangeInput,
  type ChangePhase,
  stepIfPlanned,
  stepFromPlannerResult,
  targetWithRetainedFlags,
} from './phase.js'

export const changeLayout: ChangePhase = (input) => {
  const { runDesired, currentLayoutDesired, needsLayoutFirst, target, observed, now } = input
  if (!isLayoutPending(runDesired, observed)) return undefined
  // TLS is enabled first, in the present layout, unless the members' files cannot be rewritten there.
  if (!needsLayoutFirst && needsTlsBeforeLayout(currentLayoutDesired, observed)) return undefined
  // Members keep both CAs of a paused rotation, which cannot finish in a `ca-dir` that Kubernetes shares.
  const canRotate = observed.hosts.every((host) => managerOf(host) === 'etcd-deploy')
  const [certificates = target.certificates] = (canRotate && caChangeSteps(target, observed.hosts, now)) || []
  const withNewLayout = { ...targetWithRetainedFlags(target, input), certificates }
  return stepFromPlannerResult(planNewLayout(withNewLayout, runDesired, observed, now))
}

/** Adds the requested release, which `planMembers` checks although new members start with the running one. */
const withRequestedRelease = ({ target, runDesired }: ChangeInput): Desired => ({
  ...target,
  release: runDesired.release,
})

/**
 * Promotes or removes learners, and replaces or removes lost members, before serving members get new
 * addresses or data is moved. The health checks of that work need every listed member to vote and serve.
 */
export const settleLearnersAndLostMembers: ChangePhase = (input) => {
  const { target, observed, addressChanges, now } = input
  const needsAllVoters =
    (addressChanges.length > 0 && addressChanges.every(({ isServing }) => isServing)) ||
    findDataMoves(target, observed).length > 0
  return needsAllVoters
    ? stepFromPlannerResult(planLearnersAndLostMembers(withRequestedRelease(input), observed, now))
    : undefined
}

/** Adds and removes no member. `target` has all requested members, so that checks and approval cover them. */
export const moveData: ChangePhase = (input) => {
  const { observed } = input
  const dataMoves = findDataMoves(input.target, observed)
  if (dataMoves.length === 0) return undefined
  const target = targetWithRetainedFlags(input.target, input)
  return stepIfPlanned(planDataMoves(target, observed, dataMoves), target)
}

export const changeMembers: ChangePhase = (input) => {
  const { observed, now } = input
  const target = withRequestedRelease(input)
  const change = membershipChange(target, observed)
  if (change === undefined) return undefined
  const evidence = target.members.map((member) => classifyHost(target, observed, member))
  const refusal = refusalOfClusterState(target, observed, { kind: 'existing', evidence })
  if (refusal) return finalStep(refusal, target)
  const planned = planMembers(target, observed, change, now)
  // A learner has its certificate already, and no member can be restarted with a new CA until it votes.
  const learnerPlan =
    hasUntrustedCa(planned) &&
    learnerOf(target, observed) &&
    planLearnersAndLostMembers(target, observed, now)
  return stepFromPlannerResult(learnerPlan || planned)
}
