import { expect, it } from 'vitest'
import { unitDifferences, wantedUnit } from '../../../src/plan/differences/unit.js'
import * as w from '../world.js'

const member = w.members[1]!
const guarded = wantedUnit(w.desired, member)
const bare = guarded.replace(/^AssertPathExists=.*\n/m, '')
const GUARD = '/var/lib/etcd/member/wal'

it.each([
  [
    'comes',
    bare,
    guarded,
    `(none) -> ${GUARD}, so that a member which has lost its disk does not bootstrap an empty cluster`,
  ],
  ['goes', guarded, bare, `${GUARD} -> (none), until the host holds a member again`],
])('the guard of a unit says why it %s', (_, has, wanted, said) => {
  const host = w.runningHost(member)
  const unit = { ...host, service: { ...host.service, unit: { ...host.service.unit!, text: has } } }
  expect(unitDifferences(w.desired.layout, unit, wanted, { isBootstrap: false })).toEqual([
    { aspect: 'unit', needsNoRestart: 'next-start', detail: `its unit: [Unit] AssertPathExists: ${said}` },
  ])
})
