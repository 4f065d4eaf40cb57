import { inMebibytes, timeForDatabase } from '../cluster/sizes.js'
import { errorClause, errorSentence } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { defineEngine, compareDataThenTakeTurns, requireSameData, waitForCluster } from './engine.js'
import { checkCluster, checkMember } from './gates.js'
import { type ClusterView, failedCheckFacts, type Verdict, type RolloutResult } from './driver.js'
import {
  cancelledBefore,
  causeFacts,
  rolloutFailure,
  type RolloutFailure,
  wordingFor,
} from './rollout-failure.js'
import { soakMember } from './turn-marker.js'
import { type MemberChange, refuseDowntime, changeMemberWithChecks } from './turns.js'
import { findLeader, findMember, voterNames } from './view.js'
import { waitFor, type WaitResult } from './wait.js'
import {
  clusterCheckExcept,
  steadyMemberCheck,
  memberRequirements,
  enterPhase,
  endPhase,
  type EngineState,
  nextMember,
  successResult,
  type RolloutRules,
} from './state.js'

/**
 * Defragments one follower between two health checks, and records that in its host's journal. etcd cannot
 * cancel or undo a defragmentation, so if the outcome is unknown, this waits for the member before it throws.
 */
export const defragmentMember: MemberChange = async (engine, { member }, before) => {
  const { driver } = engine
  await driver.requireRoomToDefragment(member).catch((cause: unknown) => {
    if (engine.signal.aborted) throw cancelledBefore(engine, `${member} was touched`)
    throw rolloutFailure(engine, {
      what: `${member} was not defragmented`,
      ...causeFacts(cause),
      member,
      cause,
    })
  })
  const view = await checkBeforeOutage(engine, member, before)
  const dbSize = findMember(view, member)?.status?.dbSize ?? 0
  enterPhase(engine, member, 'defragment')
  try {
    await driver.defragment(member, timeForDatabase(dbSize), engine.signal)
  } catch (cause) {
    throw await explainInterruption(engine, { member, dbSize, cause, view })
  }
  const { verdict, view: after, cancelled } = await waitUntilHealthyAgain(engine, member, view)
  if (!verdict.ok) {
    const what = cancelled
      ? `${describeAbort(engine.signal)} before it was seen to be healthy again`
      : `${member} has not been healthy since it was defragmented`
    throw rolloutFailure(engine, { what, ...failedCheckFacts(verdict), member, wasTouched: true, cancelled })
  }
  const sizeAfter = databaseSize(after, member) ?? dbSize
  engine.finishedMembers.push(member)
  engine.listener.defragmented?.({ member, before: dbSize, after: sizeAfter })
  await driver
    .audit(member, `defragmented, from ${inMebibytes(dbSize)} to ${inMebibytes(sizeAfter)}`)
    .catch((error: unknown) =>
      driver.say(`${member}: could not write the audit line to its journal: ${errorSentence(error)}`),
    )
}

/**
 * Waits until all members but `except` are healthy, and returns that view. Throws RolloutFailure if they are
 * not in time, if the member has become the leader again, or if the run is cancelled.
 */
export const checkBeforeOutage = async (
  engine: EngineState,
  member: string,
  before: ClusterView,
  except: readonly string[] = [],
): Promise<ClusterView> => {
  const { driver, policy, task } = engine
  const checkOthers = clusterCheckExcept(engine, except)
  const check = (view: ClusterView, leaderIndex: string | undefined): Verdict => {
    const isLeader = voterNames(task).length > 1 && findLeader(view)?.name === member
    return isLeader
      ? { ok: false, reason: 'it has become the leader again', member, isPermanent: true }
      : checkOthers(view, leaderIndex)
  }
  const wait = { until: driver.now() + policy.timeoutMs, queryHosts: [member] }
  const { verdict, view, cancelled } = await waitFor(engine, check, wait)
  if (cancelled) throw cancelledBefore(engine, `${member} was touched`)
  if (verdict.ok) return view ?? before
  throw rolloutFailure(engine, {
    what: `${member} was not ${wordingFor(task).pastTense}`,
    ...failedCheckFacts(verdict),
  })
}

/**
 * Waits, up to a time limit, until a defragmented member has stayed healthy for the soak time without a
 * restart, and returns the verdict. `busyMs` extends the limit for a defragmentation that may still run.
 */
const waitUntilHealthyAgain = (
  engine: EngineState,
  member: string,
  before: ClusterView,
  busyMs = 0,
): Promise<WaitResult> => {
  const memberBefore = findMember(before, member)
  const process = memberBefore && { pid: memberBefore.mainPid, restarts: memberBefore.restarts }
  const check = steadyMemberCheck(engine, { ...memberRequirements(engine, member), process })
  return soakMember(engine, member, { check, busyMs })
}

interface Interruption {
  readonly member: string
  readonly dbSize: number
  readonly cause: unknown
  readonly view: ClusterView
}

const explainInterruption = async (
  engine: EngineState,
  { member, dbSize, cause, view }: Interruption,
): Promise<RolloutFailure> => {
  const cancelled = engine.cancelledAt !== undefined
  endPhase(engine, false)
  const waited = await waitUntilHealthyAgain(engine, member, view, timeForDatabase(dbSize))
  const sizeAfter = databaseSize(waited.view, member)
  const size =
    sizeAfter === undefined
      ? ''
      : `, and its database holds ${inMebibytes(sizeAfter)} (${inMebibytes(dbSize)} before)`
  endPhase(engine, waited.verdict.ok)
  return rolloutFailure(engine, {
    what: cancelled
      ? `${describeAbort(engine.signal)} while it was being defragmented`
      : 'its defragmentation may not have finished',
    ...(cancelled ? {} : { why: errorClause(cause) }),
    member,
    cause,
    cancelled,
    wasTouched: true,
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

/** The rules of a rolling restart, except that a full database is ignored and any unhealthy member blocks. */
export const DEFRAGMENT_RULES: RolloutRules = {
  checkMember: (view, required) => checkMember(ignoringFullDatabases(view), required),
  checkCluster: (view, required) => checkCluster(ignoringFullDatabases(view), required),
  nextMember: (view, task, done, unhealthy) => {
    const next = nextMember(view, task, done, [])
    return next.kind === 'next' && unhealthy[0] ? { kind: 'blocked', ...unhealthy[0] } : next
  },
}

/**
 * Defragments members one at a time between health checks, never while they lead, and the leader last. Needs
 * `DEFRAGMENT_RULES`. Throws RolloutFailure; a new run continues from there.
 */
export const defragmentEngine = defineEngine<RolloutResult>(async (engine) => {
  refuseDowntime(engine)
  await compareDataThenTakeTurns(engine, 'before the first member was defragmented', (turn) =>
    changeMemberWithChecks(engine, turn, defragmentMember),
  )
  // `false`: no soak, because each member has had one.
  await waitForCluster(engine, [], 'all members were defragmented, but the cluster is not healthy', false)
  await requireSameData(engine, 'after the last member was defragmented')
  return successResult(engine)
})
