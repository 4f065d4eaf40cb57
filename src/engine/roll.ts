import { minorOf } from '../cluster/version.js'
import { errorClause } from '../failure.js'
import { formatDuration } from '../time/format.js'
import { defineEngine, compareData, waitForCluster } from './engine.js'
import type { MemberRequirements } from './gates.js'
import { retryRequest, chooseCoordinator } from './members.js'
import { type ClusterView, type RollTask, describeRefusal, type Verdict, type RollResult } from './port.js'
import {
  confirm,
  revertAndExplain,
  RESERVE_MS,
  stateAfterRevert,
  type PendingChange,
  finishLeftovers,
} from './revert.js'
import { rollFailure, type RollFailure, causeFacts } from './stop.js'
import { type Turn, type Act, oneByOne, refuseDowntime, takeTurn } from './turns.js'
import { findLeader, findMember, voterNames } from './view.js'
import { waitFor, type WaitResult, whyUnhealthy } from './wait.js'
import {
  judgeAllExcept,
  judgeSteady,
  keepingLook,
  memberRequirements,
  noteConfirmed,
  enterPhase,
  servingVoters,
  remainingMembers,
  targetVersion,
  type EngineState,
  successResult,
} from './work.js'

/** Extra time on the revert timer beyond the health timeout and the soak, for slow connections and looks. */
const SLACK_MS = 60_000

/**
 * Rolls one member: timer, swap, restart, gate, soak, confirmation. On a failure it reverts the member, if
 * that is still possible, and throws RollFailure.
 */
export const rollMember: Act = async (work, turn, view) => {
  const { member } = turn
  const { world } = work
  const seconds = Math.ceil((work.policy.timeoutMs + work.policy.soakMs + SLACK_MS) / 1000)
  const pending: PendingChange = {
    member,
    version: findMember(view, member)?.status?.version,
    armedUntil: world.now() + seconds * 1000,
  }
  const moves = work.task.members.find(({ name }) => name === member)?.moves
  // Changing the member list needs a quorum, which may only return with this restart.
  const canReaddressNow = servingVoters(work, view).length > 0
  await swapAndRestart(work, turn, pending, { seconds, moves: canReaddressNow ? moves : undefined })
  const want: MemberRequirements = { ...memberRequirements(work, member), notPid: pending.pid }
  await gateAndConfirm(work, turn, pending, want)
  if (moves && !canReaddressNow) await readdressAfterRestart(work, member, moves)
  work.rolled.push(member)
}

/**
 * Starts the revert timer, swaps the files, checks the cluster again and restarts the member. After any
 * failure the outcome is unknown, so it reverts the member and throws RollFailure.
 */
const swapAndRestart = async (
  work: EngineState,
  { member, sick }: Turn,
  pending: PendingChange,
  { seconds, moves }: { readonly seconds: number; readonly moves: AddressChange | undefined },
): Promise<void> => {
  const { world } = work
  let what = 'the revert timer on its host could not be started'
  let started = false
  let failure: RollFailure | undefined
  try {
    enterPhase(work, member, 'arm')
    pending.pid = await world.arm(member, seconds)
    if (moves && work.cancelledAt === undefined) {
      what = 'its new address could not be written to the member list'
      await readdressBeforeRestart(work, pending, moves)
    }
    if (work.cancelledAt === undefined) {
      what = 'its new files could not be put in place'
      enterPhase(work, member, 'swap')
      await world.swap(member)
    }
    what = 'it could not be restarted'
    failure = await checkBeforeRestart(work, { member, sick }, pending)
    started = true
    if (!failure) {
      enterPhase(work, member, 'restart')
      await world.restart(member)
    }
  } catch (cause) {
    failure = await revertAndExplain(work, pending, { what, why: causeFacts(cause).why, cause, started })
  }
  if (failure) throw failure
}

type AddressChange = NonNullable<RollTask['members'][number]['moves']>

/**
 * Writes the member's new peer URL to the member list while it still serves, because one or two voters have
 * no quorum without it. Its outgoing connections keep it in the cluster until the restart, and after a
 * revert.
 */
const readdressBeforeRestart = async (
  work: EngineState,
  pending: PendingChange,
  { id, from, to }: AddressChange,
): Promise<void> => {
  const { world } = work
  const { member, version } = pending
  enterPhase(work, member, 'move')
  // The old address is only worth restoring if the member served there.
  if (version !== undefined) pending.afterRevert = () => restoreOldAddress(work, member, { id, from, to })
  await world.readdress(id, to, await chooseCoordinator(work, member))
}

