import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import type { Engine } from '../engine/engine.js'
import type { RollResult, RollTask } from '../engine/port.js'
import type { RollRules } from '../engine/work.js'
import { databaseQuota } from '../etcd/flags.js'
import { Failure, errorSentence } from '../failure.js'
import type { Site } from '../host/site.js'
import type { Seal } from '../host/snapshot.js'
import { linksMendedBy } from '../plan/change/links.js'
import { listedAt } from '../plan/members/member-list.js'
import { findMovedMembers } from '../plan/members/new-address.js'
import { oldMembersIn } from '../plan/members/outdated-list.js'
import type { NewPair } from '../plan/members/setup.js'
import { bringsMembersBack, type PlannedUnit, type ReadyPlan } from '../plan/plan.js'
import { stoppedMembersToMove } from '../plan/recovery/start-elsewhere.js'
import { type Item, membersIn, type Renewal } from '../plan/stage.js'
import { fullDatabases } from '../plan/warnings/risks.js'
import { formatDuration } from '../time/format.js'
import type { Live } from '../time/live.js'
import type { RestoreWork } from './restore-work.js'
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
export interface Materials {
  certificateFor(member: Member): Promise<CertificatePair>
  /** Returns a pair for a member in another tool's layout. The same request gets the same pair. */
  issue(member: Member, request: NewPair['request']): Promise<CertificatePair>
  /** Returns the archive of a release (X.Y.Z) for a host whose `uname -m` prints `machine`. */
  archiveFor(machine: string, version: string): Promise<ReleaseArchive>
}

/** A host, with its member and its site. */
export interface HostContext {
  readonly member: Member
  /** The member with the address that it has now. The roll of this step may change that. */
  readonly currentMember: Member
  /** With the layout that this step gives the member, if it gives it one. */
  readonly site: Site
  /** `uname -m`. */
  readonly machine: string
  /** Returns the member's planned unit. Throws Error for a plan that writes no units, such as a backup. */
  readonly unit: () => PlannedUnit
}

/** Everything that executors need for one step of a run. */
export interface ApplyContext {
  readonly desired: Desired
  /** The hosts and the cluster as they were when the plan was made. */
  readonly observed: Observed
  readonly plan: Pick<ReadyPlan, 'stages' | 'upgrade'>
  /** A clause for failures that describes the state before this step has changed anything. */
  readonly unchangedState: string
  /** In the order of `hosts`. */
  readonly hosts: readonly HostContext[]
  /** The sites with sessions that keep working after a cancel, to finish or revert what was begun. */
  readonly cleanupSites: readonly Site[]
  readonly materials: Materials
  readonly startedAt: Date
  /** Writes a line to the log. */
  readonly say: (line: string) => void
  /** Adds a notice to the job's annotations. */
  readonly notice: (text: string) => void
  /** Adds a warning to the job's annotations. */
  readonly warn: (text: string) => void
  /** Records a change in the host's journal. Never rejects, because the change is already done. */
  readonly audit: (host: HostContext, what: string) => Promise<void>
  /** The progress line. */
  readonly live: Pick<Live, 'set' | 'clear'>
  /** Runs work in a log group with this title. */
  readonly part: <T>(title: string, work: () => Promise<T>) => Promise<T>
  /** Marks the run as having changed hosts. Called before a stage writes. */
  readonly markChanged: () => void
  /** Runs an engine on the hosts, with the canary and the listeners. Throws RollFailure. */
  readonly runEngine: RunEngine
  /** Gives the verdict on the whole cluster. Throws Failure if it is not healthy. */
  readonly verify: () => Promise<void>
  /** Encrypts the runner's copy of a snapshot for the recipients in `snapshot-encrypt-to`. */
  readonly seal: Seal
  /** Runs `after-member` for a member that a restore had stopped. Throws Failure. */
  readonly afterRestore: (member: Member) => Promise<unknown>
  /** Only a restore has it. */
  readonly restore?: RestoreWork
  /** Records results for the report. */
  readonly keep: {
    snapshot(taken: Snapshot): void
    rolled(result: RollResult): void
    putBack(members: readonly string[]): void
    /** The time in which no member served, in milliseconds. */
    downtime(ms: number): void
  }
  /** Aborted when the run is cancelled. */
  readonly signal: AbortSignal
}

