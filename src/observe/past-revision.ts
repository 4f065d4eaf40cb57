import type { DestroyedFact } from '../cluster/history.js'
import { highestKnown } from '../cluster/restore-record.js'
import { readDatabase } from '../etcd/database.js'
import { inspectPast } from '../host/history.js'
import type { HostSession } from '../ssh/port.js'

/**
 * Returns a revision that a member has reached, from its data and from the notes of its service; empty if
 * nothing shows one. It needs no program of etcd, because it takes the last compaction: the database has a
 * row for each later revision, so there are fewer than `revisionBump` allows for. Throws Failure.
 */
export const pastRevision = async (
  session: HostSession,
  member: Omit<DestroyedFact, 'unitText'>,
): Promise<string> => {
  const { noted, pages } = await inspectPast(session, member)
  const meta = readDatabase(pages)('meta')
  const compacted = meta?.get('scheduledCompactRev')
  const inData = meta && String(compacted && compacted.length >= 8 ? compacted.readBigInt64BE(0) : 1n)
  return highestKnown([noted, inData])
}