/** Writes the new peer URL to the member list once the member's restart has restored the quorum. */
const readdressAfterRestart = async (
  work: EngineState,
  member: string,
  { id, to }: AddressChange,
): Promise<void> =>
  retryRequest(work, member, {
    phase: 'move',
    what: 'its new address could not be written to the member list',
    state: `it serves at ${to}, and the next run updates the member list`,
    ask: async () => work.world.readdress(id, to, await chooseCoordinator(work, member)),
  })

/**
 * Writes the old peer URL back after a revert; only logs a failure. It retries until a member serves, because
 * the only voter may be the one that is just starting.
 */
const restoreOldAddress = async (
  work: EngineState,
  member: string,
  { id, from, to }: AddressChange,
): Promise<void> => {
  const { world, policy } = work
  const until = world.now() + (work.cancelledAt === undefined ? policy.timeoutMs : policy.cancelGraceMs)
  for (;;) {
    try {
      return await world.readdress(id, from, await chooseCoordinator(work, member))
    } catch (error) {
      if (world.now() + policy.pollMs > until) {
        return world.say(
          `${member}: the member list still has its new address ${to}, but it can reach the others; the next run continues from there: ${errorClause(error)}`,
        )
      }
      await world.sleep(policy.pollMs)
    }
  }
}

/**
 * Checks the cluster between the swap and the restart. If that fails, it reverts the member and returns the
 * failure. Nothing is down yet, so it waits out a brief disturbance, such as a change of leader, as long as
 * the timer leaves enough time.
 */
const checkBeforeRestart = async (
  work: EngineState,
  turn: Turn,
  pending: PendingChange,
): Promise<RollFailure | undefined> => {
  const { world, policy, task } = work
  const what = 'it was not restarted'
  const latest = pending.armedUntil - policy.timeoutMs - policy.soakMs - RESERVE_MS
  const until = Math.min(world.now() + policy.timeoutMs, latest)
  const wait = { until, closely: [turn.member] }
  // A member that was down at the start of its turn may serve again. All others must then be healthy.
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    const serves = findMember(view, turn.member)?.status !== undefined
    return judgeAllExcept(work, serves ? [turn.member] : [turn.member, ...turn.sick])(view, index)
  }
  const waited = await waitFor(work, judge, wait)
  const { verdict, view } = waited
  const trouble = { what, started: false }
  if (waited.cancelled)
    return revertAndExplain(work, pending, { ...trouble, what: `the run was cancelled and ${what}` })
  if (!verdict.ok)
    return revertAndExplain(work, pending, {
      ...trouble,
      why: describeRefusal(verdict),
      blames: verdict.member,
    })
  if (
    voterNames(task).length > 1 &&
    view &&
    findLeader(view)?.name === turn.member &&
    turn.sick.length === 0
  ) {
    return revertAndExplain(work, pending, { ...trouble, why: 'it has become the leader again' })
  }
  if (world.now() > latest) {
    return revertAndExplain(work, pending, {
      ...trouble,
      why: 'its host was too slow, so not enough time was left to restart it safely',
    })
  }
  return undefined
}

/**
 * Waits until the restarted member has stayed healthy, then confirms it. Otherwise reverts it and throws
 * RollFailure.
 */
