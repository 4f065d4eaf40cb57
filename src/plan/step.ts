import type { TargetState, Target } from '../cluster/target.js'
import type { Plan, ReadyPlan } from './plan.js'

/** A plan, and the target of its first step. */
export interface PlanWithTarget {
  readonly plan: Plan
  /** If the plan is blocked, the target is filled in only as far as it is known. */
  readonly target: Target
  /** Log lines that report the values chosen for inputs that are not set. */
  readonly logLines: readonly string[]
}

/** Returns a step with which the run ends. */
export const finalStep = (plan: Plan, desired: TargetState): PlanWithTarget => ({
  plan,
  target: { ...desired, waypoints: [], isFinal: true },
  logLines: [],
})

/** Marks a step as one after which the run observes the hosts and plans again. */
export const asInterim = (step: PlanWithTarget): PlanWithTarget => ({
  ...step,
  target: { ...step.target, isFinal: false },
})

export const interimStep = (plan: Plan, desired: TargetState): PlanWithTarget =>
  asInterim(finalStep(plan, desired))

export const hasWork = ({ plan }: PlanWithTarget): boolean => plan.kind === 'ready' && !hasNoOwnWork(plan)

export const isIdle = ({ plan }: PlanWithTarget): boolean => plan.kind === 'ready' && hasNoOwnWork(plan)

/** Every step finishes the turns of earlier runs, so unfinished turns alone do not justify a step. */
export const hasNoOwnWork = ({ stages }: Pick<ReadyPlan, 'stages'>): boolean =>
  stages.every(({ kind }) => kind === 'finish-turns' || kind === 'verify')

/** The result of a planner that works out its own target. */
export interface PlannerResult {
  readonly plan: Plan
  readonly desired: TargetState
}
