import { expect } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import { brokenInvariants, type Outside, type Seen } from '../../invariants/outside.js'
import type { RunningCluster } from './running-cluster.js'
import { startSampler } from './sampler.js'
import { shownLog } from './shape.js'
import { readBack, startWriter } from './writers.js'

/** A run, and what was observed from outside while it ran. */
export interface Watched extends Seen {
  readonly result: RunResult
}

let watches = 0

/** Timing for work that restarts nothing: slow members are waited for, and refusals still show at once. */
export interface PollOptions {
  /** The timeout for one answer of a member. */
  readonly answerMs: number
  /** How long the failover writer retries one write. */
  readonly patienceMs: number
  /** A factor for the pauses between requests, for clusters that run in parallel on few cores. */
  readonly calm: number
}

/** Writes through all members and samples their status while `work` runs. Then reads everything back. */
export const attend = async <T>(
  { addresses, client }: Pick<RunningCluster, 'addresses' | 'client'>,
  work: () => Promise<T>,
  { answerMs, patienceMs, calm = 1 }: Partial<PollOptions> = {},
): Promise<Outside & { readonly result: T }> => {
  const root = `writers/${++watches}/`
  const free = startWriter({
    prefix: `${root}free/`,
    addresses,
    tls: client,
    everyMs: 120 * calm,
    answerMs,
    patienceMs,
  })
  const pinned = addresses.map((address) =>
    startWriter({
      prefix: `${root}${address}/`,
      addresses: [address],
      tls: client,
      everyMs: 500 * calm,
      answerMs,
    }),
  )
  const sampler = startSampler(addresses, client, { answerMs, everyMs: 300 * calm })
  const [worked] = await Promise.allSettled([work()])
  const [byFree, ...byPinned] = await Promise.all([free, ...pinned].map((writer) => writer.stop()))
  const samples = await sampler.stop()
  if (worked.status === 'rejected') throw worked.reason
  return {
    result: worked.value,
    free: byFree!,
    pinned: byPinned,
    samples,
    kept: await Promise.all(addresses.map((address) => readBack(address, client, root))),
  }
}

/** Like `attend`, and also returns which members the run restarted, in order. */
export const watch = async (
  cluster: RunningCluster,
  work: () => Promise<RunResult>,
  patience?: Partial<PollOptions>,
): Promise<Watched> => {
  const [leader, startsBefore] = await Promise.all([cluster.leaderNow(), cluster.starts()])
  const attended = await attend(cluster, work, patience)
  const starts = await cluster.starts()
  return {
    ...attended,
    leader: leader - 1,
    restarted: [...starts.keys()]
      .filter((place) => starts[place] !== startsBefore[place])
      .sort((a, b) => starts[a]! - starts[b]!),
  }
}

/** Checks the invariants of a successful rolling change, as seen from outside. `what` labels a failure. */
export const expectUndisturbed = (what: string, watched: Watched): void => {
  expect(brokenInvariants(watched), `${what}\n${shownLog(watched.result)}`).toEqual([])
}
