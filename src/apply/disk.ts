import type { Answer } from '../cluster/status/answers.js'
import { Failure, errorClause } from '../failure.js'
import { measureSyncTimes } from '../host/data.js'
import { ofMember } from '../message.js'
import { type Percentiles, percentilesOf } from '../observe/health/percentiles.js'
import type { ApplyContext, HostContext } from './context.js'

/**
 * Above this p99, heartbeats are late and cause needless elections (etcd.io, FAQ:
 * wal_fsync_duration_seconds).
 */
const SLOW_MS = 10

/**
 * Starts measuring the fsync time of a member's WAL disk. Call the returned function once nothing else writes
 * to the disk: it logs the result and warns if slow. With `max-fsync`, it repeats a slow or failed
 * measurement once, and throws Failure if the second is no better.
 */
export const startDiskCheck = (
  { desired, say, warn }: Pick<ApplyContext, 'desired' | 'say' | 'warn'>,
  { member, site }: Pick<HostContext, 'member' | 'site'>,
): (() => Promise<void>) => {
  const { maxFsyncMs } = desired
  const measure = (): Promise<Answer<Percentiles>> =>
    measureSyncTimes(site).then(
      (times) => ({ ok: true, value: percentilesOf(times) }),
      (error: unknown) => ({ ok: false, reason: errorClause(error) }),
    )
  const isRefused = (measured: Answer<Percentiles>): boolean =>
    maxFsyncMs !== undefined && (!measured.ok || measured.value.p99 > maxFsyncMs)
  const firstMeasurement = measure()
  return async () => {
    const first = await firstMeasurement
    // Other writes may have slowed down the first measurement.
    const measured = isRefused(first) ? await measure() : first
    const clause = measured.ok
      ? `its disk takes ${formatMs(measured.value.p50)} (p50), ${formatMs(measured.value.p99)} (p99) for a write of etcd's log`
      : measured.reason
    if (isRefused(measured)) {
      throw new Failure({
        what: measured.ok
          ? 'its disk is too slow for a member'
          : 'the speed of its disk could not be measured',
        where: member.name,
        why: `${clause}, and max-fsync is ${formatMs(maxFsyncMs ?? 0)}`,
        next: 'put data-dir, or only wal-dir, on a faster disk, or raise max-fsync',
      })
    }
    if (measured.ok && measured.value.p99 > SLOW_MS) {
      warn(
        ofMember(
          member.name,
          `${clause}: above ${SLOW_MS} ms, load can trigger leader elections; wal-dir puts the log on a faster disk`,
        ),
      )
    } else say(`${member.name}: ${clause}`)
  }
}

const formatMs = (ms: number): string => `${Number(ms.toPrecision(2))} ms`
