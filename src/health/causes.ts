/**
 * Turns measurements into causes. A figure over etcd's recommendation is only a note. It becomes a finding
 * where it threatens this cluster's quota or timeouts, so that a healthy cluster on a busy host has none.
 */
import { alarmAdvice } from '../cluster/alarms.js'
import {
  type Cause,
  changesLeaderOften,
  type DatabaseContents,
  type Diagnosis,
  type Examination,
  type Latency,
  type MemberExamined,
  type Naming,
  type PrefixUsage,
  RECOMMENDED_MS,
  roundTripLimitMs,
  SAMPLES_FOR_P99,
} from '../cluster/diagnosis.js'
import { ANY_GAIN, isNearQuota, shortSize } from '../cluster/sizes.js'
import { count } from '../text.js'
import { formatAge } from '../time/format.js'

const MIB = 1024 * 1024
const HOUR_MS = 3_600_000
/** What the database needs for a revision besides name and value. */
const ROW_OVERHEAD = 50
/** Rows need at most this many times their bytes in pages. The rest of what is in use is not theirs. */
const MAX_PAGE_FACTOR = 2.5

const namesOfMembers = (members: readonly MemberExamined[]): readonly string[] =>
  members.map(({ name }) => name)
const percentOf = (part: number, whole: number): string => `${Math.round((100 * part) / (whole || 1))} %`

/** Formats a whole number with commas between the thousands. */
export const withCommas = (number: number): string => number.toLocaleString('en-US')

/** Formats milliseconds with few digits: "0.2 ms", "128 ms". */
export const shortMs = (ms: number): string => `${Number(ms.toFixed(ms < 10 ? 1 : 0))} ms`

/** Names the keys of a row of prefixes. */
export const describePrefix = ({ prefix, isRest }: PrefixUsage): string =>
  prefix === '' ? `(${isRest ? 'other' : 'all'} keys)` : `${prefix}${isRest ? ' (the rest)' : ''}`

/** Returns one finding about all members that have evidence, or none. */
const causeAmong = (
  members: readonly MemberExamined[],
  evidenceOf: (member: MemberExamined) => string | false | undefined,
  describe: (names: string, ill: readonly MemberExamined[]) => Pick<Cause, 'kind' | 'cause' | 'next'>,
): readonly Cause[] => {
  const ill = members.filter(evidenceOf)
  if (ill.length === 0) return []
  const evidence = ill.map((one) => `${ill.length > 1 ? `${one.name}: ` : ''}${evidenceOf(one)}`).join('; ')
  return [{ ...describe(namesOfMembers(ill).join(', '), ill), members: namesOfMembers(ill), evidence }]
}

/** Finds members that do not serve, and alarms other than NOSPACE. */
const outageCauses = ({ members, alarms }: Examination): readonly Cause[] => [
  ...causeAmong(
    members,
    ({ role }) => role === 'no leader' && 'it runs, but sees no leader',
    (names) => ({
      kind: 'no-leader',
      cause: `there is no leader for ${names}, so no write succeeds there`,
      next: 'start the members that are down, and check the peer port between the others; operation: health shows the ways back from a lost quorum',
    }),
  ),
  ...causeAmong(
    members,
    ({ role, why }) => (role === 'down' || role === 'unknown') && (why || 'its service does not run'),
    (names) => ({
      kind: 'member-down',
      cause: `there is no answer from ${names}`,
      next: 'run operation: health, which shows the journal and says what brings a member back',
    }),
  ),
  ...causeAmong(
    members,
    ({ diskFreeBytes: free }) => free !== undefined && free < 128 * MIB && `${shortSize(free)} are free`,
    (names) => ({
      kind: 'disk-full',
      cause: `the disk of ${names} is nearly full, and etcd stops when it cannot write`,
      next: 'free up space there; operation: snapshots lists snapshots and old data',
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
        } satisfies Cause,
      ]
    : []),
]

