import { describe, expect, it } from 'vitest'
import { type HostNetwork, peerAddressOf } from '../../src/cluster/addresses.js'
import { type Desired, RETAINED_INPUTS } from '../../src/cluster/desired.js'
import type { Observed } from '../../src/cluster/observed.js'
import { settingsFromUnit } from '../../src/etcd/unit/read-unit.js'
import { toolCommand, restoreRequestedEndpoint } from '../../src/host/as-member.js'
import { readCertificate } from '../../src/pki/certificate.js'
import { wantedUnit } from '../../src/plan/differences/unit.js'
import { firstStep, planRun } from '../../src/plan/make-plan.js'
import { networkFindings } from '../../src/plan/members/networks.js'
import { allStages } from '../../src/plan/plan.js'
import { refusalIfCannotStart } from '../../src/plan/recovery/cannot-start.js'
import { membersIn } from '../../src/plan/stage.js'
import { compareWithShown } from '../../src/plan/steps/compare.js'
import {
  fillUnsetInputs,
  fillUnsetInputsFromUnits,
  needsAnotherObservation,
} from '../../src/plan/unset-inputs/retained-inputs.js'
import { planJson } from '../../src/report/json.js'
import { makeSite } from '../../src/run/locate/sites.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { deploy, problemsIn, readWith } from '../inputs/setting.js'
import { blockedOf, findingsOf, readyOf } from '../plan/acts.js'
import { expectWording, mentioning } from '../plan/findings.js'
import { applyFirstStep, clusterBefore, inputsFor, observeModel, type Model } from '../plan/steps/model.js'
import * as w from '../plan/fixtures.js'

/** Returns `hosts` with a line for each of three hosts, in which N is the host's number. */
const lines = (...each: readonly string[]): string =>
  [1, 2, 3].map((number) => (each[number - 1] ?? each.at(-1)!).replaceAll('N', String(number))).join('\n')
const asking = (hosts: string): Desired => ({
  ...inputsFor({ size: [3, 3] }),
  members: readWith({ ...deploy, hosts }).desired.members,
})

