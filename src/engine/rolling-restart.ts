// The rolling restart that applies an upgrade or new settings. `rollingRestartEngine`, at the end of this
// file, takes the members in turn (turns.ts), and `swapAndRestart` changes one member. The soak is the time
// for which a restarted member must stay healthy.

import { isPlainUrl } from '../cluster/member.js'
import { rolloutEntry } from '../cluster/roll/history.js'
import { minorOf } from '../cluster/version.js'
import { errorClause } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { findCrashBlocker } from './crash-gate.js'
import { defineEngine, compareDataThenTakeTurns, requireSameData, waitForCluster } from './engine.js'
import { type MemberRequirements, whyCannotDowngrade } from './gates.js'
import { retryRequest, chooseCoordinator } from './members.js'
import { PEERS_CANNOT_CONNECT, requireConnectedPeers } from './peers-with-tls.js'
import {
  type ClusterView,
  type RolloutTask,
  describeFailedCheck,
  type Verdict,
  type RolloutResult,
} from './driver.js'
import { rollBackIfRegressed } from './regression-gate.js'
import {
  rollBackAndExplain,
  ROLLBACK_MARGIN_MS,
  type PendingChange,
  resolveUnconfirmedMembers,
} from './rollback.js'
import { cancelledBefore, rolloutFailure } from './rollout-failure.js'
import { startTimerAndSwap, confirmSwap, stepOrRollBack } from './swap.js'
import { type Turn, type MemberChange, refuseDowntime, changeMemberWithChecks } from './turns.js'
import { findLeader, findMember, voterNames } from './view.js'
import { cancelDeadline, describeTimeLimit, retry, waitFor, type WaitResult, whyUnhealthy } from './wait.js'
import {
  clusterCheckExcept,
  steadyMemberCheck,
  callKeepingCachedView,
  memberRequirements,
  markConfirmedInCache,
  enterPhase,
  servingVoters,
  remainingMembers,
  targetVersion,
  type EngineState,
  successResult,
} from './state.js'

/**
 * Restarts one member with its staged files while its host's rollback timer runs, and confirms the change
 * once the member is healthy. Also writes a new peer URL to the member list. On a failure, rolls the member
 * back if that is still possible, and throws RolloutFailure.
 */
const swapAndRestart: MemberChange = async (engine, turn, view) => {
  const { member } = turn
  const target = targetVersion(engine, member)
  const why = whyCannotDowngrade(view, target)
  if (why !== undefined) {
    const next = 'run again, with allow-downgrade set to true: that prepares the data again'
    throw rolloutFailure(engine, {
      what: `${member} would not start on etcd ${target}`,
      member,
      why,
      skipJournal: true,
      next,
    })
  }
  const peerUrlChange = engine.task.members.find(({ name }) => name === member)?.peerUrlChange
  // Changing the member list needs a quorum, which may only return with this restart.
  const hasQuorum = servingVoters(engine, view).length > 0
  const pending = await startTimerAndSwap(engine, member, view, async (change) => {
    if (peerUrlChange && hasQuorum) await updatePeerUrlBeforeRestart(engine, change, peerUrlChange)
  })
  await checkBeforeRestart(engine, turn, pending)
  await stepOrRollBack(engine, pending, {
    phase: 'restart',
    what: `${member} could not be restarted`,
    call: () => engine.driver.restart(member),
    wasRestarted: true,
  })
  const required: MemberRequirements = { ...memberRequirements(engine, member), oldPid: pending.pid }
  await gateAndConfirm(engine, turn, pending, required)
  if (peerUrlChange && !hasQuorum) await updatePeerUrlAfterRestart(engine, member, peerUrlChange)
  engine.finishedMembers.push(member)
}

type PeerUrlChange = NonNullable<RolloutTask['members'][number]['peerUrlChange']>

/**
 * Writes the member's new peer URL to the member list before its restart, because one or two voters have no
 * quorum without it. The member's outgoing connections keep it in the cluster meanwhile. A later rollback
 * writes the old URL back. On a failure, rolls back the member and throws RolloutFailure.
 */
const updatePeerUrlBeforeRestart = async (
  engine: EngineState,
  pending: PendingChange,
  { id, from, to }: PeerUrlChange,
): Promise<void> => {
  const { member, version } = pending
  // The old address is only worth restoring if the member served there.
  if (version !== undefined) pending.afterRollback = () => restoreOldAddress(engine, member, { id, from, to })
  await stepOrRollBack(engine, pending, {
    phase: 'move',
    what: 'its new address could not be written to the member list',
    call: async () => engine.driver.updatePeerUrls(id, to, await chooseCoordinator(engine, member)),
  })
}

/** Writes the new peer URL to the member list once the member's restart has restored the quorum. */
const updatePeerUrlAfterRestart = async (
  engine: EngineState,
  member: string,
  { id, to }: PeerUrlChange,
): Promise<void> =>
  retryRequest(engine, member, {
    phase: 'move',
    what: 'its new address could not be written to the member list',
    state: `it serves at ${to}, and the next run updates the member list`,
    send: async () => engine.driver.updatePeerUrls(id, to, await chooseCoordinator(engine, member)),
  })

