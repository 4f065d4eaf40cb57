/** Formats the progress of a transfer: `12.3 of 22.5 MB (54 %)`, or `12.3 MB` without a total. */
export const formatByteProgress = (bytes: number, total: number | undefined): string =>
  total === undefined || total === 0
    ? formatMegabytes(bytes)
    : `${(bytes / 1e6).toFixed(1)} of ${formatMegabytes(total)} (${Math.floor((100 * bytes) / total)} %)`

const formatMegabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`

/** Formats a time for a file name: 20261219T005007Z. */
export const fileTimestamp = (at: Date): string => at.toISOString().replace(/[-:]|\.\d+/g, '')

/**
 * Adds up a sequence of numbers with units, such as `1h2.5s`, each multiplied by its unit's entry in
 * `factors`. Returns undefined for any other text.
 */
export const sumOfUnits = (text: string, factors: Readonly<Record<string, number>>): number | undefined => {
  if (text === '') return undefined
  // The sticky flag makes each part begin where the previous one ended.
  const part = /(\d+(?:\.\d+)?)([a-z\u00b5\u03bc]{1,2})(?=\d|$)/y
  let total = 0
  while (part.lastIndex < text.length) {
    const [, number, unit = ''] = part.exec(text) ?? []
    if (number === undefined || !Object.hasOwn(factors, unit)) return undefined
    total += Number(number) * (factors[unit] ?? 0)
  }
  return total
}

const UNIT_MS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const

/** Parses `30s`, `5m`, `1h30m`, `250ms` or `30d` into milliseconds; undefined if it is not a duration. */
export const parseDuration = (text: string): number | undefined => sumOfUnits(text, UNIT_MS)

/** Formats a duration: `340 ms`, `1.2 s`, `2 min 5 s`. */
export const formatDuration = (ms: number): string => {
  if (Math.round(ms) < 1000) return `${Math.round(ms)} ms`
  if (Math.round(ms / 100) < 600) return `${(ms / 1000).toFixed(1)} s`
  const seconds = Math.round(ms / 1000)
  return `${Math.floor(seconds / 60)} min ${seconds % 60} s`
}

/** Formats a time to the second: 2026-12-19T00:50:07Z. */
export const formatTimestamp = (date: Date): string => date.toISOString().replace(/\.\d+Z$/, 'Z')

/** Formats a time of day to the second: `00:50:07 UTC`. */
export const formatTimeOfDay = (date: Date): string => `${date.toISOString().slice(11, 19)} UTC`

/** Formats a time span that may be long, with its two largest units: `45 s`, `2 h 5 min`, `3 d`. */
export const formatAge = (ms: number): string => {
  const parts = [
    [ms / UNIT_MS.d, 'd'],
    [(ms / UNIT_MS.h) % 24, 'h'],
    [(ms / UNIT_MS.m) % 60, 'min'],
    [(ms / UNIT_MS.s) % 60, 's'],
  ] as const
  const first = parts.findIndex(([number]) => number >= 1)
  const shown = parts.slice(first, first + 2).filter(([number]) => number >= 1)
  return shown.map(([number, unit]) => `${Math.floor(number)} ${unit}`).join(' ') || '0 s'
}
