// The hooks around a member's change, and the last steps of its turn. A run also takes those steps for the
// turns that an earlier run left unfinished.

import { shell } from '../advised-command.js'
import { canAdvanceTurn } from '../cluster/roll/turn.js'
import { errorClause, retryAfter } from '../failure.js'
import { watchForCrashes } from './crash-gate.js'
import { requireNoEarlierRegression, requireReopenedPort } from './regression-gate.js'
import { cancelledBefore, causeFacts, rollFailure, wordsForTask } from './stop.js'
import { recordSoakPassed, recordTurnBegun, recordTurnEnded, soakMember } from './turn-marker.js'
import { whyUnhealthy } from './wait.js'
import { doneMembers, type EngineState, enterPhase, memberRequirements, steadyMemberCheck } from './work.js'

/** Records the turn on the host, and runs `before-member`. Throws RollFailure. */
export const beginTurn = async (work: EngineState, member: string): Promise<void> => {
  if (work.signal.aborted) throw cancelledBefore(work, `${member} was touched`)
  enterPhase(work, member, 'before-member')
  await recordTurnBegun(work, member)
  try {
    await callHook(work, 'before', member)
  } catch (cause) {
    if (work.signal.aborted) throw cancelledBefore(work, `${member} was touched`)
    throw rollFailure(work, { what: 'before-member failed', member, ...causeFacts(cause), cause })
  }
}

/** Runs `after-member`, and checks the member's client port and dependent units. Throws RollFailure. */
export const finishTurn = async (work: EngineState, member: string): Promise<void> => {
  enterPhase(work, member, 'after-member')
  await recordSoakPassed(work, member)
  await runAfterHook(work, member)
  await recordTurnEnded(work, member)
  await requireReopenedPort(work, member)
  await requireDependents(work, member)
}

/** A hook may change anything, so running one discards the cached observation. */
const callHook = async (work: EngineState, when: 'before' | 'after', member: string): Promise<void> => {
  const { cachedView } = work
  work.cachedView = undefined
  if (!(await work.driver.hook(when, member))) work.cachedView = cachedView
}

const runAfterHook = async (work: EngineState, member: string): Promise<void> => {
  try {
    await callHook(work, 'after', member)
  } catch (cause) {
    if (work.signal.aborted) throw cancelledBefore(work, 'the next member was touched')
    const what = work.rolled.includes(member)
      ? `after-member failed; the member itself was ${wordsForTask(work.task).done}`
      : 'after-member failed, so the turn that an earlier run began is still unfinished'
    throw rollFailure(work, { what, member, ...causeFacts(cause), cause })
  }
}

/** The facts of a failure because units that depend on etcd are down. */
export const DEPENDENTS_DOWN = {
  what: 'units that were stopped with etcd are still down',
  ...retryAfter(`read the journal of each unit there (${shell`journalctl -u UNIT`}) and start it`),
  kinds: ['dependent-unit-down'],
} as const

/**
 * A unit that was stopped with etcd and does not run again stops the run, because the same would happen on
 * the next host.
 */
const requireDependents = async (work: EngineState, member: string): Promise<void> => {
  if (!work.driver.dependentsDown) return
  enterPhase(work, member, 'other services')
  const down = await work.driver.dependentsDown(member).catch((cause: unknown) => [errorClause(cause)])
  if (down.length === 0) return
  throw rollFailure(work, { ...DEPENDENTS_DOWN, member, why: down.join(', '), shown: true })
}

/**
 * Returns the voters whose turn an earlier run left unfinished, and that have no turn in this task. A member
 * that has one repeats its whole turn instead, because the change may be what its `after-member` needs.
 */
export const earlierTurnsToFinish = (work: EngineState): readonly string[] => {
  const done = doneMembers(work)
  return work.task.members.flatMap(({ name, votes }) => {
    const turn = work.driver.turns.unfinished.get(name)
    return turn && votes && done.includes(name) && canAdvanceTurn(turn, work.policy.hasAfterHook ?? false)
      ? name
      : []
  })
}

/**
 * Completes the soak and `after-member` of turns that an earlier run began. `afterEach` takes the steps that
 * only some operations have. Throws RollFailure.
 */
export const finishEarlierTurns = async (
  work: EngineState,
  members: readonly string[],
  afterEach?: (member: string) => Promise<void>,
): Promise<void> => {
  for (const member of members) await requireHealthyBeforeHook(work, member)
  await requireNoEarlierRegression(work, { unfinished: members })
  for (const member of members) {
    await finishTurn(work, member)
    await afterEach?.(member)
  }
}

const requireHealthyBeforeHook = async (work: EngineState, member: string): Promise<void> => {
  const turn = work.driver.turns.unfinished.get(member)
  work.driver.say(`${member}: finishing the turn that an earlier run began`)
  if (turn?.act === 'remove') return
  // The gate before the next member checks the connections. This run may be about to repair one.
  const judge = steadyMemberCheck(work, { ...memberRequirements(work, member), version: '' }, [member])
  const soakMs = turn?.needsSoak === false ? 0 : work.policy.soakMs
  const { verdict, view, cancelled } = await soakMember(work, member, { judge, soakMs })
  if (verdict.ok) return watchForCrashes(work, { member, sick: [] })
  if (cancelled) throw cancelledBefore(work, `the turn of ${member} was finished`)
  throw rollFailure(work, {
    what: `${member} is not healthy, so the turn that an earlier run began cannot be finished`,
    member,
    why: await whyUnhealthy(work, member, verdict.reason, view),
    shown: true,
  })
}
