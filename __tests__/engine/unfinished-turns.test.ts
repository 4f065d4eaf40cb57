import { describe, expect, it, vi } from 'vitest'
import { DEFRAGMENT_RULES, defragmentEngine } from '../../src/engine/defragment.js'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import type { ClusterDriver, RolloutListener, RolloutPolicy, RolloutTask } from '../../src/engine/driver.js'
import { resolveUnconfirmedEngine, rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import type { Behaviour } from '../simulation/host.js'
import { QUIET } from '../simulation/scenario.js'
import { finishTurnsStage, withHooks } from '../simulation/turns.js'
import { startRun } from '../simulation/simulated-run.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

interface RunOptions {
  readonly hooks?: boolean
  /** The hook that fails, such as `after etcd-2`. */
  readonly failing?: string
  /** The member in whose soak the run is cancelled. */
  readonly cancelIn?: string
  readonly policy?: Partial<RolloutPolicy>
  readonly driver?: (driver: ClusterDriver) => Partial<ClusterDriver>
  /** False leaves out the stage `finish-turns`, as a plan does that has to revive a member first. */
  readonly hasStage?: boolean
}

/** Three members led by etcd-1, so that the order is etcd-2, etcd-3, etcd-1. */
const upgrading = (version = '3.5.30', behaviours: readonly Behaviour[] = ['good', 'good', 'good']) => {
  const { cluster, task: whole } = setUp(behaviours, version)
  /** The hooks and outages of the latest run. */
  const events: string[] = []
  const begin = ({ hooks = true, failing, cancelIn, policy, driver }: RunOptions) => {
    events.length = 0
    const { driver: baseDriver, done } = startRun(cluster, { ...QUIET, hooks }, () => 0.5)
    const controller = new AbortController()
    const listener: RolloutListener = {
      began: (member, phase) => {
        if (phase === 'restart') events.push(`restart ${member}`)
        if (phase === 'soak' && member === cancelIn) controller.abort()
      },
    }
    const hook: ClusterDriver['runHook'] = (when, member) => {
      if (hooks) events.push(`${when} ${member}`)
      return failing === `${when} ${member}`
        ? Promise.reject(new Error('exit status 1'))
        : baseDriver.runHook(when, member)
    }
    const settings = { ...withHooks(POLICY, hooks), ...policy }
    return {
      done,
      listener,
      args: [settings, { ...baseDriver, runHook: hook, ...driver?.(baseDriver) }, controller.signal] as const,
    }
  }
  const deploy = async (options: RunOptions = {}) => {
    const { args, listener, done } = begin(options)
    const members = whole.members.map((member, index) => ({
      ...member,
      needsChange: cluster.hosts[index]!.files.id === 'old',
    }))
    const task: RolloutTask = { ...whole, members }
    for (const host of cluster.hosts) host.prepared = true
    if (options.hasStage !== false) await finishTurnsStage(task, ...args)
    await rollingRestartEngine(task, ...args, DEFAULT_RULES, listener)
    return done.map(({ name }) => name).filter((name) => name.endsWith('-turn'))
  }
  const defragment = (options: RunOptions) => {
    const { args, listener } = begin(options)
    const members = whole.members.map((member) => ({ ...member, version: '' }))
    return defragmentEngine({ ...whole, members, kind: 'defragment' }, ...args, DEFRAGMENT_RULES, listener)
  }
  return { cluster, markers: cluster.turns.markers, events, deploy, defragment }
}

const turnOf = (member: string): readonly string[] =>
  ['before', 'restart', 'after'].map((step) => `${step} ${member}`)

describe('a failed after-member hook', () => {
  it('is named in the error, with the member that may still be drained', async () => {
    const { message } = await failureOf(upgrading().deploy({ failing: 'after etcd-2' }))
    expect(message).toMatchInlineSnapshot(
      `"etcd-2: after-member failed; the member itself was updated: exit status 1; updated and confirmed: etcd-2; not touched: etcd-1, etcd-3; etcd-2 may still be drained, because after-member has not succeeded for it; fix this problem and run again: the next run continues from here."`,
    )
  })

  it('stops each later run before another member is touched', async () => {
    const { deploy, events } = upgrading()
    await failureOf(deploy({ failing: 'after etcd-2' }))
    const { message } = await failureOf(deploy({ failing: 'after etcd-2' }))
    expect(events).toEqual(['after etcd-2'])
    expect(message).toMatchInlineSnapshot(
      `"etcd-2: after-member failed, so the turn that an earlier run began is still unfinished: exit status 1; no member was updated; etcd-2 may still be drained, because after-member has not succeeded for it; fix this problem and run again: the next run continues from here."`,
    )
  })

  it.each([true, false])(
    'is repeated first by the next run, without another restart (as a planned step: %s)',
    async (hasStage) => {
      const { deploy, events, markers } = upgrading()
      await failureOf(deploy({ failing: 'after etcd-2' }))
      await deploy({ hasStage })
      expect(events).toEqual(['after etcd-2', ...turnOf('etcd-3'), ...turnOf('etcd-1')])
      expect(markers.size).toBe(0)
    },
  )

  it('is repeated without a second soak if no member is left to change', async () => {
    const { deploy, events, cluster } = upgrading()
    await failureOf(deploy({ failing: 'after etcd-1' }))
    const began = cluster.now
    await deploy({ policy: { soakMs: 600_000 } })
    expect(events).toEqual(['after etcd-1'])
    expect(cluster.now - began).toBeLessThan(60_000)
  })

  it('is not repeated for a member that is down', async () => {
    const { deploy, events, cluster } = upgrading()
    await failureOf(deploy({ failing: 'after etcd-2' }))
    cluster.takeDown(cluster.hosts[1]!, 'other', true)
    expect((await failureOf(deploy())).facts).toMatchObject({ where: 'etcd-2' })
    expect(events).toEqual([])
  })

  it('is still pending after a run without hooks', async () => {
    const { deploy, events } = upgrading()
    await failureOf(deploy({ failing: 'after etcd-2' }))
    await deploy({ hooks: false })
    expect(events).toEqual(['restart etcd-3', 'restart etcd-1'])
    await deploy()
    expect(events).toEqual(['after etcd-2'])
  })

  it('is dropped by a run without hooks if there was no before-member', async () => {
    const { deploy, markers } = upgrading()
    await failureOf(deploy({ failing: 'after etcd-2', policy: { hasBeforeHook: false } }))
    await deploy({ hooks: false })
    expect(markers.size).toBe(0)
  })
})

describe('a member whose change failed or never started', () => {
  it('is reported as possibly drained after its rollback', async () => {
    const { deploy, events } = upgrading('3.5.30', ['good', 'no-start', 'good'])
    const { result, facts } = await failureOf(deploy())
    expect(result.reverted).toBe('etcd-2')
    expect(events).toEqual(['before etcd-2', 'restart etcd-2'])
    expect(facts.state).toContain('etcd-2 may still be drained')
  })

  it('is handled first by the next run, with both hooks, even if it has become the leader', async () => {
    const { deploy, events, cluster } = upgrading()
    await failureOf(deploy({ failing: 'before etcd-2' }))
    cluster.moveLeader(cluster.hosts[1]!)
    cluster.advance(2_000)
    await deploy()
    expect(events.slice(0, 3)).toEqual(turnOf('etcd-2'))
  })

  it('still waits for after-member if a run without hooks has changed it', async () => {
    const { deploy, markers } = upgrading()
    await failureOf(deploy({ failing: 'before etcd-2' }))
    await deploy({ hooks: false })
    expect([...markers.keys()]).toEqual(['etcd-2'])
  })

  it('is not drained by before-member if its progress marker file cannot be written', async () => {
    const { deploy, events } = upgrading()
    const save = () => Promise.reject(new Error('no space left on device'))
    const { message } = await failureOf(
      deploy({ driver: ({ turnMarkers }) => ({ turnMarkers: { ...turnMarkers, save } }) }),
    )
    expect(events).toEqual([])
    expect(message).toMatchInlineSnapshot(
      `"etcd-2: the progress of its turn could not be recorded: no space left on device; no member was updated; not touched: etcd-1, etcd-2, etcd-3; fix this problem and run again: the next run continues from here."`,
    )
  })
})

describe('a member that a killed run upgraded but did not confirm', () => {
  it('is recorded as upgraded, and gets only one soak time', async () => {
    const { cluster, task, run } = setUp(['good', 'good', 'good'])
    const turn = {
      member: 'etcd-2',
      act: 'roll',
      needsSoak: true,
      needsHook: true,
      mayBeDrained: true,
    } as const
    await run.driver.turnMarkers.save(turn)
    await run.driver.startRollbackTimer('etcd-2', 120)
    await run.driver.swapFiles('etcd-2')
    await run.driver.restart('etcd-2')
    const disarm = vi.fn(run.driver.confirmChange)
    const members = task.members.map((member) => ({ ...member, needsChange: member.name !== 'etcd-2' }))
    await resolveUnconfirmedEngine(
      { ...task, members },
      withHooks(POLICY, true),
      { ...run.driver, confirmChange: disarm },
      run.signal,
    )
    expect(disarm).toHaveBeenCalledWith('etcd-2', 'rolled, serves 3.5.30', undefined)
    expect(cluster.turns.markers.get('etcd-2')).toEqual({ ...turn, needsSoak: false })
  })
})

describe('an interrupted soak time after a restart, without hooks,', () => {
  const LONG = { hooks: false, policy: { soakMs: 30_000 } }

  it('of the last member of a minor upgrade is completed by the next run', async () => {
    const { deploy, cluster, markers } = upgrading('3.6.14')
    const { message } = await failureOf(deploy({ ...LONG, cancelIn: 'etcd-1' }))
    expect(message).toMatchInlineSnapshot(
      `"the run was cancelled before the soak of etcd-1 was over; updated and confirmed: etcd-2, etcd-3, etcd-1; the soak of etcd-1 is unfinished; run again: the next run continues from here."`,
    )
    const began = cluster.now
    await deploy(LONG)
    expect(cluster.now - began).toBeGreaterThan(30_000)
    expect(markers.size).toBe(0)
  })

  it('leaves no marker file once a soak longer than the health timeout completes', async () => {
    const { deploy, markers } = upgrading('3.6.14')
    await deploy(LONG)
    expect(markers.size).toBe(0)
  })

  it('of a defragmented member is recorded when the run is cancelled', async () => {
    const { defragment, markers } = upgrading()
    await failureOf(defragment({ ...LONG, cancelIn: 'etcd-2' }))
    expect([...markers.values()]).toMatchObject([{ member: 'etcd-2', act: 'defragment', needsSoak: true }])
  })
})

it.each([
  ['a patch upgrade', '3.5.30', []],
  ['a minor upgrade', '3.6.14', ['delete-turn']],
])(
  '%s without hooks touches no progress marker file, except to end the last soak time',
  async (_, version, calls) => {
    expect(await upgrading(version).deploy({ hooks: false })).toEqual(calls)
  },
)
