import type { Desired } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import type { Observed } from '../cluster/observed.js'
import type { Engine } from '../engine/engine.js'
import type { RollResult, RollTask } from '../engine/port.js'
import type { RollRules } from '../engine/work.js'
import { quotaOf } from '../etcd/flags.js'
import { Failure, sentenceOf } from '../failure.js'
import type { Seal } from '../host/snapshot.js'
import { linksMendedBy } from '../plan/change/links.js'
import { movedIn } from '../plan/members/moved.js'
import { oldMembersIn } from '../plan/members/old.js'
import { waitingElsewhere } from '../plan/members/start-elsewhere.js'
import { listedAt } from '../plan/membership.js'
import { bringsMembersBack, type PlannedUnit, type ReadyPlan } from '../plan/plan.js'
import { fullDatabases } from '../plan/risks.js'
import { type Item, membersIn, type Renewal } from '../plan/stage.js'
import type { HostSession } from '../ssh/port.js'
import { formatDuration } from '../time/format.js'
import type { Live } from '../time/live.js'
import type { Snapshot } from './snapshot.js'

/** A certificate and its key, as PEM. */
export interface CertificatePair {
  readonly certificatePem: string
  /** Secret; behind a function, so that printing the object never shows it. */
  readonly privateKeyPem: () => string
}

/** A release archive on the runner. */
export interface ReleaseArchive {
  readonly path: string
  /** Lower-case hex of the whole file. */
  readonly sha256: string
  /** Bytes. */
  readonly size: number
  /** As release names have it: amd64, arm64, ... */
  readonly arch: string
}

/** What steps need from the runner; each made when first asked for, once, whoever asks. */
export interface Materials {
  certificateFor(member: Member): Promise<CertificatePair>
  /** The archive of a release, X.Y.Z, for a host whose `uname -m` says `machine`. */
  archiveFor(machine: string, version: string): Promise<ReleaseArchive>
}

/** One host with what is known of it. */
export interface HostContext {
  readonly member: Member
  /** The member where it answers when this leg begins, which its restart may change. */
  readonly place: Member
  readonly session: HostSession
  /** `uname -m`. */
  readonly machine: string
  /** Returns the member's planned unit. Throws Error for a plan that writes no units, such as a backup. */
  readonly unit: () => PlannedUnit
}

/** What the executors of stages work with: one leg of a run. */
export interface ApplyContext {
  readonly desired: Desired
  /** As it was when the plan was made. */
  readonly observed: Observed
  readonly plan: Pick<ReadyPlan, 'stages' | 'upgrade'>
  /** What state things are in as long as nothing of this leg is done, one clause. */
  readonly untouched: string
  /** In the order of `hosts`. */
  readonly hosts: readonly HostContext[]
  /** Sessions that go on working after a cancel: what was begun has to be finished or taken back. */
  readonly steady: readonly HostSession[]
  readonly materials: Materials
  readonly startedAt: Date
  /** A line for the log. */
  readonly say: (line: string) => void
  /** What is worth an annotation. */
  readonly notice: (text: string) => void
  /** What should not stay as it is. */
  readonly warn: (text: string) => void
  /** A line for the host's own journal: what was changed there. Never rejects: a change that is done is not undone for it. */
  readonly audit: (host: HostContext, what: string) => Promise<void>
  /** What is waited for, or under way. */
  readonly live: Pick<Live, 'set' | 'clear'>
  /** Does work as a part of the run with this title. */
  readonly part: <T>(title: string, work: () => Promise<T>) => Promise<T>
  /** Called before anything writes more to a host than our own notes. */
  readonly touches: () => void
  /** Has the roll engine go its way over the hosts, with all that watches it. Throws RollFailure. */
  readonly conduct: Conduct
  /** Ends with the verdict on the whole cluster. Throws Failure where it is not healthy. */
  readonly verify: () => Promise<void>
  /** Encrypts what goes to the runner as a copy of a snapshot, to `snapshot-encrypt-to`. */
  readonly seal: Seal
  /** Keeps for the report what was done. */
  readonly keep: {
    snapshot(taken: Snapshot): void
    rolled(result: RollResult): void
    putBack(members: readonly string[]): void
  }
  /** Aborted when the run is cancelled. */
  readonly signal: AbortSignal
}

