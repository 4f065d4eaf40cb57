import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import { compareMinors, minorOf } from '../../cluster/version.js'
import { BEST_PATCH } from '../../etcd/releases/upgrade-rules.js'
import { hostOf } from '../state/hosts.js'

/**
 * Chooses the binaries that open a snapshot on a member's host for `restore-keys`: the member's own, unless
 * the snapshot is from a later minor release, as after a downgrade. From 3.6 on, etcd refuses such data
 * (server/storage/schema/schema.go, Validate), so a release of that minor is sent to the host.
 */
export const chooseBinariesForSnapshot = (
  { release }: Pick<Desired, 'release'>,
  observed: Observed,
  member: string,
  snapshot: { readonly minor: string; readonly release: string },
): 'installed' | { readonly machine: string; readonly version: string } => {
  const runningVersion = observed.cluster?.statuses?.find((status) => status.member === member)?.version ?? ''
  const isRefused =
    compareMinors(runningVersion, '3.6.0') >= 0 && compareMinors(`${snapshot.minor}.0`, runningVersion) > 0
  const version = [release.version, snapshot.release, BEST_PATCH[snapshot.minor] ?? ''].find(
    (candidate) => minorOf(candidate) === snapshot.minor,
  )
  return isRefused && version ? { machine: hostOf(observed, { name: member }).machine, version } : 'installed'
}
