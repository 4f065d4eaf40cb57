/** What etcd does with a flag that it is given more than once. For most flags the last one counts. */
import type { EtcdFlag } from '../cluster/desired.js'

const isUrlList = (name: string): boolean => name.endsWith('-urls') || name === 'cors'

/**
 * Returns the value that a flag has once it is given again. A list of URLs ignores an empty value, and a URL
 * that it has already (etcd pkg/flags/unique_urls.go, Set). Feature gates add up (pkg/featuregate, Set).
 */
export const valueAfter = (before: string, { name, value }: EtcdFlag): string => {
  if (isUrlList(name)) return value === '' || before.split(',').includes(value) ? before : value
  if (name !== 'feature-gates') return value
  const gates = [before, value].flatMap((list) => list.split(',')).filter((gate) => gate !== '')
  return [...new Map(gates.map((gate) => [gate.split('=')[0], gate])).values()].join(',')
}

/** A URL that no list has. Given before another value, it empties the list, and etcd never uses it. */
const NO_URL = 'http://replaced.invalid:1'

/** Returns the flags that give a flag this value, whatever value a list of URLs had `before`. */
export const replacing = (before: string | undefined, flag: EtcdFlag): readonly EtcdFlag[] =>
  isUrlList(flag.name) && before !== undefined && valueAfter(before, flag) !== flag.value
    ? [{ name: flag.name, value: NO_URL }, flag]
    : [flag]
