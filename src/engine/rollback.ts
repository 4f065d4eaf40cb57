// Every change of a member is either confirmed or rolled back. Before a member is stopped, its host saves the
// old files and starts a systemd timer that restores them. Confirming stops the timer. The timer, the
// engine's own rollback and the next boot all run the same script, which retries until it succeeds and never
// touches data. A change is confirmed after its soak, a time for which the member must stay healthy.

import { ROLLED_BACK_ENTRY, ROLLOUT_ENTRY } from '../cluster/roll/history.js'
import { minorOf } from '../cluster/version.js'
import { errorSentence, errorClause, withoutPeriod } from '../failure.js'
import { formatDuration } from '../time/format.js'
import { PEERS_CANNOT_CONNECT, requireConnectedPeers } from './peers-with-tls.js'
import {
  PASSED,
  describeFailedCheck,
  type Verdict,
  type ClusterView,
  failedCheckFacts,
  type MemberView,
} from './driver.js'
import { rolloutFailure, type RolloutFailure, cancelledBefore } from './rollout-failure.js'
import { pendingSoakMarker, recordSoakPassed } from './turn-marker.js'
import { isHostUnreachable, findMember } from './view.js'
import { cancelDeadline, retry, waitFor, whyUnhealthy } from './wait.js'
import {
  type EngineState,
  steadyMemberCheck,
  unhealthyMembers,
  enterPhase,
  endPhase,
  targetVersion,
  clusterCheckExcept,
  memberRequirements,
  upToDateMembers,
} from './state.js'

export interface Confirmation {
  readonly journalEntry?: string | undefined
  readonly isSoaked?: boolean
}

/**
 * Confirms a member's change: stops the host's rollback timer and writes `journalEntry` to its journal.
 * Returns `reverted` if the timer has rolled the member back already. Retries until the host responds, and
 * returns `unknown` once the timer is due or the grace period of a cancel ends. Unless the member `isSoaked`,
 * the host also saves a marker file that makes the next run finish the soak.
 */
export const sendConfirmation = async (
  engine: EngineState,
  { member, rollbackAt }: { readonly member: string; readonly rollbackAt: number },
  { journalEntry, isSoaked = false }: Confirmation = {},
): Promise<'confirmed' | 'reverted' | 'unknown'> => {
  const { driver } = engine
  const marker = isSoaked ? undefined : pendingSoakMarker(engine, member)
  const began = driver.now()
  const outcome = await retry(engine, () => driver.confirmChange(member, journalEntry, marker), {
    shouldStop: () => driver.now() > Math.min(rollbackAt, cancelDeadline(engine, began)),
    onRetry: (error) =>
      driver.say(
        `${member}: the confirmation may not have arrived, sending it again: ${errorSentence(error)}`,
      ),
  }).catch(() => 'unknown' as const)
  if (marker && outcome === 'confirmed') driver.turnMarkers.rememberSaved(marker)
  return outcome
}

/** The change of a member whose rollback timer is running. */
export interface PendingChange {
  readonly member: string
  /** The version that it served before; undefined if it was down. */
  readonly version: string | undefined
  /** The time by which the host rolls the member back, on the driver's clock. */
  readonly rollbackAt: number
  /** The PID that its host recorded with the timer: 0 if no process ran, undefined if unknown. */
  pid?: number | undefined
  /** Undoes changes outside the host, after the host is restored. Never rejects. */
  afterRollback?: () => Promise<void>
}

const ATTEMPTS = 3
/** A change must be confirmed at least this long before the timer fires. */
export const ROLLBACK_MARGIN_MS = 15_000

export interface RollbackReason {
  readonly what: string
  readonly why?: string
  /** Another member that caused the failure. */
  readonly blamedMember?: string | undefined
  readonly cause?: unknown
  /** The last observation. */
  readonly view?: ClusterView | undefined
  /** True (the default) if this run may have restarted the member for its health check. */
  readonly wasRestarted?: boolean
}

/**
 * Rolls the member back, waits for its health, and returns the failure for the caller to throw. Keeps the
 * change if the cluster rejects the old version, or if a rollback would take a second member down. If the
 * host does not respond, leaves the rollback to its timer. Never throws.
 */
