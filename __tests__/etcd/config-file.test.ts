import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { stringify } from 'yaml'
import { configFile } from '../../src/etcd/settings/config-file.js'

/** The last one of a name counts. */
const valuesIn = (text: string): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(configFile.read(text, '/etc/etcd.yml').map(({ name, value }) => [name, value]))

/** Which directory 3.4.23, 3.5.33, 3.6.14 and 3.7.1 made with such a file. */
describe('configFile', () => {
  it.each<[string, string, Readonly<Record<string, string>>]>([
    ['YAML', '# mine\nname: a # b\ndata-dir: "/x"\n', { name: 'a', 'data-dir': '/x' }],
    ['JSON', '{"name": "a",\n "data-dir": "/x"}', { name: 'a', 'data-dir': '/x' }],
    ['names in any case', 'Data-Dir: /x', { 'data-dir': '/x' }],
    ['small letters before capitals', 'data-dir: /x\nData-Dir: /y', { 'data-dir': '/x' }],
    ['the last one of a name', 'data-dir: /x\ndata-dir: /y', { 'data-dir': '/y' }],
    ['the first document', 'name: a\n---\nname: b\ndata-dir: /x', { name: 'a' }],
    ['null as nothing', 'name: ~\nwal-dir:\ndata-dir: null\n', {}],
    ['words that are null in no quotes alone', 'name: "null"\nwal-dir: ""', { name: 'null', 'wal-dir': '' }],
    ['numbers as they are written', 'snapshot-count: 0x10', { 'snapshot-count': '0x10' }],
    ['lists', 'log-outputs: [stderr, /var/log/etcd]', { 'log-outputs': 'stderr,/var/log/etcd' }],
    [
      'groups',
      'client-transport-security: {cert-file: /s.pem}\npeer-transport-security:\n  cert-file: /p.pem\n',
      { 'client-transport-security.cert-file': '/s.pem', 'peer-transport-security.cert-file': '/p.pem' },
    ],
    ['anchors', 'name: &x a\ninitial-cluster-token: *x', { name: 'a', 'initial-cluster-token': 'a' }],
    [
      'some lines of JSON',
      '  "name": "a",\n{"data-dir": "/x",\n  "wal-dir": \'/w\'}',
      { name: 'a', 'data-dir': '/x', 'wal-dir': '/w' },
    ],
    [
      'some lines of a deeper level',
      'data-dir: /x\n    wal-dir: /w\n',
      { 'data-dir': '/x', 'wal-dir': '/w' },
    ],
    [
      'no group inside of itself',
      'name: a\npeer: &x\n  cert-file: /p.pem\n  more: *x\n',
      { name: 'a', 'peer.cert-file': '/p.pem' },
    ],
    ['nothing of brackets without end', `name: ${'['.repeat(10_000)}`, {}],
    ['nothing of lists in lists without end', `name: a\n${'- '.repeat(5000)}`, { name: 'a' }],
    ['nothing of maps in maps without end', `${'{"a":'.repeat(3000)}`, {}],
    ['nothing of what is no map', '- a\n- b\n', {}],
    ['nothing of nothing', '', {}],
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
  ])('calls the flag %s by its name there', (flag, name) => {
    expect(configFile.nameOf(flag)).toBe(name)
  })

  it('reads what is written as YAML or as JSON', () => {
    const name = fc.stringMatching(/^[a-z][a-z-]{0,6}$/)
    const settings = fc.dictionary(name, fc.string({ unit: 'binary', maxLength: 12 }), { maxKeys: 5 })
    fc.assert(
      fc.property(settings, fc.boolean(), (given, json) => {
        const text = json ? JSON.stringify(given) : stringify(given)
        expect(valuesIn(text)).toEqual({ ...given })
      }),
    )
  })
})
