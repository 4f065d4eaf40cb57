import { it } from 'vitest'
import { playRenewals } from './play.js'

// slow/simulations.test.ts plays more of them.
it('renewals of certificates in a simulated world hold the invariants in 200 random scenarios', () =>
  playRenewals(200))
