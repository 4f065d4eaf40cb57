/** The rules on the size of each member's database: room below its quota, and fragmentation. */
import { MIN_DEFRAG_THRESHOLD, isNearQuota, shortSize } from '../../cluster/sizes.js'
import { advisedRun } from '../../failure.js'
import { combinedFinding } from '../metrics.js'
import { type CheckedMember, memberRule, type RuleInput } from '../rule.js'
import { unavailable, readingOf, type Reading } from '../reading.js'

const MIB = 1024 * 1024

export const RECOVER_SPACE_ADVICE =
  'run the defrag operation with recover-space: true, which deletes all history'

interface DatabaseSizes {
  readonly dbSize: number
  readonly freeBytes: number
  readonly quota: number | undefined
}

/** Returns a member's sizes, from its status or else its metrics. */
const databaseSizes = (member: CheckedMember, { members, answers }: RuleInput): Reading<DatabaseSizes> => {
  const { health, metrics } = member
  const status = answers?.endpoints[members.indexOf(member)]?.status
  const measured = metrics?.ok ? metrics.value : undefined
  const { dbSize = health.dbSize, dbSizeInUse } = (status?.ok ? status.value : measured) ?? {}
  if (dbSize === 0) return metrics?.ok === false ? metrics : unavailable('etcd does not report the size')
  const quota = health.dbSizeQuota ?? measured?.quota ?? member.quota
  return readingOf({ dbSize, quota, freeBytes: dbSize - (dbSizeInUse || dbSize) })
}

/** Returns undefined, which omits the rule, if this kind of check reads neither metrics nor the quota. */
const sizeAndQuota = (
  member: CheckedMember,
  input: RuleInput,
): Reading<{ readonly dbSize: number; readonly quota: number }> | undefined => {
  const sizes = databaseSizes(member, input)
  if (!sizes.ok) return member.metrics || member.quota !== undefined ? sizes : undefined
  const { dbSize, quota } = sizes.value
  if (quota !== undefined) return readingOf({ dbSize, quota })
  return member.metrics?.ok === false ? member.metrics : undefined
}

/** Returns the cluster's `largest` quota, and the members that are full only because theirs is `small`. */
export const findUndersizedQuotas = (input: RuleInput) => {
  const all = input.members.flatMap((member) => {
    const sizes = sizeAndQuota(member, input)
    return sizes?.ok ? { name: member.name, ...sizes.value } : []
  })
  const largest = Math.max(...all.map(({ quota }) => quota))
  const fits = !all.some(({ dbSize }) => isNearQuota(dbSize, largest))
  return { largest, small: fits ? all.filter(({ dbSize, quota }) => isNearQuota(dbSize, quota)) : [] }
}

const hasSpaceAlarm = ({ state }: RuleInput): boolean =>
  state.alarms?.some(({ alarm }) => alarm === 'NOSPACE') === true

export const ROOM_IN_DATABASE = memberRule({
  kind: 'database-full',
  title: 'Every database is below 80 % of its quota',
  subject: 'the database quota',
  reading: sizeAndQuota,
  evaluate: (members, input) =>
    members.flatMap(({ name, reading: { dbSize, quota } }) => {
      if (!isNearQuota(dbSize, quota) || hasSpaceAlarm(input)) return []
      const percent = Math.floor((100 * dbSize) / quota)
      return {
        severity: 'warning',
        members: [name],
        cause: `the database of ${name} is at ${percent} % of its quota of ${(quota / MIB).toFixed(0)} MiB; when it is full, the cluster accepts no writes`,
        next: 'the diagnose operation shows what fills it, and what helps',
        nextRun: advisedRun('diagnose'),
      }
    }),
})

/**
 * Checks whether `bytes` is a large enough part of a database to report. If the database uses half of its
 * quota, a third of the file is enough. Otherwise it takes half of the file, and at least 100 MiB or a tenth
 * of the quota, whichever is smaller.
 */
export const isLargeShare = (
  bytes: number,
  { dbSize, quota }: { readonly dbSize: number; readonly quota?: number | undefined },
): boolean => {
  const limit = quota || Infinity
  return dbSize >= limit / 2
    ? bytes >= dbSize / 3
    : bytes >= Math.max(dbSize / 2, Math.min(100 * MIB, limit / 10))
}

export const FEW_FREE_PAGES = memberRule({
  kind: 'free-pages',
  title: 'No database needs defragmentation',
  subject: 'fragmentation',
  reading: (member, input) => member.metrics && databaseSizes(member, input),
  evaluate: (members, input) =>
    combinedFinding(
      members
        .map(({ name, reading }) => ({ name, ...reading }))
        .filter((sizes) => sizes.freeBytes > MIB && isLargeShare(sizes.freeBytes, sizes)),
      ({ freeBytes, dbSize }) => `${shortSize(freeBytes)} of ${shortSize(dbSize)} are free`,
      (names, affected) => {
        const meetsDefaultThreshold = affected.every(
          ({ freeBytes, dbSize }) => freeBytes >= Math.max(100 * MIB, 0.4 * dbSize),
        )
        return {
          severity: 'warning' as const,
          cause: `free pages fill the database of ${names}: etcd never makes its file smaller`,
          ...(hasSpaceAlarm(input)
            ? { next: RECOVER_SPACE_ADVICE, nextRun: advisedRun('defrag', { 'recover-space': 'true' }) }
            : {
                next: `run the defrag operation${meetsDefaultThreshold ? '' : ` with defrag-threshold: ${MIN_DEFRAG_THRESHOLD}`}`,
                nextRun: advisedRun(
                  'defrag',
                  meetsDefaultThreshold ? {} : { 'defrag-threshold': MIN_DEFRAG_THRESHOLD },
                ),
              }),
        }
      },
    ),
})
