/** Returns NaN for an empty list. */
export const median = (values: readonly number[]): number => {
  const sorted = [...values].sort((a, b) => a - b)
  const middle = sorted.slice(Math.ceil(sorted.length / 2) - 1, Math.floor(sorted.length / 2) + 1)
  return middle.reduce((sum, value) => sum + value, 0) / middle.length
}

/** Formats values as `median (min-max)`, a single value as itself, and an empty list as a dash. */
export const spread = (values: readonly number[], digits = 0): string => {
  const show = (value: number): string => value.toFixed(digits)
  if (values.length <= 1) return values[0] === undefined ? '–' : show(values[0])
  return `${show(median(values))} (${show(Math.min(...values))}-${show(Math.max(...values))})`
}

/**
 * Divides each value by the other value of the same round, which cancels out drift in the machine's speed.
 */
export const ratios = (values: readonly number[], others: readonly number[]): readonly number[] =>
  values.flatMap((value, round) => {
    const other = others[round]
    return other === undefined ? [] : [value / other]
  })

/** Returns the longest interval between two neighboring times, in whole milliseconds. */
export const longestGap = (times: readonly number[]): number =>
  Math.round(
    times
      .toSorted((a, b) => a - b)
      .reduce((most, time, at, sorted) => Math.max(most, time - (sorted[at - 1] ?? time)), 0),
  )

/** The chance that an equally fast bundle loses this many rounds in a row is 1 in 32. */
const MIN_ROUNDS = 5

/** Reports a difference only if every round shows it. */
export const verdict = (
  found: readonly number[],
): 'slower' | 'faster' | 'inconclusive' | 'too few rounds' => {
  if (found.length < MIN_ROUNDS) return 'too few rounds'
  if (found.every((ratio) => ratio > 1)) return 'slower'
  return found.every((ratio) => ratio < 1) ? 'faster' : 'inconclusive'
}

export const MAX_RATIO = 1.1

/** Checks whether the median of enough rounds is more than 10% slower. */
export const isRegression = (found: readonly number[]): boolean =>
  found.length >= MIN_ROUNDS && median(found) > MAX_RATIO

export interface Point {
  readonly x: number
  readonly y: number
}

/** Returns the slope of the least-squares line, or NaN if all points have the same x. */
export const slope = (points: readonly Point[]): number => {
  const mean = (pick: (point: Point) => number): number =>
    points.reduce((sum, point) => sum + pick(point), 0) / points.length
  const [x, y] = [mean((point) => point.x), mean((point) => point.y)]
  const [shared, own] = points.reduce(
    ([xy, xx], point) => [xy + (point.x - x) * (point.y - y), xx + (point.x - x) ** 2],
    [0, 0],
  )
  return shared / own
}