/** Whom the engine has to do with, where these are not the members of the plan. */
export interface Bystanders {
  /** They are asked how they are. */
  readonly asked: readonly Member[]
  /** They are down, and nobody waits for their answers. */
  readonly gone?: readonly Member[]
}

export type Conduct = <T>(
  task: RollTask,
  way: Engine<T>,
  rules?: RollRules,
  around?: Bystanders,
) => Promise<T>

/** Each item with the host that it is for, in the order of the items. */
export const hostsOf = <I extends Item>(
  { hosts }: Pick<ApplyContext, 'hosts'>,
  items: readonly I[],
): readonly { readonly item: I; readonly host: HostContext }[] =>
  items.map((item) => {
    const host = hosts.find(({ member }) => member.name === item.member)
    if (!host) throw new Error(`there is no host for ${item.member}`)
    return { item, host }
  })

type TaskInput = Pick<ApplyContext, 'desired' | 'observed' | 'plan'>

/** What the engine is to do for the members that the plan restarts. */
export const rollTask = ({ desired, observed, plan }: TaskInput): RollTask => {
  const rolling = membersIn(plan.stages, 'roll')
  const { cluster } = observed
  // Without a quorum nobody knows for sure where it is listed, so that the list is corrected in any case.
  const moved = cluster === undefined ? waitingElsewhere(desired, observed) : movedIn(desired, observed)
  const movesOf = ({ name, peerUrl: to }: Member): Pick<RollTask['members'][number], 'moves'> => {
    const row = moved.find(({ member }) => member.name === name)?.row
    return row === undefined || !rolling.includes(name)
      ? {}
      : { moves: { id: row.id, from: row.peerUrls[0] ?? to, to } }
  }
  return {
    members: desired.members.map((member) => ({
      ...movesOf(member),
      name: member.name,
      votes: isVoter(observed, member),
      mendsLinks: linksMendedBy(desired, observed, member),
      version: desired.release.version,
      roll: rolling.includes(member.name),
      unconfirmed: isUnconfirmed(observed, member.name),
      ...oldness(observed, member.name),
    })),
    clusterId: cluster?.clusterId ?? '',
    quotaBytes: quotaOf(desired),
    full: fullDatabases(observed),
    minorUpgrade: plan.upgrade?.minor ?? false,
  }
}

/** The same where nothing but leftovers is settled: without a quorum, which new certificates are to bring, nobody tells who is who. */
export const settlingTask = (of: TaskInput): RollTask => ({
  ...rollTask(of),
  ...(bringsMembersBack(of.plan) ? { act: 'renew' as const } : {}),
})

/** What the engine is to do for members that get another pair; what was observed may be from before a roll. */
export const renewalTask = (
  {
    desired: { members },
    observed,
  }: Pick<ApplyContext, 'observed'> & { desired: Pick<ApplyContext['desired'], 'members'> },
  renewals: readonly Renewal[],
): RollTask => ({
  members: members.map((of) => {
    const { name } = of
    const renewal = renewals.find(({ member }) => member === name)
    return {
      name,
      votes: isVoter(observed, of),
      // Any: its process has to stay the same, whatever it is, and a roll may have changed what was seen.
      version: '',
      roll: renewal !== undefined,
      cutOff: renewal?.cutOff ?? false,
      unconfirmed: isUnconfirmed(observed, name),
      ...oldness(observed, name),
    }
  }),
  act: 'renew',
  clusterId: observed.cluster?.clusterId ?? '',
  quotaBytes: undefined,
  full: fullDatabases(observed),
  minorUpgrade: false,
})

