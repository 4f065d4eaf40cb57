/** Which etcd version a member runs or has installed. */
import { type Releases, whyNextStartIsUnsafe } from '../../cluster/next-start.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { type ClusterObserved, hasDowngradeMarker, type Observed } from '../../cluster/observed.js'
import { lowestVersion } from '../../cluster/version.js'

/** Returns the version that a member reports, X.Y.Z, or else the one that is installed. */
export const currentVersionOf = (host: HostObserved, cluster: ClusterObserved | undefined): string =>
  cluster?.statuses?.find(({ member }) => member === host.member)?.version ?? installedVersion(host)

/** Returns the known versions of these hosts' members, each once. */
export const currentVersionsOf = ({
  hosts,
  cluster,
}: Pick<Observed, 'hosts' | 'cluster'>): readonly string[] => [
  ...new Set(hosts.flatMap((host) => currentVersionOf(host, cluster) || [])),
]

/** Checks whether a run or a person has enabled a downgrade, and has not ended it. */
export const isDowngradeEnabled = ({ hosts, cluster }: Observed): boolean =>
  hasDowngradeMarker(hosts) ||
  cluster?.statuses?.some(({ downgradeTo }) => downgradeTo !== undefined) === true

/**
 * Returns etcd's cluster version, which the members' data has; empty if it is unknown, or if a downgrade is
 * lowering it. It follows the oldest member within seconds once all members answer.
 */
export const clusterVersionOf = (observed: Observed): string => {
  if (isDowngradeEnabled(observed)) return ''
  const { statuses = [], members } = observed.cluster ?? {}
  const reported = statuses.length === members?.length ? statuses.map(({ version }) => version) : []
  return observed.clusterVersion ?? lowestVersion(reported)
}

export const releasesOf = (observed: Observed, { member, binaries }: HostObserved): Required<Releases> => ({
  running: observed.cluster?.statuses?.find((status) => status.member === member)?.version ?? '',
  next: binaries.etcd?.version ?? '',
  cluster: clusterVersionOf(observed),
})

/** Returns a clause on why a member must not start from its present files; undefined if it may. */
export const whyStartIsUnsafe = (observed: Observed, host: HostObserved): string | undefined =>
  whyNextStartIsUnsafe(releasesOf(observed, host))

/** Returns the version of the host's etcd binary; empty if the process runs a different binary. */
export const installedVersion = ({ binaries, process }: HostObserved): string => {
  const { sha256 = '', version = '' } = binaries.etcd ?? {}
  return process === undefined || process.exeSha256 === '' || process.exeSha256 === sha256 ? version : ''
}
