/** Limits the memory of a long search. It rarely returns to a state that it has left long ago. */
const MAX_RESULTS = 5000

/** Returns a function that calls `compute` only for a key that it has not seen recently. */
export const memoized = <A extends readonly unknown[], R>(
  keyOf: (...args: A) => string,
  compute: (...args: A) => R,
): ((...args: A) => R) => {
  const results = new Map<string, R>()
  return (...args) => {
    const key = keyOf(...args)
    if (results.has(key)) return results.get(key)!
    if (results.size >= MAX_RESULTS) results.clear()
    const result = compute(...args)
    results.set(key, result)
    return result
  }
}
