/** Checks the connections between members: rejected certificates, proxies and missing peer connections. */

import { peerAddressOf } from '../../cluster/addresses.js'
import type { Desired } from '../../cluster/desired.js'
import { policyOn } from '../../cluster/layout-policy.js'
import { bareHost, isIpAddress, type Member, urlHostname } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { LinksFixedByRestart } from '../../cluster/status/peer-links.js'
import { formatVariable, proxyFor, processVariables, type Variable } from '../../etcd/settings/environment.js'
import { listensForPeersOf, runningSettings, serviceSettings } from '../../etcd/settings/settings.js'
import { listensOnlyPlain, peerCertificateUsages } from '../../etcd/settings/tls.js'
import { type CertificateFacts, readCertificate } from '../../pki/certificate.js'
import { type ExtendedUsage, splitSansByKind } from '../../pki/der.js'
import { MEMBER_USAGES } from '../../pki/issue.js'
import { isTrustedBy } from '../../pki/trust.js'
import { whyAllPeersReject } from '../../pki/verify.js'
import { isNameRejected } from '../certificates/common-name.js'
import { type HostFinding, type ManualFinding, when } from '../findings.js'
import { aboutMembers, DEPLOY_FIRST_ADVICE, type Finding } from '../plan.js'
import { hostOf } from '../state/hosts.js'
import { installationOn, nextStartFlags, peerCaOn } from '../state/installation.js'

/**
 * Checks whether a member's certificate files already cut it off from the cluster. Replacing them is then
 * safe, because etcd reads them at each handshake (client/pkg/transport/listener.go). A member is cut off if
 * its peer key or certificate is missing, broken, invalid by the clocks of the runner and all hosts, or
 * accepted by no member, or if its server certificate has expired. Returns false if in doubt.
 */
export const hasUnusableCertificate = (
  host: HostObserved,
  hosts: readonly HostObserved[],
  now: Date,
): boolean => {
  const { handshake, keyPairError } = host
  const { peerCertificate: certificate, peerKey: key } = host.files
  if (handshake?.kind === 'broken' || keyPairError !== undefined) return true
  const clocks = [now, ...hosts.map((other) => hostTime(other, now))]
  const [peerCert, serverCert] = [certificate, host.files.serverCertificate].map((file) =>
    readCertificate(file?.text ?? ''),
  )
  const { plainPorts, usesPeerPair } = installationOn(host)
  const isUnused = (port: 'client' | 'peer'): boolean => plainPorts.includes(port)
  // An expired server certificate also takes the member out of service.
  const inUse = [...when(!isUnused('peer'), peerCert), ...when(!isUnused('client'), serverCert)]
  if (inUse.some((one) => one && clocks.every((clock) => one.notAfter <= clock))) return true
  if (!usesPeerPair) return false
  // etcd does not start if a configured key pair is missing, even if no port uses it.
  if (peerCert === undefined || key === undefined) return true
  if (isUnused('peer')) return false
  if (isNameRejected(host, hosts) || clocks.every((clock) => peerCert.notBefore > clock)) return true
  const certificatePem = certificate?.text ?? ''
  // A certificate for the wrong addresses counts only if every host trusts its CA. Otherwise the member's own
  // CA file may be wrong, and a new certificate would not help.
  const isTrusted = (other: HostObserved): boolean => isTrustedBy(certificatePem, peerCaOn(other))
  if (coversNoOwnAddress(host, peerCert) && hosts.every((other) => !other.files.ca || isTrusted(other)))
    return true
  // The CAs that a process trusts are unknown if its CA file is missing or has changed since its start.
  // Assume that it trusts the certificate, so that only problems unrelated to the CA count.
  const caPems = hosts.map((other) =>
    other.files.ca === undefined || !installationOn(other).peerCa || other.process?.caChangedSince
      ? peerCert.pem
      : peerCaOn(other),
  )
  const usages = requiredPeerUsages(host, hosts)
  return whyAllPeersReject({ certificatePem, usages }, caPems, clocks) !== undefined
}

