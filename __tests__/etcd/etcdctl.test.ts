import { describe, expect, it } from 'vitest'
import {
  endpointHealth,
  endpointStatus,
  leaseGrant,
  leaseRevoke,
  memberList,
  putLeased,
  requestTimeoutMs,
  DEFAULT_REQUEST_MS,
} from '../../src/etcd/api/etcdctl.js'
import { commandOnHost } from '../../src/host/as-member.js'
import { siteOf } from '../host/site.js'

const access = { endpoint: 'https://[2001:db8::1]:2379' }
const onHost = (argv: readonly string[]) => commandOnHost(siteOf({}), argv)
const COMMON = [
  '/opt/kube/bin/etcdctl',
  '--endpoints=https://[2001:db8::1]:2379',
  '--cacert=/etc/kubernetes/ssl/ca.pem',
  '--cert=/etc/kubernetes/ssl/etcd.pem',
  '--key=/etc/kubernetes/ssl/etcd-key.pem',
  '--command-timeout=5000ms',
  '--dial-timeout=2000ms',
  '--write-out=json',
]

describe('etcdctl command lines', () => {
  it.each([
    ['endpointHealth', endpointHealth(access), ['endpoint', 'health']],
    ['endpointStatus', endpointStatus(access), ['endpoint', 'status']],
    ['memberList', memberList(access), ['member', 'list']],
    ['leaseGrant', leaseGrant(access, 60), ['lease', 'grant', '60']],
    ['leaseRevoke', leaseRevoke(access, '6b94c1'), ['lease', 'revoke', '6b94c1']],
    [
      'putLeased',
      putLeased(access, '-key', '-value', '6b94c1'),
      ['put', '--lease=6b94c1', '--', '-key', '-value'],
    ],
  ])('have the expected arguments for %s', (_, { argv }, words) =>
    expect(onHost(argv)).toEqual([...COMMON, ...words]),
  )

  it('have no certificate flags for an endpoint without TLS', () => {
    const { argv } = endpointHealth({ ...access, endpoint: 'http://127.0.0.1:2379' })
    expect(argv).toContain('--endpoints=http://127.0.0.1:2379')
    expect(onHost(argv).filter((word) => /^--(?:cacert|cert|key)/.test(word))).toEqual([])
  })

  it("get a process timeout that is longer than etcdctl's own", () => {
    const { argv, timeoutMs } = endpointHealth({ ...access, commandTimeoutMs: 20_000 })
    expect(argv).toContain('--command-timeout=20000ms')
    expect(timeoutMs).toBeGreaterThan(22_000)
  })
})

const asks = (...args: readonly string[]) => ({
  etcd: { args: args.map((value) => ({ name: 'election-timeout', value })) },
})
const runs = (...argv: readonly string[]) => ({
  process: { argv: ['/usr/local/bin/etcd', ...argv] },
})

it.each([
  ['is the default if no election timeout is set', asks(), [runs()], DEFAULT_REQUEST_MS],
  ['is the default if no member is running', asks(), [{}], DEFAULT_REQUEST_MS],
  [
    'follows the election timeout of running members',
    asks(),
    [runs(), runs('--election-timeout=5000')],
    15_000,
  ],
  ['follows the requested election timeout', asks('5000'), [runs()], 15_000],
  [
    'follows the longer of the running and the requested election timeout',
    asks('2000'),
    [runs('--election-timeout', '50000')],
    105_000,
  ],
  ['follows the last of several requested election timeouts', asks('9000', '3000'), [], 11_000],
  [
    'is the default for a short election timeout',
    asks('500'),
    [runs('--election-timeout=500')],
    DEFAULT_REQUEST_MS,
  ],
  [
    'is the default if the election timeout is not a number',
    asks('soon'),
    [runs('--election-timeout=')],
    DEFAULT_REQUEST_MS,
  ],
])('the assumed etcd request timeout %s', (_, desired, hosts, ms) => {
  expect(requestTimeoutMs(desired, hosts)).toBe(ms)
})
