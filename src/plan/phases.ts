/** The order of a deploy. Each step of a run comes from the first phase that has work to do or refuses. */
import type { Desired } from '../cluster/desired.js'
import type { Observed } from '../cluster/observed.js'
import { nextCnChangeStep } from './certificates/common-name.js'
import { withoutIneffectiveStopAfter } from './change/rollout.js'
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

/** A row with `owns` applies those parts of the request. The other rows only check or repair. */
const PHASES: readonly Phase[] = [
  // Interrupted work comes first, because it makes members look lost, or locks this run out.
  { plan: repairs.finishDataMoves },
  { plan: repairs.rollBackAuthenticationSwitch },
  // Refusals that also block recovery, because members may only look stopped.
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
  const request = withRetainedSourceAddresses(withoutIneffectiveStopAfter(inputs), observed)
  const markUpgrade = (step: PlanWithTarget): PlanWithTarget =>
    withPointOfNoReturn(step, request, observed, options.now)
  const otherOperation = planOtherOperation(request, observed, options.now)
  const step = otherOperation
    ? markUpgrade(otherOperation)
    : refuseRolloutAfterCrash(markUpgrade(planDeployStep(request, observed, options)), request, observed)
  return withUsersLast(withV2KeyChecks(checks.withLoginChecked(step, observed), observed), observed)
}

const planDeployStep = (request: Desired, observed: Observed, options: PlanOptions): PlanWithTarget => {
  // While the members' common name changes, every phase plans for the next step of that change.
  const nameStep = nextCnChangeStep(request, observed)
  const state = runState(nameStep?.desired ?? request, observed, options)
  for (const phase of PHASES) {
    const step = planPhase(phase, state)
    if (!step) continue
    const checked = checks.withPeerNamesChecked(step, request, observed, nameStep)
    return checks.withStopAfterChecked(checked, request, observed, nameStep)
  }
  throw new Error('bootstrapOrRestart or enableTls must return a step, even an empty one')
}
