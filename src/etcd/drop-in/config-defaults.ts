/** Before etcd 3.6, a config file lacks some defaults that flags have. Our copy of the file adds them. */
import type { EtcdFlag } from '../../cluster/desired.js'
import { minorOf } from '../../cluster/version.js'
import { configDefaultsNeededBy } from '../settings/config-keys.js'
import type { ForeignSettings } from '../unit/foreign-start.js'

const lacksDefaults = (release: string): boolean => ['3.4', '3.5'].includes(minorOf(release))

const isNamedIn = (flags: readonly Pick<EtcdFlag, 'name'>[], flag: Pick<EtcdFlag, 'name'>): boolean =>
  flags.some(({ name }) => name === flag.name)

/**
 * Returns the settings that the flags in `set` also need in a config file, such as `auto-compaction-mode` for
 * a retention. In a downgrade from 3.6, the other tool's settings need such defaults too. From 3.6 on,
 * returns only those that the member has `now`, so that an upgrade keeps them. Returns none for a member
 * without a config file.
 */
export const configDefaultsFor = (
  set: readonly EtcdFlag[],
  { theirs, now }: { readonly theirs: ForeignSettings; readonly now: ForeignSettings },
  { runs, version }: { readonly runs: string; readonly version: string },
): readonly EtcdFlag[] => {
  if (theirs.config === undefined) return []
  const forTheirs = (lacksDefaults(version) ? theirs.all : [])
    .filter((setting) => !isNamedIn(set, setting))
    .flatMap(({ name, value = '' }) => configDefaultsNeededBy({ name, value }))
    .filter((flag) => !lacksDefaults(runs) || isNamedIn(now.all, flag))
  return [...set.flatMap(configDefaultsNeededBy), ...forTheirs]
    .filter((flag) => !isNamedIn([...set, ...theirs.all], flag))
    .filter((flag) => lacksDefaults(version) || isNamedIn(now.all, flag))
}