const RECOVER = 'run operation: defrag with recover-space: true, which deletes all history'
const LARGER_QUOTA = 'raise --quota-backend-bytes (docs/defragmentation.md)'

/** Returns the start of a command for this cluster. */
const commandFor = ({ clusterName }: Naming, word: string): string =>
  `etcd-deploy ${word}${clusterName === undefined ? '' : ` ${clusterName}`}`

/** Returns the bytes of the file that live keys and history take, or undefined if no database was read. */
const sharesOfFile = ({ database, members }: Examination) => {
  const source = members.find(({ name }) => name === database?.member)
  if (database === undefined || source === undefined) return undefined
  const { liveBytes, historyBytes, keys, revisions } = database
  const [live, history] = [liveBytes + ROW_OVERHEAD * keys, historyBytes + ROW_OVERHEAD * (revisions - keys)]
  // Pages are never full, and each kind of row gets its share of that.
  const inUse = source.dbSizeInUse || live + history
  const factor = Math.min(MAX_PAGE_FACTOR, inUse / (live + history || 1))
  return {
    database,
    source: { ...source, dbSize: source.dbSize || inUse },
    live: live * factor,
    history: history * factor,
  }
}

/** Returns advice on the alarm NOSPACE. If live keys fill the quota, deleting the history is not enough. */
const adviceWhenFull = (examination: Examination): string => {
  const shares = sharesOfFile(examination)
  return shares && isNearQuota(shares.live, shares.source.quota ?? 0)
    ? `delete keys that are not needed (deletes still work), and only then ${RECOVER}; if all are needed, disarm the alarm and ${LARGER_QUOTA}`
    : RECOVER
}

/** Finds a database that is full, or nearly. */
const fullCauses = (examination: Examination): readonly Cause[] => {
  const { members, alarms } = examination
  const isStopped = alarms.includes('NOSPACE')
  const full = members.filter(({ dbSize = 0, quota = 0 }) => isNearQuota(dbSize, quota))
  if (!isStopped && full.length === 0) return []
  const sizes = full.map(
    ({ name, dbSize = 0, quota = 0 }) => `${name} has ${shortSize(dbSize)} of ${shortSize(quota)}`,
  )
  return [
    {
      kind: 'database-full',
      members: namesOfMembers(full),
      cause: isStopped
        ? 'the database is full, and the cluster accepts no writes'
        : 'the database is nearly full, and at its quota the cluster accepts no writes',
      evidence: [...(isStopped ? ['the alarm NOSPACE is raised'] : []), ...sizes].join('; '),
      next: isStopped ? adviceWhenFull(examination) : `remove what fills it, or ${LARGER_QUOTA}`,
    },
  ]
}

/**
 * Checks whether a part of a member's file is worth a finding: a third of a file that has reached half of its
 * quota, or else `share` of it and at least 100 MiB or a tenth of the quota.
 */
const isWeighty = (bytes: number, { dbSize = 0, quota }: MemberExamined, share: number): boolean => {
  const limit = quota || Infinity
  return dbSize >= limit / 2
    ? bytes >= dbSize / 3
    : bytes >= Math.max(share * dbSize, Math.min(100 * MIB, limit / 10))
}

/** Says in a clause whether and when the history is compacted. */
export const describeCompaction = ({ members, database }: Examination): string => {
  const setting = members.find(({ autoCompaction }) => autoCompaction)?.autoCompaction
  const isKnown = members.some(({ autoCompaction }) => autoCompaction !== undefined)
  const agoMs = lastCompactionAgoMs(members)
  const when = agoMs === Infinity ? '' : `, ${formatAge(agoMs)} ago`
  const last = database?.compactedRevision
    ? `the last compaction was at revision ${database.compactedRevision} of ${database.revision}${when}`
    : 'there has been no compaction'
  const automatic = `auto-compaction is ${setting ?? (isKnown ? 'off' : 'unknown')}`
  return database ? `${automatic}, and ${last}` : automatic
}

