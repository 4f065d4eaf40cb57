import type { Desired } from '../../cluster/desired.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { MendsLinks } from '../../cluster/verdict.js'
import { shown, proxyFor, processVariables, type Variable } from '../../etcd/environment.js'
import { listensAt, runningSettings } from '../../etcd/settings.js'
import { readCertificate } from '../../pki/certificate.js'
import { sortSans } from '../../pki/der.js'
import { isTrustedBy } from '../../pki/trust.js'
import { hostOf } from '../evidence.js'
import { aboutMembers, type Finding } from '../plan.js'

/**
 * Is the pair on the host of a member one that nobody takes? Every new connection to it and from it is refused then, as etcd reads both
 * files at each handshake (client/pkg/transport/listener.go): the member is down, or goes down with the connections it still has, and
 * another pair takes nothing from anybody. Times are judged by the clock of each host that would have to take it, and what cannot
 * be told is not cut off.
 */
export const isCutOff = (host: HostObserved, hosts: readonly HostObserved[], now: Date): boolean => {
  const { wire, pairRefused } = host
  const { peerCertificate: certificate, peerKey: key } = host.files
  if (certificate === undefined || key === undefined) return true
  if (wire?.kind === 'broken' || pairRefused !== undefined) return true
  const leaf = readCertificate(certificate.text)
  if (leaf === undefined) return true
  const clocks = [now, ...hosts.map((other) => clockOf(other, now))]
  if (clocks.every((clock) => leaf.notAfter <= clock)) return true
  if (clocks.every((clock) => leaf.notBefore > clock)) return true
  // What a process has read of a CA file that was changed since is not known.
  const known = hosts.every(
    ({ files, process }) => files.ca !== undefined && process?.caChangedSince !== true,
  )
  return known && !hosts.some(({ files }) => isTrustedBy(certificate.text, files.ca?.text ?? ''))
}

/**
 * Addresses from which the member connects to others, who reject that, as its certificate lacks them. Those that the certificate on its host has by now are of
 * the past.
 */
export const uncoveredOf = ({ files, rejectedFrom = [] }: HostObserved): readonly string[] => {
  const { ips = [] } = readCertificate(files.peerCertificate?.text ?? '')?.sans ?? {}
  return sortSans(rejectedFrom).ips.filter((address) => !ips.includes(address))
}

const clockOf = ({ clockSkewMs }: HostObserved, now: Date): Date => new Date(now.getTime() + clockSkewMs)

/**
 * Other members that answer and to which this one tells that it has no live connection of its own; empty where it does not tell. Whether
 * those have one to it is their own to tell.
 */
export const unlinkedFrom = (desired: Desired, observed: Observed, member: Member): readonly Member[] => {
  const { peers } = hostOf(observed, member)
  if (peers === undefined || observed.cluster === undefined) return []
  const { members: listed, statuses } = observed.cluster
  const isUp = ({ name }: Member): boolean =>
    statuses?.some((status) => status.member === name) ??
    hostOf(observed, { ...member, name }).service.activeState === 'active'
  return desired.members.filter((other) => {
    const id = listed.find(({ name }) => name === other.name)?.id
    return other.name !== member.name && id !== undefined && isUp(other) && !peers.includes(id)
  })
}

/** The variable of its process that leads the connections of a member to one of these by way of a proxy; undefined where none does. */
const proxyOf = (observed: Observed, member: Member, others: readonly Member[]): Variable | undefined => {
  const { environment } = hostOf(observed, member)
  const variables = (environment && processVariables(environment)) ?? []
  return others.flatMap(({ address, peerUrl }) => {
    const port = Number(/:(\d+)$/.exec(peerUrl)?.[1])
    return proxyFor(variables, { address, port }) ?? []
  })[0]
}

