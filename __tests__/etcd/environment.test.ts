import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { EnvironmentRow } from '../../src/cluster/facts/service.js'
import {
  environmentFile,
  nextStartVariables,
  processVariables,
  proxyFor,
} from '../../src/etcd/settings/environment.js'

const valuesIn = (text: string): Readonly<Record<string, string | undefined>> =>
  Object.fromEntries(environmentFile.read(text, '/f').map(({ name, value }) => [name, value]))

/** The expectations are the output of `env` in a systemd 252 service with this EnvironmentFile=. */
describe('the parser of systemd environment files', () => {
  it.each<[string, string, Readonly<Record<string, string>>]>([
    ['whitespace around a value', 'A= a b  \nB=c', { A: 'a b', B: 'c' }],
    ['whitespace around a name', ' A = b \n', { A: 'b' }],
    ['a value made of several quoted parts', "A='a b' 'c'\nB=\"d\\\"e\" f", { A: 'a bc', B: 'd"ef' }],
    ['quotes after a word', 'A=a"b"', { A: 'a"b"' }],
    ['quotes before a word', 'A="b"c d ', { A: 'bc d' }],
    ['comments', '# A=1\nA=2\n; A=3', { A: '2' }],
    ['a comment with a line continuation', '# A=1 \\\nA=2\nB=3', { B: '3' }],
    ['a # after a value as part of the value', 'A=a #x\nB=#x', { A: 'a #x', B: '#x' }],
    ['line continuations', 'A=a\\\nb\nB="a\\\nb"', { A: 'ab', B: 'ab' }],
    ['a newline in quotes', 'A="a\nb"', { A: 'a\nb' }],
    ['a backslash in single quotes literally', "A='x\\y'", { A: 'x\\y' }],
    ['the escapes that double quotes allow', 'A="\\$x\\n\\`\\\\"', { A: '$x\\n`\\' }],
    ['any escape outside quotes', 'A=\\$x\\n', { A: '$xn' }],
    ['an escaped space', 'A=a\\ ', { A: 'a ' }],
    ['specifiers literally', 'A=%n%%', { A: '%n%%' }],
    ['a byte order mark as a part of the first name', '\ufeffA=1\nB=2', { '\ufeffA': '1', B: '2' }],
    ['Windows line endings', 'A=1\r\nB="2"\r\n', { A: '1', B: '2' }],
    ['empty values', "A=\nB=''", { A: '', B: '' }],
    ['an unterminated quote', 'A="a\\', { A: 'a' }],
  ])('reads %s', (_name, text, values) => {
    expect(valuesIn(text)).toEqual(values)
  })

  it('reports the line where each value starts, and keeps duplicates in order', () => {
    expect(environmentFile.read('# one\nETCD_A="1\n2"\n\nETCD_A=3', '/etc/default/etcd')).toEqual([
      { name: 'ETCD_A', value: '1\n2', source: '/etc/default/etcd, line 2' },
      { name: 'ETCD_A', value: '3', source: '/etc/default/etcd, line 5' },
    ])
  })

  it('reads any double-quoted value back exactly', async () => {
    const name = fc.stringMatching(/^[A-Z_]{1,6}$/)
    const value = fc.string({ unit: 'binary', maxLength: 12 })
    const quoted = (text: string): string => `"${text.replace(/["\\`$]/g, '\\$&')}"`
    await fc.assert(
      fc.property(fc.array(fc.tuple(name, value), { maxLength: 5 }), (given) => {
        const text = given.map(([called, one]) => `${called}=${quoted(one)}\n# B=1\n`).join('')
        expect(environmentFile.read(text, '/f').map((one) => [one.name, one.value])).toEqual(given)
      }),
    )
  })
})

const PEER = { address: '10.0.0.2', port: 2380 }
const named = { address: 'etcd-2.example.com', port: 2380 }
const six = { address: 'fd00::2', port: 2380 }
const through = (host: typeof PEER, ...variables: readonly (readonly [string, string])[]) =>
  proxyFor(
    variables.map(([name, value]) => ({ name, value, source: '' })),
    host,
  )?.name

