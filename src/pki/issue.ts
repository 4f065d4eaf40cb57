import { type KeyObject, randomBytes, generateKeyPair, createPrivateKey, sign } from 'node:crypto'
import { promisify } from 'node:util'
import type { CertificateKey, DesiredCertificates } from '../cluster/desired.js'
import type { Member } from '../cluster/member.js'
import { Failure } from '../failure.js'
import { toTheSecond } from '../time/format.js'
import { type Authority, signatureOf } from './authority.js'
import { keyIdentifierOf, writePem } from './certificate.js'
import {
  type Der,
  bits,
  boolean,
  decode,
  encode,
  explicit,
  implicit,
  integer,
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
  sortSans,
  set,
} from './der.js'
import { type ChainToVerify, verifyChain } from './verify.js'

/** What a certificate is to say. */
export interface CertificateTemplate {
  readonly subject: DistinguishedName
  readonly sans: SubjectAltNames
  /** Whole seconds count; must lie within the CA's own validity. */
  readonly notBefore: Date
  readonly notAfter: Date
  readonly publicKey: KeyObject
  /** Both by default: etcd's peers and its gateway are server and client at once (etcd issue 9785). */
  readonly usages?: readonly ExtendedUsage[]
}

/**
 * Signs an X.509 v3 end-entity certificate (RFC 5280) and gives its PEM. The to-be-signed part is made with
 * node-forge, the signature with node:crypto, because node-forge cannot sign with EC keys.
 * Throws Failure where the template cannot be signed: bad names, or a validity that goes past the CA's own.
 */
export const issueCertificate = (authority: Authority, template: CertificateTemplate): string => {
  checkValidity(authority, template)
  const toBeSigned = sequence(
    explicit(0, integer(Buffer.from([2]))),
    integer(randomSerial()),
    authority.signatureAlgorithm(),
    // Go matches issuer and subject octet by octet, so the CA's own encoding is kept.
    decode(authority.issuer.subjectDer),
    sequence(time(template.notBefore), time(template.notAfter)),
    encodeName(template.subject),
    decode(template.publicKey.export({ type: 'spki', format: 'der' })),
    explicit(3, sequence(...extensionsOf(authority, template))),
  )
  const signature = authority.sign(encode(toBeSigned))
  return writePem(
    'CERTIFICATE',
    encode(sequence(toBeSigned, authority.signatureAlgorithm(), bits(signature))),
  )
}

const extensionsOf = (authority: Authority, template: CertificateTemplate): readonly Der[] => [
  ...extensionsAsked(template),
  extension(EXTENSION.subjectKeyIdentifier, false, octets(keyIdentifierOf(template.publicKey))),
  extension(EXTENSION.authorityKeyIdentifier, false, sequence(implicit(0, authority.issuer.keyIdentifier))),
]

/** What a certificate is to say beside subject, key and validity, whoever signs it. */
export const extensionsAsked = ({
  subject,
  sans,
  publicKey,
  usages = ['serverAuth', 'clientAuth'],
}: Omit<CertificateTemplate, 'notBefore' | 'notAfter'>): readonly Der[] => [
  extension(EXTENSION.basicConstraints, true, sequence()),
  extension(EXTENSION.keyUsage, true, keyUsageFor(publicKey)),
  extension(
    EXTENSION.extendedKeyUsage,
    false,
    sequence(...usages.map((usage) => oid(EXTENDED_USAGE[usage]))),
  ),
  ...(sans.dns.length + sans.ips.length > 0
    ? [extension(EXTENSION.subjectAltName, subject.length === 0, encodeSans(sans))]
    : []),
]

/** DER leaves out values that equal their default, so `critical` is written only where it is true. */
const extension = (id: string, critical: boolean, value: Der): Der =>
  sequence(oid(id), ...(critical ? [boolean(true)] : []), octets(encode(value)))

