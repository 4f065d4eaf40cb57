import { expect, it } from 'vitest'
import { lockedOutFindings } from '../../../src/plan/restore/access.js'
import type { RestoreSituation } from '../../../src/plan/restore/old-cluster.js'
import * as w from '../fixtures.js'

it.each([
  ['etcd', []],
  ['root', []],
  ['other', ['authentication']],
])("a restore checks the future CN of the members against the snapshot's users: %s", (name, kinds) => {
  const desired: RestoreSituation['desired'] = {
    ...w.desired,
    certificates: { ...w.desired.certificates, subject: [['CN', name]] },
  }
  const situation = { desired, observed: w.convergedState } as RestoreSituation
  const access = {
    isOn: true,
    users: new Map([
      ['root', ''],
      ['etcd', ''],
    ]),
    roles: undefined,
  }
  expect(lockedOutFindings(situation, access, undefined).map(({ kind }) => kind)).toEqual(kinds)
})
