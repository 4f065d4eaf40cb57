/** The lifecycle of a cluster whose three hosts run different systems. */
import { execFileSync } from 'node:child_process'
import { mkdir, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Lab, MIXED_SYSTEMS } from '../../../lab/lab.js'
import { run, start } from '../../../lab/runner.js'
import { initCluster, type OwnCluster, release } from '../smoke/own-cluster.js'
import { HOSTS, onAll, thrice } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { fill } from '../support/fill.js'
import { labOfKind, VERSION } from '../support/lab.js'
import { base64 } from '../support/member-gateway.js'
import { passed, shownLog, succeeded } from '../support/shape.js'
import { findTool } from '../support/tools.js'

const FROM = '3.5.16'
const [WITH_BASH, DEBIAN_13, DEBIAN_12] = [1, 2, 3]
/** In base64, this is more than the 16 MiB that one answer of etcdctl may have. */
const LARGE_VALUES_MIB = 13

const oldBash = findTool('bash')

let lab: Lab
let tempDir: string
let cluster: OwnCluster
let snapshot: string

beforeAll(async () => {
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-mixed-'))
  lab = await labOfKind('debian-12', HOSTS.length, MIXED_SYSTEMS)
  await Promise.all(HOSTS.map((host) => lab.command('sudoer', String(host), 'deployer')))
  if ('path' in oldBash) await makeShell(oldBash.path)
})
afterAll(() => Promise.all([lab.command('down'), rm(tempDir, { recursive: true, force: true })]))

/** Replaces `sh` on the host that has bash. The program finds its libraries in ../lib. */
const makeShell = async (bash: string): Promise<void> => {
  const directory = join(lab.dir, `hosts/${WITH_BASH}/root/usr/local/old-bash`)
  await mkdir(directory)
  const copy = 'cp -a --parents bin/bash lib/libreadline.so* lib/libtinfo*.so* "$0" && chmod -R a+rX "$0"'
  execFileSync('sh', ['-c', copy, directory], { cwd: join(bash, '../..') })
  await lab.on(WITH_BASH, 'ln -sf /usr/local/old-bash/bin/bash /usr/bin/sh')
}

/** Restarts a host, whose boot then does not reach `unit` until /run/continue exists. */
const bootUpTo = async (host: number, unit: string): Promise<void> => {
  await lab.on(
    host,
    `printf '%s\\n' '[Unit]' Before=${unit} '[Service]' Type=oneshot \\
  'ExecStart=/bin/sh -c "until [ -e /run/continue ]; do sleep 0.2; done"' >/etc/systemd/system/slow-boot.service
ln -s ../slow-boot.service /etc/systemd/system/multi-user.target.wants/`,
  )
  await lab.command('kill', String(host))
  await lab.command('on', String(host))
  const state = () => lab.on(host, 'systemctl show -P ActiveState slow-boot').catch(() => '')
  await expect.poll(state, { timeout: 90_000, interval: 500 }).toBe('activating\n')
}

const versions = async () => (await cluster.statuses()).map(({ version }) => version)
const put = (value: string) => cluster.ask(1, '/v3/kv/put', { key: base64('state'), value: base64(value) })
const states = async () => (await cluster.keysOnAll('state')).map((keys) => keys.get('state')?.value)

const step = story()

step('the three hosts run different systems', async () => {
  const describe = `. /etc/os-release; echo "$VERSION_ID" "\${BASH_VERSION%.*}"
basename -a $(readlink -f /usr/bin/awk /usr/bin/env /usr/bin/sudo); echo ok | awk '{ print }'`
  expect((await onAll(lab, describe)).map((text) => text.split(/\s+/).join(' '))).toEqual([
    `12 ${'path' in oldBash ? '4.4' : '5.2'} gawk env sudo ok`,
    '13 mawk coreutils sudo ok',
    '12 mawk env sudo ok',
  ])
})

