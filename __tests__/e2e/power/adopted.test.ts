/** An adopted cluster, on ext4, XFS and btrfs, loses power after each operation that changes its hosts. */
import { basename } from 'node:path'
import { expect } from 'vitest'
import { HOSTS, type Texts } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { VERSION } from '../support/lab.js'
import { expectDurable, usePowerLab } from './disks.js'

const lab = usePowerLab()
const step = story()
let cluster: Adopted
let writes = 0

const expectValue = async (value: number): Promise<void> =>
  expect((await cluster.etcdctl('get', '--print-value-only', 'written')).trim()).toBe(String(value))

const survive = async (operation: string, more: Texts = {}): Promise<Texts> => {
  const { outputs } = await cluster.succeed(operation, more)
  await cluster.etcdctl('put', 'written', String(++writes))
  await expectDurable(lab(), HOSTS)
  await expectValue(writes)
  return outputs
}

const change = async (more: Texts): Promise<void> =>
  expect((await survive('deploy', more))['changed']).toBe('true')

step('an upgrade', async () => {
  cluster = await adopt(lab(), 'kubespray')
  await lab().command('flush', 'all')
  await change({ version: VERSION })
})

step('a certificate renewal', () => change({ 'certificate-sans': 'etcd.example.com' }))

step('a replaced member', async () => {
  await lab().command('wipe', '3')
  await change({})
})

step('a backup, and its restore', async () => {
  const saved = writes
  const { snapshot = '', 'cluster-id': confirm = '' } = await survive('backup')
  await cluster.succeed('restore', { 'restore-from': basename(snapshot), confirm })
  await expectDurable(lab(), HOSTS)
  await expectValue(saved)
})

step('the migration to layout: own', () => change({ layout: 'own' }))