/** What to report for a member that `hasUnusableCertificate`. */
export const CERTIFICATE_UNUSABLE = {
  kind: 'certificate-unusable',
  problem: 'its certificate has expired, does not match its key, or is accepted by no member',
  next: 'run deploy, which renews it without a restart',
  advice: DEPLOY_FIRST_ADVICE,
} as const satisfies HostFinding

/** Returns the usages that a member's peer certificate needs; none if it may have no peers that verify it. */
export const requiredPeerUsages = (
  host: HostObserved,
  hosts: readonly HostObserved[],
): readonly ExtendedUsage[] => {
  if (policyOn(host).setsCertificate) return MEMBER_USAGES
  const peers = hosts.filter(({ member, hasMemberData }) => member !== host.member && hasMemberData)
  const isVerified = peers.length > 0 && peers.every((peer) => peerCaOn(peer) !== '')
  const flags = nextStartFlags(host)
  return isVerified && !listensOnlyPlain(flags, 'peer') ? peerCertificateUsages(flags) : []
}

export const coversAddress = ({ x509 }: CertificateFacts, address: string): boolean =>
  (isIpAddress(address) ? x509.checkIP(address) : x509.checkHost(address)) !== undefined

/** False for an adopted member, whose peers may dial a name that is only in the member list. */
const coversNoOwnAddress = (host: HostObserved, certificate: CertificateFacts): boolean => {
  // `names` marks a certificate that an earlier step has yet to issue, whose text is only a placeholder.
  if (!policyOn(host).setsAddresses || 'names' in (host.files.peerCertificate ?? {})) return false
  const urls = serviceSettings(host)?.urls(
    'initial-advertise-peer-urls',
    'listen-peer-urls',
    'advertise-client-urls',
  )
  const names = (urls ?? []).map((url) => bareHost(urlHostname(url)))
  return names.length > 0 && !names.some((name) => coversAddress(certificate, name))
}

/** Returns the source addresses that peers have rejected, and that the member's certificate still lacks. */
export const uncoveredSourceAddresses = ({ files, rejectedFrom = [] }: HostObserved): readonly string[] => {
  const { ips = [] } = readCertificate(files.peerCertificate?.text ?? '')?.sans ?? {}
  return splitSansByKind(rejectedFrom).ips.filter((address) => !ips.includes(address))
}

/** Returns the time that the host's clock shows when the runner's shows `now`. */
const hostTime = ({ clockSkewMs }: HostObserved, now: Date): Date => new Date(now.getTime() + clockSkewMs)

/**
 * Returns the running peers to which this member has no outgoing connection; none if it does not report its
 * connections.
 */
export const unreachedPeers = (desired: Desired, observed: Observed, member: Member): readonly Member[] => {
  const { connectedPeerIds } = hostOf(observed, member)
  if (connectedPeerIds === undefined || observed.cluster === undefined) return []
  const { members: listed, statuses } = observed.cluster
  const isUp = ({ name }: Member): boolean =>
    statuses?.some((status) => status.member === name) ??
    hostOf(observed, { ...member, name }).service.activeState === 'active'
  return desired.members.filter((other) => {
    const id = listed.find(({ name }) => name === other.name)?.id
    return other.name !== member.name && id !== undefined && isUp(other) && !connectedPeerIds.includes(id)
  })
}

/** Returns the variable, if any, that sends the member's connections to one of `others` through a proxy. */
const peerProxyVariable = (
  observed: Observed,
  member: Member,
  others: readonly Member[],
): Variable | undefined => {
  const { environment } = hostOf(observed, member)
  const variables = (environment && processVariables(environment)) ?? []
  return others.flatMap(({ peerUrl }) => {
    const port = Number(/:(\d+)$/.exec(peerUrl)?.[1])
    return proxyFor(variables, { address: peerAddressOf({ peerUrl }), port }) ?? []
  })[0]
}

/**
 * Returns a reason to restart a member that has a proxy variable for peers that it does not reach. The
 * restart unsets the variable, so there is no reason with `keep-proxy`.
 */
export const proxyReasons = (desired: Desired, observed: Observed, member: Member): readonly string[] => {
  if (desired.etcd.keepProxy) return []
  const unreached = unreachedPeers(desired, observed, member)
  const proxy = peerProxyVariable(observed, member, unreached)
  return proxy === undefined
    ? []
    : [`runs with ${formatVariable(proxy)}, and has no outgoing connection to ${namesWithCommas(unreached)}`]
}

