// The context that the stages of a plan receive, and their helpers for working on several hosts at once. A
// `Site` is an SSH session to a member's host, with the member's paths and ports there (its layout). An
// `Engine` is a function that changes the members one at a time, such as a rolling restart.

import type { Member } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import type { ResolvedSettings } from '../cluster/request.js'
import type { TargetState } from '../cluster/target.js'
import type { Engine } from '../engine/engine.js'
import type { RolloutResult, RolloutTask } from '../engine/driver.js'
import type { RolloutRules } from '../engine/state.js'
import { Failure, errorSentence, type StateFacts } from '../failure.js'
import type { Site } from '../host/site.js'
import type { Encrypt } from '../host/snapshot.js'
import type { Message } from '../message.js'
import type { NewKeyPair } from '../plan/member-setup.js'
import type { PlannedUnit, ReadyPlan } from '../plan/plan.js'
import type { Item, Stage } from '../plan/stage.js'
import { formatDuration } from '../time/format.js'
import type { ActivityReporter } from '../time/live.js'
import type { Snapshot } from './snapshot.js'

/** A certificate and its key, as PEM. */
export interface CertificatePair {
  readonly certificatePem: string
  /** The key is behind a function, so that printing the object never shows it. */
  readonly privateKeyPem: () => string
}

/** A release archive on the runner. */
export interface ReleaseArchive {
  readonly path: string
  /** SHA-256 of the file, in lower-case hex. */
  readonly sha256: string
  /** Bytes. */
  readonly size: number
  /** The architecture as in release names: amd64, arm64, ... */
  readonly arch: string
}

/** Certificates and archives from the runner. Each is created once, when it is first needed. */
export interface FileProvider {
  certificateFor(member: Member): Promise<CertificatePair>
  /** Returns a key pair for an adopted member. The same request gets the same pair. */
  issue(member: Member, request: NewKeyPair['request']): Promise<CertificatePair>
  /** Returns the archive of a release (X.Y.Z) for a host whose `uname -m` prints `machine`. */
  archiveFor(machine: string, version: string): Promise<ReleaseArchive>
  /** Creates a certificate and its key, as PEM, for one temporary etcd and its client. */
  readonly createScratchKeyPair: () => Promise<() => string>
}

export interface MemberAtSite {
  readonly member: Member
  /** Has the member's new layout if this step changes the layout. */
  readonly site: Site
}

/** A member on a host that has been observed. */
export interface HostContext extends MemberAtSite {
  /** The member at its current address, which this step's rolling restart may change. */
  readonly currentMember: Member
  /** `uname -m`. */
  readonly machine: string
  /** Returns the member's planned unit. Throws Error for a plan that writes no units, such as a backup. */
  readonly unit: () => PlannedUnit
}

/** The write probe, which measures how long writes stall, while a rolling restart is being prepared. */
export interface PreparationProbe {
  /** Does nothing if the probe runs already. The next engine takes the running probe over. */
  start(): Promise<void>
  /** Stops the probe and reports its measurements. Does nothing if it is not running. */
  stop(): Promise<void>
}

/** The context of every stage. `Contexts` in apply-stages.ts lists the operations that extend it. */
export interface StageContext {
  readonly desired: ResolvedSettings & Pick<TargetState, 'release' | 'certificates'>
  /** The hosts and the cluster as they were when the plan was made. */
  readonly observed: Observed
  /** In the order of `hosts`. */
  readonly hosts: readonly MemberAtSite[]
  /** The sites with sessions that keep working after a cancel, to finish or roll back work in progress. */
  readonly cleanupSites: readonly Site[]
  readonly startedAt: Date
  readonly say: (line: string) => void
  /** Writes a line that needs no action, unless the log would show it without being asked. */
  readonly detail: (line: string) => void
  /** Writes a line that appears only in debug output. */
  readonly debug: (line: string) => void
  /** Adds a notice to the job's annotations. */
  readonly notice: (text: string) => void
  /** Adds a warning to the job's annotations. */
  readonly warn: (message: Message) => void
  /** Records a change in the host's journal. Never rejects, because the change is already done. */
  readonly audit: (host: MemberAtSite, what: string) => Promise<void>
  /** The progress line. */
  readonly activity: Pick<ActivityReporter, 'set' | 'clear'>
  /** Runs work in a log group with this title, which is printed at once if the work `changesHosts`. */
  readonly group: <T>(title: string, work: () => Promise<T>, changesHosts?: boolean) => Promise<T>
  /** Marks the run as having changed hosts. Called before a stage writes. */
  readonly markChanged: (stage: Stage) => void
  /** Aborted when the run is cancelled. */
  readonly signal: AbortSignal
  /** Absent for an operation that restarts no member. */
  readonly preparationProbe?: PreparationProbe
}

