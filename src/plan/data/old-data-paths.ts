/**
 * Finds where a service's old data may be. Old data is a data or WAL directory that was renamed instead of
 * deleted, so it is next to the original directory.
 */
import type { MemberPaths } from '../../cluster/data/destroy.js'
import type { Layout } from '../../cluster/desired.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import { walDirFlag } from '../../cluster/paths.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import { when } from '../findings.js'
import { serviceAndDirectoriesOf } from './destroy.js'

export interface OldDataLocations {
  readonly serviceName: string
  readonly dirs: readonly string[]
  /** The directories of the host's other services, which may own the old data next to them. */
  readonly otherServiceDirs: readonly string[]
}

/** Always includes `member/wal`, because a WAL that moves to another disk leaves its original there. */
const directoriesWithOldData = ({
  dataDir,
  logDir,
}: Pick<MemberPaths, 'dataDir' | 'logDir'>): readonly string[] => [
  `${dataDir}/member`,
  `${dataDir}/member/wal`,
  ...when(logDir !== '', logDir),
]

/** Returns no directories if the etcd's settings do not show them with certainty. */
const directoriesOfEtcd = (etcd: EtcdCandidate): readonly string[] => {
  // The directories of a container count too, as they often have the same paths on its host.
  const paths = serviceAndDirectoriesOf('', { ...etcd, serviceName: etcd.serviceName ?? etcd.owner })
  return 'problem' in paths ? [] : directoriesWithOldData(paths)
}

/**
 * Returns the paths next to which a member's etcd (`own`) may have old data. `etcds` are all etcds of the
 * host, including destroyed ones. On a host without another etcd, the directories from the inputs are
 * included, because old data may have no record of where it came from.
 */
export const oldDataLocations = (
  layout: Layout,
  own: EtcdCandidate | undefined,
  etcds: readonly EtcdCandidate[],
): OldDataLocations => {
  const serviceName = own?.serviceName ?? layout.serviceName
  const isOwn = (etcd: EtcdCandidate): boolean => own !== undefined && etcd.serviceName === serviceName
  const ownDirs = etcds.filter(isOwn).flatMap(directoriesOfEtcd)
  // A migration to a new unit leaves the member's former unit disabled.
  const isFormerUnit = (etcd: EtcdCandidate): boolean =>
    etcd.enabled === false && !etcd.running && ownDirs.includes(directoriesOfEtcd(etcd)[0] ?? '')
  const others = etcds.filter((etcd) => !isOwn(etcd) && startSettings(etcd) && !isFormerUnit(etcd))
  const inInputs = others.length > 0 ? [] : directoriesWithOldData({ ...layout, logDir: walDirFlag(layout) })
  return { serviceName, dirs: [...ownDirs, ...inInputs], otherServiceDirs: others.flatMap(directoriesOfEtcd) }
}
