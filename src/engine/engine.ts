import { describeDivergence, DIVERGED, DIVERGED_STEP, hashPaceFor } from '../cluster/status/divergence.js'
import { errorClause, type NextStep } from '../failure.js'
import { judgeCluster, judgeMember } from './gates.js'
import {
  notYet,
  PASSED,
  type Verdict,
  type RollListener,
  type ClusterView,
  type RollPolicy,
  type RollTask,
  type ClusterDriver,
  refusalFacts,
} from './port.js'
import { cancelledBefore, rollFailure, wordsForTask } from './stop.js'
import { moveLeadershipIfOutdated, oneByOne, type Turn } from './turns.js'
import { findMemberId, newestRevision } from './view.js'
import { waitFor } from './wait.js'
import {
  describeUnhealthy,
  nextMember,
  enterPhase,
  endPhase,
  createState,
  type RollRules,
  type EngineState,
  judgeAllExcept,
  callKeepingCachedView,
  unhealthyMembers,
  remainingMembers,
  observe,
} from './work.js'

export const ROLL_RULES: RollRules = { judgeMember, judgeCluster, nextMember }

/** A procedure that changes members one at a time, such as `rollEngine`. */
export type Engine<T> = (
  task: RollTask,
  policy: RollPolicy,
  driver: ClusterDriver,
  signal: AbortSignal,
  rules?: RollRules,
  listener?: RollListener,
) => Promise<T>

/**
 * Wraps a procedure as an `Engine`: creates the state, makes the first observation, and ends the last phase.
 */
export const defineEngine =
  <T>(procedure: (work: EngineState) => Promise<T>): Engine<T> =>
  async (task, policy, driver, signal, rules = ROLL_RULES, listener = {}) => {
    const work = createState(task, policy, driver, signal, rules, listener)
    try {
      await identifyMembers(work)
      const result = await procedure(work)
      endPhase(work, true)
      return result
    } catch (error) {
      endPhase(work, false)
      throw error
    }
  }

/**
 * Records the member IDs, which later observations must match, and transfers leadership away from a member
 * with an outdated member list. Waits for the member list only if the plan saw a quorum, and continues if no
 * member returns it. Throws RollFailure if no observation succeeds, if leadership cannot be transferred, or
 * if the run is cancelled.
 */
const identifyMembers = async (work: EngineState): Promise<void> => {
  const { driver, policy, task, ids } = work
  enterPhase(work, '', 'look')
  const recordIds = (view: ClusterView): Verdict => {
    for (const { name } of task.members) {
      const id = findMemberId(view, name)
      if (id !== undefined) ids.set(name, id)
    }
    return view.listed ? PASSED : notYet('no healthy member returned the member list')
  }
  // Without a quorum at planning time there is no point in waiting: only this change can restore it.
  const wait = task.clusterId === '' ? 0 : policy.timeoutMs
  const { verdict, view, cancelled } = await waitFor(work, recordIds, { until: driver.now() + wait })
  if (cancelled) throw cancelledBefore(work, wordsForTask(task).began)
  if (view) await moveLeadershipIfOutdated(work, view)
  if (!verdict.ok && !view) throw rollFailure(work, { what: wordsForTask(task).cannot, why: verdict.reason })
}

/**
 * Waits until all members but `except` are healthy and, with `soak`, have stayed so. Otherwise throws
 * RollFailure with the message `what`.
 */
export const waitForCluster = async (
  work: EngineState,
  except: readonly string[],
  what: string,
  soak = true,
): Promise<void> => {
  const { driver, policy } = work
  enterPhase(work, '', 'whole cluster')
  const until = driver.now() + policy.timeoutMs + policy.soakMs
  const wait = soak ? { until, steadyMs: policy.soakMs } : { until }
  const { verdict, cancelled } = await waitFor(work, judgeAllExcept(work, except), wait)
  if (cancelled) throw cancelledBefore(work, 'the health check of the whole cluster had finished')
  if (verdict.ok) return
  throw rollFailure(work, { what, ...refusalFacts(verdict) })
}

const HASH_ATTEMPTS = 4

/**
 * Compares the HashKV of all members at one revision, with retries. Returns true if they match, and otherwise
 * throws RollFailure. Unless `compare` is `always`, returns false without comparing if a member is unhealthy
 * and the remaining changes may still repair it.
 */
export const requireSameData = async (
  work: EngineState,
  when: string,
  compare: 'if all are healthy' | 'always' = 'if all are healthy',
): Promise<boolean> => {
  const { driver, policy } = work
  enterPhase(work, '', 'compare data')
  let why = ''
  let step: NextStep | undefined
  for (let attempt = 0; attempt < HASH_ATTEMPTS; attempt++) {
    if (work.signal.aborted) throw cancelledBefore(work, `the data was compared ${when}`)
    if (attempt > 0) await driver.sleep(policy.pollMs * attempt, work.signal)
    try {
      const { view } = await observe(work)
      const sick = unhealthyMembers(work, view, undefined)
      if (sick.length > 0 && remainingMembers(work).length > 0 && compare !== 'always') {
        driver.say(`the data is compared once all members are healthy (${describeUnhealthy(sick)})`)
        return false
      }
      const members = view.members.flatMap(({ name, status }) => (status ? { name, status } : []))
      const pace = hashPaceFor(members.map(({ status }) => status))
      const hash = () => driver.hashKv(newestRevision(view), pace, members)
      const compared = await callKeepingCachedView(work, hash)
      if (compared.divergence) {
        why = `${DIVERGED}: ${describeDivergence(compared.divergence)}`
        step = DIVERGED_STEP
        break
      }
      const missing = view.members.find(({ name }) => !compared.matching?.includes(name))
      if (!missing) return true
      why = compared.unknown ?? `${missing.name}: ${missing.reason || 'it returned no hash'}`
    } catch (error) {
      why = errorClause(error)
    }
  }
  throw rollFailure(work, {
    what: `could not verify that the members have the same data ${when}`,
    why,
    ...step,
  })
}

/**
 * Like `oneByOne`, but compares the members' data first, or else as soon as all are healthy. Only a repair
 * goes ahead without that, and the listener is told. Throws RollFailure.
 */
export const oneByOneWithSameData = async (
  work: EngineState,
  when: string,
  act: (turn: Turn) => Promise<void>,
): Promise<void> => {
  let compared = await requireSameData(work, when)
  await oneByOne(work, async (turn) => {
    const { member, sick, whySick } = turn
    const order = `${member} goes first, whatever the plan's order, because it is unhealthy (${whySick})`
    if (sick.length === 0) compared ||= await requireSameData(work, `before ${member} was touched`, 'always')
    else if (compared) work.driver.say(order)
    else
      work.listener.leftOut?.(`the members' data was not compared before the restart of ${member}: ${order}`)
    await act(turn)
    // A member that was down may come back with different data.
    if (sick.length > 0) compared = false
  })
}
