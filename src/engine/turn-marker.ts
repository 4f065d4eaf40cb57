// Records a member's turn (its part of a rollout) in a marker file, so that the next run can finish it. The
// installed files do not show whether the change was followed by the soak (a time for which the member must
// stay healthy) and the user's `after-member` hook. With that hook, the marker exists for the whole turn.
// Without it, the marker is written only if a soak would be lost.

import { type UnfinishedTurn, waitsForHook } from '../cluster/roll/turn.js'
import { errorClause } from '../failure.js'
import type { ClusterView, Verdict } from './driver.js'
import { causeFacts, rolloutFailure } from './rollout-failure.js'
import { isHostUnreachable } from './view.js'
import { waitFor, type WaitResult } from './wait.js'
import { callKeepingCachedView, type EngineState, enterPhase } from './state.js'

/** Returns the marker for a member whose soak is still to come, or undefined if the task has no turns. */
const markerBeforeSoak = (engine: EngineState, member: string): UnfinishedTurn | undefined => {
  const { kind = 'roll' } = engine.task
  const { hasBeforeHook = false, hasAfterHook = false } = engine.policy
  const earlier = engine.driver.turnMarkers.unfinished.get(member)
  if (kind === 'renew') return undefined
  return {
    member,
    act: kind,
    needsSoak: true,
    needsHook: hasAfterHook || earlier?.needsHook === true,
    mayBeDrained: (hasBeforeHook && hasAfterHook) || earlier?.mayBeDrained === true,
  }
}

/** Returns the marker to write if the member's soak is cut short or postponed, unless none is needed. */
export const pendingSoakMarker = (engine: EngineState, member: string): UnfinishedTurn | undefined =>
  engine.policy.soakMs > 0 && !engine.driver.turnMarkers.unfinished.get(member)?.needsSoak
    ? markerBeforeSoak(engine, member)
    : undefined

const updateMarker = async (
  engine: EngineState,
  member: string,
  update: () => Promise<void>,
): Promise<void> => {
  try {
    await callKeepingCachedView(engine, update)
  } catch (cause) {
    const what = 'the progress of its turn could not be recorded'
    throw rolloutFailure(engine, { what, member, skipJournal: true, ...causeFacts(cause), cause })
  }
}

/** Records that the member's turn begins, if the run has `after-member`. Throws RolloutFailure. */
export const recordTurnBegun = async (engine: EngineState, member: string): Promise<void> => {
  const turn = engine.policy.hasAfterHook && markerBeforeSoak(engine, member)
  if (turn) await updateMarker(engine, member, () => engine.driver.turnMarkers.save(turn))
}

/** Spares the next run a second soak if `after-member` does not succeed. Throws RolloutFailure. */
export const recordSoakPassed = async (engine: EngineState, member: string): Promise<void> => {
  const { turnMarkers } = engine.driver
  const turn = turnMarkers.unfinished.get(member)
  if (turn?.needsSoak && turn.needsHook)
    await updateMarker(engine, member, () => turnMarkers.save({ ...turn, needsSoak: false }))
}

/**
 * Deletes the member's marker file, if it has one. A run without `after-member`, such as a scheduled run,
 * keeps the marker of a drained member, so that a later run can still return it to service. Throws
 * RolloutFailure.
 */
export const recordTurnEnded = async (engine: EngineState, member: string): Promise<void> => {
  const { turnMarkers } = engine.driver
  const turn = turnMarkers.unfinished.get(member)
  const hasLeft = engine.task.members.some(
    ({ name, leavingId }) => name === member && leavingId !== undefined,
  )
  if (turn && (engine.policy.hasAfterHook || hasLeft || !waitsForHook(turn)))
    await updateMarker(engine, member, () => turnMarkers.delete(member))
}

export interface SoakOptions {
  readonly check: (view: ClusterView, leaderIndex: string | undefined) => Verdict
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
  engine: EngineState,
  member: string,
  { check, busyMs = 0, soakMs = engine.policy.soakMs }: SoakOptions,
): Promise<WaitResult> => {
  const { driver, policy } = engine
  enterPhase(engine, member, 'join')
  const waited = await waitFor(engine, check, {
    until: driver.now() + busyMs + policy.timeoutMs + soakMs,
    awaitsStart: true,
    soakMs,
    queryHosts: [member],
    onCancel: 'finish',
    onPass: (at) => enterPhase(engine, member, 'soak', at),
  })
  const isUnreachable = waited.view !== undefined && isHostUnreachable(waited.view, member)
  const turn = waited.verdict.ok || isUnreachable ? undefined : pendingSoakMarker(engine, member)
  if (turn)
    await driver.turnMarkers
      .save(turn)
      .catch((error: unknown) =>
        engine.listener.checkSkipped?.(
          `the next run will not repeat the soak of ${member}: ${errorClause(error)}`,
        ),
      )
  return waited
}
