/**
 * Before etcd 3.6, a config file lacks some defaults that flags have. etcd-deploy changes a member that
 * another tool installed through a copy of its config file, and adds those defaults to the copy.
 */
import type { EtcdFlag } from '../../cluster/desired.js'
import { minorOf } from '../../cluster/version.js'
import { configDefaultsNeededBy } from '../settings/config-keys.js'
import type { ForeignSettings } from '../unit/foreign-start.js'

const lacksDefaults = (release: string): boolean => ['3.4', '3.5'].includes(minorOf(release))

const isNamedIn = (flags: readonly Pick<EtcdFlag, 'name'>[], flag: Pick<EtcdFlag, 'name'>): boolean =>
  flags.some(({ name }) => name === flag.name)

/**
 * Returns the defaults that the copy needs for `newFlags`, such as `auto-compaction-mode` for a retention.
 * `original` is the other tool's settings, and `current` also includes etcd-deploy's earlier changes.
 */
export const configDefaultsFor = (
  newFlags: readonly EtcdFlag[],
  { original, current }: { readonly original: ForeignSettings; readonly current: ForeignSettings },
  { runningVersion, version: targetVersion }: { readonly runningVersion: string; readonly version: string },
): readonly EtcdFlag[] => {
  if (original.config === undefined) return []
  // In a downgrade from 3.6, the original settings need such defaults too. Later runs retain them.
  const forOriginal = (lacksDefaults(targetVersion) ? original.all : [])
    .filter((setting) => !isNamedIn(newFlags, setting))
    .flatMap(({ name, value = '' }) => configDefaultsNeededBy({ name, value }))
    .filter((flag) => !lacksDefaults(runningVersion) || isNamedIn(current.all, flag))
  const needed = [...newFlags.flatMap(configDefaultsNeededBy), ...forOriginal]
  const missing = needed.filter((flag) => !isNamedIn([...newFlags, ...original.all], flag))
  // From 3.6 on, none are added, but an upgrade retains those that the member has.
  return lacksDefaults(targetVersion) ? missing : missing.filter((flag) => isNamedIn(current.all, flag))
}
