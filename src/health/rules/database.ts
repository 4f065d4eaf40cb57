import { isNearQuota } from '../../cluster/sizes.js'
import type { HealthFinding } from '../finding.js'
import type { HealthRule } from '../rule.js'

export const ROOM_IN_DATABASE: HealthRule = {
  kind: 'database-full',
  title: 'Every database is below 80 % of its quota',
  evaluate: ({ members, state }) =>
    members.flatMap(({ name, quota: configured, health: { dbSize, dbSizeQuota } }): HealthFinding | [] => {
      const quota = dbSizeQuota ?? configured
      const hasAlarm = state.alarms?.some(({ alarm }) => alarm === 'NOSPACE')
      if (quota === undefined || !isNearQuota(dbSize, quota) || hasAlarm) return []
      const percent = Math.floor((100 * dbSize) / quota)
      return {
        kind: 'database-full',
        severity: 'warning',
        members: [name],
        cause: `the database of ${name} is at ${percent} % of its quota of ${(quota / 2 ** 20).toFixed(0)} MiB; when it is full, the cluster accepts no writes`,
        next: 'operation: diagnose shows what fills it, and what helps',
      }
    }),
}
