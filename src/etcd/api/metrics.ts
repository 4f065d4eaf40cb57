/** Reads the Prometheus text format of etcd's `/metrics`. */

export interface Sample {
  readonly name: string
  /** Escape sequences in the values are not decoded. */
  readonly labels: Readonly<Record<string, string | undefined>>
  readonly value: number
}

/** Bounds the work on a host's reply. No member has more matching samples, even with many peers. */
const MAX_SAMPLES = 2000

const SAMPLE = /^(\w{1,99})(?:\{(.{0,200})\})? (\S{1,40})(?: \d{1,19})?$/
const LABEL = /\b(\w{1,99})="((?:[^"\\]|\\.){0,200})"/g

/**
 * Returns the samples of the given metrics that have a finite value. All values are floats: Go prints
 * 1000061 as `1.000061e+06`.
 */
export const samplesOf = (text: string, ...names: readonly string[]): readonly Sample[] =>
  (text.match(new RegExp(`^(?:${names.join('|')})[ {].*`, 'gm')) ?? [])
    .slice(0, MAX_SAMPLES)
    .flatMap((line) => {
      const [, name, labels = '', value] = SAMPLE.exec(line) ?? []
      if (name === undefined || !Number.isFinite(Number(value))) return []
      const pairs = [...labels.matchAll(LABEL)].map(([, key = '', label]) => [key, label] as const)
      return { name, labels: Object.fromEntries(pairs), value: Number(value) }
    })

/** Returns the value of a gauge or counter, or undefined if it is missing. */
export const metricValue = (text: string, name: string): number | undefined => samplesOf(text, name)[0]?.value

/** Returns a label of the sample whose value is 1, or ''. This is how etcd reports IDs and versions. */
export const activeLabel = (text: string, name: string, label: string): string =>
  samplesOf(text, name).find(({ value }) => value === 1)?.labels[label] ?? ''

/** Matches once a metric's line has arrived completely, so that a partial number is never read. */
export const completeLinePattern = (name: string): RegExp => new RegExp(`^${name} .{1,60}\\n`, 'm')
