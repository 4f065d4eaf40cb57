import type { RolloutPhase } from '../cluster/roll/phase.js'
import type { HealthBaseline } from '../cluster/roll/restarts.js'
import type { HealthFinding } from '../health/finding.js'
import type { Unchecked } from '../health/verdict.js'
import { CrashWatch } from './crash-watch.js'
import {
  type judgeCluster,
  type judgeMember,
  type MemberRequirements,
  judgeLinks,
  linksRepairedBy,
} from './gates.js'
import {
  type ClusterView,
  type RollTask,
  type RollPolicy,
  type RollResult,
  type ClusterDriver,
  type CurrentPhase,
  type RollListener,
  describeRefusal,
  type Verdict,
  type MemberView,
  type HostReading,
} from './port.js'
import { findLeader, findMember, isOutsideCluster } from './view.js'

export type Next =
  | { readonly kind: 'next'; readonly member: string }
  /** No member may be changed now, because of `member`. */
  | { readonly kind: 'blocked'; readonly member: string; readonly reason: string }
  | { readonly kind: 'finished' }

export interface Unhealthy {
  readonly member: string
  readonly reason: string
}

export const describeUnhealthy = (sick: readonly Unhealthy[]): string =>
  sick.map((one) => describeRefusal(one)).join('; ')

/**
 * Chooses the next member to restart: an unhealthy one first, then followers whose restart repairs a
 * connection, then the other followers in the order of `hosts`, and the leader last.
 *
 * No member is chosen while another voter is unhealthy. The exception is a member that is down anyway,
 * because restarting it costs no vote. `done` names the finished members, `sick` all unhealthy voters.
 */
export const nextMember = (
  view: ClusterView,
  task: RollTask,
  done: readonly string[],
  sick: readonly Unhealthy[],
): Next => {
  const waiting = task.members
    .filter(({ name, roll }) => roll && !done.includes(name))
    .map(({ name }) => name)
  if (waiting.length === 0) return { kind: 'finished' }
  const repairsLinks = (candidate: string): boolean =>
    linksRepairedBy(task.members.find(({ name }) => name === candidate)) !== undefined
  if (sick.length > 0) {
    const repairable = sick.find(
      ({ member }) => waiting.includes(member) && (sick.length === 1 ? hostResponds : isDown)(view, member),
    )
    if (repairable) return { kind: 'next', member: repairable.member }
    return { kind: 'blocked', ...(sick.find(({ member }) => !waiting.includes(member)) ?? sick[0]!) }
  }
  const leader = findLeader(view)?.name
  const followers = waiting.filter((name) => name !== leader)
  const member = followers.find(repairsLinks) ?? followers[0] ?? waiting[0]!
  return { kind: 'next', member }
}

const hostResponds = (view: ClusterView, name: string): boolean =>
  !['', undefined].includes(activeState(view, name))

const isDown = (view: ClusterView, name: string): boolean =>
  ['failed', 'inactive'].includes(activeState(view, name) ?? '') ||
  (findMember(view, name)?.subState ?? '').startsWith('auto-restart')

const activeState = (view: ClusterView, name: string): string | undefined =>
  findMember(view, name)?.activeState

/** The decisions of a roll. The rest of the engine only carries them out. */
export interface RollRules {
  readonly judgeMember: typeof judgeMember
  readonly judgeCluster: typeof judgeCluster
  readonly nextMember: typeof nextMember
}

/** The comparison of one member's health before and after its restart. */
export interface HealthWatch {
  readonly member: string
  readonly baseline: HealthBaseline
  unchecked: readonly Unchecked[]
  /** The reading after the restart. It is reused for as long as it shows no new error. */
  reading?: HostReading | undefined
  /** The finding of a closed client port that the last comparison tolerated. */
  closedPort?: HealthFinding | undefined
}

