import { minorOf } from '../../cluster/version.js'
import { pointOfNoReturn } from '../../etcd/releases/upgrade.js'
import type { StepPlan } from '../plan.js'
import { membersIn } from '../stage.js'

export interface CompletedUpgrade {
  /** X.Y. */
  readonly minor: string
  /** What is no longer possible afterwards, as one clause. */
  readonly consequence: string
}

/** Returns the minor upgrades after which no member is left on the older minor version. */
export const completedMinorUpgrades = (steps: readonly StepPlan[]): readonly CompletedUpgrade[] =>
  steps.flatMap(({ upgrade, stages }) => {
    if (upgrade?.minor !== true) return []
    const [minor, restarted] = [minorOf(upgrade.to), membersIn(stages, 'roll')]
    const isComplete = upgrade.from.every(
      ({ member, version }) => restarted.includes(member) || minorOf(version) === minor,
    )
    return isComplete ? [{ minor, consequence: pointOfNoReturn(upgrade.to) }] : []
  })