/** The context of a step that was planned from an observation of the hosts and the cluster. */
export interface ApplyContext extends StageContext {
  readonly hosts: readonly HostContext[]
  readonly plan: Pick<ReadyPlan, 'stages' | 'upgrade' | 'rollout' | 'remaining'>
  /** A clause for failures that describes the state before this step has changed anything. */
  readonly unchangedState: StateFacts
  readonly fileProvider: FileProvider
  /** Runs an engine over SSH with the write probe (run/context/context.ts). Throws RolloutFailure. */
  readonly runEngine: RunEngine
  /** Encrypts the runner's copy of a snapshot for the recipients in `snapshot-encrypt-to`. */
  readonly encrypt: Encrypt
  /** Runs `before-member` or `after-member` for a member that a restore stops. Throws Failure. */
  readonly restoreHook: (when: 'before' | 'after', member: Member) => Promise<unknown>
  /** Records results for the report. */
  readonly record: {
    snapshot(taken: Snapshot): void
    rollout(result: RolloutResult): void
    /** Records that these members are being set up anew, so `currentMember` has their requested address. */
    joining(members: readonly string[]): void
    rolledBack(members: readonly string[]): void
    /** The time in which no member served, in milliseconds. */
    downtime(ms: number): void
  }
}

/** The context of an operation that ends with the health verdict. */
export interface VerifyingContext extends ApplyContext {
  /** Checks the health of the whole cluster. Throws Failure if it is not healthy. */
  readonly verify: () => Promise<void>
}

/** The members that the engine watches, if they are not those of the plan. */
export interface WatchedMembers {
  /** Members whose health is checked. */
  readonly checked: readonly Member[]
  /** Members that are down. The engine does not wait for their answers. */
  readonly down?: readonly Member[]
}

export type RunEngine = <T>(
  task: RolloutTask,
  engine: Engine<T>,
  rules?: RolloutRules,
  watched?: WatchedMembers,
) => Promise<T>

/**
 * Returns each item of a stage with the host of its member, in the order of the items. Throws Error if a
 * member has no host.
 */
export const itemsWithHosts = <I extends Item, H extends MemberAtSite>(
  { hosts }: { readonly hosts: readonly H[] },
  items: readonly I[],
): readonly { readonly item: I; readonly host: H }[] =>
  items.map((item) => {
    const host = hosts.find(({ member }) => member.name === item.member)
    if (!host) throw new Error(`there is no host for ${item.member}`)
    return { item, host }
  })

export const hostsOfItems = <H extends MemberAtSite>(
  context: { readonly hosts: readonly H[] },
  items: readonly Item[],
): readonly H[] => itemsWithHosts(context, items).map(({ host }) => host)

export const namesOfHosts = (hosts: readonly Pick<HostContext, 'member'>[]): string =>
  hosts.map(({ member }) => member.name).join(', ')

/** Adds a clause about the state of the hosts to a Failure. Returns any other error unchanged. */
export const withState = (error: unknown, state: string | StateFacts): unknown =>
  error instanceof Failure ? error.withState(state) : error

/** Runs work on all hosts at once and waits for all. Throws every failure together, with `state` added. */
export const onAllHosts = async <H>(
  hosts: readonly H[],
  state: string,
  work: (host: H) => Promise<void>,
  signal: AbortSignal,
): Promise<void> => {
  try {
    await awaitAll(hosts.map(work), { signal })
  } catch (error) {
    throw withState(error, state)
  }
}

/**
 * Waits for all promises, even if one fails. Rethrows a single error. Combines several into one Failure,
 * which reports them as failed hosts or, with `where`, as failed steps on that host. A cancel is thrown only
 * if nothing else failed.
 */
export const awaitAll = async (
  promises: readonly Promise<void>[],
  { where, signal }: { readonly where?: string; readonly signal: AbortSignal },
): Promise<void> => {
  const outcomes = await Promise.allSettled(promises)
  const reasons = outcomes.flatMap((outcome) =>
    outcome.status === 'rejected' ? [outcome.reason as unknown] : [],
  )
  // Work that a cancel prevented is not listed next to real failures.
  const cancels = reasons.filter((reason) => signal.aborted && reason === signal.reason)
  const errors =
    cancels.length < reasons.length
      ? reasons.filter((reason) => !cancels.includes(reason))
      : cancels.slice(0, 1)
  if (errors.length <= 1) {
    if (errors.length === 1) throw errors[0]
    return
  }
  throw new Failure({
    what: `${errors.length} ${where === undefined ? 'hosts' : 'steps'} failed`,
    where,
    each: errors.map(errorSentence),
    cause: new AggregateError(errors),
  })
}

/** Waits for all promises, even if one fails, then throws the first failure or returns their results. */
export const awaitAllThenThrowFirst = async <T>(promises: readonly Promise<T>[]): Promise<T[]> => {
  await Promise.allSettled(promises)
  return Promise.all(promises)
}

/** Runs work on a host, then logs `what` ("new files staged") with the time that it took. */
export const logDuration = async (
  { say }: Pick<ApplyContext, 'say'>,
  { member }: Pick<HostContext, 'member'>,
  what: string,
  work: () => Promise<void>,
): Promise<void> => {
  const start = performance.now()
  await work()
  say(`${member.name}: ${what} in ${formatDuration(performance.now() - start)}`)
}
