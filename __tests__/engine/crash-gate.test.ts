import { describe, expect, it } from 'vitest'
import { DEFAULT_RULES } from '../../src/engine/engine.js'
import type { ClusterDriver, RolloutTask } from '../../src/engine/driver.js'
import { rollingRestartEngine } from '../../src/engine/rolling-restart.js'
import { switchOff, switchOn } from '../simulation/machine.js'
import { failureOf, POLICY, setUp } from './rolling.fixture.js'

const OLD = '3.5.16'
/** Long enough for systemd to start a member again, and for the member to catch up. */
const RECOVERY_MS = 30_000

/** The members have their turns in the order etcd-2, etcd-3, etcd-1. */
const rolling = (version: string) => {
  const { cluster, run, task } = setUp(['good', 'good', 'good'], version)
  const first = cluster.hosts[1]!
  const crash = (): void => {
    cluster.kill(first)
    cluster.advance(RECOVERY_MS)
  }
  /** Calls `event` once, after that call of the driver. No observation sees the member while it is down. */
  const after = (call: string, event: () => void): Partial<ClusterDriver> => {
    const then = async <T>(name: string, result: Promise<T>): Promise<T> => {
      const value = await result
      if (name === call) event()
      return value
    }
    return {
      runHook: (when, member) => then(`${when} ${member}`, run.driver.runHook(when, member)),
      swapFiles: (member) => then(`swap ${member}`, run.driver.swapFiles(member)),
    }
  }
  const go = (driver: Partial<ClusterDriver>, more: Partial<RolloutTask> = { upgradesFrom: OLD }) =>
    rollingRestartEngine(
      { ...task, ...more },
      { ...POLICY, timeoutMs: 60_000 },
      { ...run.driver, ...driver },
      run.signal,
      DEFAULT_RULES,
    )
  const versions = () => cluster.hosts.map(({ process }) => process?.build.version)
  return { cluster, driver: run.driver, task, first, crash, after, go, versions }
}

