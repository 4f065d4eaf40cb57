import { describe, expect, it } from 'vitest'
import type { HealthBaseline } from '../../src/cluster/roll/restarts.js'
import { finishEarlierTurns } from '../../src/engine/end-of-turn.js'
import { defineEngine } from '../../src/engine/engine.js'
import type { HostSample, RolloutPolicy, ClusterDriver } from '../../src/engine/driver.js'
import { RESTART_RULES, restartEngine, type RestartDriver } from '../../src/engine/restart.js'
import { mentioning } from '../plan/findings.js'
import { portReading, simulatedHealthHosts } from '../simulation/health-hosts.js'
import type { Host } from '../simulation/host.js'
import { operationOn, rejecting } from './operations.fixture.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

const ALL = ['etcd-2', 'etcd-3', 'etcd-1']
const UNREADABLE: HostSample = { readings: { clientPort: { ok: false, reason: 'bash is not installed' } } }
const isUpdated = ({ files }: Host): boolean => files.id === 'new'

const failingAfter =
  (name: string): ClusterDriver['runHook'] =>
  (when, member) =>
    when === 'after' && member === name ? Promise.reject(new Error('exit status 1')) : Promise.resolve(true)

const gated = (read: (host: Host, now: number) => HostSample, version?: string) => {
  const { cluster, run, go } = setUp(['good', 'good', 'good'], version, false)
  const markers = new Map<string, HealthBaseline>()
  const warnings: string[] = []
  const health = simulatedHealthHosts(run.driver, markers, (member) =>
    read(
      cluster.hosts.find(({ name }) => name === member)!,
      cluster.now,
    ),
  )
  const roll = (driver: Partial<ClusterDriver> = {}, policy: Partial<RolloutPolicy> = {}) => {
    for (const host of cluster.hosts) host.prepared = true
    return go({ health, ...driver }, policy, run.signal, { checkSkipped: (text) => warnings.push(text) })
  }
  return { cluster, run, roll, markers, warnings }
}

describe('a client port that stops accepting connections during a rolling change', () => {
  it('is reopened by the rollback if the change closed it', async () => {
    const { roll, markers } = gated((host) => portReading(!isUpdated(host)))
    const { result, message } = await failureOf(roll())
    expect(result).toEqual({ rolled: [], reverted: 'etcd-2', untouched: ['etcd-1', 'etcd-3'] })
    expect(message).toMatchInlineSnapshot(
      `"etcd-2: a new problem appeared after its restart: other hosts could connect to its client port 10.0.0.2:2379 before, and now cannot (from etcd-3: no route to host); it was rolled back and is healthy with 3.5.16; no member was updated; not touched: etcd-1, etcd-3; the rollback fixed the problem, so correct the change that caused it, then run again: the next run continues from here."`,
    )
    expect(markers.size).toBe(0)
  })

  it('stops every rerun until its saved earlier state is deleted, if the rollback does not help', async () => {
    const { roll, markers } = gated(({ name, stops }) => portReading(name !== 'etcd-2' || stops === 0))
    expect((await failureOf(roll())).message).toMatchInlineSnapshot(
      `"etcd-2: a new problem appeared after its restart: other hosts could connect to its client port 10.0.0.2:2379 before, and now cannot (from etcd-3: no route to host); the rollback did not fix that; it was rolled back and is healthy with 3.5.16; no member was updated; not touched: etcd-1, etcd-3; allow connections to 10.0.0.2:2379 in the firewall, and save the rule so that it survives a reboot, then run again: the next run continues from here; if the new state is intended, first run on that host as root: rm /var/lib/etcd-deploy/etcd/health-before"`,
    )
    expect((await failureOf(roll())).result).toMatchObject({ rolled: [], reverted: 'etcd-2' })
    markers.clear()
    expect((await roll()).rolled).toEqual(ALL)
  })

  it('does not roll back the last member of a minor upgrade', async () => {
    const { roll, markers } = gated(
      (host) => portReading(host.name !== 'etcd-1' || !isUpdated(host)),
      '3.6.14',
    )
    const { result, facts } = await failureOf(roll())
    expect(result).toMatchObject({ rolled: ALL, reverted: undefined })
    expect(facts).toMatchObject({ where: 'etcd-1', kinds: ['client-port'] })
    expect([...markers.keys()]).toEqual(['etcd-1'])
  })

  it('causes a rollback, also if there is an after-member hook', async () => {
    const { roll } = gated((host) => portReading(!isUpdated(host)))
    expect((await failureOf(roll({}, { hasAfterHook: true }))).result.reverted).toBe('etcd-2')
  })

  it('is saved in a marker file if there is no rollback and after-member fails', async () => {
    const { roll, markers } = gated(
      (host) => portReading(host.name !== 'etcd-1' || !isUpdated(host)),
      '3.6.14',
    )
    const { message } = await failureOf(roll({ runHook: failingAfter('etcd-1') }, { hasAfterHook: true }))
    expect(message).toContain('after-member failed')
    expect([...markers.keys()]).toEqual(['etcd-1'])
  })

  it('still counts as closed when it can no longer be tested', async () => {
    let reads = 0
    const { roll } = gated(() => [portReading(true), portReading(false)][reads++] ?? UNREADABLE)
    expect((await failureOf(roll())).result.reverted).toBe('etcd-2')
  })
})

