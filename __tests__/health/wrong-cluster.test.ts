import { expect, it } from 'vitest'
import { unhealthyFailure } from '../../src/run/health/failure.js'
import type { Run } from '../../src/run/run.js'
import { CLUSTER, expected, good, withStatus } from '../cluster/answers.fixture.js'
import { verdictOn } from './signals.fixture.js'

const failureOn = (clusterId: string, answers = good) => {
  const desired = { health: { timeoutMs: 0, expectClusterId: clusterId }, endpoints: [] }
  const verdict = verdictOn({ expected: { ...expected, clusterId } }, answers)
  return unhealthyFailure({ inputs: { desired } } as unknown as Run, verdict, 0)
}
const leaderless = withStatus(0, { leader: '' })

it('reports an unexpected cluster as wrong instead of unhealthy', () => {
  const { message, facts } = failureOn('abc')
  expect(message).toBe(
    `wrong cluster: found ${CLUSTER}, expected abc; check hosts, or correct expect-cluster-id.`,
  )
  expect(facts.kinds).toEqual(['cluster'])
})

it('still lists the other problems of a wrong cluster', () =>
  expect(failureOn('abc', leaderless).message).toMatch(/^wrong cluster: .*sees no leader/))

it('reports a problem of the expected cluster as unhealthy', () =>
  expect(failureOn(CLUSTER, leaderless).facts.what).toBe('the cluster is not healthy'))
