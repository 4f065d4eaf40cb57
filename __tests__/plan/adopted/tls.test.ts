import { describe, expect, test } from 'vitest'
import { type Desired, KEPT_INPUTS } from '../../../src/cluster/desired.js'
import { type Member, withScheme } from '../../../src/cluster/member.js'
import type { CheckedFile, HostObserved, WantedFile } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { memberFlags } from '../../../src/etcd/flags.js'
import { parseExecStart } from '../../../src/etcd/parse-unit.js'
import { withAdoptedFacts } from '../../../src/observe/discovered.js'
import { isAdopted } from '../../../src/plan/adopted/start.js'
import {
  describeAdopted,
  filesToCheckForAdopted,
  wantedConfigs,
} from '../../../src/plan/locate/adopted-layout.js'
import { planNextStep } from '../../../src/plan/decisions.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planSetup } from '../../../src/plan/members/adopted.js'
import { hostRole } from '../../../src/plan/members/who-joins-and-leaves.js'
import { type Plan, stepsIn } from '../../../src/plan/plan.js'
import { observedAfter } from '../../../src/plan/steps/forecast.js'
import { startFlagsOf } from '../../../src/plan/tls/member.js'
import { inputsAfterTlsStep } from '../../../src/plan/tls/steps.js'
import { fillUnsetInputs } from '../../../src/plan/unset-inputs/kept-inputs.js'
import { memberAt } from '../../pki/members.js'
import { findingsOf, readyOf } from '../acts.js'
import * as w from '../world.js'

const RUNS = '3.5.30'
const OURS = '/etc/etcd-deploy/etcd/tls'
const options = { now: w.now }

type Settings = Readonly<Record<string, string>>
type Situation = readonly [Desired, Observed]

/** How another tool has set the members up. */
interface Made {
  readonly form?: 'flags' | 'variables' | 'config file' | 'bash -c'
  readonly clients?: 'https'
  readonly peers?: 'https'
  /** Further settings, with ADDRESS for the member's own. */
  readonly more?: Settings
  /** The lines of the section [Unit]. */
  readonly unit?: string
}

const settingsOf = ({ name, clientUrl, peerUrl, address }: Member, made: Made): Settings => {
  const files = (prefix: string) => ({
    [`${prefix}cert-file`]: '/tls/a.crt',
    [`${prefix}key-file`]: '/tls/a.key',
    [`${prefix}trusted-ca-file`]: '/tls/ca.crt',
  })
  const more = Object.entries(made.more ?? {}).map(
    ([flag, value]) => [flag, value.replace('ADDRESS', address)] as const,
  )
  return {
    name,
    'data-dir': '/var/lib/etcd',
    'listen-client-urls': clientUrl,
    'advertise-client-urls': clientUrl,
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': peerUrl,
    ...(made.clients && files('')),
    ...(made.peers && files('peer-')),
    ...Object.fromEntries(more),
  }
}

const hostOf = (member: Member, made: Made, memberId: string): HostObserved => {
  const { form = 'flags' } = made
  const settings = Object.entries(settingsOf(member, made))
  const line = {
    flags: `/usr/bin/etcd ${settings.map(([name, value]) => `--${name}=${value}`).join(' ')}`,
    variables: '/usr/bin/etcd',
    'config file': '/usr/bin/etcd --config-file=/etc/etcd.yml',
    'bash -c': '/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd"',
  }[form]
  const unitText = `[Unit]\n${made.unit ?? ''}\n[Service]\nExecStart=${line}\n`
  const argv = form === 'bash -c' ? ['/usr/bin/etcd'] : parseExecStart(unitText)!
  const rows = (kind: 'file' | 'process') =>
    (form === 'variables' || form === 'bash -c' ? settings : []).map(([name, value]) => {
      const text = `ETCD_${name.toUpperCase().replaceAll('-', '_')}=${value}`
      return { kind, text, file: '/etc/default/etcd', line: 1, hidden: false }
    })
  const environment = { given: rows('file'), process: rows('process') }
  const host = w.runningHost(member)
  const texts: Record<string, string | undefined> = {
    '/usr/bin/etcd': `etcd Version: ${RUNS}`,
    '/tls/a.crt': host.files.serverCertificate?.text,
    '/tls/ca.crt': host.files.ca?.text,
    '/etc/etcd.yml': `${settings.map(([name, value]) => `${name}: ${value}\n`).join('')}peer-transport-security:\n`,
  }
  const stat = { mode: '600', owner: 'etcd', group: 'etcd', modified: 0 }
  const read = (file: WantedFile): CheckedFile => ({
    ...file,
    state: 'ok',
    pem: texts[file.path] ?? '',
    stat,
  })
  const rights = { pid: 0, uid: 9, gid: 9, groups: '', container: '' }
  const running = {
    process: rights,
    program: '/usr/bin/etcd',
    dataDir: '/var/lib/etcd',
    hasHostNetwork: true,
  }
  const units = [{ path: '/etc/systemd/system/etcd.service', unitText }]
  const unread = {
    etcd: { owner: 'etcd.service', argv, running },
    service: { serviceName: 'etcd', units, environment, user: 'etcd', group: 'etcd', rights },
    files: [],
  }
  const configs = wantedConfigs(unread).map(read)
  const files = [...configs, ...filesToCheckForAdopted({ ...unread, files: configs }, {}).map(read)]
  const dataOf = { clusterId: w.cluster.clusterId, memberId }
  return withAdoptedFacts(
    { ...host, environment, dataOf, process: { pid: 7, exeSha256: '', argv } },
    describeAdopted(member, { ...unread, files }, {}).facts,
  )
}

