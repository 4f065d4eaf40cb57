/** Connects a run to `notify` and `expect-plan: pull-request`. Without those, no API code is loaded. */
import { relative, resolve } from 'node:path'
import { type Ci, POST_STEP_STATE } from '../ci/port.js'
import { isPlanOnly, operationName } from '../cluster/operations.js'
import { errorSentence, Failure, NOTHING_CHANGED } from '../failure.js'
import type { ApiAccess } from '../forge/repository.js'
import { realPath, repositoryRoot } from '../git.js'
import { referencedFiles } from '../inputs/chosen-cluster.js'
import { FROM_PULL_REQUEST } from '../inputs/forge.js'
import type { Inputs } from '../inputs/read.js'
import { PLAN_NOT_APPROVED } from '../plan/blocked.js'
import { planKind } from '../plan/plan-kind.js'
import { layOutError } from '../report/error-layout.js'
import type { Outcome } from '../report/outcome.js'
import {
  clusterNames,
  type GivenInputs,
  isPlannedOutage,
  notificationIfKilled,
  buildNotification,
} from './ending/notification.js'
import { NEW_PULL_REQUEST } from './ending/outdated-approval.js'
import type { Run } from './run.js'

const accessFor = (ci: Ci, { read }: GivenInputs, signal: AbortSignal): ApiAccess => ({
  ci,
  signal,
  env: process.env,
  token: read('github-token'),
})

/** Saves a notification for the post step, which sends it unless `sendNotification` replaces it. */
export const prepareNotification = (ci: Ci, inputs: GivenInputs): void => {
  const notification = notificationIfKilled(inputs)
  if (notification) ci.saveState(POST_STEP_STATE.notification, JSON.stringify(notification))
}

/** Never rejects, because a notification must not change the result of the run. */
export const sendNotification = async (
  ci: Ci,
  inputs: GivenInputs,
  outcome: Outcome,
  errorText: string | undefined,
  cancel: AbortSignal,
): Promise<void> => {
  if (inputs.read('notify') === '') return
  try {
    const notification = buildNotification(inputs, outcome, errorText)
    ci.saveState(POST_STEP_STATE.notification, JSON.stringify(notification ?? {}))
    if (notification === undefined && isPlannedOutage(outcome))
      ci.info('No issue was opened, because maintenance is in progress and the cluster has a quorum.')
    // After a cancel, the runner kills this step within seconds, whereas the post step has minutes.
    if (notification === undefined || cancel.aborted) return
    const { notify } = await import(/* webpackChunkName: "forge" */ '../forge/notify.js')
    if (await notify(notification, accessFor(ci, inputs, cancel)))
      ci.saveState(POST_STEP_STATE.notification, '{}')
  } catch (error) {
    ci.warning(`The notification could not be sent: ${errorSentence(error)}`)
  }
}

/**
 * Fails a plan with `expect-plan: pull-request` if the pull request could be merged with approvals that the
 * deploy would reject. Call it after the comment is posted, because the comment's time decides.
 */
export const failIfApprovalIsInvalid = async (
  ci: Ci,
  given: GivenInputs,
  { operation, plan, planDigest: digest, failure }: Outcome,
  { signal, redact }: { readonly signal: AbortSignal; readonly redact: (text: string) => string },
): Promise<void> => {
  if (given.read('expect-plan') !== FROM_PULL_REQUEST || !isPlanOnly(operation) || failure !== undefined)
    return
  if (plan === undefined || digest === undefined || planKind(plan) === 'none') return
  const { checkBeforeMerge } = await import(/* webpackChunkName: "forge" */ '../forge/approval.js')
  const subject = `${clusterNames(given)[0]} ${operation}`
  const refusal = await checkBeforeMerge({ subject, digest }, accessFor(ci, given, signal)).catch(
    (error: unknown) => ({ unverified: { what: `the approval was not checked: ${errorSentence(error)}` } }),
  )
  if (refusal === undefined) return
  const error = new Failure('unmet' in refusal ? refusal.unmet : refusal.unverified)
  ci.output('failure', redact(error.message))
  ci.fail(layOutError(error, redact))
}

/**
 * Returns the cluster file, and then the files that the cluster refers to, as paths in their repository. For
 * a re-run, also returns the workflow file, because a re-run uses the inputs of the old version of that file.
 */
const clusterFiles = ({ clustersFile, cluster }: GivenInputs): readonly string[] => {
  if (clustersFile === undefined || cluster === undefined) return []
  const config = resolve(clustersFile.path)
  const root = repositoryRoot(config) ?? realPath(resolve(process.env['GITHUB_WORKSPACE'] ?? ''))
  const referenced = [...cluster.values.values()].flatMap(({ text }) => referencedFiles(text))
  const paths = [config, ...referenced.map((path) => resolve(config, '..', path.trim()))]
  const { GITHUB_RUN_ATTEMPT: attempt, GITHUB_WORKFLOW_REF: ref = '' } = process.env
  const workflow = Number(attempt) > 1 ? /\.\w+\/workflows\/[^/@]+(?=@)/.exec(ref) : null
  const files = new Set([...paths.map((path) => relative(root, realPath(path))), ...(workflow ?? [])])
  return [...files].filter((path) => !path.startsWith('../'))
}

/** Returns the inputs with the approved digest in `expect-plan`. Rejects if the approval is not verified. */
export const withApprovedDigest = async (
  { ci, inputs, signal }: Run,
  given: GivenInputs,
): Promise<Inputs> => {
  const { desired } = inputs
  const subject = `${clusterNames(given)[0]} ${operationName({ operation: desired.operation, mode: 'plan' })}`
  const { findApproval } = await import(/* webpackChunkName: "forge" */ '../forge/approval.js')
  const result = await findApproval({ subject, files: clusterFiles(given) }, accessFor(ci, given, signal))
  if ('unmet' in result) {
    const next = [result.unmet.next, NEW_PULL_REQUEST].filter(Boolean).join('; otherwise, ')
    throw new Failure({ ...result.unmet, ...NOTHING_CHANGED, next, kinds: [PLAN_NOT_APPROVED] })
  }
  if ('unverified' in result) throw new Failure({ ...result.unverified, ...NOTHING_CHANGED })
  ci.info(`${result.reviewer} approved the plan in pull request #${result.pull}: ${result.digest}`)
  if (result.warning) ci.warning(result.warning)
  return Object.freeze({ ...inputs, desired: Object.freeze({ ...desired, expectPlan: result.digest }) })
}
