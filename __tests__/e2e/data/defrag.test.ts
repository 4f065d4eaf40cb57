import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { RunResult } from '../../../lab/runner.js'
import { brokenInvariants, brokenSafety } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { advisedInputs, finding, findingsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { askOnce } from '../support/member-gateway.js'
import { failed } from '../support/refusal.js'
import { etcdctl as etcdctlOn } from '../support/roll-faults.js'
import { watch } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'

const HOSTS = [1, 2, 3]
const MIB = 1024 * 1024
/** A low threshold, so that few writes are enough. */
const THRESHOLD = { 'defrag-threshold': '40% 10MiB' }
const QUOTA = 64 * MIB
const PATIENT = { answerMs: 5000, patienceMs: 120_000 }

let cluster: RunningCluster
const etcdctl = (host: number): string => etcdctlOn(cluster.lab, host)
const sizes = async (): Promise<readonly number[]> =>
  (await cluster.onAll('stat -c %s /var/lib/etcd/member/snap/db')).map(Number)
/** Returns the bytes in use in each database. etcd counts a page as free only after a later write. */
const inUse = (): Promise<readonly number[]> =>
  Promise.all(
    HOSTS.map(async (host) => {
      const told = await cluster.lab.on(
        host,
        `${etcdctl(host)} put small/${host} x >/dev/null; sleep 0.2; ${etcdctl(host)} endpoint status -w json`,
      )
      return Number(/"dbSizeInUse":(\d+)/.exec(told)?.[1])
    }),
  )
/** Writes 30 MB, then deletes and compacts it, which leaves free pages in the file. */
const fragment = async (): Promise<void> => {
  await cluster.lab.on(
    1,
    `for at in $(seq 30); do ${etcdctl(1)} put fill/$at </run/value >/dev/null; done; ` +
      `${etcdctl(1)} del --prefix fill/ >/dev/null; rev=$(${etcdctl(1)} endpoint status -w json | grep -o '"revision":[0-9]*' | grep -o '[0-9]*'); ` +
      `${etcdctl(1)} compact "$rev"`,
  )
  // Members compact asynchronously.
  await expect.poll(async () => Math.max(...(await inUse())), { timeout: 60_000 }).toBeLessThan(5 * MIB)
}
const defrag = (more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
  cluster.go(VERSION, { operation: 'defrag', ...THRESHOLD, ...more })
/** Runs a defrag that must succeed. */
const done = async (more?: Readonly<Record<string, string>>): Promise<RunResult> => {
  const result = await defrag(more)
  passed(result)
  return result
}

/** Matches a stage of a plan that has work for each member. */
const stageOfAll = (kind: string): unknown =>
  expect.objectContaining({ kind, items: HOSTS.map((): unknown => expect.anything()) })

/** The tests share one cluster of three members. */
describe('defrag', () => {
  beforeAll(async () => {
    cluster = await runningCluster(HOSTS.length, VERSION, { 'etcd-args': `--quota-backend-bytes=${QUOTA}` })
    await cluster.lab.on(1, `head -c 1000000 /dev/zero | tr '\\0' x >/run/value`)
  })
  afterAll(() => cluster.leave())

  test('changes nothing if little space is unused', async () => {
    const result = await done()
    expect(result.outputs['changed']).toBe('false')
    expect(result.outputs['plan-kind']).toBe('none')
    for (const host of HOSTS) expect(result.log).toContain(`${cluster.name(host)} is skipped: `)
  })

  test('defragments one member at a time, the leader last, without losing a write', async () => {
    await fragment()
    const before = await sizes()
    for (const size of before) expect(size).toBeGreaterThan(25 * MIB)
    const plan = await defrag({ operation: 'plan-defrag' })
    expect(plan.exitCode).toBe(0)
    expect(reportOf(plan).plan?.stages).toContainEqual(stageOfAll('defragment'))
    expect(await sizes()).toEqual(before)

    const leader = cluster.name(await cluster.leaderNow())
    const watched = await watch(cluster, () => defrag({ 'expect-plan': plan.outputs['plan-digest'] ?? '' }), {
      patienceMs: 10_000,
      // The run can end within two seconds, too soon to collect enough writes at the usual rate.
      calm: 0.4,
    })
    const { result, free, restarted } = watched
    passed(result)
    expect(brokenInvariants(watched)).toEqual([])
    expect(free.failed).toEqual([])
    expect(restarted).toEqual([])
    for (const size of await sizes()) expect(size).toBeLessThan(20 * MIB)
    expect(result.outputs['changed']).toBe('true')
    expect(Number(result.outputs['max-write-gap-ms'])).toBeGreaterThan(0)
    expect(result.summary).toMatch(/defragmented: [\d.]+ MiB → [\d.]+ MiB/)
    expect(result.report).toMatchObject({ defragmented: [{}, {}, { member: leader }] })
    await cluster.expectClean()
  })

  test('recovers a full database under load only with recover-space, without losing a key', async () => {
    await cluster.lab.on(
      1,
      `timeout 120 sh -c 'until ${etcdctl(1)} alarm list | grep NOSPACE; do ${etcdctl(1)} put k </run/value >/dev/null 2>&1 || true; done'`,
    )
    const before = await sizes()
    const refusal = failed(await defrag())
    expect(findingsOf(refusal)).toContainEqual(
      finding('database-full', undefined, '64.0 MiB', 'recover-space: true'),
    )
    expect(refusal.outputs['changed']).toBe('false')
    expect(await sizes()).toEqual(before)
    const recover = advisedInputs(refusal, 'database-full')

    // With a stopped member, defrag points to deploy, which starts it and then points back.
    const follower = HOSTS[(await cluster.leaderNow()) % HOSTS.length]!
    await cluster.lab.on(follower, 'systemctl stop etcd')
    expect(failed(await defrag(recover)).failure).toContain('the deploy operation starts it')
    const toStart = await cluster.go(VERSION, { operation: 'plan' })
    expect(toStart.exitCode, shownLog(toStart)).toBe(0)
    expect(shownLog(toStart)).toContain('the run will stop after the repair')
    const started = failed(await cluster.go(VERSION, { 'health-timeout': '15s' }))
    expect(started.log).toContain(`${cluster.name(follower)} serves again`)
    expect(started.outputs['changed']).toBe('true')
    expect(started.failure).toMatch(/NOSPACE.*recover-space: true/s)

    const plan = await defrag({ ...recover, operation: 'plan-defrag' })
    expect(plan.exitCode, shownLog(plan)).toBe(0)
    expect(reportOf(plan).plan?.stages).toContainEqual(stageOfAll('compact'))

    const watched = await watch(cluster, () => defrag(recover), PATIENT)
    passed(watched.result)
    expect(watched.result.log).toContain('accepts writes again')
    expect(brokenSafety(watched)).toEqual([])
    expect(watched.free.failed).toEqual([])
    expect(watched.free.acknowledged.length).toBeGreaterThan(0)
    for (const size of await sizes()) expect(size).toBeLessThan(QUOTA / 2)
    await cluster.expectClean()
  })

  test('clears the NOSPACE alarm of a member that no longer exists', async () => {
    const alarm = { action: 'ACTIVATE', memberID: '57005', alarm: 'NOSPACE' }
    await askOnce(cluster.addresses[0]!, cluster.client, '/v3/maintenance/alarm', alarm)
    await expect(cluster.lab.on(1, `${etcdctl(1)} put key value`)).rejects.toThrow('space exceeded')
    expect((await done({ 'recover-space': 'true' })).log).toContain('dead, which no longer exists')
    expect(await cluster.lab.on(1, `${etcdctl(1)} put key value`)).toContain('OK')
  })
})
