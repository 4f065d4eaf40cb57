import type { KeyObject } from 'node:crypto'
import { count } from '../text.js'
import { formatTimestamp } from '../time/format.js'
import {
  allowsUsage,
  type CertificateFacts,
  isCertificateLabel,
  parseCertificate,
  readCertificate,
  readPem,
} from './certificate.js'
import { formatName, sameName, type ExtendedUsage, type SubjectAltNames, splitSansByKind } from './der.js'
import { type CertificateRequest, MEMBER_USAGES, DAY_MS, isSharedModeCertificate } from './issue.js'
import type { Issuer } from './issuer.js'
import { issuerIn } from './trust.js'
import { type ChainToVerify, verifyChain, whyGoCannotParse } from './verify.js'

export interface ReviewOptions {
  /** The certificate as it is on the host. */
  readonly pem: string
  /** The CA certificates that may have issued it. Pass only the issuer to require that one. */
  readonly caPem: string
  /** The CA certificates that etcd trusts. The default is `caPem`. */
  readonly trustedPem?: string
  readonly wanted: CertificateRequest
  readonly now: Date
  /** A certificate with fewer milliseconds left is renewed. */
  readonly renewBeforeMs: number
}

/**
 * Returns the reasons to replace the certificate on a host, as clauses that follow "the certificate". Near
 * expiry is no reason if the CA expires no later, because a new certificate would not last longer.
 */
export const reviewCertificate = ({
  pem,
  caPem,
  trustedPem = caPem,
  wanted,
  now,
  renewBeforeMs,
}: ReviewOptions): readonly string[] => {
  const found = readCertificate(pem)
  if (found === undefined) return ['cannot be read']
  const issuer = issuerIn(pem, caPem)
  const { usages = MEMBER_USAGES } = wanted
  return [
    ...(issuer === undefined ? [`was issued by another CA (${formatName(found.issuer)})`] : []),
    ...reviewValidity(found, issuer, now, renewBeforeMs),
    ...(found.isCa === true ? ['is a CA certificate, which no member may use'] : []),
    ...reviewSans(found.sans, wanted),
    ...(isSharedModeCertificate(found) && !wanted.isShared
      ? ['is for all members, expected one of its own']
      : []),
    ...reviewUsages(found, usages),
    ...encodingOrConstraintProblems(found, { certificatePem: pem, caPem: trustedPem, at: now, usages }),
    ...reviewSubjectAndKey(found, wanted),
  ]
}

export const differencesFromRequest = (
  found: CertificateFacts,
  wanted: CertificateRequest,
): readonly string[] => [...reviewSans(found.sans, wanted), ...reviewSubjectAndKey(found, wanted)]

const reviewSubjectAndKey = (found: CertificateFacts, wanted: CertificateRequest): readonly string[] => [
  ...(sameName(found.subject, wanted.subject)
    ? []
    : [`has the subject ${formatName(found.subject)}, expected ${formatName(wanted.subject)}`]),
  ...(found.key === wanted.key ? [] : [`has a key of type ${found.key}, expected ${wanted.key}`]),
]

/**
 * Returns clauses that say why etcd would reject a certificate, for two causes only: Go cannot parse it, or
 * its names violate a CA's name constraints.
 */
const encodingOrConstraintProblems = (leaf: CertificateFacts, chain: ChainToVerify): readonly string[] => {
  const unreadable = whyGoCannotParse(leaf)
  const rules =
    unreadable === undefined
      ? verifyChain(chain).flatMap(({ kind, rule }) => (kind === 'names' ? [rule] : []))
      : [unreadable]
  return rules.map((rule) => `would be rejected by etcd: it ${rule}`)
}

/**
 * Returns a clause if a certificate is not valid now, or expires within `renewBeforeMs`. Near expiry is
 * ignored if `issuer` expires no later, because a new certificate would not last longer.
 */
export const reviewValidity = (
  { notBefore, notAfter }: CertificateFacts,
  issuer: CertificateFacts | undefined,
  now: Date,
  renewBeforeMs: number,
): readonly string[] => {
  if (notBefore > now) return [`is not valid before ${formatTimestamp(notBefore)}`]
  const left = notAfter.getTime() - now.getTime()
  if (left <= 0) return [`expired at ${formatTimestamp(notAfter)}`]
  const renewable = issuer === undefined || notAfter < issuer.notAfter
  if (left >= renewBeforeMs || !renewable) return []
  const days = Math.floor(left / DAY_MS)
  return [`expires in ${count(days, 'day')}, at ${formatTimestamp(notAfter)}`]
}

const reviewSans = (found: SubjectAltNames, { sans, subject }: CertificateRequest): readonly string[] => {
  // Addresses are compared by value, however each side writes them.
  const [have, want] = [canonicalNames(found), canonicalNames(sans)]
  // A client's request has no alternative names. Some signers (step-ca) then add its common name as one.
  const commonNames = subject.flatMap(([attribute, name]) => (attribute === 'CN' ? [name] : []))
  const allowed = want.length > 0 ? want : canonicalNames({ dns: commonNames, ips: [] })
  const missing = want.filter((name) => !have.includes(name))
  const surplus = have.filter((name) => !allowed.includes(name))
  return [
    ...(missing.length > 0 ? [`does not cover ${missing.join(', ')}`] : []),
    ...(surplus.length > 0 ? [`also covers ${surplus.join(', ')}, which is not requested`] : []),
  ]
}

const canonicalNames = ({ dns, ips }: SubjectAltNames): readonly string[] => {
  const byKind = splitSansByKind([...dns, ...ips])
  return [...byKind.dns, ...byKind.ips]
}

export const reviewUsages = (found: CertificateFacts, wanted: readonly ExtendedUsage[]): readonly string[] =>
  wanted.filter((usage) => !allowsUsage(found, usage)).map((usage) => `lacks the extended key usage ${usage}`)

export interface SigningContext {
  readonly issuer: Issuer
  readonly request: CertificateRequest
  /** The key that the request was made with. */
  readonly publicKey: KeyObject
  readonly now: Date
  readonly renewBeforeMs: number
}

/**
 * Finds the certificate for a request in the output of `ca-sign-command`, and returns it with its
 * intermediate CAs from `ca-cert`, or else what is wrong. It is checked like a certificate on a host, so the
 * next run will not replace it.
 */
export const readSignedCertificate = (
  printed: string,
  { issuer, request, publicKey, now, renewBeforeMs }: SigningContext,
): { readonly certificatePem: string } | { readonly wrong: readonly string[] } => {
  const blocks = readPem(printed).filter(({ label }) => isCertificateLabel(label))
  if (blocks.length === 0) return { wrong: ['it printed no certificate in PEM'] }
  const found = blocks.map(({ der }) => parseCertificate(der))
  if (found.includes(undefined)) return { wrong: ['it printed a certificate that cannot be read'] }
  const leaf = found.find((certificate) => certificate?.x509.publicKey.equals(publicKey))
  if (leaf === undefined) return { wrong: ['the certificate does not match the key of the request'] }
  const wrong = reviewCertificate({
    pem: leaf.pem,
    caPem: issuer.issuer.pem,
    trustedPem: issuer.caPem,
    wanted: request,
    now,
    renewBeforeMs,
  })
  return wrong.length > 0
    ? { wrong: wrong.map((clause) => `the certificate ${clause}`) }
    : { certificatePem: leaf.pem + issuer.intermediatesPem }
}
