import type {
  DatabaseContents,
  Examination,
  Latency,
  MemberExamined,
  MemberSpeed,
} from '../../src/cluster/status/diagnosis.js'

export const MIB = 1024 * 1024

export const QUICK: Latency = { samples: 500, medianMs: 2, p99Ms: 8, overHeartbeat: 0 }

/** Returns a database with one prefix that holds this many MiB of live data and history. */
export const holding = (live: number, history: number, prefix = '/jobs/'): DatabaseContents => ({
  revision: 9000,
  compactedRevision: 0,
  keys: 1000,
  revisions: 8999,
  liveBytes: live * MIB,
  historyBytes: history * MIB,
  prefixes: [{ prefix, isRest: false, keys: 1000, liveBytes: live * MIB, historyBytes: history * MIB }],
  mostRewritten: [{ key: `${prefix}hot`, revisions: 8000, bytes: history * MIB }],
  largestValues: [{ key: `${prefix}large`, bytes: 90_000 }],
  leases: { count: 3, withoutKeys: 1, longestTtlSeconds: 30 },
  alarms: [],
  estimates: [],
})

export interface Illness extends Partial<Pick<Examination, 'alarms' | 'unchecked'>> {
  readonly database?: DatabaseContents
  readonly all?: Partial<MemberExamined>
  /** Overrides for the third member. */
  readonly one?: Partial<MemberExamined>
  readonly speed?: Partial<MemberSpeed>
}

/** Returns three healthy members with the given overrides. */
export const examined = ({
  database = holding(10, 5),
  all,
  one,
  speed,
  ...rest
}: Illness = {}): Examination => ({
  windowMs: 5000,
  alarms: [],
  unchecked: [],
  ...rest,
  database: { member: 'b', ...database },
  members: ['a', 'b', 'c'].map((name, _, names) => ({
    name,
    role: name === 'a' ? 'leader' : 'follower',
    version: '3.6.15',
    dbSize: database.liveBytes + database.historyBytes + 2 * MIB,
    dbSizeInUse: database.liveBytes + database.historyBytes + MIB,
    quota: 2048 * MIB,
    diskFreeBytes: 9000 * MIB,
    heartbeatMs: 100,
    electionMs: 1000,
    autoCompaction: '',
    speed: {
      uptimeMs: 10 * 86_400_000,
      logSyncs: { window: QUICK, sinceStart: QUICK },
      databaseCommits: { window: QUICK, sinceStart: QUICK },
      roundTrips: names.filter((to) => to !== name).map((to) => ({ to, nowMs: 0.4, sinceStart: QUICK })),
      leaderChanges: { window: 0, sinceStart: 0 },
      slowApplies: { window: 0, sinceStart: 200 },
      requests: { window: 500, sinceStart: 1e6 },
      ...(name === 'c' && speed),
    },
    ...all,
    ...(name === 'c' && one),
  })),
})
