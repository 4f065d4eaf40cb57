import { existsSync } from 'node:fs'
import { mkdir, mkdtemp, readFile, rm, utimes } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { bySourcing, type Start, startElsewhere } from '../support/elsewhere.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'

const HOST = 5

let lab: Lab
let clusterId: string

beforeAll(async () => {
  lab = await e2eLab()
  await resetHosts(lab, [HOST])
  const deployed = await run(await lab.inputs([HOST], VERSION))
  passed(deployed)
  clusterId = deployed.outputs['cluster-id'] ?? ''
})

/** Returns the arguments for a health check over SSH. */
const health = (): string[] => [
  '--operation',
  'health',
  '--hosts',
  lab.hosts[HOST - 1]?.address ?? '',
  `--ssh-known-hosts=@${lab.ssh.knownHostsFile}`,
  `--ssh-private-key=@${lab.ssh.keyFile}`,
]

test('the CLI prints its help and its version', async () => {
  const help = await startElsewhere({ words: ['deploy', '--help'] })
  expect(help.exitCode).toBe(0)
  expect(help.log).toContain('Usage: etcd-deploy deploy [CLUSTER] [--INPUT VALUE]...')
  expect(help.log).toContain('  --version VALUE ')
  const version = await startElsewhere({ words: ['--version'] })
  const { version: expected } = JSON.parse(
    await readFile(new URL('../../../package.json', import.meta.url), 'utf8'),
  ) as {
    version: string
  }
  expect([version.exitCode, version.log]).toEqual([0, `${expected}\n`])
  expect([help.files, version.files]).toEqual([{}, {}])
  expect([help.stderr, version.stderr]).toEqual(['', ''])
})

test.each(['', 'helth', 'health', 'replay'])(
  '"etcd-deploy %s" at a terminal prints a usage error to standard error, exits with 2, and writes no file',
  async (word) => {
    const words = word === '' ? [] : [word]
    const { exitCode, stdout, stderr, files } = await startElsewhere({ words, env: { CI: '' } })
    expect({ exitCode, stdout, files }).toEqual({ exitCode: 2, stdout: '', files: {} })
    expect(stderr).toContain(word === 'replay' ? 'REPORT' : 'health')
    expect(stderr).not.toMatch(/\n {4}at /)
  },
)

test('the CLI checks health with the defaults of action.yml, and warns about an unknown variable', async () => {
  const result = await startElsewhere({ words: health(), env: { ETCD_DEPLOY_HEALTH_TIMOUT: '1s' } })
  expect(result.exitCode, result.log).toBe(0)
  expect(result.log).toContain('Warning: ETCD_DEPLOY_HEALTH_TIMOUT ')
  expect((await bySourcing(result))['cluster-id']).toBe(clusterId)
})

test('the CLI reports a missing ca-key as an invalid input, after finding a cluster that the action created', async () => {
  const words = ['deploy', ...health().slice(2), `--ca-cert=@${lab.ca.certFile}`]
  const { exitCode, log } = await startElsewhere({ words })
  expect(exitCode, log).toBe(2)
  expect(log).toContain('\n  - ca-key is empty')
  expect(log).not.toContain('no host was contacted')
})

test('the CLI reports all invalid arguments at once, exits with 2, and prints no secret', async () => {
  const words = [
    '--host',
    'a',
    '--ca-key',
    'hunter22',
    '--ssh-port=x',
    '--hosts=@/nothing',
    'stray-hunter33',
    '--soak',
  ]
  const { exitCode, log, files } = await startElsewhere({ words })
  expect(exitCode).toBe(2)
  for (const problem of [
    'ca-key (secret) must not',
    '--host is not an input',
    '--soak has no value',
    '--hosts refers to a file',
    'the command line has an unexpected argument',
    'ssh-port "x" is not a port',
  ])
    expect(log).toContain(`\n  - ${problem}`)
  expect(log).toContain('/nothing: ENOENT')
  expect([log, ...Object.values(files)].join('\n')).not.toMatch(/hunter/)
  expect(files['etcd-deploy-junit.xml']).toContain('<failure')
})

test('the CLI reports an unknown CI plugin setting', async () => {
  const env = { CI: 'woodpecker', PLUGIN_OPERATION: 'health', PLUGIN_HOST: '10.0.0.1' }
  const { exitCode, log } = await startElsewhere({ env })
  expect(exitCode).toBe(2)
  expect(log).toContain('- host is not a setting')
})

