// Members take turns in one place: restarts, defragmentation and membership changes all go through
// `changeMemberWithChecks`. Certificate renewal uses only `oneByOne`, because it needs no change of leader.

import { lowestVersion } from '../cluster/version.js'
import { errorClause, runOf } from '../failure.js'
import { count } from '../text.js'
import { formatDuration } from '../time/format.js'
import { requireNoCrash, watchForCrashes } from './crash-gate.js'
import {
  beginTurn,
  DEPENDENTS_DOWN,
  earlierTurnsToFinish,
  finishEarlierTurns,
  finishTurn,
} from './end-of-turn.js'
import { withMembershipCheck } from './old-members.js'
import { PASSED, type Verdict, type ClusterView, type Successor, refusalFacts } from './port.js'
import {
  sampleHostBeforeRestart,
  recordBaseline,
  requireNoEarlierRegression,
  requireNoRegression,
} from './regression-gate.js'
import { cancelledBefore, rollFailure, wordsForTask, causeFacts } from './stop.js'
import { findLeader, voterNames } from './view.js'
import { waitFor } from './wait.js'
import {
  describeUnhealthy,
  enterPhase,
  servingVoters,
  doneMembers,
  type EngineState,
  remainingMembers,
  unhealthyMembers,
  type Next,
  type Unhealthy,
  hostsToQuery,
  judgeAllExcept,
  judgeBeforeChange,
} from './work.js'

const ATTEMPTS = 3

/**
 * Moves the leadership away from a member that leads, unless it is the only voter, and returns the latest
 * view. Before the stop, this keeps clients connected and shows a failed transfer while nothing is down.
 * Throws RollFailure without touching the member. Any transfer, also a stopping leader's own, can drop a
 * write that a follower was forwarding (about one in ten under load), and the client only notices by its
 * timeout. So the leader is changed last, and the leadership moves only once.
 */
export const transferLeadership = async (
  work: EngineState,
  member: string,
  seen: ClusterView,
): Promise<ClusterView> => {
  const { driver, policy, task } = work
  const voters = voterNames(task)
  let view = seen
  let why = ''
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if (voters.length === 1 || findLeader(view)?.name !== member) return view
    const successors = rankSuccessors(work, member, view)
    const successor = successors[attempt % Math.max(1, successors.length)]
    if (successor === undefined) break
    if (work.signal.aborted)
      throw cancelledBefore(work, `leadership was transferred from ${member} to ${successor.name}`)
    enterPhase(work, member, 'hand over')
    try {
      await driver.moveLeader(member, successor)
    } catch (error) {
      why = errorClause(error)
    }
    const wait = { until: driver.now() + policy.timeoutMs, closely: [] }
    const waited = await waitFor(work, (latest) => judgeNewLeader(latest, member), wait)
    if (waited.cancelled) throw cancelledBefore(work, `${member} was touched`)
    view = waited.view ?? view
    if (!waited.verdict.ok) why ||= waited.verdict.reason
    const leader = findLeader(view)?.name
    if (leader !== undefined && leader !== member)
      work.listener.decided?.(`leadership transferred from ${member} to ${leader}`)
  }
  if (findLeader(view)?.name !== member) return view
  throw rollFailure(work, {
    what: `leadership could not be transferred away from it before its ${wordsForTask(task).act}`,
    member,
    why,
  })
}

const hasOldMembership = ({ task }: EngineState, member: string): boolean =>
  task.members.some((candidate) => candidate.name === member && candidate.isOld === true)

/**
 * Moves the leadership away from a leader whose raft has an outdated member list. Call this before any health
 * check, because new members are unhealthy under such a leader. Throws RollFailure.
 */
export const moveLeadershipIfOutdated = async (work: EngineState, view: ClusterView): Promise<void> => {
  const leader = findLeader(view)?.name
  if (leader !== undefined && hasOldMembership(work, leader)) await transferLeadership(work, leader, view)
}

/**
 * Returns the serving voters that could take over the leadership from `member`, best first: finished members,
 * then waiting ones, then leaving ones, each group by highest applied index. Except during an upgrade, those
 * on the oldest version come first in their group, because a newer version is still on trial between stages.
 * Voters whose raft has an outdated member list are left out.
 */
