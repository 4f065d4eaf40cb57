import { describe, expect, it } from 'vitest'
import { ONE_RANGE_BYTES } from '../../src/cluster/keys/ranges.js'
import type { Observed } from '../../src/cluster/observed.js'
import type { StatusEntry } from '../../src/cluster/status/answers.js'
import { type DataCompared, describeDivergence } from '../../src/cluster/status/divergence.js'
import { checkData, compareAllKeys, observedComparison } from '../../src/observe/data.js'
import { memberAt } from '../pki/members.js'
import { bareHost, cluster, convergedState, names } from '../plan/fixtures.js'
import { COMPACTED, type FakeMember, fakeMember, puts } from './key-store.fixture.js'

const LARGE = { dbSize: ONE_RANGE_BYTES + 1, dbSizeInUse: ONE_RANGE_BYTES + 1 }
const ALL = ['a', 'b', 'c']

type Three = [FakeMember, FakeMember, FakeMember]
const three = (keys: number, changed: Partial<StatusEntry> = {}): Three =>
  ALL.map((name) => fakeMember(name, puts(keys), changed)) as Three

const textOf = ({ divergence, unknown }: DataCompared) =>
  divergence ? describeDivergence(divergence) : unknown
const check = (members: readonly FakeMember[]) => checkData(members, 0)
const compareAll = (members: readonly FakeMember[]) => compareAllKeys(members, { pauseMs: 0 })

/** Makes a member return these errors, one for each read, before it answers. */
const failing = (member: FakeMember, ...errors: string[]): void => {
  member.onRead = () => errors.shift()
}

describe("a routine check of the members' data", () => {
  it('reads all keys of a small database in one request, at the newest revision of any member', async () => {
    const [a, , c] = three(50)
    const lagging = fakeMember('b', puts(50), { revision: '49', raftAppliedIndex: '49' })
    expect(await check([a, lagging, c])).toEqual({ matching: ALL, keys: 50 })
    expect(lagging.requests).toEqual(['get ~..~ at 51'])
  })

  it('goes by the size in use', async () =>
    expect(await check(three(5, { ...LARGE, dbSizeInUse: 1000 }))).toEqual({ matching: ALL, keys: 5 }))

  it('finds a changed value in a small database, and reveals neither key nor value', async () => {
    const members = three(50)
    members[2].history[7] = ['key000007', 'other']
    expect(textOf(await check(members))).toBe(
      'a and b have one version of the keys at revision 51, c has another',
    )
  })

  it('reads one key of a large, idle database, and reports that it compared only a part', async () => {
    const members = three(50, LARGE)
    expect(await check(members)).toEqual({ matching: ALL, isPartial: true })
    expect(members[0].requests).toEqual(['get health..health~ at 51'])
  })

  it('compares the newest change of a large, busy database', async () => {
    const members = three(50, LARGE)
    for (const { history } of members) history.push(...puts(3, 'new'))
    expect(await check(members)).toEqual({ matching: ALL, isPartial: true })
    expect(members[0].requests.at(-1)).toBe('watch 54')
  })

  describe.each([
    ['small', {}],
    ['large', LARGE],
  ])('of a %s database', (_, size) => {
    const withSkippedWrites = (): Three => {
      const [a, b] = three(50, size)
      return [a, b, fakeMember('c', puts(42), size)]
    }

    it('finds a member that has skipped writes, although its status only seems to lag', async () =>
      expect(textOf(await check(withSkippedWrites()))).toBe(
        'c has applied the whole log without reaching revision 51, a and b have reached it',
      ))

    it("finds that member after clients have written past the others' revision", async () => {
      const members = withSkippedWrites()
      for (const { history } of members) history.push(...puts(20, 'new'))
      expect(textOf(await check(members))).toMatch(/^a and b have one version .*, c has another$/)
    })

    it('reports different revisions at one index without reading a key', async () => {
      const [a, b] = three(50, size)
      const c = fakeMember('c', puts(45), { ...size, raftAppliedIndex: '51' })
      expect(textOf(await check([a, b, c]))).toBe(
        'b and a are at revision 51 after 51 entries of the log, c is at revision 46 after 51 entries of the log',
      )
      expect(new Set(c.requests)).toEqual(new Set(['status']))
    })

    it('passes if each request comes after a write and a compaction', async () => {
      const members = three(50, size)
      members[0].onRead = () => {
        for (const member of members) member.compacted = member.history.push(['busy', 'value']) - 1
      }
      members[0].onRead('')
      members[0].onRead('')
      members[0].onRead('')
      expect(await check(members)).toMatchObject({ matching: ALL })
    })

    it('does not retry for a user who may not read every key, and does not warn', async () => {
      const members = three(5, size)
      for (const member of members) member.onRead = () => 'etcdserver: permission denied'
      expect(await check(members)).toEqual({ unknown: 'a: etcdserver: permission denied' })
      expect(members[0].requests).toHaveLength(1)
    })
  })

  it('does not take a change that a compaction has partly removed for a difference', async () => {
    const members = three(50, LARGE)
    for (const member of members) member.compacted = member.history.push(['deleted', '']) + 1
    members[0].onRead = (request) => {
      if (request.startsWith('watch')) members[2].history[50] = ['deleted', 'partly']
    }
    expect(await check(members)).toEqual({ matching: ALL, isPartial: true })
  })

  it('reports a member with entries that the leader does not have', async () => {
    const leader = fakeMember('a', puts(5), { raftIndex: '6' })
    expect(textOf(await check([leader, fakeMember('b', puts(9))]))).toBe(
      'b has applied 10 entries of the log, a is the leader and has only 6 of them',
    )
  })

  it.each<[string, Partial<StatusEntry>, string]>([
    ['a learner', { isLearner: true }, 'fewer than two voters answer at the checked URLs'],
    ['a member of another cluster', { clusterId: 'c2' }, 'they belong to different clusters'],
    ['the answer of an unexpected member', { memberId: 'f1' }, 'b: another member answers at its URL'],
  ])('does not compare %s', async (_, changed, unknown) =>
    expect(await check([fakeMember('a', puts(1)), fakeMember('b', puts(1, 'other'), changed)])).toEqual({
      unknown,
    }),
  )
})

