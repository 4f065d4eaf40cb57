import type { OldData, UndoInputs } from '../cluster/data/old-data.js'
import type { DestroyRequest, Restored, SnapshotListing } from '../cluster/data/snapshots.js'
import type { MemberStatus } from '../cluster/observed.js'
import type { OperationName } from '../cluster/operations.js'
import type { MemberEvidence } from '../cluster/roll/history.js'
import type { MemberObserved, PhaseSpan, RolloutPhase, RolloutProgress } from '../cluster/roll/phase.js'
import type { Defragmented } from '../cluster/sizes.js'
import type { Diagnosis } from '../cluster/status/diagnosis.js'
import type { ReportedFailure } from '../failure.js'
import type { ReportedFinding } from '../health/finding.js'
import type { StatusDetails } from '../health/status.js'
import type { HealthVerdict } from '../health/verdict.js'
import type { Message } from '../message.js'
import type { ShownPlan } from '../plan/plan.js'
import type { RecordedFacts } from '../plan/record.js'
import type { Stage } from '../plan/stage.js'
import type { PlanContext } from './outlook.js'

/** The duration of one part of the run. */
export interface Timing {
  readonly label: string
  /** The start in milliseconds, by the same clock as `PhaseSpan`. */
  readonly from: number
  readonly ms: number
  readonly ok: boolean
}

/** The latency of writes through one endpoint, in milliseconds. */
export interface CommitLatency {
  readonly endpoint: string
  /** How the writes were sent. */
  readonly method?: 'gateway' | 'etcdctl'
  /** Why the gateway was not used; empty if it was. */
  readonly reason?: string
  readonly p50: number
  readonly p99: number
  readonly max: number
  /** The figures include the start of etcdctl, or some of the path from the runner. */
  readonly isUpperBound?: boolean
}

/** A phase of the work on a member, or on the whole cluster if `member` is empty. */
export interface MemberPhase {
  readonly member: string
  /** `preparation` is the snapshot and the upload before a rolling restart. */
  readonly phase: RolloutPhase | 'preparation'
}

/** The measurements of the canary, which writes throughout a roll and its preparation. */
export interface WriteGap {
  /** Longest time without a successful write, milliseconds. */
  readonly longestMs: number
  /** The phase in which most of that time passed. */
  readonly during?: MemberPhase | undefined
  /** Writes that failed. */
  readonly failed: number
  /** Milliseconds of the preparation that the other figures do not cover, because SSH was congested. */
  readonly unmeasuredMs?: number | undefined
  /** The value of `max-write-gap` in milliseconds; absent if there is no limit. */
  readonly limitMs?: number | undefined
  /** The longest gap during each member's turn, in the order of the turns. */
  readonly turns?: readonly { readonly name: string; readonly ms: number }[]
}

/** The snapshot that was taken, before a roll or by itself. */
export interface SnapshotTaken {
  /** The path on the host of `member`; empty if the snapshot went straight to the runner. */
  readonly path: string
  readonly member: string
  /** The file's digest in lower-case hexadecimal. */
  readonly sha256: string
  /** A 64-bit number as decimal text. */
  readonly revision: string
  /** Bytes. This field and the next four are absent if the snapshot went straight to the runner. */
  readonly size?: number
  /** The hash of its keys, in hexadecimal. */
  readonly hash?: string
  readonly totalKeys?: number
  /** The paths of the older snapshots that were deleted. */
  readonly deleted?: readonly string[]
  /** The revision at which a test restore matched the member; absent if there was no test restore. */
  readonly proven?: string | undefined
  /** The path of the copy on the runner, if there is one. */
  readonly copy?: string
  /** The members that had the same data as `member`. */
  readonly comparedWith?: readonly string[]
  /** What could not be checked about the snapshot, a clause each. */
  readonly unchecked?: readonly string[]
}

/** Service status and last journal lines of the member that a failure is about. */
export interface ServiceShown {
  readonly member: string
  /** The lines as logged, with control sequences neutralized. */
  readonly lines: readonly string[]
}

