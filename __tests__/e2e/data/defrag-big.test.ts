/** @module-tag long */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { brokenInvariants } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { fill } from '../support/fill.js'
import { VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { watch } from '../support/roll-watch.js'
import { passed } from '../support/shape.js'

const DATABASE_MIB = 600
const MIB = 1024 * 1024

let cluster: RunningCluster
const sizes = async (): Promise<readonly number[]> =>
  (await cluster.onAll('stat -c %s /var/lib/etcd/member/snap/db')).map(Number)

beforeAll(async () => {
  cluster = await runningCluster(3, VERSION)
  await fill(cluster.addresses[0]!, cluster.client, DATABASE_MIB)
}, 1_200_000)
afterAll(() => cluster?.leave())

test('defrag handles a half-empty 600 MiB database under load, the leader last', async () => {
  // The disk is slow for a while after the database was written.
  const tool = `${etcdctl(cluster.lab, 1)} --command-timeout=120s`
  await cluster.lab.on(
    1,
    `for first in 1 2 3; do ${tool} del --prefix bench-fill/$first; done; ` +
      `rev=$(${tool} endpoint status -w json | grep -o '"revision":[0-9]*' | grep -o '[0-9]*'); ${tool} compact --physical "$rev"; ${tool} put small x`,
  )
  const before = await sizes()
  for (const size of before) expect(size).toBeGreaterThan(500 * MIB)
  const leader = cluster.name(await cluster.leaderNow())
  const watched = await watch(cluster, () => cluster.go(VERSION, { operation: 'defrag' }), {
    patienceMs: 30_000,
  })
  const { result, free, restarted } = watched
  passed(result)
  const after = await sizes()
  expect(brokenInvariants(watched)).toEqual([])
  expect([free.failed, restarted]).toEqual([[], []])
  for (const size of after) expect(size).toBeLessThan(0.6 * DATABASE_MIB * MIB)
  expect(result.report).toMatchObject({ defragmented: [{}, {}, { member: leader }] })
})
