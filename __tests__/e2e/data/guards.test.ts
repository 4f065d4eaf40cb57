import { afterAll, beforeAll, expect, test } from 'vitest'
import { type Operation, OPERATIONS } from '../../../src/cluster/operations.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { kindsOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { tracesOf } from '../support/refusal.js'
import { shownLog } from '../support/shape.js'

let cluster: RunningCluster
let clusterId: string

beforeAll(async () => {
  cluster = await runningCluster(1, VERSION, { 'allow-downtime': 'true' })
  expect((await cluster.go(VERSION, { operation: 'backup' })).exitCode).toBe(0)
  clusterId = (await cluster.go(VERSION, { operation: 'status' })).outputs['cluster-id']!
})
afterAll(() => cluster.leave())

/** Runs an operation with inputs that give it work to do, and returns why it was refused. */
const refusalOf = async (operation: Operation, more = {}) => {
  const inputs: Partial<Record<Operation, Record<string, string>>> = {
    deploy: { 'etcd-args': '--max-txn-ops=256' },
    health: { 'health-timeout': '1s' },
    reboot: { 'reboot-when': 'always' },
    restore: { 'restore-from': 'latest', confirm: clusterId },
    'restore-keys': { 'restore-from': 'latest', 'restore-keys': '/a/' },
    destroy: { confirm: clusterId },
  }
  const before = await tracesOf(cluster.lab, [1])
  const result = await cluster.go(VERSION, { operation, ...inputs[operation], ...more })
  expect(result.exitCode, shownLog(result)).toBe(1)
  expect(await tracesOf(cluster.lab, [1])).toEqual(before)
  return kindsOf(result)
}

const OTHER = { 'expect-cluster-id': 'abc' }

test.each((Object.keys(OPERATIONS) as Operation[]).filter((one) => one !== 'snapshots'))(
  '%s refuses a cluster whose ID differs from expect-cluster-id',
  async (operation) =>
    expect(await refusalOf(operation, OTHER)).toEqual([
      ['health', 'status'].includes(operation) ? 'cluster' : 'unexpected-cluster',
    ]),
)

test('snapshots ignores a different expect-cluster-id, and diagnose passes with the matching one', async () => {
  const listed = await cluster.go(VERSION, { operation: 'snapshots', ...OTHER })
  expect([listed.exitCode, shownLog(listed)]).toEqual([0, expect.stringContaining(clusterId)])
  const diagnosed = await cluster.go(VERSION, { operation: 'diagnose', 'expect-cluster-id': clusterId })
  expect(diagnosed.exitCode, shownLog(diagnosed)).toBe(0)
})

test('an unfinished data move blocks the operations that take a member out of service', async ({
  onTestFinished,
}) => {
  const marker = '/var/lib/etcd-deploy/etcd/previous'
  await cluster.lab.on(1, `mkdir ${marker} && touch ${marker}/moves`)
  onTestFinished(async () => void (await cluster.lab.on(1, `rm -r ${marker}`)))
  for (const operation of ['defrag', 'restart', 'reboot'] as const)
    expect(await refusalOf(operation)).toEqual(['unconfirmed-change'])
  for (const operation of ['restore', 'destroy'] as const)
    expect(await refusalOf(operation)).toEqual(['change-unconfirmed'])
})

test('expect-cluster-id is checked against the data of a stopped cluster', async ({ onTestFinished }) => {
  await cluster.lab.on(1, 'systemctl stop etcd')
  onTestFinished(async () => void (await cluster.lab.on(1, 'systemctl start etcd')))
  for (const operation of ['deploy', 'diagnose', 'defrag', 'restore', 'destroy'] as const)
    expect(await refusalOf(operation, OTHER), operation).toEqual(['unexpected-cluster'])
})
