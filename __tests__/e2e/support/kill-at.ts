import { setTimeout as sleep } from 'node:timers/promises'
import type { Fate, Gates } from '../../../lab/gate.js'
import { type RunResult, start, type StartedRun, type StartOptions } from '../../../lab/runner.js'
import type { KillPoint, Recorded } from './roll-kill-points.js'

/** Returns all commands that the hosts receive during `work`, which must succeed. */
export const recorded = async (
  gates: Gates,
  work: () => Promise<RunResult>,
): Promise<readonly Recorded[]> => {
  const found: { name: string; bytes: number; host: number }[] = []
  gates.decide(
    ({ name, host }) => {
      found.push({ name, host, bytes: 0 })
      return 'count'
    },
    ({ name, host }, bytes) => {
      const entry = found.find((one) => one.name === name && one.host === host && one.bytes === 0)
      if (entry) entry.bytes = bytes
    },
  )
  const result = await work()
  gates.decide(() => 'run')
  if (result.exitCode !== 0) throw new Error(result.outputs['failure'])
  return found
}

/**
 * Where a run is disturbed: at the `turn`-th command of that name, counted from 1. All others run normally.
 */
export interface Disturbance {
  readonly command: string
  readonly turn: number
  readonly act: (started: StartedRun, host: number) => Fate | Promise<Fate>
}

/** Starts a run, calls `act` at the given command, and resolves when the run has ended. */
export const disturbed = async (
  gates: Gates,
  inputs: Readonly<Record<string, string>>,
  { command, turn, act }: Disturbance,
  options: StartOptions,
): Promise<RunResult> => {
  const started = await start(inputs, options)
  let turns = 0
  gates.decide(({ name, host }) => (name === command && ++turns === turn ? act(started, host) : 'run'))
  return started.done
}

/** Returns an action that kills the runner at a kill point. */
export const killing =
  ({ fate, afterMs }: Pick<KillPoint, 'fate' | 'afterMs'>): Disturbance['act'] =>
  async (started) => {
    const kill = (): void => started.signal('SIGKILL')
    if (afterMs === undefined) {
      kill()
      await started.done
    } else void sleep(afterMs).then(kill)
    return fate
  }
