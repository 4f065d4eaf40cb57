/** Connects a run to `notify` and `expect-plan: pull-request`. Without those, no API code is loaded. */
import { type Ci, STATE } from '../ci/port.js'
import { operationWord } from '../cluster/operations.js'
import { errorSentence, Failure } from '../failure.js'
import type { Access } from '../forge/repository.js'
import type { Inputs } from '../inputs/read.js'
import { describeStateBeforeStep, PLAN_NOT_APPROVED } from '../plan/blocked.js'
import type { Outcome } from '../report/outcome.js'
import {
  clusterNames,
  type GivenInputs,
  isPlannedOutage,
  notificationIfKilled,
  notificationOf,
} from './ending/notification.js'
import type { Run } from './run.js'

const accessFor = (ci: Ci, { read }: GivenInputs, signal: AbortSignal): Access => ({
  ci,
  signal,
  env: process.env,
  token: read('github-token'),
})

/** Leaves a notification for the post step, which sends it unless `sendNotification` gets to replace it. */
export const prepareNotification = (ci: Ci, inputs: GivenInputs): void => {
  const notification = notificationIfKilled(inputs)
  if (notification) ci.state(STATE.notification, JSON.stringify(notification))
}

/** Never rejects, because a notification must not change the result of the run. */
export const sendNotification = async (
  ci: Ci,
  inputs: GivenInputs,
  outcome: Outcome,
  cancel: AbortSignal,
): Promise<void> => {
  if (inputs.read('notify') === '') return
  try {
    const notification = notificationOf(inputs, outcome)
    ci.state(STATE.notification, JSON.stringify(notification ?? {}))
    if (notification === undefined && isPlannedOutage(outcome))
      ci.info('No issue was opened, because maintenance is in progress and the cluster has a quorum.')
    // After a cancel, the runner kills this step within seconds, whereas the post step has minutes.
    if (notification === undefined || cancel.aborted) return
    const { notify } = await import(/* webpackChunkName: "forge" */ '../forge/notify.js')
    if (await notify(notification, accessFor(ci, inputs, cancel))) ci.state(STATE.notification, '{}')
  } catch (error) {
    ci.warning(`The notification could not be sent: ${errorSentence(error)}`)
  }
}

/** Returns the inputs with the approved digest in `expect-plan`. Rejects if the approval is not verified. */
export const withApprovedDigest = async (
  { ci, inputs, signal }: Run,
  given: GivenInputs,
): Promise<Inputs> => {
  const { desired } = inputs
  const subject = `${clusterNames(given)[0]} ${operationWord({ operation: desired.operation, mode: 'plan' })}`
  const { findApproval } = await import(/* webpackChunkName: "forge" */ '../forge/approval.js')
  const result = await findApproval(subject, accessFor(ci, given, signal))
  const state = describeStateBeforeStep()
  if ('unmet' in result) throw new Failure({ ...result.unmet, state, kinds: [PLAN_NOT_APPROVED] })
  if ('unverified' in result) throw new Failure({ ...result.unverified, state })
  ci.info(`${result.reviewer} approved the plan in pull request #${result.pull}: ${result.digest}`)
  if (result.warning) ci.warning(result.warning)
  return Object.freeze({ ...inputs, desired: Object.freeze({ ...desired, expectPlan: result.digest }) })
}
