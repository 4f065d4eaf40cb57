import type { Desired } from '../../../src/cluster/desired.js'
import type { Member } from '../../../src/cluster/member.js'
import type { DataIdentity, HostObserved } from '../../../src/cluster/observed-host.js'
import type { Observed } from '../../../src/cluster/observed.js'
import type { MemberListed } from '../../../src/cluster/status/answers.js'
import { makePlan } from '../../../src/plan/make-plan.js'
import type { Plan } from '../../../src/plan/plan.js'
import { stagesOf } from '../acts.js'
import * as w from '../fixtures.js'

export const rows = w.cluster.members
export const CLUSTER = w.cluster.clusterId

export const planOf = (observed: Observed, more: Partial<Desired> = {}): Plan =>
  makePlan({ ...w.desired, ...more }, observed, { now: w.now })

/** Returns "KIND: member numbers" for every stage, with ", cleared" if the stage clears a host. */
export const toldBy = (plan: Plan): readonly string[] =>
  stagesOf(plan).map(({ kind, items }) => {
    const numbers = new Set(items.map(({ member }) => member.split('.').at(-1)))
    const clears = items.some((item) => 'act' in item && item.act === 'clear')
    return `${kind}: ${[...numbers].join(' ')}${clears ? ', cleared' : ''}`
  })

/**
 * The last hosts come from the builders in `others`, and the rest are running members. `listed` is the member
 * list.
 */
export const observedCluster = (
  listed: readonly MemberListed[],
  ...others: readonly ((member: Member) => HostObserved)[]
): Observed => {
  const serving = w.members.slice(0, w.members.length - others.length).map(() => w.runningHost)
  const hosts = w.hostsOf(...serving, ...others)
  const statuses = hosts
    .filter(({ service }) => service.activeState === 'active')
    .map(({ member }) => ({ member, version: '3.6.14', storageVersion: '', isLeader: false }))
  return w.observedState(hosts, { cluster: { ...w.cluster, members: listed, statuses } })
}

export const rowOf = (index: number, more: Partial<MemberListed> = {}): MemberListed => ({
  ...rows[index]!,
  ...more,
})

/** The member list entry of a learner that has not started yet. */
export const unstarted = (index: number): MemberListed =>
  rowOf(index, { name: '', clientUrls: [], isLearner: true })

const STOPPED = { activeState: 'inactive', subState: 'dead', mainPid: 0 }

/** A stopped member. It has data only if `dataOf` is given. */
export const stopped = (dataOf?: DataIdentity, more: Partial<HostObserved> = {}) =>
  w.but(w.butService(w.runningHost, STOPPED), {
    process: undefined,
    listeners: [],
    hasMemberData: dataOf !== undefined,
    ...(dataOf && { dataIdentity: dataOf }),
    ...more,
  })
