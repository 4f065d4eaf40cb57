import { shell } from '../../advised-command.js'
import { shortSize } from '../../cluster/sizes.js'
import { alarmAdvice, describeAlarm, alarmStep } from '../../cluster/status/alarms.js'
import type { MemberListed, AlarmEntry } from '../../cluster/status/answers.js'
import type { HealthFinding } from '../finding.js'
import { clusterRule, unavailableIfNoneAnswers, type RuleInput } from '../rule.js'
import { unavailable, readingOf, type Reading } from '../reading.js'
import { findUndersizedQuotas } from './database.js'

const alarmsReading = (input: RuleInput): Reading<readonly AlarmEntry[]> => {
  const { answers, metricsAnswers = [], state } = input
  if (answers?.alarms.ok) return answers.alarms
  if (metricsAnswers.some(({ check }) => check?.alarm !== undefined && check.error === ''))
    return readingOf(state.alarms ?? [])
  const isTooOld = !answers && metricsAnswers.every(({ check }) => check?.alarm === undefined)
  const reason = isTooOld ? 'the metrics port shows them since etcd 3.5' : 'no member lists them'
  return unavailableIfNoneAnswers(input) ?? unavailable(reason)
}

/** `endpoint health` checks alarms only since 3.5.0 (etcdctl/ctlv3/command/ep_command.go). */
export const NO_ALARM = clusterRule({
  kind: 'alarm',
  title: 'No alarm is raised',
  subject: 'alarms',
  reading: alarmsReading,
  evaluate: (alarms, input) =>
    alarms.map((entry) => ({
      kind: 'alarm',
      severity: 'error',
      members: input.members.flatMap(({ name, health }) =>
        entry.memberId !== '' && health.memberId === entry.memberId ? name : [],
      ),
      cause: `${describeAlarmRaiser(entry, input.state.members)} has raised ${describeAlarm(entry)}`,
      alarm: entry.alarm,
      ...alarmStep(entry.alarm),
      ...(entry.alarm === 'NOSPACE' &&
        isFromRemovedMember(entry, input.state.members) && {
          next: `if the remaining databases are below their quota, run ${shell`etcdctl alarm disarm`}; otherwise ${alarmAdvice(entry.alarm)}`,
        }),
      ...(entry.alarm === 'NOSPACE' && smallQuotaAdvice(input)),
    })),
})

/** Replaces the usual advice, which would delete the history and might not free enough for a small quota. */
const smallQuotaAdvice = (input: RuleInput): Partial<HealthFinding> => {
  const { small, largest } = findUndersizedQuotas(input)
  if (small.length === 0) return {}
  return {
    evidence: `the quota is ${small.map(({ name, quota }) => `${shortSize(quota)} on ${name}`).join(', ')}, but ${shortSize(largest)} on another member`,
    next: `give every member the same quota, which deletes nothing: stop the clients that write, run ${shell`etcdctl alarm disarm`} and deploy with --quota-backend-bytes=${largest} in etcd-args`,
    nextRun: null, // The advice has manual steps, so no command is suggested.
    rootCauseOf: { kinds: ['free-pages'], members: [] },
  }
}

/** etcd keeps an alarm after its member is removed. `listed` is empty if the member list was not read. */
const isFromRemovedMember = ({ memberId }: AlarmEntry, listed: readonly MemberListed[]): boolean =>
  memberId !== '' && listed.length > 0 && !listed.some(({ id }) => id === memberId)

const describeAlarmRaiser = (entry: AlarmEntry, listed: readonly MemberListed[]): string => {
  const { memberId } = entry
  if (isFromRemovedMember(entry, listed)) return `the removed member ${memberId}`
  return memberId === ''
    ? 'the cluster'
    : `member ${listed.find(({ id }) => id === memberId)?.name || memberId}`
}
