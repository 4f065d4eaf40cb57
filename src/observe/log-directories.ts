/** Looks for the directories of the log files that a deploy would have etcd write. */
import { lastFlag } from '../cluster/desired.js'
import type { RunSettings } from '../cluster/request.js'
import { unitSettings } from '../etcd/settings/settings.js'
import { logDirectories } from '../etcd/unit/log-files.js'
import { describePaths } from '../host/entries.js'
import type { ObservedMember } from './links.js'

/** Returns the missing directories of each host. Asks no host unless there is a log file. Throws Failure. */
export const observeMissingLogDirectories = (
  { operation, etcd }: RunSettings,
  members: readonly ObservedMember[],
): Promise<readonly (readonly string[])[]> =>
  Promise.all(
    members.map(async ({ site, host }) => {
      if (operation !== 'deploy') return []
      // Without `etcd-args`, a new member gets the flags of the others.
      const others = host.hasMemberData ? [] : members.map((other) => unitSettings(other.host))
      const outputs =
        lastFlag(etcd.args, 'log-outputs') ?? others.map((one) => one?.value('log-outputs')).join()
      const queries = logDirectories(site.layout, outputs).map((path) => ({ kind: 'entry' as const, path }))
      const found = queries.length > 0 ? await describePaths(site, queries) : []
      return queries.map(({ path }) => path).filter((path) => !found.some((fact) => fact.path === path))
    }),
  )
