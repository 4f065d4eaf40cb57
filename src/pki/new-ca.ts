import { createPrivateKey, randomBytes, sign } from 'node:crypto'
import type { CertificateKey } from '../cluster/desired.js'
import { signatureScheme } from './authority.js'
import { keyIdentifierOf, writePem } from './certificate.js'
import {
  bits,
  boolean,
  decodeDer,
  encodeDer,
  encodeName,
  explicit,
  EXTENSION,
  derInteger,
  octets,
  oid,
  sequence,
  time,
} from './der.js'
import { DAY_MS, generateKey, type IssuedCertificate } from './issue.js'

const VALID_DAYS = 3650

/** keyCertSign and cRLSign are bits 5 and 6 (RFC 5280 4.2.1.3). */
const CA_KEY_USAGE = 0b0000_0110

/**
 * Creates a key and a self-signed CA certificate for 3650 days, like those that docs/manual-setup.md creates
 * with openssl. Its validity begins a day early, because the clocks of runners and hosts may be behind this
 * machine's.
 */
export const createCa = async (
  now: Date,
  commonName = 'etcd-ca',
  keyType: CertificateKey = 'rsa-3072',
): Promise<IssuedCertificate> => {
  const { publicKey, privateKeyPem } = await generateKey(keyType)
  const key = createPrivateKey(privateKeyPem())
  const { digest, algorithm } = signatureScheme(key)
  const name = encodeName([['CN', commonName]])
  const inDays = (days: number) => time(new Date(now.getTime() + days * DAY_MS))
  const extensions = sequence(
    sequence(oid(EXTENSION.basicConstraints), boolean(true), octets(encodeDer(sequence(boolean(true))))),
    sequence(oid(EXTENSION.keyUsage), boolean(true), octets(encodeDer(bits(Buffer.from([CA_KEY_USAGE]), 1)))),
    sequence(oid(EXTENSION.subjectKeyIdentifier), octets(encodeDer(octets(keyIdentifierOf(publicKey))))),
  )
  const toBeSigned = sequence(
    explicit(0, derInteger(Buffer.from([2]))),
    // The fixed first octet keeps the serial number positive.
    derInteger(Buffer.concat([Buffer.from([1]), randomBytes(15)])),
    algorithm(),
    name,
    sequence(inDays(-1), inDays(VALID_DAYS)),
    name,
    decodeDer(publicKey.export({ type: 'spki', format: 'der' })),
    explicit(3, extensions),
  )
  const signed = sequence(toBeSigned, algorithm(), bits(sign(digest, encodeDer(toBeSigned), key)))
  return { certificatePem: writePem('CERTIFICATE', encodeDer(signed)), privateKeyPem }
}
