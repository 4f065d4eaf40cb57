import { shell } from '../../advised-command.js'
import { alarmAdvice, describeAlarm, alarmStep } from '../../cluster/status/alarms.js'
import type { MemberListed, AlarmEntry } from '../../cluster/status/answers.js'
import { clusterRule, gapIfSilent, type RuleInput } from '../rule.js'
import { expectedGap, knownSignal, type Signal } from '../signal.js'

const alarmsSignal = (input: RuleInput): Signal<readonly AlarmEntry[]> => {
  const { answers, ports = [], state } = input
  if (answers?.alarms.ok) return answers.alarms
  if (ports.some(({ check }) => check?.alarm !== undefined && check.error === ''))
    return knownSignal(state.alarms ?? [])
  const isTooOld = !answers && ports.every(({ check }) => check?.alarm === undefined)
  const reason = isTooOld ? 'the metrics port shows them since etcd 3.5' : 'no member lists them'
  return gapIfSilent(input) ?? expectedGap(reason)
}

/** `endpoint health` checks alarms only since 3.5.0 (etcdctl/ctlv3/command/ep_command.go). */
export const NO_ALARM = clusterRule({
  kind: 'alarm',
  title: 'No alarm is raised',
  subject: 'alarms',
  signal: alarmsSignal,
  evaluate: (alarms, { state, members }) =>
    alarms.map((entry) => ({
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
})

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
