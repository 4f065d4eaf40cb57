/*
 * Members in several networks. A member accepts a peer only from an address in that peer's certificate
 * (etcd client/pkg/transport/listener_tls.go, checkCertSAN), and the peer's host chooses that address by its
 * routes. So a certificate follows the routes to where the others are, and to where they will be.
 */
import {
  allAddressesOf,
  hasAddressWords,
  type HostNetwork,
  localAddress,
  peerAddressOf,
  standInAddress,
} from '../../cluster/addresses.js'
import {
  type Desired,
  type EtcdFlag,
  layoutOf,
  stayingAndLeavingMembers,
  withMembersReplaced,
} from '../../cluster/desired.js'
import { isIpAddress, isPlainUrl, type Member } from '../../cluster/member.js'
import { keepsOtherLayout, type HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { memberFlags } from '../../etcd/flags/flags.js'
import { socketsOf, isEveryAddress } from '../../etcd/settings/in-force.js'
import { serviceSettings } from '../../etcd/settings/settings.js'
import { hasAddressesOf } from '../../etcd/unit/read-unit.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { reachabilityFindings } from '../bootstrap/bootstrap.js'
import { namesOfCertificate } from '../certificates/foreseen-certificate.js'
import { unbindableFindings } from '../checks/addresses.js'
import { unresolvedNameFindings } from '../checks/names.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'
import { startFlagsOf } from '../state/added-tls.js'
import { isAdopted, orOwnLayout } from '../state/adopted.js'
import { unitTextOf } from '../state/current-member.js'
import { hostOf } from '../state/hosts.js'
import { isCoveredNow } from './new-address.js'

const routesFrom = ({ networks }: Observed, { name }: Member) =>
  networks?.find(({ member }) => member === name)?.routes ?? []

/**
 * Returns the inputs with the addresses that each member's certificate must keep, because its host connects
 * from them to where another member is, or will be. No address is added on the word of a host alone.
 */
export const withSourcesKept = (asked: Desired, observed: Observed): Desired => {
  if (observed.networks === undefined) return asked
  const everyone = stayingAndLeavingMembers(asked)
  const listed = (observed.cluster?.members ?? []).flatMap(({ peerUrls }) => peerUrls)
  const peers = [...everyone.map(({ peerUrl }) => peerUrl), ...listed].map((peerUrl) =>
    peerAddressOf({ peerUrl }),
  )
  const withSources = (member: Member): Member => {
    const kept = routesFrom(observed, member)
      .filter(({ to, from }) => peers.includes(to) && isCoveredNow(observed, member, from))
      .flatMap(({ from }) => when(!allAddressesOf(member).includes(from), from))
    return kept.length === 0
      ? member
      : { ...member, sources: [...new Set([...(member.sources ?? []), ...kept])] }
  }
  return withMembersReplaced(asked, everyone.map(withSources))
}

const getsOtherAddresses = (member: Member, host: HostObserved): boolean =>
  !host.hasMemberData || !hasAddressesOf(unitTextOf(host), member)

/**
 * Reports what is wrong with the members' addresses: a host lacks one, another tool's member does not have
 * those of `listen=` or `peer=`, or members could not connect. Call `withSourcesKept` first.
 */
export const networkFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const isTheirs = (member: Member): boolean => keepsOtherLayout(desired, hostOf(observed, member))
  const ours = desired.members.filter((member) => !isTheirs(member))
  const changing = ours.filter((member) => getsOtherAddresses(member, hostOf(observed, member)))
  const about = (members: readonly Member[], find: (member: Member) => readonly HostFinding[]) =>
    members.flatMap((member) => withSubject(aboutMembers(member.name), find(member)))
  const ofHosts = [
    ...unresolvedNameFindings(desired, observed),
    ...about(desired.members.filter(isTheirs), (member) =>
      theirAddressFindings(member, hostOf(observed, member)),
    ),
    ...about(ours, (member) => localListenerFindings(desired, member)),
    ...about(desired.members, (member) =>
      firstStartFindings(desired, member, hostOf(observed, member), isTheirs(member)),
    ),
    ...about(changing, (member) => listenFindings(member, hostOf(observed, member))),
  ]
  if (ofHosts.length > 0 || changing.length === 0 || observed.networks === undefined) return ofHosts
  // New members have a check of their own, which knows who is lost.
  const moving = changing.filter((member) => hostOf(observed, member).hasMemberData)
  const links = observed.links.filter(({ to }) => moving.some(({ name }) => name === to))
  return [
    ...reachabilityFindings(desired.members, { ...observed, links }),
    ...(desired.layouts
      ? []
      : about(ours, (member) =>
          sourceFindings(desired, observed, member, desired.members, { mayMove: true }),
        )),
  ]
}

