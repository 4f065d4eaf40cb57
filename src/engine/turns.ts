// A turn is one member's part of a rollout. Restarts, defragmentation and membership changes all go through
// `changeMemberWithChecks`. Certificate renewal uses only `takeTurns`, because it needs no change of leader.

import { lowestVersion } from '../cluster/version.js'
import { errorClause, advisedRun } from '../failure.js'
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
import { withMembershipCheck } from './outdated-membership.js'
import { PASSED, type Verdict, type ClusterView, type Successor, failedCheckFacts } from './driver.js'
import {
  sampleHostBeforeRestart,
  recordBaseline,
  requireNoEarlierRegression,
  requireNoRegression,
} from './regression-gate.js'
import { cancelledBefore, rolloutFailure, wordingFor, causeFacts } from './rollout-failure.js'
import { findLeader, voterNames } from './view.js'
import { waitFor } from './wait.js'
import {
  describeUnhealthy,
  enterPhase,
  servingVoters,
  upToDateMembers,
  type EngineState,
  remainingMembers,
  unhealthyMembers,
  type NextMember,
  type Unhealthy,
  hostsToQuery,
  clusterCheckExcept,
  preChangeCheck,
} from './state.js'

const ATTEMPTS = 3

/**
 * Transfers leadership away from the member if it leads and is not the only voter, and returns the latest
 * view. Doing this before the member stops keeps clients connected, and reveals a failed transfer while
 * nothing is down. Throws RolloutFailure without touching the member.
 *
 * Any transfer, including the one that a stopping leader makes itself, can drop writes. The leader rejects
 * proposals while it transfers (etcd-io/raft raft.go, stepLeader), and does not tell a follower that has
 * forwarded one (node.go, run, ignores the error of Step). The follower lets its client wait for ReqTimeout,
 * 7 s by default (etcd server/etcdserver/v3_server.go, processInternalRaftRequestOnce). etcd cannot drain
 * requests first (server.go, the TODO in MoveLeader), so the only defense is to transfer as rarely as
 * possible: the leader is changed last, and its successor is a member that needs no further change.
 */
export const transferLeadership = async (
  engine: EngineState,
  member: string,
  before: ClusterView,
): Promise<ClusterView> => {
  const { driver, policy, task } = engine
  const voters = voterNames(task)
  let view = before
  let why = ''
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if (voters.length === 1 || findLeader(view)?.name !== member) return view
    const successors = rankSuccessors(engine, member, view)
    const successor = successors[attempt % Math.max(1, successors.length)]
    if (successor === undefined) break
    if (engine.signal.aborted)
      throw cancelledBefore(engine, `leadership was transferred from ${member} to ${successor.name}`)
    enterPhase(engine, member, 'hand over')
    try {
      await driver.moveLeader(member, successor)
    } catch (error) {
      why = errorClause(error)
    }
    const wait = { until: driver.now() + policy.timeoutMs, queryHosts: [] }
    const waited = await waitFor(engine, (latest) => checkNewLeader(latest, member), wait)
    if (waited.cancelled) throw cancelledBefore(engine, `${member} was touched`)
    view = waited.view ?? view
    if (!waited.verdict.ok) why ||= waited.verdict.reason
    const leader = findLeader(view)?.name
    if (leader !== undefined && leader !== member)
      engine.listener.decided?.(`leadership transferred from ${member} to ${leader}`)
  }
  if (findLeader(view)?.name !== member) return view
  throw rolloutFailure(engine, {
    what: `leadership could not be transferred away from it before its ${wordingFor(task).noun}`,
    member,
    why,
  })
}

const hasOutdatedMembership = ({ task }: EngineState, member: string): boolean =>
  task.members.some((candidate) => candidate.name === member && candidate.hasOutdatedMembership === true)

/**
 * Moves the leadership away from a leader whose raft has an outdated member list. Call this before any health
 * check, because new members are unhealthy under such a leader. Throws RolloutFailure.
 */
