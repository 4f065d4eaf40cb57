// The steps that a roll and a renewal share: start the revert timer, swap the files, and confirm them. What
// happens between the swap and the confirmation is their own.

import type { RolloutPhase } from '../cluster/roll/phase.js'
import { errorClause } from '../failure.js'
import { formatDuration } from '../time/format.js'
import type { ClusterView } from './port.js'
import {
  type Confirmation,
  type PendingChange,
  revertAndExplain,
  sendConfirmation,
  awaitAndDescribeRevert,
} from './revert.js'
import { causeFacts, rollFailure } from './stop.js'
import { findMember } from './view.js'
import { type EngineState, enterPhase } from './work.js'

/**
 * Extra time on the rollback timer beyond the health timeout and the soak time, for slow connections and
 * observations.
 */
const SLACK_MS = 60_000

const FILES_WORDS = {
  why: (cause: unknown) => causeFacts(cause).why,
  notSwapped: 'its new files could not be put in place',
  tooLate: 'its host rolled it back before it could be confirmed',
  notConfirmed: (member: string) => `${member} became healthy but could not be confirmed`,
  timerActs: (leftMs: number) =>
    `rolls it back automatically ${leftMs > 0 ? `within ${formatDuration(leftMs)}` : 'now'}`,
}

const CERTIFICATE_WORDS: typeof FILES_WORDS = {
  why: errorClause,
  notSwapped: 'its new certificate could not be put in place',
  tooLate: 'its host rolled back its certificate before the new one could be confirmed',
  notConfirmed: () => 'its new certificate is served but could not be confirmed',
  timerActs: () => 'rolls back to the old certificate automatically',
}

const swapWords = ({ task }: EngineState) => (task.act === 'renew' ? CERTIFICATE_WORDS : FILES_WORDS)

/**
 * Starts the member's revert timer, calls `beforeSwap`, and puts the staged files in place. After a cancel it
 * skips what is left, and the caller must revert. On a failure it reverts the member and throws RollFailure.
 */
export const armAndSwap = async (
  work: EngineState,
  member: string,
  view: ClusterView,
  beforeSwap?: (pending: PendingChange) => Promise<void>,
): Promise<PendingChange> => {
  const { driver, policy } = work
  const seconds = Math.ceil((policy.timeoutMs + policy.soakMs + SLACK_MS) / 1000)
  const pending: PendingChange = {
    member,
    version: findMember(view, member)?.status?.version,
    armedUntil: driver.now() + seconds * 1000,
  }
  pending.pid = await stepOrRevert(work, pending, {
    phase: 'arm',
    what: 'the rollback timer on its host could not be started',
    call: () => driver.arm(member, seconds),
  })
  if (work.cancelledAt === undefined) await beforeSwap?.(pending)
  if (work.cancelledAt !== undefined) return pending
  await stepOrRevert(work, pending, {
    phase: 'swap',
    what: swapWords(work).notSwapped,
    call: () => driver.swap(member),
  })
  return pending
}

interface Step<T> {
  readonly phase: RolloutPhase
  /** The message if the call fails. */
  readonly what: string
  readonly call: () => Promise<T>
  /** See `RevertReason.started`; default false. */
  readonly started?: boolean
}

/**
 * Runs one step of a member's change and returns its result. A failed step may still have taken effect, so
 * this then reverts the member and throws RollFailure.
 */
export const stepOrRevert = async <T>(
  work: EngineState,
  pending: PendingChange,
  { phase, what, call, started = false }: Step<T>,
): Promise<T> => {
  enterPhase(work, pending.member, phase)
  try {
    return await call()
  } catch (cause) {
    throw await revertAndExplain(work, pending, { what, why: swapWords(work).why(cause), cause, started })
  }
}

/**
 * Makes a member's new files final: stops the revert timer and writes the text `done` to the host's journal.
 * Throws RollFailure if the timer has fired already or the host does not respond.
 */
export const confirmSwap = async (
  work: EngineState,
  pending: PendingChange,
  confirmation: Confirmation,
): Promise<void> => {
  const { member, armedUntil } = pending
  const words = swapWords(work)
  enterPhase(work, member, 'confirm')
  const outcome = await sendConfirmation(work, pending, confirmation)
  if (outcome === 'confirmed') return
  if (outcome === 'reverted') {
    const state = await awaitAndDescribeRevert(work, pending)
    throw rollFailure(work, { what: words.tooLate, member, inHand: true, reverted: true, state })
  }
  throw rollFailure(work, {
    what: words.notConfirmed(member),
    member,
    inHand: true,
    why: 'its host did not answer',
    state: `unless the confirmation reached it, its host ${words.timerActs(armedUntil - work.driver.now())}`,
  })
}
