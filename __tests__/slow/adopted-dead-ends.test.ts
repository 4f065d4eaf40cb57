import { describe, expect, test } from 'vitest'
import { type GivenPaths, type Desired, RETAINED_INPUTS } from '../../src/cluster/desired.js'
import type { Member } from '../../src/cluster/member.js'
import { checkFlag } from '../../src/etcd/flags/check-flag.js'
import { withPredictedRenewal } from '../../src/plan/adopted/certificates.js'
import { hasUnusableCertificate } from '../../src/plan/checks/links.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { planSetup } from '../../src/plan/members/adopted.js'
import { networkFindings } from '../../src/plan/members/networks.js'
import { MIGRATE_LAYOUT_FIRST_ADVICE, type Plan } from '../../src/plan/plan.js'
import { membersIn } from '../../src/plan/stage.js'
import { isAdopted } from '../../src/plan/state/adopted.js'
import { refusalOfTls } from '../../src/plan/tls/steps.js'
import { fillUnsetInputs } from '../../src/plan/unset-inputs/retained-inputs.js'
import { memberAt } from '../pki/members.js'
import { findingsOf, readyOf } from '../plan/acts.js'
import {
  afterRun,
  firstMemberHas,
  options,
  planOf,
  type Situation,
  situation,
} from '../plan/adopted/plain-cluster.js'
import { remainsOf } from '../plan/recovery/fixtures.js'
import * as w from '../plan/fixtures.js'

describe.each(['flags', 'config file'] as const)(
  '--client-cert-auth on an adopted cluster with passwords and %s, after tls: only',
  (form) => {
    const etcd = { ...w.desired.etcd, args: [{ name: 'client-cert-auth', value: 'true' }] }
    const closed = () => afterRun(situation({ tls: 'only', etcdUser: 'root' }, { form }))
    const planOwnLayout = ([, seen]: Situation, inputs: Partial<Desired> = {}): Plan => {
      const hosts = seen.hosts.map((host, at) => ({ ...host, destination: w.bareHost(w.members[at]!) }))
      const [asked] = situation(
        { migrateLayout: true, etcdUser: 'root', ...inputs },
        { clients: 'https', peers: 'https' },
      )
      const { inherited, ...given } = asked.etcd
      const observed = { ...seen, hosts }
      return makePlan(fillUnsetInputs({ ...asked, etcd: given }, observed), observed, options)
    }
    const WARNED = /whose certificate has a name.*gRPC client/

    test('is set by etcd-args, with a warning until the members have it', () => {
      const [asked, observed] = closed()
      expect(checkFlag('3.5.30', etcd.args[0]!)).toBeUndefined()
      expect(readyOf(makePlan({ ...asked, etcd }, observed, options)).warnings?.join()).toMatch(WARNED)
      const after = afterRun([{ ...asked, etcd }, observed])
      expect(firstMemberHas(after)).toMatchObject({ 'client-cert-auth': 'true' })
      expect(readyOf(makePlan(...after, options)).warnings?.join()).not.toMatch(WARNED)
      expect(readyOf(planOwnLayout(after)).summary).toContain('in a new layout')
    })

    test('can be added together with layout: own, as the refusal advises', () => {
      expect(findingsOf(planOwnLayout(closed()))[0]).toMatchObject({
        kind: 'layout-locks-clients-out',
        next: expect.stringContaining('add --client-cert-auth=true to etcd-args') as string,
      })
      const { units, warnings } = readyOf(planOwnLayout(closed(), { etcd }))
      expect(units[0]!.text.match(/--client-cert-auth/g)).toHaveLength(1)
      expect(warnings?.join()).toMatch(WARNED)
    })

    test('is refused while plain HTTP is enabled, or without a CA', () => {
      const [asked, observed] = afterRun(situation({ tls: 'both' }, { form }))
      const withoutCa = { clients: 'https', peers: 'https', more: { 'trusted-ca-file': '' } } as const
      for (const plan of [makePlan({ ...asked, etcd }, observed, options), planOf({ etcd }, withoutCa)])
        expect(findingsOf(plan)[0]).toMatchObject({ kind: 'certificate-names-without-tls' })
    })

    test('is reported as overridden by our drop-in if it was set in the original configuration', () => {
      const [asked, observed] = closed()
      const hosts = observed.hosts.filter(isAdopted).map(({ adopted, ...host }) => {
        const { config, units } = adopted
        const edited = config
          ? {
              config: {
                ...config,
                lines: `${config.lines}client-transport-security:\n  client-cert-auth: true\n`,
              },
            }
          : {
              units: [
                {
                  ...units[0]!,
                  unitText: units[0]!.unitText.replace('--name', '--client-cert-auth=true --name'),
                },
              ],
            }
        return { ...host, adopted: { ...adopted, ...edited } }
      })
      const hidden = (plan: Plan) => findingsOf(plan).filter(({ kind }) => kind === 'edit-hidden')
      expect(hidden(planOwnLayout(closed()))).toEqual([])
      expect(hidden(planOwnLayout([asked, { ...observed, hosts }]))).toMatchObject(
        w.names.map(() => ({
          problem: expect.stringContaining('--client-cert-auth: (none) -> true') as string,
          next: expect.stringContaining(
            form === 'flags' ? 'zz-etcd-deploy.conf' : 'zz-etcd-deploy.yml',
          ) as string,
        })),
      )
    })
  },
)

