import { configureGlobal } from 'fast-check'

// Property tests try the same cases in every run, so that a change is never blamed for a rare case that was there before. SEED=1 script/test tries
// others; script/fuzz and script/simulate try many.
configureGlobal({ seed: Number(process.env['SEED'] ?? 20261224) })
