import { errorClause } from '../../failure.js'
import { isTransient } from '../../ssh/connect-failure.js'
import { combineHostFailures, type Opened } from '../../ssh/session.js'
import { pause } from '../../time/abort.js'
import { formatDuration } from '../../time/format.js'
import type { Run } from '../run.js'

const RETRY_MS = 2000

/**
 * Returns the result of `open` if it has a session, and otherwise throws the failures of the hosts. `health`
 * first repeats it for up to `health-timeout` while they are transient, and records these attempts.
 */
export const untilAnyHostAnswers = async (run: Run, open: () => Promise<Opened>): Promise<Opened> => {
  const { members, operation, health } = run.inputs.desired
  const end = performance.now() + (operation === 'health' ? health.timeoutMs : 0)
  for (;;) {
    const from = performance.now()
    // A jump host that cannot be reached is thrown.
    const opened = await open().catch((error: unknown): Opened => ({ sessions: [], failures: [error] }))
    if (opened.sessions.length > 0) return opened
    const failure = combineHostFailures(opened.failures, members.length)
    const to = performance.now()
    if (to >= end || !opened.failures.every(isTransient)) throw failure
    const cause = errorClause(failure)
    const { failedConnections = [] } = run.progress
    if (failedConnections.length === 0)
      run.ci.info(`waiting up to ${formatDuration(health.timeoutMs)}: ${cause}`)
    const errors = [{ kind: 'status', severity: 'error', members: [], cause, next: '' }] as const
    run.progress.failedConnections = [...failedConnections, { from, to, errors, endpoints: [] }]
    await pause(Math.min(RETRY_MS, end - to), run.signal)
  }
}
