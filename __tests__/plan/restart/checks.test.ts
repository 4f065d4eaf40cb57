import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { ClusterObserved } from '../../../src/cluster/observed.js'
import type { BootFacts, NonPersistentPath } from '../../../src/cluster/roll/restarts.js'
import { membersWithNewCertificate } from '../../../src/plan/stages/planners.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { type Change, changed, cluster, down, service, statuses, unit } from '../change/fixtures.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import {
  one,
  two,
  three,
  RESTART,
  NEEDED,
  ALWAYS,
  planFor,
  turnsOf,
  NEEDS,
  noted,
  EVENTS,
} from './restart.fixture.js'

const fleeting = (kind: NonPersistentPath['kind'], place: string): Partial<BootFacts> => ({
  fleeting: ['/data/etcd', '/data/wal'].map((path) => ({ kind, path, place })),
})
const installed =
  (version: string): Change =>
  (host) => ({ binaries: { ...host.binaries, etcd: { sha256: 'new', version } } })
const adding = (flag: string): Change => unit('--name=', `${flag} --name=`)
const variable =
  (text: string): Change =>
  () => ({
    environment: {
      given: [{ kind: 'file', text, file: '/etc/kv.env', line: 1, hidden: false }],
      process: [],
    },
  })

describe('the restart operation after settings were edited by hand', () => {
  const edited = (change: Change) => changed({ 1: change })

  it.each<[string, Change, string]>([
    ['a flag', adding('--max-wals=9'), '--max-wals: (none) -> 9'],
    ['a variable', variable('ETCD_MAX_WALS=9'), 'ETCD_MAX_WALS (/etc/kv.env'],
    [
      'an additional URL',
      unit('--listen-client-urls=', '--listen-client-urls=https://10.9.9.9:2379,'),
      '10.9.9.9',
    ],
  ])('applies %s, shows it in the plan, and changes the plan digest', (_, change, words) => {
    const plan = planFor(RESTART, {}, edited(change))
    expect(turnsOf(plan)).toEqual([two, three, one])
    expect(readyOf(plan).notes).toEqual([mentioning(two, words)])
    expect(readyOf(planFor(ALWAYS, {}, edited(change))).warnings).toEqual([mentioning(two, words)])
    expect(digestFor(plan, RESTART)).not.toBe(digestFor(planFor(RESTART), RESTART))
  })

  it('applies a lower quota unless the database would fill it', () => {
    const withSize = (dbSize: number) => {
      const sized = { ...cluster, statuses: statuses().map((status) => ({ ...status, dbSize })) }
      const lowered = unit('--quota-backend-bytes=8589934592', '--quota-backend-bytes=1000000')
      return findingsOf(planFor(RESTART, {}, changed({ 1: lowered }, { cluster: sized })))
    }
    expect([withSize(1000), withSize(900_000)]).toEqual([[], [finding('edit-refused', two, 'quota')]])
  })

  it.each<[string, Change]>([
    ['a flag', adding('--max-wals=9')],
    ['its unit', service({ needsReload: true })],
    ['its binary', installed('3.6.15')],
  ])(
    'verified success: restarts a member again after an interrupted run if %s has changed since',
    (_, change) => {
      expect(turnsOf(planFor(RESTART, { 1: noted() }, edited(change)))).toEqual([two, three, one])
      expect(turnsOf(planFor(ALWAYS, { 1: noted() }, edited(change)))).toEqual([three, one])
    },
  )
})

const DORMANT = {
  kind: 'unit',
  name: EVENTS.unit,
  state: 'failed',
  enabled: true,
  dataIn: [],
  argv: [],
} as const

