import { FINISH_RESTORE } from '../cluster/restore-record.js'
import { Failure } from '../failure.js'
import { readUnfinishedRestores } from '../host/restore.js'
import type { HostSession } from '../ssh/port.js'
import type { Run } from './run.js'

/**
 * Returns the failure for an unfinished restore if the hosts have one, and otherwise `error`. The usual
 * advice for stopped members without data would be wrong then.
 */
export const explainUnfinishedRestore = async (
  { inputs, signal }: Run,
  sessions: readonly HostSession[],
  error: unknown,
): Promise<unknown> => {
  if (signal.aborted || !(error instanceof Failure)) return error
  const found = await Promise.all(sessions.map((session) => readUnfinishedRestores(session).catch(() => [])))
  const urls = new Set(found.flat().flatMap(({ members }) => Object.values(members)))
  if (urls.size === 0) return error
  const why = `a restore is unfinished, so the members at ${[...urls].join(', ')} may be unable to start`
  const { what, each = [] } = error.facts
  // At other ports than those of the inputs, the restore may be that of a second cluster on these hosts.
  return inputs.desired.members.some(({ peerUrl }) => urls.has(peerUrl))
    ? new Failure({ what, why, next: FINISH_RESTORE })
    : error.withFacts({ each: [...each, `${why} (${FINISH_RESTORE})`] })
}
