// The gate that stops a rolling operation at the first member that is less healthy after its restart than
// before. The baseline stays in a marker file on that host until the member passes. Otherwise each rerun
// would accept the damage as the normal state, and repeat it on one more host.

import { shell } from '../advised-command.js'
import { groupBy } from '../cluster/group-by.js'
import { errorClause } from '../failure.js'
import { causeWithEvidence, type HealthFinding } from '../health/finding.js'
import { type ClusterView, type HostReading, notYet, PASSED } from './port.js'
import { baselineOf, compareWithBaseline, type HealthComparison, uncheckedInSample } from './regressions.js'
import { type PendingChange, RESERVE_MS, revertAndExplain } from './revert.js'
import { cancelledBefore, rollFailure, thenRunAgain, wordsForTask } from './stop.js'
import { restartsMembers } from './view.js'
import {
  callKeepingCachedView,
  type EngineState,
  enterPhase,
  type HealthWatch,
  observe,
  recordVerdict,
} from './work.js'

/** Longer than the engine's poll interval, because each attempt starts processes on the host. */
const RETRY_MS = 500

type FindingFilter = (finding: HealthFinding) => boolean

const hasRegressionGate = ({ driver, task }: EngineState): boolean =>
  driver.health !== undefined && restartsMembers(task)

/** Reads a member's host before its restart. Returns undefined if the task restarts nothing. */
export const sampleHostBeforeRestart = async (
  work: EngineState,
  member: string,
): Promise<HostReading | undefined> => {
  if (!hasRegressionGate(work)) return undefined
  enterPhase(work, member, 'gate')
  return readGateSignals(work, member)
}

const readGateSignals = (work: EngineState, member: string): Promise<HostReading> =>
  callKeepingCachedView(work, async () => {
    const reading = await work.driver.health!.read(member)
    // One lost response must not disable the comparison.
    const isIncomplete = [reading.signals.clientPort, reading.signals.host].some(
      (answer) => answer?.ok === false,
    )
    return isIncomplete && !work.signal.aborted ? work.driver.health!.read(member) : reading
  })

/** Sets the baseline for a member's turn. One that an earlier run has left takes precedence. */
export const recordBaseline = async (
  work: EngineState,
  member: string,
  view: ClusterView,
  host: HostReading,
): Promise<void> => {
  const sample = { ...host, member, view }
  const earlier = work.savedBaselines.get(member)
  const watch = { member, baseline: earlier ?? baselineOf(sample), unchecked: uncheckedInSample(sample) }
  work.healthWatch = watch
  // Without a rollback, the damage also stays if this run is killed or stops at another gate.
  const isIrreversible = work.task.act === 'restart' || work.task.act === 'reboot'
  // A repair has not read the marker files, and must not overwrite one.
  if (isIrreversible && work.hasLoadedBaselines) await persistBaseline(work, watch)
}

/** Rolls back an unconfirmed member that has a new error of its own, and throws RollFailure. */
export const revertIfRegressed = async (work: EngineState, pending: PendingChange): Promise<void> => {
  const { healthWatch: watch, driver, policy } = work
  if (!watch) return
  const isOwn = concernsMember(watch.member)
  const until = Math.min(driver.now() + policy.timeoutMs, pending.armedUntil - RESERVE_MS)
  const regressions = await waitForBaseline(work, watch, isOwn, until)
  // A member whose data files are gone would not start again, so only the end of its turn stops the run.
  if (regressions.length === 0 || regressions.some(({ kind }) => kind === 'data-missing')) return
  await persistBaseline(work, watch)
  const { what, why, kinds, next, nextRun } = regressionFacts(work, watch, regressions)
  const failure = await revertAndExplain(work, pending, { what, why })
  if (work.signal.aborted || failure.result.reverted === undefined)
    throw failure.withFacts({ kinds, next, nextRun })
  if (remainingRegressions(regressions, await compareHealthNow(work, watch), isOwn).length > 0)
    throw failure.withFacts({ kinds, next, nextRun, why: `${why}; the rollback did not fix that` })
  await dropBaseline(work, watch.member)
  throw failure.withFacts({
    kinds,
    ...thenRunAgain({ next: 'the rollback fixed the problem, so correct the change that caused it' }),
  })
}

