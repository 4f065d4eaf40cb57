/** Checks that etcd can open the log files in `etcd-args`. It exits if their directory is missing. */
import { lastFlag } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import { isWithin } from '../../cluster/paths.js'
import { logDirectories, logDirectoryLine } from '../../etcd/unit/log-files.js'
import { valuesInEffect } from '../../etcd/unit/rewrite-start.js'
import type { HostCheck } from './space.js'

export const logDirectoryCheck: HostCheck = {
  name: 'directories of log files',
  blocks: ['bootstrap', 'restart'],
  find: ({ desired: { layout, etcd }, host: { missingLogDirectories = [], hasMemberData } }) => {
    const { setsDirectories } = policyOf(layout)
    // A member that joins an adopted cluster gets the directories of the member that it is copied from.
    if (!setsDirectories && !hasMemberData) return []
    const missing = logDirectories(layout, lastFlag(etcd.args, 'log-outputs')).filter((directory) =>
      missingLogDirectories.includes(directory),
    )
    // Our unit has these lines only in its sandbox, and our drop-in always has them.
    const lines = [
      ...(etcd.hardening || !setsDirectories ? missing.map(logDirectoryLine) : []),
      ...(etcd.systemdSettings ?? []),
    ]
    const createdBySystemd = valuesInEffect(['[Service]', ...lines].join('\n'), 'LogsDirectory')
      .flatMap((list) => list.split(' '))
      .map((name) => `/var/log/${name}`)
    // The deploy itself creates the WAL directory and its parents.
    return missing
      .filter((directory) => !createdBySystemd.includes(directory) && !isWithin(layout.walDir, directory))
      .map((directory) => ({
        kind: 'file-missing',
        problem: `there is no ${directory}, so etcd could not open the file in --log-outputs, and would not start`,
        next: `create it there with the owner ${layout.serviceUser}, or log to another directory`,
      }))
  },
}