describe('listen= and peer= in hosts', () => {
  it.each([
    ['10.0.0.N listen=10.0.0.N+[FD00:0::N]', '10.0.0.1 [fd00::1]', '10.0.0.1', '10.0.0.1'],
    ['10.0.0.N peer=10.9.0.N', '10.0.0.1', '10.9.0.1', '10.9.0.1'],
    ['10.0.0.N peer=peer-N.example.com', '10.0.0.1', '0.0.0.0', 'peer-1.example.com'],
    ['203.0.113.N listen=10.0.0.N', '10.0.0.1 127.0.0.1', '10.0.0.1 127.0.0.1', '203.0.113.1'],
    ['203.0.113.N listen=10.0.0.N peer=10.0.0.N', '10.0.0.1 127.0.0.1', '10.0.0.1', '10.0.0.1'],
    ['203.0.113.N listen=::', '0.0.0.0', '0.0.0.0', '203.0.113.1'],
    ['db-N.example.com listen=10.0.0.N', '10.0.0.1 127.0.0.1', '10.0.0.1 127.0.0.1', 'db-1.example.com'],
  ])(
    'with %s, etcd listens for clients on %s and for peers on %s, and advertises %s',
    (line, clients, peers, peer) => {
      const desired = asking(lines(line))
      const units = desired.members.map((member) => wantedUnit(desired, member))
      const at = (addresses: string, port: number) =>
        addresses.split(' ').map((one) => `https://${one}:${port}`)
      const settings = settingsFromUnit(units[0]!)
      expect(settings.urls('listen-client-urls')).toEqual(at(clients, 2379))
      expect(settings.urls('listen-peer-urls')).toEqual(at(peers, 2380))
      expect(settings.urls('initial-advertise-peer-urls')).toEqual(at(peer, 2380))
      const omitted = asking(lines(line.split(' ')[0]!))
      const hosts = desired.members.map(w.runningHost).map((host, index) => ({
        ...host,
        service: { ...host.service, unit: w.publicFile(units[index]!) },
      }))
      const kept = fillUnsetInputs(omitted, w.observedState(hosts))
      expect(kept.members.map((member) => wantedUnit(kept, member))).toEqual(units)
      expect(needsAnotherObservation(fillUnsetInputsFromUnits(omitted, units), kept)).toBe(false)
    },
  )

  it.each([
    ['10.0.0.1 listen=', 'lacks an address'],
    ['10.0.0.1 listen=10.0.0.1+', 'lacks an address'],
    ['10.0.0.1 listen=db.example.com', 'only at IP addresses'],
    ['10.0.0.1 listen=10.0.0.1:2379', 'contains a port'],
    ['10.0.0.1 listen=0.0.0.0+10.0.0.1', 'with other addresses'],
    ['10.0.0.1 listen=127.0.0.1', 'to keep clients out, use a firewall'],
    ['10.0.0.1 peer=10.9.0.1,10.0.0.2,10.0.0.3', 'a peer= of its own (example: 192.168.1.1 peer='],
    ['10.0.0.1 listen=10.0.0.1,10.9.0.1,10.8.0.1', 'join the addresses of one member with +'],
    ['10.0.0.1 peer=10.9.0.1+10.8.0.1', 'several addresses'],
    ['10.0.0.1 peer=0.0.0.0', 'is the wildcard address'],
    [lines('10.0.0.N peer=10.9.0.1'), 'more than one member'],
    [lines('10.0.0.1 peer=10.0.0.2', '10.0.0.N'), 'more than one member'],
    [lines('10.0.0.1 peer=127.0.0.1', '10.0.0.N'), 'loopback'],
  ])('the line %j is rejected with the message "%s"', (hosts, words) =>
    expect(problemsIn({ ...deploy, hosts })).toEqual([mentioning(words)]),
  )

  it("if listen= omits the advertised address, only requests from the member's own host use the listen address", () => {
    const desired = asking(lines('203.0.113.N listen=10.0.0.N'))
    const opened: string[] = []
    const session = { member: desired.members[0]!.name, openTcp: (address: string) => opened.push(address) }
    const site = makeSite(session as unknown as HostSession, desired)
    for (const { address } of desired.members) void site.openTcp(address, 2379, 1)
    expect(opened).toEqual(['10.0.0.1', '203.0.113.2', '203.0.113.3'])
    const endpoints = '--endpoints=https://203.0.113.1:2379,https://203.0.113.10:2379'
    expect(toolCommand(site, ['etcdctl', endpoints, 'put', 'https://203.0.113.1:2379']).slice(1)).toEqual([
      '--endpoints=https://10.0.0.1:2379,https://203.0.113.10:2379',
      'put',
      'https://203.0.113.1:2379',
    ])
    const row = (endpoint: string) =>
      JSON.stringify({ Endpoint: endpoint, clientURLs: ['https://10.0.0.1:2379'] })
    const argv = ['etcdctl', '--endpoints=https://203.0.113.1:2379']
    expect(restoreRequestedEndpoint(site, argv, row('https://10.0.0.1:2379'))).toBe(
      row('https://203.0.113.1:2379'),
    )
  })
})

const NETWORKS = ['10.0.0.', '10.9.0.']
const sourceTo = (to: string, number: number): string => `${to.slice(0, -1)}${number}`

/** Each host has an address in both networks, and connects from the one in its peer's network. */
const networks: readonly HostNetwork[] = w.names.map((member, index) => ({
  member,
  routes: NETWORKS.flatMap((network) => [1, 2, 3].map((number) => `${network}${number}`))
    .filter((to) => !to.endsWith(`.${index + 1}`))
    .map((to) => ({ to, from: sourceTo(to, index + 1) })),
}))

const planOn = (model: Model, hosts: string, more: Partial<Observed> = {}) => {
  const seen = observeModel(model, asking(hosts))
  const withAddresses = seen.hosts.map((host, index) => ({
    ...host,
    addresses: NETWORKS.map((network) => `${network}${index + 1}`),
  }))
  const observed = { ...seen, hosts: withAddresses, networks, ...more }
  return planRun(fillUnsetInputs(asking(hosts), observed), observed, { now: w.now })
}
const ipsOf = ({ certificate }: Model[number]) => readCertificate(certificate)!.sans.ips

/** Checks that each certificate covers its member's address and the source addresses that it uses. */
const isWhole = (model: Model): boolean =>
  model.every((host, index) =>
    model.every(({ member }) => ipsOf(host).includes(sourceTo(peerAddressOf(member), index + 1))),
  )

