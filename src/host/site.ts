import { shell } from '../advised-command.js'
import { locallyReachableAddress } from '../cluster/addresses.js'
import type { EtcdLogin } from '../cluster/auth/access.js'
import type { Layout } from '../cluster/desired.js'
import { groupBy } from '../cluster/group-by.js'
import { bareHost, type Member, portOf } from '../cluster/member.js'
import { dataDirOnHost, type DiscoveredMember } from '../cluster/paths.js'
import type { HostSession } from '../ssh/host-session.js'

/** A session to a host, from which etcdctl reaches the cluster. */
export interface EtcdSession extends HostSession {
  /** The login to etcd. Absent if a certificate identifies the user, or if no user is needed. */
  readonly login?: EtcdLogin
}

/**
 * One member on its host: the SSH session, and the member's service, directories and metrics URL. These can
 * differ between members, so all code that works on a member takes its site. run/locate/ builds the sites.
 */
export interface Site extends EtcdSession {
  /** The member's service, user and directories. On a blank host, those that a new member would get. */
  readonly layout: Layout
  /** The URL at which its host reads its metrics over plain HTTP; undefined if it serves none there. */
  readonly metricsUrl: string | undefined
  /** The addresses at which the host reaches its member behind NAT. `openTcp` and etcdctl apply them. */
  readonly detours?: Member['detours']
  /** What a search of the host found about an etcd. Absent if etcd-deploy installed the member. */
  readonly discovery?: DiscoveredMember
}

/** Returns the member's data directory as its host sees it; empty if it is unknown. */
export const siteDataDir = ({ discovery, layout }: Site): string =>
  discovery ? dataDirOnHost(discovery) : layout.dataDir

/** Returns the address and the port at which a member's host reaches one of its URLs, as script arguments. */
export const socketOnHost = ({ detours }: Site, url: string): readonly string[] => [
  locallyReachableAddress(detours, bareHost(new URL(url).hostname)),
  String(portOf(url)),
]

/** Formats a command for a message: "systemctl start etcd on a, b and systemctl start etcd3 on c". */
export const systemctlOn = (verb: string, sites: readonly Site[]): string =>
  groupBy(sites, ({ layout }) => layout.serviceName)
    .map(
      (group) =>
        `${shell`systemctl ${verb} ${group[0]!.layout.serviceName}`} on ${group.map(({ member }) => member).join(', ')}`,
    )
    .join(' and ')
