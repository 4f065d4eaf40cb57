/**
 * Handles a surviving member whose database has applied entries that its WAL lacks. `--force-new-cluster`
 * then panics and leaves the WAL unreadable, or is refused by newer releases (etcd pull request 22686). The
 * database itself is intact, so a restore from it keeps every key.
 */
import { shell } from '../../advised-command.js'
import { layoutOf, type MemberLayouts } from '../../cluster/desired.js'
import type { OfflineData } from '../../cluster/observed.js'
import { aboutMembers, type Finding } from '../plan.js'

interface Rebuild {
  /** The member with the most recent WAL. */
  readonly survivor: OfflineData
  readonly votersWithData: readonly OfflineData[]
  /** Members that are not listed in `hosts`. */
  readonly gone: readonly string[]
}

const appliedIndex = ({ appliedBeyondLog = '0' }: OfflineData): bigint => BigInt(appliedBeyondLog)

/**
 * Reports the database that is furthest ahead of the survivor's WAL, with the steps to restore from it. It
 * may be another member's, whose newer writes a rebuild would discard.
 */
export const databaseAheadFinding = (
  desired: MemberLayouts,
  { survivor, votersWithData, gone }: Rebuild,
): Finding | undefined => {
  const walEnd = BigInt(survivor.last?.index ?? 0)
  const [ahead] = votersWithData
    .filter((data) => appliedIndex(data) > walEnd)
    .sort((a, b) => Number(appliedIndex(b) - appliedIndex(a)))
  if (ahead === undefined) return undefined
  const { member, of } = ahead
  const { serviceName, dataDir } = layoutOf(desired, { name: member })
  // A restore moves the data directory aside, and needs its source again if it is interrupted.
  const copy = `/root/etcd-${of.clusterId}.db`
  const inputs = [
    'operation: restore',
    `restore-from: ${member}:${copy}`,
    'allow-unhashed-snapshot: true',
    `confirm: ${of.clusterId}`,
    ...(gone.length > 0 ? [`gone-members: ${gone.join(',')}`] : []),
  ]
  return {
    kind: 'database-ahead-of-log',
    about: aboutMembers(member),
    problem: `its database has applied index ${appliedIndex(ahead)}, but the most recent log ends at ${walEnd}, so force-new-cluster cannot recover its data`,
    next: `restore from that database, without force-new-cluster: as root, run ${shell`systemctl stop ${serviceName} && cp ${dataDir}/member/snap/db ${copy}`} there, then run ${inputs.join(', ')}`,
  }
}
