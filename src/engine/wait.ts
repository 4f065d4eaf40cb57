// Polls the cluster until a health check passes, retries calls, and explains why a member is unhealthy.
import { MEMBER_CONDITIONS } from '../cluster/roll/phase.js'
import { NO_EXIT_REASON, type ExitReason } from '../etcd/exit-reason.js'
import { errorClause, errorSentence } from '../failure.js'
import { checkMember } from './gates.js'
import { notYet, type FailedCheck, describeFailedCheck, type Verdict, type ClusterView } from './driver.js'
import { findMember } from './view.js'
import { recordVerdict, observe, type EngineState } from './state.js'

export interface WaitOptions {
  /** The deadline, on the driver's clock. */
  readonly until: number
  /** Moves the deadline by the time for which a member is still starting, up to `policy.extraStartMs`. */
  readonly awaitsStart?: true
  /** The soak: the time for which the check must keep passing. If set, it must pass at least twice. */
  readonly soakMs?: number
  /** The members whose hosts are queried too; default all. See `ClusterDriver.observe`. */
  readonly queryHosts?: readonly string[]
  /**
   * What the wait does if the user cancels the run.
   * - `stop` (default): ends at once.
   * - `finish`: continues if the check can still pass within `policy.cancelGraceMs`. A cancel during the soak
   *   ends the wait at once, because the user may have noticed a problem that the check misses.
   * - `shorten`: always continues, but for at most `policy.cancelGraceMs`.
   */
  readonly onCancel?: 'stop' | 'finish' | 'shorten'
  /** Called whenever the check starts to pass, with the start time of that observation. */
  readonly onPass?: (at: number) => void
}

export interface WaitResult {
  /** Passes only if the check has passed for the whole `soakMs`. */
  readonly verdict: Verdict
  /** The last observation that succeeded, if any. */
  readonly view: ClusterView | undefined
  readonly cancelled: boolean
}

/** Conditions that can fail without the member having returned its status. */
const CONDITIONS_WITHOUT_STATUS: ReadonlySet<string | undefined> = new Set([
  undefined,
  'members healthy',
  ...MEMBER_CONDITIONS.slice(0, MEMBER_CONDITIONS.indexOf('answers') + 1),
])
/** Checks whether a failure comes from etcd's own status, rather than from systemd or a missing response. */
const isBasedOnStatus = ({ condition }: FailedCheck): boolean => !CONDITIONS_WITHOUT_STATUS.has(condition)

/** Keeps the earlier reason so that one missed response does not hide the real cause. */
const withEarlierReason = (last: FailedCheck, earlier: FailedCheck | undefined): FailedCheck =>
  earlier === undefined || isBasedOnStatus(last)
    ? last
    : { ...last, reason: `${last.reason}; until then: ${describeFailedCheck(earlier, last.member)}` }

/** Returns the member that a failed check blames, if it answers and sees a leader, but does not keep up. */
const findSlowMember = (
  view: ClusterView,
  leaderIndex: string | undefined,
  { member }: FailedCheck,
): string | undefined => {
  if (member === undefined) return undefined
  const health = checkMember(view, { name: member, clusterId: '', memberId: undefined, leaderIndex })
  return !health.ok && (health.condition === 'ready' || health.condition === 'caught up') ? member : undefined
}

/** Returns the member that a failed check blames, if its service is still in its first attempt to start. */
const findStartingMember = (
  { policy }: EngineState,
  view: ClusterView | undefined,
  verdict: Verdict,
): string | undefined => {
  const member = view?.members.find(({ name }) => !verdict.ok && name === verdict.member)
  if (member?.restarts !== 0 || member.subState.startsWith('auto-restart')) return undefined
  const { name, activeState, status } = member
  const isLoading = activeState === 'active' && !status && policy.activeBeforeServing?.includes(name)
  return activeState === 'activating' || isLoading ? name : undefined
}

/** Describes the limit that a member has exceeded after its restart, to follow "within". */
export const describeTimeLimit = ({ policy, startingMember }: EngineState): string =>
  startingMember !== undefined && policy.extraStartMs > 0
    ? `${Math.round((policy.timeoutMs + policy.extraStartMs) / 1000)} s (health-timeout, plus time to load its database)`
    : `${Math.round(policy.timeoutMs / 1000)} s (health-timeout)`

/**
 * Returns the time at which a cancel ends a wait, or Infinity without a cancel. The grace period starts at
 * the cancel, or when the wait `began` if that is later. `cancelDeadlineMs` caps the result, so that the run
 * can still write its report before the CI system kills it.
 */
export const cancelDeadline = ({ cancelledAt, policy }: EngineState, began = -Infinity): number =>
  cancelledAt === undefined
    ? Infinity
    : Math.min(
        Math.max(began, cancelledAt) + policy.cancelGraceMs,
        cancelledAt + (policy.cancelDeadlineMs ?? Infinity),
      )

/**
 * Polls the cluster until `check` has passed for `soakMs` or fails permanently, the deadline is reached, or a
 * cancel ends the wait. `check` also gets the leader's raft index at the previous observation, which members
 * must have applied by now. An observation that throws counts as a failed check. Never throws.
 */
