/**
 * Builds the result of `diagnose`, whose `findings` are of the type `Cause`. They have three sources:
 * - The findings of the health rules (`HealthFinding`), converted by `asCause`. One with `isRootCause`
 *   explains others, and each of those symptoms refers to it in `rootCause`.
 * - Outages and full databases, for which those findings are merged with what `diagnose` has measured.
 * - Causes that only the contents of the database show.
 */
import { MIN_DEFRAG_THRESHOLD, isNearQuota, shortSize } from '../cluster/sizes.js'
import { alarmAdvice } from '../cluster/status/alarms.js'
import {
  type Cause,
  type DatabaseContents,
  type Diagnosis,
  type Examination,
  type Latency,
  type MemberExamined,
  type ClusterNaming,
  type PrefixUsage,
  RECOMMENDED_MS,
  SAMPLES_FOR_P99,
} from '../cluster/status/diagnosis.js'
import { joinSteps } from '../failure.js'
import { count } from '../text.js'
import { formatAge } from '../time/format.js'
import { noLeaderAdvice } from './advice.js'
import type { HealthFinding, ReportedFinding } from './finding.js'
import { combinedFinding } from './metrics.js'
import { isLargeShare, RECOVER_SPACE_ADVICE } from './rules/database.js'
import { TRANSFER_HINT } from './rules/leader-changes.js'
import { SYNC_LABELS } from './rules/slow-disk.js'
import { cliCommand, withCommas } from './format.js'

const HOUR_MS = 3_600_000
/** The bytes that a revision needs in the database, in addition to its key and value. */
const ROW_OVERHEAD = 50
/** Rows occupy at most this many times their size in pages. Any further space in use holds other data. */
const MAX_PAGE_FACTOR = 2.5

const memberNames = (members: readonly MemberExamined[]): readonly string[] => members.map(({ name }) => name)
const percentOf = (part: number, whole: number): string => `${Math.round((100 * part) / (whole || 1))} %`

export const describePrefix = ({ prefix, isRest }: PrefixUsage): string =>
  prefix === '' ? `(${isRest ? 'other' : 'all'} keys)` : `${prefix}${isRest ? ' (the rest)' : ''}`

/** Returns the kind under which `diagnose` lists a health finding. Some differ from the rule's kind. */
const diagnosisKind = ({ kind, alarm }: HealthFinding): string => {
  if (kind === 'down') return 'member-down'
  if (kind === 'leader') return 'no-leader'
  if (alarm === 'NOSPACE') return 'database-full'
  return alarm === 'CORRUPT' ? 'corrupt' : kind
}

const asCause = (finding: HealthFinding): Cause => {
  const { members, cause, evidence = '', next, nextInDiagnosis } = finding
  return { kind: diagnosisKind(finding), members, cause, evidence, next: nextInDiagnosis ?? next }
}

/** Merges the health findings about members that do not serve with what their metrics and hosts show. */
const outageCauses = (
  { members, alarms }: Examination,
  ruleCauses: readonly Cause[],
  isKnownWhyDown: (member: string) => boolean,
): readonly Cause[] => {
  const reportedCause = (kind: string, name: string): string | undefined =>
    ruleCauses.find((cause) => cause.kind === kind && cause.members.includes(name))?.cause
  const isLeaderless = ({ name, role }: MemberExamined): boolean =>
    role === 'no leader' || reportedCause('no-leader', name) !== undefined
  const hasLeader = members.some(({ role }) => role === 'leader')
  const isUnresponsive = ({ role }: MemberExamined): boolean => role === 'down' || role === 'unknown'
  return [
    ...combinedFinding(
      members,
      (member) => isLeaderless(member) && 'it runs, but sees no leader',
      (names) => ({
        kind: 'no-leader',
        cause: `there is no leader for ${names}, so no write succeeds there`,
        next: `${noLeaderAdvice(hasLeader)}${hasLeader ? '' : '; the health operation shows the ways back from a lost quorum'}`,
      }),
    ),
    ...combinedFinding(
      members.filter((member) => !isLeaderless(member) && !isKnownWhyDown(member.name)),
      (member) =>
        isUnresponsive(member)
          ? member.why || 'its service is not active'
          : reportedCause('member-down', member.name),
      (names, affected) => ({
        kind: 'member-down',
        cause: affected.every(isUnresponsive)
          ? `there is no answer from ${names}`
          : `the health check fails on ${names}`,
        next: 'if no other finding gives the reason, run the health operation, which shows the journal',
      }),
    ),
    ...(alarms.includes('CORRUPT')
      ? [
          {
            kind: 'corrupt',
            members: [],
            cause: 'etcd has found that its members hold different data',
            evidence: 'the alarm CORRUPT is raised',
            next: alarmAdvice('CORRUPT'),
          },
        ]
      : []),
  ]
}