export const moveLeadershipIfOutdated = async (engine: EngineState, view: ClusterView): Promise<void> => {
  const leader = findLeader(view)?.name
  if (leader !== undefined && hasOutdatedMembership(engine, leader))
    await transferLeadership(engine, leader, view)
}

/**
 * Returns the serving voters that could take over leadership from `member`, best first. Finished members come
 * first, then waiting ones, then leaving ones. Within a group, the order is:
 * 1. Outside an upgrade, the oldest version, because a paused upgrade is still testing the newer version.
 * 2. Members that no later stage restarts, because that would take another transfer.
 * 3. The highest applied index.
 *
 * Voters with an outdated raft membership are left out.
 */
const rankSuccessors = (engine: EngineState, member: string, view: ClusterView): Successor[] => {
  const upToDate = upToDateMembers(engine)
  const leaving = engine.task.members
    .filter(({ leavingId }) => leavingId !== undefined)
    .map(({ name }) => name)
  const candidates = servingVoters(engine, view).filter(
    ({ name }) => name !== member && !hasOutdatedMembership(engine, name),
  )
  const oldest = lowestVersion(candidates.map(({ status }) => status!.version))
  return candidates
    .map(({ name, status }) => ({
      successor: { name, id: status!.memberId },
      rank: leaving.includes(name) ? 2 : upToDate.includes(name) ? 0 : 1,
      runsNewerVersion: engine.task.upgradesFrom === undefined && status!.version !== oldest,
      isHeldBack: engine.task.members.some((other) => other.name === name && other.heldBack),
      applied: BigInt(status!.raftAppliedIndex),
    }))
    .sort(
      (a, b) =>
        a.rank - b.rank ||
        Number(a.runsNewerVersion) - Number(b.runsNewerVersion) ||
        Number(a.isHeldBack) - Number(b.isHeldBack) ||
        (a.applied === b.applied ? 0 : a.applied > b.applied ? -1 : 1),
    )
    .map(({ successor }) => successor)
}

/**
 * Checks that at least two members see a leader, and that all of those see the same new leader. The failure
 * is permanent if all still report `member`, so that the transfer is retried at once.
 */
const checkNewLeader = ({ members }: ClusterView, member: string): Verdict => {
  const statuses = members.flatMap(({ status }) => (status && status.leader !== '' ? [status] : []))
  const leaders = new Set(statuses.map(({ leader }) => leader))
  const oldLeaderId = members.find(({ name }) => name === member)?.status?.memberId
  const failure: Verdict = {
    ok: false,
    reason: 'the members do not agree on a new leader',
    member,
    isPermanent: leaders.size === 1 && oldLeaderId !== undefined && leaders.has(oldLeaderId),
  }
  return leaders.size === 1 && statuses.length >= 2 && !failure.isPermanent ? PASSED : failure
}

/**
 * Throws RolloutFailure if stopping one member would stop writes, as with one or two voters. Passes if
 * downtime is allowed, or if there was no quorum to lose.
 */
export const refuseDowntime = (engine: EngineState): void => {
  const voters = voterNames(engine.task).length
  if (voters > 2 || engine.policy.allowDowntime || engine.task.clusterId === '') return
  throw rolloutFailure(engine, {
    what: `a cluster of ${count(voters, 'member')} accepts no writes while one ${wordingFor(engine.task).during}`,
    next: 'set allow-downtime to accept that, or add members',
  })
}

/**
 * Throws RolloutFailure between two members if the run was cancelled or `max-write-gap` was exceeded. Does
 * nothing once all members are done.
 */
export const stopIfCancelledOrWritesStalled = (engine: EngineState): void => {
  const { driver, policy, signal } = engine
  if (remainingMembers(engine).length === 0) return
  if (signal.aborted) throw cancelledBefore(engine, 'the next member was touched')
  const longest = driver.writeGap()?.longestMs ?? 0
  if (policy.maxWriteGapMs === undefined || longest <= policy.maxWriteGapMs) return
  throw rolloutFailure(engine, {
    what: `writes stopped for ${formatDuration(longest)}, longer than max-write-gap allows (${formatDuration(policy.maxWriteGapMs)})`,
    next: 'find the cause (the diagnose operation) or raise max-write-gap, then run again: the next run continues from here',
    nextRun: advisedRun('diagnose'),
  })
}

