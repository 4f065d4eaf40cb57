import { createHash, randomBytes, X509Certificate } from 'node:crypto'
import { mkdtemp, rename, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type Gates, openGates } from '../../../lab/gate.js'
import { type RunResult, start, type StartedRun } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { finding, findingsOf, kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { base64, type Gateway, memberGateway } from '../support/member-gateway.js'
import { etcdctl } from '../support/roll-faults.js'
import { passed } from '../support/shape.js'
import { type Texts, withLogin, type WithLogin } from './with-login.js'

const SECRET = 'a-value-that-nobody-may-see'
const EVERY_BYTE = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))
/** An ID that a JavaScript number cannot hold. */
const LONG_LEASE = '9007199254740993'
const KEEP = { 'restore-leases': 'keep' }
const LEFT_OVER = 'ls -A /var/lib | grep scratch; pgrep -a -u 65533; true'

let cluster: RunningCluster
let action: WithLogin
let gateway: Gateway
let gates: Gates | undefined
let tempDir: string
beforeAll(async () => {
  cluster = await runningCluster(3, VERSION)
  action = await withLogin(cluster.lab, cluster.hosts)
  gateway = memberGateway(cluster.addresses[0]!, cluster.client, { timeoutMs: 60_000 })
  tempDir = await mkdtemp(join(tmpdir(), 'etcd-deploy-keys-'))
})
afterAll(async () => {
  gateway?.close()
  await gates?.close()
  await rm(tempDir, { recursive: true, force: true })
  await cluster?.leave()
})

const coded = (bytes: string | Buffer): string => Buffer.from(bytes).toString('base64')
const put = (key: string | Buffer, value: string | Buffer, lease = '0') =>
  gateway.ask('/v3/kv/put', { key: coded(key), value: coded(value), lease })
const putMany = async (prefix: string, number: number, bytes = 20): Promise<void> => {
  for (let from = 0; from < number; from += 100) {
    const row = (n: number) => ({ key: base64(`${prefix}${from + n}`), value: coded(randomBytes(bytes)) })
    await gateway.ask('/v3/kv/txn', {
      success: Array.from({ length: 100 }, (_, n) => ({ request_put: row(n) })),
    })
  }
}
const below = (prefix: string) => ({ key: base64(prefix), range_end: base64(prefix.replace(/\/$/, '0')) })
const remove = (prefix: string) => gateway.ask('/v3/kv/deleterange', below(prefix))
/** Returns each key with its lease and the digest of its value. */
const stored = async (prefix: string): Promise<string[]> => {
  const { kvs = [] } = await gateway.ask('/v3/kv/range', below(prefix))
  return (kvs as Texts[]).map(
    ({ key, value = '', lease }) => `${key} ${lease} ${createHash('sha256').update(value).digest('hex')}`,
  )
}
const ctl = (words: string) => cluster.lab.on(1, `${etcdctl(cluster.lab, 1)} ${words}`)
const asking = (prefixes: string, more: Texts = {}): Texts => ({
  'restore-from': 'latest',
  'restore-keys': prefixes,
  ...more,
})

/** Runs a restore, and calls `act` before the `turn`-th transaction of the stage that writes. */
const disturbed = async (
  inputs: Texts,
  turn: number,
  act: (run: StartedRun) => unknown,
): Promise<RunResult> => {
  gates ??= await openGates(cluster.lab, cluster.hosts)
  const started = await start({ ...action.login, operation: 'restore', ...inputs })
  let turns = 0
  gates.decide(async ({ name }) => {
    if (name.includes('txn') && started.log().includes('Restore the keys') && ++turns === turn)
      await act(started)
    return 'run' as const
  })
  return started.done.finally(() => gates?.decide(() => 'run'))
}

/** Writes 305 keys below /shop/lost/, including binary, empty, large and leased ones. */
const putLost = async (): Promise<void> => {
  await putMany('/shop/lost/', 300)
  await put(Buffer.concat([Buffer.from('/shop/lost/'), EVERY_BYTE]), EVERY_BYTE)
  await put('/shop/lost/\n::error::forged', SECRET)
  await put('/shop/lost/empty', '')
  await put('/shop/lost/large', randomBytes(600_000))
  await put('/shop/lost/leased', 'x', LONG_LEASE)
}

/** Deletes and edits keys that the snapshot has, and adds one. */
const editKeys = async (): Promise<void> => {
  await remove('/other/')
  for (const key of ['/shop/edited/a', '/shop/edited/b', '/shop/edited/new']) await put(key, 'newer')
}

const USERS = Array.from({ length: 1000 }, (_, n) => `/users/${n}/`)
const ODD = ['/odd/a,b/1', '/odd/a2', '/odd/c,/d/1', '/odd/c2', '/d/1', '/odd/team #1/1', '/odd/team2']

