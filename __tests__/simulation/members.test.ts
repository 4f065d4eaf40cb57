import { expect, it } from 'vitest'
import { simulateMembers } from './members.js'
import { playMemberChanges } from './play.js'

// slow/simulations.test.ts runs more scenarios.
it('simulated membership changes hold the invariants in 150 random scenarios', () => playMemberChanges(150))

it('a simulated member removal whose reply was lost is not retried if another member went down after the health check', async () => {
  const voters = (...those: readonly number[]) => [0, 1, 2, 3, 4, 5, 6].map((at) => those.includes(at))
  const scenario = {
    from: voters(0, 1, 2, 3, 6),
    to: voters(0, 3, 6),
    wiped: [],
    stalled: [],
    saved: false,
    old: [],
    runs: [
      {
        faults: [{ call: 38, kind: 'lost-after' as const }],
        events: [{ atMs: 23, kind: 'reboot' as const, host: 0 }],
        hooks: false,
        delayMs: 685,
      },
    ],
  }
  const each = await Promise.all([...Array(10).keys()].map((seed) => simulateMembers({ seed, ...scenario })))
  expect(each.flatMap(({ violations }) => violations)).toEqual([])
})
