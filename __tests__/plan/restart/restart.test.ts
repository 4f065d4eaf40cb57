import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { BootFacts, FleetingPath, TurnNote } from '../../../src/cluster/roll/restarts.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { certifiedIn } from '../../../src/plan/stages/planners.js'
import { planLines } from '../../../src/report/lines.js'
import { findingsOf, readyOf, stagesOf } from '../acts.js'
import { type Change, changed, cluster, down, runs, service, statuses, unit } from '../change/worlds.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../world.js'

const [one, two, three] = w.names as [string, string, string]
const HOUR_MS = 3_600_000

const RESTART: Desired = { ...w.desired, operation: 'restart' }
const NEEDED: Desired = { ...w.desired, operation: 'reboot', reboot: { when: 'needed', timeoutMs: 900_000 } }
const ALWAYS: Desired = { ...NEEDED, reboot: { when: 'always', timeoutMs: 900_000 } }
const PATCHING: Desired = { ...NEEDED, roll: { ...NEEDED.roll, beforeMember: 'patch' } }
const STARTING: Desired = { ...NEEDED, roll: { ...NEEDED.roll, afterMember: 'start' } }

type Boots = Readonly<Record<number, Partial<BootFacts>>>

const withBoots = (boots: Boots, observed = changed({})): Observed => ({
  ...observed,
  boots: observed.hosts.map(({ member }, index) => ({
    member,
    bootId: `boot-${index}`,
    isShuttingDown: false,
    missing: [],
    need: { answer: 'no', reason: 'nothing asks for it' },
    fleeting: [],
    services: [],
    route: { from: '10.0.0.99', to: `10.0.0.${index + 1}` },
    ...boots[index],
  })),
})
const planFor = (desired: Desired, boots: Boots = {}, observed?: Observed): Plan =>
  makePlan(desired, withBoots(boots, observed), { now: w.now })
const turnsOf = (plan: Plan) => membersIn(readyOf(plan).stages, 'restart', 'reboot')

const NEEDS = { need: { answer: 'yes', reason: 'it has a new kernel' } } as const
const CANNOT_TELL = { need: { answer: 'unknown', reason: 'it has no kernel in /boot' } } as const
const noted = (more: Partial<TurnNote> = {}) => ({
  note: { ageMs: HOUR_MS, hadEffect: true, isOpen: false, ...more },
})

describe('the members selected for a restart or reboot, with the first member as leader', () => {
  it.each<[string, Desired, Boots, readonly string[]]>([
    ['restart selects all members, the leader last', RESTART, {}, [two, three, one]],
    ['reboot-when: always selects all hosts', ALWAYS, {}, [two, three, one]],
    [
      'reboot-when: needed selects the hosts that need a reboot',
      NEEDED,
      { 0: NEEDS, 2: NEEDS },
      [three, one],
    ],
    ['reboot-when: needed skips a host whose need is unknown', NEEDED, { 1: CANNOT_TELL }, []],
    [
      'reboot-when: needed selects all hosts if before-member may install updates',
      PATCHING,
      {},
      [two, three, one],
    ],
    ['restart skips a member that an unfinished run has restarted', RESTART, { 1: noted() }, [three, one]],
    [
      'reboot-when: always skips hosts that an unfinished run has rebooted',
      ALWAYS,
      { 1: noted(), 0: noted() },
      [three],
    ],
    [
      'reboot-when: needed with a hook skips a host that an unfinished run has rebooted',
      PATCHING,
      { 1: noted() },
      [three, one],
    ],
    [
      'reboot-when: needed selects a rebooted host that needs another reboot',
      NEEDED,
      { 1: { ...noted(), ...NEEDS } },
      [two],
    ],
    [
      'a host whose reboot was interrupted goes first',
      ALWAYS,
      { 2: noted({ hadEffect: false, isOpen: true }) },
      [three, two, one],
    ],
    [
      'a progress marker from 23 hours ago is ignored',
      ALWAYS,
      { 1: noted({ ageMs: 23 * HOUR_MS }) },
      [two, three, one],
    ],
    [
      'a progress marker from the future is ignored',
      ALWAYS,
      { 1: noted({ ageMs: -HOUR_MS }) },
      [two, three, one],
    ],
  ])('%s', (_, desired, boots, turns) => expect(turnsOf(planFor(desired, boots))).toEqual(turns))

  it('idempotence: nothing is planned if no host needs a reboot, despite an old progress marker', () =>
    expect(stagesOf(planFor(NEEDED, { 0: noted({ ageMs: 720 * HOUR_MS, isOpen: true }) }))).toEqual([]))

  it('unfinished work first: the last turn is finished, although no member is left', () => {
    const plan = planFor(ALWAYS, { 0: noted({ isOpen: true }), 1: noted(), 2: noted() })
    expect(stagesOf(plan).map(({ kind, items }) => [kind, items.length])).toEqual([
      ['finish-turns', 1],
      ['verify', 3],
      ['forget-turns', 3],
    ])
  })

  it('verified success: a host whose need for a reboot is unknown is reported', () =>
    expect(planFor(NEEDED, { 1: CANNOT_TELL })).toMatchObject({
      summary: mentioning('nothing to change', two, 'cannot tell'),
      warnings: [mentioning(two, 'no kernel in /boot', 'reboot-when')],
    }))

  it('the digest depends on the hosts and the operation, but not on the leader', () => {
    const digest = (desired: Desired, boots: Boots, leader = 0) =>
      digestFor(
        planFor(desired, boots, changed({}, { cluster: { ...cluster, statuses: statuses(leader) } })),
        desired,
      )
    expect(digest(NEEDED, { 1: NEEDS }, 1)).toBe(digest(NEEDED, { 1: NEEDS }))
    const all = [
      digest(NEEDED, { 1: NEEDS }),
      digest(NEEDED, { 2: NEEDS }),
      digest(RESTART, {}),
      digest(ALWAYS, {}),
    ]
    expect(new Set(all).size).toBe(all.length)
  })
})