/** What the first snapshot has below /shop/lost/. */
let saved: readonly string[]
beforeAll(async () => {
  for (const ID of [LONG_LEASE, '2']) await gateway.ask('/v3/lease/grant', { ID, TTL: '3000' })
  await putLost()
  await put('/shop/lock', 'x', '2')
  for (const key of ['/shop/edited/a', '/shop/edited/b', '/other/a']) await put(key, SECRET)
  for (const key of ODD) await put(key, 'saved')
  for (const key of ['/ha/lock', '/ha/leader']) await put(key, 'pg1', LONG_LEASE)
  for (const key of ['/ha/config', '/ha/member']) await put(key, 'pg1')
  for (let from = 0; from < USERS.length; from += 100) {
    const rows = USERS.slice(from, from + 100).map((user) => ({
      key: base64(`${user}name`),
      value: base64(user),
    }))
    await gateway.ask('/v3/kv/txn', { success: rows.map((row) => ({ request_put: row })) })
  }
  saved = await stored('/shop/lost/')
  await action.succeed('backup')
})

test('restore-keys restores deleted keys as planned, keeps newer values, and prints no value', async () => {
  await Promise.all([remove('/shop/lost/'), gateway.ask('/v3/lease/revoke', { ID: '2' }), editKeys()])
  const edited = await stored('/shop/edited/')

  const inputs = asking('/shop/\n/shop/lost/', KEEP)
  const plan = await action.succeed('plan-restore', inputs)
  expect(plan.outputs['plan-summary']).toContain('restore 305 keys')
  expect(plan.warnings.join()).toContain('not restored: /shop/lock')
  expect(await stored('/shop/lost/')).toEqual([])
  expect(await action.onAll(LEFT_OVER)).toEqual(['', '', ''])

  const approved = { ...inputs, 'expect-plan': plan.outputs['plan-digest']! }
  expect((await action.refusal('restore', { ...approved, 'restore-overwrite': 'true' })).failure).toContain(
    'expect-plan',
  )
  const done = await action.succeed('restore', approved, { env: { RUNNER_DEBUG: '1' } })
  expect(done.outputs).toMatchObject({ changed: 'true', healthy: 'true' })
  expect(await stored('/shop/')).toEqual([...edited, ...saved])
  expect(await stored('/other/')).toEqual([])
  expect([...plan.errors, ...done.errors]).toEqual([])
  for (const form of [SECRET, base64(SECRET)]) expect(JSON.stringify([plan, done])).not.toContain(form)
  expect((await action.succeed('restore', inputs)).outputs['changed']).toBe('false')
})

test('restore-keys never replaces a value written during the run, even with restore-overwrite', async () => {
  await editKeys()
  const result = await disturbed(asking('/shop/edited/\n/other/', { 'restore-overwrite': 'true' }), 1, () =>
    Promise.all([put('/shop/edited/b', 'newest'), put('/other/a', 'newest')]),
  )
  passed(result)
  expect(result.warnings.join()).toContain('left as they are: /other/a, /shop/edited/b')
  expect(await ctl('get --print-value-only /other/ /shop/edited0')).toBe(`newest\n${SECRET}\nnewest\nnewer\n`)
})

test('restore-keys writes nothing outside a prefix that contains a comma or #, and refuses an ambiguous one', async () => {
  await remove('/odd/')
  const names = async () => (await ctl('get --prefix --keys-only /odd/')).split('\n').filter(Boolean)
  await action.succeed('restore', asking('/odd/a,b/\n/odd/team #1/'))
  expect(await names()).toEqual(['/odd/a,b/1', '/odd/team #1/1'])

  const refused = await action.refusal('restore-keys', asking('/odd/c,/d/\n/odd/a,x/'))
  const [both, neither] = [
    ['/odd/c,/d/', 'both'],
    ['no key', '/odd/a,x/'],
  ]
  expect(findingsOf(refused)).toEqual(
    [both, neither].map((facts) => finding('unclear-prefix', undefined, ...facts)),
  )
  const [advised = ''] = /\[".*?"\]/.exec(refused.failure) ?? []
  const { outputs } = await action.succeed('restore-keys', asking(`${advised}\n/d/, /other/none/`))
  expect(outputs).toMatchObject({ changed: 'true', healthy: 'true' })
  expect(await names()).toEqual(['/odd/a,b/1', '/odd/c,/d/1', '/odd/team #1/1'])
})

