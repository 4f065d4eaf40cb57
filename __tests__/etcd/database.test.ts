import { describe, expect, it } from 'vitest'
import {
  isDowngradeEnabledIn,
  membersInDatabase,
  removedMemberIdsIn,
} from '../../src/etcd/storage/database.js'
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

describe('the members read from a database', () => {
  it('count as voters if etcd 3.5.16 left promoted members stored as unnamed learners', () => {
    const { rows, members, uncertainMembers } = membersInDatabase(pagesIn(GROWN), FIRST)
    expect([...rows].sort(byId)).toEqual([
      at(SECOND, '', 29102, true),
      at(THIRD, '', 29103, true),
      at(FIRST, 'etcd-1', 29101),
    ])
    // They must have started, or they could not have been promoted.
    expect([...members].sort(byId)).toEqual([
      at(SECOND, '127.0.0.1', 29102),
      at(THIRD, '127.0.0.1', 29103),
      at(FIRST, 'etcd-1', 29101),
    ])
    expect(uncertainMembers).toEqual([])
  })

  it('have the latest peer URLs from the WAL, unless those belong to another member', () => {
    const moves = [at(SECOND, '', 1), at(SECOND, '', 2), at(THIRD, '', 2), at('7', '', 3)]
    expect([...membersInDatabase(pagesIn(GROWN), FIRST, moves).members].sort(byId)).toEqual([
      at(SECOND, '127.0.0.1', 2),
      at(THIRD, '127.0.0.1', 29103),
      at(FIRST, 'etcd-1', 29101),
    ])
  })

  it("are those of the restored cluster, not of the snapshot's original cluster", () => {
    // With the original cluster token, the member keeps its old ID.
    for (const own of ['2ac02c86b9a2a951', FIRST]) {
      const { members, uncertainMembers } = membersInDatabase(pagesIn(RESTORED), own)
      expect(members.map(({ name }) => name).sort()).toEqual(['etcd-1', 'etcd-2', 'etcd-3'])
      expect(members.every(({ isLearner }) => !isLearner)).toBe(true)
      expect(uncertainMembers).toEqual([])
    }
  })

  it('are empty if the database is damaged', () => {
    const none = { rows: [], members: [], uncertainMembers: [] }
    expect(membersInDatabase([], FIRST)).toEqual(none)
    const [header = '', ...pages] = pagesIn(GROWN)
    expect(membersInDatabase([header], FIRST)).toEqual(none)
    expect(membersInDatabase([header.replace(/\t..../, '\tAAAA'), ...pages], FIRST)).toEqual(none)
  })
})

describe('reading the downgrade state from a database', () => {
  it('returns false if no downgrade was ever enabled, and undefined without pages', () =>
    expect([pagesIn(GROWN), []].map(isDowngradeEnabledIn)).toEqual([false, undefined]))
})

it('tells a database without removed members from one that cannot be read', () => {
  expect(removedMemberIdsIn(pagesIn(GROWN))).toEqual([])
  expect(removedMemberIdsIn([])).toBeUndefined()
})
