/** Measures what the comparison of the members' data costs clients, and whether it finds damage. */
import { existsSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { loadavg, tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { overwrite, skipWrites } from '../__tests__/e2e/support/data-faults.js'
import { base64, type ClientTls, memberGateway } from '../__tests__/e2e/support/member-gateway.js'
import { fetchBinaries, type Lab } from '../lab/lab.js'
import { run, type RunResult, shownLog } from '../lab/runner.js'
import { clientCertificate } from '../__tests__/e2e/support/openssl.js'
import type { ReportDocument } from '../src/report/json.js'
import { loadDatabase, OLD_VALUE, setCache } from './databases.js'

const HOSTS = [1, 2, 3]
const WRITE_EVERY_MS = 20
const SLACK_MS = 50
/** A shorter baseline has fewer slow writes, so it only makes the target stricter. */
const MAX_BASELINE_MS = 60_000
const MAX_TIME_RATIO = 2
const YIELDING_NODE = join(import.meta.dirname, 'yielding-node.sh')
const DIVERGED = 'the members hold different data'

type Inputs = Readonly<Record<string, string>>
type Route = 'ssh' | 'endpoints'

interface Operation {
  readonly name: string
  readonly routes: readonly Route[]
  readonly inputs: Inputs
  /** The failure with which the run must end. */
  readonly failsWith?: string
}

const BOTH = ['ssh', 'endpoints'] as const
const HEALTH: Operation = { name: 'health', routes: BOTH, inputs: { operation: 'health' } }
const BACKUP: Operation = {
  name: 'backup',
  routes: BOTH,
  inputs: { operation: 'backup' },
}
const ON_HEALTHY_DATA: readonly Operation[] = [
  HEALTH,
  { name: 'status', routes: ['ssh'], inputs: { operation: 'status' } },
  { name: 'plan', routes: ['ssh'], inputs: { operation: 'plan' } },
  BACKUP,
  // The hook ends the run after its first comparison, before any member is stopped.
  {
    name: 'restart',
    routes: ['ssh'],
    inputs: { operation: 'restart', 'before-member': 'false' },
    failsWith: 'before-member',
  },
]

/** Writes through each member until it is stopped. Times are values of `Date.now()`. */
const startWriters = (addresses: readonly string[], tls: ClientTls) => {
  const writes: { from: number; to: number }[] = []
  let isStopped = false
  const writing = Promise.all(
    addresses.map(async (address) => {
      const { ask, close } = memberGateway(address, tls, { timeoutMs: 60_000 })
      for (; !isStopped; await sleep(WRITE_EVERY_MS)) {
        const from = Date.now()
        // A write fails only after etcd's timeout, which shows in its duration.
        await ask('/v3/kv/put', { key: base64(`/writer/${address}`) }).catch(() => undefined)
        writes.push({ from, to: Date.now() })
      }
      close()
    }),
  )
  return {
    stop: () => ((isStopped = true), writing),
    longest: (from: number, to: number): number =>
      writes.reduce(
        (most, write) => (write.to < from || write.from > to ? most : Math.max(most, write.to - write.from)),
        0,
      ),
  }
}

/**
 * Returns the start and the end of a backup's comparison, without the time in which a snapshot is written.
 * With `endpoints`, a large database has a log group for it. Otherwise, it ends with the plan.
 */
const comparisonSpan = ({ report, endedAt, tookMs, log }: RunResult): readonly [number, number] => {
  const { timings } = report as ReportDocument
  const endOf = (index: number): number =>
    timings.slice(index + 1).reduce((time, { ms }) => time - ms, endedAt)
  const [own = -1, plan = -1] = ["Compare the members' data", 'Plan'].map((title) =>
    timings.findIndex(({ label }) => label === title),
  )
  if (own >= 0) return [endOf(own) - timings[own]!.ms, endOf(own)]
  if (plan < 0) throw new Error(log)
  return [endedAt - tookMs, endOf(plan)]
}

/** Deploys `version`, and returns functions that run an operation beside the writers. */
const deployCluster = async (lab: Lab, version: string, download: string) => {
  await lab.command('reset', 'all')
  const hosts = await lab.inputs(HOSTS, version)
  const deployed = await run(hosts)
  if (deployed.exitCode !== 0) throw new Error(shownLog(deployed))
  const client = await clientCertificate(lab)
  const tls = { ca: hosts['ca-cert']!, cert: client['client-cert']!, key: client['client-key']! }
  const addresses = HOSTS.map((host) => lab.hosts[host - 1]!.address)
  const endpoints = addresses.map((address) => `https://${address}:2379`).join('\n')
  const env = { PATH: `${fetchBinaries(version)}:${process.env['PATH']}` }
  const inputsFor = ({ inputs }: Operation, route: Route): Inputs =>
    route === 'ssh'
      ? { ...hosts, ...inputs }
      : {
          ...client,
          'ca-cert': tls.ca,
          endpoints,
          ...inputs,
          ...(inputs === BACKUP.inputs && { 'snapshot-download': download }),
        }

  /** The writers continue for as long again, which gives the longest write without the operation. */
  const measure = async (operation: Operation, route: Route) => {
    const writers = startWriters(addresses, tls)
    await sleep(1000)
    const result = await run(inputsFor(operation, route), { env, node: YIELDING_NODE })
    const hasSnapshot =
      route === 'ssh'
        ? Boolean(result.outputs['snapshot'])
        : existsSync(result.outputs['snapshot-file'] ?? '')
    try {
      const [from, to] =
        operation.inputs === BACKUP.inputs
          ? comparisonSpan(result)
          : [result.endedAt - result.tookMs, result.endedAt]
      await sleep(Math.min(to - from, MAX_BASELINE_MS))
      await writers.stop()
      const [during, without] = [writers.longest(from, to), writers.longest(result.endedAt, Infinity)]
      return { result, hasSnapshot, ms: to - from, during, without }
    } finally {
      await writers.stop()
      await rm(download, { recursive: true, force: true })
    }
  }
  return { tls, measure }
}

export interface ComparisonOptions {
  readonly versions: readonly string[]
  /** In ascending order. */
  readonly sizesMb: readonly number[]
  /** Selects cases by their title, such as `3.5.30 120 MB evicted endpoints backup`. */
  readonly selected: RegExp
}

/** Prints a line for each case, and returns whether all have met their targets. */
export const measureDataComparison = async (
  lab: Lab,
  { versions, sizesMb, selected }: ComparisonOptions,
): Promise<boolean> => {
  const download = await mkdtemp(join(tmpdir(), 'etcd-deploy-bench-'))
  let isMet = true
  const report = (title: string, figures: string, isWithin: boolean): void => {
    console.log(`${title}: ${figures}: ${isWithin ? 'met' : 'missed'} (load ${loadavg()[0]!.toFixed(1)})`)
    isMet &&= isWithin
  }
  for (const version of versions) {
    const { tls, measure } = await deployCluster(lab, version, download)
    const firstCheckMs = new Map<string, number>()
    for (const mb of sizesMb) {
      /** Runs the selected cases of an operation. `prepare` runs before the first. */
      const runCases = async (
        operation: Operation,
        caches: readonly ('cached' | 'evicted')[],
        prepare?: () => Promise<unknown>,
      ) => {
        const cases = caches
          .flatMap((cache) =>
            operation.routes.map((route) => ({ cache, route, kind: `${cache} ${route} ${operation.name}` })),
          )
          .map((one) => ({ ...one, title: `${version} ${mb} MB ${one.kind}` }))
          .filter(({ title }) => selected.test(title))
        if (cases.length > 0) await prepare?.()
        for (const { cache, route, kind, title } of cases) {
          await Promise.all(HOSTS.map((host) => setCache(lab, host, cache)))
          const { result, hasSnapshot, ms, during, without } = await measure(operation, route)
          const { failsWith, inputs } = operation
          const isExpected = failsWith
            ? result.outputs['failure']?.includes(failsWith)
            : result.exitCode === 0
          // A run that gave up would look harmless.
          const isComplete = inputs !== BACKUP.inputs || (hasSnapshot && !result.log.includes('not compared'))
          if (!isExpected || !isComplete) report(title, `unexpected result\n${shownLog(result)}`, false)
          else if (failsWith === DIVERGED) report(title, `found${hasSnapshot ? ', snapshot kept' : ''}`, true)
          report(
            title,
            `longest write ${during} ms in ${ms} ms, ${without} ms without`,
            during <= 2 * without + SLACK_MS,
          )
          if (operation !== HEALTH) continue
          const first = firstCheckMs.get(kind) ?? firstCheckMs.set(kind, ms).get(kind)!
          if (mb !== sizesMb[0])
            report(
              title,
              `${(ms / first).toFixed(2)} times the time of the smallest`,
              ms <= MAX_TIME_RATIO * first,
            )
        }
      }
      await loadDatabase(lab, HOSTS, mb)
      for (const operation of ON_HEALTHY_DATA) await runCases(operation, ['cached', 'evicted'])
      let isChanged = false
      const setDigit = (from: string, digit: string) => overwrite(lab, 3, from, OLD_VALUE.indexOf('1'), digit)
      await runCases({ ...BACKUP, name: 'changed value', failsWith: DIVERGED }, ['evicted'], () => {
        isChanged = true
        return setDigit(OLD_VALUE, '9')
      })
      if (isChanged) await setDigit(OLD_VALUE.replace('1', '9'), '1')
      await runCases({ ...HEALTH, name: 'skipped writes', failsWith: DIVERGED }, ['cached'], () =>
        skipWrites(lab, 3, 1, tls),
      )
    }
  }
  await lab.command('reset', 'all')
  return isMet
}