describe('the comparison of all keys', () => {
  it('reads a large database in closed ranges that cover every key once', async () => {
    const members = three(160, LARGE)
    expect(await compareAll(members)).toEqual({ matching: ALL, keys: 160 })
    expect(members[0].requests).toEqual([
      'get ~..key000063 at 161',
      'get key000063..key000127 at 161',
      'get key000127..~ at 161',
    ])
  })

  it('continues after a full page', async () => {
    const members = three(10_001)
    members[1].history[10_000] = ['key010000', 'other']
    expect(textOf(await compareAll(members))).toMatch(/b has another/)
    expect(members[0].requests).toEqual(['get ~..~ at 10002', 'get key009999~..~ at 10002'])
  })

  it('finds no majority if two members are damaged in different ranges', async () => {
    const members = three(160, LARGE)
    members[0].history[1] = ['key000001', 'other']
    members[1].history[159] = ['key000159', 'other']
    const { divergence } = await compareAll(members)
    expect(divergence?.sides.map((side) => side.members)).toEqual([['a'], ['b'], ['c']])
  })

  it('continues at a newer revision after a compaction, and still finds a difference', async () => {
    const members = three(160, LARGE)
    members[2].history[159] = ['key000159', 'other']
    members[0].onRead = (request) => {
      if (request !== 'get key000063..key000127 at 161') return
      for (const member of members) member.compacted = member.history.push(['busy', 'value']) + 1
    }
    expect(textOf(await compareAll(members))).toBe(
      'a and b have one version of the keys at revision 162, c has another',
    )
  })

  it('gives up without a warning if compactions always overtake it', async () => {
    const members = three(5)
    for (const member of members) member.onRead = () => COMPACTED
    expect(await compareAll(members)).toEqual({ unknown: `a: ${COMPACTED}` })
  })

  it('retries a failed read', async () => {
    const members = three(5)
    failing(members[1], 'etcdserver: leader changed', 'etcdserver: invalid auth token')
    expect(await compareAll(members)).toEqual({ matching: ALL, keys: 5 })
  })

  it('leaves out a member that keeps failing, and reports it', async () => {
    const members = three(160, LARGE)
    failing(members[1], 'lost', 'lost', 'lost')
    expect(await compareAll(members)).toEqual({
      matching: ['a', 'c'],
      keys: 160,
      unread: 'b: lost',
      isUnexpected: true,
    })
    expect(members[1].requests).toHaveLength(3)
  })

  it("needs one member's sample, and reads no key of a large database without any", async () => {
    const unreadable = { sample: () => Promise.reject(new Error('the file is gone')) }
    const [a, b] = three(160, LARGE)
    expect(
      await compareAll([
        { ...a, ...unreadable },
        { ...b, ...unreadable },
      ]),
    ).toEqual({
      unknown: 'the file is gone',
      isUnexpected: true,
    })
    expect(a.requests).toEqual([])
    expect(await compareAll([{ ...a, ...unreadable }, b])).toMatchObject({ keys: 160 })
  })

  it('stops at a cancel', async () => {
    const [members, controller] = [three(160, LARGE), new AbortController()]
    members[0].onRead = () => controller.abort(new Error('canceled'))
    await expect(compareAllKeys(members, { signal: controller.signal })).rejects.toThrow('canceled')
    expect(members[0].requests).toHaveLength(1)
  })
})

const statuses = names.map((member) => ({ member, version: '3.5.30', storageVersion: '', isLeader: false }))
const dataCompared = { matching: names }
const seen: Observed = { ...convergedState, cluster: { ...cluster, statuses, dataCompared } }

describe("reusing an earlier comparison of the members' data", () => {
  it('returns the data comparison if all members were queried, whatever other hosts exist', () => {
    expect(observedComparison(seen)).toEqual(dataCompared)
    const left = bareHost(memberAt('10.0.0.4'))
    expect(observedComparison({ ...seen, hosts: [...seen.hosts, left] })).toEqual(dataCompared)
    expect(observedComparison({ ...seen, cluster: { ...cluster, statuses } })).toBeUndefined()
  })

  it('returns nothing if a member was not queried', () => {
    expect(
      observedComparison({ ...seen, cluster: { ...cluster, statuses: statuses.slice(1) } }),
    ).toBeUndefined()
    expect(
      observedComparison({ ...seen, silentMembers: [{ member: names[0]!, reason: 'no answer' }] }),
    ).toBeUndefined()
    const elsewhere = [{ member: names[0]!, clusterId: 'b' }]
    expect(observedComparison({ ...seen, cluster: { ...cluster, statuses, elsewhere } })).toBeUndefined()
    expect(observedComparison({ ...seen, cluster: undefined })).toBeUndefined()
  })
})