const lastCompactionAgoMs = (members: readonly MemberExamined[]): number =>
  Math.min(...members.map(({ compactedAgoMs = Infinity }) => compactedAgoMs))

/** Returns the finding about history. Kubernetes compacts by itself, so a recent compaction counts too. */
const historyCause = (examination: Examination, database: DatabaseContents, naming: Naming): Cause => {
  const { members, alarms } = examination
  const isCompacted = members.some((one) => one.autoCompaction) || lastCompactionAgoMs(members) < HOUR_MS
  const [most] = database.prefixes.toSorted((a, b) => b.historyBytes - a.historyBytes)
  const [hot] = database.mostRewritten
  const now = alarms.includes('NOSPACE')
    ? RECOVER
    : `run ${commandFor(naming, 'etcdctl')} -- compact ${database.revision} --physical --command-timeout 10m, which deletes the history, and then ${commandFor(naming, 'defrag')} --defrag-threshold '${ANY_GAIN}'`
  return {
    kind: isCompacted ? 'long-history' : 'no-compaction',
    members: [],
    cause: `old revisions fill the database, because ${isCompacted ? 'they come faster than they are compacted' : 'nothing compacts them'}`,
    evidence: [
      `${shortSize(database.historyBytes)} are history and ${shortSize(database.liveBytes)} are live`,
      ...(most ? [`${shortSize(most.historyBytes)} of the history are under ${describePrefix(most)}`] : []),
      ...(hot ? [`${hot.key} has ${withCommas(hot.revisions)} revisions`] : []),
      describeCompaction(examination),
    ].join('; '),
    next: `${now}; to keep it small, ${isCompacted ? 'write those keys less often, or deploy with a shorter --auto-compaction-retention' : 'deploy with --auto-compaction-retention=1h'} in etcd-args`,
  }
}

/** Finds what fills the database that was read: live keys, or their history. */
const contentCauses = (examination: Examination, naming: Naming): readonly Cause[] => {
  const shares = sharesOfFile(examination)
  if (shares === undefined) return []
  const { database, source, live, history } = shares
  const { liveBytes } = database
  const largest = database.prefixes.toSorted((a, b) => b.liveBytes - a.liveBytes).slice(0, 3)
  const [top] = largest
  const standsOut = top !== undefined && top.prefix !== '' && top.liveBytes >= liveBytes / 2
  const isHalfFull = source.dbSize >= (source.quota || Infinity) / 2
  const rows = largest
    .filter((row) => row === top || row.liveBytes >= liveBytes / 20)
    .map(
      (row) =>
        `${describePrefix(row)} has ${shortSize(row.liveBytes)} in ${withCommas(row.keys)} ${row.keys === 1 ? 'key' : 'keys'}, ${percentOf(row.liveBytes, liveBytes)} of the live data`,
    )
  const large: Cause = {
    kind: 'large-prefix',
    members: [],
    cause: `${standsOut ? `the keys under ${top.prefix}` : 'live keys'} fill the database`,
    evidence: rows.join('; '),
    next: `delete those that are not needed, through the program that writes them; their space comes back with ${examination.alarms.includes('NOSPACE') ? 'operation: defrag and recover-space: true' : 'a compaction and operation: defrag'}. If all are needed, keep the database below 80 % of its quota, or ${LARGER_QUOTA}`,
  }
  return [
    ...((standsOut || isHalfFull) && isWeighty(live, source, 0.5) ? [large] : []),
    ...(isWeighty(history, source, 0.5) ? [historyCause(examination, database, naming)] : []),
  ]
}

const freeBytesOf = ({ dbSize = 0, dbSizeInUse }: MemberExamined): number => dbSize - (dbSizeInUse || dbSize)

