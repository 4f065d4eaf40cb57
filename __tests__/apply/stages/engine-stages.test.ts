import { describe, expect, it } from 'vitest'
import { applyStages } from '../../../src/apply/apply-stages.js'
import type { RunEngine } from '../../../src/apply/context.js'
import type { RestartContext } from '../../../src/apply/stages/restart.js'
import type { BootFacts } from '../../../src/cluster/roll/restarts.js'
import { DEFRAGMENT_RULES } from '../../../src/engine/defragment.js'
import type { RolloutTask } from '../../../src/engine/driver.js'
import { MEMBER_RULES } from '../../../src/engine/members.js'
import { RENEW_RULES } from '../../../src/engine/renew.js'
import type { Stage } from '../../../src/plan/stage.js'
import { POLICY, setUp } from '../../engine/rolling.fixture.js'
import { statuses } from '../../plan/change/fixtures.js'
import * as w from '../../plan/fixtures.js'
import { peerUrlOf } from '../../simulation/observe.js'
import { ALL, answering, type Script, scriptedHosts } from '../scripted-hosts.fixture.js'

const [, second, third] = w.names as [string, string, string]
const THIRD_ID = w.cluster.members[2]!.id
const observed = { ...w.convergedState, cluster: { ...w.cluster, statuses: statuses() } }

describe('the task that a stage hands to its engine', () => {
  const taskOf = async (operation: 'deploy' | 'defrag', stage: Stage) => {
    const { context } = scriptedHosts([], [stage])
    const given: Parameters<RunEngine>[] = []
    const members = stage.kind === 'remove' ? w.members.slice(0, 2) : w.members
    await applyStages(operation, [stage], {
      ...context,
      desired: { ...context.desired, members },
      observed,
      credentials: [],
      fileProvider: {
        ...context.fileProvider,
        certificateFor: async () => ({ certificatePem: '', privateKeyPem: () => '' }),
      },
      runEngine: async (...args) => {
        given.push(args)
        return { rolled: [] } as never
      },
    })
    return { task: given[0]![0], rules: given[0]![2] }
  }
  const item = { ...ALL[2]!, id: THIRD_ID, parts: [], moves: [] }

  it.each<['deploy' | 'defrag', Stage['kind'], unknown, Partial<RolloutTask['members'][number]>]>([
    ['deploy', 'roll', undefined, { version: w.desired.release.version, quotaBytes: 2 ** 33 }],
    ['deploy', 'certificates', RENEW_RULES, {}],
    ['deploy', 'join', MEMBER_RULES, { joiningPeerUrl: w.members[2]!.peerUrl, isVoter: false }],
    ['deploy', 'remove', MEMBER_RULES, { leavingId: THIRD_ID, isVoter: true }],
    ['deploy', 'relocate', MEMBER_RULES, { isVoter: true }],
    ['defrag', 'defragment', DEFRAGMENT_RULES, { isVoter: true }],
  ])(
    'in %s %s changes only the planned member, and checks all of them',
    async (operation, kind, rules, member) => {
      const given = await taskOf(operation, { kind, items: [item] } as Stage)
      expect(given.rules).toBe(rules)
      expect(given.task).toMatchObject({
        clusterId: w.cluster.clusterId,
        members: [{ needsChange: false }, { needsChange: false }, { needsChange: true, ...member }],
      })
    },
  )
})

/** Runs engines against a simulated cluster whose members have the names of the plan fixtures. */
const simulatedEngine = () => {
  const { cluster, run, calls } = setUp(['good', 'good', 'good'])
  cluster.hosts.forEach((host, index) => {
    cluster.life.published.add(w.names[index]!)
    Object.assign(host, { name: w.names[index] })
  })
  const runEngine: RunEngine = (task, engine, rules) => {
    const members = task.members.map((member) => ({ ...member, version: '' }))
    return engine({ ...task, members, clusterId: '' }, POLICY, run.driver, run.signal, rules)
  }
  return { cluster, runEngine, restarts: () => calls().filter((call) => call.startsWith('restart')) }
}

describe('a restart after a before-member hook', () => {
  const restart = (facts: Partial<BootFacts>, ifNeeded = {}, ...scripts: readonly Script[]) => {
    const { runEngine, restarts } = simulatedEngine()
    const hosts = scriptedHosts(scripts)
    const desired = { ...w.desired, roll: { ...w.desired.roll, beforeMember: 'drain' } }
    const boots = w.names.map((member) => ({
      member,
      bootId: '',
      isShuttingDown: false,
      missing: [],
      fleeting: [],
      services: [],
      ...facts,
    }))
    const context: RestartContext = {
      ...hosts.context,
      desired,
      runEngine,
      operation: 'restart',
      locks: new Set(),
      caller: { run: '', actor: '' },
      observeAgain: () => Promise.resolve({ desired, observed: { ...observed, boots } }),
    }
    const items = ALL.slice(1).map((item) => ({ ...item, ...ifNeeded }))
    return { ...hosts, restarts, done: applyStages('restart', [{ kind: 'restart', items }], context) }
  }

  it('records the start and the end of each turn on its host', async () => {
    const { done, restarts, ran } = restart({})
    await done
    expect(restarts()).toEqual([`restart ${second}`, `restart ${third}`])
    expect(ran()).toEqual(
      [2, 3].flatMap((at) => [`${at} record the restart`, `${at} record the end of the restart`]),
    )
  })

  it('is refused if the member would no longer start', async () => {
    const { done, restarts } = restart({ missing: ['/opt/kube/bin/etcd'] })
    await expect(done).rejects.toThrow('there is no /opt/kube/bin/etcd')
    expect(restarts()).toEqual([])
  })

  it.each(['no', 'unknown'] as const)(
    'is skipped if it is optional, and its need is "%s"',
    async (answer) => {
      const { done, restarts } = restart({ need: { answer, reason: '' } }, { ifNeeded: true })
      await done
      expect(restarts()).toEqual([])
    },
  )

  it('stops the run if another service has not come back', async () => {
    const { done, restarts } = restart(
      {},
      {},
      answering(/the end of/, { stdout: 'kubelet.service\tfailed\n' }),
    )
    await expect(done).rejects.toThrow('kubelet.service is failed')
    expect(restarts()).toHaveLength(1)
  })
})

