import type { Desired } from '../../cluster/desired.js'
import { blocked } from '../blocked.js'
import { aboutInput, allStages, type Plan } from '../plan.js'
import { membersIn, type Stage } from '../stage.js'

/**
 * Refuses a plan that creates a cluster or removes a member if `hosts` has empty items. Each may be a host
 * whose address variable was not set, so the cluster would be smaller than intended.
 */
export const blockEmptyHosts = (plan: Plan, { emptyHosts }: Pick<Desired, 'emptyHosts'>): Plan => {
  if (emptyHosts === undefined || plan.kind === 'blocked') return plan
  const effect = describeMembershipEffect(allStages(plan))
  if (effect === undefined) return plan
  return blocked(`hosts has empty items, and this run would ${effect}`, {
    findings: [
      {
        kind: 'ruled-out-by-inputs',
        about: aboutInput('hosts'),
        problem: emptyHosts,
        next: 'check that every variable or output in the list is set, or remove the empty items',
      },
    ],
  })
}

const describeMembershipEffect = (stages: readonly Stage[]): string | undefined => {
  if (membersIn(stages, 'bootstrap', 'restore-build').length > 0) return 'create a cluster without them'
  const [survivor] = membersIn(stages, 'force')
  if (survivor !== undefined) return `remove every member except ${survivor}`
  // A member that joins again is only replaced.
  const joining = membersIn(stages, 'join')
  const removed = membersIn(stages, 'take-out', 'remove').filter((name) => !joining.includes(name))
  return removed.length > 0 ? `remove ${removed.join(', ')}` : undefined
}
