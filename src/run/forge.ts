/**
 * Implements the inputs that use the API of the forge (GitHub or a compatible server). `notify` posts a plan
 * as a pull request comment, or a failure or lasting risk as an issue. `expect-plan: pull-request` deploys
 * only a plan that a reviewer approved there. The API code is loaded only when it is needed.
 */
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

/** Posts the comment or issue. Never rejects, but fails the job if a lasting risk would reach nobody. */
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
    const wasSent = await notify(notification, accessFor(ci, inputs, cancel), (message) => {
      ci.output('failure', 'the check found a lasting risk, and its issue could not be opened or updated.')
      ci.fail(message)
    })
    // An empty notification keeps the post step from sending it again.
    if (wasSent) ci.saveState(POST_STEP_STATE.notification, '{}')
  } catch (error) {
    ci.warning(`The notification could not be sent: ${errorSentence(error)}`)
  }
}

/**
 * Fails the plan job of a pull request whose reviews allow a merge, but would not satisfy the deploy after
 * it. Call it after the plan is posted as a comment, because only reviews newer than that comment count.
 */
export const failIfApprovalIsInvalid = async (
  ci: Ci,
  source: GivenInputs,
  { operation, plan, planDigest: digest, equivalentDigests, failure }: Outcome,
  { signal, redact }: { readonly signal: AbortSignal; readonly redact: (text: string) => string },
): Promise<void> => {
  if (source.read('expect-plan') !== FROM_PULL_REQUEST || !isPlanOnly(operation) || failure !== undefined)
    return
  if (plan === undefined || digest === undefined || planKind(plan) === 'none') return
  const { checkBeforeMerge } = await import(/* webpackChunkName: "forge" */ '../forge/approval.js')
  const subject = `${clusterNames(source)[0]} ${operation}`
  const refusal = await checkBeforeMerge(
    { subject, digest, equivalentDigests },
    accessFor(ci, source, signal),
  ).catch((error: unknown) => ({
    unverified: { what: `the approval was not checked: ${errorSentence(error)}` },
  }))
  if (refusal === undefined) return
  // `unmet`: the plan is not approved. `unverified`: the approval could not be checked.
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
  source: GivenInputs,
): Promise<Inputs> => {
  const subject = `${clusterNames(source)[0]} ${operationName({ operation: inputs.request.operation, mode: 'plan' })}`
  const { findApproval } = await import(/* webpackChunkName: "forge" */ '../forge/approval.js')
  const result = await findApproval({ subject, files: clusterFiles(source) }, accessFor(ci, source, signal))
  if ('unmet' in result) {
    const next = [result.unmet.next, NEW_PULL_REQUEST].filter(Boolean).join('; otherwise, ')
    throw new Failure({ ...result.unmet, ...NOTHING_CHANGED, next, kinds: [PLAN_NOT_APPROVED] })
  }
  if ('unverified' in result) throw new Failure({ ...result.unverified, ...NOTHING_CHANGED })
  ci.info(`${result.reviewer} approved the plan in pull request #${result.pull}: ${result.digest}`)
  if (result.warning) ci.warning(result.warning)
  return { ...inputs, overrides: { ...inputs.overrides, expectPlan: result.digest } }
}