/** Replaces the advice of a merged cause with that of its root causes, if each of its members has one. */
const withRootCauseAdvice = (merged: Cause, healthFindings: readonly HealthFinding[]): Cause => {
  // A member that is down and has no leader is listed only as `no-leader`.
  const kinds = merged.kind === 'no-leader' ? [merged.kind, 'member-down'] : [merged.kind]
  const symptoms = merged.members.map((name) =>
    healthFindings.find(
      (finding) =>
        kinds.includes(diagnosisKind(finding)) && finding.members.includes(name) && finding.rootCause,
    ),
  )
  return symptoms.length > 0 && symptoms.every((part) => part !== undefined)
    ? { ...merged, next: joinSteps(symptoms.map(asCause)).next }
    : merged
}

const RAISE_QUOTA_ADVICE = 'raise --quota-backend-bytes (docs/defragmentation.md)'

/** Estimates how many bytes of the file are live keys and history. Undefined if no database was read. */
const estimateSpaceShares = ({ database, members }: Examination) => {
  const source = members.find(({ name }) => name === database?.member)
  if (database === undefined || source === undefined) return undefined
  const { liveBytes, historyBytes, keys, revisions } = database
  const [live, history] = [liveBytes + ROW_OVERHEAD * keys, historyBytes + ROW_OVERHEAD * (revisions - keys)]
  // Pages are never full, so that overhead is divided proportionally between live keys and history.
  const inUse = source.dbSizeInUse || live + history
  const factor = Math.min(MAX_PAGE_FACTOR, inUse / (live + history || 1))
  return {
    database,
    source: { ...source, dbSize: source.dbSize || inUse },
    live: live * factor,
    history: history * factor,
  }
}

/** If live keys fill the quota, deleting the history is not enough to clear NOSPACE. */
const adviceWhenFull = (examination: Examination): string => {
  const shares = estimateSpaceShares(examination)
  return shares && isNearQuota(shares.live, shares.source.quota ?? 0)
    ? `delete keys that are not needed (deletes still work), and only then ${RECOVER_SPACE_ADVICE}; if all are needed, disarm the alarm and ${RAISE_QUOTA_ADVICE}`
    : RECOVER_SPACE_ADVICE
}

/** Merges the NOSPACE alarm and the warnings about nearly full databases into one cause. */
const databaseFullCauses = (examination: Examination, ruleCauses: readonly Cause[]): readonly Cause[] => {
  const { members, alarms } = examination
  const hasSpaceAlarm = alarms.includes('NOSPACE')
  const warnedMembers = ruleCauses.flatMap((one) => (one.kind === 'database-full' ? one.members : []))
  const full = members.filter(({ name, dbSize = 0, quota = 0 }) =>
    hasSpaceAlarm ? isNearQuota(dbSize, quota) : warnedMembers.includes(name),
  )
  if (!hasSpaceAlarm && full.length === 0) return []
  const sizes = full.map(
    ({ name, dbSize = 0, quota = 0 }) =>
      `${name} has ${shortSize(dbSize)}${quota > 0 ? ` of ${shortSize(quota)}` : ''}`,
  )
  return [
    {
      kind: 'database-full',
      members: memberNames(full),
      cause: hasSpaceAlarm
        ? 'the database is full, and the cluster accepts no writes'
        : 'the database is nearly full, and at its quota the cluster accepts no writes',
      evidence: [...(hasSpaceAlarm ? ['the alarm NOSPACE is raised'] : []), ...sizes].join('; '),
      next: hasSpaceAlarm ? adviceWhenFull(examination) : `remove what fills it, or ${RAISE_QUOTA_ADVICE}`,
    },
  ]
}