/** A fault of the second host, the kind of its finding, and whether it blocks only reboots. */
const FAULTS: readonly (readonly [string, Change, Partial<BootFacts>, string, 'reboot'?])[] = [
  ['the member name was edited', unit('--name=', '--name=x'), {}, 'edit-refused'],
  ['the data directory was edited', unit('--data-dir=', '--data-dir=/old'), {}, 'edit-refused'],
  ['a WAL directory was added', adding('--wal-dir=/log'), {}, 'edit-refused'],
  ['a config file was added', adding('--config-file=/etc/a.yml'), {}, 'edit-refused'],
  [
    'a listen URL was removed',
    unit('--listen-peer-urls=https', '--listen-peer-urls=http'),
    {},
    'edit-refused',
  ],
  ['fsync was disabled', adding('--unsafe-no-fsync'), {}, 'edit-refused'],
  ['a value is invalid', variable('ETCD_MAX_WALS=many'), {}, 'edit-refused'],
  ['flags conflict', adding('--heartbeat-interval=500'), {}, 'edit-refused'],
  ['a flag is misspelled', adding('--max-walls=9'), {}, 'edit-refused'],
  [
    'a flag is also set by a variable',
    variable('ETCD_ADVERTISE_CLIENT_URLS=https://a:1'),
    {},
    'edit-refused',
  ],
  ['the unit is masked', service({ loadState: 'masked', unitFileState: 'masked' }), {}, 'unit-masked'],
  ['another minor version is installed', installed('3.7.1'), {}, 'program-changed'],
  ['an older patch version is installed', installed('3.6.1'), {}, 'program-changed'],
  ['the binary does not run', installed(''), {}, 'program-broken'],
  ['a required file is missing', () => ({}), { missing: ['/etc/ca.pem'] }, 'file-missing'],
  ['the data is missing', () => ({ hasMemberData: false }), { missing: ['/var/lib/etcd'] }, 'data-missing'],
  [
    'the key does not match the certificate',
    () => ({ handshake: { kind: 'broken' } }),
    {},
    'certificate-unusable',
  ],
  [
    'the CA was replaced',
    (host) => ({
      ...w.files({ ca: w.publicFile(w.otherCa.certPem) })(host),
      process: { ...host.process!, caChangedSince: true },
    }),
    {},
    'ca-edited',
  ],
  ['the disk is full', ({ dataDir }) => ({ dataDir: { ...dataDir, availableBytes: 9 } }), {}, 'no-space'],
  ['a change is unconfirmed', () => ({ unconfirmed: true }), {}, 'unconfirmed-change'],
  [
    'enabling authentication was not verified',
    () => ({ unverifiedAuthClusterId: cluster.clusterId }),
    {},
    'switch-unproven',
  ],
  ['the host is shutting down', () => ({}), { isShuttingDown: true }, 'host-shutting-down'],
  ['the unit is disabled', service({ unitFileState: 'disabled' }), {}, 'unit-not-enabled', 'reboot'],
  [
    'the unit is enabled only until the next boot',
    service({ unitFileState: 'enabled-runtime' }),
    {},
    'unit-not-enabled',
    'reboot',
  ],
  ...(['memory', 'temporary', 'unlisted', 'noauto', 'other-device', 'passphrase', 'unknown'] as const).map(
    (kind) =>
      [
        `the data may not be mounted after a boot (${kind})`,
        () => ({}),
        fleeting(kind, '/data'),
        'lost-at-boot',
        'reboot',
      ] as const,
  ),
  ['the action runs on that host', () => ({}), { runsAction: true }, 'runs-the-action', 'reboot'],
  [
    'the host is its own jump host',
    () => ({}),
    { route: { from: '10.0.0.2', to: '10.0.0.2' } },
    'is-jump-host',
    'reboot',
  ],
]

