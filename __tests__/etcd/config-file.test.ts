import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { configFile } from '../../src/etcd/settings/config-file.js'

/** Returns the values by name. The last occurrence of a name wins. */
const valuesIn = (text: string): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(configFile.read(text, '/etc/etcd.yml').map(({ name, value }) => [name, value]))

/**
 * The expectations come from the data directory that 3.4.23, 3.5.33, 3.6.14 and 3.7.1 created for each file.
 */
describe('the parser of etcd config files', () => {
  it.each<[string, string, Readonly<Record<string, string>>]>([
    ['YAML', '# mine\nname: a # b\ndata-dir: "/x"\n', { name: 'a', 'data-dir': '/x' }],
    ['JSON', '{"name": "a",\n "data-dir": "/x"}', { name: 'a', 'data-dir': '/x' }],
    ['keys case-insensitively', 'Data-Dir: /x', { 'data-dir': '/x' }],
    [
      'a lowercase key in preference to a capitalized one',
      'data-dir: /x\nData-Dir: /y',
      { 'data-dir': '/x' },
    ],
    ['the last of duplicate keys', 'data-dir: /x\ndata-dir: /y', { 'data-dir': '/y' }],
    ['only the first YAML document', 'name: a\n---\nname: b\ndata-dir: /x', { name: 'a' }],
    ['null as unset', 'name: ~\nwal-dir:\ndata-dir: null\n', {}],
    ['quoted "null" and "" as strings', 'name: "null"\nwal-dir: ""', { name: 'null', 'wal-dir': '' }],
    ['numbers exactly as written', 'snapshot-count: 0x10', { 'snapshot-count': '0x10' }],
    ['lists', 'log-outputs: [stderr, /var/log/etcd]', { 'log-outputs': 'stderr,/var/log/etcd' }],
    [
      'nested keys',
      'client-transport-security: {cert-file: /s.pem}\npeer-transport-security:\n  cert-file: /p.pem\n',
      { 'client-transport-security.cert-file': '/s.pem', 'peer-transport-security.cert-file': '/p.pem' },
    ],
    ['anchors', 'name: &x a\ninitial-cluster-token: *x', { name: 'a', 'initial-cluster-token': 'a' }],
    [
      'a fragment of JSON',
      '  "name": "a",\n{"data-dir": "/x",\n  "wal-dir": \'/w\'}',
      { name: 'a', 'data-dir': '/x', 'wal-dir': '/w' },
    ],
    [
      'a fragment with inconsistent indentation',
      'data-dir: /x\n    wal-dir: /w\n',
      { 'data-dir': '/x', 'wal-dir': '/w' },
    ],
    [
      'a self-referencing map without looping',
      'name: a\npeer: &x\n  cert-file: /p.pem\n  more: *x\n',
      { name: 'a', 'peer.cert-file': '/p.pem' },
    ],
    ['nothing from deeply nested brackets', `name: ${'['.repeat(10_000)}`, {}],
    ['nothing from deeply nested lists', `name: a\n${'- '.repeat(5000)}`, { name: 'a' }],
    ['nothing from deeply nested maps', `${'{"a":'.repeat(3000)}`, {}],
    ['nothing from a top-level list', '- a\n- b\n', {}],
    ['nothing from an empty file', '', {}],
  ])('reads %s', (_name, text, values) => {
    expect(valuesIn(text)).toEqual(values)
  })

  it.each([
    ['data-dir', 'data-dir'],
    ['cert-file', 'client-transport-security.cert-file'],
    ['client-cert-auth', 'client-transport-security.client-cert-auth'],
    ['peer-cert-file', 'peer-transport-security.cert-file'],
    ['peer-client-cert-auth', 'peer-transport-security.client-cert-auth'],
    ['listen-peer-urls', 'listen-peer-urls'],
  ])('maps the flag %s to its config key', (flag, name) => {
    expect(configFile.nameOf(flag)).toBe(name)
  })

  it('reads arbitrary settings written as YAML or JSON', async () => {
    const name = fc.stringMatching(/^[a-z][a-z-]{0,6}$/)
    const settings = fc.dictionary(name, fc.string({ unit: 'binary', maxLength: 12 }), { maxKeys: 5 })
    await fc.assert(
      fc.property(settings, fc.boolean(), (given, json) => {
        const text = json ? JSON.stringify(given) : stringify(given)
        expect(valuesIn(text)).toEqual({ ...given })
      }),
    )
  })
})
