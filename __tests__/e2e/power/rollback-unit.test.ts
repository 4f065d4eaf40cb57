import { expect, test } from 'vitest'
import { standIn } from '../hosts/stand-ins.js'
import { VERSION } from '../support/lab.js'
import { powerCluster } from './cluster.js'
import { usePowerLab } from './disks.js'

const lab = usePowerLab()

/** Leaves the disk as a power loss does between the confirmation of a change and the removal of its unit. */
const KEEP_ROLLBACK_UNIT = standIn('rm', '[[ $* == *etcd-deploy-revert-* ]] || exec /usr/bin/rm "$@"')

test('the rollback unit of a confirmed change does nothing at boot, and the next change removes it', async () => {
  const unitFiles = async () =>
    (await lab().on(1, 'find /etc/systemd/system -name "etcd-deploy-*"')).split('\n').filter(Boolean)
  const cluster = await powerCluster(lab(), [1])
  await cluster.go('deploy')
  await lab().on(1, KEEP_ROLLBACK_UNIT)
  await lab().command('flush', '1')
  cluster.edit({ version: VERSION })
  await cluster.survive('deploy')
  await lab().on(1, 'rm /usr/local/bin/rm')
  expect(await unitFiles()).toContain(
    '/etc/systemd/system/multi-user.target.wants/etcd-deploy-revert-etcd.service',
  )
  expect((await cluster.go('deploy')).outputs['changed']).toBe('false')

  await cluster.go('deploy', { 'etcd-args': '--snapshot-count=1000' })
  expect(await unitFiles()).toEqual([])
})
