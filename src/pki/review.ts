import type { KeyObject } from 'node:crypto'
import { count } from '../text.js'
import { toTheSecond } from '../time/format.js'
import {
  allowsUsage,
  type CertificateFacts,
  certificatesIn,
  isCertificateLabel,
  parseCertificate,
  readCertificate,
  readPem,
} from './certificate.js'
import { formatName, sameName, type ExtendedUsage, type SubjectAltNames, sortSans } from './der.js'
import { type CertificateRequest, MEMBER_USAGES, DAY_MS } from './issue.js'
import type { Issuer } from './issuer.js'
import { type ChainToVerify, verifyChain, whyGoCannotParse } from './verify.js'

export interface ReviewOptions {
  /** The certificate as it is on the host. */
  readonly pem: string
  /** The CA certificates any of which may have issued it; give the issuer alone to insist on it. */
  readonly caPem: string
  /** The CA certificates that etcd trusts; `caPem` where it is left out. */
  readonly trustedPem?: string
  readonly wanted: CertificateRequest
  readonly now: Date
  /** Milliseconds; a certificate with less time left is to be renewed. */
  readonly renewBeforeMs: number
}

/**
 * Why the certificate on a host must be replaced, one clause each that follows "the certificate"; empty where it is as
 * wanted. A certificate that ends together with its CA is not reported as near its end: a new one would end there too.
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
  const issuer = issuerOf(found, caPem)
  const { usages = MEMBER_USAGES } = wanted
  return [
    ...(issuer === undefined ? [`was issued by another CA (${formatName(found.issuer)})`] : []),
    ...reviewTime(found, issuer, now, renewBeforeMs),
    ...(found.isCa === true ? ['is a CA certificate, which no member may use'] : []),
    ...reviewSans(found.sans, wanted),
    ...reviewUsages(found, usages),
    ...otherRejections(found, { certificatePem: pem, caPem: trustedPem, at: now, usages }),
    ...(sameName(found.subject, wanted.subject)
      ? []
      : [`has the subject ${formatName(found.subject)}, expected ${formatName(wanted.subject)}`]),
    ...(found.key === wanted.key ? [] : [`has a key of type ${found.key}, expected ${wanted.key}`]),
  ]
}

/** Returns the reasons for etcd to reject a certificate that no other rule covers: encoding, constraints. */
const otherRejections = (leaf: CertificateFacts, chain: ChainToVerify): readonly string[] => {
  const unreadable = whyGoCannotParse(leaf)
  const rules =
    unreadable === undefined
      ? verifyChain(chain).flatMap(({ kind, rule }) => (kind === 'names' ? [rule] : []))
      : [unreadable]
  return rules.map((rule) => `would be rejected by etcd: it ${rule}`)
}

const issuerOf = ({ x509 }: CertificateFacts, caPem: string): CertificateFacts | undefined =>
  certificatesIn(caPem).find((ca) => x509.checkIssued(ca.x509) && x509.verify(ca.x509.publicKey))

const reviewTime = (
  { notBefore, notAfter }: CertificateFacts,
  issuer: CertificateFacts | undefined,
  now: Date,
  renewBeforeMs: number,
): readonly string[] => {
  if (notBefore > now) return [`is not valid before ${toTheSecond(notBefore)}`]
  const left = notAfter.getTime() - now.getTime()
  if (left <= 0) return [`expired at ${toTheSecond(notAfter)}`]
  const renewable = issuer === undefined || notAfter < issuer.notAfter
  if (left >= renewBeforeMs || !renewable) return []
  const days = Math.floor(left / DAY_MS)
  return [`expires in ${count(days, 'day')}, at ${toTheSecond(notAfter)}`]
}

const reviewSans = (found: SubjectAltNames, { sans, subject }: CertificateRequest): readonly string[] => {
  // Compared by value, whichever way each side writes its addresses.
  const [have, want] = [namesOf(found), namesOf(sans)]
  // A client is asked for with no such name, and signers (step-ca) then give it the one that it has anyway.
  const commonNames = subject.flatMap(([attribute, name]) => (attribute === 'CN' ? [name] : []))
  const allowed = want.length > 0 ? want : namesOf({ dns: commonNames, ips: [] })
  const missing = want.filter((name) => !have.includes(name))
  const surplus = have.filter((name) => !allowed.includes(name))
  return [
    ...(missing.length > 0 ? [`does not cover ${missing.join(', ')}`] : []),
    ...(surplus.length > 0 ? [`also covers ${surplus.join(', ')}, which is not requested`] : []),
  ]
}

const namesOf = ({ dns, ips }: SubjectAltNames): readonly string[] => {
  const sorted = sortSans([...dns, ...ips])
  return [...sorted.dns, ...sorted.ips]
}

/** Returns a clause for each wanted extended key usage that the certificate lacks. */
const reviewUsages = (found: CertificateFacts, wanted: readonly ExtendedUsage[]): readonly string[] =>
  wanted.filter((usage) => !allowsUsage(found, usage)).map((usage) => `lacks the extended key usage ${usage}`)

export interface SignedFor {
  readonly issuer: Issuer
  readonly request: CertificateRequest
  /** The key that the request was made with. */
  readonly publicKey: KeyObject
  readonly now: Date
  readonly renewBeforeMs: number
}

/**
 * The certificate for this request in what somebody else has signed and printed, with the CAs behind it as `ca-cert` has them; else all that is
 * wrong, as clauses. Judged as one on a host is: what is taken here, the next run leaves alone.
 */
export const readSigned = (
  printed: string,
  { issuer, request, publicKey, now, renewBeforeMs }: SignedFor,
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
