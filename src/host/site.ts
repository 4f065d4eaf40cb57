import { shell } from '../advised-command.js'
import { applyDetours } from '../cluster/addresses.js'
import type { EtcdLogin } from '../cluster/auth/access.js'
import type { Layout } from '../cluster/desired.js'
import { groupBy } from '../cluster/group-by.js'
import { bareHost, type Member, portOf } from '../cluster/member.js'
import { dataDirOnHost, type Discovery } from '../cluster/paths.js'
import type { HostSession } from '../ssh/port.js'

/** A session to a host, from which etcdctl reaches the cluster. */
export interface EtcdSession extends HostSession {
  /** The login to etcd; absent if a certificate names the user, or there is none. */
  readonly login?: EtcdLogin
}

/**
 * One member on its host: the session, and where and how the member lives there. Members of one cluster may
 * differ in all of it, so whatever works on a member takes its site. run/locate/ makes them.
 */
export interface Site extends EtcdSession {
  /** The member's own service, user and directories. On a blank host, those that it would get. */
  readonly layout: Layout
  /** The URL at which its host reads its metrics over plain HTTP; undefined if it serves none there. */
  readonly metricsUrl: string | undefined
  /** The host's ways to its member behind NAT. `openTcp` and etcdctl take them by themselves. */
  readonly detours?: Member['detours']
  /** What a search of the host has shown. Absent for a member in our layout, which says it all. */
  readonly discovery?: Discovery
}

/** Returns the member's data directory as its host sees it; empty if it is unknown. */
export const dataDirAt = ({ discovery, layout }: Site): string =>
  discovery ? dataDirOnHost(discovery) : layout.dataDir

/** Returns the address and the port at which a member's host reaches one of its URLs, as script arguments. */
export const socketOnHost = ({ detours }: Site, url: string): readonly string[] => [
  applyDetours(detours, bareHost(new URL(url).hostname)),
  String(portOf(url)),
]

/** Words a command for a message: "systemctl start etcd on a, b and systemctl start etcd3 on c". */
export const systemctlOn = (verb: string, sites: readonly Site[]): string =>
  groupBy(sites, ({ layout }) => layout.serviceName)
    .map(
      (alike) =>
        `${shell`systemctl ${verb} ${alike[0]!.layout.serviceName}`} on ${alike.map(({ member }) => member).join(', ')}`,
    )
    .join(' and ')