export const rollBackAndExplain = async (
  engine: EngineState,
  pending: PendingChange,
  { what, why: reason, blamedMember, cause, view, wasRestarted = true }: RollbackReason,
): Promise<RolloutFailure> => {
  const { member } = pending
  endPhase(engine, false)
  const cancelled = engine.cancelledAt !== undefined
  const isUnreachable = view !== undefined && isHostUnreachable(view, member)
  // A cancelled run has no time to read the journal, and before the restart there is nothing new in it.
  const readsJournal = wasRestarted && !cancelled && !isUnreachable && reason !== undefined
  const why = readsJournal ? await whyUnhealthy(engine, member, reason, view) : reason
  const facts = { what, why, blamedMember, cause, member, wasTouched: true }
  // `whyUnhealthy` has logged the journal, so the failure need not show it again.
  const stop = { ...facts, skipJournal: readsJournal, cancelled: cancelled && reason === undefined }
  if (isPastPointOfNoReturn(engine, pending, view)) {
    const isConfirmed = (await sendConfirmation(engine, pending)) === 'confirmed'
    return rolloutFailure(engine, {
      ...stop,
      state: `it was not rolled back because the cluster has moved to ${view?.clusterVersion} and rejects the previous version${isConfirmed ? '' : '; the rollback timer on its host could not be stopped and may still roll it back'}`,
    })
  }
  // Once the timer runs, a rollback restarts any new process, whether this run or systemd started it.
  const mayRestart = wasRestarted || pending.pid !== undefined
  const obstacle = mayRestart ? await findRollbackObstacle(engine, pending) : undefined
  if (obstacle?.isUnreachable)
    return rolloutFailure(engine, {
      ...stop,
      state: `its host does not answer; ${describeTimer(engine, pending)}`,
    })
  if (obstacle) {
    const isConfirmed = (await sendConfirmation(engine, pending)) === 'confirmed'
    return rolloutFailure(engine, {
      ...stop,
      blamedMember: obstacle.member,
      state: `it is running and was not rolled back, because that would take a second member down while another one is unhealthy (${obstacle.reason})${isConfirmed ? '' : '; the rollback timer on its host could not be stopped and may still roll it back'}`,
    })
  }
  enterPhase(engine, member, 'revert')
  const error = await tryRollBack(engine, member)
  if (error !== undefined) {
    return rolloutFailure(engine, {
      ...stop,
      state: `it could not be rolled back (${error}); ${describeTimer(engine, pending)}`,
    })
  }
  await pending.afterRollback?.()
  const state = await awaitAndDescribeRollback(engine, pending)
  endPhase(engine, engine.currentPhase?.verdict?.ok === true)
  return rolloutFailure(engine, { ...stop, reverted: true, state })
}

const describeTimer = ({ driver }: EngineState, { rollbackAt }: PendingChange): string =>
  `its host rolls it back automatically within ${formatDuration(Math.max(0, rollbackAt - driver.now()))}`

/** The reason not to roll a member back. */
interface RollbackObstacle {
  readonly reason: string
  /** The other member that is unhealthy. */
  readonly member: string | undefined
  /** True if the member's host does not respond, so the member may be serving. */
  readonly isUnreachable: boolean
}

/**
 * Returns why a rollback would take a second member down, or undefined if it is safe. It is safe if the
 * member still runs its old process or is unhealthy itself, or if all others are healthy. Waits for that as
 * long as the rollback timer allows.
 */
const findRollbackObstacle = async (
  engine: EngineState,
  { member, rollbackAt, pid }: PendingChange,
): Promise<RollbackObstacle | undefined> => {
  const check = (view: ClusterView, leaderIndex: string | undefined): Verdict => {
    if (pid && pid === findMember(view, member)?.mainPid) return PASSED
    const unhealthy = unhealthyMembers(engine, view, leaderIndex)
    const other = unhealthy.find((each) => each.member !== member)
    const isUnhealthy = unhealthy.some((each) => each.member === member) && !isHostUnreachable(view, member)
    return other === undefined || isUnhealthy ? PASSED : { ok: false, ...other, isPermanent: false }
  }
  const wait = { until: rollbackAt - ROLLBACK_MARGIN_MS, queryHosts: [member], onCancel: 'shorten' } as const
  const { verdict, view } = await waitFor(engine, check, wait)
  if (verdict.ok || !view) return undefined
  return {
    reason: describeFailedCheck(verdict),
    member: verdict.member,
    isUnreachable: isHostUnreachable(view, member),
  }
}

