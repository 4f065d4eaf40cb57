import type { TargetState, Target } from '../cluster/target.js'
import type { Plan, ReadyPlan } from './plan.js'

/** A plan, and the target of its first step. */
export interface PlanFor {
  readonly plan: Plan
  /** If the plan is blocked, the target is filled in only as far as it is known. */
  readonly target: Target
  /** Log lines that say what was chosen for inputs that are not set. */
  readonly logLines: readonly string[]
}

/** Returns a step with which the run ends. */
export const finalStep = (plan: Plan, desired: TargetState): PlanFor => ({
  plan,
  target: { ...desired, waypoints: [], isFinal: true },
  logLines: [],
})

/** Marks a step as one after which the run observes the hosts and plans again. */
export const asInterim = (step: PlanFor): PlanFor => ({ ...step, target: { ...step.target, isFinal: false } })

export const interimStep = (plan: Plan, desired: TargetState): PlanFor => asInterim(finalStep(plan, desired))

export const hasWork = ({ plan }: PlanFor): boolean => plan.kind === 'ready' && !hasNoOwnWork(plan)

export const isIdle = ({ plan }: PlanFor): boolean => plan.kind === 'ready' && hasNoOwnWork(plan)

/** Any step finishes the turns of earlier runs, so they are no reason for a step of their own. */
export const hasNoOwnWork = ({ stages }: Pick<ReadyPlan, 'stages'>): boolean =>
  stages.every(({ kind }) => kind === 'finish-turns' || kind === 'verify')

/** The result of a planner that works out its own target. */
export interface Planned {
  readonly plan: Plan
  readonly desired: TargetState
}
