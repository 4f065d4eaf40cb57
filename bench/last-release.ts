import { spawnSync } from 'node:child_process'
import type { Case } from './result.js'

/** The commit that users pin until there is a tagged release. */
const BEFORE_ANY_TAG = 'ddedb33a'

/** By case, the ratio to another bundle's time that is accepted. Absent: 1. */
export type Accepted = Readonly<Partial<Record<Case, number>>>

/**
 * Returns the accepted slowdown against a release. The bundle is twice the size of `BEFORE_ANY_TAG` and takes
 * 0.1 s longer to load, and `health` also lists the snapshots and reads each member's listen addresses.
 */
export const acceptedAgainst = (release: string): Accepted =>
  release === BEFORE_ANY_TAG ? { health: 1.5, nothing: 1.2 } : {}

/**
 * Returns the newest tag vX.Y.Z before the checked-out commit. A tag of that commit itself does not count,
 * because the release workflow runs on it.
 */
export const lastRelease = (repository: string): string => {
  const describe = ['describe', '--tags', '--abbrev=0', '--match=v[0-9]*.*.*', '--exclude=*-*', 'HEAD^']
  // The benchmark runs as root, and the checkout may belong to another user.
  const { stdout } = spawnSync('git', ['-C', repository, '-c', 'safe.directory=*', ...describe])
  return stdout.toString().trim() || BEFORE_ANY_TAG
}
