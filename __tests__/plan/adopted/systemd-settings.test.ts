import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { missingDropInWarnings } from '../../../src/plan/warnings/missing-drop-ins.js'
import {
  applied,
  expectEmpty,
  configured,
  COUNT,
  plan,
  settings,
  started,
} from '../../etcd/drop-in.fixture.js'
import { readyOf, stagesOf } from '../acts.js'
import * as w from '../fixtures.js'
import { afterRun, options, situation } from './plain-cluster.js'

const LINES = ['Environment=GOMEMLIMIT=4GiB', 'Nice=-5']
const SET = { systemdSettings: LINES }

const dropInOf = ({ units }: ReturnType<typeof started>): string => units.at(-1)!.text

describe.each([
  ['flags', started('/bin/etcd --name a')],
  ['a config file', configured('name: a\n')],
  ['a script', started('/usr/local/bin/start-etcd.sh', { ETCD_NAME: 'a' })],
])('systemd-settings for an adopted member that is started with %s', (_, start) => {
  it("goes into a drop-in that leaves the other tool's command alone", () => {
    expect(plan(start, SET).changes).toEqual(['Environment: (none) -> GOMEMLIMIT=4GiB', 'Nice: (none) -> -5'])
    expect(dropInOf(applied(start, SET))).toContain(LINES.join('\n'))
    expect(dropInOf(applied(start, SET))).not.toContain('ExecStart')
  })

  it('is written once, and retained if it is omitted', () => {
    expectEmpty(applied(start, SET), SET)
    expectEmpty(applied(start, SET))
  })

  it('is removed by none', () => {
    const cleared = applied(applied(start, SET), { systemdSettings: [] })
    expect(dropInOf(cleared)).not.toMatch(/Nice|ExecStart/)
    expectEmpty(cleared, { systemdSettings: [] })
    expectEmpty(start, { systemdSettings: [] })
  })
})

describe('systemd-settings in an adopted cluster', () => {
  const inputs: Partial<Desired> = { etcd: { ...w.desired.etcd, ...SET } }

  it('stays when a flag changes, and keeps that flag', () => {
    const both = applied(applied(started('/bin/etcd --name a'), SET), COUNT)
    expect(dropInOf(both)).toContain(LINES.join('\n'))
    expect(settings(applied(both, { systemdSettings: [] }))).toMatchObject({ 'snapshot-count': '7' })
  })

  it('restarts every member once', () => {
    const before = situation(inputs)
    expect(membersIn(readyOf(makePlan(...before, options)).stages, 'roll').toSorted()).toEqual(w.names)
    expect(stagesOf(makePlan(...afterRun(before), options))).toEqual([])
  })

  it('stays the input that it was when the members migrate to our unit', () => {
    const [, observed] = afterRun(situation(inputs))
    const { etcd } = fillUnsetInputs({ ...w.desired, migrateLayout: true }, observed)
    expect(etcd.systemdSettings).toEqual(LINES)
    expect(etcd.inherited?.flatMap(({ lines }) => lines)).toEqual([])
  })

  it('is missed with a warning by a host that the other tool has set up, if it is omitted', () => {
    const [desired, { hosts }] = afterRun(situation(inputs))
    const newHost = situation({})[1].hosts[2]!
    expect(missingDropInWarnings(w.desired, hosts.slice(0, 2), newHost)).toHaveLength(1)
    expect(missingDropInWarnings(desired, hosts.slice(0, 2), newHost)).toEqual([])
  })
})
