import { inMebibytes, timeBySize } from '../cluster/sizes.js'
import { clauseOf, sentenceOf } from '../failure.js'
import { engine, compareData, steady } from './engine.js'
import { judgeCluster, judgeMember } from './gates.js'
import { type ClusterView, stopOf, type Verdict, type RollResult } from './port.js'
import { cancelledBefore, stopped, type RollFailure } from './stop.js'
import { type Act, oneByOne, refuseDowntime, takeTurn } from './turns.js'
import { leaderOf, memberOf, votersOf } from './view.js'
import { waitFor, type Waited } from './wait.js'
import {
  judgeRest,
  judgeSteady,
  wantOf,
  enter,
  leave,
  type EngineState,
  nextMember,
  resultOf,
  type RollRules,
} from './work.js'

/**
 * Defragments one member that does not lead. Throws RollFailure where it is not known to have been done, after it was waited for: what
 * etcd has begun it finishes, whoever still listens.
 */
export const defragmentMember: Act = async (work, { member }, before) => {
  const { world } = work
  const view = await lastLook(work, member, before)
  const dbSize = memberOf(view, member)?.status?.dbSize ?? 0
  enter(work, member, 'defragment')
  try {
    await world.defragment(member, timeBySize(dbSize), work.signal)
  } catch (cause) {
    throw await unknown(work, { member, dbSize, cause, view })
  }
  const { verdict, view: after, cancelled } = await healthyAgain(work, member, view)
  if (!verdict.ok) {
    const what = cancelled
      ? 'the run was cancelled before it was seen to be healthy again'
      : 'it has not been healthy since it was defragmented'
    throw stopped(work, { what, ...stopOf(verdict), member, inHand: true, cancelled })
  }
  const now = sizeIn(after, member) ?? dbSize
  work.rolled.push(member)
  work.listener.defragmented?.({ member, before: dbSize, after: now })
  world.say(`${member}: its database went from ${inMebibytes(dbSize)} to ${inMebibytes(now)}`)
  await world
    .audit(member, `defragmented, from ${inMebibytes(dbSize)} to ${inMebibytes(now)}`)
    .catch((error: unknown) =>
      world.say(`${member}: could not write the audit line to its journal: ${sentenceOf(error)}`),
    )
}

/** Leadership may have come back to it, and others may have failed, since it was handed over. */
const lastLook = async (work: EngineState, member: string, before: ClusterView): Promise<ClusterView> => {
  const { world, policy, task } = work
  const rest = judgeRest(work, [])
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    const leads = votersOf(task).length > 1 && leaderOf(view)?.name === member
    return leads
      ? { ok: false, reason: 'it has become the leader again', member, final: true }
      : rest(view, index)
  }
  const patience = { until: world.now() + policy.timeoutMs, closely: [member] }
  const { verdict, view, cancelled } = await waitFor(work, judge, patience)
  if (cancelled) throw cancelledBefore(work, `${member} was touched`)
  if (verdict.ok) return view ?? before
  throw stopped(work, { what: `${member} was not defragmented`, ...stopOf(verdict) })
}

/** The same process serves, and goes on to. `busyMs`: how long etcd may still be at work on it. */
const healthyAgain = (
  work: EngineState,
  member: string,
  before: ClusterView,
  busyMs = 0,
): Promise<Waited> => {
  const { world, policy } = work
  const seen = memberOf(before, member)
  const process = seen && { pid: seen.mainPid, restarts: seen.restarts }
  enter(work, member, 'join')
  return waitFor(work, judgeSteady(work, { ...wantOf(work, member), process }), {
    until: world.now() + busyMs + policy.timeoutMs + policy.soakMs,
    steadyMs: policy.soakMs,
    closely: [member],
    onCancel: 'finish',
    onPass: (at) => enter(work, member, 'soak', at),
  })
}

interface Unknown {
  readonly member: string
  readonly dbSize: number
  readonly cause: unknown
  readonly view: ClusterView
}

/** Whether etcd has done it, does it still or never began is not known: it is waited for, and the run ends. */
const unknown = async (work: EngineState, { member, dbSize, cause, view }: Unknown): Promise<RollFailure> => {
  const cancelled = work.cancelledAt !== undefined
  leave(work, false)
  const waited = await healthyAgain(work, member, view, timeBySize(dbSize))
  const now = sizeIn(waited.view, member)
  const size =
    now === undefined ? '' : `, and its database holds ${inMebibytes(now)} (${inMebibytes(dbSize)} before)`
  leave(work, waited.verdict.ok)
  return stopped(work, {
    what: cancelled
      ? 'the run was cancelled while it was being defragmented'
      : 'its defragmentation may not have finished',
    ...(cancelled ? {} : { why: clauseOf(cause) }),
    member,
    cause,
    cancelled,
    inHand: true,
    state: waited.verdict.ok
      ? `it is healthy${size}`
      : 'it is not healthy yet: if it is still defragmenting, it will respond again when that is done',
  })
}

const sizeIn = (view: ClusterView | undefined, member: string): number | undefined =>
  view && memberOf(view, member)?.status?.dbSize

/** A full database, and the alarm for it, are what this is for; any other alarm stops it. */
const whateverFull = (view: ClusterView): ClusterView => ({
  ...view,
  alarms: view.alarms?.filter(({ alarm }) => alarm !== 'NOSPACE'),
  members: view.members.map((member) =>
    member.status ? { ...member, status: { ...member.status, dbSize: 0 } } : member,
  ),
})

/** The decisions of a defragmentation: those of a roll, but that it repairs nobody. */
export const DEFRAGMENT_RULES: RollRules = {
  judgeMember: (view, want) => judgeMember(whateverFull(view), want),
  judgeCluster: (view, want) => judgeCluster(whateverFull(view), want),
  nextMember: (view, task, done, sick) => {
    const next = nextMember(view, task, done, [])
    return next.kind === 'next' && sick[0] ? { kind: 'blocked', ...sick[0] } : next
  },
}

/**
 * Defragments members one at a time behind the gates of a roll: none while another one is unhealthy, none while it leads, the leader
 * last. Throws RollFailure, which says what failed and who was not touched; a new run continues from there. To be given DEFRAGMENT_RULES.
 */
export const defragment = engine<RollResult>(async (work) => {
  refuseDowntime(work)
  await compareData(work, 'before the first member was defragmented')
  await oneByOne(work, (pick) => takeTurn(work, pick, defragmentMember))
  await steady(work, [], 'all members were defragmented, but the cluster is not healthy', false)
  await compareData(work, 'after the last member was defragmented')
  return resultOf(work)
})
