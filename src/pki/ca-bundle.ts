import { type KeyObject, createPrivateKey } from 'node:crypto'
import { toTheSecond } from '../time/format.js'
import {
  allowsUsage,
  certificatesIn,
  isCertificateLabel,
  kindOf,
  type PemBlock,
  readPem,
  type CertificateFacts,
  parseCertificate,
} from './certificate.js'
import { formatName } from './der.js'
import { unknownCriticalExtensions, whyGoCannotParse } from './verify.js'

/** What is wrong with the text of an input; the rule is a clause that follows the input's name. Holds no secret. */
export interface PkiProblem {
  readonly input: 'ca-cert' | 'ca-key'
  readonly rule: string
}

export const caCertProblem = (rule: string): PkiProblem => ({ input: 'ca-cert', rule })
export const caKeyProblem = (rule: string): PkiProblem => ({ input: 'ca-key', rule })

export interface CaKeyRead {
  /** undefined exactly where there are problems. */
  readonly key: KeyObject | undefined
  readonly problems: readonly PkiProblem[]
  /** Not reasons to stop. */
  readonly warnings: readonly string[]
}

const FORMATS: Readonly<Record<string, 'pkcs1' | 'pkcs8' | 'sec1'>> = {
  'PRIVATE KEY': 'pkcs8',
  'RSA PRIVATE KEY': 'pkcs1',
  'EC PRIVATE KEY': 'sec1',
}

/** Kinds that etcd's Go code accepts as a CA's key and that `sign` in authority.ts knows. */
const EC_KINDS = ['ecdsa-p256', 'ecdsa-p384', 'ecdsa-p521']

/** Go 1.24 and newer reject smaller keys. */
const MIN_RSA_BITS = 1024

export const isPrivateKeyLabel = (label: string): boolean => label.endsWith('PRIVATE KEY')

/** The key in `ca-key`: PKCS#8, PKCS#1 or SEC1, not encrypted; RSA, ECDSA on a NIST curve, or Ed25519. */
export const readCaKey = (text: string): CaKeyRead => {
  if (text.trim() === '') return keyRefused('is empty; the secret it comes from is probably not set')
  const blocks = readPem(text)
  const keys = blocks.filter(({ label }) => isPrivateKeyLabel(label))
  const [block] = keys
  if (block === undefined) return keyRefused(withoutKey(blocks))
  if (keys.length > 1) return keyRefused(`contains ${keys.length} private keys; keep only the CA's key`)
  return readBlock(block)
}

const readBlock = (block: PemBlock): CaKeyRead => {
  if (block.encrypted || block.label === 'ENCRYPTED PRIVATE KEY') {
    return keyRefused(
      'is encrypted with a passphrase, which is not supported; decrypt it with ' +
        '"openssl pkey -in ca-key.pem -out ca-key-plain.pem" and store the result as the secret',
    )
  }
  if (block.damage !== undefined) return keyRefused(`is damaged: the ${block.label} block ${block.damage}`)
  if (block.label === 'OPENSSH PRIVATE KEY') {
    return keyRefused('is an SSH key in OpenSSH format; expected the private key of the CA certificate')
  }
  const type = FORMATS[block.label]
  if (type === undefined)
    return keyRefused(`is a "${block.label}"; expected an RSA, ECDSA or Ed25519 key in PEM`)
  try {
    return judged(createPrivateKey({ key: block.der, format: 'der', type }))
  } catch {
    return keyRefused(
      `is damaged: the ${block.label} block does not contain such a key; copy all of it again`,
    )
  }
}

const judged = (key: KeyObject): CaKeyRead => {
  const kind = kindOf(key)
  const bits = key.asymmetricKeyDetails?.modulusLength ?? 0
  if (key.asymmetricKeyType === 'rsa' && bits < MIN_RSA_BITS) {
    return keyRefused(`is an RSA key of ${bits} bits, which etcd rejects; use a CA with 2048 bits or more`)
  }
  if (key.asymmetricKeyType !== 'rsa' && !EC_KINDS.includes(kind) && kind !== 'ed25519') {
    return keyRefused(`is a key of type ${kind}; expected RSA, ECDSA (P-256, P-384, P-521) or Ed25519`)
  }
  const weak = key.asymmetricKeyType === 'rsa' && bits < 2048
  return {
    key,
    problems: [],
    warnings: weak ? [`the CA's RSA key has only ${bits} bits; less than 2048 is not considered safe`] : [],
  }
}

const withoutKey = (blocks: readonly PemBlock[]): string => {
  if (blocks.some(({ label }) => isCertificateLabel(label))) {
    return 'contains a certificate, not a private key; were ca-cert and ca-key swapped?'
  }
  const [first] = blocks
  if (first !== undefined) return `contains "${first.label}" but no private key`
  return 'is not PEM; expected text that begins with "-----BEGIN PRIVATE KEY-----" (or base64 of that text)'
}

const keyRefused = (rule: string): CaKeyRead => ({
  key: undefined,
  problems: [caKeyProblem(rule)],
  warnings: [],
})

const WARN_BEFORE_MS = 30 * 86_400_000

export interface CaBundleRead {
  /** In the order of the text; empty where it could not be read. */
  readonly certificates: readonly CertificateFacts[]
  readonly problems: readonly PkiProblem[]
}

