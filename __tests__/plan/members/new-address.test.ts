import { describe, expect, it } from 'vitest'
import { rollingRestartTask } from '../../../src/apply/tasks.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed, OfflineData } from '../../../src/cluster/observed.js'
import { raftMembersOf } from '../../../src/cluster/status/raft-members.js'
import { planJson } from '../../../src/report/json.js'
import { issueForMembers } from '../../pki/issue-for-members.js'
import { authorityOf, memberAt } from '../../pki/members.js'
import { findingsOf, readyOf } from '../acts.js'
import { runs, statuses } from '../change/fixtures.js'
import { advice, expectWording } from '../findings.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rowOf, rows, stopped, toldBy } from './fixtures.js'

const [one, two, three] = w.names as [string, string, string]
/** The member at its old address, before it moved to the one in `hosts`. */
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
/** Returns the hosts of these members, with certificates that also cover the old addresses. */
const settled = async (members: readonly Member[]): Promise<(member: Member) => HostObserved> => {
  const authority = authorityOf(w.testCa, w.now)
  const issued = await issueForMembers({ authority, receivers: members, members, certificates, now: w.now })
  return ({ name }) => {
    const host = w.runningHost(members.find((member) => member.name === name)!)
    return { ...host, ...w.files({ certificate: w.publicFile(issued.get(name)!.certificatePem) })(host) }
  }
}
const [oldHost, newHost] = [await settled(w.members.map(old)), await settled(w.members)]

/** `moved`: the members that are listed at their old addresses. `down`: they no longer serve there. */
const observedAfterMove = (moved: readonly number[], down: boolean): Observed => {
  const hosts = w.members.map((member, index): HostObserved => {
    const seen = {
      dataIdentity: dataOf(index),
      connectedPeerIds: down ? peers.filter((_, at) => !moved.includes(at)) : peers,
    }
    if (!moved.includes(index)) return w.but(newHost, seen)(member)
    return down ? stopped(dataOf(index))(member) : w.but(oldHost, seen)(member)
  })
  const listed = w.members.map((member, index) => {
    const { peerUrl, clientUrl } = moved.includes(index) ? old(member) : member
    return rowOf(index, { peerUrls: [peerUrl], clientUrls: [clientUrl] })
  })
  return w.observedState(hosts, { cluster: { ...w.cluster, members: listed } })
}

describe('members whose addresses have changed', () => {
  it.each([
    ['one member is down', observedAfterMove([2], true), [three]],
    ['one member still serves at its old address', observedAfterMove([2], false), [three]],
    ['all members have moved', observedAfterMove([0, 1, 2], false), [one, two, three]],
  ])('are restarted at their new addresses if %s', (_, observed, names) => {
    const plan = planOf(observed, covering)
    expect(findingsOf(plan)).toEqual([])
    const numbers = names.map((name) => name.split('.').at(-1)).join(' ')
    expect(toldBy(plan)).toEqual([`staging: ${numbers}`, `roll: ${numbers}`, 'verify: 1 2 3'])
    const [, rolled] = readyOf(plan).stages
    expect(rolled?.items).toMatchObject(
      names.map((member) => ({ member, parts: expect.arrayContaining(['address']) as string[] })),
    )
  })

  describe('while a paused upgrade keeps one from restarting', () => {
    const versions = [w.desired.release.version, '3.5.33', '3.5.33']
    const now = raftMembersOf(rows)
    const raftMembers = { snapshot: { raft: { voters: ['c'], learners: [] }, listed: now }, now }
    const { hosts, cluster, ...rest } = observedAfterMove([0, 1, 2], false)
    const paused: Observed = {
      ...rest,
      hosts: hosts.map((host, at) => ({
        ...host,
        ...runs(versions[at]!)(host),
        ...(at === 0 && { raftMembers }),
      })),
      cluster: { ...cluster!, statuses: statuses(0, versions) },
      upgrade: { v2: w.names.map((member) => ({ member, kind: 'none', reason: '' })) },
    }

    it('are not checked at the new addresses before that one has moved too', () => {
      const stages = toldBy(planOf(paused, covering))
      expect(stages).toEqual(expect.arrayContaining(['roll: 2 3', 'late-save-snapshots: 1 2 3']))
      expect(stages.join()).not.toContain('verify')
    })
  })

  it('move before the others get new certificates, whose verification connects to every member', () => {
    const plan = planOf(observedAfterMove([2], false), {
      certificates: { ...certificates, sans: [...certificates.sans, 'db.example.com'] },
    })
    expect(toldBy(plan)).toEqual(['staging: 3', 'roll: 3', 'late-certificates: 1 2', 'verify: 1 2 3'])
  })

  it('are contacted at their old addresses by a member that joins first, since two cannot restart without downtime', () => {
    const observed = observedAfterMove([0, 1], false)
    const cluster = { ...observed.cluster!, members: observed.cluster!.members.slice(0, 2) }
    const hosts = [...observed.hosts.slice(0, 2), w.bareHost(w.members[2]!)]
    const plan = planOf({ ...observed, hosts, cluster }, covering)
    expect(findingsOf(plan)).toEqual([])
    expect(readyOf(plan).units[0]?.firstStartText).toContain(
      `--initial-cluster=${one}=https://10.1.1.1:2380,`,
    )
    expect(readyOf(plan).summary).toMatch(/add .*; then restart 2 of 3 members/)
  })

  it('are not restarted if they already serve at the new address and only the member list is outdated', () => {
    const observed = observedAfterMove([2], false)
    const hosts = observed.hosts.map((host, index) =>
      index === 2
        ? w.but(newHost, { dataIdentity: dataOf(2), connectedPeerIds: peers })(w.members[2]!)
        : host,
    )
    const plan = planOf({ ...observed, hosts }, covering)
    expect(toldBy(plan)).toEqual(['readdress: 3'])
    expect(planJson(plan).anew).toBe(true)
  })

  it('are refused if their certificates do not cover the old address, from which they still connect', async () => {
    const findings = findingsOf(planOf(observedAfterMove([2], false)))
    expect(findings).toEqual([
      advice('old-address-not-in-certificate', three, '10.1.1.3', 'certificate-sans'),
    ])
    await expectWording('moved-certificate', findings)
  })

  it('must keep their names', async () => {
    const observed = observedAfterMove([2], true)
    const members = observed.cluster!.members.map((row) =>
      row.name === three ? { ...row, name: 'infra3' } : row,
    )
    const findings = findingsOf(planOf({ ...observed, cluster: { ...observed.cluster!, members } }))
    expect(findings).toEqual([advice('moved-under-other-name', three, 'name=infra3')])
    await expectWording('moved-name', findings)
  })
})

