import { expect, it } from 'vitest'
import { unhealthyFailure } from '../../src/run/health/failure.js'
import type { Run } from '../../src/run/run.js'
import { CLUSTER, expected, good, withStatus } from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const failureOn = (clusterId: string, answers = good) => {
  const desired = { health: { timeoutMs: 0, expectClusterId: clusterId }, endpoints: [] }
  const verdict = verdictOn({ expected: { ...expected, clusterId } }, answers)
  return unhealthyFailure({ inputs: { desired } } as unknown as Run, verdict, 0)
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
