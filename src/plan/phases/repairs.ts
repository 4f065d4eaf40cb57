/**
 * The phases that bring a cluster back into a state in which it can be changed. Those that write to members
 * skip their turn if `isReadOnly`. `changeLayout` then refuses, and advises a run without the new layout.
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
import { type CheckOrRepair, stepFor, stepWithOwnTarget, withFlagsKept } from './phase.js'

export const finishDataMoves: CheckOrRepair = ({ request, observed }) =>
  stepFor(planUnfinishedMoves(request, observed), request)

export const revertAuthenticationSwitch: CheckOrRepair = ({ request, observed }) =>
  stepFor(planAuthenticationRollback(observed), request)

/** With a new layout ahead, the run would stop before the other members have rejoined. */
export const forceNewCluster: CheckOrRepair = ({ request, observed }) =>
  isLayoutPending(request, observed) ? undefined : stepWithOwnTarget(planForceNewCluster(request, observed))

/** The quorum may need a stopped member whose old address is gone. */
export const startAtNewAddress: CheckOrRepair = (input) => {
  const { applicable, isReadOnly, observed, now } = input
  if (isReadOnly) return undefined
  return stepFor(planStartAtNewAddress(withFlagsKept(applicable, input), observed, now), applicable)
}

/** A member that is to get a new address still counts as the voter that it is. */
export const startStoppedMembers: CheckOrRepair = ({ applicable, observed, addressChanges, now }) =>
  stepFor(planStart(applicable, withNewAddresses(observed, addressChanges), now), applicable)

export const renewRejectedCertificates: CheckOrRepair = ({ applicable, isReadOnly, observed, now }) =>
  isReadOnly ? undefined : stepFor(planRejectedCertificatesFirst(applicable, observed, now), applicable)

export const renewCertificatesBeforeJoins: CheckOrRepair = ({ applicable, isReadOnly, observed, now }) =>
  isReadOnly ? undefined : stepWithOwnTarget(planCertificatesBeforeJoins(applicable, observed, now))

export const replaceMemberWithStaleRaft: CheckOrRepair = ({ applicable, isReadOnly, observed, now }) =>
  isReadOnly ? undefined : stepWithOwnTarget(planOutdatedListRepair(applicable, observed, now))

export const correctMemberList: CheckOrRepair = ({ applicable, observed, addressChanges }) =>
  stepFor(planAddressCorrection(applicable, observed, addressChanges), applicable)
