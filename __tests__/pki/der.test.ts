import * as fc from 'fast-check'
import { isIP } from 'node:net'
import { describe, expect, it } from 'vitest'
import {
  checkSubject,
  decodeName,
  decodeSans,
  encodeName,
  encodeSans,
  formatName,
  ipOctets,
  ipText,
  sameName,
  splitSansByKind,
} from '../../src/pki/der.js'

describe('the validation of a certificate subject', () => {
  it('accepts the default subject', () => {
    expect(
      checkSubject([
        ['C', 'CN'],
        ['ST', 'HangZhou'],
        ['L', 'XS'],
        ['O', 'k8s'],
        ['OU', 'System'],
        ['CN', 'etcd'],
      ]),
    ).toEqual([])
  })

  it.each([
    ['an unknown attribute', 'X', 'y', /"X" is unknown; it may be one of C, ST, L, O, OU, CN/],
    ['the name of an Object.prototype property', 'constructor', 'y', /"constructor" is unknown/],
    [
      'a country that is not a two-letter code',
      'C',
      'China',
      /C=China must be a country code of two letters/,
    ],
    ['an empty value', 'O', '', /O is empty/],
    ['a line break', 'CN', 'a\nb', /no control characters/],
    ['a name that is too long', 'CN', 'x'.repeat(65), /longer than 64 characters/],
    ['a non-ASCII email address', 'emailAddress', 'ü@x.org', /must be ASCII/],
  ])('rejects %s', (_, name, value, rule) => {
    expect(checkSubject([[name, value]])).toEqual([expect.stringMatching(rule)])
    expect(() => encodeName([[name, value]])).toThrow(rule)
  })

  it('reports all problems at once', () => {
    expect(
      checkSubject([
        ['C', 'X'],
        ['Q', 'x'],
        ['CN', ''],
      ]),
    ).toHaveLength(3)
  })
})

describe('the DER encoder and decoder of distinguished names', () => {
  it('round-trip any valid name', async () => {
    const value = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 15 })
    const pair = fc
      .tuple(fc.constantFrom('ST', 'L', 'O', 'OU', 'CN'), value)
      .filter((one) => checkSubject([one]).length === 0)
    await fc.assert(
      fc.property(fc.array(pair, { maxLength: 6 }), (name) => {
        expect(decodeName(encodeName(name))).toEqual(name)
      }),
    )
  })
})

describe('the comparison of distinguished names', () => {
  it.each([
    [
      'the same order',
      [
        ['O', 'a'],
        ['CN', 'b'],
      ],
      [
        ['O', 'a'],
        ['CN', 'b'],
      ],
      true,
    ],
    [
      'another order',
      [
        ['CN', 'b'],
        ['O', 'a'],
      ],
      [
        ['O', 'a'],
        ['CN', 'b'],
      ],
      true,
    ],
    ['another value', [['CN', 'b']], [['CN', 'c']], false],
    [
      'one more attribute',
      [['CN', 'b']],
      [
        ['CN', 'b'],
        ['O', 'a'],
      ],
      false,
    ],
    [
      'one attribute twice',
      [
        ['OU', 'a'],
        ['OU', 'a'],
      ],
      [['OU', 'a']],
      false,
    ],
  ] as const)('gives the expected result for %s', (_, a, b, same) => {
    expect(sameName(a, b)).toBe(same)
  })
})

it('a distinguished name is printed in readable form', () => {
  expect(
    formatName([
      ['C', 'CN'],
      ['CN', 'etcd'],
    ]),
  ).toBe('C=CN,CN=etcd')
})

describe('the encoding of IP addresses for certificates', () => {
  it.each([
    ['10.0.0.1', '0a000001'],
    ['::', '0'.repeat(32)],
    ['::1', '0'.repeat(31) + '1'],
    ['fd00::', 'fd' + '0'.repeat(30)],
    ['fd00:0:0:1::2', 'fd000000000000010000000000000002'],
    ['2001:DB8:1:2:3:4:5:6', '20010db8000100020003000400050006'],
    ['1::3:4:5:6:7:8', '00010000000300040005000600070008'],
    ['::ffff:1.2.3.4', '00000000000000000000ffff01020304'],
  ])('returns the bytes of %s', (text, hex) => {
    expect(ipOctets(text)?.toString('hex')).toBe(hex)
  })

  it.each(['', 'localhost', '10.0.0', '10.0.0.256', 'fe80::1%eth0', '1::2::3', '[::1]', '010.0.0.1'])(
    'rejects "%s"',
    (text) => {
      expect(ipOctets(text)).toBeUndefined()
    },
  )

  it('round-trips any address through ipText', async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.ipV4(), fc.ipV6()), (text) => {
        const octets = ipOctets(text)
        if (octets === undefined) throw new Error(`no octets for ${text}`)
        expect(isIP(ipText(octets))).toBe(isIP(text))
        expect(ipOctets(ipText(octets))).toEqual(octets)
      }),
    )
  })
})

describe('splitting subject alternative names', () => {
  it('separates names from addresses, and drops duplicates with a different spelling', () => {
    expect(
      splitSansByKind([
        'ETCD-1.example',
        '10.0.0.1',
        'etcd-1.example.',
        'FD00:0::1',
        'fd00::1',
        '10.0.0.1',
        '*.x.org',
      ]),
    ).toEqual({ dns: ['etcd-1.example', '*.x.org'], ips: ['10.0.0.1', 'fd00::1'] })
  })
})

describe('the encoding of subject alternative names', () => {
  it('is read back by decodeSans', () => {
    const sans = { dns: ['a.example', 'localhost'], ips: ['127.0.0.1', 'fd00::1'] }
    expect(decodeSans(encodeSans(sans))).toEqual(sans)
  })

  it.each([
    ['an invalid IP address', { dns: [], ips: ['10.0.0.300'] }, /"10.0.0.300".*not an IP address/],
    ['a name that is not ASCII', { dns: ['münchen.example'], ips: [] }, /"münchen.example".*xn--/],
    ['an empty name', { dns: [''], ips: [] }, /cannot put ""/],
  ])('refuses %s', (_, sans, message) => {
    expect(() => encodeSans(sans)).toThrow(message)
  })
})