describe('a stopped member with a new address, in a cluster that has no quorum without it', () => {
  const offlineData = (index: number, of: readonly Member[]): OfflineData => ({
    member: w.names[index]!,
    of: dataOf(index),
    last: { term: '3', index: '9' },
    members: of.map((member, at) => rowOf(at, { peerUrls: [member.peerUrl] })),
  })
  const waiting = w.but(w.waitingHost, { bootstrapMarker: undefined })

  it.each([
    ['as the only member', 1, [] as const],
    ['as one of two members', 2, [waiting] as const],
  ])('is started at its new address before any other step, %s', (_, size, others) => {
    const members = w.members.slice(0, size)
    const was = old(w.members[0]!)
    const hosts = [
      stopped(dataOf(0))(was),
      ...others.map((host, index) => ({ ...host(members[index + 1]!), dataIdentity: dataOf(index + 1) })),
    ]
    const listed = [was, ...members.slice(1)]
    const seen = w.observedState(hosts, {
      offlineData: members.map((_, index) => offlineData(index, listed)),
    })
    const etcd = { ...w.desired.etcd, clusterToken: '' }
    const plan = planOf(seen, { ...covering, members, etcd })
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan)).toEqual(['staging: 1', 'roll: 1'])
    expect(planJson(plan).first).toBe(true)
    // The unit keeps the cluster's token, although the inputs set none.
    expect(readyOf(plan).units[0]?.text).toContain('--initial-cluster-token=etcd-cluster-0')
    const at = { desired: { ...w.desired, members }, observed: seen, plan: readyOf(plan) }
    expect(rollingRestartTask(at).members[0]?.peerUrlChange).toEqual({
      id: rows[0]!.id,
      from: was.peerUrl,
      to: members[0]!.peerUrl,
    })
  })

  it('always has its peer URL updated, since the member list on disk may be outdated', () => {
    const members = w.members.slice(0, 1)
    const seen = w.observedState([stopped(dataOf(0))(old(w.members[0]!))], {
      offlineData: [offlineData(0, members)],
    })
    const plan = readyOf(planOf(seen, { ...covering, members }))
    const [first] = rollingRestartTask({ desired: { ...w.desired, members }, observed: seen, plan }).members
    expect(first?.peerUrlChange).toMatchObject({ id: rows[0]!.id, to: members[0]!.peerUrl })
  })

  it('gets a new certificate with the address, even if etcd exited because of the old one', () => {
    const members = w.members.slice(0, 1)
    const was = old(w.members[0]!)
    const ended = stopped(dataOf(0), { keyPairError: 'tls: private key does not match public key' })(was)
    const host = { ...ended, service: { ...ended.service, activeState: 'failed' } }
    const plan = planOf(w.observedState([host], { offlineData: [offlineData(0, [was])] }), {
      ...covering,
      members,
    })
    expect(toldBy(plan)).toEqual(['staging: 1', 'roll: 1'])
    expect(readyOf(plan).stages[0]?.items).toMatchObject([
      { parts: expect.arrayContaining(['certificate']) as string[] },
    ])
  })

  it.each([
    [
      'expect-cluster-id is that of another cluster',
      { health: { ...w.desired.health, expectClusterId: 'f00' } },
    ],
    ['cluster-state is new', { etcd: { ...w.desired.etcd, clusterState: 'new' as const } }],
  ])('is not started if %s', (_, more) => {
    const members = w.members.slice(0, 1)
    const was = old(w.members[0]!)
    const seen = w.observedState([stopped(dataOf(0))(was)], { offlineData: [offlineData(0, [was])] })
    expect(planOf(seen, { ...covering, members, ...more }).kind).toBe('blocked')
  })

  it('is not started while other members answer that may have replaced it', () => {
    const members = w.members.slice(0, 1)
    const was = old(w.members[0]!)
    const of = { ...offlineData(0, [was, w.members[1]!]), answering: [rows[1]!.id] }
    const plan = planOf(w.observedState([stopped(dataOf(0))(was)], { offlineData: [of] }), {
      ...covering,
      members,
    })
    expect(plan.kind).toBe('blocked')
  })
})