/** Follows Go's behavior: golang.org/x/net/http/httpproxy, config_test. */
describe('the choice of a proxy for a URL', () => {
  it.each<[string, readonly (readonly [string, string])[], string | undefined]>([
    ['returns no proxy without variables', [], undefined],
    ['uses HTTPS_PROXY', [['HTTPS_PROXY', 'http://p:1']], 'HTTPS_PROXY'],
    ['uses lowercase https_proxy', [['https_proxy', 'http://p:1']], 'https_proxy'],
    [
      'prefers the uppercase variable',
      [
        ['https_proxy', 'http://l:1'],
        ['HTTPS_PROXY', 'http://u:1'],
      ],
      'HTTPS_PROXY',
    ],
    ['ignores an empty variable', [['HTTPS_PROXY', '']], undefined],
    ['ignores HTTP_PROXY, because peers use HTTPS', [['HTTP_PROXY', 'http://p:1']], undefined],
    ['ignores ALL_PROXY, as Go does', [['ALL_PROXY', 'http://p:1']], undefined],
  ])('%s', (_name, variables, expected) => {
    expect(through(PEER, ...variables)).toBe(expected)
  })

  it.each<[string, typeof PEER, boolean]>([
    ['*', PEER, true],
    ['10.0.0.2', PEER, true],
    ['10.0.0.3, 10.0.0.2', PEER, true],
    ['10.0.0.2:2380', PEER, true],
    ['10.0.0.2:443', PEER, false],
    ['10.0.0.0/24', PEER, true],
    ['10.0.1.0/24', PEER, false],
    ['0.0.0.0/0', PEER, true],
    ['10.0.0.0/33', PEER, false],
    ['10.0.0', PEER, false],
    ['10.0.0.20', PEER, false],
    ['example.com', named, true],
    ['.example.com', named, true],
    ['*.example.com', named, true],
    ['etcd-2.example.com', named, true],
    ['.etcd-2.example.com', named, false],
    ['ample.com', named, false],
    ['EXAMPLE.com:2380', named, true],
    ['example.com:443', named, false],
    ['fd00::2', six, true],
    ['[fd00::2]:2380', six, true],
    ['[fd00::2]:443', six, false],
    ['fd00::3', six, false],
    ['fd00::/8', six, true],
    ['fe00::/8', six, false],
    ['fd00::/129', six, false],
    ['fd00:0:0::0002', six, true],
    // Without a port, Go treats the brackets as part of a host name.
    ['[fd00::2]', six, false],
    ['::ffff:10.0.0.0/104', PEER, true],
    ['::ffff:10.0.0.2', PEER, true],
    ['10.0.0.0/8', { address: '::ffff:10.0.0.2', port: 2380 }, true],
    ['::/0', six, true],
    ['::/0', PEER, false],
    ['0.0.0.0/0', six, false],
    ['fd00::2%eth0', six, false],
    ['10.0.0.2:', PEER, true],
    ['example.com:https', named, false],
    ['', PEER, false],
    [',,', PEER, false],
  ])('applies NO_PROXY=%s as Go does', (rule, host, spared) => {
    expect(through(host, ['HTTPS_PROXY', 'http://p:1'], ['NO_PROXY', rule])).toBe(
      spared ? undefined : 'HTTPS_PROXY',
    )
  })

  it.each(['127.0.0.1', '127.1.2.3', '::1', '::ffff:127.0.0.1', 'localhost'])(
    'never uses a proxy for %s',
    (address) => {
      expect(through({ address, port: 2380 }, ['HTTPS_PROXY', 'http://p:1'])).toBeUndefined()
    },
  )
})

const UNIT = '/etc/systemd/system/etcd.service'
const DROP_IN = `${UNIT}.d/10.conf`
const row = (
  kind: EnvironmentRow['kind'],
  text: string,
  more: Partial<EnvironmentRow> = {},
): EnvironmentRow => ({
  kind,
  text,
  hidden: false,
  ...(kind === 'manager' || kind === 'process' ? {} : { file: DROP_IN, line: 2, by: DROP_IN }),
  ...more,
})
const given = (...rows: readonly EnvironmentRow[]) =>
  nextStartVariables({ given: rows }).map(({ name, value }) => [name, value])

