import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { planJson } from '../../../src/report/json.js'
import { memberAt } from '../../pki/members.js'
import { findingsOf, readyOf } from '../acts.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rowOf, rows, stopped, toldBy, unstarted, observedCluster } from './fixtures.js'

const [one, two, three] = w.members as [(typeof w.members)[0], (typeof w.members)[0], (typeof w.members)[0]]
const own = { clusterId: CLUSTER, memberId: rows[2]!.id }
const removed = { clusterId: CLUSTER, memberId: 'abc' }
const former = rowOf(2, { id: 'def', name: 'old', peerUrls: ['https://10.0.0.9:2380'], clientUrls: [] })
/** Another member has reached the former member at its client URL. */
const answering = (observed: Observed): Observed => ({
  ...observed,
  cluster: { ...observed.cluster!, answering: [former.id] },
})
const leave = { members: [one, two], leaving: [three] }

/** The last stage of a membership change on etcd 3.6. */
const [SAVE_TWO, SAVE_ALL] = ['late-save-snapshots: 1 2', 'late-save-snapshots: 1 2 3'] as const

const CASES: readonly [name: string, world: Observed, more: Partial<Desired>, stages: readonly string[]][] = [
  [
    'growing from one member to three',
    observedCluster(rows.slice(0, 1), w.bareHost, w.bareHost),
    {},
    ['fetch: 2 3', 'snapshot: 1', 'make-ready: 2 3', 'join: 2 3', SAVE_ALL],
  ],
  [
    'a member with an empty disk',
    observedCluster(rows, stopped()),
    {},
    ['snapshot: 1', 'take-out: 3', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
  ],
  [
    'a reinstalled host',
    observedCluster(rows, w.bareHost),
    {},
    ['fetch: 3', 'snapshot: 1', 'take-out: 3', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
  ],
  [
    'a host with the data of a removed member',
    observedCluster(rows.slice(0, 2), stopped(removed)),
    {},
    ['snapshot: 1', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
  ],
  [
    'a member with a corrupt WAL',
    observedCluster(rows, stopped(own, { damaged: 'walpb: crc mismatch' })),
    {},
    ['snapshot: 1', 'take-out: 3', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
  ],
  [
    'a member that is to leave',
    observedCluster(rows, w.runningHost),
    leave,
    ['snapshot: 1', 'remove: 3', 'retire: 3', SAVE_TWO],
  ],
  [
    'a member that is to leave, and is down',
    observedCluster(rows, stopped(own)),
    leave,
    ['snapshot: 1', 'take-out: 3', 'retire: 3', SAVE_TWO],
  ],
  [
    'a member whose host is gone',
    observedCluster([...rows, former], w.runningHost),
    { prune: true },
    ['snapshot: 1', 'take-out: 9', SAVE_ALL],
  ],
  [
    'a member that answers but is not in hosts, replaced by another host',
    answering(
      observedCluster(
        [...rows.slice(0, 2), { ...former, clientUrls: ['https://10.0.0.9:2379'] }],
        w.bareHost,
      ),
    ),
    { prune: true },
    ['fetch: 3', 'snapshot: 1', 'make-ready: 3', 'join: 3', 'remove: 9', SAVE_ALL],
  ],
  [
    // Updating its peer URL would make it a voter in the member list.
    'a learner whose address has changed',
    observedCluster(
      [...rows.slice(0, 2), rowOf(2, { isLearner: true, peerUrls: ['https://10.1.1.3:2380'] })],
      stopped(own),
    ),
    {},
    ['snapshot: 1', 'take-out: 3', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
  ],
  [
    'a running learner whose address has changed',
    observedCluster(
      [...rows.slice(0, 2), rowOf(2, { isLearner: true, peerUrls: ['https://10.1.1.3:2380'] })],
      w.but(w.runningHost, { dataIdentity: own }),
    ),
    {},
    ['snapshot: 1', 'take-out: 3', 'make-ready: 3, cleared', 'join: 3', SAVE_ALL],
  ],
  [
    'a learner with a changed address beside a single voter',
    observedCluster(
      [rows[0]!, rowOf(1, { isLearner: true, peerUrls: ['https://10.1.1.2:2380'] })],
      stopped({ ...own, memberId: rows[1]!.id }),
      w.bareHost,
    ),
    { roll: { ...w.desired.roll, allowDowntime: true } },
    ['fetch: 3', 'snapshot: 1', 'take-out: 2', 'make-ready: 2 3, cleared', 'join: 2 3', SAVE_ALL],
  ],
  [
    'a dead host that another host replaces',
    observedCluster([...rows.slice(0, 2), former], w.bareHost),
    { prune: true },
    ['fetch: 3', 'snapshot: 1', 'take-out: 9', 'make-ready: 3', 'join: 3', SAVE_ALL],
  ],
]

describe('the plan that makes the member list match hosts', () => {
  it.each(CASES)('has the expected steps for %s', (_, observed, more, stages) => {
    const plan = planOf(observed, more)
    expect(findingsOf(plan)).toEqual([])
    expect(toldBy(plan).map((line) => line.replace(': old', ': 9'))).toEqual(stages)
    expect(planJson(plan).anew).toBe(true)
  })

  it.each([
    ['that lost their disks', observedCluster(rows, stopped(), stopped()), {}],
    [
      'that are leaving and down',
      observedCluster(rows, stopped(), stopped(own)),
      { members: [one], leaving: [two, three] },
    ],
  ])('is refused if there is no quorum without the members %s', (_, observed, more) => {
    expect(findingsOf(planOf(observed, more))).toContainEqual(
      expect.objectContaining({
        kind: 'too-few-voters-to-replace',
        problem: mentioning('1 of 3', 'quorum of 2'),
      }),
    )
  })

  it('has the expected wording if too few voters are left', async () => {
    const findings = findingsOf(planOf(observedCluster(rows, stopped(), stopped())))
    await expectWording(
      'members-too-few',
      findings.filter(({ kind }) => kind === 'too-few-voters-to-replace'),
    )
  })

  it('notes what stays on the host of a pruned member that is still running', () => {
    const [, observed, more] = CASES.find(([name]) => name.startsWith('a member that answers'))!
    expect(readyOf(planOf(observed, more)).notes).toContainEqual(
      expect.stringMatching(/^old is running, .* its service and data stay .*systemctl disable --now etcd/),
    )
  })

  it('shows the number of voters after each change', () => {
    const [, observed, more] = CASES.at(-1)!
    const { summary, quorum } = readyOf(planOf(observed, more))
    expect(summary).toContain('add etcd-10.0.0.3, remove old, one at a time')
    expect(quorum).toMatchObject({ voters: 2, quorum: 2, tolerance: 0 })
    expect(quorum?.note).toContain('3 -> 2 -> 3 voters')
  })

  it('gives new members the oldest running release during a partial upgrade', () => {
    const [, observed] = CASES[1]!
    const statuses = observed.cluster!.statuses!.map((status, at) => ({
      ...status,
      version: `3.6.1${3 + at}`,
    }))
    const mixed = { ...observed, cluster: { ...observed.cluster!, statuses } }
    expect(readyOf(planOf(mixed)).stages[0]).toMatchObject({ kind: 'fetch', items: [{ version: '3.6.13' }] })
    const meant = { release: { ...w.desired.release, version: '' } }
    expect(planOf(mixed, meant).summary).toMatchInlineSnapshot(
      `"version is not set, and the members run different releases"`,
    )
  })

  it('gives each new member an initial-cluster with the members that exist when it joins', () => {
    const { units } = readyOf(planOf(CASES[0]![1]))
    const clusters = units.map(
      ({ firstStartText }) => /--initial-cluster=(\S+)/.exec(firstStartText ?? '')?.[1]?.split(',').length,
    )
    expect(clusters).toEqual([2, 3])
    for (const { firstStartText, text } of units) {
      expect(firstStartText).toContain('--initial-cluster-state=existing')
      expect(firstStartText).not.toContain('AssertPathExists')
      expect(text).toContain('AssertPathExists')
    }
  })
})

describe('a membership change is refused', () => {
  const blockedBy = (observed: Observed, more: Partial<Desired> = {}) => findingsOf(planOf(observed, more))

  it('if a member is not in hosts and prune is not set', () => {
    const findings = blockedBy(observedCluster([...rows, former], w.runningHost))
    expect(findings).toEqual([finding('not-in-hosts', 'old (def)')])
  })

  it('while a remaining member is down', async () => {
    const observed = w.observedState(
      w.hostsOf(w.runningHost, stopped({ ...own, memberId: rows[1]!.id }), w.bareHost),
      {
        cluster: { ...w.cluster, members: rows.slice(0, 2) },
      },
    )
    expect(blockedBy(observed)).toEqual([finding('member-down', two.name, 'inactive')])
    await expectWording('members-down', blockedBy(observed))
  })

  it('while the service of a remaining member is active but does not answer', () => {
    const { cluster, ...observed } = observedCluster(rows.slice(0, 2), w.bareHost)
    const seen = { ...observed, cluster: { ...cluster!, statuses: cluster!.statuses!.slice(0, 1) } }
    expect(blockedBy(seen)).toEqual([finding('member-down', two.name, 'does not answer')])
  })

  it('while the remaining members are not all connected to each other', () => {
    const { hosts, ...observed } = observedCluster(rows.slice(0, 2), w.bareHost)
    const findings = blockedBy({ ...observed, hosts: hosts.with(1, { ...hosts[1]!, connectedPeerIds: [] }) })
    expect(findings).toEqual([expect.objectContaining({ member: two.name, problem: mentioning(one.name) })])
  })

  it('if a new host has the data of another cluster', () => {
    const foreign = { clusterId: 'f00', memberId: 'abc' }
    expect(blockedBy(observedCluster(rows.slice(0, 2), stopped(foreign)))).toContainEqual(
      finding('data-of-unlisted-member', three.name),
    )
  })

  it('if a listed member has the data of another cluster', () => {
    const foreign = { clusterId: 'f00', memberId: 'abc' }
    const learner = [...rows.slice(0, 2), unstarted(2)]
    expect(blockedBy(observedCluster(learner, stopped(foreign)))).toContainEqual(
      finding('data-of-unstarted-member', three.name),
    )
    expect(
      blockedBy(observedCluster(rows, stopped(foreign, { damaged: 'walpb: crc mismatch' }))),
    ).toContainEqual(finding('data-of-other-cluster', three.name, 'f00'))
  })

  it('if the disk of a member is only unmounted', () => {
    const findings = blockedBy(observedCluster(rows, stopped(undefined, { unmounted: ['/var/lib/etcd'] })))
    expect(findings).toEqual([finding('disk-not-mounted', three.name, '/var/lib/etcd')])
  })

  it('if a new member has the name of a running member that is to be removed', async () => {
    const again = { ...memberAt('10.0.0.9'), name: three.name }
    const linked = w.but(w.runningHost, { connectedPeerIds: rows.map(({ id }) => id) })
    const observed = w.observedState([linked(one), linked(two), w.bareHost(again)], { cluster: w.cluster })
    const findings = blockedBy(observed, { members: [one, two, again], prune: true }).filter(
      ({ kind }) => kind === 'name-in-use',
    )
    expect(findings).toEqual([finding('name-in-use', `${three.name} (10.0.0.9)`)])
    await expectWording('members-name', findings)
  })
})

it('a membership change warns about a risky setting on a remaining member', () => {
  const observed = observedCluster(rows.slice(0, 1), w.bareHost, w.bareHost)
  const hosts = observed.hosts.map((host) =>
    host.process
      ? { ...host, process: { ...host.process, argv: [...host.process.argv, '--force-new-cluster'] } }
      : host,
  )
  expect(readyOf(planOf({ ...observed, hosts })).warnings).toEqual([
    expect.stringContaining('--force-new-cluster'),
  ])
})
