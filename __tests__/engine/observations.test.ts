import { describe, expect, it } from 'vitest'
import type { ClusterDriver } from '../../src/engine/driver.js'
import { mentioning } from '../plan/findings.js'
import { failureOf, missingLink, setUp, withoutLink } from './rolling.fixture.js'

/** Rolls a simulated cluster of this size, and counts the observations and the hosts that they query. */
const counted = async (members: number, hooks = false) => {
  const { go, run } = setUp(Array<'good'>(members).fill('good'), '3.5.30', hooks)
  // With this poll interval, a restarted member has always started by the second observation.
  await go({}, { soakMs: 0, pollMs: 1_000 })
  const looks = run.done.filter(({ name }) => name === 'observe')
  return { looks: looks.length, asked: looks.reduce((sum, { queryHosts = 0 }) => sum + queryHosts, 0) }
}

describe('health polls during a rolling change', () => {
  it('cost a constant number of polls and host queries per member, whatever the cluster size', async () => {
    const [three, five, nine] = [await counted(3), await counted(5), await counted(9)]
    const each = (name: keyof typeof three) => (five[name] - three[name]) / 2
    for (const name of ['looks', 'asked'] as const) {
      expect(nine[name] - five[name], name).toBe(4 * each(name))
    }
    // Each member needs one observation before its restart and a few until it is healthy; the last also
    // begins the next turn. Only the first and last of the roll query every host; the others query one.
    expect(each('looks')).toBeLessThanOrEqual(4)
    expect(each('asked')).toBeLessThanOrEqual(7)
  })

  it('are not reused across a hook, which may change anything', async () => {
    const [without, beside] = [await counted(3), await counted(3, true)]
    expect(beside.looks).toBeGreaterThanOrEqual(without.looks + 2 * 3 - 1)
  })

  it.each([
    ['disarm', 0, ['arm', 'moveLeader', 'observe']],
    ['disarm', 600, ['observe', 'observe', 'observe']],
    ['compareData', 0, ['arm']],
    ['compareData', 600, ['observe']],
  ] as const)('are reused after the call %s only if it was fast (%i ms)', async (call, ms, next) => {
    const { go, run, cluster } = setUp(['good', 'good', 'good'], '3.5.30', false)
    const method = call === 'disarm' ? 'confirmChange' : call
    const slowly = async (first: never, second: never, third: never) => {
      cluster.advance(ms)
      return run.driver[method](first, second, third)
    }
    await go({ [method]: slowly })
    const names = run.done.map(({ name }) => name).filter((name) => name !== 'hook')
    expect(names.filter((_, at) => names[at - 1] === call)).toEqual(next)
  })

  it('are always made immediately before a restart', async () => {
    const { go, run } = setUp(['good', 'good', 'good'], '3.5.30', false)
    await go()
    const before = run.done.filter((_, at) => run.done[at + 1]?.name === 'restart')
    expect(before.map(({ name }) => name)).toEqual(['observe', 'observe', 'observe'])
  })

  it('must pass at least twice before a member is confirmed, even without a soak', async () => {
    const { go, run, cluster } = setUp(['good', 'good', 'good'])
    const [first, second] = cluster.hosts
    let served = 0
    const observe: ClusterDriver['observe'] = async (queryHosts) => {
      const view = await run.driver.observe(queryHosts)
      if (view.members.some(({ status }) => status?.version === '3.5.30')) served += 1
      return served > 1 ? withoutLink(run.driver, first!.name, second!.memberId)() : view
    }
    expect((await failureOf(go({ observe }, { soakMs: 0 }))).result.reverted).toBe('etcd-2')
  })

  it('keep the earlier cause in the error if the host does not answer the last one', async () => {
    const { go, run, cluster } = setUp(['good', 'good', 'good'])
    const [, second, third] = cluster.hosts
    const began = cluster.now
    let rolledAt = Infinity
    const observe: ClusterDriver['observe'] = async () => {
      if (second!.files.id === 'old') return run.driver.observe()
      rolledAt = Math.min(rolledAt, cluster.now)
      const view = await withoutLink(run.driver, second!.name, third!.memberId)()
      if (cluster.now < rolledAt + 15_000) return view
      const silent = { activeState: '', subState: '', status: undefined, ready: false, reason: '' }
      const members = view.members.map((one) => (one.name === second!.name ? { ...one, ...silent } : one))
      return { ...view, members }
    }
    const { facts } = await failureOf(go({ observe }))
    expect(cluster.now - began).toBeGreaterThan(15_000)
    expect(facts.what).toContain('20 s')
    expect(facts.why?.split('; until then: ')).toEqual([mentioning('host', 'answer'), missingLink('etcd-3')])
  })
})
