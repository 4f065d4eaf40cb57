import { configureGlobal } from 'fast-check'

// Property tests use the same cases in every run, so a rare existing bug is never blamed on a change. `SEED=1
// script/test` uses other cases, and script/fuzz and script/simulate run many.
configureGlobal({ seed: Number(process.env['SEED'] ?? 20261224) })
