import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { FORMS } from '../../../lab/layouts/lay-out.js'
import { adopt, type Adopted } from '../support/adopted.js'
import { blankHosts, e2eLab, LATEST } from '../support/lab.js'

const HOSTS = [1, 2, 3]
const [OLD, NEW] = LATEST
const { service } = FORMS['by-hand'].placesOn(1)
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
