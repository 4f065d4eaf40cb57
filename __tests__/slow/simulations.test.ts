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

describe('the invariants hold in a simulated world', { timeout: 900_000 }, () => {
  it(`in ${ROLLS} random rolls`, () => playRolls(ROLLS))
  it('in 1000 random staged rollouts', () => playStagedRolls(1_000))
  it('in 2000 random renewals of certificates', () => playRenewals(2_000))
  it('in 1000 random changes of members', () => playMemberChanges(1_000))
  it('in 1000 random defragmentations', () => playDefragmentations(1_000))
})
