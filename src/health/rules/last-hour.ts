/**
 * Reports outages that ended within the last hour. Other rules report those that are still going on. In a
 * "downtime", one member did not serve. In an "outage", the cluster had no quorum or no leader.
 */
import { lastFlag } from '../../cluster/desired.js'
import { groupBy } from '../../cluster/group-by.js'
import { onlyLogFile } from '../../etcd/unit/log-files.js'
import { count } from '../../text.js'
import { formatDuration, formatTimeOfDay } from '../../time/format.js'
import type { HealthFinding } from '../finding.js'
import { combinedFinding, MINUTE_MS } from '../metrics.js'
import { type CheckedMember, type HealthRule, uncheckedMembers, memberRule, type RuleInput } from '../rule.js'
import { unavailable, type MissingReading } from '../reading.js'
import {
  type Downtime,
  findDowntimes,
  eventsSinceJoin,
  isNewMember,
  overlaps,
  RECENT_OUTAGE_MINUTES,
  type Span,
  timesWithoutQuorum,
} from '../timeline.js'

/** An election with one split vote takes less than this. */
const ELECTION_MS = 3000

/** How long a member may be down without a finding, if the cluster keeps its quorum. -1: always reported. */
const TOLERATED_MS: Readonly<Record<Downtime['reason'], number>> = {
  'no-leader': 10_000,
  stop: MINUTE_MS,
  crash: MINUTE_MS,
  unknown: MINUTE_MS,
  reboot: 15 * MINUTE_MS,
  'power-loss': -1,
}

const DESCRIPTIONS: Readonly<Record<Downtime['reason'], string>> = {
  'no-leader': 'no leader',
  stop: 'stopped',
  crash: 'down after a crash',
  unknown: 'starting', // The journal shows a start, but not why the member was down.
  reboot: 'rebooted',
  'power-loss': 'host down without a shutdown',
}

const timeOfDay = (at: number): string => formatTimeOfDay(new Date(at))

const describeSpan = ({ from, to, earliest = from }: Span & Pick<Downtime, 'earliest'>): string =>
  `from ${timeOfDay(earliest)} for ${earliest < from ? 'up to ' : ''}${formatDuration(to - earliest)}`

const latestThree = (texts: readonly string[]): string =>
  `${texts.length > 3 ? `${texts.length - 3} earlier, then ` : ''}${texts.slice(-3).join(', ')}`

const hasEnded = ({ to }: Span): boolean => to !== Infinity
const isProcessDown = ({ reason }: Downtime): boolean => reason !== 'no-leader'

/** journald drops lines under load, so a downtime without an end counts only if the member is still down. */
const memberDowntimes = ({ journal, health }: CheckedMember): readonly Downtime[] =>
  journal?.ok ? findDowntimes(journal.value).filter((downtime) => hasEnded(downtime) || health.down) : []

/** Checks whether only etcd-deploy had members stopped during `span`, or up to one election before it. */
const isCausedByDeploy = (span: Span, downtimes: readonly Downtime[]): boolean => {
  const stops = downtimes.filter(
    (stop) => isProcessDown(stop) && overlaps({ ...stop, to: stop.to + ELECTION_MS }, span),
  )
  return stops.length > 0 && stops.every(({ isByDeploy }) => isByDeploy)
}

/** Returns the periods without a quorum or leader, except ordinary elections and etcd-deploy's restarts. */
const clusterOutages = (members: readonly (readonly Downtime[])[]) => {
  // An outage counts if it outlasted an election, or if most etcd processes were down during it.
  const majorityDown = timesWithoutQuorum(members.map((downtimes) => downtimes.filter(isProcessDown)))
  const certainOutages = timesWithoutQuorum(members)
    .filter((span) => span.to - span.from >= ELECTION_MS || majorityDown.some((one) => overlaps(one, span)))
    .filter((span) => hasEnded(span) && !isCausedByDeploy(span, members.flat()))
  // The start of a power loss is not known exactly, so each outage also gets its earliest possible start.
  const longestPossible = members.map((downtimes) =>
    downtimes.map(({ from, to, earliest }) => ({ from: earliest ?? from, to })),
  )
  return timesWithoutQuorum(longestPossible).flatMap((span) => {
    const first = certainOutages.find((one) => overlaps(one, span))
    return first && hasEnded(span) ? { from: first.from, to: span.to, earliest: span.from } : []
  })
}

/** Selects a member's stops during an outage, its long downtimes and its repeated clean stops. */
const reportedDowntimes = (downtimes: readonly Downtime[], outages: readonly Span[]): readonly Downtime[] => {
  const notByDeploy = downtimes.filter((downtime) => hasEnded(downtime) && !downtime.isByDeploy)
  // The rule `restarts` counts crashes.
  const cleanStops = notByDeploy.filter(({ reason }) => reason === 'stop' || reason === 'reboot')
  return notByDeploy.filter((downtime) =>
    outages.some((outage) => overlaps(outage, downtime))
      ? isProcessDown(downtime)
      : downtime.to - downtime.from > TOLERATED_MS[downtime.reason] ||
        (cleanStops.length > 1 && cleanStops.includes(downtime)),
  )
}

