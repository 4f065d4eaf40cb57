import { describe, expect, it } from 'vitest'
import type { ClusterDriver } from '../../src/engine/driver.js'
import { ROLLBACK_MARGIN_MS } from '../../src/engine/rollback.js'
import { notReady, operationOn, type Overrides, rejecting, withMember } from './operations.fixture.js'
import { failureOf, POLICY } from './rolling.fixture.js'

type Run = ReturnType<typeof operationOn>

const FIRST_ROLLED_BACK = { rolled: [], reverted: 'etcd-2' }

describe('the rollback timer of a rolling change', () => {
  it('outlasts health-timeout and the soak, with time left to confirm', async () => {
    const { start, driver } = operationOn('roll')
    const limits: number[] = []
    const arm: ClusterDriver['startRollbackTimer'] = (member, seconds) => {
      limits.push(seconds * 1000)
      return driver.startRollbackTimer(member, seconds)
    }
    await start({ driver: { startRollbackTimer: arm }, policy: { timeoutMs: 200_000, soakMs: 70_000 } })
    expect(Math.min(...limits)).toBeGreaterThan(270_000 + ROLLBACK_MARGIN_MS)
  })

  it('must be running before any file is swapped', async () => {
    const { start, events } = operationOn('roll')
    const { facts } = await failureOf(start({ driver: { startRollbackTimer: rejecting('systemd refused') } }))
    expect(facts.what).toContain('timer on its host could not be started')
    expect(events).toEqual(['before etcd-2', 'roll back etcd-2'])
  })

  it('stops the run if it fired before the confirmation', async () => {
    const disarm = () => Promise.resolve('reverted' as const)
    const { result } = await failureOf(operationOn('roll').start({ driver: { confirmChange: disarm } }))
    expect(result).toMatchObject(FIRST_ROLLED_BACK)
  })

  it.each(['confirmChange', 'rollBack'] as const)('is not relied on if one %s call is lost', async (name) => {
    const { start, driver, events, showAfter } = operationOn('roll')
    if (name === 'rollBack') showAfter('restart etcd-2', notReady('etcd-2'))
    let calls = 0
    const lostOnce = (member: string) => (++calls === 1 ? rejecting('lost')() : driver[name](member))
    await start({ driver: { [name]: lostOnce } }).catch(() => undefined)
    expect(events).toContain(name === 'confirmChange' ? 'confirm etcd-2' : 'roll back etcd-2')
  })
})

describe('a member whose new files are in place', () => {
  it.each<[string, (run: Run) => void, string]>([
    ['it has become the leader', ({ cluster }) => cluster.moveLeader(cluster.hosts[1]!), 'leader again'],
    ['its timer could fire during the soak', ({ cluster }) => cluster.advance(50_000), 'too slow'],
    ['the run is cancelled', ({ cancel }) => cancel(), 'cancelled and etcd-2 was not restarted'],
  ])('is rolled back without a restart if %s', async (_, event, reason) => {
    const run = operationOn('roll')
    run.after('swap etcd-2', () => event(run))
    const { message, result } = await failureOf(run.start())
    expect(message).toContain(reason)
    expect([result.reverted, run.outages()]).toEqual(['etcd-2', []])
  })

  it.each([
    ['is in another cluster', { clusterId: 'bad' }, 'expected cluster'],
    ['has another member ID', { memberId: 'bad' }, 'its member id is bad'],
    ['serves another version', { version: '3.5.1' }, 'serves version 3.5.1'],
    ['does not catch up with the leader', { raftAppliedIndex: '1' }, 'it has applied 1 of'],
  ])('is rolled back if it %s after its restart', async (_, status, why) => {
    const { start, showAfter } = operationOn('roll')
    showAfter('restart etcd-2', withMember('etcd-2', {}, status))
    const { facts, result } = await failureOf(start())
    expect(facts.why).toContain(why)
    expect(result).toMatchObject(FIRST_ROLLED_BACK)
  })

  it('is rolled back if its old process is still running after the restart', async () => {
    const restart = () => Promise.resolve()
    const { facts, result } = await failureOf(operationOn('roll').start({ driver: { restart } }))
    expect(facts.why).toContain('has not been restarted')
    expect(result).toMatchObject(FIRST_ROLLED_BACK)
  })

  it('is rolled back if it is healthy again and again, but never for the whole soak', async () => {
    const { start, showAfter } = operationOn('roll')
    let polls = 0
    showAfter('restart etcd-2', (view) => (++polls % 4 === 0 ? notReady('etcd-2')(view) : view))
    expect((await failureOf(start({ policy: { soakMs: 5_000 } }))).result).toMatchObject(FIRST_ROLLED_BACK)
  })

  it('is not confirmed if the cluster can no longer be observed during the soak', async () => {
    const { start, showAfter, events } = operationOn('roll')
    let healthyPolls = 0
    showAfter('restart etcd-2', (view) => {
      if (healthyPolls > 1) throw new Error('no answer')
      if (view.members[1]!.ready) healthyPolls += 1
      return view
    })
    await failureOf(start({ policy: { soakMs: 5_000 } }))
    expect(events.at(-1)).toBe('roll back etcd-2')
  })

  it('is rolled back if it is unhealthy, although another member is unhealthy too', async () => {
    const { start, showAfter } = operationOn('roll')
    showAfter('restart etcd-2', (view) => notReady('etcd-2')(notReady('etcd-3')(view)))
    expect((await failureOf(start())).result).toMatchObject(FIRST_ROLLED_BACK)
  })

  it('is not reported as healthy if it still serves the new version after its rollback', async () => {
    const { start, showAfter } = operationOn('roll', { version: '3.5.30' })
    showAfter('roll back etcd-2', withMember('etcd-2', {}, { version: '3.5.30' }))
    const { facts } = await failureOf(start({ driver: { restart: rejecting('systemd refused') } }))
    expect(facts.state).toContain('still not healthy: it serves version 3.5.30')
  })
})

