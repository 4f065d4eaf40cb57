import { describe, expect, test } from 'vitest'
import { type Desired, RETAINED_INPUTS } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { memberFlags } from '../../src/etcd/flags/flags.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { planSetup } from '../../src/plan/members/adopted.js'
import { hostRole } from '../../src/plan/members/membership-change.js'
import { type Plan, stepsIn } from '../../src/plan/plan.js'
import { memberAt } from '../pki/members.js'
import { findingsOf, readyOf } from '../plan/acts.js'
import {
  afterRun,
  afterStep,
  firstMemberHas,
  type Made,
  options,
  planOf,
  type Situation,
  situation,
} from '../plan/adopted/plain-cluster.js'
import * as w from '../plan/fixtures.js'

const OURS = '/etc/etcd-deploy/etcd/tls'

/** Returns the parts that each step's restarts change, prefixed with `+` if the step writes certificates. */
const course = (plan: Plan): readonly string[] =>
  stepsIn(readyOf(plan)).flatMap(({ stages }) =>
    stages.flatMap((stage) =>
      stage.kind === 'roll'
        ? `${stages.some(({ kind }) => kind === 'tls-files') ? '+' : ''}${stage.items[0]!.parts.join()}`
        : [],
    ),
  )

describe.each(['flags', 'variables', 'config file', 'bash -c'] as const)(
  'enabling TLS on an adopted cluster with %s',
  (form) => {
    test('installs certificates, then enables peer TLS, and advertises https last', () => {
      const listening = afterStep(situation({ tls: 'only' }, { form }))
      expect(firstMemberHas(listening)).toMatchObject({
        'listen-client-urls': 'http://10.0.0.1:2379,https://10.0.0.1:2379',
        'advertise-client-urls': 'http://10.0.0.1:2379',
        'listen-peer-urls': 'http://10.0.0.1:2380',
        'trusted-ca-file': `${OURS}/ca.pem`,
        'peer-cert-file': `${OURS}/etcd.pem`,
        'peer-client-cert-auth': 'true',
      })
      const both = afterStep(listening)
      expect(firstMemberHas(both)).toEqual({
        ...firstMemberHas(listening),
        'listen-peer-urls': 'https://10.0.0.1:2380',
        'initial-advertise-peer-urls': 'https://10.0.0.1:2380',
      })
      expect(firstMemberHas(both)).not.toHaveProperty('client-cert-auth')
      expect(firstMemberHas(afterStep(both))).toEqual({
        ...firstMemberHas(both),
        'listen-client-urls': 'https://10.0.0.1:2379',
        'advertise-client-urls': 'https://10.0.0.1:2379',
        'client-cert-auth': 'true',
      })
    })

    test('is never undone, even when the drop-in is rewritten', () => {
      const [{ tls, ...omitted }, observed] = afterRun(situation({ tls: 'only' }, { form }))
      for (const asked of [omitted, { ...omitted, tls: 'both' as const }])
        expect(readyOf(makePlan(asked, observed, options)).stages).toEqual([])
      const etcd = { ...omitted.etcd, args: [{ name: 'snapshot-count', value: '7' }] }
      expect(firstMemberHas(afterStep([{ ...omitted, etcd }, observed]))).toEqual({
        ...firstMemberHas([omitted, observed]),
        'snapshot-count': '7',
      })
    })
  },
)

