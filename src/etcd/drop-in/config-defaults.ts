/** Before etcd 3.6, a config file lacks some defaults that flags have. Our copy of the file adds them. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { minorOf } from '../../cluster/version.js'
import { configDefaultsNeededBy } from '../settings/config-keys.js'
import type { ForeignSettings } from '../unit/foreign-start.js'

const lacksDefaults = (release: string): boolean => ['3.4', '3.5'].includes(minorOf(release))

const isNamedIn = (flags: readonly Pick<EtcdFlag, 'name'>[], flag: Pick<EtcdFlag, 'name'>): boolean =>
  flags.some(({ name }) => name === flag.name)

/**
 * Returns the defaults to add to the config file for the flags in `set`, such as `auto-compaction-mode` for a
 * retention. `theirs` is the settings without our drop-in, and `now` those with it.
 * - In a downgrade from 3.6, the other tool's settings need such defaults too.
 * - From 3.6 on, none are added, but an upgrade keeps those that the member has.
 */
export const configDefaultsFor = (
  set: readonly EtcdFlag[],
  { theirs, now }: { readonly theirs: ForeignSettings; readonly now: ForeignSettings },
  { runningVersion, version }: { readonly runningVersion: string; readonly version: string },
): readonly EtcdFlag[] => {
  if (theirs.config === undefined) return []
  const theirDefaults = (lacksDefaults(version) ? theirs.all : [])
    .filter((setting) => !isNamedIn(set, setting))
    .flatMap(({ name, value = '' }) => configDefaultsNeededBy({ name, value }))
    .filter((flag) => !lacksDefaults(runningVersion) || isNamedIn(now.all, flag))
  return [...set.flatMap(configDefaultsNeededBy), ...theirDefaults]
    .filter((flag) => !isNamedIn([...set, ...theirs.all], flag))
    .filter((flag) => lacksDefaults(version) || isNamedIn(now.all, flag))
}