export const describeCompaction = ({ members, database }: Examination): string => {
  const setting = members.find(({ autoCompaction }) => autoCompaction)?.autoCompaction
  const isKnown = members.some(({ autoCompaction }) => autoCompaction !== undefined)
  const agoMs = lastCompactionAgoMs(members)
  const when = agoMs === Infinity ? '' : `, ${formatAge(agoMs)} ago`
  const lastCompaction = database?.compactedRevision
    ? `the last compaction was at revision ${database.compactedRevision} of ${database.revision}${when}`
    : 'there has been no compaction'
  const automatic = `auto-compaction is ${setting ?? (isKnown ? 'off' : 'unknown')}`
  return database ? `${automatic}, and ${lastCompaction}` : automatic
}

const lastCompactionAgoMs = (members: readonly MemberExamined[]): number =>
  Math.min(...members.map(({ compactedAgoMs = Infinity }) => compactedAgoMs))

/** Kubernetes compacts by itself, so a recent compaction counts like auto-compaction. */
const historyCause = (
  examination: Examination,
  database: DatabaseContents,
  cluster: ClusterNaming,
): Cause => {
  const { members, alarms } = examination
  const isCompacted = members.some((one) => one.autoCompaction) || lastCompactionAgoMs(members) < HOUR_MS
  const [mostHistory] = database.prefixes.toSorted((a, b) => b.historyBytes - a.historyBytes)
  const [hotKey] = database.mostRewritten
  const compact = ['--', 'compact', String(database.revision), '--physical', '--command-timeout', '10m']
  const immediateFix = alarms.includes('NOSPACE')
    ? RECOVER_SPACE_ADVICE
    : `run ${cliCommand(cluster, 'etcdctl', compact)} to delete the history, and then ${cliCommand(cluster, 'defrag', ['--defrag-threshold', MIN_DEFRAG_THRESHOLD])}`
  return {
    kind: isCompacted ? 'long-history' : 'no-compaction',
    members: [],
    cause: `old revisions fill the database, because ${isCompacted ? 'they come faster than they are compacted' : 'nothing compacts them'}`,
    evidence: [
      `${shortSize(database.historyBytes)} are history and ${shortSize(database.liveBytes)} are live`,
      ...(mostHistory
        ? [`${shortSize(mostHistory.historyBytes)} of the history are under ${describePrefix(mostHistory)}`]
        : []),
      ...(hotKey ? [`${hotKey.key} has ${withCommas(hotKey.revisions)} revisions`] : []),
      describeCompaction(examination),
    ].join('; '),
    next: `${immediateFix}; to keep it small, ${isCompacted ? 'write those keys less often, or deploy with a shorter --auto-compaction-retention' : 'deploy with --auto-compaction-retention=1h'} in etcd-args`,
  }
}