/**
 * Returns which connections a restart of the member repairs: `both-ways` if it still listens at an old
 * address, `outgoing` if a proxy blocks its own, otherwise undefined.
 */
export const linksFixedByRestartOf = (
  desired: Desired,
  observed: Observed,
  member: Member,
): LinksFixedByRestart | undefined => {
  const settings = runningSettings(hostOf(observed, member))
  if (settings !== undefined && !listensForPeersOf(settings, member)) return 'both-ways'
  return proxyReasons(desired, observed, member).length > 0 ? 'outgoing' : undefined
}

/** Returns no warning if the member is restarted because of the proxy (see `proxyReasons`). */
export const proxyWarnings = (desired: Desired, observed: Observed, member: Member): readonly string[] => {
  if (proxyReasons(desired, observed, member).length > 0) return []
  const proxy = peerProxyVariable(
    observed,
    member,
    desired.members.filter(({ name }) => name !== member.name),
  )
  if (proxy === undefined) return []
  const outlook = desired.etcd.keepProxy
    ? 'it stays because keep-proxy is set'
    : 'its next restart removes the variable'
  return [
    `${member.name} runs with ${formatVariable(proxy)}: connections to its peers are made through that proxy; ${outlook}`,
  ]
}

/**
 * Reports members without a connection to a running peer, which could lose the leader during a restart.
 * `fixedByRestart` lists the members whose restart will repair their connections. Such a member needs a
 * connection in only one direction, and none to another such member. Members in `exempt` are not checked, for
 * example because they get a new certificate first.
 */
export const linkFindings = (
  desired: Desired,
  observed: Observed,
  fixedByRestart: ReadonlyMap<string, LinksFixedByRestart>,
  exempt: readonly string[] = [],
): readonly Finding[] => {
  const withUncoveredSource = desired.members.flatMap(({ name }) =>
    when(uncoveredSourceAddresses(hostOf(observed, { name })).length > 0, name),
  )
  const unreached = new Map(
    desired.members.map((member) => [member.name, unreachedPeers(desired, observed, member)]),
  )
  const isUnreached = (from: string, to: string): boolean =>
    unreached.get(from)?.some(({ name }) => name === to) ?? false
  return desired.members.flatMap(({ name }) => {
    const others = (unreached.get(name) ?? []).filter((other) => {
      if (exempt.includes(name) || exempt.includes(other.name)) return false
      // The peer whose certificate lacks its source address gets the finding.
      const isOtherAtFault = withUncoveredSource.includes(other.name) && !withUncoveredSource.includes(name)
      if (isOtherAtFault && unreached.get(other.name)?.length) return false
      const [isFixed, isOtherFixed] = [fixedByRestart.has(name), fixedByRestart.has(other.name)]
      if (isFixed && isOtherFixed) return false
      return isUnreached(other.name, name) || !(isFixed || fixedByRestart.get(other.name) === 'both-ways')
    })
    if (others.length === 0) return []
    return {
      kind: 'peer-link-missing',
      about: aboutMembers(name),
      problem: `has no outgoing connection to ${namesWithCommas(others)}`,
      next: LINK_ADVICE,
      ...rejectedSourceCause(hostOf(observed, { name })),
    }
  })
}

/**
 * Explains a missing connection if peers reject the member's source address. Returns fields that override
 * those of a more general finding, or {} if this is not the cause.
 */
export const rejectedSourceCause = (host: HostObserved): Partial<ManualFinding> => {
  const from = uncoveredSourceAddresses(host).join(', ')
  return from === ''
    ? {}
    : {
        kind: 'source-address-rejected',
        problem: `connects to the other members from ${from}, and they reject it because its certificate does not cover that address`,
        next: `add ${from} to certificate-sans, or have its host use the address in hosts as its source`,
      }
}

const LINK_ADVICE =
  'search its journal for "dial"; check firewalls and routes to their peer port, and whether its environment sets a proxy'

const namesWithCommas = (members: readonly Member[]): string => members.map(({ name }) => name).join(', ')
