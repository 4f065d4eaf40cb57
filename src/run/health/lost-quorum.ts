import { Failure } from '../../failure.js'
import { isBlockedByAuthentication } from '../../health/advice.js'
import { isDisruptedByRun } from '../../health/rules/maintenance.js'
import type { Site } from '../../host/site.js'
import type { Run } from '../run.js'

/**
 * Runs `check`. If it fails with no healthy endpoint, adds to the failure how to recover the quorum. Adds
 * nothing if the members were found by a search, because their data is not read then.
 */
export const withLostQuorumAdvice = async (
  run: Run,
  sites: readonly Site[],
  check: () => Promise<void>,
): Promise<void> => {
  try {
    await check()
  } catch (error) {
    const { verdict } = run.progress
    const mayHaveQuorum =
      !verdict || isBlockedByAuthentication(verdict) || verdict.endpoints.some(({ healthy }) => healthy)
    if (run.signal.aborted || !(error instanceof Failure) || mayHaveQuorum || isDisruptedByRun(verdict))
      throw error
    // The advice needs the members' data, which is not read at the paths that a search has found.
    if (sites.some(({ discovery }) => discovery)) throw error
    const { lostQuorumAdvice } = await import(/* webpackChunkName: "planner" */ './recovery-advice.js')
    throw error.withFacts(await lostQuorumAdvice(run, sites, error.facts).catch(() => ({})))
  }
}
