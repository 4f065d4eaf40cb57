/** A sample of the search over paused rollouts. slow/paused-rollouts.test.ts runs the search itself. */
import { describe, expect, it } from 'vitest'
import { adviceOf } from './advice.js'
import { type EventName, hostAt, memberHosts, minorOf, withHost } from './cluster.js'
import { drawSequence } from './draw.js'
import type { ForeignEventName } from './foreign-events.js'
import { nameOf, type RunInputs } from './inputs.js'
import { type Move, OTHER_FLAG } from './moves.js'
import {
  CHANGES,
  COMPLETED_ROLLOUTS,
  describeRollout,
  firstHosts,
  hasChange,
  nightlyInputs,
  type Rollout,
  ROLLOUTS,
  withoutChange,
} from './rollouts.js'
import { firstPlan, runOperation } from './run.js'
import { describeViolations } from './search.js'
import { makeMove, movesIn, type Outcome, pausedState, tryMove, type Violation } from './sequence.js'

it('violates no rule of paused rollouts in ten random sequences', { timeout: 300_000 }, async () => {
  const violations: Violation[] = []
  for (let number = 1; number <= 10; number++)
    violations.push(...(await drawSequence(number)).outcomes.flatMap((outcome) => outcome.violations))
  expect(describeViolations(violations)).toBe('')
})

const paused = (change: string, stopAfter: string, more: Partial<Rollout> = {}): Rollout => {
  const wanted = describeRollout({ change: CHANGES[change]!, size: 3, layout: 'own', stopAfter, ...more })
  return [...ROLLOUTS, ...COMPLETED_ROLLOUTS].find((rollout) => describeRollout(rollout) === wanted)!
}

const ADOPTED = { layout: 'adopted' } as const
const completed = (change: string, more: Partial<Rollout> = ADOPTED): Rollout => paused(change, '', more)

type Event = readonly [EventName | ForeignEventName, number]

/** An event on a host, or the inputs in which a run differs from the nightly deploy. */
type Step = Event | RunInputs

const FINISH = { 'stop-after': '' }
const BOTH_FLAGS = `${CHANGES['setting']!.setting},${OTHER_FLAG}`
const RESTORE = { operation: 'restore', 'restore-from': 'latest', version: '', ...FINISH }

