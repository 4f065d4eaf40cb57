import { expect, it } from 'vitest'
import { type RaftMembersSeen, judgeRaftAgreement } from '../../src/cluster/status/raft-members.js'

const LISTED = [
  { id: 'a', isLearner: false },
  { id: 'd', isLearner: false },
  { id: 'e', isLearner: true },
].map((row) => ({ ...row, name: row.id, peerUrls: [], clientUrls: [] }))
const RIGHT = { voters: ['d', 'a'], learners: ['e'] }
const OLD = { voters: ['a', 'c'], learners: [] }

it.each<[string, RaftMembersSeen | undefined, string]>([
  ['nothing is known', undefined, 'unknown'],
  ['its log has no snapshot, and is gone through from its beginning', {}, 'yes'],
  ['the same members, in another order', { now: RIGHT }, 'yes'],
  ['a removed member still votes', { now: OLD }, 'no'],
  ['a promoted learner is still a learner', { now: { voters: ['a'], learners: ['d', 'e'] } }, 'no'],
  ['its snapshot is of one moment', { now: RIGHT, snapshot: { raft: OLD, listed: OLD } }, 'yes'],
  ['its snapshot has old members', { now: RIGHT, snapshot: { raft: OLD, listed: RIGHT } }, 'until-restart'],
  [
    'its snapshot has old members, its journal is gone',
    { snapshot: { raft: OLD, listed: RIGHT } },
    'until-restart',
  ],
  ['it began with such a snapshot', { now: OLD, snapshot: { raft: OLD, listed: RIGHT } }, 'no'],
])('%s', (_, seen, expected) => {
  expect(judgeRaftAgreement(seen, LISTED)).toBe(expected)
})
