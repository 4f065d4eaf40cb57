import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { adopt } from '../support/adopted.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { keysOn, processes, putKeys } from '../support/lost-disks.js'
import { failed } from '../support/refusal.js'
import { ALL_ASIDE, killRun, type Restorable, restorable } from '../support/restoring.js'
import { passed, shownLog } from '../support/shape.js'
import { hostState } from '../support/host-state.js'

type Texts = Readonly<Record<string, string>>

const CANCEL = { 'cancel-restore': 'true' }
const LONG = { tags: ['long'] }

const protectedSnapshots = async ({ onAll }: Restorable): Promise<readonly string[]> =>
  (await onAll('find /var -xdev -name .in-use')).filter((path) => path !== '')

test('a restore that fails after its members have started leaves its snapshot unprotected', async () => {
  const cluster = await restorable()
  onTestFinished(cluster.leave)
  failed(await cluster.go('', cluster.asking({ 'after-member': 'exit 1' })))
  await cluster.expectRestored()
  expect(await protectedSnapshots(cluster)).toEqual([])
})

describe('an interrupted restore', () => {
  let cluster: Restorable
  beforeAll(async () => {
    cluster = await restorable()
    await putKeys(cluster, 'later/', 3)
  })
  afterAll(() => cluster?.leave())

  const killAt = async (point: readonly [string, number], inputs: Texts = cluster.asking()) =>
    killRun(cluster, await cluster.inputs('', inputs), point)
  const cancel = (more: Texts = {}) =>
    cluster.succeed({ ...CANCEL, 'expect-cluster-id': cluster.state.id, ...more })
  const expectOldCluster = async (): Promise<void> => {
    expect(await keysOn(cluster, 'later/')).toEqual([3, 3, 3])
    expect(await cluster.onAll('ls -A /var/lib/etcd; find /var -xdev -name .in-use')).toEqual(
      cluster.hosts.map(() => 'member'),
    )
    await cluster.expectNothingLeft()
  }

  test('blocks other operations until cancel-restore, which resumes if it is interrupted too', async () => {
    const { lab, hosts, addresses } = cluster
    const unit = '[Unit]\\nRequires=etcd.service\\n[Service]\\nExecStart=/bin/sleep infinity\\n'
    await lab.on(1, `printf '${unit}' >/run/systemd/system/client.service; systemctl start client`)
    onTestFinished(async () => {
      await lab.on(1, 'systemctl stop client; rm /run/systemd/system/client.service; systemctl daemon-reload')
    })
    await killAt(ALL_ASIDE)
    // Another host may have got the command before the kill, and its temporary etcd logs until it ends.
    await cluster.onAll('flock -w 60 /run/etcd-deploy/etcd.restore true')
    const before = await hostState(lab, hosts)
    for (const operation of ['deploy', 'health', 'backup', 'defrag']) {
      const refusal = await cluster.go('', { operation, 'health-timeout': '1s' })
      expect(kindsOf(refusal)).toContain('restore-unfinished')
      expect(refusal.outputs['failure']).toContain('cancel-restore: true')
    }
    const two = { ...CANCEL, hosts: addresses.slice(0, 2).join('\n'), 'allow-even-members': 'true' }
    expect(findingsOf(await cluster.go('', two))).toEqual([finding('restore-host-unseen', cluster.name(3))])
    const plan = await cluster.go('', { ...CANCEL, operation: 'plan' })
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    expect(plan.log).toContain('cancel the restore on ')
    expect(plan.log).toMatch(/clients will notice: .*client\.service/)
    expect(await hostState(lab, hosts)).toEqual(before)

    await killAt(['record the snapshot in use', 1], {
      ...CANCEL,
      'expect-plan': plan.outputs['plan-digest']!,
    })
    const health = await cluster.go('', { operation: 'health' })
    passed(health)
    expect(health.warnings.join()).toContain('cancel-restore: true')
    const { log, outputs } = await cancel({ 'after-member': 'echo "$ETCD_DEPLOY_STEP"' })
    expect(outputs['changed']).toBe('true')
    expect(log.match(/after-member \S+ \| restore/g)).toHaveLength(3)
    expect(await lab.on(1, 'systemctl is-active client')).toBe('active\n')
    await expectOldCluster()

    const running = await processes(cluster)
    expect((await cancel()).outputs['changed']).toBe('false')
    expect(await processes(cluster)).toEqual(running)
  })

  test('needs no cancel-restore if the hosts had not recorded it yet: the next deploy deletes the restored data', async () => {
    // The hook runs after the snapshot is protected, and before any host records the restore.
    const killed = await cluster.go('', cluster.asking({ 'before-member': 'kill -KILL $PPID' }))
    expect(killed.signal, shownLog(killed)).toBe('SIGKILL')
    expect(await cluster.lab.on(1, 'ls -A /var/lib/etcd')).toContain('.etcd-deploy-restore')
    expect(await protectedSnapshots(cluster)).toHaveLength(1)
    expect((await cluster.succeed({})).outputs['changed']).toBe('false')
    await expectOldCluster()
  })

  test('is cancelled without a restart while the members still run', LONG, async () => {
    const running = await processes(cluster)
    for (const command of ['record the snapshot in use', 'record the restore as begun']) {
      await killAt([command, command.endsWith('begun') ? 3 : 1])
      await cancel()
      await expectOldCluster()
    }
    expect(await processes(cluster)).toEqual(running)
  })

  test('is cancelled with new hosts and a leaving member', LONG, async () => {
    const { lab, address, options } = cluster
    const hosts = `${[1, 2, 4, 3].map(address).join('\n')} leave`
    await killRun(
      { lab, hosts: [1, 2, 3, 4], options },
      await cluster.inputs(
        '',
        cluster.asking({ hosts, 'archive-sha256': lab.mirror.archives[VERSION]!.sha256 }),
      ),
      ALL_ASIDE,
    )
    await cancel({ hosts: `${[1, 2, 3, 4].map(address).join('\n')} leave` })
    await expectOldCluster()
    expect(await lab.on(4, 'ls -A /var/lib/etcd; ls /etc/systemd/system | grep etcd; true')).toBe('')
  })

  test(
    'is cancelled before a requested move of the peer network, even if only one host had begun it',
    LONG,
    async () => {
      const three = cluster.lab.hosts.slice(0, 3)
      await killAt(['record the restore as begun', 2])
      await cancel({ hosts: three.map(({ address, address6 }) => `${address} peer=${address6}`).join('\n') })
      await cluster.succeed({ hosts: three.map(({ address }) => `${address} peer=${address}`).join('\n') })
      await expectOldCluster()
    },
  )

  test('is cancelled before a requested data move', LONG, async () => {
    await killAt(ALL_ASIDE)
    await cancel({ 'data-dir': '/var/lib/etcd-b', 'move-data': 'true' })
    expect(await keysOn(cluster, 'later/')).toEqual([3, 3, 3])
    await cluster.succeed({ 'data-dir': '/var/lib/etcd', 'move-data': 'true' })
  })

  test('cannot be cancelled once a host has committed, but can be finished', LONG, async () => {
    const asked = cluster.asking()
    await killAt(['record the restore as committed', 3], asked)
    const refusal = failed(await cluster.go('', CANCEL))
    expect(kindsOf(refusal)).toEqual(['restore-committed'])
    expect(refusal.outputs['changed']).toBe('false')
    await cluster.succeed(asked)
    await cluster.expectRestored()
  })
})

test('cancel-restore undoes an interrupted restore of an adopted kubespray cluster', LONG, async () => {
  const [lab, hosts] = [await e2eLab(3), [1, 2, 3]]
  onTestFinished(() => blankHosts(lab, hosts))
  const cluster = await adopt(lab, 'kubespray', hosts)
  const snapshot = (await cluster.succeed('backup')).outputs['snapshot']!
  await cluster.etcdctl('put', 'later', 'kept')
  const asked = { operation: 'restore', 'restore-from': snapshot, confirm: cluster.clusterId }
  await killRun({ lab, hosts }, { ...cluster.inputs, ...asked }, ALL_ASIDE)
  expect(kindsOf(await cluster.refusal('backup'))).toContain('restore-unfinished')
  expect((await cluster.succeed('deploy', CANCEL)).outputs['cluster-id']).toBe(cluster.clusterId)
  expect(await cluster.etcdctl('get', '--print-value-only', 'later')).toBe('kept\n')
  await cluster.expectFilesUnchanged()
})
