import { describe, expect, it } from 'vitest'
import { memberTask } from '../../../src/apply/tasks.js'
import { type Desired, RETAINED_INPUTS, type Layout } from '../../../src/cluster/desired.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { parseExecStart } from '../../../src/etcd/unit/parse-unit.js'
import { issueForRequest, memberCertificateRequest } from '../../../src/pki/issue.js'
import { renamedForMember } from '../../../src/plan/members/model.js'
import type { Plan } from '../../../src/plan/plan.js'
import { membersIn } from '../../../src/plan/stage.js'
import { authorityOf } from '../../pki/members.js'
import { readyOf } from '../acts.js'
import { expectWording, mentioning } from '../findings.js'
import { type Build, withoutQuorum } from '../recovery/fixtures.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rowOf, rows, toldBy, observedCluster } from './fixtures.js'

const [first, , third] = w.members as [Member, Member, Member]
const forged = await issueForRequest(
  authorityOf(w.otherCa, w.now),
  memberCertificateRequest({ ...w.desired, member: first }),
  { days: 9, now: w.now },
)
const file = (path: string, mode = '644') => ({ path, mode, owner: 'root', group: 'etcd' })
const stemOf = (member: Member): string => `/pki/peer-host${w.members.indexOf(member)}`

const layoutFor = (member: Member): Layout => {
  const [ca, certificate, key] = [
    file('/pki/ca.crt'),
    file(`${stemOf(member)}.crt`),
    file(`${stemOf(member)}.key`),
  ]
  const files = {
    ca,
    peerCa: ca,
    serverCertificate: certificate,
    peerCertificate: certificate,
    serverKey: key,
    peerKey: key,
  }
  return {
    ...w.desired.layout,
    adopted: { program: '/usr/bin/etcd', files, serviceGroup: 'etcd', quotaBytes: 0 },
  }
}

/** A running member of another tool. `more` is appended to its unit. */
const theirs =
  (more = ''): Build =>
  (member) => {
    const unitText = `[Service]\nExecStart=/usr/bin/etcd --name ${member.name} --data-dir /var/lib/etcd \\
 --initial-advertise-peer-urls ${member.peerUrl} --listen-client-urls ${member.clientUrl},https://127.0.0.1:2379 \\
 --cert-file ${stemOf(member)}.crt --initial-cluster ${first.name}=${first.peerUrl}${more}\n`
    const program = { path: '/usr/bin/etcd', version: '3.6.14' }
    const units = [{ path: '/lib/systemd/system/etcd.service', unitText }]
    return {
      ...w.butService(w.runningHost, { unit: w.publicFile(unitText) })(member),
      process: { pid: 4711, exeSha256: 'aa', argv: parseExecStart(unitText)! },
      dataIdentity: { clusterId: CLUSTER, memberId: rows[w.members.indexOf(member)]!.id },
      adopted: { layout: layoutFor(member), units, program, override: {}, peerCaPem: w.testCa.certPem },
    }
  }
const stopped = (more = '') =>
  w.but(w.butService(theirs(more), { activeState: 'inactive', mainPid: 0 }), {
    process: undefined,
    listeners: [],
  })
const lost =
  (more = '', facts: Partial<HostObserved> = {}): Build =>
  (member) => {
    const { dataIdentity, ...host } = stopped(more)(member)
    return { ...host, hasMemberData: false, ...facts }
  }
const having = (...paths: string[]) =>
  w.but(w.bareHost, { paths: paths.map((path) => ({ ...file(path), isUnsafe: false, content: '' })) })

const signing = (issuerPem: string) => ({ certificates: { ...w.desired.certificates, issuerPem } })
const plan = (observed: Observed, more: Partial<Desired> = {}): Plan =>
  planOf(observed, {
    layout: layoutFor(first),
    adoptedLayouts: Object.fromEntries(
      observed.hosts.flatMap(({ member, adopted }) => (adopted ? [[member, adopted.layout]] : [])),
    ),
    unsetInputs: RETAINED_INPUTS,
    ...signing(w.testCa.certPem),
    ...more,
  })
const adding = (host: Build = w.bareHost, model = theirs()) =>
  observedCluster(rows.slice(0, 2), model, theirs(), host)
