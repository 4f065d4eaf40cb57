import { expect, it } from 'vitest'
import { unhealthyFailure } from '../../src/run/health/failure.js'
import type { Run } from '../../src/run/run.js'
import {
  CLUSTER,
  expected,
  good,
  member,
  nameOf,
  ok,
  unhealthy,
  withStatus,
} from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const failureOn = (clusterId: string, answers = good) => {
  const desired = { health: { timeoutMs: 0, expectClusterId: clusterId }, endpoints: [] }
  const verdict = verdictOn({ expected: { ...expected, clusterId } }, answers)
  return unhealthyFailure({ desired } as unknown as Run, verdict, 0)
}
const leaderless = withStatus(0, { leader: '' })

it('a cluster that does not match expect-cluster-id is reported as wrong instead of unhealthy', () => {
  const { message, facts } = failureOn('abc')
  expect(message).toBe(
    `wrong cluster: found ${CLUSTER}, expected abc; check hosts, or correct expect-cluster-id.`,
  )
  expect(facts.kinds).toEqual(['cluster'])
})

it('the other problems of a cluster that does not match expect-cluster-id are still listed', () =>
  expect(failureOn('abc', leaderless).message).toMatch(/^wrong cluster: .*sees no leader/))

it('a cluster that matches expect-cluster-id and has a problem is reported as unhealthy', () =>
  expect(failureOn(CLUSTER, leaderless).facts.what).toBe('the cluster is not healthy'))

const FIRST_IS_STRAY = {
  ...withStatus(0, { clusterId: 'abc' }),
  members: ok({ clusterId: 'abc', memberId: '', members: [member(0)] }),
}

it('the member list of a stray member does not blame the other members', () =>
  expect(verdictOn({}, FIRST_IS_STRAY).findings).toMatchObject([{ kind: 'cluster', members: [nameOf(0)] }]))

it('two clusters without a majority are to be compared before a member leaves the inputs', () => {
  const endpoints = FIRST_IS_STRAY.endpoints.with(2, unhealthy(good.endpoints[2]!, 'connection refused'))
  expect(failureOn('', { ...FIRST_IS_STRAY, endpoints }).facts.next).toMatch(
    /^compare the member list and the keys/,
  )
})
