import { beforeEach, describe, expect, test } from 'vitest'
import { brokenSafety, type Outside } from '../../invariants/outside.js'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { e2eLab, newestIn, VERSION } from '../support/lab.js'
import { base64, memberGateway } from '../support/member-gateway.js'
import { everyoneLeads, withOldMembers } from '../support/raft-members.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'
import { readBack } from '../support/writers.js'

/** Members all the time. A write that fails at both has failed beyond one retry. */
const STAY = [1, 2]
/** On a busy machine a slow answer does not tell that a member is down. */
const PATIENCE = { answerMs: 4000 }
/** A starting member of 3.6 reads its log in pieces of 1 MB: only a longer one shows what becomes of changes after the first piece. */
const BIG_WRITES = { count: 34, bytes: 50_000 }

let cluster: AtWork
let newest: string
/** Hosts of the members as they are now. */
let members: readonly number[]
let written: Outside['free']['acknowledged'][number][]

const addressOf = (host: number): string => cluster.lab.hosts[host - 1]!.address

/**
 * Makes the members those on `hosts`, under writes. Afterwards each works with exactly the members in the list, has all that was ever acknowledged, and can
 * lead.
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
      // First, as it tells why a run failed, or why members do not answer.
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

describe('members that were upgraded to 3.6 work with the members in the list', () => {
  beforeEach(async ({ skip }) => {
    newest = newestIn(await e2eLab())
    skip(newest === VERSION, 'there is no etcd 3.6 on this machine')
    cluster = await clusterAtWork(3, VERSION)
    members = cluster.hosts
    written = []
    return cluster.leave
  })

  test('after one was replaced, and after each of two rolls', async () => {
    await upgradeAndReplace()
    await roll(2)
  })

  test('after they have become five, and after each of four rolls', { tags: ['long'] }, async () => {
    await upgradeAndReplace()
    await step('grow to five', [1, 2, 3, 4, 5])
    await roll(4)
  })
})
