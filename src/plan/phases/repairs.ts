/**
 * The phases that bring a cluster back into a state in which it can be changed. Those that write to members
 * need `applicable`. Without it, `changeLayout` refuses and advises a run without the new layout.
 */
import { planCertificatesBeforeJoins, planRejectedCertificatesFirst } from '../members/certificates-first.js'
import { planAddressCorrection } from '../members/move-data.js'
import { withNewAddresses } from '../members/new-address.js'
import { planOutdatedListRepair } from '../members/outdated-list.js'
import { planUnfinishedMoves } from '../members/unfinished.js'
import { isLayoutPending } from '../new-layout/new-layout.js'
import { planForceNewCluster } from '../recovery/force.js'
import { planStartElsewhere } from '../recovery/start-elsewhere.js'
import { planStart } from '../recovery/stopped.js'
import { planUnprovenSwitch } from '../users/plan-users.js'
import { type PhasePlanner, stepFor, stepOf, withFlagsKept } from './phase.js'

export const finishDataMoves: PhasePlanner = ({ request, observed }) =>
  stepFor(planUnfinishedMoves(request, observed), request)

export const revertAuthenticationSwitch: PhasePlanner = ({ request, observed }) =>
  stepFor(planUnprovenSwitch(observed), request)

/** With a new layout ahead, the run would stop before the other members have rejoined. */
export const forceNewCluster: PhasePlanner = ({ request, observed }) =>
  isLayoutPending(request, observed) ? undefined : stepOf(planForceNewCluster(request, observed))

/** The quorum may need a stopped member whose old address is gone. */
export const startAtNewAddress: PhasePlanner = (input) => {
  const { applicable, observed, now } = input
  return (
    applicable && stepFor(planStartElsewhere(withFlagsKept(applicable, input), observed, now), applicable)
  )
}

/** A member that is to get a new address still counts as the voter that it is. */
export const startStoppedMembers: PhasePlanner = ({ target, observed, moved, now }) =>
  stepFor(planStart(target, withNewAddresses(observed, moved), now), target)

export const renewRejectedCertificates: PhasePlanner = ({ applicable, observed, now }) =>
  applicable && stepFor(planRejectedCertificatesFirst(applicable, observed, now), applicable)

export const renewCertificatesBeforeJoins: PhasePlanner = ({ applicable, observed, now }) =>
  applicable && stepOf(planCertificatesBeforeJoins(applicable, observed, now))

export const replaceMemberWithStaleRaft: PhasePlanner = ({ applicable, observed, now }) =>
  applicable && stepOf(planOutdatedListRepair(applicable, observed, now))

export const correctMemberList: PhasePlanner = ({ target, observed, moved }) =>
  stepFor(planAddressCorrection(target, observed, moved), target)