/**
 * Waits until a rolled-back member has stayed healthy for the soak time, records the rollback in its host's
 * journal, and returns a clause that describes the member's state, healthy or not. After a cancel the wait is
 * short, and one healthy observation is enough.
 */
export const awaitAndDescribeRollback = async (
  engine: EngineState,
  { member, version }: PendingChange,
): Promise<string> => {
  const { driver, policy, task, ids } = engine
  const required = { name: member, clusterId: task.clusterId, memberId: ids.get(member), version }
  const soak = engine.cancelledAt === undefined ? { soakMs: policy.soakMs } : {}
  const { verdict, view } = await waitFor(engine, steadyMemberCheck(engine, required), {
    until: driver.now() + policy.timeoutMs + policy.soakMs,
    awaitsStart: true,
    ...soak,
    queryHosts: [member],
    onCancel: 'shorten',
  })
  await driver.audit(member, ROLLED_BACK_ENTRY).catch((error: unknown) => driver.say(errorSentence(error)))
  if (!verdict.ok) {
    const { reason, isPermanent } = verdict
    const why = engine.cancelledAt === undefined ? await whyUnhealthy(engine, member, reason, view) : reason
    return `it was rolled back, but ${isPermanent ? 'is still not healthy' : 'is not healthy yet'}: ${withoutPeriod(why)}`
  }
  return `it was rolled back and is healthy${version === undefined ? '' : ` with ${version}`}`
}

const callWithRetries = <T>(engine: EngineState, call: () => Promise<T>): Promise<T> =>
  retry(engine, call, { shouldStop: (attempt) => attempt === ATTEMPTS })

/** Rolls a member back, with retries. Returns the error of the last attempt, or undefined on success. */
const tryRollBack = (engine: EngineState, member: string): Promise<string | undefined> =>
  callWithRetries(engine, () => engine.driver.rollBack(member)).then(() => undefined, errorClause)

/**
 * Checks whether the cluster version has moved to the new minor, after which the old binary refuses to start.
 * That happens within seconds once all members run the new one.
 */
const isPastPointOfNoReturn = (
  engine: EngineState,
  { member, version }: PendingChange,
  view: ClusterView | undefined,
): boolean => {
  if (!engine.task.minorUpgrade || version === undefined) return false
  const targetMinor = minorOf(targetVersion(engine, member))
  return minorOf(version) !== targetMinor && minorOf(view?.clusterVersion ?? '') === targetMinor
}

const STILL_UNCONFIRMED = {
  what: 'an earlier run left it unconfirmed, and this run could not confirm it either',
  wasTouched: true,
}

/**
 * Confirms or rolls back each member that an earlier run left with a rollback timer, which could otherwise
 * fire while another member is down.
 * - If this run changes the member anyway, it is rolled back: a later rollback then restores working files.
 * - If its certificate is newer than its process, it is rolled back: the member's health says nothing about
 *   the new certificate, because its open connections still use the old one.
 * - Otherwise the member is checked and confirmed.
 *
 * Rolling back an up-to-date member makes the plan outdated, so this function then throws RolloutFailure
 * unless `afterwards` is `replan`. It also throws if a host does not respond or a step fails.
 */
