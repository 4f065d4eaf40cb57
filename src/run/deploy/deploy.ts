/** The operations `deploy` and `defrag`, and their plans. */
import type { ReadyPlan } from '../../plan/plan.js'
import { withFailureExplained } from '../ending/why-it-failed.js'
import { type Observation, withCluster } from '../observation.js'
import { type Run, withDesired } from '../run.js'
import type { Decision } from './decide.js'
import { requireDeployToPass } from './requirements.js'
import { observeUntilUnblocked } from './settle.js'
import { approveStep, hasAbandonedFiles, newStepApplier, planStep, verifyAndFinish } from './step.js'

/** Brings the hosts to the state that the inputs describe, one step at a time. Throws Failure. */
export const deploy = (initialRun: Run, withObserver = withCluster): Promise<void> =>
  withObserver(initialRun, async (observe) => {
    const apply = newStepApplier()
    for (let previous: Decision | undefined; ;) {
      const observation = await observeUntilUnblocked(observe)
      const { observed, decision } = await observation.run.group(
        previous ? 'Plan the rest' : 'Plan',
        async () => {
          const proposal = await planStep(observation, previous)
          return { ...proposal, decision: await approveStep(observation, proposal, previous) }
        },
      )
      // The stages need the members' histories, which planning has added to `observed`.
      const step = await apply({ ...observation, observed }, decision, previous)
      if (step.wasCleanup) continue
      if (decision.target.isFinal) {
        await verifyAndFinish(step)
        return recordRemaining(observation.run, decision.plan)
      }
      previous = decision
    }
  })

/**
 * Shows what `deploy` or `defrag` would do, with the digest for `expect-plan`, and fetches the releases that
 * it needs. Changes no host and holds no lock: changes of another run show in the digest. Throws Failure if
 * the operation would refuse, or end with an unhealthy cluster.
 */
export const showDeployPlan = (initialRun: Run): Promise<void> =>
  withCluster(initialRun, async (observe) => {
    const observation = await observe()
    recordRemaining(observation.run, (await planAndShow(observation)).plan)
  })

const planAndShow = async (observation: Observation): Promise<Decision> => {
  const decision = await observation.run.group('Plan', async () =>
    approveStep(observation, await planStep(observation)),
  )
  await requireDeployToPass(observation, decision.plan)
  return decision
}

const recordRemaining = ({ desired, progress }: Run, { remaining = [], openEnd }: ReadyPlan): void => {
  if (desired.operation === 'deploy' && openEnd === undefined) progress.remaining = remaining
}

/**
 * Shows the plan of a deploy. If the plan leaves nothing to do on any host, no lock is needed, so this also
 * finishes the deploy from the same observation, in the run that `begin` returns. Returns whether it finished
 * the deploy. Throws Failure.
 */
export const planOrFinishDeploy = async (planning: Run, begin: () => Run): Promise<boolean> => {
  let isFinished = false
  await withCluster(planning, async (observe) => {
    const observation = await observe()
    const { plan, target } = await planAndShow(observation)
    if (plan.stages.length > 0 || !target.isFinal || hasAbandonedFiles(observation.observed)) return
    const run = withDesired(begin(), { ...observation.run.desired, mode: 'do' })
    run.progress.before = planning.progress.before
    const sameObservation = (): Promise<Observation> => Promise.resolve({ ...observation, run })
    await withFailureExplained(run, observation.sites, () => deploy(run, (_, work) => work(sameObservation)))
    isFinished = true
  })
  return isFinished
}
