/** Handles SIGINT and SIGTERM, and builds the failure of a run that was cancelled or aborted itself. */
import { setMaxListeners } from 'node:events'
import {
  Failure,
  type FailureFacts,
  failureHead,
  RUN_AGAIN,
  RESUME,
  nextStepOf,
  NOTHING_CHANGED,
} from '../../failure.js'
import type { AbortWithoutDeadline } from '../../time/abort.js'
import type { Progress } from '../run.js'

/**
 * The time from the first signal until everything must have ended. A runner sends SIGINT, SIGTERM 7.5 s later
 * and SIGKILL 2.5 s after that (actions/runner src/Runner.Sdk/ProcessInvoker.cs). Outputs and summary must be
 * written before.
 */
export const SHUTDOWN_MS = 6000

/** The same limit for a run that aborts itself. It leaves time to roll back the current member. */
const SELF_ABORT_SHUTDOWN_MS = 60_000

const REMINDER_MS = 15_000
const PRESS_AGAIN = 'Press Ctrl-C again to exit now.'

/** The shell's exit status for SIGINT: 128 + 2. */
const SIGINT_EXIT_STATUS = 130

/** Each running host command listens for the abort. More listeners than this are a leak, and Node warns. */
const MAX_LISTENERS = 100

/** The failure of a run that a signal cancelled. */
export class Cancelled extends Failure {
  constructor(why?: string) {
    super({ what: 'the run was cancelled', why, ...RESUME })
  }
}

class CancelledAtTerminal extends Cancelled implements AbortWithoutDeadline {
  readonly hasNoDeadline = true
}

/** The part of `process` that signal handling needs. */
export interface SignalSource {
  on(name: NodeJS.Signals, listener: (name: NodeJS.Signals) => void): unknown
  off(name: NodeJS.Signals, listener: (name: NodeJS.Signals) => void): unknown
  exit(code: number): void
}

export interface Cancellation {
  /** Aborted by the first SIGINT or SIGTERM, or by `abort`; its reason is a Failure. */
  readonly signal: AbortSignal
  /** Aborts the run as a signal would, with another reason. Has no effect after the first abort. */
  abort(reason: Failure): void
  /** Rejects with a Failure if the run has not ended `shutdownMs` after the first signal. Never resolves. */
  readonly overdue: Promise<never>
  /** Restores the default handling of signals. */
  stop(): void
}

export interface WatchOptions {
  readonly say: (line: string) => void
  /** Returns the work in progress as one clause; empty if unknown. */
  readonly doing: () => string
  readonly shutdownMs?: number
  /** True if SIGINT is a person's Ctrl-C, and not the start of a runner's countdown. */
  readonly isAtTerminal?: boolean
  /** Called before a second signal ends the process. */
  readonly beforeExit?: () => void
}

/**
 * Turns the first SIGINT or SIGTERM, or a call of `abort`, into an abort. Rejects `overdue` if the run
 * outlasts `shutdownMs` (`SELF_ABORT_SHUTDOWN_MS` after `abort`); Ctrl-C at a terminal has no deadline. A
 * second signal exits with status 130.
 */
export const watchSignals = (
  source: SignalSource,
  { say, doing, shutdownMs = SHUTDOWN_MS, isAtTerminal, beforeExit }: WatchOptions,
): Cancellation => {
  const controller = new AbortController()
  setMaxListeners(MAX_LISTENERS, controller.signal)
  let signalled = false
  let timer: NodeJS.Timeout | undefined
  let rejectOverdue: (failure: Failure) => void = () => {}
  const overdue = new Promise<never>((_, reject) => (rejectOverdue = reject))
  // The rejection may come when nothing awaits it any more.
  overdue.catch(() => {})

  const onSignal = (name: NodeJS.Signals): void => {
    if (signalled) {
      say(
        `${name}: stopping now. Host locks are released with the connections, at most a minute after the network is lost; a member whose ` +
          `change was not confirmed is rolled back by its own host, which also finishes or undoes a move of data. Then ${RUN_AGAIN}.`,
      )
      beforeExit?.()
      source.exit(SIGINT_EXIT_STATUS)
      return
    }
    signalled = true
    clearTimeout(timer)
    if (isAtTerminal && name === 'SIGINT') {
      say(`${name}: cancelling. Waiting for work in progress to finish or roll back. ${PRESS_AGAIN}`)
      timer = setInterval(() => say(`Still stopping (${doing() || 'cleanup'}). ${PRESS_AGAIN}`), REMINDER_MS)
      return controller.abort(new CancelledAtTerminal(`by ${name}`))
    }
    say(
      `${name}: cancelling. Work in progress on a host has a few seconds to finish, nothing new is started, and locks and connections ` +
        'are released. A second signal stops it now.',
    )
    timer = setTimeout(() => rejectOverdue(shutdownTimeoutFailure(shutdownMs, doing())), shutdownMs)
    controller.abort(new Cancelled(`by ${name}`))
  }
  const names = ['SIGINT', 'SIGTERM'] as const
  for (const name of names) source.on(name, onSignal)
  return {
    signal: controller.signal,
    overdue,
    abort: (reason) => {
      if (controller.signal.aborted) return
      say(`${reason.message} Work in progress is finished or rolled back, and nothing new is started.`)
      timer = setTimeout(
        () => rejectOverdue(shutdownTimeoutFailure(SELF_ABORT_SHUTDOWN_MS, doing())),
        SELF_ABORT_SHUTDOWN_MS,
      )
      controller.abort(reason)
    },
    stop: () => {
      clearTimeout(timer)
      for (const name of names) source.off(name, onSignal)
    },
  }
}

