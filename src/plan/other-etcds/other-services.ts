/** Keeps a member from taking the data or the ports of another service on its host, running or not. */
import type { Desired } from '../../cluster/desired.js'
import type { EtcdStart } from '../../cluster/facts/etcds.js'
import { hasUrlWithPort, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { unitName } from '../../cluster/paths.js'
import { locationsOf } from '../../etcd/unit/found-start.js'
import type { HostFinding } from '../findings.js'
import { currentMemberOn } from '../state/current-member.js'
import { conflictsWithMember, dormantOtherEtcds, runningOtherEtcds } from './other-etcds.js'

/**
 * Checks whether the member's own service has the requested ports already, so that it cannot take them from
 * another service. Always true for an adopted member.
 */
const hasRequestedPorts = ({ etcd }: Desired, host: HostObserved): boolean => {
  const { clientUrls = [], peerUrls = [] } = currentMemberOn(host) ?? {}
  return (
    host.adopted !== undefined ||
    (hasUrlWithPort(clientUrls, etcd.clientPort) && hasUrlWithPort(peerUrls, etcd.peerPort))
  )
}

/**
 * Reports the other etcds on a host whose directories or ports a member would use. `desired` must have that
 * member's layout. If the member's service has its ports already, only a running or enabled etcd with the
 * same data directory counts, because a new layout leaves the old unit disabled.
 */
export const otherServiceFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
): readonly HostFinding[] => {
  const { layout } = desired
  const hasPorts = hasRequestedPorts(desired, host)
  const hasData = (other: EtcdStart): boolean => locationsOf(other)?.dataDir === layout.dataDir
  // A path inside a container is not that of the host.
  const foreignEtcd = host.foreignEtcd.filter((other) => !hasPorts || (!other.container && hasData(other)))
  const dormantEtcd = (host.dormantEtcd ?? []).filter(
    (other) => other.name !== unitName(layout) && (!hasPorts || (other.enabled && hasData(other))),
  )
  return [
    ...runningOtherEtcds(desired, member, { ...host, foreignEtcd }),
    ...dormantOtherEtcds(desired, member, { ...host, dormantEtcd, foundData: [] }),
  ]
    .filter(conflictsWithMember)
    .map(({ clause }) => ({
      kind: 'other-etcd',
      problem: `${clause}, whose directory or ports ${unitName(layout)} would take`,
      next: hasPorts
        ? 'find out which of the two is meant to run there, and disable the other'
        : 'if that is the cluster you mean, set service-name to the name of its service; for a cluster beside it, set a data-dir, client-port and peer-port of its own',
    }))
}