it.each<['deploy' | 'restart', Stage['kind']]>([
  ['deploy', 'roll'],
  ['deploy', 'relocate'],
  ['restart', 'restart'],
])('%s %s touches no member while a dependent unit on another host stays down', async (operation, kind) => {
  const { context, ran } = scriptedHosts([
    ({ args }) => (args.includes('k.service') ? { stdout: 'k.service\tfailed\n' } : undefined),
  ])
  const { runEngine, restarts } = simulatedEngine()
  const hosts = w.hostsOf(
    w.runningHost,
    w.runningHost,
    w.butService(w.runningHost, { downDependents: ['k.service'] }),
  )
  const item = { ...ALL[1]!, parts: [], moves: [] }
  const stages = [{ kind, items: [item] } as Stage]
  const all = { ...context, plan: { stages }, observed: { ...observed, hosts }, runEngine, operation }
  await expect(applyStages(operation, stages, all as never)).rejects.toThrow('are still down, so')
  expect([restarts(), ran(/^(?:move|record)/)]).toEqual([[], []])
})

it.each([
  ['gets the unit that requires its WAL once it is a voter', undefined, /^voter write .*AssertPathExists/s],
  [
    'of an adopted cluster loses the settings for its first start before it votes',
    { layout: w.desired.layout, firstStart: {} },
    /^learner remove .*etcd-deploy-join.conf/,
  ],
])('a new member %s', async (_, setup, expected) => {
  const { cluster, runEngine } = simulatedEngine()
  const joiner = cluster.hosts[2]!
  cluster.takeDown(joiner, 'other', true)
  cluster.seat(joiner, 'out')
  Object.assign(joiner, { life: undefined, guarded: false })
  const calls: string[] = []
  const stages: readonly Stage[] = [{ kind: 'join', items: [ALL[2]!] }]
  const { context } = scriptedHosts(
    [({ what, stdin }) => void calls.push(`${joiner.seat} ${what} ${String(stdin)}`)],
    stages,
  )
  const hosts = context.hosts.map((host) => ({
    ...host,
    unit: () => ({ ...host.unit(), adoptedSetup: setup as never }),
  }))
  // The simulated member list has other peer URLs than the plan fixtures.
  const withSimulatedUrl: RunEngine = (task, ...rest) =>
    runEngine(
      { ...task, members: task.members.with(2, { ...task.members[2]!, joiningPeerUrl: peerUrlOf(third) }) },
      ...rest,
    )
  await applyStages('deploy', stages, { ...context, hosts, runEngine: withSimulatedUrl, credentials: [] })
  expect(calls[0]).toMatch(expected)
})

it('a reboot takes the lock of the rebooted host again, and of no other', async () => {
  const { runEngine } = simulatedEngine()
  const { context } = scriptedHosts([answering(/boot ID/, { stdout: 'new\nrunning\nactive' })])
  const taken: string[] = []
  const lockOf = (target: string) => ({
    target,
    serviceName: 'etcd',
    expectLoss: () => undefined,
    take: async () => void taken.push(target),
  })
  const { target } = context.cleanupSites[1]!
  await applyStages('reboot', [{ kind: 'reboot', items: [ALL[1]!] }], {
    ...context,
    desired: { ...context.desired, reboot: { when: 'always', timeoutMs: 1000 } },
    runEngine,
    operation: 'reboot',
    locks: new Set([target, 'root@other:22'].map(lockOf)),
    caller: { run: '', actor: '' },
    observeAgain: () => Promise.reject(new Error('there is no hook')),
  })
  expect(taken).toEqual([target])
})

describe('rebuilding a cluster from one member', () => {
  const STAGES: readonly Stage[] = [
    { kind: 'disband', items: ALL.slice(1).map((item, index) => ({ ...item, id: `b${index}` })) },
    { kind: 'force', items: [{ ...ALL[0]!, id: 'a0' }] },
  ]

  it('does not begin while another member could not be stopped', async () => {
    const { context, ran } = scriptedHosts([answering(/^3 rename/)])
    await expect(applyStages('deploy', STAGES, { ...context, credentials: [] })).rejects.toThrow(
      'not rebuilt yet',
    )
    expect(ran(/rebuild/)).toEqual([])
  })

  it('sets aside the data of the other members only, and first', async () => {
    const { context, ran } = scriptedHosts([answering(/^1 rebuild/)])
    await expect(applyStages('deploy', STAGES, { ...context, credentials: [] })).rejects.toThrow(
      'cannot rebuild',
    )
    expect(ran(/rename|rebuild/).map((call) => call.split(' the ')[0])).toEqual([
      '2 rename',
      '3 rename',
      '1 rebuild',
    ])
  })
})
