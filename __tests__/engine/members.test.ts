import { describe, expect, it } from 'vitest'
import type { ClusterDriver, RolloutTask } from '../../src/engine/driver.js'
import { createJoinEngine, type HostSetup, MEMBER_RULES, removeEngine } from '../../src/engine/members.js'
import { peerUrlOf } from '../simulation/observe.js'
import { notReady, rejecting, type ViewChange, withMember } from './operations.fixture.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

/** Four hosts led by etcd-1. The members in `names` join or leave. */
const changing = (act: 'join' | 'remove', ...names: readonly string[]) => {
  const { cluster, run, task, calls } = setUp(['good', 'good', 'good', 'good'], '3.5.16')
  const members = cluster.hosts.map((host, index): RolloutTask['members'][number] => {
    const member = { ...task.members[index]!, needsChange: names.includes(host.name) }
    if (!member.needsChange) return member
    if (act === 'remove') return { ...member, leavingId: host.memberId }
    cluster.takeDown(host, 'other', true)
    cluster.seat(host, 'out')
    // The unit of a new member starts without a WAL.
    Object.assign(host, { life: undefined, guarded: false })
    return { ...member, joiningPeerUrl: peerUrlOf(host.name) }
  })
  const start = (change: ViewChange, driver: Partial<ClusterDriver> = {}, beforePromotion?: HostSetup) => {
    const observe: ClusterDriver['observe'] = async (hosts) => change(await run.driver.observe(hosts))
    const engine = act === 'join' ? createJoinEngine(async () => {}, beforePromotion) : removeEngine
    const all = { ...run.driver, observe, ...driver }
    return engine({ ...task, kind: act, members }, POLICY, all, run.signal, MEMBER_RULES)
  }
  const seats = () => cluster.hosts.map(({ seat }) => seat)
  return { cluster, start, calls, seats, driver: run.driver, fourth: cluster.hosts[3]! }
}

const unchanged: ViewChange = (view) => view
const lagging = withMember('etcd-4', {}, { raftAppliedIndex: '1' })

describe('a new member', () => {
  it('becomes a voter once it has caught up', async () => {
    const { start, fourth } = changing('join', 'etcd-4')
    expect([(await start(unchanged)).rolled, fourth.seat]).toEqual([['etcd-4'], 'voter'])
  })

  it('is not added while another member is unhealthy', async () => {
    const { start, fourth } = changing('join', 'etcd-4')
    expect((await failureOf(start(notReady('etcd-2')))).facts.what).toContain('no member may be added')
    expect(fourth.seat).toBe('out')
  })

  it.each([
    ['does not catch up', lagging],
    ['is in another cluster', withMember('etcd-4', {}, { clusterId: 'bad' })],
    ['has another ID than the member that was added', withMember('etcd-4', {}, { memberId: 'bad' })],
  ])('stays a learner if it %s', async (_, change) => {
    const { start, fourth } = changing('join', 'etcd-4')
    expect((await failureOf(start(change))).facts.what).toContain('did not catch up')
    expect(fourth.seat).toBe('learner')
  })

  it.for([1, 2])(
    'stays a learner if it falls behind again before attempt %i to promote it',
    async (attempt) => {
      const { start, fourth, cluster } = changing('join', 'etcd-4')
      let attempts = 0
      const beforePromotion = async () => {
        cluster.advance(1_000)
        if (++attempts < attempt) throw new Error('no answer')
      }
      const { facts } = await failureOf(
        start((view) => (attempts > 0 ? lagging(view) : view), {}, beforePromotion),
      )
      expect([facts.why, fourth.seat]).toEqual([expect.stringContaining('has applied 1 of'), 'learner'])
    },
  )

  it('stays a learner if its host cannot be prepared for the promotion', async () => {
    const { start, fourth } = changing('join', 'etcd-4')
    await failureOf(start(unchanged, {}, rejecting('no space left on device')))
    expect(fourth.seat).toBe('learner')
  })

  it('does not count as added if it is unhealthy as a voter', async () => {
    const { start, fourth } = changing('join', 'etcd-4')
    const change: ViewChange = (view) => (fourth.seat === 'voter' ? notReady('etcd-4')(view) : view)
    const { facts, result } = await failureOf(start(change))
    expect([facts.what, result.rolled]).toEqual(['etcd-4 was promoted to a voter but is not healthy', []])
  })
})

describe('the removal of members', () => {
  it('does not begin while a member that stays is unhealthy', async () => {
    const { start, seats } = changing('remove', 'etcd-4')
    expect((await failureOf(start(notReady('etcd-2')))).facts.what).toContain('no member may be removed')
    expect(seats()).not.toContain('out')
  })

  it('is not retried once a member that stays has become unhealthy', async () => {
    const { start } = changing('remove', 'etcd-4')
    let attempts = 0
    const remove = () => rejecting(`attempt ${++attempts} failed`)()
    await failureOf(start((view) => (attempts > 0 ? notReady('etcd-2')(view) : view), { remove }))
    expect(attempts).toBe(1)
  })

  it('begins with the unhealthy member, so that no healthy vote is lost first', async () => {
    const { start } = changing('remove', 'etcd-3', 'etcd-4')
    expect((await start(notReady('etcd-4'))).rolled).toEqual(['etcd-4', 'etcd-3'])
  })

  it('takes the leader last, after a transfer, and never asks a member to remove itself', async () => {
    const { start, calls } = changing('remove', 'etcd-1', 'etcd-2')
    expect((await start(unchanged)).rolled).toEqual(['etcd-2', 'etcd-1'])
    expect(calls().filter((call) => /^(?:remove|moveLeader) /.test(call))).toEqual([
      'remove etcd-1',
      'moveLeader etcd-1',
      'remove etcd-3',
    ])
  })
})

it.each([
  ['join', 'voter'],
  ['remove', 'out'],
] as const)(
  'another voter is asked to %s a member if the leader takes a peer for inactive',
  async (act, seat) => {
    const { start, fourth, driver } = changing(act, 'etcd-4')
    const unlessLeader =
      <T>(send: (member: string, coordinator: string) => Promise<T>) =>
      (member: string, coordinator: string) =>
        coordinator === 'etcd-1' ? rejecting('etcdserver: unhealthy cluster')() : send(member, coordinator)
    await start(unchanged, {
      addLearner: unlessLeader(driver.addLearner),
      remove: unlessLeader(driver.remove),
    })
    expect(fourth.seat).toBe(seat)
  },
)