/** Returns the inputs and the hosts as a look finds them. */
const situation = (inputs: Partial<Desired>, made: Made = {}): Situation => {
  const members = w.members.map((member) => ({
    ...member,
    clientUrl: withScheme(member.clientUrl, made.clients ?? 'http'),
    peerUrl: withScheme(member.peerUrl, made.peers ?? 'http'),
  }))
  const rows = w.cluster.members.map((row, at) => ({
    ...row,
    peerUrls: [members[at]!.peerUrl],
    clientUrls: [members[at]!.clientUrl],
  }))
  const hosts = members.map((member, at) => hostOf(member, made, rows[at]!.id))
  const statuses = w.names.map((member, at) => ({
    member,
    version: RUNS,
    storageVersion: '',
    isLeader: at === 0,
  }))
  const cluster = { ...w.cluster, members: rows, statuses }
  const asked = {
    ...w.desired,
    leftOut: KEPT_INPUTS,
    release: { ...w.desired.release, version: '' },
    ...inputs,
  }
  if (inputs.ownLayout) {
    const moving = hosts.map((host, at) => ({ ...host, destination: w.bareHost(members[at]!) }))
    const observed = w.world(moving, { cluster })
    return [fillUnsetInputs(asked, observed), observed]
  }
  const layouts = Object.fromEntries(hosts.map(({ member, adopted }) => [member, adopted!.layout]))
  return [{ ...asked, members, layout: hosts[0]!.adopted!.layout, layouts }, w.world(hosts, { cluster })]
}

const planOf = (...args: Parameters<typeof situation>): Plan => makePlan(...situation(...args), options)

/** Returns the situation after the next step. */
const afterStep = ([asked, observed]: Situation): Situation => {
  const { plan, target } = planNextStep(asked, observed, options)
  const forecast = observedAfter({ ...observed, cluster: observed.cluster! }, { ...readyOf(plan), target })
  return [inputsAfterTlsStep(asked, target, forecast), forecast]
}

const afterRun = (now: Situation): Situation =>
  readyOf(planNextStep(...now, options).plan).stages.length === 0 ? now : afterRun(afterStep(now))

const firstMemberHas = ([, { hosts }]: Situation): Settings =>
  Object.fromEntries(startFlagsOf(hosts.filter(isAdopted)[0]!).map(({ name, value }) => [name, value]))

/** Returns each step as the parts that its restarts change, after `+` if it places certificates. */
const course = (plan: Plan): readonly string[] =>
  stepsIn(readyOf(plan)).flatMap(({ stages }) =>
    stages.flatMap((stage) =>
      stage.kind === 'roll'
        ? `${stages.some(({ kind }) => kind === 'tls-files') ? '+' : ''}${stage.items[0]!.parts.join()}`
        : [],
    ),
  )