test('the CLI stops at the first signal, and reports the interrupted step', async () => {
  const words = [...health(), '--max-latency=1ms', '--commit-probe=10000', '--health-timeout=60s']
  let sent = false
  const { exitCode, log, files } = await startElsewhere({
    words,
    env: { ETCD_DEPLOY_DEBUG: 'true' },
    onText: (text, signal) => {
      if (sent || (!text.includes('== Commit latency') && !text.includes('waiting up to'))) return
      sent = true
      signal('SIGINT')
    },
  })
  expect(exitCode).toBe(1)
  expect(log).toMatch(/Error: .*cancelled\.\n {2}Cause: .* SIGINT, during "/)
  expect(files['etcd-deploy-summary.md']).toContain('the run was cancelled')
})

test('the CLI writes results to ETCD_DEPLOY_RESULTS_DIR, and deletes stale cache files of a killed run', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'etcd-deploy-results-'))
  const stale = join(dir, 'cache', 'etcd-deploy', '.partial-of-a-killed-run')
  await mkdir(stale, { recursive: true })
  const dayAgo = new Date(Date.now() - 25 * 3_600_000)
  await utimes(stale, dayAgo, dayAgo)
  const env = { ETCD_DEPLOY_RESULTS_DIR: join(dir, 'results'), XDG_CACHE_HOME: join(dir, 'cache') }
  const result = await startElsewhere({ words: health(), env })
  expect(result.exitCode, result.log).toBe(0)
  expect(result.files).toEqual({})
  expect(await readFile(join(dir, 'results', 'etcd-deploy.env'), 'utf8')).toContain('_HEALTHY=true\n')
  expect(existsSync(stale)).toBe(false)
  await rm(dir, { recursive: true })
})

/** The same check as a person runs it: a subcommand, and host keys in ~/.ssh/known_hosts. */
const asPerson = async (...words: string[]): Promise<Start> => ({
  words: [
    'health',
    '--hosts',
    lab.hosts[HOST - 1]?.address ?? '',
    `--ssh-private-key=@${lab.ssh.keyFile}`,
    ...words,
  ],
  before: { '.ssh/known_hosts': `|not a line\n${await readFile(lab.ssh.knownHostsFile, 'utf8')}` },
  env: { CI: '' },
})

test('on a terminal, the CLI prints in color, uses ~/.ssh/known_hosts, and writes no file', async () => {
  const { exitCode, log, files } = await startElsewhere({ ...(await asPerson()), terminal: true })
  expect(exitCode, log).toBe(0)
  expect(log).toContain('\u001b[1m== Health of every endpoint\u001b[22m')
  expect(log).toMatch(/checked against\s+\S+\/\.ssh\/known_hosts/)
  expect(files).toEqual({})
})

test('--json prints only the report on standard output', async () => {
  const { exitCode, stdout, stderr } = await startElsewhere(await asPerson('--json'))
  expect(exitCode, stderr).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject({ operation: 'health', healthy: true })
  expect(stderr).toContain('== Health of every endpoint')
})

test('--exit-code exits with 0 for an empty plan, 2 for a plan with changes, and 1 on an error', async () => {
  const { words = [], ...start } = await asPerson(`--ca-cert=@${lab.ca.certFile}`, '--exit-code')
  const plan = (...more: string[]) =>
    startElsewhere({ ...start, words: ['plan', ...words.slice(1), ...more] })
  const inputs = await lab.inputs([HOST], VERSION)
  const same = Object.entries(inputs)
    .filter(([name]) =>
      /^(?:version|download-base-url|archive|archive-sha256|service-name|certificate-key)$/.test(name),
    )
    .map(([name, value]) => `--${name}=${value}`)
  const none = await plan(...same)
  expect(none.exitCode, none.log).toBe(0)
  const some = await plan(...same, '--etcd-args=--snapshot-count=40000', '--allow-downtime')
  expect(some.exitCode, some.log).toBe(2)
  expect(some.stderr).not.toContain('Error: ')
  const bad = await plan('--soak=x')
  expect(bad.exitCode, bad.log).toBe(1)
  expect(bad.stderr).toContain('Error: ')
})
