import {
  problemsOfCa,
  readCaBundle,
  expiryWarnings,
  trustedCaWarnings,
  writeBundle,
  type PkiProblem,
  caCertProblem,
} from './ca-bundle.js'
import { type CertificateFacts, latestReissue } from './certificate.js'
import { formatName } from './der.js'

/** The CA that signs members' certificates, without its private key. */
export interface Issuer {
  /** The whole bundle as it goes to the hosts. */
  readonly caPem: string
  /** The certificate in the bundle whose key signs. */
  readonly issuer: CertificateFacts
  /** PEM of the issuer and the CAs above it, without the root. Empty if the issuer is the root. */
  readonly intermediatesPem: string
}

export interface IssuerCheck {
  /** The CA; undefined if there are problems. */
  readonly issuer?: Issuer
  readonly problems: readonly PkiProblem[]
  /** Warnings do not stop the run. */
  readonly warnings: readonly string[]
}

/**
 * Checks `ca-cert` for a run with `ca-sign-command`, and returns the signing CA or the problems. The first
 * certificate is taken as the signing CA, because there is no key to identify it by. CA rotation relies on
 * this order.
 */
export const checkIssuer = (certPem: string, now: Date): IssuerCheck => {
  const { certificates, problems: unreadable } = readCaBundle(certPem)
  const issuer = certificates[0] && latestReissue(certificates[0], certificates, now)
  if (issuer === undefined) return { problems: unreadable, warnings: [] }
  const problems = [...unreadable, ...problemsOfIssuer(issuer, now)]
  if (problems.length > 0) return { problems, warnings: [] }
  return {
    issuer: createIssuer(issuer, certificates),
    problems,
    warnings: warningsOfIssuer(issuer, certificates, now),
  }
}

export const createIssuer = (issuer: CertificateFacts, bundle: readonly CertificateFacts[]): Issuer => ({
  caPem: writeBundle(bundle),
  issuer,
  intermediatesPem: writeBundle(intermediatesToSend(issuer, bundle)),
})

export const problemsOfIssuer = (issuer: CertificateFacts, now: Date): readonly PkiProblem[] => [
  ...problemsOfCa(issuer, now).map(caCertProblem),
  ...(issuer.x509.raw.includes(issuer.subjectDer)
    ? []
    : [caCertProblem('is not encoded in DER as X.509 requires; reissue the CA certificate')]),
]

export const warningsOfIssuer = (
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
  now: Date,
): readonly string[] => [
  ...expiryWarnings(issuer, now),
  ...bundle.flatMap((certificate) =>
    certificate === issuer ? [] : trustedCaWarnings(certificate, bundle, now),
  ),
  ...missingRootWarnings(issuer, bundle),
]

/** Returns the CAs that a member sends after its certificate: the issuer's chain without the root. */
const intermediatesToSend = (
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
): readonly CertificateFacts[] => chainFrom(issuer, bundle).filter(({ selfSigned }) => !selfSigned)

/** Returns a certificate and the CAs above it, as far as the bundle has them. */
const chainFrom = (start: CertificateFacts, bundle: readonly CertificateFacts[]): CertificateFacts[] => {
  const chain = [start]
  for (let top = start; !top.selfSigned;) {
    const above = bundle.find((ca) => !chain.includes(ca) && top.x509.checkIssued(ca.x509))
    if (above === undefined) break
    chain.push(above)
    top = above
  }
  return chain
}

const missingRootWarnings = (
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
): readonly string[] => {
  const top = chainFrom(issuer, bundle).at(-1)
  if (top === undefined || top.selfSigned) return []
  return [
    `ca-cert ends at ${formatName(top.subject)}, which ${formatName(top.issuer)} signed: etcd trusts it as it is, ` +
      'but clients built on OpenSSL need the root CA in their own CA file; if you append it to ca-cert, etcd accepts clients of every CA below that root',
  ]
}