/** The member to change, and the members that are unhealthy at that moment (in a repair, itself too). */
export interface Turn {
  readonly member: string
  readonly unhealthy: readonly string[]
  /** Why they are unhealthy, as one clause with their names. */
  readonly unhealthyReasons: string
}

/**
 * Calls `takeTurn` for each remaining member, one at a time, and chooses each member after a fresh
 * observation. Throws RolloutFailure at the first failure and leaves the remaining members untouched.
 */
export const takeTurns = async (
  engine: EngineState,
  takeTurn: (turn: Turn) => Promise<void>,
): Promise<void> => {
  for (;;) {
    stopIfCancelledOrWritesStalled(engine)
    const turn = await chooseNext(engine)
    if (!turn) return
    // The plan postpones an earlier run's unfinished turns until now if a member had to be repaired first.
    const unfinished =
      turn.unhealthy.length === 0 && engine.task.kind !== 'renew' ? earlierTurnsToFinish(engine) : []
    if (unfinished.length > 0) {
      await finishEarlierTurns(engine, unfinished)
      continue
    }
    requireNoCrash(engine, turn)
    // A repair stops no healthy member, so it must not wait for other services.
    if (turn.unhealthy.length === 0) {
      await requireNoEarlierRegression(engine, { nextMember: turn.member })
      await requireLeftoverDependentsRun(engine, turn.member)
    }
    await takeTurn(turn)
    engine.slowMember = undefined
    engine.startingMember = undefined
  }
}

/**
 * Chooses the next member to change, waiting while an unhealthy one blocks it. If all are healthy, a member
 * whose turn an earlier run began goes first. Returns undefined when all are done. Throws RolloutFailure
 * after the health timeout or a cancel.
 */
const chooseNext = async (engine: EngineState): Promise<Turn | undefined> => {
  const { driver, policy, task, rules } = engine
  if (remainingMembers(engine).length === 0) return undefined
  enterPhase(engine, '', 'choose')
  let next: NextMember = { kind: 'finished' }
  let unhealthy: readonly Unhealthy[] = []
  const check = (view: ClusterView, leaderIndex: string | undefined): Verdict => {
    unhealthy = unhealthyMembers(engine, view, leaderIndex)
    next = rules.nextMember(view, task, engine.finishedMembers, unhealthy)
    return next.kind === 'blocked'
      ? { ok: false, reason: next.reason, member: next.member, isPermanent: false }
      : PASSED
  }
  const wait = { until: driver.now() + policy.timeoutMs, ...hostsToQuery(engine) }
  const { verdict, cancelled } = await waitFor(engine, check, wait)
  if (cancelled) throw cancelledBefore(engine, 'the next member was touched')
  if (!verdict.ok)
    throw rolloutFailure(engine, { what: wordingFor(task).blocked, ...failedCheckFacts(verdict) })
  const chosen = next as NextMember
  if (chosen.kind !== 'next') return undefined
  const begun = remainingMembers(engine).find((name) => driver.turnMarkers.unfinished.has(name))
  return {
    member: begun !== undefined && unhealthy.length === 0 && task.kind !== 'renew' ? begun : chosen.member,
    unhealthy: unhealthy.map(({ member }) => member),
    unhealthyReasons: describeUnhealthy(unhealthy),
  }
}

/**
 * Changes one member while it does not lead and all others are healthy. `view` is the last observation. The
 * function must add the member to `engine.finishedMembers` or throw RolloutFailure.
 */
export type MemberChange = (engine: EngineState, turn: Turn, view: ClusterView) => Promise<void>

