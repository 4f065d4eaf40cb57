import { describe, expect, it } from 'vitest'
import {
  checkEveryMemberAnswered,
  historiesByCluster,
  checkRevisionOrder,
  checkQuorum,
  checkWatch,
  reportsUnreadDatabase,
} from '../../campaign/checkers.js'
import { lostFiles } from '../../campaign/foreign-files.js'
import { blockingCounters } from '../../campaign/read-only-runs.js'
import { decode, encode } from '../../campaign/protobuf.js'
import { tally, upperBound } from '../../campaign/tally.js'

const at = (...revisions: bigint[]) => revisions.map((revision) => ({ key: `k${revision}`, revision }))

it('the revision checker requires increasing revisions, and allows gaps', () => {
  checkRevisionOrder('revision', at(1n, 2n, 1_000_000_002n))
  for (const all of [at(1n, 3n, 2n), at(1n, 1n)])
    expect(() => checkRevisionOrder('revision', all)).toThrow('not above')
})

it('a scheduled check must report an answer from every member', () => {
  const check = (report: unknown) => () => checkEveryMemberAnswered('health', { report, outputs: {} }, 2)
  const withIds = (...ids: string[]) => ({ verdict: { endpoints: ids.map((memberId) => ({ memberId })) } })
  expect(check(withIds('a', 'b'))).not.toThrow()
  expect(check(withIds('a', ''))).toThrow('health reached 1 of 2 members')
  const withRoles = (...roles: string[]) => ({ diagnosis: { members: roles.map((role) => ({ role })) } })
  expect(check(withRoles('leader', 'follower'))).not.toThrow()
  expect(check(withRoles('leader', 'unknown'))).toThrow('reached 1 of 2')
  for (const report of [undefined, { verdict: null }]) expect(check(report)).toThrow('reached 0 of 2')
})

it('the watch checker requires each event exactly once', async () => {
  await checkWatch({ watched: at(1n, 2n) }, ['k2'], 0)
  await expect(checkWatch({ watched: at(1n, 3n) }, ['k2'], 0)).rejects.toThrow('k2')
  await expect(checkWatch({ watched: at(1n, 2n, 2n) }, ['k2'], 0)).rejects.toThrow('out of order')
})

it('the campaign accepts a diagnosis without database details only if it lists them as not checked', () => {
  const reports = (diagnosis: object) => reportsUnreadDatabase({ report: { diagnosis } })
  expect(reports({ unchecked: ['what fills the database: etcd-1: the SSH connection is lost'] })).toBe(true)
  expect(reports({ unchecked: ['the metrics of etcd-1'] })).toBe(false)
  expect(reports({ database: {}, unchecked: [] })).toBe(false)
})

describe('the quorum checker', () => {
  const seen = (down: string, longestGapMs = 0) => ({ downTogether: new Set(down.split(' ')), longestGapMs })

  it('allows one member to be down at a time, plus hosts that join or leave', () => {
    checkQuorum(seen('1 2 3 1,4'), [1, 2, 3])
    checkQuorum(seen('1', 60_000), [1])
  })

  it.each([seen('1 1,3'), seen('1', 60_000)])('reports a lost quorum for %o', (one) =>
    expect(() => checkQuorum(one, [1, 2, 3])).toThrow('no fault explains it'),
  )
})

it('the history for the linearizability check is split by cluster ID, and keeps unacknowledged writes that were read later', () => {
  const [read, unread] = ['1', '2'].map((value) => ({ isWrite: true, value, begin: 0 }))
  const [old, restored] = [
    { isWrite: false, value: '1', begin: 1, end: 2, clusterId: 'a' },
    { isWrite: true, value: '2', begin: 3, end: 4, clusterId: 'b' },
  ]
  const failedRead = { isWrite: false, value: '1', begin: 0 }
  expect(historiesByCluster([read!, unread!, failedRead, old, restored])).toEqual([[old, read], [restored]])
})

it("the protobuf codec matches the examples in protobuf's encoding guide", () => {
  const bytes = Buffer.from('089601120774657374696e671a03089601', 'hex')
  expect(encode({ 1: 150n, 2: 'testing', 3: { 1: 150n } })).toEqual(bytes)
  const message = decode(bytes)
  expect([message.number(1), message.text(2), message.message(3).number(1)]).toEqual([150n, 'testing', 150n])
  expect(() => decode(bytes.subarray(0, 8))).toThrow('cut off')
})

describe('the summary of campaign results', () => {
  it.each([
    [0, 300, 0.00994],
    [1, 100, 0.04656],
    [5, 5, 1],
  ])(
    'gives the upper bound of the failure rate for %i violations in %i operations',
    (failures, operations, rate) => expect(upperBound(failures, operations)).toBeCloseTo(rate, 4),
  )

  const step = { release: '3.6.18', runs: 1, seconds: 5 }

  it('counts the version changes and the operations between stages, and lists what did not run', () => {
    const steps = [
      { ...step, operation: 'staged' },
      { ...step, operation: 'setting', isPaused: true },
      { ...step, operation: 'rollback', isPaused: true },
    ] as const
    const text = tally([{ product: 'new', seed: '1', outcomes: [{ chain: '1-1', form: 'own', steps }] }])
    expect(text).toContain('rollbacks and downgrades: 2. Other operations on a paused rollout: 1.')
    expect(text).toContain('Kinds of operation that did not run: renewal, identity, ')
  })

  it('keeps counting the failures of a bundle that has been fixed since', () => {
    const steps = [{ ...step, operation: 'grow' }] as const
    const faulty = [{ ...steps[0], fault: 'killed' }] as const
    const violation = { checker: 'watch', what: 'an event' } as const
    const text = tally([
      { product: 'old', seed: '1', outcomes: [{ chain: '1-1', form: 'own', steps, violation }] },
      { product: 'new', seed: '2', outcomes: [{ chain: '2-1', form: 'kubeasz', steps }] },
      { product: 'new', seed: '3', outcomes: [{ chain: '3-1', form: 'own', steps: faulty }] },
    ])
    expect(text.match(/(?:Adopted clusters|Operations|With a fault|Failures): \d+/g)?.join(', ')).toBe(
      'Adopted clusters: 1, Operations: 3, With a fault: 1, Failures: 1',
    )
    expect(text).toContain('- chain 1-1, step 1: an event')
    expect(text).toContain('| old | 1 | 1 | 1 |\n| new | 2, 3 | 2 | 0 |')
  })
})

describe('the checker of foreign files', () => {
  const lostWith = (now: Record<string, string>) =>
    lostFiles(new Map([['/etc/etcd/ca.pem', 'a']]), new Map(Object.entries(now)))

  it.each([
    {},
    { '/etc/etcd/ca.pem': 'b' },
    { '/etc/other/ca.pem': 'a' },
    { '/etc/etcd/ca.pem.replaced': 'b' },
  ])('reports a file that was deleted or overwritten: %o', (now) =>
    expect(lostWith(now)).toEqual(['/etc/etcd/ca.pem']),
  )

  it.each(['/etc/etcd/ca.pem', '/etc/etcd/ca.pem.replaced', '/var/lib/etcd-deploy/etcd/replaced/ca.pem'])(
    'accepts a file that is kept as %s',
    (path) => expect(lostWith({ [path]: 'a' })).toEqual([]),
  )
})

it('the checker of stalled clients does not pass if a member lacks a counter', () =>
  expect(() => blockingCounters('process_start_time_seconds 1.7e+09\n')).toThrow('did not report'))
