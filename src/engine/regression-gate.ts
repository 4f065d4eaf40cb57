// Stops a rolling operation at the first member that is less healthy after its restart than before. The
// member's health before the restart is its baseline, which stays in a marker file on its host until the
// member passes. Otherwise each rerun would accept the damage as normal, and repeat it on one more host.
//
// A turn is one member's part of the operation, and ends with the user's `after-member` hook. A repair is a
// turn that begins while members are unhealthy.

import { shell } from '../advised-command.js'
import { groupBy } from '../cluster/group-by.js'
import { errorClause } from '../failure.js'
import { causeWithEvidence, type HealthFinding } from '../health/finding.js'
import { type ClusterView, type HostSample, notYet, PASSED } from './driver.js'
import { createBaseline, compareWithBaseline, type HealthComparison, uncheckedRules } from './regressions.js'
import { type PendingChange, ROLLBACK_MARGIN_MS, rollBackAndExplain } from './rollback.js'
import { cancelledBefore, rolloutFailure, thenRunAgain, wordingFor } from './rollout-failure.js'
import { restartsMembers } from './view.js'
import {
  callKeepingCachedView,
  type EngineState,
  enterPhase,
  type BaselineCheck,
  observe,
  recordVerdict,
} from './state.js'

/** Longer than the engine's poll interval, because each attempt starts processes on the host. */
const RETRY_MS = 500

type FindingFilter = (finding: HealthFinding) => boolean

const hasRegressionGate = ({ driver, task }: EngineState): boolean =>
  driver.health !== undefined && restartsMembers(task)

/** Reads a member's host before its restart. Returns undefined if the task restarts nothing. */
export const sampleHostBeforeRestart = async (
  engine: EngineState,
  member: string,
): Promise<HostSample | undefined> => {
  if (!hasRegressionGate(engine)) return undefined
  enterPhase(engine, member, 'gate')
  return sampleHost(engine, member)
}

const sampleHost = (engine: EngineState, member: string): Promise<HostSample> =>
  callKeepingCachedView(engine, async () => {
    const sample = await engine.driver.health!.read(member)
    // One lost response must not disable the comparison.
    const isIncomplete = sample.readings.clientPort?.ok === false || sample.readings.host?.ok === false
    return isIncomplete && !engine.signal.aborted ? engine.driver.health!.read(member) : sample
  })

/** Sets the baseline for a member's turn. A baseline that an earlier run saved takes precedence. */
export const recordBaseline = async (
  engine: EngineState,
  member: string,
  view: ClusterView,
  host: HostSample,
): Promise<void> => {
  const sample = { ...host, member, view }
  const earlier = engine.savedBaselines.get(member)
  const check = { member, baseline: earlier ?? createBaseline(sample), unchecked: uncheckedRules(sample) }
  engine.baselineCheck = check
  // Without a rollback, the baseline must also survive if this run is killed or stops at another gate.
  const isIrreversible = engine.task.kind === 'restart' || engine.task.kind === 'reboot'
  // Earlier runs' marker files are loaded only once all members serve, and must not be overwritten before.
  if (isIrreversible && engine.hasLoadedBaselines) await persistBaseline(engine, check)
}

/** Rolls back an unconfirmed member that has a new error of its own, and throws RolloutFailure. */
export const rollBackIfRegressed = async (engine: EngineState, pending: PendingChange): Promise<void> => {
  const { baselineCheck: check, driver, policy } = engine
  if (!check) return
  const isAboutMember = concernsMember(check.member)
  const until = Math.min(driver.now() + policy.timeoutMs, pending.rollbackAt - ROLLBACK_MARGIN_MS)
  const regressions = await waitForRecovery(engine, check, isAboutMember, until)
  // A member without data files would not survive a rollback's restart. The run stops at the end of its turn.
  if (regressions.length === 0 || regressions.some(({ kind }) => kind === 'data-missing')) return
  await persistBaseline(engine, check)
  const { what, why, kinds, next, nextRun } = regressionFacts(engine, check, regressions)
  const failure = await rollBackAndExplain(engine, pending, { what, why })
  if (engine.signal.aborted || failure.result.reverted === undefined)
    throw failure.withFacts({ kinds, next, nextRun })
  if (remainingRegressions(regressions, await compareHealthNow(engine, check), isAboutMember).length > 0)
    throw failure.withFacts({ kinds, next, nextRun, why: `${why}; the rollback did not fix that` })
  await dropBaseline(engine, check.member)
  throw failure.withFacts({
    kinds,
    ...thenRunAgain({ next: 'the rollback fixed the problem, so correct the change that caused it' }),
  })
}