const contentCauses = (examination: Examination, cluster: ClusterNaming): readonly Cause[] => {
  const shares = estimateSpaceShares(examination)
  if (shares === undefined) return []
  const { database, source, live, history } = shares
  const { liveBytes } = database
  const largest = database.prefixes.toSorted((a, b) => b.liveBytes - a.liveBytes).slice(0, 3)
  const [top] = largest
  const isTopDominant = top !== undefined && top.prefix !== '' && top.liveBytes >= liveBytes / 2
  const isHalfFull = source.dbSize >= (source.quota || Infinity) / 2
  const rows = largest
    .filter((row) => row === top || row.liveBytes >= liveBytes / 20)
    .map(
      (row) =>
        `${describePrefix(row)} has ${shortSize(row.liveBytes)} in ${withCommas(row.keys)} ${row.keys === 1 ? 'key' : 'keys'}, ${percentOf(row.liveBytes, liveBytes)} of the live data`,
    )
  const keys = isTopDominant ? `the keys under ${top.prefix}` : 'live keys'
  const usage = source.quota ? `, which uses ${percentOf(source.dbSize, source.quota)} of its quota` : ''
  const largePrefixCause: Cause = {
    kind: 'large-prefix',
    members: [],
    cause: isHalfFull ? `${keys} fill the database` : `${keys} take most of the database${usage}`,
    evidence: rows.join('; '),
    next: `${isHalfFull ? '' : 'if that size is expected, do nothing; otherwise '}delete those that are not needed, through the program that writes them; their space comes back with ${examination.alarms.includes('NOSPACE') ? 'the defrag operation with recover-space: true' : 'a compaction and the defrag operation'}. If all are needed, keep the database below 80 % of its quota, or ${RAISE_QUOTA_ADVICE}`,
  }
  return [
    ...((isTopDominant || isHalfFull) && isLargeShare(live, source) ? [largePrefixCause] : []),
    ...(isLargeShare(history, source) ? [historyCause(examination, database, cluster)] : []),
  ]
}

/** Detects leaked leases. The threshold is high because every lease is briefly without keys when granted. */
const leaseCauses = ({ database }: Examination, cluster: ClusterNaming): readonly Cause[] => {
  const { count: total = 0, withoutKeys = 0, longestTtlSeconds = 0 } = database?.leases ?? {}
  if (withoutKeys < Math.max(1000, total / 2)) return []
  return [
    {
      kind: 'leaked-leases',
      members: [],
      cause: 'a client grants leases and does not revoke them, and every member keeps them all in memory',
      evidence: `${withCommas(withoutKeys)} of ${withCommas(total)} leases have no key, and the longest lasts ${formatAge(longestTtlSeconds * 1000)}`,
      next: `make that client reuse or revoke its leases; they end with their TTL, or by ${cliCommand(cluster, 'etcdctl', ['--', 'lease', 'revoke', 'ID'])} with the IDs from lease list`,
    },
  ]
}

/** Returns a note on leader changes that are too few for a finding, for the member with the most changes. */
const leaderChangeNotes = (members: readonly MemberExamined[]): readonly string[] => {
  const changesAt = ({ speed }: MemberExamined): number => speed?.leaderChanges.sinceStart ?? 0
  const [most] = members.toSorted((a, b) => changesAt(b) - changesAt(a))
  if (most?.speed === undefined || changesAt(most) === 0) return []
  return [
    `${most.name} has seen ${count(changesAt(most), 'change')} of the leader in the ${formatAge(most.speed.uptimeMs)} since its start, and requests may have failed during each; ${TRANSFER_HINT}`,
  ]
}