/** Finds files that are largely empty. */
const freePageCauses = ({ members, alarms }: Examination): readonly Cause[] =>
  causeAmong(
    members,
    (one) =>
      freeBytesOf(one) > MIB &&
      isWeighty(freeBytesOf(one), one, 0.5) &&
      `${shortSize(freeBytesOf(one))} of ${shortSize(one.dbSize ?? 0)} are free`,
    (names, ill) => {
      const meetsDefault = ill.every(
        (one) => freeBytesOf(one) >= Math.max(100 * MIB, 0.4 * (one.dbSize ?? 0)),
      )
      return {
        kind: 'free-pages',
        cause: `free pages fill the database of ${names}: etcd never makes its file smaller`,
        next: alarms.includes('NOSPACE')
          ? RECOVER
          : `run operation: defrag${meetsDefault ? '' : ` with defrag-threshold: ${ANY_GAIN}`}`,
      }
    },
  )

/** Finds leases that are granted and forgotten. A lease is without keys for a moment after each grant. */
const leaseCauses = ({ database }: Examination, naming: Naming): readonly Cause[] => {
  const { count: all = 0, withoutKeys = 0, longestTtlSeconds = 0 } = database?.leases ?? {}
  if (withoutKeys < Math.max(1000, all / 2)) return []
  return [
    {
      kind: 'leaked-leases',
      members: [],
      cause: 'a client grants leases and does not revoke them, and every member keeps them all in memory',
      evidence: `${withCommas(withoutKeys)} of ${withCommas(all)} leases have no key, and the longest lasts ${formatAge(longestTtlSeconds * 1000)}`,
      next: `make that client reuse or revoke its leases; they end with their TTL, or by ${commandFor(naming, 'etcdctl')} -- lease revoke ID, with the IDs from lease list`,
    },
  ]
}

const DISK_WORK = { logSyncs: 'syncs of the log', databaseCommits: 'commits of the database' } as const

/**
 * Checks whether syncs are slow enough to do harm: most take three times the recommended p99, or one in a
 * hundred outlasts a heartbeat. A few slow ones do not count.
 */
const isHarmful = ({ samples, medianMs = 0, overHeartbeat }: Latency, recommendedMs: number): boolean =>
  (samples >= 10 && medianMs / 2 >= 3 * recommendedMs) || overHeartbeat >= Math.max(10, samples / 100)

/** Returns the evidence of a slow disk, from the window if that shows it; undefined if there is none. */
const slowDiskEvidence = ({ speed, heartbeatMs }: MemberExamined): string | undefined =>
  (['window', 'sinceStart'] as const).flatMap((span) =>
    (['logSyncs', 'databaseCommits'] as const).flatMap((work) => {
      const latency = speed?.[work][span]
      if (latency === undefined || !isHarmful(latency, RECOMMENDED_MS[work])) return []
      const { samples, medianMs = 0, p99Ms = 0, overHeartbeat } = latency
      return `${withCommas(samples)} ${DISK_WORK[work]} ${span === 'window' ? 'just now' : 'since its start'} had a median of up to ${shortMs(medianMs)} and a p99 of up to ${shortMs(p99Ms)}, where etcd recommends ${RECOMMENDED_MS[work]} ms, and ${withCommas(overHeartbeat)} outlasted the heartbeat of ${heartbeatMs} ms`
    }),
  )[0]

/** Returns the round trips of a member that are too long: by the kernel, or else by most of etcd's probes. */
const slowRoundTrips = (member: MemberExamined) =>
  (member.speed?.roundTrips ?? [])
    .map(({ to, nowMs, sinceStart }) => ({ to, ms: nowMs ?? (sinceStart.medianMs ?? 0) / 2 }))
    .filter(({ ms }) => ms > roundTripLimitMs(member))