/** digitalSignature is bit 0; keyEncipherment, bit 2, makes sense for RSA only. */
const keyUsageFor = (publicKey: KeyObject): Der =>
  publicKey.asymmetricKeyType === 'rsa'
    ? bits(Buffer.from([0b1010_0000]), 5)
    : bits(Buffer.from([0b1000_0000]), 7)

/** 16 octets whose first two bits are 0 and 1: always positive, never shorter, 126 bits of chance. */
const randomSerial = (): Buffer => {
  const serial = randomBytes(16)
  serial[0] = ((serial[0] ?? 0) & 0b0011_1111) | 0b0100_0000
  return serial
}

const checkValidity = ({ issuer }: Authority, { notBefore, notAfter }: CertificateTemplate): void => {
  if (notAfter > issuer.notAfter) {
    throw outOfRange(
      `it would expire at ${toTheSecond(notAfter)}, after the CA itself (${toTheSecond(issuer.notAfter)})`,
    )
  }
  if (notBefore < issuer.notBefore) {
    throw outOfRange(
      `it would begin at ${toTheSecond(notBefore)}, before the CA itself (${toTheSecond(issuer.notBefore)})`,
    )
  }
  if (notBefore >= notAfter) {
    throw outOfRange(
      `it would expire at ${toTheSecond(notAfter)}, before it begins (${toTheSecond(notBefore)})`,
    )
  }
}

const outOfRange = (why: string): Failure => new Failure({ what: 'cannot issue a certificate', why })

/** Lets a new certificate go on its way only if etcd, that is Go's verifier, would accept it; throws Failure with all that it would not. */
export const insistOnAcceptance = ({ certificatePem, caPem, at, usages }: ChainToVerify): void => {
  const problems = verifyChain({ certificatePem, caPem, at, usages })
  if (problems.length === 0) return
  throw new Failure({
    what: 'created a certificate that etcd would reject, and discarded it',
    why: `at ${toTheSecond(at)} it ${problems.map(({ rule }) => rule).join('; it ')}`,
    state: 'it was not sent to any host',
    next: 'set ca-cert and ca-key to a CA that may sign such a certificate',
  })
}

/** A new key pair; the private half is behind a function, so that printing the object never shows it. */
export interface GeneratedKey {
  readonly publicKey: KeyObject
  /** PKCS#8, not encrypted. Secret. */
  readonly privateKeyPem: () => string
}

const generate = promisify(generateKeyPair)

/** Makes a key off the main thread (an RSA key takes 0.1 to 1 s of one core). */
export const generateKey = async (kind: CertificateKey): Promise<GeneratedKey> => {
  const { publicKey, privateKey } = await pairOf(kind)
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
  return { publicKey, privateKeyPem: () => pem }
}

