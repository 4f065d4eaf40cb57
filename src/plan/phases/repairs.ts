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
import { type CheckOrRepair, stepIfPlanned, stepWithOwnTarget, withFlagsKept } from './phase.js'

export const finishDataMoves: CheckOrRepair = ({ request, observed }) =>
  stepIfPlanned(planUnfinishedMoves(request, observed), request)

export const rollBackAuthenticationSwitch: CheckOrRepair = ({ request, observed }) =>
  stepIfPlanned(planAuthenticationRollback(observed), request)

/** Skipped while a new layout is pending, because the run would stop before the other members rejoin. */
export const forceNewCluster: CheckOrRepair = ({ request, observed }) =>
  isLayoutPending(request, observed) ? undefined : stepWithOwnTarget(planForceNewCluster(request, observed))

/** The quorum may need a stopped member whose old address is gone. */
export const startAtNewAddress: CheckOrRepair = (input) => {
  const { applicable, isReadOnly, observed, now } = input
  if (isReadOnly) return undefined
  return stepIfPlanned(planStartAtNewAddress(withFlagsKept(applicable, input), observed, now), applicable)
}

/** A member whose address is about to change still counts as a voter. */
export const startStoppedMembers: CheckOrRepair = ({ applicable, observed, addressChanges, now }) =>
  stepIfPlanned(planStart(applicable, withNewAddresses(observed, addressChanges), now), applicable)

export const renewRejectedCertificates: CheckOrRepair = ({ applicable, isReadOnly, observed, now }) =>
  isReadOnly ? undefined : stepIfPlanned(planRejectedCertificatesFirst(applicable, observed, now), applicable)

export const renewCertificatesBeforeJoins: CheckOrRepair = ({ applicable, isReadOnly, observed, now }) =>
  isReadOnly ? undefined : stepWithOwnTarget(planCertificatesBeforeJoins(applicable, observed, now))

export const replaceMemberWithStaleRaft: CheckOrRepair = ({ applicable, isReadOnly, observed, now }) =>
  isReadOnly ? undefined : stepWithOwnTarget(planOutdatedListRepair(applicable, observed, now))

export const correctMemberList: CheckOrRepair = ({ applicable, observed, addressChanges }) =>
  stepIfPlanned(planAddressCorrection(applicable, observed, addressChanges), applicable)
