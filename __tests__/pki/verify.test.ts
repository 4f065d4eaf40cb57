import { describe, expect, it } from 'vitest'
import { writePem } from '../../src/pki/certificate.js'
import { type ChainProblem, verifyChain } from '../../src/pki/verify.js'
import {
  cn,
  craft,
  type Craft,
  type Crafted,
  ecKeys,
  edKeys,
  EXT,
  ext,
  hex,
  NAME,
  octets,
  rsaKeys,
  seq,
  SERVER,
  SIGN,
  tlv,
  utc,
} from './craft.js'

/** The presented certificates, leaf first, and the trusted certificates. */
type Case = readonly [readonly Crafted[], readonly Crafted[]]

const toPem = (certificates: readonly Crafted[]): string =>
  certificates.map(({ der }) => writePem('CERTIFICATE', der)).join('')
const verify = ([sent, trusted]: Case): readonly ChainProblem[] =>
  verifyChain({
    certificatePem: toPem(sent),
    caPem: toPem(trusted),
    at: new Date('2026-06-01T00:00:00Z'),
    usages: ['serverAuth', 'clientAuth'],
  })

const { dns, ip } = NAME
const LAN = ip(192, 168, 0, 0, 255, 255, 0, 0)
const ROOT = craft()
const EXPIRED = { notAfter: utc('250101000000Z') }

const leafUnder = (issuer: Crafted, change: Craft = {}): Crafted =>
  craft({
    issuer,
    subject: cn('etcd'),
    keys: ecKeys('P-384'),
    extensions: [EXT.notCa, EXT.both, EXT.names(dns('localhost'), ip(127, 0, 0, 1), ip(192, 168, 1, 1))],
    ...change,
  })
const LEAF = leafUnder(ROOT)

const direct = (ca: Craft, leaf: Craft = {}): Case => {
  const root = craft(ca)
  return [[leafUnder(root, leaf)], [root]]
}
const withIntermediate = (change: Craft, top: Craft = {}, isTrusted = false): Case => {
  const root = craft(top)
  const middle = craft({ issuer: root, subject: cn('middle'), keys: ecKeys('P-521'), ...change })
  return [[leafUnder(middle), middle], isTrusted ? [root, middle] : [root]]
}
const caWith = (...extensions: readonly Buffer[]): Craft => ({ extensions: [EXT.ca(), ...extensions] })
const LAN_ONLY = caWith(EXT.constraints([LAN], []))

describe('certificate chain verification accepts, as Go does,', () => {
  it.each<[string, Case]>([
    ['an ECDSA CA', direct({})],
    ['an Ed25519 CA', direct({ keys: edKeys() })],
    ['a signature with RSA-PSS', direct({ keys: rsaKeys() }, { signing: SIGN.pss256 })],
    ['a root of version 1', direct({ version: Buffer.alloc(0), extensions: [] })],
    ['a root that signed itself with SHA-1', direct({ signing: SIGN.ecSha1 })],
    ['a keyUsage without any bit', direct(caWith(ext('2.5.29.15', hex('030100'))))],
    ['an empty list of extended key usages', direct(caWith(EXT.usages()))],
    ['anyExtendedKeyUsage', direct(caWith(EXT.usages('2.5.29.37.0')))],
    [
      'key identifiers that differ',
      direct(caWith(ext('2.5.29.14', octets(hex('01')))), {
        extensions: [ext('2.5.29.35', seq(tlv(0x80, hex('02'))))],
      }),
    ],
    ['a certificate in its first valid second', direct({}, { notBefore: utc('260601000000Z') })],
    ['a certificate in its last valid second', direct({}, { notAfter: utc('260601000000Z') })],
    ['an intermediate CA', withIntermediate({})],
    ['a trusted intermediate CA, whatever its root forbids', withIntermediate({}, LAN_ONLY, true)],
    ['one valid copy of the CA among unusable ones', [[LEAF], [craft(EXPIRED), craft(LAN_ONLY), ROOT]]],
    ['a leaf that is itself trusted', [[LEAF], [LEAF]]],
  ])('%s', (_, chain) => {
    expect(verify(chain)).toEqual([])
  })
})

