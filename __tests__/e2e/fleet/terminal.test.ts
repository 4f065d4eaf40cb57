import { execFileSync, spawn } from 'node:child_process'
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE } from '../../../lab/runner.js'
import { quote } from '../../../src/ssh/shell.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'

const home = mkdtempSync(join(tmpdir(), 'etcd-deploy-terminal-'))
const repository = join(home, 'repository')
let lab: Lab

/** A question, and what is typed when it appears. A function can do other work before it answers. */
type Answer = readonly [question: string, answer: string | (() => Promise<string>)]

/** Runs the CLI in the repository. With `answers` it gets a pseudo-terminal, and must ask every question. */
const command = async (words: string, answers?: readonly Answer[], env = {}) => {
  const line = `exec ${quote(NODE)} ${quote(BUNDLE)} ${words}`
  const options = {
    cwd: repository,
    env: { PATH: process.env['PATH'], HOME: home, TERM: 'xterm', NO_COLOR: '1', ...env },
  }
  const child = answers
    ? spawn('script', ['-qec', line, '/dev/null'], options)
    : spawn('sh', ['-c', line], options)
  const left = [...(answers ?? [])]
  let [log, answeredAt] = ['', 0]
  const hear = (chunk: Buffer): void => {
    log += chunk.toString().replaceAll('\r', '')
    if (!left[0] || !log.includes(left[0][0], answeredAt)) return
    answeredAt = log.length
    const [, answer] = left.shift()!
    void Promise.resolve(typeof answer === 'string' ? answer : answer()).then((text) =>
      child.stdin.write(text),
    )
  }
  child.stdout.on('data', hear)
  child.stderr.on('data', hear)
  const code = await new Promise((resolve) => child.on('close', resolve))
  if (process.env['E2E_SAY']) console.log(`$ etcd-deploy ${words}\n${log}`)
  expect(left, log).toEqual([])
  return { code, log }
}

const passes = async (words: string, answers?: readonly Answer[]): Promise<string> => {
  const { code, log } = await command(words, answers)
  expect(code, log).toBe(0)
  return log
}

const ctl = (words: string): Promise<string> => passes(`etcdctl -- ${words} 2>/dev/null`)
const startedAt = (): Promise<string> => lab.on(1, 'systemctl show etcd -p ExecMainStartTimestampMonotonic')
const readClusterId = async (): Promise<string> =>
  BigInt(/"ClusterID" : (\d+)/.exec(await ctl('endpoint status -w fields'))![1]!).toString(16)
const QUESTION = 'Do this? [y/N]'

beforeAll(async () => {
  lab = await e2eLab()
  await blankHosts(lab, [1])
  for (const dir of ['repository/.git', '.ssh']) mkdirSync(join(home, dir), { recursive: true })
  copyFileSync(lab.ssh.keyFile, join(home, 'my-key'))
  const release = `--download-base-url ${lab.mirror.url} --archive-sha256 ${lab.mirror.archives[VERSION]!.sha256}`
  await passes(
    `init staging --hosts ${lab.hosts[0]!.address} --version ${VERSION} ${release} ` +
      `--certificate-key ecdsa-p256 --ssh-private-key @~/my-key --ssh-known-hosts @${lab.ssh.knownHostsFile} ` +
      '--keys-dir ~/vault',
  )
  await passes('deploy', [[QUESTION, 'yes\r']])
})
afterAll(() => rmSync(home, { recursive: true }))

test('the CLI finds the keys that init stored, and does not prompt if nothing changes', async () => {
  expect(await passes('status')).toContain('Using SSH keys from ~/my-key, ~/vault/etcd-deploy.\n')
  expect(await passes('deploy', [])).toContain('; ca-key.pem in ~/vault.\n')
})

test('a deploy with nothing to change connects, gathers facts and checks health only once', async () => {
  const { code, log } = await command('deploy', undefined, { ETCD_DEPLOY_DEBUG: 'true' })
  expect(code, log).toBe(0)
  for (const once of [/logged in as/g, /read host facts/g, / is healthy: /g, /plan digest: /g])
    expect(log.match(once), log).toHaveLength(1)
})

