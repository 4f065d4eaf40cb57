import { expect, onTestFinished, test } from 'vitest'
import { adopt } from '../support/adopted.js'
import { kindsOf } from '../support/findings.js'
import { BEST_OF_35, blankHosts, e2eLab, LATEST } from '../support/lab.js'
import { withLogin } from './with-login.js'

const HOSTS = [1, 2, 3]

test('an adopted cluster that lost its data in a paused upgrade is restored as the manual describes', async () => {
  const lab = await e2eLab(HOSTS.length)
  onTestFinished(() => blankHosts(lab, HOSTS))
  const action = await withLogin(lab, HOSTS)
  const cluster = await adopt(lab, 'kubeasz', HOSTS, BEST_OF_35)
  const stage = { version: LATEST[1], 'stop-after': '1' }
  await cluster.succeed('deploy', stage)
  await cluster.etcdctl('put', '/shop/a', 'saved')
  const restore = { 'restore-from': (await action.succeed('backup')).outputs['snapshot']! }
  await action.succeed('destroy', { confirm: cluster.clusterId, 'remove-data': 'true' })
  expect(kindsOf(await cluster.refusal('restore', restore))).toContain('restore-keeps-release')

  // Only the upgraded host has etcd-deploy's binaries.
  await action.onAll(
    '[ ! -e /opt/etcd-deploy/etcd/etcd ] || { cd /opt/kube/bin && install etcd etcdctl etcdutl /opt/etcd-deploy/etcd/; }',
  )
  await cluster.succeed('restore', restore)
  expect(await cluster.etcdctl('get', '--print-value-only', '/shop/a')).toBe('saved\n')

  const { outputs } = await cluster.succeed('deploy', stage)
  expect(JSON.parse(outputs['remaining']!)).toHaveLength(2)
})
