// A member's change is confirmed, or its host reverts it. Before a member is stopped, its files are kept on
// its host, and a systemd timer is started that restores them. Confirming stops the timer. One script serves
// the timer, the engine's own revert and the next boot. It retries until it succeeds, and never touches data.

import { ROLLED_BACK_ENTRY, ROLLOUT_ENTRY } from '../cluster/roll/history.js'
import { minorOf } from '../cluster/version.js'
import { errorSentence, errorClause, withoutStop } from '../failure.js'
import { formatDuration } from '../time/format.js'
import { PEERS_CANNOT_CONNECT, requireConnectedPeers } from './peers-with-tls.js'
import {
  PASSED,
  describeRefusal,
  type Verdict,
  type ClusterView,
  refusalFacts,
  type MemberView,
} from './port.js'
import { rollFailure, type RollFailure, cancelledBefore } from './stop.js'
import { pendingSoak, recordSoakPassed } from './turn-marker.js'
import { isHostUnreachable, findMember } from './view.js'
import { cancelDeadline, retry, waitFor, whyUnhealthy } from './wait.js'
import {
  type EngineState,
  steadyMemberCheck,
  unhealthyMembers,
  enterPhase,
  endPhase,
  targetVersion,
  judgeAllExcept,
  memberRequirements,
  doneMembers,
} from './work.js'

export interface Confirmation {
  readonly done?: string | undefined
  readonly isSoaked?: boolean
}

/**
 * Confirms a member's change: stops the host's revert timer and writes the text `done` to the host's journal.
 * Returns `reverted` if the timer has fired already. Retries until the host responds, and returns `unknown`
 * once the timer is due or the grace period of a cancel ends. Unless the member `isSoaked`, the host also
 * records that its soak is unfinished.
 */
export const sendConfirmation = async (
  work: EngineState,
  { member, armedUntil }: { readonly member: string; readonly armedUntil: number },
  { done, isSoaked = false }: Confirmation = {},
): Promise<'confirmed' | 'reverted' | 'unknown'> => {
  const { driver } = work
  const turn = isSoaked ? undefined : pendingSoak(work, member)
  const began = driver.now()
  const outcome = await retry(work, () => driver.disarm(member, done, turn), {
    shouldStop: () => driver.now() > Math.min(armedUntil, cancelDeadline(work, began)),
    onRetry: (error) =>
      driver.say(
        `${member}: the confirmation may not have arrived, sending it again: ${errorSentence(error)}`,
      ),
  }).catch(() => 'unknown' as const)
  if (turn && outcome === 'confirmed') driver.turns.noteSaved(turn)
  return outcome
}

/** The change of a member whose revert timer is running. */
export interface PendingChange {
  readonly member: string
  /** The version that it served before; undefined if it was down. */
  readonly version: string | undefined
  /** The time by which the host rolls the member back, on the driver's clock. */
  readonly armedUntil: number
  /** The PID that its host recorded with the timer: 0 if no process ran, undefined if unknown. */
  pid?: number | undefined
  /** Undoes changes outside the host, after the host is restored. Never rejects. */
  afterRevert?: () => Promise<void>
}

const ATTEMPTS = 3
/** A change must be confirmed at least this long before the timer fires. */
export const RESERVE_MS = 15_000

export interface RevertReason {
  readonly what: string
  readonly why?: string
  /** Another member that caused the failure. */
  readonly blames?: string | undefined
  readonly cause?: unknown
  /** The last observation. */
  readonly seen?: ClusterView | undefined
  /** True (the default) if this run may have restarted the member for its health check. */
  readonly started?: boolean
}

/**
 * Reverts the member, waits for its health, and returns the failure for the caller to throw. Keeps the change
 * if the cluster rejects the old version, or if a revert would take a second member down. Leaves the revert
 * to the host's timer if the host does not respond. Never throws.
 */
