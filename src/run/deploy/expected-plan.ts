/**
 * The input `expect-plan` holds the digest (a hash) of a plan that someone approved. A run applies its own
 * plan only if that digest matches, and deletes no more snapshots or old data than the approved plan did.
 */
import { version } from '../../../package.json'
import type { Observed } from '../../cluster/observed.js'
import { withLayouts } from '../../cluster/request.js'
import { planRun } from '../../plan/make-plan.js'
import type { ReadyPlan } from '../../plan/plan.js'
import { approvedDeletions } from '../../plan/steps/approval.js'
import { type Deletions, limitDeletions } from '../../plan/steps/deletions.js'
import { digestOrigin } from '../../plan/steps/digest-origin.js'
import { type FirstStepTarget, planDigest } from '../../plan/steps/digest.js'
import { observedWithoutPasswordChecks } from '../../plan/users/plan-users.js'
import type { Run } from '../run.js'

interface Planned {
  readonly plan: ReadyPlan
  readonly target: FirstStepTarget
}

export const digestOfRun = (
  { inputs, desired }: Run,
  { hosts }: Observed,
  { plan, target }: Planned,
): string =>
  planDigest(plan, target, { runDesired: withLayouts(desired), hosts }, digestOrigin(inputs.request, version))

/** A plan ignores `expect-plan`, unless the CLI would go on to ask about a plan that it must refuse. */
export const checksExpectedPlan = ({ desired, inputs }: Run): boolean =>
  desired.expectPlan !== '' && (desired.mode === 'do' || inputs.precedesPrompt === true)

/**
 * Returns the plan without any deletions beyond those that `expect-plan` approves; undefined if it approves
 * other work. A run that does not check `expect-plan` gets its whole plan.
 */
export const approvedPlan = (run: Run, observed: Observed, planned: Planned): ReadyPlan | undefined => {
  const desired = withLayouts(run.desired)
  if (!checksExpectedPlan(run)) return planned.plan
  const allowedDeletions =
    approvedDeletions(desired.expectPlan, planned, desired, observed) ??
    deletionsApprovedWithoutPasswords(run, observed)
  // Undefined means that the digest does not match at all.
  return allowedDeletions && limitDeletions(planned.plan, allowedDeletions)
}

/**
 * The approved plan may come from a job that lacked the secret `user-passwords`. Such a job cannot compare
 * passwords, so it plans to set them all. This makes that plan again, and checks the digest against it.
 */
const deletionsApprovedWithoutPasswords = (run: Run, observed: Observed): Deletions | undefined => {
  const withoutPasswords = observedWithoutPasswordChecks(observed)
  if (withoutPasswords === undefined) return undefined
  const desired = withLayouts(run.desired)
  const { plan, target } = planRun(desired, withoutPasswords, { now: run.startedAt })
  return plan.kind === 'ready'
    ? approvedDeletions(desired.expectPlan, { plan, target }, desired, withoutPasswords)
    : undefined
}
