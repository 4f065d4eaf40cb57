import { it } from 'vitest'
import { playRolls } from './play.js'

// slow/simulations.test.ts runs more scenarios.
it('simulated rolling changes hold the invariants in 200 random scenarios', () => playRolls(200))
