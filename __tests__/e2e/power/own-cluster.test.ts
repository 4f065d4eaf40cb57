/** Three members, on ext4, XFS and btrfs, lose power after each operation that changes their hosts. */
import { basename } from 'node:path'
import { expect } from 'vitest'
import { run } from '../../../lab/runner.js'
import { FAILS_AT_START } from '../../../lab/start-failure.js'
import { HOSTS, onAll, type Texts, thrice } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { reportOf } from '../support/findings.js'
import { LATEST, missingIn, VERSION } from '../support/lab.js'
import { ALL_ASIDE, killRun } from '../support/restoring.js'
import { outsideClient } from '../support/running-cluster.js'
import { leaveUnusedSpace } from '../support/unused-space.js'
import { AUTHENTICATION, type PowerCluster, powerCluster } from './cluster.js'
import { addDisks, expectDurable, usePowerLab } from './disks.js'

const lab = usePowerLab()
const step = story()
let cluster: PowerCluster
let confirm: string
let firstId: string
let snapshot: string

const change = async (more: Texts): Promise<void> => {
  cluster.edit(more)
  expect((await cluster.survive('deploy')).outputs['changed']).toBe('true')
}

step('the first deploy', async () => {
  // On a separate disk, the state directory does not benefit from etcd's syncs.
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

step('a reboot', async () => {
  expect((await cluster.survive('reboot', { 'reboot-when': 'always' })).outputs['changed']).toBe('true')
})

step('a defragmentation', async () => {
  await leaveUnusedSpace(lab().hosts[0]!.address, await outsideClient(lab()))
  expect((await cluster.survive('defrag', { 'defrag-threshold': '0% 0MiB' })).outputs['changed']).toBe('true')
})

step('a rollback', async () => {
  const result = await run(cluster.inputsFor('deploy', FAILS_AT_START), cluster.options)
  expect(reportOf(result).roll?.reverted).toBeDefined()
  await cluster.write()
  await expectDurable(lab(), HOSTS)
  await cluster.expectServing()
})

step('a move to another disk', () => change({ 'data-dir': '/srv/etcd', 'move-data': 'true' }))

step('a backup, and its restore', async () => {
  const saved = await cluster.write()
  snapshot = basename((await cluster.survive('backup')).outputs['snapshot']!)
  const restored = await cluster.go('restore', { 'restore-from': snapshot, confirm })
  firstId = confirm
  confirm = restored.outputs['cluster-id']!
  await expectDurable(lab(), HOSTS)
  await cluster.expectServing(saved)
})

step('a cancelled restore', async () => {
  const later = await cluster.write()
  const inputs = cluster.inputsFor('restore', { 'restore-from': snapshot, confirm })
  await killRun({ lab: lab(), hosts: HOSTS, options: cluster.options }, inputs, ALL_ASIDE)
  // The gates' own files are not synced.
  await lab().command('flush', 'all')
  await cluster.go('deploy', { 'cancel-restore': 'true' })
  await expectDurable(lab(), HOSTS)
  await cluster.expectServing(later)
})

step('a new service name and user', () => change({ 'service-name': 'store', 'service-user': 'store' }))

step(
  'a stale expect-cluster-id is explained by the restore before the rename, and the advice works',
  async () => {
    const plan = (id: string) => run(cluster.inputsFor('plan', { 'expect-cluster-id': id }), cluster.options)
    const refused = await plan(firstId)
    expect(refused.outputs['failure']).toContain('a restore has given the expected cluster a new ID')
    expect(refused.outputs['failure']).toContain(`set expect-cluster-id to ${confirm}`)
    expect((await plan(confirm)).outputs['plan-kind']).toBe('none')
  },
)

step('a backup that deletes the old data, also from before the rename', async () => {
  const oldData = () => onAll(lab(), 'ls /srv/etcd | grep -c "^member\\." || :')
  expect(await oldData()).toEqual(thrice('1'))
  await cluster.survive('backup', { 'remove-old-data': '1s' })
  expect(await oldData()).toEqual(thrice('0'))
})

step('enabling authentication', () => change(AUTHENTICATION))

step('a destroy that keeps the data', async () => {
  await cluster.go('destroy', { confirm })
  await expectDurable(lab(), HOSTS)
  expect(await onAll(lab(), 'pgrep -x etcd; ls -d /srv/etcd/member.removed-* | wc -l')).toEqual(thrice('1'))
})

step('a deploy of etcd 3.6 after that', async (context) => {
  context.skip(missingIn(lab(), [LATEST[1]]).length > 0, `this machine cannot have etcd ${LATEST[1]}`)
  cluster.edit({ version: LATEST[1] })
  confirm = (await cluster.survive('deploy', { 'cluster-state': 'new' })).outputs['cluster-id']!
})

step('a changed flag on etcd 3.6', () => change({ 'etcd-args': '--snapshot-count=30000' }))

step('a destroy that deletes the data', async () => {
  await cluster.go('destroy', { confirm, 'remove-data': 'true' })
  await expectDurable(lab(), HOSTS)
  expect(await onAll(lab(), `pgrep -x etcd; ls /srv/etcd | grep ${confirm} || :`)).toEqual(thrice(''))
})
