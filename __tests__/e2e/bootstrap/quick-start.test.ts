/** Follows the README's setup once, and then runs the examples of the README and the guides as written. */
import { randomUUID } from 'node:crypto'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { parse, parseDocument } from 'yaml'
import { initAnswers, moveIn, typeInTerminal, YES } from '../../../lab/first-day.js'
import type { Lab } from '../../../lab/lab.js'
import { textOfLine } from '../../../lab/screen.js'
import { projectPages, textOf } from '../../docs/pages.js'
import { blocksOf, firstCliExample, workflowsOn } from '../../docs/quick-start.js'
import { TOKEN } from '../../forge/github-server.js'
import { describedInputs } from '../../workflows/described.js'
import type { Context, Job, Step } from '../../workflows/workflow.js'
import { blankHosts, e2eLab, LATEST, missingIn } from '../support/lab.js'
import { passed } from '../support/shape.js'
import { type JobResult, runJob, secretsOf } from '../support/workflow-job.js'

const HOSTS = [1, 2, 3]
const [, RECOMMENDED, NEWER] = LATEST

/** Guides whose first CLI example does not follow the README's setup, with the reason. */
const NOT_RUN: Readonly<Record<string, string>> = {
  'docs/ansible-inventory.md': 'replaces the setup',
  'docs/existing-clusters.md': 'replaces the setup',
  'docs/other-ci.md': 'replaces the setup',
  'docs/secrets.md': 'repeats the setup',
  'docs/tutorial.md': 'replaces the setup',
}

/** Guides whose example needs preparation or values from the reader. */
const WITH_OWN_TEST = [
  'authentication',
  'ca-rotation',
  'members',
  'restore-keys',
  'settings',
  'troubleshooting',
  'uninstall',
  'upgrading',
].map((name) => `docs/${name}.md`)

const GUIDES = [...projectPages().keys()].filter(
  (path) =>
    /^docs\/[\w-]+\.md$/.test(path) &&
    !(path in NOT_RUN) &&
    !WITH_OWN_TEST.includes(path) &&
    firstCliExample(path) !== undefined,
)

const README_JOBS = new Map(workflowsOn('README.md').flatMap(({ jobs }) => Object.entries(jobs)))

const home = mkdtempSync(join(tmpdir(), 'etcd-deploy-quick-start-'))
const github = join(home, 'github')
let lab: Lab
let workspace: ReturnType<typeof moveIn>

const withLabAddresses = (text: string): string =>
  text.replace(/\b192\.168\.1\.(\d)\b/g, (_, host) => lab.hosts[Number(host) - 1]!.address)

/** Pastes commands into a terminal and confirms each plan. Throws if one of the commands fails. */
const paste = async (commands: string): Promise<string> => {
  const { screen } = await typeInTerminal(workspace, `set -e\n${withLabAddresses(commands)}`, [], YES)
  return screen.map(textOfLine).join('\n')
}

const clusterFile = (): string => join(workspace.cwd, 'etcd-clusters.yml')

const setInClusterFile = (input: string, value: unknown): void => {
  const file = parseDocument(readFileSync(clusterFile(), 'utf8'))
  file.setIn(['clusters', 'production', input], value)
  writeFileSync(clusterFile(), file.toString())
}

/** The lab cannot reach GitHub's releases, so the job gets its mirror. No other input is added. */
const start = (job: Job, context: Context = {}): Promise<JobResult> =>
  runJob(
    job,
    workspace.cwd,
    { ...secretsOf(job, github), 'github.token': TOKEN, ...context },
    {
      'download-base-url': workspace.env.ETCD_DEPLOY_DOWNLOAD_BASE_URL,
      'archive-sha256': workspace.env.ETCD_DEPLOY_ARCHIVE_SHA256,
    },
  )

const etcdctl = (words: string): Promise<string> => paste(`etcd-deploy etcdctl production -- ${words}`)

const statusOutputs = async (): Promise<Context> => {
  await paste('etcd-deploy status production --json >~/status.json')
  return (JSON.parse(readFileSync(join(home, 'status.json'), 'utf8')) as { outputs: Context }).outputs
}

/** Replaces the cluster ID in a page's commands, as the reader does after reading the plan. */
const withClusterId = async (commands: string): Promise<string> =>
  commands.replace('cdf818194e3a8c32', (await statusOutputs())['cluster-id']!)