/**
 * Reports the addresses that a member could not bind, if it is new, restored, or gets other addresses.
 * `planSetup` does that for a blank host in another tool's layout, whose flags only it knows.
 */
const firstStartFindings = (
  desired: Desired,
  member: Member,
  host: HostObserved,
  isTheirs: boolean,
): readonly HostFinding[] => {
  if (host.addresses === undefined || host.runBy !== undefined) return []
  const startsAnew = desired.operation === 'restore' || !host.hasMemberData
  if (isTheirs && isAdopted(host)) {
    const next = 'correct that with the tool that set it up, or give the host that address'
    return startsAnew
      ? unbindableFindings(member, host, startFlagsOf(host)).map((one) => ({ ...one, next }))
      : []
  }
  if (layoutOf(desired, member).adopted || !(startsAnew || getsOtherAddresses(member, host))) return []
  return unbindableFindings(member, host, memberFlags(desired, member))
}

const listenFindings = (member: Member, host: HostObserved): readonly HostFinding[] => {
  const { addresses: own = [] } = host
  return [
    ...when(localAddress(member) !== member.address && own.includes(member.address), {
      kind: 'address-not-served',
      problem: `advertises ${member.address}, which its host has, and would not listen there`,
      next: `write listen=${[member.address, ...(member.listen ?? [])].join('+')} in its line of hosts`,
    }),
  ]
}

/**
 * Reports a member in this action's layout whose other listeners take the socket of `local-http-listener`.
 * etcd shares a socket between two schemes only if both URLs spell its address alike.
 */
const localListenerFindings = (desired: Desired, member: Member): readonly HostFinding[] => {
  const { localHttpListener, clientPort } = desired.etcd
  if (!localHttpListener || layoutOf(desired, member).adopted) return []
  const taken = socketsOf(memberFlags(desired, member), 'listen-client-urls').find(
    ({ address, port }) => port === clientPort && (isEveryAddress(address) || address === 'localhost'),
  )
  return when(taken !== undefined, {
    kind: 'address-takes-loopback',
    problem: `would listen on ${taken?.address === 'localhost' ? 'localhost' : 'every address'}, so local-http-listener could not have 127.0.0.1:${clientPort}`,
    next: 'name its IP addresses after listen= in its line of hosts, or set local-http-listener to false',
  })
}

export const uncoveredRoutes = (
  observed: Observed,
  member: Member,
  names: readonly string[],
  peers: readonly Member[],
): HostNetwork['routes'] => {
  const targets = peers.filter(({ name }) => name !== member.name).map(peerAddressOf)
  return routesFrom(observed, member).filter(({ to, from }) => targets.includes(to) && !names.includes(from))
}

/**
 * Returns a route over which `peers` are sure to reject a certificate with `names`. They see another address
 * if the host is behind NAT, and look up DNS names, so nothing is sure in those cases.
 */
const rejectedRoute: (
  ...route: Parameters<typeof uncoveredRoutes>
) => HostNetwork['routes'][number] | undefined = (observed, member, names, peers) => {
  const isLookedUp = names.some((name) => name !== 'localhost' && !isIpAddress(name))
  const lacksOwnAddress = routesFrom(observed, member).some(
    ({ to, from }) => to === peerAddressOf(member) && from !== to,
  )
  if (isLookedUp || lacksOwnAddress || standInAddress(member) !== undefined) return undefined
  return uncoveredRoutes(observed, member, names, peers)[0]
}

/** Checks whether these flags make a member accept its peers from any address. */
const skipsSourceCheck = (flags: readonly EtcdFlag[]): boolean =>
  flags.some(({ name, value }) => name.endsWith('peer-skip-client-san-verification') && value !== 'false')

