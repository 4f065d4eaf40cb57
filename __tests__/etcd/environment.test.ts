import fc from 'fast-check'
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

/** What `env` printed in a service of systemd 252 with this EnvironmentFile=. */
describe('environmentFile', () => {
  it.each<[string, string, Readonly<Record<string, string>>]>([
    ['blanks around a value', 'A= a b  \nB=c', { A: 'a b', B: 'c' }],
    ['blanks around a name', ' A = b \n', { A: 'b' }],
    ['pieces in quotes', "A='a b' 'c'\nB=\"d\\\"e\" f", { A: 'a bc', B: 'd"ef' }],
    ['quotes behind a word', 'A=a"b"', { A: 'a"b"' }],
    ['quotes before a word', 'A="b"c d ', { A: 'bc d' }],
    ['comments', '# A=1\nA=2\n; A=3', { A: '2' }],
    ['a comment that goes on', '# A=1 \\\nA=2\nB=3', { B: '3' }],
    ['no comment behind a value', 'A=a #x\nB=#x', { A: 'a #x', B: '#x' }],
    ['lines joined', 'A=a\\\nb\nB="a\\\nb"', { A: 'ab', B: 'ab' }],
    ['a line end in quotes', 'A="a\nb"', { A: 'a\nb' }],
    ['no escape in single quotes', "A='x\\y'", { A: 'x\\y' }],
    ['four escapes in double quotes', 'A="\\$x\\n\\`\\\\"', { A: '$x\\n`\\' }],
    ['any escape in none', 'A=\\$x\\n', { A: '$xn' }],
    ['a blank that is escaped', 'A=a\\ ', { A: 'a ' }],
    ['no specifier', 'A=%n%%', { A: '%n%%' }],
    ['a byte order mark as a part of the first name', '\ufeffA=1\nB=2', { '\ufeffA': '1', B: '2' }],
    ['the line ends of Windows', 'A=1\r\nB="2"\r\n', { A: '1', B: '2' }],
    ['nothing', "A=\nB=''", { A: '', B: '' }],
    ['quotes that do not end', 'A="a\\', { A: 'a' }],
  ])('reads %s', (_name, text, values) => {
    expect(valuesIn(text)).toEqual(values)
  })

  it('says in which line a value begins, and takes the last one of a name last', () => {
    expect(environmentFile.read('# one\nETCD_A="1\n2"\n\nETCD_A=3', '/etc/default/etcd')).toEqual([
      { name: 'ETCD_A', value: '1\n2', source: '/etc/default/etcd, line 2' },
      { name: 'ETCD_A', value: '3', source: '/etc/default/etcd, line 5' },
    ])
  })

  it('reads any value that is written in double quotes, and nothing beside it', () => {
    const name = fc.stringMatching(/^[A-Z_]{1,6}$/)
    const value = fc.string({ unit: 'binary', maxLength: 12 })
    const quoted = (text: string): string => `"${text.replace(/["\\`$]/g, '\\$&')}"`
    fc.assert(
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

/** As Go has it: golang.org/x/net/http/httpproxy, config_test. */
describe('proxyFor', () => {
  it.each<[string, readonly (readonly [string, string])[], string | undefined]>([
    ['nothing', [], undefined],
    ['the proxy for https', [['HTTPS_PROXY', 'http://p:1']], 'HTTPS_PROXY'],
    ['in lower case', [['https_proxy', 'http://p:1']], 'https_proxy'],
    [
      'both: upper case first',
      [
        ['https_proxy', 'http://l:1'],
        ['HTTPS_PROXY', 'http://u:1'],
      ],
      'HTTPS_PROXY',
    ],
    ['one that is empty', [['HTTPS_PROXY', '']], undefined],
    ['the one for http: peers are https', [['HTTP_PROXY', 'http://p:1']], undefined],
    ['ALL_PROXY, which Go does not know', [['ALL_PROXY', 'http://p:1']], undefined],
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
    // Without a port behind them, brackets are part of a name to Go.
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
  ])('NO_PROXY=%s', (rule, host, spared) => {
    expect(through(host, ['HTTPS_PROXY', 'http://p:1'], ['NO_PROXY', rule])).toBe(
      spared ? undefined : 'HTTPS_PROXY',
    )
  })

  it.each(['127.0.0.1', '127.1.2.3', '::1', '::ffff:127.0.0.1', 'localhost'])('never for %s', (address) => {
    expect(through({ address, port: 2380 }, ['HTTPS_PROXY', 'http://p:1'])).toBeUndefined()
  })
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

describe('nextStartVariables', () => {
  it.each<[string, EnvironmentRow, string]>([
    ['bare', row('unit', 'ETCD_A=1'), '1'],
    ['a word in quotes', row('unit', '"ETCD_A=a b"'), 'a b'],
    ['a value in quotes', row('unit', 'ETCD_A="a b"'), 'a b'],
    ['single quotes', row('unit', "'ETCD_A=a \"b'"), 'a "b'],
    ['an escape', row('unit', '"ETCD_A=a\\"b\\x20c"'), 'a"b c'],
    ['a percent sign', row('unit', 'ETCD_A=5%%'), '5%'],
    ['a percent sign in a file', row('file', 'ETCD_A=5%%'), '5%%'],
    ['blanks in a file', row('file', 'ETCD_A=a b'), 'a b'],
    ['quotes in a file', row('file', 'ETCD_A="a b"'), 'a b'],
    ['of systemd, quoted as a shell does', row('manager', "ETCD_A=$'a b'"), 'a b'],
    ['an equals sign in it', row('unit', 'ETCD_A=b=c'), 'b=c'],
    ['nothing in it', row('unit', 'ETCD_A='), ''],
  ])('reads a value: %s', (_name, from, value) => {
    expect(given(from)).toEqual([['ETCD_A', value]])
  })

  it.each<[string, readonly EnvironmentRow[], string | undefined]>([
    ['a drop-in after systemd', [row('unit', 'ETCD_A=drop-in'), row('manager', 'ETCD_A=manager')], 'drop-in'],
    [
      'a file after a drop-in, wherever it is named',
      [row('file', 'ETCD_A=file'), row('unit', 'ETCD_A=unit')],
      'file',
    ],
    [
      'Environment= after PassEnvironment=',
      [row('unit', 'ETCD_A=unit'), row('passed', 'ETCD_A=passed')],
      'unit',
    ],
    ['the later of two', [row('unit', 'ETCD_A=1'), row('unit', 'ETCD_A=2')], '2'],
    [
      'what is set after a reset',
      [row('unit', 'ETCD_A=1'), row('reset', 'Environment'), row('unit', 'ETCD_A=2')],
      '2',
    ],
    ['nothing after a reset', [row('unit', 'ETCD_A=1'), row('reset', 'Environment')], undefined],
    [
      'a file that a reset of Environment= leaves',
      [row('file', 'ETCD_A=1'), row('reset', 'Environment')],
      '1',
    ],
    ['nothing that is unset, from wherever', [row('file', 'ETCD_A=1'), row('unset', 'ETCD_A')], undefined],
  ])('takes %s', (_name, rows, value) => {
    expect(given(...rows)[0]?.[1]).toBe(value)
  })

  it('leaves out what goes with a unit that is replaced, and the files it names', () => {
    const rows = [
      row('unit', 'ETCD_A=1', { file: UNIT, by: UNIT }),
      row('file', 'ETCD_B=1', { file: '/etc/default/etcd', by: UNIT }),
      row('unit', 'ETCD_C=1'),
    ]
    expect(nextStartVariables({ given: rows }, { without: UNIT }).map(({ name }) => name)).toEqual(['ETCD_C'])
  })

  it('leaves out what the unit takes away', () => {
    const rows = [row('manager', 'HTTPS_PROXY=http://p:1'), row('unit', 'ETCD_A=1')]
    expect(nextStartVariables({ given: rows }, { unset: ['HTTPS_PROXY'] }).map(({ name }) => name)).toEqual([
      'ETCD_A',
    ])
  })

  it.each([
    ['as the host sends it', 'HTTPS_PROXY=http://p:3128', 'http://p:3128'],
    ['that its filter did not see through', '"HTTPS_PROXY=http://u:pw\\x40p:3128"', 'http://p:3128'],
    ['without a scheme', 'https_proxy=u:pw@p:3128', 'p:3128'],
  ])('never gives the user and password of a proxy %s', (_name, text, value) => {
    expect(given(row('unit', text))[0]?.[1]).toBe(value)
  })

  it('names file and line, and no value that may be secret', () => {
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

it('takes what a process has as it is', () => {
  const process = [row('process', 'ETCD_A="quoted" 5%%')]
  expect(processVariables({ given: [], process })?.[0]?.value).toBe('"quoted" 5%%')
  expect(processVariables({ given: [] })).toBeUndefined()
})
