// The installed files show whether a member was changed, but not whether its soak and its `after-member` have
// followed. A marker file records that for the next run. With `after-member`, the marker exists for the whole
// turn. Without it, the marker is written only when a soak would otherwise be lost.

import { type UnfinishedTurn, waitsForHook } from '../cluster/roll/turn.js'
import { errorClause } from '../failure.js'
import type { ClusterView, Verdict } from './port.js'
import { causeFacts, rollFailure } from './stop.js'
import { isHostUnreachable } from './view.js'
import { waitFor, type WaitResult } from './wait.js'
import { callKeepingCachedView, type EngineState, enterPhase } from './work.js'

/** Returns the marker for a member whose soak is still to come, or undefined if the task has no turns. */
const turnBeforeSoak = (work: EngineState, member: string): UnfinishedTurn | undefined => {
  const { act = 'roll' } = work.task
  const { hasBeforeHook = false, hasAfterHook = false } = work.policy
  const earlier = work.driver.turns.unfinished.get(member)
  if (act === 'renew') return undefined
  return {
    member,
    act,
    needsSoak: true,
    needsHook: hasAfterHook || earlier?.needsHook === true,
    mayBeDrained: (hasBeforeHook && hasAfterHook) || earlier?.mayBeDrained === true,
  }
}

/** Returns the marker to write if the member's soak is cut short or postponed, unless none is needed. */
export const pendingSoak = (work: EngineState, member: string): UnfinishedTurn | undefined =>
  work.policy.soakMs > 0 && !work.driver.turns.unfinished.get(member)?.needsSoak
    ? turnBeforeSoak(work, member)
    : undefined

const updateMarker = async (
  work: EngineState,
  member: string,
  update: () => Promise<void>,
): Promise<void> => {
  try {
    await callKeepingCachedView(work, update)
  } catch (cause) {
    const what = 'the progress of its turn could not be recorded'
    throw rollFailure(work, { what, member, shown: true, ...causeFacts(cause), cause })
  }
}

/** Records that the member's turn begins, if the run has `after-member`. Throws RollFailure. */
export const recordTurnBegun = async (work: EngineState, member: string): Promise<void> => {
  const turn = work.policy.hasAfterHook && turnBeforeSoak(work, member)
  if (turn) await updateMarker(work, member, () => work.driver.turns.save(turn))
}

/** Spares the next run a second soak if `after-member` does not succeed. Throws RollFailure. */
export const recordSoakPassed = async (work: EngineState, member: string): Promise<void> => {
  const { turns } = work.driver
  const turn = turns.unfinished.get(member)
  if (turn?.needsSoak && turn.needsHook)
    await updateMarker(work, member, () => turns.save({ ...turn, needsSoak: false }))
}

/**
 * Deletes the member's marker file, if it has one. A run without `after-member`, such as a scheduled one,
 * keeps that of a drained member, so that a later run can still put the member back. Throws RollFailure.
 */
export const recordTurnEnded = async (work: EngineState, member: string): Promise<void> => {
  const { turns } = work.driver
  const turn = turns.unfinished.get(member)
  const hasLeft = work.task.members.some(({ name, leaves }) => name === member && leaves !== undefined)
  if (turn && (work.policy.hasAfterHook || hasLeft || !waitsForHook(turn)))
    await updateMarker(work, member, () => turns.delete(member))
}

export interface Soak {
  readonly judge: (view: ClusterView, index: string | undefined) => Verdict
  /** Time for the member to become healthy beyond the health timeout, in milliseconds. */
  readonly busyMs?: number
  /** Default: the policy's. */
  readonly soakMs?: number
}

/**
 * Waits until a member that has no rollback timer has stayed healthy for the soak time. If it has not, or the
 * run is cancelled, leaves the soak to the next run. Never throws.
 */
export const soakMember = async (
  work: EngineState,
  member: string,
  { judge, busyMs = 0, soakMs = work.policy.soakMs }: Soak,
): Promise<WaitResult> => {
  const { driver, policy } = work
  enterPhase(work, member, 'join')
  const waited = await waitFor(work, judge, {
    until: driver.now() + busyMs + policy.timeoutMs + soakMs,
    steadyMs: soakMs,
    closely: [member],
    onCancel: 'finish',
    onPass: (at) => enterPhase(work, member, 'soak', at),
  })
  const isUnreachable = waited.view !== undefined && isHostUnreachable(waited.view, member)
  const turn = waited.verdict.ok || isUnreachable ? undefined : pendingSoak(work, member)
  if (turn)
    await driver.turns
      .save(turn)
      .catch((error: unknown) =>
        work.listener.leftOut?.(`the next run will not repeat the soak of ${member}: ${errorClause(error)}`),
      )
  return waited
}
