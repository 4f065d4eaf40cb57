/** Warns if the planned etcd release lacks important fixes. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { describeMissingFixes, releaseWarning } from '../../inputs/etcd.js'
import { allStages, type Plan } from '../../plan/plan.js'
import type { PlanWithTarget } from '../../plan/step.js'
import { currentVersionsOf } from '../../plan/state/versions.js'

/**
 * Returns the warning about the plan's release, if any. If `version` is set, the inputs have already warned.
 * A release that this action chooses by itself is exempt from `releaseWarning`, and gets a warning only in
 * the plan that installs it.
 */
export const releaseAdvice = (
  requested: Desired,
  observed: Observed,
  { plan, target }: PlanWithTarget,
): string | undefined => {
  const version = requested.release.version || target.release.version
  const warning = releaseWarning(version)
  if (warning !== undefined) return requested.release.version === '' ? warning : undefined
  const isNew = installs(plan, version) && !currentVersionsOf(observed).includes(version)
  return isNew ? describeMissingFixes(version) : undefined
}

const installs = (plan: Plan, version: string): boolean =>
  plan.kind !== 'blocked' &&
  allStages(plan).some(
    (stage) => stage.kind === 'fetch' && stage.items.some((item) => item.version === version),
  )
