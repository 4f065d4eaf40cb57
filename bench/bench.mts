import '../script/lib/uncaught-errors.js'
import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { hasCommit, olderAction } from '../__tests__/e2e/support/older-action.js'
import { labUp } from '../lab/lab.js'
import { BUNDLE } from '../lab/runner.js'
import { bundlesOf, digestOfBundle } from './bundles.js'
import { type Checkpoint, openCheckpoint } from './checkpoint.js'
import { confirmedRegressions } from './comparisons.js'
import { measureDataComparison } from './data-comparison.js'
import { measureDiagnose } from './diagnose.js'
import { measureEveryOperation } from './every-operation.js'
import { checkComparison, measureGrowth, measureStatusOfAll } from './fleet.js'
import { measureLargeData } from './large-data.js'
import { lastRelease } from './last-release.js'
import { measureLatency } from './latency.js'
import { machineSpecs } from './machine.js'
import { measureOperations } from './operations.js'
import type { Result } from './result.js'
import { tablesOf } from './tables.js'
import { avoidableLossesIn, writeErrorsIn } from './upgrade-figures.js'
import { readOptions, type BenchOptions, roundsFor } from './options.js'
import { PATCHES, UPGRADES, VERSION } from './versions.js'

const KEPT = join(import.meta.dirname, '../docs/performance.json')
const LAB = process.env['BENCH_LAB'] ?? 'bench'
const CHECKPOINT = join(import.meta.dirname, `../.cache/bench/${LAB}.json`)

/** The baseline bundle. `dist` is absent if there is no baseline. */
interface OtherBundle {
  readonly name: string
  readonly dist?: string
  readonly remove?: () => Promise<void>
}

const main = async (): Promise<void> => {
  const [load = 0] = loadavg()
  const options = await withAvailableUpgrades(readOptions(process.argv.slice(2), process.env))
  const hasOperations =
    [options.cases, options.changes, options.rtts, options.upgrades].flat().length > 0 || options.restore
  const other = await otherBundle(
    hasOperations || options.largeDataMb.length > 0
      ? (options.against ?? lastRelease(import.meta.dirname))
      : 'none',
  )
  try {
    const { write, resume, ...settings } = options
    const bundles = {
      bundle: digestOfBundle(dirname(BUNDLE)),
      against: other.dist && digestOfBundle(other.dist),
    }
    const checkpoint = openCheckpoint(CHECKPOINT, { ...settings, ...bundles, ...machineSpecs() }, resume)
    await checkLimits(options, checkpoint)
    for (const mb of options.largeDataMb)
      await checkpoint(`backup and restore of ${mb} MB`, async () => {
        const setting = { lab: await labUp(LAB, 3), bundles: bundlesOf(other.dist), version: VERSION }
        return measureLargeData(setting, mb, options.largeRounds)
      }).then(console.log)
    for (const mb of options.operationsMb)
      await checkpoint(`every operation with ${mb} MB`, async () =>
        measureEveryOperation(await labUp(LAB, 4, PATCHES), mb, new RegExp(options.operationTitles)),
      ).then(console.log)
    if (!hasOperations) return
    const result = await compareOperations(options, other, load, checkpoint)
    if (!write) return
    await writeFile(KEPT, `${JSON.stringify(result, null, 1)}\n`)
    execFileSync('script/generate', { stdio: 'inherit' })
  } finally {
    await other.remove?.()
  }
}

/** Leaves out the minor upgrade if the lab cannot get its release. Throws instead if the run is published. */
const withAvailableUpgrades = async (options: BenchOptions): Promise<BenchOptions> => {
  if (!options.upgrades.some(({ minor }) => minor)) return options
  const [, target] = UPGRADES.minor
  const { mirror } = await labUp(LAB, 3, [...UPGRADES.patch, `${target}?`])
  if (target in mirror.archives) return options
  const problem = `etcd ${target} needs access to GitHub, or Go to build it`
  if (options.write) throw new Error(`--write needs the minor upgrade, and ${problem}`)
  console.error(`Skipping the minor upgrade: ${problem}.`)
  return { ...options, upgrades: options.upgrades.filter(({ minor }) => !minor) }
}

