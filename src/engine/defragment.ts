import { inMebibytes, timeForDatabase } from '../cluster/sizes.js'
import { errorClause, errorSentence } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { defineEngine, oneByOneWithSameData, requireSameData, waitForCluster } from './engine.js'
import { judgeCluster, judgeMember } from './gates.js'
import { type ClusterView, refusalFacts, type Verdict, type RollResult } from './port.js'
import { cancelledBefore, causeFacts, rollFailure, type RollFailure, wordsForTask } from './stop.js'
import { soakMember } from './turn-marker.js'
import { type Act, refuseDowntime, changeMemberWithChecks } from './turns.js'
import { findLeader, findMember, voterNames } from './view.js'
import { waitFor, type WaitResult } from './wait.js'
import {
  judgeAllExcept,
  steadyMemberCheck,
  memberRequirements,
  enterPhase,
  endPhase,
  type EngineState,
  nextMember,
  successResult,
  type RollRules,
} from './work.js'

/**
 * Defragments one member that does not lead, between two health checks, and notes that in its journal. etcd
 * cannot cancel or revert this, so an unknown outcome throws RollFailure only after a wait for the member.
 */
export const defragmentMember: Act = async (work, { member }, before) => {
  const { driver } = work
  await driver.requireRoomToDefragment(member).catch((cause: unknown) => {
    if (work.signal.aborted) throw cancelledBefore(work, `${member} was touched`)
    throw rollFailure(work, { what: `${member} was not defragmented`, ...causeFacts(cause), member, cause })
  })
  const view = await checkBeforeOutage(work, member, before)
  const dbSize = findMember(view, member)?.status?.dbSize ?? 0
  enterPhase(work, member, 'defragment')
  try {
    await driver.defragment(member, timeForDatabase(dbSize), work.signal)
  } catch (cause) {
    throw await explainInterruption(work, { member, dbSize, cause, view })
  }
  const { verdict, view: after, cancelled } = await waitUntilHealthyAgain(work, member, view)
  if (!verdict.ok) {
    const what = cancelled
      ? `${describeAbort(work.signal)} before it was seen to be healthy again`
      : `${member} has not been healthy since it was defragmented`
    throw rollFailure(work, { what, ...refusalFacts(verdict), member, inHand: true, cancelled })
  }
  const now = databaseSize(after, member) ?? dbSize
  work.rolled.push(member)
  work.listener.defragmented?.({ member, before: dbSize, after: now })
  await driver
    .audit(member, `defragmented, from ${inMebibytes(dbSize)} to ${inMebibytes(now)}`)
    .catch((error: unknown) =>
      driver.say(`${member}: could not write the audit line to its journal: ${errorSentence(error)}`),
    )
}

/**
 * Waits until all members but `except` are healthy, and returns that view. Throws RollFailure if they are not
 * in time, if the member has become the leader again, or if the run is cancelled.
 */
export const checkBeforeOutage = async (
  work: EngineState,
  member: string,
  before: ClusterView,
  except: readonly string[] = [],
): Promise<ClusterView> => {
  const { driver, policy, task } = work
  const rest = judgeAllExcept(work, except)
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    const leads = voterNames(task).length > 1 && findLeader(view)?.name === member
    return leads
      ? { ok: false, reason: 'it has become the leader again', member, final: true }
      : rest(view, index)
  }
  const wait = { until: driver.now() + policy.timeoutMs, closely: [member] }
  const { verdict, view, cancelled } = await waitFor(work, judge, wait)
  if (cancelled) throw cancelledBefore(work, `${member} was touched`)
  if (verdict.ok) return view ?? before
  throw rollFailure(work, { what: `${member} was not ${wordsForTask(task).done}`, ...refusalFacts(verdict) })
}

/**
 * Waits, up to a time limit, until a defragmented member has stayed healthy for the soak time without a
 * restart, and returns the verdict. `busyMs` extends the limit for a defragmentation that may still run.
 */
const waitUntilHealthyAgain = (
  work: EngineState,
  member: string,
  before: ClusterView,
  busyMs = 0,
): Promise<WaitResult> => {
  const seen = findMember(before, member)
  const process = seen && { pid: seen.mainPid, restarts: seen.restarts }
  const judge = steadyMemberCheck(work, { ...memberRequirements(work, member), process })
  return soakMember(work, member, { judge, busyMs })
}

interface Interruption {
  readonly member: string
  readonly dbSize: number
  readonly cause: unknown
  readonly view: ClusterView
}

const explainInterruption = async (
  work: EngineState,
  { member, dbSize, cause, view }: Interruption,
): Promise<RollFailure> => {
  const cancelled = work.cancelledAt !== undefined
  endPhase(work, false)
  const waited = await waitUntilHealthyAgain(work, member, view, timeForDatabase(dbSize))
  const now = databaseSize(waited.view, member)
  const size =
    now === undefined ? '' : `, and its database holds ${inMebibytes(now)} (${inMebibytes(dbSize)} before)`
  endPhase(work, waited.verdict.ok)
  return rollFailure(work, {
    what: cancelled
      ? `${describeAbort(work.signal)} while it was being defragmented`
      : 'its defragmentation may not have finished',
    ...(cancelled ? {} : { why: errorClause(cause) }),
    member,
    cause,
    cancelled,
    inHand: true,
    state: waited.verdict.ok
      ? `it is healthy${size}`
      : waited.verdict.condition === 'same process'
        ? waited.verdict.reason
        : 'it is not healthy yet: if it is still defragmenting, it will respond again when that is done',
  })
}

/** Returns the size of a member's database in bytes, if it responded. */
const databaseSize = (view: ClusterView | undefined, member: string): number | undefined =>
  view && findMember(view, member)?.status?.dbSize

/**
 * Returns the view of the cluster without database sizes and NOSPACE alarms, so that a full database does not
 * block its own defragmentation. Other alarms are kept.
 */
const ignoringFullDatabases = (view: ClusterView): ClusterView => ({
  ...view,
  alarms: view.alarms?.filter(({ alarm }) => alarm !== 'NOSPACE'),
  members: view.members.map((member) =>
    member.status ? { ...member, status: { ...member.status, dbSize: 0 } } : member,
  ),
})

/** The rules of a defragmentation: those of a roll, except that any unhealthy member blocks it. */
export const DEFRAGMENT_RULES: RollRules = {
  judgeMember: (view, want) => judgeMember(ignoringFullDatabases(view), want),
  judgeCluster: (view, want) => judgeCluster(ignoringFullDatabases(view), want),
  nextMember: (view, task, done, sick) => {
    const next = nextMember(view, task, done, [])
    return next.kind === 'next' && sick[0] ? { kind: 'blocked', ...sick[0] } : next
  },
}

/**
 * Defragments members one at a time between gates, never while they lead, and the leader last. Needs
 * `DEFRAGMENT_RULES`. Throws RollFailure; a new run continues from there.
 */
export const defragmentEngine = defineEngine<RollResult>(async (work) => {
  refuseDowntime(work)
  await oneByOneWithSameData(work, 'before the first member was defragmented', (turn) =>
    changeMemberWithChecks(work, turn, defragmentMember),
  )
  await waitForCluster(work, [], 'all members were defragmented, but the cluster is not healthy', false)
  await requireSameData(work, 'after the last member was defragmented')
  return successResult(work)
})
