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
  readonly result: () => Promise<{ readonly member: string; readonly measured: Answer<Percentiles> }>
}

type DiskContext = Pick<ApplyContext, 'desired' | 'detail' | 'warn'>
type DiskHost = Pick<HostContext, 'member' | 'site'>

/** Starts measuring the fsync time of a member's WAL disk, so that other work can go on meanwhile. */
export const startDiskCheck = ({ desired }: DiskContext, { member, site }: DiskHost): DiskCheck => {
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
    result: async () => ({ member: member.name, measured: await confirm(isSlow) }),
  }
}

/** Logs the results, with one warning for all slow disks. Call it when the run is not writing to any host. */
export const reportDisks = async (
  { detail, warn }: DiskContext,
  checks: readonly DiskCheck[],
): Promise<void> => {
  const results = await Promise.all(checks.map((check) => check.result()))
  for (const { member, measured } of results)
    if (!isSlow(measured)) detail(`${member}: ${describe(measured)}`)
  const slow = results.filter(({ measured }) => isSlow(measured))
  if (slow.length === 0) return
  const times = slow.flatMap(({ measured }) => (measured.ok ? `${Math.ceil(measured.value.p99)} ms` : []))
  warn(
    ofMember(
      slow.map(({ member }) => member).join(', '),
      `a write of etcd's log takes ${times.join(', ')} (p99): above ${SLOW_MS} ms, load can trigger leader elections; wal-dir puts the log on a faster disk`,
    ),
  )
}

/** Runs the whole check at once. Throws Failure. */
export const checkDisk = async (context: DiskContext, host: DiskHost): Promise<void> => {
  const check = startDiskCheck(context, host)
  await check.enforceLimit()
  await reportDisks(context, [check])
}

const isSlow = (measured: Answer<Percentiles>): boolean => measured.ok && measured.value.p99 > SLOW_MS

const describe = (measured: Answer<Percentiles>): string =>
  measured.ok
    ? `its disk takes ${formatMs(measured.value.p50)} (p50), ${formatMs(measured.value.p99)} (p99) for a write of etcd's log`
    : measured.reason

const formatMs = (ms: number): string => `${Number(ms.toPrecision(2))} ms`