/** The state of one pass of the engine over the members. */
export interface EngineState {
  readonly task: RollTask
  readonly policy: RollPolicy
  readonly driver: ClusterDriver
  readonly signal: AbortSignal
  readonly rules: RollRules
  readonly listener: RollListener
  /** Member IDs by name, from the first observation. */
  readonly ids: Map<string, string>
  /** Members that this run has changed and confirmed, in order. */
  readonly rolled: string[]
  /** Members that this run reverted because an earlier run left them unconfirmed. */
  readonly revertedLeftovers: string[]
  /** The time of the cancel on the driver's clock; undefined if there was none. */
  cancelledAt: number | undefined
  /** The leader's raft index at the last observation. */
  leaderIndex: string | undefined
  /** The last observation, kept until the next action or wait. */
  cachedView: ViewWithIndex | undefined
  /** The first member that has made a wait of this turn fail by being slow, not down. */
  slowMember?: string | undefined
  /** The first member that was still starting when a wait of this turn timed out. */
  startingMember?: string | undefined
  /** Set for each turn that restarts a member. */
  healthWatch?: HealthWatch
  /** The baselines that are known to be in marker files, by member. */
  readonly savedBaselines: Map<string, HealthBaseline>
  hasLoadedBaselines?: true
  /** The comparisons to repeat after `after-member`, by member. */
  readonly deferredWatches: Map<string, HealthWatch>
  readonly crashWatch: CrashWatch
  /** The phase in progress, set by `enterPhase`. */
  currentPhase: CurrentPhase | undefined
}

export const createState = (
  task: RollTask,
  policy: RollPolicy,
  driver: ClusterDriver,
  signal: AbortSignal,
  rules: RollRules,
  listener: RollListener,
): EngineState => {
  const work: EngineState = {
    task,
    policy,
    signal,
    rules,
    listener,
    driver: watchActions(driver, () => {
      work.cachedView = undefined
    }),
    ids: new Map(),
    savedBaselines: new Map(),
    deferredWatches: new Map(),
    crashWatch: new CrashWatch(task),
    rolled: [],
    revertedLeftovers: [...(task.undone ?? [])],
    cancelledAt: signal.aborted ? driver.now() : undefined,
    leaderIndex: undefined,
    cachedView: undefined,
    currentPhase: undefined,
  }
  signal.addEventListener('abort', () => (work.cancelledAt ??= driver.now()), { once: true })
  return work
}

/**
 * Wraps the driver so that `onAction` runs before every call that changes something or takes time.
 * Observations and the user's hooks do not trigger `onAction`; `callHook` in end-of-turn.ts handles those.
 */
const watchActions = (driver: ClusterDriver, onAction: () => void): ClusterDriver => {
  const { health, turns } = driver
  const action =
    <Args extends unknown[], Result>(method: (...args: Args) => Result) =>
    (...args: Args): Result => {
      onAction()
      return method.apply(driver, args)
    }
  return {
    now: () => driver.now(),
    say: (line) => driver.say(line),
    writeGap: () => driver.writeGap(),
    noteRestart: (member) => driver.noteRestart(member),
    observe: (closely) => driver.observe(closely),
    hook: (when, member) => driver.hook(when, member),
    ...(driver.hasCrashed && { hasCrashed: driver.hasCrashed.bind(driver) }),
    sleep: action(driver.sleep),
    hashKv: action(driver.hashKv),
    moveLeader: action(driver.moveLeader),
    arm: action(driver.arm),
    swap: action(driver.swap),
    restart: action(driver.restart),
    disarm: action(driver.disarm),
    revert: action(driver.revert),
    requireRoomToDefragment: action(driver.requireRoomToDefragment),
    defragment: action(driver.defragment),
    addLearner: action(driver.addLearner),
    found: action(driver.found),
    promote: action(driver.promote),
    readdress: action(driver.readdress),
    remove: action(driver.remove),
    lastWords: action(driver.lastWords),
    audit: action(driver.audit),
    turns: { ...turns, save: action(turns.save), delete: action(turns.delete) },
    ...(driver.leftChange && { leftChange: action(driver.leftChange) }),
    ...(driver.dependentsDown && { dependentsDown: action(driver.dependentsDown) }),
    ...(driver.dependentsLeftDown && { dependentsLeftDown: action(driver.dependentsLeftDown) }),
    connectedPeers: action(driver.connectedPeers),
    ...(driver.oldMembers && { oldMembers: action(driver.oldMembers) }),
    ...(health && {
      health: {
        read: action(health.read),
        load: action(health.load),
        save: action(health.save),
        delete: action(health.delete),
        markerPath: health.markerPath,
      },
    }),
  }
}

