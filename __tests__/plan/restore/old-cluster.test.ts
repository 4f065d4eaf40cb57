import { expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { asksForSameRestore, identityFindings, oldRevision } from '../../../src/plan/restore/old-cluster.js'
import { planRestore, preflightFindings, stateBeforeRestore } from '../../../src/plan/restore/restore.js'
import { planResumedRestore } from '../../../src/plan/restore/resume.js'
import * as w from '../fixtures.js'
import { findingsIn, interrupted, OLD_ID, proven, record, situation, snapshot } from './fixtures.js'

it('a restore is refused if a single host holds the data of another cluster', () => {
  const found = situation({ first: { dataIdentity: { clusterId: 'def', memberId: 'a1' } } })
  const running = { ...found, observed: { ...found.observed, cluster: w.cluster } }
  expect(identityFindings(running)).toMatchObject([
    { kind: 'several-clusters', problem: expect.stringContaining('cluster def') },
  ])
})

it('a restore from another snapshot is not the recorded restore', () => {
  expect(asksForSameRestore(situation(), record('begun'))).toBe(true)
  expect(asksForSameRestore({ ...situation(), restoreFromKey: 'other.db' }, record('begun'))).toBe(false)
})

it("the old cluster's revision includes the data of stopped members", () => {
  const found = situation()
  const offlineData = [
    { member: w.names[0]!, of: { clusterId: OLD_ID, memberId: 'a1' }, members: [], revision: '987654' },
  ]
  expect(oldRevision({ ...found, observed: { ...found.observed, offlineData } })).toBe('987654')
})

it.each<[string, Partial<HostObserved>]>([
  ['data whose cluster ID is unreadable', { hasMemberData: true }],
  ['an etcd that runs on deleted files', { process: w.runningHost(w.members[0]!).process }],
])('a restore needs confirm if one host has %s', (_, first) => {
  expect(identityFindings(situation({ all: w.bareHost, first, confirm: '' }))).toMatchObject([
    { kind: 'confirm-missing' },
  ])
})

it('a restore is refused while a member that is not in hosts still answers', () => {
  const outsiders = [{ ...w.cluster.members[0]!, name: 'a', isReachable: true, ranOnHosts: false }]
  expect(findingsIn(planRestore(situation(), { ...proven, outsiders }, w.now))).toMatchObject([
    { kind: 'unlisted-member-answers' },
  ])
})

it('a restore is refused before it begins if the release cannot read the snapshot', () => {
  expect(preflightFindings(situation(), { ...snapshot, minor: '3.4' }, w.now)).toMatchObject([
    { kind: 'snapshot-too-old' },
  ])
})

it('a committed restore is not finished with another choice for its leases', () => {
  const seen = interrupted(['committed'])
  const plan = planResumedRestore(
    { ...seen, restoreRequest: { ...seen.restoreRequest, leases: 'revoke' } },
    record('committed'),
    w.now,
  )
  expect(findingsIn(plan)).toMatchObject([{ kind: 'restore-has-other-inputs' }])
})

it.each([
  ['active', true],
  ['activating', true],
  ['inactive', false],
  ['failed', false],
])('a restore records that the rollback must start a member that is %s: %s', (activeState, wasRunning) => {
  const seen = situation({ all: w.butService(w.runningHost, { activeState }) })
  expect(stateBeforeRestore(seen, w.names[0]!, { token: 'new', now: w.now })).toMatchObject({ wasRunning })
})
