/** Two kinds of write load, and what their writes show about the cluster. */
import { setTimeout as sleep } from 'node:timers/promises'
import { longestGap } from './figures.js'

/** Longer than etcd's request timeout of 7 s, so that etcd itself ends a write that hangs. */
const FAST_TIMEOUT_MS = 10_000
/** The default of etcdctl's `--command-timeout`. A write that fails no sooner counts as hung. */
const TIMEOUT_MS = 5000
/** How long the fast writer waits for a write, so that one dropped write does not look like an outage. */
const OVERTAKE_MS = 20
/** The distance from a leader change within which a write can have been dropped by it. */
const LEADER_CHANGE_MS = 1000

/** Writes a key, and returns the raft term of the response. */
export type Put = (key: string, timeoutMs: number) => Promise<number>

/** Times are values of `performance.now()`. */
export interface Write {
  readonly key: string
  readonly startedAt: number
  readonly endedAt: number
  /** Absent if the write failed. */
  readonly term?: number
  readonly error?: string
}

export interface Writes {
  readonly startedAt: number
  readonly stoppedAt: number
  readonly writes: readonly Write[]
}

export interface WriteFigures {
  /** The longest time without an acknowledged write. */
  readonly gapMs: number
  readonly written: number
  /** Writes that ended with an error or a timeout. */
  readonly failed: number
  /** The failed writes that got no answer for at least five seconds. */
  readonly hung: number
  readonly leaderChanges: number
  /** The part of `failed` and `hung` that etcd forces; see `transferLeadership` in src/engine/turns.ts. */
  readonly atLeaderChange: { readonly failed: number; readonly hung: number }
  /** The distinct messages of the failed writes. */
  readonly errors: readonly string[]
}

const write = async (put: Put, key: string, timeoutMs: number): Promise<Write> => {
  const startedAt = performance.now()
  const outcome = await put(key, timeoutMs).then(
    (term) => ({ term }),
    (error: Error) => ({ error: error.message }),
  )
  return { key, startedAt, endedAt: performance.now(), ...outcome }
}

/** Writes at a fixed rate without waiting for earlier writes. Returns a function that stops the writer. */
export const writeAtRate = (put: Put, prefix: string, everyMs: number): (() => Promise<Writes>) => {
  const startedAt = performance.now()
  const writes: Promise<Write>[] = []
  const timer = setInterval(() => writes.push(write(put, `${prefix}${writes.length}`, TIMEOUT_MS)), everyMs)
  return async () => {
    clearInterval(timer)
    return { startedAt, stoppedAt: performance.now(), writes: await Promise.all(writes) }
  }
}

/** Starts each write as soon as the previous one has ended. Returns a function that stops the writer. */
export const writeFast = (put: Put, prefix: string): (() => Promise<Writes>) => {
  const startedAt = performance.now()
  const writes: Promise<Write>[] = []
  let stoppedAt: number | undefined
  const writing = (async () => {
    while (stoppedAt === undefined) {
      const next = write(put, `${prefix}${writes.length}`, FAST_TIMEOUT_MS)
      writes.push(next)
      await Promise.race([next, sleep(OVERTAKE_MS)])
    }
  })()
  return async () => {
    stoppedAt = performance.now()
    await writing
    return { startedAt, stoppedAt, writes: await Promise.all(writes) }
  }
}

/** Returns the successful writes in the order of their acknowledgements. */
export const acknowledged = ({ writes }: Writes): readonly Write[] =>
  writes.filter(({ term }) => term !== undefined).sort((a, b) => a.endedAt - b.endedAt)

/** Returns the times between which the writer's gaps lie, in ascending order. */
const progressOf = (run: Writes): readonly number[] =>
  [run.startedAt, ...acknowledged(run).map(({ endedAt }) => endedAt), run.stoppedAt].sort((a, b) => a - b)

export const startOfLongestGap = (run: Writes): number => {
  const times = progressOf(run)
  const gapAfter = (at: number): number => (times[at + 1] ?? 0) - times[at]!
  return times[times.reduce((longest, _, at) => (gapAfter(at) > gapAfter(longest) ? at : longest), 0)]!
}

/** Returns the interval between the last response of each term and the first response of the next. */
const leaderChangesIn = (run: Writes): readonly (readonly [number, number])[] => {
  const changes: [number, number][] = []
  let latest: Write | undefined
  for (const one of acknowledged(run)) {
    if (latest && one.term! > latest.term!) changes.push([latest.endedAt, one.endedAt])
    if (!latest || one.term! >= latest.term!) latest = one
  }
  return changes
}

export const writeFigures = (run: Writes): WriteFigures => {
  const changes = leaderChangesIn(run)
  const failed = run.writes.filter(({ term }) => term === undefined)
  const dropped = failed.filter(({ startedAt }) =>
    changes.some(([from, to]) => startedAt > from - LEADER_CHANGE_MS && startedAt < to + LEADER_CHANGE_MS),
  )
  // Node's timers can fire a millisecond early.
  const hasHung = ({ startedAt, endedAt }: Write): boolean => endedAt - startedAt >= TIMEOUT_MS - 1
  return {
    gapMs: longestGap(progressOf(run)),
    written: run.writes.length - failed.length,
    failed: failed.length,
    hung: failed.filter(hasHung).length,
    leaderChanges: changes.length,
    atLeaderChange: { failed: dropped.length, hung: dropped.filter(hasHung).length },
    errors: [...new Set(failed.map(({ error = '' }) => error))],
  }
}
