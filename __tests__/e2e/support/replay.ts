import { expect } from 'vitest'
import { startElsewhere } from './elsewhere.js'

/** Expects the current bundle to reproduce the plan in a JSON report. */
export const expectReplayable = async (report: string): Promise<void> => {
  const { exitCode, log } = await startElsewhere({
    before: { 'r.json': report },
    words: ['replay', 'r.json'],
  })
  expect(exitCode, log).toBe(0)
}
