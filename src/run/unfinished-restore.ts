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
  const { peerPort } = inputs.givenPlaces
  const isMeant = (url: string): boolean => peerPort === undefined || url.endsWith(`:${peerPort}`)
  const found = await Promise.all(
    sessions.map(async (session) =>
      (await readUnfinishedRestores(session).catch(() => []))
        .filter(({ members }) => Object.values(members).some(isMeant))
        .map(
          ({ snapshot }) =>
            `${session.member}: etcd cannot start until the restore of ${snapshot.name} is finished`,
        ),
    ),
  )
  const each = found.flat()
  return each.length === 0
    ? error
    : new Failure({ what: error.facts.what, why: 'a restore is unfinished', next: FINISH_RESTORE, each })
}
