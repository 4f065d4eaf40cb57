import { describe, expect, it } from 'vitest'
import { rollTask } from '../../../src/apply/tasks.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed, OfflineData } from '../../../src/cluster/observed.js'
import { planJson } from '../../../src/report/json.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf, memberAt } from '../../pki/members.js'
import { findingsOf, readyOf } from '../acts.js'
import { advice, expectWording } from '../findings.js'
import * as w from '../world.js'
import { CLUSTER, planOf, rowOf, rows, stopped, toldBy } from './worlds.js'

const [one, two, three] = w.names as [string, string, string]
/** Where the members were before they moved to the addresses in `hosts`. */
const old = (member: Member): Member => ({
  ...memberAt(member.address.replace('10.0.0', '10.1.1')),
  name: member.name,
})
const dataOf = (index: number) => ({ clusterId: CLUSTER, memberId: rows[index]!.id })
const peers = rows.map(({ id }) => id)

const certificates = {
  ...w.desired.certificates,
  sans: w.members.map((member) => old(member).address),
}
const covering = { certificates }
/** The hosts of these members as they are set up, with certificates that cover where they were too. */
const settled = async (members: readonly Member[]): Promise<(member: Member) => HostObserved> => {
  const authority = authorityOf(w.testCa, w.now)
  const issued = await issueForMembers({ authority, receivers: members, members, certificates, now: w.now })
  return ({ name }) => {
    const host = w.runningHost(members.find((member) => member.name === name)!)
    return { ...host, ...w.files({ certificate: w.publicFile(issued.get(name)!.certificatePem) })(host) }
  }
}
const [oldHost, newHost] = [await settled(w.members.map(old)), await settled(w.members)]

/** `moved`: members that the list has at their old addresses; `down`: they do not serve there any more. */
const worldOf = (moved: readonly number[], down: boolean): Observed => {
  const hosts = w.members.map((member, index): HostObserved => {
    const seen = { dataOf: dataOf(index), peers: down ? peers.filter((_, at) => !moved.includes(at)) : peers }
    if (!moved.includes(index)) return w.but(newHost, seen)(member)
    return down ? stopped(dataOf(index))(member) : w.but(oldHost, seen)(member)
  })
  const listed = w.members.map((member, index) => {
    const { peerUrl, clientUrl } = moved.includes(index) ? old(member) : member
    return rowOf(index, { peerUrls: [peerUrl], clientUrls: [clientUrl] })
  })
  return w.world(hosts, { cluster: { ...w.cluster, members: listed } })
}

describe('members whose addresses have changed', () => {
  it.each([
    ['one that is down', worldOf([2], true), [three]],
    ['one that serves at its old one', worldOf([2], false), [three]],
    ['all of them, one at a time', worldOf([0, 1, 2], false), [one, two, three]],
  ])('%s: the restart brings them there', (_, world, names) => {
    const plan = planOf(world, covering)
    expect(findingsOf(plan)).toEqual([])
    const numbers = names.map((name) => name.split('.').at(-1)).join(' ')
    expect(toldBy(plan)).toEqual([`staging: ${numbers}`, `roll: ${numbers}`, 'verify: 1 2 3'])
    const [, rolled] = readyOf(plan).stages
    expect(rolled?.items).toMatchObject(
      names.map((member) => ({ member, parts: expect.arrayContaining(['address']) as string[] })),
    )
  })

  it('move before the others get new certificates, which are tried at every member', () => {
    const plan = planOf(worldOf([2], false), {
      certificates: { ...certificates, sans: [...certificates.sans, 'db.example.com'] },
    })
    expect(toldBy(plan)).toEqual(['staging: 3', 'roll: 3', 'late-certificates: 1 2', 'verify: 1 2 3'])
  })

  it('are sought at their old ones by a member that joins first, as two cannot restart without downtime', () => {
    const world = worldOf([0, 1], false)
    const cluster = { ...world.cluster!, members: world.cluster!.members.slice(0, 2) }
    const hosts = [...world.hosts.slice(0, 2), w.bareHost(w.members[2]!)]
    const plan = planOf({ ...world, hosts, cluster }, covering)
    expect(findingsOf(plan)).toEqual([])
    expect(readyOf(plan).units[0]?.firstStart).toContain(`--initial-cluster=${one}=https://10.1.1.1:2380,`)
    expect(readyOf(plan).summary).toMatch(/add .*; then restart 2 of 3 members/)
  })

  it('are not restarted for it where they serve there already, and only the list is old', () => {
    const world = worldOf([2], false)
    const hosts = world.hosts.map((host, index) =>
      index === 2 ? w.but(newHost, { dataOf: dataOf(2), peers })(w.members[2]!) : host,
    )
    const plan = planOf({ ...world, hosts }, covering)
    expect(toldBy(plan)).toEqual(['readdress: 3'])
    expect(planJson(plan).anew).toBe(true)
  })

  it('are not while their certificates leave out where they will go on connecting from', async () => {
    const findings = findingsOf(planOf(worldOf([2], false)))
    expect(findings).toEqual([
      advice('old-address-not-in-certificate', three, '10.1.1.3', 'certificate-sans'),
    ])
    await expectWording('moved-certificate', findings)
  })

  it('have to keep their names', async () => {
    const world = worldOf([2], true)
    const members = world.cluster!.members.map((row) =>
      row.name === three ? { ...row, name: 'infra3' } : row,
    )
    const findings = findingsOf(planOf({ ...world, cluster: { ...world.cluster!, members } }))
    expect(findings).toEqual([advice('moved-under-other-name', three, 'name=infra3')])
    await expectWording('moved-name', findings)
  })
})

