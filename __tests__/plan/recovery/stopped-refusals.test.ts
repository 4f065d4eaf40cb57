import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { findingsOf } from '../acts.js'
import { expectWording, finding, mentioning } from '../findings.js'
import * as w from '../fixtures.js'
import { type Build, lost, masked, planOf, remainsOf, stopped, withoutQuorum } from './fixtures.js'

const [one, two, three] = w.names as [string, string, string]
const rows = w.cluster.members

describe('stopped members are not started', () => {
  const foreign = { clusterId: 'c0ffee', memberId: 'ab' }
  const data = (more: Partial<HostObserved>): Build => w.but(stopped, more)
  const refusals: readonly [string, Observed, Partial<Desired>, unknown][] = [
    [
      'if they have the data of two clusters',
      {
        ...withoutQuorum(stopped, stopped, stopped),
        offlineData: [remainsOf(0), remainsOf(1), remainsOf(2, { of: foreign })],
      },
      {},
      finding('data-of-other-cluster', three, 'c0ffee'),
    ],
    [
      'if an unlisted member answers and may serve in their place',
      {
        ...withoutQuorum(stopped, stopped),
        offlineData: [remainsOf(0, { answering: [rows[2]!.id] }), remainsOf(1)],
      },
      { members: w.members.slice(0, 2) },
      finding('unlisted-member-answers', three),
    ],
    [
      'if one was made a separate cluster and the others have a quorum without it',
      {
        ...withoutQuorum(stopped, stopped, stopped),
        offlineData: [
          remainsOf(0, { last: { term: '9', index: '200' }, members: rows.slice(0, 1) }),
          remainsOf(1),
          remainsOf(2),
        ],
      },
      {},
      finding('split-cluster', `${two}, ${three}`, one),
    ],
    [
      "if the others were bootstrapped again without one member's data",
      {
        ...withoutQuorum(stopped, stopped, stopped),
        offlineData: [
          remainsOf(0, { last: { term: '9', index: '900' } }),
          ...[1, 2].map((index) =>
            remainsOf(index, {
              members: rows.map((row, at) => (at === 0 ? { ...row, clientUrls: [] } : row)),
            }),
          ),
        ],
      },
      {},
      finding('data-of-unstarted-member', one),
    ],
    ['if their units are masked', withoutQuorum(masked, masked, stopped), {}, finding('unit-masked', one)],
    [
      'without a unit',
      withoutQuorum(w.butService(stopped, { loadState: 'not-found', unit: undefined }), lost, stopped),
      {},
      finding('unit-missing', one, 'etcd.service'),
    ],
    [
      'without the etcd binary',
      withoutQuorum(data({ binaries: {} }), lost, stopped),
      {},
      finding('binary-missing', one, '/opt/kube/bin/etcd'),
    ],
    [
      'if a unit still has --force-new-cluster',
      withoutQuorum(
        (member) => {
          const host = stopped(member)
          const text = host.service.unit!.text.replace('--name=', '--force-new-cluster --name=')
          return { ...host, service: { ...host.service, unit: w.publicFile(text) } }
        },
        lost,
        stopped,
      ),
      {},
      finding('force-flag-left', one, '--force-new-cluster'),
    ],
    [
      'before their disk is mounted',
      withoutQuorum(data({ unmounted: ['/var/lib/etcd'] }), lost, stopped),
      {},
      finding('disk-not-mounted', one, '/var/lib/etcd'),
    ],
  ]
  it.each(refusals)('%s', (_, observed, more, expected) => {
    const plan = planOf(observed, more)
    expect(plan.summary).toBe('the cluster is stopped, and its members cannot be started now')
    expect(findingsOf(plan)).toContainEqual(expected)
  })

  it('and the refusals have the expected wording', () =>
    expectWording(
      'stopped',
      refusals
        .flatMap(([, observed, more]) => findingsOf(planOf(observed, more)))
        .filter(({ kind }) => kind !== 'unit-masked' && kind !== 'disk-not-mounted'),
    ))

  it('if they run under another service name, which is reported instead of a missing unit', () => {
    const runsAsEtcd: Build = (member) =>
      w.butService(
        w.but(stopped, {
          otherRunningEtcds: [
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
    expect(findingsOf(planOf(withoutQuorum(runsAsEtcd, runsAsEtcd, runsAsEtcd), { layout }))).toEqual(
      w.names.slice(0, 3).map((member) =>
        expect.objectContaining({
          member,
          kind: 'other-etcd',
          next: mentioning('leave it running', 'service-name to etcd,'),
        }),
      ),
    )
  })

  it('if a unit is masked while the others serve, and reports only that', () => {
    const observed = w.observedState(w.hostsOf(w.runningHost, w.runningHost, masked), { cluster: w.cluster })
    expect(findingsOf(planOf(observed))).toEqual([finding('unit-masked', three)])
  })

  it('if a majority has lost its data, and the recovery options are listed', () => {
    const plan = planOf(withoutQuorum(stopped, lost, lost))
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)).toContainEqual(
      finding('option-bring-members-back', 'the cluster', 'quorum of 2'),
    )
  })

  it('if expect-cluster-id differs or cluster-state is new', () => {
    const health = { ...w.desired.health, expectClusterId: 'c0ffee' }
    expect(findingsOf(planOf(withoutQuorum(stopped, stopped, stopped), { health }))).toMatchObject([
      { kind: 'unexpected-cluster', problem: mentioning('c0ffee') },
    ])
    const etcd = { ...w.desired.etcd, clusterState: 'new' as const }
    const plan = planOf(withoutQuorum(stopped, stopped, stopped), { etcd })
    expect(plan.summary).toMatchInlineSnapshot(`"cluster-state is new, but there is a cluster already"`)
  })

  it("and the backup operation's advice for them has the expected wording", () => {
    const findings = findingsOf(planOf(withoutQuorum(stopped, stopped, stopped), { operation: 'backup' }))
    expect(findings.find(({ member }) => member === one)?.next).toMatchInlineSnapshot(
      `"the deploy operation starts it with its data"`,
    )
  })

  it.each(['backup', 'defrag'] as const)('by %s, which advises a deploy', (operation) => {
    const plan = planOf(withoutQuorum(stopped, stopped, stopped), { operation })
    const next = mentioning('the deploy operation')
    expect(planKind(plan)).toBe('blocked')
    expect(findingsOf(plan)).toEqual(
      expect.arrayContaining([one, two, three].map((member) => expect.objectContaining({ member, next }))),
    )
  })
})
