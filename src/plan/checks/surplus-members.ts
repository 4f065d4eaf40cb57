/** Reports listed members that are not in `hosts`. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import type { Finding, Remedy } from '../plan.js'
import { ourMemberHoldsData } from '../state/current-member.js'
import { oldPortAdvice } from '../state/member-list.js'

type Row = Pick<MemberListed, 'id' | 'name' | 'peerUrls'>

export const surplusMemberFinding = (desired: Desired, observed: Observed, row: Row): Finding => ({
  kind: 'not-in-hosts',
  about: { kind: 'listed-member', row },
  problem: 'is in the member list but not in hosts',
  next: 'add its host to hosts to keep it; to remove it, add its host with leave at the end of the line, or, if that host is permanently lost, set prune to true',
  ...(oldPortAdvice(desired, row) ?? pruneAdvice(observed, row)),
})

/**
 * Advises `prune` for a listed member that has never started, or is down and has no data on the host with its
 * name. Returns undefined for any other, whose line in `hosts` may be missing by mistake.
 */
export const pruneAdvice = (observed: Observed, row: Row): Remedy | undefined => {
  const advice = { set: { prune: 'true' } }
  if (row.name === '') {
    return {
      next: 'set prune to true to remove it from the member list; to keep it, add its host to hosts, with the address that is listed',
      advice,
    }
  }
  const host = observed.hosts.find(({ member }) => member === row.name)
  if (!host || host.hasMemberData || ourMemberHoldsData(host) || isUp(observed, row)) return undefined
  return {
    next: 'it is down, and its name is in hosts with another address and no data: set prune to true to remove it, or write the listed address',
    advice,
  }
}

export const isUp = ({ cluster, hosts }: Observed, { id, name }: Row): boolean =>
  cluster?.statuses?.some(({ member }) => member === name) === true ||
  cluster?.answering?.includes(id) === true ||
  hosts.some(({ connectedPeerIds }) => connectedPeerIds?.includes(id) === true)
