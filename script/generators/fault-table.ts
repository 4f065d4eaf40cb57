import { ALL_FAULTS, type Expected, PROBLEMS } from '../../__tests__/e2e/health/fault-table.js'
import { between, table } from './between.js'

const SOURCE = 'made from __tests__/e2e/health/fault-table.ts by script/generate'
const MODES = ['root', 'withoutRoot', 'endpoints'] as const
const MODE_HEADINGS = ['SSH with root', 'SSH without root', '`endpoints`']

/** Returns the page of health faults with the results that the `health` shard verifies on real hosts. */
export const withFaultTable = (page: string): string =>
  between(
    page,
    'faults',
    SOURCE,
    table(
      ['Fault', ...MODE_HEADINGS],
      ALL_FAULTS.map((fault) => [fault.title, ...MODES.map((mode) => expectedCell(fault[mode]))]),
    ),
  )

const expectedCell = ({ errors = [], warnings = [] }: Expected): string =>
  Object.entries({ Fails: errors, Warns: warnings })
    .filter(([, kinds]) => kinds.length > 0)
    .map(([result, kinds]) => `${result}: \`${kinds.join('`, `')}\``)
    .join('. ') || 'Not checked'

/**
 * Returns the page on health checks with the problems that some check does not see. Throws if a problem is
 * missing, or if its faults have different results, because the table would then promise too much.
 */
export const withVisibilityTable = (page: string): string => {
  const listed = Object.values(PROBLEMS).flat()
  const missing = ALL_FAULTS.find(
    (fault) => !listed.includes(fault) && MODES.some((mode) => resultOf(fault[mode]) === NOT_SEEN),
  )
  if (missing) throw new Error(`some check does not see "${missing.title}", so add it to PROBLEMS`)
  const rows = Object.entries(PROBLEMS).map(([problem, faults]) => [
    problem,
    ...MODES.map((mode) => {
      const [result = '', other] = new Set(faults.map((fault) => resultOf(fault[mode])))
      if (other) throw new Error(`the faults of "${problem}" have different results in the mode ${mode}`)
      return result
    }),
  ])
  return between(page, 'problems', SOURCE, table(['Problem', ...MODE_HEADINGS], rows))
}

const NOT_SEEN = 'No'

const resultOf = ({ errors = [], warnings = [] }: Expected): string => {
  if (errors.length > 0) return 'Fails'
  return warnings.length > 0 ? 'Warns' : NOT_SEEN
}
