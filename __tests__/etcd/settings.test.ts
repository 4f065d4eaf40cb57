import { describe, expect, it } from 'vitest'
import { whyVariableIgnored } from '../../src/etcd/flags/check-flag.js'
import { flagForVariable, formatVariable, variableForFlag } from '../../src/etcd/settings/environment.js'
import { listensAt, resolveSettings } from '../../src/etcd/settings/settings.js'

const listening = (...urls: readonly string[]) =>
  resolveSettings({ argv: ['etcd', ...urls.map((url) => `--listen-peer-urls=${url}`)] })

it.each<[string, string, boolean]>([
  ['https://10.0.0.1:2380', 'https://10.0.0.1:2380', true],
  ['https://10.0.0.1:2380', 'https://10.0.0.2:2380', false],
  ['https://10.0.0.1:2380', 'https://10.0.0.1:2390', false],
  ['https://10.0.0.1:2380,https://10.0.0.2:2380', 'https://10.0.0.2:2380', true],
  ['https://0.0.0.0:2380', 'https://10.0.0.2:2380', true],
  ['https://0.0.0.0:2380', 'https://10.0.0.2:2390', false],
  ['https://[::]:2380', 'https://[fd00::2]:2380', true],
  ['https://[fd00:0::1]:2380', 'https://[fd00::1]:2380', true],
  ['https://10.0.0.1:2380', 'https://etcd-1.example:2380', true],
  ['https://10.0.0.1:2380', 'https://etcd-1.example:2390', false],
  ['http://10.0.0.1:443', 'https://10.0.0.1:443', true],
  ['http://10.0.0.1:80', 'https://10.0.0.1:443', false],
  ['what is no URL', 'https://10.0.0.1:2380', true],
])('an etcd that listens on %s is reachable at %s: %s', (url, peerUrl, hears) => {
  expect(listensAt(listening(url), peerUrl)).toBe(hears)
})

it('an etcd with unknown listen URLs is assumed to be reachable', () => {
  expect(listensAt(listening(), 'https://10.0.0.1:2380')).toBe(true)
  expect(listensAt(resolveSettings({ argv: ['etcd', '--config-file=/etc/etcd.yml'] }), 'https://a:1')).toBe(
    true,
  )
})

const variable = (name: string, value: string) => ({ name, value, source: '/etc/default/etcd, line 1' })
const flags = (...pairs: readonly (readonly [string, string])[]) => [
  'etcd',
  ...pairs.map(([name, value]) => `--${name}=${value}`),
]

/** Verified with etcd 3.4.23, 3.5.33, 3.6.14 and 3.7.1. */
describe('the effective value of an etcd setting', () => {
  it.each([
    ['the default', flags(), [], { from: 'default', value: undefined, source: '' }],
    ['a flag', flags(['name', 'a']), [], { from: 'flag', value: 'a', source: '--name' }],
    [
      'a variable',
      flags(),
      [variable('ETCD_NAME', 'b')],
      { from: 'variable', value: 'b', source: '/etc/default/etcd, line 1' },
    ],
    [
      'a flag in preference to a variable',
      flags(['name', 'a']),
      [variable('ETCD_NAME', 'b')],
      { from: 'flag', value: 'a', source: '--name' },
    ],
    [
      'the default if the variable is empty',
      flags(),
      [variable('ETCD_NAME', '')],
      { from: 'default', value: undefined, source: '' },
    ],
    [
      'a config file in preference to everything else',
      flags(['name', 'a'], ['config-file', '/etc/etcd.yml']),
      [variable('ETCD_NAME', 'b')],
      { from: 'config file', value: undefined, source: '/etc/etcd.yml' },
    ],
    [
      'a config file that a variable specifies',
      flags(['name', 'a']),
      [variable('ETCD_CONFIG_FILE', '/etc/etcd.yml')],
      { from: 'config file', value: undefined, source: '/etc/etcd.yml' },
    ],
  ])('comes from %s', (_name, argv, variables, expected) => {
    expect(resolveSettings({ argv, variables }).get('name')).toEqual({ name: 'name', ...expected })
  })
})

