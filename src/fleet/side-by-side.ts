/**
 * Runs this program once for each of several clusters. Each run is a process of its own, so that none can
 * stall the timers or measurements of another, and each ends as it would alone.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { text as wholeText } from 'node:stream/consumers'
import type { Log } from '../ci/port.js'
import { errorSentence } from '../failure.js'

export interface Call {
  /** The heading of its part of the log. */
  readonly title: string
  /** The arguments of Node: the program and its words. */
  readonly words: readonly string[]
}

export interface Ended {
  /** The exit status or the signal, as a clause: "ended with status 1". Undefined for status 0. */
  readonly fault: string | undefined
  readonly stdout: string
  /** The lines of its standard error that were not shown. */
  readonly log: readonly string[]
}

export interface Concurrency {
  /** The most runs at one time. */
  readonly limit: number
  /** True if no further run starts once one has failed. */
  readonly stopsAtFailure: boolean
  /** True if only the number of finished runs is shown, and not their logs. */
  readonly isQuiet: boolean
}

export interface Launcher {
  /** Runs the calls, and returns the end of each in their order; undefined if it was not started. */
  run(calls: readonly Call[], concurrency: Concurrency): Promise<readonly (Ended | undefined)[]>
  /** True once a signal has come. No run starts after that. */
  isCancelled(): boolean
  /** Restores the default handling of signals. */
  close(): void
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Returns a launcher whose runs get `env`, and each signal that this process gets. */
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

  const start = async ({ words }: Call, onLine: (line: string) => void): Promise<Omit<Ended, 'log'>> => {
    let child: ChildProcess | undefined
    try {
      // In our process group, a run would get Ctrl-C twice: from the terminal and from us.
      child = spawn(process.execPath, words, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true })
      running.add(child)
      await once(child, 'spawn')
      createInterface({ input: child.stderr! }).on('line', onLine)
      const [stdout] = await Promise.all([wholeText(child.stdout!), once(child, 'close')])
      const { exitCode, signalCode } = child
      const fault = signalCode ? `was ended by ${signalCode}` : `ended with status ${exitCode}`
      return { stdout, fault: exitCode === 0 ? undefined : fault }
    } catch (error) {
      return { stdout: '', fault: `could not be started: ${errorSentence(error)}` }
    } finally {
      if (child) running.delete(child)
    }
  }

  const run: Launcher['run'] = async (calls, { limit, stopsAtFailure, isQuiet }) => {
    const slots = calls.map((call) => ({
      call,
      log: [] as string[],
      started: promised<Started | undefined>(),
    }))
    const waiting = slots.values()
    let shown: (typeof slots)[number] | undefined
    let [finished, hasFailed] = [0, false]
    const work = async (): Promise<void> => {
      for (const slot of waiting) {
        const mayStart = !isCancelled && !(stopsAtFailure && hasFailed)
        const onLine = (line: string): void => void (shown === slot ? log.info(line) : slot.log.push(line))
        const started = mayStart ? { end: start(slot.call, onLine) } : undefined
        slot.started.resolve(started)
        if ((await started?.end)?.fault !== undefined) hasFailed = true
        if (isQuiet && ++finished < calls.length)
          log.progress(`${finished} of ${calls.length} clusters are done`)
      }
    }
    const workers = Promise.all(Array.from({ length: limit }, work))
    // The first run that has not ended is shown as it goes. The lines of the others wait for their turn.
    const ends: (Ended | undefined)[] = []
    for (const slot of slots) {
      const started = await slot.started.promise
      if (started && !isQuiet) {
        await log.group(slot.call.title, () => {
          for (const line of slot.log.splice(0)) log.info(line)
          shown = slot
          return started.end
        })
      }
      ends.push(started && { ...(await started.end), log: slot.log })
    }
    await workers
    return ends
  }

  return {
    run,
    isCancelled: () => isCancelled,
    close: () => SIGNALS.forEach((signal) => process.off(signal, forward)),
  }
}

interface Started {
  readonly end: Promise<Omit<Ended, 'log'>>
}

/** `Promise.withResolvers`, which Node 20 lacks. */
const promised = <T>() => {
  let resolve: (value: T) => void = () => {}
  const promise = new Promise<T>((given) => (resolve = given))
  return { promise, resolve }
}
