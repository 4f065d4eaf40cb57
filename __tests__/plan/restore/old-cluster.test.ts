import { expect, it } from 'vitest'
import { asksForSameRestore, identityFindings, oldRevision } from '../../../src/plan/restore/old-cluster.js'
import * as w from '../fixtures.js'
import { OLD_ID, record, situation } from './fixtures.js'

it('a restore is refused if a single host holds the data of another cluster', () => {
  const found = situation({ first: { dataOf: { clusterId: 'def', memberId: 'a1' } } })
  const running = { ...found, observed: { ...found.observed, cluster: w.cluster } }
  expect(identityFindings(running)).toMatchObject([
    { kind: 'several-clusters', problem: expect.stringContaining('cluster def') },
  ])
})

it('a restore from another snapshot is not the recorded restore', () => {
  expect(asksForSameRestore(situation(), record('begun'))).toBe(true)
  expect(asksForSameRestore({ ...situation(), from: 'other.db' }, record('begun'))).toBe(false)
})

it("the old cluster's revision includes the data of stopped members", () => {
  const found = situation()
  const offlineData = [
    { member: w.names[0]!, of: { clusterId: OLD_ID, memberId: 'a1' }, members: [], revision: '987654' },
  ]
  expect(oldRevision({ ...found, observed: { ...found.observed, offlineData } })).toBe('987654')
})