const gateAndConfirm = async (
  work: EngineState,
  turn: Turn,
  pending: PendingChange,
  want: MemberRequirements,
): Promise<void> => {
  const { world, policy, task } = work
  const { member } = turn
  const judge = judgeSteady(work, want, turn.sick)
  enterPhase(work, member, 'join')
  const onPass = (at: number) => enterPhase(work, member, 'soak', at)
  const until = Math.min(world.now() + policy.timeoutMs + policy.soakMs, pending.armedUntil - RESERVE_MS)
  // Once the last member of a minor upgrade serves, the cluster may reject the old version. That member is
  // confirmed first and soaked afterwards.
  const isLast = task.minorUpgrade && remainingMembers(work).length === 1
  const steady = isLast ? {} : { steadyMs: policy.soakMs }
  const common = { closely: [member], onCancel: 'finish', onPass } as const
  const waited = await waitFor(work, judge, { ...common, until, ...steady })
  if (!waited.verdict.ok) throw await revertAndExplain(work, pending, revertReason(waited, policy.timeoutMs))

  enterPhase(work, member, 'confirm')
  const send = () => confirm(work, pending, `rolled, serves ${targetVersion(work, member)}`)
  const outcome = await (isLast ? send() : keepingLook(work, send))
  if (outcome === 'reverted') {
    throw rollFailure(work, {
      what: 'its host reverted it before it could be confirmed',
      member,
      inHand: true,
      reverted: true,
      state: await stateAfterRevert(work, pending),
    })
  }
  if (outcome === 'unknown') {
    throw rollFailure(work, {
      what: 'it became healthy but could not be confirmed',
      member,
      inHand: true,
      why: 'its host did not answer',
      state: `unless the confirmation reached it, its host reverts it on its own ${describeTimeLeft(pending.armedUntil - world.now())}`,
    })
  }
  if (!isLast) return noteConfirmed(work, member)
  const wait = { until: world.now() + policy.timeoutMs, steadyMs: policy.soakMs }
  const soaked = await waitFor(work, judge, { ...common, ...wait })
  if (!soaked.verdict.ok && !soaked.cancelled) {
    const why = await whyUnhealthy(work, member, soaked.verdict.reason, soaked.view)
    throw rollFailure(work, {
      what: 'it did not stay healthy',
      member,
      inHand: true,
      why,
      shown: true,
      state: `it was not reverted and stays on ${want.version}: the cluster moves to ${minorOf(want.version ?? '')} once its last member serves, and rejects the previous version`,
    })
  }
}

/** Describes why the wait after a restart failed. */
const revertReason = ({ verdict, cancelled, view }: WaitResult, timeoutMs: number) => {
  if (cancelled) return { what: 'the run was cancelled before it was confirmed', seen: view }
  const why = verdict.ok ? '' : verdict.reason
  const late = !verdict.ok && verdict.final ? '' : ` within ${Math.round(timeoutMs / 1000)} s`
  return { what: `it did not become healthy after its restart${late}`, why, seen: view }
}

/** Returns "within 5.0 s", or "now" if no time is left. */
const describeTimeLeft = (ms: number): string => (ms > 0 ? `within ${formatDuration(ms)}` : 'now')

/**
 * Restarts members one at a time between gates, the leader last, and confirms or reverts each. It never takes
 * down two members, nor one while another is unhealthy.
 *
 * Throws RollFailure with the state of every member; a new run continues from there. After a cancel, the
 * current member is finished or reverted and no other is touched.
 */
export const roll = defineEngine<RollResult>((work) => rollAll(work))

/**
 * Confirms or reverts the members that an earlier run left unconfirmed, and returns the reverted ones. The
 * caller must look at the hosts and plan again afterwards. Throws RollFailure.
 */
export const finishEarlier = defineEngine<readonly string[]>(async (work) => {
  await finishLeftovers(work, 'replan')
  return [...work.revertedLeftovers]
})

/**
 * Settles leftovers of an earlier run, then rolls the remaining members, comparing their data before and
 * after.
 */
const rollAll = async (work: EngineState): Promise<RollResult> => {
  await finishLeftovers(work, 'continue')
  if (remainingMembers(work).length === 0) return successResult(work)
  refuseDowntime(work)
  let compared = await compareData(work, 'before the rolling restart')
  await oneByOne(work, async (turn) => {
    if (work.task.minorUpgrade && remainingMembers(work).length === 1)
      await checkBeforeLastMember(work, turn.sick)
    if (!compared && turn.sick.length === 0) {
      compared = await compareData(work, `before ${turn.member} was touched`, 'always')
    }
    await takeTurn(work, turn, rollMember)
    // A member that was down may come back with different data.
    if (turn.sick.length > 0) compared = false
  })
  await verifyAfterRoll(work)
  return successResult(work)
}

/**
 * Checks health and data once more before the last member of a minor upgrade. Until that one restarts, all
 * others can still be downgraded.
 */
const checkBeforeLastMember = async (work: EngineState, sick: readonly string[]): Promise<void> => {
  const [last] = remainingMembers(work)
  work.world.say(
    `restarting ${last} completes the upgrade and cannot be undone: checking all members again first`,
  )
  await waitForCluster(
    work,
    sick,
    `${last} was not touched: its upgrade cannot be undone, and the cluster is not stable`,
  )
  if (sick.length === 0) await compareData(work, `before the last member`)
}

/** Checks that the cluster is healthy on the target version and that all members have the same data. */
const verifyAfterRoll = async (work: EngineState): Promise<void> => {
  await waitForCluster(work, [], 'all members were updated, but the cluster is not healthy', false)
  await compareData(work, 'after the rolling restart')
}
