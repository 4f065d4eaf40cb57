/** The runner loses power. Its directory is on the disk of host 3, because btrfs loses the most. */
import { mkdir, readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { initCluster, release } from '../smoke/own-cluster.js'
import { VERSION } from '../support/lab.js'
import { powerCluster } from './cluster.js'
import { expectDurable, usePowerLab } from './disks.js'

const lab = usePowerLab()

const newDirectory = async (name: string): Promise<string> => {
  const path = join(lab().dir, 'hosts/3/root/root', name)
  await mkdir(path)
  await lab().command('flush', '3')
  return path
}

test('the keys and files that init writes survive a power loss on the runner', async () => {
  const directory = await newDirectory('init')
  await initCluster(lab(), directory, release(lab(), VERSION))
  await expectDurable(lab(), [3])
  expect(await readdir(join(directory, 'keys'))).toContain('ca-key.pem')
})

test('client keys and a downloaded snapshot survive a power loss on the runner', async () => {
  const directory = await newDirectory('job')
  const cluster = await powerCluster(lab(), [1])
  await cluster.go('deploy', { 'client-certificates': `app=${directory}/new/app` })
  await cluster.go('backup', { 'snapshot-download': `${directory}/new/snapshots` })
  await expectDurable(lab(), [3])
  expect(await readdir(`${directory}/new/app`)).toContainEqual(expect.stringMatching(/\.key$/))
  expect(await readdir(`${directory}/new/snapshots`)).toEqual([expect.stringMatching(/\.db$/)])
})
