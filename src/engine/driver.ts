// The engine never accesses a host directly: it is control flow over a driver, `ClusterDriver`, and reports
// to a `RolloutListener`. The real driver is in apply/ssh-driver.ts, and the simulated one is in
// __tests__/simulation.
//
// An observation is one query of all members. A gate is a health check that must pass before the engine
// continues. A turn is one member's part of a rollout, including the user's hooks before and after it.

import type { RolloutChange } from '../cluster/roll/history.js'
import type { ClusterCondition, MemberCondition, PhaseSpan, RolloutPhase } from '../cluster/roll/phase.js'
import type { HealthBaseline } from '../cluster/roll/restarts.js'
import type { TurnAction, UnfinishedTurn } from '../cluster/roll/turn.js'
import type { Defragmented } from '../cluster/sizes.js'
import type { AlarmEntry, StatusEntry, MemberListed } from '../cluster/status/answers.js'
import type { DataCompared } from '../cluster/status/divergence.js'
import type { LinksFixedByRestart } from '../cluster/status/peer-links.js'
import type { ExitReason } from '../etcd/exit-reason.js'
import type { NextStep } from '../failure.js'
import type { MemberReadings } from '../health/readings.js'

export interface MemberView {
  /** Name in `hosts`. */
  readonly name: string
  /**
   * systemd's ActiveState; empty if the host did not respond. The host of a serving member is only queried on
   * request (see `ClusterDriver.observe`). Otherwise the member is reported as active and running, without
   * restarts, PID or timer.
   */
  readonly activeState: string
  readonly subState: string
  /** systemd's NRestarts: the number of automatic restarts. */
  readonly restarts: number
  readonly mainPid: number
  /**
   * True if it serves linearizable reads: `/readyz` returns 200 or, in releases without it, etcdctl can read
   * a key.
   */
  readonly ready: boolean
  /** The member's own status; undefined if it does not respond. */
  readonly status: StatusEntry | undefined
  /** The reason why there is no status, as one clause; otherwise empty. */
  readonly reason: string
  /**
   * True while the rollback timer on its host runs, started by this run or by one that died. False if the
   * host did not respond.
   */
  readonly hasRollbackTimer: boolean
  /** The start time of its process, from its metrics; absent if unknown. */
  readonly startedAt?: number
  /** IDs of the members that it has an outgoing connection to; absent if unknown. */
  readonly connectedPeerIds?: readonly string[]
  /**
   * Set if the member cannot be queried, but all other members have live connections to it. That happens if
   * there is no session to its host, and other hosts cannot reach its client URL.
   */
  readonly isReachedOnlyByPeers?: true
}

/** The result of one observation of the cluster. Nothing in it comes from an earlier observation. */
export interface ClusterView {
  /** The members in the order of `hosts`. */
  readonly members: readonly MemberView[]
  /** The member list, from a healthy member; undefined if none returned it. */
  readonly memberList: readonly MemberListed[] | undefined
  /** Raised alarms, taken from the statuses; undefined if no member returned one. */
  readonly alarms: readonly AlarmEntry[] | undefined
  /**
   * The highest `etcdcluster` (X.Y.Z) in `/version` of any member, ready or not; undefined if none responds.
   * Once it has reached a new minor, older binaries refuse to start (etcd
   * server/etcdserver/version/downgrade.go).
   */
  readonly clusterVersion: string | undefined
}

export interface Successor {
  readonly name: string
  readonly id: string
}

/** The write probe's measurements so far. */
export interface WriteGap {
  /** Longest time without a successful write, milliseconds. */
  readonly longestMs: number
  readonly failed: number
}

/** The health readings from a member's host, which an observation does not include. */
export interface HostSample {
  readonly readings: MemberReadings
  /** The `ADDRESS:PORT` of each client listener in its settings, except on loopback; undefined if unknown. */
  readonly listeners?: readonly string[] | undefined
}

/** Access to the hosts for comparing a member's health before and after its restart. */
export interface HealthHosts {
  /** Never rejects: a reading that fails is returned as a failed `Answer`. */
  read(member: string): Promise<HostSample>
  /** Returns the baselines that earlier runs have left, by member. Call it while all members serve. */
  load(): Promise<ReadonlyMap<string, HealthBaseline>>
  save(member: string, baseline: HealthBaseline): Promise<void>
  delete(member: string): Promise<void>
  /** Returns the file that `save` writes on the member's host. */
  markerPath(member: string): string
}