const rankSuccessors = (work: EngineState, member: string, view: ClusterView): Successor[] => {
  const done = doneMembers(work)
  const leaving = work.task.members.filter(({ leaves }) => leaves !== undefined).map(({ name }) => name)
  const candidates = servingVoters(work, view).filter(
    ({ name }) => name !== member && !hasOldMembership(work, name),
  )
  const oldest = lowestVersion(candidates.map(({ status }) => status!.version))
  return candidates
    .map(({ name, status }) => ({
      heir: { name, id: status!.memberId },
      rank: leaving.includes(name) ? 2 : done.includes(name) ? 0 : 1,
      isOnTrial: work.task.upgradesFrom === undefined && status!.version !== oldest,
      applied: BigInt(status!.raftAppliedIndex),
    }))
    .sort(
      (a, b) =>
        a.rank - b.rank ||
        Number(a.isOnTrial) - Number(b.isOnTrial) ||
        (a.applied === b.applied ? 0 : a.applied > b.applied ? -1 : 1),
    )
    .map(({ heir }) => heir)
}

/**
 * Checks that the members that see a leader, at least two, all see the same new one. The refusal is final if
 * all still name `member`, so that the transfer is retried at once.
 */
const judgeNewLeader = ({ members }: ClusterView, member: string): Verdict => {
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
 * Throws RollFailure if stopping one member would stop writes, as with one or two voters. Passes if downtime
 * is allowed, or if there was no quorum to lose.
 */
export const refuseDowntime = (work: EngineState): void => {
  const voters = voterNames(work.task).length
  if (voters > 2 || work.policy.allowDowntime || work.task.clusterId === '') return
  throw rollFailure(work, {
    what: `a cluster of ${count(voters, 'member')} accepts no writes while one ${wordsForTask(work.task).during}`,
    next: 'set allow-downtime to accept that, or add members',
  })
}

/**
 * Throws RollFailure between two members if the run was cancelled or `max-write-gap` was exceeded. Does
 * nothing once all members are done.
 */
export const stopIfCancelledOrWritesStalled = (work: EngineState): void => {
  const { driver, policy, signal } = work
  if (remainingMembers(work).length === 0) return
  if (signal.aborted) throw cancelledBefore(work, 'the next member was touched')
  const longest = driver.writeGap()?.longestMs ?? 0
  if (policy.maxWriteGapMs === undefined || longest <= policy.maxWriteGapMs) return
  throw rollFailure(work, {
    what: `writes stopped for ${formatDuration(longest)}, longer than max-write-gap allows (${formatDuration(policy.maxWriteGapMs)})`,
    next: 'find the cause (the diagnose operation) or raise max-write-gap, then run again: the next run continues from here',
    nextRun: runOf('diagnose'),
  })
}

/**
 * The member to change, and the members that are unhealthy at that moment (including itself, in a repair).
 */
export interface Turn {
  readonly member: string
  readonly sick: readonly string[]
  /** Why they are unhealthy, as one clause with their names. */
  readonly whySick: string
}

/**
 * Calls `act` for each remaining member, one at a time, and chooses each member after a fresh observation.
 * Throws RollFailure at the first failure and leaves the remaining members untouched.
 */
export const oneByOne = async (work: EngineState, act: (turn: Turn) => Promise<void>): Promise<void> => {
  for (;;) {
    stopIfCancelledOrWritesStalled(work)
    const turn = await chooseNext(work)
    if (!turn) return
    // The plan leaves earlier turns to this point if a member had to be repaired first.
    const earlier = turn.sick.length === 0 && work.task.act !== 'renew' ? earlierTurnsToFinish(work) : []
    if (earlier.length > 0) {
      await finishEarlierTurns(work, earlier)
      continue
    }
    requireNoCrash(work, turn)
    // A repair takes nothing down that runs, and must not wait for other services.
    if (turn.sick.length === 0) {
      await requireNoEarlierRegression(work, { next: turn.member })
      await requireEarlierDependents(work, turn.member)
    }
    await act(turn)
    work.slowMember = undefined
    work.startingMember = undefined
  }
}

/**
 * Chooses the next member to change, waiting while an unhealthy one blocks it. If all are healthy, a member
 * whose turn an earlier run began goes first. Returns undefined when all are done. Throws RollFailure after
 * the health timeout or a cancel.
 */
const chooseNext = async (work: EngineState): Promise<Turn | undefined> => {
  const { driver, policy, task, rules } = work
  if (remainingMembers(work).length === 0) return undefined
  enterPhase(work, '', 'choose')
  let next: Next = { kind: 'finished' }
  let sick: readonly Unhealthy[] = []
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    sick = unhealthyMembers(work, view, index)
    next = rules.nextMember(view, task, work.rolled, sick)
    return next.kind === 'blocked'
      ? { ok: false, reason: next.reason, member: next.member, final: false }
      : PASSED
  }
  const wait = { until: driver.now() + policy.timeoutMs, ...hostsToQuery(work) }
  const { verdict, cancelled } = await waitFor(work, judge, wait)
  if (cancelled) throw cancelledBefore(work, 'the next member was touched')
  if (!verdict.ok) throw rollFailure(work, { what: wordsForTask(task).blocked, ...refusalFacts(verdict) })
  const chosen = next as Next
  if (chosen.kind !== 'next') return undefined
  const begun = remainingMembers(work).find((name) => driver.turns.unfinished.has(name))
  return {
    member: begun !== undefined && sick.length === 0 && task.act !== 'renew' ? begun : chosen.member,
    sick: sick.map(({ member }) => member),
    whySick: describeUnhealthy(sick),
  }
}

