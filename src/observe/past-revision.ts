import type { DestroyedFact } from '../cluster/data/history.js'
import { highestKnownRevision } from '../cluster/data/restore-record.js'
import { readDatabase } from '../etcd/storage/database.js'
import { readOldRevisionSources } from '../host/history.js'
import type { HostSession } from '../ssh/port.js'

/**
 * Returns a lower bound for the revision that a former member reached: the last compaction in its old data,
 * or a higher revision that `destroy` or `restore` has recorded; empty if unknown. Needs no etcd binary. A
 * restore adds a margin (`revisionBump`) that exceeds the later revisions, each of which takes a row in the
 * database. Throws Failure.
 */
export const pastRevision = async (
  session: HostSession,
  member: Omit<DestroyedFact, 'unitText'>,
): Promise<string> => {
  const { noted, pages } = await readOldRevisionSources(session, member)
  const meta = readDatabase(pages)('meta')
  const compacted = meta?.get('scheduledCompactRev')
  const inData = meta && String(compacted && compacted.length >= 8 ? compacted.readBigInt64BE(0) : 1n)
  return highestKnownRevision([noted, inData])
}