it('a downgrade does not touch a member while any data has the newer format', async () => {
  const { start, show, events } = operationOn('roll')
  show(withMember('etcd-3', {}, { version: '3.6.15', storageVersion: '3.6.0' }))
  expect((await failureOf(start())).facts.what).toBe('etcd-2 would not start on etcd 3.5.16')
  expect(events).toEqual(['before etcd-2'])
})

it('the data is compared again after a member that became unhealthy during the run was restarted', async () => {
  const { start, showAfter, driver, events } = operationOn('roll')
  showAfter('after etcd-2', notReady('etcd-3'))
  showAfter('restart etcd-3')
  const compareData: ClusterDriver['compareData'] = (...args) =>
    events.length === 0 ? driver.compareData(...args) : rejecting('no answer')()
  expect((await failureOf(start({ driver: { compareData } }))).facts.what).toContain(
    'same data before etcd-1',
  )
})

describe('a member that gets a new peer URL', () => {
  const moving = (from: string, driver: Partial<ClusterDriver>): Overrides => ({
    members: { 'etcd-2': { peerUrlChange: { id: 'b1', from, to: 'https://new:2380' } } },
    driver: { updatePeerUrls: () => Promise.resolve(), ...driver },
  })

  it('keeps its files if the member list cannot be updated', async () => {
    const { start, events } = operationOn('roll')
    await failureOf(start(moving('https://old:2380', { updatePeerUrls: rejecting('no leader') })))
    expect(events).toEqual(['before etcd-2', 'arm etcd-2', 'roll back etcd-2'])
  })

  it('keeps its entry in the member list after a cancel while its timer is armed', async () => {
    const { start, after, cancel } = operationOn('roll')
    const written: string[] = []
    after('arm etcd-2', cancel)
    await failureOf(
      start(moving('https://old:2380', { updatePeerUrls: async (_, url) => void written.push(url) })),
    )
    expect(written).toEqual([])
  })

  it('is rolled back if one peer cannot connect after the switch to TLS', async () => {
    const { start, driver } = operationOn('roll')
    const connectedPeers = () => driver.sleep(500).then(() => 1)
    const { facts, result } = await failureOf(start(moving('http://old:2380', { connectedPeers })))
    expect(facts.why).toContain('1 of 2 are connected')
    expect(result).toMatchObject(FIRST_ROLLED_BACK)
  })
})

describe('the last member of a minor upgrade', () => {
  it('is not touched if the data differs by then', async () => {
    const { start, driver, events } = operationOn('roll', { version: '3.6.14' })
    const compareData: ClusterDriver['compareData'] = (...args) =>
      events.length === 0 ? driver.compareData(...args) : rejecting('no answer')()
    expect((await failureOf(start({ driver: { compareData } }))).facts.what).toContain(
      'before the last member',
    )
    expect(events.at(-1)).toBe('after etcd-3')
  })

  it('is not touched unless the whole cluster stays healthy for a soak', async () => {
    const { start, showAfter, events } = operationOn('roll', { version: '3.6.14' })
    let polls = 0
    showAfter('after etcd-3', (view) => (++polls % 4 === 0 ? notReady('etcd-2')(view) : view))
    const { facts } = await failureOf(start({ policy: { soakMs: 5_000 } }))
    expect([facts.what, events.at(-1)]).toEqual([expect.stringContaining('not stable'), 'after etcd-3'])
  })
})