const EVENTS = { pid: 7, unit: 'etcd-events.service', argv: ['etcd'] }

it('the plan of a reboot lists the other services that stop', () => {
  const services = [
    { unit: 'api.service', start: 'manual' },
    { unit: 'cron.service', start: 'boot' },
    { unit: 'patroni.service', start: 'manual' },
    { unit: 'run-r1.service', start: 'transient' },
  ] as const
  const host: Change = (seen) => ({
    ...service({ dependents: ['api.service'] })(seen),
    binaries: runs('3.6.15')(seen).binaries!,
    foreignEtcd: [EVENTS],
  })
  const plan = readyOf(planFor(STARTING, { 1: { ...NEEDS, services }, 2: noted() }, changed({ 1: host })))
  expect([...planLines(plan), ...plan.warnings!].join('\n')).toMatchInlineSnapshot(`
    "reboot 1 of 3 hosts of cluster cdf818194e3a8c32, one at a time
      Reboots: etcd-10.0.0.2
      Quorum: 3 voters, 1 down at a time, quorum 2 held; each host has 15 min to come back (reboot-timeout)
      clients will notice: each restart closes the connections to that member
      clients will notice: etcd-10.0.0.2: these services stop with the host, and must run again before the next one: cron.service
      ~ reboot etcd-10.0.0.2: it has a new kernel
      housekeeping: check all 3 members; delete the progress marker on etcd-10.0.0.2, etcd-10.0.0.3
      note: etcd-10.0.0.1: needs no reboot: nothing asks for it
      note: etcd-10.0.0.3: had its reboot 1 h ago, in a run that did not finish
      note: etcd-10.0.0.2: runs etcd 3.6.14, and will start as 3.6.15
    etcd-10.0.0.2: these services do not start at boot, so the run stops unless after-member starts them: patroni.service
    etcd-10.0.0.2: these services end with the reboot, and nothing starts them again: run-r1.service
    etcd-10.0.0.2: another etcd stops with the host, without a check of its cluster or a leadership transfer: etcd-events.service"
  `)
})

