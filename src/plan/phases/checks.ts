/** The phases that only refuse, and the checks of the step that another phase has planned. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { planContainers, refusalOfIncompleteAdopted } from '../adopted/not-ours.js'
import { blockedIfAny, refusalOfDivergence } from '../blocked.js'
import {
  clientNameFindings,
  explainNameStep,
  nameListFindings,
  NAMES_REFUSED,
  type NameStep,
  peerNameFindings,
} from '../certificates/common-name.js'
import { refusalOfExpiredCa } from '../certificates/outdated-ca.js'
import { refusalOfLockedOut } from '../checks/authentication.js'
import { refusalWithoutMoveData } from '../members/move-data.js'
import { refusalInOtherLayout } from '../members/needs-our-unit.js'
import { networkFindings } from '../members/networks.js'
import { refusalOfClonedData, refusalOfMoving, withNewAddresses } from '../members/new-address.js'
import { refusalIfCannotStart } from '../recovery/cannot-start.js'
import { certifiedIn } from '../stages/planners.js'
import { asInterim, finalStep, hasWork, type PlanFor } from '../step.js'
import { refusalOfTls } from '../tls/steps.js'
import { type PhasePlanner, stepFor } from './phase.js'

export const addressesAreUsable: PhasePlanner = ({ request, observed }) =>
  stepFor(
    blockedIfAny('the members cannot have these addresses', networkFindings(request, observed)),
    request,
  )

/** A run with members in containers ends here, because it can only refuse or find nothing to change. */
export const containersStayUnchanged: PhasePlanner = ({ request, observed }) => {
  const planned = planContainers(request, observed)
  return planned && finalStep(planned.plan, planned.desired)
}

export const caIsValid: PhasePlanner = ({ request, observed, now }) =>
  stepFor(refusalOfExpiredCa(request, observed, now), request)

export const tlsIsPossible: PhasePlanner = ({ request, observed, now }) =>
  stepFor(refusalOfTls(request, observed, now), request)

export const adoptedClusterIsComplete: PhasePlanner = ({ applicable, observed }) =>
  applicable && stepFor(refusalOfIncompleteAdopted(applicable, observed), applicable)

export const membersCanStart: PhasePlanner = ({ target, observed }) =>
  stepFor(refusalIfCannotStart(target, observed), target)

export const layoutAllowsRequest: PhasePlanner = ({ request, applicable, observed }) =>
  applicable && stepFor(refusalInOtherLayout(request, observed), request)

export const dataIsConsistent: PhasePlanner = ({ target, observed }) =>
  stepFor(refusalOfDivergence(observed) ?? refusalOfClonedData(target, observed), target)

export const addressesCanChange: PhasePlanner = ({ target, observed, moved }) =>
  stepFor(refusalOfMoving(target, observed, moved), target)

export const dataIsInPlace: PhasePlanner = ({ target, observed, moved }) =>
  stepFor(refusalWithoutMoveData(target, withNewAddresses(observed, moved)), target)

/** Refuses a step after which members would reject each other's common name at their peer ports. */
export const withPeerNamesChecked = (
  step: PlanFor,
  asked: Desired,
  observed: Observed,
  stop: NameStep | undefined,
): PlanFor => {
  if (asked.operation !== 'deploy' || step.plan.kind === 'blocked') return step
  const isBeforeNewLayout = asked.ownLayout && step.target.layouts
  const findings = [
    ...peerNameFindings(asked, observed),
    ...(isBeforeNewLayout ? peerNameFindings(step.target, observed) : []),
    ...clientNameFindings(asked, observed),
  ]
  const refusal = blockedIfAny(
    NAMES_REFUSED,
    findings.length === 0 && hasWork(step) ? nameListFindings(asked, step.target) : findings,
  )
  if (refusal) return finalStep(refusal, asked)
  if (stop === undefined) return step
  const explained = { ...step, plan: explainNameStep(step.plan, stop, asked) }
  return hasWork(step) ? asInterim(explained) : explained
}

/** Refuses a run that would end among members that reject its login. */
export const withLoginChecked = (step: PlanFor, observed: Observed): PlanFor => {
  const { plan, target } = step
  if (plan.kind === 'ready' && !target.isFinal) return step
  const refusal = refusalOfLockedOut(observed, plan.kind === 'ready' && certifiedIn(plan.stages).length > 0)
  return refusal ? finalStep(refusal, target) : step
}
