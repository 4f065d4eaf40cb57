/** Parses the flags of the `logs` subcommand. */
import { parseDuration } from '../time/format.js'
import { integerParser, parseBoolean } from './parse.js'
import { parseRestoreTime } from './restore-from.js'
import { bad, type GivenFlags, good, type Parsed, type Parser } from './table.js'

export interface LogOptions {
  /** Microseconds since the epoch. */
  readonly since: number | undefined
  /** The last entries of each member; undefined for all. */
  readonly lines: number | undefined
  readonly follow: boolean
  /** Names or addresses; empty for all members. */
  readonly members: readonly string[]
}

const DEFAULT_LINES = 100

const SINCE_EXAMPLE = '30m, or 2026-12-24T03:00Z'

/** Parses a duration before `now`, also in journalctl's form `-1h`, or a time. Returns microseconds. */
export const parseSince = (text: string, now: Date): Parsed<number> => {
  const ago = parseDuration(text.replace(/^-/, ''))
  if (ago !== undefined) return good(Math.max(0, Math.round(now.getTime() - ago)) * 1000)
  const parsed = parseRestoreTime(text)
  if (!parsed?.ok) return bad(text, parsed?.errors[0]!.rule ?? 'is not a duration or a time', SINCE_EXAMPLE)
  const ms = Date.parse(parsed.value.time)
  return ms > now.getTime() ? bad(text, 'is in the future', SINCE_EXAMPLE) : good(Math.max(0, ms) * 1000)
}

/** Returns the options, which are valid only if there are no errors. */
export const readLogOptions = (
  flags: GivenFlags['flags'],
  now: Date,
): { readonly options: LogOptions; readonly errors: GivenFlags['errors'] } => {
  const errors: GivenFlags['errors'][number][] = []
  const read = <T>(name: string, parse: Parser<T>): T | undefined => {
    const text = flags.get(name)?.at(-1)
    const parsed = text === undefined ? undefined : parse(text.trim())
    if (parsed?.ok !== false) return parsed?.value
    const { rule, example } = parsed.errors[0]!
    return void errors.push({ argument: `--${name}`, rule: `${rule} (example: ${example})` })
  }
  const since = read('since', (text) => parseSince(text, now))
  const lines = read('lines', integerParser(0, 1_000_000, '500'))
  const members = (flags.get('member') ?? []).flatMap((list) => list.split(',').map((name) => name.trim()))
  // An unset variable must not select every member.
  if (members.includes('')) errors.push({ argument: '--member', rule: 'has an empty name' })
  const follow = read('follow', (text) => parseBoolean(text || 'true')) ?? false
  return {
    options: { since, lines: lines ?? (since === undefined ? DEFAULT_LINES : undefined), follow, members },
    errors,
  }
}
