/**
 * Resolves the lines of the input `restore-keys` that can be read in several ways, by the keys in the
 * snapshot. For example, `/a, /b` may be one prefix or two, and `/a # old` may end with a comment.
 */

/** One way to read a line. */
export interface LineReading {
  readonly prefixes: readonly string[]
  /**
   * How well it fits the way in which people write lists. A `plain` reading needs no keys to be believed. A
   * `possible` one needs keys below each of its prefixes. An `unlikely` one is only ever offered to the user.
   */
  // "Needs no keys": the reading is accepted even if no key in the snapshot has its prefixes.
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
  /** `narrow` is the more literal reading. True if both have keys; false if only `wide` does. */
  readonly bothMatch: boolean
  readonly narrow: readonly string[]
  readonly wide: readonly string[]
}

type HasKeys = (prefix: string) => boolean

/** Returns every prefix that the lines may mean, so that the caller can look up which of them have keys. */
export const candidatePrefixes = (lines: readonly AmbiguousLine[]): readonly string[] => [
  ...new Set(lines.flatMap(({ line, readings }) => [line, ...readings.flatMap(({ prefixes }) => prefixes)])),
]

/**
 * Decides which prefixes an ambiguous line of `restore-keys` means: the most literal reading whose prefixes
 * all have keys in the snapshot, or else the last `plain` reading. The line stays unresolved if two readings
 * have keys, or if only a wider, doubtful one does.
 */
const resolveAmbiguousLine = (
  { line, readings }: AmbiguousLine,
  hasKeys: HasKeys,
): LineReading | UnresolvedLine => {
  const all: readonly LineReading[] = [{ prefixes: [line], fit: 'plain' }, ...readings]
  const [first, ...others] = all.filter(({ prefixes }) => prefixes.every(hasKeys))
  if (first !== undefined && first.fit !== 'unlikely') {
    // If `/a # old` has keys, then so does its start `/a`. Such a reading is therefore not a conflict.
    const conflict = others.find(({ prefixes }) => prefixes.some((p) => !first.prefixes[0]!.startsWith(p)))
    return conflict ? { line, bothMatch: true, narrow: first.prefixes, wide: conflict.prefixes } : first
  }
  const fallback = all.findLast(({ fit }) => fit === 'plain')!
  const wider = all.slice(all.indexOf(fallback) + 1).findLast(({ prefixes }) => prefixes.some(hasKeys))
  return wider ? { line, bothMatch: false, narrow: fallback.prefixes, wide: wider.prefixes } : fallback
}

/** Returns the key prefixes that `lines` mean, and the ambiguous lines that the user must rewrite. */
export const resolvePrefixes = (
  lines: readonly string[],
  ambiguousLines: readonly AmbiguousLine[],
  hasKeys: HasKeys,
): { readonly prefixes: readonly string[]; readonly unresolvedLines: readonly UnresolvedLine[] } => {
  const ambiguous = new Set(ambiguousLines.map(({ line }) => line))
  const resolved = ambiguousLines.map((line) => resolveAmbiguousLine(line, hasKeys))
  return {
    prefixes: [
      ...lines.filter((line) => !ambiguous.has(line)),
      ...resolved.flatMap((one) => ('prefixes' in one ? one.prefixes : [])),
    ],
    unresolvedLines: resolved.filter((one) => 'line' in one),
  }
}