const ROUTES: Readonly<Record<string, readonly [Rollout, ...Step[]]>> = {
  'a deploy starts a crashed member': [paused('3.5 to 3.6', '1'), ['crash and stop', 1], {}, FINISH],
  'a deploy gives a crashed member another flag': [
    paused('3.5 to 3.6', '1'),
    ['crash', 1],
    { 'etcd-args': OTHER_FLAG },
    FINISH,
  ],
  'a deploy replaces a crashed member': [paused('3.5 to 3.6', '1'), ['crash', 1], ['lose disk', 1], {}],
  'a second cluster restarts after a crash and a reboot': [
    paused('3.5 to 3.6', '1'),
    ['crash', 1],
    ['reboot', 1],
    ['restart second cluster', 1],
  ],
  'a member crashes with a staged setting': [paused('setting', '1'), ['crash', 1], FINISH],
  'a user rolls back after a crash': [paused('3.5 to 3.6', '1'), ['crash', 1], { 'stop-after': '2' }],
  'the last 3.4 member loses its host': [paused('3.4 to 3.5', 'all-but-one'), ['lose host', 3], {}],
  'a user goes back after the last old member is lost': [
    paused('3.5 to 3.6', 'all-but-one'),
    ['lose host', 3],
    { version: '3.5.37', ...FINISH },
  ],
  'the old members leave': [paused('3.5 to 3.6', '3', { size: 5 }), { hosts: '1,2,3,4 leave,5 leave' }],
  'a snapshot is restored without a version': [paused('3.5 to 3.6', '1'), RESTORE],
  'a flag is added while a later host has the new patch': [
    paused('patch', '1'),
    { hosts: '3,2,1', 'etcd-args': OTHER_FLAG },
  ],
  'a flag is added while a later host has the staged flag': [
    paused('setting', '1'),
    { hosts: '3,2,1', 'etcd-args': BOTH_FLAGS },
  ],
  'the last old host is lost after a crash': [
    paused('3.5 to 3.6', 'all-but-one'),
    ['crash', 1],
    ['lose host', 3],
    FINISH,
  ],
  'a crashed member stays down': [paused('3.5 to 3.6', 'all-but-one'), ['crash and stop', 1], FINISH],
  'a host is added after a crash': [paused('3.5 to 3.6', 'all-but-one'), ['crash', 1], { hosts: '1,2,3,4' }],
  'the only member without staged settings leaves after a crash': [
    paused('setting', '1', { layout: 'adopted' }),
    { 'stop-after': '2' },
    { hosts: '2,1,3', 'etcd-args': BOTH_FLAGS },
    ['crash', 1],
    { hosts: '1,2,3 leave', 'allow-downtime': 'true', ...FINISH },
  ],
  'an upgraded adopted member loses its disk': [
    paused('3.5 to 3.6', '1', { layout: 'adopted' }),
    ['lose disk', 1],
    FINISH,
  ],
  'a member that crashed with a staged setting loses its disk': [
    paused('setting', '1'),
    ['crash', 1],
    ['lose disk', 1],
    FINISH,
  ],
  'an adopted member that crashed with a staged setting loses its host': [
    paused('setting', '1', { layout: 'adopted' }),
    ['crash', 1],
    ['lose host', 1],
    {},
  ],
  'a finishing run replaces a host whose member crashed with a staged setting': [
    paused('setting', 'all-but-one'),
    ['crash', 1],
    ['lose host', 1],
    { hosts: '1,2 leave,3', ...FINISH },
  ],
  'a user rolls a setting back after a crash, and the member without it leaves': [
    paused('setting', 'all-but-one'),
    ['crash', 1],
    ['lose disk', 1],
    { hosts: '1,2,3 leave', 'etcd-args': '', ...FINISH },
  ],
  'a user rolls further settings back after a crash, and the member without any leaves': [
    paused('setting', 'all-but-one', { size: 5 }),
    { 'etcd-args': BOTH_FLAGS },
    ['crash and stop', 1],
    { hosts: '1,2,3,4,5 leave', 'etcd-args': '' },
  ],
  'a member leaves during a stage that also starts a stopped member': [
    paused('setting', '1', { size: 5 }),
    ['stop', 1],
    { hosts: '1,2,3,4,5 leave', 'stop-after': 'all-but-one' },
  ],
  'a member joins after a stage that also starts a stopped member': [
    paused('setting', '1', { size: 5 }),
    ['stop', 1],
    { hosts: '1,2,3,4,5,6', 'stop-after': '2' },
  ],
  'a user rolls back while the old members are to leave': [
    paused('3.5 to 3.6', '3', { size: 5 }),
    ['crash and stop', 1],
    { hosts: '1,2,3,4 leave,5 leave' },
  ],
  'the last member without a patch loses its disk': [
    paused('patch', 'all-but-one'),
    ['lose disk', 3],
    { version: '' },
  ],
  'the cluster is rebuilt from the upgraded member': [
    paused('3.5 to 3.6', '1'),
    ['lose disk', 2],
    ['lose disk', 3],
    { version: '', ...FINISH },
  ],
  'a snapshot is restored to the upgraded member alone': [
    paused('3.5 to 3.6', '1'),
    ['lose host', 2],
    ['lose host', 3],
    { ...RESTORE, hosts: '1', version: '3.6.18', 'stop-after': '1' },
  ],
  'a running member loses the drop-in that disables the v2 API': [
    completed('3.5 to 3.6', { ...ADOPTED, hasV2Api: true }),
    ['purge drop-in', 1],
    {},
  ],
  'a stopped member loses the drop-in that disables the v2 API': [
    completed('3.5 to 3.6', { ...ADOPTED, hasV2Api: true }),
    ['roll back by hand', 1],
    {},
  ],
  'a member loses its drop-in, and is stopped': [
    completed('3.4 to 3.5'),
    ['purge drop-in', 1],
    ['stop', 1],
    {},
  ],
  'all members lose their drop-ins, and two of them restart': [
    completed('3.5 to 3.6'),
    ['roll back by hand', 1],
    ['roll back by hand', 2],
    ['purge drop-in', 3],
    {},
  ],
  'two members start an earlier unit and release': [
    completed('3.6 to 3.7', {}),
    ['roll back by hand', 1],
    ['roll back by hand', 2],
    {},
  ],
  'a crashed member is rolled back by hand, and the stage is repeated': [
    paused('3.5 to 3.6', '1', ADOPTED),
    ['crash', 1],
    ['roll back by hand', 1],
    {},
  ],
  'a crashed member is rolled back by hand, and gets a flag before the upgrade is finished': [
    paused('3.5 to 3.6', '1'),
    ['crash', 1],
    ['roll back by hand', 1],
    { version: '3.5.37', 'etcd-args': OTHER_FLAG, ...FINISH },
    FINISH,
  ],
  'a package upgrades a further member after a crash': [
    paused('3.5 to 3.6', '1', ADOPTED),
    ['crash', 1],
    ['upgrade package', 2],
    { 'stop-after': '2' },
  ],
  'a crashed member loses its drop-in': [
    paused('3.5 to 3.6', '1', ADOPTED),
    ['crash', 1],
    ['purge drop-in', 1],
    FINISH,
  ],
  'a package upgrades the last old member while it is stopped': [
    paused('3.4 to 3.5', 'all-but-one', ADOPTED),
    ['stop', 3],
    ['upgrade package', 3],
    {},
    { version: '3.4.23', ...FINISH },
  ],
  'a user goes back after one member has lost its drop-in, and the last old one its disk': [
    paused('3.5 to 3.6', 'all-but-one', ADOPTED),
    ['purge drop-in', 1],
    ['lose disk', 3],
    { version: '3.5.37', ...FINISH },
  ],
  'a host is reverted to its state before the upgrade': [completed('3.5 to 3.6', {}), ['revert host', 2], {}],
}

