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
import { membersWithNewCertificate } from '../stages/planners.js'
import { asInterim, finalStep, hasWork, type PlanWithTarget } from '../step.js'
import { refusalOfTls } from '../tls/steps.js'
import { type CheckOrRepair, stepIfPlanned } from './phase.js'

export const addressesAreUsable: CheckOrRepair = ({ request, observed }) =>
  stepIfPlanned(
    blockedIfAny('the members cannot have these addresses', networkFindings(request, observed)),
    request,
  )

/** A run with members in containers ends here, because it can only refuse or find nothing to change. */
export const containersStayUnchanged: CheckOrRepair = ({ request, observed }) => {
  const planned = planContainers(request, observed)
  return planned && finalStep(planned.plan, planned.desired)
}

export const caIsValid: CheckOrRepair = ({ request, observed, now }) =>
  stepIfPlanned(refusalOfExpiredCa(request, observed, now), request)

export const tlsIsPossible: CheckOrRepair = ({ request, observed, now }) =>
  stepIfPlanned(refusalOfTls(request, observed, now), request)

export const adoptedClusterIsComplete: CheckOrRepair = ({ applicable, isReadOnly, observed }) =>
  isReadOnly ? undefined : stepIfPlanned(refusalOfIncompleteAdopted(applicable, observed), applicable)

export const membersCanStart: CheckOrRepair = ({ applicable, observed }) =>
  stepIfPlanned(refusalIfCannotStart(applicable, observed), applicable)

export const layoutAllowsRequest: CheckOrRepair = ({ request, isReadOnly, observed }) =>
  isReadOnly ? undefined : stepIfPlanned(refusalOfAdoptedChange(request, observed), request)

export const dataIsConsistent: CheckOrRepair = ({ applicable, observed }) =>
  stepIfPlanned(refusalOfDivergence(observed) ?? refusalOfClonedData(applicable, observed), applicable)

export const addressesCanChange: CheckOrRepair = ({ applicable, observed, addressChanges }) =>
  stepIfPlanned(refusalOfAddressChange(applicable, observed, addressChanges), applicable)

export const dataIsInPlace: CheckOrRepair = ({ applicable, observed, addressChanges }) =>
  stepIfPlanned(refusalWithoutMoveData(applicable, withNewAddresses(observed, addressChanges)), applicable)

/** Refuses a step after which members would reject each other's common name at their peer ports. */
export const withPeerNamesChecked = (
  step: PlanWithTarget,
  request: Desired,
  observed: Observed,
  nameStep: NameStep | undefined,
): PlanWithTarget => {
  if (request.operation !== 'deploy' || step.plan.kind === 'blocked') return step
  const isBeforeNewLayout = request.ownLayout && step.target.layouts
  const findings = [
    ...peerNameFindings(request, observed),
    ...(isBeforeNewLayout ? peerNameFindings(step.target, observed) : []),
    ...clientNameFindings(request, observed),
  ]
  const refusal = blockedIfAny(
    NAMES_REFUSED,
    findings.length === 0 && hasWork(step) ? nameListFindings(request, step.target) : findings,
  )
  if (refusal) return finalStep(refusal, request)
  if (nameStep === undefined) return step
  const explained = { ...step, plan: explainNameStep(step.plan, nameStep, request) }
  return hasWork(step) ? asInterim(explained) : explained
}

/** Refuses a step that `stop-after` cannot limit. */
export const withStopAfterChecked = (
  step: PlanWithTarget,
  request: Desired,
  observed: Observed,
  nameStep: NameStep | undefined,
): PlanWithTarget => {
  if (step.plan.kind === 'blocked') return step
  const work = { stages: step.plan.stages, changesCommonName: nameStep !== undefined }
  const refusal = refusalOfUnlimitedStep(request, observed, work)
  return refusal ? finalStep(refusal, request) : step
}

/** Refuses a run if the members would still reject its etcd login when it ends. */
export const withLoginChecked = (step: PlanWithTarget, observed: Observed): PlanWithTarget => {
  const { plan, target } = step
  if (plan.kind === 'ready' && !target.isFinal) return step
  const refusal = refusalOfLockedOut(
    observed,
    plan.kind === 'ready' && membersWithNewCertificate(plan.stages).length > 0,
  )
  return refusal ? finalStep(refusal, target) : step
}
