import { beforeAll, describe, expect, test } from 'vitest'
import type { Lab } from '../../../lab/lab.js'
import { run } from '../../../lab/runner.js'
import { finding, findingsOf } from '../support/findings.js'
import { e2eLab, resetHosts, VERSION } from '../support/lab.js'
import { refused } from '../support/refusal.js'
import { passed } from '../support/shape.js'

/**
 * Invalid inputs are tested in command-line/first-tries.test.ts; closed ports and wrong logins in the access
 * shard.
 */
describe('beginner mistakes that only the hosts or the mirror reveal', () => {
  let lab: Lab

  beforeAll(async () => {
    lab = await e2eLab()
    await resetHosts(lab)
  })

  test('reports the requested URL and a fix for a version that does not exist', async () => {
    const inputs = { ...(await lab.inputs([5], VERSION)), version: '3.6.41', 'archive-sha256': 'none' }
    const { failure } = await refused(lab, inputs, [5])
    for (const fact of [
      'etcd 3.6.41 was not found',
      `${lab.mirror.url}/v3.6.41/SHA256SUMS`,
      '404',
      'archive-sha256',
    ])
      expect(failure).toContain(fact)
  })

  test('reports the cluster of each host if hosts mixes two clusters', async () => {
    const found = async (hosts: readonly number[]): Promise<string> => {
      const result = await run(await lab.inputs(hosts, VERSION))
      passed(result)
      return result.outputs['cluster-id']!
    }
    const [one, other] = [await found([1, 2, 3]), await found([4])]
    const result = await refused(lab, await lab.inputs([1, 2, 4], VERSION), [1, 2, 3, 4])
    const memberOf = (host: number, clusterId: string): unknown =>
      finding('has-data', `etcd-${lab.hosts[host - 1]!.address}`, clusterId, 'one cluster')
    expect(findingsOf(result)).toEqual([memberOf(1, one), memberOf(2, one), memberOf(4, other)])
  })
})
