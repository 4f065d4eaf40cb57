/** Starts, `restart` and `reboot` of clusters that other tools have set up. */
import { expect, test } from 'vitest'
import { adopt } from '../support/adopted.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { e2eLab } from '../support/lab.js'
import { BOOT_ID } from '../support/restarting.js'
import { shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]

test('reboot handles a kubespray host with two etcd services, whose sshd refuses logins while it boots', async () => {
  const lab = await e2eLab()
  const cluster = await adopt(lab, 'kubespray')
  const onAll = (line: string) => Promise.all(HOSTS.map((host) => lab.on(host, line)))
  for (const host of HOSTS) await lab.command('sudoer', String(host), 'deployer')
  const slow = '/etc/systemd/system/systemd-user-sessions.service.d'
  await lab.on(
    2,
    `mkdir -p ${slow}; printf '[Service]\\nExecStartPre=/bin/sleep 3\\n' >${slow}/slow.conf; systemctl daemon-reload; touch /run/reboot-required`,
  )
  // With a hook, the members are found again before each turn.
  const inputs = { 'ssh-user': 'deployer', 'before-member': 'true' }
  const before = await onAll(BOOT_ID)
  const result = await cluster.underWrites(() => cluster.succeed('reboot', inputs))
  if (process.env['E2E_SAY']) console.log(shownLog(result), await lab.on(2, 'journalctl -b -u ssh'))
  expect((await onAll(BOOT_ID)).map((id, index) => id !== before[index])).toEqual([false, true, false])
  expect(result.warnings).toContainEqual(expect.stringMatching(/another etcd stops .*etcd-events\.service/))
  expect(await lab.on(2, 'systemctl is-active etcd etcd-events')).toBe('active\nactive\n')
  expect(await lab.on(2, 'journalctl -b -u ssh')).toMatch(/nologin|booting up|PAM account/)
  await cluster.expectFilesUnchanged()

  await lab.on(1, 'echo ETCD_UNSAFE_NO_FSYNC=true >>/etc/etcd.env')
  await lab.on(3, 'systemctl stop etcd-events')
  expect(findingsOf(await cluster.refusal('plan-reboot', { 'reboot-when': 'always' }))).toEqual([
    finding('edit-refused', undefined, 'ETCD_UNSAFE_NO_FSYNC'),
    finding('other-cluster-member-down', undefined, 'etcd-events.service'),
  ])
})

test('restart applies an edited config file, unless it points to another WAL directory', async () => {
  const lab = await e2eLab()
  const cluster = await adopt(lab, 'config-file')
  const file = '/etc/etcd/prod.yml'
  // A file counts as edited only if it is some seconds newer than the process.
  const edit = (host: number, line: string) => lab.on(host, `${line}; touch -d '3 seconds' ${file}`)
  await Promise.all(HOSTS.map((host) => edit(host, `sed -i s/4294967296/3000000000/ ${file}`)))
  const result = await cluster.underWrites(() => cluster.succeed('restart'))
  for (const host of HOSTS) await lab.on(host, 'journalctl -b | grep quota | grep -c 3000000000')
  expect(shownLog(result)).toMatch(/will start with edited settings.*prod\.yml/)

  await edit(2, `cp -a /srv/etcd/log /srv/etcd/stale; sed -i s,/srv/etcd/log,/srv/etcd/stale, ${file}`)
  expect(findingsOf(await cluster.refusal('plan-restart'))).toContainEqual(
    finding('edit-refused', undefined, file),
  )
})

test.for(['motley', 'plain-http'] as const)(
  'restart restarts every member of an adopted %s cluster',
  { tags: ['long'] },
  async (form) => {
    const cluster = await adopt(await e2eLab(), form)
    const result = await cluster.underWrites(() => cluster.succeed('restart'))
    expect(reportOf(result).roll?.rolled).toHaveLength(3)
    await cluster.expectFilesUnchanged()
  },
)

test.for(['plain-http', 'auto-tls'] as const)(
  'deploy starts one stopped member of an adopted %s cluster, and also all of them',
  async (form) => {
    const lab = await e2eLab()
    const cluster = await adopt(lab, form)
    for (const hosts of [[3], HOSTS]) {
      await Promise.all(hosts.map((host) => lab.on(host, 'systemctl kill -s KILL etcd; systemctl stop etcd')))
      expect((await cluster.succeed('deploy')).outputs).toMatchObject({ changed: 'true', healthy: 'true' })
    }
    await cluster.expectFilesUnchanged()
  },
)

test('reboot refuses members in containers', { tags: ['long'] }, async () => {
  const cluster = await adopt(await e2eLab(), 'static-pod')
  expect(findingsOf(await cluster.refusal('reboot'))).toEqual(HOSTS.map(() => finding('runs-in-container')))
})