describe('certificate chain verification rejects', () => {
  it.each<[string, Case, ChainProblem['kind']]>([
    ['another CA of the same name', [[LEAF], [craft({ keys: ecKeys('P-521') })]], 'authority'],
    ['an issuer name in a different string type', direct({}, { issuerName: cn('ca', 0x13) }), 'authority'],
    ['a root that is sent but not trusted', [[LEAF, ROOT, ROOT], []], 'authority'],
    ['an issuer with CA:FALSE', withIntermediate({ extensions: [EXT.notCa] }), 'authority'],
    ['an issuer without keyCertSign', direct(caWith(EXT.digitalSignature)), 'authority'],
    ['an expired intermediate CA', withIntermediate(EXPIRED), 'time'],
    ['a usage that only the root lacks', withIntermediate({}, caWith(EXT.usages(SERVER))), 'usage'],
    ['a name that only the root forbids', withIntermediate({}, LAN_ONLY), 'names'],
    ['a name that only an expired certificate allows', [[LEAF], [craft(EXPIRED), craft(LAN_ONLY)]], 'names'],
  ])('%s', (_, chain, kind) => {
    expect(verify(chain).map((problem) => problem.kind)).toEqual([kind])
  })

  it.each<[string, Case]>([
    ['cannot be read', [[], [ROOT]]],
    ['was issued by CN=ca, which is not among the trusted CA certificates', [[LEAF], []]],
    ['is not valid before 2027-01-01T00:00:00Z', direct({}, { notBefore: utc('270101000000Z') })],
    ['comes from CN=ca, which expired at 2025-01-01T00:00:00Z', direct(EXPIRED)],
    ['lacks the extended key usage clientAuth', direct({}, { extensions: [EXT.usages(SERVER)] })],
    ['comes from CN=ca, whose extended key usage lacks clientAuth', direct(caWith(EXT.usages(SERVER)))],
    ['is for 127.0.0.1, but CN=ca permits only 192.168.0.0/16 (name constraints)', direct(LAN_ONLY)],
    [
      'is for localhost, but CN=ca excludes every name (name constraints)',
      direct(caWith(EXT.constraints([], [dns('')]))),
    ],
  ])('a certificate that %s', (rule, chain) => {
    expect(verify(chain).map((problem) => problem.rule)).toEqual([rule])
  })
})

describe('name constraints', () => {
  const ULA = NAME.ipHex(`fc${'00'.repeat(15)}fe${'00'.repeat(15)}`)
  const forbids = (name: Buffer, permitted: readonly Buffer[], excluded: readonly Buffer[]): boolean =>
    verify(direct(caWith(EXT.constraints(permitted, excluded)), { extensions: [EXT.names(name)] })).some(
      ({ kind }) => kind === 'names',
    )

  it.each<[string, Buffer, Buffer, boolean]>([
    ['the domain itself', dns('example.com'), dns('example.com'), true],
    ['a subdomain in another case', dns('a.Example.com'), dns('eXample.com'), true],
    ['a domain that only shares a suffix', dns('notexample.com'), dns('example.com'), false],
    ['a subdomain, with a leading dot', dns('a.example.com'), dns('.example.com'), true],
    ['the domain itself, with a leading dot', dns('example.com'), dns('.example.com'), false],
    ['the empty constraint', dns('localhost'), dns(''), true],
    ['a wildcard', dns('*.example.com'), dns('example.com'), true],
    ['the last address of a network', ip(192, 168, 255, 255), LAN, true],
    ['the address after it', ip(192, 169, 0, 0), LAN, false],
    ['IPv6 inside', NAME.ipHex(`fd${'01'.repeat(15)}`), ULA, true],
    ['IPv6 outside', NAME.ipHex(`fe${'01'.repeat(15)}`), ULA, false],
    ['IPv4 against all of IPv6', ip(10, 0, 0, 1), NAME.ipHex('00'.repeat(32)), false],
  ])('match the same way in permitted and excluded subtrees: %s', (_, name, subtree, isInside) => {
    expect([forbids(name, [subtree], []), forbids(name, [], [subtree])]).toEqual([!isInside, isInside])
  })

  it.each<[string, Buffer, Buffer[], Buffer[], boolean]>([
    ['do not restrict other types of names', dns('localhost'), [LAN, NAME.email('example.com')], [], false],
    ['can exclude a name within a permitted subtree', dns('a.b'), [dns('b')], [dns('a.b')], true],
    ['exclude a wildcard that matches an excluded name', dns('*.b'), [], [dns('a.b')], true],
    ['allow a wildcard that cannot match an excluded name', dns('*.b'), [], [dns('x.a.b')], false],
  ])('%s', (_, name, permitted, excluded, isForbidden) => {
    expect(forbids(name, permitted, excluded)).toBe(isForbidden)
  })

  it('are left for etcd to check if they are malformed', () => {
    expect(verify(direct(caWith(ext('2.5.29.30', hex('3005')))))).toEqual([])
    expect(forbids(ip(10, 0, 0, 1), [ip(1, 2, 3, 4)], [])).toBe(false)
  })
})
