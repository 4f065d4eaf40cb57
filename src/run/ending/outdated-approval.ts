/**
 * `expect-plan` holds the digest (a hash) of an approved plan. If a run fails after changing the cluster, the
 * remaining work has another digest, and a retry would be refused. This file advises a new plan then.
 */
import { type Operation, operationName } from '../../cluster/operations.js'
import { type AdvisedRun, Failure } from '../../failure.js'
import { PLAN_NOT_APPROVED, planAgainAdvice } from '../../plan/blocked.js'
import type { StageKind } from '../../plan/stage.js'
import type { CommandFor } from '../../report/next-run.js'
import type { Progress } from '../run.js'

/** These stages keep the digest: cleaning up after an earlier run, taking a snapshot, and uploading files. */
const KEEPS_DIGEST: readonly StageKind[] = ['revert-leftovers', 'snapshot', 'staging']

/** Returns true when in doubt: planning again is harmless, whereas an outdated digest fails the next run. */
const isDigestOutdated = (
  operation: Operation,
  { begunStages = [], roll }: Pick<Progress, 'begunStages' | 'roll'>,
): boolean => {
  // The hosts record the digest of a restore, and accept it until the restore is finished.
  if (operation === 'restore') return false
  const [first, ...later] = begunStages.filter(({ kind }) => !KEEPS_DIGEST.includes(kind))
  if (first === undefined) return false
  if (first.kind !== 'roll' || later.length > 0 || roll === undefined) return true
  // The only change was a rolling restart. The digest holds if it touched no member, or rolled back the
  // first.
  if (roll.rolled.length > 0) return true
  return roll.reverted === undefined && roll.untouched.length < first.items.length
}

/** If the advice is to repeat `operation`, which would reuse the old digest, advises its plan instead. */
const planInstead = (operation: Operation, advised: AdvisedRun): AdvisedRun =>
  (advised.set?.['operation'] ?? operation) === operation
    ? { ...advised, set: { ...advised.set, operation: operationName({ operation, mode: 'plan' }) } }
    : advised

export const NEW_PULL_REQUEST =
  'open a pull request that edits the cluster file, wait for its plan comment, have a second person approve it, and merge it'

/** Adds the need for a new digest to a failure's advice: as text (`next`) and as data (`advice`). */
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
  /** Turns an advised run into a command that the CLI prints. */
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
    // The command for each problem that the failure lists must also plan first.
    commandFor: commandFor && ((advised) => commandFor(planInstead(operation, advised))),
  }
}
