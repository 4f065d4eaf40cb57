import { setTimeout as sleep } from 'node:timers/promises'
import { formatDuration } from './format.js'

/** Waits `ms` milliseconds; rejects with the signal's own reason at once when it is aborted. */
export const pause = async (ms: number, signal?: AbortSignal): Promise<void> => {
  try {
    await sleep(ms, undefined, signal ? { signal } : {})
  } catch (error) {
    // Node's AbortError hides the reason, which has the message for the user.
    signal?.throwIfAborted()
    throw error
  }
}

/**
 * Returns the result of `work`, or rejects with the signal's reason as soon as it is aborted. `work` then
 * continues, and its result is ignored.
 */
export const untilAborted = <T>(work: Promise<T>, signal?: AbortSignal): Promise<T> =>
  new Promise((resolve, reject) => {
    if (!signal) return void work.then(resolve, reject)
    const abort = (): void => reject(signal.reason as Error)
    if (signal.aborted) abort()
    else signal.addEventListener('abort', abort, { once: true })
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort))
  })

/** Marks an abort reason after which no CI runner kills the process, so that cleanup has no deadline. */
export interface AbortWithoutDeadline {
  readonly hasNoDeadline: true
}

/** Checks whether `signal` was aborted with a deadline for the cleanup. */
export const mustHurry = ({ aborted, reason }: AbortSignal): boolean =>
  aborted && (reason as Partial<AbortWithoutDeadline> | undefined)?.hasNoDeadline !== true

/** Marks an abort reason if the run stopped itself, as opposed to being cancelled. */
export interface SelfAbort {
  readonly isSelfAbort: true
}

/** Returns the clause with which a message reports that `signal` was aborted. */
export const describeAbort = ({ reason }: AbortSignal): string =>
  (reason as Partial<SelfAbort> | undefined)?.isSelfAbort ? 'the run stopped' : 'the run was cancelled'

/** Waits for `work` for at most `ms`. Rejects if `work` does, but not on a timeout. */
export const waitAtMost = async (work: Promise<unknown>, ms: number): Promise<void> => {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<void>((resolve) => (timer = setTimeout(resolve, ms)))
  await Promise.race([work, late]).finally(() => clearTimeout(timer))
}

/** Returns the result of `work`, or rejects after `ms`. The timer does not keep the process alive. */
export const rejectIfLate = async <T>(work: Promise<T>, ms: number): Promise<T> => {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`no answer within ${formatDuration(ms)}`)), ms)
    timer.unref()
  })
  return Promise.race([work, late]).finally(() => clearTimeout(timer))
}

/** Returns the result of `work`, or undefined after `ms`. The timer does not keep the process alive. */
export const undefinedIfLate = <T>(work: Promise<T>, ms: number): Promise<T | undefined> =>
  Promise.race([work, sleep(ms, undefined, { ref: false })])