describe("the environment of a member's next start", () => {
  it.each<[string, EnvironmentRow, string]>([
    ['unquoted', row('unit', 'ETCD_A=1'), '1'],
    ['a quoted assignment', row('unit', '"ETCD_A=a b"'), 'a b'],
    ['a quoted value', row('unit', 'ETCD_A="a b"'), 'a b'],
    ['single quotes', row('unit', "'ETCD_A=a \"b'"), 'a "b'],
    ['an escape', row('unit', '"ETCD_A=a\\"b\\x20c"'), 'a"b c'],
    ['a percent sign', row('unit', 'ETCD_A=5%%'), '5%'],
    ['a percent sign in a file', row('file', 'ETCD_A=5%%'), '5%%'],
    ['spaces in a file', row('file', 'ETCD_A=a b'), 'a b'],
    ['quotes in a file', row('file', 'ETCD_A="a b"'), 'a b'],
    ['shell quoting from the systemd manager', row('manager', "ETCD_A=$'a b'"), 'a b'],
    ['an equals sign in the value', row('unit', 'ETCD_A=b=c'), 'b=c'],
    ['an empty value', row('unit', 'ETCD_A='), ''],
  ])('reads a value: %s', (_name, from, value) => {
    expect(given(from)).toEqual([['ETCD_A', value]])
  })

  it.each<[string, readonly EnvironmentRow[], string | undefined]>([
    [
      "prefers a drop-in to the manager's environment",
      [row('unit', 'ETCD_A=drop-in'), row('manager', 'ETCD_A=manager')],
      'drop-in',
    ],
    [
      'prefers an environment file to Environment=, in any order',
      [row('file', 'ETCD_A=file'), row('unit', 'ETCD_A=unit')],
      'file',
    ],
    [
      'prefers Environment= to PassEnvironment=',
      [row('unit', 'ETCD_A=unit'), row('passed', 'ETCD_A=passed')],
      'unit',
    ],
    ['uses the later of two assignments', [row('unit', 'ETCD_A=1'), row('unit', 'ETCD_A=2')], '2'],
    [
      'uses a value that is set after a reset',
      [row('unit', 'ETCD_A=1'), row('reset', 'Environment'), row('unit', 'ETCD_A=2')],
      '2',
    ],
    [
      'drops a value that is set before a reset',
      [row('unit', 'ETCD_A=1'), row('reset', 'Environment')],
      undefined,
    ],
    [
      "keeps an environment file's value after a reset of Environment=",
      [row('file', 'ETCD_A=1'), row('reset', 'Environment')],
      '1',
    ],
    [
      'drops an unset variable, wherever it was set',
      [row('file', 'ETCD_A=1'), row('unset', 'ETCD_A')],
      undefined,
    ],
  ])('%s', (_name, rows, value) => {
    expect(given(...rows)[0]?.[1]).toBe(value)
  })

  it('omits the variables of a unit that will be replaced, including its environment files', () => {
    const rows = [
      row('unit', 'ETCD_A=1', { file: UNIT, by: UNIT }),
      row('file', 'ETCD_B=1', { file: '/etc/default/etcd', by: UNIT }),
      row('unit', 'ETCD_C=1'),
    ]
    expect(nextStartVariables({ given: rows }, { without: UNIT }).map(({ name }) => name)).toEqual(['ETCD_C'])
  })

  it('omits variables that the unit unsets', () => {
    const rows = [row('manager', 'HTTPS_PROXY=http://p:1'), row('unit', 'ETCD_A=1')]
    expect(nextStartVariables({ given: rows }, { unset: ['HTTPS_PROXY'] }).map(({ name }) => name)).toEqual([
      'ETCD_A',
    ])
  })

  it.each([
    ['that the host has already redacted', 'HTTPS_PROXY=http://p:3128', 'http://p:3128'],
    ["that the host's filter missed", '"HTTPS_PROXY=http://u:pw\\x40p:3128"', 'http://p:3128'],
    ['without a scheme', 'https_proxy=u:pw@p:3128', 'p:3128'],
  ])('never returns the credentials of a proxy URL %s', (_name, text, value) => {
    expect(given(row('unit', text))[0]?.[1]).toBe(value)
  })

  it('reports the file and line of a possible secret, but not its value', () => {
    const [token] = nextStartVariables({
      given: [row('unit', 'ETCD_INITIAL_CLUSTER_TOKEN=', { hidden: true })],
    })
    expect(token).toEqual({
      name: 'ETCD_INITIAL_CLUSTER_TOKEN',
      value: undefined,
      source: `${DROP_IN}, line 2`,
    })
  })
})

it('the environment of a running process is read without unquoting its values', () => {
  const process = [row('process', 'ETCD_A="quoted" 5%%')]
  expect(processVariables({ given: [], process })?.[0]?.value).toBe('"quoted" 5%%')
  expect(processVariables({ given: [] })).toBeUndefined()
})
