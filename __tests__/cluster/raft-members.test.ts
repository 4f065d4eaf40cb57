import { expect, it } from 'vitest'
import { type RaftMembersObserved, judgeRaftAgreement } from '../../src/cluster/status/raft-members.js'

const LISTED = [
  { id: 'a', isLearner: false },
  { id: 'd', isLearner: false },
  { id: 'e', isLearner: true },
].map((row) => ({ ...row, name: row.id, peerUrls: [], clientUrls: [] }))
const RIGHT = { voters: ['d', 'a'], learners: ['e'] }
const OLD = { voters: ['a', 'c'], learners: [] }

it.each<[string, RaftMembersObserved | undefined, string]>([
  ['nothing is known', undefined, 'unknown'],
  ['the member has no snapshot and replays its whole log', {}, 'yes'],
  ['the same members are in another order', { now: RIGHT }, 'yes'],
  ['a removed member still votes', { now: OLD }, 'no'],
  ['a promoted learner is still a learner', { now: { voters: ['a'], learners: ['d', 'e'] } }, 'no'],
  ['the snapshot is old but consistent', { now: RIGHT, snapshot: { raft: OLD, listed: OLD } }, 'yes'],
  [
    'the snapshot has stale raft members',
    { now: RIGHT, snapshot: { raft: OLD, listed: RIGHT } },
    'until-restart',
  ],
  [
    'the snapshot has stale raft members and the journal is gone',
    { snapshot: { raft: OLD, listed: RIGHT } },
    'until-restart',
  ],
  [
    'the member started from a snapshot with stale raft members',
    { now: OLD, snapshot: { raft: OLD, listed: RIGHT } },
    'no',
  ],
])("raft's configuration is compared with the member list if %s", (_, seen, expected) => {
  expect(judgeRaftAgreement(seen, LISTED)).toBe(expected)
})
