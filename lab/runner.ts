import { type ChildProcessByStdio, spawn } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, dirname, join, resolve } from 'node:path'
import type { Readable } from 'node:stream'
import { parse } from 'yaml'
import { NODE } from './node-binary.js'

/** The result of an action run, as a runner sees it. */
export interface RunResult {
  readonly exitCode: number | null
  readonly signal: NodeJS.Signals | null
  /** Everything written to stdout and stderr, in order. */
  readonly log: string
  readonly outputs: Readonly<Record<string, string>>
  readonly summary: string
  /** Messages of `::error` and `::warning` commands. */
  readonly errors: readonly string[]
  readonly warnings: readonly string[]
  /** Values given to `::add-mask`. */
  readonly masked: readonly string[]
  readonly tookMs: number
  /** When the main step ended, as a Date.now() value. */
  readonly endedAt: number
  /** The JSON report, if one was written. */
  readonly report: unknown
  /** The result of the post step, if it ran. */
  readonly post: { readonly exitCode: number | null; readonly log: string }
}

/** Returns the log as a runner shows it, without the add-mask commands. */
export const shownLog = ({ log }: Pick<RunResult, 'log'>): string => log.replace(/^::add-mask::.*\n/gm, '')

export interface StartedRun {
  readonly pid: number
  /** Everything written so far. */
  log(): string
  /** Resolves once the log holds `text`. */
  sees(text: string): Promise<void>
  signal(name: NodeJS.Signals): void
  readonly done: Promise<RunResult>
}

export interface StartOptions {
  /** Additional environment variables for the action. */
  readonly env?: Readonly<Record<string, string>>
  /** The job's checkout, in which the main step runs. Defaults to an empty directory. */
  readonly workspace?: string
  /** The action's metadata file, absolute or relative to the repository root. Defaults to `action.yml`. */
  readonly action?: string
  /** The directory of another bundle to run instead of ours. */
  readonly dist?: string
  /** The Node.js binary to use. Defaults to `NODE`. */
  readonly node?: string
  /** Called with each chunk of the log as it arrives. */
  readonly onText?: (text: string) => void
  /**
   * A real runner always starts the post step. By default it is skipped here after a successful run, when it
   * has nothing to do. `true` always runs it. `false` never does, as if the runner had died with the action.
   */
  readonly post?: boolean
}

const ROOT = resolve(import.meta.dirname, '..')

/** The runner's own cancel timings: SIGINT, 7.5 s, SIGTERM, 2.5 s, SIGKILL. */
export const CANCEL = { sigtermAfterMs: 7500, sigkillAfterMs: 10_000 } as const

/**
 * Starts `dist/index.js` as a runner starts it: defaults from action.yml, inputs as INPUT_*, files for outputs and
 * summary, a RUNNER_TEMP of its own, and nothing else of this process's environment but PATH and HOME.
 */
export const start = async (
  inputs: Readonly<Record<string, string>>,
  {
    env: extraEnv = {},
    workspace,
    action = 'action.yml',
    dist,
    node = NODE,
    onText,
    post: postStep,
  }: StartOptions = {},
): Promise<StartedRun> => {
  const home = await mkdtemp(join(tmpdir(), 'etcd-deploy-runner-'))
  const described = await readAction(action)
  const { main, post: postProgram, 'post-if': postIf = 'always()' } = described.runs
  const files = { output: join(home, 'output'), summary: join(home, 'summary'), state: join(home, 'state') }
  await Promise.all(Object.values(files).map((file) => writeFile(file, '')))
  const startedAt = Date.now()
  const env = {
    PATH: process.env['PATH'] ?? '',
    HOME: home,
    CI: 'true',
    GITHUB_ACTIONS: 'true',
    GITHUB_OUTPUT: files.output,
    GITHUB_STEP_SUMMARY: files.summary,
    GITHUB_STATE: files.state,
    GITHUB_SERVER_URL: 'https://github.com',
    GITHUB_REPOSITORY: 'org/repo',
    GITHUB_RUN_ID: '42',
    GITHUB_ACTOR: 'octocat',
    GITHUB_WORKSPACE: workspace ?? home,
    RUNNER_TEMP: home,
    RUNNER_TOOL_CACHE: process.env['E2E_TOOL_CACHE'] ?? join(home, 'tool-cache'),
    ...inputEnvironment(described, inputs),
    ...extraEnv,
  }
  const child = spawnAction([node, entryOf(action, main, dist)], workspace ?? home, env)
  let log = ''
  const listeners = new Set<() => void>()
  const take = (chunk: Buffer): void => {
    const text = chunk.toString('utf8')
    log += text
    onText?.(text)
    for (const listener of listeners) listener()
  }
  child.stdout.on('data', take)
  child.stderr.on('data', take)
  const ended = new Promise<{ exitCode: number | null; signal: NodeJS.Signals | null }>((done) => {
    child.on('close', (exitCode, signal) => done({ exitCode, signal }))
  })
  const finish = async (): Promise<RunResult> => {
    const end = await ended
    const endedAt = Date.now()
    const outputs = parseOutputs(await readFile(files.output, 'utf8'))
    const summary = await readFile(files.summary, 'utf8')
    const report = outputs['report']
      ? (JSON.parse(await readFile(outputs['report'], 'utf8')) as unknown)
      : undefined
    const post =
      postStep === false || postProgram === undefined || postIf !== 'always()'
        ? { exitCode: null, log: '' }
        : await runPost(
            [node, entryOf(action, postProgram, dist)],
            home,
            env,
            parseOutputs(await readFile(files.state, 'utf8')),
          )
    await rm(home, { recursive: true, force: true })
    return {
      ...end,
      log,
      outputs,
      summary,
      errors: commands(log, 'error'),
      warnings: commands(log, 'warning'),
      masked: commands(log, 'add-mask'),
      tookMs: endedAt - startedAt,
      endedAt,
      report,
      post,
    }
  }
  return {
    pid: child.pid ?? -1,
    log: () => log,
    sees: (text) =>
      new Promise((found, lost) => {
        const observe = (): void => {
          if (!log.includes(text)) return
          listeners.delete(observe)
          found()
        }
        listeners.add(observe)
        void ended.then(() => lost(new Error(`the run ended without printing "${text}":\n${log}`)))
        observe()
      }),
    signal: (name) => void child.kill(name),
    done: finish(),
  }
}