const shutdownTimeoutFailure = (shutdownMs: number, doing: string): Failure =>
  new Failure({
    what: `not everything could be stopped and released within ${shutdownMs / 1000} s`,
    why: doing === '' ? undefined : `still in progress: ${doing}`,
    state:
      'host locks are released with the connections, at most a minute after the network is lost, and a member whose change was not ' +
      'confirmed is rolled back by its own host, which also finishes or undoes a move of data',
  })

/**
 * Builds the final failure of an aborted run from the error that its work ended with: where it stopped, the
 * known state of the hosts, and how to continue.
 */
export const abortedRunFailure = (
  signal: AbortSignal,
  error: unknown,
  progress: Pick<Progress, 'changed' | 'position'> | undefined,
): Failure => {
  const abortFacts = abortReason(signal).facts
  const workFacts = error instanceof Failure ? error.facts : undefined
  const { each: listedProblems, kinds, advice } = workFacts ?? {}
  const workFailedToo =
    workFacts?.what !== abortFacts.what && !(error instanceof Error && error.name === 'AbortError')
  // An unfinished restore has its own advice, because running it again is only one of the options.
  const isRestore = kinds?.includes('restore-unfinished')
  const defaultState = progress?.changed ? undefined : NOTHING_CHANGED.state
  const position = progress?.position ?? 'before it began'
  const why = abortFacts.why === undefined ? position : `${abortFacts.why}, ${position}`
  // If the run aborted itself, and the work failed with one problem whose advice is "fix it, then run again"
  // (`fixFirst`), both become one message.
  const canMerge = workFailedToo && !isCancelled(signal) && !listedProblems && !isRestore
  if (canMerge && workFacts?.fixFirst !== undefined) {
    const merged = mergeAbortAndFailure({ ...abortFacts, why, state: defaultState }, workFacts)
    return new Failure({ ...merged, cause: error })
  }
  const message = error instanceof Error ? error.message : String(error)
  // If the work's whole message becomes a list item, that item already includes the state.
  const workState = workFailedToo && !listedProblems ? undefined : workFacts?.state
  return new Failure({
    what: abortFacts.what,
    where: abortFacts.where,
    why,
    state: workState ?? defaultState,
    ...(nextStepOf(workFacts && isRestore ? workFacts : abortFacts) ?? RESUME),
    each: workFailedToo ? (listedProblems ?? [message]) : [],
    kinds,
    advice,
    cause: error,
  })
}

/** Joins the reason for an abort with the work that it interrupted, so that there is one next step. */
const mergeAbortAndFailure = (
  abort: FailureFacts & { readonly why: string },
  work: FailureFacts,
): FailureFacts => {
  const whys = [abort.why, failureHead({ ...work, state: undefined })]
  const causes = whys.map((text) => ({ text }))
  const { state = abort.state, kinds, advice, fixFirst } = work
  const next = [fixFirst, abort.next].filter(Boolean).join('; ')
  return { ...abort, why: whys.join('; '), causes, state, next, fixFirst: undefined, kinds, advice }
}

/** Checks whether a signal cancelled the run, as opposed to the run aborting itself. */
export const isCancelled = (signal: AbortSignal): boolean =>
  signal.aborted && abortReason(signal) instanceof Cancelled

const abortReason = ({ reason }: AbortSignal): Failure =>
  reason instanceof Failure ? reason : new Cancelled()