const UNUSED_PAIR = {
  'peer-cert-file': '/tls/a.crt',
  'peer-key-file': '/tls/a.key',
  'peer-trusted-ca-file': '/tls/ca.crt',
}
const PEER_AUTO_TLS = {
  peers: 'https',
  more: { 'peer-auto-tls': 'true', 'peer-cert-file': '', 'peer-key-file': '', 'peer-trusted-ca-file': '' },
} as const
const kindsIn = (plan: Plan) => [...new Set(findingsOf(plan).map(({ kind }) => kind))]

describe('TLS settings that are unused on a plain HTTP cluster', () => {
  test.each([
    ['a peer certificate without a CA', { ...UNUSED_PAIR, 'peer-trusted-ca-file': '' }, '--peer-cert-file'],
    [
      'a missing peer certificate file',
      { ...UNUSED_PAIR, 'peer-cert-file': '/tls/gone.crt' },
      '--peer-cert-file',
    ],
    [
      'a missing server certificate file',
      { 'cert-file': '/tls/gone.crt', 'key-file': '/tls/a.key' },
      '--cert-file',
    ],
    ['client certificate authentication', { 'client-cert-auth': 'true' }, '--client-cert-auth'],
  ])('block enabling TLS if the members have %s', (_, more, flag) =>
    expect(findingsOf(planOf({ tls: 'both' }, { more }))).toMatchObject(
      w.names.map(() => ({ kind: 'tls-with-unused-setting', next: expect.stringContaining(flag) as string })),
    ),
  )

  test.each([
    ['http://10.0.0.1:2380', false],
    ['unix://peer:0', false],
    ['unixs://peer:0', true],
    ['http://10.0.0.1:2380,unixs://peer:0', true],
  ])(
    'decide with the peer listeners %s whether an expired certificate isolates a member (expected: %s)',
    (urls, isCut) => {
      const { hosts } = situation({}, { more: { ...UNUSED_PAIR, 'listen-peer-urls': urls } })[1]
      expect(hasUnusableCertificate(hosts[0]!, hosts, new Date('2200-01-01'))).toBe(isCut)
    },
  )

  test.each([
    [{}, false],
    [{ peers: 'https' }, true],
  ] as const)('are read from the unit if the running flags are unknown: %j, isolated: %s', (made, isCut) => {
    const { hosts } = situation({}, { ...made, more: UNUSED_PAIR })[1]
    const host = { ...hosts[0]!, process: { ...hosts[0]!.process!, argv: ['etcd', '--config-file=/gone'] } }
    expect(hasUnusableCertificate(host, hosts, new Date('2200-01-01'))).toBe(isCut)
  })

  test('do not block TLS on a new member whose certificate is only planned', () => {
    const [asked, observed] = situation({ tls: 'both' }, { more: UNUSED_PAIR })
    const [, , third] = observed.hosts
    const foreseen = { ...third!, files: withPredictedRenewal(observed.hosts[0]!.files) }
    expect(
      refusalOfTls(asked, { ...observed, hosts: observed.hosts.with(2, foreseen) }, w.now),
    ).toBeUndefined()
  })

  test("are reused for TLS if they are valid, but not if the certificate is another member's", () => {
    const [asked, observed] = situation({ tls: 'only' }, { more: UNUSED_PAIR })
    expect(firstMemberHas(afterRun([asked, observed]))).toMatchObject(UNUSED_PAIR)
    const hosts = observed.hosts.map((host) => ({ ...host, files: observed.hosts[0]!.files }))
    expect(findingsOf(makePlan(asked, { ...observed, hosts }, options))).toMatchObject(
      w.names.slice(1).map((member) => ({ kind: 'tls-with-unused-setting', member })),
    )
  })
})

