import { isPlainUrl } from '../cluster/member.js'
import { rolloutEntry } from '../cluster/roll/history.js'
import { minorOf } from '../cluster/version.js'
import { errorClause } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { crashStop } from './crash-gate.js'
import { defineEngine, oneByOneWithSameData, requireSameData, waitForCluster } from './engine.js'
import { type MemberRequirements, whyCannotGoBack } from './gates.js'
import { retryRequest, chooseCoordinator } from './members.js'
import { PEERS_CANNOT_CONNECT, requireConnectedPeers } from './peers-with-tls.js'
import { type ClusterView, type RollTask, describeRefusal, type Verdict, type RollResult } from './port.js'
import { revertIfRegressed } from './regression-gate.js'
import { revertAndExplain, RESERVE_MS, type PendingChange, settleUnconfirmedMembers } from './revert.js'
import { cancelledBefore, rollFailure } from './stop.js'
import { armAndSwap, confirmSwap, stepOrRevert } from './swap.js'
import { type Turn, type Act, refuseDowntime, changeMemberWithChecks } from './turns.js'
import { findLeader, findMember, voterNames } from './view.js'
import { cancelDeadline, retry, waitFor, type WaitResult, whyUnhealthy } from './wait.js'
import {
  judgeAllExcept,
  steadyMemberCheck,
  callKeepingCachedView,
  memberRequirements,
  noteConfirmed,
  enterPhase,
  servingVoters,
  remainingMembers,
  targetVersion,
  type EngineState,
  successResult,
} from './work.js'

/**
 * Restarts one member with its staged files under its host's revert timer, and confirms the change once the
 * member is healthy. Also writes a new peer URL to the member list. On a failure it reverts the member, if
 * that is still possible, and throws RollFailure.
 */
const rollMember: Act = async (work, turn, view) => {
  const { member } = turn
  const target = targetVersion(work, member)
  const why = whyCannotGoBack(view, target)
  if (why !== undefined) {
    const next = 'run again, with allow-downgrade set to true: that prepares the data again'
    throw rollFailure(work, {
      what: `${member} would not start on etcd ${target}`,
      member,
      why,
      shown: true,
      next,
    })
  }
  const moves = work.task.members.find(({ name }) => name === member)?.moves
  // Changing the member list needs a quorum, which may only return with this restart.
  const canReaddressNow = servingVoters(work, view).length > 0
  const pending = await armAndSwap(work, member, view, async (armed) => {
    if (moves && canReaddressNow) await readdressBeforeRestart(work, armed, moves)
  })
  await checkBeforeRestart(work, turn, pending)
  await stepOrRevert(work, pending, {
    phase: 'restart',
    what: `${member} could not be restarted`,
    call: () => work.driver.restart(member),
    started: true,
  })
  const want: MemberRequirements = { ...memberRequirements(work, member), notPid: pending.pid }
  await gateAndConfirm(work, turn, pending, want)
  if (moves && !canReaddressNow) await readdressAfterRestart(work, member, moves)
  work.rolled.push(member)
}

type AddressChange = NonNullable<RollTask['members'][number]['moves']>

/**
 * Writes the member's new peer URL to the member list before its restart, because one or two voters have no
 * quorum without it. The member's outgoing connections keep it in the cluster meanwhile. A later revert
 * writes the old URL back. On a failure, reverts the member and throws RollFailure.
 */
const readdressBeforeRestart = async (
  work: EngineState,
  pending: PendingChange,
  { id, from, to }: AddressChange,
): Promise<void> => {
  const { member, version } = pending
  // The old address is only worth restoring if the member served there.
  if (version !== undefined) pending.afterRevert = () => restoreOldAddress(work, member, { id, from, to })
  await stepOrRevert(work, pending, {
    phase: 'move',
    what: 'its new address could not be written to the member list',
    call: async () => work.driver.readdress(id, to, await chooseCoordinator(work, member)),
  })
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
    ask: async () => work.driver.readdress(id, to, await chooseCoordinator(work, member)),
  })

/**
 * Writes a reverted member's old peer URL back to the member list. Retries for a limited time, because the
 * only voter may still be starting, and then only logs the failure.
 */
