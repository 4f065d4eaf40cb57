import { clauseOf } from '../failure.js'
import { count } from '../text.js'
import { formatDuration } from '../time/format.js'
import { withItsMembers } from './old-members.js'
import { PASSED, type Verdict, type ClusterView, type Heir, stopOf } from './port.js'
import { cancelledBefore, stopped, wordsOf, within } from './stop.js'
import { leaderOf, votersOf } from './view.js'
import { waitFor } from './wait.js'
import {
  enter,
  servingVoters,
  doneOf,
  type EngineState,
  leftOf,
  sickOf,
  type Next,
  type Sick,
  betweenMembers,
  judgeRest,
} from './work.js'

const ATTEMPTS = 3

/**
 * Moves leadership away from a member about to be stopped, where it leads: clients are not cut before the transfer, and a
 * transfer that fails is seen before anything was stopped. Resolves with the view in which another one leads. Throws
 * RollFailure; the member is not touched.
 */
export const handOver = async (
  work: EngineState,
  member: string,
  seen: ClusterView,
): Promise<ClusterView> => {
  const { world, policy, task } = work
  const voters = votersOf(task)
  let view = seen
  let why = ''
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if (voters.length === 1 || leaderOf(view)?.name !== member) return view
    const heirs = heirsOf(work, member, view)
    const heir = heirs[attempt % Math.max(1, heirs.length)]
    if (heir === undefined) break
    if (work.signal.aborted)
      throw cancelledBefore(work, `leadership was moved from ${member} to ${heir.name}`)
    enter(work, member, 'hand over')
    world.say(`moving leadership from ${member} to ${heir.name}`)
    try {
      await world.moveLeader(member, heir)
    } catch (error) {
      why = clauseOf(error)
    }
    const patience = { until: world.now() + policy.timeoutMs, closely: [] }
    const waited = await waitFor(work, (latest) => judgeHandOver(latest, member), patience)
    if (waited.cancelled) throw cancelledBefore(work, `${member} was touched`)
    view = waited.view ?? view
    if (!waited.verdict.ok) why ||= waited.verdict.reason
    const leader = leaderOf(view)?.name
    if (leader !== undefined && leader !== member)
      work.listener.decided?.(`leadership moved from ${member} to ${leader}`)
  }
  if (leaderOf(view)?.name !== member) return view
  throw stopped(work, {
    what: `leadership could not be moved away from it before its ${wordsOf(task).act}`,
    member,
    why,
  })
}

const isOld = ({ task }: EngineState, member: string): boolean =>
  task.members.some((of) => of.name === member && of.isOld === true)

/**
 * Takes the leadership from a member that works with old members, before any gate: it leaves new ones out, which are unhealthy as long as it
 * leads. Throws RollFailure.
 */
export const relieveOldLeader = async (work: EngineState, view: ClusterView): Promise<void> => {
  const leader = leaderOf(view)?.name
  if (leader !== undefined && isOld(work, leader)) await handOver(work, leader, view)
}

/** Voters that could lead, best first: those that stay, rolled ones among them, then those that have applied most. All others are healthy here. */
const heirsOf = (work: EngineState, member: string, view: ClusterView): Heir[] => {
  const done = doneOf(work)
  const leaving = work.task.members.filter(({ leaves }) => leaves !== undefined).map(({ name }) => name)
  return servingVoters(work, view)
    .filter(({ name }) => name !== member && !isOld(work, name))
    .map(({ name, status }) => ({
      heir: { name, id: status!.memberId },
      rank: leaving.includes(name) ? 2 : done.includes(name) ? 0 : 1,
      applied: BigInt(status!.raftAppliedIndex),
    }))
    .sort((a, b) => a.rank - b.rank || (a.applied === b.applied ? 0 : a.applied > b.applied ? -1 : 1))
    .map(({ heir }) => heir)
}

/** Two members have to name the same new leader. A hand-over that ended with the old one is known at once, for another try. */
const judgeHandOver = ({ members }: ClusterView, member: string): Verdict => {
  const answered = members.flatMap(({ status }) => (status && status.leader !== '' ? [status] : []))
  const leaders = new Set(answered.map(({ leader }) => leader))
  const old = members.find(({ name }) => name === member)?.status?.memberId
  const waiting: Verdict = {
    ok: false,
    reason: 'the members do not agree on a new leader',
    member,
    final: leaders.size === 1 && old !== undefined && leaders.has(old),
  }
  return leaders.size === 1 && answered.length >= 2 && !waiting.final ? PASSED : waiting
}

/**
 * One or two voters are no quorum without the one in hand. Throws RollFailure unless that is allowed, or there was none when this was planned, so that
 * nothing is taken from anybody.
 */
export const refuseDowntime = (work: EngineState): void => {
  const voters = votersOf(work.task).length
  if (voters > 2 || work.policy.allowDowntime || work.task.clusterId === '') return
  throw stopped(work, {
    what: `a cluster of ${count(voters, 'member')} accepts no writes while one ${wordsOf(work.task).meanwhile}`,
    next: 'set allow-downtime to accept that, or add members',
  })
}

