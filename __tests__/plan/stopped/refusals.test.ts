import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { planKind } from '../../../src/plan/plan.js'
import { findingsOf } from '../acts.js'
import * as w from '../world.js'
import { type Build, lost, masked, planOf, remainsOf, stopped, world } from './worlds.js'

const [one, two, three] = w.names as [string, string, string]
const rows = w.cluster.members

describe('members that are stopped are not started', () => {
  const foreign = { clusterId: 'c0ffee', memberId: 'ab' }
  const data = (more: Partial<HostObserved>): Build => w.but(stopped, more)
  it.each<[string, Observed, Partial<Desired>, string, string]>([
    [
      'with data of two clusters',
      {
        ...world(stopped, stopped, stopped),
        remains: [remainsOf(0), remainsOf(1), remainsOf(2, { of: foreign })],
      },
      {},
      three,
      'has data of another one, cluster c0ffee',
    ],
    [
      'where others may serve in their place',
      {
        ...world(stopped, stopped),
        remains: [remainsOf(0, { answering: [rows[2]!.id] }), remainsOf(1)],
      },
      { members: w.members.slice(0, 2) },
      three,
      'is not in hosts, and its peer address answers',
    ],
    [
      'where one was made a cluster of its own, and the others are a quorum without it',
      {
        ...world(stopped, stopped, stopped),
        remains: [
          remainsOf(0, { last: { term: '9', index: '200' }, members: rows.slice(0, 1) }),
          remainsOf(1),
          remainsOf(2),
        ],
      },
      {},
      `${two}, ${three}`,
      `could serve without ${one}, whose newer data does not have them as members`,
    ],
    [
      'where the others bootstrapped their cluster again without the data of one',
      {
        ...world(stopped, stopped, stopped),
        remains: [
          remainsOf(0, { last: { term: '9', index: '900' } }),
          ...[1, 2].map((index) =>
            remainsOf(index, {
              members: rows.map((row, at) => (at === 0 ? { ...row, clientUrls: [] } : row)),
            }),
          ),
        ],
      },
      {},
      one,
      'for most other members it has never started',
    ],
    ['by a unit that is masked', world(masked, masked, stopped), {}, one, 'etcd.service is masked'],
    [
      'without a unit',
      world(w.butService(stopped, { loadState: 'not-found', unit: undefined }), lost, stopped),
      {},
      one,
      'has no etcd.service, so nothing there can start its member',
    ],
    ['without etcd', world(data({ binaries: {} }), lost, stopped), {}, one, 'has no /opt/kube/bin/etcd'],
    [
      'with a flag that throws the others out',
      world(
        (member) => {
          const host = stopped(member)
          const text = host.service.unit!.text.replace('--name=', '--force-new-cluster --name=')
          return { ...host, service: { ...host.service, unit: w.publicFile(text) } }
        },
        lost,
        stopped,
      ),
      {},
      one,
      'is started with force-new-cluster (--force-new-cluster)',
    ],
    [
      'before their disk is mounted',
      world(data({ unmounted: ['/var/lib/etcd'] }), lost, stopped),
      {},
      one,
      '/var/lib/etcd is listed in /etc/fstab, but is not mounted',
    ],
  ])('%s', (_, observed, more, member, problem) => {
    const plan = planOf(observed, more)
    expect(plan.summary).toBe('the cluster is stopped, and its members cannot be started now')
    expect(findingsOf(plan)).toContainEqual(
      expect.objectContaining({ member, problem: expect.stringContaining(problem) }),
    )
  })

  it('where they run as another service: that one is named, and no unit is asked for', () => {
    const runsAsEtcd: Build = (member) =>
      w.butService(
        w.but(stopped, {
          foreignEtcd: [
            {
              pid: 99,
              unit: 'etcd.service',
              argv: ['etcd', '--data-dir=/var/lib/etcd', `--initial-advertise-peer-urls=${member.peerUrl}`],
            },
          ],
        }),
        { loadState: 'not-found', unit: undefined },
      )(member)
    const layout = { ...w.desired.layout, serviceName: 'etcd-two' }
    expect(findingsOf(planOf(world(runsAsEtcd, runsAsEtcd, runsAsEtcd), { layout }))).toEqual(
      w.names.slice(0, 3).map((member) =>
        expect.objectContaining({
          member,
          problem: expect.stringMatching(/^runs an etcd at this member\'s address/),
          next: expect.stringMatching(
            /^leave it running: it is the member itself; set service-name to etcd, /,
          ),
        }),
      ),
    )
  })

  it('by a masked unit once the others serve, and nothing else is said of that', () => {
    const observed = w.world(w.hostsOf(w.runningHost, w.runningHost, masked), { cluster: w.cluster })
    expect(findingsOf(planOf(observed))).toEqual([
      expect.objectContaining({ member: three, problem: 'etcd.service is masked' }),
    ])
  })

  it('where a majority has lost its data: each way out is told', () => {
    const plan = planOf(world(stopped, lost, lost))
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan).map(({ problem }) => problem)).toContainEqual(
      expect.stringContaining('has lost its quorum of 2'),
    )
  })

  it('where another cluster is expected', () => {
    const health = { ...w.desired.health, expectClusterId: 'c0ffee' }
    expect(planOf(world(stopped, stopped, stopped), { health }).summary).toBe(
      'the hosts belong to another cluster than the expected one',
    )
    const etcd = { ...w.desired.etcd, clusterState: 'new' as const }
    expect(planOf(world(stopped, stopped, stopped), { etcd }).summary).toBe(
      'cluster-state is new, but there is a cluster already',
    )
  })

  it.each(['backup', 'defrag'] as const)('by %s, which says what starts them', (operation) => {
    const plan = planOf(world(stopped, stopped, stopped), { operation })
    const next = 'operation deploy starts it with its data'
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)).toEqual(
      expect.arrayContaining([one, two, three].map((member) => expect.objectContaining({ member, next }))),
    )
  })
})
