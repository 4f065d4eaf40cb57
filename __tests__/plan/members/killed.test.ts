import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { findingsOf, readyOf } from '../acts.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rowOf, rows, stopped, toldBy, unstarted, observedCluster } from './fixtures.js'

const [one, two, three] = w.members as [(typeof w.members)[0], (typeof w.members)[0], (typeof w.members)[0]]
const own = { clusterId: CLUSTER, memberId: rows[2]!.id }
const leave = { members: [one, two], leaving: [three] }
const SAVE_ALL = 'late-save-snapshots: 1 2 3'

describe('a membership change that was killed', () => {
  const listed = [...rows.slice(0, 2), unstarted(2)]
  const learner = [...rows.slice(0, 2), rowOf(2, { isLearner: true })]
  const unit = (requiresWal: boolean) => (observed: Observed) => {
    const { units } = readyOf(planOf(observedCluster(rows.slice(0, 2), w.readyHost)))
    const text = requiresWal ? units[0]!.text : units[0]!.firstStartText!
    return {
      ...observed,
      hosts: observed.hosts.map((host) =>
        host.member === three.name
          ? { ...host, service: { ...host.service, unit: { mode: '644', owner: 'root', text } } }
          : host,
      ),
    }
  }
  const ready = unit(false)
  const steps: readonly [name: string, world: Observed, more: Partial<Desired>, stages: readonly string[]][] =
    [
      [
        'the member was removed and its host not cleared',
        observedCluster(rows.slice(0, 2), stopped(own)),
        {},
        ['snapshot: 1', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
      ],
      [
        'the host was prepared',
        ready(observedCluster(rows.slice(0, 2), w.readyHost)),
        {},
        ['snapshot: 1', 'join: 3', SAVE_ALL],
      ],
      [
        'the learner was added',
        ready(observedCluster(listed, w.readyHost)),
        {},
        ['snapshot: 1', 'join: 3', SAVE_ALL],
      ],
      [
        'the learner was started',
        ready(observedCluster(learner, w.but(w.runningHost, { dataIdentity: own }))),
        {},
        ['snapshot: 1', 'join: 3', SAVE_ALL],
      ],
      [
        'the member was promoted',
        ready(observedCluster(rows, w.but(w.runningHost, { dataIdentity: own }))),
        {},
        ['correct: 3', 'verify: 1 2 3'],
      ],
      [
        'the join is complete',
        unit(true)(observedCluster(rows, w.but(w.runningHost, { dataIdentity: own }))),
        {},
        [],
      ],
      [
        'a leaving member was removed and its service not disabled',
        observedCluster(rows.slice(0, 2), stopped(own)),
        leave,
        ['snapshot: 1', 'retire: 3'],
      ],
      [
        'a leaving member was removed and its disk is empty',
        observedCluster(rows.slice(0, 2), stopped()),
        leave,
        ['snapshot: 1', 'retire: 3'],
      ],
      [
        'the removal is complete',
        observedCluster(rows.slice(0, 2), w.butService(stopped(), { unitFileState: 'disabled' })),
        leave,
        [],
      ],
      [
        'the member was removed and its WAL is too damaged to identify',
        observedCluster(
          rows.slice(0, 2),
          w.but(stopped(), { hasMemberData: true, damaged: 'wal: file not found' }),
        ),
        {},
        ['snapshot: 1', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
      ],
    ]
  it.each(steps)('is continued from the state: %s', (_, observed, more, stages) => {
    const plan = planOf(observed, more)
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan)).toEqual(stages)
  })
})