/** Finds slow links, and names the member that all of them have in common, if there is one. */
const linkCauses = ({ members }: Examination): readonly Cause[] => {
  const links = members.flatMap((from) => slowRoundTrips(from).map((trip) => ({ from, ...trip })))
  if (links.length === 0) return []
  const ends = [...new Set(links.flatMap(({ from, to }) => [from.name, to]))]
  const common = ends.filter((name) => links.every(({ from, to }) => from.name === name || to === name))
  // etcd wants a heartbeat of about one round trip, and accepts an election timeout of 50 s at most.
  const heartbeatMs = Math.min(5000, 100 * Math.ceil(Math.max(...links.map(({ ms }) => ms)) / 100))
  return [
    {
      kind: 'slow-link',
      members: common.length === 1 ? common : ends,
      cause: `the network ${common.length === 1 ? `to ${common[0]}` : `between ${ends.join(', ')}`} is too slow for this cluster's timeouts`,
      evidence: `a round trip takes ${links.map(({ from, to, ms }) => `${shortMs(ms)} from ${from.name} to ${to}`).join(', ')}; an election timeout of ${links[0]!.from.electionMs} ms allows ${shortMs(roundTripLimitMs(links[0]!.from))}`,
      next: `look for other traffic on that link; if it is the distance, deploy with the lines --heartbeat-interval=${heartbeatMs} and --election-timeout=${10 * heartbeatMs} in etcd-args`,
    },
  ]
}

/** Returns the evidence that many requests are slow; undefined if there is none. */
const slowRequestEvidence = ({ speed }: MemberExamined): string | undefined =>
  (['window', 'sinceStart'] as const).flatMap((span) => {
    const [slow = 0, all = 0] = [speed?.slowApplies[span], speed?.requests[span]]
    return slow >= Math.max(span === 'window' ? 10 : 100, all / 100)
      ? `${withCommas(slow)} of about ${withCommas(Math.max(slow, all))} requests ${span === 'window' ? 'just now' : 'since its start'} took over 100 ms`
      : []
  })[0]

/** Returns advice on slow disks. Every write waits for the leader's, but only for a quorum of the others. */
const adviceOnSlowDisks = (
  { members }: Examination,
  ill: readonly MemberExamined[],
  naming: Naming,
): string => {
  const cure =
    'stop what else writes to that disk, or deploy with wal-dir or data-dir on a faster one and move-data: true'
  const named = (one?: MemberExamined) =>
    naming.members.find(({ name, id }) => name === one?.name && id !== '')
  const leader = ill.find(({ role }) => role === 'leader')
  if (leader === undefined) return cure
  const fast = members.find((one) => one.role === 'follower' && one.speed && !ill.includes(one))
  const [from, to] = [named(leader), named(fast)]
  return from && to
    ? `first move the leadership to ${to.name}, whose disk keeps up: ${commandFor(naming, 'etcdctl')} -- --endpoints=${from.clientUrl} move-leader ${to.id}; then ${cure}`
    : `${cure}; until then, a longer --heartbeat-interval and --election-timeout in etcd-args avoid elections`
}

/** etcd's metrics only count the changes. Times and reasons are in the lines of raft (raft.go). */
const ON_HAND_OVERS =
  'etcd also counts hand-overs, as by a deploy, restart, reboot or defrag: in the journals, "became leader" has the time of each change, and "MsgTimeoutNow" just before it marks a hand-over'

const hasRestlessLeader = ({ speed }: { readonly speed?: MemberExamined['speed'] }): boolean =>
  speed !== undefined &&
  (speed.leaderChanges.window > 0 || changesLeaderOften(speed.leaderChanges.sinceStart, speed.uptimeMs))

/** Notes changes of the leader that are too few for a finding, by the member that has seen most. */
const leaderChangeNotes = (members: readonly MemberExamined[]): readonly string[] => {
  const changesAt = ({ speed }: MemberExamined): number => speed?.leaderChanges.sinceStart ?? 0
  const [most] = members.toSorted((a, b) => changesAt(b) - changesAt(a))
  if (most?.speed === undefined || changesAt(most) === 0 || members.some(hasRestlessLeader)) return []
  return [
    `${most.name} has seen ${count(changesAt(most), 'change')} of the leader in the ${formatAge(most.speed.uptimeMs)} since its start, and requests may have failed during each; ${ON_HAND_OVERS}`,
  ]
}