const listing = (host: Build) => observedCluster(rows, theirs(), theirs(), host)
const findings = (planned: Plan) => (planned.kind === 'blocked' ? planned.findings : [])
const { issuerPem, ...withoutKey } = w.desired.certificates

it.each([
  ['server.crt', 'server.crt', 'server.crt'],
  ['member-node1-key.pem', 'member-node2-key.pem', `member-${third.name}-key.pem`],
  ['a.b.example.pem', 'c.example.pem', `${third.name}.example.pem`],
  ['10.0.0.1.pem', '10.0.0.2.pem', '10.0.0.3.pem'],
  [first.name, 'other', third.name],
])(
  "if existing members have files named %s and %s, a new member's file is named %s",
  (text, second, expected) => expect(renamedForMember(text, second, first, third)).toBe(expected),
)

it.each([
  ['', 'rebuild it by hand, because its unit does not report'],
  ['\nType=notify', `deploy with force-new-cluster: ${first.name}`],
])('after a lost quorum, the advice for an adopted unit that ends in %j is to %s', (more, advice) => {
  const options = findings(plan(withoutQuorum(stopped(more), lost(), lost())))
  expect(options.find(({ kind }) => kind === 'option-force-new-cluster')?.next).toContain(advice)
})

it("a new member starts its own release if its host has another one at the path of the others' binary", () => {
  const binary = { ...file('/usr/bin/etcd'), isUnsafe: false, content: '3.5.33\n' }
  const { units } = readyOf(plan(adding(w.but(w.bareHost, { paths: [binary] }))))
  const { layout, installation } = units.find(({ member }) => member === third.name)!.adoptedSetup!
  const dropIn = installation!.files.find(({ path }) => path.endsWith('/zz-etcd-deploy.conf'))!.content
  expect(parseExecStart(dropIn)!.slice(0, 3)).toEqual([`${layout.binDir}/etcd`, '--name', third.name])
  expect(layout.adopted!.program).toBe(`${layout.binDir}/etcd`)
})

it('no member is added to an adopted member whose peer port is on loopback and cannot be opened', () => {
  const local = { ...first, peerUrl: 'https://localhost:2380' }
  const observed = observedCluster(
    [{ ...rows[0]!, peerUrls: [local.peerUrl] }],
    theirs(),
    w.bareHost,
    w.bareHost,
  )
  const kinds = findings(plan(observed, { members: [local, ...w.members.slice(1)] })).map(({ kind }) => kind)
  expect(kinds).toContain('peer-url-is-local')
})

describe('an adopted member that connects to a new member from another source address', () => {
  const CHECKS = ' --peer-trusted-ca-file /pki/ca.crt'
  const ELSEWHERE = { to: third.address, from: '10.9.0.1' }
  const planWith = (model: Build, ...routes: (typeof ELSEWHERE)[]) =>
    plan({ ...adding(w.bareHost, model), networks: [{ member: first.name, routes }] })
  const advice = (planned: Plan) =>
    findings(planned).flatMap(({ kind, next }) => (kind === 'source-address-not-in-certificate' ? next : []))

  it('must first have that address added to its certificate by the tool that installed it', async () => {
    expect(advice(planWith(theirs(CHECKS), ELSEWHERE))).toEqual([
      'first have the tool that set it up add 10.9.0.1 to its certificate',
    ])
    const certificates = { ...w.desired.certificates, sans: [ELSEWHERE.from] }
    const request = memberCertificateRequest({ ...w.desired, certificates, member: first })
    const issued = await issueForRequest(authorityOf(w.testCa, w.now), request, { days: 300, now: w.now })
    const renewed: Build = (member) => {
      const host = theirs(CHECKS)(member)
      return { ...host, ...w.files({ certificate: w.publicFile(issued.certificatePem) })(host) }
    }
    expect(advice(planWith(renewed, ELSEWHERE))).toEqual([])
  })

  it.each([
    ['it is behind NAT', CHECKS, [{ to: first.address, from: ELSEWHERE.from }]],
    ['peers do not check addresses', `${CHECKS} --peer-skip-client-san-verification`, []],
    ['peers do not check certificates', '', []],
  ])('does not block the addition if %s', (_, more, routes) =>
    expect(advice(planWith(theirs(more), ELSEWHERE, ...routes))).toEqual([]),
  )
})

