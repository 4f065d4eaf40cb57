import { beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import type { Overview } from '../../../src/fleet/overview.js'
import { type Start, startElsewhere } from '../support/elsewhere.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'

/** Three clusters of one member: `a` and `b` on the hosts 1 and 2 in wave 1, `c` on host 3 in wave 2. */
const WAVES = { a: 1, b: 1, c: 2 }
const CHANGE = {
  'etcd-args': '--snapshot-count=5000',
  'allow-downtime': 'true',
  soak: '0s',
  snapshot: 'never',
}

let lab: Lab

/**
 * Runs the CLI with --all in a directory with the cluster file. `own` adds inputs to `defaults` or a cluster.
 */
const all = async (words: string, own: Readonly<Record<string, object>> = {}, start: Start = {}) => {
  const {
    hosts = '',
    'ssh-private-key': key = '',
    'ca-key': caKey = '',
    ...common
  } = await lab.inputs([1, 2, 3], VERSION)
  const clusters = Object.entries(WAVES).map(([name, wave], n) => [
    name,
    { wave, hosts: hosts.split('\n')[n], ...own[name] },
  ])
  const file = {
    defaults: { ...common, ...own['defaults'] },
    clusters: Object.fromEntries(clusters) as object,
  }
  return startElsewhere({
    words: [...words.split(' '), '--all'],
    before: { 'etcd-clusters.yml': JSON.stringify(file) },
    env: { ETCD_DEPLOY_SSH_PRIVATE_KEY: key, ETCD_DEPLOY_CA_KEY: caKey, CI: '' },
    ...start,
  })
}

const rowsOf = (stdout: string) =>
  Object.fromEntries((JSON.parse(stdout) as Overview).clusters.map((row) => [row.name, row]))
const processes = () => Promise.all([1, 2, 3].map((host) => lab.on(host, 'systemctl show -p MainPID etcd')))

beforeAll(async () => {
  lab = await e2eLab()
  await resetHosts(lab, [1, 2, 3])
  const { exitCode, log } = await all('deploy --yes')
  expect(exitCode, log).toBe(0)
  expect(log.match(/Added cluster-state: existing to \w/g), log).toHaveLength(3)
  expect(log.match(/^== \w \(wave.*/gm)?.map((title) => title.slice(3))).toEqual(
    ['plan', 'deploy'].flatMap((word) =>
      ['a (wave 1)', 'b (wave 1)', 'c (wave 2)'].map((one) => `${one}: ${word}`),
    ),
  )
})

test('--all refuses single-cluster operations and inputs, and a deploy without a terminal or --yes', async () => {
  for (const [words, problem] of [
    ['destroy --yes', '--all cannot be used with destroy'],
    ['plan-restore', '--all cannot be used with plan-restore'],
    ['health --hosts 127.0.0.1', 'hosts is about one cluster'],
    ['deploy', 'there is no terminal; add --yes'],
  ] as const) {
    const { exitCode, stderr } = await all(words)
    expect([exitCode, stderr]).toEqual([2, expect.stringContaining(problem)])
  }
})

test('plan --all reports drift through its exit code', async () => {
  const { exitCode, stdout, log } = await all('plan --json --exit-code', { c: CHANGE })
  expect(exitCode, log).toBe(2)
  expect(rowsOf(stdout)).toMatchObject({ a: { drift: 'none' }, c: { drift: 'changes', state: 'yellow' } })
})

test('deploy --all fails while planning if the CA key is missing', async () => {
  const { 'ssh-private-key': key = '' } = await lab.inputs([1], VERSION)
  const { exitCode, log } = await all(
    'deploy --yes',
    { c: CHANGE },
    { env: { ETCD_DEPLOY_SSH_PRIVATE_KEY: key, CI: '' } },
  )
  expect([exitCode, log]).toEqual([1, expect.stringContaining('there is no plan for a, b, c')])
  expect(log).toContain(`~/.config/etcd-deploy/${lab.hosts[0]!.address}/ca-key.pem`)
})

test('deploy --all changes nothing if planning fails for one cluster', async () => {
  const before = await processes()
  const { exitCode, log } = await all('deploy --yes', { defaults: CHANGE, c: { 'expect-cluster-id': 'abc' } })
  expect([exitCode, log]).toEqual([1, expect.stringContaining('there is no plan for c')])
  expect(await processes()).toEqual(before)
})

test('the prompt of deploy --all mentions that the clusters of a wave change concurrently', async () => {
  const { log } = await all('deploy', { defaults: CHANGE }, { terminal: true, answer: async () => 'no\r' })
  expect(log).toContain('Change 3 of 3 clusters, up to 2 at the same time? [y/N]')
})

test('deploy --all asks once, and refuses a plan that changed after it was shown', async () => {
  const before = await processes()
  const ask = (answer: () => Promise<string>) => all('deploy', { c: CHANGE }, { terminal: true, answer })
  const declined = await ask(async () => 'no\r')
  expect([declined.exitCode, declined.log]).toEqual([1, expect.stringContaining('deploy was not approved')])
  expect(declined.log).toContain('Change 1 of 3 clusters, wave by wave? [y/N]')
  const unit = '/etc/systemd/system/etcd.service'
  const stale = await ask(() => lab.on(3, `echo '# edited' >>${unit}`).then(() => 'yes\r'))
  await lab.on(3, `sed -i '$d' ${unit}; systemctl daemon-reload`)
  expect([stale.exitCode, stale.log.replace(/\s+/g, ' ')]).toEqual([
    1,
    expect.stringContaining('c: deploy failed: the plan is not the one'),
  ])
  expect(await processes()).toEqual(before)
})

test('Ctrl-C cancels every run of deploy --all, and no further wave starts', async () => {
  const before = await processes()
  // The hook of `a` waits until that of `b` runs, whose log is not shown yet.
  const own = {
    defaults: CHANGE,
    a: { 'before-member': 'until [ -e "$HOME/b" ]; do sleep 0.2; done; echo both $((1+1)) wait; sleep 60' },
    b: { 'before-member': 'touch "$HOME/b"; sleep 60' },
  }
  let isSent = false
  const onText: Start['onText'] = (log, signal) => {
    if (isSent || !log.includes('both 2 wait')) return
    isSent = true
    signal('SIGINT')
  }
  const { exitCode, stdout, log } = await all('deploy --yes --json', own, { onText })
  expect(exitCode, log).toBe(1)
  const cancelled = { problems: [expect.stringContaining('the run was cancelled: by SIGINT')] }
  const problems = ['deploy was not started, because the run was cancelled']
  expect(rowsOf(stdout)).toMatchObject({ a: cancelled, b: cancelled, c: { problems } })
  expect(await processes()).toEqual(before)
})

test('deploy --all stops after the wave that fails', async () => {
  const before = await processes()
  const own = { defaults: CHANGE, b: { 'before-member': 'exit 7' } }
  const { exitCode, stdout, log } = await all('deploy --yes --json', own)
  expect(exitCode, log).toBe(1)
  expect(rowsOf(stdout)).toMatchObject({
    a: { state: 'green', drift: 'none', versions: [VERSION] },
    b: { state: 'red', problems: [expect.stringContaining('before-member')] },
    c: { state: 'red', drift: 'changes', problems: ['deploy was not started, because it failed for b'] },
  })
  expect((await processes()).map((now, n) => now === before[n])).toEqual([false, true, true])
})

test('backup --all and status --all cover the other clusters while one is down', async () => {
  await lab.on(1, 'systemctl stop etcd')
  try {
    const backup = await all('backup --json --health-timeout 2s')
    expect(rowsOf(backup.stdout), backup.log).toMatchObject({
      a: { state: 'red' },
      c: { problems: [], backup: expect.stringMatching(/Z$/) },
    })
    const { exitCode, stdout, log } = await all('status')
    expect(exitCode, log).toBe(1)
    expect(stdout.match(/^(?:red|yellow|green) +\w/gm)?.map((row) => row.split(/ +/).join(' '))).toEqual([
      'red a',
      'green b',
      'green c',
    ])
    expect(stdout).toMatch(/^green +c +2 +3\.5\.30 +ok 1\/1 +\d+ d +\d+ s ago +\d/m)
    expect(stdout).toMatch(/^State +Cluster +Wave +Version +Health +Cert +Backup +Size$/m)
  } finally {
    await lab.on(1, 'systemctl start etcd')
  }
})
