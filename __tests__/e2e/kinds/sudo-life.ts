/** The lifecycle of a cluster whose SSH user needs a password for sudo, on hosts with pam_faillock. */
import { spawnSync } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'
import { quote } from '../../../src/ssh/shell.js'
import { initCluster, type OwnCluster, release } from '../smoke/own-cluster.js'
import { HOSTS, onAll, thrice } from '../smoke/runs.js'
import { story } from '../smoke/story.js'
import { labOfKind, missingIn, VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { succeeded } from '../support/shape.js'

const FIRST_VERSION = '3.5.16'
/** The part of the password that no escaping would change. */
const NEEDLE = 'Tr0ub4dor'
const PASSWORD = `-n ${NEEDLE} ä$x\\n'"%s`

/** The default directory is below /run, where a reboot would erase the count. */
const TALLIES = '/var/log/faillock'
const REQUIRE_PASSWORD = `set -e
printf '%s\\n' ${quote(`deployer:${PASSWORD}`)} | chpasswd
echo 'deployer ALL=(ALL) ALL' >/etc/sudoers.d/deployer
mkdir -p ${TALLIES}; echo 'dir = ${TALLIES}' >/etc/security/faillock.conf
printf 'auth %s\\n' 'requisite pam_faillock.so preauth' 'sufficient pam_unix.so' \\
  'required pam_faillock.so authfail' 'required pam_deny.so' >/etc/pam.d/common-auth`

let lab: Lab
let tempDir: string
let cluster: OwnCluster

/** Checks pam_faillock's tally too, because pam_unix logs only the first failure of each sudo at once. */
const expectOneFailedAttempt = async (): Promise<void> => {
  const count = `timeout 30 sh -c 'while pgrep -x sudo; do sleep 0.2; done' >/dev/null; journalctl --sync
journalctl -q -o cat | grep -c 'sudo:auth.*authentication failure'
faillock --dir ${TALLIES} --user deployer | grep -c ' V$'; true`
  expect(await onAll(lab, count)).toEqual(thrice('1\n1'))
}

/** Runs the subcommand without flags, so the CLI must find the password file that `init` was given. */
const etcdctl = (args: readonly string[], input = ''): string => {
  const env = { PATH: process.env['PATH'], HOME: tempDir }
  const options = { cwd: tempDir, env, input, encoding: 'utf8', timeout: 60_000 } as const
  const { status, stdout, stderr } = spawnSync(NODE, [BUNDLE, 'etcdctl', '--', ...args], options)
  expect(status, stderr).toBe(0)
  cluster.published.push(stderr)
  return stdout
}

const storedState = (): string => etcdctl(['get', 'state', '--print-value-only'])

const clusterId = async (): Promise<string> =>
  BigInt((await cluster.statuses())[0]!.header.cluster_id).toString(16)

/** Declares the tests for a kind of host, whose `sudo --version` must match `sudo`. */
export const lifeWithSudoPassword = (kind: string, sudo: RegExp): void => {
  const step = story()
  beforeAll(async () => {
    tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-sudo-'))
    lab = await labOfKind(kind, HOSTS.length)
    for (const host of HOSTS) await lab.command('sudoer', String(host), 'deployer')
    await onAll(lab, REQUIRE_PASSWORD)
  })
  afterAll(() => Promise.all([lab.command('down'), rm(tempDir, { recursive: true, force: true })]))

  step('init uses the password, and passes its secret in the workflow', async (context) => {
    expect(await lab.on(1, 'sudo --version 2>&1')).toMatch(sudo)
    context.skip(missingIn(lab, [FIRST_VERSION, VERSION]).length > 0, 'the etcd releases are not available')
    await writeFile(join(tempDir, 'password'), `${PASSWORD}\n`, { mode: 0o600 })
    const login = { 'ssh-user': 'deployer', 'sudo-password': '@password' }
    cluster = await initCluster(lab, tempDir, {
      ...release(lab, FIRST_VERSION),
      ...login,
      'certificate-key': 'ecdsa-p256',
    })
    cluster.edit({ 'sudo-password': PASSWORD })
    expect(await readFile(join(tempDir, 'etcd.yml'), 'utf8')).toContain(
      'sudo-password: ${{ secrets.SUDO_PASSWORD }}',
    )
  })
  step('a wrong sudo password is tried once on each host', async () => {
    const { failure } = failed(await cluster.go('health', { 'sudo-password': 'hunter2' }))
    expect(failure).toContain('sudo rejected sudo-password')
    await expectOneFailedAttempt()
  })
  step('the cluster is deployed and upgraded', async () => {
    succeeded(await cluster.go('deploy'))
    cluster.edit(release(lab, VERSION))
    expect(succeeded(await cluster.go('deploy')).outputs).toMatchObject({ healthy: 'true', version: VERSION })
  })
  step('a snapshot is downloaded and restored, and etcdctl reads only its own input', async () => {
    etcdctl(['put', 'state'], 'saved')
    const { outputs } = succeeded(
      await cluster.go('backup', { 'snapshot-download': join(tempDir, 'snapshots') }),
    )
    etcdctl(['put', 'state', 'later'])
    succeeded(
      await cluster.go('restore', { 'restore-from': outputs['snapshot-file']!, confirm: await clusterId() }),
    )
    expect(storedState()).toBe('saved\n')
  })
  step('the hosts are rebooted', async () => {
    expect(succeeded(await cluster.go('reboot', { 'reboot-when': 'always' })).outputs).toMatchObject({
      healthy: 'true',
      changed: 'true',
    })
  })
  step('a command does not get the password if sudo does not ask for it', async () => {
    await onAll(lab, 'echo "deployer ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/last')
    etcdctl(['put', 'state'], 'unasked')
    await onAll(lab, 'rm /etc/sudoers.d/last')
    expect(storedState()).toBe('unasked\n')
  })
  step('the cluster is destroyed, with no further failed attempt and no trace of the password', async () => {
    succeeded(await cluster.go('destroy', { confirm: await clusterId() }))
    await expectOneFailedAttempt()
    const search = `journalctl -a | grep ${NEEDLE}; grep -rlsD skip ${NEEDLE} /etc /home /tmp /var/log /var/lib/etcd*; true`
    expect(await onAll(lab, search)).toEqual(thrice(''))
    expect(spawnSync('grep', ['-rl', NEEDLE], { cwd: tempDir }).stdout.toString()).toBe('password\n')
    expect(cluster.published.join('\n').replace(/^::add-mask::.*/gm, '')).not.toContain(NEEDLE)
  })
  step('the error advises sudo-password if it is not set', async () => {
    const { failure } = failed(await cluster.go('health', { 'sudo-password': '' }))
    expect(failure).toMatch(/sudo asks for a password.*set sudo-password/)
  })
}
