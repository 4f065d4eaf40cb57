/*
 * Decides what a run other than a restore does about an unfinished one. Only `deploy` with `cancel-restore`
 * goes on, and only if no host can have committed it: otherwise the hosts would hold two clusters.
 */
import type { Desired } from '../../cluster/desired.js'
import { quorumOf, urlHostname } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import {
  CANCEL_OR_FINISH_RESTORE,
  FINISH_COMMITTED_RESTORE,
  RESTORE_PAGE,
  type UnfinishedRestore,
} from '../../cluster/restore-record.js'
import { blocked, refusalOfOtherCluster, blockedIfAny } from '../blocked.js'
import { when } from '../findings.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { cancel } from '../stages/restore.js'
import { recordedMembersWithHosts } from './old-cluster.js'

const UNFINISHED = 'a restore is unfinished'

const unfinishedRestoresOn = (hosts: readonly HostObserved[]): readonly UnfinishedRestore[] =>
  hosts.flatMap(({ unfinishedRestore }) => unfinishedRestore ?? [])

const memberNamesOf = (hosts: readonly HostObserved[]): readonly string[] => hosts.map(({ member }) => member)

/**
 * Plans the cancel of an unfinished restore as the first step of a deploy. The plan is blocked without
 * `cancel-restore`, or if cancelling is unsafe; undefined if no host has such a restore.
 */
export const planUnfinishedRestore = (desired: Desired, observed: Observed): Plan | undefined => {
  const items = cancel.plan({ ...NO_WORK, desired, observed, skipsVerdict: true })
  if (items.length === 0) return blockedIfAny(UNFINISHED, unfinishedRestoreFindings(observed))
  const findings = cancelRestoreFindings(desired, observed)
  if (findings.length > 0) return blocked('the restore cannot be cancelled', { findings })
  const clusterId = unfinishedRestoresOn(observed.hosts).find(
    ({ oldClusterId }) => oldClusterId,
  )?.oldClusterId
  return (
    refusalOfOtherCluster(desired, {
      cluster: clusterId ? { clusterId, members: [] } : observed.cluster,
    }) ?? {
      kind: 'ready',
      units: [],
      stages: [{ kind: cancel.kind, items }],
      summary: `cancel the unfinished restore${clusterId ? `, and put cluster ${clusterId} back` : ''}`,
      clusterId,
      openEnd: 'the state of the members is known only once the restore is cancelled',
    }
  )
}

/**
 * Adds an unfinished restore to a plan. A ready plan only gets a warning, since a backup of the old cluster
 * is most valuable then. A blocked plan gets a finding in place of those on stopped members, whose advice
 * would be wrong, or of all if no cluster answers.
 */
export const withUnfinishedRestore = (plan: Plan, observed: Observed): Plan => {
  const [finding] = unfinishedRestoreFindings(observed)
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

/**
 * Returns one finding for all hosts that are in the middle of a restore. It advises to finish the restore or,
 * if no host has committed it, to cancel it.
 */
const unfinishedRestoreFindings = ({ hosts }: Observed): readonly Finding[] => {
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
const committedHosts = (hosts: readonly HostObserved[]): readonly HostObserved[] => {
  const newIds: readonly (string | undefined)[] = unfinishedRestoresOn(hosts).map(
    ({ clusterId }) => clusterId,
  )
  return hosts.filter(
    ({ unfinishedRestore, restored, dataOf }) =>
      (unfinishedRestore && unfinishedRestore.phase !== 'begun') ??
      [restored?.clusterId, dataOf?.clusterId].some((id) => newIds.includes(id)),
  )
}

/** Reports why an unfinished restore must not be cancelled, which would put the old cluster back. */
const cancelRestoreFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const { hosts } = observed
  const committed = memberNamesOf(committedHosts(hosts))
  if (committed.length > 0) {
    const problem = 'has committed the restore'
    return [
      { kind: 'restore-committed', about: aboutMembers(...committed), problem, ...FINISH_COMMITTED_RESTORE },
    ]
  }
  return [
    ...hosts.flatMap((host) => cancelRestoreFindingsOn(host, hosts)),
    ...unlistedRestoreHostFindings(desired, observed),
  ]
}

/**
 * Reports why a restore cannot be cancelled on one host: its record is unreadable, a host has data of another
 * cluster than the old one, or a disk is not mounted.
 */
const cancelRestoreFindingsOn = (host: HostObserved, hosts: readonly HostObserved[]): readonly Finding[] => {
  if (!host.restoring) return []
  const about = aboutMembers(host.member)
  if (host.unfinishedRestore === undefined) {
    return [
      {
        kind: 'restore-record-unreadable',
        about,
        problem: 'its record of the restore cannot be read, so it may have committed',
        next: `use the version of the action that wrote it, or see ${RESTORE_PAGE}`,
      },
    ]
  }
  const { oldClusterId } = host.unfinishedRestore
  const other = hosts.find(({ dataOf }) => oldClusterId && dataOf && dataOf.clusterId !== oldClusterId)
  if (other !== undefined) {
    return [
      {
        kind: 'several-clusters',
        about,
        problem: `would get the data of cluster ${oldClusterId} back, but ${other.member} holds data of cluster ${other.dataOf?.clusterId}`,
        next: 'list only the hosts of one cluster in hosts',
      },
    ]
  }
  // Without its record, nothing would give the old data its name again once the disk is back.
  return (host.unmounted ?? []).map((point) => ({
    kind: 'disk-not-mounted',
    about,
    problem: `${point} is listed in /etc/fstab, but is not mounted`,
    next: `mount it (mount ${point}) and run again: the old data may be on it; if that disk is gone, correct /etc/fstab`,
  }))
}

/**
 * Reports members of an unfinished restore that may have committed it on hosts outside `hosts`. A blank
 * listed host has lost any commit with its data. Reports none if a majority is listed and one listed host has
 * its old data in place: all hosts set that aside before a commit, and a minority cannot be restored alone.
 */
const unlistedRestoreHostFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const records = unfinishedRestoresOn(observed.hosts)
  const recorded = Object.assign({}, ...records.map((one) => one.members)) as Record<string, string>
  const members = recordedMembersWithHosts({ desired, observed }, recorded)
  const seen = members.flatMap(({ host }) => host ?? [])
  const hasOldData = ({ dataOf }: HostObserved): boolean =>
    records.every(({ oldClusterId }) => oldClusterId === dataOf?.clusterId)
  if (new Set(seen).size >= quorumOf(members.length) && seen.some(hasOldData)) return []
  return members
    .filter(({ host }) => host === undefined)
    .map(({ name, peerUrl }) => ({
      kind: 'restore-host-unseen',
      about: aboutMembers(name),
      problem: `takes part in the restore and may have committed it, but its host (${urlHostname(peerUrl)}) is not listed in hosts`,
      next:
        'add its host to hosts, with that address or peer=; if it is permanently lost, list a blank host at its address, or finish ' +
        'the restore, which loses all writes since the snapshot: run operation: restore again without that host, and name it in gone-members',
    }))
}
