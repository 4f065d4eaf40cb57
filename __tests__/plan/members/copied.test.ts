import { describe, expect, it } from 'vitest'
import type { Desired } from '../../../src/cluster/desired.js'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { memberAt } from '../../pki/members.js'
import { findingsOf } from '../acts.js'
import { expectWording, finding } from '../findings.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rows, stopped, observedCluster } from './fixtures.js'

const [one, two, three] = w.members as [Member, Member, Member]
const fourth = memberAt('10.0.0.4')
const ofTwo = { clusterId: CLUSTER, memberId: rows[1]!.id }

/** A running member that reports connections to all its peers. */
const linked = (member: Member): HostObserved => {
  const own = rows.find(({ name }) => name === member.name)!
  const peers = rows.flatMap(({ id }) => (id === own.id ? [] : [id]))
  return {
    ...w.runningHost(member),
    connectedPeerIds: peers,
    dataIdentity: { clusterId: CLUSTER, memberId: own.id },
  }
}
const cloneAt = (name: string): HostObserved => ({ ...stopped(ofTwo)(two), member: name })

describe("a copy of a member's data on a second host", () => {
  const cases: readonly [what: string, world: Observed, more: Partial<Desired>, expected: unknown][] = [
    [
      'it is on the host of another member',
      observedCluster(rows, stopped(ofTwo)),
      {},
      finding('data-copied', three.name, two.name, two.peerUrl),
    ],
    [
      "a new host was cloned from a member's host",
      w.observedState([...w.members.map(linked), cloneAt(fourth.name)], { cluster: w.cluster }),
      { members: [...w.members, fourth] },
      finding('data-copied', fourth.name, two.name, two.peerUrl),
    ],
    [
      "the clone has the member's name and the original still serves on an unlisted host",
      w.observedState([linked(one), linked(three), cloneAt(two.name)], { cluster: w.cluster }),
      { members: [one, three, { ...fourth, name: two.name }] },
      finding('data-copied', two.name, two.name, two.peerUrl),
    ],
    [
      'no cluster answers',
      w.observedState(w.hostsOf(w.bareHost, stopped(ofTwo), stopped(ofTwo))),
      {},
      finding('data-copied', two.name, three.name),
    ],
  ]
  it.each(cases)('is refused if %s', (_, observed, more, expected) => {
    const [first] = findingsOf(planOf(observed, more))
    expect(first).toEqual(expected)
    expect(first?.next).toContain('/var/lib/etcd')
  })

  it('has the expected wording for the refusal', () =>
    expectWording(
      'copied',
      cases.map(([, observed, more]) => findingsOf(planOf(observed, more))[0]!),
    ))
})
