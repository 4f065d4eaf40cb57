import { generateKeyPairSync } from 'node:crypto'
import { commonNameOf } from '../../../src/etcd/common-name.js'
import { containsPem, containsPrivateKey, looksSecret } from '../../../src/inputs/looks-secret.js'
import { cleanPem, decodeKeyFile } from '../../../src/inputs/secret-text.js'
import { secretTexts } from '../../../src/inputs/secrets.js'
import { checkAuthority } from '../../../src/pki/authority.js'
import { checkCaBundle, readCaBundle, readCaKey } from '../../../src/pki/ca-bundle.js'
import { parseCertificate, readCertificate, readPem, writePem } from '../../../src/pki/certificate.js'
import { checkSubject, ipOctets, splitSansByKind } from '../../../src/pki/der.js'
import { forbiddenNames } from '../../../src/pki/name-constraints.js'
import { unknownCriticalExtensions, verifyChain, whyGoCannotParse } from '../../../src/pki/verify.js'
import { withTrustAnchors } from '../../../src/ssh/trust-anchors.js'
import { craft, EXT, ext, hex, NAME, octets, oid, seq, utc } from '../../pki/craft.js'
import { differs, type Parser } from '../parser.js'

const { der } = craft({
  notBefore: utc('200101000000Z'),
  extensions: [
    EXT.ca(3),
    EXT.certSign,
    EXT.both,
    EXT.names(NAME.dns('a.b'), NAME.ip(10, 0, 0, 1), NAME.email('a@b.c'), NAME.uri('spiffe://a.b/c')),
    EXT.constraints([NAME.dns('b'), NAME.ip(10, 0, 0, 0, 255, 0, 0, 0)], [NAME.email('x@y.z')]),
    ext('2.5.29.14', octets(hex('0102'))),
    ext('2.5.29.32', seq(seq(oid('1.2.3')))),
  ],
})
const CERT = writePem('CERTIFICATE', der)
const KEY = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  .privateKey.export({ format: 'pem', type: 'pkcs8' })
  .toString()
const NOW = new Date('2026-11-26T00:00:00Z')
const PEM = [CERT, KEY, CERT + CERT, CERT.replaceAll('\n', '\\n'), Buffer.from(CERT).toString('base64')]
const AGAINST_PEM = [
  ['', '-----BEGIN ', ''],
  ['-----BEGIN CERTIFICATE-----', '-----END ', ''],
  ['-----BEGIN X-----', 'Proc-Type: 4,', ''],
  ['', CERT, ''],
] as const

const octetsOf = (text: string): Buffer => Buffer.from(text, 'latin1')

export const PKI: readonly Parser[] = [
  {
    name: 'readPem, writePem',
    read: (text) => [readPem(text)],
    samples: PEM,
    attacks: AGAINST_PEM,
    invariant: (text) => {
      if (text === '') return undefined
      const [block] = readPem(writePem('CERTIFICATE', octetsOf(text)))
      return differs('read back', block?.der.toString('latin1'), octetsOf(text).toString('latin1'))
    },
  },
  {
    name: 'readCertificate, readCaBundle, checkCaBundle, commonNameOf',
    read: (text) => [readCertificate(text), readCaBundle(text), checkCaBundle(text, NOW), commonNameOf(text)],
    samples: PEM,
    attacks: AGAINST_PEM,
    // The host facts include at most this much of a file.
    most: 256 * 1024,
    share: 0.04,
  },
  {
    name: 'withTrustAnchors',
    read: (text) => [withTrustAnchors(text)],
    samples: PEM,
    attacks: AGAINST_PEM,
    most: 256 * 1024,
    share: 0.04,
  },
  {
    name: 'parseCertificate, whyGoCannotParse, unknownCriticalExtensions, forbiddenNames',
    read: (text) => {
      const ca = parseCertificate(octetsOf(text))
      return ca
        ? [ca, whyGoCannotParse(ca), unknownCriticalExtensions(ca), forbiddenNames(ca.sans, ca)]
        : [ca]
    },
    samples: [der.toString('latin1')],
    attacks: [
      ['', '0\x80', ''],
      ['', '0\x7f', ''],
      ['0\x84\0\x10\0\0', '\x02\x01\x01', ''],
    ],
    most: 256 * 1024,
    share: 0.2,
  },
  {
    name: 'verifyChain',
    read: (text) => [
      verifyChain({ certificatePem: text, caPem: CERT, at: NOW, usages: ['serverAuth', 'clientAuth'] }),
      verifyChain({ certificatePem: CERT, caPem: text, at: NOW, usages: ['serverAuth'] }),
    ],
    samples: PEM,
    attacks: [['', CERT, '']],
    most: 256 * 1024,
    share: 0.04,
  },
  {
    name: 'checkAuthority, readCaKey',
    read: (text) => [checkAuthority(text, KEY, NOW), checkAuthority(CERT, text, NOW), readCaKey(text)],
    samples: PEM,
    attacks: [['', KEY, '']],
    most: 128 * 1024,
    share: 0.04,
  },
  {
    name: 'checkSubject, ipOctets, splitSansByKind',
    read: (text) => [
      checkSubject([
        ['CN', text],
        [text, text],
      ]),
      ipOctets(text),
      splitSansByKind(text.split(',')),
    ],
    samples: ['etcd', '10.0.0.1,fd00::1,a.b.', '::ffff:1.2.3.4'],
  },
  {
    name: 'cleanPem, decodeKeyFile, secretTexts',
    read: (text) => [cleanPem(text), decodeKeyFile(text), secretTexts(() => text)],
    samples: PEM,
    attacks: AGAINST_PEM,
    most: 128 * 1024,
    share: 0.2,
    invariant: (text) => differs('cleaned twice', cleanPem(cleanPem(text)), cleanPem(text)),
  },
  {
    name: 'containsPem, containsPrivateKey, looksSecret',
    read: (text) => [containsPem(text), containsPrivateKey(text), looksSecret(text)],
    samples: [...PEM, 'https://user:pw@host', '%2d%2d', Buffer.from(KEY).toString('hex')],
    attacks: [...AGAINST_PEM, ['', '://', ''], ['', '%2', ''], ['', 'A=', ''], ['', 'aA1', '']],
    most: 128 * 1024,
    share: 0.2,
  },
]