test.each<[string, Partial<Desired>, Made, readonly string[]]>([
  ['omitted', {}, {}, []],
  ['both', { tls: 'both' }, {}, ['+unit', 'unit,address']],
  ['only', { tls: 'only' }, {}, ['+unit', 'unit,address', 'unit']],
  ['only, where clients have TLS', { tls: 'only' }, { clients: 'https' }, ['+unit', 'unit,address']],
  ['only, where peers have TLS', { tls: 'only' }, { peers: 'https' }, ['+unit', 'unit']],
  ['only, where all have TLS', { tls: 'only' }, { clients: 'https', peers: 'https' }, []],
  [
    'only, where plain HTTP is just an extra listener on loopback',
    { tls: 'only' },
    {
      clients: 'https',
      peers: 'https',
      more: { 'listen-client-urls': 'https://ADDRESS:2379,http://127.0.0.1:2379' },
    },
    [],
  ],
  [
    'both, with an upgrade',
    { tls: 'both', release: { ...w.desired.release, version: '3.5.33' } },
    {},
    ['release,unit', '+unit', 'unit,address'],
  ],
  [
    'only, with layout: own',
    { tls: 'only', migrateLayout: true },
    {},
    ['+unit', 'unit,address', 'unit', 'layout'],
  ],
  [
    'only, with layout: own and an extra client address',
    {
      tls: 'only',
      migrateLayout: true,
      members: w.members.map((one) => ({ ...one, listen: [one.address, '::1'] })),
    },
    {},
    ['+unit', 'unit,address', 'unit', 'layout'],
  ],
  [
    'only, with layout: own and the wildcard client address',
    { tls: 'only', migrateLayout: true, members: w.members.map((one) => ({ ...one, listen: ['0.0.0.0'] })) },
    {},
    ['+unit', 'unit,address', 'unit', 'layout'],
  ],
  [
    'both, with layout: own, where clients have TLS',
    { tls: 'both', migrateLayout: true },
    { clients: 'https' },
    ['+unit', 'unit,address', 'layout'],
  ],
])('the plan lists every step for tls: %s', (_, inputs, made, expected) => {
  const plan = planOf(inputs, made)
  expect(course(plan)).toEqual(expected)
  expect(readyOf(plan).openEnd).toBeUndefined()
})

test.each<[string, Partial<Desired>, Made]>([
  ['layout-with-plain-http', { tls: 'both', migrateLayout: true }, {}],
  ['layout-with-plain-http', { migrateLayout: true }, {}],
  [
    'tls-with-auto-tls',
    { tls: 'both' },
    { more: { 'auto-tls': 'true', 'listen-client-urls': 'https://ADDRESS:2379' } },
  ],
  ['tls-with-http-port', { tls: 'both' }, { more: { 'listen-client-http-urls': 'http://ADDRESS:2382' } }],
  ['tls-with-ca-dir', { tls: 'both', explicitLayout: { caDir: '/etc/pki' } }, {}],
])('a plan to enable TLS on an adopted cluster is refused with the error kind %s', (kind, inputs, made) => {
  expect(new Set(findingsOf(planOf(inputs, made)).map((finding) => finding.kind))).toEqual(new Set([kind]))
})

test('enabling TLS keeps existing certificates, and leaves client-cert-auth off if passwords are used', () => {
  expect(firstMemberHas(afterRun(situation({ tls: 'only' }, { clients: 'https' })))).toMatchObject({
    'cert-file': '/tls/a.crt',
    'peer-cert-file': `${OURS}/etcd.pem`,
  })
  const withPasswords = afterRun(situation({ tls: 'only', etcdUser: 'root' }))
  expect(firstMemberHas(withPasswords)).not.toHaveProperty('client-cert-auth')
})

describe.each(['flags', 'config file'] as const)(
  'the peer port of an adopted cluster with users and %s',
  (form) => {
    const asked = { tls: 'only', etcdUser: 'root' } as const
    const allowing = (value: string) => ({
      ...asked,
      etcd: { ...w.desired.etcd, args: [{ name: 'peer-cert-allowed-cn', value }] },
    })

    test('gets a warning in the first plan that it accepts client certificates', () =>
      expect(readyOf(planOf(asked, { form })).warnings?.join()).toContain('add --peer-cert-allowed-cn=etcd '))

    test('can be restricted to one CN in the run that enables TLS', () =>
      expect(firstMemberHas(afterRun(situation(allowing('etcd'), { form })))).toMatchObject({
        'peer-cert-allowed-cn': 'etcd',
        'listen-peer-urls': 'https://10.0.0.1:2380',
      }))

    test('cannot be restricted to a CN that excludes the members', () =>
      expect(findingsOf(planOf(allowing('other'), { form }))).toMatchObject([
        { kind: 'peer-name-not-allowed' },
      ]))
  },
)