test('restore-keys lists but does not write a released lock, a former leader key or a key that now has a lease', async () => {
  await remove('/ha/')
  for (const key of ['/ha/leader', '/ha/member']) await put(key, 'pg2', LONG_LEASE)
  const { warnings } = await action.succeed('restore', asking('/ha/', { 'restore-overwrite': 'true' }))
  expect(await ctl('get --prefix /ha/')).toBe('/ha/config\npg1\n/ha/leader\npg2\n/ha/member\npg2\n')
  expect(warnings.join()).toContain('/ha/leader, /ha/lock, /ha/member')
})

test('restore-keys batches 1,000 prefixes and 1,000 overlapping ones into few requests', async () => {
  const before = await stored('/users/')
  await remove('/users/')
  const prefixes = USERS.flatMap((user) => [user, `${user}name`]).join('\n')
  gates ??= await openGates(cluster.lab, cluster.hosts)
  let requests = 0
  gates.decide(({ name }) => {
    if (name.includes('txn')) requests++
    return 'run' as const
  })
  await action.succeed('restore', asking(prefixes)).finally(() => gates?.decide(() => 'run'))
  expect(await stored('/users/')).toEqual(before)
  // Each batch of 128 prefixes is read three times and written once.
  expect(requests).toBeLessThan(45)
})

test('a killed restore-keys leaves nothing on the hosts, and the next run writes the remaining keys', async () => {
  await remove('/shop/lost/')
  const killed = await disturbed(asking('/shop/lost/'), 4, (run) => run.signal('SIGKILL'))
  expect(killed.signal).toBe('SIGKILL')
  await expect.poll(() => action.onAll(LEFT_OVER), { timeout: 30_000 }).toEqual(['', '', ''])
  expect([128, 256]).toContain((await stored('/shop/lost/')).length)
  await action.succeed('restore', asking('/shop/lost/', KEEP))
  expect(await stored('/shop/lost/')).toEqual(saved)
})

describe('restore-keys from a large file on the runner', { tags: ['long'] }, () => {
  let from: Texts
  beforeAll(async () => {
    await putLost()
    await putMany('/many/small/', 20_000, 200)
    for (let n = 0; n < 14; n++) await put(`/many/large/${n}`, randomBytes(1 << 20))
    const { outputs } = await action.succeed('backup', { 'snapshot-download': tempDir })
    // The default file name would reveal which cluster the snapshot is from.
    const file = join(tempDir, 'many.db')
    await rename(outputs['snapshot-file']!, file)
    from = { 'restore-from': file }
  })

  test('restores 20,000 keys and values of 1 MiB', async () => {
    const before = await stored('/many/')
    await remove('/many/')
    await action.succeed('restore', asking('/many/', from))
    expect(await stored('/many/')).toEqual(before)
  })

  test('respects the request limits and quota of another cluster', async () => {
    const { lab } = cluster
    const other = await withLogin(lab, [4])
    const limits = '--max-txn-ops=50\n--max-request-bytes=200000\n--quota-backend-bytes=30000000'
    await other.succeed('deploy', { ...(await lab.inputs([4], VERSION)), 'etcd-args': limits })
    expect(kindsOf(await other.refusal('plan-restore', asking('/many/', from)))).toContain(
      'keys-exceed-quota',
    )
    const { outputs, warnings } = await (
      await start({ ...other.login, operation: 'restore', ...asking('/shop/lost/', from) })
    ).done
    expect(outputs['failure']).toMatch(/cannot write \/shop\/lost\/large: .* 303 of 304 keys restored/)
    expect(warnings.join()).toContain('probably from another cluster')
    const users = await other.succeed('restore-keys', asking(USERS.join('\n'), from))
    expect(users.log).toContain('1000 of 1000 keys restored')
    await lab.command('reset', '4')
  })
})

test('restore-keys works with authentication on and a member down', { tags: ['long'] }, async () => {
  const user = /CN ?= ?([\w.-]+)/.exec(
    new X509Certificate(await cluster.lab.on(1, 'cat /etc/kubernetes/ssl/etcd.pem')).subject,
  )![1]!
  for (const words of [
    'user add root:word',
    `user add ${user} --no-password`,
    'user grant-role root root',
    `user grant-role ${user} root`,
    'auth enable',
  ])
    await ctl(words)
  await ctl(`put /shop/edited/a ${SECRET}`)
  await action.succeed('backup')
  await ctl('del /shop/edited/a')
  await cluster.lab.on(3, 'systemctl stop etcd')
  const { warnings } = await action.succeed('restore', asking('/shop/edited/a'))
  expect(warnings.join()).toContain('without a health check')
  expect(await ctl('get --print-value-only /shop/edited/a')).toBe(`${SECRET}\n`)
  await ctl(`user revoke-role ${user} root`)
  expect(findingsOf(await action.refusal('plan-restore', asking('/shop/')))).toContainEqual(
    finding('authentication', undefined, 'grant-role'),
  )
})