/** The members that the engine watches, if they are not those of the plan. */
export interface Bystanders {
  /** Members whose health is checked. */
  readonly asked: readonly Member[]
  /** Members that are down. The engine does not wait for their answers. */
  readonly gone?: readonly Member[]
}

export type RunEngine = <T>(
  task: RollTask,
  engine: Engine<T>,
  rules?: RollRules,
  bystanders?: Bystanders,
) => Promise<T>

/** Pairs each item with the host of its member, in the order of the items. */
export const withHosts = <I extends Item>(
  { hosts }: Pick<ApplyContext, 'hosts'>,
  items: readonly I[],
): readonly { readonly item: I; readonly host: HostContext }[] =>
  items.map((item) => {
    const host = hosts.find(({ member }) => member.name === item.member)
    if (!host) throw new Error(`there is no host for ${item.member}`)
    return { item, host }
  })

/** Joins the names of the hosts' members with commas. */
export const namesOfHosts = (hosts: readonly Pick<HostContext, 'member'>[]): string =>
  hosts.map(({ member }) => member.name).join(', ')

type TaskInput = Pick<ApplyContext, 'desired' | 'observed' | 'plan'>

/** Builds the engine's task for the members that the plan restarts. */
export const rollTask = ({ desired, observed, plan }: TaskInput): RollTask => {
  const rolling = membersIn(plan.stages, 'roll')
  const { cluster } = observed
  // Without a quorum a member's listed address is uncertain, so the list is corrected in any case.
  const moved =
    cluster === undefined ? stoppedMembersToMove(desired, observed) : findMovedMembers(desired, observed)
  const addressChange = ({ name, peerUrl: to }: Member): Pick<RollTask['members'][number], 'moves'> => {
    const row = moved.find(({ member }) => member.name === name)?.row
    return row === undefined || !rolling.includes(name)
      ? {}
      : { moves: { id: row.id, from: row.peerUrls[0] ?? to, to } }
  }
  return {
    members: desired.members.map((member) => ({
      ...addressChange(member),
      name: member.name,
      votes: isVoter(observed, member),
      mendsLinks: linksMendedBy(desired, observed, member),
      version: desired.release.version,
      roll: rolling.includes(member.name),
      unconfirmed: isUnconfirmed(observed, member.name),
      ...outdatedFlag(observed, member.name),
    })),
    clusterId: cluster?.clusterId ?? '',
    quotaBytes: databaseQuota(desired),
    full: fullDatabases(observed),
    minorUpgrade: plan.upgrade?.minor ?? false,
  }
}

/**
 * Builds the engine's task for confirming or reverting the changes of an earlier run. If the plan is to bring
 * members back, the task is a renewal: there may be no quorum to return the member list.
 */
export const leftoversTask = (input: TaskInput): RollTask => ({
  ...rollTask(input),
  ...(bringsMembersBack(input.plan) ? { act: 'renew' as const } : {}),
})

/** Builds the engine's task for renewing certificates. `observed` may be from before a roll. */
export const renewalTask = (
  {
    desired: { members },
    observed,
  }: Pick<ApplyContext, 'observed'> & { desired: Pick<ApplyContext['desired'], 'members'> },
  renewals: readonly Renewal[],
): RollTask => ({
  members: members.map((member) => {
    const { name } = member
    const renewal = renewals.find((item) => item.member === name)
    return {
      name,
      votes: isVoter(observed, member),
      // Any version will do: the process must only stay the same, and a roll may have upgraded it.
      version: '',
      roll: renewal !== undefined,
      cutOff: renewal?.cutOff ?? false,
      unconfirmed: isUnconfirmed(observed, name),
      ...outdatedFlag(observed, name),
    }
  }),
  act: 'renew',
  clusterId: observed.cluster?.clusterId ?? '',
  quotaBytes: undefined,
  full: fullDatabases(observed),
  minorUpgrade: false,
})

/** Builds the engine's task for defragmenting the members of these items. */
export const defragmentTask = (
  { desired: { members }, observed }: Pick<TaskInput, 'desired' | 'observed'>,
  items: readonly Item[],
): RollTask => ({
  members: members.map((member) => ({
    name: member.name,
    votes: isVoter(observed, member),
    version: '',
    roll: items.some((item) => item.member === member.name),
    ...outdatedFlag(observed, member.name),
  })),
  act: 'defragment',
  clusterId: observed.cluster?.clusterId ?? '',
  quotaBytes: undefined,
  full: fullDatabases(observed),
  minorUpgrade: false,
})