describe('a blank host added to an adopted cluster', () => {
  it("gets a copy of an existing member's unit with its own values, in a single step", () => {
    const { units, steps, openEnd } = readyOf(plan(adding()))
    const { files, pairs } = units[0]!.adoptedSetup!.installation!
    expect([steps, openEnd]).toEqual([undefined, undefined])
    expect(files.map(({ path }) => path)).toEqual(['/lib/systemd/system/etcd.service'])
    expect(files[0]!.content.replaceAll('\n', ' ')).toEqual(
      mentioning(
        `--name ${third.name}`,
        `${third.clientUrl},https://127.0.0.1:2379`,
        `/pki/peer-${third.name}.crt`,
        `,${third.name}=${third.peerUrl}`,
        'ETCD_INITIAL_CLUSTER_STATE=existing',
      ),
    )
    expect(pairs).toMatchObject([
      { key: { mode: '600', owner: 'etcd' }, certificate: { mode: '644', owner: 'root' } },
    ])
    expect(pairs[0]!.request.sans.ips.filter((ip) => ip.startsWith('10.'))).toEqual([third.address])
  })

  describe('under a host name', () => {
    const named = { ...third, address: 'db3', peerUrl: 'https://db3:2380', clientUrl: 'https://db3:2379' }
    const added = (...addressesOfName: string[]) => {
      const { units, warnings = [] } = readyOf(
        plan(adding(w.but(w.bareHost, { addressesOfName })), { members: [...w.members.slice(0, 2), named] }),
      )
      const { flags, pairs } = units[0]!.adoptedSetup!.installation!
      return {
        listens: flags.find(({ name }) => name === 'listen-client-urls')?.value,
        ips: pairs[0]!.request.sans.ips.filter((ip) => ip !== '127.0.0.1'),
        isWarned: warnings.some((warning) => warning.includes('every interface')),
      }
    }

    it.each([
      [['fd00::3', '10.0.0.3'], 'https://10.0.0.3:2379,https://127.0.0.1:2379', ['10.0.0.3'], false],
      [['fd00::3'], 'https://[fd00::3]:2379,https://127.0.0.1:2379', ['fd00::3'], false],
      [['127.0.1.1'], 'https://0.0.0.0:2379', [], true],
      [[], 'https://0.0.0.0:2379', [], true],
    ])('that resolves to %j on that host, listens at %s', (addresses, listens, ips, isWarned) =>
      expect(added(...addresses)).toEqual({ listens, ips, isWarned }),
    )
  })

  it('is planned without the CA key', () =>
    expect(toldBy(plan(adding(), { mode: 'plan', certificates: withoutKey }))).toContain('join: 3'))
})

it('a lost adopted member is replaced using its existing unit, without a new release or certificate', () => {
  const planned = readyOf(plan(listing(lost()), { certificates: withoutKey }))
  expect(toldBy(planned)).toEqual([
    'snapshot: 1',
    'take-out: 3',
    'make-ready: 3, cleared',
    'join: 3',
    'late-save-snapshots: 1 2 3',
  ])
  expect(planned.units[0]!.adoptedSetup).toMatchObject({
    firstStart: { settings: 'ETCD_INITIAL_CLUSTER_STATE=existing\n' },
  })
})

it("a membership change in an adopted cluster warns that the other tool's inventory is outdated", () => {
  const leaves = { members: w.members.slice(0, 2), leaving: [third] }
  const plans = [plan(adding()), plan(listing(w.bareHost)), plan(listing(theirs()), leaves)]
  expect(plans.flatMap((planned) => readyOf(planned).warnings)).toMatchInlineSnapshot(`
    [
      "the tool that set up this cluster does not know etcd-10.0.0.3 (https://10.0.0.3:2380): add it to that tool's inventory and to your clients' endpoints",
      "etcd-10.0.0.3 gets only etcd's own files: packages, scripts and client certificates of the tool that set up this cluster are missing there",
      "the tool that set up this cluster may start etcd-10.0.0.3 (https://10.0.0.3:2380) again: remove it from that tool's inventory and from your clients' endpoints",
    ]
  `)
})