test('tls: only also applies to loopback, unless local-http-listener is true', () => {
  const made = { more: { 'listen-client-urls': 'http://ADDRESS:2379,http://localhost:2379' } }
  const listeners = (inputs: Partial<Desired>) =>
    firstMemberHas(afterRun(situation({ tls: 'only', ...inputs }, made)))['listen-client-urls']
  expect(listeners({})).toBe('https://10.0.0.1:2379,https://localhost:2379')
  expect(stepsIn(readyOf(planOf({ tls: 'only' }, made))).at(-1)?.clientEffects).toContain(
    'etcd-10.0.0.1: tools on its host need TLS at port 2379 of loopback too, unless local-http-listener is true',
  )
  const leftOut = RETAINED_INPUTS.filter((input) => input !== 'local-http-listener')
  expect(listeners({ unsetInputs: leftOut, etcd: { ...w.desired.etcd, localHttpListener: true } })).toBe(
    'https://10.0.0.1:2379,http://localhost:2379,https://localhost:2379',
  )
})

test('the plain HTTP warning describes the state after the run, and suggests the next tls value', () => {
  const advice = (inputs: Partial<Desired>) =>
    readyOf(planOf(inputs))
      .warnings?.find((text) => text.includes('without TLS'))
      ?.split('; ')
      .at(-1)
  expect([{}, { tls: 'both' as const }, { tls: 'only' as const }].map(advice)).toEqual([
    'tls: both adds TLS without locking a client out, and tls: only then disables plain HTTP',
    'once every client uses TLS, tls: only ends that',
    undefined,
  ])
})

test.each(['flags', 'config file'] as const)(
  'a new member has TLS settings only in our drop-in, not in the copy of the original %s',
  (form) => {
    const made = { form, more: { 'listen-client-urls': 'http://0.0.0.0:2379' } }
    const [asked, observed] = afterRun(situation({ tls: 'both' }, made))
    const member = memberAt('10.0.0.4')
    const grown = { ...observed, hosts: [...observed.hosts, w.bareHost(member)] }
    const joiner = { member, joinFlags: [], now: w.now }
    const { files = [] } =
      planSetup({ ...asked, members: [...asked.members, member] }, grown, joiner)?.setup?.installation ?? {}
    const urlsIn = (areOurs: boolean) =>
      new Set(
        files
          .filter(({ path }) => path.includes('zz-') === areOurs)
          .flatMap(({ content }) => content.match(/https?:[/\d.:]+/g) ?? []),
      )
    const plain = ['http://0.0.0.0:2379', 'http://10.0.0.4:2379']
    expect(urlsIn(false)).toEqual(new Set([...plain, 'http://10.0.0.4:2380']))
    expect(urlsIn(true)).toEqual(new Set([...plain, 'https://0.0.0.0:2379', 'https://10.0.0.4:2380']))
  },
)

