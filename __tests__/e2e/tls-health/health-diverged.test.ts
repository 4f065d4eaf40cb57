import { beforeAll, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run, type RunResult } from '../../../lab/runner.js'
import { outsideClient } from '../support/running-cluster.js'
import { IS_LONG_RUN, longUnless } from '../../long.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { e2eLab, missingIn, newestIn, OLD, resetHosts, VERSION } from '../support/lab.js'
import { base64, type ClientTls, memberGateway } from '../support/member-gateway.js'
import { clientCertificate } from '../support/openssl.js'
import { failed } from '../support/refusal.js'
import { etcdctl, makeToolCache, passed, shownLog } from '../support/shape.js'
import { hostState } from '../support/host-state.js'
import { startWriter } from '../support/writers.js'

const HOSTS = [1, 2, 3]
/** How long a client waits for a write: longer than a busy machine may delay it. */
const PATIENCE_MS = 10_000
/** The most rounds of twenty writes, until the recreated cluster has more log entries than the original. */
const MAX_TURNS = 60
/** The raft term of a cluster that has had exactly one election. */
const FIRST_TERM = 2
/** Attempts to get both clusters without a further election. */
const MAX_TRIES = 5

let lab: Lab
let cache: Awaited<ReturnType<typeof makeToolCache>>
let client: ClientTls

beforeAll(async () => {
  lab = await e2eLab()
  client = await outsideClient(lab)
  cache = await makeToolCache()
  return () => cache.remove()
})

const urlOf = (host: number): string => `https://${lab.hosts[host - 1]?.address}:2379`
const nameOf = (host: number): string => `etcd-${lab.hosts[host - 1]?.address}`
const go = (inputs: Readonly<Record<string, string>>): Promise<RunResult> => run(inputs, cache.options)

/** Deploys `version`, and returns the inputs to deploy it and to check it over SSH and from the runner. */
const deployed = async (version: string) => {
  await resetHosts(lab, HOSTS)
  const inputs = await lab.inputs(HOSTS, version)
  passed(await go(inputs))
  const overSsh = { ...inputs, operation: 'health', 'ca-cert': '', 'ca-key': '', 'health-timeout': '10s' }
  const fromRunner = {
    operation: 'health',
    'health-timeout': '10s',
    endpoints: HOSTS.map(urlOf).join('\n'),
    version,
    'ca-cert': inputs['ca-cert'] ?? '',
    ...(await clientCertificate(lab)),
    'download-base-url': lab.mirror.url,
    'archive-sha256': inputs['archive-sha256'] ?? '',
  }
  return { inputs, overSsh, fromRunner }
}

/** Failures are ignored, because the caller counts log entries and writes more if needed. */
const write = async (host: number, prefix: string, count: number): Promise<void> => {
  const { ask, close } = memberGateway(lab.hosts[host - 1]!.address, client, { timeoutMs: PATIENCE_MS })
  for (let number = 1; number <= count; number++) {
    await ask('/v3/kv/put', { key: base64(`${prefix}${number}`), value: base64('x') }).catch(() => undefined)
  }
  close()
}

interface Log {
  readonly term: number
  readonly index: number
  readonly leads: boolean
}

interface RaftStatus {
  readonly raftTerm: number
  readonly raftIndex: number
  readonly leader: number
  readonly header: { readonly member_id: number }
}

const logOf = async (host: number): Promise<Log> => {
  const said = await lab.on(host, `${etcdctl({ url: urlOf(host) })} endpoint status --write-out=json`)
  const [{ Status }] = JSON.parse(said) as [{ Status: RaftStatus }]
  const { raftTerm, raftIndex, leader, header } = Status
  return { term: raftTerm, index: raftIndex, leads: leader === header.member_id }
}

/**
 * Makes the members diverge. Two members lose their data and start first. Without the WAL assertion, they
 * bootstrap an empty cluster with the same IDs, which the survivor then joins. Returns false if either
 * cluster had a second election: entries of different terms conflict, and the survivor would exit.
 */