/** What a run collects while it works. */
export interface RunResults {
  /** The rating of `systemd-analyze security` for each member that got a new layout. */
  readonly exposure?:
    | readonly { readonly member: string; readonly before: string; readonly after: string }[]
    | undefined
  /** Something was written or restarted on a host. */
  readonly changed: boolean
  /** The status of each responding member before any change; absent if none was queried. */
  readonly before?: readonly MemberStatus[] | undefined
  /** The members at the last observation of a rolling restart, for runs that end without a verdict. */
  readonly lastSeen?: readonly MemberObserved[] | undefined
  /** The progress of the roll, if there was one. */
  readonly roll?: RolloutProgress | undefined
  /** The defragmented databases in order, if any. */
  readonly defragmented?: readonly Defragmented[] | undefined
  /** The phases of the roll in order, if there was one. */
  readonly phases?: readonly PhaseSpan[] | undefined
  /** The health verdict; absent if the run stopped before it. */
  readonly verdict?: HealthVerdict | undefined
  /** What `health` or `status` has read besides etcd's answers; absent for other operations. */
  readonly statusDetails?: StatusDetails | undefined
  /** The result of `diagnose`. */
  readonly diagnosis?: Diagnosis | undefined
  /** The output `findings` of `diagnose`, which records no verdict. */
  readonly findings?: readonly ReportedFinding[] | undefined
  /** The plan; absent for `health`, and if the run stopped before planning. */
  readonly plan?: ShownPlan | undefined
  /** The gates, and the state of the cluster when `plan` was made. */
  readonly planContext?: PlanContext | undefined
  /** The history of each member, if a plan found an unfinished upgrade. */
  readonly upgradeEvidence?: readonly MemberEvidence[] | undefined
  /** The stages that `deploy` or `defrag` has applied. `plan` lacks earlier ones if the run planned again. */
  readonly applied?: readonly Stage[] | undefined
  /** The members that still need the requested change after a deploy or its plan; absent if unknown. */
  readonly remaining?: readonly string[] | undefined
  /** The data that the plan was made from. */
  readonly recorded?: RecordedFacts | undefined
  /** The plan's digest; absent if there is no plan or it is blocked. */
  readonly planDigest?: string | undefined
  /** The digests that the same plan has with another leader. A deploy accepts each of them. */
  readonly equivalentDigests?: readonly string[] | undefined
  /** The canary's figures; absent if no canary ran. */
  readonly writeGap?: WriteGap | undefined
  /** The snapshot, if one was taken. */
  readonly snapshot?: SnapshotTaken | undefined
  /** The snapshots on the hosts, if they were listed. */
  readonly snapshots?: SnapshotListing | undefined
  /** The renamed data directories on the hosts, after `snapshots` and after `destroy` with `remove-data`. */
  readonly oldData?: readonly OldData[] | undefined
  /** How to undo a restore or a destroy; absent if it kept no old data. */
  readonly undoInputs?: UndoInputs | undefined
  /** The snapshot of a restore or its plan, and what it lacks. */
  readonly restored?: Restored | undefined
  /** The time in which no member served, in milliseconds, if a restore has replaced a cluster that served. */
  readonly downtimeMs?: number | undefined
  /** The status and journal of the member that caused the failure, if any. */
  readonly service?: ServiceShown | undefined
  /** The results of `commit-probe`; empty without it. */
  readonly commitLatencies: readonly CommitLatency[]
  /** Whole days until the first member certificate expires; absent if none was read. */
  readonly certificateDaysLeft?: number | undefined
}

/** The result of a run, and the only input of every renderer. Holds no secret. */
export interface Outcome extends RunResults {
  readonly operation: OperationName
  /** The cluster's name in etcd-clusters.yml; absent if the run used no such file. */
  readonly clusterName?: string | undefined
  /** The members' names and client URLs according to the inputs. With `endpoints`, the names are empty. */
  readonly targets?: readonly { readonly name: string; readonly endpoint: string }[] | undefined
  /** Every endpoint is healthy and everything asked for is done. */
  readonly healthy: boolean
  /** True if a signal ended the run. */
  readonly cancelled?: boolean | undefined
  /** The request of `destroy`. */
  readonly destroy?: DestroyRequest | undefined
  /** The failure; absent if the job passed. */
  readonly failure?: ReportedFailure | undefined
  /** The parts of the run, in order. */
  readonly timings: readonly Timing[]
  readonly warnings: readonly Message[]
  /** The start time in ISO 8601, UTC. */
  readonly startedAt: string
  /** Page of this run in the CI system. */
  readonly runUrl?: string | undefined
  /** The path of the JSON report on the runner. */
  readonly reportPath?: string | undefined
}
