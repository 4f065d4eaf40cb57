import { describe, expect, it } from 'vitest'
import { applyStages } from '../../src/apply/apply-stages.js'
import type { ApplyContext } from '../../src/apply/context.js'
import type { Observed } from '../../src/cluster/observed.js'
import { planRun } from '../../src/plan/make-plan.js'
import { stagesBeforeReplan, type Stage, type StageKind } from '../../src/plan/stage.js'
import { readyOf, stagesOf } from '../plan/acts.js'
import { changed, running, service, unit } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { hostsThat } from './context.fixture.js'

const desired = { ...w.desired, snapshot: { ...w.desired.snapshot, when: 'never' as const } }
const ACTIVE = 'LoadState=loaded\nActiveState=active\nSubState=running\nResult=success\nMainPID=7\n'

const OBSERVED_STATES: Readonly<Record<string, Observed>> = {
  'a bootstrap': w.freshState,
  'a rolling restart': changed({
    0: unit('RestartSec=15', 'RestartSec=1'),
    2: unit('RestartSec=15', 'RestartSec=1'),
  }),
  'a rolling upgrade': running('3.6.11', '3.6.11', '3.6.11'),
  'a certificate renewal': changed({ 1: w.files({ certificate: undefined }) }),
  'a host correction': changed({
    1: service({ unitFileState: 'disabled' }),
    2: unit('[Service]', '# x\n[Service]'),
  }),
  'the handling of an unconfirmed change': changed({ 1: () => ({ unconfirmed: true }) }),
}

/**
 * Applies the chosen stages of the plan. Returns every host command and every member passed to the engine.
 */
const recorded = async (
  observed: Observed,
  choose: (stages: readonly Stage[]) => readonly Stage[] = (stages) => stages,
  more: Partial<ApplyContext> = {},
): Promise<readonly string[]> => {
  const plan = readyOf(planRun(desired, observed, { now: w.now }).plan)
  const { ran, context } = hostsThat(
    (_, { label }) => ({ stdout: label.startsWith('inspect') ? ACTIVE : '' }),
    plan,
  )
  await applyStages('deploy', choose(stagesBeforeReplan(plan.stages)), {
    ...context,
    credentials: [],
    desired,
    observed,
    fileProvider: {
      ...context.fileProvider,
      certificateFor: () => Promise.resolve({ certificatePem: 'pem', privateKeyPem: () => 'key' }),
      archiveFor: () =>
        Promise.resolve({ path: '/a.tar.gz', sha256: 'ab'.repeat(32), size: 1, arch: 'amd64' }),
    },
    runEngine: ({ members }) => {
      ran.push(...members.filter(({ needsChange }) => needsChange).map(({ name }) => `${name}: engine`))
      return Promise.resolve({ rolled: [], reverted: undefined, untouched: [] } as never)
    },
    ...more,
  })
  return [...ran].sort()
}

describe.each(Object.entries(OBSERVED_STATES))(
  'planned changes only: applying a plan does nothing outside its steps, for %s',
  (_, observed) => {
    const stages = stagesBeforeReplan(stagesOf(planRun(desired, observed, { now: w.now }).plan))

    it('running all steps together executes the same commands as running each step alone', async () => {
      expect(stages).not.toEqual([])
      const alone = await Promise.all(stages.map((stage) => recorded(observed, () => [stage])))
      expect(await recorded(observed)).toEqual(alone.flat().sort())
      expect(await recorded(observed, () => [])).toEqual([])
    })

    it('a step does not touch a member that it does not list', async () => {
      for (const stage of stages) {
        // These stages pass the whole plan to the engine, not only their items.
        if (stage.kind === 'roll' || stage.kind === 'revert-leftovers') continue
        for (const member of w.names) {
          const items = stage.items.filter((item) => item.member !== member)
          if (items.length === 0) continue
          const ran = await recorded(observed, () => [{ ...stage, items } as Stage])
          expect(ran.filter((line) => line.startsWith(`${member}:`))).toEqual([])
        }
      }
    })
  },
)