/**
 * Writes a rolled back member's old peer URL back to the member list. Retries for a limited time, because the
 * only voter may still be starting, and then only logs the failure.
 */
const restoreOldAddress = async (
  engine: EngineState,
  member: string,
  { id, from, to }: PeerUrlChange,
): Promise<void> => {
  const { driver, policy } = engine
  const began = driver.now()
  const deadline = () => Math.min(began + policy.timeoutMs, cancelDeadline(engine, began))
  await retry(engine, async () => driver.updatePeerUrls(id, from, await chooseCoordinator(engine, member)), {
    shouldStop: () => driver.now() + policy.pollMs > deadline(),
  }).catch((error: unknown) =>
    driver.say(
      `${member}: the member list still has its new address ${to}, but it can reach the others; the next run continues from there: ${errorClause(error)}`,
    ),
  )
}

/** The latest deadline for a member's health check that a slow start cannot move past its rollback timer. */
const deadlineBeforeTimer = ({ policy }: EngineState, { rollbackAt }: PendingChange): number =>
  rollbackAt - ROLLBACK_MARGIN_MS - policy.extraStartMs

/**
 * Waits until the other members are healthy, after a member's new files are in place and before its restart.
 * Rolls the member back and throws RolloutFailure if they are not, if it has become the leader again, if its
 * rollback timer leaves too little time, or after a cancel.
 */
const checkBeforeRestart = async (engine: EngineState, turn: Turn, pending: PendingChange): Promise<void> => {
  const { driver, policy, task } = engine
  const what = `${turn.member} was not restarted`
  const restartBy = deadlineBeforeTimer(engine, pending) - policy.timeoutMs - policy.soakMs
  const until = Math.min(driver.now() + policy.timeoutMs, restartBy)
  const wait = { until, queryHosts: [turn.member] }
  // A member that was down at the start of its turn may serve again. All others must then be healthy.
  const check = (view: ClusterView, leaderIndex: string | undefined): Verdict => {
    const serves = findMember(view, turn.member)?.status !== undefined
    const except = serves ? [turn.member] : [turn.member, ...turn.unhealthy]
    return clusterCheckExcept(engine, except)(view, leaderIndex)
  }
  const waited = await waitFor(engine, check, wait)
  const { verdict, view } = waited
  const notRestarted = { what, wasRestarted: false }
  if (waited.cancelled)
    throw await rollBackAndExplain(engine, pending, {
      ...notRestarted,
      what: `${describeAbort(engine.signal)} and ${what}`,
    })
  if (!verdict.ok)
    throw await rollBackAndExplain(engine, pending, {
      ...notRestarted,
      why: describeFailedCheck(verdict),
      blamedMember: verdict.member,
    })
  const crash = findCrashBlocker(engine, turn)
  if (crash) {
    const { why, blamedMember, kinds, next, nextRun } = crash
    const failure = await rollBackAndExplain(engine, pending, { ...notRestarted, why, blamedMember })
    throw failure.withFacts({ kinds, next, nextRun })
  }
  const isLeader = view && findLeader(view)?.name === turn.member
  if (isLeader && voterNames(task).length > 1 && turn.unhealthy.length === 0) {
    const why = 'it has become the leader again'
    throw await rollBackAndExplain(engine, pending, { ...notRestarted, why })
  }
  if (driver.now() > restartBy) {
    const why = 'its host was too slow, so not enough time was left to restart it safely'
    throw await rollBackAndExplain(engine, pending, { ...notRestarted, why })
  }
}

/**
 * Waits until the restarted member has stayed healthy and confirms it, or else rolls it back and throws
 * RolloutFailure. The last member of a minor upgrade is confirmed as soon as it is healthy, and is not rolled
 * back if it fails after that.
 */
const gateAndConfirm = async (
  engine: EngineState,
  turn: Turn,
  pending: PendingChange,
  required: MemberRequirements,
): Promise<void> => {
  const { driver, policy, task } = engine
  const { member } = turn
  const check = steadyMemberCheck(engine, required, turn.unhealthy)
  enterPhase(engine, member, 'join')
  const onPass = (at: number) => enterPhase(engine, member, 'soak', at)
  const until = Math.min(
    driver.now() + policy.timeoutMs + policy.soakMs,
    deadlineBeforeTimer(engine, pending),
  )
  // Once the last member of a minor upgrade serves, the cluster may reject the old version. That member is
  // confirmed first and soaked afterwards.
  const isLast = task.minorUpgrade && remainingMembers(engine).length === 1
  const soak = isLast ? {} : { soakMs: policy.soakMs }
  const common = { queryHosts: [member], onCancel: 'finish', onPass } as const
  const waited = await waitFor(engine, check, { ...common, until, awaitsStart: true, ...soak })
  if (!waited.verdict.ok)
    throw await rollBackAndExplain(engine, pending, rollbackReason(engine, member, waited))
  await requirePeersWithTls(engine, turn, pending)
  // A rollback would undo a repair, so a repaired member is compared after its turn, like the last member.
  if (!isLast && !turn.unhealthy.includes(member)) await rollBackIfRegressed(engine, pending)

  const journalEntry = rolloutEntry(
    targetVersion(engine, member),
    task.members.find(({ name }) => name === member)?.changes,
  )
  const send = () => confirmSwap(engine, pending, { journalEntry, isSoaked: !isLast })
  await (isLast ? send() : callKeepingCachedView(engine, send))
  if (!isLast) return markConfirmedInCache(engine, member)
  const wait = { until: driver.now() + policy.timeoutMs + policy.soakMs, soakMs: policy.soakMs }
  const soaked = await waitFor(engine, check, { ...common, ...wait })
  if (soaked.cancelled && !soaked.verdict.ok) {
    engine.finishedMembers.push(member)
    throw cancelledBefore(engine, `the soak of ${member} was over`)
  }
  if (!soaked.verdict.ok) {
    const why = await whyUnhealthy(engine, member, soaked.verdict.reason, soaked.view)
    throw rolloutFailure(engine, {
      what: `${member} did not stay healthy`,
      member,
      wasTouched: true,
      why,
      skipJournal: true,
      state: `it was not rolled back and stays on ${required.version}: the cluster moves to ${minorOf(required.version ?? '')} once its last member serves, and rejects the previous version`,
    })
  }
}

