/**
 * Plans the certificate renewals of an adopted member (one that another tool installed). A certificate is
 * renewed in place if it is due or lacks a usage that peers require, and the run can sign it, or if an
 * input requests a change. CA files never change. A "pair" is a key and its certificate.
 */
import { peerAddressOf } from '../../cluster/addresses.js'
import { type Desired, isInputSet } from '../../cluster/desired.js'
import type { FileAtPath } from '../../cluster/facts/files.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import { caFilePaths } from '../../cluster/paths.js'
import { type CertificateFacts, certificatesIn, isSameCa, readCertificate } from '../../pki/certificate.js'
import { formatName } from '../../pki/der.js'
import { type CertificateRequest, MEMBER_USAGES } from '../../pki/issue.js'
import { requestLike, whyNotReissuable } from '../../pki/reissue.js'
import { differencesFromRequest, reviewUsages, reviewValidity } from '../../pki/review.js'
import { isFromSameAuthority, issuerIn, isTrustedBy } from '../../pki/trust.js'
import { reviewReissuedCas } from '../certificates/outdated-ca.js'
import { coversAddress, requiredPeerUsages } from '../checks/links.js'
import { type HostFinding, when } from '../findings.js'
import { migrationAdviceSuffix } from '../state/adopted.js'
import { installationOn, peerCaOn } from '../state/installation.js'

/** The key and certificate of the client port (`server`) or of the peer port. Both may be the same files. */
interface FoundKeyPair {
  readonly role: 'server' | 'peer'
  readonly certificate: FileAtPath
  readonly key: FileAtPath
  readonly leaf: CertificateFacts
  /** The CA file of its port. */
  readonly caPem: string
}

export interface PairRenewal extends FoundKeyPair {
  readonly request: CertificateRequest
}

export interface AdoptedRenewal {
  readonly pairs: readonly PairRenewal[]
  /** The reasons for `pairs`. */
  readonly renewalReasons: readonly string[]
  readonly findings: readonly HostFinding[]
  readonly notes: readonly string[]
  readonly warnings: readonly string[]
}

/**
 * Predicts an adopted member's TLS files after a renewal. Only a predicted certificate has the field `names`,
 * so adding it marks both as newly issued. Their old text stays, because the CA is the same.
 */
export const withPredictedRenewal = (files: HostObserved['files']): HostObserved['files'] => {
  const asRenewed = (file: FileAtPath | undefined) => file && { ...file, names: '' }
  return {
    ...files,
    serverCertificate: asRenewed(files.serverCertificate),
    peerCertificate: asRenewed(files.peerCertificate),
  }
}

/** Omits a pair that is missing or unreadable, or that an earlier step of the run will have issued. */
const keyPairsOf = (host: HostObserved): readonly FoundKeyPair[] =>
  (['server', 'peer'] as const).flatMap((role) => {
    const [certificate, key] = [host.files[`${role}Certificate`], host.files[`${role}Key`]]
    const leaf = readCertificate(certificate?.text ?? '')
    const caPem = (role === 'peer' ? peerCaOn(host) : host.files.ca?.text) ?? ''
    const isPredicted = certificate !== undefined && 'names' in certificate
    return certificate && key && leaf && !isPredicted ? [{ role, certificate, key, leaf, caPem }] : []
  })

const renewalRequestFor = (desired: Desired, { leaf }: FoundKeyPair): CertificateRequest => {
  const { sans, subject, key } = desired.certificates
  return {
    ...requestLike(leaf, { add: isInputSet(desired, 'certificate-sans') ? sans : [] }),
    ...(isInputSet(desired, 'certificate-subject') && { subject }),
    ...(isInputSet(desired, 'certificate-key') && { key }),
  }
}

const sharesKeyWithOthers = ({ leaf }: FoundKeyPair, others: readonly HostObserved[]): boolean =>
  others.flatMap(keyPairsOf).some((other) => other.leaf.x509.publicKey.equals(leaf.x509.publicKey))

/** Returns one clause for each way in which a key and its certificate differ from the inputs that are set. */
const requestedChanges = (desired: Desired, pair: FoundKeyPair, others: readonly HostObserved[]) => {
  const request = renewalRequestFor(desired, pair)
  const key = isInputSet(desired, 'certificate-key') ? pair.leaf.key : request.key
  const wantsUniqueKey = isInputSet(desired, 'certificate-mode') && desired.certificates.mode === 'per-member'
  return [
    ...differencesFromRequest({ ...pair.leaf, key }, request),
    ...when(wantsUniqueKey && sharesKeyWithOthers(pair, others), 'has the same key as another member'),
  ]
}