export const waitFor = async (
  engine: EngineState,
  check: (view: ClusterView, leaderIndex: string | undefined) => Verdict,
  { until, awaitsStart, soakMs, queryHosts, onCancel = 'stop', onPass }: WaitOptions,
): Promise<WaitResult> => {
  const { driver, policy } = engine
  // Even a `soakMs` of 0 needs two passes, one poll interval apart: a member that cannot dial a peer seems
  // connected to it until its next dial fails.
  const requiredPasses = soakMs === undefined ? 1 : 2
  let passes = 0
  let view: ClusterView | undefined
  let verdict: Verdict = notYet('not checked yet')
  /** The latest failure that is based on a status, since the check last passed. */
  let lastStatusFailure: FailedCheck | undefined
  let passingSince: number | undefined
  let slowMember: string | undefined
  const began = driver.now()
  let extraMs = 0
  const deadline = () =>
    onCancel === 'stop'
      ? until + extraMs
      : Math.min(until + extraMs, cancelDeadline(engine, onCancel === 'shorten' ? began : undefined))
  const earliestPass = () => (passingSince ?? driver.now()) + (soakMs ?? 0)
  const isCancelledInSoak = () =>
    Boolean(soakMs) && (passingSince ?? Infinity) < (engine.cancelledAt ?? -Infinity)
  for (;;) {
    const cancelled = engine.cancelledAt !== undefined && onCancel !== 'shorten'
    if (cancelled && (onCancel === 'stop' || isCancelledInSoak() || earliestPass() > deadline()))
      return { verdict: verdict.ok ? notYet('its soak was not over') : verdict, view, cancelled }
    const started = driver.now()
    try {
      const latest = await observe(engine, queryHosts)
      view = latest.view
      verdict = check(view, latest.leaderIndex)
      if (!verdict.ok) slowMember = findSlowMember(view, latest.leaderIndex, verdict)
    } catch (error) {
      verdict = notYet(errorClause(error))
    }
    recordVerdict(engine, verdict)
    if (verdict.ok) {
      lastStatusFailure = undefined
      if (passingSince === undefined) onPass?.(started)
      passingSince ??= started
      passes += 1
      // The cluster is only known to be healthy from the start of the first pass to the start of this one.
      if (passes >= requiredPasses && started - passingSince >= (soakMs ?? 0))
        return { verdict, view, cancelled: false }
    } else {
      passingSince = undefined
      passes = 0
      if (isBasedOnStatus(verdict)) lastStatusFailure = verdict
      if (verdict.isPermanent) return { verdict, view, cancelled: false }
    }
    const startingMember = findStartingMember(engine, view, verdict)
    if (awaitsStart && startingMember !== undefined)
      extraMs = Math.min(driver.now() - began, policy.extraStartMs)
    if (driver.now() + policy.pollMs > deadline()) {
      engine.slowMember ??= slowMember
      engine.startingMember ??= startingMember
      const unsteady = notYet('it was healthy, but not long enough before the deadline')
      const timedOut = verdict.ok ? unsteady : withEarlierReason(verdict, lastStatusFailure)
      return { verdict: timedOut, view, cancelled }
    }
    await driver.sleep(policy.pollMs, engine.signal.aborted ? undefined : engine.signal)
  }
}

interface RetryOptions {
  /** Called after each failed attempt. The first attempt has the number 1. */
  readonly shouldStop: (attempt: number) => boolean
  /** The pause between attempts; by default the poll interval. */
  readonly everyMs?: number
  /** Ends a pause early. */
  readonly wake?: AbortSignal
  readonly onRetry?: (error: unknown) => void
}

/** Repeats `call` until it succeeds or `shouldStop` is true. Then rejects with the last error. */
export const retry = async <T>(
  { driver, policy }: EngineState,
  call: () => Promise<T>,
  { shouldStop, everyMs = policy.pollMs, wake, onRetry }: RetryOptions,
): Promise<T> => {
  for (let attempt = 1; ; attempt++) {
    try {
      return await call()
    } catch (error) {
      if (shouldStop(attempt)) throw error
      onRetry?.(error)
    }
    await driver.sleep(everyMs, wake)
  }
}

/**
 * Logs the journal of a restarted member, and returns why the member is unhealthy. That is `reason`, unless
 * its service is not active and the journal says more. Never throws.
 */
export const whyUnhealthy = async (
  { driver }: EngineState,
  member: string,
  reason: string,
  view: ClusterView | undefined,
): Promise<string> => {
  let exitReason: ExitReason = NO_EXIT_REASON
  try {
    exitReason = await driver.readExitReason(member)
  } catch (error) {
    driver.say(errorSentence(error))
  }
  const { ended, fatalMessage, lastWarning: logged = fatalMessage } = exitReason
  const state = view && findMember(view, member)?.activeState
  // The journal explains nothing if etcd is running, or if no observation has followed the restart.
  if (state === undefined || state === '' || state === 'active') return reason
  if (ended !== '') return `etcd ${ended}${fatalMessage === '' ? '' : ` (${fatalMessage})`}`
  return logged === '' ? reason : `${reason}, and etcd logged: ${logged}`
}
