import type { RollPhase } from '../cluster/roll-phase.js'
import { type judgeCluster, type judgeMember, type MemberWant, judgeLinks } from './gates.js'
import {
  type ClusterView,
  type RollTask,
  type RollPolicy,
  type RollResult,
  type RollWorld,
  type PhaseNow,
  type RollListener,
  saidOf,
  type Verdict,
  type MemberView,
} from './port.js'
import { leaderOf, memberOf, isMoving } from './view.js'

/** Which member goes next. */
export type Next =
  | { readonly kind: 'next'; readonly member: string }
  /** None may go now. `member`: the one that is in the way. */
  | { readonly kind: 'blocked'; readonly member: string; readonly reason: string }
  | { readonly kind: 'finished' }

/** An unhealthy member, and why. */
export interface Sick {
  readonly member: string
  readonly reason: string
}

/**
 * Repair first, then followers in the order of `hosts` (those first that cannot reach others until then), the leader last. None goes while another voter is unhealthy; only a
 * member that is down anyway may be repaired beside others that are, as that takes away no vote that counts now.
 * `done`: names of those rolled already; `sick`: every voter that is unhealthy in this view.
 */
export const nextMember = (
  view: ClusterView,
  task: RollTask,
  done: readonly string[],
  sick: readonly Sick[],
): Next => {
  const waiting = task.members
    .filter(({ name, roll }) => roll && !done.includes(name))
    .map(({ name }) => name)
  if (waiting.length === 0) return { kind: 'finished' }
  const mends = (of: string): boolean =>
    task.members.some(({ name, mendsLinks }) => name === of && mendsLinks !== undefined)
  if (sick.length > 0) {
    const repairable = sick.find(
      ({ member }) => waiting.includes(member) && (sick.length === 1 ? answers : isDown)(view, member),
    )
    if (repairable) return { kind: 'next', member: repairable.member }
    return { kind: 'blocked', ...(sick.find(({ member }) => !waiting.includes(member)) ?? sick[0]!) }
  }
  const leader = leaderOf(view)?.name
  const followers = waiting.filter((name) => name !== leader)
  const member = followers.find(mends) ?? followers[0] ?? waiting[0]!
  return { kind: 'next', member }
}

/** Its host answers: something can be done there. */
const answers = (view: ClusterView, name: string): boolean => !['', undefined].includes(stateOf(view, name))

/** Its host answers that etcd does not run. */
const isDown = (view: ClusterView, name: string): boolean =>
  ['failed', 'inactive'].includes(stateOf(view, name) ?? '') ||
  (memberOf(view, name)?.subState ?? '').startsWith('auto-restart')

const stateOf = (view: ClusterView, name: string): string | undefined => memberOf(view, name)?.activeState

/** The decisions that a roll is made of; the engine itself only carries them out. */
export interface RollRules {
  readonly judgeMember: typeof judgeMember
  readonly judgeCluster: typeof judgeCluster
  readonly nextMember: typeof nextMember
}

/** A roll under way. */
export interface EngineState {
  readonly task: RollTask
  readonly policy: RollPolicy
  readonly world: RollWorld
  readonly signal: AbortSignal
  readonly rules: RollRules
  readonly listener: RollListener
  /** Member ids by name, as the first look showed them. */
  readonly ids: Map<string, string>
  /** Rolled and confirmed by this run, in the order it happened. */
  readonly rolled: string[]
  /** Put back by this run, as an earlier one had left them unconfirmed. */
  readonly undone: string[]
  /** When the run was cancelled, by the world's clock; undefined: it was not. */
  cancelledAt: number | undefined
  /** The leader's raft index at the last look. */
  index: string | undefined
  /** The last look, until anything is done: another one would tell the same. */
  fresh: Look | undefined
  /** The phase under way; see phase.ts. */
  now: PhaseNow | undefined
}

