/** A step is the work between two observations of the hosts. Its target is the state that it must reach. */

import type { TargetState, Target } from '../cluster/target.js'
import type { Plan, ReadyPlan } from './plan.js'

/** A planned step and its target. `planRun` returns this for the first step, with the whole run's plan. */
export interface PlanWithTarget {
  readonly plan: Plan
  /** If the plan is blocked, the target is filled in only as far as it is known. */
  readonly target: Target
  /** Log lines that report the values chosen for inputs that are not set. */
  readonly logLines: readonly string[]
}

/** Returns a step that reaches the state `desired`, and ends the run. */
export const finalStep = (plan: Plan, desired: TargetState): PlanWithTarget => ({
  plan,
  target: { ...desired, laterTargets: [], isFinal: true },
  logLines: [],
})

/** Marks a step as one after which the run observes the hosts and plans again. */
export const asInterim = (step: PlanWithTarget): PlanWithTarget => ({
  ...step,
  target: { ...step.target, isFinal: false },
})

export const interimStep = (plan: Plan, desired: TargetState): PlanWithTarget =>
  asInterim(finalStep(plan, desired))

export const isReadyWithWork = ({ plan }: PlanWithTarget): boolean =>
  plan.kind === 'ready' && !onlyCleansUp(plan)

export const isReadyWithoutWork = ({ plan }: PlanWithTarget): boolean =>
  plan.kind === 'ready' && onlyCleansUp(plan)

/** Checks whether a step only cleans up after an interrupted run. Every step does that, so it is not work. */
export const onlyCleansUp = ({ stages }: Pick<ReadyPlan, 'stages'>): boolean =>
  stages.every(({ kind }) => kind === 'finish-turns' || kind === 'verify') // Outstanding hooks and checks.

/** The result of a planner that works out its own target. */
export interface PlannerResult {
  readonly plan: Plan
  readonly desired: TargetState
}
