import { createSocket } from 'node:dgram'
import { expect, onTestFinished, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { causesIn, countThroughApi, diagnosisOf, lastingCausesIn } from '../support/diagnosis.js'
import { fill, putMany } from '../support/fill.js'
import { VERSION } from '../support/lab.js'
import { type Ask, base64, memberGateway } from '../support/member-gateway.js'
import { etcdctl as etcdctlOn } from '../support/roll-faults.js'
import { passed, shownLog } from '../support/shape.js'
import { shareUntilFailure } from '../support/shared-set-up.js'
import { hostState } from '../support/host-state.js'
import { startWriter } from '../support/writers.js'

const MIB = 1024 * 1024

let cluster: RunningCluster
let ask: Ask

shareUntilFailure(async () => {
  const args = `--quota-backend-bytes=${64 * MIB}\n--auto-compaction-retention=0`
  cluster = await runningCluster(3, VERSION, { 'etcd-args': args })
  const gateway = memberGateway(cluster.addresses[0]!, cluster.client, { timeoutMs: 30_000 })
  ask = gateway.ask
  return async () => {
    gateway.close()
    await cluster.leave()
  }
})

const run = () => cluster.go('', { operation: 'diagnose', 'ca-cert': '', 'ca-key': '' })
const diagnose = async () => diagnosisOf(await run())
const put = (key: string | Buffer, value: string) =>
  ask('/v3/kv/put', { key: Buffer.from(key).toString('base64'), value: base64(value) })
const remove = (prefix: string) =>
  ask('/v3/kv/deleterange', { key: base64(prefix), range_end: base64(`${prefix.slice(0, -1)}0`) })
/** Returns a follower other than the first host, through which the tests write. */
const follower = async (): Promise<number> => ((await cluster.leaderNow()) === 3 ? 2 : 3)
const onHost = (host: number, verb: string) => cluster.lab.on(host, `systemctl ${verb} etcd`)

test('diagnose reports nothing for a healthy cluster, changes nothing, shows no values, and escapes key names', async () => {
  const value = 'the-value-of-a-secret'
  for (const key of ['config', 'leader', 'members/pg-1', 'members/pg-2'])
    await put(`/service/shop/${key}`, value)
  for (const key of ['::error::x\n::error::y', '\u001b[31m|<img src=x>##[error]/z', Buffer.of(255, 0, 47, 1)])
    await put(key, value.repeat(2))
  await put('huge'.repeat(5000), value.repeat(3))
  const state = async () => [
    await hostState(cluster.lab, cluster.hosts),
    // The raft index does move: etcd lists its alarms through raft.
    (await ask('/v3/maintenance/status', {}))['header'],
  ]
  const before = await state()
  const result = await run()
  const diagnosis = diagnosisOf(result)
  expect(await state()).toEqual(before)
  expect([diagnosis.findings, diagnosis.unchecked]).toEqual([[], []])
  expect(result.log).toMatch(/^nothing is wrong \(/m)
  expect(result.summary).toMatch(/^## ✅ etcd diagnose: nothing is wrong/)
  expect(diagnosis.members.find(({ name }) => name === diagnosis.database?.member)?.role).toBe('follower')
  for (const { speed } of diagnosis.members)
    expect(speed?.roundTrips.map(({ nowMs }) => typeof nowMs)).toEqual(['number', 'number'])
  expect(diagnosis.database?.largestValues.map(({ key }) => key)).toContain('\\xff\\x00/\\x01')
  const shown = [shownLog(result), result.summary, JSON.stringify(result.report)].join('\n')
  for (const text of [value, '\u001b[31m']) expect(shown).not.toContain(text)
  expect([result.errors, result.log.includes('##[error]'), result.summary.includes('<img')]).toEqual([
    [],
    false,
    false,
  ])
})

test('diagnose finds a huge prefix, uncompacted history and free pages, and its advice clears each', async () => {
  await putMany(ask, 6000, (n) => `/jobs/done/${n}`, 'x'.repeat(1800))
  await putMany(ask, 1000, (n) => `/users/${n}/name`, 'y'.repeat(200))
  const writer = startWriter({ prefix: '/w/', addresses: cluster.addresses, tls: cluster.client, everyMs: 5 })
  const huge = await diagnose().finally(() => writer.stop())
  expect(lastingCausesIn(huge)).toEqual(['large-prefix'])
  expect(huge.findings[0]?.cause).toContain('/jobs/done/')
  for (const prefix of ['/jobs/done/', '/users/'])
    expect(huge.prefixes).toContainEqual({
      prefix,
      isRest: false,
      historyBytes: 0,
      ...(await countThroughApi(ask, prefix)),
    })

  await remove('/jobs/')
  for (let n = 0; n < 40; n++) await put('/state/hot', 'z'.repeat(100_000))
  const history = await diagnose()
  expect(lastingCausesIn(history)).toEqual(['no-compaction'])
  expect(history.database?.mostRewritten[0]).toEqual({
    key: '/state/hot',
    revisions: 40,
    bytes: 40 * 100_010,
  })
  expect(history.prefixes).toContainEqual(
    expect.objectContaining({ prefix: '/state/', keys: 1, liveBytes: 100_010, historyBytes: 39 * 100_010 }),
  )

  const [, words, revision] = /-- (compact (\d+).*) to delete /.exec(history.findings[0]!.next)!
  await cluster.lab.on(1, `${etcdctlOn(cluster.lab, 1)} ${words}`)
  const free = await diagnose()
  expect(lastingCausesIn(free)).toEqual(['free-pages'])
  expect(free.database).toMatchObject({ compactedRevision: Number(revision), historyBytes: 0 })

  const threshold = /defrag-threshold: (.*)/.exec(free.findings[0]!.next)![1]!
  passed(await cluster.go('', { operation: 'defrag', 'defrag-threshold': threshold }))
  expect(lastingCausesIn(await diagnose())).toEqual([])
})

test('diagnose finds leaked leases', async () => {
  const ids = Array.from({ length: 1100 }, (_, n) => String(n + 1))
  const forEach = async (path: string) => {
    for (let at = 0; at < ids.length; at += 20)
      await Promise.all(
        ids.slice(at, at + 20).map((ID) => ask(path, { ID, ...(path.endsWith('grant') && { TTL: 86_400 }) })),
      )
  }
  await forEach('/v3/lease/grant')
  for (const lease of ['1', '1', '2'])
    await ask('/v3/kv/put', { key: base64(`/locks/${Math.random()}`), lease })
  const diagnosis = await diagnose()
  expect(lastingCausesIn(diagnosis)).toEqual(['leaked-leases'])
  expect(diagnosis.database?.leases).toEqual({ count: 1100, withoutKeys: 1098, longestTtlSeconds: 86_400 })
  await forEach('/v3/lease/revoke')
})

test('diagnose finds a slow link and the affected member', async () => {
  const { lab, addresses } = cluster
  const host = await follower()
  await lab.command('slow', String(host), '4mbit')
  // Background traffic saturates the link (500 bytes per millisecond), after a burst has filled its queue.
  const [socket, began, packet] = [createSocket('udp4'), performance.now(), Buffer.alloc(1000)]
  let sent = -200_000
  const noise = setInterval(() => {
    for (; sent < 500 * (performance.now() - began); sent += packet.length)
      socket.send(packet, 9, addresses[host - 1]!)
  }, 10)
  onTestFinished(async () => {
    clearInterval(noise)
    socket.close()
    await lab.command('slow', String(host), '0')
    // The kernel's round-trip time is smoothed, and would affect the next test.
    await onHost(host, 'restart')
  })
  const { findings } = await diagnose()
  expect(findings.find(({ kind }) => kind === 'slow-link')?.members).toContain(cluster.name(host))
})

test('diagnose finds the member with a slow disk', async () => {
  const host = await follower()
  await cluster.lab.command('stall', String(host), 'etcd', '150')
  // A restart ends the stall and resets etcd's metrics.
  onTestFinished(async () => void (await onHost(host, 'restart')))
  const writer = startWriter({
    prefix: '/w/',
    addresses: cluster.addresses,
    tls: cluster.client,
    everyMs: 20,
  })
  const diagnosis = await diagnose().finally(() => writer.stop())
  expect(diagnosis.findings.find(({ kind }) => kind === 'slow-disk')?.members).toContain(cluster.name(host))
  expect(lastingCausesIn(diagnosis)).toEqual([])
  expect(diagnosis.database?.member).not.toBe(cluster.name(host))
})

test('health points to diagnose when the leader keeps changing', async () => {
  for (let turn = 0; turn < 3; turn++) {
    const leader = await cluster.leaderNow()
    const gateway = memberGateway(cluster.addresses[leader - 1]!, cluster.client, { timeoutMs: 10_000 })
    const { members } = (await gateway.ask('/v3/cluster/member/list', {})) as {
      members: { ID: string; name: string }[]
    }
    const targetID = members.find(({ name }) => name === cluster.name((leader % 3) + 1))?.ID
    await gateway.ask('/v3/maintenance/transfer-leadership', { targetID }).finally(gateway.close)
    await expect.poll(() => cluster.leaderNow()).toBe((leader % 3) + 1)
  }
  const { warnings } = await cluster.go('', { operation: 'health' })
  expect(warnings).toContainEqual(
    expect.stringMatching(/leader changes.*\d+ changes.*the diagnose operation/),
  )
})

test('diagnose explains a full database with a member down, without a leader, and with all members stopped', async () => {
  await expect(fill(cluster.addresses[0]!, cluster.client, 100)).rejects.toThrow('database space exceeded')
  await onHost(3, 'stop')
  const full = await diagnose()
  expect(lastingCausesIn(full)).toEqual(['stopped', 'member-down', 'database-full', 'large-prefix'])
  expect(full.findings[1]).toMatchObject({
    members: [cluster.name(3)],
    evidence: expect.stringContaining('is stopped'),
  })
  expect(full.findings[2]?.next).toContain('recover-space: true')

  await onHost(2, 'stop')
  const alone = await diagnose()
  expect(lastingCausesIn(alone)).toEqual([
    'stopped',
    'stopped',
    'no-leader',
    'member-down',
    'database-full',
    'large-prefix',
  ])

  await onHost(1, 'stop')
  const stopped = await diagnose()
  expect(causesIn(stopped).slice(0, 5)).toEqual([
    ...Array<string>(3).fill('stopped'),
    'member-down',
    'database-full',
  ])
  expect(stopped.prefixes[0]).toMatchObject({ prefix: 'bench-fill/' })
  for (const text of ['no metrics: the member refuses connections', 'is up to date'])
    expect(stopped.unchecked).toContainEqual(expect.stringContaining(text))
})