/**
 * Returns why a key and its certificate cannot be replaced safely, or what else a renewal would break, as a
 * clause; undefined if they can be replaced.
 */
const whyPairNotReplaceable = (
  { certificate, key, leaf }: FoundKeyPair,
  host: HostObserved,
): string | undefined => {
  const { foundLayout } = installationOn(host)
  const caPaths = foundLayout ? caFilePaths(foundLayout) : []
  if (/\p{Cc}/u.test(certificate.path + key.path)) return 'has a control character in its path'
  if ([key.path, ...caPaths].includes(certificate.path)) return 'is also its key file or CA file'
  if (certificate.obstacle === 'content') return 'is in one file with a private key'
  if (key.obstacle === 'content') return `has no PEM key in ${key.path}`
  const linked = [certificate, key].find(({ obstacle }) => obstacle === 'link')
  if (linked) return `depends on a link at ${linked.path} that users other than root can change`
  const sharesKey = keyPairsOf(host).some(
    (other) => other.leaf.pem !== leaf.pem && other.leaf.x509.publicKey.equals(leaf.x509.publicKey),
  )
  return sharesKey ? 'shares its key with the certificate of the other port' : undefined
}

/**
 * Returns why this run cannot renew a key and its certificate, and what to do; undefined if it can. If an
 * input requests the renewal (`isRequested`), a run that only plans does not need to be able to sign.
 */
const renewalObstacle = (desired: Desired, pair: FoundKeyPair, host: HostObserved, isRequested: boolean) => {
  const why = whyNotReissuable(pair.leaf) ?? whyPairNotReplaceable(pair, host)
  if (why !== undefined) return { why: `it ${why}`, next: 'renew it with the tool that issued it' }
  const blocked = [pair.certificate, pair.key].find(({ obstacle }) => obstacle === 'name-taken')
  if (blocked) {
    const name = `.etcd-deploy-${desired.layout.serviceName}`
    return {
      why: `${name} beside ${blocked.path} is not a private directory owned by root`,
      next: 'remove it',
    }
  }
  if (desired.certificates.issuerPem === undefined && !(isRequested && desired.mode === 'plan')) {
    return { why: 'this run cannot sign', next: 'set ca-key or ca-sign-command' }
  }
  return isFromSameAuthority(pair.certificate.text, desired.certificates, pair.caPem)
    ? undefined
    : {
        why: `it comes from another CA (${formatName(pair.leaf.issuer)})`,
        next: 'run again with that CA in ca-cert and ca-key',
        needsOtherRun: true,
      }
}

/**
 * Reports each CA in `ca-cert` that no chain connects with an adopted member's CA files or certificates.
 * Reports nothing if none of those is readable.
 */
const unrelatedCaFindings = (
  { certificates: { caPem } }: Desired,
  host: HostObserved,
): readonly HostFinding[] => {
  const trusted = [host.files.ca?.text, peerCaOn(host)].join('\n')
  const present = certificatesIn(
    [trusted, ...keyPairsOf(host).map(({ certificate }) => certificate.text)].join('\n'),
  )
  const unknown = certificatesIn(caPem).filter(
    (ca) =>
      !isTrustedBy(ca.pem + caPem, trusted) &&
      !present.some((one) => isSameCa(one, ca) || isTrustedBy(one.pem + caPem, ca.pem)),
  )
  return (present.length === 0 ? [] : unknown).map(({ subject }) => ({
    kind: 'adopted-ca-differs',
    problem: `it does not trust ${formatName(subject)} from ca-cert, and the CA files of an adopted cluster are never changed`,
    next: 'set ca-cert to the CA that it trusts; to rotate the CA, first deploy with that one and layout set to own',
    advice: { asBefore: ['ca-cert', 'ca-key'] },
  }))
}

/** `isSharedAfter` is whether other members have the same key after this run. */
const keyWarnings = (
  desired: Desired,
  host: HostObserved,
  pair: FoundKeyPair,
  isSharedAfter: boolean,
): readonly string[] => {
  const { path, mode } = pair.key
  const wantsShared = isInputSet(desired, 'certificate-mode') && desired.certificates.mode === 'shared'
  return [
    ...when(
      /[4-7]$/.test(mode),
      `${path} has mode 0${mode}, which lets every user read it; change that${migrationAdviceSuffix(host)}`,
    ),
    ...when(
      isSharedAfter && !wantsShared,
      `other members have the same key as ${path}; set certificate-mode to per-member to give each its own`,
    ),
    ...when(
      !isSharedAfter && wantsShared,
      'certificate-mode shared applies only if layout is own; in this layout each member gets its own key',
    ),
  ]
}