/** What the engine is to do for members whose databases are written anew. */
export const defragmentTask = (
  { desired: { members }, observed }: Pick<TaskInput, 'desired' | 'observed'>,
  items: readonly Item[],
): RollTask => ({
  members: members.map((of) => ({
    name: of.name,
    votes: isVoter(observed, of),
    version: '',
    roll: items.some(({ member }) => member === of.name),
    ...oldness(observed, of.name),
  })),
  act: 'defragment',
  clusterId: observed.cluster?.clusterId ?? '',
  quotaBytes: undefined,
  full: fullDatabases(observed),
  minorUpgrade: false,
})

/** Members that come, each with its peer URL, or go, each with its id. */
export type Moving = readonly (Pick<RollTask['members'][number], 'joins' | 'leaves'> & {
  readonly member: Member
})[]

/** What the engine is to do where members come, or go. `staying`: all others that are in the cluster meanwhile. */
export const memberTask = (
  { desired, observed }: Pick<TaskInput, 'desired' | 'observed'>,
  act: 'join' | 'remove' | 'move',
  { staying, moving }: { readonly staying: readonly Member[]; readonly moving: Moving },
): RollTask => {
  const { version } = desired.release
  return {
    members: [
      ...staying.map((of) => ({
        name: of.name,
        votes: isVoter(observed, of),
        version,
        roll: false,
        ...oldness(observed, of.name),
      })),
      ...moving.map(({ member, ...how }) => ({
        name: member.name,
        ...how,
        votes: act !== 'join' && isVoter(observed, member),
        version,
        roll: true,
        // Who joins began anew.
        ...(act === 'join' ? {} : oldness(observed, member.name)),
      })),
    ],
    act,
    clusterId: observed.cluster?.clusterId ?? '',
    quotaBytes: undefined,
    full: fullDatabases(observed),
    minorUpgrade: false,
  }
}

/** Whoever works with old members must not lead. */
const oldness = (observed: Observed, name: string): Pick<RollTask['members'][number], 'isOld'> =>
  oldMembersIn(observed).some(({ member }) => member === name) ? { isOld: true } : {}

/** Where no cluster tells, all that were asked for are. */
const isVoter = ({ cluster }: ApplyContext['observed'], { peerUrl }: Member): boolean =>
  (cluster && listedAt(cluster, peerUrl))?.isLearner !== true

const isUnconfirmed = ({ hosts }: ApplyContext['observed'], name: string): boolean =>
  hosts.some(({ member, unconfirmed }) => member === name && unconfirmed === true)

/** The same failure with the state that things are in; anything else as it is. */
export const withState = (error: unknown, state: string): unknown =>
  error instanceof Failure ? error.withState(state) : error

/** Does something on all hosts at once, waits for all of them, and fails with every failure named. `state`: what things are in then. */
export const onAll = async (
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

/** Waits for all of these, also where one fails, and fails with every failure named. */
export const awaitAll = async (
  works: readonly Promise<void>[],
  { where, signal }: { readonly where?: string; readonly signal: AbortSignal },
): Promise<void> => {
  const outcomes = await Promise.allSettled(works)
  const reasons = outcomes.flatMap((outcome) =>
    outcome.status === 'rejected' ? [outcome.reason as unknown] : [],
  )
  // What was only not begun, since the run was cancelled, is worth no line beside what went wrong.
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
    each: failed.map(sentenceOf),
    cause: new AggregateError(failed),
  })
}

/** Waits for all of these, also where one fails; rejects with the first failure. */
export const awaitAllThenThrowFirst = async (works: readonly Promise<void>[]): Promise<void> => {
  const failed = (await Promise.allSettled(works)).find((outcome) => outcome.status === 'rejected')
  if (failed) throw failed.reason
}

/** Does work on a host and says that it is done, and how long it took. `what`: "stage: done". */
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