export const resolveUnconfirmedMembers = async (
  engine: EngineState,
  afterwards: 'continue' | 'replan',
): Promise<void> => {
  const { driver, policy } = engine
  const until = driver.now() + policy.timeoutMs
  const { verdict, view, cancelled } = await waitFor(engine, checkHostsRespond, { until })
  if (cancelled) throw cancelledBefore(engine, 'the rolling restart began')
  if (!verdict.ok) {
    const what = 'cannot check whether an earlier run left it unconfirmed'
    throw rolloutFailure(engine, { what, ...failedCheckFacts(verdict) })
  }
  for (const memberView of view?.members ?? []) {
    const { name, hasRollbackTimer } = memberView
    // The timer may have fired since the task was built. The host reports that at the confirmation.
    const unconfirmed = engine.task.members.some((member) => member.name === name && member.unconfirmed)
    if (!hasRollbackTimer && !unconfirmed) continue
    if (engine.signal.aborted)
      throw cancelledBefore(engine, `an earlier run's change of ${name} was confirmed or rolled back`)
    enterPhase(engine, name, 'earlier run')
    driver.say(`${name} was left unconfirmed by an earlier run`)
    // The timer's real deadline is unknown here. The host's response to the confirmation decides.
    const rollbackAt = driver.now() + policy.timeoutMs + policy.soakMs
    const pending: PendingChange = { member: name, version: undefined, rollbackAt }
    if (!upToDateMembers(engine).includes(name)) {
      await rollBackWhenSafe(engine, pending)
      continue
    }
    const outcome = await resolveEarlierChange(engine, pending, memberView)
    if (outcome === 'confirmed') continue
    const why =
      outcome === 'reverted'
        ? 'its host has rolled it back since'
        : 'it was rolled back because its process is older than the change, so the change cannot be checked'
    if (afterwards === 'continue')
      throw rolloutFailure(engine, { ...STILL_UNCONFIRMED, why, member: name, reverted: true })
    if (outcome === 'reverted') await recordRollback(engine, pending)
    else await recordCertificateRollback(engine, name)
  }
}

const checkHostsRespond = ({ members }: ClusterView): Verdict => {
  const unreachable = members.find(({ activeState }) => activeState === '') // No state means no response.
  if (!unreachable) return PASSED
  const { name, reason } = unreachable
  return { ok: false, reason: reason || 'its host does not answer', member: name, isPermanent: false }
}

/**
 * Confirms or rolls back an earlier run's change of a member whose files are up to date. Returns
 * `unverifiable` after rolling back a change that cannot be verified, and `reverted` if the timer fired
 * first. Without a quorum, a member that was down and now runs with its new certificate is confirmed without
 * a health check. Throws RolloutFailure.
 */
const resolveEarlierChange = async (
  engine: EngineState,
  pending: PendingChange,
  { mainPid, subState }: MemberView,
): Promise<'confirmed' | 'reverted' | 'unverifiable'> => {
  const { driver, task } = engine
  const { member } = pending
  // Without this answer, the health of an old process could confirm a certificate that it has never used.
  const change = await callWithRetries(engine, async () => driver.inspectUnconfirmed?.(member)).catch(
    (cause: unknown) => {
      const state = 'its host rolls it back automatically when its timer fires'
      throw rolloutFailure(engine, { ...STILL_UNCONFIRMED, why: errorClause(cause), member, state, cause })
    },
  )
  const hadQuorum = task.clusterId !== ''
  const startedWithoutQuorum = change === 'started' && !hadQuorum
  const isRunning = mainPid !== 0 && !subState.startsWith('auto-restart')
  if (startedWithoutQuorum && isRunning) return confirmEarlierChange(engine, pending)
  if (!startedWithoutQuorum && change !== 'same-process') return soakAndConfirm(engine, pending)
  await rollBackEarlierChange(engine, member)
  return 'unverifiable'
}

/**
 * Confirms an earlier run's change once the member has stayed healthy. Returns `reverted` if the timer fires
 * first. Rolls back an unhealthy member and throws RolloutFailure.
 */
