/** Reports an unfinished restore in operations that make no plan. */
import {
  CANCEL_OR_FINISH_RESTORE,
  FINISH_COMMITTED_RESTORE,
  type RestoreRecord,
} from '../../cluster/data/restore-record.js'
import { Failure, type NextStep } from '../../failure.js'
import { isDisruptedByRun } from '../../health/rules/maintenance.js'
import { readUnfinishedRestores } from '../../host/restore.js'
import type { HostSession } from '../../ssh/host-session.js'
import type { Run } from '../run.js'

/** Reads the records of unfinished restores from all hosts. A host that cannot be read is left out. */
const readUnfinishedRecordsOfHosts = async (
  sessions: readonly HostSession[],
): Promise<readonly RestoreRecord[]> =>
  (await Promise.all(sessions.map((session) => readUnfinishedRestores(session).catch(() => [])))).flat()

const peerUrlsInRestoreRecords = (records: readonly RestoreRecord[]): readonly string[] => [
  ...new Set(records.flatMap(({ members }) => Object.values(members))),
]

const unfinishedRestoreAdvice = (records: readonly RestoreRecord[]) => ({
  why: `a restore is unfinished, so the members at ${peerUrlsInRestoreRecords(records).join(', ')} may be unable to start`,
  ...(records.every(({ phase }) => phase === 'begun') ? CANCEL_OR_FINISH_RESTORE : FINISH_COMMITTED_RESTORE),
})

/**
 * Returns `error`, with its reason and advice replaced if the hosts have an unfinished restore: the usual
 * advice for stopped members would be wrong then. A restore at other peer URLs than the inputs' may be
 * another cluster's, and only adds a note.
 */
export const explainUnfinishedRestore = async (
  { desired, signal, progress }: Run,
  sessions: readonly HostSession[],
  error: unknown,
): Promise<unknown> => {
  if (signal.aborted || !(error instanceof Failure)) return error
  // The restore may still be running.
  if (isDisruptedByRun(progress.verdict)) return error
  const records = await readUnfinishedRecordsOfHosts(sessions)
  if (records.length === 0) return error
  const { why, next, advice } = unfinishedRestoreAdvice(records)
  const { what, each = [], kinds = [] } = error.facts
  // At other ports than those of the inputs, the restore may be that of a second cluster on these hosts.
  return desired.members.some(({ peerUrl }) => peerUrlsInRestoreRecords(records).includes(peerUrl))
    ? new Failure({ what, why, next, kinds: [...kinds, 'restore-unfinished'], advice: [advice] })
    : error.withFacts({ each: [...each, `${why} (${next})`] })
}

export const findUnfinishedRestore = async (
  sessions: readonly HostSession[],
): Promise<(NextStep & { readonly why: string }) | undefined> => {
  const records = await readUnfinishedRecordsOfHosts(sessions)
  if (records.length === 0) return undefined
  const { why, next, advice } = unfinishedRestoreAdvice(records)
  return { why, next, nextRun: advice }
}