describe.each(['flags', 'variables', 'config file'] as const)(
  'adopted plain HTTP members with %s',
  (form) => {
    test.each([
      ['port', ':2380', ':2480', {}],
      ['port', ':2380', ':2480', { migrateLayout: true, tls: 'only' }],
      ['address', '10.0.0.', '10.9.0.', { migrateLayout: true, tls: 'only' }],
    ] as const)(
      'are refused a new %s (from %s to %s, inputs %j) while they keep their original layout',
      (_, from, to, inputs) => {
        // No etcd matches the inputs, so discovery finds no layout.
        const hosts = situation({}, { form })[1].hosts.map(({ adopted, ...host }) => host)
        const members = JSON.parse(JSON.stringify(w.members).replaceAll(from, to)) as Member[]
        const named = members.map((one, at) => ({ ...one, name: w.names[at]! }))
        const desired = { ...w.desired, members: named, unsetInputs: RETAINED_INPUTS, ...inputs }
        const findings = findingsOf(makePlan(desired, w.observedState(hosts), options))
        expect(findings.map(({ kind }) => kind)).toEqual(w.names.map(() => 'adopted-at-other-urls'))
        // layout: own needs TLS. If the config file was not read, TLS is not known to be off.
        const isAdvised = 'tls' in inputs || form === 'config file'
        expect(findings[0]?.advice).toEqual(isAdvised ? MIGRATE_LAYOUT_FIRST_ADVICE : undefined)
      },
    )
  },
)

test.each([{}, { clients: 'https', peers: 'https' }] as const)(
  'an adopted cluster is refused layout: own and a new peer= address in one run (URL schemes: %j)',
  (made) => {
    const members = w.members.map((one) => ({
      ...one,
      peer: `${one.address}0`,
      peerUrl: `https://${one.address}0:2380`,
    }))
    const [asked, observed] = situation({ migrateLayout: true, tls: 'only' }, made)
    expect(findingsOf(makePlan({ ...asked, members }, observed, options))[0]).toMatchObject({
      kind: 'layout-with-urls',
      advice: { asBefore: ['hosts', 'client-port', 'peer-port'], isFirst: true },
    })
  },
)

test.each(['flags', 'variables', 'config file'] as const)(
  'an explicit port must match the port of adopted members with %s',
  (form) => {
    const plan = (givenLayout: GivenPaths) => planOf({ explicitLayout: givenLayout }, { form })
    expect(readyOf(plan({ clientPort: 2379, peerPort: 2380 })).stages).toEqual([])
    for (const given of [{ clientPort: 2479 }, { peerPort: 2480 }])
      expect(kindsIn(plan(given))).toEqual(['adopted-at-other-urls'])
  },
)

describe('adopted members that cannot move to layout: own', () => {
  test.each([
    ['no CA for clients', { tls: 'only' }, { clients: 'https', more: { 'trusted-ca-file': '' } }],
    ['auto-tls for peers', {}, PEER_AUTO_TLS],
  ] as const)('are refused for lack of a CA if they have %s', (_, inputs, made) =>
    expect(kindsIn(planOf({ ...inputs, migrateLayout: true }, made))).toEqual(['layout-without-ca']),
  )

  test('are not advised to set tls, which auto-tls rules out', () =>
    expect(readyOf(planOf({}, PEER_AUTO_TLS)).warnings?.join()).not.toContain('tls: both'))

  test.each([{}, { clients: 'https' }] as const)(
    'get an etcdctl member update command to finish an address change: %j',
    (made) => {
      const [asked, { cluster, ...observed }] = situation({}, made)
      const row = { ...cluster!.members[2]!, peerUrls: ['http://10.0.9.3:2380'] }
      const before = { ...cluster!, members: cluster!.members.with(2, row) }
      expect(findingsOf(makePlan(asked, { ...observed, cluster: before }, options))).toMatchObject([
        {
          next: expect.stringContaining(`member update ${row.id} --peer-urls=http://10.0.0.3:2380`) as string,
        },
      ])
    },
  )

  test('get manual advice if their hosts have lost their addresses', () => {
    const [asked, observed] = situation({})
    const hosts = observed.hosts.map((host) => ({
      ...host,
      process: undefined,
      addresses: ['10.9.9.9'],
      service: { ...host.service, activeState: 'inactive' },
    }))
    const [first] = findingsOf(makePlan(asked, { ...observed, hosts, cluster: undefined }, options))
    expect(first).toMatchObject({ kind: 'address-lost' })
    expect(first!.next).toMatch(/^(?!.*certificate).*etcdctl member update/)
  })
})

