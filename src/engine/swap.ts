// The steps that a rolling restart and a certificate renewal share: start the rollback timer, swap the files,
// and confirm them. apply/ssh-driver.ts runs a host script for each, such as host/sh/roll/swap.sh.

import type { RolloutPhase } from '../cluster/roll/phase.js'
import { errorClause } from '../failure.js'
import { formatDuration } from '../time/format.js'
import type { ClusterView } from './driver.js'
import {
  type Confirmation,
  type PendingChange,
  rollBackAndExplain,
  sendConfirmation,
  awaitAndDescribeRollback,
} from './rollback.js'
import { causeFacts, rolloutFailure } from './rollout-failure.js'
import { findMember } from './view.js'
import { type EngineState, enterPhase } from './state.js'

/** Time on the rollback timer beyond the start and the soak, for slow connections and queries. */
const SLACK_MS = 60_000

const FILES_WORDING = {
  why: (cause: unknown) => causeFacts(cause).why,
  notSwapped: 'its new files could not be put in place',
  tooLate: 'its host rolled it back before it could be confirmed',
  notConfirmed: (member: string) => `${member} became healthy but could not be confirmed`,
  timerActs: (leftMs: number) =>
    `rolls it back automatically ${leftMs > 0 ? `within ${formatDuration(leftMs)}` : 'now'}`,
}

const CERTIFICATE_WORDING: typeof FILES_WORDING = {
  why: errorClause,
  notSwapped: 'its new certificate could not be put in place',
  tooLate: 'its host rolled back its certificate before the new one could be confirmed',
  notConfirmed: () => 'its new certificate is served but could not be confirmed',
  timerActs: () => 'rolls back to the old certificate automatically',
}

const swapWording = ({ task }: EngineState) => (task.kind === 'renew' ? CERTIFICATE_WORDING : FILES_WORDING)

/**
 * Starts the member's rollback timer, calls `beforeSwap`, and moves the staged files into place. After a
 * cancel it skips the remaining steps, and the caller must roll back. On a failure it rolls the member back
 * and throws RolloutFailure.
 */
export const startTimerAndSwap = async (
  engine: EngineState,
  member: string,
  view: ClusterView,
  beforeSwap?: (pending: PendingChange) => Promise<void>,
): Promise<PendingChange> => {
  const { driver, policy } = engine
  const seconds = Math.ceil((policy.timeoutMs + policy.extraStartMs + policy.soakMs + SLACK_MS) / 1000)
  const pending: PendingChange = {
    member,
    version: findMember(view, member)?.status?.version,
    rollbackAt: driver.now() + seconds * 1000,
  }
  pending.pid = await stepOrRollBack(engine, pending, {
    phase: 'arm',
    what: 'the rollback timer on its host could not be started',
    call: () => driver.startRollbackTimer(member, seconds),
  })
  if (engine.cancelledAt === undefined) await beforeSwap?.(pending)
  if (engine.cancelledAt !== undefined) return pending
  await stepOrRollBack(engine, pending, {
    phase: 'swap',
    what: swapWording(engine).notSwapped,
    call: () => driver.swapFiles(member),
  })
  return pending
}

interface HostCall<T> {
  readonly phase: RolloutPhase
  /** The message if the call fails. */
  readonly what: string
  readonly call: () => Promise<T>
  /** See `RollbackReason.wasRestarted`; default false. */
  readonly wasRestarted?: boolean
}

/**
 * Runs one step of a member's change and returns its result. A failed step may still have taken effect, so
 * this then rolls back the member and throws RolloutFailure.
 */
export const stepOrRollBack = async <T>(
  engine: EngineState,
  pending: PendingChange,
  { phase, what, call, wasRestarted = false }: HostCall<T>,
): Promise<T> => {
  enterPhase(engine, pending.member, phase)
  try {
    return await call()
  } catch (cause) {
    throw await rollBackAndExplain(engine, pending, {
      what,
      why: swapWording(engine).why(cause),
      cause,
      wasRestarted,
    })
  }
}

/**
 * Makes a member's new files final: stops the rollback timer and records the change in the host's journal.
 * Throws RolloutFailure if the timer has fired already or the host does not respond.
 */
export const confirmSwap = async (
  engine: EngineState,
  pending: PendingChange,
  confirmation: Confirmation,
): Promise<void> => {
  const { member, rollbackAt } = pending
  const wording = swapWording(engine)
  enterPhase(engine, member, 'confirm')
  const outcome = await sendConfirmation(engine, pending, confirmation)
  if (outcome === 'confirmed') return
  if (outcome === 'reverted') {
    const state = await awaitAndDescribeRollback(engine, pending)
    throw rolloutFailure(engine, { what: wording.tooLate, member, wasTouched: true, reverted: true, state })
  }
  throw rolloutFailure(engine, {
    what: wording.notConfirmed(member),
    member,
    wasTouched: true,
    why: 'its host did not answer',
    state: `unless the confirmation reached it, its host ${wording.timerActs(rollbackAt - engine.driver.now())}`,
  })
}
