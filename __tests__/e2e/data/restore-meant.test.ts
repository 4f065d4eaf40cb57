/** A restore affects only the intended cluster, and a destroyed cluster stays down until it is restored. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { adopt } from '../support/adopted.js'
import { kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { type Texts, withLogin, type WithLogin } from './with-login.js'

const LATEST = { 'restore-from': 'latest' }
const PATHS = { 'bin-dir': '/usr/local/bin', 'ca-dir': '/etc/etcd/pki', 'data-dir': '/srv/etcd' }
const EVENTS = { 'service-name': 'etcd-events' }

let lab: Lab
let action: WithLogin
beforeAll(async () => {
  lab = await e2eLab()
  action = await withLogin(lab, [1])
})
beforeEach(() => blankHosts(lab, [1]))
afterAll(() => blankHosts(lab, [1]))

const idAfter = async (operation: string, more: Texts = {}): Promise<string> =>
  (await action.succeed(operation, more)).outputs['cluster-id']!
const deploy = async (more: Texts = {}) => idAfter('deploy', { ...(await lab.inputs([1], VERSION)), ...more })
const refused = async (operation: string, more: Texts) => kindsOf(await action.refusal(operation, more))
const ctl = (words: string): Promise<string> =>
  lab.on(
    1,
    `cd /etc/etcd/pki; /usr/local/bin/etcdctl --cacert=ca.pem --cert=etcd.pem --key=etcd-key.pem --endpoints=https://${lab.hosts[0]!.address}:2379 ${words}`,
  )
const revision = async (): Promise<number> => Number(/"revision":(\d+)/.exec(await ctl('get x -w json'))?.[1])

test('repeating a restore days later needs a new confirm value, and restore-from: latest refuses an empty snapshot', async () => {
  const confirm = await deploy(PATHS)
  await ctl('put a 1')
  await action.succeed('backup')
  const id = await idAfter('restore', { ...LATEST, confirm })
  expect((await action.succeed('restore', { ...LATEST, confirm })).outputs['changed']).toBe('false')
  await ctl('del a')
  expect(await refused('restore', LATEST)).toEqual(['confirm-missing'])
  const { log } = await action.succeed('plan-restore', LATEST)
  expect(log).toContain(`Run restore with confirm: ${id}`)
  await lab.on(1, "touch -d '2 days ago' /var/lib/etcd-deploy/etcd/restored")
  expect(await refused('restore', { ...LATEST, confirm })).toEqual(['confirm-mismatch'])
  await ctl("del '' --from-key")
  await action.succeed('backup')
  await ctl('put b 1')
  expect(await refused('plan-restore', LATEST)).toEqual(['snapshot-empty'])
})

test('a destroyed cluster is restored at its former paths and above its last revision', async () => {
  let confirm = await deploy(PATHS)
  await ctl('put a 1')
  const snapshot = (await action.succeed('backup')).outputs['snapshot']!.split('/').at(-1)!
  const from = { 'restore-from': snapshot, snapshot: 'never' }
  confirm = await idAfter('restore', { ...from, confirm })
  for (const removesData of [true, false]) {
    await ctl('put b 1')
    const before = await revision()
    await action.succeed('destroy', { confirm, 'remove-data': String(removesData) })
    // Earlier releases recorded no revision.
    if (!removesData)
      await lab.on(1, `sed -i 's/,"revision":"[0-9]*"//' /var/lib/etcd-deploy/etcd/destroyed/member`)
    confirm = await idAfter('restore', from)
    expect(await revision()).toBeGreaterThan(before)
    expect(await lab.on(1, 'ls -d /srv/etcd/member /var/lib/etcd /opt/kube 2>/dev/null; true')).toBe(
      '/srv/etcd/member\n',
    )
  }
  // The restored cluster loses its data.
  await action.succeed('backup')
  await action.succeed('destroy', { confirm })
  await idAfter('restore', LATEST)
  await lab.on(1, 'systemctl stop etcd; rm -r /srv/etcd/member')
  expect((await action.refusal('restore', LATEST)).failure).toContain('has a newer snapshot than')
})

test("restore and deploy refuse another service's snapshots, data and ports", async () => {
  const main = await deploy()
  const confirm = await deploy({ ...EVENTS, 'client-port': '2383', 'peer-port': '2382' })
  const snapshot = (await action.succeed('backup')).outputs['snapshot']!.split('/').at(-1)!
  await action.succeed('destroy', { ...EVENTS, confirm })
  const all = await lab.inputs([1], VERSION)
  for (const more of [{}, { confirm: main }]) {
    const inputs = { ...all, ...EVENTS, ...LATEST, 'client-port': '2383', 'peer-port': '2382', ...more }
    expect((await action.refusal('restore', inputs)).failure).toContain('another one on these hosts')
  }
  await lab.on(1, 'systemctl stop etcd')
  const third = { ...all, 'service-name': 'third', 'restore-from': snapshot }
  expect(await refused('plan-restore', third)).toEqual(['other-etcd'])
  await action.refusal('deploy', { ...all, 'service-name': 'third' })
  expect((await action.succeed('plan-restore', { ...EVENTS, 'restore-from': snapshot })).log).not.toContain(
    'in place of',
  )
})

test('an adopted cluster stays down after destroy, and is not restored while ETCD_FORCE_NEW_CLUSTER is set', async () => {
  const cluster = await adopt(lab, 'kubespray', [1])
  const confirm = cluster.clusterId
  await cluster.etcdctl('put', 'a', '1')
  await action.succeed('backup')
  await lab.on(
    1,
    `printf '[Unit]\\nWants=etcd.service\\n[Service]\\nExecStart=/bin/sleep 999\\n' >/etc/systemd/system/client.service; systemctl start client`,
  )
  const plan = await action.succeed('plan-destroy')
  expect(plan.warnings.join()).toContain('client.service')
  expect(plan.log).toContain(`Run destroy with confirm: ${confirm}`)
  await action.succeed('destroy', { confirm })
  expect(
    await lab.on(1, 'systemctl restart client; systemctl start etcd 2>&1; systemctl is-active etcd; true'),
  ).toMatch(/^Assertion failed.*\ninactive\n$/)
  await lab.on(1, 'echo ETCD_FORCE_NEW_CLUSTER=true >>/etc/etcd.env')
  expect(await refused('plan-restore', LATEST)).toEqual(['force-flag-left'])
  await lab.on(1, "sed -i '$d' /etc/etcd.env")
  const id = await idAfter('restore', LATEST)
  expect(await cluster.etcdctl('get', 'a', '--print-value-only')).toBe('1\n')

  // Undo a destroy by hand, and let a deploy start the member.
  await action.succeed('destroy', { confirm: id })
  const { dataDir } = JSON.parse(await lab.on(1, 'cat /var/lib/etcd-deploy/etcd/destroyed/member')) as Texts
  await lab.on(1, `cd ${dataDir}; mv member.removed-${id}-* member`)
  expect((await cluster.succeed('deploy')).outputs['cluster-id']).toBe(id)
})

test('plan-restore fails for a database that etcdutl cannot restore', { tags: ['long'] }, async () => {
  await deploy({ ...PATHS, ...(await lab.inputs([1], '3.5.16')) })
  const dir = await mkdtemp(`${tmpdir()}/restore-`)
  onTestFinished(() => rm(dir, { recursive: true }))
  const coded = await lab.on(
    1,
    'ETCDCTL_API=2 /usr/local/bin/etcdctl backup --data-dir /srv/etcd --backup-dir /root/b >/dev/null 2>&1; base64 /root/b/member/snap/db',
  )
  await writeFile(`${dir}/db`, Buffer.from(coded, 'base64'))
  const inputs = { 'restore-from': `${dir}/db`, 'allow-unhashed-snapshot': 'true' }
  expect((await action.refusal('plan-restore', inputs)).failure).toMatch(
    /etcdutl exited with status \d|panic/,
  )
})
