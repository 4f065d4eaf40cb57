/** Gathers the figures that `diagnose` shows. It needs neither a leader nor a login to etcd. */
import { lastFlag } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import { shortSize } from '../../cluster/sizes.js'
import { type Answer, authenticationRefusal, type StatusEntry } from '../../cluster/status/answers.js'
import type { DatabaseContents, MemberExamined } from '../../cluster/status/diagnosis.js'
import { DEFAULT_TIMEOUTS, type MemberMetrics, timeoutsInSettings } from '../../etcd/api/vital-signs.js'
import { keySizesReader } from '../../etcd/storage/key-sizes.js'
import { errorClause, Failure } from '../../failure.js'
import { describePrefix } from '../../health/causes.js'
import { hostReading } from '../../health/host-readings.js'
import type { MemberReadings } from '../../health/readings.js'
import { scanLimitMs, streamKeySizes } from '../../host/diagnosis.js'
import type { Site } from '../../host/site.js'
import { visibleLine } from '../../text.js'
import { formatAge } from '../../time/format.js'

export const unknownMember = ({ name }: Member, why: string): MemberExamined => ({
  name,
  role: 'unknown',
  why,
  ...DEFAULT_TIMEOUTS,
})

const figuresFromMetrics = ({
  role,
  version = '',
  dbSize = 0,
  dbSizeInUse = 0,
  quota = 0,
  compactedAgoMs,
  speed,
}: MemberMetrics) => ({
  role,
  version,
  dbSize,
  dbSizeInUse,
  quota,
  ...(compactedAgoMs !== undefined && { compactedAgoMs }),
  speed,
})

/** The fallback for a member whose metrics cannot be read. */
const figuresFromStatus = (status: Answer<StatusEntry>) => {
  if (!status.ok) {
    if (authenticationRefusal(status.reason)) return { role: 'running' } as const
    return { role: 'unknown', why: `it reports neither metrics nor status: ${status.reason}` } as const
  }
  const { leader, memberId, isLearner, version, dbSize, dbSizeInUse } = status.value
  const role =
    leader === '' ? 'no leader' : leader === memberId ? 'leader' : isLearner ? 'learner' : 'follower'
  return { role, version, dbSize, dbSizeInUse } as const
}

export const examineMember = (
  member: Member,
  status: Answer<StatusEntry>,
  { host, metrics, settings, quota }: MemberReadings = {},
): MemberExamined => {
  const disks = hostReading({ host }, 'disks')
  const freeBytes = disks?.ok ? disks.value[0]?.freeBytes : undefined
  const setting = (name: string): string => lastFlag(settings ?? [], name) ?? ''
  const retention = setting('auto-compaction-retention')
  const mode = setting('auto-compaction-mode') || 'periodic'
  // A bare number means hours.
  const retentionWithUnit = mode === 'periodic' && Number(retention) ? `${retention}h` : retention
  return {
    name: member.name,
    ...(quota !== undefined && { quota }),
    ...(metrics?.ok ? figuresFromMetrics(metrics.value) : figuresFromStatus(status)),
    ...(freeBytes !== undefined && { diskFreeBytes: freeBytes }),
    ...timeoutsInSettings(settings ?? []),
    ...(settings && {
      autoCompaction: /[1-9]/.test(retention) ? visibleLine(`${mode} ${retentionWithUnit}`, 40) : '',
    }),
  }
}

/** The assumed size of a database whose member does not report it: the maximum that etcd recommends. */
const LARGE_DATABASE = 8 * 1024 ** 3

/** Measures the keys in a member's database. `onRows` reports progress, in revisions read. Never rejects. */
export const measureDatabase = async (
  site: Site,
  { dbSize = LARGE_DATABASE }: MemberExamined,
  onRows: (rows: number) => void,
): Promise<Answer<DatabaseContents> & { readonly hasTimedOut?: true }> => {
  const reader = keySizesReader(dbSize)
  const end = performance.now() + scanLimitMs(dbSize)
  let rows = 0
  try {
    await streamKeySizes(site, dbSize, (line) => {
      reader.take(line)
      if (++rows % 1000 === 0) onRows(rows)
    })
  } catch (error) {
    if (performance.now() >= end)
      return {
        ok: false,
        reason: describeStoppedScan(scanLimitMs(dbSize), reader.soFar()),
        hasTimedOut: true,
      }
    return { ok: false, reason: (error instanceof Failure && error.facts.why) || errorClause(error) }
  }
  const value = reader.contents()
  return value ? { ok: true, value } : { ok: false, reason: 'the read was interrupted' }
}

/** A part of the file cannot tell live keys from history, but it shows which prefixes are large. */
const describeStoppedScan = (limitMs: number, part: DatabaseContents | undefined): string => {
  const stopped = `the scan was stopped after ${formatAge(limitMs)}, because the host is too busy`
  if (!part?.prefixes.length) return stopped
  const bytesOf = (usage: Pick<DatabaseContents, 'liveBytes' | 'historyBytes'>): string =>
    shortSize(usage.liveBytes + usage.historyBytes)
  const largest = part.prefixes.slice(0, 3).map((usage) => `${describePrefix(usage)} has ${bytesOf(usage)}`)
  return `${stopped}; of the ${bytesOf(part)} that it read, ${largest.join(', ')}`
}
