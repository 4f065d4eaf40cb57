import type { Answer } from '../cluster/answers.js'
import { Failure, clauseOf } from '../failure.js'
import { syncTimes } from '../host/data.js'
import { type Percentiles, percentilesOf } from '../observe/commit-probe.js'
import type { ApplyContext, HostContext } from './context.js'

/** Where p99 is above this, members are late with their heartbeats, and elect leaders for nothing (etcd.io, FAQ: wal_fsync_duration_seconds). */
const SLOW_MS = 10

/**
 * Begins to ask the disk of a host, which is to have the log of a member, how fast it is, beside whatever is done there. What this gives tells of it, and
 * throws Failure where it takes longer than `max-fsync`: to be called once nothing else writes there.
 */
export const askDisk = (
  { desired, say, warn }: Pick<ApplyContext, 'desired' | 'say' | 'warn'>,
  { member, session }: Pick<HostContext, 'member' | 'session'>,
): (() => Promise<void>) => {
  const { maxFsyncMs, layout } = desired
  const ask = (): Promise<Answer<Percentiles>> =>
    syncTimes(session, layout).then(
      (times) => ({ ok: true, value: percentilesOf(times) }),
      (error: unknown) => ({ ok: false, reason: clauseOf(error) }),
    )
  const isRefused = (told: Answer<Percentiles>): boolean =>
    maxFsyncMs !== undefined && (!told.ok || told.value.p99 > maxFsyncMs)
  const beside = ask()
  return async () => {
    const first = await beside
    // What else was written there meanwhile may be why.
    const told = isRefused(first) ? await ask() : first
    const says = told.ok
      ? `its disk takes ${inMs(told.value.p50)} (p50), ${inMs(told.value.p99)} (p99) for a write of etcd's log`
      : told.reason
    if (isRefused(told)) {
      throw new Failure({
        what: told.ok ? 'its disk is too slow for a member' : 'the speed of its disk could not be measured',
        where: member.name,
        why: `${says}, and max-fsync is ${inMs(maxFsyncMs ?? 0)}`,
        next: 'put data-dir, or only wal-dir, on a faster disk, or raise max-fsync',
      })
    }
    say(`${member.name}: ${says}`)
    if (told.ok && told.value.p99 > SLOW_MS) {
      warn(
        `${member.name}: ${says}: above ${SLOW_MS} ms, leaders change under load; wal-dir puts the log on a faster disk`,
      )
    }
  }
}

const inMs = (ms: number): string => `${Number(ms.toPrecision(2))} ms`
