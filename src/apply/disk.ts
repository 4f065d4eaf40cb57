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

/** Other writes may have slowed down a measurement, so each step repeats it once before it complains. */
export interface DiskCheck {
  /** Throws Failure if `max-fsync` is set, and the disk is slower or cannot be measured. */
  readonly enforceLimit: () => Promise<void>
  /** Logs the result, as a warning if the disk is slow. Call it when the run is not writing to any host. */
  readonly report: () => Promise<void>
}

type DiskContext = Pick<ApplyContext, 'desired' | 'say' | 'warn'>
type DiskHost = Pick<HostContext, 'member' | 'site'>

/** Starts measuring the fsync time of a member's WAL disk, so that other work can go on meanwhile. */
export const startDiskCheck = (
  { desired, say, warn }: DiskContext,
  { member, site }: DiskHost,
): DiskCheck => {
  const { maxFsyncMs } = desired
  const measure = (): Promise<Answer<Percentiles>> =>
    measureSyncTimes(site).then(
      (times) => ({ ok: true, value: percentilesOf(times) }),
      (error: unknown) => ({ ok: false, reason: errorClause(error) }),
    )
  let latest = measure()
  const confirm = async (isBad: (measured: Answer<Percentiles>) => boolean): Promise<Answer<Percentiles>> => {
    if (isBad(await latest)) latest = measure()
    return latest
  }
  return {
    enforceLimit: async () => {
      if (maxFsyncMs === undefined) return
      const isRefused = (measured: Answer<Percentiles>): boolean =>
        !measured.ok || measured.value.p99 > maxFsyncMs
      const measured = await confirm(isRefused)
      if (!isRefused(measured)) return
      throw new Failure({
        what: measured.ok
          ? 'its disk is too slow for a member'
          : 'the speed of its disk could not be measured',
        where: member.name,
        why: `${describe(measured)}, and max-fsync is ${formatMs(maxFsyncMs)}`,
        next: 'put data-dir, or only wal-dir, on a faster disk, or raise max-fsync',
      })
    },
    report: async () => {
      const measured = await confirm(isSlow)
      if (!isSlow(measured)) return say(`${member.name}: ${describe(measured)}`)
      warn(
        ofMember(
          member.name,
          `${describe(measured)}: above ${SLOW_MS} ms, load can trigger leader elections; wal-dir puts the log on a faster disk`,
        ),
      )
    },
  }
}

/** Runs the whole check at once. Throws Failure. */
export const checkDisk = async (context: DiskContext, host: DiskHost): Promise<void> => {
  const check = startDiskCheck(context, host)
  await check.enforceLimit()
  await check.report()
}

const isSlow = (measured: Answer<Percentiles>): boolean => measured.ok && measured.value.p99 > SLOW_MS

const describe = (measured: Answer<Percentiles>): string =>
  measured.ok
    ? `its disk takes ${formatMs(measured.value.p50)} (p50), ${formatMs(measured.value.p99)} (p99) for a write of etcd's log`
    : measured.reason

const formatMs = (ms: number): string => `${Number(ms.toPrecision(2))} ms`
