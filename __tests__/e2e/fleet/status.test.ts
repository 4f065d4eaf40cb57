import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { run, type RunResult } from '../../../lab/runner.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { endpointInputs } from '../support/endpoints.js'
import { kindsOf, reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { failed } from '../support/refusal.js'
import { passed, shownLog } from '../support/shape.js'

const QUOTA = 3 * 2 ** 30

let at: AtWork

beforeAll(async () => {
  at = await clusterAtWork(3, VERSION, { 'etcd-args': `--quota-backend-bytes=${QUOTA}` })
})
afterAll(() => at.leave())

describe('status', () => {
  const status = (more: Readonly<Record<string, string>> = {}): Promise<RunResult> =>
    at.go(VERSION, { operation: 'status', 'etcd-args': '', ...more })
  const membersIn = (result: RunResult) => reportOf(result).status?.members ?? []

  test('shows what the members say, and then the newest snapshot; health shows the same', async () => {
    const first = await status()
    passed(first)
    const leader = await at.leaderNow()
    expect(membersIn(first)).toMatchObject(
      at.hosts.map((host) => ({
        name: at.name(host),
        health: 'ok',
        role: host === leader ? 'leader' : 'follower',
        version: VERSION,
        quota: QUOTA,
        certificateDaysLeft: Number(first.outputs['certificate-days-left']),
      })),
    )
    expect(shownLog(first)).toContain('Newest snapshot  none in ')
    expect(shownLog(first)).not.toContain('is healthy')

    const backup = await at.go(VERSION, { operation: 'backup' })
    const health = await status({ operation: 'health' })
    passed(health)
    expect(reportOf(health).status?.snapshots?.newest?.path).toBe(backup.outputs['snapshot'])
    expect(shownLog(health).match(/is healthy: successfully committed proposal: took = /g)).toHaveLength(3)
    expect(shownLog(health)).toContain(`Cluster ID       ${health.outputs['cluster-id']}`)
  })

  test('says what endpoints and a login without root cannot show', async () => {
    const remote = await run({ ...(await endpointInputs(at, VERSION)), operation: 'status' }, at.options)
    passed(remote)
    expect(membersIn(remote).map(({ certificateDaysLeft: days }) => days! > 0)).toEqual([true, true, true])
    expect(shownLog(remote)).toContain('Newest snapshot  ?')

    for (const host of at.hosts) await at.lab.command('user', String(host), 'plain')
    const plain = await status({ 'ssh-user': 'plain' })
    passed(plain)
    expect(membersIn(plain)[0]).toMatchObject({ health: 'ok', quota: QUOTA, certificateDaysLeft: null })
    expect(shownLog(plain)).toContain('need root.')
  })

  test('does not wait for a member that is down', async () => {
    onTestFinished(async () => void (await at.lab.on(1, 'systemctl start etcd')))
    await at.lab.on(1, 'systemctl stop etcd')
    const result = failed(await status({ 'health-timeout': '24h' }))
    expect(kindsOf(result)).toContain('down')
    expect(result.failure).toMatch(/he cluster is not healthy: /)
    expect(membersIn(result).map(({ health }) => health)).toEqual(['down', 'ok', 'ok'])
  })
})
