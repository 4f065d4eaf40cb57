/** The phases that only refuse, and the checks of the step that another phase has planned. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { planContainers, refusalOfIncompleteAdopted } from '../adopted/unmanaged.js'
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
import { refusalOfUnlimitedStep } from '../change/rollout.js'
import { refusalOfLockedOut } from '../checks/authentication.js'
import { refusalWithoutMoveData } from '../members/move-data.js'
import { refusalOfAdoptedChange } from '../members/adopted-limits.js'
import { networkFindings } from '../members/networks.js'
import { refusalOfClonedData, refusalOfAddressChange, withNewAddresses } from '../members/new-address.js'
import { refusalIfCannotStart } from '../recovery/cannot-start.js'
import { certifiedIn } from '../stages/planners.js'
import { asInterim, finalStep, hasWork, type PlanFor } from '../step.js'
import { refusalOfTls } from '../tls/steps.js'
import { type CheckOrRepair, stepFor } from './phase.js'

export const addressesAreUsable: CheckOrRepair = ({ request, observed }) =>
  stepFor(
    blockedIfAny('the members cannot have these addresses', networkFindings(request, observed)),
    request,
  )

/** A run with members in containers ends here, because it can only refuse or find nothing to change. */
export const containersStayUnchanged: CheckOrRepair = ({ request, observed }) => {
  const planned = planContainers(request, observed)
  return planned && finalStep(planned.plan, planned.desired)
}

export const caIsValid: CheckOrRepair = ({ request, observed, now }) =>
  stepFor(refusalOfExpiredCa(request, observed, now), request)

export const tlsIsPossible: CheckOrRepair = ({ request, observed, now }) =>
  stepFor(refusalOfTls(request, observed, now), request)

export const adoptedClusterIsComplete: CheckOrRepair = ({ applicable, isReadOnly, observed }) =>
  isReadOnly ? undefined : stepFor(refusalOfIncompleteAdopted(applicable, observed), applicable)

export const membersCanStart: CheckOrRepair = ({ applicable, observed }) =>
  stepFor(refusalIfCannotStart(applicable, observed), applicable)

export const layoutAllowsRequest: CheckOrRepair = ({ request, isReadOnly, observed }) =>
  isReadOnly ? undefined : stepFor(refusalOfAdoptedChange(request, observed), request)

export const dataIsConsistent: CheckOrRepair = ({ applicable, observed }) =>
  stepFor(refusalOfDivergence(observed) ?? refusalOfClonedData(applicable, observed), applicable)

export const addressesCanChange: CheckOrRepair = ({ applicable, observed, addressChanges }) =>
  stepFor(refusalOfAddressChange(applicable, observed, addressChanges), applicable)

export const dataIsInPlace: CheckOrRepair = ({ applicable, observed, addressChanges }) =>
  stepFor(refusalWithoutMoveData(applicable, withNewAddresses(observed, addressChanges)), applicable)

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

/** Refuses a step that `stop-after` cannot limit. */
export const withLimitChecked = (
  step: PlanFor,
  asked: Desired,
  observed: Observed,
  stop: NameStep | undefined,
): PlanFor => {
  if (step.plan.kind === 'blocked') return step
  const work = { stages: step.plan.stages, changesCommonName: stop !== undefined }
  const refusal = refusalOfUnlimitedStep(asked, observed, work)
  return refusal ? finalStep(refusal, asked) : step
}

/** Refuses a run that would end among members that reject its login. */
export const withLoginChecked = (step: PlanFor, observed: Observed): PlanFor => {
  const { plan, target } = step
  if (plan.kind === 'ready' && !target.isFinal) return step
  const refusal = refusalOfLockedOut(observed, plan.kind === 'ready' && certifiedIn(plan.stages).length > 0)
  return refusal ? finalStep(refusal, target) : step
}
