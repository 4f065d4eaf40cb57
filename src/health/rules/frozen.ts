import { shell } from '../../advised-command.js'
import { advisedRun } from '../../failure.js'
import { hostSignal, type ProcessSignals } from '../host-signals.js'
import { OUTAGE } from '../ranking.js'
import { memberRule } from '../rule.js'

export const NOT_FROZEN = memberRule({
  kind: 'frozen',
  title: 'No etcd process is frozen',
  subject: 'frozen processes',
  signal: (member) => hostSignal(member, 'process'),
  evaluate: (members) =>
    members.flatMap(({ name, health, signal }) => {
      // Container runtimes freeze a cgroup for a moment while they update it.
      if (signal.frozen === undefined || !health.down) return []
      const manualResume = `${thawCommand(signal)} on ${name}`
      return {
        severity: 'error',
        members: [name],
        cause: `the etcd process on ${name} exists, but is frozen and does not answer`,
        evidence:
          signal.frozen.by === 'signal'
            ? 'suspended by a signal such as SIGSTOP'
            : 'suspended by the cgroup freezer',
        next: signal.serviceName
          ? `run the restart operation, or resume the process with ${manualResume}`
          : `unpause or restart its container, or resume the process with ${manualResume}`,
        nextRun: signal.serviceName ? advisedRun('restart') : undefined,
        explains: OUTAGE,
      }
    }),
})

const thawCommand = ({ pid, serviceName, frozen }: ProcessSignals): string => {
  // `systemctl thaw` does nothing unless systemd has frozen the unit itself.
  if (frozen?.by === 'cgroup')
    return shell`echo ${frozen.file.endsWith('/freezer.state') ? 'THAWED' : '0'} > ${frozen.file}`
  if (serviceName === undefined) return shell`kill -CONT ${pid}`
  return frozen?.by === 'systemd'
    ? shell`systemctl thaw ${serviceName}`
    : shell`systemctl kill --signal=CONT ${serviceName}`
}