/**
 * Simulates a run, and returns the cluster after each member's change. Asserts that each step was planned.
 */
const turnsOf = async (before: Model, hosts: string): Promise<readonly Model[]> => {
  const turns = [before]
  const shown = readyOf(planOn(before, hosts).plan).steps ?? []
  for (let steps = 0; ; steps++) {
    const { plan, target } = planOn(turns.at(-1)!, hosts)
    const ready = readyOf(plan)
    if (ready.stages.length === 0) return turns
    if (steps > 0) expect(compareWithShown(firstStep(ready, target), shown).kind).toBe('as-shown')
    for (const stage of ready.stages.filter(({ kind }) => kind === 'roll' || kind === 'certificates'))
      for (const item of stage.items) {
        const stages = [{ ...stage, items: [item] }] as typeof ready.stages
        turns.push(
          await applyFirstStep(turns.at(-1)!, { plan: { ...ready, stages }, target, laterSteps: [] }),
        )
      }
    expect(steps).toBeLessThan(4)
  }
}

describe('changing the addresses of a running cluster', () => {
  const [APART, BACK, OMITTED] = [
    lines('10.0.0.N peer=10.9.0.N'),
    lines('10.0.0.N peer=10.0.0.N'),
    lines('10.0.0.N'),
  ]
  const before = clusterBefore({ size: [3, 3] })

  it('moves peers to another network and back, with valid certificates at every interruption', async () => {
    const there = await turnsOf(await before, APART)
    expect(there.at(-1)!.map(({ member }) => member.peerUrl)).toEqual(
      [1, 2, 3].map((n) => `https://10.9.0.${n}:2380`),
    )
    expect(await turnsOf(there.at(-1)!, OMITTED)).toHaveLength(1)
    const back = await turnsOf(there.at(-1)!, BACK)
    expect(back.at(-1)!.map(ipsOf)).toEqual((await before).map(ipsOf))
    for (const model of [...there, ...back])
      for (const hosts of [OMITTED, BACK]) expect((await turnsOf(model, hosts)).every(isWhole)).toBe(true)
  }, 120_000)

  it('renews certificates before it adds a second client address', async () => {
    const { stages } = readyOf(planOn(await before, lines('10.0.0.N listen=10.0.0.N+10.9.0.N')).plan)
    expect(stages.map(({ kind }) => kind).filter((kind) => /certificates|roll/.test(kind))).toEqual([
      'certificates',
      'roll',
    ])
  })

  const CLOSED = {
    links: [{ from: w.names[1]!, to: w.names[0]!, outcome: 'failed', reason: 'no answer' }],
  } as const
  const CASES: readonly [string, string, Partial<Observed>?][] = [
    ['address-not-on-host', lines('10.0.0.N peer=10.7.0.N')],
    ['address-not-on-host', lines('203.0.113.N name=etcd-10.0.0.N peer=10.9.0.N')],
    ['address-not-served', lines('10.0.0.N listen=10.9.0.N')],
    ['source-address-not-in-certificate', lines('10.0.0.1 peer=10.9.0.1', '10.0.0.N')],
    ['peer-unreachable', APART, CLOSED],
  ]
  const refusal = async ([, hosts, more]: (typeof CASES)[number]) =>
    blockedOf(planOn(await before, hosts, more).plan).findings

  it.each(CASES)('is refused with the error kind %s for hosts %j', async (...one) =>
    expect(new Set((await refusal(one)).map(({ kind }) => kind))).toEqual(new Set([one[0]])),
  )

  it('is refused with the messages in the saved snapshot', async () =>
    expectWording(
      'networks',
      (await Promise.all(CASES.map(refusal))).map(([first]) => first!),
    ))

  it('is refused for members that run in containers', async () => {
    const { hosts, ...observed } = observeModel(await before, w.desired)
    const kinds = (line: string) =>
      networkFindings(
        {
          ...w.desired,
          members: asking(lines(line)).members.map((member, at) => ({
            ...member,
            peerUrl: w.members[at]!.peerUrl,
          })),
        },
        { ...observed, hosts: hosts.map((host) => ({ ...host, container: 'a container' })) },
      ).map(({ kind }) => kind)
    expect(kinds('10.0.0.N listen=10.0.0.N peer=10.0.0.N')).toEqual([])
    for (const word of ['listen=10.0.0.N+10.9.0.N', 'peer=10.9.0.N'])
      expect(kinds(`10.0.0.N ${word}`)).toEqual(w.names.map(() => 'adopted-addresses-differ'))
  })
})