/** Replaces `gh`, and makes `ssh` use this home directory, which it would otherwise ignore. */
const installStubs = (): void => {
  const install = (name: string, text: string): void =>
    writeFileSync(join(home, 'bin', name), text, { mode: 0o755 })
  mkdirSync(github)
  install('stub-gh', textOf('__tests__/docs/stub-gh.sh'))
  install('gh', `#!/bin/sh\nGH_REPO=owner/repo STUB_GH=${github} exec stub-gh "$@"\n`)
  const options = `-i ${home}/.ssh/id_ed25519 -o UserKnownHostsFile=${lab.ssh.knownHostsFile}`
  install('ssh', `#!/bin/sh\nexec /usr/bin/ssh ${options} "$@"\n`)
}

beforeAll(async () => {
  lab = await e2eLab()
  if (missingIn(lab, [RECOMMENDED, NEWER]).length > 0) return
  await blankHosts(lab)
  const day = { lab, hosts: HOSTS, from: RECOMMENDED, to: NEWER, home }
  workspace = moveIn(day)
  const [init = '', create = ''] = blocksOf('README.md', 'sh').filter((text) =>
    text.startsWith('etcd-deploy '),
  )
  await typeInTerminal(workspace, `${init} >~/steps`, initAnswers(day))
  // The stub for ssh knows the hosts' keys, so init would not have asked to confirm them.
  installStubs()
  await paste(create)
  const [, saved = ''] = /^ {2}~\/(.+\.txt)$/m.exec(readFileSync(join(home, 'steps'), 'utf8')) ?? []
  const steps = readFileSync(join(home, saved), 'utf8')
  await paste(steps.match(/^ {5}\S.*/gm)!.join('\n'))
})
beforeEach(({ skip }) => {
  const missing = missingIn(lab, [RECOMMENDED, NEWER])
  skip(missing.length > 0, `the lab's mirror lacks ${missing.join(' and ')}`)
})
afterAll(async () => {
  const removeKey = 'sed -i "/ etcd-deploy$/d" /root/.ssh/authorized_keys'
  await Promise.all([...HOSTS, 4].map((host) => lab.on(host, removeKey)))
  rmSync(home, { recursive: true })
})

test.each(GUIDES)('%s: the first CLI example succeeds', async (path) => {
  await expect(paste(firstCliExample(path)!)).resolves.not.toContain('Error:')
})

test('the tested guides include emergency.md, applications.md and backup.md', () => {
  expect(GUIDES).toEqual(
    expect.arrayContaining(['docs/emergency.md', 'docs/applications.md', 'docs/backup.md']),
  )
})

test("docs/health.md: the first steps pass in the README's health job", async () => {
  const steps = parse(blocksOf('docs/health.md', 'yaml')[0]!) as readonly Step[]
  passed((await start({ ...README_JOBS.get('health')!, steps })).action!)
})

test('docs/members.md: the first example replaces a member, after docs/secrets.md has added its host', async () => {
  await paste(blocksOf('docs/secrets.md', 'sh').find((text) => text.includes('192.168.1.4'))!)
  const { hosts } = parse(withLabAddresses(blocksOf('docs/members.md', 'yaml')[0]!)) as { hosts: string }
  setInClusterFile('hosts', hosts)
  onTestFinished(() => setInClusterFile('hosts', hosts.replace(/.* leave\n/, '')))
  await paste('etcd-deploy deploy production')
  const { latencies } = await statusOutputs()
  expect(latencies).toContain(withLabAddresses('192.168.1.4'))
  expect(latencies).not.toContain(withLabAddresses('192.168.1.3'))
})

test('docs/settings.md: the example sets two flags, which stay if the key is deleted, and none removes them', async () => {
  const before = readFileSync(clusterFile(), 'utf8')
  const flags = (): Promise<string> => lab.on(1, 'tr "\\0" " " </proc/$(pgrep -x etcd)/cmdline')
  const example = parse(blocksOf('docs/settings.md', 'yaml')[0]!) as Context
  setInClusterFile('etcd-args', example['etcd-args'])
  await paste(`${firstCliExample('docs/settings.md')!} --soak 0s`)
  expect(await flags()).toMatch(/--heartbeat-interval=200 .*--election-timeout=2000/)
  writeFileSync(clusterFile(), before)
  await paste(`${firstCliExample('docs/settings.md')!} --soak 0s`)
  expect(await flags()).toContain('--heartbeat-interval=200')
  setInClusterFile('etcd-args', 'none')
  await paste(`${firstCliExample('docs/settings.md')!} --soak 0s`)
  expect(await flags()).not.toContain('--heartbeat-interval')
  writeFileSync(clusterFile(), before)
})