describe('a member that joins an adopted cluster', () => {
  const joiner = { member: memberAt('10.0.0.4'), joinFlags: [], now: w.now }
  const onBlankHost = ([asked, observed]: Situation, more: Partial<Observed> = {}) =>
    planSetup(
      { ...asked, members: [...asked.members, joiner.member] },
      { ...observed, ...more, hosts: [...observed.hosts, w.bareHost(joiner.member)] },
      joiner,
    )
  const guarded = () =>
    situation({}, { unit: 'AssertPathExists=/var/lib/etcd/member/wal\nAssertPathIsMountPoint=/var/lib' })

  test('gets no AssertPathExists for the WAL in its unit on a blank host', () => {
    const unit = onBlankHost(guarded())?.setup?.installation?.files.at(-1)?.content
    expect(unit?.match(/^Assert.*/gm)).toEqual(['AssertPathIsMountPoint=/var/lib'])
  })

  test('starts once without AssertPathExists for the WAL if it already has a unit', () => {
    const [asked, observed] = guarded()
    const { dropIn } = planSetup(asked, observed, { ...joiner, member: asked.members[1]! })!.setup!
      .firstStart!
    expect(dropIn).toContain('[Unit]\nAssertPathExists=\nAssertPathIsMountPoint=/var/lib\n[Service]')
  })

  test.each([
    [true, ['root'], true],
    [true, ['root', 'etcd'], false],
    [false, ['root'], false],
  ])(
    'needs an etcd user for its CN if authentication is on (on: %s, users: %j, refused: %s)',
    (isOn, names, isRefused) => {
      const users = { isOn, names, users: [], roles: [], withOtherPair: [] }
      const { findings } = onBlankHost(situation({}, { clients: 'https', peers: 'https' }), { users })!
      expect(findings.some(({ kind }) => kind === 'new-name-without-root')).toBe(isRefused)
    },
  )
})

test("a plan refuses to enable authentication if the gateway would give plain HTTP clients the members' identity", () => {
  const more = {
    'listen-client-urls': 'http://ADDRESS:2379,https://ADDRESS:2379',
    'client-cert-auth': 'true',
  }
  const [asked, observed] = situation({ authentication: true }, { clients: 'https', peers: 'https', more })
  const users = { isOn: false, names: [], users: [], roles: [], withOtherPair: [] }
  expect(findingsOf(makePlan(asked, { ...observed, users }, options))).toMatchObject([
    { kind: 'members-name-lent' },
  ])
})

describe('a member that has an https peer URL in the member list but still runs without TLS', () => {
  const interrupted = (inputs: Partial<Desired>): Situation => {
    const [{ tls, ...asked }, observed] = afterStep(situation({ tls: 'both' }))
    const members = observed.cluster!.members.with(1, {
      ...observed.cluster!.members[1]!,
      peerUrls: [w.members[1]!.peerUrl],
    })
    return [
      { ...asked, ...inputs },
      { ...observed, cluster: { ...observed.cluster!, members } },
    ]
  }

  test.each<[Partial<Desired>, readonly string[]]>([
    [{}, []],
    [{ tls: 'both' }, ['unit,address']],
  ])('first gets its actual peer URL back in the member list, with %o', (inputs, restarts) => {
    const plan = readyOf(makePlan(...interrupted(inputs), options))
    expect(plan.stages).toMatchObject([{ kind: 'readdress', items: [{ member: w.names[1] }] }])
    expect(course(plan)).toEqual(restarts)
  })

  test('is replaced if its host is lost', () => {
    const [asked, observed] = interrupted({})
    const [cluster, member] = [observed.cluster!, asked.members[1]!]
    const lost = { ...observed, hosts: observed.hosts.with(1, w.bareHost(member)) }
    expect(hostRole(asked, lost, cluster, member)).toMatchObject({ replaces: { id: cluster.members[1]!.id } })
  })
})

test('tls: only removes plain HTTP listeners inherited from an adopted cluster, except on loopback', () => {
  const value = 'http://{address}:{port},https://{address}:{port},http://localhost:{port}'
  const urls = [{ name: 'listen-client-urls', value }]
  const etcd = { ...w.desired.etcd, inherited: [{ member: w.names[0]!, flags: [], lines: [], urls }] }
  expect(memberFlags({ ...w.desired, etcd, tls: 'only' }, w.members[0]!)).toContainEqual({
    name: 'listen-client-urls',
    value: 'https://10.0.0.1:2379,http://localhost:2379',
  })
})
