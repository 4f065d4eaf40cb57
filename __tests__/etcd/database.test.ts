import { describe, expect, it } from 'vitest'
import { isDowngradeEnabledIn, knownMembers } from '../../src/etcd/storage/database.js'
import { pagesIn } from './database-pages.js'
import { GROWN, RESTORED } from './database.fixture.js'

const [FIRST, SECOND, THIRD] = ['b5cca16a9b2850d0', '24753e86c96d610d', 'a316bb7cfa2b15ef'] as const
const at = (id: string, name: string, port: number, isLearner = false) => ({
  id,
  name,
  isLearner,
  peerUrls: [`http://127.0.0.1:${port}`],
  clientUrls: [],
})
const byId = (one: { id: string }, other: { id: string }): number => (one.id < other.id ? -1 : 1)

describe('members that a database knows', () => {
  it('vote as raft has it, where etcd 3.5.16 left them as learners without a name', () => {
    const { rows, members, perhaps } = knownMembers(pagesIn(GROWN), FIRST)
    expect([...rows].sort(byId)).toEqual([
      at(SECOND, '', 29102, true),
      at(THIRD, '', 29103, true),
      at(FIRST, 'etcd-1', 29101),
    ])
    // They were up, or they would not vote.
    expect([...members].sort(byId)).toEqual([
      at(SECOND, '127.0.0.1', 29102),
      at(THIRD, '127.0.0.1', 29103),
      at(FIRST, 'etcd-1', 29101),
    ])
    expect(perhaps).toEqual([])
  })

  it('are at the peer URLs that the log gave them last, but not at those of another member', () => {
    const moves = [at(SECOND, '', 1), at(SECOND, '', 2), at(THIRD, '', 2), at('7', '', 3)]
    expect([...knownMembers(pagesIn(GROWN), FIRST, moves).members].sort(byId)).toEqual([
      at(SECOND, '127.0.0.1', 2),
      at(THIRD, '127.0.0.1', 29103),
      at(FIRST, 'etcd-1', 29101),
    ])
  })

  it('are those of the restore, and not of the cluster that the snapshot was taken of', () => {
    // With the token of before, the member has its old id.
    for (const own of ['2ac02c86b9a2a951', FIRST]) {
      const { members, perhaps } = knownMembers(pagesIn(RESTORED), own)
      expect(members.map(({ name }) => name).sort()).toEqual(['etcd-1', 'etcd-2', 'etcd-3'])
      expect(members.every(({ isLearner }) => !isLearner)).toBe(true)
      expect(perhaps).toEqual([])
    }
  })

  it('are none where the database is damaged', () => {
    const none = { rows: [], members: [], perhaps: [] }
    expect(knownMembers([], FIRST)).toEqual(none)
    const [header = '', ...pages] = pagesIn(GROWN)
    expect(knownMembers([header], FIRST)).toEqual(none)
    expect(knownMembers([header.replace(/\t..../, '\tAAAA'), ...pages], FIRST)).toEqual(none)
  })
})

describe('a downgrade in a database', () => {
  it('is not enabled if there never was one, and unknown without pages', () =>
    expect([pagesIn(GROWN), []].map(isDowngradeEnabledIn)).toEqual([false, undefined]))
})