export const revertAndExplain = async (
  work: EngineState,
  pending: PendingChange,
  { what, why: reason, blames, cause, seen, started = true }: RevertReason,
): Promise<RollFailure> => {
  const { member } = pending
  endPhase(work, false)
  const cancelled = work.cancelledAt !== undefined
  const silent = seen !== undefined && isHostUnreachable(seen, member)
  // A cancelled run has no time to read the journal, and before the restart there is nothing new in it.
  const shown = started && !cancelled && !silent && reason !== undefined
  const why = shown ? await whyUnhealthy(work, member, reason, seen) : reason
  const stop = {
    what,
    why,
    blames,
    cause,
    member,
    inHand: true,
    shown,
    cancelled: cancelled && reason === undefined,
  }
  if (isPastPointOfNoReturn(work, pending, seen)) {
    const kept = (await sendConfirmation(work, pending)) === 'confirmed'
    return rollFailure(work, {
      ...stop,
      state: `it was not rolled back because the cluster has moved to ${seen?.clusterVersion} and rejects the previous version${kept ? '' : '; the rollback timer on its host could not be stopped and may still roll it back'}`,
    })
  }
  // Once the timer runs, a revert restarts any new process, whether this run or systemd has started it.
  const mayRestart = started || pending.pid !== undefined
  const obstacle = mayRestart ? await findRevertObstacle(work, pending) : undefined
  if (obstacle?.silent)
    return rollFailure(work, { ...stop, state: `its host does not answer; ${describeTimer(work, pending)}` })
  if (obstacle) {
    const kept = (await sendConfirmation(work, pending)) === 'confirmed'
    return rollFailure(work, {
      ...stop,
      blames: obstacle.member,
      state: `it is running and was not rolled back, because that would take a second member down while another one is unhealthy (${obstacle.reason})${kept ? '' : '; the rollback timer on its host could not be stopped and may still roll it back'}`,
    })
  }
  enterPhase(work, member, 'revert')
  const error = await tryRevert(work, member)
  if (error !== undefined) {
    return rollFailure(work, {
      ...stop,
      state: `it could not be rolled back (${error}); ${describeTimer(work, pending)}`,
    })
  }
  await pending.afterRevert?.()
  const state = await awaitAndDescribeRevert(work, pending)
  endPhase(work, work.currentPhase?.verdict?.ok === true)
  return rollFailure(work, { ...stop, reverted: true, state })
}

const describeTimer = ({ driver }: EngineState, { armedUntil }: PendingChange): string =>
  `its host rolls it back automatically within ${formatDuration(Math.max(0, armedUntil - driver.now()))}`

/** The reason not to revert a member. `silent`: its host does not respond, so it may be serving. */
interface Obstacle {
  readonly reason: string
  /** The other member that is unhealthy. */
  readonly member: string | undefined
  readonly silent: boolean
}

/**
 * Returns why reverting the member would take a second member down, or undefined if a revert is safe. It is
 * safe if the member still runs its old process or is unhealthy itself, or if all others are healthy. Waits
 * for that as long as the revert timer allows.
 */
const findRevertObstacle = async (
  work: EngineState,
  { member, armedUntil, pid }: PendingChange,
): Promise<Obstacle | undefined> => {
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    if (pid && pid === findMember(view, member)?.mainPid) return PASSED
    const sick = unhealthyMembers(work, view, index)
    const other = sick.find((each) => each.member !== member)
    const fails = sick.some((each) => each.member === member) && !isHostUnreachable(view, member)
    return other === undefined || fails ? PASSED : { ok: false, ...other, final: false }
  }
  const wait = { until: armedUntil - RESERVE_MS, closely: [member], onCancel: 'shorten' } as const
  const { verdict, view } = await waitFor(work, judge, wait)
  if (verdict.ok || !view) return undefined
  return { reason: describeRefusal(verdict), member: verdict.member, silent: isHostUnreachable(view, member) }
}

/**
 * Waits until a rolled-back member has stayed healthy for the soak time, records the rollback in its host's
 * journal, and returns a clause that describes the member's state, healthy or not. After a cancel the wait is
 * short, and one healthy observation is enough.
 */
export const awaitAndDescribeRevert = async (
  work: EngineState,
  { member, version }: PendingChange,
): Promise<string> => {
  const { driver, policy, task, ids } = work
  const want = { name: member, clusterId: task.clusterId, memberId: ids.get(member), version }
  const steady = work.cancelledAt === undefined ? { steadyMs: policy.soakMs } : {}
  const { verdict, view } = await waitFor(work, steadyMemberCheck(work, want), {
    until: driver.now() + policy.timeoutMs + policy.soakMs,
    ...steady,
    closely: [member],
    onCancel: 'shorten',
  })
  await driver.audit(member, ROLLED_BACK_ENTRY).catch((error: unknown) => driver.say(errorSentence(error)))
  if (!verdict.ok) {
    const { reason, final } = verdict
    const why = work.cancelledAt === undefined ? await whyUnhealthy(work, member, reason, view) : reason
    return `it was rolled back, but ${final ? 'is still not healthy' : 'is not healthy yet'}: ${withoutStop(why)}`
  }
  return `it was rolled back and is healthy${version === undefined ? '' : ` with ${version}`}`
}

const callWithRetries = <T>(work: EngineState, call: () => Promise<T>): Promise<T> =>
  retry(work, call, { shouldStop: (attempt) => attempt === ATTEMPTS })

