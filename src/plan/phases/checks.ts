/** The phases that only refuse, and the checks of the step that another phase has planned. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { planContainers, refusalOfIncompleteAdopted } from '../adopted/unmanaged.js'
import { blockedIfAny, refusalOfDivergence } from '../blocked.js'
import {
  clientNameFindings,
  explainCnChangeStep,
  multipleCnFindings,
  COMMON_NAMES_REFUSED,
  type CnChangeStep,
  peerNameFindings,
} from '../certificates/common-name.js'
import { refusalOfExpiredCa } from '../certificates/outdated-ca.js'
import { refusalIfStepCannotPause } from '../change/rollout.js'
import { refusalOfLockedOut } from '../checks/authentication.js'
import { refusalWithoutMoveData } from '../members/move-data.js'
import { refusalOfAdoptedChange } from '../members/adopted-limits.js'
import { networkFindings } from '../members/networks.js'
import { refusalOfClonedData, refusalOfAddressChange, withNewAddresses } from '../members/new-address.js'
import { refusalIfCannotStart } from '../recovery/cannot-start.js'
import { membersWithNewCertificate } from '../stages/planners.js'
import { asInterim, finalStep, isReadyWithWork, type PlanWithTarget } from '../step.js'
import { refusalOfTls } from '../tls/steps.js'
import { type CheckOrRepairPhase, stepIfPlanned } from './phase.js'

export const addressesAreUsable: CheckOrRepairPhase = ({ runDesired, observed }) =>
  stepIfPlanned(
    blockedIfAny('the members cannot have these addresses', networkFindings(runDesired, observed)),
    runDesired,
  )

/** A run with members in containers ends here, because it can only refuse or find nothing to change. */
export const containersStayUnchanged: CheckOrRepairPhase = ({ runDesired, observed }) => {
  const planned = planContainers(runDesired, observed)
  return planned && finalStep(planned.plan, planned.desired)
}

export const caIsValid: CheckOrRepairPhase = ({ runDesired, observed, now }) =>
  stepIfPlanned(refusalOfExpiredCa(runDesired, observed, now), runDesired)

export const tlsIsPossible: CheckOrRepairPhase = ({ runDesired, observed, now }) =>
  stepIfPlanned(refusalOfTls(runDesired, observed, now), runDesired)

export const adoptedClusterIsComplete: CheckOrRepairPhase = ({
  currentLayoutDesired,
  needsLayoutFirst,
  observed,
}) =>
  needsLayoutFirst
    ? undefined
    : stepIfPlanned(refusalOfIncompleteAdopted(currentLayoutDesired, observed), currentLayoutDesired)

export const membersCanStart: CheckOrRepairPhase = ({ currentLayoutDesired, observed }) =>
  stepIfPlanned(refusalIfCannotStart(currentLayoutDesired, observed), currentLayoutDesired)

export const layoutAllowsRequest: CheckOrRepairPhase = ({ runDesired, needsLayoutFirst, observed }) =>
  needsLayoutFirst ? undefined : stepIfPlanned(refusalOfAdoptedChange(runDesired, observed), runDesired)

export const dataIsConsistent: CheckOrRepairPhase = ({ currentLayoutDesired, observed }) =>
  stepIfPlanned(
    refusalOfDivergence(observed) ?? refusalOfClonedData(currentLayoutDesired, observed),
    currentLayoutDesired,
  )

export const addressesCanChange: CheckOrRepairPhase = ({ currentLayoutDesired, observed, addressChanges }) =>
  stepIfPlanned(refusalOfAddressChange(currentLayoutDesired, observed, addressChanges), currentLayoutDesired)

export const dataIsInPlace: CheckOrRepairPhase = ({ currentLayoutDesired, observed, addressChanges }) =>
  stepIfPlanned(
    refusalWithoutMoveData(currentLayoutDesired, withNewAddresses(observed, addressChanges)),
    currentLayoutDesired,
  )

/** Refuses a step after which members would reject each other's common name at their peer ports. */
export const withPeerNamesChecked = (
  step: PlanWithTarget,
  request: Desired,
  observed: Observed,
  nameStep: CnChangeStep | undefined,
): PlanWithTarget => {
  if (request.operation !== 'deploy' || step.plan.kind === 'blocked') return step
  const isBeforeNewLayout = request.migrateLayout && step.target.adoptedLayouts
  const findings = [
    ...peerNameFindings(request, observed),
    ...(isBeforeNewLayout ? peerNameFindings(step.target, observed) : []),
    ...clientNameFindings(request, observed),
  ]
  const refusal = blockedIfAny(
    COMMON_NAMES_REFUSED,
    findings.length === 0 && isReadyWithWork(step) ? multipleCnFindings(request, step.target) : findings,
  )
  if (refusal) return finalStep(refusal, request)
  if (nameStep === undefined) return step
  const explained = { ...step, plan: explainCnChangeStep(step.plan, nameStep, request) }
  return isReadyWithWork(step) ? asInterim(explained) : explained
}

/** Refuses a step that `stop-after` cannot limit. */
export const withStopAfterChecked = (
  step: PlanWithTarget,
  request: Desired,
  observed: Observed,
  nameStep: CnChangeStep | undefined,
): PlanWithTarget => {
  if (step.plan.kind === 'blocked') return step
  const work = { stages: step.plan.stages, changesCommonName: nameStep !== undefined }
  const refusal = refusalIfStepCannotPause(request, observed, work)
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
