import { formatDuration } from '../../time/format.js'
import type { HostObserved } from '../observed-host.js'

/** How far a host's clock is ahead of the runner's, and the error of that measurement. */
export type ClockReading = Pick<HostObserved, 'clockSkewMs' | 'clockErrorMs'>

/** The largest tolerated clock difference. Beyond it, hosts disagree on new certificates and on leases. */
export const MAX_SKEW_MS = 5000

/** Checks whether two hosts' clocks are at most `MAX_SKEW_MS` apart, allowing for measuring errors. */
export const clocksAgree = (a: ClockReading, b: ClockReading): boolean =>
  Math.abs(a.clockSkewMs - b.clockSkewMs) - a.clockErrorMs - b.clockErrorMs <= MAX_SKEW_MS

/** Formats a clock difference: "7.0 s ahead of" if positive, otherwise "7.0 s behind". */
export const describeSkew = (ms: number): string =>
  `${formatDuration(Math.abs(ms))} ${ms > 0 ? 'ahead of' : 'behind'}`