/**
 * Runs one member's turn: `before-member`, a health gate, a leadership transfer if needed, `change`, checks
 * of the cluster and the member's raft membership, `after-member`, and a check of the dependent units. Throws
 * RolloutFailure.
 */
export const changeMemberWithChecks = async (
  engine: EngineState,
  turn: Turn,
  change: MemberChange,
): Promise<void> => {
  await beginTurn(engine, turn.member)
  await changeBetweenHooks(engine, turn, change)
  await finishTurn(engine, turn.member)
}

/** Runs the part of a turn between its hooks. Throws RolloutFailure. */
export const changeBetweenHooks = async (
  engine: EngineState,
  turn: Turn,
  change: MemberChange,
): Promise<void> => {
  const { member } = turn
  const host = await sampleHostBeforeRestart(engine, member)
  const view = await transferLeadership(engine, member, await gateBefore(engine, turn))
  requireNoCrash(engine, turn)
  if (host) await recordBaseline(engine, member, view, host)
  if (engine.signal.aborted) throw cancelledBefore(engine, `${member} was touched`)
  await withMembershipCheck(engine, member, async () => {
    await change(engine, turn, view)
    watchForCrashes(engine, turn)
    await gateAfter(engine, turn)
    await requireNoRegression(engine, turn.unhealthy)
  })
}

/**
 * Throws RolloutFailure if a unit that an earlier run has stopped on another host still does not start.
 * Otherwise each new run would take that unit down on one more host.
 */
const requireLeftoverDependentsRun = async (engine: EngineState, member: string): Promise<void> => {
  if (!engine.driver.startLeftoverDependents) return
  enterPhase(engine, member, 'gate')
  const down = await engine.driver
    .startLeftoverDependents(member)
    .catch((cause: unknown) => causeFacts(cause))
  if (engine.signal.aborted) throw cancelledBefore(engine, `${member} was touched`)
  if (down === undefined) return
  const what = `${DEPENDENTS_DOWN.what}, so ${member} was not touched`
  throw rolloutFailure(engine, { ...DEPENDENTS_DOWN, ...down, what, skipJournal: true })
}

const gateBefore = async (engine: EngineState, { member, unhealthy }: Turn): Promise<ClusterView> => {
  enterPhase(engine, member, 'gate')
  const wait = { until: engine.driver.now() + engine.policy.timeoutMs, ...hostsToQuery(engine) }
  const { verdict, view, cancelled } = await waitFor(engine, preChangeCheck(engine, member, unhealthy), wait)
  if (cancelled) throw cancelledBefore(engine, `${member} was touched`)
  if (verdict.ok && view) return view
  throw rolloutFailure(engine, {
    what: `the cluster is not healthy, so ${member} was not touched`,
    ...failedCheckFacts(verdict),
  })
}

/**
 * Waits until the cluster is healthy after a member's change, apart from other members in `unhealthy`.
 * Otherwise throws RolloutFailure, and rolls nothing back.
 */
const gateAfter = async (engine: EngineState, { member, unhealthy }: Turn): Promise<void> => {
  const { driver, policy } = engine
  enterPhase(engine, member, 'gate after')
  const except = unhealthy.filter((name) => name !== member)
  const waited = await waitFor(engine, clusterCheckExcept(engine, except), {
    until: driver.now() + policy.timeoutMs,
    ...hostsToQuery(engine),
    onCancel: 'finish',
  })
  if (waited.verdict.ok) return
  if (waited.cancelled) throw cancelledBefore(engine, 'the next member was touched')
  // A removal and a data move have no separate health check of the member.
  const hasOwnCheck = engine.task.kind !== 'remove' && engine.task.kind !== 'move'
  const itself = hasOwnCheck && waited.verdict.member !== member ? ` (${member} itself is healthy)` : ''
  throw rolloutFailure(engine, {
    what: `the cluster is not healthy after ${member} was ${wordingFor(engine.task).pastTense}${itself}`,
    ...failedCheckFacts(waited.verdict),
  })
}
