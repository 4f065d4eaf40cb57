/*
 * Checks for members in several networks. A member accepts a peer only from an address in that peer's
 * certificate (etcd client/pkg/transport/listener_tls.go, checkCertSAN), and the peer's routes determine that
 * source address. A certificate must therefore cover the routes to all current and future peer addresses.
 */
import {
  allAddressesOf,
  hasAddressOptions,
  type HostNetwork,
  localAddress,
  peerAddressOf,
  alternateBindAddress,
} from '../../cluster/addresses.js'
import {
  type Desired,
  type EtcdFlag,
  stayingAndLeavingMembers,
  withMembersReplaced,
} from '../../cluster/desired.js'
import { clusterPolicy, policyAfter } from '../../cluster/layout-policy.js'
import { isIpAddress, isPlainUrl, type Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { unitFlags } from '../../etcd/flags/flags.js'
import { socketsOf, isEveryAddress } from '../../etcd/settings/in-force.js'
import { serviceSettings } from '../../etcd/settings/settings.js'
import { hasAddressesOf } from '../../etcd/unit/read-unit.js'
import { memberCertificateRequest } from '../../pki/issue.js'
import { reachabilityFindings } from '../bootstrap/bootstrap.js'
import { namesOfCertificate } from '../certificates/predicted-certificate.js'
import { unbindableFindings } from '../checks/addresses.js'
import { unresolvedNameFindings } from '../checks/names.js'
import { type HostFinding, when, withSubject } from '../findings.js'
import { aboutMembers, type Finding } from '../plan.js'
import { canMigrateLayout } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { installationOn, nextStartFlags } from '../state/installation.js'
import { isInPeerCertificate } from './new-address.js'

const routesFrom = ({ networks }: Observed, { name }: Member) =>
  networks?.find(({ member }) => member === name)?.routes ?? []

/**
 * Sets each member's `sources`: the addresses in its certificate from which its host connects to a current or
 * future peer. A renewed certificate must keep them. Addresses that the certificate lacks are never added.
 */
export const withRetainedSourceAddresses = (requested: Desired, observed: Observed): Desired => {
  if (observed.networks === undefined) return requested
  const everyone = stayingAndLeavingMembers(requested)
  const listedUrls = (observed.cluster?.members ?? []).flatMap(({ peerUrls }) => peerUrls)
  const peers = [...everyone.map(({ peerUrl }) => peerUrl), ...listedUrls].map((peerUrl) =>
    peerAddressOf({ peerUrl }),
  )
  const withSourceAddresses = (member: Member): Member => {
    const retained = routesFrom(observed, member)
      .filter(({ to, from }) => peers.includes(to) && isInPeerCertificate(observed, member, from))
      .flatMap(({ from }) => when(!allAddressesOf(member).includes(from), from))
    return retained.length === 0
      ? member
      : { ...member, sources: [...new Set([...(member.sources ?? []), ...retained])] }
  }
  return withMembersReplaced(requested, everyone.map(withSourceAddresses))
}

const getsNewAddresses = (member: Member, host: HostObserved): boolean =>
  !host.hasMemberData || !hasAddressesOf(installationOn(host).unitText, member)

/**
 * Reports problems with the members' addresses: a host lacks an address, members could not connect, or an
 * adopted member (one with another tool's unit) does not match the options `listen=` or `peer=` in `hosts`.
 * Call `withRetainedSourceAddresses` first.
 */
export const networkFindings = (desired: Desired, observed: Observed): readonly Finding[] => {
  const keepsAddresses = (member: Member): boolean =>
    !policyAfter(desired, hostOf(observed, member)).setsAddresses
  const inOurLayout = desired.members.filter((member) => !keepsAddresses(member))
  const changing = inOurLayout.filter((member) => getsNewAddresses(member, hostOf(observed, member)))
  const findingsFor = (members: readonly Member[], find: (member: Member) => readonly HostFinding[]) =>
    members.flatMap((member) => withSubject(aboutMembers(member.name), find(member)))
  const hostFindings = [
    ...unresolvedNameFindings(desired, observed),
    ...findingsFor(desired.members.filter(keepsAddresses), (member) =>
      adoptedAddressFindings(member, hostOf(observed, member)),
    ),
    ...findingsFor(inOurLayout, (member) => localListenerFindings(desired, member)),
    ...findingsFor(desired.members, (member) => bindFindings(desired, member, hostOf(observed, member))),
    ...findingsFor(changing, (member) => listenFindings(member, hostOf(observed, member))),
  ]
  if (hostFindings.length > 0 || changing.length === 0 || observed.networks === undefined) return hostFindings
  // `memberChangeFindings` checks new members, because it knows which peers remain for them to reach.
  const moving = changing.filter((member) => hostOf(observed, member).hasMemberData)
  const links = observed.links.filter(({ to }) => moving.some(({ name }) => name === to))
  return [
    ...reachabilityFindings(desired.members, { ...observed, links }),
    ...findingsFor(clusterPolicy(desired).setsCertificate ? inOurLayout : [], (member) =>
      sourceAddressFindings(desired, observed, member, desired.members, { mayMove: true }),
    ),
  ]
}

/**
 * Reports the addresses that a member could not bind, if it is new, restored, or gets other addresses.
 * Containers are never changed, and `planSetup` checks the empty hosts that join an adopted cluster.
 */
const bindFindings = (desired: Desired, member: Member, host: HostObserved): readonly HostFinding[] => {
  if (host.addresses === undefined || host.container !== undefined) return []
  const startsAnew = desired.operation === 'restore' || !host.hasMemberData
  if (!policyAfter(desired, host).setsAddresses) {
    const next = 'correct that with the tool that set it up, or give the host that address'
    return startsAnew
      ? unbindableFindings(member, host, nextStartFlags(host)).map((one) => ({ ...one, next }))
      : []
  }
  if (!(startsAnew || getsNewAddresses(member, host))) return []
  return unbindableFindings(member, host, unitFlags(desired, member) ?? [])
}

const listenFindings = (member: Member, { addresses = [] }: HostObserved): readonly HostFinding[] =>
  when(localAddress(member) !== member.address && addresses.includes(member.address), {
    kind: 'address-not-served',
    problem: `advertises ${member.address}, which its host has, and would not listen there`,
    next: `write listen=${[member.address, ...(member.listen ?? [])].join('+')} in its line of hosts`,
  })

/**
 * Reports a member in etcd-deploy's layout whose other listeners take the socket of `local-http-listener`.
 * etcd shares a socket between two schemes only if both URLs spell its address the same way.
 */
const localListenerFindings = (desired: Desired, member: Member): readonly HostFinding[] => {
  const { localHttpListener, clientPort } = desired.etcd
  if (!localHttpListener) return []
  const conflict = socketsOf(unitFlags(desired, member) ?? [], 'listen-client-urls').find(
    ({ address, port }) => port === clientPort && (isEveryAddress(address) || address === 'localhost'),
  )
  return when(conflict !== undefined, {
    kind: 'address-takes-loopback',
    problem: `would listen on ${conflict?.address === 'localhost' ? 'localhost' : 'every address'}, so local-http-listener could not have 127.0.0.1:${clientPort}`,
    next: 'name its IP addresses after listen= in its line of hosts, or set local-http-listener to false',
  })
}

/** Returns a member's routes to `peers` whose source address is not among its certificate's `names`. */
export const routesMissingFromSans = (
  observed: Observed,
  member: Member,
  names: readonly string[],
  peers: readonly Member[],
): HostNetwork['routes'] => {
  const targets = peers.filter(({ name }) => name !== member.name).map(peerAddressOf)
  return routesFrom(observed, member).filter(({ to, from }) => targets.includes(to) && !names.includes(from))
}

/**
 * Returns a route over which `peers` will certainly reject a certificate with `names`. Returns undefined if
 * that cannot be known: behind NAT the peers see another address, and they resolve DNS names themselves.
 */
const rejectedRoute: (
  ...route: Parameters<typeof routesMissingFromSans>
) => HostNetwork['routes'][number] | undefined = (observed, member, names, peers) => {
  const hasDnsName = names.some((name) => name !== 'localhost' && !isIpAddress(name))
  const lacksOwnAddress = routesFrom(observed, member).some(
    ({ to, from }) => to === peerAddressOf(member) && from !== to,
  )
  if (hasDnsName || lacksOwnAddress || alternateBindAddress(member) !== undefined) return undefined
  return routesMissingFromSans(observed, member, names, peers)[0]
}

/** Checks whether these flags make a member accept its peers from any address. */
const skipsSourceCheck = (flags: readonly EtcdFlag[]): boolean =>
  flags.some(({ name, value }) => name.endsWith('peer-skip-client-san-verification') && value !== 'false')

/**
 * Reports a source address that a member uses to reach `peers`, and that its certificate would lack. With
 * `mayMove`, the advice offers to make it the peer address. That does not help during a join: a leaving
 * member keeps its peer URL, and a joining member may need both networks.
 */
const sourceAddressFindings = (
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
      problem: describeRejection(route),
      next: `${move}add ${route.from} to certificate-sans`,
      advice: { set: { 'certificate-sans': [...certificates.sans, route.from].join() } },
    },
  ]
}

