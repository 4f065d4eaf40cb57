/** Decides whether the metrics are read again. A healthy cluster must not pay for that. */
import { isFrequent, MINUTE_MS } from './metrics.js'
import { hasFrequentFailures, hasTooFewSlowRequests } from './rules/requests.js'
import { hasSlowSyncsInWindow, slowSyncsNow, slowSyncsSinceStart } from './rules/slow-disk.js'
import { slowRoundTrips } from './rules/slow-link.js'
import type { MetricsSignal } from './signals.js'

/** A disk that keeps up leaves only a few proposals waiting, even under load. */
const MANY_PENDING = 10

const SEVERAL_SYNCS = 3

/** A read waits for the sync that is in progress, so on average for half of a slow one. */
const DELAYED_READ_MS = 15

/**
 * Checks whether a disk may just have become slow. `delayMs` is how much longer than usual a read of this
 * check took on that member. Without it, the onset looks like a few old syncs on a member that has run for
 * months.
 */
export const mayHaveBecomeSlow = (signal: MetricsSignal, delayMs: number): boolean =>
  (signal.slowSyncs > 0 && delayMs >= DELAYED_READ_MS) ||
  (signal.slowSyncs >= SEVERAL_SYNCS && isFrequent(signal.slowSyncs, signal, MINUTE_MS))

/** Checks whether one reading of the metrics hints at a problem that a second one has to confirm. */
export const isSuspicious = (signal: MetricsSignal): boolean =>
  signal.pendingProposals >= MANY_PENDING ||
  slowSyncsSinceStart(signal, false) !== undefined ||
  (signal.knowsTimeouts && slowRoundTrips(signal).length > 0) ||
  hasFrequentFailures(signal)

/** Checks whether a member's window may be too short for its rules. `all` are the signals of all members. */
export const needsLongerWindow = (signal: MetricsSignal, all: readonly MetricsSignal[]): boolean => {
  if (slowSyncsNow(signal) !== undefined) return false
  // etcd records a sync only when it ends, and every member syncs every write.
  const isSyncing =
    signal.speed.logSyncs.window.samples === 0 &&
    all.some(({ pendingProposals, speed }) => pendingProposals > 0 || speed.logSyncs.window.samples > 0)
  return isSyncing || hasSlowSyncsInWindow(signal) || hasTooFewSlowRequests(signal)
}
