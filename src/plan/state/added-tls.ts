/**
 * The files and flags that an adopted member (one that another tool installed) needs to migrate from plain
 * HTTP to TLS. A port is identified by the prefix of its flags: `peer-`, or an empty one for clients.
 */
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import { type Member, withScheme } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { adoptedTlsDir, tlsFilePaths } from '../../cluster/paths.js'
import type { TargetState } from '../../cluster/target.js'
import { isEveryAddress, socketsIn } from '../../etcd/settings/in-force.js'
import {
  portsWithoutCertificate,
  servesPlainClients,
  servesPlainPeers,
  type TlsRequest,
  urlsInEffect,
} from '../../etcd/settings/tls.js'
import { foreignSettings, isOurOverrideFile, type TextFile } from '../../etcd/unit/foreign-start.js'
import { type CertificateRequest, memberCertificateRequest } from '../../pki/issue.js'
import { when } from '../findings.js'
import { type AdoptedMember, startConfigOf, isAdopted } from './adopted.js'
import { nextStartFlags } from './installation.js'

export const addedTlsFiles = ({ adopted }: AdoptedMember) =>
  tlsFilePaths({ caDir: adoptedTlsDir(adopted.layout.serviceName) })

const usesAddedTlsFiles = (host: AdoptedMember): boolean =>
  nextStartFlags(host).some(({ value }) => value === addedTlsFiles(host).serverCertificate)

/** Checks whether a member needs the added TLS files. Once a port uses them, only a renewal replaces them. */
export const needsTlsFiles = (host: HostObserved): host is AdoptedMember =>
  isAdopted(host) && !usesAddedTlsFiles(host) && portsWithoutCertificate(nextStartFlags(host)).length > 0

/**
 * Returns what our systemd drop-in must add for a step of the migration: `listen` adds a TLS listener for
 * clients, `peers` moves the peers to TLS, and `close` ends plain HTTP. Undefined without a step, or if the
 * member serves no plain HTTP. A port that has a certificate keeps it.
 */
export const tlsRequestFor = (
  { tlsStep: step, etcdUser }: TargetState,
  host: AdoptedMember,
): TlsRequest | undefined => {
  if (step === undefined) return undefined
  const settings = nextStartFlags(host)
  if (!servesPlainClients(settings) && !servesPlainPeers(settings)) return undefined
  const { ca, serverCertificate, serverKey } = addedTlsFiles(host)
  const files = portsWithoutCertificate(settings).flatMap((prefix) => [
    { name: `${prefix}cert-file`, value: serverCertificate },
    { name: `${prefix}key-file`, value: serverKey },
    { name: `${prefix}trusted-ca-file`, value: ca },
    ...when(prefix === 'peer-', { name: 'peer-client-cert-auth', value: 'true' }),
  ])
  // A trusted CA is enough to make etcd require a client certificate. `client-cert-auth` also makes the
  // certificate's common name the etcd user. While plain HTTP is served, the JSON gateway would then let
  // anybody act under the member's name. With passwords, it would reject every client whose certificate has a
  // common name (server/embed/serve.go, ServeHTTP).
  const usesCertificateAuth =
    step === 'close' && etcdUser === undefined && lastFlag(settings, 'cert-file') === serverCertificate
  return {
    step,
    flags: [...files, ...when(usesCertificateAuth, { name: 'client-cert-auth', value: 'true' })],
  }
}

/**
 * Returns a new member's flags for the other tool's own files. Each port whose certificate is set only in the
 * drop-in of `existing`, the member that the new one copies, gets plain HTTP, so that the new member, like
 * the others, can start without the drop-in.
 */
export const withoutDropInTls = (
  existing: AdoptedMember,
  flags: readonly EtcdFlag[],
): readonly EtcdFlag[] => {
  if (!usesAddedTlsFiles(existing)) return flags
  const start = startConfigOf(existing)
  const isOtherToolFile = ({ path }: TextFile): boolean => !isOurOverrideFile({ path })
  const files = {
    units: start.units.filter(isOtherToolFile),
    configs: start.configs?.filter(isOtherToolFile),
  }
  const ports = portsWithoutCertificate(foreignSettings(start, files).knownFlags)
  const names = ports.flatMap((prefix) =>
    prefix === ''
      ? ['listen-client-urls', 'advertise-client-urls']
      : ['listen-peer-urls', 'initial-advertise-peer-urls'],
  )
  const withPlainHttp = (urls: string): string =>
    [...new Set(urls.split(',').map((url) => withScheme(url, 'http')))].join()
  return flags.map(({ name, value }) => ({
    name,
    value: names.includes(name) ? withPlainHttp(value) : value,
  }))
}

/** Requests a member's first certificate, which also covers each name and address in its URLs. */
export const firstCertificateRequest = (
  { certificates }: TargetState,
  member: Member,
  host: AdoptedMember,
): CertificateRequest => {
  const urls = urlsInEffect(
    nextStartFlags(host),
    'advertise-client-urls',
    'initial-advertise-peer-urls',
    'listen-client-urls',
    'listen-peer-urls',
  )
  const urlAddresses = socketsIn(urls.join()).flatMap(({ address }) =>
    isEveryAddress(address) ? [] : address,
  )
  const sans = [...urlAddresses, ...certificates.sans]
  return memberCertificateRequest({
    member,
    members: [member],
    certificates: { ...certificates, mode: 'per-member', sans },
  })
}

/**
 * Predicts a member's facts once its ports without a certificate have the added TLS files. The issuer's
 * certificate is a placeholder for the member's. Only a predicted certificate has the field `names`.
 */
export const withAddedTlsFiles = (host: AdoptedMember, { certificates }: TargetState): HostObserved => {
  const { caPem, issuerPem = caPem, subject } = certificates
  const { layout } = host.adopted
  const paths = addedTlsFiles(host)
  const file = (path: string, text: string) => ({ path, text, mode: '644', owner: 'root', group: 'root' })
  const ca = file(paths.ca, caPem)
  const certificate = { ...file(paths.serverCertificate, issuerPem), names: '', subject }
  const key = { ...file(paths.serverKey, ''), mode: '600', owner: layout.serviceUser }
  const ports = portsWithoutCertificate(nextStartFlags(host))
  const forPeers = ports.includes('peer-')
  const added = {
    ...(ports.includes('') && { ca, serverCertificate: certificate, serverKey: key }),
    ...(forPeers && { peerCertificate: certificate, peerKey: key }),
  }
  const files = { ...layout.adopted!.files, ...added, ...(forPeers && { peerCa: ca }) }
  const caDir = ports.includes('') ? adoptedTlsDir(layout.serviceName) : layout.caDir
  return {
    ...host,
    files: { ...host.files, ...added },
    adopted: {
      ...host.adopted,
      layout: { ...layout, caDir, adopted: { ...layout.adopted!, files } },
      ...(forPeers && { peerCaPem: caPem }),
    },
  }
}
