import { describe, expect, it } from 'vitest'
import type { MemberPaths, MemberToDestroy } from '../../../src/cluster/data/destroy.js'
import type { DestroyRequest } from '../../../src/cluster/data/snapshots.js'
import { serviceAndDirectoriesOf, planDestroy, etcdsSharingDataDir } from '../../../src/plan/data/destroy.js'
import type { Finding, Plan } from '../../../src/plan/plan.js'
import { planLines } from '../../../src/report/lines.js'
import { readyOf } from '../acts.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording } from '../findings.js'
import * as w from '../fixtures.js'

type Change = Partial<MemberToDestroy>
const rows = w.desired.members.map(({ name, peerUrl }, index) => ({
  id: `a${index}`,
  name,
  peerUrls: [peerUrl],
  clientUrls: [],
  isLearner: false,
}))
const FOURTH = {
  members: [...rows, { ...rows[0]!, id: 'a9', name: 'fourth', peerUrls: ['https://192.0.2.9:2380'] }],
}
const DESTROYED: Change = {
  unit: '',
  isOurUnit: false,
  isActive: false,
  isEnabled: false,
  data: [],
  clusterId: '',
  members: [],
  recordedClusterId: 'c1',
  oldData: ['/d/member.removed-c1-1'],
}

/** The member list of etcd 3.5.16 after the first member has moved. */
const movedAs = (name: string): Change => ({
  members: [{ ...rows[0]!, name, peerUrls: ['https://192.0.2.7:2380'] }, ...rows.slice(1)],
})
const LOST: Change = { isActive: false, data: [], clusterId: '', memberId: '', members: [] }

/** Plans for three running members of cluster c1, with changes to all and to the first one. */
const plan = (all: Change = {}, first: Change = {}, asked: Partial<DestroyRequest> = {}): Plan =>
  planDestroy(
    { ...w.desired, operation: 'destroy', destroy: { confirm: 'c1', gone: [], removeData: false, ...asked } },
    rows.map(({ id, name, peerUrls }, index) => ({
      member: name,
      home: { serviceName: 'etcd', dataDir: '/d', logDir: '', peerUrls: peerUrls.join(), clientUrls: '' },
      unit: '/etc/systemd/system/etcd.service',
      isOurUnit: true,
      isActive: true,
      isEnabled: true,
      isStartBlocked: false,
      wantedBy: [],
      dataDirSharers: [],
      hasOurFiles: false,
      data: ['/d/member'],
      oldData: [],
      unrenamable: [],
      clusterId: 'c1',
      memberId: id,
      recordedClusterId: '',
      members: rows,
      addresses: [],
      ...all,
      ...(index === 0 && first),
    })),
  )
const findingsIn = (made: Plan): readonly Finding[] => (made.kind === 'blocked' ? made.findings : [])
const service = (...flags: string[]) =>
  serviceAndDirectoriesOf('one', {
    owner: 'etcd.service',
    serviceName: 'etcd',
    argv: ['etcd', ...flags],
    folder: '/srv',
  })