/** Members that join (with their peer URL), leave (with their ID), or have their data moved. */
export type ChangingMembers = readonly (Pick<RollTask['members'][number], 'joins' | 'leaves'> & {
  readonly member: Member
})[]

/** Builds the engine's task for adding, removing or moving members. `staying` are all other members. */
export const memberTask = (
  { desired, observed }: Pick<TaskInput, 'desired' | 'observed'>,
  act: 'join' | 'remove' | 'move',
  { staying, moving }: { readonly staying: readonly Member[]; readonly moving: ChangingMembers },
): RollTask => {
  const { version } = desired.release
  return {
    members: [
      ...staying.map((member) => ({
        name: member.name,
        votes: isVoter(observed, member),
        version,
        roll: false,
        ...outdatedFlag(observed, member.name),
      })),
      ...moving.map(({ member, ...how }) => ({
        name: member.name,
        ...how,
        votes: act !== 'join' && isVoter(observed, member),
        version,
        roll: true,
        // A joining member starts with empty data, so its member list cannot be outdated.
        ...(act === 'join' ? {} : outdatedFlag(observed, member.name)),
      })),
    ],
    act,
    clusterId: observed.cluster?.clusterId ?? '',
    quotaBytes: undefined,
    full: fullDatabases(observed),
    minorUpgrade: false,
  }
}

/** Returns `isOld` for a member whose raft uses an outdated member list. Such a member must not lead. */
const outdatedFlag = (observed: Observed, name: string): Pick<RollTask['members'][number], 'isOld'> =>
  oldMembersIn(observed).some(({ member }) => member === name) ? { isOld: true } : {}

/** Checks whether a member votes. Every member does, unless the member list shows it as a learner. */
const isVoter = ({ cluster }: ApplyContext['observed'], { peerUrl }: Member): boolean =>
  (cluster && listedAt(cluster, peerUrl))?.isLearner !== true

/** Checks whether an earlier run left an unconfirmed change on a member's host. */
const isUnconfirmed = ({ hosts }: ApplyContext['observed'], name: string): boolean =>
  hosts.some(({ member, unconfirmed }) => member === name && unconfirmed === true)

/** Adds a clause about the state of the hosts to a Failure. Returns any other error unchanged. */
export const withState = (error: unknown, state: string): unknown =>
  error instanceof Failure ? error.withState(state) : error

/** Runs work on all hosts at once and waits for all. Throws every failure together, with `state` added. */
export const onAllHosts = async (
  hosts: readonly HostContext[],
  state: string,
  work: (host: HostContext) => Promise<void>,
  signal: AbortSignal,
): Promise<void> => {
  try {
    await awaitAll(hosts.map(work), { signal })
  } catch (error) {
    throw withState(error, state)
  }
}

/** Waits for all promises, even if one fails, then throws one error that names every failure. */
export const awaitAll = async (
  works: readonly Promise<void>[],
  { where, signal }: { readonly where?: string; readonly signal: AbortSignal },
): Promise<void> => {
  const outcomes = await Promise.allSettled(works)
  const reasons = outcomes.flatMap((outcome) =>
    outcome.status === 'rejected' ? [outcome.reason as unknown] : [],
  )
  // Work that a cancel prevented is not listed next to real failures.
  const stopped = reasons.filter((reason) => signal.aborted && reason === signal.reason)
  const failed =
    stopped.length < reasons.length
      ? reasons.filter((reason) => !stopped.includes(reason))
      : stopped.slice(0, 1)
  if (failed.length <= 1) {
    if (failed.length === 1) throw failed[0]
    return
  }
  throw new Failure({
    what: `${failed.length} ${where === undefined ? 'hosts' : 'steps'} failed`,
    where,
    each: failed.map(errorSentence),
    cause: new AggregateError(failed),
  })
}

/** Waits for all promises, even if one fails, then throws the first failure. */
export const awaitAllThenThrowFirst = async (works: readonly Promise<void>[]): Promise<void> => {
  const failed = (await Promise.allSettled(works)).find((outcome) => outcome.status === 'rejected')
  if (failed) throw failed.reason
}

/** Runs work on a host, then logs `what` ("stage: done") with the time that it took. */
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
