/** Compares certificates and CA bundles: which CA signed a certificate, and which CAs a bundle contains. */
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
import { daysUntil } from './expiry.js'

/**
 * Checks whether a CA in `caPem` signed the leaf, directly or through the intermediates in `leafPem`. Ignores
 * validity. Returns false if nothing can be read.
 */
export const isTrustedBy = (leafPem: string, caPem: string): boolean => {
  const cas = certificatesIn(caPem)
  let current = certificatesIn(leafPem)[0]
  const intermediates = certificatesIn(leafPem).slice(1)
  for (let stepsLeft = intermediates.length; current !== undefined && stepsLeft >= 0; stepsLeft--) {
    const certificate = current
    if (cas.some((ca) => hasIssued(ca, certificate))) return true
    current = intermediates.find((ca) => ca !== certificate && ca.isCa && hasIssued(ca, certificate))
  }
  return false
}

/**
 * Returns the CA in `caPem` that signed the first certificate of `leafPem`. If several certificates have that
 * key, returns the one that expires last.
 */
export const issuerIn = (leafPem: string, caPem: string): CertificateFacts | undefined => {
  const [leaf] = certificatesIn(leafPem)
  const issuers = leaf === undefined ? [] : certificatesIn(caPem).filter((ca) => hasIssued(ca, leaf))
  return issuers.sort((a, b) => b.notAfter.getTime() - a.notAfter.getTime())[0]
}

/**
 * Checks whether `issuerPem`, by default any CA in `caPem`, issued a leaf, or both chain up to one CA in
 * `trustedPem`. Only then may a renewal copy the leaf's names: a host can self-sign any names.
 */
export const isFromSameAuthority = (
  leafPem: string,
  { caPem, issuerPem = caPem }: { readonly caPem: string; readonly issuerPem?: string | undefined },
  trustedPem: string,
): boolean =>
  issuerIn(leafPem, issuerPem) !== undefined ||
  certificatesIn(trustedPem).some(
    ({ pem }) => isTrustedBy(leafPem, pem) && isTrustedBy(issuerPem + caPem, pem),
  )

/** Checks whether the first certificate of `pem` is in `bundlePem`. */
export const bundleContains = (bundlePem: string, pem: string): boolean => {
  const [certificate] = certificatesIn(pem)
  return (
    certificate !== undefined &&
    certificatesIn(bundlePem).some(({ x509 }) => x509.fingerprint256 === certificate.x509.fingerprint256)
  )
}

export const caNamesMissingFrom = (before: string, after: string): readonly string[] =>
  casMissingFrom(before, after).map(({ subject }) => formatName(subject))

export const caNames = (pem: string): readonly string[] => [...new Set(caNamesMissingFrom(pem, ''))]

/**
 * Returns the certificates of `before` whose CA is not in `after`. A certificate that was reissued with the
 * same key and name counts as the same CA.
 */
export const casMissingFrom = (before: string, after: string): readonly CertificateFacts[] => {
  const kept = certificatesIn(after)
  return certificatesIn(before).filter((ca) => !kept.some((other) => isSameCa(ca, other)))
}

/**
 * Returns the CAs in `trustedPem` above `ca`, directly or through the intermediates in `knownPem`. While one
 * of them is trusted, etcd accepts every client of `ca` that sends its chain.
 */
export const trustedCasAbove = (
  ca: CertificateFacts,
  knownPem: string,
  trustedPem: string,
): readonly CertificateFacts[] =>
  certificatesIn(trustedPem).filter(({ pem }) => isTrustedBy(ca.pem + knownPem + trustedPem, pem))

/**
 * Returns the CA certificates that all `bundles` contain and that `pem` lacks, compared with `pem` by name
 * and key. Ignores empty bundles.
 */
export const otherCasInAll = (bundles: readonly string[], pem: string): readonly CertificateFacts[] => {
  const [first = '', ...others] = bundles.filter((bundle) => certificatesIn(bundle).length > 0)
  return casMissingFrom(first, pem).filter((ca) => others.every((other) => bundleContains(other, ca.pem)))
}

const hasIssued = (ca: CertificateFacts, { x509 }: CertificateFacts): boolean =>
  x509.checkIssued(ca.x509) && x509.verify(ca.x509.publicKey)

/**
 * Returns the whole days until the first certificate of a PEM text expires, negative if it has expired.
 * Returns undefined if there is no certificate.
 */
export const daysLeft = (pem: string, now: Date): number | undefined => {
  const certificate = readCertificate(pem)
  if (certificate === undefined) return undefined
  return daysUntil(certificate.notAfter, now)
}

/**
 * Checks whether the first certificate of a PEM text has less than `ms` left, or has expired. Returns false
 * if it is unreadable, or if its whole lifetime is no longer than `ms`.
 */
export const expiresSoon = (pem: string, now: Date, ms: number): boolean => {
  const { notBefore, notAfter } = readCertificate(pem) ?? {}
  if (notBefore === undefined || notAfter === undefined) return false
  return notAfter.getTime() - now.getTime() < ms && notAfter.getTime() - notBefore.getTime() > ms
}

/**
 * Checks whether two PEM texts have the same certificates, ignoring order, line ends and comments. False if
 * either has no certificate, or an unreadable one.
 */
export const sameCaBundle = (a: string, b: string): boolean => {
  const [left, right] = [fingerprintsOf(a), fingerprintsOf(b)]
  if (left === undefined || right === undefined) return false
  return left.size === right.size && [...left].every((fingerprint) => right.has(fingerprint))
}

/** Returns the fingerprints in a PEM text, or undefined if it has no certificate or an unreadable one. */
const fingerprintsOf = (pem: string): ReadonlySet<string> | undefined => {
  const blocks = readPem(pem).filter(({ label }) => isCertificateLabel(label))
  const fingerprints = blocks.map(({ der }) => parseCertificate(der)?.x509.fingerprint256)
  if (blocks.length === 0 || fingerprints.includes(undefined)) return undefined
  return new Set(fingerprints.filter((fingerprint) => fingerprint !== undefined))
}