/**
 * A view of the cluster, with the leader's raft index at the previous observation. Members must have applied
 * that index by now.
 */
export interface ViewWithIndex {
  readonly view: ClusterView
  readonly index: string | undefined
  /** The members whose hosts were queried too; undefined means all. */
  readonly closely: readonly string[] | undefined
}

/**
 * Returns a view of the cluster, with the leader's raft index at the previous observation. Also queries the
 * hosts in `closely`, by default all. Reuses the last observation if it covers those hosts and no action or
 * wait has followed. Throws if nothing can be queried.
 */
export const observe = async (work: EngineState, closely?: readonly string[]): Promise<ViewWithIndex> => {
  if (work.cachedView && coversHosts(work.cachedView, closely)) return work.cachedView
  const view = await work.crashWatch.observe(work.driver, closely)
  const index = work.leaderIndex
  work.leaderIndex = findLeader(view)?.status?.raftIndex ?? index
  work.listener.looked?.(view)
  work.cachedView = { view, index, closely }
  return work.cachedView
}

/** The longest call, in milliseconds, after which the preceding observation is still valid. */
const BRIEF_MS = 500

/**
 * Runs `call`, and keeps the cached observation if the call took at most half a second, because a new
 * observation puts load on every member. The call must leave the members running as they are. Do not use this
 * right before a restart, which needs a fresh observation.
 */
export const callKeepingCachedView = async <T>(work: EngineState, call: () => Promise<T>): Promise<T> => {
  const { cachedView, driver } = work
  const began = driver.now()
  const result = await call()
  if (driver.now() - began <= BRIEF_MS) work.cachedView = cachedView
  return result
}

/** Marks a member's rollback timer as stopped in the cached observation, if there is one. */
export const noteConfirmed = (work: EngineState, member: string): void => {
  if (!work.cachedView) return
  const { view } = work.cachedView
  const members = view.members.map((seen) => (seen.name === member ? { ...seen, armed: false } : seen))
  work.cachedView = { ...work.cachedView, view: { ...view, members } }
}

const coversHosts = ({ closely: seen }: ViewWithIndex, closely: readonly string[] | undefined): boolean =>
  seen === undefined || (closely?.every((name) => seen.includes(name)) ?? false)

/** Returns the members that need no more work: changed by this run, or up to date already. */
export const doneMembers = ({ task, rolled }: EngineState): readonly string[] =>
  task.members.filter(({ name, roll }) => !roll || rolled.includes(name)).map(({ name }) => name)

export const remainingMembers = (work: EngineState): readonly string[] => {
  const done = doneMembers(work)
  return work.task.members.map(({ name }) => name).filter((name) => !done.includes(name))
}

export const successResult = ({ rolled }: EngineState): RollResult => ({
  rolled: [...rolled],
  reverted: undefined,
  untouched: [],
})

/**
 * Returns the option of `waitFor` that says which hosts to query besides etcd. All hosts are queried before
 * the first member's change and after the last, because an earlier run may have left a revert timer. None are
 * in between, because the locks keep other runs out.
 */
export const hostsToQuery = (work: EngineState): { readonly closely?: readonly string[] } =>
  work.rolled.length > 0 && remainingMembers(work).length > 0 ? { closely: [] } : {}

/** Returns the version that a member must serve afterwards; empty means any. */
export const targetVersion = ({ task }: EngineState, member: string): string =>
  task.members.find(({ name }) => name === member)?.version ?? ''

export const memberRequirements = ({ task, ids }: EngineState, member: string): MemberRequirements => ({
  name: member,
  clusterId: task.clusterId,
  memberId: ids.get(member),
  version: task.members.find(({ name }) => name === member)?.version,
})

export const judgeAllExcept =
  (work: EngineState, except: readonly string[]) =>
  (view: ClusterView, index: string | undefined): Verdict =>
    work.rules.judgeCluster(view, { task: work.task, ids: work.ids, done: doneMembers(work), except, index })