/** Access to the marker files of unfinished turns. `save` and `delete` may throw Failure. */
export interface TurnMarkers {
  /** By member: the turns that the plan found, and those that this run has recorded since. */
  readonly unfinished: ReadonlyMap<string, UnfinishedTurn>
  save(turn: UnfinishedTurn): Promise<void>
  /** Records in `unfinished` that `ClusterDriver.confirmChange` has saved the turn. */
  rememberSaved(turn: UnfinishedTurn): void
  delete(member: string): Promise<void>
}

/**
 * Everything the engine can do to a cluster. The engine makes one call at a time.
 *
 * Any call may throw Failure even though it took effect, so calls on one member are idempotent. After a
 * failure, the engine repeats the call or rolls the member back before it does anything else.
 */
export interface ClusterDriver {
  /** Returns the time of a monotonic clock, in milliseconds. */
  now(): number
  /** Waits for `ms`, or until `wake` is aborted. Never rejects. */
  sleep(ms: number, wake?: AbortSignal): Promise<void>
  /**
   * Queries every member. Also queries systemd on the hosts of the members in `queryHosts` (default: all) and
   * of members that do not serve. Skipping the other hosts loses nothing, and keeps the duration of a rollout
   * linear in the number of members.
   *
   * Unreachable members are included with a reason. Throws only if nothing can be queried at all.
   */
  observe(queryHosts?: readonly string[]): Promise<ClusterView>
  /**
   * Compares every key of the members, or with `isRoutine` only as much as a health check does. Rejects soon
   * after `signal` is aborted.
   */
  compareData(
    members: readonly { readonly name: string; readonly status: StatusEntry }[],
    signal: AbortSignal,
    isRoutine?: boolean,
  ): Promise<DataCompared>
  /** Transfers the leadership to another voter, and resolves when etcd reports success. */
  moveLeader(from: string, to: Successor): Promise<void>
  /**
   * Starts the rollback timer on the host: unless `confirmChange` follows within `seconds`, the host rolls
   * the member back. Clears the record of an earlier rollback. Records and returns the current PID, or 0.
   */
  startRollbackTimer(member: string, seconds: number): Promise<number>
  /** Moves the staged files into place and keeps the old ones. A repeated call preserves the originals. */
  swapFiles(member: string): Promise<void>
  /**
   * Restarts the service without waiting for it to be ready. Afterwards no observation shows the old process
   * or an earlier failure, and the restart counter is reset.
   */
  restart(member: string): Promise<void>
  /** Records a restart that did not use `restart`, so that the member is observed anew, at its new URLs. */
  rememberRestart(member: string): void
  /**
   * Confirms the change: stops the timer, makes the swap final and writes `journalEntry` to the host's
   * journal. Returns `reverted` if the host has rolled the member back since the timer started. Otherwise
   * saves the marker file of `turn` first, and returns `confirmed`, even if no timer was running.
   */
  confirmChange(
    member: string,
    journalEntry?: string,
    turn?: UnfinishedTurn,
  ): Promise<'confirmed' | 'reverted'>
  /**
   * Restores the files of an unconfirmed change now, as the timer would; the call is harmless if the timer
   * already has. Restarts the service only if files were restored and the process recorded with the timer has
   * ended, so a change that never started causes no restart. Afterwards the timer is stopped, and no
   * observation shows an earlier state.
   */
  rollBack(member: string): Promise<void>
  /**
   * Reports how an unconfirmed change relates to the member's process.
   * - `same-process`: nothing was swapped, or the process is older, so `rollBack` restarts nothing.
   * - `started`: no process ran before, and one was started with only a new key and certificate. Without a
   *   quorum, such a change is confirmed although the member cannot be healthy.
   * - undefined: anything else.
   */
  inspectUnconfirmed?(member: string): Promise<'same-process' | 'started' | undefined>
  /**
   * Defragments the member's database, during which the member serves no requests. Stops waiting after
   * `timeoutMs` or when `wake` is aborted; etcd then continues on its own.
   */
  defragment(member: string, timeoutMs: number, wake: AbortSignal): Promise<void>
  /** Rejects unless the member's disk has room for a second copy of its database. Changes nothing. */
  requireRoomToDefragment(member: string): Promise<void>
  /** Asks the member `coordinator` to add a learner, unless it is listed already. Returns its ID. */
  addLearner(member: string, coordinator: string): Promise<string>
  /** Starts a prepared member for the first time, without waiting for it to serve. */
  startNewMember(member: string): Promise<void>
  /** Promotes a learner, unless it votes already. etcd refuses until it has caught up. */
  promote(member: string, id: string, coordinator: string): Promise<void>
  /** Sets a member's comma-separated peer URLs in the member list, unless they are set already. */
  updatePeerUrls(id: string, peerUrl: string, coordinator: string): Promise<void>
  /** Counts the hosts that keep a connection to the member's peer port open. It needs no metrics. */
  connectedPeers(member: string): Promise<number>
  /** Removes a member from the member list, if it is still there. */
  remove(id: string, coordinator: string): Promise<void>
  /**
   * Describes how the membership in the member's raft differs from the member list, as a clause that follows
   * its name. Returns undefined if they match or if that is unknown.
   */
  compareMembership?(
    member: string,
    version: string,
    listed: readonly MemberListed[],
  ): Promise<string | undefined>
  /**
   * Starts the systemd units that were stopped with the member's etcd, waits for them, and returns a clause
   * for each that does not run. Absent if no host has such units.
   */
  awaitDependents?(member: string): Promise<readonly string[]>
  /**
   * Starts the dependent units that an earlier run left down on the other members' hosts, and describes those
   * that stay down. Absent if no host has such units.
   */
  startLeftoverDependents?(member: string): Promise<(NextStep & { readonly why: string }) | undefined>
  /** Checks in the host's journal whether the member has crashed since a run last restarted it. */
  hasCrashed?(member: string, version: string): Promise<boolean>
  /** If absent, health is not compared before and after a restart. */
  readonly health?: HealthHosts
  /** Logs the journal of the member's last start, and returns whether and why that process exited. */
  readExitReason(member: string): Promise<ExitReason>
  readonly turnMarkers: TurnMarkers
  /**
   * Runs the user's hook on the runner, and returns false if none is set. The hook is told the operation of
   * the member's unfinished turn, which may differ from this run's. Throws if the hook fails.
   */
  runHook(when: 'before' | 'after', member: string): Promise<boolean>
  /** Writes one line to the host's journal. */
  audit(member: string, text: string): Promise<void>
  /** Returns the write probe's measurements; undefined if no probe is running. */
  writeGap(): WriteGap | undefined
  say(line: string): void
}