describe.each(['flags', 'variables', 'config file', 'bash -c'] as const)('a cluster with %s', (form) => {
  test('gets certificates, then TLS between members, and advertises https last', () => {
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

  test('never goes back, also when its drop-in is written again', () => {
    const [{ tls, ...omitted }, observed] = afterRun(situation({ tls: 'only' }, { form }))
    for (const asked of [omitted, { ...omitted, tls: 'both' as const }])
      expect(readyOf(makePlan(asked, observed, options)).stages).toEqual([])
    const etcd = { ...omitted.etcd, args: [{ name: 'snapshot-count', value: '7' }] }
    expect(firstMemberHas(afterStep([{ ...omitted, etcd }, observed]))).toEqual({
      ...firstMemberHas([omitted, observed]),
      'snapshot-count': '7',
    })
  })
})

test.each<[string, Partial<Desired>, Made, readonly string[]]>([
  ['omitted', {}, {}, []],
  ['both', { tls: 'both' }, {}, ['+unit', 'unit,address']],
  ['only', { tls: 'only' }, {}, ['+unit', 'unit,address', 'unit']],
  ['only, where clients have TLS', { tls: 'only' }, { clients: 'https' }, ['+unit', 'unit,address']],
  ['only, where peers have TLS', { tls: 'only' }, { peers: 'https' }, ['+unit', 'unit']],
  ['only, where all have TLS', { tls: 'only' }, { clients: 'https', peers: 'https' }, []],
  [
    'only, where plain HTTP is only a further listener on loopback',
    { tls: 'only' },
    {
      clients: 'https',
      peers: 'https',
      more: { 'listen-client-urls': 'https://ADDRESS:2379,http://127.0.0.1:2379' },
    },
    [],
  ],
  [
    'both with a release',
    { tls: 'both', release: { ...w.desired.release, version: '3.5.33' } },
    {},
    ['release,unit', '+unit', 'unit,address'],
  ],
  ['only with our layout', { tls: 'only', ownLayout: true }, {}, ['+unit', 'unit,address', 'unit', 'layout']],
  [
    'both with our layout, where clients have TLS',
    { tls: 'both', ownLayout: true },
    { clients: 'https' },
    ['+unit', 'unit,address', 'layout'],
  ],
])('tls %s shows its whole course', (_, inputs, made, expected) => {
  const plan = planOf(inputs, made)
  expect(course(plan)).toEqual(expected)
  expect(readyOf(plan).openEnd).toBeUndefined()
})

test.each<[string, Partial<Desired>, Made]>([
  ['layout-with-plain-http', { tls: 'both', ownLayout: true }, {}],
  ['layout-with-plain-http', { ownLayout: true }, {}],
  [
    'tls-with-auto-tls',
    { tls: 'both' },
    { more: { 'auto-tls': 'true', 'listen-client-urls': 'https://ADDRESS:2379' } },
  ],
  ['tls-with-http-port', { tls: 'both' }, { more: { 'listen-client-http-urls': 'http://ADDRESS:2382' } }],
  ['tls-with-ca-dir', { tls: 'both', givenLayout: { caDir: '/etc/pki' } }, {}],
])('refuses before any change: %s', (kind, inputs, made) => {
  expect(new Set(findingsOf(planOf(inputs, made)).map((finding) => finding.kind))).toEqual(new Set([kind]))
})

test('a port that has a certificate keeps it, and with passwords no certificate names a user', () => {
  expect(firstMemberHas(afterRun(situation({ tls: 'only' }, { clients: 'https' })))).toMatchObject({
    'cert-file': '/tls/a.crt',
    'peer-cert-file': `${OURS}/etcd.pem`,
  })
  const withPasswords = afterRun(situation({ tls: 'only', etcdUser: 'root' }))
  expect(firstMemberHas(withPasswords)).not.toHaveProperty('client-cert-auth')
})

describe.each(['flags', 'config file'] as const)('the peer port of a cluster with users and %s', (form) => {
  const asked = { tls: 'only', etcdUser: 'root' } as const
  const allowing = (value: string) => ({
    ...asked,
    etcd: { ...w.desired.etcd, args: [{ name: 'peer-cert-allowed-cn', value }] },
  })

  test('is warned of by the first plan', () =>
    expect(readyOf(planOf(asked, { form })).warnings?.join()).toContain('add --peer-cert-allowed-cn=etcd '))

  test('is closed in the same run', () =>
    expect(firstMemberHas(afterRun(situation(allowing('etcd'), { form })))).toMatchObject({
      'peer-cert-allowed-cn': 'etcd',
      'listen-peer-urls': 'https://10.0.0.1:2380',
    }))

  test('is not closed to the members themselves', () =>
    expect(findingsOf(planOf(allowing('other'), { form }))).toMatchObject([
      { kind: 'peer-name-not-allowed' },
    ]))
})

test('loopback gets TLS too, unless local-http-listener keeps it', () => {
  const made = { more: { 'listen-client-urls': 'http://ADDRESS:2379,http://localhost:2379' } }
  const listeners = (inputs: Partial<Desired>) =>
    firstMemberHas(afterRun(situation({ tls: 'only', ...inputs }, made)))['listen-client-urls']
  expect(listeners({})).toBe('https://10.0.0.1:2379,https://localhost:2379')
  expect(stepsIn(readyOf(planOf({ tls: 'only' }, made))).at(-1)?.clientEffects).toContain(
    'etcd-10.0.0.1: tools on its host need TLS at port 2379 of loopback too, unless local-http-listener is true',
  )
  const leftOut = KEPT_INPUTS.filter((input) => input !== 'local-http-listener')
  expect(listeners({ leftOut, etcd: { ...w.desired.etcd, localHttpListener: true } })).toBe(
    'https://10.0.0.1:2379,http://localhost:2379,https://localhost:2379',
  )
})

test('the warning is of what is left after the run, and names the next value', () => {
  const advice = (inputs: Partial<Desired>) =>
    readyOf(planOf(inputs))
      .warnings?.find((text) => text.includes('without TLS'))
      ?.split('; ')
      .at(-1)
  expect([{}, { tls: 'both' as const }, { tls: 'only' as const }].map(advice)).toEqual([
    'tls: both adds TLS without locking a client out, and tls: only then ends plain HTTP',
    'once every client uses TLS, tls: only ends that',
    undefined,
  ])
})

test.each(['flags', 'config file'] as const)(
  "a new member has TLS only in our files, beside the other tool's %s",
  (form) => {
    const made = { form, more: { 'listen-client-urls': 'http://0.0.0.0:2379' } }
    const [asked, observed] = afterRun(situation({ tls: 'both' }, made))
    const member = memberAt('10.0.0.4')
    const grown = { ...observed, hosts: [...observed.hosts, w.bareHost(member)] }
    const joiner = { member, joinFlags: [], now: w.now }
    const { files = [] } =
      planSetup({ ...asked, members: [...asked.members, member] }, grown, joiner)?.setup?.copy ?? {}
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

describe('a member that joins', () => {
  const joiner = { member: memberAt('10.0.0.4'), joinFlags: [], now: w.now }
  const onBlankHost = ([asked, observed]: Situation, more: Partial<Observed> = {}) =>
    planSetup(
      { ...asked, members: [...asked.members, joiner.member] },
      { ...observed, ...more, hosts: [...observed.hosts, w.bareHost(joiner.member)] },
      joiner,
    )
  const guarded = () =>
    situation({}, { unit: 'AssertPathExists=/var/lib/etcd/member/wal\nAssertPathIsMountPoint=/var/lib' })

  test('on a blank host gets no check for the WAL that it lacks', () => {
    const unit = onBlankHost(guarded())?.setup?.copy?.files.at(-1)?.content
    expect(unit?.match(/^Assert.*/gm)).toEqual(['AssertPathIsMountPoint=/var/lib'])
  })

  test('under its own unit starts once without that check', () => {
    const [asked, observed] = guarded()
    const { dropIn } = planSetup(asked, observed, { ...joiner, member: asked.members[1]! })!.setup!
      .firstStart!
    expect(dropIn).toContain('[Unit]\nAssertPathExists=\nAssertPathIsMountPoint=/var/lib\n[Service]')
  })

  test.each([
    [true, ['root'], true],
    [true, ['root', 'etcd'], false],
    [false, ['root'], false],
  ])('with authentication %s and the users %j is refused: %s', (isOn, names, isRefused) => {
    const users = { isOn, names, users: [], roles: [], withOtherPair: [] }
    const { findings } = onBlankHost(situation({}, { clients: 'https', peers: 'https' }), { users })!
    expect(findings.some(({ kind }) => kind === 'new-name-without-root')).toBe(isRefused)
  })
})

test("the gateway would lend the members' name to everybody beside plain HTTP", () => {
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

describe('a member that is listed with TLS and runs without', () => {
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
  ])('is first listed as it runs, with %o', (inputs, restarts) => {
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

test('only ends plain HTTP that our unit has kept from another tool, except on loopback', () => {
  const value = 'http://{address}:{port},https://{address}:{port},http://localhost:{port}'
  const urls = [{ name: 'listen-client-urls', value }]
  const etcd = { ...w.desired.etcd, inherited: [{ member: w.names[0]!, flags: [], lines: [], urls }] }
  expect(memberFlags({ ...w.desired, etcd, tls: 'only' }, w.members[0]!)).toContainEqual({
    name: 'listen-client-urls',
    value: 'https://10.0.0.1:2379,http://localhost:2379',
  })
})
