/** Wraps a function so that it runs only once for each argument. */
export const memoize = <K, V>(compute: (key: K) => V): ((key: K) => V) => {
  const cache = new Map<K, V>()
  return (key) => (cache.has(key) ? cache : cache.set(key, compute(key))).get(key) as V
}