describe('the write probe during the preparation', () => {
  const eventsOf = async (choose: (stages: readonly Stage[]) => readonly Stage[], failsIn = '') => {
    const events: string[] = []
    await recorded(OBSERVED_STATES['a rolling restart']!, choose, {
      preparationProbe: {
        start: async () => void events.push('start'),
        stop: async () => void events.push('stop'),
      },
      group: (title) => {
        events.push(title)
        return title === failsIn ? Promise.reject(new Error('failed')) : Promise.resolve(undefined as never)
      },
    }).catch(() => events.push('failed'))
    return events
  }
  const only =
    (...kinds: readonly StageKind[]) =>
    (stages: readonly Stage[]) =>
      stages.filter(({ kind }) => kinds.includes(kind))

  it('starts before the preparation and keeps running into the rolling restart', async () => {
    expect(await eventsOf(only('staging', 'roll'))).toEqual([
      'start',
      'Prepare the change',
      'Roll 2 members',
      'stop',
    ])
  })

  it('stops before the member list changes', async () => {
    const removal = { kind: 'remove', items: [{ member: w.names[1] }] } as unknown as Stage
    expect((await eventsOf((stages) => [...only('staging', 'roll')(stages), removal])).slice(0, 4)).toEqual([
      'start',
      'Prepare the change',
      'stop',
      'Remove 1 member',
    ])
  })

  it('stops if the preparation fails', async () => {
    expect(await eventsOf(only('staging', 'roll'), 'Prepare the change')).toEqual([
      'start',
      'Prepare the change',
      'stop',
      'failed',
    ])
  })

  it('does not start if no member is restarted', async () => {
    expect(await eventsOf(only('staging'))).toEqual(['Prepare the change'])
  })
})

describe('applying a plan', () => {
  it('marks the run as changed for steps that change hosts, but not for read-only or bookkeeping steps', async () => {
    const touched = async (observed: Observed, kinds: readonly StageKind[]): Promise<number> => {
      let times = 0
      const markChanged = () => void times++
      await recorded(observed, (stages) => stages.filter(({ kind }) => kinds.includes(kind)), { markChanged })
      return times
    }
    expect(await touched(w.freshState, ['fetch', 'guard', 'verify', 'confirm'])).toBe(0)
    expect(await touched(w.freshState, ['prepare', 'bootstrap'])).toBe(2)
    const waiting = w.observedState(w.hostsOf(w.waitingHost, w.waitingHost, w.waitingHost))
    expect(await touched(waiting, ['prepare', 'guard'])).toBe(0)
  })

  it('records the loaded files of a new cluster with the command that removes the bootstrap marker', async () => {
    const label = 'remove /var/lib/etcd-deploy/etcd/bootstrap and record the loaded files'
    expect((await recorded(w.freshState)).filter((line) => line.includes('loaded files'))).toEqual(
      w.names.map((name) => `${name}: ${label}`),
    )
  })

  it('removes the uploaded files from all hosts if a cancel prevents a step from starting', async () => {
    const { ran, context } = hostsThat()
    const staging: Stage = { kind: 'staging', items: [{ member: w.names[0]!, parts: ['unit'], reason: '' }] }
    const reason = new Error('the run was cancelled')
    await expect(
      applyStages('deploy', [staging], { ...context, credentials: [], group: () => Promise.reject(reason) }),
    ).rejects.toBe(reason)
    expect(ran).toEqual(w.names.map((name) => `${name}: remove the files staged for the member`))
  })

  it('groups the steps into titled sections of the log', async () => {
    const titles: string[] = []
    const part = <T>(title: string, work: () => Promise<T>): Promise<T> => {
      titles.push(title)
      return work()
    }
    for (const observed of Object.values(OBSERVED_STATES))
      await recorded(observed, undefined, { group: part })
    expect(titles).toEqual([
      'Fetch the release',
      'Bootstrap the cluster',
      'Prepare the change',
      'Roll 2 members',
      'Fetch the release',
      'Prepare the change',
      'Roll 3 members',
      'Renew the certificate of 1 member',
      'Correct the hosts',
      'Confirm or roll back 1 member of an earlier run',
    ])
  })
})
