/** Decides beside which folders of a host the old data of one service may be. */
import type { Layout } from '../../cluster/desired.js'
import type { MemberHome } from '../../cluster/destroy.js'
import type { EtcdCandidate } from '../../cluster/observed-host.js'
import { walFolder } from '../../cluster/places.js'
import { startSettings } from '../../etcd/found-start.js'
import { when } from '../findings.js'
import { serviceAndDirectoriesOf } from './destroy.js'

export interface OldDataPlaces {
  readonly serviceName: string
  readonly folders: readonly string[]
  /** The folders of the host's other services. What was set aside beside them may be theirs. */
  readonly foreign: readonly string[]
}

/**
 * Returns the folders of a member beside which data may have been set aside. `member/wal` is always one,
 * because a WAL that moves to another disk leaves its original there.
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
 * Returns the folders of an etcd beside which data may have been set aside; none if its directories are not
 * known for sure.
 */
const foldersOfEtcd = (etcd: EtcdCandidate): readonly string[] => {
  // The directories of a container count too, as they often have the same paths on its host.
  const home = serviceAndDirectoriesOf('', { ...etcd, serviceName: etcd.serviceName ?? etcd.owner })
  return 'problem' in home ? [] : foldersWithOldDataBeside(home)
}

/**
 * Returns the folders beside which data of the member `own` (undefined: none) may have been set aside, and as
 * `foreign` those of the host's other `etcds`, destroyed ones included. On a host without another etcd, the
 * directories of the inputs count too: older releases of this action did not record where data came from.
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
