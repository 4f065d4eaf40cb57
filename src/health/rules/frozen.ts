import { shell } from '../../advised-command.js'
import { advisedRun } from '../../failure.js'
import { hostReading, type ProcessReading } from '../host-readings.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { memberRule } from '../rule.js'

export const NOT_FROZEN = memberRule({
  kind: 'frozen',
  title: 'No etcd process is frozen',
  subject: 'frozen processes',
  reading: (member) => hostReading(member, 'process'),
  evaluate: (members) =>
    members.flatMap(({ name, health, reading }) => {
      // Container runtimes freeze a cgroup for a moment while they update it.
      if (reading.frozen === undefined || !health.down) return []
      const manualResume = `${thawCommand(reading)} on ${name}`
      return {
        severity: 'error',
        members: [name],
        cause: `the etcd process on ${name} exists, but is frozen and does not answer`,
        evidence:
          reading.frozen.by === 'signal'
            ? 'suspended by a signal such as SIGSTOP'
            : 'suspended by the cgroup freezer',
        next: reading.serviceName
          ? `run the restart operation, or resume the process with ${manualResume}`
          : `unpause or restart its container, or resume the process with ${manualResume}`,
        nextRun: reading.serviceName ? advisedRun('restart') : undefined,
        rootCauseOf: OUTAGE_SYMPTOMS,
      }
    }),
})

const thawCommand = ({ pid, serviceName, frozen }: ProcessReading): string => {
  // `systemctl thaw` does nothing unless systemd has frozen the unit itself.
  if (frozen?.by === 'cgroup')
    return shell`echo ${frozen.file.endsWith('/freezer.state') ? 'THAWED' : '0'} > ${frozen.file}`
  if (serviceName === undefined) return shell`kill -CONT ${pid}`
  return frozen?.by === 'systemd'
    ? shell`systemctl thaw ${serviceName}`
    : shell`systemctl kill --signal=CONT ${serviceName}`
}
