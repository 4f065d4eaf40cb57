/** Adds up the results of campaigns. */
import { median } from '../bench/figures.js'
import { OPERATION_NAMES } from './operations.js'
import type { Outcome } from './run-chain.js'
import type { StepRecord } from './step.js'
import { isVersionChange } from './version-changes.js'

/** What one campaign writes into `result.json`. */
export interface Result {
  /** The Git tree of `dist/`, or the checkout that was tested in its place. */
  readonly product: string
  /** The seed, or the name of the one chain of it that ran. */
  readonly seed: string
  readonly outcomes: readonly Outcome[]
}

/** Returns the upper 95% confidence bound of the failure rate (Clopper-Pearson, one-sided). */
export const upperBound = (failures: number, operations: number): number => {
  const chanceOfSoFew = (rate: number): number => {
    let [logTerm, sum] = [operations * Math.log1p(-rate), 0]
    for (let count = 0; count <= failures; count++) {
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

const tableBy = (
  title: string,
  steps: readonly StepRecord[],
  nameOf: (step: StepRecord) => string,
): string[] => [
  '',
  `| ${title} | times | median, s |`,
  '| --- | --- | --- |',
  ...[...new Set(steps.map(nameOf))].sort().map((name) => {
    const seconds = steps.filter((step) => nameOf(step) === name).map((step) => step.seconds)
    return `| ${name} | ${seconds.length} | ${Math.round(median(seconds))} |`
  }),
]

/** Indents the later lines of a message, so that they stay inside the item. */
const listItem = (text: string): string => `- ${text.replaceAll('\n', '\n  ')}`

/** Lists the bundles in the order of `results`, each with its own count. */
const bundleTable = (results: readonly Result[]): readonly string[] => [
  '| bundle | seeds or chains | operations | failures |',
  '| --- | --- | --- | --- |',
  ...[...new Set(results.map(({ product }) => product))].map((product) => {
    const its = results.filter((result) => result.product === product)
    const outcomes = its.flatMap((result) => result.outcomes)
    const counts = [outcomes.flatMap(({ steps }) => steps), outcomes.filter(({ violation }) => violation)]
    const cells = [product, its.map(({ seed }) => seed).join(', '), ...counts.map(({ length }) => length)]
    return `| ${cells.join(' | ')} |`
  }),
]

/** Returns the sums in Markdown. A fix does not restart the count, so they cover all bundles. */
export const tally = (results: readonly Result[]): string => {
  const outcomes = results.flatMap((result) => result.outcomes)
  const steps = outcomes.flatMap((outcome) => outcome.steps)
  const failures = outcomes.filter(({ violation }) => violation)
  const pairs = outcomes.flatMap((one) =>
    one.steps.slice(1).map(({ operation }, at) => `${one.steps[at]!.operation} ${operation}`),
  )
  const versionChanges = steps.filter(({ operation }) => isVersionChange(operation))
  const whilePaused = steps.filter(({ operation, isPaused }) => isPaused && !isVersionChange(operation))
  const missing = OPERATION_NAMES.filter((name) => !steps.some(({ operation }) => operation === name))
  const bound = (100 * upperBound(failures.length, steps.length)).toPrecision(2)
  return [
    `Chains: ${outcomes.length}. Adopted clusters: ${outcomes.filter(({ form }) => form !== 'own').length}.`,
    `Operations: ${steps.length}. With a fault: ${steps.filter(({ fault }) => fault).length}. ` +
      `Distinct pairs of consecutive operations: ${new Set(pairs).size}.`,
    `Upgrades, stages, rollbacks and downgrades: ${versionChanges.length}. ` +
      `Other operations on a paused rollout: ${whilePaused.length}.`,
    `Kinds of operation that did not run: ${missing.join(', ') || 'none'}.`,
    `Failures: ${failures.length}. The one-sided 95% upper bound for the failure rate is ${bound}% (Clopper-Pearson).`,
    '',
    ...outcomes.flatMap(({ chain, steps: { length }, violation, error }) => [
      ...(violation ? [listItem(`chain ${chain}, step ${length}: ${violation.what}`)] : []),
      ...(error ? [`- chain ${chain}, step ${length + 1} was not checked: ${error.split('\n')[0]}`] : []),
    ]),
    '',
    ...bundleTable(results),
    ...tableBy('etcd before the operation', steps, ({ release }) => release),
    ...tableBy('operation', steps, ({ operation }) => operation),
    ...tableBy('fault', steps, ({ fault }) => fault ?? 'none'),
  ].join('\n')
}
