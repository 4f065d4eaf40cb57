/** Adds to a finished plan of any operation the notices that are shown, but are not part of its digest. */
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
 * Warns of each health baseline file that can stop these stages. The plan cannot tell whether it will,
 * because only the run compares the member's health with that file.
 */
export const healthBaselineWarnings = (
  stages: readonly Stage[],
  hosts: readonly HostObserved[],
): readonly Message[] => {
  const firstGate = stages.findIndex(
    (stage) => membersIn([stage], 'roll', 'relocate', 'restart', 'reboot', 'finish-turns').length > 0,
  )
  if (firstGate < 0) return []
  const discarded = membersIn(stages.slice(0, firstGate), 'remove', 'retire', 'join', 'restore-open')
  return hosts.flatMap(({ member, service: { healthBaselineFile } }) =>
    healthBaselineFile && !discarded.includes(member)
      ? ofMember(
          member,
          `an earlier run did not confirm that this member is as healthy as before its restart; if it has a new problem, such as a closed client port, no other healthy member is restarted until you fix the problem, or accept it by running on that host as root: ${shell`rm ${healthBaselineFile}`}`,
        )
      : [],
  )
}

const withMarkerWarnings = (plan: Plan, request: Desired, observed: Observed): Plan => {
  if (plan.kind === 'blocked') return plan
  const warnings = [
    ...unfinishedTurnWarnings(request, observed),
    ...healthBaselineWarnings(allStages(plan), observed.hosts),
  ]
  if (warnings.length === 0) return plan
  const warnInFirst = <S extends StepPlan>(step: S, index = 0): S =>
    index === 0 ? { ...step, warnings: [...(step.warnings ?? []), ...warnings] } : step
  return { ...warnInFirst(plan), ...(plan.steps && { steps: plan.steps.map(warnInFirst) }) }
}

export const withHostNotices = (plan: Plan, request: Desired, observed: Observed): Plan =>
  withMarkerWarnings(withDependentEffects(plan, observed.hosts), request, observed)
