/**
 * Predicts, without a host, why etcd would reject a certificate: chain, validity, key usages, name
 * constraints, a CA's critical extensions, and a few common encoding mistakes.
 *
 * This is deliberately a subset of Go's crypto/x509, and accepts doubtful cases. The etcd binary on the host
 * checks the certificate and CA before they are installed (host/check-key-pair.ts), and finds the rest: weak
 * signatures, path lengths, policies and malformed DER.
 */
import { formatTimestamp } from '../time/format.js'
import {
  allowsUsage,
  type CertificateFacts,
  certificatesIn,
  extensionValue,
  isSameCa,
} from './certificate.js'
import {
  childrenOf,
  contentOf,
  decodeDer,
  type ExtendedUsage,
  EXTENSION,
  formatName,
  type SubjectAltNames,
} from './der.js'
import { constrainsUnknownNames, type ForbiddenNames, forbiddenNames } from './name-constraints.js'

/** One reason for which etcd would reject a certificate. */
export interface ChainProblem {
  /** `authority` means that no chain leads to a trusted CA. */
  readonly kind: 'authority' | 'time' | 'usage' | 'names'
  /** A clause that follows "the certificate". It names the CA if that is the cause. */
  readonly rule: string
  /** Set for the kind `names`. `by` is the CA that has the constraint. */
  readonly forbidden?: ForbiddenNames & { readonly by: string }
}

export interface ChainToVerify {
  /** The leaf, followed by the intermediate CAs that are sent with it. */
  readonly certificatePem: string
  /** The content of `--trusted-ca-file`. */
  readonly caPem: string
  readonly at: Date
  readonly usages: readonly ExtendedUsage[]
}

/** The checked fields of a leaf certificate, which need not be signed yet. */
type Leaf = Pick<CertificateFacts, 'sans' | 'extendedUsages'>

/** The CAs above a leaf, from its issuer to a trusted one. */
type Chain = readonly CertificateFacts[]

/** Returns the reasons for which etcd would reject a certificate, as far as they are known. Never throws. */
export const verifyChain = ({
  certificatePem,
  caPem,
  at,
  usages,
}: ChainToVerify): readonly ChainProblem[] => {
  const [leaf, ...intermediates] = certificatesIn(certificatePem)
  if (leaf === undefined) return [{ kind: 'authority', rule: 'cannot be read' }]
  const outOfDate = timeProblems(leaf, at, '')
  if (outOfDate.length > 0) return outOfDate
  const chains = buildChains(leaf, intermediates, certificatesIn(caPem))
  return chains.length > 0
    ? problemsOfBestChain(leaf, chains, at, usages)
    : [untrustedIssuerProblem(leaf.issuer)]
}

/**
 * Returns a reason for which every peer rejects a certificate at all these times; undefined if one may accept
 * it. `peerCaPems` has the CA file of each member.
 */
export const whyAllPeersReject = (
  certificate: Pick<ChainToVerify, 'certificatePem' | 'usages'>,
  peerCaPems: readonly string[],
  clocks: readonly Date[],
): ChainProblem | undefined => {
  const checks = peerCaPems.flatMap((caPem) => clocks.map((at) => ({ ...certificate, caPem, at })))
  const isRejected = checks.every((check) => verifyChain(check).length > 0)
  return isRejected && checks[0] ? verifyChain(checks[0])[0] : undefined
}

export interface UnsignedCertificate {
  /** The certificates in `ca-cert`. */
  readonly bundle: readonly CertificateFacts[]
  readonly issuer: CertificateFacts
  readonly sans: SubjectAltNames
  readonly at: Date
}

/** Returns the problems that a member's certificate would have if `issuer` signed it. Needs no CA key. */
export const verifyBeforeSigning = ({
  bundle,
  issuer,
  sans,
  at,
}: UnsignedCertificate): readonly ChainProblem[] => {
  const chains = bundle.filter((ca) => isSameCa(ca, issuer) && maySign(ca)).map((ca) => [ca])
  if (chains.length === 0) return [untrustedIssuerProblem(issuer.subject)]
  return problemsOfBestChain({ sans, extendedUsages: undefined }, chains, at, ['serverAuth', 'clientAuth'])
}

const untrustedIssuerProblem = (issuer: CertificateFacts['issuer']): ChainProblem => ({
  kind: 'authority',
  rule: `was issued by ${formatName(issuer)}, which is not among the trusted CA certificates`,
})

/** Go gives up after this many candidates (verify.go, maxChainSignatureChecks). */
const MAX_CHAIN_STEPS = 100

/** Returns every chain from a leaf to a trusted CA. A leaf that is itself trusted has one empty chain. */
export const buildChains = (
  leaf: CertificateFacts,
  intermediates: readonly CertificateFacts[],
  trusted: readonly CertificateFacts[],
): readonly Chain[] => {
  if (trusted.some(({ pem }) => pem === leaf.pem)) return [[]]
  let steps = 0
  const extend = (chain: Chain): readonly Chain[] => {
    const child = chain.at(-1) ?? leaf
    // Go matches names by their octets. OpenSSL's checkIssued also requires equal key identifiers.
    const isIssuer = (ca: CertificateFacts): boolean =>
      ca.subjectDer.equals(child.issuerDer) &&
      !chain.some((below) => isSameCa(below, ca)) &&
      ++steps <= MAX_CHAIN_STEPS &&
      maySign(ca) &&
      child.x509.verify(ca.x509.publicKey)
    return [
      ...trusted.filter(isIssuer).map((ca) => [...chain, ca]),
      ...intermediates.flatMap((ca) => (isIssuer(ca) ? extend([...chain, ca]) : [])),
    ]
  }
  return extend([])
}