/** Returns the gate before a member's change. The faults of a member do not block its own repair. */
export const judgeBeforeChange = (work: EngineState, member: string, sick: readonly string[]) => {
  const isRepair = work.task.members.some(({ name, wasDown }) => name === member && wasDown)
  return judgeAllExcept(work, isRepair ? [member, ...sick] : sick)
}

/**
 * Returns a health check of one member and its peer connections, for repeated use. The check also fails if
 * etcd is no longer `want.process` or, without that, the first process that passed. For a member in `sick`,
 * it ignores `want.process` and the connections: that member may need a restart, and a revert would only make
 * it unhealthy again.
 */
export const steadyMemberCheck = (
  work: EngineState,
  want: MemberRequirements,
  sick: readonly string[] = [],
) => {
  let process = sick.includes(want.name) ? undefined : want.process
  return (view: ClusterView, index: string | undefined): Verdict => {
    const verdict = work.rules.judgeMember(view, { ...want, process, index })
    const seen = findMember(view, want.name)
    if (!verdict.ok || !seen) return verdict
    process ??= { pid: seen.mainPid, restarts: seen.restarts }
    return sick.includes(want.name) ? verdict : judgeMemberLinks(work, want.name, view)
  }
}

/** Checks the connections from and to a member, and blames that member whichever end reports a failure. */
const judgeMemberLinks = (work: EngineState, member: string, view: ClusterView): Verdict => {
  const { task, ids } = work
  const done = [...doneMembers(work), member]
  const verdict = judgeLinks(view, { members: task.members, ids, done, except: [], of: member })
  if (verdict.ok) return verdict
  return { ...verdict, reason: describeRefusal(verdict, member), member, condition: 'links up' }
}

/** Returns every member that is unhealthy in this view, whatever version it serves. */
export const unhealthyMembers = (
  work: EngineState,
  view: ClusterView,
  index: string | undefined,
): Unhealthy[] =>
  work.task.members.flatMap(({ name }) => {
    const want = { name, clusterId: work.task.clusterId, memberId: work.ids.get(name), index }
    const verdict = work.rules.judgeMember(view, want)
    return verdict.ok ? [] : [{ member: name, reason: verdict.reason }]
  })

/**
 * Starts a phase of a member, or of the cluster if `member` is empty, unless it is the current one. Ends the
 * previous phase as successful.
 */
export const enterPhase = (
  work: EngineState,
  member: string,
  phase: RolloutPhase,
  at = work.driver.now(),
): void => {
  if (work.currentPhase?.member === member && work.currentPhase.phase === phase) return
  endPhase(work, true, at)
  work.currentPhase = { member, phase, from: at }
  work.listener.began?.(member, phase)
}

export const endPhase = (work: EngineState, ok: boolean, at = work.driver.now()): void => {
  const { currentPhase, listener } = work
  work.currentPhase = undefined
  if (!currentPhase) return
  const { member, phase, from, verdict } = currentPhase
  const summary = verdict && {
    ok: verdict.ok,
    condition: verdict.ok ? '' : (verdict.condition ?? ''),
    reason: verdict.ok ? '' : describeRefusal(verdict, member),
  }
  listener.ended?.({ member, phase, from, to: at, ok, ...(summary ? { verdict: summary } : {}) })
}

export const recordVerdict = (work: EngineState, verdict: Verdict): void => {
  if (work.currentPhase) work.currentPhase.verdict = verdict
  work.listener.waiting?.(verdict.ok ? '' : describeRefusal(verdict, work.currentPhase?.member))
}

/**
 * Returns the voters that serve in this view. Removed members are excluded: they respond like voters for
 * about another second (etcd server/etcdserver/server.go, applyConfChange).
 */
export const servingVoters = (work: EngineState, { members }: ClusterView): readonly MemberView[] => {
  const done = doneMembers(work)
  const away = work.task.members.filter((member) => isOutsideCluster(member, done)).map(({ name }) => name)
  return members.filter(
    ({ name, ready, status }) => ready && status && !status.isLearner && !away.includes(name),
  )
}
