import { type KeyObject, createPrivateKey } from 'node:crypto'
import { shell } from '../advised-command.js'
import { formatTimestamp } from '../time/format.js'
import {
  allowsUsage,
  certificatesIn,
  isCertificateLabel,
  keyTypeName,
  latestReissue,
  type PemBlock,
  readPem,
  type CertificateFacts,
  parseCertificate,
} from './certificate.js'
import { formatName } from './der.js'
import { unknownCriticalExtensions, whyGoCannotParse } from './verify.js'

/** A problem with a CA input. `rule` is a clause that follows the input's name, and contains no secret. */
export interface PkiProblem {
  readonly input: 'ca-cert' | 'ca-key'
  readonly rule: string
}

export const caCertProblem = (rule: string): PkiProblem => ({ input: 'ca-cert', rule })
export const caKeyProblem = (rule: string): PkiProblem => ({ input: 'ca-key', rule })

export interface CaKeyRead {
  /** The key; undefined if there are problems. */
  readonly key: KeyObject | undefined
  readonly problems: readonly PkiProblem[]
  /** Warnings do not stop the run. */
  readonly warnings: readonly string[]
}

const FORMATS: Readonly<Record<string, 'pkcs1' | 'pkcs8' | 'sec1'>> = {
  'PRIVATE KEY': 'pkcs8',
  'RSA PRIVATE KEY': 'pkcs1',
  'EC PRIVATE KEY': 'sec1',
}

/** The EC keys that etcd accepts for a CA and that authority.ts can sign with. */
const EC_KINDS = ['ecdsa-p256', 'ecdsa-p384', 'ecdsa-p521']

/** Go 1.24 and newer reject smaller keys. */
const MIN_RSA_BITS = 1024

export const isPrivateKeyLabel = (label: string): boolean => label.endsWith('PRIVATE KEY')

/** Reads `ca-key`: unencrypted PKCS#8, PKCS#1 or SEC1, with RSA, ECDSA on a NIST curve, or Ed25519. */
export const readCaKey = (text: string): CaKeyRead => {
  if (text.trim() === '') return unusableCaKeyResult('is empty; its secret or variable is probably not set')
  const blocks = readPem(text)
  const keys = blocks.filter(({ label }) => isPrivateKeyLabel(label))
  const [block] = keys
  if (block === undefined) return unusableCaKeyResult(describeMissingKey(blocks))
  if (keys.length > 1)
    return unusableCaKeyResult(`contains ${keys.length} private keys; keep only the CA's key`)
  return readKeyBlock(block)
}

const readKeyBlock = (block: PemBlock): CaKeyRead => {
  if (block.encrypted || block.label === 'ENCRYPTED PRIVATE KEY') {
    return unusableCaKeyResult(
      'is encrypted with a passphrase, which is not supported; decrypt it with ' +
        `"${shell`openssl pkey -in ca-key.pem -out ca-key-plain.pem`}" and give the result instead`,
    )
  }
  if (block.damage !== undefined)
    return unusableCaKeyResult(`is damaged: the ${block.label} block ${block.damage}`)
  if (block.label === 'OPENSSH PRIVATE KEY') {
    return unusableCaKeyResult(
      'is an SSH key in OpenSSH format; expected the private key of the CA certificate',
    )
  }
  const type = FORMATS[block.label]
  if (type === undefined)
    return unusableCaKeyResult(`is a "${block.label}"; expected an RSA, ECDSA or Ed25519 key in PEM`)
  try {
    return checkKeyType(createPrivateKey({ key: block.der, format: 'der', type }))
  } catch {
    return unusableCaKeyResult(
      `is damaged: the ${block.label} block does not contain such a key; copy all of it again`,
    )
  }
}

const checkKeyType = (key: KeyObject): CaKeyRead => {
  const kind = keyTypeName(key)
  const bits = key.asymmetricKeyDetails?.modulusLength ?? 0
  if (key.asymmetricKeyType === 'rsa' && bits < MIN_RSA_BITS) {
    return unusableCaKeyResult(
      `is an RSA key of ${bits} bits, which etcd rejects; use a CA with 2048 bits or more`,
    )
  }
  if (key.asymmetricKeyType !== 'rsa' && !EC_KINDS.includes(kind) && kind !== 'ed25519') {
    return unusableCaKeyResult(
      `is a key of type ${kind}; expected RSA, ECDSA (P-256, P-384, P-521) or Ed25519`,
    )
  }
  const weak = key.asymmetricKeyType === 'rsa' && bits < 2048
  return {
    key,
    problems: [],
    warnings: weak ? [`the CA's RSA key has only ${bits} bits; less than 2048 is not considered safe`] : [],
  }
}

