import { expect, it } from 'vitest'
import { IS_LONG_RUN } from '../long.js'
import { isSampled } from '../plan/rollouts/draw.js'
import { COMPLETED_ROLLOUTS, describeRollout, ROLLOUTS } from '../plan/rollouts/rollouts.js'
import { describeViolations, search } from '../plan/rollouts/search.js'
import { foreignMovesIn, movesIn } from '../plan/rollouts/sequence.js'

it.for(ROLLOUTS.map((rollout) => [describeRollout(rollout), rollout] as const))(
  'no searched sequence of events and runs violates a rule in the rollout of %s',
  { timeout: 3_600_000 },
  async ([, rollout], { annotate }) => {
    // A plan takes about 20 ms, and longer with five members. Their other stages get only the first move.
    const length = rollout.size === 3 || rollout.stopAfter === '3' ? 3 : 1
    const { violations, sequences, states, moves } = await (IS_LONG_RUN
      ? search(rollout)
      : search(rollout, (state) => movesIn(state).filter((move) => isSampled(state, move)), length))
    await annotate(`${sequences} sequences, ${states} states, ${moves} moves`)
    expect(describeViolations(violations)).toBe('')
    expect(states).toBeGreaterThan(10 * length)
  },
)

const INTERFERED = [...ROLLOUTS.filter(({ size }) => size === 3 || IS_LONG_RUN), ...COMPLETED_ROLLOUTS]

it.for(INTERFERED.map((rollout) => [describeRollout(rollout), rollout] as const))(
  'no run violates a rule after other tools have changed hosts in the rollout of %s',
  { timeout: 600_000 },
  async ([, rollout]) => {
    const { violations, states } = await search(rollout, foreignMovesIn)
    expect(describeViolations(violations)).toBe('')
    expect(states).toBeGreaterThan(10)
  },
)