describe('members that are stopped where there is no quorum without them', () => {
  const offlineData = (index: number, of: readonly Member[]): OfflineData => ({
    member: w.names[index]!,
    of: dataOf(index),
    last: { term: '3', index: '9' },
    members: of.map((member, at) => rowOf(at, { peerUrls: [member.peerUrl] })),
  })
  const waiting = w.but(w.waitingHost, { bootstrapMarker: undefined })

  it.each([
    ['the only one', 1, [] as const],
    ['one of two, where the other one waits', 2, [waiting] as const],
  ])('%s is started at its new address, and nothing else is done before it serves', (_, size, others) => {
    const members = w.members.slice(0, size)
    const was = old(w.members[0]!)
    const hosts = [
      stopped(dataOf(0))(was),
      ...others.map((host, index) => ({ ...host(members[index + 1]!), dataOf: dataOf(index + 1) })),
    ]
    const listed = [was, ...members.slice(1)]
    const seen = w.world(hosts, { offlineData: members.map((_, index) => offlineData(index, listed)) })
    const etcd = { ...w.desired.etcd, clusterToken: '' }
    const plan = planOf(seen, { ...covering, members, etcd })
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan)).toEqual(['staging: 1', 'roll: 1'])
    expect(planJson(plan).first).toBe(true)
    // The token is that of its cluster, though none is asked for.
    expect(readyOf(plan).units[0]?.settled).toContain('--initial-cluster-token=etcd-cluster-0')
    const at = { desired: { ...w.desired, members }, observed: seen, plan: readyOf(plan) }
    expect(rollTask(at).members[0]?.moves).toEqual({
      id: rows[0]!.id,
      from: was.peerUrl,
      to: members[0]!.peerUrl,
    })
  })

  it('are listed there in any case, as the disk may show an old list', () => {
    const members = w.members.slice(0, 1)
    const seen = w.world([stopped(dataOf(0))(old(w.members[0]!))], { offlineData: [offlineData(0, members)] })
    const plan = readyOf(planOf(seen, { ...covering, members }))
    const [first] = rollTask({ desired: { ...w.desired, members }, observed: seen, plan }).members
    expect(first?.moves).toMatchObject({ id: rows[0]!.id, to: members[0]!.peerUrl })
  })

  it('gets its certificate along with the address, also where it has ended for the one that it has', () => {
    const members = w.members.slice(0, 1)
    const was = old(w.members[0]!)
    const ended = stopped(dataOf(0), { pairRefused: 'tls: private key does not match public key' })(was)
    const host = { ...ended, service: { ...ended.service, activeState: 'failed' } }
    const plan = planOf(w.world([host], { offlineData: [offlineData(0, [was])] }), { ...covering, members })
    expect(toldBy(plan)).toEqual(['staging: 1', 'roll: 1'])
    expect(readyOf(plan).stages[0]?.items).toMatchObject([
      { parts: expect.arrayContaining(['certificate']) as string[] },
    ])
  })

  it.each([
    ['expect-cluster-id names another cluster', { health: { ...w.desired.health, expectClusterId: 'f00' } }],
    ['cluster-state is new', { etcd: { ...w.desired.etcd, clusterState: 'new' as const } }],
  ])('are not where %s', (_, more) => {
    const members = w.members.slice(0, 1)
    const was = old(w.members[0]!)
    const seen = w.world([stopped(dataOf(0))(was)], { offlineData: [offlineData(0, [was])] })
    expect(planOf(seen, { ...covering, members, ...more }).kind).toBe('blocked')
  })

  it('are not while others answer that may have taken their places', () => {
    const members = w.members.slice(0, 1)
    const was = old(w.members[0]!)
    const of = { ...offlineData(0, [was, w.members[1]!]), answering: [rows[1]!.id] }
    const plan = planOf(w.world([stopped(dataOf(0))(was)], { offlineData: [of] }), { ...covering, members })
    expect(plan.kind).toBe('blocked')
  })
})
