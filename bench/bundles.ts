import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { type RunResult, start } from '../lab/runner.js'

/** `ours`: the bundle of this checkout; `against`: another one, an earlier one. */
export type Bundle = 'ours' | 'against'

export interface MeasuredRun extends RunResult {
  /** The largest resident size of the action's process. */
  readonly peakMib: number
}

export interface Bundles {
  readonly measured: readonly Bundle[]
  /** Runs the action and throws its log where it fails. Its time ends with the verdict; the post step after it is counted apart. */
  act(inputs: Readonly<Record<string, string>>, bundle: Bundle): Promise<MeasuredRun>
  /** How long each post step of ours took. */
  readonly posts: readonly number[]
}

/** `against`: the `dist` folder of another checkout, if any. It runs with the defaults of its own action.yml. */
export const bundlesOf = (against: string | undefined): Bundles => {
  const posts: number[] = []
  const other = against === undefined ? {} : { dist: against, action: resolve(against, '../action.yml') }
  return {
    measured: against === undefined ? ['ours'] : ['ours', 'against'],
    posts,
    act: async (inputs, bundle) => {
      const started = performance.now()
      const { pid, done } = await start(inputs, bundle === 'against' ? other : {})
      let peakMib = 0
      const sampling = setInterval(() => (peakMib = Math.max(peakMib, peakMibOf(pid))), 20)
      const result = await done.finally(() => clearInterval(sampling))
      if (result.exitCode !== 0) throw new Error(result.log)
      if (bundle === 'ours') posts.push(Math.round(performance.now() - started - result.tookMs))
      return { ...result, peakMib }
    },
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

/** The order of a round: who comes first changes, as the first finds the world that the floor left. */
export const inTurn = (bundles: readonly Bundle[], round: number): readonly Bundle[] =>
  round % 2 === 0 ? bundles : [...bundles].reverse()

/** Throws where a roll left a member out: a round in which nothing had to be done would look like a fast one. */
export const expectRolled = (result: RunResult, members: number): void => {
  const rolled = (result.report as { roll: { rolled: readonly string[] } | null }).roll?.rolled ?? []
  if (result.outputs['changed'] !== 'true' || rolled.length !== members) throw new Error(result.log)
}

/** Throws where a run changed something: it would look like a slow one that did not. */
export const expectUnchanged = (result: RunResult): void => {
  if (result.outputs['changed'] !== 'false') throw new Error(result.log)
}
