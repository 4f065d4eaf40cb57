import type { PlanKind, ReadyPlan, ShownPlan } from './plan.js'
import type { Stage } from './stage.js'
import { STAGES } from './stages/planners.js'

export const planKind = (plan: ShownPlan): PlanKind => {
  if (plan.kind === 'blocked') return 'blocked'
  if (plan.stages.length === 0) return 'none'
  return startsBootstrap(plan.stages) || finishesBootstrap(plan.stages) ? 'bootstrap' : 'change'
}

/** Every bootstrap has the stage `guard`, which makes the units require the WAL directory. */
const startsBootstrap = (stages: readonly Stage[]): boolean => stages.some(({ kind }) => kind === 'guard')

/** Checks whether the stages only remove the markers of a bootstrap whose members all run. */
const finishesBootstrap = (stages: readonly Stage[]): boolean =>
  onlyFinishesEarlierWork(stages) && stages.some(({ kind }) => kind === 'confirm')

/**
 * Checks whether every stage only finishes what earlier runs have left behind, and makes no new change. True
 * if there are no stages.
 */
export const onlyFinishesEarlierWork = (stages: readonly Stage[]): boolean =>
  stages.every(({ kind }) => STAGES[kind].finishesEarlierWork)

/** Checks whether a member is started, restarted or given a new certificate. */
export const touchesMembers = (plan: ReadyPlan): boolean =>
  planKind(plan) === 'bootstrap' || plan.stages.some(({ kind }) => STAGES[kind].affectsMember)