describe('the plan of destroy', () => {
  it.each([
    ['a running cluster', plan(), 3],
    ['a member without data', plan({}, { data: [], clusterId: '' }), 3],
    ['a half-destroyed cluster', plan({}, DESTROYED), 2],
    ['a host on which destroy was interrupted', plan(DESTROYED, { hasOurFiles: true }), 1],
    ['a member that still runs without data', plan(DESTROYED, { isActive: true }), 1],
    ['a member that would still start at boot', plan(DESTROYED, { isEnabled: true }), 1],
    ['a destroyed cluster', plan(DESTROYED), 0],
    ["another tool's unit that an earlier release only disabled", plan({ ...DESTROYED, unit: '/u' }), 3],
    [
      "another tool's unit that is already prevented from starting",
      plan({ ...DESTROYED, unit: '/u', isStartBlocked: true }),
      0,
    ],
    [
      'data that an unused former unit also refers to',
      plan({ dataDirSharers: [{ owner: 'old.service', isInUse: false }] }),
      3,
    ],
    ['a destroyed cluster with remove-data', plan(DESTROYED, {}, { removeData: true }), 3],
    [
      'old data of another cluster',
      plan({ ...DESTROYED, oldData: ['/d/member.removed-c12-1'] }, {}, { removeData: true }),
      0,
    ],
    ['a member in gone-members', plan(FOURTH, {}, { gone: ['fourth'] }), 3],
    ['a moved member that was destroyed', plan(movedAs(rows[0]!.name), { ...DESTROYED, memberId: '' }), 2],
    [
      'a moved member whose host has its former address',
      plan(movedAs(''), { ...LOST, addresses: ['192.0.2.7'] }),
      3,
    ],
    ['a moved member whose ID is in gone-members', plan(movedAs(rows[0]!.name), LOST, { gone: ['a0'] }), 3],
    ['the outdated list of a stopped member', plan({}, { ...FOURTH, isActive: false }), 3],
  ])('covers the expected hosts for %s', (_, made, hosts) =>
    expect(made.kind === 'ready' && made.stages.map(({ items }) => items.length)).toEqual(
      hosts === 0 ? [] : [hosts, hosts],
    ),
  )

  const REFUSED = [
    ['confirm-mismatch', plan({ clusterId: 'c2', recordedClusterId: 'c1' })],
    ['confirm-mismatch', plan({ ...DESTROYED, recordedClusterId: 'c2' })],
    ['destroy-mixed', plan({}, { clusterId: 'c2' })],
    ['destroy-unknown-id', plan({ clusterId: '' })],
    ['destroy-unknown-id', plan({ clusterId: '', isActive: false })],
    ['destroy-unknown-id', plan({ clusterId: '', data: [] })],
    ['destroy-fixed-data', plan({}, { unrenamable: ['/d/member'] })],
    ['change-unconfirmed', plan({}, { isMoving: true })],
    ['destroy-unlisted', plan(FOURTH)],
    ['destroy-unlisted', plan(movedAs(''), LOST)],
    ['destroy-unlisted', plan(movedAs(rows[0]!.name), LOST)],
    ['destroy-shared-data', plan({}, { dataDirSharers: [{ owner: 'main.service', isInUse: true }] })],
    [
      'destroy-shared-data',
      plan({}, { unit: '', dataDirSharers: [{ owner: 'main.service', isInUse: false }] }),
    ],
  ] as const
  it.each(REFUSED)('is refused with the problem kind %s (%#)', (kind, made) =>
    expect(findingsIn(made)[0]?.kind).toBe(kind),
  )

  it("advises a member ID for gone-members if the member's name is also in hosts", () =>
    expect(findingsIn(plan(movedAs(rows[0]!.name), LOST))[0]?.next).toContain('add a0 to gone-members'))

  it.each([
    [[], { dataDir: '/srv/default.etcd', logDir: '' }],
    [['--data-dir=/d/', '--wal-dir=/d/member/wal'], { dataDir: '/d', logDir: '' }],
    [['--data-dir=/d', '--wal-dir=/w'], { dataDir: '/d', logDir: '/w' }],
    [['--data-dir=/w/d', '--wal-dir=/w'], { kind: 'destroy-unknown-data' }],
    [['--data-dir=/d', '--wal-dir=/'], { kind: 'destroy-unknown-data' }],
    [['--data-dir=/d/%i'], { kind: 'destroy-unknown-data' }],
    [['--data-dir=/d/${UNSET}'], { kind: 'destroy-unknown-data' }],
  ])('finds the data and WAL directories for the flags %j', (flags, expected) =>
    expect(service(...flags)).toMatchObject(expected),
  )

  it('finds the other services with the same data, except destroyed ones', () => {
    const etcd = (serviceName: string, dir: string, more = {}) => ({
      owner: serviceName,
      serviceName,
      argv: ['etcd', `--data-dir=${dir}`],
      ...more,
    })
    const on = { enabled: true }
    const etcds = [etcd('etcd', '/d', on), etcd('a', '/d/', on), etcd('b', '/e', on), etcd('c', '/d')]
    expect(etcdsSharingDataDir(service('--data-dir=/d') as MemberPaths, etcds)).toEqual([
      { owner: 'a', isInUse: true },
    ])
  })

  it('reports the required confirm value, and the units that want or require a member', () =>
    expect(
      readyOf(plan({}, { wantedBy: ['a.service'], dependents: ['b.service'] }, { confirm: '' })),
    ).toMatchObject({
      needsConfirm: 'c1',
      warnings: [expect.stringContaining('a.service')],
      clientEffects: [expect.stringMatching(/b\.service .* not started again/)],
    }))

  it('has the expected wording for its refusals', () =>
    expectWording('destroy', [
      ...REFUSED.slice(2).flatMap(([, made]) => findingsIn(made)),
      service('--data-dir=/') as Finding,
      serviceAndDirectoriesOf('one', { owner: 'the container etcd', argv: ['etcd'] }) as Finding,
    ]))

  it('lists what is deleted and what stays', () =>
    expect(
      planLines(
        plan({}, { isOurUnit: false, oldData: ['/d/member.kept-1'] }, { confirm: '', removeData: true }),
      ),
    ).toMatchInlineSnapshot(`
      [
        "destroy cluster c1: stop 3 members, and delete the data permanently",
        "  Cannot be undone: permanently delete the data of etcd-10.0.0.1; remove the unit and permanently delete the data of etcd-10.0.0.2, etcd-10.0.0.3",
        "  Stops: all members, permanently",
        "  - stop and disable etcd.service on etcd-10.0.0.1, etcd-10.0.0.2, etcd-10.0.0.3: the cluster serves no client after that",
        "  - permanently delete the data of etcd-10.0.0.1: /d/member",
        "  - remove the unit and permanently delete the data of etcd-10.0.0.2, etcd-10.0.0.3: /d/member",
        "  note: snapshots, certificates, releases and the service user stay on the hosts",
        "  note: destroy needs confirm: c1",
        "  note: etcd-10.0.0.1: old data from earlier runs stays, and only rm -r deletes it afterwards: /d/member.kept-1",
        "  note: etcd-10.0.0.1: /etc/systemd/system/etcd.service belongs to another tool and stays; remove it before deploy bootstraps a new cluster there",
        "  note: etcd-10.0.0.1: the drop-in etcd-deploy-destroyed.conf keeps etcd.service from starting; restore and deploy remove it, but another tool does not",
      ]
    `))
})

it('destroy has a different plan digest for deleting the data than for renaming it', () =>
  expect(digestFor(plan({}, {}, { removeData: true }), w.desired)).not.toBe(digestFor(plan(), w.desired)))
