/** Reports an unfinished restore in the plans of other operations. */
import {
  CANCEL_OR_FINISH_RESTORE,
  FINISH_COMMITTED_RESTORE,
  type UnfinishedRestore,
} from '../../cluster/data/restore-record.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { when } from '../findings.js'
import { aboutMembers, type BlockedPlan, type Finding, type Plan } from '../plan.js'
import type { GuardedHost, GuardedState } from './state.js'

const UNFINISHED = 'a restore is unfinished'

export const unfinishedRestoresOn = (hosts: readonly GuardedHost[]): readonly UnfinishedRestore[] =>
  hosts.flatMap(({ unfinishedRestore }) => unfinishedRestore ?? [])

const memberNamesOf = (hosts: readonly GuardedHost[]): readonly string[] => hosts.map(({ member }) => member)

export const refusalOfUnfinishedRestore = (hosts: readonly GuardedHost[]): BlockedPlan | undefined =>
  blockedIfAny(UNFINISHED, unfinishedRestoreFindings(hosts))

/**
 * Adds an unfinished restore to a plan. A ready plan only gets a warning, because a backup of the old cluster
 * is most valuable then. In a blocked plan, the restore's finding replaces the findings on stopped members,
 * whose advice would be wrong. If no cluster answers, it replaces all findings.
 */
export const withUnfinishedRestore = (plan: Plan, observed: GuardedState): Plan => {
  const [finding] = unfinishedRestoreFindings(observed.hosts)
  if (finding === undefined) return plan
  const names = memberNamesOf(observed.hosts.filter(({ restoring }) => restoring))
  if (plan.kind === 'ready') {
    const warning = `${UNFINISHED} on ${names.join(', ')}: ${finding.next}`
    return { ...plan, warnings: [...(plan.warnings ?? []), warning] }
  }
  if (observed.cluster === undefined) return blocked(UNFINISHED, { findings: [finding] })
  const isExplained = ({ about, down }: Finding): boolean =>
    down === true && about.kind === 'members' && about.names.every((name) => names.includes(name))
  return { ...plan, findings: [finding, ...plan.findings.filter((other) => !isExplained(other))] }
}

const unfinishedRestoreFindings = (hosts: readonly GuardedHost[]): readonly Finding[] => {
  const names = memberNamesOf(hosts.filter(({ restoring }) => restoring))
  return when(names.length > 0, {
    kind: 'restore-unfinished',
    about: aboutMembers(...names),
    problem: 'is in the middle of a restore: etcd may still run there, but may be unable to start',
    ...(committedHosts(hosts).length > 0 ? FINISH_COMMITTED_RESTORE : CANCEL_OR_FINISH_RESTORE),
  })
}

/**
 * Returns the hosts that have committed an unfinished restore: their record says so, or they already have the
 * restored cluster.
 */
export const committedHosts = (hosts: readonly GuardedHost[]): readonly GuardedHost[] => {
  const newIds: readonly (string | undefined)[] = unfinishedRestoresOn(hosts).map(
    ({ clusterId }) => clusterId,
  )
  return hosts.filter(
    ({ unfinishedRestore, restored, dataIdentity }) =>
      (unfinishedRestore && unfinishedRestore.phase !== 'begun') ??
      [restored?.clusterId, dataIdentity?.clusterId].some((id) => newIds.includes(id)),
  )
}
