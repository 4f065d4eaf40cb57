import { describe, expect, it } from 'vitest'
import type { ClusterDriver } from '../../src/engine/driver.js'
import { rulesForFrozenMembers } from '../../src/engine/restart.js'
import { notReady, operationOn, rejecting, type ViewChange, withMember } from './operations.fixture.js'
import { failureOf } from './rolling.fixture.js'

const ALL = ['etcd-2', 'etcd-3', 'etcd-1']

const diverged: ClusterDriver['compareData'] = () =>
  Promise.resolve({
    divergence: { shownBy: 'hashes', sides: ALL.map((name) => ({ members: [name], holds: name })) },
  })

describe.each(['roll', 'restart', 'reboot', 'defragment', 'move'] as const)('the %s engine', (act) => {
  it.each([
    ['two members', 2, {}],
    ['two voters and a learner', 3, { 'etcd-3': { isVoter: false } }],
  ])('requires allow-downtime for %s', async (_, size, members) => {
    const { start, events } = operationOn(act, { size })
    expect((await failureOf(start({ members }))).facts.next).toContain('allow-downtime')
    expect(events).toEqual([])
  })

  it('leaves a member untouched if another one becomes unhealthy during before-member', async () => {
    const { start, showAfter, events } = operationOn(act)
    showAfter('before etcd-2', notReady('etcd-3'))
    expect((await failureOf(start())).facts.what).toContain('so etcd-2 was not touched')
    expect(events).toEqual(['before etcd-2'])
  })

  it('stops at a member that is unhealthy after its change, also without hooks', async () => {
    const { start, showAfter, outages } = operationOn(act)
    showAfter(`${act === 'roll' ? 'restart' : act} etcd-2`, notReady('etcd-2'))
    const { facts } = await failureOf(start({ driver: { runHook: () => Promise.resolve(false) } }))
    expect(outages()).toHaveLength(1)
    expect(facts.where).toBe('etcd-2')
    expect(facts.what).not.toContain('itself is healthy')
  })

  it('does not call an unhealthy member healthy if another one fails first', async () => {
    const { start, showAfter } = operationOn(act)
    const bothFail: ViewChange = (view) => notReady('etcd-1')(notReady('etcd-2')(view))
    showAfter(`${act === 'roll' ? 'restart' : act} etcd-2`, bothFail)
    expect((await failureOf(start())).facts.what).not.toContain('itself is healthy')
  })

  it('leaves a member untouched after a cancel during before-member', async () => {
    const { start, after, cancel, events } = operationOn(act)
    after('before etcd-2', cancel)
    expect((await failureOf(start())).cancelled).toBe(true)
    expect(events).toEqual(['before etcd-2'])
  })

  it.each<[string, Partial<ClusterDriver>, number]>([
    ['stay down after a turn', { awaitDependents: () => Promise.resolve(['kubelet']) }, 1],
    ['cannot be checked after a turn', { awaitDependents: rejecting('no answer') }, 1],
    [
      'were left down by an earlier run',
      { startLeftoverDependents: () => Promise.resolve({ why: 'kubelet', next: 'start it' }) },
      0,
    ],
    ['cannot be checked before a turn', { startLeftoverDependents: rejecting('no answer') }, 0],
  ])('stops if dependent units %s', async (_, driver, turns) => {
    const { start, outages } = operationOn(act)
    expect((await failureOf(start({ driver }))).facts.kinds).toEqual(['dependent-unit-down'])
    expect(outages()).toHaveLength(turns)
  })
})

describe.each(['roll', 'restart', 'defragment'] as const)('the checks around the %s engine', (act) => {
  it.each([
    ['differs', diverged],
    ['cannot be hashed', rejecting('no answer')],
  ])('change nothing if the data %s', async (_, compareData) => {
    const { start, events } = operationOn(act)
    expect((await failureOf(start({ driver: { compareData } }))).facts.what).toContain('same data before')
    expect(events).toEqual([])
  })

  it('fail if the data differs after the last member, even if a second comparison would pass', async () => {
    const { start, driver } = operationOn(act)
    let calls = 0
    const compareData: ClusterDriver['compareData'] = (...args) =>
      (++calls === 2 ? diverged : driver.compareData)(...args)
    const { facts, result } = await failureOf(start({ driver: { compareData } }))
    expect([facts.what, result.rolled]).toEqual([expect.stringContaining('same data after'), ALL])
  })

  it('fail if the cluster is unhealthy after the last after-member', async () => {
    const { start, showAfter } = operationOn(act)
    showAfter('after etcd-1', notReady('etcd-3'))
    expect((await failureOf(start())).facts.what).toMatch(/^all members .* the cluster is not healthy$/)
  })
})

describe.each(['restart', 'reboot', 'defragment'] as const)('the %s of a member', (act) => {
  type Run = ReturnType<typeof operationOn>

  it.each<[string, (run: Run) => void, string]>([
    ['another member becomes unhealthy', ({ show }) => show(notReady('etcd-3')), 'not ready'],
    ['it becomes the leader', ({ cluster }) => cluster.moveLeader(cluster.hosts[1]!), 'leader again'],
    ['the run is cancelled', ({ cancel }) => cancel(), 'cancelled'],
  ])('does not begin if %s while its host is prepared', async (_, event, reason) => {
    const run = operationOn(act)
    run.after('prepare etcd-2', () => event(run))
    expect((await failureOf(run.start())).message).toContain(reason)
    expect(run.outages()).toEqual([])
  })

  it('does not begin for a member that is unhealthy itself', async () => {
    const { start, show, events } = operationOn(act)
    show(notReady('etcd-3'))
    expect((await failureOf(start())).facts.where).toBe('etcd-3')
    expect(events).toEqual([])
  })

  it('does not count as done if the member is unhealthy afterwards', async () => {
    const { start, showAfter, events } = operationOn(act)
    showAfter(`${act} etcd-2`, notReady('etcd-2'))
    const { facts, result } = await failureOf(start())
    expect([facts.where, result.rolled, events.at(-1)]).toEqual(['etcd-2', [], `${act} etcd-2`])
  })
})

