import { ANY_GAIN, isNearQuota, shortSize } from '../../cluster/sizes.js'
import { runOf } from '../../failure.js'
import type { HealthFinding } from '../finding.js'
import { findingAmong, withoutMetrics } from '../metrics.js'
import type { HealthRule, RuleInput } from '../rule.js'

const MIB = 1024 * 1024

export const RECOVER = 'run the defrag operation with recover-space: true, which deletes all history'

/** Returns each member's sizes, from its status or else its metrics. An unknown size is 0. */
const databaseSizes = ({ members, answers }: RuleInput) =>
  members.map(({ name, health, metrics, quota: configured }, index) => {
    const status = answers?.endpoints[index]?.status
    const measured = metrics?.ok ? metrics.value : undefined
    const { dbSize = health.dbSize, dbSizeInUse } = (status?.ok ? status.value : measured) ?? {}
    const quota = health.dbSizeQuota ?? measured?.quota ?? configured
    return { name, dbSize, quota, freeBytes: dbSize - (dbSizeInUse || dbSize) }
  })

const hasSpaceAlarm = ({ state }: RuleInput): boolean =>
  state.alarms?.some(({ alarm }) => alarm === 'NOSPACE') === true

/** A member's status can replace its metrics, so only the members that have neither are not checked. */
const withoutSizes = (
  input: RuleInput,
  isKnown: (sizes: ReturnType<typeof databaseSizes>[number]) => boolean,
): RuleInput => ({
  ...input,
  members: databaseSizes(input).map((sizes, index) => ({
    ...input.members[index]!,
    ...(isKnown(sizes) && { metrics: undefined }),
  })),
})

export const ROOM_IN_DATABASE: HealthRule = {
  kind: 'database-full',
  title: 'Every database is below 80 % of its quota',
  evaluate: (input) =>
    databaseSizes(input).flatMap(({ name, dbSize, quota }): HealthFinding | [] => {
      if (quota === undefined || !isNearQuota(dbSize, quota) || hasSpaceAlarm(input)) return []
      const percent = Math.floor((100 * dbSize) / quota)
      return {
        kind: 'database-full',
        severity: 'warning',
        members: [name],
        cause: `the database of ${name} is at ${percent} % of its quota of ${(quota / MIB).toFixed(0)} MiB; when it is full, the cluster accepts no writes`,
        next: 'the diagnose operation shows what fills it, and what helps',
        nextRun: runOf('diagnose'),
      }
    }),
  unchecked: (input) =>
    withoutMetrics(
      'database-full',
      'the database quota',
      withoutSizes(input, ({ dbSize, quota }) => dbSize > 0 && quota !== undefined),
    ),
}

/**
 * Checks whether a part of a member's file is worth a finding: a third of a file that has reached half of its
 * quota, or else half of it and at least 100 MiB or a tenth of the quota.
 */
export const isWeighty = (
  bytes: number,
  { dbSize, quota }: { readonly dbSize: number; readonly quota?: number | undefined },
): boolean => {
  const limit = quota || Infinity
  return dbSize >= limit / 2
    ? bytes >= dbSize / 3
    : bytes >= Math.max(dbSize / 2, Math.min(100 * MIB, limit / 10))
}

export const FEW_FREE_PAGES: HealthRule = {
  kind: 'free-pages',
  title: 'No database needs defragmentation',
  applies: ({ members }) => members.some(({ metrics }) => metrics !== undefined),
  evaluate: (input) =>
    findingAmong(
      databaseSizes(input).filter((sizes) => sizes.freeBytes > MIB && isWeighty(sizes.freeBytes, sizes)),
      ({ freeBytes, dbSize }) => `${shortSize(freeBytes)} of ${shortSize(dbSize)} are free`,
      (names, ill) => {
        const meetsDefault = ill.every(
          ({ freeBytes, dbSize }) => freeBytes >= Math.max(100 * MIB, 0.4 * dbSize),
        )
        return {
          kind: 'free-pages',
          severity: 'warning',
          cause: `free pages fill the database of ${names}: etcd never makes its file smaller`,
          ...(hasSpaceAlarm(input)
            ? { next: RECOVER, nextRun: runOf('defrag', { 'recover-space': 'true' }) }
            : {
                next: `run the defrag operation${meetsDefault ? '' : ` with defrag-threshold: ${ANY_GAIN}`}`,
                nextRun: runOf('defrag', meetsDefault ? {} : { 'defrag-threshold': ANY_GAIN }),
              }),
        }
      },
    ),
  unchecked: (input) =>
    withoutMetrics(
      'free-pages',
      'fragmentation',
      withoutSizes(input, ({ dbSize }) => dbSize > 0),
    ),
}
