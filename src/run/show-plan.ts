import type { Observed } from '../cluster/observed.js'
import { blockedFailure, requireExpectedDigest } from '../plan/blocked.js'
import type { Plan, ReadyPlan } from '../plan/plan.js'
import { publishPlan } from './deploy.js'
import type { Run } from './run.js'

/**
 * Prints a plan of one step and returns it. Such a plan depends on more than `observed`, so the report gets
 * no record to replay it. Throws Failure if the plan is blocked, or if `expect-plan` names another.
 */
export const showPlan = (run: Run, observed: Observed, plan: Plan): Promise<ReadyPlan> =>
  run.part('Plan', () => {
    const { desired } = run.inputs
    const target = { ...desired, waypoints: [], isFinal: true }
    const digest = publishPlan(run, observed, { plan, target, logLines: [] })
    run.progress.recorded = undefined
    if (plan.kind === 'blocked') throw blockedFailure(plan)
    if (desired.mode === 'do') requireExpectedDigest(digest, desired)
    return Promise.resolve(plan)
  })