const soakAndConfirm = async (
  engine: EngineState,
  pending: PendingChange,
): Promise<'confirmed' | 'reverted'> => {
  const { driver, policy } = engine
  const { member } = pending
  const waited = await waitFor(engine, steadyMemberCheck(engine, memberRequirements(engine, member)), {
    until: driver.now() + policy.timeoutMs + policy.soakMs,
    awaitsStart: true,
    soakMs: policy.soakMs,
  })
  if (waited.cancelled) throw cancelledBefore(engine, `an earlier run's change of ${member} was confirmed`)
  const { verdict, view } = waited
  const hasTimerFired =
    view && !isHostUnreachable(view, member) && findMember(view, member)?.hasRollbackTimer === false
  if (!verdict.ok && hasTimerFired) {
    await rollBackEarlierChange(engine, member)
    return 'reverted'
  }
  if (!verdict.ok) {
    const what = `${member} did not become healthy after an earlier run left it unconfirmed`
    throw await rollBackAndExplain(engine, pending, { what, why: verdict.reason, view })
  }
  if (engine.task.members.some(({ name, gotPeerTls }) => name === member && gotPeerTls)) {
    const others = view?.members.filter(({ name, status }) => name !== member && status !== undefined) ?? []
    await requireConnectedPeers(engine, member, others.length).catch(async (cause: unknown) => {
      const what = `an earlier run left it unconfirmed, and ${PEERS_CANNOT_CONNECT}`
      throw await rollBackAndExplain(engine, pending, { what, why: errorClause(cause), cause })
    })
  }
  const version = view && findMember(view, member)?.status?.version
  const outcome = await confirmEarlierChange(engine, pending, version && `${ROLLOUT_ENTRY} ${version}`)
  if (outcome === 'confirmed') await recordSoakPassed(engine, member)
  return outcome
}

const confirmEarlierChange = async (
  engine: EngineState,
  pending: PendingChange,
  journalEntry?: string,
): Promise<'confirmed' | 'reverted'> => {
  const outcome = await sendConfirmation(engine, pending, { journalEntry, isSoaked: true })
  if (outcome !== 'unknown') return outcome
  const why = 'its host did not answer'
  throw rolloutFailure(engine, { ...STILL_UNCONFIRMED, why, member: pending.member })
}

/** A rollback restarts the member, so if the member is serving, all other members must be healthy first. */
const rollBackWhenSafe = async (engine: EngineState, pending: PendingChange): Promise<void> => {
  const { driver, policy } = engine
  const { member } = pending
  const until = driver.now() + policy.timeoutMs
  const checkOthers = clusterCheckExcept(engine, [member])
  // A member in a crash loop may serve again at any time, so this is decided at every observation.
  const check = (view: ClusterView, leaderIndex: string | undefined): Verdict =>
    !isHostUnreachable(view, member) && findMember(view, member)?.status === undefined
      ? PASSED
      : checkOthers(view, leaderIndex)
  const { verdict, cancelled } = await waitFor(engine, check, { until })
  if (cancelled) throw cancelledBefore(engine, `an earlier run's change of ${member} was rolled back`)
  if (!verdict.ok) {
    throw rolloutFailure(engine, {
      what: `an earlier run left ${member} unconfirmed, and it cannot be rolled back while the cluster is not healthy`,
      ...failedCheckFacts(verdict),
      stillUnconfirmed: member,
      state: `the host of ${member} rolls it back automatically when its timer fires`,
    })
  }
  await rollBackEarlierChange(engine, member)
  await recordRollback(engine, pending)
}

const rollBackEarlierChange = async (engine: EngineState, member: string): Promise<void> => {
  const error = await tryRollBack(engine, member)
  if (error === undefined) return
  const what = 'an earlier run left it unconfirmed, and it could not be rolled back'
  throw rolloutFailure(engine, { what, member, wasTouched: true, why: error })
}

const recordRollback = async (engine: EngineState, pending: PendingChange): Promise<void> => {
  engine.rolledBackUnconfirmed.push(pending.member)
  engine.driver.say(`${pending.member}: ${await awaitAndDescribeRollback(engine, pending)}`)
}

const recordCertificateRollback = async (engine: EngineState, member: string): Promise<void> => {
  const { driver } = engine
  engine.rolledBackUnconfirmed.push(member)
  driver.say(
    `${member}: the new certificate was rolled back because it is unknown whether the other members accept it`,
  )
  await driver.audit(member, ROLLED_BACK_ENTRY).catch((error: unknown) => driver.say(errorSentence(error)))
}
