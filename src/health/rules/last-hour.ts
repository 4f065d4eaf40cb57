/** The rules on trouble that has ended. Other rules report whatever still lasts. */
import { lastFlag } from '../../cluster/desired.js'
import { groupBy } from '../../cluster/group-by.js'
import { count } from '../../text.js'
import { formatDuration, formatTimeOfDay } from '../../time/format.js'
import type { HealthFinding } from '../finding.js'
import { findingAmong, MINUTE_MS } from '../metrics.js'
import { type CheckedMember, type HealthRule, memberGaps, memberRule, type RuleInput } from '../rule.js'
import { expectedGap, type Gap } from '../signal.js'
import {
  type Absence,
  absencesIn,
  eventsOfMember,
  isNewMember,
  overlaps,
  RECENT_OUTAGE_MINUTES,
  type Span,
  timesWithoutQuorum,
} from '../timeline.js'

/** An election with one split vote takes less than this. */
const ELECTION_MS = 3000

/** How long one absence may last without a finding, if the cluster keeps its quorum. */
const TOLERATED_MS: Readonly<Record<Absence['reason'], number>> = {
  'no-leader': 10_000,
  stop: MINUTE_MS,
  crash: MINUTE_MS,
  unknown: MINUTE_MS,
  reboot: 15 * MINUTE_MS,
  'power-loss': -1,
}

const DESCRIPTIONS: Readonly<Record<Absence['reason'], string>> = {
  'no-leader': 'no leader',
  stop: 'stopped',
  crash: 'down after a crash',
  unknown: 'starting',
  reboot: 'rebooted',
  'power-loss': 'host down without a shutdown',
}

const timeOfDay = (at: number): string => formatTimeOfDay(new Date(at))

const describeSpan = ({ from, to, earliest = from }: Span & Pick<Absence, 'earliest'>): string =>
  `from ${timeOfDay(earliest)} for ${earliest < from ? 'up to ' : ''}${formatDuration(to - earliest)}`

const latestThree = (texts: readonly string[]): string =>
  `${texts.length > 3 ? `${texts.length - 3} earlier, then ` : ''}${texts.slice(-3).join(', ')}`

const hasEnded = ({ to }: Span): boolean => to !== Infinity
const isStop = ({ reason }: Absence): boolean => reason !== 'no-leader'

/** journald drops lines under load, so the journal of a member that serves can lack the end of an absence. */
const absencesOf = ({ journal, health }: CheckedMember): readonly Absence[] =>
  journal?.ok ? absencesIn(journal.value).filter((absence) => hasEnded(absence) || health.down) : []

/** A member that is started again needs an election, which may follow the end of its stop. */
const isOwnWork = (span: Span, absences: readonly Absence[]): boolean => {
  const stops = absences.filter((one) => isStop(one) && overlaps({ ...one, to: one.to + ELECTION_MS }, span))
  return stops.length > 0 && stops.every(({ isOurs }) => isOurs)
}

/** Returns the times without a quorum or a leader that no run caused, except for ordinary elections. */
const clusterOutages = (members: readonly (readonly Absence[])[]) => {
  const stopped = timesWithoutQuorum(members.map((absences) => absences.filter(isStop)))
  const certain = timesWithoutQuorum(members)
    .filter((span) => span.to - span.from >= ELECTION_MS || stopped.some((one) => overlaps(one, span)))
    .filter((span) => hasEnded(span) && !isOwnWork(span, members.flat()))
  const possible = members.map((absences) =>
    absences.map(({ from, to, earliest }) => ({ from: earliest ?? from, to })),
  )
  return timesWithoutQuorum(possible).flatMap((span) => {
    const first = certain.find((one) => overlaps(one, span))
    return first && hasEnded(span) ? { from: first.from, to: span.to, earliest: span.from } : []
  })
}

const reportedAbsences = (absences: readonly Absence[], outages: readonly Span[]): readonly Absence[] => {
  const foreign = absences.filter((absence) => hasEnded(absence) && !absence.isOurs)
  // The rule `restarts` counts crashes.
  const orderly = foreign.filter(({ reason }) => reason === 'stop' || reason === 'reboot')
  return foreign.filter((absence) =>
    outages.some((outage) => overlaps(outage, absence))
      ? isStop(absence)
      : absence.to - absence.from > TOLERATED_MS[absence.reason] ||
        (orderly.length > 1 && orderly.includes(absence)),
  )
}

