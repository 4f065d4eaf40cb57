/** Hosts with older tools than Debian's, or other implementations, need no special inputs. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { initFor } from '../support/init.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { passed, shownLog } from '../support/shape.js'
import { systemdOf, TOOLS_OF_CENTOS_7, TOOLS_OF_UUTILS } from './stand-ins.js'

const HOSTS = [1, 2, 3]
let lab: Lab

beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
})
afterAll(() => blankHosts(lab, HOSTS))

describe("kubeasz's cluster with the tools of CentOS 7", { timeout: 400_000 }, () => {
  let cluster: Adopted
  const value = () => cluster.etcdctl('get', 'key', '--print-value-only')

  beforeAll(async () => {
    cluster = await adopt(lab, 'kubeasz', HOSTS)
    await Promise.all(HOSTS.map((host) => lab.on(host, TOOLS_OF_CENTOS_7 + systemdOf(219))))
    await cluster.etcdctl('put', 'key', 'kept')
  })

  test('accepts its Ansible inventory as hosts, and never prints the password in it', async () => {
    const addresses = HOSTS.map((host) => lab.hosts[host - 1]!.address)
    const hosts = [
      '[etcd:children]\nkube_master\n[kube_master]',
      ...addresses,
      '[all:vars]\ncluster_dir="{{ base_dir }}/clusters/a"\nansible_become_pass=hunter2',
    ].join('\n')
    const planned = await cluster.succeed('plan', { hosts })
    expect(planned.outputs['plan-kind']).toBe('none')
    expect(shownLog(planned)).toContain('sets ansible_become_pass, which is ignored')
    const written = await initFor(lab, hosts)
    expect(written.file).toContain(cluster.clusterId)
    expect(JSON.stringify([planned, written])).not.toContain('hunter2')
  })

  test('is checked, backed up, restored and upgraded', { tags: ['long'] }, async () => {
    await cluster.succeed('health')
    const { outputs } = await cluster.succeed('backup', { 'snapshot-verify': 'restore' })
    await cluster.etcdctl('del', 'key')
    await cluster.succeed('restore', { 'restore-from': outputs['snapshot']!, confirm: cluster.clusterId })
    expect((await cluster.succeed('deploy', { version: VERSION })).outputs['version']).toBe(VERSION)
    expect(await value()).toBe('kept\n')
  })

  test('is rebuilt from one member after quorum loss', async () => {
    const confirm = (await cluster.succeed('health')).outputs['cluster-id']!
    await cluster.stop([1, 3])
    for (const host of [1, 3]) await lab.on(host, 'rm -r /var/lib/etcd/member')
    await cluster.succeed('deploy', { 'force-new-cluster': `etcd-${lab.hosts[1]!.address}`, confirm })
    expect(await value()).toBe('kept\n')
    expect(await lab.on(2, 'ls /run | grep force.*env; systemctl show -P DropInPaths etcd')).not.toContain(
      'force',
    )
  })
})

test.each([
  ['uutils', TOOLS_OF_UUTILS],
  ['util-linux 2.23 and coreutils 8.22', TOOLS_OF_CENTOS_7],
])(
  'on a host with %s, deploy, restore and a change of service-user work, and the service user owns its files',
  { timeout: 300_000 },
  async (_, tools) => {
    await blankHosts(lab, [1])
    await lab.on(1, tools)
    const inputs = await lab.inputs([1], VERSION)
    const succeed = async (more: Readonly<Record<string, string>>) => {
      const result = await run({ ...inputs, ...more })
      expect(result.exitCode, shownLog(result)).toBe(0)
      return result.outputs
    }
    const owners = () => lab.on(1, 'stat -c %U:%G /var/lib/etcd /etc/kubernetes/ssl/etcd-key.pem | uniq')
    const confirm = (await succeed({}))['cluster-id']!
    expect((await owners()).trim()).toBe('etcd:etcd')
    const snapshot = (await succeed({ operation: 'backup' }))['snapshot']!
    await succeed({ operation: 'restore', 'restore-from': snapshot, confirm })
    await succeed({ 'service-user': 'keeper', 'allow-downtime': 'true' })
    expect((await owners()).trim()).toBe('keeper:keeper')
  },
)

test('with service-user: root, deploy and a test restore work from a restricted directory while /run is noexec', async () => {
  await blankHosts(lab, [1])
  await lab.on(1, 'mkdir -p /opt/kube/bin && chmod 0750 /opt/kube && mount -o remount,bind,noexec /run')
  try {
    const inputs = { ...(await lab.inputs([1], VERSION)), 'service-user': 'root' }
    passed(await run(inputs))
    const backup = await run({ ...inputs, operation: 'backup', 'snapshot-verify': 'restore' })
    expect(backup.exitCode, shownLog(backup)).toBe(0)
  } finally {
    await lab.on(1, 'mount -o remount,bind,exec /run')
  }
})
