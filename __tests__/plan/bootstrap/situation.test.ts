import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { NOTHING_CHANGED } from '../../../src/failure.js'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { classifySituation } from '../../../src/plan/bootstrap/situation.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { type PlanKind } from '../../../src/plan/plan.js'
import { blockedOf, findingsOf } from '../acts.js'
import { expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'

const foreign = [{ pid: 99, unit: 'etcd3.service', argv: ['etcd', '--data-dir=/data/etcd3'] }]
/** A process of the service itself, started after its main process ID was read. */
const newer = [{ pid: 98, unit: 'etcd.service', argv: ['etcd'] }]
const marked = w.but(w.readyHost, { bootstrapMarker: w.marker })
const stopped = w.but(w.butService(w.waitingHost, { activeState: 'failed', mainPid: 0 }), {
  process: undefined,
  listeners: [],
})
const member = w.but(stopped, { bootstrapMarker: undefined })
const startedOnce = w.but(w.runningHost, { bootstrapMarker: w.marker })
const elsewhere = w.but(w.runningHost, {
  hasMemberData: false,
  process: { pid: 4711, exeSha256: 'aa', argv: ['/opt/kube/bin/etcd', '--data-dir', '/data'] },
})
const oldUnit = w.butService(w.bareHost, {
  unit: { mode: '644', owner: 'root', text: '[Service]\nExecStart=/usr/bin/etcd --data-dir=/data\n' },
})
const hosts = w.hostsOf
const answering: Observed['links'] = [{ from: w.names[0]!, to: w.names[1]!, outcome: 'reached', reason: '' }]

describe('classifying the hosts as blank, partly bootstrapped, a cluster or mixed', () => {
  const cases: readonly [name: string, observed: Observed, kind: string][] = [
    ['blank hosts are fresh', w.freshState, 'fresh'],
    [
      'markers without data, from a run killed before the first start, are fresh',
      w.observedState(hosts(marked, marked, w.bareHost)),
      'fresh',
    ],
    [
      "another bootstrap's marker without data is fresh",
      w.observedState(hosts(w.but(w.bareHost, { bootstrapMarker: w.otherMarker }))),
      'fresh',
    ],
    [
      'all hosts marked and some members started is unfinished',
      w.observedState(hosts(w.waitingHost, marked, marked)),
      'unfinished',
    ],
    [
      'all hosts marked and some members stopped again is unfinished',
      w.observedState(hosts(stopped, w.waitingHost, marked)),
      'unfinished',
    ],
    [
      'all members started and none confirmed is unfinished',
      w.observedState(hosts(startedOnce, startedOnce, startedOnce)),
      'unfinished',
    ],
    [
      'data on all hosts is an existing cluster even if no member answers',
      w.observedState(hosts(member, member, member)),
      'existing',
    ],
    ['a cluster that answers is an existing cluster', w.convergedState, 'existing'],
    [
      'partly deleted markers mean an existing cluster',
      w.observedState(hosts(w.runningHost, startedOnce, startedOnce)),
      'existing',
    ],
    [
      'a cluster in another data directory is an existing cluster',
      w.observedState(hosts(elsewhere, elsewhere, elsewhere), { cluster: w.cluster }),
      'existing',
    ],
    ['data on only one host is a mixed state', w.observedState(hosts(member)), 'mixed'],
    ['a running member on only one host is a mixed state', w.observedState(hosts(w.runningHost)), 'mixed'],
    [
      'another etcd on a host is a mixed state',
      w.observedState(hosts(w.but(w.bareHost, { otherRunningEtcds: foreign }))),
      'mixed',
    ],
    [
      'an etcd in the service without a marker is a mixed state',
      w.observedState(hosts(w.but(w.bareHost, { otherRunningEtcds: newer }))),
      'mixed',
    ],
    [
      'markers without data are fresh while the first start is in progress',
      w.observedState(hosts(marked, marked, w.but(marked, { otherRunningEtcds: newer }))),
      'fresh',
    ],
    [
      'the service running with another data directory is a mixed state',
      w.observedState(hosts(elsewhere)),
      'mixed',
    ],
    ['a unit with another data directory is a mixed state', w.observedState(hosts(oldUnit)), 'mixed'],
    [
      'a process without data or a marker is a mixed state',
      w.observedState(hosts(w.but(w.runningHost, { hasMemberData: false }))),
      'mixed',
    ],
    [
      "hosts on which only this action's own probes answered are fresh",
      { ...w.freshState, links: answering.map((link) => ({ ...link, outcome: 'probed' as const })) },
      'fresh',
    ],
    [
      'a peer port that answers on a blank host is a mixed state',
      { ...w.freshState, links: answering },
      'mixed',
    ],
    [
      'an unfinished bootstrap of other members is a mixed state',
      w.observedState(hosts(w.but(w.waitingHost, { bootstrapMarker: w.otherMarker }), marked, marked)),
      'mixed',
    ],
    [
      'data without a marker beside an unfinished bootstrap is a mixed state',
      w.observedState(hosts(member, w.waitingHost, marked)),
      'mixed',
    ],
    // The hosts without data may have lost it: they never had a marker, or the cluster was up before.
    [
      'data with a marker beside a host without a marker is a mixed state',
      w.observedState(hosts(w.waitingHost, marked, w.readyHost)),
      'mixed',
    ],
    [
      'a majority without data beside a member that has become ready is a mixed state',
      w.observedState(hosts(startedOnce, marked, marked)),
      'mixed',
    ],
    [
      'a host without data that the cluster lists as started is a mixed state',
      w.observedState(hosts(startedOnce, startedOnce, marked), { cluster: w.cluster }),
      'mixed',
    ],
  ]
  it.each(cases)('%s', (_, observed, kind) => {
    expect(classifySituation(w.desired, observed).kind).toBe(kind)
    if (kind === 'mixed') expect(planKind(makePlan(w.desired, observed, { now: w.now }))).toBe('blocked')
  })

  it('a running majority is an unfinished bootstrap if the last member never started', () => {
    const listed = w.cluster.members.map((row, index) =>
      index === 2 ? { ...row, name: '', clientUrls: [] } : row,
    )
    const observed = w.observedState(hosts(startedOnce, startedOnce, marked), {
      cluster: { ...w.cluster, members: listed },
    })
    expect(classifySituation(w.desired, observed).kind).toBe('unfinished')
  })
})

describe('the refusal for hosts in a mixed state', () => {
  const sentence = (observed: Observed): string =>
    blockedFailure(blockedOf(makePlan(w.desired, observed, { now: w.now }))).message

  const findingsIn = (observed: Observed) => findingsOf(makePlan(w.desired, observed, { now: w.now }))
  const [one, two, three] = w.names as [string, string, string]

  it('lists each host and what was found on it', () => {
    const observed = w.observedState(
      hosts(member, w.bareHost, w.but(w.bareHost, { otherRunningEtcds: foreign })),
    )
    expect(findingsIn(observed)).toEqual([
      finding('has-data', one, '/var/lib/etcd'),
      finding('no-data', two, '/var/lib/etcd'),
      finding('other-etcd', three, 'pid 99', 'etcd3.service', '/data/etcd3'),
    ])
    expect(sentence(observed)).toContain(NOTHING_CHANGED.state)
  })

  it('lists hosts that were only prepared', () => {
    expect(findingsIn(w.observedState(hosts(startedOnce, marked, marked)))).toContainEqual(
      finding('prepared-without-data', two),
    )
  })

  it('distinguishes a lost disk from a host that is not a member', () => {
    const others = { ...w.cluster, members: w.cluster.members.slice(0, 2) }
    const findings = findingsIn(
      w.observedState(hosts(w.runningHost, w.readyHost, member), { cluster: others }),
    )
    expect(findings).toContainEqual(finding('no-data', two, 'is member 8e9e05c521646941'))
    expect(findings).toContainEqual(finding('has-data', three, 'is not a member'))
  })

  it('reports the cluster of each host if there are several clusters', () => {
    const elsewhere = [{ member: w.names[2]!, clusterId: 'abc' }]
    const observed = { ...w.convergedState, cluster: { ...w.cluster, elsewhere } }
    expect(classifySituation(w.desired, observed).kind).toBe('mixed')
    const text = sentence(observed)
    expect(text).toContain('the hosts belong to several clusters')
    expect(findingsIn(observed)).toContainEqual(
      finding('has-data', one, '8e9e05c521646940', 'cdf818194e3a8c32'),
    )
    expect(findingsIn(observed)).toContainEqual(finding('has-data', three, 'cluster abc'))
  })

  it('explains how to continue an unfinished bootstrap that had different inputs', async () => {
    const observed = w.observedState(hosts(w.but(w.waitingHost, { bootstrapMarker: w.otherMarker })))
    const findings = findingsIn(observed).filter(({ member }) => member === one)
    expect(findings).toEqual([
      finding('data-of-other-bootstrap', one, 'initial-cluster=etcd-10.0.0.1=https://10.0.0.1:2380'),
    ])
    expect(makePlan(w.desired, observed, { now: w.now }).summary).toMatchInlineSnapshot(
      `"an unfinished bootstrap with different inputs was found"`,
    )
    await expectWording('situation-bootstrap', findings)
  })

  it('reports the host whose peer port answers', async () => {
    const findings = findingsIn({ ...w.freshState, links: answering }).filter(({ member }) => member === two)
    expect(findings).toEqual([finding('other-etcd', two, 'https://10.0.0.2:2380', one)])
    await expectWording('situation-peer-port', findings)
  })
})

describe('cluster-state and expect-cluster-id', () => {
  const asked = (change: {
    clusterState?: Desired['etcd']['clusterState']
    expectClusterId?: string
  }): Desired => ({
    ...w.desired,
    etcd: { ...w.desired.etcd, clusterState: change.clusterState ?? 'auto' },
    health: { ...w.desired.health, expectClusterId: change.expectClusterId ?? '' },
  })
  const unfinished = w.observedState(hosts(w.waitingHost, marked, marked))
  const cases: readonly [name: string, desired: Desired, observed: Observed, kind: PlanKind, says: string][] =
    [
      [
        'new bootstraps blank hosts',
        asked({ clusterState: 'new' }),
        w.freshState,
        'bootstrap',
        'bootstrap 3 members',
      ],
      [
        'new continues an unfinished bootstrap',
        asked({ clusterState: 'new' }),
        unfinished,
        'bootstrap',
        'finish the bootstrap',
      ],
      [
        'new refuses an existing cluster',
        asked({ clusterState: 'new' }),
        w.convergedState,
        'blocked',
        'cluster-state is new, but',
      ],
      [
        'existing refuses blank hosts',
        asked({ clusterState: 'existing' }),
        w.freshState,
        'blocked',
        'but there is no cluster',
      ],
      [
        'existing refuses an unfinished bootstrap',
        asked({ clusterState: 'existing' }),
        unfinished,
        'blocked',
        'was never finished',
      ],
      [
        'existing finishes a bootstrap whose members all have data',
        asked({ clusterState: 'existing' }),
        w.observedState(hosts(w.waitingHost, w.waitingHost, w.waitingHost)),
        'bootstrap',
        'finish the bootstrap',
      ],
      [
        'existing accepts an existing cluster',
        asked({ clusterState: 'existing' }),
        w.convergedState,
        'none',
        'nothing to change',
      ],
      [
        'an expected ID refuses blank hosts',
        asked({ expectClusterId: 'abc' }),
        w.freshState,
        'blocked',
        'expect-cluster-id is set to cluster abc',
      ],
      [
        'an expected ID refuses a cluster with another ID',
        asked({ expectClusterId: 'abc' }),
        w.convergedState,
        'blocked',
        'a different cluster',
      ],
      [
        'an expected ID accepts the cluster with that ID',
        asked({ expectClusterId: w.cluster.clusterId }),
        w.convergedState,
        'none',
        'nothing to change',
      ],
    ]
  it.each(cases)('%s', (_, desired, observed, kind, says) => {
    const plan = makePlan(desired, observed, { now: w.now })
    expect(planKind(plan)).toBe(kind)
    expect(plan.summary).toContain(says)
  })
})