const isEvent = (step: Step): step is Event => Array.isArray(step)

/** Returns the outcome of the last step, with the violations of all steps. */
const follow = async (
  makeStep: typeof tryMove,
  rollout: Rollout,
  steps: readonly Step[],
): Promise<Outcome> => {
  const nightly = nightlyInputs(rollout.change, firstHosts(rollout.size), rollout.stopAfter)
  let outcome: Outcome = { state: await pausedState(rollout), run: undefined, violations: [] }
  for (const step of steps) {
    const move: Move = isEvent(step) ? { event: step[0], host: step[1] } : { run: { ...nightly, ...step } }
    const next = await makeStep(outcome.state, move)
    outcome = { ...next, violations: [...outcome.violations, ...next.violations] }
  }
  return outcome
}

describe('a paused rollout violates no rule', () => {
  it.each(Object.entries(ROUTES))('if %s', async (_, [rollout, ...steps]) => {
    expect(describeViolations((await follow(tryMove, rollout, steps)).violations)).toBe('')
  })
})

describe('a restore of an adopted cluster in a paused upgrade', () => {
  const lose = (...hosts: number[]) => hosts.map((host): Step => ['lose disk', host])
  it.each<[string, Step[], string, string]>([
    ['rolls it back', [], '', '3.5.37'],
    ['rolls it back without a quorum', lose(2, 3), '', '3.5.37'],
    ['rolls it back without data', lose(1, 2, 3), '', '3.5.37'],
    ['completes it with the new version', lose(2, 3), '3.6.18', '3.6.18'],
  ])('%s', async (_, events, version, expected) => {
    const rollout = paused('3.5 to 3.6', '1', { layout: 'adopted' })
    const { state, run, violations } = await follow(tryMove, rollout, [...events, { ...RESTORE, version }])
    expect([run!.end, describeViolations(violations)]).toEqual(['passed', ''])
    expect(memberHosts(state.cluster).map((host) => host.version)).toEqual([expected, expected, expected])
  })

  it('rolls it back if only upgraded members are left', async () => {
    const rollout = paused('3.5 to 3.6', '1', { layout: 'adopted' })
    const steps = [...lose(2, 3), { ...RESTORE, hosts: '1', 'gone-members': [2, 3].map(nameOf).join() }]
    const { state, run } = await follow(tryMove, rollout, steps)
    expect(run!.end).toBe('passed')
    expect(memberHosts(state.cluster).map((host) => minorOf(host.version))).toEqual(['3.5'])
  })
})

