import { describe, expect, it } from 'vitest'
import { failureOf, setUp } from './rolling.fixture.js'

describe('the final health check before a member is restarted', () => {
  // After the files of etcd-2 are swapped, someone else stops etcd-3 and, in one case, kills etcd-2.
  const disturbed = async (touch: 'etcd-2 too' | 'etcd-3 alone') => {
    const { go, run, cluster, calls } = setUp(['good', 'good', 'good'])
    const swap = async (member: string) => {
      await run.driver.swapFiles(member)
      const [, current, other] = cluster.hosts
      if (touch === 'etcd-2 too') cluster.kill(current!)
      cluster.takeDown(other!, 'other', true)
    }
    const failure = await failureOf(go({ swapFiles: swap }))
    expect(failure.facts).toMatchObject({ where: 'etcd-2', why: expect.stringMatching(/^etcd-3: /) })
    expect(calls()).not.toContain('restart etcd-2')
    return { state: failure.facts.state, result: failure.result, calls: calls(), cluster }
  }

  it('rolls back a member that never ran with its new files if another member is down', async () => {
    const { state, result, calls, cluster } = await disturbed('etcd-3 alone')
    expect(result.reverted).toBe('etcd-2')
    // The state includes the version only if the member is healthy again.
    expect(state).toContain('3.5.16')
    expect(calls).toContain('revert etcd-2')
    expect(cluster.hosts[1]!.files.id).toBe('old')
  })

  it('does not restart a member that was down but serves again, while another member is still down', async () => {
    const { go, run, cluster, calls } = setUp(['good', 'good', 'good', 'good', 'good'])
    const [, current, other] = cluster.hosts
    for (const host of [current!, other!]) cluster.takeDown(host, 'other', true)
    const swap = async (member: string) => {
      await run.driver.swapFiles(member)
      cluster.start(current!)
      cluster.advance(5_000)
    }
    const { facts } = await failureOf(go({ swapFiles: swap }))
    expect(facts).toMatchObject({ where: 'etcd-2', why: expect.stringMatching(/^etcd-3: /) })
    expect(calls()).not.toContain('restart etcd-2')
  })

  it('does not roll back a member that systemd started with the new files while another member is down', async () => {
    const { state, result, calls, cluster } = await disturbed('etcd-2 too')
    expect(result.reverted).toBeUndefined()
    expect(state).toContain('(etcd-3: ')
    expect(state?.split(' (etcd-3: ')[0]).toMatchInlineSnapshot(
      `"it is running and was not rolled back, because that would take a second member down while another one is unhealthy"`,
    )
    expect(calls).not.toContain('revert etcd-2')
    expect(cluster.isHealthy(cluster.hosts[1]!)).toBe(true)
  })
})
