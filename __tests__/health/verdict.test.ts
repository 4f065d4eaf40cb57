import { describe, expect, it } from 'vitest'
import type { ClusterAnswers, Expectations } from '../../src/cluster/status/answers.js'
import { evaluateAnswers } from '../../src/health/evaluate.js'
import { healthLines } from '../../src/report/lines.js'
import {
  CLUSTER,
  expected,
  good,
  IDS,
  member,
  nameOf,
  unhealthy,
  urlOf,
  withAlarms,
  withEndpoint,
  withMembers,
  withStatus,
} from '../cluster/answers.fixture.js'

it('a health check passes with a note if the members run different patch releases', () => {
  const verdict = evaluateAnswers(withStatus(0, { version: '3.6.99' }), expected)
  expect(verdict).toMatchObject({ healthy: true, findings: [] })
  expect(verdict.notes).toEqual([expect.stringContaining(`staged or unfinished (${nameOf(0)} runs 3.6.99;`)])
})

describe('the health check of a healthy cluster', () => {
  const verdict = evaluateAnswers(good, { ...expected, clusterId: CLUSTER, maxLatencyMs: 3 })

  it('passes, and reports the IDs and the version', () =>
    expect(verdict).toMatchObject({
      healthy: true,
      problems: [],
      clusterId: CLUSTER,
      leader: IDS[0],
      version: '3.6.14',
      members: [{ name: nameOf(0) }, { name: nameOf(1) }, { name: nameOf(2) }],
    }))

  it('lists the endpoints in order, and marks the leader', () =>
    expect(verdict.endpoints.map(({ name, memberId, isLeader }) => ({ name, memberId, isLeader }))).toEqual([
      { name: nameOf(0), memberId: IDS[0], isLeader: true },
      { name: nameOf(1), memberId: IDS[1], isLeader: false },
      { name: nameOf(2), memberId: IDS[2], isLeader: false },
    ]))

  it('prints the lines of etcdctl endpoint health', () =>
    expect(healthLines(verdict)).toEqual(
      [0, 1, 2].map((i) => `${urlOf(i)} is healthy: successfully committed proposal: took = 2.210885ms`),
    ))

  it('matches IPv6 peer URLs that are spelled differently', () => {
    const spelt = withMembers(
      [0, 1, 2].map((i) => ({ ...member(i), peerUrls: [`https://[2001:DB8:0::${i + 1}]:2380`] })),
    )
    const members = [0, 1, 2].map((i) => ({ name: nameOf(i), peerUrl: `https://[2001:db8::${i + 1}]:2380` }))
    expect(evaluateAnswers(spelt, { ...expected, members }).problems).toEqual([])
  })
})

describe('the health check of an inconsistent or unhealthy cluster', () => {
  it('reports no leader or cluster ID if the members disagree', () => {
    expect(evaluateAnswers(withStatus(2, { leader: IDS[2] }), expected).leader).toBe('')
    expect(evaluateAnswers(withStatus(2, { leader: '' }), expected).leader).toBe('')
    expect(evaluateAnswers(withStatus(2, { clusterId: 'abc' }), expected).clusterId).toBe('')
  })

  it('reports the lowest running version', () =>
    expect(evaluateAnswers(withStatus(1, { version: '3.5.9' }), expected).version).toBe('3.5.9'))

  it('prints the lines of etcdctl endpoint health, including unhealthy ones', () => {
    const answers = withEndpoint(1, (from) =>
      unhealthy(from, 'context deadline exceeded', 'dial tcp: refused'),
    )
    expect(healthLines(evaluateAnswers(answers, expected))).toEqual([
      'https://10.0.0.1:2379 is healthy: successfully committed proposal: took = 2.210885ms',
      'https://10.0.0.2:2379 is unhealthy: failed to commit proposal: context deadline exceeded',
      'https://10.0.0.3:2379 is healthy: successfully committed proposal: took = 2.210885ms',
    ])
  })

  it('prints every endpoint as unhealthy if there is an alarm, with any etcdctl version', () =>
    expect(
      healthLines(evaluateAnswers(withAlarms({ memberId: IDS[0] ?? '', alarm: 'NOSPACE' }), expected)),
    ).toEqual(
      [0, 1, 2].map((i) => `${urlOf(i)} is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE`),
    ))
})

describe('a health check through endpoints, without expected members', () => {
  const anyone: Expectations = { ...expected, members: undefined }
  const one: ClusterAnswers = {
    ...good,
    endpoints: good.endpoints.slice(0, 1).map((e) => ({ ...e, name: '' })),
  }

  it('takes the name from the member list, and is healthy', () =>
    expect(evaluateAnswers(one, anyone)).toMatchObject({
      healthy: true,
      endpoints: [{ name: nameOf(0) }],
    }))

  it('adds a note for each voter that was not checked', () =>
    expect(evaluateAnswers(one, anyone).notes).toEqual([
      'member etcd-10.0.0.2 (18e1b1602639adb) is not covered by any of the checked endpoints',
      'member etcd-10.0.0.3 (fd422379fda50e48) is not covered by any of the checked endpoints',
    ]))

  it('has no notes if all members were checked', () =>
    expect(evaluateAnswers(good, anyone).notes).toBeUndefined())

  it('still fails for a member that never started', () =>
    expect(
      evaluateAnswers(withMembers([member(0), member(1), { ...member(2), name: '' }]), anyone).problems,
    ).toHaveLength(1))
})
