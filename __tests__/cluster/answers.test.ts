import { describe, expect, it } from 'vitest'
import {
  adviceOnAuthenticationError,
  authenticationAdvice,
  authenticationRefusal,
} from '../../src/cluster/status/answers.js'

describe('etcd authentication errors', () => {
  // Recorded from etcdctl 3.4.23 to 3.7.1.
  it.each([
    [
      'Failed to get the hash of endpoint https://127.0.0.1:2379 (rpc error: code = Unknown desc = auth: user not found)',
      'no-user',
    ],
    [
      'Failed to get the hash of endpoint https://127.0.0.1:2379 (etcdserver: user name not found)',
      'no-user',
    ],
    ['Error: rpc error: code = PermissionDenied desc = etcdserver: permission denied', 'no-role'],
    ['Error: rpc error: code = Unknown desc = auth: permission denied', 'no-role'],
    ['Error: etcdserver: user name is empty', 'no-name'],
    ['Error: etcdserver: authentication failed, invalid user ID or password', 'password'],
    [
      '{"level":"warn","error":"rpc error: code = Unauthenticated desc = etcdserver: invalid auth token"}',
      'token',
    ],
  ] as const)('are recognized in: %s', (text, cause) => {
    expect(authenticationRefusal(text)?.cause).toBe(cause)
    expect(adviceOnAuthenticationError(text)).toBeTruthy()
  })

  it.each([
    "timeout: failed to run command '/opt/kube/bin/etcdctl': Permission denied",
    'open /etc/kubernetes/ssl/etcd-key.pem: permission denied',
    'oauth: permission denied',
    'Error: etcdserver: mvcc: required revision is a future revision',
    'Error: context deadline exceeded',
    '',
  ])('are not found in: %s', (text) => expect(authenticationRefusal(text)).toBeUndefined())

  it.each(['no-user', 'no-name', 'password'] as const)('link to the lost-password guide for %s', (cause) =>
    expect(authenticationAdvice({ cause, message: '' }, 'etcd')).toContain(
      'docs/authentication.md#a-lost-password',
    ),
  )

  it('come with commands that can be copied, whatever the user name is', () => {
    const next = (user: string): string => authenticationAdvice({ cause: 'no-user', message: '' }, user)
    expect(next('etcd')).toContain('etcdctl user add etcd --no-password; etcdctl user grant-role etcd root')
    expect(next("o'hara & co")).toContain("etcdctl user add 'o'\\''hara & co' --no-password")
    expect(next('')).toContain('common name (CN)')
  })
})
