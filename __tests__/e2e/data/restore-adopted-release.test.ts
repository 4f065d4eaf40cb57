/** A deploy cannot run without a quorum or without data, so the restore itself must change the release. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { BEST_OF_35, blankHosts, e2eLab, LATEST, OLD } from '../support/lab.js'
import { killRun } from '../support/restoring.js'
import { type Texts, withLogin, type WithLogin } from './with-login.js'

const HOSTS = [1, 2, 3]
const STAGE = { version: LATEST[1], 'stop-after': '1' }

let lab: Lab
let action: WithLogin
beforeAll(async () => {
  lab = await e2eLab(HOSTS.length)
  action = await withLogin(lab, HOSTS)
})
afterAll(() => blankHosts(lab, HOSTS))

/** Writes a key, takes a backup, and returns the inputs that restore it. */
const backUp = async (cluster: Adopted): Promise<Texts> => {
  await cluster.etcdctl('put', '/shop/a', 'saved')
  const { outputs } = await action.succeed('backup')
  return {
    'restore-from': outputs['snapshot']!,
    confirm: outputs['cluster-id']!,
    'snapshot-verify': 'restore',
  }
}

const expectRestored = async (cluster: Adopted, version: string): Promise<void> => {
  expect(await cluster.etcdctl('get', '--print-value-only', '/shop/a')).toBe('saved\n')
  const rows = JSON.parse(await cluster.etcdctl('endpoint', 'status', '-w', 'json')) as {
    Status: { version: string }
  }[]
  expect(rows.map(({ Status }) => Status.version)).toEqual(HOSTS.map(() => version))
  expect((await cluster.succeed('plan', { version })).outputs['plan-kind']).toBe('none')
  await cluster.expectFilesUnchanged()
}

test('a restore rolls back the paused upgrade of an adopted cluster that was destroyed', async () => {
  const cluster = await adopt(lab, 'kubeasz', HOSTS, BEST_OF_35)
  await cluster.succeed('deploy', STAGE)
  const restore = await backUp(cluster)
  await action.succeed('destroy', { confirm: cluster.clusterId, 'remove-data': 'true' })

  await cluster.succeed('restore', { ...restore, confirm: '' })
  await expectRestored(cluster, BEST_OF_35)

  const { outputs } = await cluster.succeed('deploy', STAGE)
  expect(JSON.parse(outputs['remaining']!)).toHaveLength(2)
})

/** Kills a restore after the commit, when a host has its new drop-in but not yet its new binaries. */
const restoreWithInterruption = async (cluster: Adopted, restore: Texts): Promise<void> => {
  const inputs = { ...cluster.inputs, ...restore, operation: 'restore' }
  await killRun({ lab, hosts: HOSTS }, inputs, ['switch to etcd', 1])
  expect((await cluster.succeed('restore', restore)).log).toContain('finish the restore of')
}

test.each(['kubeasz', 'config-file'] as const)(
  'after a quorum loss, a restore translates the 3.6 settings of an upgraded %s member back',
  async (form) => {
    const cluster = await adopt(lab, form, HOSTS, BEST_OF_35)
    await cluster.succeed('deploy', { ...STAGE, 'etcd-args': '--feature-gates=InitialCorruptCheck=true' })
    const restore = await backUp(cluster)
    await cluster.stop([2, 3])

    await restoreWithInterruption(cluster, restore)
    await expectRestored(cluster, BEST_OF_35)
    const overrides = await action.onAll("cat /etc/systemd/system/*.d/zz-etcd-deploy.* | grep -v '^#'; true")
    expect(overrides.join()).toContain('experimental-initial-corrupt-check')
    expect(overrides.join()).not.toContain('feature-gates')
  },
)

test("a stopped cluster of Debian's package, which cannot raise the revision, gets the advised release", async () => {
  const cluster = await adopt(lab, 'debian', HOSTS, OLD)
  const restore = await backUp(cluster)
  await cluster.stop()
  expect((await cluster.refusal('restore', restore)).failure).toContain(`set version to ${BEST_OF_35}`)

  const advised = { ...restore, version: BEST_OF_35 }
  await cluster.succeed('plan-restore', advised)
  await restoreWithInterruption(cluster, advised)
  await expectRestored(cluster, BEST_OF_35)
})
