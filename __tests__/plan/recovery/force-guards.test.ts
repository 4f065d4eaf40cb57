import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed, OfflineData } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { findingsOf } from '../acts.js'
import { finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const { clusterId, members } = w.cluster
const stopped = w.but(
  w.butService(w.runningHost, { activeState: 'inactive', subState: 'dead', mainPid: 0 }),
  {
    process: undefined,
    listeners: [],
  },
)
const lost = w.but(stopped, { hasMemberData: false })
const offlineData = (
  index: number,
  term: string,
  entry: string,
  more: Partial<OfflineData> = {},
): OfflineData => ({
  member: w.names[index]!,
  of: { clusterId, memberId: members[index]!.id },
  last: { term, index: entry },
  members,
  ...more,
})
const left = (hosts: readonly HostObserved[], ...of: readonly OfflineData[]): Observed =>
  w.observedState(hosts, { offlineData: of })
const force = { member: one, clusterId, gone: [] }
const forced = (observed: Observed) =>
  makePlan({ ...w.desired, forceNewCluster: force }, observed, { now: w.now })

it('force-new-cluster is refused for an unknown member name, even while the cluster serves', () => {
  const asked = { ...w.desired, forceNewCluster: { ...force, member: 'infra9' } }
  const serving = w.observedState(w.members.map(w.runningHost), { cluster: w.cluster })
  for (const observed of [serving, left(w.hostsOf(stopped, lost, lost), offlineData(0, '3', '120'))])
    expect(findingsOf(makePlan(asked, observed, { now: w.now }))).toMatchObject([
      { kind: 'survivor-unknown', next: mentioning(one) },
    ])
})

it('force-new-cluster is refused if the chosen host cannot run commands as the service user', () => {
  const bare = w.but(stopped, { capabilities: { lacks: ['runuser', 'setpriv'], closed: [] } })
  const seen = left(w.hostsOf(bare, lost, lost), offlineData(0, '3', '120'))
  expect(findingsOf(forced(seen))).toEqual([finding('program-missing', one)])
})

it.each([
  ['ext4', 1255, 1],
  ['ext4', 1256, 0],
  ['btrfs', 200, 0],
])('force-new-cluster budgets its copy of 1000 MiB on %s with %i MiB free', (type, freeMib, refusals) => {
  const mount = { device: '9:9', point: '/', type, noexec: false }
  const dataDir = { ...stopped(w.members[0]!).dataDir, availableBytes: freeMib * 1024 ** 2, mount }
  const survivor = w.but(stopped, { dataDir, databaseBytes: 1000 * 1024 ** 2 })
  const seen = left(w.hostsOf(survivor, lost, lost), offlineData(0, '3', '120'))
  expect(findingsOf(forced(seen))).toEqual(Array(refusals).fill(finding('no-space', one, '1256 MiB')))
})

describe('a database that is ahead of its WAL', () => {
  const ahead = offlineData(0, '3', '120', { appliedBeyondLog: '125' })
  const alone = left(w.hostsOf(stopped, lost, lost), ahead)

  it('blocks force-new-cluster, with the steps for a restore', () => {
    const copy = `/root/etcd-${clusterId}.db`
    expect(findingsOf(forced(alone))).toMatchObject([
      {
        kind: 'database-ahead-of-log',
        next: mentioning(`cp /var/lib/etcd/member/snap/db ${copy}`, `restore-from: ${one}:${copy}`),
      },
    ])
  })

  it('is offered for a restore instead of force-new-cluster', () => {
    const kinds = findingsOf(makePlan(w.desired, alone, { now: w.now })).map(({ kind }) => kind)
    expect(kinds).toContain('option-restore-database')
    expect(kinds).not.toContain('option-force-new-cluster')
  })

  it.each([
    ['122', true],
    ['125', false],
  ])('blocks force-new-cluster from another member whose WAL ends at index %s: %s', (index, blocks) => {
    const five = [...members, ...['a', 'b'].map((id) => ({ ...members[2]!, id, name: id, peerUrls: [] }))]
    const data = [ahead, offlineData(1, '3', index)].map((entry) => ({ ...entry, members: five }))
    const asked = { ...w.desired, forceNewCluster: { ...force, member: two, gone: ['a', 'b'] } }
    const plan = makePlan(asked, left(w.hostsOf(stopped, stopped, lost), ...data), { now: w.now })
    const findings = [{ kind: 'database-ahead-of-log', next: mentioning(`${one}:`, 'gone-members: a,b') }]
    expect(plan).toMatchObject(blocks ? { findings } : { kind: 'ready' })
  })
})

describe('force-new-cluster with conflicting member lists on disk', () => {
  it('is refused if the other members form a quorum of the list from before a manual force-new-cluster', () => {
    const alone = offlineData(0, '4', '200', { members: members.slice(0, 1) })
    const others = [offlineData(1, '3', '120'), offlineData(2, '3', '120')]
    expect(findingsOf(forced(left(w.hostsOf(stopped, stopped, stopped), alone, ...others)))).toContainEqual(
      expect.objectContaining({ kind: 'force-not-needed', problem: mentioning('2 of them') }),
    )
    // A rebuild that an earlier run began is continued.
    expect(forced(left(w.hostsOf(stopped, lost, lost), alone)).kind).toBe('ready')
  })

  it('is refused if there is a quorum when members of uncertain membership are counted', () => {
    const unclear = { members: members.slice(0, 1), perhaps: members.slice(1) }
    const all = [0, 1].map((index) => offlineData(index, '3', '120', unclear))
    expect(findingsOf(forced(left(w.hostsOf(stopped, stopped, lost), ...all)))).toContainEqual(
      expect.objectContaining({ kind: 'force-not-needed', problem: mentioning('2 of them') }),
    )
  })

  it('is refused because members of uncertain membership may return', () => {
    const desired = { ...w.desired, members: w.members.slice(0, 1) }
    const alone = { members: members.slice(0, 1), perhaps: members.slice(1) }
    const seen = left(w.hostsOf(stopped).slice(0, 1), offlineData(0, '3', '120', alone))
    const plan = makePlan({ ...desired, forceNewCluster: force }, seen, { now: w.now })
    expect(findingsOf(plan)).toEqual([two, three].map((name) => finding('member-may-return', name)))
  })
})

it('force-new-cluster is refused while a member answers, even if it is listed in gone-members', () => {
  const desired = {
    ...w.desired,
    members: w.members.slice(0, 1),
    forceNewCluster: { ...force, gone: [two, three] },
  }
  const seen = left(
    w.hostsOf(stopped).slice(0, 1),
    offlineData(0, '3', '120', { answering: [members[1]!.id] }),
  )
  expect(findingsOf(makePlan(desired, seen, { now: w.now }))).toEqual([
    finding('unlisted-member-answers', two),
  ])
})
