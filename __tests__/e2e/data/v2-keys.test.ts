/** Backups warn about v2 API keys, and neither a restore nor a deploy drops them without consent. */
import { basename } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { adopt } from '../support/adopted.js'
import { finding, findingsOf, reportOf } from '../support/findings.js'
import { BEST_OF_35, blankHosts, e2eLab, missingIn, newestIn, VERSION } from '../support/lab.js'
import { shownLog } from '../support/shape.js'

type Texts = Readonly<Record<string, string>>

const ON = { 'etcd-args': '--enable-v2=true' }
const NO_FLAGS = { 'etcd-args': 'none' }
const ALLOW = { 'allow-v2-loss': 'true' }
const ALONE = { 'allow-downtime': 'true', soak: '0s' }
const KEYS = '3 keys of the v2 API (/flag, /service)'
const FILL = ['set /service/pg/config hush-1', 'set /service/pg/leader hush-2', 'set /flag hush-3']

let lab: Lab
beforeAll(async () => {
  lab = await e2eLab(1)
})
afterAll(() => blankHosts(lab, [1]))

/** Returns a function that runs commands of the v2 API on the host. */
const v2With =
  (binDir: string, ca: string, certificate: string, key = certificate.replace('.pem', '-key.pem')) =>
  (...commands: readonly string[]): Promise<string> => {
    const etcdctl = `ETCDCTL_API=2 ${binDir}/etcdctl --endpoints=https://${lab.hosts[0]!.address}:2379 --ca-file=${ca} --cert-file=${certificate} --key-file=${key}`
    return lab.on(1, commands.map((words) => `${etcdctl} ${words}`).join(' && '))
  }
const v2 = v2With('/opt/kube/bin', '/etc/kubernetes/ssl/ca.pem', '/etc/kubernetes/ssl/etcd.pem')

const go = async (version: string, more: Texts): Promise<RunResult> =>
  run({ ...(await lab.inputs([1], version)), ...ALONE, ...more })
const succeed = async (version: string, more: Texts): Promise<RunResult> => {
  const result = await go(version, more)
  expect(result.exitCode, shownLog(result)).toBe(0)
  return result
}
const refusal = async (version: string, more: Texts) => {
  const result = await go(version, more)
  expect(result.exitCode, shownLog(result)).toBe(1)
  return findingsOf(result)
}
const unchecked = (result: RunResult): string => reportOf(result).snapshot?.unchecked?.join('\n') ?? ''

test('a backup warns about v2 keys, and a restore drops them only with allow-v2-loss or if etcd is down', async () => {
  await blankHosts(lab, [1])
  const confirm = (await succeed(VERSION, ON)).outputs['cluster-id']!
  await v2('mkdir /service')
  expect((await succeed(VERSION, { operation: 'plan-backup' })).log).not.toContain('v2 API')
  await v2(...FILL)
  const backup = await succeed(VERSION, { operation: 'backup' })
  expect(unchecked(backup)).toContain(KEYS)
  expect(backup.warnings.filter((warning) => warning.includes(KEYS))).toHaveLength(1)
  expect(backup.log + JSON.stringify(backup.report)).not.toMatch(/hush|pg\/config/)

  const name = basename(backup.outputs['snapshot']!)
  const asked = { operation: 'plan-restore', 'restore-from': name, confirm }
  expect(await refusal(VERSION, asked)).toEqual([finding('v2-keys-dropped', undefined, KEYS)])
  await lab.on(1, 'systemctl stop etcd')
  expect((await succeed(VERSION, asked)).warnings.join()).toContain('drops any keys of the v2 API')
  await lab.on(1, 'systemctl start etcd')

  const restored = await succeed(VERSION, { ...asked, ...ALLOW, operation: 'restore' })
  expect(restored.warnings.join()).toContain(`drops ${KEYS}`)
  expect(unchecked(restored)).not.toContain('v2 API')
  expect(await v2('ls')).toBe('')
  await lab.on(1, 'grep -rq hush-1 /var/lib/etcd/member.removed-*')
}, 300_000)

test('v2 keys block an upgrade to 3.6 until the advice is followed, even with the v2 API disabled', async (context) => {
  const newest = newestIn(lab)
  if (newest === VERSION || missingIn(lab, [BEST_OF_35]).length > 0) return context.skip()
  await blankHosts(lab, [1])
  await succeed(BEST_OF_35, ON)
  await v2(...FILL)
  const toDelete = (...facts: readonly string[]) =>
    finding('release-unreachable', undefined, 'rm --recursive', ...facts)
  expect(await refusal(newest, { ...NO_FLAGS, ...ALLOW })).toEqual([toDelete(KEYS)])

  const FRESH_LOG = { 'etcd-args': '--snapshot-count=1' }
  expect(await refusal(BEST_OF_35, FRESH_LOG)).toEqual([finding('v2-switched-off', undefined, KEYS)])
  expect((await succeed(BEST_OF_35, { ...FRESH_LOG, ...ALLOW })).log).toContain(`no longer serve ${KEYS}`)
  expect(unchecked(await succeed(BEST_OF_35, { operation: 'backup' }))).toContain(KEYS)
  expect(await refusal(newest, NO_FLAGS)).toEqual([toDelete('--enable-v2=true')])

  await succeed(BEST_OF_35, ON)
  await v2('rm --recursive /service', 'rm --recursive /flag')
  expect((await succeed(newest, NO_FLAGS)).log).toContain('the log has requests of the v2 API')
  expect(await lab.on(1, 'systemctl cat etcd')).toContain('--snapshot-count=50000')
}, 400_000)

