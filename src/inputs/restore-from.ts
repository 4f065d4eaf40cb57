/** Parses `restore-from`. */
import { basename, dirname } from 'node:path'
import type { RestoreFrom } from '../cluster/data/snapshots.js'
import { withoutTrailingSlashes } from '../cluster/paths.js'
import { formatTimestamp } from '../time/format.js'
import { bad, badSecret, good, type Parsed } from './table.js'

const TIME_EXAMPLE = '2026-12-24T03:00Z'

/** A date, then optionally a time of day and a zone. The separators of ISO 8601 may be left out. */
const TIME =
  /^(\d{4})-?(\d\d)-?(\d\d)(?:[T ](\d\d|\d(?=:)):?(\d\d)(?::?(\d\d)(?:[.,]\d{1,9})?)?(?: ([AP]M))?(?: ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)| ([A-Z]{2,5}))?)?$/i

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec']
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun),? /i
const WITH_MONTH_NAME = [
  /^(?<month>[a-z]{3}) {1,2}(?<day>\d\d?) (?<clock>\d.{3,22}) (?<year>\d{4})$/i,
  /^(?<day>\d\d?) (?<month>[a-z]{3}) (?<year>\d{4}) (?<clock>\d.{3,22})$/i,
]

/**
 * Rewrites a time with a month name, as date(1) prints it, to `YYYY-MM-DD` and the time of day. Other texts,
 * such as systemd's times, only lose a leading weekday.
 */
const withNumericDate = (given: string): string => {
  const text = given.replace(WEEKDAY, '')
  const parts = WITH_MONTH_NAME.map((form) => form.exec(text)?.groups).find(Boolean)
  const { year, month = '', day = '', clock } = parts ?? {}
  const monthNumber = String(MONTHS.indexOf(month.toLowerCase()) + 1)
  return year === undefined
    ? text
    : `${year}-${monthNumber.padStart(2, '0')}-${day.padStart(2, '0')} ${clock}`
}

/** Times that depend on the current time, the time zone or the locale. */
const VAGUE_TIME =
  /^(?:now|(?:today|yesterday)(?: .{1,20})?|.{1,20} ago|\d\d?:\d\d(?::\d\d)?(?: ?[a-z]{1,5})?|\d\d?[./]\d\d?[./]\d{2,4}(?: .{1,20})?)$/i

/**
 * Parses a time in `restore-from` to UTC. Rejects one that is invalid, or lacks its date, its time of day, or
 * an offset or UTC as zone. Undefined for a text that does not look like a time.
 */
export const parseRestoreTime = (
  text: string,
): Parsed<Extract<RestoreFrom, { kind: 'time' }>> | undefined => {
  const [, year, month, day, hour, minute, second = '00', amOrPm, zone, zoneName] =
    TIME.exec(withNumericDate(text)) ?? []
  if (VAGUE_TIME.test(text))
    return bad(text, 'is not a full time; give year, month, day, time of day and zone', TIME_EXAMPLE)
  if (year === undefined) return undefined
  if (hour === undefined) return bad(text, 'is a date without a time of day and a zone', TIME_EXAMPLE)
  if (zoneName !== undefined)
    return bad(
      text,
      'has the name of a time zone, which may be ambiguous; give its offset, or UTC',
      '2026-12-24 04:00 +01:00',
    )
  if (zone === undefined) return bad(text, 'has no time zone; add Z for UTC, or an offset', TIME_EXAMPLE)
  // 15:00 PM can mean only one thing, and 15:00 AM cannot.
  if (amOrPm !== undefined && Number(hour) > (amOrPm.toUpperCase() === 'PM' ? 23 : 12))
    return bad(text, 'is not a valid date and time', TIME_EXAMPLE)
  const hours =
    amOrPm === undefined ? hour : String((Number(hour) % 12) + (amOrPm.toUpperCase() === 'PM' ? 12 : 0))
  const local = `${year}-${month}-${day}T${hours.padStart(2, '0')}:${minute}:${second}`
  const offset = /^[+-]/.test(zone) ? `${zone.slice(0, 3)}:${zone.length > 3 ? zone.slice(-2) : '00'}` : 'Z'
  const time = new Date(`${local}${offset}`)
  // Date turns February 30 into a day in March.
  return Number.isNaN(time.getTime()) || !new Date(`${local}Z`).toISOString().startsWith(local)
    ? bad(text, 'is not a valid date and time', TIME_EXAMPLE)
    : good({ kind: 'time', time: formatTimestamp(time) })
}

/** An absolute path, optionally after a member's name or address and a colon. scp's `user@` is ignored. */
const ON_HOST = /^(?:(?:[\w.-]{1,64}@)?([\w.:-]{1,253}):)?(\/.{1,4000})$/

/**
 * Parses `restore-from`: `latest`, a file on the runner, a time, a snapshot's name or a path on a host, in
 * this order of precedence. A path in `snapshotDir`, as in the output `snapshot`, is treated as a name.
 */
export const parseRestoreFrom = (
  text: string,
  snapshotDir: string,
  isOnRunner: (path: string) => boolean,
): Parsed<RestoreFrom> => {
  if (/AGE-SECRET-KEY-/i.test(text)) return badSecret(text, 'is a key; it belongs in snapshot-identity', '')
  if (/\p{Cc}/u.test(text)) return bad(text, 'has more than one line; name one snapshot', 'latest')
  if (text.toLowerCase() === 'latest') return good({ kind: 'latest' })
  if (isOnRunner(text)) return good({ kind: 'file', path: text })
  // A signed URL is a credential.
  if (text.includes('://'))
    return badSecret(text, 'is a URL; download the file in an earlier step, and give its path', 'etcd.db')
  const time = parseRestoreTime(text)
  if (time) return time
  const name = dirname(text) === snapshotDir ? basename(text) : text
  if (/^\w[\w.:+@=-]{0,199}$/.test(name)) return good({ kind: 'name', name })
  const [, member, path] = ON_HOST.exec(text) ?? []
  if (path) return good({ kind: 'path', path: withoutTrailingSlashes(path), ...(member && { member }) })
  return text.includes('/')
    ? bad(text, 'is not a file on this machine; a file on a host needs its absolute path', '/root/etcd.db')
    : bad(text, 'is not a file on this machine, latest, a time or a name in snapshot-dir', TIME_EXAMPLE)
}
