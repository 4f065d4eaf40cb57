import { expect } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import { brokenInvariants, type Outside, type Seen } from '../../invariants/outside.js'
import type { AtWork } from './cluster-at-work.js'
import { startSampler } from './sampler.js'
import { shownLog } from './shape.js'
import { readBack, startWriter } from './writers.js'

/** A run, and what was seen from outside while it went on. */
export interface Watched extends Seen {
  readonly result: RunResult
}

let watches = 0

/** For work that restarts nothing: who is only slow is waited for, and who refuses is still seen at once. */
export interface PollOptions {
  /** How long one answer of a member is waited for. */
  readonly answerMs: number
  /** How long the writer that fails over tries one write. */
  readonly patienceMs: number
  /** How many times as long as usual all wait before the next write or question: for clusters side by side on few cores. */
  readonly calm: number
}

/** Writes through all members and asks them how they are, all the time that `work` takes; then reads everything back. */
export const attend = async <T>(
  { addresses, client }: Pick<AtWork, 'addresses' | 'client'>,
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

/** Attends a run, and tells which members it restarted, in which order. */
export const watch = async (
  cluster: AtWork,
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

/** What has to hold of every roll that went well, seen from outside. `what` names the roll if it does not. */
export const expectUndisturbed = (what: string, watched: Watched): void => {
  expect(brokenInvariants(watched), `${what}\n${shownLog(watched.result)}`).toEqual([])
}
