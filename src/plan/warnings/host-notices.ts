/** Adds client effects and warnings to a finished plan. They are not in the digest that approves the plan. */
import { shell } from '../../advised-command.js'
import type { Desired } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { type Message, ofMember } from '../../message.js'
import { allStages, type Plan, type StepPlan } from '../plan.js'
import { membersIn, type Stage } from '../stage.js'
import { withDependentEffects } from './dependents.js'
import { unfinishedTurnWarnings } from './unfinished-turns.js'

/**
 * Warns of each health baseline file that can stop these stages. That marker file has a member's health
 * before an earlier restart. Only the run compares the two, so the plan cannot tell whether it will stop.
 */
export const healthBaselineWarnings = (
  stages: readonly Stage[],
  hosts: readonly HostObserved[],
): readonly Message[] => {
  const firstHealthCheck = stages.findIndex(
    (stage) => membersIn([stage], 'roll', 'relocate', 'restart', 'reboot', 'finish-turns').length > 0,
  )
  if (firstHealthCheck < 0) return []
  // These stages delete the file.
  const earlierStages = stages.slice(0, firstHealthCheck)
  const removedOrRebuilt = membersIn(earlierStages, 'remove', 'retire', 'join', 'restore-open')
  return hosts.flatMap(({ member, service: { healthBaselineFile } }) =>
    healthBaselineFile && !removedOrRebuilt.includes(member)
      ? ofMember(
          member,
          `an earlier run did not confirm that this member is as healthy as before its restart; if it has a new problem, such as a closed client port, no other healthy member is restarted until you fix the problem, or accept it by running on that host as root: ${shell`rm ${healthBaselineFile}`}`,
        )
      : [],
  )
}

/** Warns of the marker files that earlier runs left on the hosts, in the plan's first step. */
const withMarkerWarnings = (plan: Plan, runDesired: Desired, observed: Observed): Plan => {
  if (plan.kind === 'blocked') return plan
  const warnings = [
    ...unfinishedTurnWarnings(runDesired, observed),
    ...healthBaselineWarnings(allStages(plan), observed.hosts),
  ]
  if (warnings.length === 0) return plan
  const warnInFirst = <S extends StepPlan>(step: S, index = 0): S =>
    index === 0 ? { ...step, warnings: [...(step.warnings ?? []), ...warnings] } : step
  return { ...warnInFirst(plan), ...(plan.steps && { steps: plan.steps.map(warnInFirst) }) }
}

export const withHostNotices = (plan: Plan, runDesired: Desired, observed: Observed): Plan =>
  withMarkerWarnings(withDependentEffects(plan, observed.hosts), runDesired, observed)
