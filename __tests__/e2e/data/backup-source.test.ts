import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { overwrite, skipWrites } from '../support/data-faults.js'
import { fill } from '../support/fill.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { BEST_OF_35 } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { shownLog } from '../support/shape.js'
import { startWriter } from '../support/writers.js'

const DIR = '/var/backups/etcd'
/** etcdutl 3.5 does not detect a record that etcd cannot read. */
const [FOUNDED, NEWER] = ['3.5.30', BEST_OF_35]

let at: RunningCluster
const go = (operation: string, more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  at.go('', { operation, ...more })

const passed = (result: RunResult): void =>
  expect([result.exitCode, result.outputs['failure']], shownLog(result)).toEqual([0, ''])

const damage = (host: number, text: string, offset: number, byte: string): Promise<string> =>
  overwrite(at.lab, host, text, offset, byte)
/** Writes a value, and waits until each member has it in its database file. */
const putMarkerValue = async (): Promise<void> => {
  await at.lab.on(1, `${etcdctl(at.lab, 1)} put /cfg/balance CANARY-1000`)
  await at.onAll(
    `timeout 30 sh -c 'until grep -aq CANARY-1000 /var/lib/etcd/member/snap/db; do sleep 0.1; done'`,
  )
}
const stored = async (): Promise<readonly string[]> =>
  (await at.onAll(`ls -d ${DIR}/* 2>/dev/null; true`)).join('\n').split('\n').filter(Boolean)

describe('a database of 140 MiB', () => {
  let followers: readonly [number, number]
  beforeAll(async () => {
    at = await runningCluster(3, FOUNDED)
    const leader = await at.leaderNow()
    followers = at.hosts.filter((host) => host !== leader) as [number, number]
    await putMarkerValue()
    await fill(at.addresses[leader - 1]!, at.client, 140)
  })
  afterAll(() => at.leave())

  test('has every key of every member compared for a backup, without failing a write', async () => {
    const writers = at.addresses.map((address) =>
      startWriter({ prefix: `${address}/`, addresses: [address], tls: at.client, everyMs: 10 }),
    )
    const result = await go('plan-backup')
    const written = await Promise.all(writers.map((writer) => writer.stop()))
    passed(result)
    expect(shownLog(result)).toMatch(
      new RegExp(`${at.hosts.map(at.name).join(', ')} hold the same data \\(compared \\d+ keys\\)`),
    )
    expect(written.flatMap(({ failed }) => failed)).toEqual([])
  })

  test('fails a backup after a changed value, which keeps a snapshot only if a majority agrees', async () => {
    const [damaged, other] = followers
    await damage(damaged, 'CANARY-1000', 7, '9')
    const result = await go('backup')
    expect(kindsOf(result), shownLog(result)).toEqual(['data-diverged'])
    expect(JSON.stringify(result)).not.toMatch(/CANARY|Q0FOQVJZ/)
    expect(reportOf(result).snapshot).toMatchObject({ member: at.name(other), unchecked: [] })
    expect(result.warnings).toContainEqual(expect.stringContaining(`skips ${at.name(damaged)}`))
    expect(await at.lab.on(other, `grep -ao 'CANARY-.000' ${result.outputs['snapshot']} | sort -u`)).toBe(
      'CANARY-1000\n',
    )

    const before = await stored()
    expect(kindsOf(await at.go(NEWER))).toEqual(['data-diverged'])
    await damage(other, 'CANARY-1000', 7, '8')
    expect(kindsOf(await go('backup'))).toEqual(['data-diverged'])
    expect(await stored()).toEqual(before)
    await damage(damaged, 'CANARY-9000', 7, '1')
    await damage(other, 'CANARY-8000', 7, '1')
  })

  test('fails a health check under writes after a member has skipped writes', async () => {
    const [skipping, other] = followers
    const addresses = [at.addresses[other - 1]!]
    const writer = startWriter({ prefix: 'busy/', addresses, tls: at.client, everyMs: 10 })
    try {
      const healthy = await go('health')
      passed(healthy)
      expect(shownLog(healthy)).toContain('their revisions and newest changes agree')
      await skipWrites(at.lab, skipping, other, at.client)
      expect(kindsOf(await go('health'))).toEqual(['data'])
    } finally {
      await writer.stop()
    }
  })
})

describe('snapshots of a single member', () => {
  beforeAll(async () => {
    at = await runningCluster(1, FOUNDED, { 'allow-downtime': 'true' })
    await putMarkerValue()
  })
  afterAll(() => at.leave())

  test('a deploy keeps as many snapshots as backups do, and deletes no more than its plan showed', async () => {
    const backup = await go('backup', { 'snapshot-keep': '7' })
    passed(backup)
    const older = [1, 2, 3, 4, 5, 6].map((day) =>
      backup.outputs['snapshot']!.replace(/-\d{8}T/, `-2020010${day}T`),
    )
    await at.lab.on(1, `for path in ${older.join(' ')}; do cp ${backup.outputs['snapshot']} $path; done`)
    const plan = await at.go(NEWER, { operation: 'plan' })
    expect(older.filter((path) => shownLog(plan).includes(`- delete ${path} `))).toEqual([older[0]])

    passed(await go('backup'))
    passed(await at.go(NEWER, { 'expect-plan': plan.outputs['plan-digest']! }))
    const left = await stored()
    expect([left.length, left[0]]).toEqual([7, older[2]])
  })

  test('a backup reports that it had no other member to compare with, and fails if the database has a corrupt record', async () => {
    const alone = await go('backup', { 'snapshot-verify': 'restore' })
    passed(alone)
    expect(reportOf(alone).snapshot?.unchecked).toEqual([expect.stringContaining('not compared')])
    expect(shownLog(alone)).toContain('The snapshot is not fully checked')
    expect(shownLog(await go('snapshots'))).toContain('passed (source only)')

    const before = await stored()
    await damage(1, '/cfg/balance', -2, '\\000')
    const refused = await go('backup')
    expect(kindsOf(refused), shownLog(refused)).toEqual(['snapshot-damaged'])
    expect(await stored()).toEqual(before)

    await at.lab.on(1, `${etcdctl(at.lab, 1)} snapshot save ${DIR}/by-hand.db`)
    const restore = await go('plan-restore', { 'restore-from': 'by-hand.db' })
    expect(restore.outputs['failure']).toMatch(/is damaged: set restore-from to an older snapshot/)
    passed(await go('plan-restore', { 'restore-from': 'latest' }))
  })
})