export const createWork = (
  task: RollTask,
  policy: RollPolicy,
  world: RollWorld,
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
    world: watchActions(world, () => {
      work.fresh = undefined
    }),
    ids: new Map(),
    rolled: [],
    undone: [...(task.undone ?? [])],
    cancelledAt: signal.aborted ? world.now() : undefined,
    index: undefined,
    fresh: undefined,
    now: undefined,
  }
  signal.addEventListener('abort', () => (work.cancelledAt ??= world.now()), { once: true })
  return work
}

/**
 * Wraps the world so that `onAction` runs before every call that changes something or takes time. Hooks are
 * left to `runHook` in turns.ts, because only their result shows whether there was one.
 */
const watchActions = (world: RollWorld, onAction: () => void): RollWorld => {
  const action =
    <Args extends unknown[], Result>(method: (...args: Args) => Result) =>
    (...args: Args): Result => {
      onAction()
      return method.apply(world, args)
    }
  return {
    now: () => world.now(),
    say: (line) => world.say(line),
    writeGap: () => world.writeGap(),
    look: (closely) => world.look(closely),
    hook: (when, member) => world.hook(when, member),
    sleep: action(world.sleep),
    hashKv: action(world.hashKv),
    moveLeader: action(world.moveLeader),
    arm: action(world.arm),
    swap: action(world.swap),
    restart: action(world.restart),
    disarm: action(world.disarm),
    revert: action(world.revert),
    defragment: action(world.defragment),
    addLearner: action(world.addLearner),
    found: action(world.found),
    promote: action(world.promote),
    readdress: action(world.readdress),
    remove: action(world.remove),
    lastWords: action(world.lastWords),
    audit: action(world.audit),
    ...(world.leftChange && { leftChange: action(world.leftChange) }),
    ...(world.oldMembers && { oldMembers: action(world.oldMembers) }),
  }
}

/** A look, with the leader's raft index at the look before it: what a member must have applied by now. */
export interface Look {
  readonly view: ClusterView
  readonly index: string | undefined
  /** As RollWorld.look was given it. */
  readonly closely: readonly string[] | undefined
}

/**
 * A look at the cluster: a new one, unless nothing at all was done since the last one, not even waited. So gates between which nothing
 * lies, as the one after a member, the choice of the next and the one before that, judge one and the same. Throws what the world throws.
 */
export const look = async (work: EngineState, closely?: readonly string[]): Promise<Look> => {
  if (work.fresh && covers(work.fresh, closely)) return work.fresh
  const view = await work.world.look(closely)
  const index = work.index
  work.index = leaderOf(view)?.status?.raftIndex ?? index
  work.listener.looked?.(view)
  work.fresh = { view, index, closely }
  return work.fresh
}

const covers = ({ closely: seen }: Look, closely: readonly string[] | undefined): boolean =>
  seen === undefined || (closely?.every((name) => seen.includes(name)) ?? false)

/** Members that are as asked: rolled by this run, or found so. */
export const doneOf = ({ task, rolled }: EngineState): readonly string[] =>
  task.members.filter(({ name, roll }) => !roll || rolled.includes(name)).map(({ name }) => name)

/** Members that still have to be rolled. */
export const leftOf = (work: EngineState): readonly string[] => {
  const done = doneOf(work)
  return work.task.members.map(({ name }) => name).filter((name) => !done.includes(name))
}

/** All went well. */
export const resultOf = ({ rolled }: EngineState): RollResult => ({
  rolled: [...rolled],
  reverted: undefined,
  untouched: [],
})

/**
 * Whose hosts a gate between two members asks: none. The first and the last one ask all of them, as an earlier run may have left a timer
 * there; from then on the locks keep everybody else out.
 */
export const betweenMembers = (work: EngineState): { readonly closely?: readonly string[] } =>
  work.rolled.length > 0 && leftOf(work).length > 0 ? { closely: [] } : {}

export const versionOf = ({ task }: EngineState, member: string): string =>
  task.members.find(({ name }) => name === member)?.version ?? ''