test('docs/lost-quorum.md: the example rebuilds the cluster from the member that kept its data', async () => {
  await etcdctl('put /greeting before-the-outage')
  const rebuild = blocksOf('docs/lost-quorum.md', 'sh').find((text) => text.includes('--force-new-cluster'))!
  const command = await withClusterId(rebuild)
  const others = describedInputs(clusterFile())['hosts']!.trim().split('\n').slice(1)
  for (const address of others) {
    const host = lab.hosts.findIndex((each) => each.address === address) + 1
    await lab.on(host, 'systemctl stop etcd && rm -r /var/lib/etcd/member')
  }
  expect((await paste(command)).match(/Do this\?/g)).toHaveLength(2)
  expect(JSON.parse((await statusOutputs())['endpoints']!)).toHaveLength(3)
  expect(await etcdctl('get /greeting')).toContain('before-the-outage')
})

test('docs/hooks.md: the first example drains and enables each member during a restart', async () => {
  const calls = join(home, 'load-balancer.log')
  writeFileSync(join(workspace.cwd, 'load-balancer.sh'), `#!/bin/sh\necho "$1 $2" >>${calls}\n`, {
    mode: 0o755,
  })
  const hooks = parse(blocksOf('docs/hooks.md', 'yaml')[0]!) as Context
  const flags = Object.entries(hooks).map(([name, command]) => `--${name} '${command}'`)
  await paste(`etcd-deploy restart production --soak 0s ${flags.join(' ')}`)
  expect(readFileSync(calls, 'utf8')).toMatch(/^(?:drain (https:\S+)\nenable \1\n){3}$/)
})

test('docs/restore-keys.md: the first example restores a deleted key', async () => {
  const key = '/registry/secrets/shop/password'
  await etcdctl(`put ${key} before-the-backup`)
  await paste('etcd-deploy backup production')
  await etcdctl(`del ${key}`)
  await paste(firstCliExample('docs/restore-keys.md')!)
  expect(await etcdctl(`get ${key}`)).toContain('before-the-backup')
})

test.each(['docs/restore.md', 'README.md'])(
  '%s: the restore discards a write that followed the backup',
  async (path) => {
    await etcdctl('put /greeting before-the-backup')
    await paste('etcd-deploy backup production')
    await etcdctl('put /greeting after-the-backup')
    await paste(await withClusterId(blocksOf(path, 'sh').find((text) => text.includes('--confirm'))!))
    expect(await etcdctl('get /greeting')).toContain('before-the-backup')
  },
)

test("README.md: the health job prints each member's latency", async () => {
  const job = await start(README_JOBS.get('health')!)
  passed(job.action!)
  const hosts = describedInputs(clusterFile())['hosts']!.trim().split('\n')
  expect(JSON.parse(job.stdout)).toEqual(
    Object.fromEntries(hosts.map((host) => [`https://${host}:2379`, expect.any(Number) as unknown])),
  )
})

test('docs/upgrading.md: the stop-after example upgrades one member, and deploying the old version downgrades it again', async () => {
  const before = readFileSync(clusterFile(), 'utf8')
  const stage = parse(blocksOf('docs/upgrading.md', 'yaml')[0]!) as Context
  const upgraded = async (): Promise<number> => {
    const endpoints = JSON.parse((await statusOutputs())['endpoints']!) as readonly { version: string }[]
    return endpoints.filter(({ version }) => version === NEWER).length
  }
  // The lab's mirror may have another patch release than the page.
  expect(stage['version']!.replace(/\d+$/, '')).toBe(NEWER.replace(/\d+$/, ''))
  setInClusterFile('version', NEWER)
  setInClusterFile('stop-after', stage['stop-after'])
  await paste(firstCliExample('docs/upgrading.md')!)
  expect(await upgraded()).toBe(1)
  writeFileSync(clusterFile(), before)
  await paste(firstCliExample('docs/upgrading.md')!)
  expect(await upgraded()).toBe(0)
})