/**
 * Rolls a member back and throws RolloutFailure if TLS was just enabled on its peer port and the others
 * cannot connect to it. Its outgoing connections keep it healthy, so without metrics no health check would
 * notice until the last member has changed too and the quorum is lost.
 */
const requirePeersWithTls = async (
  engine: EngineState,
  turn: Turn,
  pending: PendingChange,
): Promise<void> => {
  const { members } = engine.task
  const { peerUrlChange } = members.find(({ name }) => name === turn.member) ?? {}
  if (!peerUrlChange || !isPlainUrl(peerUrlChange.from) || isPlainUrl(peerUrlChange.to)) return
  const others = members.filter(({ name }) => name !== turn.member && !turn.unhealthy.includes(name)).length
  const call = () =>
    requireConnectedPeers(engine, turn.member, others, pending.rollbackAt - ROLLBACK_MARGIN_MS)
  await stepOrRollBack(engine, pending, {
    phase: 'prove',
    what: PEERS_CANNOT_CONNECT,
    call,
    wasRestarted: true,
  })
}

const rollbackReason = (engine: EngineState, member: string, waited: WaitResult) => {
  const { verdict, cancelled, view } = waited
  if (cancelled) return { what: `${describeAbort(engine.signal)} before it was confirmed`, view }
  const why = verdict.ok ? '' : verdict.reason
  const timeLimit = !verdict.ok && verdict.isPermanent ? '' : ` within ${describeTimeLimit(engine)}`
  return { what: `${member} did not become healthy after its restart${timeLimit}`, why, view }
}

/**
 * Restarts members one at a time between health checks, the leader last, and confirms or rolls back each. It
 * never takes down two members, nor one while another is unhealthy.
 *
 * Throws RolloutFailure with the state of every member; a new run continues from there. After a cancel, the
 * current member is finished or rolled back and no other is touched.
 */
export const rollingRestartEngine = defineEngine<RolloutResult>((engine) => restartAll(engine))

/**
 * Confirms or rolls back the members that an earlier run left unconfirmed, and returns those that were rolled
 * back. The caller must observe the hosts and plan again afterwards. Throws RolloutFailure.
 */
export const resolveUnconfirmedEngine = defineEngine<readonly string[]>(async (engine) => {
  await resolveUnconfirmedMembers(engine, 'replan')
  return [...engine.rolledBackUnconfirmed]
})

const restartAll = async (engine: EngineState): Promise<RolloutResult> => {
  await resolveUnconfirmedMembers(engine, 'continue')
  if (remainingMembers(engine).length === 0) return successResult(engine)
  refuseDowntime(engine)
  await compareDataThenTakeTurns(engine, 'before the rolling restart', async (turn) => {
    if (engine.task.minorUpgrade && remainingMembers(engine).length === 1)
      await checkBeforeLastMember(engine, turn.unhealthy)
    await changeMemberWithChecks(engine, turn, swapAndRestart)
  })
  await verifyAfterRestarts(engine)
  return successResult(engine)
}

/** No member can be rolled back once the last member of a minor upgrade has restarted. */
const checkBeforeLastMember = async (engine: EngineState, unhealthy: readonly string[]): Promise<void> => {
  const [last] = remainingMembers(engine)
  engine.driver.say(`restarting ${last} completes the upgrade: checking all members again first`)
  await waitForCluster(
    engine,
    unhealthy,
    `${last} was not touched: its restart would complete the upgrade, and the cluster is not stable`,
  )
  if (unhealthy.length === 0) await requireSameData(engine, `before the last member`)
}

const verifyAfterRestarts = async (engine: EngineState): Promise<void> => {
  // `false`: no soak, because each member has had one.
  await waitForCluster(engine, [], 'all members were updated, but the cluster is not healthy', false)
  await requireSameData(engine, 'after the rolling restart')
}