describe('the restart operation', () => {
  it('does not restart a member that is no longer due after before-member', async () => {
    const { start, outages } = operationOn('restart')
    const { rolled } = await start({
      hosts: { needsRestart: (member) => Promise.resolve(member !== 'etcd-3') },
    })
    expect([rolled, outages()]).toEqual([ALL, ['restart etcd-2', 'restart etcd-1']])
  })

  it.each([
    ['cannot tell whether the member is due', { needsRestart: rejecting('no answer') }, 0],
    ['cannot record the start of the turn', { markTurnBegun: rejecting('no answer') }, 0],
    ['cannot record the end of the turn', { markTurnEnded: rejecting('no answer') }, 1],
    [
      'reports other services as down',
      { markTurnEnded: async () => ({ why: 'no answer', next: 'fix it' }) },
      1,
    ],
  ])('stops if a host %s', async (_, hosts, turns) => {
    const { start, outages } = operationOn('restart')
    expect((await failureOf(start({ hosts }))).facts.why).toContain('no answer')
    expect(outages()).toHaveLength(turns)
  })

  it.each([
    ['fails', rejecting('systemd refused'), 'systemd refused'],
    ['leaves the old process running', () => Promise.resolve(), 'has not been restarted'],
  ])('stops if the restart %s', async (_, restart, why) => {
    const { facts, result } = await failureOf(operationOn('restart').start({ driver: { restart } }))
    expect([facts.why, result.rolled]).toEqual([expect.stringContaining(why), []])
  })

  it.each([
    ['restart', false],
    ['reboot', true],
  ] as const)('waits for systemd to retry a failed start only after a reboot (%s)', async (act, succeeds) => {
    const { start, after, cluster } = operationOn(act)
    after(`${act} etcd-2`, () => cluster.kill(cluster.hosts[1]!))
    const { rolled } = await start().catch((error: unknown) => ({ rolled: String(error) }))
    expect(rolled).toEqual(succeeds ? ALL : expect.stringContaining('etcd-2 did not become healthy'))
  })

  it('kills only the frozen member, and restarts the others gracefully', async () => {
    const { start, show, showAfter, outages } = operationOn('restart')
    show(withMember('etcd-3', { ready: false, status: undefined }))
    showAfter('kill etcd-3')
    await start({ rules: rulesForFrozenMembers(['etcd-3']) })
    expect(outages()).toEqual(['kill etcd-3', 'restart etcd-2', 'restart etcd-1'])
  })
})

describe('a certificate renewal', () => {
  it('is rolled back if another member becomes unhealthy during the soak', async () => {
    const { start, showAfter } = operationOn('renew')
    showAfter('swap etcd-2', notReady('etcd-3'))
    expect((await failureOf(start())).result).toMatchObject({ rolled: [], reverted: 'etcd-2' })
  })

  it('does not begin while the cluster fails a check that no single member fails', async () => {
    const { start, show, events } = operationOn('renew')
    show((view) => ({ ...view, memberList: view.memberList!.slice(0, 2) }))
    expect((await failureOf(start())).facts.why).toContain('no longer in the member list')
    expect(events).toEqual([])
  })

  it('does not begin while two members are unhealthy', async () => {
    const { start, show, events } = operationOn('renew')
    show((view) => notReady('etcd-2')(notReady('etcd-3')(view)))
    expect((await failureOf(start())).facts.what).toContain('while another member is unhealthy')
    expect(events).toEqual([])
  })

  it('fails if a member that its peers rejected is still unhealthy with the new certificate', async () => {
    const { start, show } = operationOn('renew')
    show(notReady('etcd-3'))
    const done = { needsChange: false }
    const members = { 'etcd-1': done, 'etcd-2': done, 'etcd-3': { isCertRejected: true } }
    expect((await failureOf(start({ members }))).facts.what).toContain(
      'served, but the cluster is not healthy',
    )
  })

  it('is not confirmed after a cancel, even for a rejected member, which gets no soak', async () => {
    const { start, after, cancel, events } = operationOn('renew')
    after('arm etcd-2', cancel)
    await failureOf(start({ members: { 'etcd-2': { isCertRejected: true } } }))
    expect(events).toEqual(['arm etcd-2', 'roll back etcd-2'])
  })

  it('first rolls back what an earlier run left unconfirmed', async () => {
    const { start, after, cluster, driver, events } = operationOn('renew')
    await driver.startRollbackTimer('etcd-3', 300)
    after('roll back etcd-3', () => (cluster.hosts[2]!.prepared = true))
    await start()
    expect(events.slice(0, 2)).toEqual(['roll back etcd-3', 'arm etcd-2'])
  })
})

it('a failed move stops the run at that member', async () => {
  const { start, after, events } = operationOn('move')
  after('move etcd-2', () => {
    throw new Error('no space left on device')
  })
  expect((await failureOf(start())).facts.what).toBe('etcd-2 could not be moved')
  expect(events.at(-1)).toBe('move etcd-2')
})
