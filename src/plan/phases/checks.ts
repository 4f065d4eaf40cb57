/**
 * The phases of a deploy that only refuse, and the checks of a step that another phase has planned. A phase
 * checks `runDesired`, the state at the end of the run, if the problem would stop any step. Otherwise it
 * checks `currentLayoutDesired`, which lacks the changes that wait for a migration to other units and paths.
 */
import type { Desired } from '../../cluster/desired.js'
import { clusterPolicy } from '../../cluster/layout-policy.js'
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
import { type CheckOrRepairPhase, stepIfPlanned as stepIfRefused, unlessLayoutComesFirst } from './phase.js'

export const addressesAreUsable: CheckOrRepairPhase = ({ runDesired, observed }) =>
  stepIfRefused(
    blockedIfAny('the members cannot have these addresses', networkFindings(runDesired, observed)),
    runDesired,
  )

/** A run with members in containers ends here, because it can only refuse or find nothing to change. */
export const containersStayUnchanged: CheckOrRepairPhase = ({ runDesired, observed }) => {
  const planned = planContainers(runDesired, observed)
  return planned && finalStep(planned.plan, planned.desired)
}

export const caIsValid: CheckOrRepairPhase = ({ runDesired, observed, now }) =>
  stepIfRefused(refusalOfExpiredCa(runDesired, observed, now), runDesired)

export const tlsIsPossible: CheckOrRepairPhase = ({ runDesired, observed, now }) =>
  stepIfRefused(refusalOfTls(runDesired, observed, now), runDesired)

export const adoptedClusterIsComplete = unlessLayoutComesFirst(({ currentLayoutDesired, observed }) =>
  stepIfRefused(refusalOfIncompleteAdopted(currentLayoutDesired, observed), currentLayoutDesired),
)

export const membersCanStart: CheckOrRepairPhase = ({ currentLayoutDesired, observed }) =>
  stepIfRefused(refusalIfCannotStart(currentLayoutDesired, observed), currentLayoutDesired)

export const layoutAllowsRequest = unlessLayoutComesFirst(({ runDesired, observed }) =>
  stepIfRefused(refusalOfAdoptedChange(runDesired, observed), runDesired),
)

export const dataIsConsistent: CheckOrRepairPhase = ({ currentLayoutDesired, observed }) =>
  stepIfRefused(
    refusalOfDivergence(observed) ?? refusalOfClonedData(currentLayoutDesired, observed),
    currentLayoutDesired,
  )

export const addressesCanChange: CheckOrRepairPhase = ({ currentLayoutDesired, observed, addressChanges }) =>
  stepIfRefused(refusalOfAddressChange(currentLayoutDesired, observed, addressChanges), currentLayoutDesired)

export const dataIsInPlace: CheckOrRepairPhase = ({ currentLayoutDesired, observed, addressChanges }) =>
  stepIfRefused(
    refusalWithoutMoveData(currentLayoutDesired, withNewAddresses(observed, addressChanges)),
    currentLayoutDesired,
  )

/**
 * Refuses a step after which members would reject each other's common name (CN) at their peer ports. A step
 * that is part of a CN change (`cnChangeStep`) gets an explanation, and does not end the run if it has work.
 */
export const withPeerNamesChecked = (
  step: PlanWithTarget,
  runDesired: Desired,
  observed: Observed,
  cnChangeStep: CnChangeStep | undefined,
): PlanWithTarget => {
  if (runDesired.operation !== 'deploy' || step.plan.kind === 'blocked') return step
  const precedesMigration = runDesired.migrateLayout && !clusterPolicy(step.target).setsCertificate
  const findings = [
    ...peerNameFindings(runDesired, observed),
    ...(precedesMigration ? peerNameFindings(step.target, observed) : []),
    ...clientNameFindings(runDesired, observed),
  ]
  const refusal = blockedIfAny(
    COMMON_NAMES_REFUSED,
    findings.length === 0 && isReadyWithWork(step) ? multipleCnFindings(runDesired, step.target) : findings,
  )
  if (refusal) return finalStep(refusal, runDesired)
  if (cnChangeStep === undefined) return step
  const explained = { ...step, plan: explainCnChangeStep(step.plan, cnChangeStep, runDesired) }
  return isReadyWithWork(step) ? asInterim(explained) : explained
}

/** Refuses a step that `stop-after` cannot limit. */
export const withStopAfterChecked = (
  step: PlanWithTarget,
  runDesired: Desired,
  observed: Observed,
  cnChangeStep: CnChangeStep | undefined,
): PlanWithTarget => {
  if (step.plan.kind === 'blocked') return step
  const work = { stages: step.plan.stages, changesCommonName: cnChangeStep !== undefined }
  const refusal = refusalIfStepCannotPause(runDesired, observed, work)
  return refusal ? finalStep(refusal, runDesired) : step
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
