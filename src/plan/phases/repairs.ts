/**
 * The phases of a deploy that make a cluster fit to be changed. Each returns a step, or undefined if it has
 * no work. `runDesired` is the state at the end of the run. `currentLayoutDesired` lacks the changes that
 * wait for a migration to a new layout (unit, user and paths). If members' files cannot be rewritten before
 * that migration, the repairs that write them are skipped, and changes.ts advises a run without it.
 */
import { planCertificatesBeforeJoins, planRejectedCertificatesFirst } from '../members/certificates-first.js'
import { planAddressCorrection } from '../members/move-data.js'
import { withNewAddresses } from '../members/new-address.js'
import { planOutdatedListRepair } from '../members/outdated-list.js'
import { planUnfinishedMoves } from '../members/unfinished.js'
import { isLayoutPending } from '../new-layout/new-layout.js'
import { planForceNewCluster } from '../recovery/force.js'
import { planStartAtNewAddress } from '../recovery/start-at-new-address.js'
import { planStart } from '../recovery/stopped.js'
import { planAuthenticationRollback } from '../users/plan-users.js'
import {
  type CheckOrRepairPhase,
  stepIfPlanned,
  stepFromPlannerResult,
  targetWithRetainedFlags,
  unlessLayoutComesFirst,
} from './phase.js'

export const finishDataMoves: CheckOrRepairPhase = ({ runDesired, observed }) =>
  stepIfPlanned(planUnfinishedMoves(runDesired, observed), runDesired)

export const rollBackAuthenticationSwitch: CheckOrRepairPhase = ({ runDesired, observed }) =>
  stepIfPlanned(planAuthenticationRollback(observed), runDesired)

/** Skipped while a new layout is pending, because the run would stop before the other members rejoin. */
export const forceNewCluster: CheckOrRepairPhase = ({ runDesired, observed }) =>
  isLayoutPending(runDesired, observed)
    ? undefined
    : stepFromPlannerResult(planForceNewCluster(runDesired, observed))

/** The quorum may need a stopped member whose old address is gone. */
export const startAtNewAddress = unlessLayoutComesFirst((state) => {
  const { currentLayoutDesired, observed, now } = state
  const target = targetWithRetainedFlags(currentLayoutDesired, state)
  return stepIfPlanned(planStartAtNewAddress(target, observed, now), currentLayoutDesired)
})

/** Starts members on their existing files. One whose address is about to change still counts as a voter. */
export const startStoppedMembers: CheckOrRepairPhase = (state) => {
  const { currentLayoutDesired, observed, addressChanges, now } = state
  const plan = planStart(currentLayoutDesired, withNewAddresses(observed, addressChanges), now)
  return stepIfPlanned(plan, currentLayoutDesired)
}

export const renewRejectedCertificates = unlessLayoutComesFirst(({ currentLayoutDesired, observed, now }) =>
  stepIfPlanned(planRejectedCertificatesFirst(currentLayoutDesired, observed, now), currentLayoutDesired),
)

export const renewCertificatesBeforeJoins = unlessLayoutComesFirst(
  ({ currentLayoutDesired, observed, now }) =>
    stepFromPlannerResult(planCertificatesBeforeJoins(currentLayoutDesired, observed, now)),
)

/** Replaces a member whose raft uses an outdated member list. */
export const replaceMemberWithStaleRaft = unlessLayoutComesFirst(({ currentLayoutDesired, observed, now }) =>
  stepFromPlannerResult(planOutdatedListRepair(currentLayoutDesired, observed, now)),
)

/** Updates the peer URLs of members that already serve at their new address. */
export const correctMemberList: CheckOrRepairPhase = ({ currentLayoutDesired, observed, addressChanges }) =>
  stepIfPlanned(planAddressCorrection(currentLayoutDesired, observed, addressChanges), currentLayoutDesired)
