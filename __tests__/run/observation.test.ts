import { expect, it } from 'vitest'
import { clusterLines } from '../../src/run/observation.js'

it.each([
  ['context deadline exceeded', 'does not answer', 'no cluster answers'],
  [
    'etcdserver: authentication failed, invalid user ID or password',
    'refuses the login',
    'the cluster denies access to this action',
  ],
])('clusterLines describes a member that fails with "%s"', (reason, verb, last) =>
  expect(clusterLines({ cluster: undefined, silent: [{ member: 'a', reason }] })).toEqual([
    `a: its etcd ${verb}: ${reason}`,
    last,
  ]),
)

it('clusterLines reports no failure on hosts where no member runs', () =>
  expect(clusterLines({ cluster: undefined })).toEqual(['no running cluster was found']))
