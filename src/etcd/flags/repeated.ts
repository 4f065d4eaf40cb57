/** How etcd handles a flag that is given more than once. For most flags the last value takes precedence. */
import type { EtcdFlag } from '../../cluster/desired.js'

const isUrlList = (name: string): boolean => name.endsWith('-urls') || name === 'cors'

/**
 * Returns the value that etcd uses if a flag is given twice, first with the value `before`. Usually the
 * second value wins. A list of URLs stays if the second value is empty or one of its URLs (etcd
 * pkg/flags/unique_urls.go, Set). Feature gates add up (pkg/featuregate, Set).
 */
export const valueAfterRepeat = (before: string, { name, value }: EtcdFlag): string => {
  if (isUrlList(name)) return value === '' || before.split(',').includes(value) ? before : value
  if (name !== 'feature-gates') return value
  const gates = [before, value].flatMap((list) => list.split(',')).filter((gate) => gate !== '')
  return [...new Map(gates.map((gate) => [gate.split('=')[0], gate])).values()].join(',')
}

/** A URL that no list has. Given before another value, it empties the list, and etcd never uses it. */
const NO_URL = 'http://replaced.invalid:1'

/**
 * Returns the flags to append so that `flag` replaces its earlier value `before`. That is the flag itself,
 * preceded by one with a dummy URL if etcd would otherwise keep the earlier list of URLs.
 */
export const flagsToOverride = (before: string | undefined, flag: EtcdFlag): readonly EtcdFlag[] =>
  isUrlList(flag.name) && before !== undefined && valueAfterRepeat(before, flag) !== flag.value
    ? [{ name: flag.name, value: NO_URL }, flag]
    : [flag]
