/** What one member of another tool needs on its way from plain HTTP to TLS. */
import { type EtcdFlag, lastFlag } from '../../cluster/desired.js'
import { type Member, withScheme } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { addedTlsDir, tlsFilePaths } from '../../cluster/paths.js'
import type { TargetState } from '../../cluster/target.js'
import { isEveryAddress, socketsIn } from '../../etcd/settings/in-force.js'
import { memoizeByObject } from '../../etcd/settings/settings.js'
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
import { type AdoptedMember, startOf } from './adopted.js'

/** Returns the settings of an adopted member's next start, with this action's drop-in. */
export const startFlagsOf = memoizeByObject(
  (host: AdoptedMember): readonly EtcdFlag[] => foreignSettings(startOf(host)).known,
)

export const addedTlsFiles = ({ adopted }: AdoptedMember) =>
  tlsFilePaths({ caDir: addedTlsDir(adopted.layout.serviceName) })

const usesAddedTlsFiles = (host: AdoptedMember): boolean =>
  startFlagsOf(host).some(({ value }) => value === addedTlsFiles(host).serverCertificate)

/** Checks whether a member must get these files. Once a port uses them, only a renewal replaces them. */
export const needsTlsFiles = (host: AdoptedMember): boolean =>
  !usesAddedTlsFiles(host) && portsWithoutCertificate(startFlagsOf(host)).length > 0

/**
 * Returns what a member's drop-in must add for the step of `desired`; undefined without a step, or if the
 * member serves no plain HTTP. A port that has a certificate keeps it.
 */
export const tlsRequestFor = (
  { tlsStep: step, etcdUser }: TargetState,
  host: AdoptedMember,
): TlsRequest | undefined => {
  if (step === undefined) return undefined
  const settings = startFlagsOf(host)
  if (!servesPlainClients(settings) && !servesPlainPeers(settings)) return undefined
  const { ca, serverCertificate, serverKey } = addedTlsFiles(host)
  const files = portsWithoutCertificate(settings).flatMap((prefix) => [
    { name: `${prefix}cert-file`, value: serverCertificate },
    { name: `${prefix}key-file`, value: serverKey },
    { name: `${prefix}trusted-ca-file`, value: ca },
    ...when(prefix === 'peer-', { name: 'peer-client-cert-auth', value: 'true' }),
  ])
  // The trusted CA alone makes etcd demand a certificate. This flag also makes its name a user. Beside plain
  // HTTP, the JSON gateway would lend the member's name to anybody. With passwords, it would reject every
  // client whose certificate has a name (server/embed/serve.go, ServeHTTP).
  const namesUsers =
    step === 'close' && etcdUser === undefined && lastFlag(settings, 'cert-file') === serverCertificate
  return { step, flags: [...files, ...when(namesUsers, { name: 'client-cert-auth', value: 'true' })] }
}

/**
 * Returns a new member's flags as the other tool's own files must have them: with plain HTTP on each port
 * whose certificate only the drop-in of `model` names. Like the others, it can then start without that.
 */
export const withoutAddedTls = (model: AdoptedMember, flags: readonly EtcdFlag[]): readonly EtcdFlag[] => {
  if (!usesAddedTlsFiles(model)) return flags
  const start = startOf(model)
  const theirs = ({ path }: TextFile): boolean => !isOurOverrideFile({ path })
  const files = { units: start.units.filter(theirs), configs: start.configs?.filter(theirs) }
  const ports = portsWithoutCertificate(foreignSettings(start, files).known)
  const names = ports.flatMap((prefix) =>
    prefix === ''
      ? ['listen-client-urls', 'advertise-client-urls']
      : ['listen-peer-urls', 'initial-advertise-peer-urls'],
  )
  const plain = (urls: string): string =>
    [...new Set(urls.split(',').map((url) => withScheme(url, 'http')))].join()
  return flags.map(({ name, value }) => ({ name, value: names.includes(name) ? plain(value) : value }))
}

/** Requests a member's first certificate, which also covers each name and address in its URLs. */
export const firstCertificateRequest = (
  { certificates }: TargetState,
  member: Member,
  host: AdoptedMember,
): CertificateRequest => {
  const urls = urlsInEffect(
    startFlagsOf(host),
    'advertise-client-urls',
    'initial-advertise-peer-urls',
    'listen-client-urls',
    'listen-peer-urls',
  )
  const own = socketsIn(urls.join()).flatMap(({ address }) => (isEveryAddress(address) ? [] : address))
  const sans = [...own, ...certificates.sans]
  return memberCertificateRequest({
    member,
    members: [member],
    certificates: { ...certificates, mode: 'per-member', sans },
  })
}

/**
 * Forecasts a member whose ports without a certificate have got the added files. The issuer's certificate
 * stands in for the member's, and `names` marks it as foreseen.
 */
export const withAddedTlsFiles = (host: AdoptedMember, { certificates }: TargetState): HostObserved => {
  const { caPem, issuerPem = caPem, subject } = certificates
  const { layout } = host.adopted
  const paths = addedTlsFiles(host)
  const file = (path: string, text: string) => ({ path, text, mode: '644', owner: 'root', group: 'root' })
  const ca = file(paths.ca, caPem)
  const certificate = { ...file(paths.serverCertificate, issuerPem), names: '', subject }
  const key = { ...file(paths.serverKey, ''), mode: '600', owner: layout.serviceUser }
  const ports = portsWithoutCertificate(startFlagsOf(host))
  const forPeers = ports.includes('peer-')
  const added = {
    ...(ports.includes('') && { ca, serverCertificate: certificate, serverKey: key }),
    ...(forPeers && { peerCertificate: certificate, peerKey: key }),
  }
  const files = { ...layout.adopted!.files, ...added, ...(forPeers && { peerCa: ca }) }
  const caDir = ports.includes('') ? addedTlsDir(layout.serviceName) : layout.caDir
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