/** Why a member has to be restarted to reach its peers: its process goes through a proxy, which its unit takes away. */
export const proxyReasons = (desired: Desired, observed: Observed, member: Member): readonly string[] => {
  if (desired.etcd.keepProxy) return []
  const cut = unlinkedFrom(desired, observed, member)
  const proxy = proxyOf(observed, member, cut)
  return proxy === undefined
    ? []
    : [`runs with ${shown(proxy)}, and has no live connection of its own to ${namesOf(cut)}`]
}

/**
 * Which links the restart of a member is to mend; undefined: none. One that got another address and was not restarted since, or was put back, still
 * listens where nobody looks for it.
 */
export const linksMendedBy = (
  desired: Desired,
  observed: Observed,
  member: Member,
): MendsLinks | undefined => {
  const settings = runningSettings(hostOf(observed, member))
  if (settings !== undefined && !listensAt(settings, member.peerUrl)) return 'all'
  return proxyReasons(desired, observed, member).length > 0 ? 'own' : undefined
}

/** A proxy that did no harm yet: etcd keeps the connections it has, and makes new ones through it. */
export const proxyWarnings = (desired: Desired, observed: Observed, member: Member): readonly string[] => {
  if (proxyReasons(desired, observed, member).length > 0) return []
  const proxy = proxyOf(
    observed,
    member,
    desired.members.filter(({ name }) => name !== member.name),
  )
  if (proxy === undefined) return []
  const then = desired.etcd.keepProxy
    ? 'it stays because keep-proxy is set'
    : 'its next restart removes the variable'
  return [
    `${member.name} runs with ${shown(proxy)}: connections to its peers are made through that proxy; ${then}`,
  ]
}

/**
 * Pairs of members without a live connection in one direction, which no restart is known to mend: while one of them is down the other may
 * be cut off from the leader. `mended`: members whose restart is to mend it, to which one way is enough until then, and between two of which none is needed.
 * `refused`: members whose pair is exchanged first, as the others refuse it, which takes nothing from anybody.
 */
export const linkFindings = (
  desired: Desired,
  observed: Observed,
  mended: ReadonlyMap<string, MendsLinks>,
  refused: readonly string[] = [],
): readonly Finding[] => {
  const uncovered = desired.members.flatMap(({ name }) =>
    uncoveredOf(hostOf(observed, { name })).length > 0 ? [name] : [],
  )
  const cut = new Map(desired.members.map((member) => [member.name, unlinkedFrom(desired, observed, member)]))
  const isCut = (from: string, to: string): boolean => cut.get(from)?.some(({ name }) => name === to) ?? false
  return desired.members.flatMap(({ name }) => {
    const others = (cut.get(name) ?? []).filter((other) => {
      if (refused.includes(name) || refused.includes(other.name)) return false
      // What is wrong with that one is said of itself.
      if (uncovered.includes(other.name) && !uncovered.includes(name) && cut.get(other.name)?.length)
        return false
      const [isMended, isOtherMended] = [mended.has(name), mended.has(other.name)]
      if (isMended && isOtherMended) return false
      return isCut(other.name, name) || !(isMended || mended.get(other.name) === 'all')
    })
    return others.length === 0
      ? []
      : [
          {
            kind: 'peer-link-missing',
            about: aboutMembers(name),
            problem: `has no live connection of its own to ${namesOf(others)}`,
            next: LINK_ADVICE,
            ...uncoveredWords(hostOf(observed, { name })),
          },
        ]
  })
}

/** Why others reject the connections of a member, where they do so for the address that these come from; nothing where they do not. */
export const uncoveredWords = (host: HostObserved): Partial<Pick<Finding, 'kind' | 'problem' | 'next'>> => {
  const from = uncoveredOf(host).join(', ')
  return from === ''
    ? {}
    : {
        kind: 'source-address-rejected',
        problem: `connects to the other members from ${from}, and they reject it because its certificate does not cover that address`,
        next: `add ${from} to certificate-sans, or have its host use the address in hosts as its source`,
      }
}

const LINK_ADVICE =
  'look in its journal for "dial"; check firewalls and routes to their peer port, and whether its environment sets a proxy'

const namesOf = (members: readonly Member[]): string => members.map(({ name }) => name).join(', ')
