/** Builds requests for certificates that are equivalent to those that another tool issued. */
import type { CertificateKey } from '../cluster/desired.js'
import { allowsUsage, type CertificateFacts, extensionValue } from './certificate.js'
import { checkSubject, childrenOf, decodeDer, EXTENSION, splitSansByKind } from './der.js'
import { type CertificateRequest, MEMBER_USAGES } from './issue.js'

const KEYS: readonly CertificateKey[] = ['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384']

/** How the names of a new certificate differ from those of its model. */
export interface Renaming {
  /** Maps old to new names, in the SANs and the common name. An empty value drops a SAN. */
  readonly replace?: ReadonlyMap<string, string>
  /** Further DNS names and addresses. */
  readonly add?: readonly string[]
}

/**
 * Returns a request with the subject, key type, SANs and usages of `model`. An unsupported key type becomes
 * rsa-4096 if it is RSA, and otherwise ecdsa-p384.
 */
export const requestLike = (
  model: CertificateFacts,
  { replace, add = [] }: Renaming = {},
): CertificateRequest => {
  const renamed = (name: string): string => replace?.get(name) ?? name
  const names = [...model.sans.dns, ...model.sans.ips].map(renamed).filter((name) => name !== '')
  return {
    subject: model.subject.map(([key, value]) => [key, key === 'CN' ? renamed(value) || value : value]),
    sans: splitSansByKind([...names, ...add]),
    key: KEYS.find((key) => key === model.key) ?? (model.key.startsWith('rsa') ? 'rsa-4096' : 'ecdsa-p384'),
    usages: MEMBER_USAGES.filter((usage) => allowsUsage(model, usage)),
  }
}

/**
 * Returns why this action cannot issue an equivalent of a certificate: it is a CA, or has a subject or
 * alternative names that the action cannot write. Returns undefined otherwise.
 */
export const whyNotReissuable = ({
  subject,
  sans,
  extensions,
  isCa,
}: CertificateFacts): string | undefined => {
  if (isCa === true) return 'is a CA certificate'
  const [problem] = checkSubject(subject)
  if (problem !== undefined) return `has a subject that this action cannot write (${problem})`
  const names = extensionValue(extensions, EXTENSION.subjectAltName)
  return names !== undefined && childrenOf(decodeDer(names)).length > sans.dns.length + sans.ips.length
    ? 'has alternative names other than DNS names and addresses'
    : undefined
}
