import { spawnSync } from 'node:child_process'

/** The release to compare with in a checkout that has no tags. */
const BEFORE_ANY_TAG = '1.3.0'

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