/** Returns remarks about the figures that are worth knowing but are not errors. */
const examinationNotes = (
  { members, database, windowMs }: Examination,
  ruleCauses: readonly Cause[],
): readonly string[] => {
  const noteFor = (matches: (one: MemberExamined) => boolean, clause: (names: string) => string) => {
    const names = memberNames(members.filter(matches))
    return names.length === 0
      ? []
      : [clause(names.length === members.length ? 'every member' : names.join(', '))]
  }
  const hasSlowDisk = ({ name }: MemberExamined): boolean =>
    ruleCauses.some((cause) => cause.kind === 'slow-disk' && cause.members.includes(name))
  // A p99 is the upper bound of a histogram bucket. Buckets double, so only half of it is certain.
  const hasP99Over = (limitMs: number, latency?: Latency) =>
    latency && latency.samples >= SAMPLES_FOR_P99 && (latency.p99Ms ?? 0) / 2 >= limitMs
  return [
    ...(['logSyncs', 'databaseCommits'] as const).flatMap((syncType) =>
      noteFor(
        (member) => {
          const { window, sinceStart } = member.speed?.[syncType] ?? {}
          const isSlow = [window, sinceStart].some((span) => hasP99Over(RECOMMENDED_MS[syncType], span))
          return isSlow && !hasSlowDisk(member)
        },
        (names) =>
          `on ${names}, ${SYNC_LABELS[syncType]} have a p99 over the recommended ${RECOMMENDED_MS[syncType]} ms, but few outlast a heartbeat`,
      ),
    ),
    ...noteFor(
      ({ speed }) => speed !== undefined && speed.logSyncs.window.samples < SAMPLES_FOR_P99,
      (names) =>
        `${names} synced its log fewer than ${SAMPLES_FOR_P99} times in ${formatAge(windowMs)}, which can show a very slow disk but no p99: go by the figures since the start, or run this under load`,
    ),
    ...(ruleCauses.some(({ kind }) => kind === 'leader-changes') ? [] : leaderChangeNotes(members)),
    ...(database?.estimates ?? []).map((estimate) => `these are estimates: ${estimate}`),
  ]
}

/** Combines the findings of the health rules with what `diagnose` has measured. Root causes come first. */
export const findCauses = (
  examination: Examination,
  healthFindings: readonly HealthFinding[],
  cluster: ClusterNaming = {},
): Diagnosis => {
  const ruleCauses = healthFindings.map(asCause)
  const rootCauses = healthFindings.filter(({ isRootCause }) => isRootCause).map(asCause)
  const isKnownWhyDown = (name: string): boolean =>
    rootCauses.some(({ kind, members }) => kind === 'member-down' && members.includes(name))
  const merged = [
    ...outageCauses(examination, ruleCauses, isKnownWhyDown).map((cause) =>
      withRootCauseAdvice(cause, healthFindings),
    ),
    ...(rootCauses.some(({ kind }) => kind === 'database-full')
      ? []
      : databaseFullCauses(examination, ruleCauses)),
  ]
  // `outageCauses` covers every outage that names members. Other kinds are merged only if `merged` has them.
  const isMerged = ({ kind, members }: Cause): boolean =>
    kind === 'member-down' || kind === 'no-leader'
      ? members.length > 0
      : merged.some((one) => one.kind === kind)
  const unmergedCauses = (severity: HealthFinding['severity']): readonly Cause[] =>
    healthFindings
      .filter((finding) => finding.severity === severity && !finding.isRootCause)
      .map(asCause)
      .filter((cause) => !isMerged(cause))
  return {
    findings: [
      ...rootCauses,
      ...merged,
      ...unmergedCauses('error'),
      ...contentCauses(examination, cluster),
      ...leaseCauses(examination, cluster),
      ...unmergedCauses('warning'),
    ],
    prefixes: examination.database?.prefixes ?? [],
    notes: examinationNotes(examination, ruleCauses),
    ...examination,
  }
}

/** Returns the health findings under their own kinds, followed by the causes that only `diagnose` found. */
export const allFindings = (
  { findings, alarms }: Diagnosis,
  healthFindings: readonly HealthFinding[],
): readonly ReportedFinding[] => {
  const errorKinds = [
    'member-down',
    'no-leader',
    'corrupt',
    ...(alarms.includes('NOSPACE') ? ['database-full'] : []),
  ]
  return [
    ...healthFindings,
    ...findings
      .filter(({ kind }) => !healthFindings.some((finding) => diagnosisKind(finding) === kind))
      .map((cause): ReportedFinding => ({
        ...cause,
        severity: errorKinds.includes(cause.kind) ? 'error' : 'warning',
      })),
  ]
}
