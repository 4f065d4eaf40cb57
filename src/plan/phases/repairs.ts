/**
 * The phases that bring a cluster back into a state in which it can be changed. Those that write to members
 * are skipped if `isReadOnly`. `changeLayout` then refuses, and advises a run without the new layout.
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
export const startAtNewAddress: CheckOrRepairPhase = (input) => {
  const { currentLayoutDesired, needsLayoutFirst, observed, now } = input
  if (needsLayoutFirst) return undefined
  return stepIfPlanned(
    planStartAtNewAddress(targetWithRetainedFlags(currentLayoutDesired, input), observed, now),
    currentLayoutDesired,
  )
}

/** A member whose address is about to change still counts as a voter. */
export const startStoppedMembers: CheckOrRepairPhase = ({
  currentLayoutDesired,
  observed,
  addressChanges,
  now,
}) =>
  stepIfPlanned(
    planStart(currentLayoutDesired, withNewAddresses(observed, addressChanges), now),
    currentLayoutDesired,
  )

export const renewRejectedCertificates: CheckOrRepairPhase = ({
  currentLayoutDesired,
  needsLayoutFirst,
  observed,
  now,
}) =>
  needsLayoutFirst
    ? undefined
    : stepIfPlanned(planRejectedCertificatesFirst(currentLayoutDesired, observed, now), currentLayoutDesired)

export const renewCertificatesBeforeJoins: CheckOrRepairPhase = ({
  currentLayoutDesired,
  needsLayoutFirst,
  observed,
  now,
}) =>
  needsLayoutFirst
    ? undefined
    : stepFromPlannerResult(planCertificatesBeforeJoins(currentLayoutDesired, observed, now))

export const replaceMemberWithStaleRaft: CheckOrRepairPhase = ({
  currentLayoutDesired,
  needsLayoutFirst,
  observed,
  now,
}) =>
  needsLayoutFirst
    ? undefined
    : stepFromPlannerResult(planOutdatedListRepair(currentLayoutDesired, observed, now))

export const correctMemberList: CheckOrRepairPhase = ({ currentLayoutDesired, observed, addressChanges }) =>
  stepIfPlanned(planAddressCorrection(currentLayoutDesired, observed, addressChanges), currentLayoutDesired)