/** Ends a member's turn with RollFailure if there is a new error. `sick` were unhealthy before the turn. */
export const requireNoRegression = async (work: EngineState, sick: readonly string[]): Promise<void> => {
  const { healthWatch: watch } = work
  if (!watch) return
  // During a repair, errors of the other members only become visible as the quorum returns.
  const isRelevant = sick.length > 0 ? concernsMember(watch.member) : () => true
  await requireBaseline(work, watch, dueBeforeHook(work, isRelevant))
}

/** Throws RollFailure if `after-member` has not reopened a client port that closed in the member's turn. */
export const requireReopenedPort = async (work: EngineState, member: string): Promise<void> => {
  const watch = work.deferredWatches.get(member)
  if (!watch) return
  work.deferredWatches.delete(member)
  await requireBaseline(work, { ...watch, reading: undefined }, concernsMember(member))
}

const requireBaseline = async (
  work: EngineState,
  watch: HealthWatch,
  isRelevant: FindingFilter,
): Promise<void> => {
  const regressions = await waitForBaseline(work, watch, isRelevant)
  if (regressions.length === 0) return acceptOrDefer(work, watch)
  await persistBaseline(work, watch)
  const state = 'it is running, and no other member is restarted until this is fixed'
  throw rollFailure(work, { ...regressionFacts(work, watch, regressions), state })
}

/**
 * Throws RollFailure if a member that an earlier run restarted is still less healthy than before. `next` is
 * exempt until the end of its own turn, which may be the fix. `after-member` is about to run for
 * the members in `unfinished`.
 */
export const requireNoEarlierRegression = async (
  work: EngineState,
  { next, unfinished = [] }: { readonly next?: string; readonly unfinished?: readonly string[] },
): Promise<void> => {
  if (!hasRegressionGate(work)) return
  if (!work.hasLoadedBaselines) await loadSavedBaselines(work)
  for (const [member, baseline] of work.savedBaselines) {
    if (member === next) continue
    const watch = { member, baseline, unchecked: [] }
    const isOwn = concernsMember(member)
    const isRelevant = unfinished.includes(member) ? dueBeforeHook(work, isOwn) : isOwn
    const regressions = await waitForBaseline(work, watch, isRelevant)
    if (regressions.length > 0) {
      const what = `${member} still has a problem that began when an earlier run restarted it`
      throw rollFailure(work, { ...regressionFacts(work, watch, regressions), what })
    }
    await acceptOrDefer(work, watch)
  }
  if (work.signal.aborted) throw cancelledBefore(work, 'the next member was touched')
}

const loadSavedBaselines = async (work: EngineState): Promise<void> => {
  try {
    const saved = await callKeepingCachedView(work, () => work.driver.health!.load())
    for (const [member, baseline] of saved) work.savedBaselines.set(member, baseline)
    work.hasLoadedBaselines = true
  } catch (cause) {
    const what = 'cannot check whether an earlier run left a member with a new problem'
    throw rollFailure(work, { what, why: errorClause(cause), cause })
  }
}

const concernsMember =
  (member: string) =>
  ({ members }: HealthFinding): boolean =>
    members.includes(member)

const isClosedPort: FindingFilter = ({ kind }) => kind === 'client-port'

/** Excludes a closed client port if `after-member` is set, because that hook may reopen it. */
const dueBeforeHook = ({ policy }: EngineState, isRelevant: FindingFilter): FindingFilter =>
  policy.hasAfterHook ? (finding) => isRelevant(finding) && !isClosedPort(finding) : isRelevant

