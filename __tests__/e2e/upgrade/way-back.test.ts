import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { FORMS } from '../../../lab/layouts/lay-out.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { blankHosts, e2eLab, LATEST } from '../support/lab.js'

const HOSTS = [1, 2, 3]
const [OLD, NEW] = LATEST
const { service, dataDir } = FORMS['by-hand'].placesOn(2)
const archives = mkdtempSync(join(tmpdir(), 'archives-'))
/** A run that needs an archive fails: that of the old release is missing, and the other one is empty. */
const OFFLINE = { archive: join(archives, 'etcd-{version}.tar.gz') }

let lab: Lab
beforeAll(async () => {
  writeFileSync(join(archives, `etcd-${NEW}.tar.gz`), '')
  lab = await e2eLab(HOSTS.length)
})
afterAll(async () => {
  rmSync(archives, { recursive: true })
  await blankHosts(lab, HOSTS)
})

const versionsIn = async (cluster: Adopted): Promise<readonly string[]> =>
  [...(await cluster.etcdctl('endpoint', 'status', '-w', 'json')).matchAll(/"version":"([^"]+)"/g)].map(
    ([, version]) => version!,
  )

test("a staged upgrade of an adopted cluster is rolled back to the other tool's binary without an archive", async () => {
  const cluster = await adopt(lab, 'by-hand', HOSTS, OLD)
  await cluster.succeed('deploy', { version: NEW, 'stop-after': '1' })
  expect(await versionsIn(cluster)).toContain(NEW)
  const { outputs } = await cluster.succeed('plan', { version: OLD, ...OFFLINE })
  await cluster.succeed('deploy', { version: OLD, ...OFFLINE, 'expect-plan': outputs['plan-digest']! })
  expect(await versionsIn(cluster)).toEqual([OLD, OLD, OLD])
  await cluster.expectFilesUnchanged()
})

test('health reports purged drop-ins, and deploy restores them without a quorum and without an archive', async () => {
  const cluster = await adopt(lab, 'by-hand', HOSTS, OLD)
  await cluster.succeed('deploy', { version: NEW })
  await cluster.etcdctl('put', 'kept', 'yes')
  for (const host of HOSTS) await lab.on(host, `rm -r /etc/systemd/system/${service}.service.d`)
  const { failure } = await cluster.refusal('health', { 'fail-on': 'boot' })
  expect(failure).toContain(`etcd ${NEW}, and would start as ${OLD}`)

  for (const host of [1, 2]) await lab.on(host, `systemctl daemon-reload; systemctl restart ${service}; true`)
  await cluster.succeed('deploy', { version: NEW, ...OFFLINE })
  expect(await versionsIn(cluster)).toEqual([NEW, NEW, NEW])
  expect(await cluster.etcdctl('get', '--print-value-only', 'kept')).toContain('yes')
  await cluster.succeed('health', { 'fail-on': 'boot' })
})

test('health reports a drop-in that was deleted without a change of version, and an unmounted disk', async () => {
  const cluster = await adopt(lab, 'by-hand', HOSTS, OLD)
  const settings = { version: OLD, 'etcd-args': '--quota-backend-bytes=4294967296' }
  const dropIns = `/etc/systemd/system/${service}.service.d`
  const restart = `systemctl restart ${service}`
  const purge = `rm -r ${dropIns}; systemctl daemon-reload`
  await cluster.succeed('deploy', settings)
  await cluster.succeed('health', { 'fail-on': 'boot' })

  // The first member is the recorded process, the second a later one, and the third has left the drop-in.
  await lab.on(1, purge)
  await lab.on(2, `${restart}; ${purge}`)
  await lab.on(3, `${purge}; ${restart}`)
  const purged = await cluster.refusal('health', { 'fail-on': 'boot' })
  expect(purged.failure).toContain('the health check has 2 warnings')
  expect(purged.failure).toContain(`${dropIns}/zz-etcd-deploy.conf was deleted`)
  expect(purged.failure).toContain('run the deploy operation')
  await cluster.succeed('deploy', settings)
  await cluster.succeed('health', { 'fail-on': 'boot' })

  onTestFinished(async () => void (await lab.on(2, "sed -i '/^\\/disk /d' /etc/fstab; rm -rf /disk")))
  await lab.on(
    2,
    `systemctl stop ${service}; mv ${dataDir} /disk; mkdir ${dataDir}; echo '/disk ${dataDir} none bind,nofail 0 0' >>/etc/fstab`,
  )
  const { failure } = await cluster.refusal('health', { 'health-timeout': '1s' })
  expect(failure).toContain(`${dataDir} is listed in /etc/fstab, but is not mounted`)
  expect(failure).toContain(`run mount ${dataDir} on`)
  expect(failure).not.toContain('firewall')
})