/** Returns the usages that a peer certificate lacks: as reasons to renew it, or else as warnings. */
const reviewPeerUsages = (
  { members }: Desired,
  { certificate, leaf }: FoundKeyPair,
  host: HostObserved,
  others: readonly HostObserved[],
): { readonly reasons: readonly string[]; readonly warnings: readonly string[] } => {
  const isPeerCertificate = certificate.text === host.files.peerCertificate?.text
  const missing = isPeerCertificate ? reviewUsages(leaf, requiredPeerUsages(host, others)) : []
  // Any host could present another server's public certificate, to get a key and clientAuth for its names.
  const isOwn = members.some(
    (member) => member.name === host.member && coversAddress(leaf, peerAddressOf(member)),
  )
  if (isOwn) return { reasons: missing, warnings: [] }
  const warnings = missing.map(
    (clause) =>
      `${certificate.path} ${clause}, which is not added, because the certificate is not valid for the member's peer address; do not restart the member until you have replaced the file with the tool that issued it`,
  )
  return { reasons: [], warnings }
}

/**
 * Decides whether a key and its certificate are renewed, and adds `keyWarnings`. An impossible renewal blocks
 * the plan if an input asks for it; one that is only due, or needs another CA, gives a warning.
 */
const decidePairRenewal = (
  desired: Desired,
  pair: FoundKeyPair,
  { host, others, now }: { host: HostObserved; others: readonly HostObserved[]; now: Date },
): Omit<AdoptedRenewal, 'notes'> => {
  const { issuerPem = '', renewBeforeMs } = desired.certificates
  const requested = requestedChanges(desired, pair, others)
  const due = reviewValidity(pair.leaf, issuerIn(pair.leaf.pem, issuerPem), now, renewBeforeMs)
  const usages = reviewPeerUsages(desired, pair, host, others)
  const reasons = [...due, ...usages.reasons, ...requested].map(
    (clause) => `${pair.certificate.path} ${clause}`,
  )
  const obstacle =
    reasons.length === 0 ? undefined : renewalObstacle(desired, pair, host, requested.length > 0)
  const renews = reasons.length > 0 && obstacle === undefined
  const warnings = [
    ...usages.warnings,
    ...keyWarnings(desired, host, pair, !renews && sharesKeyWithOthers(pair, others)),
  ]
  const noRenewal = { pairs: [], renewalReasons: [], findings: [], warnings }
  if (renews) {
    const request = {
      ...renewalRequestFor(desired, pair),
      ...(usages.reasons.length > 0 && { usages: MEMBER_USAGES }),
    }
    return { ...noRenewal, pairs: [{ ...pair, request }], renewalReasons: reasons }
  }
  if (obstacle === undefined) return noRenewal
  const problem = `${reasons.join('; ')}, and is not renewed, because ${obstacle.why}`
  return requested.length === 0 || obstacle.needsOtherRun
    ? { ...noRenewal, warnings: [`${problem}; ${obstacle.next}`, ...warnings] }
    : { ...noRenewal, findings: [{ kind: 'adopted-pair-not-renewable', problem, next: obstacle.next }] }
}

/**
 * Decides which keys and certificates of an adopted member are renewed, and returns them with reasons,
 * findings, notes and warnings. `hosts` are those of the whole cluster.
 */
export const adoptedRenewal = (
  desired: Desired,
  host: HostObserved,
  hosts: readonly HostObserved[],
  now: Date,
): AdoptedRenewal => {
  const others = hosts.filter(({ member, hasMemberData }) => member !== host.member && hasMemberData)
  const decisions = keyPairsOf(host).map((pair) => decidePairRenewal(desired, pair, { host, others, now }))
  const pairs = decisions.flatMap((one) => one.pairs)
  const findings = new Map(decisions.flatMap((one) => one.findings).map((one) => [one.problem, one]))
  const renewed = pairs.map(({ certificate }) => certificate.path)
  const reissued = reviewReissuedCas(desired, host, renewed, now)
  return {
    pairs,
    renewalReasons: [...new Set(decisions.flatMap((one) => one.renewalReasons))],
    findings: [...unrelatedCaFindings(desired, host), ...reissued.findings, ...findings.values()],
    notes: [
      ...when(
        pairs.length > 0 && host.otherRunningEtcds.length > 0,
        'another etcd on its host that reads the same files gets the new certificate too, without a restart',
      ),
      ...when(
        pairs.some(({ leaf }) => leaf.notAfter <= now),
        "the certificates of etcd's clients are not renewed, and may have expired too; renew them with the tool that issued them",
      ),
    ],
    warnings: [...new Set(decisions.flatMap((one) => one.warnings)), ...reissued.warnings],
  }
}
