/**
 * Compares the release that a member would start, at a restart or at the next boot, with the one that it runs
 * and with its data. `health`, `restart`, `reboot` and `deploy` all decide by these rules.
 */
import { compareMinors, isDowngrade, minorOf } from './version.js'

/** Each is X.Y.Z, or empty if it is unknown. */
export interface Releases {
  readonly running: string
  readonly next: string
  /** etcd's cluster version. */
  readonly cluster?: string
}

/**
 * Checks whether a release starts on the data of a cluster version. etcd exits if its minor version is older
 * (server/etcdserver/version/downgrade.go, MustDetectDowngrade), and supports only the previous one. True if
 * either version is unknown.
 */
export const canReadData = (release: string, clusterVersion: string): boolean =>
  minorOf(release) === '' ||
  minorOf(clusterVersion) === '' ||
  [0, 1].includes(compareMinors(release, clusterVersion))

/**
 * Returns a clause on why a member must not start from its present files; undefined if it may. A later patch
 * of the running release is safe, and is what a package update leaves.
 */
export const whyNextStartIsUnsafe = ({ running, next, cluster = '' }: Releases): string | undefined => {
  if (running !== '' && next !== '' && (minorOf(running) !== minorOf(next) || isDowngrade([running], next)))
    return `runs etcd ${running}, and would start as ${next}`
  return canReadData(next, cluster)
    ? undefined
    : `would start as etcd ${next}, which cannot read the data of ${minorOf(cluster)}`
}

export const FIX_NEXT_START =
  'run deploy with the version that you want, which checks that change and can roll it back'
