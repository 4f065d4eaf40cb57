import fc from 'fast-check'
import { expect } from 'vitest'
import { simulateDefragment } from './defragment.js'
import { memberScenarios, simulateMembers } from './members.js'
import { renewals, simulateRenewal } from './renew.js'
import { QUIET, type Scenario, scenarios, stagedScenarios } from './scenario.js'
import { simulate } from './simulate.js'

/** The same scenarios each time, so that a change that breaks an invariant is to blame; `script/simulate` tries new ones. */
const ROLL_SEED = 20_261_123
export const SEED = 20_261_218

/** Found among 70,000: a member that led, and whose new build gets nothing new, comes back with entries that nobody else has. */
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

/** Plays random scenarios, expects that none breaks an invariant, and that runs end in each of the `endings` often enough. */
export const play = async <S>(
  among: fc.Arbitrary<S>,
  simulation: (scenario: S) => Promise<Simulated>,
  endings: readonly string[],
  parameters: fc.Parameters<[S]> & { readonly numRuns: number },
): Promise<void> => {
  const seen: string[] = []
  await fc.assert(
    fc.asyncProperty(among, async (scenario) => {
      const simulated = await simulation(scenario)
      seen.push(...simulated.endings)
      expect(simulated.violations, simulated.story.join('\n')).toEqual([])
    }),
    parameters,
  )
  // Else the invariants would hold for want of work, or of faults.
  for (const ending of endings) {
    expect(seen.filter((one) => one === ending).length, ending).toBeGreaterThan(parameters.numRuns / 50)
  }
}

/** Expects that so many random rolls hold the invariants. */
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

/** Expects that so many random renewals of certificates hold the invariants. */
export const playRenewals = (count: number): Promise<void> =>
  play(renewals, simulateRenewal, ['rolled', 'stopped', 'cancelled', 'died'], {
    numRuns: count,
    seed: SEED,
  })

/** Expects that so many random defragmentations hold the invariants. */
export const playDefragmentations = (count: number): Promise<void> =>
  play(scenarios, simulateDefragment, ['done', 'stopped', 'cancelled', 'died'], {
    numRuns: count,
    seed: SEED,
  })

/** Expects that so many random changes of members hold the invariants. */
export const playMemberChanges = (count: number): Promise<void> =>
  fc.assert(
    fc.asyncProperty(memberScenarios, async (scenario) => {
      const { violations, story } = await simulateMembers(scenario)
      expect(violations, story.join('\n')).toEqual([])
    }),
    { numRuns: count, seed: SEED },
  )
