/**
 * Splits the key space into ranges that are cheap to read. etcd counts all keys up to the end of a range,
 * whatever the limit, and no write is applied meanwhile (server/storage/mvcc/index.go, Revisions). It cannot
 * limit an answer's bytes either. A range must therefore be known to be small before it is first read, and
 * no request reveals that. A sample of the database file does.
 */
import type { StatusEntry } from '../status/answers.js'
import { ALL_KEYS, type Bytes, type KeyRange } from './keys.js'

/** A sample has one key for this many bytes of the database, on average. */
export const BYTES_PER_SAMPLE = 128 * 1024
/** About 2 MiB. With this many samples, a range is hardly ever three times as large. */
const SAMPLES_PER_RANGE = 16

/** A database up to this size has so few keys and bytes that all of it is one cheap range. */
export const ONE_RANGE_BYTES = 16 * 1024 * 1024

/** A database of `ONE_RANGE_BYTES` can hold this many keys, so they are cheap to count too. */
export const MAX_KEYS_IN_RANGE = 100_000

export const fitsOneRange = (
  statuses: readonly Partial<Pick<StatusEntry, 'dbSize' | 'dbSizeInUse'>>[],
): boolean => statuses.every(({ dbSize = 0, dbSizeInUse }) => (dbSizeInUse || dbSize) <= ONE_RANGE_BYTES)

/** Returns ranges that cover all keys, in order, from the samples of one or more members. */
export const rangesFromSamples = (samples: readonly (readonly Bytes[])[]): readonly KeyRange[] => {
  const step = SAMPLES_PER_RANGE * samples.length
  const bounds = samples
    .flat()
    .sort()
    .filter((_, index) => index % step === step - 1)
  return rangesStartingAt(bounds)
}

/** Returns ranges that cover all keys, and are split at the sorted `bounds`. */
export const rangesStartingAt = (bounds: readonly Bytes[]): readonly KeyRange[] => {
  const starts = [...new Set([ALL_KEYS.from, ...bounds])]
  return starts.map((from, index) => ({ from, to: starts[index + 1] ?? ALL_KEYS.to }))
}

/** Joins each `count` neighbors of ranges that have no gaps between them. */
export const joinRanges = (ranges: readonly KeyRange[], count: number): readonly KeyRange[] =>
  ranges.flatMap(({ from }, index) =>
    index % count === 0 ? { from, to: ranges.slice(index, index + count).at(-1)!.to } : [],
  )

/** Splits sorted ranges wherever one of the sorted `cheap` ranges begins. */
export const splitRanges = (ranges: readonly KeyRange[], cheap: readonly KeyRange[]): readonly KeyRange[] =>
  ranges.flatMap(({ from, to }) => {
    const inside = cheap
      .map((range) => range.from)
      .filter((key) => key > from && (to === ALL_KEYS.to || key < to))
    return [from, ...inside].map((start, index) => ({ from: start, to: inside[index] ?? to }))
  })
