import { expect, it } from 'vitest'
import { unitDifferences, wantedUnit } from '../../../src/plan/differences/unit.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { readyOf } from '../acts.js'
import * as w from '../fixtures.js'
import { changed, planOf } from './fixtures.js'

const member = w.members[1]!
const guarded = wantedUnit(w.desired, member)
const bare = guarded.replace(/^AssertPathExists=.*\n/m, '')
const GUARD = '/var/lib/etcd/member/wal'

it.each([
  [
    'is added',
    bare,
    guarded,
    `(none) -> ${GUARD}, so that a member which has lost its disk does not bootstrap an empty cluster`,
  ],
  ['is removed', guarded, bare, `${GUARD} -> (none), until the host holds a member again`],
])("the plan explains why a unit's AssertPathExists line for the WAL %s", (_, has, wanted, said) => {
  const host = w.runningHost(member)
  const unit = { ...host, service: { ...host.service, unit: { ...host.service.unit!, text: has } } }
  expect(unitDifferences(w.desired.layout, unit, wanted, { isBootstrap: false })).toEqual([
    { aspect: 'unit', needsNoRestart: 'next-start', detail: `its unit: [Unit] AssertPathExists: ${said}` },
  ])
})

it.each([
  ['666', 'root', true],
  ['644', 'etcd', true],
  ['644', 'root', false],
  ['600', 'root', false],
])('a unit file with mode %s and owner %s is left unchanged (plan warns: %s)', (mode, owner, isWarned) => {
  const plan = planOf(
    changed({ 1: ({ service }) => ({ service: { ...service, unit: { ...service.unit!, mode, owner } } }) }),
  )
  const path = '/etc/systemd/system/etcd.service'
  const warning = `${member.name}: ${path} has mode 0${mode} and belongs to ${owner}, so another user could have systemd run anything as root; run chown root ${path} and chmod go-w ${path}; etcd need not be restarted`
  expect(planKind(plan)).toBe('none')
  expect(readyOf(plan).warnings ?? []).toEqual(isWarned ? [warning] : [])
})
