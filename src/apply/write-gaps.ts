import type { WriteGap } from '../engine/driver.js'

/**
 * The pauses between acknowledged writes, in milliseconds of a monotonic clock. A write counts as failed only
 * if every endpoint was tried, which is what the user of a client with failover sees.
 */
export interface WriteGaps {
  /** Time of the last acknowledgement, or of the start if there was none yet. */
  readonly lastAt: number
  /** The longest time between two acknowledgements, not counting the gap that is still open. */
  readonly longestMs: number
  /** The time at which that gap began. */
  readonly longestFrom: number
  /** The longest such time since the current member's turn began. */
  readonly turnMs: number
  readonly failed: number
}

export const newWriteGaps = (now: number): WriteGaps => ({
  lastAt: now,
  longestMs: 0,
  longestFrom: now,
  turnMs: 0,
  failed: 0,
})

export const withAcknowledgedWrite = (gaps: WriteGaps, now: number): WriteGaps => ({
  ...gaps,
  lastAt: Math.max(gaps.lastAt, now),
  longestMs: Math.max(gaps.longestMs, now - gaps.lastAt),
  longestFrom: now - gaps.lastAt > gaps.longestMs ? gaps.lastAt : gaps.longestFrom,
  turnMs: Math.max(gaps.turnMs, now - gaps.lastAt),
})

export const withFailedWrite = (gaps: WriteGaps): WriteGaps => ({ ...gaps, failed: gaps.failed + 1 })

/** Shortens the open gap by a time in which nothing could be measured. */
export const withIgnoredTime = (gaps: WriteGaps, ms: number, now: number): WriteGaps => ({
  ...gaps,
  lastAt: Math.min(gaps.lastAt + ms, now),
})

/**
 * Resets the longest write gap that is counted per member, when the work moves on to the next member. A gap
 * that is still open counts for both members.
 */
export const withTurnGapReset = (gaps: WriteGaps): WriteGaps => ({ ...gaps, turnMs: 0 })

/**
 * Returns the longest pause between the write probe's writes since the work on the current member began, in
 * milliseconds. It includes the pause that is still open.
 */
export const longestGapInTurn = ({ lastAt, turnMs }: WriteGaps, now: number): number =>
  Math.max(turnMs, now - lastAt)

export interface LongestGap extends WriteGap {
  /** The time at which the longest gap began. */
  readonly from: number
}

/** Returns the measurements up to `now`, including the gap that is still open. */
export const writeGapSoFar = (gaps: WriteGaps, now: number): LongestGap => {
  const { longestMs, longestFrom, failed } = withAcknowledgedWrite(gaps, now)
  return { longestMs, from: longestFrom, failed }
}
