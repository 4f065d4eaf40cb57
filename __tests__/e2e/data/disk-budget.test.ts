/**
 * Gives each operation exactly the disk space that its plan asks for, and samples the free space while it
 * runs. The snapshots, the temporary files and the member's data share one file system.
 */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { putMany } from '../support/fill.js'
import { findingsOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { memberGateway } from '../support/member-gateway.js'
import { etcdctl } from '../support/roll-faults.js'
import { outsideClient } from '../support/running-cluster.js'
import { makeToolCache, succeeded } from '../support/shape.js'

const DISK_MIB = 2500
/** The health check warns below a tenth of the disk. */
const RESERVE_MIB = DISK_MIB / 10
const KEYS = 40_000
const SNAPSHOTS = '/var/lib/snapshots'

type Texts = Readonly<Record<string, string>>

const setUp = async () => {
  const lab = await e2eLab()
  await resetHosts(lab)
  for (const host of ['1', '2']) await lab.command('tmpfs', host, '/var/lib', `${DISK_MIB}M`)
  const cache = await makeToolCache()
  const common = { ...(await lab.inputs([1], VERSION)), 'snapshot-dir': SNAPSHOTS, soak: '0s' }
  const go = (more: Texts = {}) => run({ ...common, ...more }, cache.options)
  const id = succeeded(await go()).outputs['cluster-id']!
  const { ask, close } = memberGateway(lab.hosts[0]!.address, await outsideClient(lab), { timeoutMs: 60_000 })
  await putMany(ask, KEYS, (n) => `/keys/${n % 100}/${n}`, 'x'.repeat(1900)).finally(close)
  return { lab, go, id, cache, ctl: (words: string) => lab.on(1, `${etcdctl(lab, 1)} ${words}`) }
}

let cluster: Awaited<ReturnType<typeof setUp>>
beforeAll(async () => {
  cluster = await setUp()
})
afterEach(() => Promise.all([1, 2].map((host) => cluster.lab.on(host, 'rm -f /var/lib/filler'))))
afterAll(async () => {
  await cluster?.cache.remove()
  await resetHosts(await e2eLab())
})

const FREE_MIB = 'df -m --output=avail /var/lib | tail -n 1'

const leaveFree = (host: number, mib: number) =>
  cluster.lab.on(host, `rm -f /var/lib/filler; fallocate -l $(($(${FREE_MIB}) - ${mib}))M /var/lib/filler`)

/** Runs an operation with the least space that its plan accepts on a host, and checks what it left free. */
const withinBudget = async (plan: string, inputs: Texts, host = 1): Promise<RunResult> => {
  const { lab, go } = cluster
  let freeMib = RESERVE_MIB
  for (;;) {
    await leaveFree(host, freeMib)
    const planned = await go({ ...inputs, operation: plan })
    if (planned.exitCode === 0) break
    const problem = findingsOf(planned).find(({ kind }) => kind === 'no-space')?.problem ?? planned.log
    const neededMib = Number(/ (\d+) MiB are needed/.exec(problem)?.[1])
    expect(neededMib, problem).toBeGreaterThanOrEqual(freeMib)
    freeMib = neededMib + 2
  }
  await lab.on(host, `systemd-run -q --unit=sampler sh -c 'while sleep 0.1; do ${FREE_MIB}; done >/run/free'`)
  const result = await go(inputs)
  const samples = await lab.on(host, 'systemctl stop sampler; sort -n /run/free')
  succeeded(result)
  const [least = 0, ...others] = samples.trim().split(/\s+/).map(Number)
  expect(others.length).toBeGreaterThan(0)
  expect(least, `the least free space of ${freeMib} MiB`).toBeGreaterThanOrEqual(RESERVE_MIB)
  return result
}

const backUp = async () => succeeded(await cluster.go({ operation: 'backup' }))

test('a backup stays within its budget', async () => {
  await withinBudget('plan-backup', { operation: 'backup', 'snapshot-verify': 'restore' })
})

test('restore-keys stays within its budget', async () => {
  await backUp()
  await cluster.ctl('del --prefix /keys/0/')
  const inputs = { operation: 'restore-keys', 'restore-from': 'latest', 'restore-keys': '/keys/0/' }
  expect((await withinBudget('plan-restore-keys', inputs)).log).toContain('400 of 400 keys restored')
})

test('a restore stays within its budget, and counts the lost revisions of a large database exactly', async () => {
  await backUp()
  for (const key of ['/keys/1/1', '/later']) await cluster.ctl(`put ${key} new`)
  const inputs = { operation: 'restore', 'restore-from': 'latest', confirm: cluster.id }
  const { outputs, log } = await withinBudget('plan-restore', inputs)
  expect(outputs['lost-revisions']).toBe('2')
  expect(log).toMatch(/its old data \(revision \d+\)/)
  expect(log).toContain('sets an estimated 1 key back to an older value')
  expect(log).toContain('like the test restore')
})

test('a new member stays within its budget', async () => {
  const hosts = cluster.lab.hosts.slice(0, 2).map(({ address }) => address)
  const inputs = { hosts: hosts.join('\n'), 'allow-even-members': 'true', 'allow-downtime': 'true' }
  await withinBudget('plan', inputs, 2)
})