describe('service continuity: a service beside etcd', () => {
  const unit = 'patroni.service'
  const byHand = { 1: { ...NEEDS, services: [{ unit, start: 'manual' }] } } as const
  const left = (state: string, ageMs = HOUR_MS) => ({
    1: { ...noted({ isOpen: true, ageMs }), stillDown: [{ unit, state }] },
    2: NEEDS,
  })

  it('that nothing would start again blocks the reboot, with advice', () =>
    expect(findingsOf(planFor(NEEDED, byHand))).toMatchObject([
      { kind: 'service-not-enabled', next: mentioning('enable', 'stop', 'after-member') },
    ]))

  it('does not block the reboot if a hook or the run may start it, or its host is not rebooted', () => {
    expect(turnsOf(planFor(STARTING, byHand))).toEqual([two])
    expect(turnsOf(planFor(PATCHING, byHand))).toEqual([two, three, one])
    expect(turnsOf(planFor(NEEDED, byHand, changed({ 1: service({ dependents: [unit] }) })))).toEqual([two])
    expect(turnsOf(planFor(NEEDED, { 1: { services: byHand[1].services }, 2: NEEDS }))).toEqual([three])
  })

  it.each<[string, Desired, Boots]>([
    ['an hour ago', NEEDED, left('inactive')],
    ['a month ago, even with after-member', STARTING, left('failed', 720 * HOUR_MS)],
    ['with no host left to reboot', NEEDED, { 1: left('failed')[1] }],
  ])('that a reboot took down blocks further runs: %s', (_, desired, boots) =>
    expect(findingsOf(planFor(desired, boots))).toMatchObject([
      { kind: 'service-down', next: mentioning('start', '/var/lib/etcd-deploy/etcd/reboot-without') },
    ]),
  )

  it('that may still come back is waited for before any other host', () => {
    for (const plan of [
      planFor(STARTING, left('inactive')),
      planFor(NEEDED, left('activating')),
      planFor(NEEDED, left('inactive'), changed({ 1: service({ notedDependents: [unit] }) })),
    ])
      expect(
        stagesOf(plan)
          .map(({ kind }) => kind)
          .slice(0, 2),
      ).toEqual(['finish-turns', 'reboot'])
  })
})

const fleeting = (kind: FleetingPath['kind'], place: string): Partial<BootFacts> => ({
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

describe('settings that were edited by hand', () => {
  const edited = (change: Change) => changed({ 1: change })

  it.each<[string, Change, string]>([
    ['a flag', adding('--max-wals=9'), '--max-wals: (none) -> 9'],
    ['a variable', variable('ETCD_MAX_WALS=9'), 'ETCD_MAX_WALS (/etc/kv.env'],
    [
      'an additional URL',
      unit('--listen-client-urls=', '--listen-client-urls=https://10.9.9.9:2379,'),
      '10.9.9.9',
    ],
  ])('%s is applied, is shown in the plan, and changes the digest', (_, change, words) => {
    const plan = planFor(RESTART, {}, edited(change))
    expect(turnsOf(plan)).toEqual([two, three, one])
    expect(readyOf(plan).notes).toEqual([mentioning(two, words)])
    expect(readyOf(planFor(ALWAYS, {}, edited(change))).warnings).toEqual([mentioning(two, words)])
    expect(digestFor(plan, RESTART)).not.toBe(digestFor(planFor(RESTART), RESTART))
  })

  it('a quota is applied unless the database would fill it', () => {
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
    'verified success: a member that an unfinished run has restarted has another turn if %s is newer',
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
    () => ({ unprovenSwitch: cluster.clusterId }),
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
    expect(certifiedIn(readyOf(planFor(w.desired, {}, changed({ 1: broken }))).stages)).toEqual([two])
  })

  it('have the expected wording for each finding', () =>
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

  it('list findings in the order of hosts, whichever member leads', () =>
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

  it.each([{ unconfirmed: true }, { unprovenSwitch: cluster.clusterId }])(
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
    expect(findingsFor(ALWAYS, () => ({ runBy: 'the container etcd' }))).toEqual([
      finding('runs-in-container', two),
    ]))

  it('refuse a reboot if two members share a machine', () =>
    expect(findingsOf(planFor(ALWAYS, { 1: { bootId: 'boot-0' } }))).toEqual([
      finding('members-share-host', `${one}, ${two}`),
    ]))

  it('refuse a reboot if another cluster on the hosts has a member down elsewhere', () => {
    const observed = changed({ 1: () => ({ foreignEtcd: [EVENTS] }), 2: () => ({ dormantEtcd: [DORMANT] }) })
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
    const alone = w.world(changed({}).hosts.slice(0, 1), {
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
