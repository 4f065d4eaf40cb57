import { execFile, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { parse } from 'yaml'
import type { Lab } from '../../../lab/lab.js'
import { NODE } from '../../../lab/node-binary.js'
import { BUNDLE, run } from '../../../lab/runner.js'
import { RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import { quote } from '../../../src/ssh/shell.js'
import { textOf } from '../../docs/pages.js'
import { TOKEN } from '../../forge/github-server.js'
import { describedInputs } from '../../workflows/described.js'
import { environmentOf, inputsOf, namesUsed, ourSteps, type Workflow } from '../../workflows/workflow.js'
import { adopt } from '../support/adopted.js'
import { kindsOf } from '../support/findings.js'
import { blankHosts, e2eLab, VERSION } from '../support/lab.js'
import { passed, shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]
/** Inputs that are not the defaults, and that the second `init` must find on the hosts. */
const UNUSUAL = {
  'service-name': 'kv',
  'service-user': 'kv',
  'data-dir': '/srv/kv',
  'wal-dir': '/srv/kv-log',
  'client-port': '12379',
  'peer-port': '12380',
  'certificate-key': 'ecdsa-p256',
  'certificate-sans': '192.0.2.7',
  'certificate-days': '90',
  'etcd-args': '--snapshot-count=20000\n--log-level=warn',
}

const home = mkdtempSync(join(tmpdir(), 'etcd-deploy-init-'))
const repository = join(home, 'repository')
const config = join(repository, 'etcd-clusters.yml')
const keys = join(home, 'my keys')
const env = {
  PATH: [join(home, 'bin'), process.env['PATH']].join(delimiter),
  HOME: home,
  TERM: 'xterm',
  STUB_GH: join(home, 'github'),
  GH_REPO: 'owner/repo',
}
let lab: Lab
let addresses: readonly string[]

beforeAll(async () => {
  lab = await e2eLab()
  await blankHosts(lab, HOSTS)
  addresses = HOSTS.map((host) => lab.hosts[host - 1]!.address)
  for (const dir of ['repository', 'bin']) mkdirSync(join(home, dir), { recursive: true })
  spawnSync('git', ['init', repository])
  writeFileSync(join(home, 'bin/gh'), textOf('__tests__/docs/stub-gh.sh'), { mode: 0o755 })
})
afterAll(async () => {
  await Promise.all(HOSTS.map((host) => lab.on(host, 'sed -i "/ etcd-deploy$/d" /root/.ssh/authorized_keys')))
  rmSync(home, { recursive: true })
})

/** Runs `init`. With `answers` it gets a pseudo-terminal, and each one is typed when its question appears. */
const init = (flags: Readonly<Record<string, string>>, answers?: [question: string, answer: string][]) =>
  new Promise<{ code: number | null; log: string }>((resolve) => {
    const words = Object.entries(flags).map(([name, value]) => `--${name}=${value}`)
    const line = `exec ${[NODE, BUNDLE, 'init', ...words].map(quote).join(' ')}`
    const options = { cwd: repository, env }
    const child = answers
      ? spawn('script', ['-qec', line, '/dev/null'], options)
      : spawn('sh', ['-c', line], options)
    let log = ''
    let answeredAt = 0
    const hear = (chunk: Buffer): void => {
      log += chunk.toString().replaceAll('\r', '')
      if (!answers?.[0] || !log.includes(answers[0][0], answeredAt)) return
      answeredAt = log.length
      child.stdin.write(answers.shift()![1])
    }
    child.stdout.on('data', hear)
    child.stderr.on('data', hear)
    child.on('close', (code) => resolve({ code, log }))
  })

/** Runs a job that `init` has written for production, with the secrets that `gh` has stored. */
const runJob = (file: string, id: string, more = {}) => {
  const workflow = parse(readFileSync(join(repository, '.github/workflows', file), 'utf8')) as Workflow
  const job = workflow.jobs[id]!
  const stored = (name: string): string => readFileSync(join(env.STUB_GH, environmentOf(job)!, name), 'utf8')
  const secrets = Object.fromEntries(namesUsed(ourSteps(job), 'secrets').map((name) => [name, stored(name)]))
  return run({ ...inputsOf(ourSteps(job)[0]!, { ...secrets, 'github.token': TOKEN, ...more }), config })
}

const initAgain = (cluster: string, hosts = addresses, more = {}) =>
  init({
    ...more,
    cluster,
    hosts: hosts.join(','),
    'ssh-private-key': `@${keys}/etcd-deploy`,
    'ssh-known-hosts': `@${keys}/known_hosts`,
  })

test('init hides a typed passphrase, and exits on Ctrl-C', async () => {
  const flags = {
    cluster: 'a',
    wave: '1',
    hosts: addresses[0]!,
    'ssh-user': 'root',
    'ssh-private-key': `@${lab.ssh.encryptedKeyFile}`,
  }
  const { code, log } = await init(flags, [
    ['Passphrase', `${lab.ssh.passphrase}\r`],
    ['Workflows', '\x03'],
  ])
  expect(code, log).toBe(130)
  expect(log).not.toContain(lab.ssh.passphrase)
})

test('init asks for the sudo password, and neither shows nor stores it', async () => {
  const password = 'Tr0ub4dor'
  await lab.command('sudoer', '1', 'typist')
  await lab.on(1, `echo typist:${password} | chpasswd; echo 'typist ALL=(ALL) ALL' >/etc/sudoers.d/typist`)
  // The next tests expect an empty repository, and no keys for this host.
  const [directory, notes] = [mkdtempSync(join(repository, 'sudo-')), join(home, '.config')]
  onTestFinished(() => {
    for (const path of [directory, notes]) rmSync(path, { recursive: true, force: true })
  })
  const flags = {
    config: join(directory, 'etcd-clusters.yml'),
    cluster: 'a',
    ci: 'none',
    'download-base-url': lab.mirror.url,
    hosts: addresses[0]!,
    'keys-dir': join(notes, 'keys'),
    'ssh-user': 'typist',
    'ssh-private-key': `@${lab.ssh.keyFile}`,
    'ssh-known-hosts': `@${lab.ssh.knownHostsFile}`,
  }
  const { code, log } = await init(flags, [['Password for sudo', `${password}\r`]])
  expect(code, log).toBe(0)
  expect(log).toContain('ETCD_DEPLOY_SUDO_PASSWORD')
  expect(log).not.toContain(password)
  expect(spawnSync('grep', ['-rl', password, home], { encoding: 'utf8' }).stdout).toBe('')
})

/** Answers `init` at a terminal for blank hosts, types the commands that it prints, and deploys. */
const setUpAtTerminal = async (): Promise<void> => {
  const lent = await lab.inputs(HOSTS, VERSION)
  const release = {
    version: VERSION,
    'download-base-url': lent['download-base-url']!,
    'archive-sha256': lent['archive-sha256']!,
  }
  const files = () =>
    lab.on(1, "find /etc /opt /root /srv /usr/local /var/lib -name systemd -prune -o -printf '%p %T@\\n'")
  const before = await files()
  const { code, log } = await init({ ...UNUSUAL, ...release }, [
    ['Name of the cluster', 'production\r'],
    ['Addresses', `${addresses.map((address, index) => `${address} name=kv${index}`).join(', ')}\r`],
    ['SSH user', '\r'],
    ['private key', `${lab.ssh.keyFile}\r`],
    ['Workflows', '\r'],
    ['this action', '\r'],
    ['runner', '\r'],
    ['Directory for keys', '~/my keys\r'],
    ['Upload encrypted backups', '\r'],
    ['(yes/no)', 'yes\r'],
  ])
  expect(code, log).toBe(0)
  expect(await files()).toBe(before)
  expect(log).toContain((await lab.on(2, 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')).split(' ')[1])
  for (const name of ['ca-key.pem', 'etcd-deploy']) {
    expect(statSync(join(keys, name)).mode & 0o777).toBe(0o600)
    expect(log).not.toContain(readFileSync(join(keys, name), 'utf8').split('\n')[4])
  }
  const ending = log.slice(log.indexOf('The hosts are ready')).trimEnd().split('\n')
  expect(ending.length, log).toBeLessThanOrEqual(16)
  expect(ending).toContain("  ~/'my keys/setup-production.txt'")
  expect(ending.slice(-2)).toEqual(['  etcd-deploy deploy', '  etcd-deploy status'])
  const steps = readFileSync(join(keys, 'setup-production.txt'), 'utf8')
  await promisify(execFile)('sh', ['-ec', steps.match(/^ {5}\S.*/gm)!.join('\n')], { cwd: repository, env })
  for (const file of ['etcd-production.yml', 'etcd-production-plan.yml'])
    expect(kindsOf(await runJob(file, 'plan')), file).toEqual(['ruled-out-by-inputs'])
  const asked = { 'inputs.cluster-state': 'new' }
  const planned = await runJob('etcd-production.yml', 'plan', asked)
  expect(planned.exitCode, shownLog(planned)).toBe(0)
  passed(
    await runJob('etcd-production.yml', 'deploy', {
      ...asked,
      'needs.plan.outputs.kind': planned.outputs['plan-kind']!,
      'needs.plan.outputs.digest': planned.outputs['plan-digest']!,
    }),
  )
}

let setUp: Promise<void> | undefined
/** Creates the cluster, keys and known hosts for the tests below, once. */
const ensureSetUp = (): Promise<void> => (setUp ??= setUpAtTerminal())

test('interactive init on blank hosts: its commands and workflows produce a healthy cluster with a backup', async () => {
  await ensureSetUp()
  expect((await runJob('etcd-production-plan.yml', 'plan')).outputs['plan-kind']).toBe('none')
  const backup = await runJob('etcd-production-backup.yml', 'backup')
  expect(backup.outputs['snapshot'], shownLog(backup)).toContain('/var/backups/etcd/')
  passed(await runJob('etcd-production-health.yml', 'health'))
})

test('non-interactive init discovers a running cluster from its addresses, and writes inputs with an empty plan', async () => {
  await ensureSetUp()
  const before = readFileSync(config, 'utf8')
  const { code, log } = await initAgain('found')
  expect(code, log).toBe(0)
  expect(log).toContain('its plan is empty')
  expect(readFileSync(config, 'utf8').slice(0, before.length)).toBe(before)
  const inputs = describedInputs(config, 'found')
  const key = { 'ssh-private-key': readFileSync(join(keys, 'etcd-deploy'), 'utf8') }
  const planned = await run({ ...key, config, cluster: 'found', operation: 'plan' })
  expect(planned.outputs['plan-kind'], shownLog(planned)).toBe('none')
  for (const [name, value] of Object.entries(UNUSUAL))
    expect(inputs[name], name).toBe(RETAINED_INPUTS.some((kept) => kept === name) ? undefined : value)
  expect(inputs['expect-cluster-id']).toMatch(/^[\da-f]+$/)
  expect(inputs['version']).toBe(VERSION)
})

test('init overrides defaults in the cluster file that would change a running cluster', async () => {
  await ensureSetUp()
  const other = join(repository, 'other.yml')
  writeFileSync(other, 'defaults:\n  version: 3.5.16\n  data-dir: /var/lib/other\n  soak: 9s\n')
  const { code, log } = await initAgain('joined', addresses, { config: other })
  expect(code, log).toBe(0)
  expect(log).toContain('its plan is empty')
  expect(describedInputs(other)).toMatchObject({ version: VERSION, 'data-dir': '', soak: '9s' })
})

test('init writes no bin-dir or ca-dir for a second cluster on the same hosts', async () => {
  await ensureSetUp()
  const other = join(repository, 'events.yml')
  const second = { 'service-name': 'etcd-events', 'client-port': '2479', 'peer-port': '2480' }
  const { code, log } = await initAgain('events', addresses, { ...second, config: other, version: VERSION })
  expect(code, log).toBe(0)
  expect(describedInputs(other)).toMatchObject(second)
  expect(readFileSync(other, 'utf8')).not.toMatch(/bin-dir|ca-dir/)
})

test('init writes nothing if a deploy would be refused', async () => {
  await ensureSetUp()
  const { code, log } = await initAgain('part', addresses.slice(0, 1))
  expect(code, log).toBe(1)
  expect(log).toContain('kv2')
  expect(existsSync(join(repository, 'part'))).toBe(false)
  expect(readFileSync(config, 'utf8')).not.toContain('part:')
})

test('init warns about a manual unit edit that no input can express', async () => {
  await ensureSetUp()
  await lab.on(
    2,
    "sed -i 's/^LimitNOFILE=.*/LimitNOFILE=4096/' /etc/systemd/system/kv.service; systemctl daemon-reload",
  )
  const { code, log } = await initAgain('edited')
  expect(code, log).toBe(0)
  expect(log).toMatch(/would CHANGE the cluster[^]*LimitNOFILE/)
})

test('init needs only the hosts to adopt an existing cluster', async () => {
  await ensureSetUp()
  const { clusterId } = await adopt(lab, 'config-file', HOSTS)
  const { code, log } = await init({
    cluster: 'theirs',
    'keys-dir': `${keys}/theirs`,
    hosts: addresses.join(','),
    'ssh-private-key': `@${lab.ssh.keyFile}`,
    'ssh-known-hosts': `@${keys}/known_hosts`,
  })
  expect(code, log).toBe(0)
  expect(log).toContain('its plan is empty')
  const inputs = Object.entries(describedInputs(config, 'theirs')).filter(
    ([name]) => !/^ssh-|^ca-(cert|key)/.test(name),
  )
  expect(Object.fromEntries(inputs)).toEqual({
    hosts: addresses.join('\n'),
    'expect-cluster-id': clusterId,
    'snapshot-encrypt-to': expect.stringMatching(/^age1/) as string,
    version: expect.stringMatching(/^3\./) as string,
  })
})

test('init adopts an instance of a template unit, and selects it by its ports beside another etcd', async () => {
  const { clusterId } = await adopt(lab, 'config-file', [1])
  // The lab's reset does not know these units.
  onTestFinished(async () => {
    await lab.on(1, 'systemctl stop etcd-cache; systemctl disable --now etcd@main; true')
  })
  await lab.on(
    1,
    `set -e; systemctl disable --now etcd-prod; cd /etc/systemd/system; mv etcd-prod.service etcd@.service
    systemctl daemon-reload; systemctl enable --now etcd@main`,
  )
  const initAs = (cluster: string, more = {}) =>
    init({
      ...more,
      cluster,
      ci: 'none',
      config: `${cluster}.yml`,
      hosts: addresses[0]!,
      'ssh-private-key': `@${lab.ssh.keyFile}`,
      'ssh-known-hosts': `@${lab.ssh.knownHostsFile}`,
    })
  const alone = await initAs('alone')
  expect(alone.log).toMatch(/Found etcd as etcd@main\.service[^]*its plan is empty/)

  await lab.on(
    1,
    `systemd-run --unit etcd-cache --service-type notify /opt/etcd/bin/etcd --data-dir /srv/cache \
    --listen-client-urls http://127.0.0.1:2479 --advertise-client-urls http://127.0.0.1:2479 \
    --listen-peer-urls http://127.0.0.1:2480`,
  )
  expect((await initAs('beside')).log).toContain('--peer-port')
  expect((await initAs('beside', { 'peer-port': '12380' })).log).toContain('its plan is empty')
  expect(describedInputs(join(repository, 'beside.yml'))).toMatchObject({
    'client-port': '12379',
    'peer-port': '12380',
    'expect-cluster-id': clusterId,
  })
})
