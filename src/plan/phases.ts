/**
 * The order of a deploy. A phase looks for one kind of work or problem. The first phase that finds any plans
 * the next step or refuses it. After that step, the run observes the hosts again and starts from the top.
 */
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import { nextCnChangeStep } from './certificates/common-name.js'
import { withEffectiveStopAfter } from './change/rollout.js'
import { blockForeignFiles } from './checks/foreign-files.js'
import { withRetainedSourceAddresses } from './members/networks.js'
import * as changes from './phases/changes.js'
import * as checks from './phases/checks.js'
import { planOtherOperation } from './phases/other-operations.js'
import { planPhase, type Phase, runState } from './phases/phase.js'
import { withPointOfNoReturn } from './phases/point-of-no-return.js'
import * as repairs from './phases/repairs.js'
import * as roll from './phases/rolling-restart.js'
import type { PlanOptions } from './plan.js'
import { refuseRolloutAfterCrash } from './release/crashes.js'
import type { PlanWithTarget } from './step.js'
import { withUsersLast } from './users/plan-users.js'
import { withV2KeyChecks } from './warnings/v2-keys.js'

/**
 * `applies` lists the parts of the desired state that a phase plans with. It sees the current values of all
 * other parts, so a phase without 'addresses' leaves members at their old addresses. Several phases may list
 * the same part. A phase without `applies` only checks or repairs.
 */
const PHASES: readonly Phase[] = [
  // Interrupted work comes first, because it makes members look lost, or locks this run out.
  { plan: repairs.finishDataMoves },
  { plan: repairs.rollBackAuthenticationSwitch },
  // Refusals that also block recovery, because a member that seems stopped may in fact be running.
  { plan: checks.addressesAreUsable },
  { plan: checks.containersStayUnchanged },
  { plan: checks.caIsValid },
  { plan: checks.tlsIsPossible },
  { plan: checks.adoptedClusterIsComplete },
  { plan: checks.membersCanStart },
  { plan: checks.layoutAllowsRequest },
  // Recovery. Only a forced rebuild may go ahead with diverged or cloned data.
  { plan: repairs.forceNewCluster },
  { plan: checks.dataIsConsistent },
  { plan: repairs.startAtNewAddress },
  { plan: repairs.startStoppedMembers },
  { plan: repairs.renewRejectedCertificates },
  { plan: repairs.renewCertificatesBeforeJoins },
  { plan: repairs.replaceMemberWithStaleRaft },
  // Requested changes. With plain HTTP, changeLayout waits until enableTls is done.
  { plan: changes.changeLayout, applies: ['layout'] },
  { plan: checks.addressesCanChange },
  { plan: repairs.correctMemberList },
  { plan: changes.settleLearnersAndLostMembers, applies: ['members', 'directories'] },
  { plan: changes.moveData, applies: ['members', 'directories'] },
  { plan: checks.dataIsInPlace },
  { plan: roll.restartBeforeMembersChange, applies: ['addresses', 'release', 'directories'] },
  { plan: changes.changeMembers, applies: ['members', 'directories'] },
  { plan: roll.issueCertificatesForNewAddresses, applies: ['members', 'release', 'directories'] },
  // Upgrades, new flags and CA rotations are planned here.
  { plan: roll.bootstrapOrRestart, applies: ['members', 'addresses', 'release', 'directories'] },
  { plan: roll.enableTls, applies: ['members', 'addresses', 'release', 'directories'] },
]

/** Plans or refuses the next step of a run. Users and authentication change last, in the final step. */
export const planNextStep = (inputs: Desired, observed: Observed, options: PlanOptions): PlanWithTarget => {
  const runDesired = withRetainedSourceAddresses(withEffectiveStopAfter(inputs), observed)
  const otherOperation = planOtherOperation(runDesired, observed, options.now)
  const planned = otherOperation ?? planDeployStep(runDesired, observed, options)
  const marked = withPointOfNoReturn(planned, runDesired, observed, options.now)
  const step = otherOperation ? marked : refuseRolloutAfterCrash(marked, runDesired, observed)
  return withUsersLast(withV2KeyChecks(checks.withLoginChecked(step, observed), observed), observed)
}

const planDeployStep = (runDesired: Desired, observed: Observed, options: PlanOptions): PlanWithTarget => {
  // A new common name (CN) in the members' certificates takes several steps. All phases plan the next one.
  const cnChangeStep = nextCnChangeStep(runDesired, observed)
  const state = runState(cnChangeStep?.desired ?? runDesired, observed, options)
  for (const phase of PHASES) {
    const step = planPhase(phase, state)
    if (!step) continue
    const checked = checks.withPeerNamesChecked(step, runDesired, observed, cnChangeStep)
    const { plan, ...rest } = checks.withStopAfterChecked(checked, runDesired, observed, cnChangeStep)
    const finalVersion = runDesired.release.version
    return {
      ...rest,
      plan: blockForeignFiles(plan, { target: rest.target, observed, now: options.now, finalVersion }),
    }
  }
  throw new Error('bootstrapOrRestart or enableTls must return a step, even an empty one')
}
