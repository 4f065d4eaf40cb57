import { beforeAll, expect, onTestFinished, test } from 'vitest'
import { type AtWork, clusterAtWork } from '../support/cluster-at-work.js'
import { reportOf } from '../support/findings.js'
import { OLD, VERSION } from '../support/lab.js'
import { moveLeaderTo } from '../support/leader.js'
import { passed } from '../support/shape.js'

let cluster: AtWork
beforeAll(async () => {
  cluster = await clusterAtWork(3, OLD)
  return cluster.leave
})

test('an upload that fills a slow link causes neither a write gap nor a failed write', async () => {
  // The probe writes through the first member, whose link the upload fills. The others form the quorum.
  await moveLeaderTo(cluster, 2)
  await cluster.lab.command('slow', '1', '8mbit')
  onTestFinished(async () => void (await cluster.lab.command('slow', '1', '0')))
  const result = await cluster.go(VERSION, { snapshot: 'never' })
  passed(result)
  const { failed, longestMs, during } = reportOf(result).writeGap!
  expect(failed).toBe(0)
  expect(during?.phase === 'preparation' ? longestMs : 0).toBeLessThan(1000)
  expect(result.log).toMatch(/write gap was not measured for .* SSH connections were congested/)
})
