/** Decides which directories of a host may have the old data of one service next to them. */
import type { MemberHome } from '../../cluster/data/destroy.js'
import type { Layout } from '../../cluster/desired.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import { walFolder } from '../../cluster/places.js'
import { startSettings } from '../../etcd/unit/found-start.js'
import { when } from '../findings.js'
import { serviceAndDirectoriesOf } from './destroy.js'

export interface OldDataPlaces {
  readonly serviceName: string
  readonly folders: readonly string[]
  /**
   * The directories of the host's other services. Data that was set aside next to them may belong to those
   * services.
   */
  readonly foreign: readonly string[]
}

/**
 * Returns the directories of a member next to which data may have been set aside. `member/wal` is always
 * included, because a WAL that moves to another disk leaves its original there.
 */
const foldersWithOldDataBeside = ({
  dataDir,
  logDir,
}: Pick<MemberHome, 'dataDir' | 'logDir'>): readonly string[] => [
  `${dataDir}/member`,
  `${dataDir}/member/wal`,
  ...when(logDir !== '', logDir),
]

/**
 * Returns the directories of an etcd next to which data may have been set aside; none if its directories are
 * not known for sure.
 */
const foldersOfEtcd = (etcd: EtcdCandidate): readonly string[] => {
  // The directories of a container count too, as they often have the same paths on its host.
  const home = serviceAndDirectoriesOf('', { ...etcd, serviceName: etcd.serviceName ?? etcd.owner })
  return 'problem' in home ? [] : foldersWithOldDataBeside(home)
}

/**
 * Returns the directories next to which data of the member `own` (undefined if there is none) may have been
 * set aside. `foreign` lists those of the host's other `etcds`, including destroyed ones. On a host without
 * another etcd, the directories from the inputs count too, because older releases of this action did not
 * record where data came from.
 */
export const oldDataPlaces = (
  layout: Layout,
  own: EtcdCandidate | undefined,
  etcds: readonly EtcdCandidate[],
): OldDataPlaces => {
  const serviceName = own?.serviceName ?? layout.serviceName
  const isOwn = (etcd: EtcdCandidate): boolean => own !== undefined && etcd.serviceName === serviceName
  const folders = etcds.filter(isOwn).flatMap(foldersOfEtcd)
  // A new layout leaves the member's former unit disabled.
  const isFormerUnit = (etcd: EtcdCandidate): boolean =>
    etcd.enabled === false && !etcd.running && folders.includes(foldersOfEtcd(etcd)[0] ?? '')
  const others = etcds.filter((etcd) => !isOwn(etcd) && startSettings(etcd) && !isFormerUnit(etcd))
  const inInputs = others.length > 0 ? [] : foldersWithOldDataBeside({ ...layout, logDir: walFolder(layout) })
  return { serviceName, folders: [...folders, ...inInputs], foreign: others.flatMap(foldersOfEtcd) }
}