step(
  'deploy creates a cluster on different systems, starting while two hosts are still booting',
  async () => {
    const given = { ...release(lab, FROM), 'ssh-user': 'deployer', 'certificate-key': 'ecdsa-p256' }
    cluster = await initCluster(lab, tempDir, given)
    // One host refuses connections. The other has sshd, but PAM admits only root so far.
    await Promise.all([
      bootUpTo(DEBIAN_13, 'ssh.service'),
      bootUpTo(DEBIAN_12, 'systemd-user-sessions.service'),
    ])
    const deploy = await start({ ...cluster.inputs(), 'wait-for-hosts': '5m' }, cluster.options)
    await deploy.sees('waiting up to')
    await Promise.all([DEBIAN_13, DEBIAN_12].map((host) => lab.on(host, 'touch /run/continue')))
    const result = await deploy.done
    passed(result)
    const waiting = result.log.split('\n').find((line) => line.includes('waiting up to'))
    expect(
      HOSTS.filter((host) => waiting?.includes(cluster.name(host))),
      shownLog(result),
    ).toEqual([DEBIAN_13, DEBIAN_12])
    expect(await versions()).toEqual(thrice(FROM))
  },
)

step(
  'health passes and the plan is empty on different systems, although /tmp is full under bash',
  async () => {
    await lab.on(WITH_BASH, 'mount -t tmpfs -o size=4k lab /tmp && head -c 4096 /dev/zero >/tmp/filler')
    const health = await cluster.go('health')
    passed(health)
    expect(JSON.parse(health.outputs['endpoints']!)).toMatchObject(thrice({ healthy: true }))
    expect(health.log).not.toContain('systemd did not respond')
    expect(succeeded(await cluster.go('plan')).outputs['plan-kind']).toBe('none')
    await lab.on(WITH_BASH, 'umount /tmp')
  },
)

step('a cluster of different systems is upgraded while clients write', async () => {
  cluster.edit(release(lab, VERSION))
  passed(await cluster.underWrites(() => cluster.go('deploy')))
  expect(await versions()).toEqual(thrice(VERSION))
})

step('a cluster of different systems is backed up', async () => {
  await put('saved')
  await fill(cluster.addresses[0]!, cluster.client, LARGE_VALUES_MIB)
  const asked = { 'snapshot-verify': 'restore', 'snapshot-download': join(tempDir, 'copies') }
  snapshot = succeeded(await cluster.go('backup', asked)).outputs['snapshot-file']!
  await put('later')
})

step('restore-keys restores more large values than fit into one answer', async () => {
  const range = { key: base64('bench-fill/'), range_end: base64('bench-fill0') }
  await cluster.ask(1, '/v3/kv/deleterange', range)
  passed(await cluster.go('restore-keys', { 'restore-from': snapshot, 'restore-keys': 'bench-fill/' }))
  expect(await cluster.ask(1, '/v3/kv/range', { ...range, count_only: true })).toMatchObject({
    count: String(LARGE_VALUES_MIB),
  })
})

step('a cluster of different systems is restored', async () => {
  const confirm = BigInt((await cluster.statuses())[0]!.header.cluster_id).toString(16)
  passed(await cluster.go('restore', { 'restore-from': snapshot, confirm }))
  expect(await states()).toEqual(thrice('saved'))
})

test('a wrong sudo password is reported with the account that each sudo asks for', async () => {
  await onAll(lab, "echo 'deployer ALL=(ALL) ALL' >/etc/sudoers.d/deployer")
  // This is the default on SLES.
  await lab.on(WITH_BASH, "echo 'Defaults targetpw' >>/etc/sudoers.d/deployer")
  const login = { 'ssh-user': 'deployer', 'sudo-password': 'hunter2' }
  const { log, exitCode } = await run({ ...(await lab.inputs(HOSTS, VERSION)), ...login, operation: 'plan' })
  expect(exitCode).toBe(1)
  expect(log).toContain('faillock --user root')
  expect(log).toContain('faillock --user deployer')
})