test('an adopted member with v2 keys reaches 3.6 by following the advice, keeping its flags and no temporary one', async (context) => {
  const newest = newestIn(lab)
  if (newest === VERSION || missingIn(lab, [BEST_OF_35]).length > 0) return context.skip()
  const cluster = await adopt(lab, 'kubespray', [1])
  const theirs = v2With('/usr/local/bin', '/etc/ssl/etcd/ssl/ca.pem', '/etc/ssl/etcd/ssl/admin-node1.pem')
  await lab.on(1, 'echo ETCD_ENABLE_V2=true >>/etc/etcd.env; systemctl restart etcd')
  const WALS = '--max-wals=7'
  const asking = async (version: string, ...flags: readonly string[]): Promise<Texts> => {
    const { 'archive-sha256': sums = '', 'download-base-url': mirror = '' } = await lab.inputs([1], version)
    const release = { version, 'archive-sha256': sums, 'download-base-url': mirror }
    return { ...ALONE, ...release, 'service-name': 'etcd', 'etcd-args': flags.join('\n') }
  }
  await cluster.succeed('deploy', await asking(BEST_OF_35, WALS))
  await theirs(...FILL, 'rm --recursive /service', 'rm /flag')

  const [refused] = findingsOf(await cluster.refusal('plan', await asking(newest)))
  const advised = refused?.next.match(/--[\w-]+=\w+/g) ?? []
  expect(advised).toEqual(['--enable-v2=false', WALS])
  await cluster.succeed('deploy', await asking(BEST_OF_35, ...advised))

  const upgraded = await cluster.succeed('deploy', await asking(newest, WALS))
  expect(upgraded.log).toContain('the log has requests of the v2 API')
  expect(upgraded.warnings.join('\n')).not.toContain('--snapshot-count')
  const flags = await lab.on(1, 'tr "\\0" " " </proc/$(systemctl show -p MainPID --value etcd)/cmdline')
  expect(flags).toContain(WALS)
  expect(flags).not.toContain('--snapshot-count')
  expect((await cluster.succeed('plan', await asking(newest, WALS))).outputs['plan-kind']).toBe('none')
}, 400_000)

test('a deploy refuses to disable the v2 API of an adopted member whose v2 keys exist or need a login to read', async () => {
  const cluster = await adopt(lab, 'kubespray', [1])
  const theirs = v2With('/usr/local/bin', '/etc/ssl/etcd/ssl/ca.pem', '/etc/ssl/etcd/ssl/admin-node1.pem')
  await lab.on(1, 'echo ETCD_ENABLE_V2=True >>/etc/etcd.env; systemctl restart etcd')
  await theirs(...FILL)
  const OFF = { ...ALONE, 'service-name': 'etcd', 'etcd-args': '--enable-v2=false' }
  const refusedFor = async (fact: string, inputs: Texts) =>
    expect(findingsOf(await cluster.refusal('plan', inputs))).toEqual([
      finding('v2-switched-off', undefined, fact),
    ])
  await refusedFor(KEYS, OFF)
  await cluster.succeed('plan', { ...OFF, 'etcd-args': '--snapshot-count=5000' })

  const asRoot = '--username root:hush'
  await theirs('user add root:hush', 'auth enable', `${asRoot} role remove guest`)
  await refusedFor('Insufficient credentials', OFF)
  await theirs(`${asRoot} auth disable`, 'rm --recursive /service', 'rm /flag')
  await cluster.succeed('plan', OFF)
}, 300_000)

test(
  'a backup warns about the v2 keys of a member in a container',
  { tags: ['long'], timeout: 300_000 },
  async () => {
    const cluster = await adopt(lab, 'static-pod', [1])
    await cluster.stop()
    await lab.on(1, "sed -i 's/ \\. etcd / . etcd --enable-v2 /' /var/lib/lab-container/launch")
    await cluster.start()
    const pki = '/etc/kubernetes/pki/etcd'
    const image = '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/1/fs'
    await v2With(`${image}/usr/local/bin`, `${pki}/ca.crt`, `${pki}/peer.crt`, `${pki}/peer.key`)(...FILL)
    expect(unchecked(await cluster.succeed('backup'))).toContain(KEYS)
  },
)