const refound = async (): Promise<boolean> => {
  await write(1, 'first-life/', 60)
  const logs = await Promise.all(HOSTS.map(logOf))
  // A leader that is stopped transfers leadership, which adds an entry of a later term.
  const survivor = HOSTS.find((host) => !logs[host - 1]?.leads) ?? 1
  const [first = 1, ...others] = HOSTS.filter((host) => host !== survivor)
  const unit = '/etc/systemd/system/etcd.service'
  const unguarded = `cp -p ${unit} /root/unit; sed -i '/^AssertPathExists=/d' ${unit}; systemctl daemon-reload`
  await lab.on(survivor, 'systemctl stop etcd')
  for (const host of [first, ...others]) {
    await lab.on(host, `${unguarded}; systemctl stop etcd; rm -rf /var/lib/etcd/member`)
  }
  await Promise.all([first, ...others].map((host) => lab.on(host, 'systemctl start etcd')))
  await write(first, 'second-life/', 20)
  // The survivor joins only after the new cluster has more entries than the original had.
  const had = logs[survivor - 1]!
  let has = await logOf(first)
  for (let turn = 1; turn <= MAX_TURNS && has.index < had.index + 20; turn++) {
    await write(first, `turn-${turn}/`, 20)
    has = await logOf(first)
  }
  if (had.term !== FIRST_TERM || has.term !== FIRST_TERM) return false
  await lab.on(survivor, 'systemctl start --no-block etcd')
  const joined = async (): Promise<boolean> =>
    (await lab.on(survivor, 'systemctl is-active etcd || true')).trim() === 'active'
  await expect.poll(joined, { timeout: 90_000, interval: 500 }).toBe(true)
  for (const host of [first, ...others]) {
    await lab.on(host, `cp -p /root/unit ${unit}; systemctl daemon-reload`)
  }
  return true
}

/**
 * Checks that the run failed for this kind of problem, mentions a member, and advises taking snapshots first.
 */
const expectDiverged = (result: RunResult, kind: 'data' | 'data-diverged'): void => {
  expect(result.exitCode, shownLog(result)).toBe(1)
  expect(kindsOf(result)).toContain(kind)
  const failure = result.outputs['failure'] ?? ''
  expect(failure).toMatch(/do not restart.*snapshot of each/)
  expect(HOSTS.filter((host) => failure.includes(nameOf(host)))).not.toEqual([])
}

const RELEASES: readonly (readonly [name: string, release: () => string])[] = [
  ['the default test release', () => VERSION],
  ['the newest release', () => newestIn(lab)],
  ['the oldest release', () => OLD],
]

for (const [name, release] of RELEASES) {
  const title = `health, plan and deploy fail on members with diverged data and change nothing, with ${name}`
  test(title, longUnless(name === 'the newest release'), async ({ skip }) => {
    const version = release()
    skip(missingIn(lab, [version]).length > 0, `the mirror does not have ${version}`)
    let cluster = await deployed(version)
    passed(await go(cluster.overSsh))
    for (let left = MAX_TRIES; !(await refound()); left--) {
      expect(left, 'a busy machine holds elections all the time').toBeGreaterThan(0)
      cluster = await deployed(version)
    }
    const { inputs, overSsh, fromRunner } = cluster
    const before = await hostState(lab, HOSTS)

    const health = failed(await go(overSsh))
    expectDiverged(health, 'data')
    expect(reportOf(health).verdict?.endpoints.map(({ healthy }) => healthy)).toEqual([true, true, true])
    expect(health.summary).toContain('different data')
    expectDiverged(failed(await go(fromRunner)), 'data')

    const same = failed(await go(inputs))
    expectDiverged(same, 'data-diverged')
    expect(same.outputs['changed']).toBe('false')

    const change = { ...inputs, 'etcd-args': '--snapshot-count=20000' }
    expectDiverged(failed(await go(change)), 'data-diverged')
    expectDiverged(await go({ ...change, operation: 'plan' }), 'data-diverged')

    expect(await hostState(lab, HOSTS)).toEqual(before)
  })
}

test('health, plan and deploy report no diverged data for a healthy cluster under writes', async () => {
  const { overSsh, fromRunner, inputs } = await deployed(VERSION)
  const writers = HOSTS.map((host) => lab.hosts[host - 1]!.address)
  const writing = writers.map((address, index) =>
    startWriter({
      prefix: `busy-${index}/`,
      addresses: [address],
      tls: client,
      everyMs: IS_LONG_RUN ? 2 : 10,
      patienceMs: PATIENCE_MS,
    }),
  )
  for (let turn = 0; turn < (IS_LONG_RUN ? 9 : 1); turn++) {
    passed(await go(overSsh))
    passed(await go(fromRunner))
  }
  for (const operation of ['plan', 'deploy']) {
    const result = await go({ ...inputs, operation })
    expect(result.exitCode, shownLog(result)).toBe(0)
  }
  const written = await Promise.all(writing.map((writer) => writer.stop()))
  expect(written.flatMap(({ failed }) => failed)).toEqual([])
  expect(written.reduce((sum, { acknowledged }) => sum + acknowledged.length, 0)).toBeGreaterThan(
    IS_LONG_RUN ? 1000 : 200,
  )
})
