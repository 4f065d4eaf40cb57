import { DIVERGED_NEXT, hashPaceFor } from '../cluster/divergence.js'
import { clauseOf } from '../failure.js'
import { judgeCluster, judgeMember, judgeHashes } from './gates.js'
import {
  notYet,
  PASSED,
  type Verdict,
  type RollListener,
  type ClusterView,
  type RollPolicy,
  type RollTask,
  type RollWorld,
  saidOf,
  stopOf,
} from './port.js'
import { cancelledBefore, stopped, wordsOf } from './stop.js'
import { relieveOldLeader } from './turns.js'
import { idOf, newestRevision } from './view.js'
import { waitFor } from './wait.js'
import {
  nextMember,
  enter,
  leave,
  createWork,
  type RollRules,
  type EngineState,
  judgeRest,
  sickOf,
  leftOf,
  look,
} from './work.js'

export const ROLL_RULES: RollRules = { judgeMember, judgeCluster, nextMember }

/** A way of the engine over the members, such as `roll`. */
export type Engine<T> = (
  task: RollTask,
  policy: RollPolicy,
  world: RollWorld,
  signal: AbortSignal,
  rules?: RollRules,
  listener?: RollListener,
) => Promise<T>

/** A way through the engine: what it is given, and what it gives. */
export const engine =
  <T>(way: (work: EngineState) => Promise<T>): Engine<T> =>
  async (task, policy, world, signal, rules = ROLL_RULES, listener = {}) => {
    const work = createWork(task, policy, world, signal, rules, listener)
    try {
      await open(work)
      const result = await way(work)
      leave(work, true)
      return result
    } catch (error) {
      leave(work, false)
      throw error
    }
  }

/**
 * Waits for the first look that tells who is who: later ones are held against it. A cluster without a quorum tells nobody; it is
 * gone on with, as a roll may be what repairs it.
 */
const open = async (work: EngineState): Promise<void> => {
  const { world, policy, task, ids } = work
  enter(work, '', 'look')
  const known = (view: ClusterView): Verdict => {
    for (const { name } of task.members) {
      const id = idOf(view, name)
      if (id !== undefined) ids.set(name, id)
    }
    return view.listed ? PASSED : notYet('no healthy member returned the member list')
  }
  // Where nobody told when this was planned, nobody does before it is done: members have their new certificates, or one that is down is back.
  const patience = task.clusterId === '' ? 0 : policy.timeoutMs
  const { verdict, view, cancelled } = await waitFor(work, known, { until: world.now() + patience })
  if (cancelled) throw cancelledBefore(work, wordsOf(task).began)
  if (view) await relieveOldLeader(work, view)
  if (!verdict.ok && !view) throw stopped(work, { what: wordsOf(task).cannot, why: verdict.reason })
}

/** Waits until all members but `except` are healthy, and have stayed so where it is to `soak`. Throws RollFailure, which says `what`. */
export const steady = async (
  work: EngineState,
  except: readonly string[],
  what: string,
  soak = true,
): Promise<void> => {
  const { world, policy } = work
  enter(work, '', 'whole cluster')
  const until = world.now() + policy.timeoutMs + policy.soakMs
  const patience = soak ? { until, steadyMs: policy.soakMs } : { until }
  const { verdict, cancelled } = await waitFor(work, judgeRest(work, except), patience)
  if (cancelled) throw cancelledBefore(work, 'the health check of the whole cluster had finished')
  if (verdict.ok) return
  throw stopped(work, { what, ...stopOf(verdict) })
}

const HASH_ATTEMPTS = 4

/**
 * HashKV of all members at one revision; throws RollFailure where the data differ. Unless it has to be `always`, it is skipped where a
 * member is unhealthy: that one cannot be asked, and is about to be repaired. Gives whether the data were compared.
 */
export const compareData = async (
  work: EngineState,
  when: string,
  compare: 'where all are healthy' | 'always' = 'where all are healthy',
): Promise<boolean> => {
  const { world, policy } = work
  enter(work, '', 'compare data')
  let why = ''
  let next: string | undefined
  for (let attempt = 0; attempt < HASH_ATTEMPTS; attempt++) {
    if (work.signal.aborted) throw cancelledBefore(work, `the data was compared ${when}`)
    if (attempt > 0) await world.sleep(policy.pollMs * attempt, work.signal)
    try {
      const { view } = await look(work)
      const isSick = sickOf(work, view, undefined).length > 0
      if (isSick && leftOf(work).length > 0 && compare !== 'always') {
        world.say(`data not compared ${when}: not every member is healthy`)
        return false
      }
      const pace = hashPaceFor(view.members.flatMap(({ status }) => status ?? []))
      const verdict = judgeHashes(await world.hashKv(newestRevision(view), pace), view)
      if (verdict.ok) return true
      why = saidOf(verdict)
      if (verdict.final) {
        next = DIVERGED_NEXT
        break
      }
    } catch (error) {
      why = clauseOf(error)
    }
  }
  throw stopped(work, { what: `could not verify that the members have the same data ${when}`, why, next })
}
