import { describe, expect, it } from 'vitest'
import { timeForDatabase } from '../../src/cluster/sizes.js'
import { defragmentEngine, DEFRAGMENT_RULES } from '../../src/engine/defragment.js'
import type { ClusterView, RolloutListener, RolloutTask, ClusterDriver } from '../../src/engine/driver.js'
import { wordingFor } from '../../src/engine/rollout-failure.js'
import { Failure } from '../../src/failure.js'
import { mentioning } from '../plan/findings.js'
import { CLUSTER_ID } from '../simulation/observe.js'
import { defaultAdvice, failureOf, POLICY, setUp } from './rolling.fixture.js'

const MIB = 1024 ** 2

/** A healthy cluster led by etcd-1, with a task to defragment every member. */
const defragmenting = () => {
  const { cluster, run, calls } = setUp(['good', 'good', 'good'])
  const task: RolloutTask = {
    members: cluster.hosts.map(({ name }) => ({ name, isVoter: true, version: '', needsChange: true })),
    kind: 'defragment',
    clusterId: CLUSTER_ID,
    minorUpgrade: false,
  }
  const go = (driver: Partial<ClusterDriver> = {}, signal = run.signal, listener: RolloutListener = {}) =>
    defragmentEngine(task, POLICY, { ...run.driver, ...driver }, signal, DEFRAGMENT_RULES, listener)
  const touched = () => calls().filter((call) => /^(?:defragment|moveLeader) /.test(call))
  return { cluster, run, go, touched }
}

/** Wraps `observe` so that `change` is applied to every observation. */
const seeing =
  (
    observe: ClusterDriver['observe'],
    change: (view: ClusterView) => Partial<ClusterView>,
  ): ClusterDriver['observe'] =>
  async () => {
    const view = await observe()
    return { ...view, ...change(view) }
  }

describe('a defragmentation', () => {
  it('handles followers first, transfers leadership before the leader, and restarts nothing', async () => {
    const { go, touched, cluster } = defragmenting()
    const processes = cluster.hosts.map(({ process }) => process?.pid)
    const told: string[] = []
    const { rolled } = await go({}, undefined, { defragmented: ({ member }) => void told.push(member) })
    expect(rolled).toEqual(['etcd-2', 'etcd-3', 'etcd-1'])
    expect(told).toEqual(rolled)
    expect(touched()).toEqual([
      'defragment etcd-2',
      'defragment etcd-3',
      'moveLeader etcd-1',
      'defragment etcd-1',
    ])
    expect(cluster.hosts.map(({ process }) => process?.pid)).toEqual(processes)
  })

  it('does not start while an interrupted run has left a rollback timer armed on a host', async () => {
    const { go, cluster, touched } = defragmenting()
    cluster.hosts[2]!.timerAt = cluster.now + 1_000_000
    expect((await failureOf(go())).facts).toMatchObject({ where: 'etcd-3', why: mentioning('timer') })
    expect(touched()).toEqual([])
  })

  it('reports a member as not defragmented if its disk lacks the space', async () => {
    const { go, touched } = defragmenting()
    const full = new Failure({ what: 'cannot defragment it', why: '8 MiB are free', next: 'free some space' })
    const { facts } = await failureOf(go({ requireRoomToDefragment: () => Promise.reject(full) }))
    expect(facts).toMatchObject({
      what: expect.stringMatching(/^etcd-\d was not defragmented$/),
      where: 'etcd-2',
      why: '8 MiB are free',
      next: mentioning('free some space'),
    })
    expect(touched()).toEqual([])
  })

  it('fails if its outcome is unknown, waits for that member, and touches no other member', async () => {
    const { go, run, touched } = defragmenting()
    const failure = await failureOf(
      go({
        defragment: async (member, timeoutMs, wake) => {
          await run.driver.defragment(member, timeoutMs, wake)
          throw new Failure({ what: 'cannot defragment it', why: 'no answer within 1m' })
        },
      }),
    )
    const { facts, result } = failure
    expect(facts).toMatchObject({
      where: 'etcd-2',
      why: 'cannot defragment it: no answer within 1m',
      next: defaultAdvice(),
    })
    expect(result).toMatchObject({ rolled: [], untouched: ['etcd-1', 'etcd-3'] })
    expect(facts.what).toMatchInlineSnapshot(`"its defragmentation may not have finished"`)
    expect(facts.state?.split(`; ${wordingFor({ kind: 'defragment' }).none}`)[0]).toMatchInlineSnapshot(
      `"it is healthy, and its database holds 0.0 MiB (0.0 MiB before)"`,
    )
    expect(touched()).toEqual(['defragment etcd-2'])
  })

  it('reports after a cancel that the member may still be defragmenting', async () => {
    const { go, run } = defragmenting()
    const controller = new AbortController()
    const stuck: ClusterDriver['observe'] = seeing(run.driver.observe, ({ members }) => ({
      members: members.map((member) =>
        controller.signal.aborted && member.name === 'etcd-2' ? { ...member, ready: false } : member,
      ),
    }))
    const failure = await failureOf(
      go(
        {
          observe: stuck,
          defragment: () => {
            controller.abort()
            return Promise.reject(new Error('cancelled'))
          },
        },
        controller.signal,
      ),
    )
    expect(failure.cancelled).toBe(true)
    expect(failure.message).toMatch(
      /^etcd-2: the run was cancelled while it was being defragmented; it is not healthy yet: if it is still defragmenting/,
    )
  })

  it('continues during a NOSPACE alarm, but stops at a CORRUPT alarm', async () => {
    const raised = (alarm: string) => async () => {
      const { go, run } = defragmenting()
      return go({
        observe: seeing(run.driver.observe, ({ members }) => ({
          alarms: [{ memberId: members[1]!.status!.memberId, alarm }],
        })),
      })
    }
    expect((await raised('NOSPACE')()).rolled).toHaveLength(3)
    expect((await failureOf(raised('CORRUPT')())).message).toMatch(/alarm CORRUPT/)
  })

  it('times out after one minute plus one second per 4 MiB of database', () => {
    expect([0, 400 * MIB, 8192 * MIB].map(timeForDatabase)).toEqual([60_000, 160_000, 2_108_000])
  })
})
