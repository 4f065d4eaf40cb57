/** Checks booleans, integers and durations. Their types are the same in every release from 3.4.0 to 3.7.1. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { MAX_INT64, parseGoBoolean, parseDurationNs, parseGoInteger } from '../flags/go-syntax.js'
import { flagValueType } from '../settings/config-keys.js'
import { isSinceMinor, type Objection, type StartContext } from './context.js'

type Range = readonly [min: bigint, max: bigint]

/** etcd is released only for architectures on which Go's int has 64 bits. */
const SIGNED: Range = [-MAX_INT64 - 1n, MAX_INT64]
const UNSIGNED: Range = [0n, 2n ** 64n - 1n]

/** Integer flags that are not UNSIGNED, without `experimental-` (server/embed/config.go, AddFlags). */
const RANGES: ReadonlyMap<string, Range> = new Map([
  ['backend-batch-limit', SIGNED],
  ['compaction-batch-limit', SIGNED],
  ['distributed-tracing-sampling-rate', SIGNED],
  ['max-learners', SIGNED],
  ['quota-backend-bytes', SIGNED],
  ['max-concurrent-streams', [0n, 2n ** 32n - 1n]],
  // server/embed/config.go, Validate: maxElectionMs must hold five heartbeats.
  ['election-timeout', [5n, 50_000n]],
  ['heartbeat-interval', [1n, 10_000n]],
])

/** Converts `8GB` or `1.5Gi` to bytes. Like etcd's documentation, it counts 1024 MB to a GB. */
const intendedBytes = (text: string): number => {
  const [, amount, prefix = ''] = /^([\d.]+)(?:([kmgt])i?)?b?$/i.exec(text) ?? []
  return Math.round(Number(amount) * 1024 ** ['', 'k', 'm', 'g', 't'].indexOf(prefix.toLowerCase()))
}

/** The units of integer flags, each with a conversion for a value that was written with a unit. */
const INTEGER_UNITS: readonly (readonly [flags: RegExp, unit: string, convert: (text: string) => number])[] =
  [
    [/-bytes$/, 'bytes', intendedBytes],
    [/-megabytes$/, 'megabytes', (text) => intendedBytes(text) / 1024 ** 2],
    [/-(?:interval|timeout|wait)$/, 'milliseconds', (text) => Number(parseDurationNs(text)) / 1e6],
    [/-ttl$/, 'seconds', (text) => Number(parseDurationNs(text)) / 1e9],
  ]

const checkInteger = ({ name, value }: EtcdFlag): Objection | undefined => {
  const [min, max] = RANGES.get(name.replace(/^experimental-/, '')) ?? UNSIGNED
  const isInRange = (number: number | bigint): boolean => number >= min && number <= max
  const rangeAdvice = `use a number from ${min} to ${max}`
  const parsed = parseGoInteger(value)
  if (parsed !== undefined && !isInRange(parsed)) return { problem: 'is out of range', next: rangeAdvice }
  // strconv.ParseUint accepts no sign.
  if (parsed !== undefined)
    return min >= 0n && /^[+-]/.test(value)
      ? { problem: 'must not have a sign', next: `use ${parsed}` }
      : undefined
  const [, unit, convert] = INTEGER_UNITS.find(([flags]) => flags.test(name)) ?? []
  const plain = value === '' ? NaN : Number(value.replace(/,(?=\d{3})/g, ''))
  const intended = Number.isNaN(plain) ? (convert?.(value) ?? NaN) : plain
  const problem = /^0\d+$/.test(value)
    ? 'starts with 0, so etcd reads it as an invalid octal number'
    : `is not a whole number${unit === undefined ? '' : ` of ${unit}`}`
  if (!Number.isSafeInteger(intended)) return { problem, next: 'use only digits' }
  return { problem, next: isInRange(intended) ? `use ${intended}` : rangeAdvice }
}

export const durationAdvice = (value: string): string => {
  if (/^\d{1,6}$/.test(value)) return `add a unit, as in ${value}ms, ${value}s or ${value}m`
  const [, days] = /^(\d{1,4})d(?:ays?)?$/i.exec(value) ?? []
  if (days !== undefined) return `use ${Number(days) * 24}h`
  const [, amount, unit] =
    /^(\d{1,6})(ms|s|sec|second|min|minute|h|hr|hour)s?$/.exec(value.toLowerCase()) ?? []
  return unit === undefined
    ? 'use a number with the unit ms, s, m or h, as in 1h30m'
    : `use ${amount}${unit === 'ms' ? unit : unit.charAt(0)}`
}

const checkDuration = ({ name, value }: EtcdFlag): Objection | undefined => {
  const parsed = parseDurationNs(value)
  if (parsed === undefined) return { problem: 'is not a duration', next: durationAdvice(value) }
  // server/embed/config.go, Validate
  return name.endsWith('compact-hash-check-time') && parsed <= 0n
    ? { problem: 'must be greater than zero', next: 'use a duration such as 1m' }
    : undefined
}

const booleanAdvice = (value: string): string => {
  if (/^(?:y|yes|on|enabled?|true)$/i.test(value)) return 'use true'
  return /^(?:n|no|off|disabled?|false)$/i.test(value) ? 'use false' : 'use true or false'
}

/** Checks values that etcd 3.6 and later parse, but cannot start with. */
const checkLowerBound = ({ name, value }: EtcdFlag): Objection | undefined => {
  // server/etcdserver/api/membership/cluster.go, ValidateMaxLearnerConfig
  if (name === 'max-learners' && Number(parseGoInteger(value)) < 0)
    return { problem: 'must not be negative', next: 'use 1 or more' }
  // server/etcdserver/server.go: the ticker of monitorKVHash panics, and publishV3 never succeeds.
  if (name.endsWith('corrupt-check-time') && Number(parseDurationNs(value)) < 0)
    return { problem: 'must not be negative', next: 'use 0 to disable the check' }
  return name === 'max-request-bytes' && parseGoInteger(value) === 0n
    ? { problem: 'rejects every request', next: 'use a size such as 10485760' }
    : undefined
}

/** Returns why a value does not fit its flag's type or range. Flags of other types always pass. */
export const checkScalar = (flag: EtcdFlag, context: StartContext): Objection | undefined => {
  const tooLow = isSinceMinor(context, '3.6') && checkLowerBound(flag)
  if (tooLow) return tooLow
  const type = flagValueType(flag.name)
  if (type === 'number') return checkInteger(flag)
  if (type === 'duration') return checkDuration(flag)
  return type === 'boolean' && parseGoBoolean(flag.value) === undefined
    ? { problem: 'is not a boolean', next: booleanAdvice(flag.value) }
    : undefined
}
