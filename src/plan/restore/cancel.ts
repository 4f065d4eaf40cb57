/*
 * Plans `deploy` with `cancel-restore`. A restore can be cancelled only if no host can have committed it.
 * Otherwise the hosts would hold two clusters.
 */
import { FINISH_COMMITTED_RESTORE, RESTORE_PAGE } from '../../cluster/data/restore-record.js'
import type { Desired, Layout } from '../../cluster/desired.js'
import { quorumOf, urlHostname } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { inputsFromUnit } from '../../etcd/unit/read-unit.js'
import { blocked } from '../blocked.js'
import { layoutInUnit } from '../bootstrap/evidence.js'
import { checkHost } from '../checks/checks.js'
import { unmountedDataDiskFinding } from '../checks/unmounted.js'
import { withSubject } from '../findings.js'
import {
  committedHosts,
  refusalOfUnfinishedRestore,
  unfinishedRestoresOn,
} from '../guards/unfinished-restore.js'
import { aboutMembers, type Finding, type Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { cancel } from '../stages/restore.js'
import { hostOf } from '../state/hosts.js'
import { layoutOn } from '../state/installation.js'
import { recordedMembersWithHosts } from './old-cluster.js'

/**
 * Plans the cancellation of an unfinished restore as the first step of a deploy. The plan is refused without
 * `cancel-restore`, or if cancelling is unsafe. Returns undefined if no host has such a restore.
 */
export const planUnfinishedRestore = (desired: Desired, observed: Observed): Plan | undefined => {
  const items = cancel.plan({ ...NO_WORK, desired, observed, skipsVerify: true })
  if (items.length === 0) return refusalOfUnfinishedRestore(observed.hosts)
  const findings = [
    ...cancelRestoreFindings(desired, observed),
    ...items.flatMap(({ member }) => cancelPreflightFindings(desired, observed, member)),
  ]
  if (findings.length > 0) return blocked('the restore cannot be cancelled', { findings })
  const clusterId = unfinishedRestoresOn(observed.hosts).find(
    ({ oldClusterId }) => oldClusterId,
  )?.oldClusterId
  return {
    kind: 'ready',
    units: [],
    stages: [{ kind: cancel.kind, items }],
    summary: `cancel the unfinished restore${clusterId ? `, and put cluster ${clusterId} back` : ''}`,
    clusterId,
    openEnd: 'the state of the members is known only once the restore is cancelled',
  }
}

const cancelRestoreFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const { hosts } = observed
  const committed = committedHosts(hosts).map(({ member }) => member)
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
  const other = hosts.find(
    ({ dataIdentity }) => oldClusterId && dataIdentity && dataIdentity.clusterId !== oldClusterId,
  )
  if (other !== undefined) {
    return [
      {
        kind: 'several-clusters',
        about,
        problem: `would get the data of cluster ${oldClusterId} back, but ${other.member} holds data of cluster ${other.dataIdentity?.clusterId}`,
        next: 'list only the hosts of one cluster in hosts',
      },
    ]
  }
  // Cancelling deletes the record. Old data on an unmounted disk would then never get its name back.
  return (host.unmounted ?? []).map((point) => ({
    ...unmountedDataDiskFinding(point, 'the old data'),
    about,
  }))
}

/**
 * Reports members of an unfinished restore whose hosts are not in `hosts`, as they may have committed it. A
 * listed host without data is not reported: if it had committed, that commit is lost with its data. A commit
 * is ruled out if a majority is listed and one of them still has its old data in place: all hosts move that
 * data aside before a commit, and a minority cannot be restored alone.
 */
const unlistedRestoreHostFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const records = unfinishedRestoresOn(observed.hosts)
  const recorded = Object.assign({}, ...records.map((one) => one.members)) as Record<string, string>
  const members = recordedMembersWithHosts({ desired, observed }, recorded)
  const listedHosts = members.flatMap(({ host }) => host ?? [])
  const hasOldData = ({ dataIdentity }: HostObserved): boolean =>
    records.every(({ oldClusterId }) => oldClusterId === dataIdentity?.clusterId)
  if (new Set(listedHosts).size >= quorumOf(members.length) && listedHosts.some(hasOldData)) return []
  return members
    .filter(({ host }) => host === undefined)
    .map(({ name, peerUrl }) => ({
      kind: 'restore-host-unseen',
      about: aboutMembers(name),
      problem: `takes part in the restore and may have committed it, but its host (${urlHostname(peerUrl)}) is not listed in hosts`,
      next:
        'add its host to hosts, with that address or peer=; if it is permanently lost, list a blank host at its address, or finish ' +
        'the restore, which loses all writes since the snapshot: run the restore operation again without that host, and list it in gone-members',
    }))
}

/**
 * Returns the layout that an unfinished restore used, which may differ from the inputs. It is read from this
 * host's unit, or else from the first host that has a unit.
 */
export const layoutOfRestore = (
  desired: Desired,
  observed: Observed,
  host: HostObserved,
): Layout | undefined => {
  const hostWithUnit = [host, ...observed.hosts].find(({ service }) => service.unit)
  if (hostWithUnit === undefined) return undefined
  const { serviceUser } = inputsFromUnit(hostWithUnit.service.unit?.text ?? '')
  return layoutOn(hostWithUnit, { ...layoutInUnit(desired, hostWithUnit), serviceUser })
}

const cancelPreflightFindings = (desired: Desired, observed: Observed, name: string): readonly Finding[] => {
  const host = hostOf(observed, { name })
  const layout = layoutOfRestore(desired, observed, host) ?? desired.layout
  // sh/lib/restore.sh does not switch to a user that a blank host does not have yet.
  if (!host.userExists && !host.service.unit) return []
  const hostTasks = new Set(['cancel-restore'] as const)
  return withSubject(
    aboutMembers(name),
    checkHost({ desired: { ...desired, layout }, observed, host, tasks: hostTasks }),
  )
}
