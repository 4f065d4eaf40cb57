/** Wraps a function so that it runs once for each argument. */
export const remembered = <K, V>(make: (key: K) => V): ((key: K) => V) => {
  const made = new Map<K, V>()
  return (key) => (made.has(key) ? made : made.set(key, make(key))).get(key) as V
}
