import { describe, expect, it } from 'vitest'
import type { Member } from '../../../src/cluster/member.js'
import type { HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import { planJson } from '../../../src/report/json.js'
import { memberAt } from '../../pki/members.js'
import { findingsOf } from '../acts.js'
import { finding } from '../findings.js'
import * as w from '../fixtures.js'
import { CLUSTER, planOf, rows, stopped, toldBy } from './fixtures.js'

const [one, two, three] = rows.map(({ id }, index) => ({ id, member: w.members[index]! })) as [Of, Of, Of]
interface Of {
  readonly id: string
  readonly member: Member
}
const dataOf = ({ id }: Of) => ({ clusterId: CLUSTER, memberId: id })
const serving = (of: Of, ...peers: readonly Of[]): HostObserved => ({
  ...w.runningHost(of.member),
  dataIdentity: dataOf(of),
  connectedPeerIds: peers.map(({ id }) => id),
})

/** The member at its old address. It is listed at the new one, but its files and process are the old ones. */
const was: Member = { ...memberAt('10.1.1.3'), name: three.member.name }
const BETWEEN = {
  'was rolled back to its old address': {
    ...w.runningHost(was),
    dataIdentity: dataOf(three),
    connectedPeerIds: [one.id, two.id],
  },
  'is stopped': stopped(dataOf(three))(was),
} as const satisfies Readonly<Record<string, HostObserved>>

const observedWith = (third: HostObserved, ...others: readonly HostObserved[]): Observed => {
  const up = w.names.slice(0, third.service.activeState === 'active' ? 3 : 2)
  const statuses = up.map((member, index) => ({
    member,
    version: '3.6.14',
    storageVersion: '',
    isLeader: index === 0,
  }))
  const hosts = [serving(one, two), serving(two, one), third, ...others]
  return w.observedState(hosts, { cluster: { ...w.cluster, statuses } })
}

describe.each(Object.entries(BETWEEN))(
  'a member whose address change was interrupted, and that %s',
  (_, third) => {
    it('is restarted at the new address', () => {
      const plan = planOf(observedWith(third))
      expect(findingsOf(plan)).toEqual([])
      expect(toldBy(plan)).toContain('roll: 3')
    })

    it('is restarted at the new address before another member joins', () => {
      const fourth = memberAt('10.0.0.4')
      const plan = planOf(observedWith(third, w.bareHost(fourth)), { members: [...w.members, fourth] })
      expect(findingsOf(plan)).toEqual([])
      expect(toldBy(plan)).toEqual(['staging: 3', 'roll: 3', 'verify: 1 2 3'])
      expect(planJson(plan).anew).toBe(true)
    })

    it('is restarted at the new address before another member leaves', () => {
      const [first, ...members] = w.members as [Member, ...Member[]]
      const plan = planOf(observedWith(third), { members, leaving: [first] })
      expect(findingsOf(plan)).toEqual([])
      expect(toldBy(plan)).toEqual(['staging: 3', 'roll: 3', 'verify: 2 3 1'])
    })
  },
)

it('a membership change is refused if peers cannot connect to a member at its listed address', () => {
  const plan = planOf(observedWith({ ...serving(three, one, two) }, w.bareHost(memberAt('10.0.0.4'))), {
    members: [...w.members, memberAt('10.0.0.4')],
  })
  expect(findingsOf(plan)).toMatchObject([
    finding('peer-link-missing', one.member.name, three.member.name),
    finding('peer-link-missing', two.member.name, three.member.name),
  ])
  for (const { problem } of findingsOf(plan)) expect(problem.match(/etcd-[\d.]+/g)).toHaveLength(1)
})