/** Ends a member's turn with RolloutFailure if there is a new error. `unhealthy` is from before the turn. */
export const requireNoRegression = async (
  engine: EngineState,
  unhealthy: readonly string[],
): Promise<void> => {
  const check = engine.baselineCheck
  if (!check) return
  // During a repair, errors of the other members only become visible as the quorum returns.
  const isRelevant = unhealthy.length > 0 ? concernsMember(check.member) : () => true
  await requireRecovery(engine, check, exceptPortIfHookFollows(engine, isRelevant))
}

/** Throws RolloutFailure if `after-member` has not reopened a client port that closed during the turn. */
export const requireReopenedPort = async (engine: EngineState, member: string): Promise<void> => {
  const check = engine.checksAfterHook.get(member)
  if (!check) return
  engine.checksAfterHook.delete(member)
  await requireRecovery(engine, { ...check, sampleAfterRestart: undefined }, concernsMember(member))
}

const requireRecovery = async (
  engine: EngineState,
  check: BaselineCheck,
  isRelevant: FindingFilter,
): Promise<void> => {
  const regressions = await waitForRecovery(engine, check, isRelevant)
  if (regressions.length === 0) return acceptOrDefer(engine, check)
  await persistBaseline(engine, check)
  const state = 'it is running, and no other member is restarted until this is fixed'
  throw rolloutFailure(engine, { ...regressionFacts(engine, check, regressions), state })
}

/**
 * Throws RolloutFailure if a member that an earlier run restarted is still less healthy than before.
 * `nextMember` is exempt, because its own turn may fix it. `unfinished` lists the members whose
 * `after-member` is about to run.
 */
export const requireNoEarlierRegression = async (
  engine: EngineState,
  { nextMember, unfinished = [] }: { readonly nextMember?: string; readonly unfinished?: readonly string[] },
): Promise<void> => {
  if (!hasRegressionGate(engine)) return
  if (!engine.hasLoadedBaselines) await loadSavedBaselines(engine)
  for (const [member, baseline] of engine.savedBaselines) {
    if (member === nextMember) continue
    const check = { member, baseline, unchecked: [] }
    const isAboutMember = concernsMember(member)
    const isRelevant = unfinished.includes(member)
      ? exceptPortIfHookFollows(engine, isAboutMember)
      : isAboutMember
    const regressions = await waitForRecovery(engine, check, isRelevant)
    if (regressions.length > 0) {
      const what = `${member} still has a problem that began when an earlier run restarted it`
      throw rolloutFailure(engine, { ...regressionFacts(engine, check, regressions), what })
    }
    await acceptOrDefer(engine, check)
  }
  if (engine.signal.aborted) throw cancelledBefore(engine, 'the next member was touched')
}

const loadSavedBaselines = async (engine: EngineState): Promise<void> => {
  try {
    const saved = await callKeepingCachedView(engine, () => engine.driver.health!.load())
    for (const [member, baseline] of saved) engine.savedBaselines.set(member, baseline)
    engine.hasLoadedBaselines = true
  } catch (cause) {
    const what = 'cannot check whether an earlier run left a member with a new problem'
    throw rolloutFailure(engine, { what, why: errorClause(cause), cause })
  }
}

const concernsMember =
  (member: string) =>
  ({ members }: HealthFinding): boolean =>
    members.includes(member)

const isClosedPort: FindingFilter = ({ kind }) => kind === 'client-port'

/** Excludes a closed client port if `after-member` is set, because that hook may reopen it. */
const exceptPortIfHookFollows = ({ policy }: EngineState, isRelevant: FindingFilter): FindingFilter =>
  policy.hasAfterHook ? (finding) => isRelevant(finding) && !isClosedPort(finding) : isRelevant

/**
 * Waits until the member is as healthy as its baseline, and then stores in `check` the rules that were
 * skipped and any closed client port. Returns the relevant regressions left at the deadline or a cancel.
 */
