import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { hasCommit, olderAction } from '../__tests__/e2e/support/older-action.js'
import { labUp } from '../lab/lab.js'
import { rollBigDatabase } from './big-database.js'
import { bundlesOf } from './bundles.js'
import { measureCases } from './cases.js'
import { measureChanges } from './changes.js'
import { comparisons, hasRegressed } from './comparisons.js'
import { measureDiagnose } from './diagnose.js'
import { delayed, straight } from './doors.js'
import { spread } from './figures.js'
import { judgeCompared, measureGrowth, measureStatusOfAll } from './fleet.js'
import { floorOf } from './floor.js'
import { measureKeys } from './keys.js'
import { lastRelease } from './last-release.js'
import { measureLatency } from './latency.js'
import { describeMachine, watchStolenTime } from './machine.js'
import { measureRestore } from './restore.js'
import type { Measured, Result } from './result.js'
import { tablesOf } from './tables.js'
import { readWish, type Wish } from './wish.js'

/** Rolled to and back: patch releases of one minor may follow each other both ways. */
const VERSIONS = ['3.5.30', '3.5.16'] as const
const KEPT = join(import.meta.dirname, '../docs/performance.json')
const LAB = process.env['BENCH_LAB'] ?? 'bench'

const main = async (): Promise<void> => {
  const [load = 0] = loadavg()
  const wish = readWish(process.argv.slice(2), process.env)
  await measureFleet(wish)
  if (wish.diagnoseMb.length > 0) {
    const sizes = { sizesMb: wish.diagnoseMb, rounds: wish.rounds }
    if (!(await measureDiagnose(await labUp(LAB, 3), VERSIONS[0], sizes))) process.exitCode = 1
  }
  if (wish.latency && !(await measureLatency(await labUp(LAB, 3), VERSIONS[0]))) process.exitCode = 1
  const others = [wish.cases, wish.changes, wish.rtts].flat()
  if (others.length === 0 && !wish.restore && wish.databaseMb === 0) return
  const against = wish.against ?? lastRelease(import.meta.dirname)
  const other = await otherBundle(against)
  const hosts = Math.max(
    ...wish.members,
    wish.changes.length > 0 ? 4 : 0,
    wish.restore || wish.rtts.length > 0 || wish.databaseMb > 0 ? 3 : 0,
  )
  const lab = await labUp(LAB, hosts)
  const machine = describeMachine(lab.dir, load)
  const stolen = watchStolenTime()
  const toolCache = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  process.env['E2E_TOOL_CACHE'] = toolCache
  const bundles = bundlesOf(other.dist)
  const say = (text = '.'): void => void process.stderr.write(text)
  const common = { lab, bundles, versions: VERSIONS, rounds: wish.rounds, cases: wish.cases }

  const measured: Measured[] = []
  for (const members of wish.cases.length > 0 ? wish.members : []) {
    say(`\n${members} members `)
    const floor = floorOf(lab, members)
    measured.push(...(await measureCases({ ...common, members, doors: straight(lab, members), floor }, say)))
  }
  say('\nchanges of members ')
  const changes = await measureChanges({ ...common, version: VERSIONS[0], changes: wish.changes }, say)
  if (wish.restore) say('\nrestore ')
  const restore = wish.restore && (await measureRestore({ ...common, version: VERSIONS[0] }, say))
  const keys = wish.restore && (await measureKeys({ ...common, version: VERSIONS[0] }, say))
  for (const rttMs of wish.rtts) {
    say(`\nround trip ${rttMs} ms `)
    const doors = await delayed(lab, 3, rttMs)
    const found = await measureCases({ ...common, members: 3, doors }, say)
    await doors.close()
    measured.push(...found.map((one) => ({ ...one, rttMs })))
  }
  if (wish.databaseMb > 0) say(`\ndatabase of ${wish.databaseMb} MB `)
  const big = { ...common, doors: straight(lab, 3), databaseMb: wish.databaseMb }
  const database = wish.databaseMb > 0 ? await rollBigDatabase(big, say) : []
  say('\n')
  await rm(toolCache, { recursive: true, force: true })
  await other.remove?.()

  const result: Result = {
    date: new Date().toISOString().slice(0, 10),
    machine: { ...machine, stolen: stolen() },
    versions: VERSIONS,
    rounds: wish.rounds,
    ...(other.dist !== undefined && { against }),
    measured,
    database,
    changes,
    ...(restore && { restore }),
    ...(keys && { keys }),
    posts: bundles.posts,
  }
  print(result)
  const slower = comparisons(result).filter(hasRegressed)
  for (const { title } of slower) console.error(`slower than ${against} by more than its spread: ${title}`)
  if (slower.length > 0) process.exitCode = 1
  if (!wish.write) return
  await writeFile(KEPT, `${JSON.stringify(result, null, 1)}\n`)
  execFileSync('script/generate', { stdio: 'inherit' })
}

/** Measures and prints the cases about many clusters. One that is over its limit fails the run. */
const measureFleet = async ({ fleet, rounds }: Wish): Promise<void> => {
  for (const name of fleet) {
    const { line, holds } = judgeCompared(
      name === 'status-all'
        ? await measureStatusOfAll(await labUp(LAB, 3), VERSIONS[0], rounds)
        : await measureGrowth(name, rounds),
    )
    console.log(line)
    if (!holds) process.exitCode = 1
  }
}

/** Returns the folder of the bundle to compare with. Throws if `against` is neither a folder nor a commit. */
const otherBundle = async (against: string): Promise<{ dist?: string; remove?: () => Promise<void> }> => {
  if (against === 'none') return {}
  console.log(`The other bundle is ${against}.`)
  if (existsSync(join(against, 'index.js'))) return { dist: resolve(against) }
  if (!hasCommit(against)) {
    throw new Error(
      `${against} is neither a dist folder nor a commit: run git fetch --unshallow --tags, or set BENCH_AGAINST`,
    )
  }
  const { options, remove } = await olderAction(against)
  return { dist: options.dist, remove }
}

const print = (result: Result): void => {
  console.log(`Processor: ${result.machine.processor}. Disk: ${result.machine.disk}.`)
  console.log(`Other virtual machines took ${result.machine.stolen} % of the processor time.`)
  console.log(`etcd ${result.versions.join(' and ')}, ${result.rounds} rounds: median (least-most)\n`)
  for (const text of Object.values(tablesOf(result))) if (text !== '') console.log(`${text}\n`)
  if (result.keys) {
    const { onePrefix, manyPrefixes } = result.keys
    console.log(`1,000 keys by one prefix: ${spread(onePrefix)} ms, by 1,000: ${spread(manyPrefixes)} ms`)
  }
  console.log(`post step, after the verdict: ${spread(result.posts)} ms`)
}

await main()