test('deploy changes nothing if the prompt is declined or cancelled, or there is no terminal', async () => {
  const before = await startedAt()
  const change = 'deploy --etcd-args=--snapshot-count=20001'
  for (const [answers, words] of [
    [[[QUESTION, '\r']], 'the answer was no'],
    [[[QUESTION, '\x03']], 'the question was cancelled'],
    [undefined, 'add --yes'],
  ] as const) {
    const { code, log } = await command(`${change} --allow-downtime`, answers)
    expect([code, log]).toEqual([1, expect.stringContaining(words)])
    expect(log).toContain('--snapshot-count=20001')
  }
  expect(await startedAt()).toBe(before)
})

test('deploy still prompts if both output streams are piped through tee', async () => {
  const change = 'deploy --allow-downtime --etcd-args=--snapshot-count=20001 2>&1 | tee ~/log'
  expect((await command(change, [[QUESTION, 'n\r']])).log).toMatch(/the answer was no/i)
})

test('plan warns if deploy would not find the CA key', async () => {
  const warning = 'deploy will fail on this machine'
  expect(await passes('plan')).not.toContain(warning)
  const key = join(home, 'vault/ca-key.pem')
  renameSync(key, `${key}.away`)
  onTestFinished(() => renameSync(`${key}.away`, key))
  expect(await passes('plan')).toContain(warning)
})

test('deploy holds no lock while it prompts, and refuses a plan that changed meanwhile', async () => {
  const change = (count: number) => `deploy --allow-downtime --soak 0s --etcd-args=--snapshot-count=${count}`
  const meanwhile = () => passes(`${change(20003)} --yes`).then(() => 'y\r')
  const { code, log } = await command(change(20002), [[QUESTION, meanwhile]])
  expect([code, log]).toEqual([1, expect.stringContaining('is not in the plan that was shown')])
  expect(await lab.on(1, 'systemctl cat etcd')).toContain('--snapshot-count=20003')
})

test('deploy prompts again for a change that it can plan only after starting a stopped cluster', async () => {
  const change = 'deploy --allow-downtime --soak 0s --etcd-args=--snapshot-count=20005'
  await lab.on(1, 'systemctl stop etcd')
  const { code, log } = await command(change, [
    [QUESTION, 'y\r'],
    [QUESTION, 'n\r'],
  ])
  expect([code, log]).toEqual([1, expect.stringMatching(/State: +this run has applied: start/)])
  expect(await lab.on(1, 'systemctl is-active etcd && systemctl cat etcd')).not.toContain('20005')
})

test("after Ctrl-C, deploy finishes the current member without a CI runner's time limit, and prints its state", async () => {
  const before = await startedAt()
  const afterRestart = async (): Promise<string> => {
    await expect.poll(startedAt, { timeout: 120_000 }).not.toBe(before)
    return '\x03'
  }
  const change = 'deploy --yes --allow-downtime --soak 15s --etcd-args=--snapshot-count=20004'
  const { code, log } = await command(change, [['plan digest', afterRestart]])
  expect(code, log).toBe(1)
  expect(log).toMatch(/Last known state of each member:\n {2}\S+: healthy, etcd /)
  expect(await lab.on(1, 'systemctl cat etcd')).toContain('--snapshot-count=20004')
})

test('backup prompts only if it deletes more snapshots than usual, and restore-keys restores one key', async () => {
  await ctl('put /a before')
  await passes('backup --snapshot-keep 9', [])
  await passes('backup --snapshot-keep 1', [[QUESTION, 'y\r']])
  await passes('backup --snapshot-keep 1')
  await ctl('del /a')
  await passes('restore-keys --restore-keys /a --restore-from latest', [[QUESTION, 'y\r']])
  expect(await ctl('get /a --print-value-only')).toBe('before\n')
})

test('the CLI uses the jump host in ~/.ssh/config, and prompts for the passphrase of its key', async () => {
  const [member, gate] = lab.hosts.map(({ address }) => address)
  const config = join(home, '.ssh/config')
  onTestFinished(() => rmSync(config))
  copyFileSync(lab.ssh.knownHostsFile, join(home, '.ssh/known_hosts'))
  const gateway = `HostName ${gate}\n User root\n IdentityFile ${lab.ssh.encryptedKeyFile}`
  writeFileSync(config, `Host ${member}\n ProxyJump gate\nHost gate\n ${gateway}\n`)
  const log = await passes('health', [['Passphrase of', `${lab.ssh.passphrase}\r`]])
  expect(log).toContain(`jump host root@${gate}:22 of ~/.ssh/config`)
  expect(log).not.toContain(lab.ssh.passphrase)
  const cancelled = await command('health', [['Passphrase of', '\x03']])
  expect([cancelled.code, cancelled.log]).toEqual([1, expect.stringContaining('the run was cancelled')])
})

