import {
  type CertificateFacts,
  certificatesIn,
  isCertificateLabel,
  isSameCa,
  parseCertificate,
  readPem,
  readCertificate,
} from './certificate.js'
import { formatName } from './der.js'
import { DAY_MS } from './issue.js'

/**
 * Does who trusts the CA certificates of `caPem` trust a leaf, with the intermediates that follow it in `leafPem`? Asks for the
 * signature alone, not for times. False where there is nothing that can be read.
 */
export const isTrustedBy = (leafPem: string, caPem: string): boolean => {
  const cas = certificatesIn(caPem)
  let current = certificatesIn(leafPem)[0]
  const intermediates = certificatesIn(leafPem).slice(1)
  for (let left = intermediates.length; current !== undefined && left >= 0; left--) {
    const certificate = current
    if (cas.some((ca) => issued(ca, certificate))) return true
    current = intermediates.find((ca) => ca !== certificate && issued(ca, certificate))
  }
  return false
}

/** The CA certificate in `caPem` that the first certificate of `leafPem` was signed with; of several for the same key the one that lasts longest. */
export const issuerIn = (leafPem: string, caPem: string): CertificateFacts | undefined => {
  const [leaf] = certificatesIn(leafPem)
  const issuers = leaf === undefined ? [] : certificatesIn(caPem).filter((ca) => issued(ca, leaf))
  return issuers.sort((a, b) => b.notAfter.getTime() - a.notAfter.getTime())[0]
}

/** Is the first certificate of `pem` one of those in `bundlePem`? */
export const bundleHolds = (bundlePem: string, pem: string): boolean => {
  const [certificate] = certificatesIn(pem)
  return (
    certificate !== undefined &&
    certificatesIn(bundlePem).some(({ x509 }) => x509.fingerprint256 === certificate.x509.fingerprint256)
  )
}

/** Names of the CAs of `before` that are not in `after`. */
export const droppedFrom = (before: string, after: string): readonly string[] =>
  casBeside(before, after).map(({ subject }) => formatName(subject))

/** Names of the CAs in a bundle, each once. */
export const caNames = (pem: string): readonly string[] => [...new Set(droppedFrom(pem, ''))]

/**
 * The certificates of `before` whose CA is not in `after`. One that was made anew for the same key and name is the same CA: whoever has either
 * certificate of it takes all that it signs.
 */
export const casBeside = (before: string, after: string): readonly CertificateFacts[] => {
  const kept = certificatesIn(after)
  return certificatesIn(before).filter((ca) => !kept.some((other) => isSameCa(ca, other)))
}

/** The certificates that every one of these bundles holds and whose CA is not in `pem`; one without any certificate does not count. */
export const heldByAll = (bundles: readonly string[], pem: string): readonly CertificateFacts[] => {
  const [first = '', ...others] = bundles.filter((bundle) => certificatesIn(bundle).length > 0)
  return casBeside(first, pem).filter((ca) => others.every((other) => bundleHolds(other, ca.pem)))
}

const issued = (ca: CertificateFacts, { x509 }: CertificateFacts): boolean =>
  x509.checkIssued(ca.x509) && x509.verify(ca.x509.publicKey)

/** Whole days until the first certificate of a PEM text ends, negative when it has ended; undefined where there is none. */
export const daysLeft = (pem: string, now: Date): number | undefined => {
  const certificate = readCertificate(pem)
  if (certificate === undefined) return undefined
  return Math.floor((certificate.notAfter.getTime() - now.getTime()) / DAY_MS)
}

/** Has the first certificate of a PEM text less than `ms` left, though it was made for longer than that? */
export const endsSoon = (pem: string, now: Date, ms: number): boolean => {
  const { notBefore, notAfter } = readCertificate(pem) ?? {}
  if (notBefore === undefined || notAfter === undefined) return false
  return notAfter.getTime() - now.getTime() < ms && notAfter.getTime() - notBefore.getTime() > ms
}

/**
 * Do two PEM texts hold the same certificates, whatever their order, line ends and comments? A text without a readable
 * certificate equals nothing.
 */
export const sameCaBundle = (a: string, b: string): boolean => {
  const [left, right] = [fingerprintsOf(a), fingerprintsOf(b)]
  if (left === undefined || right === undefined) return false
  return left.size === right.size && [...left].every((fingerprint) => right.has(fingerprint))
}

/** undefined where there is no certificate, or one that cannot be read: a broken file is never "the same". */
const fingerprintsOf = (pem: string): ReadonlySet<string> | undefined => {
  const blocks = readPem(pem).filter(({ label }) => isCertificateLabel(label))
  const fingerprints = blocks.map(({ der }) => parseCertificate(der)?.x509.fingerprint256)
  if (blocks.length === 0 || fingerprints.includes(undefined)) return undefined
  return new Set(fingerprints.filter((fingerprint) => fingerprint !== undefined))
}
