import { ALL_FAULTS, type Expected } from '../../__tests__/e2e/health/fault-table.js'
import { between, table } from './between.js'

/** Returns the page of health faults with the results that the `health` shard verifies on real hosts. */
export const withFaultTable = (page: string): string =>
  between(
    page,
    'faults',
    'made from __tests__/e2e/health/fault-table.ts by script/generate',
    table(
      ['Fault', 'SSH with root', 'SSH without root', '`endpoints`'],
      ALL_FAULTS.map(({ title, root, withoutRoot, endpoints }) => [
        title,
        ...[root, withoutRoot, endpoints].map(expectedCell),
      ]),
    ),
  )

const expectedCell = ({ errors = [], warnings = [] }: Expected): string =>
  Object.entries({ Fails: errors, Warns: warnings })
    .filter(([, kinds]) => kinds.length > 0)
    .map(([result, kinds]) => `${result}: \`${kinds.join('`, `')}\``)
    .join('. ') || 'Not checked'
