import type { Felt } from './clients.js'

/** The benchmark results, as stored in docs/performance.json. Times are in milliseconds unless noted. */
export interface Result {
  /** ISO 8601, without the time. */
  readonly date: string
  readonly machine: {
    readonly processor?: string
    /** The disk of the hosts. */
    readonly disk?: string
    readonly cores: number
    readonly memoryGib: number
    /** The load average of the minute before the run. */
    readonly load: number
    /** Percent of the wanted processor time that the hypervisor gave to other machines during the run. */
    readonly stolen?: number
    readonly node: string
  }
  /** The etcd versions before and after the patch upgrade. */
  readonly versions: readonly [string, string]
  /** The same for the minor upgrade; absent if it was not measured. */
  readonly minorVersions?: readonly [string, string]
  readonly rounds: number
  /** The revision or directory of the baseline bundle; absent if there was none. */
  readonly against?: string
  readonly measured: readonly Measured[]
  readonly upgrades: readonly Upgrade[]
  /** Absent if membership changes were not measured. */
  readonly changes?: readonly Changed[]
  /** A restore over three members; absent if it was not measured. */
  readonly restore?: Pick<Measured, 'ours' | 'floor'> & { readonly downtime?: Downtime }
}

/** The longest time in which an external client could not write, one value per round. */
export interface Downtime {
  /** `systemctl restart` of all three members at once. */
  readonly restart: readonly number[]
  readonly whole: readonly number[]
  /** A restore to two hosts, while the third is cut off. */
  readonly hostGone: readonly number[]
}

export const CASES = {
  fresh: 'fresh deploy',
  nothing: 'run with nothing to change',
  health: 'health over SSH',
  roll: 'rolling upgrade, soak 0',
} as const

export type Case = keyof typeof CASES

/** Membership changes to a cluster of three. */
export const CHANGES = {
  add: 'add a member',
  remove: 'remove a member',
  repair: 'replace one whose disk is empty',
} as const

export type Change = keyof typeof CHANGES

/** Measurements that are used only to compare two bundles, one value per round. */
export interface Compared {
  /** The peak resident set size of the action's process. */
  readonly peakMib?: Readonly<Record<'ours' | 'against', readonly number[]>>
  /** Like `gaps`, for the other bundle. */
  readonly againstGaps?: readonly number[]
}

/** The measurements of a membership change, one value per round. */
export interface Changed extends Pick<Measured, 'ours' | 'floor'>, Compared {
  readonly change: Change
  /** The durations of the baseline bundle, if there was one. */
  readonly against?: readonly number[]
  /** The longest write gap in each run of our bundle, as seen by an independent client. */
  readonly gaps: readonly number[]
  /** The longest write gap in each run of the manual procedure. */
  readonly floorGaps: readonly number[]
}

/**
 * One case at one cluster size. Each list has one value per round, and a round's values are measured back to
 * back.
 */
export interface Measured extends Compared {
  readonly case: Case
  readonly members: number
  /** Round trip between the action and each host; absent where it was connected directly. */
  readonly rttMs?: number
  readonly ours: readonly number[]
  /** The durations of the baseline bundle; empty if there was none. */
  readonly against: readonly number[]
  /** The durations of the bare tools; empty when latency is simulated. */
  readonly floor: readonly number[]
  /**
   * The longest write gap in each rolling upgrade, as seen by the action's write probe; empty for other
   * cases.
   */
  readonly gaps: readonly number[]
}

export interface UpgradeCase {
  /** Absent for a patch upgrade. */
  readonly minor?: true
  readonly databaseMb: number
}

/** One round of a snapshot and an upgrade of three members. */
export interface Upgrade extends UpgradeCase, Felt {
  /** One of the two bundles, or the bare tools. */
  readonly by: 'ours' | 'against' | 'floor'
  readonly tookMs: number
  /** The stage of the run in which the fast client's longest write gap began. */
  readonly gapStage?: string
  /** The fast client's longest write gap on the idle cluster; only for our bundle and a small database. */
  readonly idleGapMs?: number
}
