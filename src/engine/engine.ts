// What all engines share. An engine is a procedure that changes members one at a time, between health checks.
import { describeDivergence, DIVERGED, DIVERGED_STEP } from '../cluster/status/divergence.js'
import { errorClause, type NextStep } from '../failure.js'
import { checkCluster, checkMember } from './gates.js'
import {
  notYet,
  PASSED,
  type Verdict,
  type RolloutListener,
  type ClusterView,
  type RolloutPolicy,
  type RolloutTask,
  type ClusterDriver,
  failedCheckFacts,
} from './driver.js'
import { cancelledBefore, rolloutFailure, wordingFor } from './rollout-failure.js'
import { moveLeadershipIfOutdated, takeTurns, type Turn } from './turns.js'
import { findMemberId } from './view.js'
import { waitFor } from './wait.js'
import {
  describeUnhealthy,
  nextMember,
  enterPhase,
  endPhase,
  createState,
  type RolloutRules,
  type EngineState,
  clusterCheckExcept,
  callKeepingCachedView,
  unhealthyMembers,
  remainingMembers,
  observe,
} from './state.js'

export const DEFAULT_RULES: RolloutRules = { checkMember, checkCluster, nextMember }

/** An engine, such as `rollingRestartEngine`. Parameters named `engine` hold its `EngineState`. */
export type Engine<T> = (
  task: RolloutTask,
  policy: RolloutPolicy,
  driver: ClusterDriver,
  signal: AbortSignal,
  rules?: RolloutRules,
  listener?: RolloutListener,
) => Promise<T>

/** Wraps a procedure as an `Engine`: creates the state, observes the cluster, and ends the last phase. */
export const defineEngine =
  <T>(procedure: (engine: EngineState) => Promise<T>): Engine<T> =>
  async (task, policy, driver, signal, rules = DEFAULT_RULES, listener = {}) => {
    const engine = createState(task, policy, driver, signal, rules, listener)
    try {
      await identifyMembers(engine)
      const result = await procedure(engine)
      endPhase(engine, true)
      return result
    } catch (error) {
      endPhase(engine, false)
      throw error
    }
  }

/**
 * Records the member IDs, which later observations must match. Also transfers leadership away from a member
 * with an outdated member list. A missing member list is not an error, because there may be no quorum.
 * Throws RolloutFailure if no observation succeeds, if the transfer fails, or if the run is cancelled.
 */
const identifyMembers = async (engine: EngineState): Promise<void> => {
  const { driver, policy, task, ids } = engine
  enterPhase(engine, '', 'look')
  const recordIds = (view: ClusterView): Verdict => {
    for (const { name } of task.members) {
      const id = findMemberId(view, name)
      if (id !== undefined) ids.set(name, id)
    }
    return view.memberList ? PASSED : notYet('no healthy member returned the member list')
  }
  // Without a quorum at planning time there is no point in waiting: only this change can restore it.
  const waitMs = task.clusterId === '' ? 0 : policy.timeoutMs
  const { verdict, view, cancelled } = await waitFor(engine, recordIds, { until: driver.now() + waitMs })
  if (cancelled) throw cancelledBefore(engine, wordingFor(task).began)
  if (view) await moveLeadershipIfOutdated(engine, view)
  if (!verdict.ok && !view)
    throw rolloutFailure(engine, { what: wordingFor(task).cannot, why: verdict.reason })
}

/**
 * Waits until all members but `except` are healthy and, with `soak`, have stayed so. Otherwise throws
 * RolloutFailure with the message `what`.
 */
export const waitForCluster = async (
  engine: EngineState,
  except: readonly string[],
  what: string,
  soak = true,
): Promise<void> => {
  const { driver, policy } = engine
  enterPhase(engine, '', 'whole cluster')
  const until = driver.now() + policy.timeoutMs + policy.soakMs
  const wait = soak ? { until, soakMs: policy.soakMs } : { until }
  const { verdict, cancelled } = await waitFor(engine, clusterCheckExcept(engine, except), wait)
  if (cancelled) throw cancelledBefore(engine, 'the health check of the whole cluster had finished')
  if (verdict.ok) return
  throw rolloutFailure(engine, { what, ...failedCheckFacts(verdict) })
}