export interface CaBundleCheck {
  /** The bundle as it goes to the hosts: its certificates in their order and nothing else; empty where there are problems. */
  readonly caPem: string
  readonly problems: readonly PkiProblem[]
  /** Not reasons to stop. */
  readonly warnings: readonly string[]
}

/** For runs without `ca-key`: the CA certificates alone. At least one of them must be usable today. */
export const checkCaBundle = (certPem: string, now: Date): CaBundleCheck => {
  const { certificates, problems } = readCaBundle(certPem)
  const judged = certificates.map((certificate) => problemsOfCa(certificate, now))
  const someUsable = judged.some((found) => found.length === 0)
  const found = someUsable ? problems : [...problems, ...judged.flat().map(caCertProblem)]
  return {
    caPem: found.length > 0 ? '' : writeBundle(certificates),
    problems: found,
    warnings: someUsable ? certificates.flatMap((certificate) => warningsOfOther(certificate, now)) : [],
  }
}

/** All certificates of `ca-cert`. */
export const readCaBundle = (text: string): CaBundleRead => {
  if (text.trim() === '') return refused('is empty; the secret it comes from is probably not set')
  const blocks = readPem(text)
  const candidates = blocks.filter(({ label }) => isCertificateLabel(label))
  const hasKey = blocks.some(({ label }) => isPrivateKeyLabel(label))
  if (candidates.length === 0) return refused(hasKey ? SWAPPED : withoutCertificate(blocks))
  // It is written to every host and may be printed.
  if (hasKey) return refused('also contains a private key; ca-cert is public, so keep the key only in ca-key')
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

/** etcd refuses the whole file for one certificate that Go does not read (client/pkg/tlsutil NewCertPool). */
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

/** Why a certificate cannot be the CA of an etcd cluster, one clause each; the same rules as Go's x509 verifier. */
export const problemsOfCa = (certificate: CertificateFacts, now: Date): readonly string[] => {
  const { isCa, maySignCertificates, notBefore, notAfter } = certificate
  const problems: string[] = []
  if (notAfter < now) {
    problems.push(`expired at ${toTheSecond(notAfter)}; use a CA certificate that is valid today`)
  }
  if (notBefore > now) {
    problems.push(
      `is not valid before ${toTheSecond(notBefore)}; check the runner's clock, which shows ${toTheSecond(now)}`,
    )
  }
  if (isCa !== true) {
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

/** What is worth knowing of the CA that signs. */
export const warningsOfCa = ({ notAfter }: CertificateFacts, now: Date): readonly string[] => {
  const left = notAfter.getTime() - now.getTime()
  if (left < 0 || left >= WARN_BEFORE_MS) return []
  const days = Math.floor(left / 86_400_000)
  return [
    `the CA certificate expires in ${days} days, at ${toTheSecond(notAfter)}, and everything it signs expires with it: replace it before that (docs/changing-the-ca.md)`,
  ]
}

/** What is worth knowing of the other certificates in a bundle. */
export const warningsOfOther = (certificate: CertificateFacts, now: Date): readonly string[] => {
  const name = formatName(certificate.subject)
  return [
    ...problemsOfCa(certificate, now).map((problem) => `in ca-cert, ${name} ${problem}`),
    ...warningsOfCa(certificate, now),
  ]
}

/** Extended key usages of etcd's certificates that this CA certificate does not pass on; Go checks the whole chain. */
const missingUsages = (ca: CertificateFacts): readonly string[] =>
  (['serverAuth', 'clientAuth'] as const).filter((usage) => !allowsUsage(ca, usage))

const SWAPPED = 'contains a private key, not a certificate; were ca-cert and ca-key swapped?'

const withoutCertificate = (blocks: readonly PemBlock[]): string => {
  const [first] = blocks
  if (first === undefined) {
    return 'is not PEM; expected text that begins with "-----BEGIN CERTIFICATE-----" (or base64 of that text)'
  }
  return first.label.endsWith('CERTIFICATE REQUEST')
    ? 'contains a certificate request; expected the certificate that was made from it'
    : `contains "${first.label}" but no certificate`
}

const refused = (rule: string): CaBundleRead => ({ certificates: [], problems: [caCertProblem(rule)] })

/** What the CA of a Kubernetes cluster is called by kubeadm and kubeasz; kubeadm's own CA for etcd is `etcd-ca`. */
const KUBERNETES = new Set(['kubernetes', 'kubernetes-ca'])

/**
 * Warnings for CA certificates named as Kubernetes' own: etcd lets in every client certificate of its CA, so whoever has one of
 * Kubernetes' (each kubelet, each user) could read and write all of etcd. Only the name is known, so it is only a warning.
 */
export const kubernetesCaWarnings = (pem: string): readonly string[] =>
  certificatesIn(pem)
    .filter(({ subject }) => subject.some(([name, value]) => name === 'CN' && KUBERNETES.has(value)))
    .map(
      ({ subject }) =>
        `ca-cert contains ${formatName(subject)}, which is also the name of the CA of Kubernetes: if it signs client certificates ` +
        'for Kubernetes too, each of them can read and write everything in etcd; use a CA that only etcd uses',
    )