const pairOf = (kind: CertificateKey): Promise<{ publicKey: KeyObject; privateKey: KeyObject }> => {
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

/** From five minutes ago until `lifetimeMs` from now, cut to the CA's own validity. Throws Failure where the CA is not valid now. */
export const validityWithin = ({ issuer }: Authority, lifetimeMs: number, now: Date): Validity => {
  if (issuer.notAfter <= now || issuer.notBefore > now) {
    throw new Failure({
      what: 'cannot issue a certificate',
      why: `the CA is valid from ${toTheSecond(issuer.notBefore)} to ${toTheSecond(issuer.notAfter)}, and now it is ${toTheSecond(now)}`,
      next: 'use a CA that is valid today, or correct the clock of the runner',
    })
  }
  return {
    notBefore: new Date(Math.max(now.getTime() - BACKDATE_MS, issuer.notBefore.getTime())),
    notAfter: new Date(Math.min(now.getTime() + lifetimeMs, issuer.notAfter.getTime())),
  }
}

/** What a certificate must say; that of a member is compared with the one on its host by `reviewCertificate`. */
export interface CertificateRequest {
  readonly subject: DistinguishedName
  readonly sans: SubjectAltNames
  readonly key: CertificateKey
  /** Absent: those of a member, which is server and client at once. */
  readonly usages?: readonly ExtendedUsage[]
}

export const MEMBER_USAGES: readonly ExtendedUsage[] = ['serverAuth', 'clientAuth']

/** A certificate and its key, ready for a host. */
export interface IssuedCertificate {
  /** The certificate, followed by intermediate CAs where the issuer is one. */
  readonly certificatePem: string
  /** PKCS#8. Secret; behind a function, so that printing the object never shows it. */
  readonly privateKeyPem: () => string
}

export interface MemberRequestOptions {
  readonly member: Member
  /** Every member of the cluster; all of them are in a shared certificate. */
  readonly members: readonly Member[]
  readonly certificates: DesiredCertificates
}

/**
 * What the certificate of a member must say. Its own address is needed twice: clients and peers dial it, and a peer's
 * listener compares it with the address the connection comes from (etcd client/pkg/transport/listener_tls.go
 * checkCertSAN). 127.0.0.1 and localhost are for tools on the host.
 */
export const requestFor = ({ member, members, certificates }: MemberRequestOptions): CertificateRequest => {
  const holders = certificates.mode === 'shared' ? members : [member]
  const addresses = holders.map(({ address }) => address)
  return {
    subject: certificates.subject,
    sans: sortSans([...addresses, '127.0.0.1', 'localhost', ...certificates.sans]),
    key: certificates.key,
  }
}

/**
 * Makes a key and signs a certificate for it. Throws Failure where the authority cannot sign the request, or where etcd would refuse what
 * it signed.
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
    ...validity,
  })
  const certificatePem = certificate + authority.intermediatesPem
  insistOnAcceptance({ certificatePem, caPem: authority.caPem, at: now, usages })
  return { certificatePem, privateKeyPem }
}

const HOUR_MS = 3_600_000

/** The name that etcd's audit and its role-based access see. */
export const CLIENT_COMMON_NAME = 'etcd-deploy'

/**
 * A certificate with which the runner itself may talk to etcd as a client, for a few hours, kept in memory only.
 * ECDSA P-256, because that key is made in a millisecond. Throws Failure where the CA is not valid now, or where
 * etcd would refuse what it signed.
 */
export const issueClientCertificate = async (
  authority: Authority,
  { hours, now }: { readonly hours: number; readonly now: Date },
): Promise<IssuedCertificate> => {
  const { publicKey, privateKeyPem } = await generateKey('ecdsa-p256')
  const certificate = issueCertificate(authority, {
    subject: [['CN', CLIENT_COMMON_NAME]],
    sans: { dns: [], ips: [] },
    publicKey,
    usages: ['clientAuth'],
    ...validityWithin(authority, hours * HOUR_MS, now),
  })
  const certificatePem = certificate + authority.intermediatesPem
  insistOnAcceptance({ certificatePem, caPem: authority.caPem, at: now, usages: ['clientAuth'] })
  return { certificatePem, privateKeyPem }
}

/** PKCS#9 extensionRequest. */
const EXTENSION_REQUEST = '1.2.840.113549.1.9.14'

/** A request for a certificate (PKCS#10, RFC 2986) in PEM, signed with the key that it is for. Public. */
export const signingRequest = (
  { subject, sans, usages = MEMBER_USAGES }: CertificateRequest,
  { publicKey, privateKeyPem }: GeneratedKey,
): string => {
  const key = createPrivateKey(privateKeyPem())
  const { digest, algorithm } = signatureOf(key)
  const asked = sequence(...extensionsAsked({ subject, sans, publicKey, usages }))
  const info = sequence(
    integer(Buffer.from([0])),
    encodeName(subject),
    decode(publicKey.export({ type: 'spki', format: 'der' })),
    explicit(0, sequence(oid(EXTENSION_REQUEST), set(asked))),
  )
  const signature = sign(digest, encode(info), key)
  return writePem('CERTIFICATE REQUEST', encode(sequence(info, algorithm(), bits(signature))))
}