const COMPARE_ATTEMPTS = 4

/** Before 3.5.7, a member above its quota rejects even a transaction that only reads (etcd PR 14884). */
const DATABASE_FULL = /database space exceeded/

type Comparison = 'same' | 'postponed' | 'too full'

interface ComparisonHistory {
  readonly earlier?: Exclude<Comparison, 'same'>
  readonly justCompared?: readonly string[] | undefined
}

/**
 * Compares all keys of all members, with retries, and throws RolloutFailure unless they match. Skips that if
 * the database is too full to be read. Postpones it if a member is unhealthy and the remaining changes may
 * still repair it, unless this call makes up for an `earlier` one. If all members were `justCompared`, the
 * first attempt only checks that none has skipped a write since.
 */
export const requireSameData = async (
  engine: EngineState,
  when: string,
  { earlier, justCompared = [] }: ComparisonHistory = {},
): Promise<Comparison> => {
  const { driver, policy } = engine
  enterPhase(engine, '', 'compare data')
  let why = ''
  let advice: NextStep | undefined
  for (let attempt = 0; attempt < COMPARE_ATTEMPTS; attempt++) {
    if (engine.signal.aborted) throw cancelledBefore(engine, `the data was compared ${when}`)
    if (attempt > 0) await driver.sleep(policy.pollMs * attempt, engine.signal)
    try {
      const { view } = await observe(engine)
      const unhealthy = unhealthyMembers(engine, view, undefined)
      if (unhealthy.length > 0 && remainingMembers(engine).length > 0 && earlier === undefined) {
        driver.say(`the data is compared once all members are healthy (${describeUnhealthy(unhealthy)})`)
        return 'postponed'
      }
      const members = view.members.flatMap(({ name, status }) => (status ? { name, status } : []))
      const isRoutine = attempt === 0 && members.every(({ name }) => justCompared.includes(name))
      const compared = await callKeepingCachedView(engine, () =>
        driver.compareData(members, engine.signal, isRoutine),
      )
      if (compared.divergence) {
        why = `${DIVERGED}: ${describeDivergence(compared.divergence)}`
        advice = DIVERGED_STEP
        break
      }
      const missing = view.members.find(({ name }) => !compared.matching?.includes(name))
      if (!missing) return 'same'
      why = compared.unknown ?? compared.unread ?? `${missing.name}: ${missing.reason || 'it has no status'}`
      if (DATABASE_FULL.test(why)) {
        // The change may be what frees the space.
        if (earlier !== 'too full')
          engine.listener.checkSkipped?.(`the members' data was not compared ${when}: ${why}`)
        return 'too full'
      }
    } catch (error) {
      why = errorClause(error)
    }
  }
  if (engine.signal.aborted && !advice) throw cancelledBefore(engine, `the data was compared ${when}`)
  throw rolloutFailure(engine, {
    what: `could not verify that the members have the same data ${when}`,
    why,
    ...advice,
  })
}

/**
 * Like `takeTurns`, but first compares the members' data, or does so as soon as all are healthy. Only a
 * repair goes ahead without the comparison, and the listener is notified. Throws RolloutFailure.
 */
export const compareDataThenTakeTurns = async (
  engine: EngineState,
  when: string,
  takeTurn: (turn: Turn) => Promise<void>,
): Promise<void> => {
  let comparison = await requireSameData(engine, when, { justCompared: engine.task.comparedForSnapshot })
  await takeTurns(engine, async (turn) => {
    const { member, unhealthy, unhealthyReasons } = turn
    const orderNote = `${member} goes first, whatever the plan's order, because it is unhealthy (${unhealthyReasons})`
    if (unhealthy.length === 0) {
      if (comparison !== 'same')
        comparison = await requireSameData(engine, `before ${member} was touched`, { earlier: comparison })
    } else if (comparison === 'same') engine.driver.say(orderNote)
    else
      engine.listener.checkSkipped?.(
        `the members' data was not compared before the restart of ${member}: ${orderNote}`,
      )
    await takeTurn(turn)
    // A member that was down may come back with different data.
    if (unhealthy.length > 0 && comparison === 'same') comparison = 'postponed'
  })
}
