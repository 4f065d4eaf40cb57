// A turn is one member's part of a rollout. This file has its first and last steps: the user's hooks, and the
// checks that follow `after-member`. It also finishes the turns that an earlier run left unfinished.

import { shell } from '../advised-command.js'
import { canAdvanceTurn } from '../cluster/roll/turn.js'
import { errorClause, retryAfter } from '../failure.js'
import { watchForCrashes } from './crash-gate.js'
import { requireNoEarlierRegression, requireReopenedPort } from './regression-gate.js'
import { cancelledBefore, causeFacts, rolloutFailure, wordingFor } from './rollout-failure.js'
import { recordSoakPassed, recordTurnBegun, recordTurnEnded, soakMember } from './turn-marker.js'
import { whyUnhealthy } from './wait.js'
import {
  upToDateMembers,
  type EngineState,
  enterPhase,
  memberRequirements,
  steadyMemberCheck,
} from './state.js'

/** Records the turn on the host, and runs `before-member`. Throws RolloutFailure. */
export const beginTurn = async (engine: EngineState, member: string): Promise<void> => {
  if (engine.signal.aborted) throw cancelledBefore(engine, `${member} was touched`)
  enterPhase(engine, member, 'before-member')
  await recordTurnBegun(engine, member)
  try {
    await callHook(engine, 'before', member)
  } catch (cause) {
    if (engine.signal.aborted) throw cancelledBefore(engine, `${member} was touched`)
    throw rolloutFailure(engine, { what: 'before-member failed', member, ...causeFacts(cause), cause })
  }
}

/** Runs `after-member`, and checks the member's client port and dependent units. Throws RolloutFailure. */
export const finishTurn = async (engine: EngineState, member: string): Promise<void> => {
  enterPhase(engine, member, 'after-member')
  await recordSoakPassed(engine, member)
  await runAfterHook(engine, member)
  await recordTurnEnded(engine, member)
  await requireReopenedPort(engine, member)
  await requireDependents(engine, member)
}

/** A hook may change anything, so running one discards the cached observation. */
const callHook = async (engine: EngineState, when: 'before' | 'after', member: string): Promise<void> => {
  const { cachedView } = engine
  engine.cachedView = undefined
  if (!(await engine.driver.runHook(when, member))) engine.cachedView = cachedView
}

const runAfterHook = async (engine: EngineState, member: string): Promise<void> => {
  try {
    await callHook(engine, 'after', member)
  } catch (cause) {
    if (engine.signal.aborted) throw cancelledBefore(engine, 'the next member was touched')
    const what = engine.finishedMembers.includes(member)
      ? `after-member failed; the member itself was ${wordingFor(engine.task).pastTense}`
      : 'after-member failed, so the turn that an earlier run began is still unfinished'
    throw rolloutFailure(engine, { what, member, ...causeFacts(cause), cause })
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
const requireDependents = async (engine: EngineState, member: string): Promise<void> => {
  if (!engine.driver.awaitDependents) return
  enterPhase(engine, member, 'other services')
  const down = await engine.driver.awaitDependents(member).catch((cause: unknown) => [errorClause(cause)])
  if (down.length === 0) return
  throw rolloutFailure(engine, { ...DEPENDENTS_DOWN, member, why: down.join(', '), skipJournal: true })
}

/**
 * Returns the voters whose turn an earlier run left unfinished, and that this task does not change. A member
 * that it does change repeats its whole turn instead, because its `after-member` may depend on the change.
 */
export const earlierTurnsToFinish = (engine: EngineState): readonly string[] => {
  const upToDate = upToDateMembers(engine)
  return engine.task.members.flatMap(({ name, isVoter }) => {
    const turn = engine.driver.turnMarkers.unfinished.get(name)
    const canAdvance = turn && canAdvanceTurn(turn, engine.policy.hasAfterHook ?? false)
    return canAdvance && isVoter && upToDate.includes(name) ? name : []
  })
}

/**
 * Completes the soak and `after-member` of turns that an earlier run began. `afterEach` runs any steps that
 * are specific to the operation. Throws RolloutFailure.
 */
export const finishEarlierTurns = async (
  engine: EngineState,
  members: readonly string[],
  afterEach?: (member: string) => Promise<void>,
): Promise<void> => {
  for (const member of members) await finishEarlierSoak(engine, member)
  await requireNoEarlierRegression(engine, { unfinished: members })
  for (const member of members) {
    await finishTurn(engine, member)
    await afterEach?.(member)
  }
}

const finishEarlierSoak = async (engine: EngineState, member: string): Promise<void> => {
  const turn = engine.driver.turnMarkers.unfinished.get(member)
  engine.driver.say(`${member}: finishing the turn that an earlier run began`)
  if (turn?.act === 'remove') return
  // Peer connections are left to the next gate, because this run may be about to repair one.
  const check = steadyMemberCheck(engine, { ...memberRequirements(engine, member), version: '' }, [member])
  const soakMs = turn?.needsSoak === false ? 0 : engine.policy.soakMs
  const { verdict, view, cancelled } = await soakMember(engine, member, { check, soakMs })
  if (verdict.ok) return watchForCrashes(engine, { member, unhealthy: [] })
  if (cancelled) throw cancelledBefore(engine, `the turn of ${member} was finished`)
  throw rolloutFailure(engine, {
    what: `${member} is not healthy, so the turn that an earlier run began cannot be finished`,
    member,
    why: await whyUnhealthy(engine, member, verdict.reason, view),
    skipJournal: true,
  })
}
