// The state that all steps of a rollout share, and the helpers that read and update it: the choice of the
// next member, cached observations, health checks, and phases (the named steps that progress reports show).

import type { RolloutPhase } from '../cluster/roll/phase.js'
import type { HealthBaseline } from '../cluster/roll/restarts.js'
import type { HealthFinding } from '../health/finding.js'
import type { Unchecked } from '../health/verdict.js'
import { CrashWatch } from './crash-watch.js'
import {
  type checkCluster,
  type checkMember,
  type MemberRequirements,
  checkLinks,
  linksRepairedBy,
} from './gates.js'
import {
  type ClusterView,
  type RolloutTask,
  type RolloutPolicy,
  type RolloutResult,
  type ClusterDriver,
  type CurrentPhase,
  type RolloutListener,
  describeFailedCheck,
  type Verdict,
  type MemberView,
  type HostSample,
} from './driver.js'
import { findLeader, findMember, isOutsideCluster } from './view.js'

export type NextMember =
  | { readonly kind: 'next'; readonly member: string }
  /** No member may be changed now, because of `member`. */
  | { readonly kind: 'blocked'; readonly member: string; readonly reason: string }
  | { readonly kind: 'finished' }

export interface Unhealthy {
  readonly member: string
  readonly reason: string
}

export const describeUnhealthy = (unhealthy: readonly Unhealthy[]): string =>
  unhealthy.map((one) => describeFailedCheck(one)).join('; ')

/**
 * Chooses the next member to restart: an unhealthy one first, then followers whose restart repairs a
 * connection, then the other followers in the order of `hosts`, and the leader last.
 *
 * An unhealthy voter blocks all other members. A member that is down can still be chosen, because restarting
 * it costs no vote. `done` lists the finished members, and `unhealthy` all unhealthy voters.
 */