/** Describes each alarm that is no longer raised. A starting member also replays old alarms from its log. */
const clearedAlarms = ({ members, state }: RuleInput): readonly string[] => {
  const events = members.flatMap((member) => {
    if (!member.journal?.ok) return []
    const { value } = member.journal
    const stops = absencesOf(member).filter(isStop)
    const isReplayed = (at: number): boolean => stops.some((stop) => overlaps(stop, { from: at, to: at }))
    return eventsOfMember(value).filter(({ alarm, at }) => alarm && at >= value.since && !isReplayed(at))
  })
  const cleared = events.filter((event) => !state.alarms?.some(({ alarm }) => alarm === event.alarm))
  const byAlarm = groupBy(
    cleared.toSorted((a, b) => a.at - b.at),
    ({ alarm = '' }) => alarm,
  )
  return byAlarm.flatMap((group) =>
    group
      .filter(({ type }, index) => type !== group[index - 1]?.type)
      .flatMap(({ type, alarm, at }, index, changes) => {
        if (type === 'disarmed') return index === 0 ? `${alarm} until ${timeOfDay(at)}` : []
        const to = changes[index + 1]?.at
        return `${alarm} ${to === undefined ? `from ${timeOfDay(at)}` : describeSpan({ from: at, to })}`
      }),
  )
}

const WARNING = {
  severity: 'warning',
  next: `unless this was planned, check the journals of the members and their hosts for that time; this warning ends ${RECENT_OUTAGE_MINUTES} minutes after the outage`,
} as const

const recentOutages = (input: RuleInput): readonly Omit<HealthFinding, 'kind'>[] => {
  const members = input.members.map((member) => ({ name: member.name, absences: absencesOf(member) }))
  const outages = clusterOutages(members.map(({ absences }) => absences))
  const ofCluster = (cause: string, texts: readonly string[]) =>
    texts.length > 0 ? [{ ...WARNING, members: [], cause, evidence: latestThree(texts) }] : []
  return [
    ...ofCluster(
      'the cluster had no leader in the last hour, so it accepted no writes',
      outages.map(describeSpan),
    ),
    ...ofCluster('an alarm blocked writes in the last hour', clearedAlarms(input)),
    ...findingAmong(
      members,
      ({ absences }) =>
        latestThree(
          reportedAbsences(absences, outages).map(
            (one) => `${DESCRIPTIONS[one.reason]} ${describeSpan(one)}`,
          ),
        ),
      (names) => ({
        ...WARNING,
        cause: `etcd on ${names} was out of service in the last hour, and no run of etcd-deploy recorded that`,
      }),
    ),
  ]
}

/** Returns why the journal may lack some of a member's leader changes and alarms. */
const logGap = ({ journal, settings = [] }: CheckedMember): Gap | undefined => {
  if (!journal?.ok) return undefined
  const { since, loggedSince } = journal.value
  const outputs = lastFlag(settings, 'log-outputs') || 'default'
  if (loggedSince === undefined || !/\b(?:default|stderr|stdout|systemd\/journal)\b/.test(outputs))
    return expectedGap('etcd does not log to the journal')
  if (!['info', 'debug'].includes(lastFlag(settings, 'log-level') || 'info'))
    return expectedGap('etcd logs them only with --log-level=info')
  return loggedSince > since && !isNewMember(journal.value)
    ? expectedGap(`etcd's log was read only back to ${timeOfDay(loggedSince)}`)
    : undefined
}

const SUBJECT = { kind: 'recent-outage', subject: 'outages and elections in the last hour' } as const

const IN_JOURNALS = memberRule({
  ...SUBJECT,
  title: 'The journals show no outage in the last hour',
  signal: ({ journal }) => journal,
  evaluate: (_, input) => recentOutages(input),
})

export const NO_RECENT_OUTAGE: HealthRule = {
  ...IN_JOURNALS,
  check: (input) => {
    const evaluation = IN_JOURNALS.check(input)
    const gaps = memberGaps(SUBJECT, input.members, input.members.map(logGap))
    return evaluation && { ...evaluation, gaps: [...evaluation.gaps, ...gaps] }
  },
}

/** Describes a burst of elections, or returns undefined. Transfers and the restarts of runs do not count. */
export const electionBurst = ({ members }: RuleInput): string | undefined => {
  const absences = members.flatMap(absencesOf)
  const times = members
    .flatMap(({ journal }) => (journal?.ok ? wonElections(eventsOfMember(journal.value)) : []))
    .filter((at) => !isOwnWork({ from: at, to: at }, absences))
    .sort((a, b) => a - b)
  if (times.length < 3) return undefined
  return `${count(times.length, 'election')} between ${timeOfDay(times[0]!)} and ${timeOfDay(times.at(-1)!)}`
}

const wonElections = (events: ReturnType<typeof eventsOfMember>): readonly number[] =>
  events
    .filter(({ type }) => ['transfer', 'became-leader', 'found-leader'].includes(type))
    .flatMap(({ type, at }, index, all) =>
      type === 'became-leader' && all[index - 1]?.type !== 'transfer' ? at : [],
    )
