import { it } from 'vitest'
import { playRolls } from './play.js'

// slow/simulations.test.ts plays more of them.
it('rolls in a simulated world hold the invariants in 200 random scenarios', () => playRolls(200))