const waitForRecovery = async (
  engine: EngineState,
  check: BaselineCheck,
  isRelevant: FindingFilter,
  until = engine.driver.now() + engine.policy.timeoutMs,
): Promise<readonly HealthFinding[]> => {
  const { driver, signal } = engine
  enterPhase(engine, check.member, 'compare health')
  let regressions: readonly HealthFinding[] = check.closedPortFinding ? [check.closedPortFinding] : []
  for (;;) {
    const comparison = await compareHealthNow(engine, check)
    regressions = remainingRegressions(regressions, comparison, isRelevant)
    recordVerdict(engine, regressions[0] ? notYet(causeWithEvidence(regressions[0])) : PASSED)
    if (regressions.length === 0) {
      check.unchecked = [...check.unchecked, ...comparison.unchecked]
      check.closedPortFinding = comparison.regressions.find(isClosedPort)
      return []
    }
    // The next comparison must read the host again.
    check.sampleAfterRestart = undefined
    if (driver.now() + RETRY_MS > until) return regressions
    await driver.sleep(RETRY_MS, signal)
    if (signal.aborted) return regressions
  }
}

/** Returns the current regressions, or else the earlier ones whose rules can no longer be evaluated. */
const remainingRegressions = (
  earlier: readonly HealthFinding[],
  { regressions, unchecked }: HealthComparison,
  isRelevant: FindingFilter,
): readonly HealthFinding[] =>
  regressions.some(isRelevant)
    ? regressions.filter(isRelevant)
    : earlier.filter(({ kind }) => unchecked.some((gap) => gap.kind === kind))

const compareHealthNow = async (engine: EngineState, check: BaselineCheck): Promise<HealthComparison> => {
  const { member, baseline } = check
  check.sampleAfterRestart ??= await sampleHost(engine, member)
  try {
    const { view } = await observe(engine, [])
    return compareWithBaseline(baseline, { ...check.sampleAfterRestart, member, view })
  } catch (error) {
    const next = 'check the network between this machine and the hosts'
    const cause = errorClause(error)
    const finding: HealthFinding = { kind: 'unread', severity: 'error', members: [member], cause, next }
    return { regressions: [finding], unchecked: [] }
  }
}

/** Accepts the member's health or, if its client port is closed, compares again after `after-member`. */
const acceptOrDefer = async (engine: EngineState, check: BaselineCheck): Promise<void> => {
  if (!check.closedPortFinding) return acceptHealth(engine, check)
  // The hook may fail, or the run may be killed during it.
  await persistBaseline(engine, check)
  engine.checksAfterHook.set(check.member, check)
}

const acceptHealth = async (engine: EngineState, { member, unchecked }: BaselineCheck): Promise<void> => {
  for (const gaps of groupBy(unchecked, ({ reason, text }) => reason ?? text)) {
    const kinds = [...new Set(gaps.map(({ kind }) => kind))]
    const text = `health rules skipped for the ${wordingFor(engine.task).noun} of ${member} (${kinds.join(', ')}): ${gaps[0].reason ?? gaps[0].text}`
    // Other missing readings are normal during a repair and on older hosts, so they get no warning.
    if (gaps[0].isUnexpected || kinds.includes('client-port')) engine.listener.checkSkipped?.(text)
    else engine.driver.say(text)
  }
  await dropBaseline(engine, member)
}

const regressionFacts = (
  engine: EngineState,
  { member }: BaselineCheck,
  regressions: readonly HealthFinding[],
) => {
  const cause = regressions.find(({ isRootCause }) => isRootCause) ?? regressions[0]!
  const { next, nextRun } = thenRunAgain(cause.next === '' ? { next: 'fix this problem' } : cause)
  const marker = engine.driver.health!.markerPath(member)
  return {
    what: `a new problem appeared after its ${wordingFor(engine.task).noun}`,
    member,
    skipJournal: true,
    why: regressions.map(causeWithEvidence).join('; '),
    kinds: [...new Set(regressions.map(({ kind }) => kind))],
    next: `${next}; if the new state is intended, first run on that host as root: ${shell`rm ${marker}`}`,
    nextRun,
  }
}

const persistBaseline = async (engine: EngineState, { member, baseline }: BaselineCheck): Promise<void> => {
  if (engine.savedBaselines.has(member)) return
  try {
    await engine.driver.health!.save(member, baseline)
    engine.savedBaselines.set(member, baseline)
  } catch (error) {
    engine.listener.checkSkipped?.(
      `a later run cannot compare the health of ${member} with that before its restart: ${errorClause(error)}`,
    )
  }
}

const dropBaseline = async (engine: EngineState, member: string): Promise<void> => {
  if (!engine.savedBaselines.delete(member)) return
  // A marker file that stays only makes the next run repeat the comparison.
  await callKeepingCachedView(engine, () => engine.driver.health!.delete(member)).catch((error: unknown) =>
    engine.driver.say(`${member}: ${errorClause(error)}`),
  )
}
