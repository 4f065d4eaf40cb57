/** Parses values as Go's flag package does. Each parser returns undefined where Go returns an error. */
import { trimStartMatching } from '../../text.js'
import { isGoFalse } from './catalogue.js'

export const MAX_INT64 = 2n ** 63n - 1n

/** Follows strconv.ParseBool. */
export const parseGoBoolean = (text: string): boolean | undefined => {
  if (isGoFalse(text)) return false
  return /^(?:1|t|T|true|TRUE|True)$/.test(text) ? true : undefined
}

/** This many digits overflow 64 bits in every base. The limit keeps the conversion fast. */
const MAX_DIGITS = 65

const digitsToBigInt = (digits: string, basePrefix = ''): bigint =>
  BigInt(`${basePrefix}0${trimStartMatching(digits, /0/).slice(0, MAX_DIGITS)}`)

/**
 * Follows strconv.ParseInt with base 0, which accepts `0x10`, `0b11`, `0o17`, `1_000`, and `017` as octal.
 * The caller checks the range.
 */
export const parseGoInteger = (text: string): bigint | undefined => {
  const [, sign, literal] = /^([+-]?)(0x[\da-f_]+|0b[01_]+|0o[0-7_]+|0[0-7_]*|[1-9][\d_]*)$/i.exec(text) ?? []
  if (literal === undefined || /__|_$/.test(literal)) return undefined
  const digits = literal.replaceAll('_', '')
  const size = /^0[xbo]/i.test(digits)
    ? digitsToBigInt(digits.slice(2), digits.slice(0, 2))
    : digitsToBigInt(digits, digits.startsWith('0') ? '0o' : '')
  return sign === '-' ? -size : size
}

/** Nanoseconds in each unit, largest first. Go accepts both the micro sign and the Greek letter mu. */
export const DURATION_UNITS: ReadonlyMap<string, number> = new Map(
  Object.entries({ h: 36e11, m: 6e10, s: 1e9, ms: 1e6, us: 1e3, '\u00b5s': 1e3, '\u03bcs': 1e3, ns: 1 }),
)

/** Follows time.ParseDuration, and returns nanoseconds. */
export const parseDurationNs = (text: string): bigint | undefined => {
  const unsigned = text.replace(/^[+-]/, '')
  if (unsigned === '0') return 0n
  let total = 0n
  let consumed = 0
  for (const [part, whole = '', fraction = '', name = ''] of unsigned.matchAll(
    /(\d*)(?:\.(\d*))?([^\d.]+)/gy,
  )) {
    const unit = DURATION_UNITS.get(name)
    if (unit === undefined || whole + fraction === '') return undefined
    const decimals = fraction.slice(0, MAX_DIGITS)
    total += digitsToBigInt(whole) * BigInt(unit)
    total += (digitsToBigInt(decimals) * BigInt(unit)) / 10n ** BigInt(decimals.length)
    consumed += part.length
  }
  if (consumed === 0 || consumed < unsigned.length) return undefined
  const signed = text.startsWith('-') ? -total : total
  return signed > MAX_INT64 || signed < -MAX_INT64 - 1n ? undefined : signed
}