export interface RolloutPolicy {
  /** The time a member has to become healthy, in milliseconds. */
  readonly timeoutMs: number
  /** The additional time that a member gets for as long as it is still starting, in milliseconds. */
  readonly extraStartMs: number
  /** The members whose services are active before etcd serves. */
  readonly activeBeforeServing?: readonly string[]
  /** The time it must then stay healthy, in milliseconds. */
  readonly soakMs: number
  /** A longer write gap stops the rollout before the next member; undefined means no limit. */
  readonly maxWriteGapMs: number | undefined
  /** The time between two observations, in milliseconds. */
  readonly pollMs: number
  /** The time that the current member still gets after a cancel; less than the CI system's grace period. */
  readonly cancelGraceMs: number
  /** The time after a cancel at which all waits end, so that the run can report. Absent at a terminal. */
  readonly cancelDeadlineMs?: number | undefined
  /** True if the user accepts that restarting one of one or two voters stops writes. */
  readonly allowDowntime: boolean
  readonly hasBeforeHook?: boolean
  readonly hasAfterHook?: boolean
}

/**
 * The engine's assignment: the members in the order of `hosts`, each with its target state. It is built from
 * a fresh observation of processes and files, so members that an earlier run finished are not changed again.
 *
 * A member whose rollback timer is running must be passed even if nothing is left to change: the engine
 * confirms the change or rolls it back.
 */
