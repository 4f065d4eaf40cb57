/** What a run of the benchmark found, as it is kept in docs/performance.json. Milliseconds unless said. */
export interface Result {
  /** ISO 8601, the day alone. */
  readonly date: string
  readonly machine: {
    readonly processor?: string
    /** The disk of the hosts. */
    readonly disk?: string
    readonly cores: number
    readonly memoryGib: number
    /** Load average of the minute before: what else the machine was busy with. */
    readonly load: number
    /** Percent of the wanted processor time that the hypervisor gave to other machines during the run. */
    readonly stolen?: number
    readonly node: string
  }
  /** Rolled from one to the other and back. */
  readonly versions: readonly [string, string]
  readonly rounds: number
  /** The revision or folder of the other bundle; absent if only ours ran. */
  readonly against?: string
  readonly measured: readonly Measured[]
  readonly database: readonly BigRoll[]
  /** Absent where that was not measured. */
  readonly changes?: readonly Changed[]
  /** A restore over three members; absent if it was not measured. */
  readonly restore?: Pick<Measured, 'ours' | 'floor'> & { readonly downtime?: Downtime }
  /** 1,000 keys restored by one prefix, and by a prefix for each; absent if that was not measured. */
  readonly keys?: { readonly onePrefix: readonly number[]; readonly manyPrefixes: readonly number[] }
  /** The post step, after the verdict. */
  readonly posts: readonly number[]
}

/** The longest time in which an outside client could not write; a value a round. */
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

/** Changes of members, of three. */
export const CHANGES = {
  add: 'add a member',
  remove: 'remove a member',
  repair: 'replace one whose disk is empty',
} as const

export type Change = keyof typeof CHANGES

/** Figures that serve only to compare two bundles; a value a round. */
export interface Compared {
  /** The largest resident size of the action's process. */
  readonly peakMib?: Readonly<Record<'ours' | 'against', readonly number[]>>
  /** Like `gaps`, for the other bundle. */
  readonly againstGaps?: readonly number[]
}

/** A change of members; a value a round, as in `Measured`. */
export interface Changed extends Pick<Measured, 'ours' | 'floor'>, Compared {
  readonly change: Change
  /** The times of another bundle, if there was one. */
  readonly against?: readonly number[]
  /** Longest write gap of each of ours, as a client that shares no code with the action saw it. */
  readonly gaps: readonly number[]
  /** The same by hand. */
  readonly floorGaps: readonly number[]
}

/** One case with so many members; a value a round, those of one round measured one right after the other. */
export interface Measured extends Compared {
  readonly case: Case
  readonly members: number
  /** Round trip between the action and each host; absent where it was connected directly. */
  readonly rttMs?: number
  readonly ours: readonly number[]
  /** Of another bundle; empty where there was none. */
  readonly against: readonly number[]
  /** Of the bare tools; empty behind a delay. */
  readonly floor: readonly number[]
  /** Longest write gap of each of our rolls, as its canary saw it; empty elsewhere. */
  readonly gaps: readonly number[]
}

/** A roll of three members with a big database, while a client of its own writes and goes to the next member where one fails. */
export interface BigRoll {
  readonly bundle: 'ours' | 'against'
  readonly databaseMb: number
  readonly tookMs: number
  /** The part that no tool can avoid: the snapshot, and each restart until the member serves again. */
  readonly unavoidableMs?: number
  /** The part that went into comparing the members' data. */
  readonly comparingMs?: number
  /** Longest time without an acknowledged write, as that client saw it. */
  readonly gapMs: number
  readonly written: number
  /** Writes that no member acknowledged. */
  readonly failed: number
  /** Acknowledged writes that a member does not have afterwards. */
  readonly lost: number
}
