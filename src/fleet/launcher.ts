/**
 * Runs this program once per cluster, in parallel. Each run is a separate process, so that it cannot stall
 * the timers or measurements of another, and ends exactly as it would alone.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { text as wholeText } from 'node:stream/consumers'
import type { Log } from '../ci/port.js'
import { errorSentence } from '../failure.js'

export interface ChildRun {
  /** The heading of its log group. */
  readonly title: string
  /** The arguments of Node.js: the program, followed by its own arguments. */
  readonly args: readonly string[]
}

export interface ChildResult {
  /** The exit status or the signal, as a clause: "ended with status 1". Undefined for status 0. */
  readonly exitProblem: string | undefined
  readonly stdout: string
  /** The lines of its standard error that were not shown. */
  readonly log: readonly string[]
}

export interface Concurrency {
  /** The maximum number of concurrent runs. */
  readonly limit: number
  /** True if no further run starts once one has failed. */
  readonly stopsAtFailure: boolean
  /** True if only the number of finished runs is shown, and not their logs. */
  readonly isQuiet: boolean
}

export interface Launcher {
  /** Returns the result of each run in the given order, or undefined for a run that was not started. */
  run(runs: readonly ChildRun[], concurrency: Concurrency): Promise<readonly (ChildResult | undefined)[]>
  /** True after a signal was received. No run starts after that. */
  isCancelled(): boolean
  /** Restores the default handling of signals. */
  close(): void
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Returns a launcher that starts runs with `env`, and forwards this process's signals to them. */
export const openLauncher = (log: Log, env: NodeJS.ProcessEnv): Launcher => {
  const running = new Set<ChildProcess>()
  let isCancelled = false
  const forward = (signal: NodeJS.Signals): void => {
    // A closed terminal sends SIGHUP more than once, and a second signal would end a run at once.
    if (isCancelled && signal === 'SIGHUP') return
    if (!isCancelled) log.warning(`${signal}: every run is cancelled, and no further one is started`)
    isCancelled = true
    for (const child of running) child.kill(signal === 'SIGHUP' ? 'SIGTERM' : signal)
  }
  for (const signal of SIGNALS) process.on(signal, forward)

  const start = async (
    { args }: ChildRun,
    onLine: (line: string) => void,
  ): Promise<Omit<ChildResult, 'log'>> => {
    let child: ChildProcess | undefined
    try {
      // Detach the child, or it would get Ctrl-C twice: from the terminal and from `forward`.
      child = spawn(process.execPath, args, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true })
      running.add(child)
      await once(child, 'spawn')
      createInterface({ input: child.stderr! }).on('line', onLine)
      const [stdout] = await Promise.all([wholeText(child.stdout!), once(child, 'close')])
      const { exitCode, signalCode } = child
      const exitProblem = signalCode ? `was ended by ${signalCode}` : `ended with status ${exitCode}`
      return { stdout, exitProblem: exitCode === 0 ? undefined : exitProblem }
    } catch (error) {
      return { stdout: '', exitProblem: `could not be started: ${errorSentence(error)}` }
    } finally {
      if (child) running.delete(child)
    }
  }

  const run: Launcher['run'] = async (runs, { limit, stopsAtFailure, isQuiet }) => {
    const slots = runs.map((call) => ({
      call,
      log: [] as string[],
      started: withResolvers<Started | undefined>(),
    }))
    const queue = slots.values()
    let streamingSlot: (typeof slots)[number] | undefined
    let [finished, hasFailed] = [0, false]
    const runWorker = async (): Promise<void> => {
      for (const slot of queue) {
        const mayStart = !isCancelled && !(stopsAtFailure && hasFailed)
        const onLine = (line: string): void =>
          void (streamingSlot === slot ? log.info(line) : slot.log.push(line))
        const started = mayStart ? { end: start(slot.call, onLine) } : undefined
        slot.started.resolve(started)
        if ((await started?.end)?.exitProblem !== undefined) hasFailed = true
        if (isQuiet && ++finished < runs.length)
          log.progress(`${finished} of ${runs.length} clusters are done`)
      }
    }
    const workers = Promise.all(Array.from({ length: limit }, runWorker))
    // Stream the log of the first unfinished run. The other runs' lines are buffered until their turn.
    const results: (ChildResult | undefined)[] = []
    for (const slot of slots) {
      const started = await slot.started.promise
      if (started && !isQuiet) {
        await log.group(slot.call.title, () => {
          for (const line of slot.log.splice(0)) log.info(line)
          streamingSlot = slot
          return started.end
        })
      }
      results.push(started && { ...(await started.end), log: slot.log })
    }
    await workers
    return results
  }

  return {
    run,
    isCancelled: () => isCancelled,
    close: () => SIGNALS.forEach((signal) => process.off(signal, forward)),
  }
}

/** Wraps the promise of a run's end, so that awaiting the start does not also wait for the end. */
interface Started {
  readonly end: Promise<Omit<ChildResult, 'log'>>
}

/** `Promise.withResolvers`, which Node 20 lacks. */
const withResolvers = <T>() => {
  let resolve: (value: T) => void = () => {}
  const promise = new Promise<T>((given) => (resolve = given))
  return { promise, resolve }
}
