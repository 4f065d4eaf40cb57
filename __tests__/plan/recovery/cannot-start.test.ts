import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { findingsOf } from '../acts.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const [one, two] = w.names as [string, string, string]
const stopped = w.but(
  w.butService(w.runningHost, { activeState: 'failed', subState: 'failed', mainPid: 0 }),
  { process: undefined, listeners: [] },
)
const locked: Partial<HostObserved> = {
  inaccessibleData: { path: '/var/lib/etcd/member', user: 'etcd', owner: 'root' },
}

describe('members that have their data but cannot start', () => {
  it('get a chown command for unwritable data, also with force-new-cluster', async () => {
    const hosts = w.hostsOf(stopped, w.but(stopped, locked), stopped)
    const force = { member: one, clusterId: w.cluster.clusterId, gone: [] }
    for (const desired of [w.desired, { ...w.desired, forceNewCluster: force }]) {
      expect(findingsOf(makePlan(desired, w.observedState(hosts), { now: w.now }))).toEqual([
        {
          kind: 'data-not-writable',
          member: two,
          problem: mentioning('/var/lib/etcd/member', 'root', 'etcd'),
          next: mentioning('chown -R etcd: /var/lib/etcd '),
        },
      ])
    }
    await expectWording(
      'cannot-write',
      findingsOf(makePlan(w.desired, w.observedState(hosts), { now: w.now })),
    )
  })

  it('are advised to change the mode if the service user already owns the data', () => {
    const closed = w.but(stopped, {
      inaccessibleData: { path: '/var/lib/etcd/member', user: 'etcd', owner: 'etcd' },
    })
    const plan = makePlan(w.desired, w.observedState(w.hostsOf(stopped, closed, stopped)), { now: w.now })
    expect(findingsOf(plan)).toMatchObject([
      { kind: 'data-not-writable', member: two, next: mentioning('chmod -R u+rwX /var/lib/etcd ') },
    ])
  })

  it('are given a command that quotes an unusual path', () => {
    const desired = { ...w.desired, layout: { ...w.desired.layout, dataDir: '/srv/etcd data' } }
    const plan = makePlan(desired, w.observedState(w.hostsOf(stopped, w.but(stopped, locked), stopped)), {
      now: w.now,
    })
    expect(findingsOf(plan)).toMatchObject([{ next: mentioning("chown -R etcd: '/srv/etcd data' ") }])
  })

  it('are reported with the address that their host has lost', async () => {
    const moved = w.but(stopped, { addresses: ['127.0.0.1', '::1', '10.9.9.9'] })
    const stays = (member: (typeof w.members)[number]): HostObserved => ({
      ...stopped(member),
      addresses: ['127.0.0.1', member.address],
    })
    const findings = findingsOf(
      makePlan(w.desired, w.observedState(w.hostsOf(moved, stays, stays)), { now: w.now }),
    )
    expect(findings).toEqual([finding('address-lost', one, '10.0.0.1', '10.9.9.9')])
    await expectWording('cannot-start', findings)
  })

  it('are not refused for a lost address while the others have a quorum', () => {
    const moved = w.but(stopped, { addresses: ['10.9.9.9'] })
    const seen = w.observedState(w.hostsOf(moved, w.runningHost, w.runningHost), { cluster: w.cluster })
    expect(findingsOf(makePlan(w.desired, seen, { now: w.now }))).not.toContainEqual(
      finding('address-lost', one),
    )
  })

  it('are not refused for a lost address once hosts lists the new one', () => {
    const [member] = w.members as [(typeof w.members)[number]]
    const host = { ...stopped(member), addresses: ['10.9.9.9'] }
    const row = w.cluster.members[0]!
    const offlineData = [
      {
        member: one,
        of: { clusterId: w.cluster.clusterId, memberId: row.id },
        last: { term: '2', index: '9' },
        members: [row],
      },
    ]
    const moved = {
      ...member,
      address: '10.9.9.9',
      peerUrl: 'https://10.9.9.9:2380',
      clientUrl: 'https://10.9.9.9:2379',
    }
    const said = (members: typeof w.members) =>
      findingsOf(
        makePlan({ ...w.desired, members }, w.observedState([host], { offlineData }), { now: w.now }),
      )
    expect(said([moved])).not.toContainEqual(finding('address-lost', one))
    expect(said([member])).toContainEqual(finding('address-lost', one))
  })
})
