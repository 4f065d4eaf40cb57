import type { ClusterObserved } from '../cluster/observed.js'
import { compareMinors, isAgreedVersion } from '../cluster/version.js'
import { minorOfDatabase } from '../etcd/storage/snapshot-file.js'
import { readMemberRows } from '../host/data.js'
import { hasLayout } from './discovered.js'
import { isHostOf, type SeenHost } from './links.js'
import type { MemberMetrics } from './loopback.js'

/**
 * Returns the cluster version, X.Y.0, if a member does not answer: nothing else shows whether that member was
 * the last on an older minor version. Without metrics, it reads the members' databases, unless every
 * member that has run still has its data, whose host shows its version. Never throws.
 */
export const observeClusterVersion = async (
  hosts: readonly SeenHost[],
  cluster: ClusterObserved | undefined,
  metrics: readonly (MemberMetrics | undefined)[],
): Promise<string | undefined> => {
  if (cluster !== undefined && cluster.statuses?.length === cluster.members.length) return undefined
  const fromDatabase = ({ site }: SeenHost): Promise<string> =>
    readMemberRows(site, 'quick').then(
      (pages) => `${minorOfDatabase(pages)}.0`,
      () => '',
    )
  const withData = hosts.filter(({ host, site }) => host.hasMemberData && hasLayout(site))
  const reported = newestAgreed(metrics.map((one) => one?.clusterVersion ?? ''))
  const isNoneLost = cluster?.members.every(
    (row) => row.name === '' || withData.some((seen) => isHostOf(seen, row)),
  )
  return reported ?? (isNoneLost ? undefined : newestAgreed(await Promise.all(withData.map(fromDatabase))))
}

/** A member that was down may not have learned of the latest change. */
const newestAgreed = (versions: readonly string[]): string | undefined =>
  versions.filter(isAgreedVersion).sort(compareMinors).at(-1)
