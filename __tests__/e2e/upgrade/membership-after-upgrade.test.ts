import { beforeEach, describe, expect, test } from 'vitest'
import { brokenSafety, type Outside } from '../../invariants/outside.js'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { e2eLab, newestIn, VERSION } from '../support/lab.js'
import { base64, memberGateway } from '../support/member-gateway.js'
import { everyoneLeads, withOldMembers } from '../support/raft-members.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'
import { readBack } from '../support/writers.js'

/** The hosts that are members throughout. A write that fails on both has failed despite a retry. */
const STAY = [1, 2]
/** On a busy machine, a slow answer does not mean that a member is down. */
const PATIENCE = { answerMs: 4000 }
/**
 * A starting 3.6 member reads its log in 1 MB batches. Only a longer log shows what happens to membership
 * changes after the first batch.
 */
const BIG_WRITES = { count: 34, bytes: 50_000 }

let cluster: RunningCluster
let newest: string
/** The hosts of the current members. */
let members: readonly number[]
let written: Outside['free']['acknowledged'][number][]

const addressOf = (host: number): string => cluster.lab.hosts[host - 1]!.address

/**
 * Changes the membership to `hosts` under writes. Afterwards each member's raft configuration must match the
 * member list, and each must have every acknowledged write and be able to lead.
 */
const step = async (
  what: string,
  hosts: readonly number[],
  more: Readonly<Record<string, string>> = {},
): Promise<void> => {
  const leave = members.filter((host) => !hosts.includes(host)).map((host) => `${addressOf(host)} leave`)
  const lines = [...hosts.map(addressOf), ...leave].join('\n')
  const { client } = cluster
  const seen = await attend(
    { addresses: STAY.map(addressOf), client },
    async () => {
      const result = await cluster.go(newest, { hosts: lines, ...more })
      // Checked first, because it explains why a run failed or why members do not answer.
      expect(await withOldMembers(cluster.lab, hosts), `${what}\n${shownLog(result)}`).toEqual([])
      return result
    },
    PATIENCE,
  )
  members = hosts
  const { result, free } = seen
  passed(result)
  expect(free.failed, what).toEqual([])
  written.push(...free.acknowledged)
  const kept = await Promise.all(members.map((host) => readBack(addressOf(host), client, 'writers/')))
  expect(brokenSafety({ ...seen, free: { ...free, acknowledged: written }, kept }), what).toEqual([])
  await everyoneLeads(cluster.lab, members, client)
}

const upgradeAndReplace = async (): Promise<void> => {
  await step('upgrade', members)
  const { ask, close } = memberGateway(addressOf(1), cluster.client, { timeoutMs: 20_000 })
  const value = base64('x'.repeat(BIG_WRITES.bytes))
  for (let count = 0; count < BIG_WRITES.count; count++)
    await ask('/v3/kv/put', { key: base64('big'), value })
  close()
  await step('replace a host', [1, 2, 4])
}

const roll = async (times: number): Promise<void> => {
  for (let turn = 1; turn <= times; turn++)
    await step(`roll ${turn}`, members, { 'etcd-args': `--max-wals=${10 + turn}` })
}

describe("after an upgrade to 3.6, each member's raft configuration matches the member list", () => {
  beforeEach(async ({ skip }) => {
    newest = newestIn(await e2eLab())
    skip(newest === VERSION, 'there is no etcd 3.6 on this machine')
    cluster = await runningCluster(3, VERSION)
    members = cluster.hosts
    written = []
    return cluster.leave
  })

  test('after a replacement and each of two rolling restarts', async () => {
    await upgradeAndReplace()
    await roll(2)
  })

  test('after growing to five members and each of four rolling restarts', { tags: ['long'] }, async () => {
    await upgradeAndReplace()
    await step('grow to five', [1, 2, 3, 4, 5])
    await roll(4)
  })
})