/** Reverts a member, with retries. Returns the error of the last attempt, or undefined on success. */
const tryRevert = (work: EngineState, member: string): Promise<string | undefined> =>
  callWithRetries(work, () => work.driver.revert(member)).then(() => undefined, errorClause)

/**
 * Checks whether the cluster version has moved to the new minor, after which the old binary refuses to start.
 * That happens within seconds once all members run the new one.
 */
const isPastPointOfNoReturn = (
  work: EngineState,
  { member, version }: PendingChange,
  seen: ClusterView | undefined,
): boolean => {
  if (!work.task.minorUpgrade || version === undefined) return false
  const asked = minorOf(targetVersion(work, member))
  return minorOf(version) !== asked && minorOf(seen?.clusterVersion ?? '') === asked
}

const STILL_UNCONFIRMED = 'an earlier run left it unconfirmed, and this run could not confirm it either'

/**
 * Confirms or rolls back each member that an earlier run left with a rollback timer, which could otherwise
 * fire while another member is down. A member that needs this run's change is rolled back, so that a later
 * rollback restores files that are known to work. An up-to-date member is checked and confirmed, but it is
 * rolled back if its certificate is newer than its process, because open connections do not verify that
 * certificate.
 *
 * Rolling back an up-to-date member makes the plan outdated, so this function then throws RollFailure unless
 * `then` is `replan`. It also throws if a host does not respond or a step fails.
 */
export const settleUnconfirmedMembers = async (
  work: EngineState,
  then: 'continue' | 'replan',
): Promise<void> => {
  const { driver, policy } = work
  const until = driver.now() + policy.timeoutMs
  const { verdict, view, cancelled } = await waitFor(work, judgeHostsRespond, { until })
  if (cancelled) throw cancelledBefore(work, 'the rolling restart began')
  if (!verdict.ok) {
    const what = 'cannot check whether an earlier run left it unconfirmed'
    throw rollFailure(work, { what, ...refusalFacts(verdict) })
  }
  for (const seen of view?.members ?? []) {
    const { name, armed } = seen
    // The timer may have fired since the task was built. The host reports that when it is disarmed.
    const unconfirmed = work.task.members.some((member) => member.name === name && member.unconfirmed)
    if (!armed && !unconfirmed) continue
    if (work.signal.aborted)
      throw cancelledBefore(work, `an earlier run's change of ${name} was confirmed or rolled back`)
    enterPhase(work, name, 'earlier run')
    driver.say(`${name} was left unconfirmed by an earlier run`)
    // The timer's real deadline is unknown here. The host's response to `disarm` decides.
    const armedUntil = driver.now() + policy.timeoutMs + policy.soakMs
    const pending: PendingChange = { member: name, version: undefined, armedUntil }
    if (!doneMembers(work).includes(name)) {
      await revertWhenSafe(work, pending)
      continue
    }
    const outcome = await settleLeftover(work, pending, seen)
    if (outcome === 'confirmed') continue
    const why =
      outcome === 'reverted'
        ? 'its host has rolled it back since'
        : 'it was rolled back because its process is older than the change, so the change cannot be checked'
    if (then === 'continue')
      throw rollFailure(work, { what: STILL_UNCONFIRMED, why, member: name, inHand: true, reverted: true })
    if (outcome === 'reverted') await recordRevert(work, pending)
    else await recordCertificateRevert(work, name)
  }
}

const judgeHostsRespond = ({ members }: ClusterView): Verdict => {
  const silent = members.find(({ activeState }) => activeState === '')
  if (!silent) return PASSED
  const { name, reason } = silent
  return { ok: false, reason: reason || 'its host does not answer', member: name, final: false }
}

/**
 * Confirms or reverts an earlier run's change of a member whose files are up to date. Returns `taken back` if
 * it reverted a change that cannot be verified, and `reverted` if the timer fired first. Without a quorum, a
 * member that was down and now runs with its new certificate is confirmed without a health check. Throws
 * RollFailure.
 */
const settleLeftover = async (
  work: EngineState,
  pending: PendingChange,
  { mainPid, subState }: MemberView,
): Promise<'confirmed' | 'reverted' | 'taken back'> => {
  const { driver, task } = work
  const { member } = pending
  // Without this answer, the health of an old process could confirm a certificate that it has never used.
  const change = await callWithRetries(work, async () => driver.leftChange?.(member)).catch(
    (cause: unknown) => {
      const state = 'its host rolls it back automatically when its timer fires'
      throw rollFailure(work, {
        what: STILL_UNCONFIRMED,
        why: errorClause(cause),
        member,
        inHand: true,
        state,
        cause,
      })
    },
  )
  const startedWithoutQuorum = change === 'started' && task.clusterId === ''
  const runs = mainPid !== 0 && !subState.startsWith('auto-restart')
  if (startedWithoutQuorum && runs) return confirmLeftover(work, pending)
  if (!startedWithoutQuorum && change !== 'same-process') return soakAndConfirm(work, pending)
  await revertLeftover(work, member)
  return 'taken back'
}

