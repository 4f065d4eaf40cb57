/** Reports when the members' certificates expire, from the files on their hosts. */
import type { DesiredCertificates } from '../cluster/desired.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { type Discovery, type MemberPems, tlsFilePaths } from '../cluster/places.js'
import { Failure } from '../failure.js'
import { readPublicFile } from '../host/files.js'
import { checkMemberFiles } from '../host/find-etcds.js'
import type { Site } from '../host/site.js'
import { certificatesIn, latestReissue } from '../pki/certificate.js'
import { byExpiry, type ChainExpiry, chainExpiry, daysUntil } from '../pki/expiry.js'
import { DAY_MS } from '../pki/issue.js'
import { bundleHolds, daysLeft, expiresSoon, issuerIn } from '../pki/trust.js'
import { count } from '../text.js'
import { formatTimestamp } from '../time/format.js'
import type { Run } from './run.js'

/** Reads each member's certificates and CA files. After a search, reuses the CAs that the search read. */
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
const currentPems = async (site: Site, { pems, layout, toolkit }: Discovery): Promise<MemberPems> => {
  if (!layout || typeof toolkit === 'string') return pems
  const { serverCertificate, peerCertificate } = tlsFilePaths(layout)
  const paths = [...new Set([serverCertificate, peerCertificate])].filter((path) => path !== '')
  if (paths.length === 0) return pems
  const files = await checkMemberFiles(
    site,
    toolkit.process,
    paths.map((path) => ({ kind: 'certificate', path })),
  )
  const read = (path: string): string | undefined => files.find((file) => file.path === path)?.pem
  return {
    ...pems,
    certificate: read(serverCertificate) ?? pems.certificate,
    ...(pems.peer && { peer: { ...pems.peer, certificate: read(peerCertificate) ?? '' } }),
  }
}

/** Returns a member's certificates and CA files as they were observed before the plan. */
export const observedPems = (
  { files, runBy }: HostObserved,
  discovery: Discovery | undefined,
): MemberPems => {
  // No setting refers to a certificate that etcd generated itself, so only the search has read it.
  if (discovery?.pems.selfMadeIn) return discovery.pems
  const peer = discovery?.pems.peer
  return {
    isInContainer: runBy !== undefined,
    certificate: files.serverCertificate?.text ?? '',
    ca: files.ca?.text ?? discovery?.pems.ca ?? '',
    ...(peer && { peer: { ...peer, certificate: files.peerCertificate?.text || peer.certificate } }),
  }
}

const portsOf = (member: MemberPems): readonly MemberPems[] =>
  member.peer ? [member, member.peer] : [member]

const firstExpiry = (
  members: readonly MemberPems[],
): (ChainExpiry & { readonly certificate: string }) | undefined =>
  byExpiry(
    members.flatMap(portsOf).flatMap(({ certificate, ca }) => {
      const expiry = chainExpiry(certificate, ca)
      return expiry ? { ...expiry, certificate } : []
    }),
  )[0]

/** Returns the whole days until a certificate or CA that these members use expires; undefined if unknown. */
export const certificateDaysLeft = (members: readonly MemberPems[], now: Date): number | undefined => {
  const first = firstExpiry(members)
  return first && daysUntil(first.notAfter, now)
}

/** Records the days until the first expiry, and warns if a renewal is due. */
export const noteCertificateDays = (run: Run, pems: readonly MemberPems[]): void => {
  const days = certificateDaysLeft(pems, run.startedAt)
  if (days === undefined) return
  run.progress.certificateDaysLeft = days
  const warning = expiryWarning(pems, run.inputs.desired.certificates, run.startedAt)
  if (warning !== undefined) run.ci.warning(warning)
}

/**
 * Returns the warning for the member certificate or CA that expires first; undefined if none is due. The
 * inputs affect only the advice, never the date.
 */
export const expiryWarning = (
  pems: readonly MemberPems[],
  {
    caPem,
    issuerPem = caPem,
    renewBeforeMs,
    caChange,
  }: Pick<DesiredCertificates, 'caPem' | 'issuerPem' | 'renewBeforeMs' | 'caChange'>,
  now: Date,
): string | undefined => {
  const first = firstExpiry(pems)
  if (first === undefined) return undefined
  const days = daysUntil(first.notAfter, now)
  if (days * DAY_MS >= renewBeforeMs) return undefined
  const expires =
    days < 0 ? `expired at ${formatTimestamp(first.notAfter)}` : `expires in ${count(days, 'day')}`
  const folder = pems.find(({ selfMadeIn }) => selfMadeIn)?.selfMadeIn
  if (folder !== undefined)
    return `A certificate that etcd has made itself ${expires}, and etcd does not renew it: on one member at a time, delete ${folder} and restart etcd.`
  const ca = first.ca && daysUntil(first.ca.notAfter, now) <= days ? first.ca : undefined
  const what = `${ca ? 'The CA of the members' : 'A certificate'} ${expires}`
  if (pems.some(({ isInContainer }) => isInContainer))
    return `${what}: renew it with the tool that set up the containers.`
  if (caChange?.step === 'trust')
    return `${what}: finish the change of the CA before that (ca-rotation: finish), or the members will reject each other.`
  if (ca === undefined || caChange) return `${what}: deploy with ca-cert and ca-key renews it.`
  const hasSuccessor =
    latestReissue(ca, certificatesIn(caPem), now) !== ca ||
    (issuerPem !== '' && issuerIn(first.certificate, issuerPem) === undefined && !bundleHolds(caPem, ca.pem))
  if (days < 0)
    return `${what}: run plan with a valid CA in ca-cert to get the recovery steps (docs/ca-rotation.md).`
  return hasSuccessor
    ? `${what}, and they do not use the CA certificate in ca-cert yet: run deploy, which installs it or lists the manual steps (docs/ca-rotation.md).`
    : `${what}, and their certificates with it: no deploy can renew them, so replace the CA before that (docs/ca-rotation.md).`
}

/** Replaces the advice of a failed health check if an expired certificate or CA explains its TLS errors. */
export const withExpiryAdvice = (run: Run, pems: readonly MemberPems[], error: unknown): unknown => {
  const hasExpired = (certificateDaysLeft(pems, run.startedAt) ?? 0) < 0
  if (!hasExpired || !(error instanceof Failure) || !error.facts.kinds?.includes('tls')) return error
  const sentence = expiryWarning(pems, run.inputs.desired.certificates, run.startedAt) ?? ''
  return error.withFacts({ next: sentence.charAt(0).toLowerCase() + sentence.slice(1, -1) })
}

/** Allows for a difference between the clocks of the CA and the host. */
const CLOCK_SKEW_MS = 60_000

/** Checks whether a member's chain ends at a CA that was issued after etcd started, and so is not loaded. */
export const hasUnloadedCa = (member: MemberPems, etcdStartedAt: Date): boolean =>
  portsOf(member).some(({ certificate, ca: caPem }) => {
    const ca = chainExpiry(certificate, caPem)?.ca
    return (
      ca && bundleHolds(caPem, ca.pem) && ca.notBefore.getTime() > etcdStartedAt.getTime() + CLOCK_SKEW_MS
    )
  })

/** Warns if `client-cert` expires soon, relative to its total validity. */
export const warnOfClientCertificate = (run: Run): void => {
  const { clientCert } = run.inputs.secrets
  if (!expiresSoon(clientCert, run.startedAt, run.inputs.desired.certificates.renewBeforeMs)) return
  run.ci.warning(
    `client-cert expires in ${daysLeft(clientCert, run.startedAt)} days: replace it and client-key.`,
  )
}
