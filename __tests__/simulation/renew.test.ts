import { it } from 'vitest'
import { playRenewals } from './play.js'

// slow/simulations.test.ts runs more scenarios.
it('simulated certificate renewals hold the invariants in 200 random scenarios', () => playRenewals(200))
