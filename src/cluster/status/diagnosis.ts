/** The measurements and findings of `diagnose`. Sizes are bytes, and times milliseconds. */

/** The keys with one prefix. Bytes are those of names and values, without the database's own. */
export interface PrefixUsage {
  /** Empty for the keys that have none of the other prefixes. Bytes that are not text stand as `\xNN`. */
  readonly prefix: string
  /** True if the figures leave out keys that belong to a longer prefix of the list. */
  readonly isRest: boolean
  readonly keys: number
  /** The newest revision of each key that exists. */
  readonly liveBytes: number
  /** Older revisions and deletions, which a compaction removes. */
  readonly historyBytes: number
}

export interface RewrittenKey {
  readonly key: string
  /** The revisions that the database has of it, so the writes since the last compaction. */
  readonly revisions: number
  /** All those revisions together. */
  readonly bytes: number
}

export interface LargeValue {
  readonly key: string
  /** The largest value that the database has of it, which may be an older one. */
  readonly bytes: number
}

/** What one member's database holds. */
export interface DatabaseContents {
  /** The newest revision in it. */
  readonly revision: number
  /** The revision of the last compaction; 0 if there never was one. */
  readonly compactedRevision: number
  readonly keys: number
  /** The revisions of all keys, the live ones included. */
  readonly revisions: number
  readonly liveBytes: number
  readonly historyBytes: number
  /** The largest first. */
  readonly prefixes: readonly PrefixUsage[]
  readonly mostRewritten: readonly RewrittenKey[]
  readonly largestValues: readonly LargeValue[]
  /** `withoutKeys` is a lower bound if the keys were sampled. */
  readonly leases: {
    readonly count: number
    readonly withoutKeys: number
    readonly longestTtlSeconds: number
  }
  readonly alarms: readonly string[]
  /** Which figures are estimates, and why, a clause each; empty if all are exact. */
  readonly estimates: readonly string[]
}

/** A histogram of etcd. Its buckets double, so each time is an upper bound, and up to twice the real one. */
export interface Latency {
  readonly samples: number
  /** Absent without samples. */
  readonly medianMs?: number
  /** With fewer than 100 samples, this is the slowest one. Absent without samples. */
  readonly p99Ms?: number
  /** The samples that took longer than the member's heartbeat interval. */
  readonly overHeartbeat: number
}

/** A figure during the window in which `diagnose` watched, and since the member's start. */
export interface Watched<T> {
  readonly window: T
  readonly sinceStart: T
}

/** The way from one member to another. */
export interface RoundTrip {
  /** The other member's name, or else its ID. */
  readonly to: string
  /** The kernel's smoothed round trip on their busiest connection; absent if the host has no `ss`. */
  readonly nowMs?: number
  /** etcd's own probes, which it records only every 30 seconds. */
  readonly sinceStart: Latency
}

/** What a member's metrics say about its speed. */
export interface MemberSpeed {
  readonly uptimeMs: number
  readonly logSyncs: Watched<Latency>
  readonly databaseCommits: Watched<Latency>
  readonly roundTrips: readonly RoundTrip[]
  /** Without the first leader that the member saw. */
  readonly leaderChanges: Watched<number>
  /** Requests that took over 100 ms to apply, reads included. */
  readonly slowApplies: Watched<number>
  /** Requests of clients, and entries of the log. */
  readonly requests: Watched<number>
}

/** One member. What could not be read is absent. */
export interface MemberExamined {
  readonly name: string
  /**
   * `running`: it refuses to tell more without a login. `down`: its service does not run. `unknown`: neither
   * it nor its host answers.
   */
  readonly role: 'leader' | 'follower' | 'learner' | 'no leader' | 'running' | 'down' | 'unknown'
  /** Why it is down or unknown, as a clause. */
  readonly why?: string
  readonly version?: string
  readonly dbSize?: number
  readonly dbSizeInUse?: number
  /** 0 if it has none. */
  readonly quota?: number
  readonly diskFreeBytes?: number
  /** etcd's default if the settings are unknown. */
  readonly heartbeatMs: number
  /** etcd's default if the settings are unknown. */
  readonly electionMs: number
  /** Mode and retention, such as `periodic 1h`; empty if it is off. */
  readonly autoCompaction?: string
  /** The time since its last compaction; absent if it has had none since its start, and before etcd 3.5. */
  readonly compactedAgoMs?: number
  readonly speed?: MemberSpeed
}

/** All that was measured. */
export interface Examination {
  readonly windowMs: number
  /** In the order of `hosts`. */
  readonly members: readonly MemberExamined[]
  readonly alarms: readonly string[]
  /** Absent if no member's database could be read. */
  readonly database?: DatabaseContents & { readonly member: string }
  /** What could not be checked, and why, a clause each. */
  readonly unchecked: readonly string[]
}

/** How the commands in advice refer to the cluster. */
export interface ClusterNaming {
  /** Its name in etcd-clusters.yml, if it has one. */
  readonly clusterName?: string | undefined
}

/** Something that is wrong. */
export interface Cause {
  /** docs/diagnose.md lists the kinds. */
  readonly kind: string
  /** The members that it is about; empty for the whole cluster. */
  readonly members: readonly string[]
  /** What is wrong, as a clause. */
  readonly cause: string
  /** The figures that show it. Empty if `cause` includes them. */
  readonly evidence: string
  /** The input or operation that helps. Empty if `cause` includes that. */
  readonly next: string
}

export interface Diagnosis extends Examination {
  /** The most urgent first; empty if nothing is wrong. */
  readonly findings: readonly Cause[]
  /** Those of `database`; empty without it. */
  readonly prefixes: readonly PrefixUsage[]
  /** What is worth knowing, but is no fault. */
  readonly notes: readonly string[]
}

/** etcd's recommended p99 for syncs of the WAL and commits of the database (etcd.io/docs/v3.6/faq). */
export const RECOMMENDED_MS = { logSyncs: 10, databaseCommits: 25 } as const

/** A disk is too slow if most of its syncs or commits take this long. */
export const SLOW_MS = {
  logSyncs: 3 * RECOMMENDED_MS.logSyncs,
  databaseCommits: 3 * RECOMMENDED_MS.databaseCommits,
} as const

/** Returns the longest round trip that suits an election timeout (etcd.io/docs/v3.6/tuning). */
export const roundTripLimitMs = ({ electionMs }: Pick<MemberExamined, 'electionMs'>): number =>
  electionMs / 10

/** The number of samples from which a p99 differs from the slowest sample. */
export const SAMPLES_FOR_P99 = 100
