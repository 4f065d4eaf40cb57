/** Three members, on ext4, XFS and btrfs, lose power after each operation that changes their hosts. */
import { basename } from 'node:path'
import { expect } from 'vitest'
import { HOSTS, onAll, type Texts, thrice } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { LATEST, missingIn, VERSION } from '../support/lab.js'
import { AUTHENTICATION, type PowerCluster, powerCluster } from './cluster.js'
import { addDisks, expectDurable, usePowerLab } from './disks.js'

const lab = usePowerLab()
const step = story()
let cluster: PowerCluster
let confirm: string

const change = async (more: Texts): Promise<void> => {
  cluster.edit(more)
  expect((await cluster.survive('deploy')).outputs['changed']).toBe('true')
}

step('the first deploy', async () => {
  // On a disk of its own, the state directory gains nothing from the syncs of etcd.
  await addDisks(lab(), HOSTS, '/srv', '/var/lib/etcd-deploy')
  cluster = await powerCluster(lab(), HOSTS)
  confirm = (await cluster.survive('deploy')).outputs['cluster-id']!
})

step('the correction of a disabled unit and of the mode of a key', async () => {
  await onAll(lab(), 'systemctl disable etcd && chmod 644 /etc/kubernetes/ssl/etcd-key.pem')
  await lab().command('flush', 'all')
  await change({})
})

step('an upgrade', () => change({ version: VERSION }))
step('a certificate renewal', () => change({ 'certificate-sans': 'etcd.example.com' }))
step('a changed flag', () => change({ 'etcd-args': '--snapshot-count=20000' }))
step('a restart', async () => void (await cluster.survive('restart')))
step('a move to another disk', () => change({ 'data-dir': '/srv/etcd', 'move-data': 'true' }))
step('a new service name and user', () => change({ 'service-name': 'store', 'service-user': 'store' }))

step('a backup, and its restore', async () => {
  const saved = await cluster.write()
  const { outputs } = await cluster.survive('backup')
  const restored = await cluster.go('restore', { 'restore-from': basename(outputs['snapshot']!), confirm })
  confirm = restored.outputs['cluster-id']!
  await expectDurable(lab(), HOSTS)
  await cluster.expectServing(saved)
})

step('enabling authentication', () => change(AUTHENTICATION))

step('a destroy that keeps the data', async () => {
  await cluster.go('destroy', { confirm })
  await expectDurable(lab(), HOSTS)
  expect(await onAll(lab(), 'pgrep -x etcd; ls -d /srv/etcd/member.removed-* | wc -l')).toEqual(thrice('2'))
})

step('a deploy of etcd 3.6 after that', async (context) => {
  context.skip(missingIn(lab(), [LATEST[1]]).length > 0, `this machine cannot have etcd ${LATEST[1]}`)
  cluster.edit({ version: LATEST[1] })
  confirm = (await cluster.survive('deploy')).outputs['cluster-id']!
})

step('a changed flag on etcd 3.6', () => change({ 'etcd-args': '--snapshot-count=30000' }))

step('a destroy that deletes the data', async () => {
  await cluster.go('destroy', { confirm, 'remove-data': 'true' })
  await expectDurable(lab(), HOSTS)
  expect(await onAll(lab(), `pgrep -x etcd; ls /srv/etcd | grep ${confirm} || :`)).toEqual(thrice(''))
})
