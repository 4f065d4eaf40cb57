/** Looks for the directories of the log files that etcd may open at its next start. */
import { lastFlag } from '../cluster/desired.js'
import { OPERATIONS } from '../cluster/operations.js'
import type { RunSettings } from '../cluster/request.js'
import { unitSettings } from '../etcd/settings/settings.js'
import { logDirectories } from '../etcd/unit/log-files.js'
import { describePaths } from '../host/entries.js'
import type { ObservedMember } from './links.js'

/** Returns the missing directories of each host. Asks no host unless there is a log file. Throws Failure. */
export const observeMissingLogDirectories = async (
  { operation, etcd }: RunSettings,
  members: readonly ObservedMember[],
): Promise<readonly (readonly string[])[]> => {
  if (OPERATIONS[operation].hosts !== 'all') return []
  // Without `etcd-args`, a member keeps its flags, and a new member gets those of the others.
  const present = members.map(({ host }) => unitSettings(host)?.value('log-outputs'))
  const outputs = [lastFlag(etcd.args, 'log-outputs'), ...present].join()
  return Promise.all(
    members.map(async ({ site }) => {
      const queries = logDirectories(site.layout, outputs).map((path) => ({ kind: 'entry' as const, path }))
      const found = queries.length > 0 ? await describePaths(site, queries) : []
      return queries.map(({ path }) => path).filter((path) => !found.some((fact) => fact.path === path))
    }),
  )
}
