import { describe, expect, it } from 'vitest'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { MemberListed } from '../../../src/cluster/status/answers.js'
import { NOTHING_CHANGED } from '../../../src/failure.js'
import { blockedFailure } from '../../../src/plan/blocked.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { planKind } from '../../../src/plan/plan-kind.js'
import { actsOf, blockedOf, findingsOf } from '../acts.js'
import { type Change, changed, cluster, down, planOf, statuses } from '../change/fixtures.js'
import { expectWording, mentioning } from '../findings.js'
import * as w from '../fixtures.js'

const [one] = w.names as [string]
/** A cluster whose member list has a changed entry for the first host, or no entry. */
const listed = (row: Partial<MemberListed> | undefined): Partial<Observed> => ({
  cluster: {
    ...cluster,
    members: cluster.members.flatMap((member, index) =>
      index > 0 ? [member] : row === undefined ? [] : [{ ...member, ...row }],
    ),
  },
})
const withSnapshot =
  (term: string, index: string): Change =>
  (host) => ({ ...down(host), raftSnapshot: { term, index } })
type Reach = readonly [term: string, index: string] | undefined
/** The raft term and index that the second and third members report. */
const answering = (...reach: readonly Reach[]): Partial<Observed> => ({
  cluster: {
    ...cluster,
    statuses: statuses(1)
      .slice(1)
      .map((status, index) => {
        const at = reach[index]
        return at === undefined ? status : { ...status, raft: { term: at[0], index: at[1] } }
      }),
  },
})

const REFUSED: readonly [
  name: string,
  change: Change,
  more: Partial<Observed>,
  kind: string,
  ...facts: string[],
][] = [
  [
    'the others bootstrapped a new cluster in which this member never started',
    down,
    listed({ clientUrls: [] }),
    'data-of-unstarted-member',
    '/var/lib/etcd',
    '8e9e05c521646940',
    'cdf818194e3a8c32',
  ],
  [
    'a stopped member is listed as added but never started',
    down,
    listed({ name: '', clientUrls: [] }),
    'data-of-unstarted-member',
  ],
  [
    'a running member is listed as never started',
    () => ({}),
    listed({ clientUrls: [] }),
    'data-of-unstarted-member',
  ],
  [
    'a starting member is listed as never started',
    (host) => ({ service: { ...host.service, activeState: 'activating' } }),
    listed({ clientUrls: [] }),
    'data-of-unstarted-member',
  ],
  [
    'the member is not in the member list',
    down,
    listed(undefined),
    'data-of-unlisted-member',
    'cdf818194e3a8c32',
    'https://10.0.0.1:2380',
  ],
  [
    'the member is listed at another address',
    down,
    listed({ peerUrls: ['https://10.9.9.9:2380'] }),
    'data-of-unlisted-member',
    'https://10.0.0.1:2380',
  ],
  [
    'its raft snapshot has a higher index than the cluster',
    withSnapshot('2', '100001'),
    answering(['2', '40'], ['2', '41']),
    'data-ahead-of-cluster',
    'term 2, index 100001',
    'term 2, index 41',
  ],
  [
    'its raft snapshot has a higher term than the cluster',
    withSnapshot('9', '5'),
    answering(['2', '40'], undefined),
    'data-ahead-of-cluster',
    'term 9, index 5',
  ],
  [
    'its raft snapshot is ahead by one at an index above 2^53',
    withSnapshot('2', '9007199254740993'),
    answering(['2', '9007199254740992'], undefined),
    'data-ahead-of-cluster',
    'index 9007199254740993',
  ],
]

const TAKEN: readonly [name: string, change: Change, more: Partial<Observed>][] = [
  ['a stopped member that is in the member list', down, {}],
  [
    'a raft snapshot that the cluster has passed',
    withSnapshot('2', '40'),
    answering(['3', '40'], ['3', '41']),
  ],
  [
    'a raft snapshot if the other members see no leader',
    withSnapshot('2', '100001'),
    answering(undefined, undefined),
  ],
  ['a raft snapshot if the observation has no raft positions', withSnapshot('2', '100001'), {}],
]

describe('member data that does not belong to the running cluster', () => {
  it.each(REFUSED)('is refused if %s', (_, change, more, kind, ...facts) => {
    const observed = changed({ 0: change }, more)
    const plan = makePlan(w.desired, observed, { now: w.now })
    expect(plan).toMatchObject({ kind: 'blocked' })
    expect(findingsOf(plan)).toContainEqual({
      member: one,
      kind,
      problem: mentioning(...facts),
      next: mentioning('/var/lib/etcd'),
    })
    expect(blockedFailure(blockedOf(plan)).facts.state).toBe(NOTHING_CHANGED.state)
  })

  it('has the expected wording for its refusals', () =>
    expectWording(
      'identity',
      REFUSED.flatMap(([, change, more]) =>
        findingsOf(planOf(changed({ 0: change }, more))).filter(({ kind }) =>
          String(kind).startsWith('data-'),
        ),
      ),
    ))

  it.each(TAKEN)('is not reported for %s', (_, change, more) => {
    expect(actsOf(planOf(changed({ 0: change }, more))).map(({ kind }) => kind)).toEqual(['staging', 'roll'])
  })

  it('is not reported for running members, whatever their raft snapshots contain', () => {
    const ahead = (): Partial<HostObserved> => ({ raftSnapshot: { term: '9', index: '900' } })
    const all = changed({ 0: ahead, 1: ahead, 2: ahead }, answering(['2', '4'], ['2', '4']))
    const healthy = { ...all, cluster: { ...all.cluster!, statuses: statuses() } }
    expect(planKind(planOf(healthy))).toBe('none')
  })

  it('gets advice on replacing the member that lists both the data and the WAL directory', () => {
    const desired = { ...w.desired, layout: { ...w.desired.layout, walDir: '/wal' } }
    const observed = changed({ 0: down }, listed({ clientUrls: [] }))
    const next = findingsOf(planOf(observed, desired)).find(
      ({ kind }) => kind === 'data-of-unstarted-member',
    )?.next
    expect(next).toContain('/var/lib/etcd and /wal')
  })
})
