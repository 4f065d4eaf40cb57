import { expect } from 'vitest'
import type { StartedRun } from '../../../lab/runner.js'
import { peakMemoryOf } from '../support/memory.js'
import { shownLog } from '../support/shape.js'

/** Waits for a run that must succeed, and returns it with its peak memory in MiB. */
export const withPeakMemory = async (started: StartedRun): ReturnType<typeof peakMemoryOf> => {
  const { result, peakMib } = await peakMemoryOf(started)
  expect([result.exitCode, result.outputs['failure']], shownLog(result)).toEqual([0, ''])
  return { result, peakMib }
}