export interface RolloutTask {
  readonly members: readonly {
    readonly name: string
    readonly isVoter: boolean
    /** The version that it must serve afterwards; empty means any. */
    readonly version: string
    /** True if it needs the change. Other members only take part in the gates. */
    readonly needsChange: boolean
    /** True if the next stage of `stop-after` may restart it, in a later step or run. */
    readonly heldBack?: boolean
    /**
     * True if an earlier run's rollback timer was running when the task was built. The timer may fire before
     * the rollout begins, and the host then undoes what this task relies on.
     */
    readonly unconfirmed?: boolean
    /** What its restart changes, for the journal. */
    readonly changes?: readonly RolloutChange[]
    /** Its process at planning time, if an earlier run changed it. Restarts since then may be crashes. */
    readonly processAtPlan?: { readonly pid: number; readonly restarts: number }
    /** True if all others reject its certificate. It is down already, so a new one risks nothing. */
    readonly isCertRejected?: boolean
    /** True if the plan saw it down. Its change is then a repair, even if it serves by now. */
    readonly wasDown?: boolean
    /** The missing peer connections that its restart is expected to repair, if any. */
    readonly linksFixedByRestart?: LinksFixedByRestart | undefined
    /** True if its unconfirmed change may have enabled TLS on its peer port. */
    readonly gotPeerTls?: boolean
    /** Set if its restart changes its peer URL, which the member list must follow. */
    readonly peerUrlChange?: { readonly id: string; readonly from: string; readonly to: string }
    /** The peer URL of a member that is to be added. */
    readonly joiningPeerUrl?: string
    /** Its `--quota-backend-bytes` after the change. If absent, the quota that etcd 3.6+ reports applies. */
    readonly quotaBytes?: number
    /** The ID of a member that is to be removed. */
    readonly leavingId?: string
    /** Set if its raft has an outdated membership. It must not lead, because it would ignore new members. */
    readonly hasOutdatedMembership?: true
  }[]
  /** The kind of change; default `roll`. `renew` replaces keys and certificates without a restart. */
  readonly kind?: TurnAction | 'renew'
  /** The IDs of members that the plan has left out, such as a learner. The member list may have them. */
  readonly ignoredMemberIds?: readonly string[]
  /** Members that this run has already rolled back because an earlier run left them unconfirmed. */
  readonly rolledBack?: readonly string[]
  /** The members whose keys were all found equal for a snapshot right before this task. */
  readonly comparedForSnapshot?: readonly string[]
  /** The cluster ID; empty if the cluster had no quorum when the plan was made. */
  readonly clusterId: string
  /** Members whose database is so near its quota that etcd-deploy must not write any key. */
  readonly membersNearQuota?: readonly string[]
  /** The version that a rollback of the whole upgrade returns to; absent unless the rollout is an upgrade. */
  readonly upgradesFrom?: string | undefined
  /** True if `stop-after` spreads new settings over several runs. A crash then also blocks the next run. */
  readonly hasStagedSettings?: boolean
  /** True if the rollout changes the minor version. The last member is then the point of no return. */
  readonly minorUpgrade: boolean
}

/** The progress that a rollout made. */
export interface RolloutResult {
  /** Members that were changed and confirmed, in order. */
  readonly rolled: readonly string[]
  /** The member that was rolled back, if any. */
  readonly reverted: string | undefined
  /** Members that needed the change but were not touched. */
  readonly untouched: readonly string[]
}

/** The result of a health check of the cluster or of one member. */
export type Verdict = { readonly ok: true } | FailedCheck

export interface FailedCheck {
  readonly ok: false
  /** One clause, about `member` if that is set. */
  readonly reason: string
  /** The member concerned; undefined for the cluster as a whole. */
  readonly member?: string | undefined
  /** True if waiting will not help. */
  readonly isPermanent: boolean
  /** The condition that failed. Conditions are checked in the order of their lists in phase.ts. */
  readonly condition?: MemberCondition | ClusterCondition
}

export const PASSED: Verdict = { ok: true }

/** Returns a failed check that waiting may resolve and that blames no member. */
export const notYet = (reason: string): FailedCheck => ({ ok: false, reason, isPermanent: false })

/** Returns the reason, prefixed with the member's name unless that is `currentMember`. */
export const describeFailedCheck = (
  { member, reason }: Pick<FailedCheck, 'member' | 'reason'>,
  currentMember?: string,
): string => (member === undefined || member === currentMember ? reason : `${member}: ${reason}`)

/** Returns the member and the reason of a failed check, as fields for `rolloutFailure`; `{}` if it passed. */
export const failedCheckFacts = (
  verdict: Verdict,
): { readonly member?: string | undefined; readonly why?: string } =>
  verdict.ok ? {} : { member: verdict.member, why: verdict.reason }

/** Observer of a rollout in progress. Its methods must not throw or influence the rollout. */
export interface RolloutListener {
  /** Reports the start of a phase. `member` is empty for the cluster as a whole. */
  began?(member: string, phase: RolloutPhase): void
  ended?(span: PhaseSpan): void
  observed?(view: ClusterView): void
  /** Reports what the current phase waits for; empty if the check passes and only has to keep passing. */
  waiting?(reason: string): void
  /** Reports that a member was defragmented and is healthy. */
  defragmented?(sizes: Defragmented): void
  /** Reports a decision that clients may notice, as a sentence without a period. */
  decided?(what: string): void
  /** Reports a skipped check and the reason, as a sentence without a period. */
  checkSkipped?(what: string): void
}

export interface CurrentPhase {
  readonly member: string
  readonly phase: RolloutPhase
  readonly from: number
  verdict?: Verdict
}