describe('a member that joins in another network', () => {
  const before = clusterBefore({ size: [2, 2] })
  const ALL = lines('10.0.0.N peer=10.9.0.N')
  const ONLY_NEW = lines('10.0.0.N', '10.0.0.N', '10.0.0.N peer=10.9.0.N')
  const EXCHANGE = '10.0.0.2 peer=10.9.0.2\n10.0.0.3 peer=10.9.0.3\n10.0.0.1 leave'
  const SANS = ['10.9.0.1', '10.9.0.2']

  const planFor = (
    model: Model,
    hosts: string,
    sans: readonly string[],
    { change = (seen: Observed) => seen, inputs = inputsFor({ size: [3, 3] }) } = {},
  ) => {
    const { members, leaving = [] } = readWith({ ...deploy, hosts, 'allow-even-members': 'true' }).desired
    const asked = { ...inputs, members, leaving, certificates: { ...inputs.certificates, sans } }
    const observed = change({ ...observeModel(model, asked), networks })
    return planRun(fillUnsetInputs(asked, observed), observed, { now: w.now })
  }

  it.each([
    ['while all members move there', ALL, []],
    [
      "while all members move there, with a load balancer's name in certificate-sans",
      ALL,
      ['etcd.example.com'],
    ],
    ['while the other members stay', ONLY_NEW, SANS],
    ['to replace a member that never moves there', EXCHANGE, SANS.slice(0, 1)],
  ])('%s is added only after the certificates of the others are renewed', async (_, hosts, sans) => {
    let model = await before
    const kinds: string[] = []
    while (!kinds.includes('join') && kinds.length < 9) {
      const { plan, target } = planFor(model, hosts, sans)
      const ready = readyOf(plan)
      expect(membersIn(allStages(ready), 'join')).toEqual([w.names[2]])
      kinds.push(...ready.stages.map(({ kind }) => kind))
      if (!kinds.includes('join'))
        model = await applyFirstStep(model, { plan: ready, target, laterSteps: [] })
    }
    expect(kinds.filter((kind) => /certificates|join/.test(kind))).toEqual(['certificates', 'join'])
    expect(model.map((host, index) => ipsOf(host).includes(SANS[index]!))).toEqual([true, true])
  })

  it("also causes the others' certificates to be renewed if it is already a learner", async () => {
    const row = { id: 'abc', name: '', peerUrls: ['https://10.9.0.3:2380'], clientUrls: [], isLearner: true }
    const change = (seen: Observed) => ({
      ...seen,
      cluster: { ...seen.cluster!, members: [...seen.cluster!.members, row] },
    })
    const { plan } = planFor(await before, ALL, [], { change })
    expect(membersIn(readyOf(plan).stages, 'certificates').toSorted()).toEqual(w.names.slice(0, 2))
  })

  it.each([
    ['a member that leaves', EXCHANGE, '10.9.0.1'],
    ['itself', '10.9.0.3 name=etcd-10.0.0.3\n10.0.0.1 leave\n10.0.0.2 leave', '10.0.0.3', SANS],
  ])('is refused if no input has the source address of %s', async (_, hosts, address, sans = []) =>
    expect(blockedOf(planFor(await before, hosts, sans).plan).findings).toMatchObject([
      { kind: 'source-address-not-in-certificate', next: `add ${address} to certificate-sans` },
    ]),
  )

  it('appears in the plan as a later step, after the certificate renewal', async () => {
    const { first, later, anew } = planJson(planFor(await before, ALL, []).plan)
    expect([first, anew]).toEqual([undefined, true])
    expect(later).not.toHaveLength(0)
  })

  it.each([
    ['true', 'ready'],
    ['false', 'blocked'],
  ])(
    'with peer-skip-client-san-verification=%s and no SAN for the source address gives a %s plan',
    async (value, kind) => {
      const usual = inputsFor({ size: [3, 3] })
      const args = [{ name: 'peer-skip-client-san-verification', value }]
      const inputs = { ...usual, etcd: { ...usual.etcd, args } }
      const running = { ...inputs, members: inputs.members.slice(0, 2) }
      const model = (await before).map((host) => ({ ...host, unit: wantedUnit(running, host.member) }))
      expect(planFor(model, EXCHANGE, [], { inputs }).plan.kind).toBe(kind)
    },
  )

  it('is refused during a CA rotation, and is added after the advised deploy', async () => {
    const inputs = inputsFor({ size: [3, 3], ca: true })
    const bothCas = w.otherCa.certPem + w.testCa.certPem
    let model: Model = (await before).map((host) => ({ ...host, ca: bothCas }))
    const [finding] = blockedOf(planFor(model, ALL, [], { inputs }).plan).findings
    expect(finding?.next).toContain('first deploy with only the present members')
    for (let steps = 0; ; steps++) {
      const { plan, target } = planFor(model, ALL.split('\n').slice(0, 2).join('\n'), [], { inputs })
      if (readyOf(plan).stages.length === 0) break
      model = await applyFirstStep(model, { plan: readyOf(plan), target, laterSteps: [] })
      expect(steps).toBeLessThan(6)
    }
    expect(membersIn(readyOf(planFor(model, ALL, [], { inputs }).plan).stages, 'join')).toEqual([w.names[2]])
  })

  it('does not inherit the new peer address of a single-member cluster as a SAN', async () => {
    const inputs = { ...inputsFor({ size: [3, 3] }), unsetInputs: RETAINED_INPUTS }
    const alone = await clusterBefore({ size: [1, 1] })
    const { plan, target } = planFor(alone, ALL, [], { inputs })
    const renewed = await applyFirstStep(alone, { plan: readyOf(plan), target, laterSteps: [] })
    expect(ipsOf(renewed[0]!)).toContain('10.9.0.1')
    expect(planFor(renewed, ALL, [], { inputs }).target.certificates.sans).toEqual([])
  })
})

