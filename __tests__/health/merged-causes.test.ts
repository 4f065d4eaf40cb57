import { expect, it } from 'vitest'
import { layOutError } from '../../src/report/error-layout.js'
import { unhealthyFailure } from '../../src/run/health/failure.js'
import type { Run } from '../../src/run/run.js'
import { failed, withEndpoint } from '../cluster/answers.fixture.js'
import { verdictOn } from './readings.fixture.js'

const run = { desired: { health: { timeoutMs: 0 }, endpoints: [] } } as unknown as Run

it('a failed health check prints one cause for members whose errors differ only in their address', () => {
  const answers = withEndpoint(0, (one) => one)
  const endpoints = answers.endpoints.map((one, index) => {
    const refused = failed(`dial tcp 10.0.0.${index + 1}:2379: connection refused`)
    return { ...one, health: refused, status: refused }
  })
  const failure = unhealthyFailure(run, verdictOn({}, { ...answers, endpoints }), 0)
  expect(layOutError(failure, String).split('\n  State:')[0]).toMatchInlineSnapshot(`
    "the cluster is not healthy.
      Cause: etcd-10.0.0.1 (https://10.0.0.1:2379), etcd-10.0.0.2 (https://10.0.0.2:2379), etcd-10.0.0.3 (https://10.0.0.3:2379): each is unhealthy: dial tcp <host>:2379: connection refused."
  `)
})