it.each<[Partial<Layout>, boolean]>([
  [{ dataDir: `/var/lib/${first.name}` }, true],
  [{ serviceName: first.name }, true],
  [{}, false],
])(
  'a new adopted member causes a warning only if it inherits a path or service named after another: %j',
  (places, isWarned) => {
    const named: Build = (member) => {
      const host = theirs()(member)
      return { ...host, adopted: { ...host.adopted!, layout: { ...layoutFor(member), ...places } } }
    }
    const warningsFor = (observed: Observed) => (readyOf(plan(observed)).warnings ?? []).join()
    expect(warningsFor(adding(w.bareHost, named)).includes("have that member's name in them")).toBe(isWarned)
    expect(warningsFor(observedCluster(rows, named, theirs(), lost()))).not.toContain("that member's name")
  },
)

it.each([
  ['one member, while the others have a quorum', listing(stopped()), '3'],
  ['all', withoutQuorum(stopped(), stopped(), stopped()), '1 2 3'],
  [
    'two members, while the third runs without a quorum',
    withoutQuorum(theirs(), stopped(), stopped()),
    '2 3',
  ],
  ['only members that have data', withoutQuorum(lost(), stopped(), stopped()), '2 3'],
])('a deploy starts the stopped members of an adopted cluster: %s', (_, observed, started) =>
  expect(toldBy(plan(observed))).toEqual([`start: ${started}`]),
)

describe('an adopted member that has lost its data during a paused upgrade', () => {
  const asking = (version: string) => ({
    release: { ...w.desired.release, version },
    roll: { ...w.desired.roll, allowDowntime: true },
  })
  const withBinary =
    (version: string, override = {}): Build =>
    (member) => {
      const host = lost('', { binaries: { etcd: { sha256: '', version } } })(member)
      return { ...host, adopted: { ...host.adopted!, override } }
    }

  it('rejoins with the newer binary if this action has installed that', () => {
    const upgraded = withBinary('3.7.1', { unitText: '# program: /opt/kube/bin/etcd\n' })
    const [observed, asked] = [listing(upgraded), { ...asking('3.7.1'), stopAfter: 1 }]
    expect(toldBy(plan(observed, asked))).toContain('join: 3')
    expect(findings(plan(listing(withBinary('3.7.1')), asked))).toMatchObject([
      { kind: 'unit-unfit-to-join' },
    ])
    const task = memberTask({ desired: w.desired, observed }, 'join', {
      staying: [],
      changing: [{ member: third }],
    })
    expect(task.members).toMatchObject([{ version: '3.7.1' }])
  })

  it('rejoins with the older binary after another member was rolled back', () => {
    const { cluster, ...observed } = listing(withBinary('3.5.33'))
    const statuses = cluster!.statuses!.map((status, at) => ({ ...status, isLeader: at === 0 }))
    const paused = { ...observed, cluster: { ...cluster!, statuses }, clusterVersion: '3.5.0' }
    const { steps = [] } = readyOf(plan(paused, asking('3.5.33')))
    expect(steps.map(({ stages }) => membersIn(stages, 'roll', 'join'))).toEqual([
      [first.name],
      [third.name],
      [w.names[1]],
    ])
  })
})

