/** Checks that a change of CAs or certificates leaves the members trusting each other at every moment. */
import { layoutOf } from '../../cluster/desired.js'
import { policyOf } from '../../cluster/layout-policy.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { tlsFilePaths } from '../../cluster/paths.js'
import type { TargetCertificates, TargetState } from '../../cluster/target.js'
import { writeBundle } from '../../pki/ca-bundle.js'
import { type CertificateFacts, isSameCa } from '../../pki/certificate.js'
import { formatName } from '../../pki/der.js'
import { chainExpiry } from '../../pki/expiry.js'
import {
  sameCaBundle,
  bundleContains,
  caNames,
  casMissingFrom,
  issuerIn,
  isTrustedBy,
  trustedCasAbove,
} from '../../pki/trust.js'
import { aboutMembers, type Finding } from '../plan.js'
import { expiredCaAdvice } from './outdated-ca.js'

/**
 * The result of checking whether CAs and certificates can change while members run with old and new files
 * side by side.
 */
export interface TrustCheck {
  /** Every running member trusts the CA that new certificates would come from. */
  readonly mayRenew: boolean
  /** The advice for a member that needs a new certificate while none may be issued. */
  readonly remedy: string
  readonly findings: readonly Finding[]
  readonly notes: readonly string[]
  /** One warning for each removed CA whose clients keep their access. */
  readonly removedCaWarnings: readonly string[]
  /** The name of the CA that signs, if `ca-cert` also has another from which members have certificates. */
  readonly nextIssuer: string | undefined
}

/** Returns the CAs that may sign new certificates. Without `ca-key`, a plan does not know which one will. */
const signingCas = ({ caPem, issuerPem, caChange }: TargetCertificates): string =>
  issuerPem ?? writeBundle(casMissingFrom(caPem, caChange?.oldPem ?? ''))

/** Checks whether a member has a trusted certificate, and a new one would come from another CA. */
export const hasOtherIssuer = (certificates: TargetCertificates, { files }: HostObserved): boolean => {
  const file = files.serverCertificate
  // A certificate with `names` is one that an earlier step of this run will have issued.
  if (file === undefined || 'names' in file) return false
  return (
    issuerIn(file.text, signingCas(certificates)) === undefined && isTrustedBy(file.text, certificates.caPem)
  )
}

/**
 * Returns whether certificates may be renewed now, and who a rollout of `ca-cert` would lock out: findings
 * for members, and notes for clients. etcd reads its CA file once, and its certificate at every handshake
 * (client/pkg/transport/listener.go). So a CA is never removed while members have certificates from it, and a
 * new CA signs only once every member trusts it.
 */
