import { pause } from './abort.js'

/** How long and how often to poll, in milliseconds. */
export interface PollOptions<T> {
  /** No further observation begins once an observation has ended later than this. */
  readonly timeoutMs: number
  /** The pause between two observations. */
  readonly everyMs: number
  readonly signal?: AbortSignal | undefined
  /** Called with each result that is followed by another observation. */
  readonly onWaiting?: (result: T) => void
}

/**
 * Calls `observe` until `isDone` accepts its result or the time is up, and returns the last result either
 * way. Calls it at least once. An abort during a pause rejects with the signal's reason.
 */
export const pollUntil = async <T>(
  observe: () => Promise<T>,
  isDone: (result: T) => boolean | Promise<boolean>,
  { timeoutMs, everyMs, signal, onWaiting }: PollOptions<T>,
): Promise<T> => {
  const end = performance.now() + timeoutMs
  for (;;) {
    const result = await observe()
    if ((await isDone(result)) || performance.now() >= end) return result
    onWaiting?.(result)
    await pause(everyMs, signal)
  }
}

/**
 * Polls until every item is done, and returns the items that are not done at the timeout. Each round calls
 * `isDone` in parallel for the remaining items only.
 */
export const pollEach = <I>(
  items: readonly I[],
  isDone: (item: I) => Promise<boolean>,
  pollOptions: PollOptions<readonly I[]>,
): Promise<readonly I[]> => {
  let remaining = items
  const observe = async (): Promise<readonly I[]> => {
    const done = await Promise.all(remaining.map(isDone))
    return (remaining = remaining.filter((_, index) => !done[index]))
  }
  return pollUntil(observe, ({ length }) => length === 0, pollOptions)
}