it.each([
  ['after etcd-2', 'runs no before-member'],
  ['before etcd-3', 'swaps no files'],
])('a crash of an updated member in the hook "%s" %s for the next member', async (event) => {
  const { start, after, cluster, events } = operationOn('roll')
  after(event, () => {
    cluster.kill(cluster.hosts[1]!)
    cluster.advance(30_000)
  })
  expect((await failureOf(start())).facts.kinds).toEqual(['crashed-since-change'])
  expect(events.at(-1)).toBe(event)
})

describe('a change that a killed run left unconfirmed', () => {
  /** etcd-2 runs with its new files. `needsChange` is whether the new plan changes it again. */
  const leftUnconfirmed = async (needsChange: boolean) => {
    const run = operationOn('roll')
    await run.driver.startRollbackTimer('etcd-2', 300)
    await run.driver.swapFiles('etcd-2')
    await run.driver.restart('etcd-2')
    run.cluster.advance(5_000)
    run.after('roll back etcd-2', () => (run.cluster.hosts[1]!.prepared = true))
    const start = (driver: Partial<ClusterDriver> = {}) =>
      run.start({ members: { 'etcd-2': { needsChange } }, driver })
    return { ...run, start }
  }

  it.each([
    ['rolled back if the plan wants other files', true, 'roll back etcd-2'],
    ['confirmed if the plan wants these files', false, 'confirm etcd-2'],
  ])('is first %s', async (_, needsChange, first) => {
    const { start, events } = await leftUnconfirmed(needsChange)
    await start()
    expect(events[0]).toBe(first)
  })

  it('is not rolled back while another member is unhealthy', async () => {
    const { start, show, events } = await leftUnconfirmed(true)
    show(notReady('etcd-3'))
    expect((await failureOf(start())).facts.what).toContain('cannot be rolled back while')
    expect(events).toEqual([])
  })

  it('is rolled back although another member is unhealthy, if its own member is down', async () => {
    const { start, show, events } = await leftUnconfirmed(true)
    show((view) => withMember('etcd-2', { status: undefined })(notReady('etcd-3')(view)))
    await failureOf(start())
    expect(events[0]).toBe('roll back etcd-2')
  })

  it('is rolled back instead of confirmed if its member is unhealthy', async () => {
    const { start, show, events } = await leftUnconfirmed(false)
    show(notReady('etcd-2'))
    expect((await failureOf(start())).result.reverted).toBe('etcd-2')
    expect(events).toEqual(['roll back etcd-2'])
  })

  it('is confirmed only after a whole soak', async () => {
    const { start, after, cluster } = await leftUnconfirmed(false)
    const began = cluster.now
    let tookMs = 0
    after('confirm etcd-2', () => (tookMs = cluster.now - began))
    await start()
    expect(tookMs).toBeGreaterThan(POLICY.soakMs)
  })

  it.each([
    ['rolled back', true, { rollBack: rejecting('lost') }, 'could not be rolled back'],
    ['confirmed', false, { confirmChange: rejecting('lost') }, 'could not confirm it either'],
  ])('stops the run if it cannot be %s', async (_, needsChange, driver, what) => {
    const { start, events } = await leftUnconfirmed(needsChange)
    expect((await failureOf(start(driver))).facts.what).toContain(what)
    expect(events).toEqual([])
  })

  it('stops the run if a host cannot be checked for one', async () => {
    const { start, show, events } = await leftUnconfirmed(false)
    show(withMember('etcd-3', { activeState: '' }))
    expect((await failureOf(start())).facts.what).toContain('cannot check whether')
    expect(events).toEqual([])
  })
})

it.each([
  [['etcd-1', 'etcd-2', 'etcd-3'], 0, ['routine', 'all keys']],
  [['etcd-1', 'etcd-2', 'etcd-3'], 1, ['routine', 'all keys', 'all keys']],
  [['etcd-1', 'etcd-2'], 0, ['all keys', 'all keys']],
])(
  'after a snapshot has compared %j, and %i failures, a rollout compares: %j',
  async (compared, failures, expected) => {
    const { start, driver } = operationOn('roll')
    const extents: string[] = []
    const compareData: ClusterDriver['compareData'] = (members, signal, isRoutine) =>
      extents.push(isRoutine ? 'routine' : 'all keys') <= failures
        ? rejecting('no answer')()
        : driver.compareData(members, signal)
    await start({ driver: { compareData }, task: { comparedForSnapshot: compared } })
    expect(extents).toEqual(expected)
  },
)