/** The safe point between two members. */
export const refuseToGoOn = (work: EngineState): void => {
  const { world, policy, signal } = work
  if (leftOf(work).length === 0) return
  if (signal.aborted) throw cancelledBefore(work, 'the next member was touched')
  const longest = world.writeGap()?.longestMs ?? 0
  if (policy.maxWriteGapMs === undefined || longest <= policy.maxWriteGapMs) return
  throw stopped(work, {
    what: `writes stopped for ${formatDuration(longest)}, longer than max-write-gap allows (${formatDuration(policy.maxWriteGapMs)})`,
    next: 'find the cause or raise max-write-gap, then run again: the next run continues from here',
  })
}

/** Who goes, and who is known to be unhealthy at that moment (itself too, where it is repaired). */
export interface Pick {
  readonly member: string
  readonly sick: readonly string[]
}

/**
 * Has every member that is left go through `act`, one at a time in the order of the rules, each chosen after a fresh look. Throws
 * RollFailure at the first one that fails; those after it are not touched.
 */
export const oneByOne = async (work: EngineState, act: (pick: Pick) => Promise<void>): Promise<void> => {
  for (;;) {
    refuseToGoOn(work)
    const pick = await chooseNext(work)
    if (!pick) return
    await act(pick)
  }
}

/** Who goes next, after a fresh look; waits while nobody may. undefined: all done. */
const chooseNext = async (work: EngineState): Promise<Pick | undefined> => {
  const { world, policy, task, rules } = work
  if (leftOf(work).length === 0) return undefined
  enter(work, '', 'choose')
  let next: Next = { kind: 'finished' }
  let sick: readonly Sick[] = []
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    sick = sickOf(work, view, index)
    next = rules.nextMember(view, task, work.rolled, sick)
    return next.kind === 'blocked'
      ? { ok: false, reason: next.reason, member: next.member, final: false }
      : PASSED
  }
  const patience = { until: world.now() + policy.timeoutMs, ...betweenMembers(work) }
  const { verdict, cancelled } = await waitFor(work, judge, patience)
  if (cancelled) throw cancelledBefore(work, 'the next member was touched')
  if (!verdict.ok) throw stopped(work, { what: wordsOf(task).blocked, ...stopOf(verdict) })
  const chosen = next as Next
  return chosen.kind === 'next'
    ? { member: chosen.member, sick: sick.map(({ member }) => member) }
    : undefined
}

/**
 * What is done to a member that does not lead, while all others are healthy; `view` is the last look. It notes the member as done, or
 * throws RollFailure.
 */
export type Act = (work: EngineState, pick: Pick, view: ClusterView) => Promise<void>

/**
 * The turn of one member: hook, gate, leadership handed over, act, gate, hook. Throws RollFailure; before the act the member was not
 * touched.
 */
export const takeTurn = async (work: EngineState, pick: Pick, act: Act): Promise<void> => {
  const { member } = pick
  await before(work, member)
  const view = await handOver(work, member, await readyToStop(work, pick))
  if (work.signal.aborted) throw cancelledBefore(work, `${member} was touched`)
  await withItsMembers(work, member, async () => {
    await act(work, pick, view)
    await othersAfter(work, pick)
  })
  await after(work, member)
}

const readyToStop = async (work: EngineState, { member, sick }: Pick): Promise<ClusterView> => {
  enter(work, member, 'gate')
  const patience = { until: work.world.now() + work.policy.timeoutMs, ...betweenMembers(work) }
  const { verdict, view, cancelled } = await waitFor(work, judgeRest(work, sick), patience)
  if (cancelled) throw cancelledBefore(work, `${member} was touched`)
  if (verdict.ok && view) return view
  throw stopped(work, {
    what: `the cluster is not healthy, so ${member} was not touched`,
    ...stopOf(verdict),
  })
}

/** The member is healthy and confirmed; what else is wrong stops the roll, and is no reason to stop this one again. */
const othersAfter = async (work: EngineState, { member, sick }: Pick): Promise<void> => {
  const { world, policy } = work
  enter(work, member, 'gate after')
  const except = sick.filter((name) => name !== member)
  const waited = await waitFor(work, judgeRest(work, except), {
    until: world.now() + policy.timeoutMs,
    ...betweenMembers(work),
    onCancel: 'finish',
  })
  if (waited.verdict.ok) return
  if (waited.cancelled) throw cancelledBefore(work, 'the next member was touched')
  throw stopped(work, {
    what: `the cluster is not healthy after ${member} was ${wordsOf(work.task).done} (${member} itself is healthy)`,
    ...stopOf(waited.verdict),
  })
}

const before = async (work: EngineState, member: string): Promise<void> => {
  enter(work, member, 'before-member')
  try {
    await hook(work, 'before', member)
  } catch (cause) {
    if (work.signal.aborted) throw cancelledBefore(work, `${member} was touched`)
    throw stopped(work, { what: 'before-member failed', member, ...within(cause), cause })
  }
}

/** While one runs, anything may happen: what was seen before holds on only where there is none. */
const hook = async (work: EngineState, when: 'before' | 'after', member: string): Promise<void> => {
  const { fresh } = work
  work.fresh = undefined
  if (!(await work.world.hook(when, member))) work.fresh = fresh
}

const after = async (work: EngineState, member: string): Promise<void> => {
  enter(work, member, 'after-member')
  try {
    await hook(work, 'after', member)
  } catch (cause) {
    if (work.signal.aborted) throw cancelledBefore(work, 'the next member was touched')
    throw stopped(work, {
      what: `after-member failed; the member itself was ${wordsOf(work.task).done}`,
      member,
      ...within(cause),
      cause,
    })
  }
}
