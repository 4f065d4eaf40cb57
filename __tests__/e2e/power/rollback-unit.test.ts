import { expect, test } from 'vitest'
import { standIn } from '../hosts/stand-ins.js'
import { VERSION } from '../support/lab.js'
import { powerCluster } from './cluster.js'
import { leftoversOn, usePowerLab } from './disks.js'

const lab = usePowerLab()

/** Leaves the disk as a power loss does between the confirmation of a change and the removal of its unit. */
const KEEP_ROLLBACK_UNIT = standIn('rm', '[[ $* == *etcd-deploy-revert-* ]] || exec /usr/bin/rm "$@"')

test('the rollback unit of a confirmed change does nothing at boot, and any deploy removes it', async () => {
  const cluster = await powerCluster(lab(), [1])
  await cluster.go('deploy')
  await lab().on(1, KEEP_ROLLBACK_UNIT)
  await lab().command('flush', '1')
  cluster.edit({ version: VERSION })
  await cluster.survive('deploy')
  await lab().on(1, 'rm /usr/local/bin/rm')
  expect(await leftoversOn(lab(), 1)).toContain(
    '/etc/systemd/system/multi-user.target.wants/etcd-deploy-revert-etcd.service',
  )
  const process = () => lab().on(1, 'systemctl show -p InvocationID etcd')
  const digest = async () => (await cluster.go('plan')).outputs['plan-digest']!
  const [started, approved] = [await process(), await digest()]

  expect((await cluster.go('deploy', { 'expect-plan': approved })).outputs['changed']).toBe('false')
  expect(await leftoversOn(lab(), 1)).toEqual([])
  expect([await process(), await digest()]).toEqual([started, approved])
})
