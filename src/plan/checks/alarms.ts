import type { Observed, ClusterObserved } from '../../cluster/observed.js'
import { alarmStep, describeAlarm, flagsInAlarmAdvice } from '../../cluster/status/alarms.js'
import { when } from '../findings.js'
import { subjectName, ABOUT_CLUSTER, aboutMembers, type Finding } from '../plan.js'

/** Warns of each alarm for a plan whose repair must come before the alarm can be cleared. */
export const alarmsAfterRepair = (cluster: Observed['cluster']): readonly string[] =>
  alarmFindings(cluster).map(
    ({ about, problem }) => `the run will stop after the repair: ${subjectName(about)} ${problem}`,
  )

/**
 * Reports each alarm once, with the members that raised it. An alarm blocks restarts: NOSPACE allows no write
 * that could verify a restart, and with CORRUPT it is unknown which member's data is correct.
 */
export const alarmFindings = (cluster: ClusterObserved | undefined): readonly Finding[] => {
  const alarms = cluster?.alarms ?? []
  return alarms.flatMap((entry) => {
    const same = alarms.filter((other) => describeAlarm(other) === describeAlarm(entry))
    const names = same.flatMap(({ memberId }) => memberNameOrId(cluster, memberId) || [])
    const { next, nextRun } = alarmStep(entry.alarm)
    return when(entry === same[0], {
      kind: 'alarm',
      about: names.length === 0 ? ABOUT_CLUSTER : aboutMembers(...names),
      problem: `has raised ${describeAlarm(entry)}`,
      next,
      advisedFlags: flagsInAlarmAdvice(entry.alarm),
      ...(nextRun && { advice: { ...nextRun, isFirst: true } }),
    })
  })
}

const memberNameOrId = (cluster: ClusterObserved | undefined, memberId: string): string =>
  cluster?.members.find(({ id }) => id === memberId)?.name || memberId