describe('the addresses that a member must bind', () => {
  const bootstrap = (line: string, addresses: readonly string[] | undefined) => {
    const desired = asking(line)
    const hosts = desired.members.map((member) => ({
      ...w.bareHost(member),
      ...(addresses && { addresses }),
    }))
    return findingsOf(planRun(desired, w.observedState(hosts), { now: w.now }).plan)
  }

  it('are checked before a bootstrap, also without listen= and peer=', () =>
    expect(bootstrap('203.0.113.1', ['127.0.0.1', '10.0.0.1', '10.8.0.0/16'])).toMatchObject([
      { kind: 'address-not-on-host', problem: mentioning('(it has 10.0.0.1)'), next: mentioning('listen=') },
    ]))

  it.each<[string, readonly string[] | undefined]>([
    ['203.0.113.1 listen=10.0.0.1', ['10.0.0.1']],
    ['203.0.113.1 listen=0.0.0.0', ['10.0.0.1']],
    ['203.0.113.1', undefined],
    ['203.0.113.1', ['10.0.0.1', '0.0.0.0/0']],
    ['203.0.113.1', ['10.0.0.1', '203.0.113.0/24']],
    ['db.example.com', ['10.0.0.1']],
    ['FD00:0::1', ['fd00:0:0::1']],
  ])('are accepted for the hosts line %s if the host has the addresses %j', (line, addresses) =>
    expect(bootstrap(line, addresses)).toEqual([]),
  )

  const kindsAmong = (hosts: Observed['hosts'], operation: Desired['operation']) =>
    networkFindings(
      { ...w.desired, operation },
      w.observedState(hosts.map((host) => ({ ...host, addresses: ['10.9.9.9'] }))),
    ).map(({ kind }) => kind)
  const stopped = w.but(w.butService(w.runningHost, { activeState: 'failed' }), { process: undefined })

  it('are checked for a new member, and for a stopped one before a restore, but not for a running one', () => {
    const hosts = w.hostsOf(w.runningHost, stopped, w.bareHost)
    expect(kindsAmong(hosts, 'deploy')).toEqual(['address-not-on-host'])
    expect(kindsAmong(hosts, 'restore')).toEqual(['address-not-on-host', 'address-not-on-host'])
  })

  it('may be corrected after a first start that could not bind them', () => {
    const desired = asking(lines('10.0.0.N listen=10.9.9.9'))
    const hosts = w.members.map((one) => ({ ...stopped(one), hasMemberData: false, addresses: ['10.9.9.9'] }))
    expect(refusalIfCannotStart(desired, w.observedState(hosts))).toBeUndefined()
  })
})
