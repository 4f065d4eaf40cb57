/** Times every operation once on a filled cluster: with the bare tools, the action and the CLI. */
import { mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { startWriter } from '../__tests__/e2e/support/writers.js'
import { type Lab, mirrorDigests } from '../lab/lab.js'
import { shownLog } from '../lab/runner.js'
import { table } from '../script/generators/between.js'
import type { ReportDocument } from '../src/report/json.js'
import { dataOperations } from './bare-data.js'
import { bundlesOf, runCli } from './bundles.js'
import { timed } from './cases.js'
import { prepareClients } from './clients.js'
import { fillWithKeys } from './databases.js'
import { type Caller, CALLERS, type Inputs, type Step, stepsOn } from './operation-steps.js'
import { PATCHES, VERSION } from './versions.js'

const HOSTS = [1, 2, 3]
const WRITE_EVERY_MS = 50
/** A client needs a moment to connect, and to reconnect. */
const AROUND_MS = 500

interface Figures {
  readonly tookMs: number
  readonly peakMib?: number
  /** The longest phases of a run of etcd-deploy. */
  readonly profile?: string
  readonly pauseMs?: { readonly one: number; readonly all: number }
}

/** Runs `work` while one client writes through all three members, and one client through each. */
const withPauses = async (lab: Lab, { downHost }: Step, work: () => Promise<Figures>): Promise<Figures> => {
  const { addresses, tls } = await prepareClients(lab, HOSTS.length, VERSION)
  const alone = addresses.filter((_, at) => HOSTS[at] !== downHost).map((address) => [address])
  const writers = [addresses, ...alone].map((own, at) =>
    startWriter({ prefix: `client-${at}/`, addresses: own, tls, everyMs: WRITE_EVERY_MS, answerMs: 1000 }),
  )
  const stopAll = () => Promise.all(writers.map((writer) => writer.stop()))
  await sleep(AROUND_MS)
  const figures = await work()
    .finally(() => sleep(AROUND_MS))
    .finally(stopAll)
  const [all = 0, ...ones] = (await stopAll()).map(({ longestGap }) => longestGap.ms)
  return { ...figures, pauseMs: { all, one: Math.max(...ones) } }
}

const measureStep = async (lab: Lab, common: Inputs, step: Step, by: Caller): Promise<Figures> => {
  const { verified = (measure) => measure() } = step
  const inputs = by === 'bare' ? {} : { ...common, ...(await step.inputs(by)) }
  const work = async (): Promise<Figures> => {
    if (by === 'bare') return { tookMs: await timed(step.bare) }
    const result = await (by === 'cli' ? runCli(inputs) : bundlesOf(undefined).act(inputs, 'ours'))
    const { changed, timings } = result.report as ReportDocument
    // A run that skipped its work would look fast.
    if (step.changes && !changed) throw new Error(`${step.title} changed nothing:\n${shownLog(result)}`)
    const phases = timings.filter(({ ms }) => ms > result.tookMs / 20)
    return { ...result, profile: phases.map(({ label, ms }) => `${label} ${seconds(ms)} s`).join('; ') }
  }
  return verified(() => (step.endsCluster ? work() : withPauses(lab, step, work)))
}

const seconds = (ms: number): string => (ms / 1000).toFixed(1)

const rowOf = (
  title: string,
  { bare, action, cli }: Readonly<Record<Caller, Figures>>,
): readonly string[] => {
  const pauses = (...runs: readonly Figures[]): string =>
    runs[0]!.pauseMs === undefined
      ? '–'
      : (['one', 'all'] as const)
          .map((client) => seconds(Math.max(...runs.map(({ pauseMs }) => pauseMs![client]))))
          .join(' / ')
  return [
    title,
    ...[bare, action, cli].map(({ tookMs }) => seconds(tookMs)),
    (Math.max(action.tookMs, cli.tookMs) / bare.tookMs).toFixed(1),
    String(Math.max(action.peakMib!, cli.peakMib!)),
    pauses(action, cli),
    pauses(bare),
  ]
}

const COLUMNS = [
  'Operation',
  'Baseline (s)',
  'Action (s)',
  'CLI (s)',
  'Ratio',
  'Memory (MiB)',
  'Pause, one / all endpoints (s)',
  'Baseline pause (s)',
]

/** Returns a table of the operations whose title matches `selected`, and the phases of each run. */
export const measureEveryOperation = async (lab: Lab, mb: number, selected: RegExp): Promise<string> => {
  const common: Inputs = {
    ...(await lab.inputs(HOSTS, '')),
    'archive-sha256': mirrorDigests(lab),
    soak: '0s',
  }
  const deploy = (more: Inputs) => bundlesOf(undefined).act({ ...common, ...more }, 'ours')
  const deployAndFill = async (version: string = PATCHES[0]): Promise<void> => {
    await lab.command('reset', 'all')
    await deploy({ version })
    // A manual join needs the binaries, certificates and unit that this leaves on the fourth host.
    const withFourth = `${common['hosts']}\n${lab.hosts[3]!.address}`
    for (const hosts of [withFourth, `${withFourth} leave`])
      await deploy({ version, hosts, 'allow-even-members': 'true' })
    await fillWithKeys(lab, mb)
  }
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  const [rows, profiles]: [(readonly string[])[], string[]] = [[], []]
  try {
    await deployAndFill()
    const data = await dataOperations(lab, dir)
    for (const steps of stepsOn(lab, data, deployAndFill)) {
      if (!steps.some(({ title }) => selected.test(title))) continue
      const found = steps.map(() => ({}) as Record<Caller, Figures>)
      for (const by of CALLERS)
        for (const [at, step] of steps.entries()) {
          await data.cleanUp()
          await step.before?.(by)
          found[at]![by] = await measureStep(lab, common, step, by)
          await step.after?.(by)
        }
      for (const [at, { title }] of steps.entries()) {
        rows.push(rowOf(title, found[at]!))
        const { action, cli } = found[at]!
        profiles.push(`${title}, action: ${action.profile}\n${title}, CLI: ${cli.profile}`)
        console.error(`${rows.at(-1)!.join(' | ')}\n${profiles.at(-1)}`)
      }
    }
  } finally {
    await rm(dir, { recursive: true, force: true })
    await lab.command('reset', 'all')
  }
  const heading = `\nEvery operation with ${mb} MB, load: ${loadavg()[1]!.toFixed(1)}`
  return [heading, table(COLUMNS, rows), ...profiles].join('\n')
}
