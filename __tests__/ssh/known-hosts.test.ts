import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  certAuthorityLineNumber,
  checkHostKey,
  knownHostsLine,
  knownKeyTypes,
  parseKnownHosts,
} from '../../src/ssh/known-hosts.js'
import { fingerprintOf, hostKeyAlgorithms, keyIdOf } from '../../src/ssh/wire.js'
import { fingerprint, openSshKey, parsed } from './keys.js'

const key = openSshKey('ed25519')
const blob = parsed(key).getPublicSSH()
const other = parsed(openSshKey('ed25519')).getPublicSSH()
const ecdsa = parsed(openSshKey('ecdsa')).getPublicSSH()
const rsa = parsed(openSshKey('rsa')).getPublicSSH()
const entry = `ssh-ed25519 ${blob.toString('base64')}`

const verdictOf = (text: string, host: string, port = 22, shown = blob) =>
  checkHostKey(parseKnownHosts(text).entries, host, port, shown).kind

describe('looking up a host key in known_hosts', () => {
  it.each([
    ['a plain name', `node1 ${entry}`, 'node1', 22, 'known'],
    [
      'a name that resembles a key type',
      `ssh-gateway.example.com ${entry}`,
      'ssh-gateway.example.com',
      22,
      'known',
    ],
    ['a name that resembles a hardware key type', `sk-etcd1 ${entry} comment`, 'sk-etcd1', 22, 'known'],
    ['a trailing comment', `node1 ${entry} root@node1 made today`, 'node1', 22, 'known'],
    ['tabs and CRLF', `# top\r\n\r\nnode1\t${entry}\r\n`, 'node1', 22, 'known'],
    ['an uppercase target', `node1 ${entry}`, 'NODE1', 22, 'known'],
    ['an uppercase entry', `Node1 ${entry}`, 'node1', 22, 'known'],
    ['a comma-separated list', `node0,node1,10.0.0.1 ${entry}`, '10.0.0.1', 22, 'known'],
    ['an unlisted name', `node1 ${entry}`, 'node2', 22, 'unknown'],
    ['an entry that is only a prefix of the name', `node1 ${entry}`, 'node11', 22, 'unknown'],
    ['an entry without a port, for a non-default port', `node1 ${entry}`, 'node1', 2222, 'known'],
    [
      'a different key in an entry without a port, for a non-default port',
      `node1 ssh-ed25519 ${other.toString('base64')}`,
      'node1',
      2222,
      'unknown',
    ],
    [
      'an entry with a port, which overrides the one without',
      `node1 ${entry}\n[node1]:2222 ssh-ed25519 ${other.toString('base64')}`,
      'node1',
      2222,
      'mismatch',
    ],
    ['[host]:port', `[node1]:2222 ${entry}`, 'node1', 2222, 'known'],
    ['a [host]:port entry, for the default port', `[node1]:2222 ${entry}`, 'node1', 22, 'unknown'],
    ['IPv6', `fd00::1 ${entry}`, 'fd00::1', 22, 'known'],
    ['IPv6 with port', `[fd00::1]:2222 ${entry}`, 'FD00::1', 2222, 'known'],
    ['a * wildcard', `*.example.com ${entry}`, 'a.b.example.com', 22, 'known'],
    ['a dot, which is not a wildcard', `node.1 ${entry}`, 'nodex1', 22, 'unknown'],
    ['a ? wildcard', `10.0.0.? ${entry}`, '10.0.0.7', 22, 'known'],
    ['a ? wildcard, which matches only one character', `10.0.0.? ${entry}`, '10.0.0.17', 22, 'unknown'],
    [
      'a negation, which takes precedence',
      `*.example.com,!bad.example.com ${entry}`,
      'bad.example.com',
      22,
      'unknown',
    ],
    [
      'a negation alone, which matches nothing',
      `!bad.example.com ${entry}`,
      'good.example.com',
      22,
      'unknown',
    ],
    ['a revoked key', `@revoked * ${entry}`, 'node1', 22, 'revoked'],
    ['a key that is both listed and revoked', `node1 ${entry}\n@revoked * ${entry}`, 'node1', 22, 'revoked'],
    ['a @cert-authority entry, which never matches', `@cert-authority * ${entry}`, 'node1', 22, 'unknown'],
    ['a commented-out entry', `# node1 ${entry}`, 'node1', 22, 'unknown'],
    ['an empty file', '', 'node1', 22, 'unknown'],
  ] as const)('classifies the key correctly given %s', (_name, text, host, port, kind) => {
    expect(verdictOf(text, host, port)).toBe(kind)
  })

  it('lists the expected keys on a mismatch', () => {
    const { entries } = parseKnownHosts(`node1 ${entry}`)
    const expected = [{ type: 'ssh-ed25519', fingerprint: fingerprint(key) }]
    expect(checkHostKey(entries, 'node1', 22, other)).toEqual({ kind: 'mismatch', expected })
    expect(checkHostKey(entries, 'node1', 22, ecdsa)).toEqual({ kind: 'mismatch', expected })
  })

  it('accepts any of several listed keys', () => {
    const text = `node1 ${entry}\n${knownHostsLine('node1', 22, ecdsa)}`
    expect(verdictOf(text, 'node1', 22, ecdsa)).toBe('known')
    expect(verdictOf(text, 'node1', 22, other)).toBe('mismatch')
  })
})

