/** Measures `backup`, `restore` and `restore-keys` with large databases, beside the bare tools. */
import { mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Lab } from '../lab/lab.js'
import { table } from '../script/generators/between.js'
import type { ReportDocument } from '../src/report/json.js'
import { DATA_OPERATIONS, type DataOperation, dataOperations, type DataWork } from './bare-data.js'
import { type Bundle, type Bundles, inTurn, type MeasuredRun } from './bundles.js'
import { fillWithKeys } from './databases.js'
import { median, ratios, spread } from './figures.js'
import { type Usage, usageDuring } from './host-usage.js'
import { gapDuring } from './restore.js'

const HOSTS = [1, 2, 3]
/** The writer's own cost counts as the hosts' CPU time, so it writes rarely. */
const WRITE_EVERY_MS = 200

interface Round extends Usage {
  readonly operation: DataOperation
  readonly by: Bundle | 'bare'
  /** Undefined for the bare tools. */
  readonly result: MeasuredRun | undefined
  readonly gapMs?: number
}

interface Setting {
  readonly lab: Lab
  readonly bundles: Bundles
  readonly version: string
}

/** Measures one operation, by a bundle or by the bare tools. */
const measureRound = async (
  { lab, bundles, version }: Setting,
  { operation, by }: Pick<Round, 'operation' | 'by'>,
  work: DataWork,
): Promise<Round> => {
  const inputs = { ...(await lab.inputs(HOSTS, version)), ...(await work.inputs()) }
  const measure = async (): Promise<Round> => {
    const run = () => (by === 'bare' ? work.bare().then(() => undefined) : bundles.act(inputs, by))
    return { operation, by, ...(await usageDuring(lab, HOSTS, run)) }
  }
  return work.verified(async () => {
    if (operation !== 'restore') return measure()
    let round: Round | undefined
    const gapMs = await gapDuring(lab, async () => (round = await measure()), WRITE_EVERY_MS)
    return { ...round!, gapMs }
  })
}

const cpuOf = ({ hostsCpuS, runnerCpuS }: Round): number => hostsCpuS + runnerCpuS

/** Returns the hosts' CPU time for the data comparison, which a backup makes while it plans. */
const comparisonCpuOf = ({ result, hostsCpuBetween }: Round): number => {
  if (result === undefined) return 0
  const began = result.endedAt - result.tookMs
  const plan = (result.report as ReportDocument).timings.find(({ label }) => label === 'Plan')!
  return hostsCpuBetween(began + plan.from, began + plan.from + plan.ms)
}

/** Returns a row for each target, with the figure of each bundle. */
const targetsOf = (rounds: readonly Round[], bundles: readonly Bundle[], snapshotBytes: number): string => {
  const values = (operation: DataOperation, by: Round['by'], pick: (round: Round) => number) =>
    rounds.filter((round) => round.operation === operation && round.by === by).map(pick)
  const row = (
    [operation, title, limit]: readonly [DataOperation, string, number?],
    pick: (round: Round) => number,
    baseline: readonly number[] = values(operation, 'bare', pick),
  ): readonly string[] => {
    const found = (by: Bundle) => ratios(values(operation, by, pick), baseline)
    const figures = bundles.map((by) => `${spread(values(operation, by, pick), 1)}: ${spread(found(by), 2)}`)
    const result =
      limit === undefined ? '–' : `${limit}, ${median(found('ours')) <= limit ? 'met' : 'missed'}`
    return [`${operation}: ${title}`, spread(baseline, 1), ...figures, result]
  }
  const snapshotMb = values('restore', 'ours', () => snapshotBytes / 1e6)
  const memoryOf = ({ result }: Round): number => result!.peakMib
  const memoryRows = DATA_OPERATIONS.map((operation) =>
    row(
      [operation, 'memory, to the other bundle (MiB)', 1.1],
      memoryOf,
      values(operation, 'against', memoryOf),
    ),
  )
  return table(
    [
      'Figure',
      'Baseline',
      ...bundles.map((by) => (by === 'ours' ? 'This bundle' : 'Other bundle')),
      'Target',
    ],
    [
      row(['backup', 'CPU (s)'], cpuOf),
      row(['backup', 'CPU less the comparison (s)', 1.5], (round) => cpuOf(round) - comparisonCpuOf(round)),
      row(['backup', 'CPU less that of the idle cluster (s)'], (round) => cpuOf(round) - round.idleCpuS),
      row(['restore', 'CPU (s)', 2], cpuOf),
      row(['restore', 'CPU less that of the idle cluster (s)'], (round) => cpuOf(round) - round.idleCpuS),
      row(['restore', 'no member serves (s)', 1], ({ gapMs = NaN }) => gapMs / 1000),
      row(['restore', 'disk, to the snapshot (MB)', 3], (round) => round.peakDiskBytes / 1e6, snapshotMb),
      row(['restore-keys', 'CPU (s)'], cpuOf),
      ...(bundles.includes('against') ? memoryRows : []),
    ],
  )
}

/** Returns the hosts' CPU time in each part of a run, and the runner's in all of it. */
const profileOf = ({ result, hostsCpuBetween, runnerCpuS }: Round): string => {
  const began = result!.endedAt - result!.tookMs
  const parts = (result!.report as ReportDocument).timings.map(
    ({ label, from, ms }) => `  ${hostsCpuBetween(began + from, began + from + ms).toFixed(1)} s: ${label}`,
  )
  return [...parts, `  ${runnerCpuS.toFixed(1)} s: the runner`].join('\n')
}

/** Measures a new cluster with `mb` megabytes, and returns the figures and a CPU profile of each operation. */
export const measureLargeData = async (setting: Setting, mb: number, roundCount: number): Promise<string> => {
  const { lab, bundles, version } = setting
  const { measured } = bundles
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  try {
    await lab.command('reset', 'all')
    await bundles.act(await lab.inputs(HOSTS, version), 'ours')
    await fillWithKeys(lab, mb)
    const { work, cleanUp, snapshotBytes } = await dataOperations(lab, dir)
    const rounds: Round[] = []
    for (let round = 0; round < roundCount; round++)
      for (const operation of DATA_OPERATIONS)
        for (const by of ['bare' as const, ...inTurn(measured, round)]) {
          await cleanUp()
          rounds.push(await measureRound(setting, { operation, by }, work[operation]))
          process.stderr.write('.')
        }
    const lastRuns = rounds.slice(-rounds.length / roundCount).filter(({ by }) => by !== 'bare')
    return [
      `\n${mb} MB, rounds: ${roundCount}, load: ${loadavg()[1]!.toFixed(1)}`,
      targetsOf(rounds, measured, snapshotBytes),
      ...lastRuns.map((round) => `CPU time of ${round.operation} (${round.by}):\n${profileOf(round)}`),
    ].join('\n')
  } finally {
    await rm(dir, { recursive: true, force: true })
    await lab.command('reset', 'all')
  }
}
