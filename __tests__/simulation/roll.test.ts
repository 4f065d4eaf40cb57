import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { IS_LONG_RUN } from '../long.js'
import { QUIET, type Scenario, scenarios } from './scenario.js'
import { simulate } from './simulate.js'

const ROLLS = IS_LONG_RUN ? 5_000 : 2_000
/** The same ones each time, so that a change that breaks a law is to blame; `script/simulate` tries new ones. */
const SEED = 20_261_123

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

describe('rolls in a simulated world', () => {
  it(`holds the laws in ${ROLLS} random scenarios`, async () => {
    const endings = new Map<string, number>()
    await fc.assert(
      fc.asyncProperty(scenarios, async (scenario) => {
        const simulated = await simulate(scenario)
        for (const ending of simulated.endings) endings.set(ending, (endings.get(ending) ?? 0) + 1)
        expect(simulated.violations, simulated.story.join('\n')).toEqual([])
      }),
      { numRuns: ROLLS, seed: SEED, examples: [[AHEAD]] },
    )
    console.log(`${ROLLS} scenarios, runs in them: ${JSON.stringify(Object.fromEntries(endings))}`)
    // Else the laws would hold for want of rolls, or of faults.
    for (const ending of ['rolled', 'stopped', 'cancelled', 'died']) {
      expect(endings.get(ending)).toBeGreaterThan(ROLLS / 50)
    }
  }, 300_000)
})
