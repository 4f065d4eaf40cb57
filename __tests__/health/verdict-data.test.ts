import { describe, expect, it } from 'vitest'
import type { Divergence } from '../../src/cluster/status/divergence.js'
import { healthAdvice } from '../../src/health/advice.js'
import { evaluateAnswers } from '../../src/health/evaluate.js'
import { expected, good, IDS, nameOf, withAlarms } from '../cluster/answers.fixture.js'
import { SAME_HASHES, verdictOn } from './readings.fixture.js'

const divergence: Divergence = {
  shownBy: 'revisions',
  sides: [
    { members: [nameOf(0)], holds: 'is at revision 61 after 76 entries of the log' },
    { members: [nameOf(1), nameOf(2)], holds: 'are at revision 66 after 76 entries of the log' },
  ],
}
const SAYS =
  'the members hold different data: etcd-10.0.0.1 is at revision 61 after 76 entries of the log, ' +
  'etcd-10.0.0.2 and etcd-10.0.0.3 are at revision 66 after 76 entries of the log'

describe("a health check that compares the members' data", () => {
  const verdict = evaluateAnswers(good, expected)

  it('is unhealthy if the data differs, even if every endpoint is healthy', () => {
    const diverged = verdictOn({ data: { divergence }, raftMismatches: [] })
    expect(diverged).toMatchObject({ healthy: false, problems: [{ kind: 'data', text: SAYS }], divergence })
    expect(diverged.endpoints).toEqual(verdict.endpoints)
  })

  it('lists differing data first, followed by the other problems', () => {
    const answers = withAlarms({ memberId: IDS[1]!, alarm: 'CORRUPT' })
    const alarmed = evaluateAnswers(answers, expected)
    expect(verdictOn({ data: { divergence } }, answers).problems).toEqual([
      { kind: 'data', text: SAYS },
      ...alarmed.problems,
    ])
  })

  it.each(['runner', 'hosts'] as const)(
    'warns against restarting or removing members if the data differs, when run from the %s',
    (queriedFrom) => {
      const advice = healthAdvice(verdictOn({ data: { divergence }, raftMismatches: [] }), {
        queriedFrom: queriedFrom,
      })
      expect(advice).toMatch(/^do not restart, remove or replace any member: take a snapshot of each/)
    },
  )

  it('lists the data as not checked if etcd denies access to the hashes', () => {
    const told = verdictOn({ data: { unknown: 'etcd-1: etcdserver: permission denied' }, raftMismatches: [] })
    expect(told).toMatchObject({ healthy: true, unchecked: [{ kind: 'data' }] })
  })

  it('only adds a passed rule if the hashes match', () => {
    const { rules, ...rest } = verdictOn({ data: SAME_HASHES, raftMismatches: [] })
    expect(rules[0]).toMatchObject({ kind: 'data', result: 'passed' })
    expect({ ...rest, rules: rules.slice(1) }).toEqual(verdict)
  })
})