const restoreOldAddress = async (
  work: EngineState,
  member: string,
  { id, from, to }: AddressChange,
): Promise<void> => {
  const { driver, policy } = work
  const began = driver.now()
  const deadline = () => Math.min(began + policy.timeoutMs, cancelDeadline(work, began))
  await retry(work, async () => driver.readdress(id, from, await chooseCoordinator(work, member)), {
    shouldStop: () => driver.now() + policy.pollMs > deadline(),
  }).catch((error: unknown) =>
    driver.say(
      `${member}: the member list still has its new address ${to}, but it can reach the others; the next run continues from there: ${errorClause(error)}`,
    ),
  )
}

/**
 * Waits until the other members are healthy, after a member's new files are in place and before its restart.
 * Reverts the member and throws RollFailure if they are not, if it has become the leader again, if its revert
 * timer leaves too little time, or after a cancel.
 */
const checkBeforeRestart = async (work: EngineState, turn: Turn, pending: PendingChange): Promise<void> => {
  const { driver, policy, task } = work
  const what = `${turn.member} was not restarted`
  const latest = pending.armedUntil - policy.timeoutMs - policy.soakMs - RESERVE_MS
  const until = Math.min(driver.now() + policy.timeoutMs, latest)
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
    throw await revertAndExplain(work, pending, {
      ...trouble,
      what: `${describeAbort(work.signal)} and ${what}`,
    })
  if (!verdict.ok)
    throw await revertAndExplain(work, pending, {
      ...trouble,
      why: describeRefusal(verdict),
      blames: verdict.member,
    })
  const crash = crashStop(work, turn)
  if (crash) {
    const { why, blames, kinds, next, nextRun } = crash
    const failure = await revertAndExplain(work, pending, { ...trouble, why, blames })
    throw failure.withFacts({ kinds, next, nextRun })
  }
  if (
    voterNames(task).length > 1 &&
    view &&
    findLeader(view)?.name === turn.member &&
    turn.sick.length === 0
  ) {
    throw await revertAndExplain(work, pending, { ...trouble, why: 'it has become the leader again' })
  }
  if (driver.now() > latest) {
    throw await revertAndExplain(work, pending, {
      ...trouble,
      why: 'its host was too slow, so not enough time was left to restart it safely',
    })
  }
}

/**
 * Waits until the restarted member has stayed healthy and confirms it, or else reverts it and throws
 * RollFailure. The last member of a minor upgrade is confirmed as soon as it is healthy, and is not reverted
 * if it fails after that.
 */
const gateAndConfirm = async (
  work: EngineState,
  turn: Turn,
  pending: PendingChange,
  want: MemberRequirements,
): Promise<void> => {
  const { driver, policy, task } = work
  const { member } = turn
  const judge = steadyMemberCheck(work, want, turn.sick)
  enterPhase(work, member, 'join')
  const onPass = (at: number) => enterPhase(work, member, 'soak', at)
  const until = Math.min(driver.now() + policy.timeoutMs + policy.soakMs, pending.armedUntil - RESERVE_MS)
  // Once the last member of a minor upgrade serves, the cluster may reject the old version. That member is
  // confirmed first and soaked afterwards.
  const isLast = task.minorUpgrade && remainingMembers(work).length === 1
  const steady = isLast ? {} : { steadyMs: policy.soakMs }
  const common = { closely: [member], onCancel: 'finish', onPass } as const
  const waited = await waitFor(work, judge, { ...common, until, ...steady })
  if (!waited.verdict.ok) throw await revertAndExplain(work, pending, revertReason(work, member, waited))
  await requirePeersWithTls(work, turn, pending)
  // A rollback would undo a repair. Such a member is compared at the end of its turn, like the last one.
  if (!isLast && !turn.sick.includes(member)) await revertIfRegressed(work, pending)

  const done = rolloutEntry(
    targetVersion(work, member),
    task.members.find(({ name }) => name === member)?.changes,
  )
  const send = () => confirmSwap(work, pending, { done, isSoaked: !isLast })
  await (isLast ? send() : callKeepingCachedView(work, send))
  if (!isLast) return noteConfirmed(work, member)
  const wait = { until: driver.now() + policy.timeoutMs + policy.soakMs, steadyMs: policy.soakMs }
  const soaked = await waitFor(work, judge, { ...common, ...wait })
  if (soaked.cancelled && !soaked.verdict.ok) {
    work.rolled.push(member)
    throw cancelledBefore(work, `the soak of ${member} was over`)
  }
  if (!soaked.verdict.ok) {
    const why = await whyUnhealthy(work, member, soaked.verdict.reason, soaked.view)
    throw rollFailure(work, {
      what: `${member} did not stay healthy`,
      member,
      inHand: true,
      why,
      shown: true,
      state: `it was not rolled back and stays on ${want.version}: the cluster moves to ${minorOf(want.version ?? '')} once its last member serves, and rejects the previous version`,
    })
  }
}