/**
 * Confirms an earlier run's change once the member has stayed healthy. Returns `reverted` if the timer fires
 * first. Reverts an unhealthy member and throws RollFailure.
 */
const soakAndConfirm = async (
  work: EngineState,
  pending: PendingChange,
): Promise<'confirmed' | 'reverted'> => {
  const { driver, policy } = work
  const { member } = pending
  const waited = await waitFor(work, steadyMemberCheck(work, memberRequirements(work, member)), {
    until: driver.now() + policy.timeoutMs + policy.soakMs,
    steadyMs: policy.soakMs,
  })
  if (waited.cancelled) throw cancelledBefore(work, `an earlier run's change of ${member} was confirmed`)
  const { verdict, view } = waited
  const fired = view && !isHostUnreachable(view, member) && findMember(view, member)?.armed === false
  if (!verdict.ok && fired) {
    await revertLeftover(work, member)
    return 'reverted'
  }
  if (!verdict.ok) {
    const what = `${member} did not become healthy after an earlier run left it unconfirmed`
    throw await revertAndExplain(work, pending, { what, why: verdict.reason, seen: view })
  }
  if (work.task.members.some(({ name, gotPeerTls }) => name === member && gotPeerTls)) {
    const others = view?.members.filter(({ name, status }) => name !== member && status !== undefined) ?? []
    await requireConnectedPeers(work, member, others.length).catch(async (cause: unknown) => {
      const what = `an earlier run left it unconfirmed, and ${PEERS_CANNOT_CONNECT}`
      throw await revertAndExplain(work, pending, { what, why: errorClause(cause), cause })
    })
  }
  const version = view && findMember(view, member)?.status?.version
  const outcome = await confirmLeftover(work, pending, version && `${ROLLOUT_ENTRY} ${version}`)
  if (outcome === 'confirmed') await recordSoakPassed(work, member)
  return outcome
}

const confirmLeftover = async (
  work: EngineState,
  pending: PendingChange,
  done?: string,
): Promise<'confirmed' | 'reverted'> => {
  const outcome = await sendConfirmation(work, pending, { done, isSoaked: true })
  if (outcome !== 'unknown') return outcome
  const why = 'its host did not answer'
  throw rollFailure(work, { what: STILL_UNCONFIRMED, why, member: pending.member, inHand: true })
}

/** A rollback restarts the member, so if the member is serving, all other members must be healthy first. */
const revertWhenSafe = async (work: EngineState, pending: PendingChange): Promise<void> => {
  const { driver, policy } = work
  const { member } = pending
  const until = driver.now() + policy.timeoutMs
  const rest = judgeAllExcept(work, [member])
  // A member in a crash loop may serve again at any time, so this is decided at every observation.
  const judge = (view: ClusterView, index: string | undefined): Verdict =>
    !isHostUnreachable(view, member) && findMember(view, member)?.status === undefined
      ? PASSED
      : rest(view, index)
  const { verdict, cancelled } = await waitFor(work, judge, { until })
  if (cancelled) throw cancelledBefore(work, `an earlier run's change of ${member} was rolled back`)
  if (!verdict.ok) {
    throw rollFailure(work, {
      what: `an earlier run left ${member} unconfirmed, and it cannot be rolled back while the cluster is not healthy`,
      ...refusalFacts(verdict),
      unsettled: member,
      state: `the host of ${member} rolls it back automatically when its timer fires`,
    })
  }
  await revertLeftover(work, member)
  await recordRevert(work, pending)
}

const revertLeftover = async (work: EngineState, member: string): Promise<void> => {
  const error = await tryRevert(work, member)
  if (error === undefined) return
  const what = 'an earlier run left it unconfirmed, and it could not be rolled back'
  throw rollFailure(work, { what, member, inHand: true, why: error })
}

const recordRevert = async (work: EngineState, pending: PendingChange): Promise<void> => {
  work.revertedLeftovers.push(pending.member)
  work.driver.say(`${pending.member}: ${await awaitAndDescribeRevert(work, pending)}`)
}

const recordCertificateRevert = async (work: EngineState, member: string): Promise<void> => {
  const { driver } = work
  work.revertedLeftovers.push(member)
  driver.say(
    `${member}: the new certificate was rolled back because it is unknown whether the other members accept it`,
  )
  await driver.audit(member, ROLLED_BACK_ENTRY).catch((error: unknown) => driver.say(errorSentence(error)))
}
