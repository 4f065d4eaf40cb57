import type { ClusterObserved } from '../cluster/observed.js'
import { compareMinors, isNegotiatedVersion } from '../cluster/version.js'
import { minorOfDatabase } from '../etcd/storage/snapshot-file.js'
import { readMemberPages } from '../host/data.js'
import { isLayoutKnown } from './discovered.js'
import { isHostOf, type ObservedMember } from './links.js'
import type { MemberMetrics } from './metrics-client.js'

/**
 * Returns the cluster version (X.Y.0), or undefined if all members answer. It shows whether a silent member
 * was the last on an older minor version. The version comes from the metrics, or else from the databases.
 * Those are read only if a member's data is lost, since its host shows its version otherwise. Never throws.
 */
export const observeClusterVersion = async (
  hosts: readonly ObservedMember[],
  cluster: ClusterObserved | undefined,
  metrics: readonly (MemberMetrics | undefined)[],
): Promise<string | undefined> => {
  if (cluster !== undefined && cluster.statuses?.length === cluster.members.length) return undefined
  const fromDatabase = ({ site }: ObservedMember): Promise<string> =>
    readMemberPages(site, 'quick').then(
      (pages) => `${minorOfDatabase(pages)}.0`,
      () => '',
    )
  const withData = hosts.filter(({ host, site }) => host.hasMemberData && isLayoutKnown(site))
  const reported = newestAgreed(metrics.map((one) => one?.clusterVersion ?? ''))
  const doAllHaveData = cluster?.members.every(
    (row) => row.name === '' || withData.some((observed) => isHostOf(observed, row)),
  )
  return reported ?? (doAllHaveData ? undefined : newestAgreed(await Promise.all(withData.map(fromDatabase))))
}

/** A member that was down may not have learned of the latest change. */
const newestAgreed = (versions: readonly string[]): string | undefined =>
  versions.filter(isNegotiatedVersion).sort(compareMinors).at(-1)
