import { describe, it } from 'vitest'
import { IS_LONG_RUN } from '../long.js'
import {
  playDefragmentations,
  playMemberChanges,
  playRenewals,
  playRolls,
  playStagedRolls,
} from '../simulation/play.js'

const ROLLS = IS_LONG_RUN ? 5_000 : 2_000

describe('the invariants hold in the simulation', { timeout: 900_000 }, () => {
  it(`in ${ROLLS} random rolling changes`, () => playRolls(ROLLS))
  it('in 1000 random staged rollouts', () => playStagedRolls(1_000))
  it('in 2000 random certificate renewals', () => playRenewals(2_000))
  it('in 1000 random membership changes', () => playMemberChanges(1_000))
  it('in 1000 random defragmentations', () => playDefragmentations(1_000))
})
