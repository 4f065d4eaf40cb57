import { type KeyObject, sign } from 'node:crypto'
import { readCaBundle, readCaKey, type PkiProblem, caKeyProblem } from './ca-bundle.js'
import { keyTypeName, type CertificateFacts, latestReissue } from './certificate.js'
import { type Der, nullValue, oid, sequence, SIGNATURE, formatName } from './der.js'
import { type Issuer, createIssuer, problemsOfIssuer, warningsOfIssuer } from './issuer.js'

/**
 * Returns the digest and the AlgorithmIdentifier that a key signs with. RFC 4055 requires NULL parameters for
 * RSA. RFC 5758 and RFC 8410 require none for ECDSA and Ed25519.
 */
export const signatureScheme = (key: KeyObject): { digest: string | null; algorithm: () => Der } => {
  switch (keyTypeName(key)) {
    case 'ecdsa-p256':
      return { digest: 'sha256', algorithm: () => sequence(oid(SIGNATURE.ecdsaWithSha256)) }
    case 'ecdsa-p384':
      return { digest: 'sha384', algorithm: () => sequence(oid(SIGNATURE.ecdsaWithSha384)) }
    case 'ecdsa-p521':
      return { digest: 'sha512', algorithm: () => sequence(oid(SIGNATURE.ecdsaWithSha512)) }
    case 'ed25519':
      return { digest: null, algorithm: () => sequence(oid(SIGNATURE.ed25519)) }
    default:
      return { digest: 'sha256', algorithm: () => sequence(oid(SIGNATURE.sha256WithRsa), nullValue()) }
  }
}

/**
 * A CA that can sign. Only `sign` can reach its key, so printing or serialising the object never shows it.
 */
export interface Authority extends Issuer {
  /** AlgorithmIdentifier of `sign`. */
  readonly signatureAlgorithm: () => Der
  readonly sign: (bytes: Uint8Array) => Buffer
}

export interface AuthorityCheck {
  /** The CA; undefined if there are problems. */
  readonly authority?: Authority
  readonly problems: readonly PkiProblem[]
  /** Warnings do not stop the run. */
  readonly warnings: readonly string[]
}

/**
 * Returns the signing CA, built from `ca-cert` and `ca-key`, or all their problems, and any warnings. The
 * issuer is the latest reissue of the first CA that matches the key. Quotes neither input, and never throws.
 */
export const checkAuthority = (certPem: string, keyPem: string, now: Date): AuthorityCheck => {
  const bundle = readCaBundle(certPem)
  const { key, problems: keyProblems, warnings } = readCaKey(keyPem)
  const matching = key && bundle.certificates.find(({ x509 }) => x509.checkPrivateKey(key))
  const issuer = matching ? latestReissue(matching, bundle.certificates, now) : bundle.certificates[0]
  const problems = [...bundle.problems, ...keyProblems]
  if (issuer !== undefined) {
    problems.push(...problemsOfIssuer(issuer, now))
    if (key !== undefined && matching === undefined) {
      problems.push(caKeyProblem(describeKeyMismatch(issuer, bundle.certificates.length)))
    }
  }
  if (problems.length > 0 || key === undefined || issuer === undefined) return { problems, warnings }
  return {
    authority: createAuthority(key, issuer, bundle.certificates),
    problems,
    warnings: [...warnings, ...warningsOfIssuer(issuer, bundle.certificates, now)],
  }
}

/** Creates the frozen object that signs certificates as the CA `issuer`. It hides `key` in a closure. */
const createAuthority = (
  key: KeyObject,
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
): Authority => {
  const { digest, algorithm } = signatureScheme(key)
  return Object.freeze({
    ...createIssuer(issuer, bundle),
    signatureAlgorithm: algorithm,
    sign: (bytes: Uint8Array): Buffer => sign(digest, bytes, key),
  })
}

const describeKeyMismatch = (issuer: CertificateFacts, count: number): string =>
  count === 1
    ? `does not belong to the certificate in ca-cert (${formatName(issuer.subject)}); give the key that it was made with`
    : `does not belong to any of the ${count} certificates in ca-cert; give the key of the one that signs`