const describeRejection = ({ to, from }: HostNetwork['routes'][number]): string =>
  `its host connects to ${to} from ${from}, and the member there would reject a certificate without that address`

/**
 * Reports members that could not connect during a join: `existing` members with their current certificates,
 * and `joining` members with their planned ones. A learner that rejects the leader never catches up.
 */
export const joinSourceFindings = (
  desired: Desired,
  observed: Observed,
  existing: readonly Member[],
  joining: readonly Member[],
): readonly Finding[] => {
  const { setsAllFlags, setsCertificate } = clusterPolicy(desired)
  const tlsJoiners = joining.filter(({ peerUrl }) => !isPlainUrl(peerUrl))
  const checkExisting = (member: Member): readonly HostFinding[] => {
    const host = hostOf(observed, member)
    const names = namesOfCertificate(host.files.peerCertificate)
    const route = rejectedRoute(observed, member, names, tlsJoiners)
    // In an adopted cluster, new members get the settings of the old ones.
    const settings = serviceSettings(host)
    const checksSource = setsAllFlags
      ? !skipsSourceCheck(desired.etcd.args)
      : Boolean(settings?.value('peer-trusted-ca-file')) && !skipsSourceCheck(settings?.knownFlags ?? [])
    if (route === undefined || names.length === 0 || !checksSource) return []
    const finding = { kind: 'source-address-not-in-certificate' as const, problem: describeRejection(route) }
    if (!setsCertificate)
      return [{ ...finding, next: `first have the tool that set it up add ${route.from} to its certificate` }]
    const [missingFromInputs] = sourceAddressFindings(desired, observed, member, joining)
    return [
      missingFromInputs ?? {
        ...finding,
        next: 'first deploy with only the present members, and finish any CA rotation (ca-rotation: finish)',
        advice: {
          onlyHosts: existing.map(({ address }) => address),
          set: { 'ca-rotation': 'finish' },
          isFirst: true,
        },
      },
    ]
  }
  return [
    ...existing.flatMap((member) => withSubject(aboutMembers(member.name), checkExisting(member))),
    ...(setsCertificate ? joining : []).flatMap((member) =>
      withSubject(aboutMembers(member.name), sourceAddressFindings(desired, observed, member, existing)),
    ),
  ]
}

const adoptedAddressFindings = (member: Member, host: HostObserved): readonly HostFinding[] => {
  if (!hasAddressOptions(member)) return []
  const bound = socketsOf(serviceSettings(host)?.knownFlags ?? [], 'listen-client-urls').map(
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
    next: `write listen= and peer= as it runs now${canMigrateLayout(host) ? ', and to change them, first deploy with layout set to own' : ''}`,
  })
}