describe('a membership change in an adopted cluster', () => {
  const pair = ['crt', 'key'].map((ending) => `/pki/peer-${third.name}.${ending}`)
  const elsewhere = [rowOf(0), rowOf(1), rowOf(2, { peerUrls: ['https://10.0.9.3:2380'] })]
  const notFound: Build = (member) => {
    const { adopted, ...host } = theirs()(member)
    return host
  }
  const atOtherPort = w.members.map((member) => ({ ...member, clientUrl: `https://${member.address}:2479` }))
  const CASES: readonly (readonly [kind: string, fact: string, Observed, Partial<Desired>?])[] = [
    ['model-not-copyable', 'discovery', adding(w.bareHost, theirs(' --discovery-srv example.test'))],
    ['model-not-copyable', '/etc/%H', adding(w.bareHost, theirs('\nEnvironmentFile=/etc/%H'))],
    ['model-not-copyable', 'script', adding(having('/start'), theirs('\nExecStart=\nExecStart=/start'))],
    [
      'prerequisite-missing',
      '/pki/jwt',
      adding(w.bareHost, theirs(' --auth-token jwt,priv-key=/pki/jwt,ttl=5m')),
    ],
    ['file-in-the-way', '/usr/bin/etcd', adding(having('/usr/bin/etcd'))],
    ['file-in-the-way', '/pki/ca.crt', adding(having('/pki/ca.crt'))],
    ['file-in-the-way', pair[0]!, adding(having(...pair))],
    ['new-pair-not-issuable', 'ca-key', adding(), { certificates: withoutKey }],
    ['new-pair-not-issuable', 'does not trust', adding(), signing(w.otherCa.certPem)],
    [
      'new-pair-not-issuable',
      'is its model',
      adding(
        w.bareHost,
        w.but(theirs(), w.files({ certificate: w.publicFile(forged.certificatePem) })(theirs()(first))),
      ),
    ],
    ['no-model', 'other.service', adding(), { layout: { ...layoutFor(first), serviceName: 'other' } }],
    [
      'member-not-proven',
      CLUSTER,
      adding(w.bareHost, w.but(theirs(), { dataIdentity: { clusterId: 'f', memberId: 'f' } })),
    ],
    ['unit-unfit-to-join', 'force-new-cluster', listing(lost(' --force-new-cluster'))],
    [
      'unit-unfit-to-join',
      '3.5.16',
      listing(lost('', { binaries: { etcd: { sha256: '', version: '3.5.16' } } })),
    ],
    ['unit-unfit-to-join', 'no member of', adding(lost(' --initial-cluster a=https://10.0.9.1:2380'))],
    ['disk-not-mounted', '/var/lib', listing(lost('', { unmounted: ['/var/lib'] }))],
    ['adopted-member-moves', '10.0.9.3', observedCluster(elsewhere, theirs(), theirs(), theirs())],
    [
      'adopted-not-forceable',
      'ready',
      withoutQuorum(stopped(), lost(), lost()),
      { forceNewCluster: { member: first.name, clusterId: CLUSTER, gone: [] } },
    ],
    ['log-missing', 'etcd.service, but no log', withoutQuorum(stopped(), lost(), lost())],
    ['log-deleted-while-running', 'although it runs', listing(w.but(theirs(), { hasMemberData: false }))],
    [
      'adopted-at-other-urls',
      first.clientUrl,
      observedCluster(rows, notFound, notFound, notFound),
      { members: atOtherPort, layout: w.desired.layout },
    ],
    ['not-in-hosts', 'member list', withoutQuorum(stopped(), stopped()), { members: w.members.slice(0, 2) }],
    [
      'force-flag-left',
      'force-new-cluster',
      withoutQuorum(stopped(' --force-new-cluster'), stopped(), lost()),
    ],
  ]

  it.each(CASES.map((row) => [row[0], row[1], row] as const))(
    'is refused with the problem kind %s, mentioning "%s"',
    (kind, fact, [, , observed, more]) =>
      expect(findings(plan(observed, more))).toContainEqual(
        expect.objectContaining({ kind, problem: mentioning(fact) }),
      ),
  )

  it('refuses force-new-cluster among the arguments of a script that starts etcd', () => {
    const behindScript: Build = (member) =>
      JSON.parse(
        JSON.stringify(stopped(' --force-new-cluster')(member)).replaceAll(
          '=/usr/bin/etcd',
          '=/opt/run-etcd',
        ),
      )
    expect(findings(plan(withoutQuorum(behindScript, stopped(), lost())))).toContainEqual(
      expect.objectContaining({ kind: 'force-flag-left' }),
    )
  })

  it('has the expected wording for each refusal', () =>
    expectWording(
      'members-adopted',
      CASES.flatMap(([kind, , observed, more]) =>
        findings(plan(observed, more)).filter((one) => one.kind === kind),
      ),
    ))
})
