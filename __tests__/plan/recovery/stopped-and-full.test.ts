import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { ClusterObserved, Observed } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { requireNoAlarms } from '../../../src/run/deploy/requirements.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { type Change, changed, cluster, down, runs, statuses } from '../change/fixtures.js'
import { mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const LARGE = 7 * 1024 ** 3

const stopped: Change = ({ service }) => ({
  service: { ...service, activeState: 'inactive', subState: 'dead', mainPid: 0 },
  process: undefined,
})
const raised = (alarm: string, by = [0]) => ({
  alarms: by.map((index) => ({ memberId: cluster.members[index]!.id, alarm })),
})
const large = statuses().map((status) => ({ ...status, dbSize: LARGE, dbSizeInUse: LARGE }))
/** Large databases, and a second member that does not answer. */
const without = (second: Change, more: Partial<ClusterObserved> = {}): Observed =>
  changed(
    { 1: second },
    { cluster: { ...cluster, statuses: large.filter(({ member }) => member !== two), ...more } },
  )
const planOf = (observed: Observed, more: Partial<Desired> = {}) =>
  makePlan({ ...w.desired, ...more }, observed, { now: w.now })
const RECOVER = { operation: 'defrag', defrag: { ...w.desired.defrag, recoverSpace: true } } as const

describe.each([
  ['stopped during a NOSPACE alarm', without(stopped, raised('NOSPACE'))],
  ['failed during a NOSPACE alarm', without(down, raised('NOSPACE'))],
  ['stopped, near the quota', without(stopped)],
])('a member that is %s', (_, observed) => {
  it('is started by a deploy, which warns about any remaining alarm', () => {
    const plan = readyOf(planOf(observed))
    expect(stagesOf(plan)).toMatchObject([{ kind: 'start', items: [{ member: two }] }])
    expect(() => requireNoAlarms(observed, plan)).not.toThrow()
    expect(plan.warnings?.filter((text) => text.includes('NOSPACE')) ?? []).toHaveLength(
      observed.cluster?.alarms?.length ?? 0,
    )
  })

  it('makes defrag advise a deploy', () =>
    expect(findingsOf(planOf(observed, RECOVER))).toMatchObject([
      { kind: 'member-down', next: 'the deploy operation starts it with its data' },
    ]))
})

it('no member is started during a CORRUPT alarm, since its data may be the corrupt copy', () =>
  expect(planOf(without(stopped, raised('CORRUPT'))).kind).toBe('blocked'))

it('defrag refers to the manual procedure if a member of a full cluster cannot be started', () => {
  const lost: Change = (host) => ({ ...stopped(host), hasMemberData: false })
  expect(findingsOf(planOf(without(lost, raised('NOSPACE')), RECOVER))).toMatchObject([
    { kind: 'member-down', next: mentioning('docs/defragmentation.md') },
  ])
})

it('a restart during an alarm is refused with a single finding for all affected members', () => {
  const full = { ...cluster, statuses: large, ...raised('NOSPACE', [0, 2]) }
  const findings = findingsOf(planOf(changed({ 0: runs('3.6.13') }, { cluster: full })))
  expect(findings).toMatchObject([{ kind: 'alarm', member: `${one}, ${three}` }])
})