const describeMissingKey = (blocks: readonly PemBlock[]): string => {
  if (blocks.some(({ label }) => isCertificateLabel(label))) {
    return 'contains a certificate, not a private key; were ca-cert and ca-key swapped?'
  }
  const [first] = blocks
  if (first !== undefined) return `contains "${first.label}" but no private key`
  return 'is not PEM; expected text that begins with "-----BEGIN PRIVATE KEY-----" (or base64 of that text)'
}

const unusableCaKeyResult = (rule: string): CaKeyRead => ({
  key: undefined,
  problems: [caKeyProblem(rule)],
  warnings: [],
})

const WARN_BEFORE_MS = 30 * 86_400_000

export interface CaBundleRead {
  /** The certificates in their order; empty if the text cannot be read. */
  readonly certificates: readonly CertificateFacts[]
  readonly problems: readonly PkiProblem[]
}

export interface CaBundleCheck {
  /** The bundle for the hosts: only the certificates, in their order. Empty if there are problems. */
  readonly caPem: string
  readonly problems: readonly PkiProblem[]
  /** Warnings do not stop the run. */
  readonly warnings: readonly string[]
}

/**
 * Checks `ca-cert` for a run without `ca-key`, and returns the bundle for the hosts or the problems. At least
 * one of its certificates must be usable today; the others then only cause warnings.
 */
export const checkCaBundle = (certPem: string, now: Date): CaBundleCheck => {
  const { certificates, problems } = readCaBundle(certPem)
  const problemsByCa = certificates.map((certificate) => problemsOfCa(certificate, now))
  const someUsable = problemsByCa.some((found) => found.length === 0)
  const allProblems = someUsable ? problems : [...problems, ...problemsByCa.flat().map(caCertProblem)]
  return {
    caPem: allProblems.length > 0 ? '' : writeBundle(certificates),
    problems: allProblems,
    warnings: someUsable
      ? certificates.flatMap((certificate) => trustedCaWarnings(certificate, certificates, now))
      : [],
  }
}

/**
 * Reads all certificates of `ca-cert`, and reports those that etcd cannot parse. Returns only problems if one
 * is damaged, there is none, or the text has a private key.
 */
export const readCaBundle = (text: string): CaBundleRead => {
  if (text.trim() === '')
    return unusableCaBundleResult('is empty; its secret or variable is probably not set')
  const blocks = readPem(text)
  const candidates = blocks.filter(({ label }) => isCertificateLabel(label))
  const hasKey = blocks.some(({ label }) => isPrivateKeyLabel(label))
  if (candidates.length === 0)
    return unusableCaBundleResult(hasKey ? SWAPPED : describeMissingCertificate(blocks))
  // ca-cert is written to every host and may be printed.
  if (hasKey)
    return unusableCaBundleResult(
      'also contains a private key; ca-cert is public, so keep the key only in ca-key',
    )
  const damaged = candidates.flatMap(({ damage }, index) =>
    damage === undefined ? [] : [`is damaged: certificate ${index + 1} ${damage}`],
  )
  if (damaged.length > 0) return { certificates: [], problems: damaged.map(caCertProblem) }
  const parsed = candidates.map(({ der }) => parseCertificate(der))
  const unreadable = parsed.flatMap((certificate, index) =>
    certificate === undefined ? [`is damaged: certificate ${index + 1} cannot be read; copy it again`] : [],
  )
  const certificates = parsed.filter((certificate) => certificate !== undefined)
  return {
    certificates: unreadable.length > 0 ? [] : certificates,
    problems: [...unreadable, ...certificates.flatMap(unreadableForEtcd)].map(caCertProblem),
  }
}

/**
 * Returns a clause if Go cannot parse the certificate. etcd then rejects the whole CA file
 * (client/pkg/tlsutil NewCertPool).
 */
const unreadableForEtcd = (certificate: CertificateFacts): readonly string[] => {
  const refusal = whyGoCannotParse(certificate)
  if (refusal === undefined) return []
  return [
    `cannot be read by etcd: ${formatName(certificate.subject)} ${refusal}; etcd would not start with it, ` +
      'so reissue this CA certificate, or remove it if it is not the one that signs',
  ]
}

export const writeBundle = (certificates: readonly CertificateFacts[]): string =>
  certificates.map(({ pem }) => pem).join('')