describe('a member that crashes after its upgrade and is running again', () => {
  it.each(['after etcd-3', 'before etcd-1'])(
    'stops the run before the last member leaves the old minor version (crash %s)',
    async (call) => {
      const { crash, after, go, versions } = rolling('3.6.14')
      const { facts } = await failureOf(go(after(call, crash)))
      expect(facts).toMatchObject({ kinds: ['crashed-since-change'], member: 'etcd-2' })
      expect(versions()).toEqual([OLD, '3.6.14', '3.6.14'])
    },
  )

  it('stops a patch upgrade before the next member', async () => {
    const { crash, after, go } = rolling('3.5.30')
    const { message } = await failureOf(go(after('after etcd-2', crash)))
    expect(message).toMatchInlineSnapshot(
      `"etcd-3 was not touched: etcd on etcd-2 has crashed since its upgrade; updated and confirmed: etcd-2; not touched: etcd-1, etcd-3; find the cause in the journal of etcd-2; then either roll back by setting version to 3.5.16 and removing stop-after, or accept the crash by running restart with stop-after: crashed."`,
    )
  })

  it.each([
    ['stops a minor upgrade before', '3.6.14', ['etcd-2']],
    ['stops a patch upgrade only after', '3.5.30', ['etcd-2', 'etcd-3']],
  ])('%s the repair of a member that is down', async (_, version, rolled) => {
    const { cluster, crash, after, go } = rolling(version)
    const crashAndStopNext = (): void => {
      crash()
      cluster.takeDown(cluster.hosts[2]!, 'other', true)
    }
    const { facts, result } = await failureOf(go(after('after etcd-2', crashAndStopNext)))
    expect(facts.kinds).toEqual(['crashed-since-change'])
    expect(result.rolled).toEqual(rolled)
  })

  it('is noticed without metrics too', async () => {
    const { crash, after, go, driver } = rolling('3.5.30')
    const observe: ClusterDriver['observe'] = async (queryHosts) => {
      const view = await driver.observe(queryHosts)
      return { ...view, members: view.members.map(({ startedAt, ...member }) => member) }
    }
    const { result } = await failureOf(go({ ...after('after etcd-2', crash), observe }))
    expect(result.rolled).toEqual(['etcd-2'])
  })

  it('stops a settings change, and lets the next run continue it', async () => {
    const { crash, after, go } = rolling(OLD)
    const { message } = await failureOf(go(after('after etcd-2', crash), {}))
    expect(message).toMatchInlineSnapshot(
      `"etcd-3 was not touched: etcd on etcd-2 has crashed since its restart; updated and confirmed: etcd-2; not touched: etcd-1, etcd-3; find the cause in the journal of etcd-2, then run again: the next run continues from here."`,
    )
  })

  it('stops staged settings with the advice that the next plan would give', async () => {
    const { crash, after, go } = rolling(OLD)
    const { facts } = await failureOf(go(after('after etcd-2', crash), { hasStagedSettings: true }))
    expect(facts.next).toContain(
      'roll back by giving the changed settings their previous values and removing stop-after',
    )
  })

  it('rolls back the next member if its new files are already in place', async () => {
    const { cluster, first, after, go, versions } = rolling('3.6.14')
    const quickCrash = (): void => {
      cluster.kill(first)
      first.againAt = cluster.now + 100
      cluster.advance(3000)
    }
    const { facts, result } = await failureOf(go(after('swap etcd-1', quickCrash)))
    expect(facts.kinds).toEqual(['crashed-since-change'])
    expect(result.reverted).toBe('etcd-1')
    expect(versions()).toEqual([OLD, '3.6.14', '3.6.14'])
  })

  it('is detected if an earlier run upgraded it, unless the plan already knew of the restart', async () => {
    const continuing = (restarts: number) => {
      const { cluster, task, first, crash, go } = rolling('3.6.14')
      first.files = first.staged
      cluster.restart(first, 'other')
      cluster.advance(RECOVERY_MS)
      crash()
      const members = task.members.map((member) =>
        member.name === first.name
          ? { ...member, needsChange: false, processAtPlan: { pid: first.process!.pid, restarts } }
          : member,
      )
      return go({}, { members, upgradesFrom: OLD })
    }
    expect((await failureOf(continuing(0))).result.rolled).toEqual([])
    expect((await continuing(1)).rolled).toEqual(['etcd-3', 'etcd-1'])
  })
})

it('a rolling upgrade does not treat a reboot of an upgraded member as a crash', async () => {
  const { cluster, first, after, go } = rolling('3.6.14')
  const reboot = (): void => {
    switchOff(cluster, first)
    switchOn(cluster, first, 2000)
    cluster.advance(RECOVERY_MS)
  }
  expect((await go(after('after etcd-3', reboot))).rolled).toHaveLength(3)
})

it('a rolling upgrade ignores a crash on the old version', async () => {
  const { crash, go } = rolling('3.6.14')
  crash()
  expect((await go({})).rolled).toHaveLength(3)
})

describe("an upgraded member that somebody restarted by hand, resetting systemd's restart counter,", () => {
  const restarted = (hasCrashed: NonNullable<ClusterDriver['hasCrashed']>) => {
    const { cluster, first, after, go } = rolling('3.6.14')
    const restart = (): void => {
      cluster.restart(first, 'other')
      cluster.advance(RECOVERY_MS)
    }
    return go({ ...after('after etcd-3', restart), hasCrashed })
  }

  it('stops the run if its journal shows a crash', async () => {
    const { facts, result } = await failureOf(restarted((member) => Promise.resolve(member === 'etcd-2')))
    expect(facts.kinds).toEqual(['crashed-since-change'])
    expect(result.untouched).toEqual(['etcd-1'])
  })

  it('stops the run if its journal cannot be read', async () => {
    const { facts, result } = await failureOf(restarted(() => Promise.reject(new Error('no journal'))))
    expect(facts.why).toContain('no journal')
    expect(result.untouched).toEqual(['etcd-1'])
  })

  it('does not stop the run otherwise, and is the only one whose journal is read', async () => {
    const asked: string[] = []
    const { rolled } = await restarted((member) => Promise.resolve(asked.push(member) < 0))
    expect([rolled.length, asked]).toEqual([3, ['etcd-2']])
  })
})
