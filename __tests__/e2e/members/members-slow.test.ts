/** @module-tag long */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { fill } from '../support/fill.js'
import { labCommand, VERSION } from '../support/lab.js'
import { etcdctl } from '../support/roll-faults.js'
import { attend } from '../support/roll-watch.js'
import { passed, shownLog } from '../support/shape.js'

const DATABASE_MIB = 1024
/**
 * Below the slowest disk speed that the action assumes, so the catch-up timeout expires before all data
 * arrives.
 */
const LINK = '16mbit'

let cluster: RunningCluster

beforeAll(async () => {
  cluster = await runningCluster(3, VERSION)
  await fill(cluster.addresses[0]!, cluster.client, DATABASE_MIB)
}, 1_200_000)
afterAll(() => cluster?.leave())

test('a new member stays a learner if its link is too slow for 1 GiB, and the next run promotes it', async () => {
  const { lab, addresses, client } = cluster
  const hosts = [...addresses, lab.hosts[3]!.address].join('\n')
  const asked = { hosts, 'allow-even-members': 'true', 'health-timeout': '10s', snapshot: 'never' }
  const learners = async (): Promise<number> =>
    (await lab.on(1, `${etcdctl(lab, 1)} member list`)).split('\n').filter((row) => row.endsWith('true'))
      .length
  // The link slows down only after the release was uploaded.
  const slow = `${labCommand(lab)} slow 4 ${LINK}`
  const seen = await attend(
    { addresses, client },
    async () => {
      const failed = await cluster.go(VERSION, { ...asked, 'before-member': slow })
      expect(failed.outputs['failure'], shownLog(failed)).toMatch(/did not catch up.*without a vote/s)
      expect(await learners()).toBe(1)
      await lab.command('slow', '4', '0')
      return cluster.go(VERSION, asked)
    },
    { answerMs: 10_000 },
  )
  passed(seen.result)
  expect(seen.free.failed, shownLog(seen.result)).toEqual([])
  expect(await learners()).toBe(0)
}, 1_800_000)
