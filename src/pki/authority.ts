import { type KeyObject, sign } from 'node:crypto'
import { readCaBundle, readCaKey, type PkiProblem, caKeyProblem } from './ca-bundle.js'
import { kindOf, type CertificateFacts } from './certificate.js'
import { type Der, nothing, oid, sequence, SIGNATURE, formatName } from './der.js'
import { type Issuer, issuerOf, problemsOfIssuer, warningsOfIssuer } from './issuer.js'

/** How a key signs: the digest for node:crypto, and its AlgorithmIdentifier. RFC 4055 asks for NULL parameters with RSA, RFC 5758 and 8410 for none. */
export const signatureOf = (key: KeyObject): { digest: string | null; algorithm: () => Der } => {
  switch (kindOf(key)) {
    case 'ecdsa-p256':
      return { digest: 'sha256', algorithm: () => sequence(oid(SIGNATURE.ecdsaWithSha256)) }
    case 'ecdsa-p384':
      return { digest: 'sha384', algorithm: () => sequence(oid(SIGNATURE.ecdsaWithSha384)) }
    case 'ecdsa-p521':
      return { digest: 'sha512', algorithm: () => sequence(oid(SIGNATURE.ecdsaWithSha512)) }
    case 'ed25519':
      return { digest: null, algorithm: () => sequence(oid(SIGNATURE.ed25519)) }
    default:
      return { digest: 'sha256', algorithm: () => sequence(oid(SIGNATURE.sha256WithRsa), nothing()) }
  }
}

/**
 * A CA that can sign. Its key is reachable through `sign` alone, so that printing, copying or serialising the object
 * never shows it.
 */
export interface Authority extends Issuer {
  /** AlgorithmIdentifier of `sign`. */
  readonly signatureAlgorithm: () => Der
  readonly sign: (bytes: Uint8Array) => Buffer
}

export interface AuthorityCheck {
  /** undefined exactly where there are problems. */
  readonly authority?: Authority
  readonly problems: readonly PkiProblem[]
  /** Not reasons to stop. */
  readonly warnings: readonly string[]
}

/**
 * Makes an authority of the texts of `ca-cert` (one certificate or a bundle) and `ca-key`. Reports everything that is
 * wrong at once and never throws; no message holds any of the texts. Of a bundle, the first certificate that the key
 * belongs to is the issuer; the bundle keeps its order.
 */
export const checkAuthority = (certPem: string, keyPem: string, now: Date): AuthorityCheck => {
  const bundle = readCaBundle(certPem)
  const { key, problems: keyProblems, warnings } = readCaKey(keyPem)
  const matching = key && bundle.certificates.find(({ x509 }) => x509.checkPrivateKey(key))
  const issuer = matching ?? bundle.certificates[0]
  const problems = [...bundle.problems, ...keyProblems]
  if (issuer !== undefined) {
    problems.push(...problemsOfIssuer(issuer, now))
    if (key !== undefined && matching === undefined) {
      problems.push(caKeyProblem(notTheKeyOf(issuer, bundle.certificates.length)))
    }
  }
  if (problems.length > 0 || key === undefined || issuer === undefined) return { problems, warnings }
  return {
    authority: authorityOf(key, issuer, bundle.certificates),
    problems,
    warnings: [...warnings, ...warningsOfIssuer(issuer, bundle.certificates, now)],
  }
}

const authorityOf = (
  key: KeyObject,
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
): Authority => {
  const { digest, algorithm } = signatureOf(key)
  return Object.freeze({
    ...issuerOf(issuer, bundle),
    signatureAlgorithm: algorithm,
    sign: (bytes: Uint8Array): Buffer => sign(digest, bytes, key),
  })
}

const notTheKeyOf = (issuer: CertificateFacts, count: number): string =>
  count === 1
    ? `does not belong to the certificate in ca-cert (${formatName(issuer.subject)}); give the key that it was made with`
    : `does not belong to any of the ${count} certificates in ca-cert; give the key of the one that signs`
