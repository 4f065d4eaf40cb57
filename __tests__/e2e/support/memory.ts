import { readFile } from 'node:fs/promises'
import type { RunResult, StartedRun } from '../../../lab/runner.js'

/** Waits for a run, and returns it with its peak memory in MiB. */
export const peakMemoryOf = async (
  started: StartedRun,
): Promise<{ readonly result: RunResult; readonly peakMib: number }> => {
  let peakMib = 0
  const observe = async (): Promise<void> => {
    const status = await readFile(`/proc/${started.pid}/status`, 'utf8').catch(() => '')
    peakMib = Number(/^VmHWM:\s*(\d+) kB$/m.exec(status)?.[1] ?? peakMib * 1024) / 1024
  }
  const looking = setInterval(() => void observe(), 20)
  const result = await started.done
  clearInterval(looking)
  return { result, peakMib }
}
