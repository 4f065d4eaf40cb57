import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { NODE } from '../lab/node-binary.js'
import { BUNDLE, type RunResult, shownLog, start } from '../lab/runner.js'

/** `ours` is the bundle of this checkout, and `against` is the baseline bundle. */
export type Bundle = 'ours' | 'against'

export interface MeasuredRun extends RunResult {
  /** The peak resident set size of the action's process. */
  readonly peakMib: number
}

export interface Bundles {
  readonly measured: readonly Bundle[]
  /** Runs the action, and throws with its log if it fails. The duration excludes the post step. */
  act(inputs: Readonly<Record<string, string>>, bundle: Bundle): Promise<MeasuredRun>
}

/** `against` is the baseline's `dist` directory, if any. It runs with the defaults of its own action.yml. */
export const bundlesOf = (against: string | undefined): Bundles => {
  const other = against === undefined ? {} : { dist: against, action: resolve(against, '../action.yml') }
  return {
    measured: against === undefined ? ['ours'] : ['ours', 'against'],
    act: async (inputs, bundle) => {
      const { pid, done } = await start(inputs, bundle === 'against' ? other : {})
      const [result, peakMib] = await withPeakMib(pid, done)
      if (result.exitCode !== 0) throw new Error(shownLog(result))
      return { ...result, peakMib }
    },
  }
}

/** Runs our bundle as the CLI, without a terminal. Throws with its output if it fails. */
export const runCli = async (inputs: Readonly<Record<string, string>>) => {
  const { operation = 'deploy', ...others } = inputs
  const home = await mkdtemp(join(tmpdir(), 'etcd-deploy-cli-'))
  const variables = Object.entries(others).map(
    ([name, value]) => [`ETCD_DEPLOY_${name.toUpperCase().replaceAll('-', '_')}`, value] as const,
  )
  const env = { PATH: process.env['PATH'], HOME: home, ...Object.fromEntries(variables) }
  const began = performance.now()
  const run = promisify(execFile)(NODE, [BUNDLE, operation, '--json'], {
    cwd: home,
    env,
    maxBuffer: Infinity,
  })
  try {
    const [{ stdout, stderr }, peakMib] = await withPeakMib(run.child.pid!, run)
    const tookMs = Math.round(performance.now() - began)
    return { tookMs, peakMib, report: JSON.parse(stdout) as unknown, log: stderr }
  } finally {
    await rm(home, { recursive: true })
  }
}

/** Identifies the files of a `dist` directory, which need not be committed. */
export const digestOfBundle = (dist: string): string => {
  const hash = createHash('sha256')
  for (const name of readdirSync(dist).sort()) hash.update(name).update(readFileSync(resolve(dist, name)))
  return hash.digest('hex')
}

/** Returns the peak resident size of a process so far, or 0 once it has ended. */
const peakMibOf = (pid: number): number => {
  try {
    return Math.round(
      Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024,
    )
  } catch {
    return 0
  }
}

const withPeakMib = async <T>(pid: number, done: Promise<T>): Promise<readonly [T, number]> => {
  let peakMib = 0
  const sampling = setInterval(() => (peakMib = Math.max(peakMib, peakMibOf(pid))), 20)
  const result = await done.finally(() => clearInterval(sampling))
  return [result, peakMib]
}

/**
 * Alternates the order of the bundles by round, because the first runs on the state that the bare tools left.
 */
export const inTurn = (bundles: readonly Bundle[], round: number): readonly Bundle[] =>
  round % 2 === 0 ? bundles : [...bundles].reverse()

/** Throws if a rolling upgrade skipped a member, because a round with less work would look fast. */
export const expectRolled = (result: RunResult, members: number): void => {
  const rolled = (result.report as { roll: { rolled: readonly string[] } | null }).roll?.rolled ?? []
  if (result.outputs['changed'] !== 'true' || rolled.length !== members) throw new Error(shownLog(result))
}

/** Throws if a run changed something, because it would be measured as a slow no-op run. */
export const expectUnchanged = (result: RunResult): void => {
  if (result.outputs['changed'] !== 'false') throw new Error(shownLog(result))
}