export const nextMember = (
  view: ClusterView,
  task: RolloutTask,
  done: readonly string[],
  unhealthy: readonly Unhealthy[],
): NextMember => {
  const waiting = task.members
    .filter(({ name, needsChange }) => needsChange && !done.includes(name))
    .map(({ name }) => name)
  if (waiting.length === 0) return { kind: 'finished' }
  const repairsLinks = (candidate: string): boolean =>
    linksRepairedBy(task.members.find(({ name }) => name === candidate)) !== undefined
  if (unhealthy.length > 0) {
    const repairable = unhealthy.find(
      ({ member }) =>
        waiting.includes(member) && (unhealthy.length === 1 ? hostResponds : isDown)(view, member),
    )
    if (repairable) return { kind: 'next', member: repairable.member }
    return {
      kind: 'blocked',
      ...(unhealthy.find(({ member }) => !waiting.includes(member)) ?? unhealthy[0]!),
    }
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

/** The decisions of a rollout, which differ by operation. The rest of the engine only applies them. */
export interface RolloutRules {
  readonly checkMember: typeof checkMember
  readonly checkCluster: typeof checkCluster
  readonly nextMember: typeof nextMember
}

/** The comparison of one member's health before and after its restart. */
export interface BaselineCheck {
  readonly member: string
  readonly baseline: HealthBaseline
  /** The health rules that could not be evaluated, before or after the restart. */
  unchecked: readonly Unchecked[]
  /** The host readings after the restart. They are reused for as long as they show no new error. */
  sampleAfterRestart?: HostSample | undefined
  /** The finding of a closed client port that the last comparison tolerated. */
  closedPortFinding?: HealthFinding | undefined
}

/** The state of one pass of the engine over the members. */
export interface EngineState {
  readonly task: RolloutTask
  readonly policy: RolloutPolicy
  readonly driver: ClusterDriver
  readonly signal: AbortSignal
  readonly rules: RolloutRules
  readonly listener: RolloutListener
  /** Member IDs by name, from the first observation. */
  readonly ids: Map<string, string>
  /** Members that this run has changed and confirmed, in order. */
  readonly finishedMembers: string[]
  /** Members that this run rolled back because an earlier run left them unconfirmed. */
  readonly rolledBackUnconfirmed: string[]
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
  baselineCheck?: BaselineCheck
  /** The baselines that are known to be in marker files, by member. */
  readonly savedBaselines: Map<string, HealthBaseline>
  hasLoadedBaselines?: true
  /** The comparisons to repeat after `after-member`, by member. */
  readonly checksAfterHook: Map<string, BaselineCheck>
  readonly crashWatch: CrashWatch
  /** The phase in progress, set by `enterPhase`. */
  currentPhase: CurrentPhase | undefined
}

export const createState = (
  task: RolloutTask,
  policy: RolloutPolicy,
  driver: ClusterDriver,
  signal: AbortSignal,
  rules: RolloutRules,
  listener: RolloutListener,
): EngineState => {
  const engine: EngineState = {
    task,
    policy,
    signal,
    rules,
    listener,
    driver: watchActions(driver, () => {
      engine.cachedView = undefined
    }),
    ids: new Map(),
    savedBaselines: new Map(),
    checksAfterHook: new Map(),
    crashWatch: new CrashWatch(task),
    finishedMembers: [],
    rolledBackUnconfirmed: [...(task.rolledBack ?? [])],
    cancelledAt: signal.aborted ? driver.now() : undefined,
    leaderIndex: undefined,
    cachedView: undefined,
    currentPhase: undefined,
  }
  signal.addEventListener('abort', () => (engine.cancelledAt ??= driver.now()), { once: true })
  return engine
}

/**
 * Wraps the driver so that `onAction` runs before every call that changes something or takes time.
 * Observations and the user's hooks do not trigger `onAction`; `callHook` in end-of-turn.ts handles those.
 */
const watchActions = (driver: ClusterDriver, onAction: () => void): ClusterDriver => {
  const { health, turnMarkers } = driver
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
    observe: (queryHosts) => driver.observe(queryHosts),
    runHook: (when, member) => driver.runHook(when, member),
    ...(driver.hasCrashed && { hasCrashed: driver.hasCrashed.bind(driver) }),
    sleep: action(driver.sleep),
    compareData: action(driver.compareData),
    moveLeader: action(driver.moveLeader),
    startRollbackTimer: action(driver.startRollbackTimer),
    swapFiles: action(driver.swapFiles),
    restart: action(driver.restart),
    rememberRestart: action(driver.rememberRestart),
    confirmChange: action(driver.confirmChange),
    rollBack: action(driver.rollBack),
    requireRoomToDefragment: action(driver.requireRoomToDefragment),
    defragment: action(driver.defragment),
    addLearner: action(driver.addLearner),
    startNewMember: action(driver.startNewMember),
    promote: action(driver.promote),
    updatePeerUrls: action(driver.updatePeerUrls),
    remove: action(driver.remove),
    readExitReason: action(driver.readExitReason),
    audit: action(driver.audit),
    turnMarkers: { ...turnMarkers, save: action(turnMarkers.save), delete: action(turnMarkers.delete) },
    ...(driver.inspectUnconfirmed && { inspectUnconfirmed: action(driver.inspectUnconfirmed) }),
    ...(driver.awaitDependents && { awaitDependents: action(driver.awaitDependents) }),
    ...(driver.startLeftoverDependents && {
      startLeftoverDependents: action(driver.startLeftoverDependents),
    }),
    connectedPeers: action(driver.connectedPeers),
    ...(driver.compareMembership && { compareMembership: action(driver.compareMembership) }),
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
  readonly leaderIndex: string | undefined
  /** The members whose hosts were queried too; undefined means all. */
  readonly queryHosts: readonly string[] | undefined
}

/**
 * Returns a view of the cluster, with the leader's raft index at the previous observation. Also queries the
 * hosts in `queryHosts`, by default all. Reuses the last observation if it covers those hosts and no action
 * or wait has followed. Throws if nothing can be queried.
 */
export const observe = async (
  engine: EngineState,
  queryHosts?: readonly string[],
): Promise<ViewWithIndex> => {
  if (engine.cachedView && coversHosts(engine.cachedView, queryHosts)) return engine.cachedView
  const view = await engine.crashWatch.observe(engine.driver, queryHosts)
  const previousIndex = engine.leaderIndex
  engine.leaderIndex = findLeader(view)?.status?.raftIndex ?? previousIndex
  engine.listener.observed?.(view)
  engine.cachedView = { view, leaderIndex: previousIndex, queryHosts }
  return engine.cachedView
}

/** The longest call, in milliseconds, after which the preceding observation is still valid. */
const CACHE_VALID_MS = 500

/**
 * Runs `call`, and keeps the cached observation only if the call took at most half a second. A new
 * observation puts load on every member. The call must leave the members running as they are. Do not use this
 * right before a restart, which needs a fresh observation.
 */
export const callKeepingCachedView = async <T>(engine: EngineState, call: () => Promise<T>): Promise<T> => {
  const { cachedView, driver } = engine
  const began = driver.now()
  const result = await call()
  engine.cachedView = driver.now() - began <= CACHE_VALID_MS ? cachedView : undefined
  return result
}

/** Marks a member's rollback timer as stopped in the cached observation, if there is one. */
export const markConfirmedInCache = (engine: EngineState, member: string): void => {
  if (!engine.cachedView) return
  const { view } = engine.cachedView
  const members = view.members.map((each) =>
    each.name === member ? { ...each, hasRollbackTimer: false } : each,
  )
  engine.cachedView = { ...engine.cachedView, view: { ...view, members } }
}

const coversHosts = (
  { queryHosts: queried }: ViewWithIndex,
  queryHosts: readonly string[] | undefined,
): boolean => queried === undefined || (queryHosts?.every((name) => queried.includes(name)) ?? false)

/** Returns the members that need no more work: changed by this run, or up to date already. */
export const upToDateMembers = ({ task, finishedMembers }: EngineState): readonly string[] =>
  task.members
    .filter(({ name, needsChange }) => !needsChange || finishedMembers.includes(name))
    .map(({ name }) => name)

export const remainingMembers = (engine: EngineState): readonly string[] => {
  const done = upToDateMembers(engine)
  return engine.task.members.map(({ name }) => name).filter((name) => !done.includes(name))
}

export const successResult = ({ finishedMembers }: EngineState): RolloutResult => ({
  rolled: [...finishedMembers],
  reverted: undefined,
  untouched: [],
})

/**
 * Returns the `waitFor` option that selects the hosts to query besides etcd. All hosts are queried before the
 * first member's change and after the last, because an earlier run may have left a rollback timer. In between
 * none are, because the locks keep other runs out.
 */
export const hostsToQuery = (engine: EngineState): { readonly queryHosts?: readonly string[] } =>
  engine.finishedMembers.length > 0 && remainingMembers(engine).length > 0 ? { queryHosts: [] } : {}

/** Returns the version that a member must serve afterwards; empty means any. */
export const targetVersion = ({ task }: EngineState, member: string): string =>
  task.members.find(({ name }) => name === member)?.version ?? ''

export const memberRequirements = ({ task, ids }: EngineState, member: string): MemberRequirements => ({
  name: member,
  clusterId: task.clusterId,
  memberId: ids.get(member),
  version: task.members.find(({ name }) => name === member)?.version,
})

export const clusterCheckExcept =
  (engine: EngineState, except: readonly string[]) =>
  (view: ClusterView, leaderIndex: string | undefined): Verdict =>
    engine.rules.checkCluster(view, {
      task: engine.task,
      ids: engine.ids,
      upToDate: upToDateMembers(engine),
      except,
      leaderIndex,
    })

/** Returns the health check before a member's change. A member's own problems do not block its repair. */
export const preChangeCheck = (engine: EngineState, member: string, unhealthy: readonly string[]) => {
  const isRepair = engine.task.members.some(({ name, wasDown }) => name === member && wasDown)
  return clusterCheckExcept(engine, isRepair ? [member, ...unhealthy] : unhealthy)
}

/**
 * Returns a check, for repeated use, that a member stays healthy, connected to its peers, and in the same
 * process: `required.process`, or else the first process that passed. A member in `unhealthy` is being
 * repaired, so its connections and `required.process` are ignored: it may need a restart, and a rollback
 * would only make it unhealthy again.
 */
export const steadyMemberCheck = (
  engine: EngineState,
  required: MemberRequirements,
  unhealthy: readonly string[] = [],
) => {
  let process = unhealthy.includes(required.name) ? undefined : required.process
  return (view: ClusterView, leaderIndex: string | undefined): Verdict => {
    const verdict = engine.rules.checkMember(view, { ...required, process, leaderIndex })
    const current = findMember(view, required.name)
    if (!verdict.ok || !current) return verdict
    process ??= { pid: current.mainPid, restarts: current.restarts }
    return unhealthy.includes(required.name) ? verdict : checkMemberLinks(engine, required.name, view)
  }
}

/** Checks the connections from and to a member, and blames that member whichever end reports a failure. */
const checkMemberLinks = (engine: EngineState, member: string, view: ClusterView): Verdict => {
  const { task, ids } = engine
  const mustBeConnected = [...upToDateMembers(engine), member]
  const required = { members: task.members, ids, mustBeConnected, except: [], onlyMember: member }
  const verdict = checkLinks(view, required)
  if (verdict.ok) return verdict
  return { ...verdict, reason: describeFailedCheck(verdict, member), member, condition: 'links up' }
}

/** Returns every member that is unhealthy in this view, whatever version it serves. */
export const unhealthyMembers = (
  engine: EngineState,
  view: ClusterView,
  leaderIndex: string | undefined,
): Unhealthy[] =>
  engine.task.members.flatMap(({ name }) => {
    const required = { name, clusterId: engine.task.clusterId, memberId: engine.ids.get(name), leaderIndex }
    const verdict = engine.rules.checkMember(view, required)
    return verdict.ok ? [] : [{ member: name, reason: verdict.reason }]
  })

/**
 * Starts a phase of a member, or of the cluster if `member` is empty, unless it is the current one. Ends the
 * previous phase as successful.
 */
export const enterPhase = (
  engine: EngineState,
  member: string,
  phase: RolloutPhase,
  at = engine.driver.now(),
): void => {
  if (engine.currentPhase?.member === member && engine.currentPhase.phase === phase) return
  endPhase(engine, true, at)
  engine.currentPhase = { member, phase, from: at }
  engine.listener.began?.(member, phase)
}

export const endPhase = (engine: EngineState, ok: boolean, at = engine.driver.now()): void => {
  const { currentPhase, listener } = engine
  engine.currentPhase = undefined
  if (!currentPhase) return
  const { member, phase, from, verdict } = currentPhase
  const summary = verdict && {
    ok: verdict.ok,
    condition: verdict.ok ? '' : (verdict.condition ?? ''),
    reason: verdict.ok ? '' : describeFailedCheck(verdict, member),
  }
  listener.ended?.({ member, phase, from, to: at, ok, ...(summary ? { verdict: summary } : {}) })
}

export const recordVerdict = (engine: EngineState, verdict: Verdict): void => {
  if (engine.currentPhase) engine.currentPhase.verdict = verdict
  engine.listener.waiting?.(verdict.ok ? '' : describeFailedCheck(verdict, engine.currentPhase?.member))
}

/**
 * Returns the voters that serve in this view. Removed members are excluded: they respond like voters for
 * about another second (etcd server/etcdserver/server.go, applyConfChange).
 */
export const servingVoters = (engine: EngineState, { members }: ClusterView): readonly MemberView[] => {
  const done = upToDateMembers(engine)
  const outside = engine.task.members
    .filter((member) => isOutsideCluster(member, done))
    .map(({ name }) => name)
  return members.filter(
    ({ name, ready, status }) => ready && status && !status.isLearner && !outside.includes(name),
  )
}
