import { type KeyObject, randomBytes, generateKeyPair, createPrivateKey, sign } from 'node:crypto'
import { promisify } from 'node:util'
import { allAddressesOf } from '../cluster/addresses.js'
import type { CertificateKey, DesiredCertificates } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import { Failure } from '../failure.js'
import { formatTimestamp } from '../time/format.js'
import { type Authority, signatureScheme } from './authority.js'
import { type CertificateFacts, extensionValue, keyIdentifierOf, writePem } from './certificate.js'
import {
  type Der,
  bits,
  boolean,
  decodeDer,
  encodeDer,
  explicit,
  ia5,
  implicit,
  derInteger,
  octets,
  oid,
  sequence,
  time,
  type DistinguishedName,
  encodeName,
  EXTENDED_USAGE,
  EXTENSION,
  type ExtendedUsage,
  type SubjectAltNames,
  encodeSans,
  splitSansByKind,
  set,
} from './der.js'
import { type ChainToVerify, verifyChain } from './verify.js'

/** The content of a certificate that is about to be signed. */
export interface CertificateTemplate {
  readonly subject: DistinguishedName
  readonly sans: SubjectAltNames
  /** The validity, in whole seconds. Must be within that of the CA. */
  readonly notBefore: Date
  readonly notAfter: Date
  readonly publicKey: KeyObject
  /** Both by default: etcd's peers and its gateway are server and client at once (etcd issue 9785). */
  readonly usages?: readonly ExtendedUsage[]
  readonly isShared?: boolean | undefined
}

/**
 * Signs an X.509 v3 end-entity certificate (RFC 5280) and returns its PEM. node-forge builds the ASN.1, and
 * node:crypto signs it, because node-forge cannot sign with EC keys. Throws Failure for invalid names, or for
 * a validity beyond the CA's.
 */
export const issueCertificate = (authority: Authority, template: CertificateTemplate): string => {
  checkValidity(authority, template)
  const toBeSigned = sequence(
    explicit(0, derInteger(Buffer.from([2]))),
    derInteger(randomSerial()),
    authority.signatureAlgorithm(),
    // Go matches issuer and subject octet by octet, so the CA's own encoding is kept.
    decodeDer(authority.issuer.subjectDer),
    sequence(time(template.notBefore), time(template.notAfter)),
    encodeName(template.subject),
    decodeDer(template.publicKey.export({ type: 'spki', format: 'der' })),
    explicit(3, sequence(...allExtensions(authority, template))),
  )
  const signature = authority.sign(encodeDer(toBeSigned))
  return writePem(
    'CERTIFICATE',
    encodeDer(sequence(toBeSigned, authority.signatureAlgorithm(), bits(signature))),
  )
}

/**
 * Marks a certificate that all members share. Comparing the members' certificates cannot detect that mode if
 * they got their copies at different times, as when the second member of two is new.
 */
const SHARED_COMMENT = ia5('etcd-deploy: certificate-mode shared')

export const isSharedModeCertificate = ({ extensions }: CertificateFacts): boolean =>
  extensionValue(extensions, EXTENSION.comment)?.equals(encodeDer(SHARED_COMMENT)) ?? false

const allExtensions = (authority: Authority, template: CertificateTemplate): readonly Der[] => [
  ...requestedExtensions(template),
  encodeExtension(EXTENSION.subjectKeyIdentifier, false, octets(keyIdentifierOf(template.publicKey))),
  encodeExtension(
    EXTENSION.authorityKeyIdentifier,
    false,
    sequence(implicit(0, authority.issuer.keyIdentifier)),
  ),
  ...(template.isShared ? [encodeExtension(EXTENSION.comment, false, SHARED_COMMENT)] : []),
]

/** Returns the extensions that do not depend on the signer, for certificates and signing requests. */
export const requestedExtensions = ({
  subject,
  sans,
  publicKey,
  usages = ['serverAuth', 'clientAuth'],
}: Omit<CertificateTemplate, 'notBefore' | 'notAfter'>): readonly Der[] => [
  encodeExtension(EXTENSION.basicConstraints, true, sequence()),
  encodeExtension(EXTENSION.keyUsage, true, keyUsageFor(publicKey)),
  encodeExtension(
    EXTENSION.extendedKeyUsage,
    false,
    sequence(...usages.map((usage) => oid(EXTENDED_USAGE[usage]))),
  ),
  ...(sans.dns.length + sans.ips.length > 0
    ? [encodeExtension(EXTENSION.subjectAltName, subject.length === 0, encodeSans(sans))]
    : []),
]

/** DER omits default values, so `critical` is written only if it is true. */
const encodeExtension = (id: string, critical: boolean, value: Der): Der =>
  sequence(oid(id), ...(critical ? [boolean(true)] : []), octets(encodeDer(value)))

