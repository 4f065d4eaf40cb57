import {
  problemsOfCa,
  readCaBundle,
  warningsOfCa,
  warningsOfOther,
  writeBundle,
  type PkiProblem,
  caCertProblem,
} from './ca-bundle.js'
import type { CertificateFacts } from './certificate.js'
import { formatName } from './der.js'

/** The CA that members' certificates come from, whoever has its key. Public. */
export interface Issuer {
  /** The whole bundle as it goes to the hosts. */
  readonly caPem: string
  /** The certificate in it whose key signs. */
  readonly issuer: CertificateFacts
  /** PEM of the issuer and the CAs above it, without the root, as servers present them; empty where the issuer is the root. */
  readonly intermediatesPem: string
}

export interface IssuerCheck {
  /** undefined exactly where there are problems. */
  readonly issuer?: Issuer
  readonly problems: readonly PkiProblem[]
  /** Not reasons to stop. */
  readonly warnings: readonly string[]
}

/** For runs in which somebody else signs: the first certificate of `ca-cert` is the one that does. */
export const checkIssuer = (certPem: string, now: Date): IssuerCheck => {
  const { certificates, problems: unreadable } = readCaBundle(certPem)
  const [issuer] = certificates
  if (issuer === undefined) return { problems: unreadable, warnings: [] }
  const problems = [...unreadable, ...problemsOfIssuer(issuer, now)]
  if (problems.length > 0) return { problems, warnings: [] }
  return {
    issuer: issuerOf(issuer, certificates),
    problems,
    warnings: warningsOfIssuer(issuer, certificates, now),
  }
}

export const issuerOf = (issuer: CertificateFacts, bundle: readonly CertificateFacts[]): Issuer => ({
  caPem: writeBundle(bundle),
  issuer,
  intermediatesPem: writeBundle(sentBehind(issuer, bundle)),
})

/** Why it cannot be the CA that signs for members. */
export const problemsOfIssuer = (issuer: CertificateFacts, now: Date): readonly PkiProblem[] => [
  ...problemsOfCa(issuer, now).map(caCertProblem),
  ...(issuer.x509.raw.includes(issuer.subjectDer)
    ? []
    : [caCertProblem('is not encoded in DER as X.509 requires; reissue the CA certificate')]),
]

/** What is worth knowing of it, and of the others in the bundle. */
export const warningsOfIssuer = (
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
  now: Date,
): readonly string[] => [
  ...warningsOfCa(issuer, now),
  ...bundle.flatMap((certificate) => (certificate === issuer ? [] : warningsOfOther(certificate, now))),
  ...warningsOfChain(issuer, bundle),
]

const sentBehind = (
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
): readonly CertificateFacts[] => chainFrom(issuer, bundle).filter(({ selfSigned }) => !selfSigned)

/** A certificate and those above it, as far as the bundle goes. */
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

const warningsOfChain = (
  issuer: CertificateFacts,
  bundle: readonly CertificateFacts[],
): readonly string[] => {
  const top = chainFrom(issuer, bundle).at(-1)
  if (top === undefined || top.selfSigned) return []
  return [
    `ca-cert ends at ${formatName(top.subject)}, which ${formatName(top.issuer)} signed: etcd trusts it as it is, ` +
      'but clients built on OpenSSL need the root CA too; append it to ca-cert',
  ]
}
