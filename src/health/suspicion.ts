import { hasFrequentFailures } from './rules/requests.js'
import { slowSyncsSinceStart } from './rules/slow-disk.js'
import { slowRoundTrips } from './rules/slow-link.js'
import type { MetricsSignal } from './signals.js'

/** A disk that keeps up leaves only a few proposals waiting, even under load. */
const MANY_PENDING = 10

/** Checks whether one reading of the metrics hints at a problem that a second one has to confirm. */
export const isSuspicious = (signal: MetricsSignal): boolean =>
  signal.pendingProposals >= MANY_PENDING ||
  slowSyncsSinceStart(signal, false) !== undefined ||
  (signal.knowsTimeouts && slowRoundTrips(signal).length > 0) ||
  hasFrequentFailures(signal)
