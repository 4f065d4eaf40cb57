/** Renders stored snapshots and the result of a restore, for the log and the summary page. */
import { inMebibytes } from '../cluster/sizes.js'
import { ageAt, type ChosenSnapshot, type StoredSnapshot } from '../cluster/snapshots.js'
import { count } from '../text.js'
import { formatAge } from '../time/format.js'
import { block, list, type Piece, table } from './markdown.js'
import type { Outcome } from './outcome.js'

const COLUMNS = ['Name', 'Host', 'Cluster', 'Revision', 'Time', 'Size', 'Release', 'Proven']

const snapshotRow = (snapshot: StoredSnapshot): readonly string[] => [
  snapshot.name,
  snapshot.member,
  snapshot.clusterId,
  snapshot.revision,
  snapshot.time,
  `${inMebibytes(snapshot.size)}${snapshot.complete ? '' : ' (damaged)'}`,
  ...(snapshot.release === '' ? ['unknown', 'unknown'] : [snapshot.release, describeProof(snapshot)]),
]

const describeProof = ({ proven, compared }: StoredSnapshot): string =>
  !proven ? 'no' : compared === false ? 'only against its source' : 'yes'

/** Renders snapshots as aligned columns. */
export const snapshotLines = (snapshots: readonly StoredSnapshot[]): readonly string[] => {
  if (snapshots.length === 0) return []
  const rows = [COLUMNS, ...snapshots.map(snapshotRow)]
  const widths = COLUMNS.map((_, at) => rows.reduce((width, row) => Math.max(width, row[at]!.length), 0))
  return rows.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at]!))
      .join('  ')
      .trimEnd(),
  )
}

/** Sums up a listing: "5 snapshots on 2 of 3 hosts, the newest is 3 h 2 min old". */
export const listingLine = ({ snapshots, startedAt }: Outcome): string => {
  if (snapshots === undefined) return 'no host was read'
  const { found, hostsRead, hosts } = snapshots
  const read = `${hostsRead < hosts ? `only ${hostsRead} of ` : ''}${count(hosts, 'host')} read`
  const age = found[0] ? `, the newest is ${formatAge(ageAt(found[0], startedAt))} old` : ''
  return `${read}, ${count(found.length, 'snapshot')} found${age}`
}

/** Describes the snapshot of a restore. `now` is ISO 8601. */
export const describeChosen = (snapshot: ChosenSnapshot, now: string): readonly string[] => {
  const { path, member, size, sha256, time, clusterId } = snapshot
  const version = snapshot.release || snapshot.minor
  return [
    `${path} on ${member || 'the runner'}: ${inMebibytes(size)}${version && `, etcd ${version}`}, SHA-256 ${sha256}`,
    time === ''
      ? 'Its name does not show when it was taken, or from which cluster'
      : `Taken from cluster ${clusterId} at ${time}, ${formatAge(ageAt(snapshot, now))} ago`,
  ]
}

/** Sums up a restore that changed something: "revision 42 restored from NAME". */
export const restoredLine = ({
  snapshot,
  revision,
  keysWritten,
}: NonNullable<Outcome['restored']>): string => {
  const data = revision === undefined ? 'data' : `revision ${revision}`
  return `${keysWritten === undefined ? data : count(keysWritten, 'key')} restored from ${snapshot.name}`
}

/** Renders the snapshots on the hosts: folded, unless they are the result of the run. */
export const listingSection = ({ operation, snapshots }: Outcome): readonly Piece[] => {
  if (!snapshots?.found.length) return []
  const pieces = [table(COLUMNS, snapshots.found.map(snapshotRow))]
  return operation === 'snapshots' ? pieces : [{ title: '<b>Snapshots</b>', pieces }]
}

/** The page shows this many prefixes. The report has all of them. */
const MAX_PREFIXES = 20

/** Renders the snapshot of a restore, and how it differs from the cluster. */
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
      ...describeChosen(snapshot, startedAt),
      ...(revision === undefined ? [] : [`Revision ${revision}`]),
      ...(lostRevisions === undefined ? [] : [`Later revisions that it lacks: ${lostRevisions}`]),
      ...(differences.length > rows.length
        ? [`The first ${rows.length} of ${differences.length} prefixes:`]
        : []),
    ]),
    ...(rows.length === 0 ? [] : [table(['Keys', 'Created since', 'Changed since', 'Deleted since'], rows)]),
  ]
}
