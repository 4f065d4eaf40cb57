import { ratios, spread } from '../../bench/figures.js'
import { CASES, type Result } from '../../bench/result.js'
import { comparisons, regressions } from '../../bench/tables.js'
import { count } from '../../src/text.js'
import { table } from './between.js'

/** Returns the Markdown that compares our bundle with the other one that the benchmark ran. */
export const releaseComparison = (result: Result): string =>
  result.against === undefined
    ? 'The benchmark ran without another release.'
    : [
        `The table shows each duration as a multiple of that of \`${result.against}\`, measured in the same rounds.`,
        ratioTable(result),
        regressionList(result),
      ].join('\n\n')

const ratioTable = ({ measured }: Result): string => {
  const direct = measured.filter(({ rttMs }) => rttMs === undefined)
  const sizes = [...new Set(direct.map(({ members }) => members))]
  const ratio = (name: string, size: number): string => {
    const found = direct.find((one) => one.case === name && one.members === size)
    return spread(found ? ratios(found.ours, found.against) : [], 2)
  }
  return table(
    ['Operation', ...sizes.map((size) => count(size, 'member'))],
    Object.entries(CASES).map(([name, title]) => [title, ...sizes.map((size) => ratio(name, size))]),
  )
}

const regressionList = (result: Result): string => {
  const slower = regressions(result)
  if (slower.length === 0) return 'The benchmark found no regression.'
  const items = comparisons(result)
    .filter(({ title }) => slower.includes(title))
    .map(({ title, ours, against }) => `- ${title}: ${spread(ratios(ours, against), 2)}`)
  return [`The benchmark found ${count(slower.length, 'regression')}:`, '', ...items].join('\n')
}