describe.each([
  ['plain HTTP', {}],
  ['TLS only for clients', { clients: 'https' }],
  ['plain HTTP and unused expired certificates', { more: { ...UNUSED_PAIR, 'cert-file': '/tls/a.crt' } }],
  ['TLS without a CA for peers', { clients: 'https', peers: 'https', more: { 'peer-trusted-ca-file': '' } }],
] as const)('stopped adopted members with %s', (title, made) => {
  const now = title.includes('expired') ? new Date('2200-01-01') : w.now
  const { issuerPem, ...certificates } = { ...w.desired.certificates, caPem: '' }
  const [asked, { cluster, ...observed }] = situation({ certificates }, made)
  const stopped = observed.hosts.map((host) => ({
    ...host,
    process: undefined,
    listeners: [],
    service: { ...host.service, activeState: 'inactive', subState: 'dead', mainPid: 0 },
  }))
  const started = (seen: Situation[1]) => membersIn(readyOf(makePlan(asked, seen, { now })).stages, 'start')

  test('are all started', () => {
    const offlineData = [0, 1, 2].map((index) => remainsOf(index, { members: cluster!.members }))
    expect(started({ ...observed, hosts: stopped, cluster: undefined, offlineData })).toEqual(w.names)
  })

  test('are all started after an interrupted TLS migration that only changed the member list', () => {
    const members = cluster!.members.with(1, { ...cluster!.members[1]!, peerUrls: [w.members[1]!.peerUrl] })
    const offlineData = [0, 1, 2].map((index) => remainsOf(index, { members }))
    expect(started({ ...observed, hosts: stopped, cluster: undefined, offlineData })).toEqual(w.names)
  })

  test('are started while the other members are running', () => {
    const hosts = [...observed.hosts.slice(0, 2), stopped[2]!]
    const serving = { ...cluster!, statuses: cluster!.statuses!.slice(0, 2) }
    expect(started({ ...observed, hosts, cluster: serving })).toEqual(w.names.slice(2))
  })
})

describe('a member that joins an adopted cluster', () => {
  const joiner = { member: memberAt('10.0.0.4'), joinFlags: [], now: w.now }

  test.each([
    [{}, true],
    [{ more: UNUSED_PAIR }, false],
  ])(
    'with peer TLS in its unit is checked against plain HTTP members with %j (refused: %s)',
    (made, isRefused) => {
      const [asked, observed] = situation({}, made)
      const [{ members }, { hosts }] = situation({}, PEER_AUTO_TLS)
      const mixed = { ...observed, hosts: observed.hosts.with(2, hosts[2]!) }
      const { findings } = planSetup(asked, mixed, { ...joiner, member: members[2]! })!
      expect(findings.some(({ problem }) => problem.includes('it uses TLS for peers'))).toBe(isRefused)
    },
  )

  test.each([
    ['ADDRESS', true],
    ['0.0.0.0', false],
  ])('behind NAT is checked against members that listen on %s (refused: %s)', (at, isRefused) => {
    const more = { 'listen-client-urls': `http://${at}:2379`, 'listen-peer-urls': `http://${at}:2380` }
    const [asked, observed] = situation({}, { more })
    const grown = { ...asked, members: [...asked.members, joiner.member] }
    const hosts = [...observed.hosts, { ...w.bareHost(joiner.member), addresses: ['10.9.9.9'] }]
    const { findings } = planSetup(grown, { ...observed, hosts }, joiner)!
    expect(findings.some(({ kind }) => kind === 'address-not-on-host')).toBe(isRefused)
    expect(networkFindings(grown, { ...observed, hosts })).toEqual([])
  })
})
