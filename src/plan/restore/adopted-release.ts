/**
 * Gives an adopted member the release of a restore in the same way as a deploy does: the release goes into
 * `bin-dir`, and our drop-in starts it. A deploy cannot do that without a quorum or without data.
 */
import type { ChosenSnapshot } from '../../cluster/data/snapshots.js'
import type { EtcdFlag } from '../../cluster/desired.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { overridePaths } from '../../cluster/paths.js'
import { type DropInPlan, planDropIn, startAfterDropIn } from '../../etcd/drop-in/drop-in.js'
import { execStartFlags, parseStartLine } from '../../etcd/unit/foreign-start.js'
import { describeNewDropIn, describeNewRelease, dropInFileChanges } from '../adopted/differences.js'
import { type HostFinding, when } from '../findings.js'
import type { Difference, FileChange, PlannedUnit } from '../plan.js'
import { type AdoptedMember, isAdopted, startConfigOf } from '../state/adopted.js'
import type { RestoreSituation } from './old-cluster.js'
import { releaseFindings } from './release.js'

/** What an adopted member needs to run another release. */
export interface ReleaseChange {
  readonly differences: readonly Difference[]
  readonly dropIn: PlannedUnit
  readonly files: readonly FileChange[]
}

export const lacksRelease = (host: HostObserved, version: string): host is AdoptedMember =>
  isAdopted(host) && host.binaries.etcd?.version !== version

/** The new drop-in keeps the overrides that the current one has recorded. */
const planDropInForRelease = (host: AdoptedMember, version: string): DropInPlan =>
  planDropIn(startConfigOf(host), {
    dropInDir: overridePaths(host.adopted.layout).dir,
    runningVersion: host.binaries.etcd?.version || version,
    version,
    program: `${host.adopted.layout.binDir}/etcd`,
  })

/**
 * Returns the known flags of the member's next start. The release must accept the other tool's flags too,
 * because no timer rolls a committed restore back.
 */
const flagsOfNextStart = (host: AdoptedMember, { files }: DropInPlan): readonly EtcdFlag[] => {
  const start = startConfigOf(host)
  const { units } = files ? startAfterDropIn(start, overridePaths(host.adopted.layout).dir, files) : start
  return execStartFlags(start, parseStartLine(units)).flatMap(({ name, value }) =>
    value === undefined ? [] : { name, value },
  )
}

export const planReleaseChange = (host: AdoptedMember, version: string): ReleaseChange => {
  const { member, binaries, adopted } = host
  const plan = planDropInForRelease(host, version)
  const { dropIn: text = '', config } = plan.files ?? {}
  const difference = (aspect: 'release' | 'unit', detail: string): Difference => ({
    member,
    aspect,
    fixedBy: 'start',
    detail,
  })
  return {
    differences: [
      difference('release', describeNewRelease(adopted.layout, binaries.etcd?.version, version)),
      ...when(text !== '', difference('unit', describeNewDropIn(adopted.layout, plan))),
    ],
    dropIn: { member, text, config, flags: flagsOfNextStart(host, plan) },
    files: text === '' ? [] : dropInFileChanges(host, text, config),
  }
}

/**
 * Reports why a drop-in cannot start the release. The obstacles' own advice is not used, because it assumes a
 * running cluster. `snapshot` is absent once the restore is committed, and its release can no longer change.
 */
export const releaseChangeFindings = (
  { desired, observed: { hosts } }: RestoreSituation,
  host: HostObserved,
  snapshot?: ChosenSnapshot,
): readonly HostFinding[] => {
  const { version } = desired.release
  if (!lacksRelease(host, version)) return []
  const installed = host.binaries.etcd?.version ?? ''
  const canKeep =
    snapshot !== undefined &&
    installed !== '' &&
    hosts.every(({ binaries }) => binaries.etcd?.version === installed) &&
    releaseFindings(installed, snapshot).length === 0
  return planDropInForRelease(host, version).findings.map(({ problem }) => ({
    kind: 'restore-keeps-release',
    problem: `has ${installed ? `etcd ${installed}` : 'no working etcd'}, and cannot be given ${version}: ${problem}`,
    ...(canKeep
      ? { next: `set version to ${installed}`, advice: { set: { version: installed } } }
      : { next: 'correct that on the host, or restore to blank hosts' }),
  }))
}
