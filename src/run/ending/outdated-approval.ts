/** Advises a new plan after a failed run whose changes have made its `expect-plan` digest outdated. */
import { type Operation, operationName } from '../../cluster/operations.js'
import { type AdvisedRun, Failure } from '../../failure.js'
import { PLAN_NOT_APPROVED, planAgainAdvice } from '../../plan/blocked.js'
import type { StageKind } from '../../plan/stage.js'
import type { CommandFor } from '../../report/next-run.js'
import type { Progress } from '../run.js'

/** The next plan has the same digest after these stages. */
const KEEPS_DIGEST: readonly StageKind[] = ['revert-leftovers', 'snapshot', 'staging']

/** Returns true when in doubt, because a new plan is never refused. */
const isDigestOutdated = (
  operation: Operation,
  { begunStages = [], roll }: Pick<Progress, 'begunStages' | 'roll'>,
): boolean => {
  // The hosts record the digest of a restore, and accept it until the restore is finished.
  if (operation === 'restore') return false
  const [first, ...later] = begunStages.filter(({ kind }) => !KEEPS_DIGEST.includes(kind))
  if (first === undefined) return false
  if (first.kind !== 'roll' || later.length > 0 || roll === undefined || roll.rolled.length > 0) return true
  return roll.reverted === undefined && roll.untouched.length < first.items.length
}

/** Replaces a run of `operation`, which would repeat the digest, with its plan. */
const planInstead = (operation: Operation, advised: AdvisedRun): AdvisedRun =>
  (advised.set?.['operation'] ?? operation) === operation
    ? { ...advised, set: { ...advised.set, operation: operationName({ operation, mode: 'plan' }) } }
    : advised

export const NEW_PULL_REQUEST =
  'open a pull request that edits the cluster file, wait for its plan comment, have a second person approve it, and merge it'

/** Adds to the advice of a failure that the next run needs a new digest. */
const withNewPlanAdvised = (operation: Operation, error: unknown, how: string): unknown => {
  if (!(error instanceof Failure) || error.facts.kinds?.includes(PLAN_NOT_APPROVED)) return error
  const { next, nextRun = {}, advice } = error.facts
  const replan = `this run has changed the cluster, so the next one needs a new expect-plan: ${how}`
  return error.withFacts({
    next: next === undefined ? replan : `${next}; ${replan}`,
    nextRun,
    advice: advice?.map((advised) => planInstead(operation, advised)),
  })
}

interface Ending {
  readonly failure: unknown
  readonly commandFor: CommandFor | undefined
}

/** Makes a failed run with `expect-plan` advise a new plan, unless its digest is still valid. */
export const adviseAfterApprovedRun = (
  operation: Operation,
  progress: Pick<Progress, 'begunStages' | 'roll'>,
  { failure, commandFor }: Ending,
  isFromPullRequest = false,
): Ending => {
  // With `expect-plan: pull-request`, the user has no digest to give.
  if (isFromPullRequest && failure instanceof Failure && failure.facts.kinds?.includes(PLAN_NOT_APPROVED))
    return { failure: failure.withFacts({ next: NEW_PULL_REQUEST }), commandFor }
  if (failure === undefined || !isDigestOutdated(operation, progress)) return { failure, commandFor }
  const how = isFromPullRequest ? NEW_PULL_REQUEST : planAgainAdvice(operation).next
  return {
    failure: withNewPlanAdvised(operation, failure, how),
    // The problems that a failure lists have their own commands.
    commandFor: commandFor && ((advised) => commandFor(planInstead(operation, advised))),
  }
}
