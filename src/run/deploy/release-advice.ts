/** Warns if the planned etcd release lacks important fixes. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { describeMissingFixes, releaseWarning } from '../../etcd/releases/release-warning.js'
import { allStages, type Plan } from '../../plan/plan.js'
import type { PlanWithTarget } from '../../plan/step.js'
import { currentVersionsOf } from '../../plan/state/versions.js'

/**
 * Returns the warning about the plan's etcd release, if any. An outdated release gets a warning in every run.
 * The releases that etcd-deploy recommends never count as outdated, so the fixes that they lack are listed
 * only by the plan that installs them.
 */
export const releaseAdvice = (
  runDesired: Desired,
  observed: Observed,
  { plan, target }: PlanWithTarget,
): string | undefined => {
  const versionInput = runDesired.release.version
  const version = versionInput || target.release.version
  const outdatedWarning = releaseWarning(version)
  // If the input `version` is set, its validation has already printed this warning.
  if (outdatedWarning !== undefined) return versionInput === '' ? outdatedWarning : undefined
  const isNew = installs(plan, version) && !currentVersionsOf(observed).includes(version)
  return isNew ? describeMissingFixes(version) : undefined
}

const installs = (plan: Plan, version: string): boolean =>
  plan.kind !== 'blocked' &&
  allStages(plan).some(
    (stage) => stage.kind === 'fetch' && stage.items.some((item) => item.version === version),
  )
