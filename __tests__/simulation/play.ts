import * as fc from 'fast-check'
import { expect } from 'vitest'
import { simulateDefragment } from './defragment.js'
import { memberScenarios, simulateMembers } from './members.js'
import { renewals, simulateRenewal } from './renew.js'
import { QUIET, type Scenario, scenarios, stagedScenarios } from './scenario.js'
import { simulate } from './simulate.js'

/** A fixed seed, so that only a code change can cause a failure. `script/simulate` tries new scenarios. */
const ROLL_SEED = 20_261_123
export const SEED = 20_261_218

/**
 * Found among 70,000 scenarios: a former leader whose new build lags comes back with entries that no other
 * member has.
 */
const AHEAD: Scenario = {
  seed: 0,
  from: '3.5.30',
  to: '3.5.30',
  behaviours: ['good', 'lags', 'lags'],
  leader: 1,
  startMs: 200,
  crashAfterMs: 200,
  soakMs: 0,
  guarded: true,
  runs: [
    {
      ...QUIET,
      events: [
        { atMs: 1419, kind: 'stop', host: 0 },
        { atMs: 4000, kind: 'stop', host: 1 },
      ],
    },
    QUIET,
  ],
}

interface Simulated {
  readonly endings: readonly string[]
  readonly violations: readonly string[]
  readonly story: readonly string[]
}

/**
 * Runs random scenarios. Expects no invariant violation, and that each of the `endings` occurs often enough.
 */
export const play = async <S>(
  among: fc.Arbitrary<S>,
  simulation: (scenario: S) => Promise<Simulated>,
  endings: readonly string[],
  parameters: fc.Parameters<[S]> & { readonly numRuns: number },
): Promise<void> => {
  const seen: string[] = []
  await fc.assert(
    fc.property(among, async (scenario) => {
      const simulated = await simulation(scenario)
      seen.push(...simulated.endings)
      expect(simulated.violations, simulated.story.join('\n')).toEqual([])
    }),
    parameters,
  )
  // Otherwise the invariants might hold only because there was no work or no fault.
  for (const ending of endings) {
    expect(seen.filter((one) => one === ending).length, ending).toBeGreaterThan(parameters.numRuns / 50)
  }
}

export const playRolls = (count: number): Promise<void> =>
  play(scenarios, simulate, ['rolled', 'stopped', 'cancelled', 'died'], {
    numRuns: count,
    seed: ROLL_SEED,
    examples: [[AHEAD]],
  })

export const playStagedRolls = (count: number): Promise<void> =>
  play(stagedScenarios, simulate, ['rolled', 'stopped', 'cancelled', 'died'], {
    numRuns: count,
    seed: ROLL_SEED,
  })

export const playRenewals = (count: number): Promise<void> =>
  play(renewals, simulateRenewal, ['rolled', 'stopped', 'cancelled', 'died'], {
    numRuns: count,
    seed: SEED,
  })

export const playDefragmentations = (count: number): Promise<void> =>
  play(scenarios, simulateDefragment, ['done', 'stopped', 'cancelled', 'died'], {
    numRuns: count,
    seed: SEED,
  })

export const playMemberChanges = (count: number): Promise<void> =>
  fc.assert(
    fc.property(memberScenarios, async (scenario) => {
      const { violations, story } = await simulateMembers(scenario)
      expect(violations, story.join('\n')).toEqual([])
    }),
    { numRuns: count, seed: SEED },
  )
