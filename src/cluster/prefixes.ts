/** What a line of `restore-keys` means if it can be read in several ways. The snapshot's keys decide. */

/** One way to read a line. */
export interface LineReading {
  readonly prefixes: readonly string[]
  /**
   * How well it fits the way in which people write lists. A `plain` reading needs no keys to be believed. A
   * `possible` one needs keys below each of its prefixes. An `unlikely` one is only ever offered to the user.
   */
  readonly fit: 'plain' | 'possible' | 'unlikely'
}

/** A line that may be a prefix as it stands, or have a dash, quotes, a comment or several prefixes. */
export interface UnclearLine {
  readonly line: string
  /** The other readings. Each leaves out more of the line than the one before. */
  readonly readings: readonly LineReading[]
}

/** A line whose meaning only the user knows. */
export interface OpenQuestion {
  readonly line: string
  /** True if both readings match keys. Otherwise `narrow` matches none. */
  readonly bothMatch: boolean
  readonly narrow: readonly string[]
  readonly wide: readonly string[]
}

type HasKeys = (prefix: string) => boolean

/** Returns every prefix whose keys `settlePrefixes` asks about. */
export const prefixesInQuestion = (lines: readonly UnclearLine[]): readonly string[] => [
  ...new Set(lines.flatMap(({ line, readings }) => [line, ...readings.flatMap(({ prefixes }) => prefixes)])),
]

const settleLine = ({ line, readings }: UnclearLine, hasKeys: HasKeys): LineReading | OpenQuestion => {
  const all: readonly LineReading[] = [{ prefixes: [line], fit: 'plain' }, ...readings]
  const [first, ...others] = all.filter(({ prefixes }) => prefixes.every(hasKeys))
  if (first !== undefined && first.fit !== 'unlikely') {
    // The beginning of a prefix matches whenever the prefix does, so its keys say nothing.
    const rival = others.find(({ prefixes }) => prefixes.some((one) => !first.prefixes[0]!.startsWith(one)))
    return rival ? { line, bothMatch: true, narrow: first.prefixes, wide: rival.prefixes } : first
  }
  const usual = all.findLast(({ fit }) => fit === 'plain')!
  const wider = all.slice(all.indexOf(usual) + 1).findLast(({ prefixes }) => prefixes.some(hasKeys))
  return wider ? { line, bothMatch: false, narrow: usual.prefixes, wide: wider.prefixes } : usual
}

/** Replaces each unclear line among `keys` by the prefixes that it means, or else asks about it. */
export const settlePrefixes = (
  keys: readonly string[],
  unclear: readonly UnclearLine[],
  hasKeys: HasKeys,
): { readonly prefixes: readonly string[]; readonly questions: readonly OpenQuestion[] } => {
  const lines = new Set(unclear.map(({ line }) => line))
  const settled = unclear.map((line) => settleLine(line, hasKeys))
  return {
    prefixes: [
      ...keys.filter((key) => !lines.has(key)),
      ...settled.flatMap((one) => ('prefixes' in one ? one.prefixes : [])),
    ],
    questions: settled.filter((one) => 'line' in one),
  }
}
