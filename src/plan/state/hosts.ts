/** Finds a member's host in an observation. */
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'

/** Returns the observed host of a member. Throws Error if there is none, because a plan would be a guess. */
export const hostOf = ({ hosts }: Observed, { name }: Pick<Member, 'name'>): HostObserved => {
  const host = hosts.find(({ member }) => member === name)
  if (host === undefined) throw new Error(`host of ${name} was not observed`)
  return host
}

/** Checks whether a member's service is not active, it returned no status, or the cluster has no quorum. */
export const isMemberDown = (observed: Observed, { name }: Pick<Member, 'name'>): boolean =>
  hostOf(observed, { name }).service.activeState !== 'active' ||
  observed.cluster === undefined ||
  observed.cluster.statuses?.some(({ member }) => member === name) === false