/** Encodes keyUsage: digitalSignature (bit 0), and for RSA keys also keyEncipherment (bit 2). */
const keyUsageFor = (publicKey: KeyObject): Der =>
  publicKey.asymmetricKeyType === 'rsa'
    ? bits(Buffer.from([0b1010_0000]), 5)
    : bits(Buffer.from([0b1000_0000]), 7)

/** Returns a serial number with 126 random bits. The leading bits 01 keep it positive and 16 octets long. */
const randomSerial = (): Buffer => {
  const serial = randomBytes(16)
  serial[0] = ((serial[0] ?? 0) & 0b0011_1111) | 0b0100_0000
  return serial
}

const checkValidity = ({ issuer }: Authority, { notBefore, notAfter }: CertificateTemplate): void => {
  if (notAfter > issuer.notAfter) {
    throw validityFailure(
      `it would expire at ${formatTimestamp(notAfter)}, after the CA itself (${formatTimestamp(issuer.notAfter)})`,
    )
  }
  if (notBefore < issuer.notBefore) {
    throw validityFailure(
      `it would begin at ${formatTimestamp(notBefore)}, before the CA itself (${formatTimestamp(issuer.notBefore)})`,
    )
  }
  if (notBefore >= notAfter) {
    throw validityFailure(
      `it would expire at ${formatTimestamp(notAfter)}, before it begins (${formatTimestamp(notBefore)})`,
    )
  }
}

const validityFailure = (why: string): Failure => new Failure({ what: 'cannot issue a certificate', why })

/** Throws Failure if `verifyChain` finds a problem with a certificate that was just signed. */
export const requireValidChain = ({ certificatePem, caPem, at, usages }: ChainToVerify): void => {
  const problems = verifyChain({ certificatePem, caPem, at, usages })
  if (problems.length === 0) return
  throw new Failure({
    what: 'created a certificate that etcd would reject, and discarded it',
    why: `at ${formatTimestamp(at)} it ${problems.map(({ rule }) => rule).join('; it ')}`,
    state: 'it was not sent to any host',
    next: 'set ca-cert and ca-key to a CA that may sign such a certificate',
  })
}

/** A new key pair. A function returns the private key, so that printing the object never shows it. */
export interface GeneratedKey {
  readonly publicKey: KeyObject
  /** PKCS#8, not encrypted. Secret. */
  readonly privateKeyPem: () => string
}

const generate = promisify(generateKeyPair)

/** Generates a key off the main thread. An RSA key takes 0.1 to 1 s of one core. */
export const generateKey = async (kind: CertificateKey): Promise<GeneratedKey> => {
  const { publicKey, privateKey } = await generatePair(kind)
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
  return { publicKey, privateKeyPem: () => pem }
}

const generatePair = (kind: CertificateKey): Promise<{ publicKey: KeyObject; privateKey: KeyObject }> => {
  switch (kind) {
    case 'rsa-2048':
      return generate('rsa', { modulusLength: 2048 })
    case 'rsa-3072':
      return generate('rsa', { modulusLength: 3072 })
    case 'rsa-4096':
      return generate('rsa', { modulusLength: 4096 })
    case 'ecdsa-p256':
      return generate('ec', { namedCurve: 'P-256' })
    case 'ecdsa-p384':
      return generate('ec', { namedCurve: 'P-384' })
  }
}

export const DAY_MS = 86_400_000

/** Hosts' clocks may be a little behind the runner's. */
const BACKDATE_MS = 5 * 60_000

export interface Validity {
  readonly notBefore: Date
  readonly notAfter: Date
}

/**
 * Returns a validity from five minutes ago until `lifetimeMs` from now, limited to that of the CA. Throws
 * Failure if the CA is not valid now.
 */
export const validityWithin = ({ issuer }: Authority, lifetimeMs: number, now: Date): Validity => {
  if (issuer.notAfter <= now || issuer.notBefore > now) {
    throw new Failure({
      what: 'cannot issue a certificate',
      why: `the CA is valid from ${formatTimestamp(issuer.notBefore)} to ${formatTimestamp(issuer.notAfter)}, and now it is ${formatTimestamp(now)}`,
      next: 'use a CA that is valid today, or correct the clock of this machine',
    })
  }
  return {
    notBefore: new Date(Math.max(now.getTime() - BACKDATE_MS, issuer.notBefore.getTime())),
    notAfter: new Date(Math.min(now.getTime() + lifetimeMs, issuer.notAfter.getTime())),
  }
}

/** The required content of a certificate. `reviewCertificate` compares it with the one on a host. */
export interface CertificateRequest {
  readonly subject: DistinguishedName
  readonly sans: SubjectAltNames
  readonly key: CertificateKey
  /** The default is both usages, because a member is both server and client. */
  readonly usages?: readonly ExtendedUsage[]
  /** Set if all members get this certificate. A signing request does not pass it on. */
  readonly isShared?: true
}

export const MEMBER_USAGES: readonly ExtendedUsage[] = ['serverAuth', 'clientAuth']