/** Returns a clause for each reason why a certificate cannot be the CA of an etcd cluster. */
export const problemsOfCa = (certificate: CertificateFacts, now: Date): readonly string[] => {
  const { isCa, maySignCertificates, notBefore, notAfter } = certificate
  const problems: string[] = []
  if (notAfter < now) {
    problems.push(`expired at ${formatTimestamp(notAfter)}; use a CA certificate that is valid today`)
  }
  if (notBefore > now) {
    problems.push(
      `is not valid before ${formatTimestamp(notBefore)}; check the clock of this machine, which shows ${formatTimestamp(now)}`,
    )
  }
  // Go requires basicConstraints only of version 3 (crypto/x509 CheckSignatureFrom) and of intermediate CAs.
  const isVersion1Root = certificate.isVersion1 && certificate.selfSigned
  if (!(isCa ?? isVersion1Root)) {
    problems.push(
      `is not the certificate of a CA (${formatName(certificate.subject)} ` +
        `${isCa === undefined ? 'has no basicConstraints' : 'has CA:FALSE'}); give the certificate that signs others`,
    )
  }
  if (maySignCertificates === false) {
    problems.push('may not sign certificates: its keyUsage lacks keyCertSign')
  }
  const missing = missingUsages(certificate)
  if (isCa === true && missing.length > 0) {
    problems.push(`may not sign etcd certificates: its extended key usage lacks ${missing.join(' and ')}`)
  }
  for (const name of unknownCriticalExtensions(certificate)) {
    problems.push(
      `cannot sign for etcd: ${formatName(certificate.subject)} has the critical extension ${name}, which Go rejects`,
    )
  }
  // A plan has no ca-key, so the size is checked here too.
  const bits = certificate.x509.publicKey.asymmetricKeyDetails?.modulusLength
  if (bits !== undefined && bits < MIN_RSA_BITS) {
    problems.push(`cannot sign for etcd: its key has ${bits} bits; use a CA with 2048 bits or more`)
  }
  return problems
}

/** Returns a warning if a CA expires within 30 days, but none once it has expired. */
export const expiryWarnings = ({ notAfter }: CertificateFacts, now: Date): readonly string[] => {
  const left = notAfter.getTime() - now.getTime()
  if (left < 0 || left >= WARN_BEFORE_MS) return []
  const days = Math.floor(left / 86_400_000)
  return [
    `the CA certificate expires in ${days} days, at ${formatTimestamp(notAfter)}, and everything it signs expires with it: replace it before that (docs/ca-rotation.md)`,
  ]
}

/**
 * For a CA in `ca-cert` that is trusted but signs nothing in this run, returns its problems and near expiry
 * as warnings. Returns none if `bundle` also has a later reissue of that CA.
 */
export const trustedCaWarnings = (
  certificate: CertificateFacts,
  bundle: readonly CertificateFacts[],
  now: Date,
): readonly string[] => {
  if (latestReissue(certificate, bundle, now) !== certificate) return []
  const name = formatName(certificate.subject)
  return [
    ...problemsOfCa(certificate, now).map((problem) => `in ca-cert, ${name} ${problem}`),
    ...expiryWarnings(certificate, now).map((warning) =>
      bundle.length === 1
        ? warning
        : `in ca-cert, ${name} is valid only until ${formatTimestamp(certificate.notAfter)}: replace it if members or clients still depend on it, or else remove it (docs/ca-rotation.md)`,
    ),
  ]
}

/** Returns the extended key usages that etcd needs and this CA lacks. Go checks the whole chain. */
const missingUsages = (ca: CertificateFacts): readonly string[] =>
  (['serverAuth', 'clientAuth'] as const).filter((usage) => !allowsUsage(ca, usage))

const SWAPPED = 'contains a private key, not a certificate; were ca-cert and ca-key swapped?'

const describeMissingCertificate = (blocks: readonly PemBlock[]): string => {
  const [first] = blocks
  if (first === undefined) {
    return 'is not PEM; expected text that begins with "-----BEGIN CERTIFICATE-----" (or base64 of that text)'
  }
  return first.label.endsWith('CERTIFICATE REQUEST')
    ? 'contains a certificate request; expected the certificate that was made from it'
    : `contains "${first.label}" but no certificate`
}

const unusableCaBundleResult = (rule: string): CaBundleRead => ({
  certificates: [],
  problems: [caCertProblem(rule)],
})

/** The common names that kubeadm and kubeasz give the Kubernetes CA. kubeadm's CA for etcd is `etcd-ca`. */
const KUBERNETES = new Set(['kubernetes', 'kubernetes-ca'])

/**
 * Warns about each CA that is named like the Kubernetes CA. etcd accepts every client certificate of its CA,
 * so each kubelet and user could read and write all data. A name is not conclusive, so this is no error.
 */
export const kubernetesCaWarnings = (pem: string): readonly string[] =>
  certificatesIn(pem)
    .filter(({ subject }) => subject.some(([name, value]) => name === 'CN' && KUBERNETES.has(value)))
    .map(
      ({ subject }) =>
        `ca-cert contains ${formatName(subject)}, which is also the name of the CA of Kubernetes: if it signs client certificates ` +
        'for Kubernetes too, each of them can read and write everything in etcd; use a CA that only etcd uses',
    )
