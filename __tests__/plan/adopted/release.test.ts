import { describe, expect, test } from 'vitest'
import { flagsToTry } from '../../../src/apply/release.js'
import { type Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { searchCriteria } from '../../../src/plan/locate/search.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { shownPlan } from '../../../src/plan/plan.js'
import { recordFacts } from '../../../src/plan/record.js'
import { planRestore, preflightFindings } from '../../../src/plan/restore/restore.js'
import { membersIn } from '../../../src/plan/stage.js'
import { adoptedFilesAfterStep } from '../../../src/run/deploy/verify-settings.js'
import { findingsOf, readyOf } from '../acts.js'
import { digestFor } from '../digest.fixture.js'
import { expectWording, finding, mentioning } from '../findings.js'
import {
  bareHost,
  but,
  butService,
  cluster,
  desired,
  hostsOf,
  members,
  now,
  publicFile,
  runningHost,
  observedState,
} from '../fixtures.js'
import { proven, situation as restoreSituation } from '../restore/fixtures.js'
import {
  RUNS,
  LINE,
  OURS,
  DROP_IN,
  type Service,
  adoptedHost,
  giving,
  release,
  UPGRADE,
  situation,
  three,
  planFor,
} from './service.fixture.js'

describe('the restart operation after a manual edit of an adopted service', () => {
  const restartOf = (hosts: readonly HostObserved[], holdsData = true) => {
    const [inputs, seen] = situation(hosts, { operation: 'restart' })
    const boots = hosts.map(({ member }) => ({
      member,
      bootId: member,
      isShuttingDown: false,
      missing: [],
      fleeting: [],
      services: [],
      ...(holdsData && { holdsData: true as const }),
    }))
    const observed = { ...seen, boots }
    return { inputs, observed, plan: makePlan(inputs, observed, { now }) }
  }
  const configured = (more = '', name?: string) =>
    members.map((member): HostObserved => {
      const config = `name: ${name ?? member.name}\ndata-dir: /srv/kv\n${more}`
      const host = adoptedHost(member, { line: '/usr/bin/etcd --config-file=/etc/kv.yml', config })
      return { ...host, adopted: { ...host.adopted!, configChangedSince: true } }
    })

  test.each([
    ['--snapshot-count', three({ line: `${LINE} --snapshot-count=7`, started: LINE })],
    ['ETCD_MAX_WALS', three({ added: 'ETCD_MAX_WALS=9' })],
    ['/etc/kv.yml', configured('max-wals: 9')],
  ])('actionable advice: applies a change to %s, as a refused deploy advises', (edit, hosts) => {
    expect(findingsOf(planFor(hosts, UPGRADE))[0]?.next).toContain('the restart operation')
    expect(readyOf(restartOf(hosts).plan).notes?.toSorted()).toEqual(
      members.map(({ name }) => mentioning(name, edit)),
    )
  })

  test('does not blame the unit for a flag that was lost with a drop-in', () => {
    const { notes } = readyOf(restartOf(three({ started: `${LINE} --max-wals=9` })).plan)
    expect(notes).toContainEqual(mentioning('--max-wals (removed, or lost with a drop-in)'))
  })

  test('warns that it does not apply an edit that the drop-in hides, and etcd-args applies it', () => {
    const hosts = three({ line: `${LINE} --max-wals=9`, dropIn: DROP_IN })
    const warning = mentioning('(--max-wals: (none) -> 9); a restart does not', 'add it to etcd-args')
    expect(readyOf(restartOf(hosts).plan).warnings).toContainEqual(warning)
    expect(readyOf(planFor(hosts)).warnings).toContainEqual(warning)
    const etcd = { ...desired.etcd, args: [{ name: 'max-wals', value: '9' }] }
    expect(membersIn(readyOf(planFor(hosts, { etcd })).stages, 'roll')).toHaveLength(3)
  })

  test.each([
    ['other data', three({ added: 'ETCD_WAL_DIR=/log' }), true],
    ['does not have the database', configured(), false],
    ['by its name', configured('', 'other'), true],
    ['no longer be where', configured('listen-peer-urls: https://10.9.9.9:2380'), true],
    ['not on its disk', configured('unsafe-no-fsync: true'), true],
  ])('refuses an unsafe edit with a message that contains "%s"', (words, hosts, holdsData) => {
    const refused = findingsOf(restartOf(hosts, holdsData).plan).filter(({ kind }) => kind === 'edit-refused')
    expect(refused.map(({ problem }) => problem)).toEqual(members.map(() => mentioning(words)))
  })

  test('verified success: verifies the config file that it applied, unless a hook may have written another', () => {
    const { inputs, observed, plan } = restartOf(configured())
    const checked = (beforeMember: string) =>
      adoptedFilesAfterStep(
        { ...inputs, roll: { ...inputs.roll, beforeMember } },
        { plan: readyOf(plan), observed },
        members[0]!.name,
      )?.config?.path
    expect([checked(''), checked('./edit')]).toEqual(['/etc/kv.yml', undefined])
  })
})

describe("a version input that is older than the patch that the members' own tool has installed", () => {
  const OLDER = release('3.5.16')
  const restarted = (...made: Parameters<typeof planFor>) =>
    membersIn(readyOf(planFor(...made)).stages, 'roll')

  test('is refused, unless allow-downgrade is set', () => {
    expect(findingsOf(planFor(three({}), OLDER))).toMatchObject([
      { kind: 'release-unreachable', next: mentioning('set version', RUNS, 'allow-downgrade') },
    ])
    expect(restarted(three({}), { ...OLDER, allowDowngrade: true })).toHaveLength(3)
    expect(restarted(three({}), release(RUNS))).toEqual([])
  })

  test('is refused if only one host has that patch, and does not run it yet', () => {
    const hosts = members.map((member, at) => adoptedHost(member, at === 1 ? { installed: '3.5.33' } : {}))
    expect(findingsOf(planFor(hosts, release(RUNS)))).toEqual([
      finding('release-unreachable', 'version', '3.5.33', members[1]!.name),
    ])
    expect(restarted(hosts, UPGRADE)).toHaveLength(3)
  })

  test('rolls back a patch that etcd-deploy has installed', () =>
    expect(restarted(three({ dropIn: DROP_IN, installed: '3.5.16' }), OLDER)).toHaveLength(3))

  test('finishes a rollout that has begun', () => {
    const hosts = members.map((member, at) =>
      adoptedHost(member, { installed: '3.5.33', ...(at === 0 && { dropIn: DROP_IN }) }),
    )
    expect(restarted(hosts, release(RUNS))).toHaveLength(2)
  })
})

describe('a restore of adopted members', () => {
  const restoreOf = (made: Service, version: string) => {
    const [inputs, observed] = situation(three(made), { operation: 'restore', ...release(version) })
    const seen = { ...restoreSituation(), desired: inputs, observed }
    const snapshot = { ...proven.snapshot, minor: '3.5', release: RUNS }
    expect(preflightFindings(seen, snapshot, now)).toEqual([])
    return { inputs, observed, plan: readyOf(planRestore(seen, { ...proven, snapshot }, now)) }
  }

  test('writes no file if they have the release', () => {
    const { plan } = restoreOf({}, RUNS)
    expect([plan.files, membersIn(plan.stages, 'fetch', 'restore-install')]).toEqual([undefined, []])
  })

  test("shows the drop-in for another release, and tries that release with the other tool's flags", () => {
    const line = `${LINE} --max-wals=7 --name=%H $MORE`
    const { plan } = restoreOf({ line, isStopped: true, host: { process: undefined } }, '3.5.33')
    expect(plan.files?.[0]?.diff.join('\n')).toContain(`ExecStart=${OURS}`)
    expect(flagsToTry(plan.units[0]!)).toEqual(['--data-dir=/srv/kv', '--max-wals=7'])
  })

  test('verifies the settings of the config file that it has written', () => {
    const config = 'data-dir: /srv/kv\nfeature-gates: InitialCorruptCheck=true\n'
    const made = { line: '/usr/bin/etcd --config-file=/etc/kv.yml', config, installed: '3.6.15' }
    const { inputs, observed, plan } = restoreOf(made, '3.5.33')
    const verified = adoptedFilesAfterStep(inputs, { plan, observed }, members[0]!.name)
    expect(verified?.override.config?.lines).toContain('experimental-initial-corrupt-check')
  })
})

describe('the detected layout (directories, user, binary) of an adopted etcd service', () => {
  test.each<[string, Service, object]>([
    ['its flags and variables', {}, { dataDir: '/srv/kv', caDir: '/tls', adopted: { clientPair: 'server' } }],
    ["this action's drop-in", { dropIn: DROP_IN }, { adopted: { program: OURS } }],
    [
      'a config file',
      { line: '/usr/bin/etcd --config-file=/etc/kv.yml', config: 'data-dir: /d\nwal-dir: /log' },
      { dataDir: '/d', walDir: '/log', caDir: '' },
    ],
  ])('is derived from %s, whether or not the service runs', (_, made, expected) => {
    const { layout } = adoptedHost(members[0]!, made).adopted!
    expect(layout).toMatchObject({ serviceName: 'kv', serviceUser: 'kv', ...expected })
    expect(adoptedHost(members[0]!, { ...made, isStopped: true }).adopted?.layout).toEqual(layout)
  })
})

describe('an adopted cluster', () => {
  test('a deploy restores the flags of a deleted drop-in, if etcd-args has all of them', () => {
    const purged = three({ started: `${LINE} --quota-backend-bytes=4294967296 --max-wals=9` })
    const args = [
      { name: 'quota-backend-bytes', value: '4294967296' },
      { name: 'max-wals', value: '9' },
    ]
    const { units } = readyOf(planFor(purged, { etcd: { ...desired.etcd, args } }))
    expect(units[0]?.text).toContain('--quota-backend-bytes=4294967296')
    expect(findingsOf(planFor(purged, { etcd: { ...desired.etcd, args: args.slice(1) } }))).toContainEqual(
      expect.objectContaining({ kind: 'edited-since-start' }),
    )
  })

  const edited = { line: `${LINE} --snapshot-count=7`, started: LINE }

  test('without TLS gets no advice to set an input that would be refused', () => {
    const config =
      'data-dir: /srv/kv\nlisten-client-urls: http://127.0.0.1:2379\nlisten-metrics-urls: http://0.0.0.0:2381'
    const hosts = three({ line: '/usr/bin/etcd --config-file /etc/kv.yml', config })
    const warnings = readyOf(planFor(hosts)).warnings?.join(' ')
    expect(warnings).toEqual(
      mentioning('without a sandbox', 'lost their disks', 'of loopback', 'the metrics'),
    )
    expect(warnings).not.toMatch(/layout|local-http-listener|metrics-urls/)
    const refused = planFor(hosts, { ...giving('hardening'), etcd: { ...desired.etcd, hardening: true } })
    expect(refused).toMatchObject({ findings: hosts.map(() => ({ next: 'leave hardening out' })) })
  })

  test('started by a script gets a note that no drop-in can apply version', () => {
    const { notes } = readyOf(planFor(three({ line: '/usr/bin/start-kv', started: LINE })))
    expect(notes).toContainEqual(mentioning('no drop-in can apply version'))
  })

  test.each<[string, Service, string]>([
    ['no sandbox', {}, 'without a sandbox; layout: own'],
    ['no check for a lost WAL', {}, 'lost their disks; layout: own'],
    [
      'plain HTTP',
      { line: `${LINE} --listen-client-urls=https://10.0.0.1:2379,http://127.0.0.1:2379` },
      'local-http-listener: false',
    ],
    ['a risky flag', { line: `${LINE} --unsafe-no-fsync` }, 'remove it where it is set'],
    [
      'a risky setting in its config file',
      { line: '/usr/bin/etcd --config-file /etc/kv.yml', config: 'data-dir: /srv/kv\nunsafe-no-fsync: true' },
      'loses writes',
    ],
    [
      'public metrics',
      { line: `${LINE} --listen-metrics-urls=http://0.0.0.0:2381` },
      'port 2381 can read the metrics',
    ],
    [
      'a flag that weakens security',
      { line: `${LINE} --enable-pprof` },
      '--enable-pprof=true shows the memory',
    ],
    ['an edit that was not applied', edited, 'a restart would apply them: --snapshot-count'],
    [
      "a newer binary that this action's drop-in overrides",
      { dropIn: DROP_IN, installed: '3.5.33' },
      'set version to 3.5.33',
    ],
    [
      "an edited command line that this action's drop-in overrides",
      { ...edited, dropIn: DROP_IN },
      'hides later edits of its settings (--snapshot-count: (none) -> 7)',
    ],
  ])('with %s gets a warning and no change', (_, made, warning) => {
    const { stages, warnings } = readyOf(planFor(three(made)))
    expect(stages).toEqual([])
    expect(warnings).toContainEqual(mentioning(warning))
  })

  describe('whose drop-in failed to close the plain HTTP listener', () => {
    const [secure, both] = ['https://10.0.0.1:2379', 'https://10.0.0.1:2379,http://127.0.0.1:2379']
    const line = `${LINE} --listen-client-urls https://\${IP}:2379,http://127.0.0.1:2379`
    const dropIn = `# local-http-listener: false\n[Service]\nExecStart=\nExecStart=${line} --listen-client-urls=${secure}\n`
    const argv = `${LINE} --listen-client-urls ${both} --listen-client-urls=${secure}`.split(' ')
    const hosts = three({ line, dropIn, host: { process: { pid: 7, exeSha256: '', argv } } })

    test('gets a warning and no change', () => {
      const { stages, warnings } = readyOf(planFor(hosts))
      expect(stages).toEqual([])
      expect(warnings).toContainEqual(mentioning('every user of the host'))
      expect(warnings).toContainEqual(mentioning('deploy with local-http-listener again'))
    })

    test('is restarted, without the warning, if local-http-listener is still set', () => {
      const etcd = { ...desired.etcd, localHttpListener: false }
      const { stages, warnings } = readyOf(planFor(hosts, { ...giving('local-http-listener'), etcd }))
      expect(stages.map(({ kind }) => kind)).toContain('roll')
      expect(warnings).not.toContainEqual(mentioning('local-http-listener'))
    })
  })

  test.each<[string, Service, string | undefined]>([
    ['refused if a flag was added', edited, '--snapshot-count'],
    ['refused if a flag was removed', { started: edited.line }, '--snapshot-count'],
    ['refused if a variable was added', { added: 'ETCD_ENABLE_PPROF=true' }, 'ETCD_ENABLE_PPROF'],
    [
      'allowed if only a bootstrap setting was edited',
      { added: 'ETCD_INITIAL_CLUSTER_STATE=existing' },
      undefined,
    ],
    ['allowed if the flags come from a variable', { line: `${LINE} $ARGS`, started: edited.line }, undefined],
  ])('is upgraded only without unapplied edits: %s', (_, made, named) => {
    const problems = findingsOf(planFor(three(made), UPGRADE)).map(({ problem }) => problem)
    expect(problems).toEqual(named ? members.map(() => mentioning('edited after', named)) : [])
  })

  test('gets its first release with a drop-in, and later ones without rewriting it', () => {
    expect(readyOf(planFor(three({}), UPGRADE)).files?.[0]?.diff).toContain(`+ExecStart=${OURS} \\`)
    const later = readyOf(planFor(three({ dropIn: DROP_IN }), UPGRADE))
    expect([later.files, later.upgrade?.to]).toEqual([undefined, '3.5.33'])
  })

  test('has the same plan digest for 3.6 whether or not its stored member lists need repair', () => {
    const [asked, seen] = situation(three({}), release('3.6.14'))
    const plans = [cluster.members, [], cluster.members.slice(1)].map((rows) =>
      readyOf(makePlan(asked, { ...seen, upgrade: { rows: [{ member: members[0]!.name, rows }] } }, { now })),
    )
    expect(plans.map(({ stages }) => stages.some(({ kind }) => kind === 'member-rows'))).toEqual([
      false,
      true,
      true,
    ])
    expect(new Set(plans.map((plan) => digestFor(plan, asked))).size).toBe(1)
  })

  test('keeps the text of its config file out of plan and report', () => {
    const hosts = three({
      line: '/usr/bin/etcd --config-file=/etc/kv.yml',
      config: 'data-dir: /d\nmy-password: hunter2\n',
    })
    const inputs = { etcd: { ...desired.etcd, args: [{ name: 'snapshot-count', value: '7000' }] } }
    const plan = readyOf(planFor(hosts, inputs))
    expect(plan.units[0]?.config).toContain('hunter2')
    expect(JSON.stringify([shownPlan(plan), recordFacts(...situation(hosts, inputs), now)])).not.toContain(
      'hunter2',
    )
  })

  test('has the expected wording for its refusals', async () => {
    const pod = { container: 'the static pod /etc/kubernetes/manifests/etcd.yaml', isPod: true }
    const plans = [
      planFor(three(edited), UPGRADE),
      planFor(three({}), { ...giving('service-user', 'hardening'), explicitLayout: { serviceUser: 'etcd' } }),
      planFor(three({ host: { hasMemberData: false } })),
      planFor([...three({}).slice(0, 2), runningHost(members[2]!)]),
      planFor(hostsOf(but(runningHost, pod), but(runningHost, pod), but(bareHost, pod)), UPGRADE),
    ]
    expect(plans.map(({ kind }) => kind)).toEqual(plans.map(() => 'blocked'))
    await expectWording('adopted-release', plans.flatMap(findingsOf))
  })
})

describe('whether to search for an adopted cluster after the hosts are first inspected', () => {
  const theirs = butService(runningHost, { unit: publicFile(`[Service]\nExecStart=${LINE}\n`) })
  const elsewhere = but(theirs, { binaries: {} })
  const beside = { otherRunningEtcds: [{ pid: 9, unit: 'kv.service', argv: ['etcd'] }] }

  test.each<[string, (typeof bareHost)[], Partial<Desired>, boolean]>([
    ['no for blank hosts', [], {}, false],
    [
      "no for this action's cluster, even beside another etcd",
      [runningHost, but(bareHost, beside)],
      {},
      false,
    ],
    ["yes for another tool's unit", [theirs], {}, true],
    ['yes for etcd under another service name', [but(bareHost, beside)], {}, true],
    ['no for a takeover by inputs', [theirs], giving('service-user'), false],
    ['no for a half-finished takeover', [runningHost, theirs], {}, false],
    ['yes for an input that a drop-in can apply', [theirs], giving('local-http-listener'), true],
    ['yes for layout: own', [theirs], { ...giving('service-user'), migrateLayout: true }, true],
    [
      "yes for one of this action's members beside a member with other paths",
      [runningHost, elsewhere],
      {},
      true,
    ],
  ])('the hosts are searched for an existing cluster: %s', (_, hosts, inputs, isSearched) => {
    expect(
      searchCriteria({ ...desired, ...giving(), ...inputs }, observedState(hostsOf(...hosts)), {}) !==
        undefined,
    ).toBe(isSearched)
  })
})

test.each<Service>([
  { line: `${LINE} --force-new-cluster` },
  { line: '/usr/bin/etcd --config-file=/etc/kv.yml', config: 'data-dir: /srv/kv\nforce-new-cluster: yes' },
])('an upgrade refuses to restart a member that still has force-new-cluster set (%#)', (made) => {
  expect(findingsOf(planFor(three(made), UPGRADE)).map(({ kind }) => kind)).toContain('force-flag-left')
  expect(readyOf(planFor(three(made))).stages).toEqual([])
})
