/** Decides whether the metrics hint at a problem. Only then does a check wait for a second reading. */
import { hasFrequentFailures, hasUnconfirmedSlowness } from './rules/requests.js'
import { hasSlowSyncsInWindow, slowSyncsNow, slowSyncsSinceStart } from './rules/slow-disk.js'
import { slowRoundTrips } from './rules/slow-link.js'
import type { WindowedMetrics } from './readings.js'

/** A disk that keeps up leaves only a few proposals waiting, even under load. */
const MANY_PENDING = 10

/** A read waits for the sync in progress, so a slow sync delays it by half of its duration on average. */
const DELAYED_READ_MS = 15

/**
 * Checks whether a disk may have just become slow, using only the short window of the probe. The counters
 * since the start cannot show this: on a member that has run for months, a few slow syncs could be old.
 * `delayMs` is how much longer than usual this check's read took on the member.
 */
export const mayHaveBecomeSlow = (
  signal: WindowedMetrics,
  all: readonly WindowedMetrics[],
  delayMs: number,
): boolean => hasSlowSyncsInWindow(signal) || (isSyncing(signal, all) && delayMs >= DELAYED_READ_MS)

/** Checks whether one reading of the metrics hints at a problem that a second one has to confirm. */
export const isSuspicious = (signal: WindowedMetrics): boolean =>
  signal.pendingProposals >= MANY_PENDING ||
  slowSyncsSinceStart(signal, false) !== undefined ||
  (signal.knowsTimeouts && slowRoundTrips(signal).length > 0) ||
  hasFrequentFailures(signal)

/** Checks whether a member's window may be too short for its rules. `all` are the signals of all members. */
export const needsLongerWindow = (signal: WindowedMetrics, all: readonly WindowedMetrics[]): boolean =>
  slowSyncsNow(signal) === undefined &&
  (signal.windowMs === 0 ||
    isSyncing(signal, all) ||
    hasSlowSyncsInWindow(signal) ||
    hasUnconfirmedSlowness(signal))

/** Infers a sync in progress: this member has finished none, although the cluster has writes to sync. */
const isSyncing = (signal: WindowedMetrics, all: readonly WindowedMetrics[]): boolean =>
  // etcd records a sync only when it ends, and every member syncs every write.
  signal.speed.logSyncs.window.samples === 0 &&
  all.some(({ pendingProposals, speed }) => pendingProposals > 0 || speed.logSyncs.window.samples > 0)