/** A certificate and its key, ready for a host. */
export interface IssuedCertificate {
  /** The certificate, followed by intermediate CAs where the issuer is one. */
  readonly certificatePem: string
  /** Returns the secret key as PKCS#8. As a function, it is not shown when the object is printed. */
  readonly privateKeyPem: () => string
}

export interface MemberRequestOptions {
  readonly member: Member
  /** Every member of the cluster; all of them are in a shared certificate. */
  readonly members: readonly Member[]
  readonly certificates: DesiredCertificates
}

/**
 * Returns the subject, key type and names for a member's certificate. The names are its addresses (all
 * members' for a shared certificate), `certificate-sans`, and 127.0.0.1 and localhost for tools on the host.
 * Peers also check those against the source of a connection (etcd client/pkg/transport/listener_tls.go
 * checkCertSAN).
 */
export const memberCertificateRequest = ({
  member,
  members,
  certificates,
}: MemberRequestOptions): CertificateRequest => {
  const isShared = certificates.mode === 'shared'
  const addresses = (isShared ? members : [member]).flatMap(allAddressesOf)
  return {
    subject: certificates.subject,
    sans: splitSansByKind([...addresses, '127.0.0.1', 'localhost', ...certificates.sans]),
    key: certificates.key,
    ...(isShared && { isShared }),
  }
}

/**
 * Generates a key, and signs a certificate for `days`, at most until the CA expires. Appends the intermediate
 * CAs. Throws Failure if the CA cannot sign the request, or etcd would reject the result.
 */
export const issueForRequest = async (
  authority: Authority,
  request: CertificateRequest,
  { days, now }: { readonly days: number; readonly now: Date },
): Promise<IssuedCertificate> => {
  const { publicKey, privateKeyPem } = await generateKey(request.key)
  const { usages = MEMBER_USAGES } = request
  const validity = validityWithin(authority, days * DAY_MS, now)
  const certificate = issueCertificate(authority, {
    subject: request.subject,
    sans: request.sans,
    publicKey,
    usages,
    isShared: request.isShared,
    ...validity,
  })
  const certificatePem = certificate + authority.intermediatesPem
  requireValidChain({ certificatePem, caPem: authority.caPem, at: now, usages })
  return { certificatePem, privateKeyPem }
}

const HOUR_MS = 3_600_000

/** The user name that etcd's logs and role-based access control see. */
export const CLIENT_COMMON_NAME = 'etcd-deploy'

/**
 * Issues the runner's own client certificate for `hours`, with the intermediate CAs. The key is ECDSA P-256,
 * which is fast to generate. Throws Failure if the CA is not valid now, or etcd would reject the result.
 */
export const issueClientCertificate = async (
  authority: Authority,
  {
    hours,
    now,
    name = CLIENT_COMMON_NAME,
    usesPassword,
  }: { readonly hours: number; readonly now: Date; readonly name?: string; readonly usesPassword?: boolean },
): Promise<IssuedCertificate> => {
  const { publicKey, privateKeyPem } = await generateKey('ecdsa-p256')
  const certificate = issueCertificate(authority, {
    subject: clientSubject(name, usesPassword),
    sans: { dns: [], ips: [] },
    publicKey,
    usages: ['clientAuth'],
    ...validityWithin(authority, hours * HOUR_MS, now),
  })
  const certificatePem = certificate + authority.intermediatesPem
  requireValidChain({ certificatePem, caPem: authority.caPem, at: now, usages: ['clientAuth'] })
  return { certificatePem, privateKeyPem }
}

/**
 * Returns the subject of a client certificate. A client with a password gets no CN: with authentication
 * enabled, the JSON gateway rejects a request whose certificate has a CN (server/embed/serve.go).
 */
export const clientSubject = (name: string, usesPassword = false): CertificateRequest['subject'] => [
  [usesPassword ? 'OU' : 'CN', name],
]

/** PKCS#9 extensionRequest. */
const EXTENSION_REQUEST = '1.2.840.113549.1.9.14'

/** Returns a certificate signing request (PKCS#10, RFC 2986) as PEM. The request is public. */
export const signingRequest = (
  { subject, sans, usages = MEMBER_USAGES }: CertificateRequest,
  { publicKey, privateKeyPem }: GeneratedKey,
): string => {
  const key = createPrivateKey(privateKeyPem())
  const { digest, algorithm } = signatureScheme(key)
  const extensions = sequence(...requestedExtensions({ subject, sans, publicKey, usages }))
  const info = sequence(
    derInteger(Buffer.from([0])),
    encodeName(subject),
    decodeDer(publicKey.export({ type: 'spki', format: 'der' })),
    explicit(0, sequence(oid(EXTENSION_REQUEST), set(extensions))),
  )
  const signature = sign(digest, encodeDer(info), key)
  return writePem('CERTIFICATE REQUEST', encodeDer(sequence(info, algorithm(), bits(signature))))
}
