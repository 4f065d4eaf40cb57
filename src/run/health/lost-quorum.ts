import { Failure, type FailureFacts, kindsOf, runOf } from '../../failure.js'
import { cannotBeJudged } from '../../health/advice.js'
import type { Site } from '../../host/site.js'
import { observe } from '../../observe/observe.js'
import { describeFinding, findingsAsProblems } from '../../plan/blocked.js'
import { recoveryOptions } from '../../plan/recovery/lost-quorum.js'
import { startedByDeploy } from '../../plan/recovery/stopped.js'
import type { Run } from '../run.js'

/**
 * Runs the health check `judge`. If it fails with no healthy endpoint, adds to the failure how to recover the
 * quorum. Adds nothing if the members were found by a search, because their data is not read then.
 */
export const withLostQuorumAdvice = async (
  run: Run,
  sites: readonly Site[],
  judge: () => Promise<void>,
): Promise<void> => {
  try {
    await judge()
  } catch (error) {
    const { verdict } = run.progress
    const serves = !verdict || cannotBeJudged(verdict) || verdict.endpoints.some(({ healthy }) => healthy)
    if (run.signal.aborted || !(error instanceof Failure) || serves) throw error
    // The advice needs the members' data, which is not read at found places.
    if (sites.some(({ discovery }) => discovery)) throw error
    throw error.withFacts(await lostQuorumAdvice(run, sites, error.facts).catch(() => ({})))
  }
}

const lostQuorumAdvice = async (
  { inputs: { desired }, startedAt }: Run,
  sites: readonly Site[],
  { each = [], kinds = [] }: FailureFacts,
): Promise<Partial<FailureFacts>> => {
  const members = desired.members.filter(({ name }) => sites.some(({ member }) => member === name))
  const observed = await observe({ ...desired, members }, sites)
  const started = startedByDeploy(desired, observed, startedAt)
  if (started.length > 0) {
    return {
      next: `operation deploy starts ${started.join(', ')} with the data that is there`,
      nextRun: runOf('deploy'),
    }
  }
  const options = recoveryOptions(desired, observed)
  if (options.length === 0) return {}
  return {
    each: [...each, ...options.map(describeFinding)],
    problems: findingsAsProblems(options),
    kinds: [...kinds, ...kindsOf(options)],
  }
}