/** What a member has to be to count as rolled. */
export const wantOf = ({ task, ids }: EngineState, member: string): MemberWant => ({
  name: member,
  clusterId: task.clusterId,
  memberId: ids.get(member),
  version: task.members.find(({ name }) => name === member)?.version,
})

/** Everything else is healthy, and so is this one, unless it is being repaired. */
export const judgeRest =
  (work: EngineState, except: readonly string[]) =>
  (view: ClusterView, index: string | undefined): Verdict =>
    work.rules.judgeCluster(view, { task: work.task, ids: work.ids, done: doneOf(work), except, index })

/**
 * Judges one member and its links to others, and holds it to the process that it was first healthy with. Where it was `sick`
 * before it was touched nobody could know its links, and to be reverted would take away its health: they are left to the gate
 * after it, which judges all.
 */
export const judgeSteady = (work: EngineState, want: MemberWant, sick: readonly string[] = []) => {
  let process: MemberWant['process']
  return (view: ClusterView, index: string | undefined): Verdict => {
    const verdict = work.rules.judgeMember(view, { ...want, process, index })
    const seen = memberOf(view, want.name)
    if (!verdict.ok || !seen) return verdict
    process ??= { pid: seen.mainPid, restarts: seen.restarts }
    return sick.includes(want.name) ? verdict : linksOf(work, want.name, view)
  }
}

/** The member itself is the one to blame, or to revert, whichever end of a link says that it is not up. */
const linksOf = (work: EngineState, of: string, view: ClusterView): Verdict => {
  const { task, ids } = work
  const done = [...doneOf(work), of]
  const verdict = judgeLinks(view, { members: task.members, ids, done, except: [], of })
  if (verdict.ok) return verdict
  return { ...verdict, reason: saidOf(verdict, of), member: of, condition: 'links up' }
}

/** Every voter that is unhealthy in this view, whatever version it serves. */
export const sickOf = (work: EngineState, view: ClusterView, index: string | undefined): Sick[] =>
  work.task.members.flatMap(({ name }) => {
    const want = { name, clusterId: work.task.clusterId, memberId: work.ids.get(name), index }
    const verdict = work.rules.judgeMember(view, want)
    return verdict.ok ? [] : [{ member: name, reason: verdict.reason }]
  })

/** A member, or the cluster (''), comes to its next phase, or has come to it at `at`; the one before ended well. */
export const enter = (work: EngineState, member: string, phase: RollPhase, at = work.world.now()): void => {
  if (work.now?.member === member && work.now.phase === phase) return
  leave(work, true, at)
  work.now = { member, phase, from: at }
  work.listener.began?.(member, phase)
}

/** The phase under way is over, if there is one. */
export const leave = (work: EngineState, ok: boolean, at = work.world.now()): void => {
  const { now, listener } = work
  work.now = undefined
  if (!now) return
  const { member, phase, from, verdict } = now
  const said = verdict && {
    ok: verdict.ok,
    condition: verdict.ok ? '' : (verdict.condition ?? ''),
    reason: verdict.ok ? '' : saidOf(verdict, member),
  }
  listener.ended?.({ member, phase, from, to: at, ok, ...(said ? { verdict: said } : {}) })
}

/** A look was judged in the phase under way. */
export const judged = (work: EngineState, verdict: Verdict): void => {
  if (work.now) work.now.verdict = verdict
  work.listener.waiting?.(verdict.ok ? '' : saidOf(verdict, work.now?.member))
}

/**
 * Voters that serve in this view. A member that was removed is none, and answers for about a second as if it were one (etcd
 * server/etcdserver/server.go, applyConfChange).
 */
export const servingVoters = (work: EngineState, { members }: ClusterView): readonly MemberView[] => {
  const done = doneOf(work)
  const away = work.task.members.filter((member) => isMoving(member, done)).map(({ name }) => name)
  return members.filter(
    ({ name, ready, status }) => ready && status && !status.isLearner && !away.includes(name),
  )
}
