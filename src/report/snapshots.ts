/** Renders stored snapshots and the result of a restore, for the log and the summary page. */
import { shell } from '../advised-command.js'
import type { OldData } from '../cluster/data/old-data.js'
import { ageAt, type ChosenSnapshot, type StoredSnapshot } from '../cluster/data/snapshots.js'
import { groupBy } from '../cluster/group-by.js'
import { clusterNamed } from '../cluster/observed.js'
import { shortSize } from '../cluster/sizes.js'
import { count, visibleLine } from '../text.js'
import { formatAge } from '../time/format.js'
import { alignedColumns } from './columns.js'
import { block, list, type Piece, table } from './markdown.js'
import type { CommandFor } from './next-run.js'
import type { Outcome } from './outcome.js'

const MAX_PATH = 4096

const COLUMNS = ['Name', 'Host', 'Cluster', 'Revision', 'Time', 'Size', 'Version', 'Test restore']

const snapshotRow = (snapshot: StoredSnapshot): readonly string[] => [
  snapshot.name,
  snapshot.member,
  snapshot.clusterId,
  snapshot.revision,
  snapshot.time,
  `${shortSize(snapshot.size)}${snapshot.complete ? '' : ' (damaged)'}`,
  ...(snapshot.release === '' ? ['unknown', 'unknown'] : [snapshot.release, describeTestRestore(snapshot)]),
]

/** "Source only" means that no other member was seen to have the same data. */
const describeTestRestore = ({ proven, compared }: StoredSnapshot): string =>
  !proven ? 'not run' : compared === false ? 'passed (source only)' : 'passed'

const OLD_DATA_COLUMNS = ['Old data', 'Host', 'Cluster', 'Revision', 'Kept since', 'Size']

const oldDataRow = ({ path, member, clusterId, revision, time, size }: OldData): readonly string[] => [
  visibleLine(path, MAX_PATH),
  member,
  clusterId || 'unknown',
  revision || 'no database',
  time,
  shortSize(size),
]

/** Renders snapshots as aligned columns. The cluster ID is omitted, because it is part of the name. */
export const snapshotLines = (snapshots: readonly StoredSnapshot[], maxWidth?: number): readonly string[] => {
  const shown = (row: readonly string[]): readonly string[] => row.toSpliced(COLUMNS.indexOf('Cluster'), 1)
  return alignedColumns(shown(COLUMNS), snapshots.map(snapshotRow).map(shown), maxWidth)
}

export const oldDataLines = (oldData: readonly OldData[], maxWidth?: number): readonly string[] =>
  alignedColumns(OLD_DATA_COLUMNS, oldData.map(oldDataRow), maxWidth)

/** Returns how to undo a restore or destroy, or how to delete the old data that a destroy has left. */
export const undoOrDeleteLines = (
  { undoInputs, destroy, oldData = [] }: Outcome,
  commandFor?: CommandFor,
): readonly string[] => {
  if (undoInputs) {
    const { name, confirm = '' } = undoInputs
    const command = commandFor?.({
      set: { operation: 'restore', 'restore-from': name, confirm, 'expect-plan': '' },
    })
    return command
      ? ['To undo this, run:', `  ${command}`]
      : [`To undo this, run restore with restore-from: ${name}${confirm && ` and confirm: ${confirm}`}.`]
  }
  if (destroy === undefined) return []
  return groupBy(oldData, ({ member }) => member).flatMap((group) => [
    `To delete the old data on ${group[0].member}, run as root on its host:`,
    `  ${shell`rm -r ${group.map(({ path }) => path)}`}`,
  ])
}

/** Summarizes the snapshots on the hosts: "3 hosts read, 5 snapshots found, the newest is 3 h 2 min old". */
export const snapshotListingLine = ({ snapshots, startedAt, oldData = [] }: Outcome): string => {
  if (snapshots === undefined) return 'no host was read'
  const { found, hostsRead, hosts } = snapshots
  const read = `${hostsRead < hosts ? `only ${hostsRead} of ` : ''}${count(hosts, 'host')} read`
  const age = found[0] ? `, the newest is ${formatAge(ageAt(found[0], startedAt))} old` : ''
  return `${read}, ${count(found.length, 'snapshot')} found${age}${oldData.length > 0 ? `; ${count(oldData.length, 'directory', 'directories')} of old data` : ''}`
}

/** Describes the snapshot of a restore in two lines: its file, and its cluster and age. `now` is ISO 8601. */
export const describeChosenSnapshot = (snapshot: ChosenSnapshot, now: string): readonly string[] => {
  const { path, member, size, sha256, time, clusterId } = snapshot
  const version = snapshot.release || snapshot.minor
  return [
    `${path} on ${member || 'this machine'}: ${shortSize(size)}${version && `, etcd ${version}`}, SHA-256 ${sha256}`,
    snapshot.isOldData
      ? `Data of ${clusterNamed(clusterId)} at revision ${snapshot.revision}, kept since ${time}, ${formatAge(ageAt(snapshot, now))} ago`
      : time === ''
        ? 'Its name does not show when it was taken, or from which cluster'
        : `Taken from cluster ${clusterId} at ${time}, ${formatAge(ageAt(snapshot, now))} ago`,
  ]
}

/** Sums up a restore: "restored revision 42 from NAME", or "restored 3 keys from NAME". */
export const restoredLine = ({
  snapshot,
  revision,
  keysWritten,
}: NonNullable<Outcome['restored']>): string => {
  const data = revision === undefined ? 'data' : `revision ${revision}`
  return `restored ${keysWritten === undefined ? data : count(keysWritten, 'key')} from ${snapshot.name}`
}

/** Renders the snapshots on the hosts: folded, unless they are the result of the run. */
export const snapshotListingSection = ({ operation, snapshots }: Outcome): readonly Piece[] => {
  if (!snapshots?.found.length) return []
  const pieces = [table(COLUMNS, snapshots.found.map(snapshotRow))]
  return operation === 'snapshots' ? pieces : [{ title: '<b>Snapshots</b>', pieces }]
}

/** Renders the old data and, unless the run failed, how to undo the run or delete that data. */
export const oldDataSection = (outcome: Outcome): readonly Piece[] => {
  const advice = undoOrDeleteLines(outcome).join('\n').replaceAll('\n  ', ' ')
  return [
    ...(outcome.oldData?.length ? [table(OLD_DATA_COLUMNS, outcome.oldData.map(oldDataRow))] : []),
    ...(advice === '' || outcome.failure ? [] : [list(advice.split('\n'))]),
  ]
}

/** The page shows this many prefixes. The report has all of them. */
const MAX_PREFIXES = 20

export const restoreSection = ({ restored, startedAt }: Outcome): readonly Piece[] => {
  if (restored === undefined) return []
  const { snapshot, revision, lostRevisions, differences = [] } = restored
  const rows = differences
    .slice(0, MAX_PREFIXES)
    .map(({ prefix, onlyInCluster, changed, onlyInSnapshot }) =>
      [prefix, onlyInCluster, changed, onlyInSnapshot].map(String),
    )
  return [
    block('### Source of the restore'),
    list([
      ...describeChosenSnapshot(snapshot, startedAt),
      ...(revision === undefined ? [] : [`Revision ${revision}`]),
      ...(lostRevisions === undefined ? [] : [`Later revisions that it lacks: ${lostRevisions}`]),
      ...(differences.length > rows.length
        ? [`The first ${rows.length} of ${differences.length} prefixes:`]
        : []),
    ]),
    ...(rows.length === 0 ? [] : [table(['Keys', 'Created since', 'Changed since', 'Deleted since'], rows)]),
  ]
}