describe.each(['restart', 'reboot'] as const)('a client port that closes at each %s', (act) => {
  const closingPorts = () => {
    const { run, task } = setUp(['good', 'good', 'good'], '3.5.16')
    const markers = new Map<string, HealthBaseline>()
    const ports = new Map<string, HostSample>()
    const hooked: string[] = []
    const health = simulatedHealthHosts(
      run.driver,
      markers,
      (member) => ports.get(member) ?? portReading(true),
    )
    const restart = (member: string) => {
      ports.set(member, portReading(false))
      return run.driver.restart(member)
    }
    const hosts: RestartDriver = {
      needsRestart: () => Promise.resolve(true),
      markTurnBegun: () => Promise.resolve(),
      restartFrozen: restart,
      reboot: restart,
      markTurnEnded: () => Promise.resolve(undefined),
    }
    /** `afterHook` is the state in which `after-member` leaves the port; undefined means no hook. */
    const engineArguments = (afterHook?: HostSample | Error) => {
      const hook: ClusterDriver['runHook'] = (when, member) => {
        if (when === 'before' || !afterHook) return Promise.resolve(false)
        if (afterHook instanceof Error) return Promise.reject(afterHook)
        hooked.push(member)
        ports.set(member, afterHook)
        return Promise.resolve(true)
      }
      const policy = { ...POLICY, hasAfterHook: afterHook !== undefined }
      return [
        { ...task, kind: act },
        policy,
        { ...run.driver, health, restart, runHook: hook },
        run.signal,
        RESTART_RULES,
      ] as const
    }
    return {
      markers,
      hooked,
      start: (afterHook?: HostSample | Error) => restartEngine(hosts)(...engineArguments(afterHook)),
      finish: (afterHook?: HostSample) =>
        defineEngine((work) => finishEarlierTurns(work, ['etcd-2']))(...engineArguments(afterHook)),
    }
  }
  const STOPPED = { where: 'etcd-2', kinds: ['client-port'] }

  it('does not stop the run if after-member reopens it', async () => {
    const { start, markers } = closingPorts()
    expect((await start(portReading(true))).rolled).toEqual(ALL)
    expect(markers.size).toBe(0)
  })

  it.each([
    ['there is no after-member', undefined],
    ['after-member leaves it closed', portReading(false)],
    ['it cannot be tested after the hook', UNREADABLE],
  ])('stops the run at that member if %s', async (_, afterHook) => {
    const { start, markers, hooked } = closingPorts()
    const { facts, result } = await failureOf(start(afterHook))
    expect(facts).toMatchObject(STOPPED)
    expect(result.rolled).toEqual(['etcd-2'])
    expect(hooked).toEqual(afterHook ? ['etcd-2'] : [])
    expect([...markers.keys()]).toEqual(['etcd-2'])
  })

  it('stops each rerun of the interrupted run until after-member reopens it', async () => {
    const { start, finish, markers } = closingPorts()
    await failureOf(start(new Error('exit status 1')))
    expect((await failureOf(finish())).facts).toMatchObject(STOPPED)
    expect((await failureOf(finish(portReading(false)))).facts).toMatchObject(STOPPED)
    await finish(portReading(true))
    expect(markers.size).toBe(0)
  })
})

describe('a rolling change with host health checks', () => {
  it.each<[string, (host: Host, now: number) => HostSample, string?]>([
    ['was closed before', () => portReading(false)],
    ['opens late', (host, now) => portReading(!isUpdated(host) || now > host.process!.startedAt + 8000)],
    [
      'moves on request',
      (host) => (isUpdated(host) ? portReading(false, '10.0.0.2:3379') : portReading(true)),
      '10.0.0.2:3379',
    ],
    [
      'gets another listen address',
      (host) => (isUpdated(host) ? portReading(false, undefined, ['10.1.0.2:2379']) : portReading(true)),
      'was changed',
    ],
    ['cannot be tested', () => UNREADABLE, 'bash is not installed'],
  ])('if the client port %s', async (_, read, warning) => {
    const { roll, warnings, markers } = gated(read)
    expect((await roll()).rolled).toEqual(ALL)
    expect(warnings).toEqual(warning ? ALL.map((member) => mentioning(member, 'client-port', warning)) : [])
    expect(markers.size).toBe(0)
  })

  it('reads each host twice, and polls the cluster no more than without them', async () => {
    let reads = 0
    const { roll, run } = gated(() => portReading(++reads > 0))
    const plain = setUp(['good', 'good', 'good'], undefined, false)
    // With this interval, a member has always started by the second observation.
    const policy = { soakMs: 0, pollMs: 1000 }
    await Promise.all([roll({}, policy), plain.go({}, policy)])
    const looks = ({ done }: typeof run) => done.filter(({ name }) => name === 'observe').length
    expect(reads).toBe(6)
    expect(looks(run)).toBe(looks(plain.run))
  })
})