it('the variable that specifies the config file is reported, even if --config-file is empty', () => {
  const variables = [variable('ETCD_CONFIG_FILE', 'etcd.yml')]
  expect(
    resolveSettings({ argv: flags(['config-file', '']), variables, workingDir: '/etc' }).configFile,
  ).toEqual({
    path: '/etc/etcd.yml',
    source: 'etcd.yml (/etc/default/etcd, line 1)',
    isRead: false,
  })
})

it.each([
  [flags(['data-dir', '/data/']), '/srv', '/data'],
  [flags(['data-dir', './data/']), '/srv/', '/srv/data'],
  [flags(['data-dir', '../data']), '/srv', '/srv/../data'],
  [flags(['data-dir', 'data']), undefined, 'data'],
  [flags(['name', 'a']), '/srv', '/srv/a.etcd'],
  [flags(), '/', '/default.etcd'],
])('etcd with the flags %j, started in %s, has its data in %s', (argv, dir, dataDir) =>
  expect(resolveSettings({ argv, workingDir: dir }).dataDir).toBe(dataDir),
)

it.each([
  ['', 2 * 1024 ** 3],
  ['0', 2 * 1024 ** 3],
  ['5000', 5000],
  ['-1', Infinity],
])('--quota-backend-bytes=%s is a quota of %d bytes', (value, quota) =>
  expect(resolveSettings({ argv: flags(['quota-backend-bytes', value]) }).quota).toBe(quota),
)

it('a negative number is parsed as the value of the preceding flag', () =>
  expect(resolveSettings({ argv: ['etcd', '--quota-backend-bytes', '-1'] }).quota).toBe(Infinity))

it("the list of an etcd's ports keeps the default ports 443 and 80", () => {
  const { ports } = listening('https://a:443, http://a:80,unix://a:1,https://a:2380')
  expect(ports('listen-peer-urls')).toEqual([443, 80, 2380])
})

it('flag and variable names are converted into each other as etcd does', () => {
  expect(variableForFlag('--peer-client-cert-auth')).toBe('ETCD_PEER_CLIENT_CERT_AUTH')
  expect(flagForVariable('ETCD_PEER_CLIENT_CERT_AUTH')).toBe('peer-client-cert-auth')
  expect(flagForVariable('HTTPS_PROXY')).toBeUndefined()
})

it.each([
  ['ETCD_NAME', 'a', 'ETCD_NAME=a'],
  ['ETCD_AUTH_TOKEN', 'jwt,key=x', 'ETCD_AUTH_TOKEN'],
  ['ETCD_NAME', undefined, 'ETCD_NAME'],
])('the variable %s=%s is printed as %s', (name, value, expected) => {
  expect(formatVariable({ name, value })).toBe(expected)
})

describe('whether and why a release ignores an environment variable', () => {
  it.each([
    ['3.5.33', 'ETCD_ENABLE_V2', 'true', undefined],
    ['3.6.14', 'ETCD_ENABLE_V2', 'true', 'removed in 3.6: leave it out'],
    ['3.6.14', 'ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK', 'true', undefined],
    [
      '3.7.1',
      'ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK',
      'true',
      'removed in 3.7: use --feature-gates=InitialCorruptCheck=true',
    ],
    [
      '3.7.1',
      'ETCD_EXPERIMENTAL_WATCH_PROGRESS_NOTIFY_INTERVAL',
      '5s',
      'removed in 3.7: use --watch-progress-notify-interval',
    ],
    ['3.7.1', 'ETCD_HEARTBEAT_INTERVAL', '100', undefined],
    ['3.7.1', 'GODEBUG', 'x', undefined],
  ])('is reported for etcd %s and %s=%s', (version, name, value, expected) => {
    expect(whyVariableIgnored(version, name, value)).toBe(expected)
  })
})