test('restore and destroy proceed only after the cluster ID is typed', async () => {
  await passes('backup')
  const clusterId = await readClusterId()
  const restore = 'restore --restore-from latest'
  expect((await command(`${restore} --yes`, [])).log).toContain(`set confirm to ${clusterId}`)
  expect((await command('destroy', [[`ID, ${clusterId}: `, 'yes\r']])).log).toContain('was not approved')
  await passes(restore, [[`ID, ${clusterId}: `, `${clusterId}\r`]])
  const restored = await readClusterId()
  expect(restored).not.toBe(clusterId)
  await passes('destroy', [[`ID, ${restored}: `, `${restored}\r`]])
  expect(await lab.on(1, 'systemctl is-active etcd || true')).not.toMatch(/^active/)
})

test('after a destroy or a reinstallation, deploy creates an empty cluster only on request, and restore works', async () => {
  const refusal = async (words: string): Promise<string> => {
    const { code, log } = await command(words)
    expect(code, log).toBe(1)
    expect(log.replace(/\s+/g, ' ')).toMatch(/run the restore operation .*--cluster-state new/)
    return log
  }
  const file = readFileSync(join(repository, 'etcd-clusters.yml'), 'utf8')
  expect(file).toContain('  staging:\n    cluster-state: existing\n')
  // The previous test has destroyed the cluster, unless this one runs alone.
  if ((await lab.on(1, 'systemctl is-active etcd || true')) === 'active\n')
    await passes(`destroy --yes --confirm ${await readClusterId()}`)
  await refusal('deploy --yes')
  await passes('deploy --yes --cluster-state new')
  await ctl('put /kept yes')
  await passes('backup --snapshot-download ~/snapshots')

  // Without the line in the file, each kind of trace on the host is enough.
  await lab.on(1, 'systemctl disable --now etcd; rm -r /etc/systemd/system/etcd.service /var/lib/etcd')
  await lab.on(1, 'systemctl daemon-reload; rm -r /var/lib/etcd-deploy/etcd/*')
  expect(await refusal('plan --cluster-state auto')).toContain('state directory')
  await lab.on(1, 'rm -r /var/lib/etcd-deploy')
  expect(await refusal('plan --cluster-state auto')).toContain('has a snapshot of')

  await blankHosts(lab, [1])
  await refusal('deploy --yes')
  expect(await passes('restore --yes --restore-from ~/snapshots')).toContain('ssh-copy-id')
  expect(await ctl('get /kept --print-value-only')).toBe('yes\n')
  expect(readFileSync(join(repository, 'etcd-clusters.yml'), 'utf8')).toBe(file)
})

test("deploy adds a host only once the workflows' key works there, and the advised command authorizes it", async () => {
  const added = lab.hosts[1]!.address
  const authorized = '/root/.ssh/authorized_keys'
  const hosts = `staging --hosts ${lab.hosts[0]!.address},${added} --allow-even-members`
  await blankHosts(lab, [2])
  onTestFinished(() => blankHosts(lab, [1, 2]))
  copyFileSync(lab.ssh.knownHostsFile, join(repository, 'staging/known_hosts'))
  // The workflows are not set up yet.
  expect(await passes(`plan ${hosts}`)).not.toContain('ssh-copy-id')

  const publicKey = readFileSync(join(home, 'vault/etcd-deploy.pub'), 'utf8').trim()
  await lab.on(1, `echo ${quote(publicKey)} >>${authorized}`)
  const { code, log } = await command(`deploy ${hosts} --yes`)
  expect([code, log]).toEqual([1, expect.stringContaining('nothing was changed')])
  const advised = /ssh-copy-id .*/.exec(log)![0]
  execFileSync('sh', ['-c', advised], { env: { PATH: process.env['PATH'], HOME: home }, stdio: 'pipe' })
  await passes(`deploy ${hosts} --yes`)
  await passes(`plan ${hosts} --ssh-private-key @~/vault/etcd-deploy`)
})
