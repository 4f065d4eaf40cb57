/** Resolves the lines of `restore-keys` that can be parsed in several ways, by the keys in the snapshot. */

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
export interface AmbiguousLine {
  readonly line: string
  /** The other readings. Each leaves out more of the line than the one before. */
  readonly readings: readonly LineReading[]
}

/** An ambiguous line that the user must rewrite. */
export interface UnresolvedLine {
  readonly line: string
  /** True if both conflicting readings, `narrow` and `wide`, match keys. Otherwise `narrow` matches none. */
  readonly bothMatch: boolean
  readonly narrow: readonly string[]
  readonly wide: readonly string[]
}

type HasKeys = (prefix: string) => boolean

/**
 * Returns every key prefix that the ambiguous lines may mean, each once. `resolvePrefixes` needs to know
 * which of them have keys.
 */
export const candidatePrefixes = (lines: readonly AmbiguousLine[]): readonly string[] => [
  ...new Set(lines.flatMap(({ line, readings }) => [line, ...readings.flatMap(({ prefixes }) => prefixes)])),
]

/**
 * Decides which prefixes an ambiguous line of `restore-keys` means: the most literal reading whose prefixes
 * all have keys in the snapshot, or else the last `plain` reading. Returns a question for the user instead if
 * two readings have keys, or if only a wider, doubtful one does.
 */
const resolveAmbiguousLine = (
  { line, readings }: AmbiguousLine,
  hasKeys: HasKeys,
): LineReading | UnresolvedLine => {
  const all: readonly LineReading[] = [{ prefixes: [line], fit: 'plain' }, ...readings]
  const [first, ...others] = all.filter(({ prefixes }) => prefixes.every(hasKeys))
  if (first !== undefined && first.fit !== 'unlikely') {
    // A shorter form of a prefix matches whenever the prefix does, so its keys are no evidence.
    const rival = others.find(({ prefixes }) => prefixes.some((one) => !first.prefixes[0]!.startsWith(one)))
    return rival ? { line, bothMatch: true, narrow: first.prefixes, wide: rival.prefixes } : first
  }
  const usual = all.findLast(({ fit }) => fit === 'plain')!
  const wider = all.slice(all.indexOf(usual) + 1).findLast(({ prefixes }) => prefixes.some(hasKeys))
  return wider ? { line, bothMatch: false, narrow: usual.prefixes, wide: wider.prefixes } : usual
}

/**
 * Returns the key prefixes that the lines of `restore-keys` (`keys`) mean. An ambiguous line is decided by
 * which of its readings have keys in the snapshot; if that fails, it is left out and returned as a question
 * for the user.
 */
export const resolvePrefixes = (
  keys: readonly string[],
  unclear: readonly AmbiguousLine[],
  hasKeys: HasKeys,
): { readonly prefixes: readonly string[]; readonly unresolvedLines: readonly UnresolvedLine[] } => {
  const lines = new Set(unclear.map(({ line }) => line))
  const resolved = unclear.map((line) => resolveAmbiguousLine(line, hasKeys))
  return {
    prefixes: [
      ...keys.filter((key) => !lines.has(key)),
      ...resolved.flatMap((one) => ('prefixes' in one ? one.prefixes : [])),
    ],
    unresolvedLines: resolved.filter((one) => 'line' in one),
  }
}
