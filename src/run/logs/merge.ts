/** Merges streams of lines by their time, holding one batch of each stream in memory. */
import { waitAtMost } from '../../time/abort.js'

interface Source<T> {
  readonly batches: AsyncIterator<readonly T[]>
  /** The lines of the current batch that are left, with the next one last. */
  queue: T[]
  arrivedAt: number
  isReading: boolean
}

/**
 * Yields the lines of all streams in order of time, and each stream's own lines in their order. A line waits
 * until every other stream has a later line or has ended, but at most `maxWaitMs`. Streams must not reject.
 */
export const mergeByTime = async function* <T extends { readonly time: number }>(
  streams: readonly AsyncIterator<readonly T[]>[],
  maxWaitMs?: number,
): AsyncGenerator<readonly T[]> {
  const sources = streams.map((batches): Source<T> => ({
    batches,
    queue: [],
    arrivedAt: 0,
    isReading: false,
  }))
  // Racing the pending reads instead would add a listener to an idle stream's promise for every batch.
  let wake = (): void => {}
  const read = async (source: Source<T>): Promise<void> => {
    source.isReading = true
    const next = await source.batches.next()
    if (!next.done && next.value.length === 0) return void read(source)
    const queue = next.done ? [] : next.value.toReversed()
    Object.assign(source, { queue, arrivedAt: performance.now(), isReading: false })
    wake()
  }
  const earliest = (): Source<T> | undefined =>
    sources
      .filter(({ queue }) => queue.length > 0)
      .sort((a, b) => a.queue.at(-1)!.time - b.queue.at(-1)!.time)[0]
  const waitLeftMs = (source: Source<T> | undefined): number =>
    source && maxWaitMs !== undefined ? source.arrivedAt + maxWaitMs - performance.now() : Infinity
  const isAnyReading = (): boolean => sources.some(({ isReading }) => isReading)

  for (const source of sources) void read(source)
  while (isAnyReading() || earliest()) {
    if (isAnyReading()) {
      const arrival = new Promise<true>((resolve) => (wake = () => resolve(true)))
      const ms = waitLeftMs(earliest())
      if (await (ms === Infinity ? arrival : waitAtMost(arrival, Math.max(ms, 1)))) continue
    }
    const lines: T[] = []
    for (
      let source = earliest();
      source && !(isAnyReading() && waitLeftMs(source) > 0);
      source = earliest()
    ) {
      lines.push(source.queue.pop()!)
      if (source.queue.length > 0) continue
      // The stream's next batch may have the earliest line.
      void read(source)
      break
    }
    if (lines.length > 0) yield lines
  }
}
