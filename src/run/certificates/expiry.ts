/**
 * Reports when the members' certificates expire, from the files on their hosts. A member that is not at
 * etcd-deploy's own paths has a `discovery`: what a search of its host found, including its TLS files.
 */
import type { HostObserved } from '../../cluster/observed-host.js'
import { type DiscoveredMember, type MemberPems, tlsFilePaths } from '../../cluster/paths.js'
import { certificateDaysLeft, expiryProblem } from '../../health/certificate-expiry.js'
import { readPublicFile } from '../../host/files.js'
import { checkMemberFiles } from '../../host/find-etcds.js'
import type { Site } from '../../host/site.js'
import { daysLeft, expiresSoon } from '../../pki/trust.js'
import type { Run } from '../run.js'

/** Reads each member's certificates and CA files. For a discovered member, reuses the CAs already read. */
export const readMemberPems = (sites: readonly Site[]): Promise<readonly MemberPems[]> =>
  Promise.all(
    sites.map(async (site) => {
      if (site.discovery) return currentPems(site, site.discovery)
      const paths = tlsFilePaths(site.layout)
      const [certificate, ca] = await Promise.all(
        [paths.serverCertificate, paths.ca].map((path) => readPublicFile(site, path)),
      )
      return { certificate: certificate ?? '', ca: ca ?? '' }
    }),
  )

/** Reads the certificates again where possible, because a deploy may have renewed them since the search. */
const currentPems = async (
  site: Site,
  { pems, layout, toolsOrReason }: DiscoveredMember,
): Promise<MemberPems> => {
  // A string is the reason why the host has no client tools, whose privileges are needed to read the files.
  if (!layout || typeof toolsOrReason === 'string') return pems
  const { serverCertificate, peerCertificate } = tlsFilePaths(layout)
  const paths = [...new Set([serverCertificate, peerCertificate])].filter((path) => path !== '')
  if (paths.length === 0) return pems
  const files = await checkMemberFiles(
    site,
    toolsOrReason.process,
    paths.map((path) => ({ kind: 'certificate', path })),
  )
  const read = (path: string): string | undefined => files.find((file) => file.path === path)?.content
  return {
    ...pems,
    certificate: read(serverCertificate) ?? pems.certificate,
    ...(pems.peer && { peer: { ...pems.peer, certificate: read(peerCertificate) ?? '' } }),
  }
}

/** Returns a member's certificates and CA files as they were observed before the plan. */
export const observedPems = (
  { files, container }: HostObserved,
  discovery: DiscoveredMember | undefined,
): MemberPems => {
  // No setting refers to a certificate that etcd generated itself, so only the search has read it.
  if (discovery?.pems.autoTlsCertDir) return discovery.pems
  const peer = discovery?.pems.peer
  return {
    isInContainer: container !== undefined,
    certificate: files.serverCertificate?.text ?? '',
    ca: files.ca?.text ?? discovery?.pems.ca ?? '',
    ...(peer && { peer: { ...peer, certificate: files.peerCertificate?.text || peer.certificate } }),
  }
}

/** Records the days until the first expiry, and warns of a due renewal unless the health rule did. */
export const recordCertificateExpiry = (run: Run, pems: readonly MemberPems[]): void => {
  const days = certificateDaysLeft(pems, run.startedAt)
  if (days === undefined) return
  run.progress.certificateDaysLeft = days
  if (run.progress.verdict?.rules.some(({ kind }) => kind === 'certificates')) return
  const warning = expiryWarning(pems, run.desired.certificates, run.startedAt)
  if (warning !== undefined) run.ci.warning(warning)
}

export const expiryWarning = (...facts: Parameters<typeof expiryProblem>): string | undefined => {
  const problem = expiryProblem(...facts)
  return problem && `${problem.cause.charAt(0).toUpperCase()}${problem.cause.slice(1)}: ${problem.next}.`
}

/** Warns if `client-cert` expires soon, relative to its total validity. */
export const warnOfClientCertificate = (run: Run): void => {
  const { clientCert } = run.inputs.secrets
  if (!expiresSoon(clientCert, run.startedAt, run.desired.certificates.renewBeforeMs)) return
  run.ci.warning(
    `client-cert expires in ${daysLeft(clientCert, run.startedAt)} days: replace it and client-key.`,
  )
}
