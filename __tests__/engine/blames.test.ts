import { expect, it } from 'vitest'
import { failureOf, setUp } from './rolling.fixture.js'

it('a rolling change blames the unhealthy member, not the member that was about to restart', async () => {
  const { go, run, cluster } = setUp(['good', 'good', 'good'])
  const swap = async (member: string) => {
    await run.driver.swapFiles(member)
    cluster.takeDown(cluster.hosts[2]!, 'other', true)
    cluster.hosts[2]!.activeState = 'failed'
  }
  const failure = await failureOf(go({ swapFiles: swap }))
  expect(failure.facts).toMatchObject({
    where: 'etcd-2',
    why: expect.stringMatching(/^etcd-3: /),
    member: 'etcd-3',
  })
  expect(failure.facts.what).toMatchInlineSnapshot(`"etcd-2 was not restarted"`)
})