describe('an error from a host health check during a rolling change', () => {
  const withDatabase = (isLost: boolean): HostSample => {
    const unread = { ok: false, reason: 'systemd did not respond' } as const
    const lostFiles = {
      ok: true,
      value: isLost ? [{ kind: 'database', path: '/data/db' } as const] : [],
    } as const
    const value = {
      service: unread,
      restarts: unread,
      boot: unread,
      process: unread,
      disks: unread,
      clock: unread,
      lostFiles,
    }
    return { readings: { host: { ok: true, value } } }
  }

  it('stops the run if it is new, without a rollback that the member would not survive', async () => {
    const { result, facts } = await failureOf(gated((host) => withDatabase(isUpdated(host))).roll())
    expect(result).toMatchObject({ rolled: ['etcd-2'], reverted: undefined })
    expect(facts).toMatchObject({ where: 'etcd-2', kinds: ['data-missing'] })
  })

  it('stops the run if the host could not be read before the restart', async () => {
    const unread: HostSample = { readings: { host: { ok: false, reason: 'timeout', isUnexpected: true } } }
    const { facts } = await failureOf(gated((host) => (isUpdated(host) ? withDatabase(true) : unread)).roll())
    expect(facts).toMatchObject({ where: 'etcd-2', kinds: ['data-missing'] })
  })

  it('stops the run before after-member', async () => {
    const { roll } = gated((host) => withDatabase(isUpdated(host)))
    const { facts } = await failureOf(roll({ runHook: failingAfter('etcd-2') }, { hasAfterHook: true }))
    expect(facts.kinds).toEqual(['data-missing'])
  })

  it('does not stop the run if it existed before, and checks that lack data are logged as skipped', async () => {
    const { roll, run } = gated(() => withDatabase(true))
    expect((await roll()).rolled).toEqual(ALL)
    expect(run.said).toContainEqual(mentioning('skipped', 'disk-full', 'systemd did not respond'))
  })
})

describe('an error from a cluster-wide health check during a rolling change', () => {
  /** Rolls while etcd-3 reports another raft term whenever `differs` holds for etcd-2. */
  const rollWithOtherTerm = (differs: (host: Host, now: number) => boolean) => {
    const { roll, run, cluster } = gated(() => portReading(true))
    const observe: ClusterDriver['observe'] = async (queryHosts) => {
      const view = await run.driver.observe(queryHosts)
      const third = view.members[2]!
      if (!third.status || !differs(cluster.hosts[1]!, cluster.now)) return view
      return {
        ...view,
        members: view.members.with(2, { ...third, status: { ...third.status, raftTerm: '99' } }),
      }
    }
    return roll({ observe })
  }

  it('stops the run without a rollback if it is new', async () => {
    const { result, facts } = await failureOf(rollWithOtherTerm(isUpdated))
    expect(result).toMatchObject({ rolled: ['etcd-2'], reverted: undefined })
    expect(facts.kinds).toEqual(['term'])
  })

  it('does not stop the run if it existed before or is temporary', async () => {
    expect((await rollWithOtherTerm(() => true)).rolled).toEqual(ALL)
    const briefly = (host: Host, now: number) =>
      isUpdated(host) && now < (host.process?.startedAt ?? 0) + 8000
    expect((await rollWithOtherTerm(briefly)).rolled).toEqual(ALL)
  })
})

describe('the health that an earlier run saved before it restarted a member', () => {
  const OPEN: HealthBaseline = { knownErrors: [], openEndpoints: ['10.0.0.2:2379'] }

  it('stops the run before any other member while that member still has the new problem', async () => {
    const { roll, markers } = gated(({ name }) => portReading(name !== 'etcd-3'))
    markers.set('etcd-3', OPEN)
    const { facts, result } = await failureOf(roll())
    expect([facts.where, result.untouched]).toEqual(['etcd-3', ['etcd-1', 'etcd-2', 'etcd-3']])
  })

  it('stops the run if it cannot be read', async () => {
    const { roll, run, markers } = gated(() => portReading(true))
    const health = simulatedHealthHosts(run.driver, markers, () => portReading(true))
    const { facts, result } = await failureOf(roll({ health: { ...health, load: rejecting('no answer') } }))
    expect([facts.why, result.rolled]).toEqual(['no answer', []])
  })

  it.each(['restart', 'reboot'] as const)('is saved before a %s, which has no rollback', async (act) => {
    const { start, after, driver } = operationOn(act)
    const markers = new Map<string, HealthBaseline>()
    let saved: readonly string[] = []
    after('prepare etcd-2', () => (saved = [...markers.keys()]))
    await start({ driver: { health: simulatedHealthHosts(driver, markers, () => portReading(true)) } })
    expect([saved, markers.size]).toEqual([['etcd-2'], 0])
  })
})