test('docs/upgrading.md: the downgrade example returns to the previous minor version', async () => {
  setInClusterFile('version', NEWER)
  await paste('etcd-deploy deploy production --soak 0s')
  const downgrade = blocksOf('docs/upgrading.md', 'sh').find((text) => text.includes('--allow-downgrade'))!
  await paste(downgrade.replace(/\d+\.\d+\.\d+/, RECOMMENDED))
  setInClusterFile('version', RECOMMENDED)
  expect(await statusOutputs()).toMatchObject({ healthy: 'true', version: RECOMMENDED })
})

// The remaining tests come last, because the README's jobs cannot manage the cluster after them.

test('docs/ca-rotation.md: the examples replace a CA whose key is lost, and the CLI then finds the new key', async () => {
  await paste(
    'rm ~/.config/etcd-deploy/192.168.1.1/ca-key.pem\netcd-deploy health production\netcd-deploy backup production',
  )
  const created = join(home, '.config/etcd-deploy/etcd-ca-2')
  const [createDirectory, ...deploys] = blocksOf('docs/ca-rotation.md', 'sh')
  const createCa = blocksOf('docs/manual-setup.md', 'sh').find((text) => text.includes('openssl req'))!
  await paste(`${createDirectory}\n${createCa.replace('CN = etcd-ca', 'CN = etcd-ca-2')}`)
  await paste(`cp ${created}/ca.pem production/ca.pem`)
  for (const deploy of deploys) await paste(deploy)
  await paste(`cp ${created}/ca-key.pem ~/.config/etcd-deploy/192.168.1.1/`)
  await paste('etcd-deploy deploy production')
  expect(await lab.on(1, 'cat /etc/etcd/pki/ca.pem')).toContain(
    readFileSync(join(created, 'ca.pem'), 'utf8').trim(),
  )
})

test('docs/authentication.md: the examples enable authentication and delete a user', async () => {
  const example = parse(blocksOf('docs/authentication.md', 'yaml')[0]!) as Context
  const secrets = { 'user-passwords': `patroni=${randomUUID()}`, 'etcd-password': randomUUID() }
  for (const [name, value] of Object.entries(example)) {
    if (!(name in secrets)) setInClusterFile(name, value)
  }
  for (const [name, value] of Object.entries(secrets))
    writeFileSync(join(home, withLabAddresses('.config/etcd-deploy/192.168.1.1'), name), value, {
      mode: 0o600,
    })
  await paste('etcd-deploy deploy production')
  expect(await etcdctl('auth status')).toContain('Authentication Status: true')
  expect(await paste(firstCliExample('docs/authentication.md')!)).toContain('User app deleted')
})

test("docs/uninstall.md: a member restarts after etcd-deploy's files are removed from its host", async () => {
  await lab.on(2, blocksOf('docs/uninstall.md', 'sh').at(-1)!)
  expect(await lab.on(2, 'systemctl restart etcd && ls -A /usr/local/bin')).not.toContain('.etcd')
  await paste('etcd-deploy health production')
})

test('docs/uninstall.md: the examples stop etcd and remove its files', async () => {
  const [destroy = '', removeFiles = ''] = blocksOf('docs/uninstall.md', 'sh')
  await paste(await withClusterId(destroy))
  await lab.on(1, removeFiles)
  const left = 'pgrep -x etcd; ls -d /usr/local/bin/*etcd* /usr/local/bin/.etcd /etc/systemd/system/etcd*'
  expect(await lab.on(1, `{ ${left}; } 2>/dev/null || :`)).toBe('')
})

test('docs/troubleshooting.md: the example creates an empty cluster where one has been', async () => {
  const example = firstCliExample('docs/troubleshooting.md')!
  const withoutOption = example.trim().replace(' --cluster-state new', '')
  expect(await paste(`${withoutOption} || echo "exit status $?"`)).toMatch(/cluster-state[^]*exit status 1/)
  await paste(example)
  expect(await statusOutputs()).toMatchObject({ healthy: 'true' })
  expect(await etcdctl('get /greeting')).not.toContain('before-the')
})
