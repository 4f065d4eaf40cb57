import { describeLockHolder } from '../../cluster/lock-holder.js'
import type { HealthFinding, Symptoms } from '../finding.js'
import { OUTAGE_SYMPTOMS } from '../ranking.js'
import { clusterRule } from '../rule.js'
import { readingOf } from '../reading.js'
import type { HealthVerdict } from '../verdict.js'

/** The findings that a run can cause by stopping members. Damage, such as an alarm, is never among them. */
const DISRUPTION: Symptoms = {
  kinds: [
    ...OUTAGE_SYMPTOMS.kinds,
    'stopped',
    'unread',
    'term',
    'members',
    'recovered',
    'recent-outage',
    'unchecked',
    'client-port',
    'leader-changes',
    'cluster-version',
    'restore-unfinished',
  ],
}

/** These operations lock the cluster, but leave every member in service. */
const NON_DISRUPTIVE_OPERATIONS = ['backup', 'restore-keys']

export const NO_MAINTENANCE = clusterRule({
  kind: 'maintenance',
  title: 'No other run is working on the cluster',
  subject: 'other runs',
  reading: ({ lockHolder }) => lockHolder && readingOf(lockHolder),
  evaluate: (lockHolder) => [
    {
      kind: 'maintenance',
      severity: 'warning',
      members: [],
      cause: 'another run of etcd-deploy has locked the cluster for maintenance',
      evidence: describeLockHolder(lockHolder),
      next: 'let that run finish without changing anything by hand, and then check again',
      ...(!NON_DISRUPTIVE_OPERATIONS.includes(lockHolder.operation ?? '') && { rootCauseOf: DISRUPTION }),
    },
  ],
})

export const isDueToMaintenance = (finding: HealthFinding): boolean =>
  (finding.rootCause ?? finding).kind === 'maintenance'

/** Checks whether another run holds the lock, and explains every error that the check has found. */
export const isOnlyMaintenance = ({ findings }: Pick<HealthVerdict, 'findings'>): boolean =>
  findings.some(isDueToMaintenance) &&
  findings.every((finding) => finding.severity !== 'error' || isDueToMaintenance(finding))

/** Checks whether another run is a root cause of the failed check, so that no repair is advised yet. */
export const isDisruptedByRun = (verdict: HealthVerdict | undefined): boolean =>
  verdict?.findings.some(({ kind, isRootCause }) => kind === 'maintenance' && isRootCause) === true