describe('parsing known_hosts', () => {
  it('reports a key truncated at any position as damaged, never as a different key', () => {
    for (const whole of [blob, ecdsa, rsa]) {
      const line = knownHostsLine('node1', 22, whole)
      // Only base64 padding follows the last complete byte.
      const end = line.replace(/.=+$/, '').length
      for (let length = 'node1 '.length; length < end; length += 1) {
        const { entries, problems } = parseKnownHosts(line.slice(0, length))
        expect([entries.length, problems.length]).toEqual([0, 1])
      }
    }
  })

  it('finds the certificate authority of a host', () => {
    const { authorities } = parseKnownHosts(`# ours\n@cert-authority *.example.com ${entry}`)
    expect(certAuthorityLineNumber(authorities, 'node1.example.com', 22)).toBe(2)
    expect(certAuthorityLineNumber(authorities, 'node1.example.org', 22)).toBeUndefined()
  })

  it.each([
    ['a missing host', entry, /no host name/],
    ['a missing key', 'node1', /has the form/],
    ['a truncated key', `node1 ssh-ed25519 AAAA`, /not a ssh-ed25519 key/],
    [
      'a key truncated after its type',
      `node1 ssh-ed25519 ${blob.toString('base64').slice(0, 40)}`,
      /cut off/,
    ],
    [
      'a key without its last character',
      `node1 ssh-ed25519 ${blob.toString('base64').slice(0, -1)}`,
      /cut off/,
    ],
    [
      'a truncated ECDSA key',
      `node1 ecdsa-sha2-nistp256 ${ecdsa.toString('base64').slice(0, 100)}`,
      /cut off/,
    ],
    ['a truncated RSA key', `node1 ssh-rsa ${rsa.toString('base64').slice(0, 200)}`, /cut off/],
    ['a truncated revoked key', `@revoked * ssh-ed25519 ${blob.toString('base64').slice(0, 60)}`, /cut off/],
    [
      'a truncated CA key',
      `@cert-authority * ssh-ed25519 ${blob.toString('base64').slice(0, 60)}`,
      /cut off/,
    ],
    [
      'an invalid character in the key',
      `node1 ssh-ed25519 ${blob.toString('base64').replace(/.{30}$/, '…$&')}`,
      /cut off/,
    ],
    ['a wrong key type', `node1 ssh-rsa ${blob.toString('base64')}`, /not a ssh-rsa key/],
    ['an unknown marker', `@trusted node1 ${entry}`, /unknown marker/],
    ['a damaged hash', `|1|abc ${entry}`, /hashed host name is damaged/],
  ])('reports the line number of %s', (_name, line, problem) => {
    const { entries, problems } = parseKnownHosts(`# first\n${line}\nnode9 ${entry}`)
    expect(problems).toEqual([{ line: 2, problem: expect.stringMatching(problem) as string }])
    expect(entries).toHaveLength(1)
  })
})

describe('compatibility with ssh-keygen', () => {
  let dir = ''
  let hashed = ''
  let printed = ''
  beforeAll(() => {
    dir = mkdtempSync(join(tmpdir(), 'known-hosts-'))
    const file = join(dir, 'known_hosts')
    writeFileSync(file, `node1,[node2]:2222,fd00::1 ${entry}\n`)
    printed = execFileSync('ssh-keygen', ['-lf', file]).toString()
    execFileSync('ssh-keygen', ['-Hf', file], { stdio: 'ignore' })
    hashed = readFileSync(file, 'utf8')
  })
  afterAll(() => rmSync(dir, { recursive: true }))

  it('reads host names that ssh-keygen has hashed', () => {
    expect(hashed).toMatch(/^\|1\|/)
    expect(verdictOf(hashed, 'node1')).toBe('known')
    expect(verdictOf(hashed, 'NODE2', 2222)).toBe('known')
    expect(verdictOf(hashed, 'fd00::1')).toBe('known')
    expect(verdictOf(hashed, 'node2')).toBe('unknown')
    expect(verdictOf(hashed, 'node1', 22, other)).toBe('mismatch')
  })

  it('computes the same fingerprint', () => {
    expect(printed).toContain(` ${fingerprintOf(blob)} `)
  })
})

describe('choosing host key algorithms', () => {
  it('prefers the listed key types, and never offers SHA-1', () => {
    const text = `node1 ${entry}\n${knownHostsLine('node2', 22, ecdsa)}`
    const typesOf = (host: string) =>
      hostKeyAlgorithms(knownKeyTypes(parseKnownHosts(text).entries, host, 22))
    expect(typesOf('node1')[0]).toBe('ssh-ed25519')
    expect(typesOf('node2')[0]).toBe('ecdsa-sha2-nistp256')
    expect(typesOf('node2')).toHaveLength(typesOf('node1').length)
    expect(hostKeyAlgorithms(['ssh-rsa']).slice(0, 2)).toEqual(['rsa-sha2-512', 'rsa-sha2-256'])
    expect(hostKeyAlgorithms(['ssh-rsa'])).not.toContain('ssh-rsa')
  })

  it('gives an unrecognized key an empty type', () => {
    expect(keyIdOf(Buffer.from('no key')).type).toBe('')
  })
})
