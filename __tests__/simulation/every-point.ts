import { expect } from 'vitest'
import { simulateDefragment } from './defragment.js'
import { simulateMembers } from './members.js'
import { type Fault, QUIET, type RunOfScenario, type Scenario } from './scenario.js'
import { type Simulated, simulate } from './simulate.js'

type Simulation = (runs: readonly RunOfScenario[]) => Promise<Pick<Simulated, 'violations' | 'story'>>

export const threeMembers = (to: string, runs: readonly RunOfScenario[]): Scenario => ({
  seed: 1,
  from: '3.5.30',
  to,
  behaviours: ['good', 'good', 'good'],
  leader: 0,
  startMs: 200,
  crashAfterMs: 200,
  soakMs: 2_000,
  guarded: true,
  checksSoak: true,
  runs,
})

const seats = (...hosts: readonly number[]) => Array.from({ length: 7 }, (_, host) => hosts.includes(host))

const SIMULATIONS = {
  'patch upgrade': (runs) => simulate(threeMembers('3.5.33', runs)),
  'minor upgrade': (runs) => simulate(threeMembers('3.6.14', runs)),
  'staged upgrade': (runs) => simulate({ ...threeMembers('3.6.14', runs), stages: [1, 'all-but-one'] }),
  defragmentation: (runs) => simulateDefragment(threeMembers('3.5.30', runs)),
  'change of members': (runs) =>
    simulateMembers({
      seed: 1,
      from: seats(0, 1, 2),
      to: seats(0, 3, 4),
      wiped: [],
      stalled: [],
      saved: true,
      old: [],
      runs,
    }),
} satisfies Record<string, Simulation>

export interface Sweep {
  readonly operation: keyof typeof SIMULATIONS
  /** At a hook, `lost-before` is a hook that fails, and `lost-after` one that fails after its work. */
  readonly kind: Fault['kind']
  /** Whether the disturbed run and the run after it have hooks. */
  readonly hooks: readonly [first: boolean, next: boolean]
}

/** Beyond the last call of any of these runs. */
const MAX_CALLS = 400

/** Injects a fault at each driver call in turn, one per run, and expects the following run to finish. */
export const playEveryPoint = async ({ operation, kind, hooks: [first, next] }: Sweep): Promise<void> => {
  const play = (faults: readonly Fault[]) =>
    SIMULATIONS[operation]([
      { ...QUIET, hooks: first, faults },
      { ...QUIET, hooks: next },
    ])
  const undisturbed = (await play([])).story.join('\n')
  let unchanged = 0
  // A fault at a sleep or an observation may leave no trace, but a long series of those is past the run's end.
  for (let call = 1; unchanged < 30; call++) {
    const { violations, story } = await play([{ call, kind }])
    expect(violations, `call ${call}\n${story.join('\n')}`).toEqual([])
    unchanged = story.join('\n') === undisturbed ? unchanged + 1 : 0
    expect(call).toBeLessThan(MAX_CALLS)
    if (call === 30) expect(unchanged).toBeLessThan(30)
  }
}
