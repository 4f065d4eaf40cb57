import { describe, expect, it } from 'vitest'
import type { StatusEntry } from '../../src/cluster/status/answers.js'
import { compareSnapshotSource, comparisonOfSource } from '../../src/observe/snapshot-source.js'
import { type FakeMember, fakeMember, puts } from './key-store.fixture.js'

const same = (name: string, changed: Partial<StatusEntry> = {}) => fakeMember(name, puts(3), changed)
const other = (name: string, changed: Partial<StatusEntry> = {}) =>
  fakeMember(name, puts(3, 'other'), changed)
const down = (name: string): FakeMember => {
  const member = same(name)
  return { ...member, route: { ...member.route, run: () => Promise.reject(new Error('no answer')) } }
}

const compare = async (members: readonly FakeMember[], voters = 3) =>
  comparisonOfSource('b', await compareSnapshotSource('b', members, { voters, pauseMs: 0 }))

describe("the comparison of a snapshot's source", () => {
  it('covers every member, also the leader, and other releases', async () =>
    expect(await compare([same('a', { version: '3.6.15' }), same('b'), same('c')])).toEqual({
      kind: 'same',
      members: ['a', 'b', 'c'],
      keys: 3,
    }))

  it.each([
    ['has other data', other('a')],
    ['is down', down('a')],
    ['sees no leader', other('a', { leader: '' })],
    ['is a learner', other('a', { isLearner: true })],
    ['belongs to another cluster', other('a', { clusterId: 'c2' })],
    ['is the source under another URL', other('a', { memberId: 'b1' })],
  ])('does not count a member that %s', async (_, member) =>
    expect(await compare([member, same('b'), same('c')])).toMatchObject({
      kind: 'same',
      members: ['b', 'c'],
    }),
  )

  it.each<[string, FakeMember[], number, string]>([
    ['is alone', [same('b')], 1, 'there is no other member'],
    ['is the only known member', [same('b')], 3, 'no other member can be queried'],
    ['is down', [same('a'), down('b')], 3, 'b: no answer'],
    [
      'has no peer that serves',
      [down('a'), same('b'), same('c', { leader: '' })],
      3,
      'a: no answer; c sees no leader',
    ],
    ['is outvoted', [same('a'), other('b'), same('c')], 3, 'no other member agrees with it'],
  ])('has no result if the source %s', async (_, members, voters, reason) =>
    expect(await compare(members, voters)).toEqual({ kind: 'unknown', reason }),
  )
})
