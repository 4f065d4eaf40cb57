import { describe, expect, it } from 'vitest'
import { writePem } from '../../src/pki/certificate.js'
import { cn, craft, type Crafted, ecKeys, EXT, NAME } from '../pki/craft.js'
import { deploy, problemsIn, type Texts } from './setting.js'

const LAN = NAME.ip(192, 168, 0, 0, 255, 255, 0, 0)
const LOOPBACK = NAME.ip(127, 0, 0, 0, 255, 0, 0, 0)
const LOCALHOST = NAME.dns('localhost')

const limited = (permitted: readonly Buffer[], excluded: readonly Buffer[] = []): Crafted =>
  craft({ extensions: [EXT.ca(), EXT.certSign, EXT.constraints(permitted, excluded)] })
const pemOf = ({ der }: Crafted): string => writePem('CERTIFICATE', der)
const given = (ca: Crafted): Texts => ({
  'ca-cert': pemOf(ca),
  'ca-key': ca.keys.privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
})

const NEED = "which members' certificates must cover: CN=ca"
const REFUSED = '(name constraints), and etcd would reject the whole certificate;'
const GIVE = 'use a CA whose name constraints allow all of them (example: ${{ secrets.CA_CERT }})'

describe("the name constraints of ca-cert and the members' names", () => {
  it.each<[string, Crafted, Texts, string[]]>([
    ['accept a CA that permits all names', limited([LAN, LOOPBACK, LOCALHOST]), {}, []],
    ['accept a CA that only constrains email addresses', limited([NAME.email('example.com')]), {}, []],
    [
      'reject a CA that permits no member address',
      limited([NAME.ip(10, 0, 0, 0, 255, 0, 0, 0)]),
      {},
      [
        `ca-cert (secret) may not sign for 192.168.1.1, 127.0.0.1, 192.168.1.2, 192.168.1.3, ${NEED} permits only 10.0.0.0/8 ${REFUSED} ${GIVE}`,
      ],
    ],
    [
      'reject a CA that does not permit 127.0.0.1 and localhost',
      limited([LAN, NAME.dns('example.com')]),
      {},
      [
        `ca-cert (secret) may not sign for 127.0.0.1, ${NEED} permits only 192.168.0.0/16 ${REFUSED} ${GIVE}`,
        `ca-cert (secret) may not sign for localhost, ${NEED} permits only example.com ${REFUSED} ${GIVE}`,
      ],
    ],
    [
      'reject a CA that does not permit one member',
      limited([
        NAME.ip(192, 168, 1, 0, 255, 255, 255, 254),
        NAME.ip(192, 168, 1, 2, 255, 255, 255, 255),
        LOOPBACK,
      ]),
      {},
      [
        `ca-cert (secret) may not sign for 192.168.1.3, ${NEED} permits only 192.168.1.0/31, 192.168.1.2/32, 127.0.0.0/8 ${REFUSED} ${GIVE}`,
      ],
    ],
    [
      'reject a CA that does not permit a name in certificate-sans',
      limited([LAN, LOOPBACK, LOCALHOST, NAME.dns('.example.com')]),
      { 'certificate-sans': 'etcd.example.com\netcd.example.org' },
      [
        `ca-cert (secret) may not sign for etcd.example.org, ${NEED} permits only localhost, .example.com ${REFUSED} remove etcd.example.org from certificate-sans, or ${GIVE}`,
      ],
    ],
    [
      'reject a CA that excludes a name in certificate-sans',
      limited([], [NAME.dns('internal')]),
      { 'certificate-sans': 'etcd.internal' },
      [
        `ca-cert (secret) may not sign for etcd.internal, ${NEED} excludes internal ${REFUSED} remove etcd.internal from certificate-sans, or ${GIVE}`,
      ],
    ],
    [
      'reject a CA that does not permit the DNS names in a shared certificate',
      limited([NAME.dns('localhost')]),
      { 'certificate-mode': 'shared', hosts: 'a.example.com\nb.example.com\nc.example.com' },
      [
        `ca-cert (secret) may not sign for a.example.com, b.example.com, c.example.com, ${NEED} permits only localhost ${REFUSED} ${GIVE}`,
      ],
    ],
  ])('%s', (_, ca, texts, problems) => {
    expect(problemsIn({ ...deploy, ...given(ca), ...texts })).toEqual(problems)
    // A plan needs no key, and reports the same problems.
    const plan = { ...deploy, ...given(ca), ...texts, operation: 'plan', 'ca-key': '' }
    expect(problemsIn(plan)).toEqual(problems)
  })

  it('are not checked by a health check', () => {
    expect(problemsIn({ ...deploy, ...given(limited([LAN])), operation: 'health' })).toEqual([])
  })

  it('are checked for the signing CA; without ca-key, any CA of a bundle may satisfy them', () => {
    const free = craft({ subject: cn('free'), keys: ecKeys('P-384') })
    const ca = limited([LAN])
    const bundle = { ...given(ca), 'ca-cert': pemOf(ca) + pemOf(free) }
    expect(problemsIn({ ...deploy, ...bundle })).toEqual([
      expect.stringContaining('may not sign for 127.0.0.1'),
    ])
    expect(problemsIn({ ...deploy, ...bundle, operation: 'plan', 'ca-key': '' })).toEqual([])
  })
})