export const checkTrust = (
  desired: TargetState,
  allHosts: readonly HostObserved[],
  now: Date,
): TrustCheck => {
  const { certificates, layout } = desired
  const wantedCas = certificates.caPem
  const hosts = allHosts.filter((host) => !isDownWithForeignCa(host, allHosts))
  const presentCas = hosts.map(({ files }) => files.ca?.text ?? '')
  const inOurLayout = hosts.filter(({ member: name }) => policyOf(layoutOf(desired, { name })).setsCa)
  const isCaChanging =
    wantedCas !== '' && !inOurLayout.every(({ files }) => sameCaBundle(files.ca?.text ?? '', wantedCas))
  const issuer = certificates.issuerPem ?? wantedCas
  const mayRenew = hosts.every(
    ({ files, process }) => bundleContains(files.ca?.text ?? '', issuer) && process?.caChangedSince !== true,
  )
  const rejectedHosts = hosts.filter(({ files }) => {
    const leaf = files.peerCertificate?.text ?? ''
    // A certificate that no member trusts now is no worse off afterwards.
    return isCaChanging && presentCas.some((ca) => isTrustedBy(leaf, ca)) && !isTrustedBy(leaf, wantedCas)
  })
  const acceptedCas = removedButAccepted(desired, inOurLayout, now)
  const droppedCas = isCaChanging ? presentCas.flatMap((ca) => casMissingFrom(ca, wantedCas)) : []
  const lockedOut = droppedCas.filter((one) => !acceptedCas.some(({ ca }) => isSameCa(ca, one)))
  return {
    mayRenew,
    // Members that reject each other cannot be restarted one at a time with another CA file.
    remedy: haveAllIssuersExpired(hosts, now)
      ? `the members' CA has expired: ${expiredCaAdvice(layout.serviceName, tlsFilePaths(layout).ca)}`
      : 'set ca-cert and ca-key to a CA that all members trust',
    findings: rejectedHosts.map(({ member }) => ({
      kind: 'ca-still-in-use',
      about: aboutMembers(member),
      problem:
        'its certificate comes from a CA that is not in ca-cert: members that have read the new CA would reject it, and the others reject certificates from the new CA',
      next: 'put both the old and the new CA in ca-cert and deploy once; then take the old one out again, so that the change pauses until you have prepared the clients and set ca-rotation to finish',
    })),
    notes:
      rejectedHosts.length > 0
        ? []
        : caNames(writeBundle(lockedOut)).map(
            (name) => `clients with a certificate from ${name} are rejected once their member is restarted`,
          ),
    removedCaWarnings: [...new Set(acceptedCas.map(describeStillAccepted))],
    nextIssuer:
      certificates.caChange === undefined && inOurLayout.some((host) => hasOtherIssuer(certificates, host))
        ? caNames(signingCas(certificates)).join(' or ')
        : undefined,
  }
}

/** A CA that is removed from the CA file, but whose clients are still accepted through the CAs `above` it. */
interface AcceptedCa {
  readonly ca: CertificateFacts
  readonly above: readonly CertificateFacts[]
}

const removedButAccepted = (
  { certificates: { caPem, caChange } }: TargetState,
  hosts: readonly HostObserved[],
  now: Date,
): readonly AcceptedCa[] => {
  // Until the last step of a rotation, `caPem` includes the old CAs.
  const remainingCas = writeBundle(casMissingFrom(caPem, caChange?.oldPem ?? ''))
  return hosts.flatMap(({ files: { ca: file } }) =>
    casMissingFrom(file?.text ?? '', remainingCas)
      .map((ca) => ({ ca, above: trustedCasAbove(ca, file?.text ?? '', remainingCas) }))
      .filter(({ ca, above }) => above.length > 0 && ca.notAfter > now),
  )
}

const describeStillAccepted = ({ ca, above }: AcceptedCa): string => {
  const parents = caNames(writeBundle(above)).join(' and ')
  return (
    `removing ${formatName(ca.subject)} does not lock out its clients, because members accept every CA below ${parents}; ` +
    `to lock them out, set ca-cert to a new intermediate CA alone, without ${parents}, and deploy with ca-rotation: finish`
  )
}

const haveAllIssuersExpired = (hosts: readonly HostObserved[], now: Date): boolean => {
  const issuers = hosts.flatMap(
    ({ files }) => chainExpiry(files.peerCertificate?.text ?? '', files.ca?.text ?? '')?.ca ?? [],
  )
  return issuers.length > 0 && issuers.every(({ notAfter }) => notAfter < now)
}

/**
 * Checks whether a member is down while another runs, and neither trusts nor is trusted by any other member.
 * Its CA does not count as in use, because a restart replaces it.
 */
const isDownWithForeignCa = (host: HostObserved, hosts: readonly HostObserved[]): boolean => {
  const others = hosts.filter((other) => other !== host)
  const accepts = ({ files }: HostObserved, leaf: HostObserved): boolean =>
    isTrustedBy(leaf.files.peerCertificate?.text ?? '', files.ca?.text ?? '')
  return (
    host.service.activeState !== 'active' &&
    host.files.ca !== undefined &&
    others.some((other) => other.service.activeState === 'active') &&
    others.every((other) => other.files.ca !== undefined && !accepts(other, host) && !accepts(host, other))
  )
}
