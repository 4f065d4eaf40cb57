/** The summary that script/test prints at the end. */
import type { Results } from '../../__tests__/results-reporter.js'

/** One command of a test run, with its test counts if it reports any. */
export interface Part {
  readonly name: string
  readonly seconds: number
  readonly ok: boolean
  readonly results?: Results | undefined
  /** Why this machine could not run some or all of the part's tests. */
  readonly skipReason?: string | undefined
}

type Counts = Pick<Results, 'passed' | 'failed' | 'skipped'>

/** Some tests are skipped on machines without Go or IPv6. More skips than this mean that tests never run. */
const MOST_SKIPPED = 20
const SLOWEST_SHOWN = 3

const countsText = ({ passed, failed, skipped }: Counts): string =>
  `${passed} passed, ${failed} failed, ${skipped} skipped`

/** A part can fail in its setup, without any failed test. That counts as one failure. */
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