/**
 * The change of one member, made while it does not lead and all others are healthy. `view` is the last
 * observation. An act adds the member to `rolled` or throws RollFailure.
 */
export type Act = (work: EngineState, turn: Turn, view: ClusterView) => Promise<void>

/**
 * Runs one member's turn: `before-member`, a health check, a move of the leadership away from it, `act`,
 * checks of the cluster and of its raft's member list, `after-member`, a check of the dependent units. Throws
 * RollFailure.
 */
export const changeMemberWithChecks = async (work: EngineState, turn: Turn, act: Act): Promise<void> => {
  await beginTurn(work, turn.member)
  await actBetweenGates(work, turn, act)
  await finishTurn(work, turn.member)
}

/** Runs the part of a turn between its hooks. Throws RollFailure. */
export const actBetweenGates = async (work: EngineState, turn: Turn, act: Act): Promise<void> => {
  const { member } = turn
  const host = await sampleHostBeforeRestart(work, member)
  const view = await transferLeadership(work, member, await gateBefore(work, turn))
  requireNoCrash(work, turn)
  if (host) await recordBaseline(work, member, view, host)
  if (work.signal.aborted) throw cancelledBefore(work, `${member} was touched`)
  await withMembershipCheck(work, member, async () => {
    await act(work, turn, view)
    watchForCrashes(work, turn)
    await gateAfter(work, turn)
    await requireNoRegression(work, turn.sick)
  })
}

/**
 * Throws RollFailure if a unit that an earlier run has stopped on another host still does not start.
 * Otherwise each new run would take that unit down on one more host.
 */
const requireEarlierDependents = async (work: EngineState, member: string): Promise<void> => {
  if (!work.driver.dependentsLeftDown) return
  enterPhase(work, member, 'gate')
  const down = await work.driver.dependentsLeftDown(member).catch((cause: unknown) => causeFacts(cause))
  if (work.signal.aborted) throw cancelledBefore(work, `${member} was touched`)
  if (down === undefined) return
  const what = `${DEPENDENTS_DOWN.what}, so ${member} was not touched`
  throw rollFailure(work, { ...DEPENDENTS_DOWN, ...down, what, shown: true })
}

const gateBefore = async (work: EngineState, { member, sick }: Turn): Promise<ClusterView> => {
  enterPhase(work, member, 'gate')
  const wait = { until: work.driver.now() + work.policy.timeoutMs, ...hostsToQuery(work) }
  const { verdict, view, cancelled } = await waitFor(work, judgeBeforeChange(work, member, sick), wait)
  if (cancelled) throw cancelledBefore(work, `${member} was touched`)
  if (verdict.ok && view) return view
  throw rollFailure(work, {
    what: `the cluster is not healthy, so ${member} was not touched`,
    ...refusalFacts(verdict),
  })
}

/**
 * Waits until the cluster is healthy after a member's change, apart from the others in `sick`. Otherwise
 * throws RollFailure, and reverts nothing.
 */
const gateAfter = async (work: EngineState, { member, sick }: Turn): Promise<void> => {
  const { driver, policy } = work
  enterPhase(work, member, 'gate after')
  const except = sick.filter((name) => name !== member)
  const waited = await waitFor(work, judgeAllExcept(work, except), {
    until: driver.now() + policy.timeoutMs,
    ...hostsToQuery(work),
    onCancel: 'finish',
  })
  if (waited.verdict.ok) return
  if (waited.cancelled) throw cancelledBefore(work, 'the next member was touched')
  const itself = work.task.act === 'remove' ? '' : ` (${member} itself is healthy)`
  throw rollFailure(work, {
    what: `the cluster is not healthy after ${member} was ${wordsForTask(work.task).done}${itself}`,
    ...refusalFacts(waited.verdict),
  })
}
