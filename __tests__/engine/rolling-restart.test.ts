import { describe, expect, it } from 'vitest'
import { DIVERGED_NEXT } from '../../src/cluster/status/divergence.js'
import type { ClusterDriver } from '../../src/engine/driver.js'
import { Failure } from '../../src/failure.js'
import { mentioning } from '../plan/findings.js'
import { defaultAdvice, failureOf, missingLink, setUp, withoutLink } from './rolling.fixture.js'

const step = (member: string) => ['hook-before', `arm ${member}`, `swap ${member}`, `restart ${member}`]
const end = (member: string) => [`disarm ${member}`, 'hook-after']
const thirdDiffers: ClusterDriver['compareData'] = async () => ({
  divergence: {
    shownBy: 'hashes',
    sides: [
      { members: ['etcd-3'], holds: 'hashes to 8' },
      { members: ['etcd-1', 'etcd-2'], holds: 'hash to 7' },
    ],
  },
})

describe('a rolling change', () => {
  it('restarts followers in order, then transfers leadership to an updated member and restarts the old leader', async () => {
    const { go, calls } = setUp(['good', 'good', 'good'])
    expect(await go()).toEqual({ rolled: ['etcd-2', 'etcd-3', 'etcd-1'], reverted: undefined, untouched: [] })
    expect(calls()).toEqual([
      'compareData',
      ...step('etcd-2'),
      ...end('etcd-2'),
      ...step('etcd-3'),
      ...end('etcd-3'),
      'hook-before',
      'moveLeader etcd-1',
      ...step('etcd-1').slice(1),
      ...end('etcd-1'),
      'compareData',
    ])
  })

  const words = (ended: string, fatalMessage: string) => ({
    readExitReason: () => Promise.resolve({ ended, fatalMessage }),
  })

  it('reports the error with which etcd exited on a failed member', async () => {
    const { go } = setUp(['good', 'good', 'no-start'])
    const failure = await failureOf(go(words('exited with status 1', 'listen tcp: address already in use')))
    expect(failure.facts).toMatchObject({
      where: 'etcd-3',
      why: 'etcd exited with status 1 (listen tcp: address already in use)',
      state: mentioning('3.5.16'),
    })
    expect(failure.result.reverted).toBe('etcd-3')
    // The journal was shown at the failure. After the rollback, the member is healthy and its journal is of
    // no use.
    expect(failure.facts.member).toBeUndefined()
  })

  it('reports the last log message of a member that never finishes starting', async () => {
    const { go, cluster } = setUp(['good', 'good', 'good'])
    cluster.hosts[2]!.staged = { ...cluster.hosts[2]!.staged, startMs: 600_000 }
    const { facts } = await failureOf(go(words('', 'x509: unknown authority')))
    expect(facts).toMatchObject({
      what: mentioning('20 s'),
      why: mentioning('activating/start', 'x509: unknown authority'),
    })
  })

  it('reports the systemd state if the exit reason cannot be read from the host', async () => {
    const { go } = setUp(['good', 'good', 'no-start'])
    const lost = { readExitReason: () => Promise.reject(new Failure({ what: 'the connection was lost' })) }
    const { facts, result } = await failureOf(go(lost))
    expect(facts).toMatchObject({
      why: expect.stringMatching(/exited.*activating\/auto-restart$/),
      state: mentioning('3.5.16'),
    })
    expect(result.reverted).toBe('etcd-3')
  })

  it('does not read the exit reason of a member that failed before its restart', async () => {
    const { go } = setUp(['good', 'good', 'good'])
    const swap = () => Promise.reject(new Failure({ what: 'cannot swap', why: 'no' }))
    const readExitReason = () => Promise.reject(new Error('asked in vain'))
    const failure = await failureOf(go({ swapFiles: swap, readExitReason: readExitReason }))
    expect(failure.facts.what).toMatchInlineSnapshot(`"its new files could not be put in place"`)
    expect(failure.facts.member).toBe('etcd-2')
  })

  it('reports a member that is still unhealthy after its rollback', async () => {
    const { go, run, cluster } = setUp(['good', 'good', 'no-start'])
    const revert = async (member: string) => {
      await run.driver.rollBack(member)
      cluster.takeDown(cluster.hosts[2]!, 'other', true)
      cluster.hosts[2]!.activeState = 'failed'
    }
    const failure = await failureOf(
      go({ rollBack: revert, ...words('exited with status 1', 'no space left on device') }),
    )
    expect(failure.facts.state).toEqual(
      mentioning('still not healthy', 'exited with status 1 (no space left on device)'),
    )
    expect(failure.result).toEqual({ rolled: ['etcd-2'], reverted: 'etcd-3', untouched: ['etcd-1'] })
  })

  it('rolls back a failed member, reports its state, and touches no further member', async () => {
    const { go, calls, cluster } = setUp(['good', 'good', 'no-start'])
    const failure = await failureOf(go())
    expect(failure.facts).toMatchObject({
      where: 'etcd-3',
      why: mentioning('exited', 'activating/auto-restart'),
      state: mentioning('3.5.16', 'etcd-2', 'etcd-1'),
      next: defaultAdvice(),
    })
    expect(failure.facts.what).toMatchInlineSnapshot(`"etcd-3 did not become healthy after its restart"`)
    expect(failure.facts.state?.split('; ')[0]).toMatchInlineSnapshot(
      `"it was rolled back and is healthy with 3.5.16"`,
    )
    expect(failure.result).toEqual({ rolled: ['etcd-2'], reverted: 'etcd-3', untouched: ['etcd-1'] })
    expect(calls().slice(-2)).toEqual(['revert etcd-3', 'audit etcd-3'])
    expect(cluster.hosts.map((host) => cluster.isHealthy(host))).toEqual([true, true, true])
  })

  it('leaves a member untouched whose before-member fails', async () => {
    const { go, calls } = setUp(['good', 'good', 'good'])
    const hook = () => Promise.reject(new Failure({ what: 'exit status 1' }))
    const failure = await failureOf(go({ runHook: hook }))
    expect(failure.facts).toMatchObject({
      where: 'etcd-2',
      what: mentioning('before-member'),
      why: 'exit status 1',
    })
    expect(failure.result).toEqual({
      rolled: [],
      reverted: undefined,
      untouched: ['etcd-1', 'etcd-2', 'etcd-3'],
    })
    expect(calls()).toEqual(['compareData'])
  })

  it('does not touch a leader whose leadership transfer fails', async () => {
    const { go, calls } = setUp(['good', 'good', 'good'])
    const moveLeader = () => Promise.reject(new Failure({ what: 'leader transfer took too long' }))
    const failure = await failureOf(go({ moveLeader }))
    expect(failure.facts).toMatchObject({ where: 'etcd-1', why: 'leader transfer took too long' })
    expect(failure.facts.what).toMatchInlineSnapshot(
      `"leadership could not be transferred away from it before its restart"`,
    )
    expect(failure.result).toEqual({
      rolled: ['etcd-2', 'etcd-3'],
      reverted: undefined,
      untouched: ['etcd-1'],
    })
    expect(calls()).not.toContain('arm etcd-1')
  })

  it('stops at the next safe point after a write gap that is too long', async () => {
    const { go } = setUp(['good', 'good', 'good'])
    let looks = 0
    const writeGap = () => ({ longestMs: looks++ === 0 ? 10 : 1_500, failed: 0 })
    const failure = await failureOf(go({ writeGap }, { maxWriteGapMs: 1_000 }))
    expect(failure.facts.what).toEqual(mentioning('1.5 s', 'max-write-gap', '1.0 s'))
    expect(failure.facts.what).toMatchInlineSnapshot(
      `"writes stopped for 1.5 s, longer than max-write-gap allows (1.0 s)"`,
    )
    expect(failure.result).toEqual({
      rolled: ['etcd-2'],
      reverted: undefined,
      untouched: ['etcd-1', 'etcd-3'],
    })
  })

  it('stops before any change if the data hashes of the members differ', async () => {
    const { go, calls } = setUp(['good', 'good', 'good'])
    const failure = await failureOf(go({ compareData: thirdDiffers }))
    expect(failure.facts.why).toMatchInlineSnapshot(
      `"the members hold different data: etcd-3 hashes to 8, etcd-1 and etcd-2 hash to 7"`,
    )
    expect(failure.facts.what).toMatchInlineSnapshot(
      `"could not verify that the members have the same data before the rolling restart"`,
    )
    expect(calls()).toEqual([])
  })

  it('stops before any change if the comparison of the data did not cover every member', async () => {
    const { go, calls } = setUp(['good', 'good', 'good'])
    const { facts } = await failureOf(go({ compareData: async () => ({ matching: ['etcd-1', 'etcd-2'] }) }))
    expect(facts.why).toBe('etcd-3: it has no status')
    expect(calls()).toEqual([])
  })

  it('compares the data of a repaired member before it restarts any healthy member', async () => {
    const { go, calls, cluster } = setUp(['good', 'good', 'good'], '3.5.16')
    cluster.takeDown(cluster.hosts[2]!, 'other', true)
    const failure = await failureOf(go({ compareData: thirdDiffers }))
    expect(failure.facts).toMatchObject({
      what: mentioning('etcd-2'),
      why: mentioning('etcd-3 hashes to 8'),
      next: mentioning(DIVERGED_NEXT),
    })
    expect(failure.result).toMatchObject({ rolled: ['etcd-3'], untouched: ['etcd-1', 'etcd-2'] })
    expect(calls().filter((call) => call.startsWith('restart'))).toEqual(['restart etcd-3'])
  })

  it('stops, but keeps the repair of a member that was down, if a peer link then turns out to be missing', async () => {
    const { go, calls, run, cluster } = setUp(['good', 'good', 'good'])
    const [first, , third] = cluster.hosts
    cluster.takeDown(third!, 'other', true)
    const failure = await failureOf(go({ observe: withoutLink(run.driver, first!.name, third!.memberId) }))
    expect(failure.facts).toMatchObject({ where: 'etcd-1', why: missingLink('etcd-3') })
    expect(failure.facts.what).toMatchInlineSnapshot(
      `"the cluster is not healthy after etcd-3 was updated (etcd-3 itself is healthy)"`,
    )
    expect(failure.result).toEqual({
      rolled: ['etcd-3'],
      reverted: undefined,
      untouched: ['etcd-1', 'etcd-2'],
    })
    expect(calls()).not.toContain('revert etcd-3')
    expect(third!.files.id).toBe('new')
  })

  it('rolls back a previously healthy member that lacks a peer link after its restart', async () => {
    const { go, run, cluster } = setUp(['good', 'good', 'good'])
    const [first, second] = cluster.hosts
    const observe = async () =>
      second!.files.id === 'old'
        ? run.driver.observe()
        : withoutLink(run.driver, first!.name, second!.memberId)()
    const failure = await failureOf(go({ observe }, { soakMs: 0 }))
    expect(failure.facts).toMatchObject({ where: 'etcd-2', why: missingLink('etcd-2') })
    expect(failure.facts.why).toMatch(/^etcd-1: /)
    expect(failure.result.reverted).toBe('etcd-2')
  })

  it.each([
    ['1 member', ['good'], ['etcd-1']],
    ['2 members', ['good', 'good'], ['etcd-2', 'etcd-1']],
  ] as const)('requires allow-downtime for a cluster of %s', async (size, builds, order) => {
    const { go, calls } = setUp(builds)
    const { facts } = await failureOf(go())
    expect(facts.next).toContain('allow-downtime')
    expect(facts.what).toBe(`a cluster of ${size} accepts no writes while one restarts`)
    expect(calls()).toEqual([])
    const { go: allowed } = setUp(builds)
    expect((await allowed({}, { allowDowntime: true })).rolled).toEqual(order)
  })

  it('finishes the current member after a cancel if there is enough time, and starts no other', async () => {
    const { goUntil, calls } = setUp(['good', 'good', 'good'])
    const failure = await goUntil('restart')
    expect(failure.cancelled).toBe(true)
    expect(failure.facts).toMatchObject({ what: mentioning('cancelled'), next: defaultAdvice(true) })
    expect(failure.result).toMatchObject({ rolled: ['etcd-2'], untouched: ['etcd-1', 'etcd-3'] })
    expect(calls()).toContain('disarm etcd-2')
  })

  it('swaps no files if the cancel arrives while the rollback timer is being armed', async () => {
    const { goUntil, calls, cluster } = setUp(['good', 'good', 'good'])
    const failure = await goUntil('startRollbackTimer')
    expect(failure.cancelled).toBe(true)
    expect(failure.result.reverted).toBe('etcd-2')
    expect(calls()).toEqual(['compareData', 'hook-before', 'arm etcd-2', 'revert etcd-2', 'audit etcd-2'])
    expect(cluster.hosts[1]!.files.id).toBe('old')
  })

  it('rolls back the current member if a cancel leaves too little time to finish it', async () => {
    const { goUntil, calls, cluster } = setUp(['good', 'good', 'good'])
    const failure = await goUntil('restart', { soakMs: 10_000 })
    expect(failure.cancelled).toBe(true)
    expect(failure.result.reverted).toBe('etcd-2')
    expect(calls()).toContain('revert etcd-2')
    expect(cluster.hosts[1]!.files.id).toBe('old')
  })

  it("reports when the host's rollback timer will fire if the rollback fails", async () => {
    const { go } = setUp(['good', 'no-start', 'good'])
    const revert = () => Promise.reject(new Failure({ what: 'the connection is lost' }))
    const failure = await failureOf(go({ rollBack: revert }))
    expect(failure.message).toMatch(
      /could not be rolled back \(the connection is lost\); its host rolls it back automatically within 1 min \d+ s/,
    )
    expect(failure.result.reverted).toBeUndefined()
  })

  it('does not roll back the last member of a minor upgrade, because the cluster version has risen', async () => {
    const { go, calls, cluster } = setUp(['crashes', 'good', 'good'], '3.6.14')
    const failure = await failureOf(go({}, { soakMs: 10_000 }))
    expect(failure.message).toMatch(
      /^etcd-1 did not stay healthy: .*it was not rolled back and stays on 3\.6\.14: the cluster moves to 3\.6 once/,
    )
    expect(calls()).not.toContain('revert etcd-1')
    expect(cluster.hosts[0]!.files.id).toBe('new')
  })
})