/**
 * Resolves an action's entry point relative to its metadata file. `E2E_DIST` overrides the bundle's
 * directory.
 */
const entryOf = (action: string, program = '', dist = process.env['E2E_DIST']): string =>
  dist ? join(dist, basename(program)) : resolve(ROOT, dirname(action), program)

/** The bundle's path, for callers that do not start it as an action. */
export const BUNDLE = entryOf('action.yml', 'dist/index.js')

const spawnAction = (
  [node, program]: readonly [node: string, program: string],
  cwd: string,
  env: NodeJS.ProcessEnv,
): ChildProcessByStdio<null, Readable, Readable> =>
  spawn(node, [program], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] })

/** Runs the post step, with the main step's saved state in STATE_*. */
const runPost = async (
  command: readonly [node: string, program: string],
  home: string,
  env: NodeJS.ProcessEnv,
  state: Readonly<Record<string, string>>,
): Promise<RunResult['post']> => {
  const saved = Object.entries(state).map(([name, value]) => [`STATE_${name}`, value] as const)
  const child = spawnAction(command, home, { ...env, ...Object.fromEntries(saved) })
  let log = ''
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (chunk: Buffer) => (log += chunk.toString('utf8')))
  const exitCode = await new Promise<number | null>((done) => child.on('close', done))
  return { exitCode, log }
}

/** Starts the action and waits for its end. */
export const run = async (
  inputs: Readonly<Record<string, string>>,
  options: StartOptions = {},
): Promise<RunResult> => (await start(inputs, options)).done

/** Cancels a run with the runner's real timings and returns how it ended. */
export const cancel = async (started: StartedRun): Promise<RunResult> => {
  started.signal('SIGINT')
  const term = setTimeout(() => started.signal('SIGTERM'), CANCEL.sigtermAfterMs)
  const kill = setTimeout(() => started.signal('SIGKILL'), CANCEL.sigkillAfterMs)
  try {
    return await started.done
  } finally {
    clearTimeout(term)
    clearTimeout(kill)
  }
}

interface ActionFile {
  readonly inputs: Readonly<Record<string, { readonly default?: string }>>
  readonly runs: Readonly<Record<string, string>>
}

const readAction = async (file: string): Promise<ActionFile> =>
  parse(await readFile(resolve(ROOT, file), 'utf8')) as ActionFile

const inputEnvironment = (
  action: ActionFile,
  given: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> => {
  const unknown = Object.keys(given).filter((name) => !(name in action.inputs))
  if (unknown.length > 0) throw new Error(`not in action.yml: ${unknown.join(', ')}`)
  return Object.fromEntries(
    Object.entries(action.inputs).map(([name, { default: fallback }]) => [
      `INPUT_${name.toUpperCase().replace(/ /g, '_')}`,
      given[name] ?? String(fallback ?? ''),
    ]),
  )
}

/** Reads the `name<<delimiter` form that runners read. */
const parseOutputs = (text: string): Readonly<Record<string, string>> => {
  const outputs: Record<string, string> = {}
  const lines = text.split('\n')
  for (let at = 0; at < lines.length; at++) {
    const [, name, delimiter] = /^([^<]+)<<(.+)$/.exec(lines[at] ?? '') ?? []
    if (name === undefined || delimiter === undefined) continue
    const end = lines.indexOf(delimiter, at + 1)
    outputs[name] = lines.slice(at + 1, end).join('\n')
    at = end
  }
  return outputs
}

/** Decodes the message of a workflow command. */
export const unescapeData = (data: string): string =>
  data.replace(/%0D/g, '\r').replace(/%0A/g, '\n').replace(/%25/g, '%')

const commands = (log: string, name: string): readonly string[] =>
  [...log.matchAll(new RegExp(`^::${name}(?: [^:]*)?::(.*)$`, 'gm'))].map(([, data]) =>
    unescapeData(data ?? ''),
  )