/** Returns the relevant regressions that remain at the deadline, or after a cancel. */
const waitForBaseline = async (
  work: EngineState,
  watch: HealthWatch,
  isRelevant: FindingFilter,
  until = work.driver.now() + work.policy.timeoutMs,
): Promise<readonly HealthFinding[]> => {
  const { driver, signal } = work
  enterPhase(work, watch.member, 'compare health')
  let regressions: readonly HealthFinding[] = watch.closedPort ? [watch.closedPort] : []
  for (;;) {
    const comparison = await compareHealthNow(work, watch)
    regressions = remainingRegressions(regressions, comparison, isRelevant)
    recordVerdict(work, regressions[0] ? notYet(causeWithEvidence(regressions[0])) : PASSED)
    if (regressions.length === 0) {
      watch.unchecked = [...watch.unchecked, ...comparison.unchecked]
      watch.closedPort = comparison.regressions.find(isClosedPort)
      return []
    }
    watch.reading = undefined
    if (driver.now() + RETRY_MS > until) return regressions
    await driver.sleep(RETRY_MS, signal)
    if (signal.aborted) return regressions
  }
}

/** An earlier problem is not over just because its signal can no longer be read. */
const remainingRegressions = (
  earlier: readonly HealthFinding[],
  { regressions, unchecked }: HealthComparison,
  isRelevant: FindingFilter,
): readonly HealthFinding[] =>
  regressions.some(isRelevant)
    ? regressions.filter(isRelevant)
    : earlier.filter(({ kind }) => unchecked.some((gap) => gap.kind === kind))

const compareHealthNow = async (work: EngineState, watch: HealthWatch): Promise<HealthComparison> => {
  const { member, baseline } = watch
  watch.reading ??= await readGateSignals(work, member)
  try {
    const { view } = await observe(work, [])
    return compareWithBaseline(baseline, { ...watch.reading, member, view })
  } catch (error) {
    const next = 'check the network between this machine and the hosts'
    return {
      regressions: [
        { kind: 'unread', severity: 'error', members: [member], cause: errorClause(error), next },
      ],
      unchecked: [],
    }
  }
}

const acceptOrDefer = async (work: EngineState, watch: HealthWatch): Promise<void> => {
  if (!watch.closedPort) return acceptHealth(work, watch)
  // The hook may fail, or the run may be killed during it.
  await persistBaseline(work, watch)
  work.deferredWatches.set(watch.member, watch)
}

const acceptHealth = async (work: EngineState, { member, unchecked }: HealthWatch): Promise<void> => {
  for (const gaps of groupBy(unchecked, ({ reason, text }) => reason ?? text)) {
    const kinds = [...new Set(gaps.map(({ kind }) => kind))]
    const text = `health rules skipped for the ${wordsForTask(work.task).act} of ${member} (${kinds.join(', ')}): ${gaps[0].reason ?? gaps[0].text}`
    // Other gaps in the host signals are normal during a repair and on older hosts, so they get no warning.
    if (gaps[0].isUnexpected || kinds.includes('client-port')) work.listener.leftOut?.(text)
    else work.driver.say(text)
  }
  await dropBaseline(work, member)
}

const regressionFacts = (
  work: EngineState,
  { member }: HealthWatch,
  regressions: readonly HealthFinding[],
) => {
  const cause = regressions.find(({ isRootCause }) => isRootCause) ?? regressions[0]!
  const { next, nextRun } = thenRunAgain(cause.next === '' ? { next: 'fix this problem' } : cause)
  const marker = work.driver.health!.markerPath(member)
  return {
    what: `a new problem appeared after its ${wordsForTask(work.task).act}`,
    member,
    shown: true,
    why: regressions.map(causeWithEvidence).join('; '),
    kinds: [...new Set(regressions.map(({ kind }) => kind))],
    next: `${next}; if the new state is intended, first run on that host as root: ${shell`rm ${marker}`}`,
    nextRun,
  }
}

const persistBaseline = async (work: EngineState, { member, baseline }: HealthWatch): Promise<void> => {
  if (work.savedBaselines.has(member)) return
  try {
    await work.driver.health!.save(member, baseline)
    work.savedBaselines.set(member, baseline)
  } catch (error) {
    work.listener.leftOut?.(
      `a later run cannot compare the health of ${member} with that before its restart: ${errorClause(error)}`,
    )
  }
}

const dropBaseline = async (work: EngineState, member: string): Promise<void> => {
  if (!work.savedBaselines.delete(member)) return
  // A marker file that stays only makes the next run repeat the comparison.
  await callKeepingCachedView(work, () => work.driver.health!.delete(member)).catch((error: unknown) =>
    work.driver.say(`${member}: ${errorClause(error)}`),
  )
}