/** Measures and prints the operations. A confirmed regression against the baseline bundle fails the run. */
const compareOperations = async (
  options: BenchOptions,
  { name: against, dist: otherDist }: OtherBundle,
  load: number,
  checkpoint: Checkpoint,
): Promise<Result> => {
  const hosts = Math.max(
    ...options.members,
    options.changes.length > 0 ? 4 : 0,
    options.restore || options.rtts.length + options.upgrades.length > 0 ? 3 : 0,
  )
  const lab = await labUp(LAB, hosts)
  const toolCache = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  process.env['E2E_TOOL_CACHE'] = toolCache
  const setting = { lab, load, otherDist }
  const figures = await measureOperations(options, setting, checkpoint)
  const slower = await confirmedRegressions(figures, (parts, fewestRounds) => {
    const rounds = Math.max(options.rounds, fewestRounds)
    console.error(`measuring again, to confirm a regression: ${parts.join('; ')}`)
    // The checkpoint returns the other parts from the first run.
    return measureOperations({ ...options, rounds }, setting, (part, measure) =>
      checkpoint(parts.includes(part) ? `${part}, second run of ${rounds} rounds` : part, measure),
    )
  })
  await rm(toolCache, { recursive: true, force: true })

  const result: Result = {
    date: new Date().toISOString().slice(0, 10),
    versions: UPGRADES.patch,
    ...(options.upgrades.some(({ minor }) => minor) && { minorVersions: UPGRADES.minor }),
    rounds: options.rounds,
    ...(otherDist !== undefined && { against }),
    ...figures,
  }
  print(result)
  for (const title of slower) console.error(`more than 10% worse than ${against} in two runs: ${title}`)
  const losses = avoidableLossesIn(result.upgrades)
  for (const loss of losses) console.error(`over its limit of 0 during an upgrade: ${loss}`)
  if (slower.length + losses.length > 0) process.exitCode = 1
  return result
}

/** Measures and prints the cases that have limits. A case over its limit fails the run. */
const checkLimits = async (options: BenchOptions, checkpoint: Checkpoint): Promise<void> => {
  const { fleet, diagnoseMb: sizesMb, latency, rounds } = options
  const check = async (name: string, isWithinLimits: () => Promise<boolean>): Promise<void> => {
    if (await checkpoint(name, isWithinLimits)) return
    console.error(`over its limit: ${name}`)
    process.exitCode = 1
  }
  for (const name of fleet) {
    await check(name, async () => {
      const { line, holds } = checkComparison(
        name === 'status-all'
          ? await measureStatusOfAll(await labUp(LAB, 3), VERSION, rounds)
          : await measureGrowth(name, rounds),
      )
      console.log(line)
      return holds
    })
  }
  if (sizesMb.length > 0) {
    const sizes = sizesMb.map((mb) => ({ mb, rounds: roundsFor(options, mb) }))
    await check('diagnose', async () => measureDiagnose(await labUp(LAB, 3), VERSION, sizes))
  }
  if (options.comparisonMb.length > 0) {
    await check('comparison', async () => {
      const cases = { sizesMb: options.comparisonMb, selected: new RegExp(options.comparisonCases) }
      const lab = await labUp(LAB, 3, [VERSION, `${UPGRADES.minor[1]}?`])
      const requested = options.comparisonVersions
      const versions = requested.filter((version) => version in lab.mirror.archives)
      if (versions.length < requested.length)
        console.error(`The lab has only ${versions.join(', ')} of ${requested.join(', ')}.`)
      return (
        (await measureDataComparison(lab, { versions, ...cases })) && versions.length === requested.length
      )
    })
  }
  if (latency) await check('latency', async () => measureLatency(await labUp(LAB, 3), VERSION))
}

/** Returns the bundle to compare with. Throws if `against` is neither a folder nor a commit. */
const otherBundle = async (against: string): Promise<OtherBundle> => {
  if (against === 'none') return { name: against }
  console.log(`The other bundle is ${against}.`)
  if (existsSync(join(against, 'index.js'))) return { name: against, dist: resolve(against) }
  if (!hasCommit(against)) {
    throw new Error(
      `${against} is neither a dist folder nor a commit: run git fetch --unshallow --tags, or set BENCH_AGAINST`,
    )
  }
  const { options, remove } = await olderAction(against)
  return { name: against, dist: options.dist, remove }
}

const print = (result: Result): void => {
  console.log(`Processor: ${result.machine.processor}. Disk: ${result.machine.disk}.`)
  console.log(`Other virtual machines took ${result.machine.stolen} % of the processor time.`)
  const upgrades = [result.versions, result.minorVersions].flatMap((pair) => pair?.join(' to ') ?? [])
  console.log(`etcd ${upgrades.join(' and ')}, ${result.rounds} rounds: median (least-most)\n`)
  for (const text of Object.values(tablesOf(result))) if (text !== '') console.log(`${text}\n`)
  for (const error of writeErrorsIn(result.upgrades))
    console.log(`error of a write with all endpoints: ${error}`)
}

await main()
