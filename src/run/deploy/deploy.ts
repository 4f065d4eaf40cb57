/** The operations `deploy` and `defrag`, and their plans. */
import type { ReadyPlan } from '../../plan/plan.js'
import { withFailureExplained } from '../ending/why-it-failed.js'
import { type Observation, withCluster } from '../observation.js'
import { type Run, runFor } from '../run.js'
import type { Decision } from './decide.js'
import { requireDeployToPass } from './requirements.js'
import { observeUntilSettled } from './settle.js'
import { approveStep, hasAbandonedFiles, newStepApplier, planStep, verifyAndFinish } from './step.js'

/** Brings the hosts to the state that the inputs describe, one step at a time. Throws Failure. */
export const deploy = (asked: Run, withObserver = withCluster): Promise<void> =>
  withObserver(asked, async (observe) => {
    const apply = newStepApplier()
    for (let previous: Decision | undefined; ;) {
      const seen = await observeUntilSettled(observe)
      const { observed, decision } = await seen.run.part(previous ? 'Plan the rest' : 'Plan', async () => {
        const proposal = await planStep(seen, previous)
        return { ...proposal, decision: await approveStep(seen, proposal, previous) }
      })
      // The stages need the histories that only the planning has read.
      const step = await apply({ ...seen, observed }, decision, previous)
      if (step.wasCleanup) continue
      if (decision.target.isFinal) {
        await verifyAndFinish(step)
        return recordRemaining(seen.run, decision.plan)
      }
      previous = decision
    }
  })

/**
 * Shows what `deploy` or `defrag` would do, with the digest for `expect-plan`, and fetches the releases that
 * it needs. Changes no host and holds no lock: changes of another run show in the digest. Throws Failure if
 * the operation would refuse, or end with an unhealthy cluster.
 */
export const showDeployPlan = (asked: Run): Promise<void> =>
  withCluster(asked, async (observe) => {
    const seen = await observe()
    recordRemaining(seen.run, (await showPlanOf(seen)).plan)
  })

const showPlanOf = async (seen: Observation): Promise<Decision> => {
  const decision = await seen.run.part('Plan', async () => approveStep(seen, await planStep(seen)))
  await requireDeployToPass(seen.run, seen.observed, decision.plan)
  return decision
}

const recordRemaining = ({ inputs, progress }: Run, { remaining = [], openEnd }: ReadyPlan): void => {
  if (inputs.desired.operation === 'deploy' && openEnd === undefined) progress.remaining = remaining
}

/**
 * Shows the plan of a deploy. If the plan leaves nothing to do on any host, so that no lock is needed,
 * finishes the deploy from the same observation, as the run that `begin` returns. Returns whether it finished
 * the deploy. Throws Failure.
 */
export const planOrFinishDeploy = async (planning: Run, begin: () => Run): Promise<boolean> => {
  let isFinished = false
  await withCluster(planning, async (observe) => {
    const seen = await observe()
    const { plan, target } = await showPlanOf(seen)
    if (plan.stages.length > 0 || !target.isFinal || hasAbandonedFiles(seen.observed)) return
    const run = runFor(begin(), { ...seen.run.inputs.desired, mode: 'do' })
    run.progress.before = planning.progress.before
    const sameObservation = (): Promise<Observation> => Promise.resolve({ ...seen, run })
    await withFailureExplained(run, seen.sites, () => deploy(run, (_, work) => work(sameObservation)))
    isFinished = true
  })
  return isFinished
}