/** Checks that no extension forbids signing certificates. Go treats a keyUsage without any bit as missing. */
const maySign = ({ isCa, maySignCertificates, extensions }: CertificateFacts): boolean => {
  const keyUsage = extensionValue(extensions, EXTENSION.keyUsage)
  const isRestricted = keyUsage !== undefined && contentOf(decodeDer(keyUsage)).subarray(1).some(Boolean)
  return isCa !== false && (maySignCertificates === true || !isRestricted)
}

/**
 * Returns, for each usage, the usage and name problems of the chain that has the fewest. Considers only the
 * chains whose CAs are valid at `at`. If there is none, returns the validity problems of all chains.
 */
const problemsOfBestChain = (
  leaf: Leaf,
  chains: readonly Chain[],
  at: Date,
  usages: readonly ExtendedUsage[],
): readonly ChainProblem[] => {
  const outOfDate = (chain: Chain): readonly ChainProblem[] =>
    chain.flatMap((ca) => timeProblems(ca, at, `comes from ${formatName(ca.subject)}, which `))
  const valid = chains.filter((chain) => outOfDate(chain).length === 0)
  const fewestProblems = (usage: ExtendedUsage): readonly ChainProblem[] =>
    valid
      .map((chain) => [...usageProblems(leaf, chain, usage), ...nameProblems(leaf, chain)])
      .reduce((best, other) => (other.length < best.length ? other : best))
  const problems = valid.length > 0 ? usages.flatMap(fewestProblems) : chains.flatMap(outOfDate)
  return [...new Map(problems.map((problem) => [problem.rule, problem])).values()]
}

const timeProblems = (
  { notBefore, notAfter }: CertificateFacts,
  at: Date,
  prefix: string,
): readonly ChainProblem[] => {
  if (at < notBefore)
    return [{ kind: 'time', rule: `${prefix}is not valid before ${formatTimestamp(notBefore)}` }]
  return at > notAfter ? [{ kind: 'time', rule: `${prefix}expired at ${formatTimestamp(notAfter)}` }] : []
}

/**
 * Returns a problem for the leaf and for each CA whose extended key usages lack `usage`. As in Go, an empty
 * list allows every usage (verify.go, checkChainForKeyUsage).
 */
const usageProblems = (leaf: Leaf, chain: Chain, usage: ExtendedUsage): readonly ChainProblem[] => {
  const lacksUsage = (certificate: Leaf): boolean =>
    certificate.extendedUsages?.length !== 0 && !allowsUsage(certificate, usage)
  return [
    ...(lacksUsage(leaf) ? [`lacks the extended key usage ${usage}`] : []),
    ...chain
      .filter(lacksUsage)
      .map(({ subject }) => `comes from ${formatName(subject)}, whose extended key usage lacks ${usage}`),
  ].map((rule) => ({ kind: 'usage', rule }))
}

const nameProblems = ({ sans }: Leaf, chain: Chain): readonly ChainProblem[] =>
  chain.flatMap((ca) => {
    const by = formatName(ca.subject)
    return forbiddenNames(sans, ca).map(({ names, limit }) => ({
      kind: 'names' as const,
      rule: `is for ${names.join(', ')}, but ${by} ${limit} (name constraints)`,
      forbidden: { names, by, limit },
    }))
  })

/** The curves that Go has, by OpenSSL's names. */
const GO_CURVES = ['secp224r1', 'prime256v1', 'secp384r1', 'secp521r1']

/**
 * Returns why Go cannot parse a certificate that OpenSSL can, as a clause that follows "the certificate".
 * Knows only the cases that an ordinary `openssl req` can produce (crypto/x509 parser.go).
 */
export const whyGoCannotParse = ({ serial, extensions, x509 }: CertificateFacts): string | undefined => {
  if (serial.startsWith('-')) return 'has a negative serial number, which Go 1.23 and newer do not read'
  const ids = extensions.map(({ id }) => id).sort()
  const repeated = ids.find((id, index) => id === ids[index + 1])
  if (repeated !== undefined) {
    const [name = repeated] = Object.entries(EXTENSION).find(([, id]) => id === repeated) ?? []
    return `has the extension ${name} twice, which Go does not read`
  }
  const { publicKey } = x509
  if (publicKey.asymmetricKeyType !== 'ec') return undefined
  const [algorithm] = childrenOf(decodeDer(publicKey.export({ type: 'spki', format: 'der' })))
  const [, parameters] = childrenOf(algorithm)
  if (childrenOf(parameters).length > 0) {
    return 'has an EC key that spells out its curve instead of naming it (explicit EC parameters), which Go does not read'
  }
  const curve = publicKey.asymmetricKeyDetails?.namedCurve ?? ''
  return GO_CURVES.includes(curve) ? undefined : `has a key on the curve ${curve}, which Go does not know`
}

/**
 * Extensions that may be critical in every supported Go: ours, cRLDistributionPoints, certificatePolicies.
 */
const GO_EXTENSIONS: readonly string[] = [...Object.values(EXTENSION), '2.5.29.31', '2.5.29.32']

/**
 * Returns the critical extensions of a CA that Go does not know, and that make it reject everything that the
 * CA signs. The hosts would reveal this too late, because a CA rotation restarts every member before the new
 * CA signs anything.
 */
export const unknownCriticalExtensions = (ca: CertificateFacts): readonly string[] =>
  ca.extensions
    .filter(({ critical }) => critical)
    .flatMap(({ id }) => {
      if (id === EXTENSION.nameConstraints && constrainsUnknownNames(ca)) {
        return ['nameConstraints (on directory names or other kinds of names that Go does not know)']
      }
      return GO_EXTENSIONS.includes(id) ? [] : [id]
    })
