/** Checks that etcd can open its log files. It exits if their directory is missing. */
import { inSequence, shell } from '../../advised-command.js'
import { lastFlag } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import { isWithin } from '../../cluster/paths.js'
import { logDirectories, logDirectoryLine } from '../../etcd/unit/log-files.js'
import { valuesInEffect } from '../../etcd/unit/rewrite-start.js'
import { wantedUnit } from '../differences/unit.js'
import { when } from '../findings.js'
import { foreignDropIns, installationOn } from '../state/installation.js'
import type { HostCheck, WorkOnHost } from './space.js'

/**
 * Returns the `--log-outputs` of the next start, and the unit text that may create their directories. Another
 * tool's own flags are left out, because its unit may start etcd in a container with other directories.
 */
const nextStart = ({ desired, host, tasks }: WorkOnHost): { outputs: string | undefined; unit: string } => {
  const { unitText, nextStart: settings } = installationOn(host)
  const requested = lastFlag(desired.etcd.args, 'log-outputs')
  if (policyOf(desired.layout).setsDirectories) {
    if (tasks.has('start')) return { outputs: settings?.value('log-outputs'), unit: unitText }
    const member = desired.members.find(({ name }) => name === host.member)!
    return { outputs: requested, unit: wantedUnit(desired, member) }
  }
  const dropIn = logDirectories(desired.layout, requested).map(logDirectoryLine)
  return {
    // A member that joins an adopted cluster gets the directories of the member that it is copied from.
    outputs: tasks.has('restart') && host.hasMemberData ? requested : undefined,
    unit: [unitText, '[Service]', ...dropIn, ...(desired.etcd.systemdSettings ?? [])].join('\n'),
  }
}

export const logDirectoryCheck: HostCheck = {
  name: 'directories of log files',
  blocks: ['bootstrap', 'restart', 'start', 'restore'],
  find: (work) => {
    const { missingLogDirectories = [], userExists } = work.host
    // A drop-in may create the directory, and a wrong refusal would keep a stopped member down.
    if (missingLogDirectories.length === 0 || foreignDropIns(work.host).length > 0) return []
    const { layout } = work.desired
    const { outputs, unit } = nextStart(work)
    const createdBySystemd = valuesInEffect(unit, 'LogsDirectory')
      .flatMap((list) => list.split(' '))
      .map((name) => `/var/log/${name}`)
    const user = layout.serviceUser
    const addUser = when(!userExists && user !== 'root', shell`useradd --system --user-group ${user}`)
    // The deploy itself creates the WAL directory and its parents.
    return logDirectories(layout, outputs)
      .filter((directory) => missingLogDirectories.includes(directory))
      .filter((directory) => !createdBySystemd.includes(directory) && !isWithin(layout.walDir, directory))
      .map((directory) => ({
        kind: 'file-missing',
        problem: `there is no ${directory}, so etcd could not open the file in --log-outputs, and would not start`,
        next: `run ${inSequence(...addUser, shell`install -d -o ${user} ${directory}`)} there, or log to another directory`,
      }))
  },
}
