import { formerPath, type OldData, oldDataTime } from '../cluster/data/old-data.js'
import { readDatabase } from '../etcd/storage/database.js'
import { walIdentity } from '../etcd/storage/wal.js'
import { listOldDirectories, type OldDirectory } from '../host/old-data.js'
import type { HostSession } from '../ssh/host-session.js'
/** Old data is a former data directory that an earlier run renamed instead of deleting. */

/**
 * Lists a service's old data directories on one host, each with its time, size, cluster ID and revision.
 * Needs no etcd binary. Throws Failure.
 */
export const listOldData = async (
  session: HostSession,
  ...where: [Parameters<typeof listOldDirectories>[1], stateDir?: string]
): Promise<readonly OldData[]> => {
  const directories = (await listOldDirectories(session, ...where)).filter(
    ({ path }) => oldDataTime(path) !== '',
  )
  const suffixOf = ({ path }: OldDirectory): string => path.slice(formerPath(path).length)
  return directories.map((directory) => {
    const { path, size, isShared } = directory
    // With wal-dir, the cluster ID is in another directory that has the same suffix.
    const siblings = [directory, ...directories.filter((other) => suffixOf(other) === suffixOf(directory))]
    return {
      member: session.member,
      name: path.slice(path.lastIndexOf('/') + 1),
      path,
      time: oldDataTime(path),
      size,
      clusterId: siblings.flatMap(({ walHead }) => walIdentity(walHead)?.clusterId ?? [])[0] ?? '',
      ...lastRevisionAndIndex(directory),
      ...(isShared && { isShared }),
    }
  })
}

/**
 * Decodes the revision from a key in etcd's database file: eight bytes, then `_` (etcd
 * server/storage/mvcc/revision.go). Returns 1, the revision of an empty store, for any other key.
 */
const revisionOfDatabaseKey = (key: Buffer | undefined): bigint =>
  key?.[0] === 0 && key.toString('latin1', 8, 9) === '_' ? key.readBigUInt64BE(0) : 1n

/**
 * Returns the last revision and the applied raft index of an old database. Both are empty if it is
 * unreadable. The compact revision is considered too, because a compaction may have removed the last rows.
 */
const lastRevisionAndIndex = ({
  databasePages,
  lastKeys,
}: OldDirectory): Pick<OldData, 'revision' | 'index'> => {
  const bucket = readDatabase(databasePages)
  const meta = bucket('meta')
  if (meta === undefined) return { revision: '', index: '' }
  const inline = [...(bucket('key')?.keys() ?? [])].map((key) => Buffer.from(key, 'latin1'))
  const revisions = [...lastKeys, ...inline, meta.get('scheduledCompactRev')].map(revisionOfDatabaseKey)
  const index = meta.get('consistent_index')
  return {
    revision: String(revisions.reduce((highest, one) => (one > highest ? one : highest))),
    index: String(index?.length === 8 ? index.readBigUInt64BE(0) : 0n),
  }
}
