import { readFileSync } from 'node:fs'
import { Failure } from './failure.js'
import { decodeUtf8OrUtf16 } from './inputs/source.js'
import { layOutError } from './report/error-layout.js'
import { replay } from './report/replay.js'
import { escapeForLog, escapeInvisible } from './text.js'

/** Exit statuses. 0 means that the plan is the same. */
const DIFFERS = 1
const NO_REPORT = 2

/**
 * Runs `etcd-deploy replay REPORT`: plans again from the report's record, and prints the plan and any
 * differences. Returns the exit status.
 */
export const replayFile = (path: string | undefined): number => {
  try {
    const { lines, same } = replay(readReport(path))
    for (const line of lines) process.stdout.write(`${escapeInvisible(line)}\n`)
    return same ? 0 : DIFFERS
  } catch (error) {
    process.stderr.write(`Error: ${escapeForLog(layOutError(error, (text) => text))}\n`)
    return NO_REPORT
  }
}

const readReport = (path: string | undefined): string => {
  if (path === undefined) {
    throw new Failure({
      what: 'there is no report to replay',
      next: 'run etcd-deploy replay REPORT, with the JSON report of a run',
    })
  }
  try {
    return decodeUtf8OrUtf16(readFileSync(path))
  } catch (cause) {
    throw new Failure({
      what: `cannot read ${path}`,
      why: cause instanceof Error ? cause.message : undefined,
      cause,
    })
  }
}
