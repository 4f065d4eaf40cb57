import { describe, expect, it } from 'vitest'
import type { Member } from '../../../src/cluster/member.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { findingsOf, readyOf } from '../acts.js'
import { type Made, options, situation } from '../adopted/plain-cluster.js'
import * as w from '../fixtures.js'
import { observedCluster, planOf, rows } from '../members/fixtures.js'

const named = (member: Member, scheme: string, more: Partial<Member> = {}): Member => ({
  ...member,
  address: 'db',
  clientUrl: `${scheme}://db:2379`,
  peerUrl: `${scheme}://${more.peer ?? 'db'}:2380`,
  ...more,
})
const kindsOf = (plan: Plan) => findingsOf(plan).map(({ kind }) => kind)
const [first, second, third] = w.members as [Member, Member, Member]

describe('a new member of an adopted cluster whose name resolves to loopback on its host', () => {
  const adding = (more: Partial<Member>, made: Made = {}): Plan => {
    const [asked, observed] = situation({}, { members: [first, second], ...made })
    const joiner = named(third, made.peers ?? 'http', more)
    const host = { ...w.bareHost(joiner), addressesOfName: ['127.0.1.1'] }
    return makePlan(
      { ...asked, members: [...asked.members, joiner] },
      { ...observed, hosts: [...observed.hosts, host] },
      options,
    )
  }
  const listeners = (plan: Plan) =>
    readyOf(plan)
      .units[0]!.adoptedSetup!.installation!.flags.filter(({ name }) => name.startsWith('listen-'))
      .map(({ value }) => value)

  it('is refused if it would serve plain HTTP on all interfaces', () => {
    expect(findingsOf(adding({}))).toMatchObject([
      {
        kind: 'flag-unsafe',
        problem:
          'would listen without TLS on all interfaces (ports 2379 and 2380), because hosts gives it by a name, and etcd listens only at IP addresses',
        next: 'write listen= with its private IP address in its line of hosts; or, if a firewall guards it, listen=0.0.0.0',
      },
    ])
  })

  it('is refused if only its metrics would lack TLS', () => {
    const more = { 'listen-metrics-urls': 'http://ADDRESS:2381' }
    expect(kindsOf(adding({}, { clients: 'https', peers: 'https', more }))).toContain('flag-unsafe')
  })

  it('is refused if peer= is a name, which listen= does not override', () =>
    expect(findingsOf(adding({ listen: ['10.0.0.3'], peer: 'peer' }))).toMatchObject([
      { kind: 'flag-unsafe', next: expect.stringContaining('peer=') },
    ]))

  it.each(['10.0.0.3', '0.0.0.0'])('joins without a warning with listen=%s', (address) => {
    const plan = adding({ listen: [address] })
    expect(listeners(plan)).toEqual([`http://${address}:2379`, `http://${address}:2380`])
    expect(JSON.stringify(readyOf(plan).warnings)).not.toContain('every interface')
  })

  it('joins if the user has configured the other members to listen on all interfaces', () => {
    const more = { 'listen-client-urls': 'http://0.0.0.0:2379', 'listen-peer-urls': 'http://0.0.0.0:2380' }
    expect(adding({}, { more }).kind).toBe('ready')
  })
})

describe('a single member that is given by name, and must open its plain peer port for new members', () => {
  const LOCAL = 'http://localhost:2380'
  const growing = (line: Partial<Member>): Plan => {
    const more = {
      'listen-client-urls': 'http://10.0.0.1:2379',
      'listen-peer-urls': LOCAL,
      'initial-advertise-peer-urls': LOCAL,
    }
    const [asked, alone] = situation({}, { members: [named(first, 'http', line)], more })
    const joiners = situation({})[0].members.slice(1)
    const cluster = { ...alone.cluster!, members: [{ ...alone.cluster!.members[0]!, peerUrls: [LOCAL] }] }
    return makePlan(
      { ...asked, members: [...asked.members, ...joiners], roll: { ...asked.roll, allowDowntime: true } },
      { ...alone, cluster, hosts: [...alone.hosts, ...joiners.map(w.bareHost)] },
      options,
    )
  }

  it('is refused without an address to listen at', () =>
    expect(findingsOf(growing({}))).toMatchObject([
      { kind: 'flag-unsafe', next: expect.stringContaining('peer=') },
    ]))

  it.each([{ peer: '10.0.0.1' }, { listen: ['10.0.0.1'] }])('listens only at the address of %j', (line) =>
    expect(readyOf(growing(line)).units[0]?.text).toContain('--listen-peer-urls=http://10.0.0.1:2380'),
  )
})

describe('a new member that is given by name, and inherits a plain listener after layout: own', () => {
  const adding = (more: Partial<Member>): Plan => {
    const members = [first, second, named(third, 'https', more)]
    const urls = [{ name: 'listen-client-urls', value: 'https://{address}:{port},http://{address}:4001' }]
    const inherited = members.map(({ name }) => ({ member: name, flags: [], lines: [], urls }))
    return planOf(observedCluster(rows.slice(0, 2), w.bareHost), {
      members,
      etcd: { ...w.desired.etcd, inherited },
    })
  }

  it('is refused', () => expect(kindsOf(adding({}))).toEqual(['flag-unsafe']))

  it('joins with listen=', () =>
    expect(readyOf(adding({ listen: ['10.0.0.3'] })).units[0]?.text).not.toContain('0.0.0.0:'))
})
