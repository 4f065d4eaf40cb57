import { describe, expect, it } from 'vitest'
import { type Desired, RETAINED_INPUTS } from '../../../src/cluster/desired.js'
import type { Member } from '../../../src/cluster/member.js'
import type { AdoptedFact, HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { wantedUnit } from '../../../src/plan/differences/unit.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { isLayoutPending, planNewLayout } from '../../../src/plan/new-layout/new-layout.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/retained-inputs.js'
import { findingsOf, readyOf } from '../acts.js'
import { running } from '../change/fixtures.js'
import { expectWording } from '../findings.js'
import { deployedWith } from '../members/interrupted.js'
import * as w from '../fixtures.js'

const RUNS = '3.5.30'
const UNIT = '/etc/systemd/system/etcd.service'

interface Case {
  readonly flags?: string
  readonly inputs?: Partial<Desired>
  readonly adopted?: Partial<AdoptedFact>
  readonly destination?: Partial<HostObserved>
  readonly exposed?: HostObserved['exposedParents']
  readonly dropIn?: string
  /** The service and the client port of the last member, if they are not those of the others. */
  readonly last?: { readonly serviceName?: string; readonly clientPort?: number }
  readonly versions?: readonly string[]
  /** An earlier run has already installed the files at the new paths. */
  readonly isPrepared?: true
  readonly unconfirmed?: true
}

/** Returns three members that another tool runs as root, with nothing at this action's paths. */
const theirs = ({ flags = '', dropIn, ...made }: Case): HostObserved[] =>
  w.members.map((member) => {
    const { name, clientUrl, peerUrl } = member
    const host = w.runningHost(member)
    const urls = `--listen-client-urls https://127.0.0.1:2379,${clientUrl} --advertise-client-urls ${clientUrl} --listen-peer-urls ${peerUrl}`
    const unitText = `[Service]\nNice=-10\nExecStartPre=/bin/true\nExecStart=/usr/bin/etcd --name ${name} --data-dir /var/lib/etcd ${urls} ${flags}\n`
    const files = Object.entries(host.files).map(([role, file]) => [role, { ...file, path: `/tls/${role}` }])
    return {
      ...host,
      unconfirmed: made.unconfirmed === true,
      exposedParents: made.exposed ?? [],
      files: Object.fromEntries(files) as HostObserved['files'],
      service: { ...host.service, unit: w.publicFile(unitText) },
      process: { pid: 4711, exeSha256: '', argv: parseExecStart(unitText)! },
      handshake: { kind: 'served', serial: 'abc' },
      account: { uid: '0', nameOfUid: 'root', groupExists: true },
      destination: { ...(made.isPrepared ? host : w.bareHost(member)), ...made.destination },
      adopted: {
        layout: {
          ...w.desired.layout,
          binDir: '/usr/bin',
          caDir: '/tls',
          serviceUser: 'root',
          serviceName: (member === w.members.at(-1) && made.last?.serviceName) || 'etcd',
        },
        units: [
          { path: UNIT, unitText },
          ...(dropIn ? [{ path: `${UNIT}.d/a.conf`, unitText: `[Service]\n${dropIn}` }] : []),
        ],
        program: { path: '/usr/bin/etcd', version: RUNS },
        override: {},
        peerCaPem: w.testCa.certPem,
        ...made.adopted,
      },
    }
  })

const release = (version: string) => ({ ...w.desired.release, version })
const asked: Desired = {
  ...w.desired,
  release: release(''),
  unsetInputs: RETAINED_INPUTS,
  migrateLayout: true,
}

const planFor = (made: Case = {}) => {
  const statuses = (made.versions ?? [RUNS, RUNS, RUNS]).map((version, index) => ({
    member: w.names[index]!,
    version,
    storageVersion: '',
    isLeader: index === 0,
  }))
  const port = made.last?.clientPort ?? 2379
  const members = w.cluster.members.map((row) =>
    row.name === w.names.at(-1) ? { ...row, clientUrls: [`https://10.0.0.3:${port}`] } : row,
  )
  const observed = w.observedState(theirs(made), { cluster: { ...w.cluster, members, statuses } })
  return makePlan(fillUnsetInputs({ ...asked, ...made.inputs }, observed), observed, { now: w.now })
}

it('layout: own installs files at the new paths, restarts each member once, and needs no further step', () => {
  const { stages, steps, openEnd, warnings } = readyOf(planFor())
  expect(stages.map(({ kind }) => kind)).toEqual(['fetch', 'new-places', 'staging', 'roll'])
  expect([steps, openEnd]).toEqual([undefined, undefined])
  expect(warnings?.slice(0, 2)).toMatchInlineSnapshot(`
    [
      "etcd-10.0.0.1: its new unit does not set ExecStartPre: put what you still need into systemd-settings or a drop-in",
      "etcd-10.0.0.1: do not run the tool that set it up again, which would overwrite /etc/systemd/system/etcd.service; the old unit is kept in /var/lib/etcd-deploy/etcd/replaced",
    ]
  `)
})

it('layout: own does not give other members a staged setting with which one has crashed', () => {
  const hosts = [theirs({ flags: '--max-txn-ops=256' })[0]!, ...theirs({}).slice(1)]
  const etcd = { ...asked.etcd, args: [{ name: 'max-txn-ops', value: '256' }] }
  const statuses = w.names.map((member, index) => ({
    member,
    version: RUNS,
    storageVersion: '',
    isLeader: index === 0,
  }))
  const planAfter = (crashes: number) => {
    const observed = w.observedState(hosts, {
      cluster: { ...w.cluster, statuses },
      settingsHistories: [{ member: w.names[0]!, version: RUNS, state: 'staged', crashes }],
    })
    return makePlan(fillUnsetInputs({ ...asked, etcd }, observed), observed, { now: w.now })
  }
  expect(planAfter(0).kind).toBe('ready')
  expect(findingsOf(planAfter(1)).map(({ kind }) => kind)).toEqual(['crashed-since-change'])
})

it('layout: own keeps flags, listeners and priority, adds no tuning, and later runs preserve them', () => {
  const { units } = readyOf(
    planFor({ flags: '--heartbeat-interval 250 --proxy=off --experimental-initial-corrupt-check' }),
  )
  const unit = units[0]!.text
  expect(unit).toMatch(
    /Nice=-10.*=https:\/\/127.0.0.1:2379,https:\/\/10.0.0.1:2379 .*--heartbeat-interval=250/s,
  )
  expect(unit).not.toMatch(/auto-compaction|quota/)
  const hosts = w.convergedState.hosts.map((host, index) => ({
    ...host,
    service: { ...host.service, unit: w.publicFile(units[index]!.text) },
  }))
  const later = (inputs: Partial<Desired>) => {
    const desired = fillUnsetInputs({ ...asked, ...inputs }, w.observedState(hosts))
    return wantedUnit(desired, desired.members[0]!)
  }
  expect(later({})).toBe(unit.replace('state=existing', 'state=new'))
  expect(
    later({ etcd: { ...asked.etcd, args: [{ name: 'heartbeat-interval', value: '120' }] } }).match(
      /heartbeat\S*/g,
    ),
  ).toEqual(['heartbeat-interval=120'])
  expect(later({ release: release('3.7.1') }).match(/--(proxy|experimental|feature)\S*/g)).toEqual([
    '--feature-gates=InitialCorruptCheck=true',
  ])
})

it.each([
  ['EnvironmentFile=/etc/etcd.env', true],
  ['Environment=GOGC=50', false],
])('layout: own removes a drop-in that contains %s: %s', (dropIn, isRemoved) => {
  expect(readyOf(planFor({ dropIn })).stages.at(-1)?.items[0]?.reason.includes('a.conf is removed')).toBe(
    isRemoved,
  )
})

it('layout: own plans no renewal of certificates that an earlier run has installed', () => {
  expect(readyOf(planFor({ isPrepared: true })).steps).toBeUndefined()
})

it('layout: own shows the upgrade that follows in the same run', () => {
  const { steps = [] } = readyOf(planFor({ inputs: { release: release('3.5.33') } }))
  expect(steps.map(({ version }) => version)).toEqual([RUNS, '3.5.33'])
})

it('layout: own first resolves the unconfirmed change of a member that an interrupted run left stopped', () => {
  expect(readyOf(planFor({ versions: [RUNS, RUNS], unconfirmed: true })).stages[0]?.kind).toBe(
    'revert-leftovers',
  )
})

const OBSTACLES: readonly (readonly [string, Case])[] = [
  ['layout-while-down', { versions: [RUNS, RUNS] }],
  ['layout-with-releases', { versions: [RUNS, RUNS, '3.5.16'] }],
  ['layout-with-members', { inputs: { members: w.members.slice(0, 2), leaving: w.members.slice(2) } }],
  ['layout-with-urls', { inputs: { unsetInputs: [], etcd: { ...asked.etcd, clientPort: 4001 } } }],
  ['layout-with-other-ca', { adopted: { peerCaPem: w.otherCa.certPem } }],
  [
    'ca-dir-in-use',
    { destination: w.files({ ca: w.publicFile(w.otherCa.certPem) })(w.freshState.hosts[0]!) },
  ],
  ['data-owner-unsafe', { exposed: [{ of: 'data', path: '/var/lib', how: '', isEtcds: false }] }],
  ['metrics-port-in-use', { destination: { listeners: [{ port: 2381, pid: 9, command: 'nginx' }] } }],
  ['setting-not-copied', { flags: '--cors=https://a:hunter22@b.example' }],
  ['listener-not-kept', { flags: '--listen-client-http-urls=https://127.0.0.1:2378' }],
  ['log-file-in-sandbox', { flags: '--log-outputs=/var/log/etcd.log' }],
  [
    'layout-with-other-name',
    { adopted: { layout: { ...w.desired.layout, serviceName: 'etcd3', serviceUser: 'root' } } },
  ],
  ['layout-with-unlike-members', { last: { serviceName: 'etcd3' } }],
  ['layout-with-unlike-members', { last: { clientPort: 443 } }],
]

it.each(OBSTACLES)('layout: own is refused with the problem kind %s', (kind, made) => {
  expect([...new Set(findingsOf(planFor(made)).map((finding) => finding.kind))]).toEqual([kind])
})

it.each(['events', 'renamed'])(
  'layout: own on mixed versions with service-name: %s advises a run that selects the same cluster',
  (serviceName) => {
    const plan = planFor({
      versions: [RUNS, RUNS, '3.5.16'],
      adopted: { layout: { ...w.desired.layout, serviceName: 'events', serviceUser: 'root' } },
      inputs: {
        layout: { ...w.desired.layout, serviceName },
        unsetInputs: RETAINED_INPUTS.filter((input) => input !== 'service-name'),
      },
    })
    expect(findingsOf(plan)).toMatchObject([
      { kind: 'layout-with-releases', advice: { set: { layout: '', 'service-name': 'events' } } },
    ])
  },
)

it.each([
  ['no version', '', undefined, '3.5.33'],
  ['the version of the paused rollout', '3.5.33', 1, '3.5.33'],
  ['a further stage', '3.6.15', 1, '3.5.33'],
  ['the old version', RUNS, 1, RUNS],
])(
  'layout: own on mixed versions with %s advises a first run that leaves one version',
  (_, requested, stopAfter, version) => {
    const plan = planFor({
      versions: [RUNS, RUNS, '3.5.33'],
      inputs: { release: release(requested), ...(stopAfter && { stopAfter }) },
    })
    expect(findingsOf(plan)).toMatchObject([
      {
        kind: 'layout-with-releases',
        next: expect.stringContaining(version),
        advice: { set: { layout: '', version, 'stop-after': '' }, isFirst: true },
      },
    ])

    const advised = makePlan({ ...w.desired, release: release(version) }, running(RUNS, RUNS, '3.5.33'), {
      now: w.now,
    })
    expect(readyOf(advised).upgrade?.to).toBe(version)
    const repeated = planFor({ versions: [version, version, version] })
    expect(readyOf(repeated).stages.map(({ kind }) => kind)).toContain('new-places')
  },
)

it.each([
  ['3.5.33', '3.6.15', '', true],
  ['3.5.33', '3.6.15', '3.5.33', false],
  [RUNS, '3.5.33', '', false],
])(
  'layout: own on %s and %s with version "%s" warns that the advised run is final: %s',
  (old, upgraded, requested, isFinal) => {
    const plan = planFor({ versions: [old, old, upgraded], inputs: { release: release(requested) } })
    const { next = '' } = findingsOf(plan).find(({ kind }) => kind === 'layout-with-releases')!
    expect(next.includes('cannot be undone')).toBe(isFinal)
  },
)

it('layout: own checks the directories whose owner changes, not those to which the data moves later', () => {
  const made: Case = {
    flags: '--wal-dir /srv/log/wal',
    adopted: { layout: { ...w.desired.layout, walDir: '/srv/log/wal', serviceUser: 'root' } },
    exposed: [{ of: 'wal', path: '/srv/log', how: '', isEtcds: false }],
  }
  const kindsWith = (walDir: string) => {
    const leftOut = RETAINED_INPUTS.filter((input) => input !== 'wal-dir')
    const inputs = { layout: { ...asked.layout, walDir }, unsetInputs: leftOut, moveData: true as const }
    return [...new Set(findingsOf(planFor({ ...made, inputs })).map(({ kind }) => kind))]
  }
  expect(kindsWith('/mnt/log')).toEqual(['data-owner-unsafe'])
  expect(kindsWith('/srv/log')).toEqual([])
})

it('layout: own has the expected wording for each refusal', () =>
  expectWording(
    'new-layout',
    OBSTACLES.flatMap(([, made]) => findingsOf(planFor(made)).slice(0, 1)),
  ))

describe("a new layout for members that have this action's unit", () => {
  const [one, two, three] = w.members as [Member, Member, Member]
  const renamed: Desired = {
    ...w.desired,
    migrateLayout: true,
    layout: { ...w.desired.layout, serviceName: 'other' },
  }
  const hasNewName = deployedWith(renamed, w.runningHost)
  const hasOldName = (member: Member): HostObserved => ({
    ...w.runningHost(member),
    destination: w.bareHost(member),
    adopted: {
      layout: w.desired.layout,
      units: [{ path: UNIT, unitText: wantedUnit(w.desired, member) }],
      program: { path: '/opt/kube/bin/etcd', version: RUNS },
      override: {},
      peerCaPem: w.testCa.certPem,
    },
  })
  const withMembers = (members: readonly Member[], hosts: readonly HostObserved[]): Observed => {
    const isListed = (name: string): boolean => members.some((member) => member.name === name)
    const statuses = members.map(({ name }) => ({
      member: name,
      version: RUNS,
      storageVersion: '',
      isLeader: name === one.name,
    }))
    return w.observedState(hosts, {
      cluster: { ...w.cluster, statuses, members: w.cluster.members.filter(({ name }) => isListed(name)) },
    })
  }
  const adviceOn = (desired: Desired, observed: Observed) => {
    const { plan } = planNewLayout(desired, desired, observed, w.now)
    return plan.kind === 'blocked' ? blockedFailure(plan).facts.advice : plan.kind
  }

  it('is complete even if a leaving host still has the old layout', () => {
    const observed = withMembers([one, two], [hasNewName(one), hasNewName(two), hasOldName(three)])
    expect(isLayoutPending({ ...renamed, members: [one, two], leaving: [three] }, observed)).toBe(false)
  })

  it('advises a rollback, not a restart, if it is half done and a staged setting has crashed', () => {
    const previous = { ...renamed, release: release(RUNS) }
    const staged = { ...previous, etcd: { ...renamed.etcd, args: [{ name: 'max-txn-ops', value: '256' }] } }
    const first = deployedWith(staged, w.runningHost)(one)
    const binaries = { ...first.binaries, etcd: { sha256: 'aa', version: RUNS } }
    const hosts = [{ ...first, binaries }, hasOldName(two), hasOldName(three)]
    const observed: Observed = {
      ...withMembers(w.members, hosts),
      settingsHistories: [{ member: one.name, version: RUNS, state: 'staged', crashes: 1 }],
    }
    const [finding] = findingsOf(makePlan(staged, observed, { now: w.now }))
    expect(finding).toMatchObject({ kind: 'crashed-since-change', advice: { isFirst: true } })
    expect(finding!.advice!.set).toEqual({ 'stop-after': '' })
    expect(finding!.advice!.asBefore).toContain('etcd-args')
    const withoutFlags = { ...previous, etcd: { ...previous.etcd, clearsArgs: true as const } }
    expect(makePlan(withoutFlags, observed, { now: w.now })).toMatchObject({ kind: 'ready' })
  })

  it.each<[string, (host: HostObserved) => Partial<HostObserved>]>([
    ['service-name-in-use', ({ service, destination }) => ({ destination: { ...destination!, service } })],
    ['unit-would-come-back', () => ({ hiddenUnit: '/usr/lib/systemd/system/etcd.service' })],
    [
      'drop-in-left-behind',
      ({ adopted }) => ({
        adopted: { ...adopted!, units: [...adopted!.units, { path: `${UNIT}.d/a.conf`, unitText: '' }] },
      }),
    ],
    [
      'layout-with-directories',
      ({ adopted }) => ({ adopted: { ...adopted!, layout: { ...adopted!.layout, walDir: '/log' } } }),
    ],
    ['layout-with-old-members', () => ({ raftMembers: { now: { voters: ['abc'], learners: [] } } })],
  ])('is refused with the problem kind %s if only one host has that problem', (kind, change) => {
    const hosts = [hasOldName(one), hasOldName(two), { ...hasOldName(three), ...change(hasOldName(three)) }]
    const { plan } = planNewLayout(renamed, renamed, withMembers(w.members, hosts), w.now)
    expect(findingsOf(plan)).toMatchObject([{ kind }])
  })

  it('is refused while a member is a learner', () => {
    const { cluster, ...observed } = withMembers(w.members, w.members.map(hasOldName))
    const members = cluster!.members.with(2, { ...cluster!.members[2]!, isLearner: true })
    const { plan } = planNewLayout(
      renamed,
      renamed,
      { ...observed, cluster: { ...cluster!, members } },
      w.now,
    )
    expect(findingsOf(plan)).toMatchObject([{ kind: 'layout-with-learner' }])
  })

  it('cannot rename the service while another unit depends on it', async () => {
    const hosts = w.members.map(w.butService(hasOldName, { dependents: ['patroni.service'] }))
    const { plan } = planNewLayout(renamed, renamed, withMembers(w.members, hosts), w.now)
    expect(findingsOf(plan)[0]).toMatchObject({
      kind: 'dependent-of-former-service',
      next: expect.stringContaining('Wants=other.service') as string,
    })
    await expectWording('former-service', findingsOf(plan))
  })

  it('advises rotating the CA in a separate run first', () => {
    const certificates = { ...renamed.certificates, caPem: w.otherCa.certPem }
    const observed = withMembers(w.members, w.members.map(hasOldName))
    expect(adviceOn({ ...renamed, certificates }, observed)).toMatchObject([
      { set: { 'service-name': 'etcd' }, isFirst: true },
    ])
  })

  it('advises keeping the user, ca-dir or service name if it cannot be changed', () => {
    const adviceAt = (layout: Partial<Desired['layout']>, facts: Partial<HostObserved>) => {
      const hosts = w.members.map((member) => ({
        ...hasOldName(member),
        ...(facts.files ? {} : facts),
        destination: w.but(w.bareHost, facts)(member),
      }))
      return adviceOn({ ...renamed, layout: { ...renamed.layout, ...layout } }, withMembers(w.members, hosts))
    }
    const { serviceUser, caDir } = w.desired.layout
    const exposed = [{ of: 'data', path: '/var/lib/etcd', how: '', isEtcds: true } as const]
    expect(adviceAt({ serviceUser: 'other' }, { exposedParents: exposed })).toEqual([
      { set: { 'service-user': serviceUser } },
    ])
    const taken = w.files({ ca: w.publicFile(w.otherCa.certPem) })(w.bareHost(one))
    expect(adviceAt({ caDir: '/etc/pki' }, taken)).toEqual([{ set: { 'ca-dir': caDir } }])
    const hiddenUnit = '/lib/systemd/system/etcd.service'
    expect(adviceAt({}, { hiddenUnit })).toEqual([{ set: { 'service-name': 'etcd' } }])
  })

  it('advises adding a member before renaming the service, unless some members are already renamed', () => {
    const adviceIfFirst = (first: HostObserved) =>
      adviceOn(renamed, withMembers([one, two], [first, hasOldName(two), w.bareHost(three)]))
    expect(adviceIfFirst(hasOldName(one))).toMatchObject([{ set: { 'service-name': 'etcd' } }])
    expect(adviceIfFirst(hasNewName(one))).toEqual([{ onlyHosts: [one.address, two.address], isFirst: true }])
  })
})
