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

/**
 * Returns the result of `work`, or undefined after `ms`. `AbortSignal.timeout` would not do: its timer lets
 * the process end in the middle of the wait, without a report.
 */
export const waitAtMost = <T>(work: Promise<T>, ms: number): Promise<T | undefined> => {
  const timer = new AbortController()
  return Promise.race([work, sleep(ms, undefined, { signal: timer.signal })]).finally(() => timer.abort())
}

/** Returns the result of `work`, or rejects after `ms`. */
export const rejectIfLate = async <T>(work: Promise<T>, ms: number): Promise<T> => {
  const results = await waitAtMost(Promise.all([work]), ms)
  if (results === undefined) throw new Error(`no answer within ${formatDuration(ms)}`)
  return results[0]
}
