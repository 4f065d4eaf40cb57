/** Adds up the results of campaigns. */
import { median } from '../bench/figures.js'
import type { Outcome } from './play.js'
import type { Played } from './step.js'

/** What one campaign writes into `result.json`. */
export interface Result {
  /** The Git tree of `dist/`, or the checkout that was tested in its place. */
  readonly product: string
  readonly seed: string
  readonly outcomes: readonly Outcome[]
}

/** Returns the rate of harm that is exceeded with a chance of 5 % at most (Clopper and Pearson, one-sided). */
export const upperBound = (harms: number, operations: number): number => {
  const chanceOfSoFew = (rate: number): number => {
    let [logTerm, sum] = [operations * Math.log1p(-rate), 0]
    for (let count = 0; count <= harms; count++) {
      sum += Math.exp(logTerm)
      logTerm += Math.log(((operations - count) * rate) / ((count + 1) * (1 - rate)))
    }
    return sum
  }
  let [low, high] = [0, 1]
  while (high - low > 1e-9) {
    const middle = (low + high) / 2
    if (chanceOfSoFew(middle) > 0.05) low = middle
    else high = middle
  }
  return high
}

const tableBy = (title: string, steps: readonly Played[], nameOf: (step: Played) => string): string[] => [
  '',
  `| ${title} | times | median, s |`,
  '| --- | --- | --- |',
  ...[...new Set(steps.map(nameOf))].sort().map((name) => {
    const seconds = steps.filter((step) => nameOf(step) === name).map((step) => step.seconds)
    return `| ${name} | ${seconds.length} | ${Math.round(median(seconds))} |`
  }),
]

const sumOf = (product: string, outcomes: readonly Outcome[]): readonly string[] => {
  const steps = outcomes.flatMap((outcome) => outcome.steps)
  const harms = outcomes.filter(({ harm }) => harm)
  const pairs = outcomes.flatMap((one) =>
    one.steps.slice(1).map(({ operation }, at) => `${one.steps[at]!.operation} ${operation}`),
  )
  const bound = (100 * upperBound(harms.length, steps.length)).toPrecision(2)
  return [
    `## ${product}`,
    '',
    `Operations: ${steps.length}. Different pairs of them: ${new Set(pairs).size}. Harms: ${harms.length}. ` +
      `With 95 % confidence, less than ${bound} % of such operations do harm.`,
    ...outcomes.flatMap(({ chain, steps: { length }, harm, error }) => [
      ...(harm ? [`- chain ${chain}, step ${length}: ${harm.what}`] : []),
      ...(error ? [`- chain ${chain}, step ${length + 1} was not judged: ${error.split('\n')[0]}`] : []),
    ]),
    ...tableBy('operation', steps, ({ operation }) => operation),
    ...tableBy('fault', steps, ({ fault }) => fault ?? 'none'),
    '',
  ]
}

/** Returns the sums for each product, in Markdown. */
export const tally = (results: readonly Result[]): string =>
  [...new Set(results.map(({ product }) => product))]
    .flatMap((product) =>
      sumOf(
        product,
        results.filter((result) => result.product === product).flatMap(({ outcomes }) => outcomes),
      ),
    )
    .join('\n')
