/** Runs the entry point in this process, with an environment of its own and a stand-in for the operation. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { parseProgramArguments } from '../src/command-line/arguments.js'
import { runCommandLine } from '../src/commands.js'
import { variableOf, type InputName } from '../src/inputs/table.js'
import * as operations from '../src/run/operations.js'
import type { Run } from '../src/run/run.js'
import { asActionInputs, deploy, defaults, setIn, type Texts } from './inputs/setting.js'

export const SECRET = 'correcthorsebattery'

export interface Invocation {
  readonly args?: readonly string[]
  readonly env?: NodeJS.ProcessEnv
  /** Replaces everything that would happen on the hosts. */
  readonly operation?: (run: Run) => unknown
}

/** The environment of a step on GitHub. */
export const onGitHub = (texts: Texts = {}): NodeJS.ProcessEnv => ({
  GITHUB_ACTIONS: 'true',
  ...asActionInputs({ ...setIn(deploy), ...texts }),
})

/** The inputs of a deploy as variables for the CLI. */
export const asVariables = (texts: Texts = {}): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries({ ...deploy, ...texts })
      .filter(([name, text]) => text !== defaults[name])
      .map(([name, text]) => [variableOf(name as InputName), text]),
  )

const capture = (stream: NodeJS.WriteStream) => {
  const chunks: string[] = []
  const spy = vi.spyOn(stream, 'write').mockImplementation((text, done) => {
    chunks.push(String(text))
    if (typeof done === 'function') (done as () => void)()
    return true
  })
  return { spy, text: () => chunks.join('') }
}

/** The program never removes its listeners, because it ends with the process. */
const keepListeners = (emitter: NodeJS.EventEmitter, ...events: string[]): (() => void) => {
  const before = events.flatMap((event) => emitter.listeners(event))
  return () => {
    for (const event of events)
      for (const listener of emitter.listeners(event))
        if (!before.includes(listener)) emitter.off(event, listener as () => void)
  }
}

export const runMain = async ({ args = [], env, operation }: Invocation) => {
  const home = mkdtempSync(join(tmpdir(), 'etcd-deploy-main-'))
  onTestFinished(() => rmSync(home, { recursive: true }))
  const runs: Run[] = []
  const [stdout, stderr] = [capture(process.stdout), capture(process.stderr)]
  const spies = [
    stdout.spy,
    stderr.spy,
    vi.spyOn(process, 'exit').mockReturnValue(undefined as never),
    vi.spyOn(operations, 'performOperation').mockImplementation(async (run) => {
      runs.push(run)
      await operation?.(run)
    }),
  ]
  const restorers = [
    keepListeners(process, 'SIGINT', 'SIGTERM', 'SIGHUP'),
    keepListeners(process.stdout, 'error'),
    keepListeners(process.stderr, 'error'),
  ]
  const realEnv = process.env
  process.env = {
    PATH: realEnv['PATH'],
    HOME: home,
    RUNNER_TEMP: home,
    ETCD_DEPLOY_RESULTS_DIR: home,
    ...env,
  }
  try {
    await runCommandLine(parseProgramArguments(args))
    const files = readdirSync(home, { withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ name }) => readFileSync(join(home, name), 'utf8'))
    const log = (stdout.text() + stderr.text()).replace(/^::add-mask::.*\n/gm, '')
    return { runs, exitCode: process.exitCode ?? 0, stdout: stdout.text(), log, files }
  } finally {
    process.env = realEnv
    process.exitCode = undefined
    for (const spy of spies) spy.mockRestore()
    for (const restore of restorers) restore()
  }
}
