import { expect, it } from 'vitest'
import type { DormantEtcdFact } from '../../../src/cluster/facts/etcds.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { replacedUnits } from '../../../src/plan/other-etcds/retired-units.js'
import * as w from '../fixtures.js'

const member = w.members[0]!
const { dataDir, caDir } = w.desired.layout
const unitText = wantedUnit(w.desired, member)
const OTHER_CLUSTER = {
  serviceName: 'other',
  dataDir: '/srv/data',
  caDir: '/srv/pki',
  peerUrl: 'https://10.0.0.1:2480',
}

const replacedBy = (shared: Partial<typeof OTHER_CLUSTER>, unit: Partial<DormantEtcdFact> = {}) => {
  const { peerUrl, ...layout } = { ...OTHER_CLUSTER, ...shared }
  const retired = { name: 'etcd.service', state: 'inactive', enabled: false, dataIn: [], argv: [], unitText }
  return replacedUnits(
    { ...w.desired.layout, ...layout },
    { ...member, peerUrl },
    { ...w.bareHost(member), otherStoppedEtcds: [{ kind: 'unit', ...retired, ...unit }] },
  )
}

it.each([{ dataDir }, { caDir }, { peerUrl: member.peerUrl }])(
  'a new member replaces the unit of a removed member that shares %o with it',
  (shared) => {
    expect(replacedBy(shared)).toEqual(['etcd.service'])
  },
)

it('adding a member does not delete the systemd unit that a removed member of another cluster left on the host', () => {
  expect(replacedBy({})).toEqual([])
})

it.each([
  ["is the member's own", { name: 'other.service' }],
  ['is enabled', { enabled: true }],
  ['is starting', { state: 'activating' }],
  ['has data', { dataIn: [dataDir] }],
  ["is another tool's", { unitText: `[Service]\nExecStart=/usr/bin/etcd --data-dir=${dataDir}\n` }],
])('a new member does not replace a unit that %s', (_, unit) => {
  expect(replacedBy({ dataDir }, unit)).toEqual([])
})