/** Describes each alarm that is no longer raised. A starting member also replays old alarms from its WAL. */
const clearedAlarms = ({ members, state }: RuleInput): readonly string[] => {
  const events = members.flatMap((member) => {
    if (!member.journal?.ok) return []
    const { value } = member.journal
    const stops = memberDowntimes(member).filter(isProcessDown)
    const isReplayed = (at: number): boolean => stops.some((stop) => overlaps(stop, { from: at, to: at }))
    return eventsSinceJoin(value).filter(({ alarm, at }) => alarm && at >= value.since && !isReplayed(at))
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

/**
 * etcd gives up on a write after 7 s, so one dropped proposal or one slow request stays below these limits.
 * The gap allows for a client that waits before it retries.
 */
const STALL = { minMs: 10_000, minWrites: 3, maxGapMs: 5000 } as const

/** Returns the periods in which writes kept waiting, unless a downtime or defragmentation explains them. */
const writeStalls = (members: readonly CheckedMember[]): readonly Span[] => {
  const downtimes = members.map(memberDowntimes)
  const clusterWide = [
    ...timesWithoutQuorum(downtimes),
    // A member that stops or loses its leader drops the proposals that were sent to it.
    ...downtimes.flat().map(({ from }) => ({ from, to: from + ELECTION_MS })),
  ]
  const writes = members.flatMap(({ journal }, index) => {
    if (!journal?.ok) return []
    const explained = [...clusterWide, ...downtimes[index]!, ...journal.value.defragmentations]
    return journal.value.slowWrites.filter((write) => !explained.some((span) => overlaps(span, write)))
  })
  const stalls: { from: number; to: number; writes: number }[] = []
  for (const { from, to } of writes.sort((a, b) => a.from - b.from)) {
    const last = stalls.at(-1)
    if (last && from - last.to <= STALL.maxGapMs)
      Object.assign(last, { to: Math.max(last.to, to), writes: last.writes + 1 })
    else stalls.push({ from, to, writes: 1 })
  }
  return stalls.filter((stall) => stall.writes >= STALL.minWrites && stall.to - stall.from >= STALL.minMs)
}

const WARNING = {
  severity: 'warning',
  next: `unless this was planned, check the journals of the members and their hosts for that time; this warning ends ${RECENT_OUTAGE_MINUTES} minutes after the outage`,
} as const

const recentOutages = (input: RuleInput): readonly Omit<HealthFinding, 'kind'>[] => {
  const members = input.members.map((member) => ({ name: member.name, downtimes: memberDowntimes(member) }))
  const outages = clusterOutages(members.map(({ downtimes }) => downtimes))
  const clusterWarning = (cause: string, texts: readonly string[]) =>
    texts.length > 0 ? [{ ...WARNING, members: [], cause, evidence: latestThree(texts) }] : []
  return [
    ...clusterWarning(
      'the cluster had no leader in the last hour, so it accepted no writes',
      outages.map(describeSpan),
    ),
    ...clusterWarning('an alarm blocked writes in the last hour', clearedAlarms(input)),
    ...clusterWarning(
      'writes timed out or took several seconds in the last hour, although the cluster had a leader',
      writeStalls(input.members).map(describeSpan),
    ),
    ...combinedFinding(
      members,
      ({ downtimes }) =>
        latestThree(
          reportedDowntimes(downtimes, outages).map(
            (downtime) => `${DESCRIPTIONS[downtime.reason]} ${describeSpan(downtime)}`,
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
const whyJournalIsIncomplete = ({ journal, settings = [] }: CheckedMember): MissingReading | undefined => {
  if (!journal?.ok) return undefined
  const { since, loggedSince } = journal.value
  if (loggedSince === undefined || onlyLogFile(lastFlag(settings, 'log-outputs')))
    return unavailable('etcd does not log to the journal')
  if (!['info', 'debug'].includes(lastFlag(settings, 'log-level') || 'info'))
    return unavailable('etcd logs them only with --log-level=info')
  return loggedSince > since && !isNewMember(journal.value)
    ? unavailable(`etcd's log was read only back to ${timeOfDay(loggedSince)}`)
    : undefined
}

const SUBJECT = { kind: 'recent-outage', subject: 'outages and elections in the last hour' } as const

const JOURNAL_RULE = memberRule({
  ...SUBJECT,
  title: 'The journals show no outage in the last hour',
  reading: ({ journal }) => journal,
  evaluate: (_, input) => recentOutages(input),
})

export const NO_RECENT_OUTAGE: HealthRule = {
  ...JOURNAL_RULE,
  check: (input) => {
    const evaluation = JOURNAL_RULE.check(input)
    const incomplete = uncheckedMembers(SUBJECT, input.members, input.members.map(whyJournalIsIncomplete))
    // The default logger of etcd 3.4 does not log the duration of requests in the same way.
    const showsWrites = !input.members.some(({ health }) => health.version.startsWith('3.4.'))
    return (
      evaluation && {
        ...evaluation,
        ...(!showsWrites && { title: 'The journals show no downtime or lost leader in the last hour' }),
        uncheckedParts: [...evaluation.uncheckedParts, ...incomplete],
      }
    )
  },
}

/** Describes a burst of elections, if any. Ignores leadership transfers and restarts by etcd-deploy. */
export const electionBurst = ({ members }: RuleInput): string | undefined => {
  const downtimes = members.flatMap(memberDowntimes)
  const times = members
    .flatMap(({ journal }) => (journal?.ok ? wonElections(eventsSinceJoin(journal.value)) : []))
    .filter((at) => !isCausedByDeploy({ from: at, to: at }, downtimes))
    .sort((a, b) => a - b)
  if (times.length < 3) return undefined
  return `${count(times.length, 'election')} between ${timeOfDay(times[0]!)} and ${timeOfDay(times.at(-1)!)}`
}

const wonElections = (events: ReturnType<typeof eventsSinceJoin>): readonly number[] =>
  events
    .filter(({ type }) => ['transfer', 'became-leader', 'found-leader'].includes(type))
    .flatMap(({ type, at }, index, all) =>
      type === 'became-leader' && all[index - 1]?.type !== 'transfer' ? at : [],
    )
