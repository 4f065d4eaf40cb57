import type { DestroyedFact } from '../cluster/data/history.js'
import { highestKnownRevision } from '../cluster/data/restore-record.js'
import { readDatabase } from '../etcd/storage/database.js'
import { readOldRevisionSources } from '../host/history.js'
import type { HostSession } from '../ssh/host-session.js'

/**
 * Returns a lower bound for the revision that a former member reached, or an empty string if it is unknown.
 * This is the last compaction in its old data, or a higher revision that `destroy` or `restore` has recorded.
 * A lower bound is enough: each later revision takes a row in the database, and a restore adds a larger
 * margin (`revisionBump`). Needs no etcd binary. Throws Failure.
 */
export const readPastRevision = async (
  session: HostSession,
  member: Omit<DestroyedFact, 'unitText'>,
): Promise<string> => {
  const { recorded, pages } = await readOldRevisionSources(session, member)
  const meta = readDatabase(pages)('meta')
  const compacted = meta?.get('scheduledCompactRev')
  const inData = meta && String(compacted && compacted.length >= 8 ? compacted.readBigInt64BE(0) : 1n)
  return highestKnownRevision([recorded, inData])
}
