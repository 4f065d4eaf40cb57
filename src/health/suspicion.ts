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
  metrics: WindowedMetrics,
  all: readonly WindowedMetrics[],
  delayMs: number,
): boolean => hasSlowSyncsInWindow(metrics) || (isSyncing(metrics, all) && delayMs >= DELAYED_READ_MS)

/** Checks whether one reading of the metrics hints at a problem that a second one has to confirm. */
export const isSuspicious = (metrics: WindowedMetrics): boolean =>
  metrics.pendingProposals >= MANY_PENDING ||
  slowSyncsSinceStart(metrics, false) !== undefined ||
  (metrics.knowsTimeouts && slowRoundTrips(metrics).length > 0) ||
  hasFrequentFailures(metrics)

/** Checks whether a member's window may be too short for its rules. `all` are all members' metrics. */
export const needsLongerWindow = (metrics: WindowedMetrics, all: readonly WindowedMetrics[]): boolean =>
  slowSyncsNow(metrics) === undefined &&
  (metrics.windowMs === 0 ||
    isSyncing(metrics, all) ||
    hasSlowSyncsInWindow(metrics) ||
    hasUnconfirmedSlowness(metrics))

/** Infers a sync in progress: this member has finished none, although the cluster has writes to sync. */
const isSyncing = (metrics: WindowedMetrics, all: readonly WindowedMetrics[]): boolean =>
  // etcd records a sync only when it ends, and every member syncs every write.
  metrics.speed.logSyncs.window.samples === 0 &&
  all.some(({ pendingProposals, speed }) => pendingProposals > 0 || speed.logSyncs.window.samples > 0)
