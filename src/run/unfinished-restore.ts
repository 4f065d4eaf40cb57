/** Tells operations that make no plan about an unfinished restore. */
import {
  CANCEL_OR_FINISH_RESTORE,
  FINISH_COMMITTED_RESTORE,
  type RestoreRecord,
} from '../cluster/restore-record.js'
import { Failure } from '../failure.js'
import { readUnfinishedRestores } from '../host/restore.js'
import type { HostSession } from '../ssh/port.js'
import type { Run } from './run.js'

const recordsOn = async (sessions: readonly HostSession[]): Promise<readonly RestoreRecord[]> =>
  (await Promise.all(sessions.map((session) => readUnfinishedRestores(session).catch(() => [])))).flat()

const peerUrlsIn = (records: readonly RestoreRecord[]): readonly string[] => [
  ...new Set(records.flatMap(({ members }) => Object.values(members))),
]

const describe = (records: readonly RestoreRecord[]) => ({
  why: `a restore is unfinished, so the members at ${peerUrlsIn(records).join(', ')} may be unable to start`,
  ...(records.every(({ phase }) => phase === 'begun') ? CANCEL_OR_FINISH_RESTORE : FINISH_COMMITTED_RESTORE),
})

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
  const records = await recordsOn(sessions)
  if (records.length === 0) return error
  const { why, next, advice } = describe(records)
  const { what, each = [], kinds = [] } = error.facts
  // At other ports than those of the inputs, the restore may be that of a second cluster on these hosts.
  return inputs.desired.members.some(({ peerUrl }) => peerUrlsIn(records).includes(peerUrl))
    ? new Failure({ what, why, next, kinds: [...kinds, 'restore-unfinished'], advice: [advice] })
    : error.withFacts({ each: [...each, `${why} (${next})`] })
}

/** Returns a warning if the hosts have an unfinished restore, whose members may serve until they stop. */
export const unfinishedRestoreWarning = async (
  sessions: readonly HostSession[],
): Promise<string | undefined> => {
  const records = await recordsOn(sessions)
  if (records.length === 0) return undefined
  const { why, next } = describe(records)
  return `${why}: ${next}`
}
