import { expect, it } from 'vitest'
import { IS_LONG_RUN } from '../long.js'
import { isSampled } from '../plan/rollouts/draw.js'
import { describeRollout, ROLLOUTS } from '../plan/rollouts/rollouts.js'
import { describeViolations, search } from '../plan/rollouts/search.js'

it.for(ROLLOUTS.map((rollout) => [describeRollout(rollout), rollout] as const))(
  'no sequence of up to three events and runs violates a rule in the rollout of %s',
  { timeout: 3_600_000 },
  async ([, rollout], { annotate }) => {
    const { violations, sequences, states, moves } = await search(
      rollout,
      IS_LONG_RUN ? undefined : isSampled,
    )
    await annotate(`${sequences} sequences, ${states} states, ${moves} moves`)
    expect(describeViolations(violations)).toBe('')
    expect(states).toBeGreaterThan(50)
  },
)
