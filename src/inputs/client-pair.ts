import { createPrivateKey, type KeyObject } from 'node:crypto'
import { isPrivateKeyLabel } from '../pki/ca-bundle.js'
import {
  allowsUsage,
  isCertificateLabel,
  parseCertificate,
  type CertificateFacts,
  readPem,
  writePem,
} from '../pki/certificate.js'
import { verifyChain, whyGoCannotParse } from '../pki/verify.js'
import { formatTimestamp } from '../time/format.js'

/** A client certificate and its key, as canonical PEM. */
export interface ClientPair {
  /** The certificate, followed by its intermediate CAs. Public. */
  readonly certificatePem: string
  /** Secret. */
  readonly keyPem: string
}

export interface ClientPairProblem {
  readonly input: 'client-cert' | 'client-key'
  readonly rule: string
}

/**
 * Checks that a certificate and a key work together as a client of etcd at `now`. Returns them as canonical
 * PEM, or their problems, which never quote the certificate or key. If the certificate comes from a CA in
 * `caPem`, its chain is checked too.
 */
export const checkClientPair = (
  certText: string,
  keyText: string,
  now: Date,
  caPem = '',
): { readonly pair?: ClientPair; readonly problems: readonly ClientPairProblem[] } => {
  const certificates = certificatesOrProblem(certText)
  const key = keyOrProblem(keyText)
  const problems: ClientPairProblem[] = []
  const [leaf] = typeof certificates === 'string' ? [] : certificates
  if (typeof certificates === 'string') problems.push({ input: 'client-cert', rule: certificates })
  if (typeof key === 'string') problems.push({ input: 'client-key', rule: key })
  if (leaf !== undefined && typeof certificates !== 'string') {
    const leafRules = leafProblems(leaf, now)
    const rules = leafRules.length > 0 ? leafRules : chainRejections(certificates, caPem, now)
    problems.push(...rules.map((rule) => ({ input: 'client-cert' as const, rule })))
    if (typeof key !== 'string' && !leaf.x509.checkPrivateKey(key)) {
      problems.push({ input: 'client-key', rule: 'does not belong to the certificate in client-cert' })
    }
  }
  if (problems.length > 0 || typeof certificates === 'string' || typeof key === 'string') return { problems }
  return {
    pair: {
      certificatePem: joinPem(certificates),
      keyPem: key.export({ type: 'pkcs8', format: 'pem' }).toString(),
    },
    problems,
  }
}

const joinPem = (certificates: readonly CertificateFacts[]): string =>
  certificates.map(({ pem }) => pem).join('')

/**
 * Returns why etcd would reject a client's chain. An unknown CA is accepted, because members may trust client
 * CAs that are not in `ca-cert`.
 */
const chainRejections = (chain: readonly CertificateFacts[], caPem: string, at: Date): readonly string[] =>
  [
    ...chain.flatMap((certificate) => whyGoCannotParse(certificate) ?? []).slice(0, 1),
    ...verifyChain({ certificatePem: joinPem(chain), caPem, at, usages: ['clientAuth'] })
      .filter(({ kind }) => kind !== 'authority')
      .map(({ rule }) => rule),
  ].map((rule) => `would be rejected by etcd: it ${rule}`)

/** Returns the certificates in `client-cert`, or a clause that explains why they cannot be read. */
const certificatesOrProblem = (text: string): readonly CertificateFacts[] | string => {
  const blocks = readPem(text)
  const found = blocks.filter(({ label }) => isCertificateLabel(label))
  if (found.length === 0) {
    return blocks.some(({ label }) => isPrivateKeyLabel(label))
      ? 'contains a private key, not a certificate; were client-cert and client-key swapped?'
      : 'is not a certificate in PEM: there is no line "-----BEGIN CERTIFICATE-----"'
  }
  const parsed = found.map(({ der, damage }) => (damage === undefined ? parseCertificate(der) : undefined))
  const valid = parsed.filter((certificate) => certificate !== undefined)
  return valid.length === parsed.length ? valid : 'is damaged; copy all of it again'
}

/** Returns the key in `client-key`, or a clause that explains why it cannot be read. */
const keyOrProblem = (text: string): KeyObject | string => {
  const blocks = readPem(text)
  const block = blocks.find(({ label }) => isPrivateKeyLabel(label))
  if (block === undefined) {
    return blocks.some(({ label }) => isCertificateLabel(label))
      ? 'contains a certificate, not a private key; were client-cert and client-key swapped?'
      : 'is not a private key in PEM: there is no line "-----BEGIN PRIVATE KEY-----"'
  }
  if (block.encrypted || block.label === 'ENCRYPTED PRIVATE KEY') {
    return 'is encrypted with a passphrase, which is not supported; decrypt it first'
  }
  if (block.damage !== undefined) return `is damaged: it ${block.damage}`
  try {
    return createPrivateKey(writePem(block.label, block.der))
  } catch {
    return 'is a private key that cannot be read; copy all of it again'
  }
}

const leafProblems = (leaf: CertificateFacts, now: Date): readonly string[] => {
  const { notBefore, notAfter } = leaf
  const rules: string[] = []
  if (notAfter < now) rules.push(`expired at ${formatTimestamp(notAfter)}`)
  if (notBefore > now) rules.push(`is not valid before ${formatTimestamp(notBefore)}`)
  if (!allowsUsage(leaf, 'clientAuth')) {
    rules.push('is not a client certificate: its extended key usage lacks clientAuth')
  }
  return rules
}
