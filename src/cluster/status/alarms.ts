/** Parses etcd's alarms, and describes what each means and how to clear it. */
import { shell } from '../../advised-command.js'
import { type NextStep, advisedRun } from '../../failure.js'
import type { AlarmEntry } from './answers.js'
import { DIVERGED_STEP } from './divergence.js'

interface AlarmTexts extends NextStep {
  /** The meaning of the alarm, as a clause. */
  readonly meaning: string
  /** The meaning if the alarm names no member. */
  readonly meaningWithoutMember?: string
  readonly advisedFlags?: readonly string[]
}

/**
 * Texts by alarm. The steps were tried on real clusters: any other order is refused, or the next write raises
 * the alarm again.
 */
const ALARM_TEXTS: Readonly<Record<string, AlarmTexts>> = {
  NOSPACE: {
    meaning: 'its database has reached the quota and the cluster accepts no writes',
    next:
      'run the defrag operation with recover-space: true, which compacts, defragments every member and disarms the alarm; or, if keys must be deleted (the diagnose operation shows which), ' +
      'use etcdctl on one member, in this order: delete what is not needed (deletes still work), compact to the revision that endpoint status shows, ' +
      'defrag every member, one after the other, the leader last, then alarm disarm; if nothing can be deleted, stop the clients that write, run ' +
      'alarm disarm and deploy with a larger --quota-backend-bytes in etcd-args',
    advisedFlags: ['quota-backend-bytes'],
    nextRun: advisedRun('defrag', { 'recover-space': 'true' }),
  },
  CORRUPT: {
    meaning: 'its data differs from that of the other members',
    meaningWithoutMember: 'the data of its members differs, and etcd does not know which copy is right',
    ...DIVERGED_STEP,
  },
}

/** Returns the meaning of an alarm as a clause, or an empty string for an unknown alarm. */
export const alarmMeaning = ({ alarm, memberId }: AlarmEntry): string => {
  const { meaning = '', meaningWithoutMember = meaning } = ALARM_TEXTS[alarm] ?? {}
  return memberId === '' ? meaningWithoutMember : meaning
}

/** Describes an alarm: "the alarm CORRUPT: its data differs from ...". */
export const describeAlarm = (entry: AlarmEntry): string =>
  [`the alarm ${entry.alarm}`, alarmMeaning(entry)].filter(Boolean).join(': ')

export const alarmAdvice = (alarm: string): string =>
  ALARM_TEXTS[alarm]?.next ??
  `check the journal of that member, and run ${shell`etcdctl alarm disarm`} once the cause is gone`

/** Returns the flags that `alarmAdvice` advises to set in `etcd-args`, if any. */
export const flagsInAlarmAdvice = (alarm: string) => ALARM_TEXTS[alarm]?.advisedFlags

export const alarmStep = (alarm: string): NextStep => ({
  next: alarmAdvice(alarm),
  nextRun: ALARM_TEXTS[alarm]?.nextRun,
})

/**
 * Parses the alarms in the errors of members' statuses. Every member reports the alarms of all, so the result
 * is deduplicated and sorted.
 *
 * An alarm reads `memberID:11417610130673999598 alarm:NOSPACE`, in protobuf's text form, whose spacing varies
 * (server/etcdserver/api/v3rpc/maintenance.go Status). A corruption check without a culprit names member 0
 * (server/etcdserver/corrupt.go, 3.4.23, 3.5.7), which that form leaves out: `alarm:CORRUPT`.
 */
export const parseAlarms = (errors: readonly string[]): readonly AlarmEntry[] => [
  ...new Map(
    errors
      .flatMap(parseAlarm)
      .map((entry) => [`${entry.memberId} ${entry.alarm}`, entry] as const)
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  ).values(),
]

/** Parses the alarm in one error of a status, if any. A kind unknown to protobuf appears as a number. */
const parseAlarm = (text: string): readonly AlarmEntry[] => {
  const alarm = /\balarm:\s{0,4}([A-Za-z]\w{0,63}|\d{1,9})/.exec(text)?.[1]
  const id = /\bmemberID:\s{0,4}(\d{1,20})/.exec(text)?.[1]
  if (alarm === undefined || alarm === 'NONE') return []
  const memberId = id === undefined || /^0+$/.test(id) ? '' : BigInt(id).toString(16)
  return [{ memberId, alarm: /^\d/.test(alarm) ? `alarm ${alarm}` : alarm }]
}
