import type { Layout } from '../cluster/desired.js'
import type { Places } from '../cluster/places.js'
import type { HostSession } from '../ssh/port.js'

/**
 * One member on its host: the session, and where and how the member lives there. Members of one cluster may
 * differ in all of it, so whatever works on a member takes its site. run/locate/ makes them.
 */
export interface Site extends HostSession {
  /** The member's own service, user and directories. On a blank host, those that it would get. */
  readonly layout: Layout
  /** The URL at which its host reads its metrics over plain HTTP; undefined if it serves none there. */
  readonly metricsUrl: string | undefined
  /** What a search of the host has shown. Absent for a member in our layout, which says it all. */
  readonly discovery?: Places
}

/** Names the services of some members for a command in a message: "etcd", or "etcd1 or etcd2". */
export const serviceNames = (sites: readonly Site[]): string =>
  [...new Set(sites.map(({ layout }) => layout.serviceName))].join(' or ')
