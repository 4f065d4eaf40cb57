import type { ClusterObserved } from '../cluster/observed.js'
import { compareMinors, isNegotiatedVersion, minorOf } from '../cluster/version.js'
import { minorOfDatabase } from '../etcd/storage/snapshot-file.js'
import { readMemberPages } from '../host/data.js'
import { isLayoutKnown } from './discovered.js'
import { isHostOf, type ObservedMember } from './links.js'
import type { MemberMetrics } from './metrics-client.js'

/**
 * Reads etcd's cluster version (X.Y.0) while some member does not answer, so that the plan can tell whether
 * that member was the last on an older minor version, and which releases can read its data. Returns undefined
 * if all members answer. Never throws.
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
  const fromMetrics = newestNegotiated(metrics.map((one) => one?.clusterVersion ?? ''))
  const doAllHaveData = cluster?.members.every(
    (row) => row.name === '' || withData.some((observed) => isHostOf(observed, row)),
  )
  // If all members have their data and no run has upgraded any, their binaries show the cluster version.
  const versions = [
    ...(cluster?.statuses ?? []).map(({ version }) => version),
    ...withData.map(({ host }) => host.binaries.etcd?.version ?? ''),
  ]
  const isUniform =
    new Set(versions.map(minorOf)).size === 1 && !withData.some(({ host }) => host.releaseInBinDir)
  if (fromMetrics !== undefined || (doAllHaveData && isUniform)) return fromMetrics
  return newestNegotiated(await Promise.all(withData.map(fromDatabase)))
}

/**
 * Returns the newest version, because a member that was down may have missed a change. Ignores 3.0, which a
 * new cluster has until its members have negotiated a version.
 */
const newestNegotiated = (versions: readonly string[]): string | undefined =>
  versions.filter(isNegotiatedVersion).sort(compareMinors).at(-1)
