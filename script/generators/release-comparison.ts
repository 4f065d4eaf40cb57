import { type Comparison, comparisons, hasRegressed } from '../../bench/comparisons.js'
import { ratios, spread, verdict } from '../../bench/figures.js'
import { CASES, type Result } from '../../bench/result.js'
import { count } from '../../src/text.js'
import { table } from './between.js'

/** Returns the Markdown that compares our bundle with the other one that the benchmark ran. */
export const releaseComparison = (result: Result): string =>
  result.against === undefined
    ? 'The benchmark ran without another release.'
    : [
        `The table shows each duration as a multiple of that of \`${result.against}\`, measured in the same rounds.`,
        ratioTable(result),
        ...findings(comparisons(result)),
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

const findings = (cases: readonly Comparison[]): readonly string[] => {
  const unchecked = cases.filter(({ ours, against }) => verdict(ratios(ours, against)) === 'too few rounds')
  const checked = cases.length - unchecked.length
  if (checked === 0) return ['The benchmark ran too few rounds to detect a regression.']
  const slower = cases.filter(hasRegressed)
  const found = `The benchmark found ${slower.length === 0 ? 'no regression' : count(slower.length, 'regression')} in ${count(checked, 'case')}`
  return [
    ...(slower.length === 0 ? [`${found}.`] : [`${found}:`, ratioList(slower)]),
    ...(unchecked.length === 0
      ? []
      : [`It ran too few rounds to check ${count(unchecked.length, 'other case')}:`, ratioList(unchecked)]),
  ]
}

const ratioList = (cases: readonly Comparison[]): string =>
  cases.map(({ title, ours, against }) => `- ${title}: ${spread(ratios(ours, against), 2)}`).join('\n')
