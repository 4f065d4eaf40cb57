import { expect, it } from 'vitest'
import { clusterLines } from '../../src/run/observation.js'

it.each([
  ['context deadline exceeded', 'does not answer', 'no cluster answers'],
  [
    'etcdserver: authentication failed, invalid user ID or password',
    'refuses the login',
    'the cluster denies access to this action',
  ],
])('the log tells an unreachable member from a denied login if etcd fails with "%s"', (reason, verb, last) =>
  expect(clusterLines({ cluster: undefined, silentMembers: [{ member: 'a', reason }] })).toEqual([
    `a: its etcd ${verb}: ${reason}`,
    last,
  ]),
)

it('the log says "no running cluster was found", without an error, if no host runs a member', () =>
  expect(clusterLines({ cluster: undefined })).toEqual(['no running cluster was found']))
