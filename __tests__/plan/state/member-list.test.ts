import { describe, expect, it } from 'vitest'
import type { ClusterObserved } from '../../../src/cluster/observed.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import { subjectName } from '../../../src/plan/plan.js'
import { membershipDifferences } from '../../../src/plan/state/member-list.js'
import { findingsOf } from '../acts.js'
import { expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'

describe('the comparison of the member list with hosts', () => {
  const rows = w.cluster.members
  const change = (index: number, more: Partial<(typeof rows)[number]>): ClusterObserved['members'] =>
    rows.map((row, at) => (at === index ? { ...row, ...more } : row))
  const cases: readonly [
    name: string,
    members: ClusterObserved['members'],
    member: string,
    kind: string,
    ...facts: string[],
  ][] = [
    [
      'reports a host that is not a member',
      rows.slice(0, 2),
      'etcd-10.0.0.3',
      'not-a-member',
      'cdf818194e3a8c32',
    ],
    [
      'reports a member that is not in hosts',
      [...rows, { ...rows[0]!, id: 'ab', name: 'old', peerUrls: ['https://10.0.0.9:2380'] }],
      'old (ab)',
      'not-in-hosts',
    ],
    [
      'reports a never-started member that is not in hosts',
      [...rows, { ...rows[0]!, id: 'ab', name: '', peerUrls: ['https://10.0.0.9:2380'] }],
      'ab (https://10.0.0.9:2380, never started)',
      'not-in-hosts',
    ],
    ['reports a host whose member never started', change(1, { name: '' }), 'etcd-10.0.0.2', 'never-started'],
    [
      'reports another peer URL',
      change(1, { peerUrls: ['https://10.9.9.9:2380'] }),
      'etcd-10.0.0.2',
      'peer-url-differs',
      'https://10.9.9.9:2380',
      'https://10.0.0.2:2380',
    ],
    ['reports another name', change(1, { name: 'infra1' }), 'etcd-10.0.0.2', 'name-differs', 'infra1'],
  ]
  it('reports a second peer URL', () => {
    const members = change(1, { peerUrls: [w.members[1]!.peerUrl, 'https://10.9.9.9:2380'] })
    const found = membershipDifferences(w.desired, { ...w.cluster, members })
    expect(found.map(({ kind, about }) => [kind, subjectName(about)])).toEqual([
      ['several-peer-urls', w.names[1]],
    ])
  })

  const findingsWith = (members: ClusterObserved['members']) =>
    findingsOf(
      makePlan(w.desired, { ...w.convergedState, cluster: { ...w.cluster, members } }, { now: w.now }),
    )

  it.each(cases)('%s', (_, members, member, kind, ...facts) => {
    expect(membershipDifferences(w.desired, { ...w.cluster, members })).toMatchObject([{ kind }])
    expect(findingsWith(members)).toEqual([finding(kind, member, ...facts)])
  })

  it('has the expected wording for each difference', () =>
    expectWording(
      'membership',
      cases.flatMap(([, members]) => findingsWith(members)),
    ))
})
