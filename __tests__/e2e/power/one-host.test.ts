/** Operations that change only one host, each on every file system. */
import { describe, expect, test } from 'vitest'
import { standIn } from '../hosts/stand-ins.js'
import { HOSTS } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { VERSION } from '../support/lab.js'
import { type PowerCluster, powerCluster } from './cluster.js'
import { cutPower, FILE_SYSTEMS, usePowerLab } from './disks.js'

const lab = usePowerLab()

test("the power loss simulation detects lost files on btrfs if a deploy's sync calls are disabled", async () => {
  await lab().on(3, standIn('sync', 'exit 0'))
  await lab().command('flush', '3')
  await (await powerCluster(lab(), [3])).go('deploy')
  const { lost } = await cutPower(lab(), [3])
  expect(lost).toContainEqual(expect.stringContaining('multi-user.target.wants/etcd.service'))
})

describe.each(FILE_SYSTEMS)('a power loss after an operation on host %i (%s)', (host) => {
  const step = story()
  const others = HOSTS.filter((other) => other !== host)
  let cluster: PowerCluster
  let confirm: string

  step('a backup that deletes an older one', async () => {
    await lab().command('wipe', 'all')
    cluster = await powerCluster(lab(), HOSTS, { version: VERSION })
    cluster.setMembers([host])
    confirm = (await cluster.go('deploy')).outputs['cluster-id']!
    await cluster.survive('backup', { 'snapshot-keep': '1' })
    expect((await cluster.survive('backup')).log).toContain('deleted')
  })

  step('force-new-cluster', async () => {
    cluster.setMembers(HOSTS)
    await cluster.survive('deploy')
    await lab().command('wipe', ...others.map(String))
    await cluster.survive('deploy', { 'force-new-cluster': cluster.name(host), confirm })
  })

  step('the removal of its member', async () => {
    cluster.setMembers(others)
    const lines = HOSTS.map((at) => `${lab().hosts[at - 1]!.address}${at === host ? ' leave' : ''}`)
    await cluster.survive('deploy', { hosts: lines.join('\n'), 'allow-even-members': 'true' })
    expect(await lab().on(host, 'systemctl is-enabled etcd; pgrep -x etcd || :')).toBe('disabled\n')
  })
})
