import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cleanPem } from '../../src/inputs/secret-text.js'
import { secretTexts } from '../../src/inputs/secrets.js'
import { inputReaderFor } from '../../src/inputs/source.js'
import { makeRedactor } from '../../src/report/redact.js'
import { checkPrivateKey } from '../../src/ssh/private-key.js'
import { fingerprint, oldPem, openSshKey, parsed, pkcs8Key, puttyKey } from '../ssh/keys.js'
import { processorMs } from '../processor-time.js'
import { base64, LAX_PEM, REFUSED_FORMS, SAVED_FORMS } from './manglings.js'
import { ca, deploy, problemsIn } from './setting.js'

const locked = oldPem('pw')
const KEYS: readonly (readonly [kind: string, pem: string, passphrase: string])[] = [
  ['OpenSSH Ed25519', openSshKey('ed25519'), ''],
  ['OpenSSH ECDSA with a passphrase', openSshKey('ecdsa', 'pw'), 'pw'],
  ['OpenSSH RSA', openSshKey('rsa'), ''],
  ['PKCS#8', pkcs8Key('ec'), ''],
  ['encrypted PKCS#8', pkcs8Key('rsa', 'pw'), 'pw'],
  ['PKCS#1 with the old encryption', locked, 'pw'],
]
const print = (text: string, passphrase: string): string => {
  const check = checkPrivateKey(cleanPem(text), passphrase)
  return check.ok ? check.key.fingerprint : check.problem
}

describe('reading a key from an input', () => {
  it.each(SAVED_FORMS)('accepts every kind of key with %s', (_, mangle) => {
    for (const [kind, pem] of KEYS) expect(cleanPem(mangle(pem)), kind).toBe(cleanPem(pem))
    const ppk = puttyKey().replaceAll('\r\n', '\n')
    expect(print(mangle(ppk), '')).toBe(fingerprint(ppk))
  })

  it.each([...SAVED_FORMS, ...LAX_PEM])('returns plain PEM in the same order for %s', (_, mangle) => {
    const bundle = `${ca.certPem}${ca.keyPem}`
    expect(cleanPem(mangle(bundle))).toBe(bundle)
  })

  it.each(KEYS)('returns a usable key: %s', (_, pem, passphrase) => {
    expect(print(pem, passphrase)).toMatch(/^SHA256:/)
  })

  it.each(REFUSED_FORMS)('refuses %s, and names the cause', (_, mangle, cause) => {
    const keys = { 'ssh-private-key': mangle(KEYS[3]![1]), 'ca-key': mangle(ca.keyPem) }
    for (const [input, key] of Object.entries(keys))
      expect(problemsIn({ ...deploy, [input]: key })).toEqual([expect.stringMatching(`^${input} .*${cause}`)])
  })

  it.each([...SAVED_FORMS, ...LAX_PEM, ...REFUSED_FORMS].map(([name, mangle]) => [name, mangle] as const))(
    'masks a key with %s as it was given and as it was decoded',
    (_, mangle) => {
      const given = mangle(ca.keyPem)
      const hide = makeRedactor(secretTexts(inputReaderFor({ 'ca-key': given })))
      for (const line of `${given}\n${cleanPem(given)}`.split(/[\r\n]/))
        expect(hide(line)).not.toMatch(/[\w+/]{20}/)
    },
  )

  it('reports a PuTTY key whose line breaks were lost', () => {
    expect(print(puttyKey().replace(/\r?\n/g, ' '), '')).toBe(
      'it is a PuTTY key (.ppk) that is truncated or has lost its line breaks',
    )
  })

  it('keeps two private keys and duplicate certificates, and ignores a public key before a private key', () => {
    const [one, other] = [openSshKey('ed25519'), openSshKey('ed25519')]
    expect(print(`${one}${other}`, '')).toBe('it contains 2 private keys')
    const line = `ssh-ed25519 ${parsed(one).getPublicSSH().toString('base64')} me`
    expect(print(`${line}\n${one}`, '')).toBe(fingerprint(one))
    expect(cleanPem(ca.certPem + ca.certPem)).toBe(ca.certPem + ca.certPem)
  })

  it.each([
    ['words', 'not a pem at all'],
    ['base64 of words', base64('not a pem at all')],
    ['a word', 'hunter2'],
    ['nothing', ''],
    ['escapes alone', '\\n%0A'],
  ])('returns non-PEM input unchanged: %s', (_, text) => expect(cleanPem(text)).toBe(text))

  it('never throws, and stays fast on long pathological input', async () => {
    const piece = fc.constantFrom(
      '-----BEGIN ',
      '-----END ',
      'RSA PRIVATE KEY',
      '-----',
      '\\n',
      '%0A',
      '\\u00',
      'QUJD',
    )
    await fc.assert(
      fc.property(fc.array(fc.oneof(piece, fc.string()), { maxLength: 20 }), (all) => {
        expect(typeof cleanPem(all.join(''))).toBe('string')
      }),
    )
    for (const one of [
      '-',
      ' ',
      '\\',
      'BEGIN ',
      '-----BEGIN A-----',
      '%',
      'A',
      '"',
      'DEK-Info: A',
      'Proc-Type: ',
    ]) {
      const ms = (times: number) => processorMs(() => cleanPem(`-----BEGIN A-----${one.repeat(times)}`))
      ms(1000)
      expect(ms(400_000 / one.length), one).toBeLessThan(5000)
    }
  })
})
