import { shell } from '../../advised-command.js'
import { alarmAdvice, describeAlarm, alarmStep } from '../../cluster/status/alarms.js'
import type { MemberListed, AlarmEntry } from '../../cluster/status/answers.js'
import { type HealthRule, uncheckedIfSilent } from '../rule.js'

/** `endpoint health` checks alarms only since 3.5.0 (etcdctl/ctlv3/command/ep_command.go). */
export const NO_ALARM: HealthRule = {
  kind: 'alarm',
  title: 'No alarm is raised',
  evaluate: ({ state, members }) =>
    (state.alarms ?? []).map((entry) => ({
      kind: 'alarm',
      severity: 'error',
      members: members.flatMap(({ name, health }) =>
        entry.memberId !== '' && health.memberId === entry.memberId ? name : [],
      ),
      cause: `${describeAlarmRaiser(entry, state.members)} has raised ${describeAlarm(entry)}`,
      alarm: entry.alarm,
      ...alarmStep(entry.alarm),
      ...(entry.alarm === 'NOSPACE' &&
        isOfRemovedMember(entry, state.members) && {
          next: `if the remaining databases are below their quota, run ${shell`etcdctl alarm disarm`}; otherwise ${alarmAdvice(entry.alarm)}`,
        }),
    })),
  unchecked: (input) => {
    const answering = (input.ports ?? []).filter(({ report }) => report.ok)
    return answering.length > 0 && answering.every(({ check }) => check?.alarm === undefined)
      ? [{ kind: 'alarm', text: 'alarms, which the metrics port shows since etcd 3.5' }]
      : uncheckedIfSilent(input, 'alarm', 'alarms')
  },
}

/** etcd keeps an alarm when its member is removed. An empty list was not read. */
const isOfRemovedMember = ({ memberId }: AlarmEntry, listed: readonly MemberListed[]): boolean =>
  memberId !== '' && listed.length > 0 && !listed.some(({ id }) => id === memberId)

const describeAlarmRaiser = (entry: AlarmEntry, listed: readonly MemberListed[]): string => {
  const { memberId } = entry
  if (isOfRemovedMember(entry, listed)) return `the removed member ${memberId}`
  return memberId === ''
    ? 'the cluster'
    : `member ${listed.find(({ id }) => id === memberId)?.name || memberId}`
}