describe('the checks before a restart or reboot', () => {
  const findingsFor = (desired: Desired, change: Change, boot: Partial<BootFacts> = {}) =>
    findingsOf(planFor(desired, { 1: boot }, changed({ 1: change })))

  it.for(FAULTS)('refuse if %s', ([, change, boot, kind, only]) => {
    expect(findingsFor(ALWAYS, change, boot)).toEqual([finding(kind, two)])
    expect(findingsFor(RESTART, change, boot)).toEqual(only ? [] : [finding(kind, two)])
  })

  it('advise a deploy for an unusable certificate, which then renews it', () => {
    const broken: Change = () => ({ handshake: { kind: 'broken' } })
    expect(findingsFor(RESTART, broken)[0]?.advice?.set).toEqual({ operation: 'deploy' })
    expect(membersWithNewCertificate(readyOf(planFor(w.desired, {}, changed({ 1: broken }))).stages)).toEqual(
      [two],
    )
  })

  it('have the expected wording for each problem', () =>
    expectWording(
      'restarts',
      FAULTS.flatMap(([, change, boot]) => findingsFor(ALWAYS, change, boot)),
    ))

  it('refuse a member that still runs with --force-new-cluster', () => {
    const forced: Change = (host) => ({
      ...unit('--name=', '--force-new-cluster=true --name=')(host),
      process: { ...host.process!, argv: [...host.process!.argv, '--force-new-cluster=true'] },
    })
    expect(findingsFor(RESTART, forced)).toEqual([finding('force-flag-left', two)])
  })

  it('list problems in the order of hosts, whichever member leads', () =>
    expect(findingsOf(planFor(ALWAYS, { 0: { runsAction: true }, 1: { missing: ['/a'] } }))).toEqual([
      finding('runs-the-action', one),
      finding('file-missing', two),
    ]))

  it('ignore problems of a host that is not rebooted', () =>
    expect(turnsOf(planFor(NEEDED, { 1: fleeting('memory', '/data'), 2: NEEDS }))).toEqual([three]))

  it('refuse if a member is down, even if no host needs a reboot', () => {
    const others = { ...cluster, statuses: statuses().filter(({ member }) => member !== two) }
    const plan = planFor(NEEDED, {}, changed({ 1: down }, { cluster: others }))
    expect(findingsOf(plan)).toEqual([finding('member-down', two)])
  })

  it.each<[string, Partial<ClusterObserved>]>([
    ['data-diverged', { divergence: { shownBy: 'hashes', sides: [] } }],
    ['alarm', { alarms: [{ memberId: cluster.members[1]!.id, alarm: 'NOSPACE' }] }],
    ['near-quota', { statuses: statuses().map((status) => ({ ...status, dbSize: 7 * 1024 ** 3 })) }],
    [
      'not-in-hosts',
      { members: [...cluster.members, { ...cluster.members[0]!, id: 'f', name: 'f', peerUrls: [] }] },
    ],
  ])('refuse a cluster with the problem kind %s', (kind, change) => {
    const plan = planFor(RESTART, {}, changed({}, { cluster: { ...cluster, ...change } }))
    expect(findingsOf(plan)[0]?.kind).toBe(kind)
  })

  it('refuse if a member has no connection to another one', () =>
    expect(findingsFor(RESTART, () => ({ connectedPeerIds: [cluster.members[0]!.id] }))).toEqual([
      expect.objectContaining({ member: two, problem: mentioning(three) }),
    ]))

  it('report hosts without etcd as having no service, not as down', () => {
    const bare: Change = (host) => ({
      ...down(host),
      service: { ...host.service, loadState: 'not-found', activeState: 'inactive' },
      hasMemberData: false,
    })
    const plan = planFor(RESTART, {}, changed({ 0: bare, 1: bare, 2: bare }, { cluster: undefined }))
    expect(findingsOf(plan)).toEqual(w.names.map((name) => finding('no-service', name)))
  })

  it('refuse during an unfinished restore, with advice for the restore', () =>
    expect(findingsFor(RESTART, () => ({ restoring: true }))).toMatchObject([
      { kind: 'restore-unfinished', advice: expect.anything() as unknown },
    ]))

  it.each([{ unconfirmed: true }, { unverifiedAuthClusterId: cluster.clusterId }])(
    'actionable advice: advise a deploy for work that a deploy left unfinished: %o',
    (left) =>
      expect(findingsFor(ALWAYS, () => left)).toMatchObject([
        { advice: { set: { operation: 'deploy' }, isFirst: true } },
      ]),
  )

  it('actionable advice: mention an unfinished TLS migration if a peer URL differs', () => {
    const members = cluster.members.map((row) =>
      row.name === two ? { ...row, peerUrls: ['http://10.0.0.2:2380'] } : row,
    )
    expect(findingsOf(planFor(RESTART, {}, changed({}, { cluster: { ...cluster, members } })))).toMatchObject(
      [{ kind: 'peer-url-differs', next: mentioning('deploy', 'TLS') }],
    )
  })

  it('refuse members in containers', () =>
    expect(findingsFor(ALWAYS, () => ({ container: 'the container etcd' }))).toEqual([
      finding('runs-in-container', two),
    ]))

  it('refuse a reboot if two members share a machine', () =>
    expect(findingsOf(planFor(ALWAYS, { 1: { bootId: 'boot-0' } }))).toEqual([
      finding('members-share-host', `${one}, ${two}`),
    ]))

  it('refuse a reboot if another cluster on the hosts has a member down elsewhere', () => {
    const observed = changed({
      1: () => ({ otherRunningEtcds: [EVENTS] }),
      2: () => ({ otherStoppedEtcds: [DORMANT] }),
    })
    expect(findingsOf(planFor(NEEDED, { 1: NEEDS }, observed))).toEqual([
      finding('other-cluster-member-down', three),
    ])
    expect(turnsOf(planFor(NEEDED, { 2: NEEDS }, observed))).toEqual([three])
  })

  it('refuse to reboot a member that is the jump host, but allow a tunnel agent on it', () => {
    const through = (host: string) => ({
      ...ALWAYS,
      ssh: { ...ALWAYS.ssh, jumps: [{ ...w.members[1]!.ssh, host }] },
    })
    const fromLoopback = { 1: { route: { from: '127.0.0.1', to: '127.0.0.1' } } }
    expect(findingsOf(planFor(through('10.0.0.2')))).toEqual([finding('is-jump-host', two)])
    expect(findingsOf(planFor(through('bastion'), fromLoopback))).toEqual([finding('is-jump-host', two)])
    expect(findingsOf(planFor(ALWAYS, fromLoopback))).toEqual([])
  })

  it('refuse a single member unless allow-downtime is set', () => {
    const members = w.members.slice(0, 1)
    const alone = w.observedState(changed({}).hosts.slice(0, 1), {
      cluster: { ...cluster, members: cluster.members.slice(0, 1), statuses: statuses().slice(0, 1) },
    })
    const allowed = { ...ALWAYS, members, roll: { ...ALWAYS.roll, allowDowntime: true } }
    expect(findingsOf(planFor({ ...ALWAYS, members }, {}, alone))).toEqual([
      finding('downtime-not-allowed', one),
    ])
    expect(turnsOf(planFor(allowed, {}, alone))).toEqual([one])
    expect(stagesOf(readyOf(planFor({ ...NEEDED, members }, {}, alone)))).toEqual([])
  })
})
