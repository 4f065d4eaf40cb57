/** What script/test says at its end. */
import type { Results } from '../../__tests__/results-reporter.js'

/** A part of a run: a command, and what it counted if it counts tests. */
export interface Part {
  readonly name: string
  readonly seconds: number
  readonly ok: boolean
  readonly results?: Results | undefined
  /** Why this machine could not run some or all of the part's tests. */
  readonly skipReason?: string | undefined
}

type Counts = Pick<Results, 'passed' | 'failed' | 'skipped'>

/** Where a machine lacks something, such as Go or IPv6, some tests are skipped. More than these are tests that nobody runs. */
const MOST_SKIPPED = 20
const SLOWEST_SHOWN = 3

const countsText = ({ passed, failed, skipped }: Counts): string =>
  `${passed} passed, ${failed} failed, ${skipped} skipped`

/** A part can fail without a failed test in it, if it could not be set up. That counts as one. */
const countsOf = ({ ok, results: { passed, failed, skipped } = NOTHING }: Part): Counts => ({
  passed,
  failed: ok ? failed : Math.max(failed, 1),
  skipped,
})

export const NOTHING: Results = { passed: 0, failed: 0, skipped: 0, failures: [], seconds: {} }

const row = (name: string, seconds: number, rest = ''): string =>
  `${name.padEnd(24)} ${String(Math.round(seconds)).padStart(5)} s  ${rest}`.trimEnd()

const statusOf = ({ ok, results, skipReason }: Part): string => {
  if (!ok) return 'FAILED'
  return skipReason !== undefined && results?.passed === 0 ? 'SKIPPED' : 'ok'
}

const linesOf = (part: Part): readonly string[] => [
  row(part.name, part.seconds, `${statusOf(part)}  ${part.results ? countsText(countsOf(part)) : ''}`),
  ...Object.entries(part.results?.seconds ?? {})
    .sort(([, a], [, b]) => b - a)
    .slice(0, SLOWEST_SHOWN)
    .map(([file, seconds]) => row('', seconds, file)),
  ...(part.results?.failures ?? []).map((line) => `  ${line}`),
]

/**
 * Returns each part with its time, slowest files and failures, then the totals, and whether the run passed.
 * A strict run fails if a part has a `skipReason`.
 */
export const summaryOf = (
  parts: readonly Part[],
  isStrict = false,
): { readonly text: string; readonly ok: boolean } => {
  const sum = (of: (part: Part) => number): number => parts.reduce((all, part) => all + of(part), 0)
  const skipped = sum((part) => countsOf(part).skipped)
  const reasons = new Set(parts.flatMap(({ skipReason }) => skipReason ?? []))
  const unexplained = sum((part) => (part.skipReason === undefined ? countsOf(part).skipped : 0))
  const tooMany = `${unexplained} tests were skipped, which is more than ${MOST_SKIPPED}: see above what this machine lacks.`
  const remarks = [
    ...(unexplained > MOST_SKIPPED && parts.every(({ ok }) => ok) ? [tooMany] : []),
    ...(isStrict && reasons.size > 0
      ? ['Skipping these tests is a failure with --strict and on GitHub Actions.']
      : []),
  ]
  const failed = sum((part) => countsOf(part).failed) + remarks.length
  const lines = [
    ...parts.flatMap(linesOf),
    row(
      'total',
      sum(({ seconds }) => seconds),
    ),
    '',
    ...reasons,
    ...remarks,
    countsText({ passed: sum((part) => countsOf(part).passed), failed, skipped }),
  ]
  return { text: lines.join('\n'), ok: failed === 0 }
}
