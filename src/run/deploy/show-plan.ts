import type { Observed } from '../../cluster/observed.js'
import { withLayouts } from '../../cluster/request.js'
import { blockedFailure } from '../../plan/blocked.js'
import type { Plan, ReadyPlan } from '../../plan/plan.js'
import { refusedDigestFailure } from '../../plan/steps/refused-digest.js'
import type { Run } from '../run.js'
import { publishPlan } from './decide.js'
import { approvedPlan } from './expected-plan.js'

/**
 * Prints a plan of one step and returns it. The report gets no facts to replay the plan, because it depends
 * on more than `observed`. Throws Failure if the plan is blocked, or is about to be applied and does not
 * match `expect-plan`.
 */
export const showPlan = (run: Run, observed: Observed, plan: Plan): Promise<ReadyPlan> =>
  run.group('Plan', () => {
    const desired = withLayouts(run.desired)
    const target = { ...desired, laterTargets: [], isFinal: true }
    const digest = publishPlan(run, observed, { plan, target, logLines: [] })
    run.progress.recorded = undefined
    if (plan.kind === 'blocked') throw blockedFailure(plan)
    const approved = approvedPlan(run, observed, { plan, target })
    if (!approved) throw refusedDigestFailure(plan, digest, desired)
    return Promise.resolve(approved)
  })