describe('the run that a refusal advises doing first', () => {
  // The model cannot apply these changes, so the advised run is only planned.
  const DATA_MOVE = { 'wal-dir': '/srv/wal', 'move-data': 'true' }
  it.each<[string, RunInputs]>([
    ['a data move with a new member', { ...DATA_MOVE, hosts: '1,2,3,4' }],
    ['a data move with a leaving member', { ...DATA_MOVE, hosts: '1,2,3 leave' }],
    ['a new common name with a new member', { 'certificate-subject': 'CN=other', hosts: '1,2,3,4' }],
  ])('keeps the members, if it has no version because %s cannot pause', async (_, change) => {
    const rollout = paused('3.5 to 3.6', '1')
    const { state, run } = await follow(makeMove, rollout, [change])
    const { inputs } = adviceOf(rollout.change, run!).find(({ isFirst }) => isFirst)!
    expect(await firstPlan(state.cluster, inputs)).toMatchObject({ kind: 'ready' })
  })

  it.each<[string, RunInputs, string[] | undefined]>([
    ['nothing else', {}, undefined],
    ['the members', { hosts: '1,2,3,4' }, ['hosts']],
    ['the peer URLs', { 'peer-port': '2390' }, ['hosts', 'client-port', 'peer-port']],
  ])('accepts a crash on the present cluster, if the refused run changes %s', async (_, change, asBefore) => {
    const { run } = await follow(makeMove, paused('setting', '1'), [['crash', 1], { ...change, ...FINISH }])
    expect(run!.messages.map(({ advice }) => advice)).toEqual([
      { set: { operation: 'restart', 'stop-after': 'crashed' }, isFirst: true, asBefore },
    ])
  })

  describe.each<[string, RunInputs, string, string]>([
    ['data move', { 'data-dir': '/srv/etcd', 'move-data': 'true' }, '/var/lib/etcd', '/srv/etcd'],
    ['change of the client port', { 'client-port': '2389' }, ':2379', ':2389'],
  ])('after a crash and an interrupted %s', (_, change, before, after) => {
    it.each(['3.5 to 3.6', 'setting'])('is a deploy, not a restart, in the rollout %s', async (name) => {
      const rollout = paused(name, '1')
      const { state } = await follow(makeMove, rollout, [['crash', 1]])
      const host = hostAt(state.cluster, 1)
      const cluster = withHost(state.cluster, { ...host, unit: host.unit.replaceAll(before, after) })
      const inputs = { ...nightlyInputs(rollout.change, cluster.members, ''), ...change }
      const refused = await runOperation(cluster, inputs)
      const advised = adviceOf(rollout.change, refused).find(({ isFirst }) => isFirst)!.inputs
      expect(advised).toMatchObject({
        operation: 'deploy',
        ...(name === 'setting' ? { 'etcd-args': '' } : { version: '' }),
      })
      expect(await firstPlan(cluster, advised)).toMatchObject({ kind: 'ready' })
    })
  })

  it('changes the addresses without a version, because some members may have them already', async () => {
    const steps: Step[] = [['crash', 1], { 'peer-port': '2390', ...FINISH }]
    const { state, run } = await follow(makeMove, paused('3.5 to 3.6', '1'), steps)
    const { inputs } = adviceOf(state.rollout.change, run!).find(({ isFirst }) => isFirst)!
    expect(inputs).toMatchObject({ operation: 'deploy', version: '', 'peer-port': '2390' })
    expect(await firstPlan(state.cluster, inputs)).toMatchObject({ kind: 'ready' })
  })
})

it('a crash keeps a data move from giving staged settings to further members', async () => {
  const rollout = paused('setting', '1')
  const change = { 'data-dir': '/srv/etcd', 'move-data': 'true' }
  const { state } = await follow(makeMove, rollout, [['crash', 1]])
  const inputs = { ...nightlyInputs(rollout.change, state.cluster.members, ''), ...change }
  expect(await firstPlan(state.cluster, inputs)).toMatchObject({
    findings: [{ kind: 'crashed-since-change' }],
  })
  expect(await firstPlan(state.cluster, withoutChange(rollout.change, inputs))).toMatchObject({
    kind: 'ready',
  })
})

describe('once the only member without a staged setting has left', () => {
  const rollout = paused('setting', 'all-but-one', { size: 5 })
  // A removed flag looks like a rollback, so only the journals can show that it is being rolled out.
  const withoutSetting = { hosts: '1,2,3,4', 'etcd-args': '', 'stop-after': '1' }
  const firstStage = { ...withoutSetting, hosts: '1,2,3,4,5 leave' }
  const finish = async (...steps: Step[]) =>
    (await follow(makeMove, rollout, [...steps, { ...withoutSetting, ...FINISH }])).run!

  it('the search ends, even if the same run takes the setting from some members', async () => {
    const { state } = await follow(makeMove, rollout, [firstStage])
    expect(memberHosts(state.cluster).filter((host) => hasChange(rollout.change, host))).toHaveLength(3)
    expect(movesIn(state)).toEqual([])
  })

  it.each<[string, Step[]]>([
    ['at once', []],
    ['after a replacement', [['lose disk', 1], withoutSetting]],
    ['after further settings', [{ ...withoutSetting, 'etcd-args': OTHER_FLAG }, withoutSetting]],
  ])('a crash blocks the next rollout %s', async (_, steps) => {
    const { end, messages } = await finish(firstStage, ['crash', 1], ...steps)
    expect([end, ...messages.map(({ kind }) => kind)]).toEqual(['refused', 'crashed-since-change'])
  })

  it('a crash with the earlier setting does not block the next rollout', async () => {
    expect((await finish(['crash', 1], firstStage)).end).toBe('passed')
  })
})