/**
 * Reports an address from which a member's host connects to `peers`, if its certificate would lack it. With
 * `mayMove`, the advice also offers it as the peer address. That is no help during a join: a member that
 * leaves keeps its peer URL, and one that joins may need both networks.
 */
const sourceFindings = (
  desired: Desired,
  observed: Observed,
  member: Member,
  peers: readonly Member[],
  { mayMove = false } = {},
): readonly HostFinding[] => {
  const { members, certificates, etcd } = desired
  const { dns, ips } = memberCertificateRequest({ member, members, certificates }).sans
  const route = rejectedRoute(observed, member, [...dns, ...ips], peers)
  if (route === undefined || skipsSourceCheck(etcd.args)) return []
  const move = mayMove ? `write peer=${route.from} in its line of hosts, or ` : ''
  return [
    {
      kind: 'source-address-not-in-certificate',
      problem: rejectionOf(route),
      next: `${move}add ${route.from} to certificate-sans`,
      advice: { set: { 'certificate-sans': [...certificates.sans, route.from].join() } },
    },
  ]
}

const rejectionOf = ({ to, from }: HostNetwork['routes'][number]): string =>
  `its host connects to ${to} from ${from}, and the member there would reject a certificate without that address`

/**
 * Reports members that could not connect while new ones join: `old` ones with the certificates that they have
 * now, and `coming` ones with those that they get. A learner that rejects the leader never catches up.
 */
export const joinSourceFindings = (
  desired: Desired,
  observed: Observed,
  old: readonly Member[],
  coming: readonly Member[],
): readonly Finding[] => {
  const withTls = coming.filter(({ peerUrl }) => !isPlainUrl(peerUrl))
  const ofOld = (member: Member): readonly HostFinding[] => {
    const host = hostOf(observed, member)
    const names = namesOfCertificate(host.files.peerCertificate)
    const route = rejectedRoute(observed, member, names, withTls)
    // In another tool's layout, new members get the settings of the old ones.
    const settings = serviceSettings(host)
    const isChecked = desired.layouts
      ? Boolean(settings?.value('peer-trusted-ca-file')) && !skipsSourceCheck(settings?.known ?? [])
      : !skipsSourceCheck(desired.etcd.args)
    if (route === undefined || names.length === 0 || !isChecked) return []
    const finding = { kind: 'source-address-not-in-certificate' as const, problem: rejectionOf(route) }
    if (desired.layouts)
      return [{ ...finding, next: `first have the tool that set it up add ${route.from} to its certificate` }]
    const [unasked] = sourceFindings(desired, observed, member, coming)
    return [
      unasked ?? {
        ...finding,
        next: 'first deploy with only the present members, and finish any CA rotation (ca-rotation: finish)',
        advice: {
          onlyHosts: old.map(({ address }) => address),
          set: { 'ca-rotation': 'finish' },
          isFirst: true,
        },
      },
    ]
  }
  return [
    ...old.flatMap((member) => withSubject(aboutMembers(member.name), ofOld(member))),
    ...(desired.layouts ? [] : coming).flatMap((member) =>
      withSubject(aboutMembers(member.name), sourceFindings(desired, observed, member, old)),
    ),
  ]
}

const theirAddressFindings = (member: Member, host: HostObserved): readonly HostFinding[] => {
  if (!hasAddressWords(member)) return []
  const bound = socketsOf(serviceSettings(host)?.known ?? [], 'listen-client-urls').map(
    ({ address }) => address,
  )
  const unbound =
    bound.length === 0 || bound.some(isEveryAddress)
      ? []
      : (member.listen ?? []).filter((one) => !bound.includes(one))
  const clauses = [
    ...when(unbound.length > 0, `does not listen at ${unbound.join(' and ')}`),
    ...when(
      (member.peer ?? peerAddressOf(member)) !== peerAddressOf(member),
      `has the peer URL ${member.peerUrl}`,
    ),
  ]
  return when(clauses.length > 0, {
    kind: 'adopted-addresses-differ',
    problem: `${clauses.join(', and ')}; its addresses are in the files and certificates of another tool`,
    next: `write listen= and peer= as it runs now${host.adopted && orOwnLayout(host) ? ', and to change them, first deploy with layout set to own' : ''}`,
  })
}