/** Finds slow disks, links and requests, and frequent changes of the leader. */
const speedCauses = (examination: Examination, naming: Naming): readonly Cause[] => {
  const { members } = examination
  const found = [
    ...causeAmong(members, slowDiskEvidence, (names, ill) => ({
      kind: 'slow-disk',
      cause: `the disk of ${names} is too slow`,
      next: adviceOnSlowDisks(examination, ill, naming),
    })),
    ...linkCauses(examination),
    ...causeAmong(
      // A slow disk makes requests slow too.
      members.filter((one) => slowDiskEvidence(one) === undefined),
      slowRequestEvidence,
      (names) => ({
        kind: 'slow-requests',
        cause: `requests are slow on ${names}, although its disk keeps up`,
        next: 'search its journal for "took too long", which names each request: clients may read large ranges without a limit, or the host may lack processor time or memory',
      }),
    ),
  ]
  const changes = causeAmong(
    members,
    ({ speed }) =>
      speed !== undefined &&
      hasRestlessLeader({ speed }) &&
      `${count(speed.leaderChanges.sinceStart, 'change')} in the ${formatAge(speed.uptimeMs)} since its start, ${speed.leaderChanges.window} of them just now`,
    () => ({
      kind: 'leader-changes',
      cause: 'the leader changes, and writes wait during each election',
      next: `${ON_HAND_OVERS}; for the others, ${found.length > 0 ? 'the slowness that is named here may be the cause, or else' : 'look for'} pauses of the hosts or the network, which a longer --election-timeout in etcd-args outlasts`,
    }),
  )
  return [...found, ...changes]
}

/** Returns what is worth knowing about the figures, but is no fault. */
const examinationNotes = ({ members, database, windowMs }: Examination): readonly string[] => {
  const about = (isMeant: (one: MemberExamined) => boolean, clause: (names: string) => string) => {
    const names = namesOfMembers(members.filter(isMeant))
    return names.length === 0
      ? []
      : [clause(names.length === members.length ? 'every member' : names.join(', '))]
  }
  return [
    ...(['logSyncs', 'databaseCommits'] as const).flatMap((work) =>
      about(
        (one) =>
          slowDiskEvidence(one) === undefined &&
          [one.speed?.[work].window, one.speed?.[work].sinceStart].some(
            (span) =>
              span && span.samples >= SAMPLES_FOR_P99 && (span.p99Ms ?? 0) / 2 >= RECOMMENDED_MS[work],
          ),
        (names) =>
          `on ${names}, ${DISK_WORK[work]} have a p99 over the recommended ${RECOMMENDED_MS[work]} ms, but few outlast a heartbeat`,
      ),
    ),
    ...about(
      ({ speed }) => speed !== undefined && speed.logSyncs.window.samples < SAMPLES_FOR_P99,
      (names) =>
        `${names} synced its log fewer than ${SAMPLES_FOR_P99} times in ${formatAge(windowMs)}, which can show a very slow disk but no p99: go by the figures since the start, or run this under load`,
    ),
    ...leaderChangeNotes(members),
    ...(database?.estimates ?? []).map((estimate) => `these are estimates: ${estimate}`),
  ]
}

/** Judges what was measured. */
export const findCauses = (examination: Examination, naming: Naming = { members: [] }): Diagnosis => ({
  findings: [outageCauses, fullCauses, contentCauses, freePageCauses, leaseCauses, speedCauses].flatMap(
    (find) => find(examination, naming),
  ),
  prefixes: examination.database?.prefixes ?? [],
  notes: examinationNotes(examination),
  ...examination,
})