/**
 * Reverts a member and throws RollFailure if its peer port has just got TLS, and the others cannot connect to
 * it. Its own connections to them keep it healthy, so without metrics no health check would notice before the
 * last member has changed too, and the quorum is lost.
 */
const requirePeersWithTls = async (work: EngineState, turn: Turn, pending: PendingChange): Promise<void> => {
  const { members } = work.task
  const { moves } = members.find(({ name }) => name === turn.member) ?? {}
  if (!moves || !isPlainUrl(moves.from) || isPlainUrl(moves.to)) return
  const others = members.filter(({ name }) => name !== turn.member && !turn.sick.includes(name)).length
  const call = () => requireConnectedPeers(work, turn.member, others, pending.armedUntil - RESERVE_MS)
  await stepOrRevert(work, pending, { phase: 'prove', what: PEERS_CANNOT_CONNECT, call, started: true })
}

const revertReason = ({ policy, signal }: EngineState, member: string, waited: WaitResult) => {
  const { verdict, cancelled, view } = waited
  if (cancelled) return { what: `${describeAbort(signal)} before it was confirmed`, seen: view }
  const why = verdict.ok ? '' : verdict.reason
  const late =
    !verdict.ok && verdict.final ? '' : ` within ${Math.round(policy.timeoutMs / 1000)} s (health-timeout)`
  return { what: `${member} did not become healthy after its restart${late}`, why, seen: view }
}

/**
 * Restarts members one at a time between gates, the leader last, and confirms or reverts each. It never takes
 * down two members, nor one while another is unhealthy.
 *
 * Throws RollFailure with the state of every member; a new run continues from there. After a cancel, the
 * current member is finished or reverted and no other is touched.
 */
export const rollEngine = defineEngine<RollResult>((work) => rollAll(work))

/**
 * Confirms or rolls back the members that an earlier run left unconfirmed, and returns those that were rolled
 * back. The caller must observe the hosts and plan again afterwards. Throws RollFailure.
 */
export const finishEarlier = defineEngine<readonly string[]>(async (work) => {
  await settleUnconfirmedMembers(work, 'replan')
  return [...work.revertedLeftovers]
})

const rollAll = async (work: EngineState): Promise<RollResult> => {
  await settleUnconfirmedMembers(work, 'continue')
  if (remainingMembers(work).length === 0) return successResult(work)
  refuseDowntime(work)
  await oneByOneWithSameData(work, 'before the rolling restart', async (turn) => {
    if (work.task.minorUpgrade && remainingMembers(work).length === 1)
      await checkBeforeLastMember(work, turn.sick)
    await changeMemberWithChecks(work, turn, rollMember)
  })
  await verifyAfterRoll(work)
  return successResult(work)
}

/** No member can be rolled back once the last member of a minor upgrade has restarted. */
const checkBeforeLastMember = async (work: EngineState, sick: readonly string[]): Promise<void> => {
  const [last] = remainingMembers(work)
  work.driver.say(
    `restarting ${last} completes the upgrade and cannot be undone: checking all members again first`,
  )
  await waitForCluster(
    work,
    sick,
    `${last} was not touched: its upgrade cannot be undone, and the cluster is not stable`,
  )
  if (sick.length === 0) await requireSameData(work, `before the last member`)
}

const verifyAfterRoll = async (work: EngineState): Promise<void> => {
  await waitForCluster(work, [], 'all members were updated, but the cluster is not healthy', false)
  await requireSameData(work, 'after the rolling restart')
}
