import { describe, expect, it } from 'vitest'
import { findRaftMismatch } from '../../src/cluster/status/raft-members.js'
import { healthAdvice, memberToBlame } from '../../src/health/advice.js'
import { evaluateAnswers } from '../../src/health/evaluate.js'
import {
  expected,
  failed,
  good,
  IDS,
  member,
  nameOf,
  withEndpoint,
  withStatus,
} from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const [A, B, C] = IDS as [string, string, string]
const LISTED = [0, 1, 2].map(member)
const RIGHT = { voters: [A, B, C], learners: [] }
const OLD = { voters: [A, B, 'f1'], learners: [] }
const asOld = (name: string) => findRaftMismatch(name, { now: OLD }, LISTED)!

describe("comparing a member's raft membership with the member list", () => {
  it.each([
    [{ voters: [A, B, 'f1'] }, `it leaves out ${nameOf(2)}, and it still counts f1, which was removed`],
    [
      { voters: [A, 'f1', 'f2'] },
      /leaves out .*\.2 and .*\.3, and it still counts f1 and f2, which were removed$/,
    ],
    [{ voters: [A, B], learners: [C] }, `it gives ${nameOf(2)} no vote`],
  ])('describes how the raft membership %o differs from the member list', (now, says) => {
    const mismatch = findRaftMismatch(nameOf(0), { now: { learners: [], ...now } }, LISTED)
    expect(mismatch).toMatchObject({ member: nameOf(0), works: 'no' })
    expect(mismatch?.says.replace('uses an outdated member list: ', '')).toMatch(says)
  })

  it('reports a learner that raft counts as a voter', () => {
    const listed = LISTED.map((row) => ({ ...row, isLearner: row.id === C }))
    expect(findRaftMismatch('a', { now: RIGHT }, listed)?.says).toContain(`it gives ${nameOf(2)} a vote`)
  })

  it('reports a stale raft snapshot that takes effect at the next restart, and nothing for a correct member', () => {
    const snapshot = { raft: OLD, listed: RIGHT }
    expect(findRaftMismatch('a', { now: RIGHT, snapshot }, LISTED)).toMatchObject({ works: 'until-restart' })
    expect(findRaftMismatch('a', { now: RIGHT }, LISTED)).toBeUndefined()
    expect(findRaftMismatch('a', undefined, LISTED)).toBeUndefined()
  })
})

describe("a health check with each member's raft membership", () => {
  it('is unhealthy if a member has stale membership, even if every endpoint is healthy', () => {
    const verdict = verdictOn({ raftMismatches: [asOld(nameOf(1))] }, good)
    expect(verdict.healthy).toBe(false)
    expect(verdict.problems).toEqual([
      {
        kind: 'raft',
        subject: nameOf(1),
        text: expect.stringMatching(/^etcd-10\.0\.0\.2 uses an outdated member list: it leaves out /),
      },
    ])
    expect(healthAdvice(verdict, { queriedFrom: 'hosts' })).toMatch(
      /^run deploy, which repairs it; until then, do not restart/,
    )
  })

  it('reports the member with stale membership before the one that is down as a result', () => {
    const down = withEndpoint(2, (answers) => ({ ...answers, health: failed('x'), status: failed('x') }))
    const verdict = verdictOn({ raftMismatches: [asOld(nameOf(1))] }, down)
    expect(verdict.problems.map(({ kind }) => kind)).toEqual(['raft', 'down'])
    expect(memberToBlame(verdict)).toBe(nameOf(1))
  })

  it('stays healthy if the membership only becomes stale at the next restart', () => {
    const atOdds = [{ member: nameOf(1), works: 'until-restart', says: 'x' }] as const
    expect(verdictOn({ raftMismatches: atOdds }, good)).toMatchObject({
      healthy: true,
      problems: [],
      atOdds,
    })
  })

  it('reports a cluster version below the release of a member', () => {
    const heldAt = (storageVersion: string) =>
      evaluateAnswers(withStatus(0, { version: '3.6.15', storageVersion }), expected).heldAt
    expect(['3.5.0', '3.6.0', ''].map(heldAt)).toEqual(['3.5', undefined, undefined])
  })

  it('reports a downgrade that was left enabled', () => {
    expect(evaluateAnswers(withStatus(0, { downgradeTo: '3.5.0' }), expected)).toMatchObject({
      healthy: true,
      downgradeTo: '3.5.0',
    })
  })
})
