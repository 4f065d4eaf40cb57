import { canLoseMembers, OUTDATED_LIST_STEP } from '../cluster/status/raft-members.js'
import { RollFailure, rollFailure } from './stop.js'
import { findMember, restartsMembers } from './view.js'
import { observe, type EngineState } from './work.js'

/**
 * Runs `act`, then throws RollFailure if the member restarted with an outdated member list in its raft, a bug
 * of etcd 3.6. If `act` fails and the member has that bug, the failure names the bug too, because another
 * member may be the one that looks unhealthy.
 */
export const withMembershipCheck = async (
  work: EngineState,
  member: string,
  act: () => Promise<void>,
): Promise<void> => {
  try {
    await act()
  } catch (error) {
    const clause =
      error instanceof RollFailure && !error.cancelled && (await describeOldMembership(work, member))
    if (!clause) throw error
    const why = [`${member} ${clause}`, error.facts.why].filter((clause) => clause !== undefined).join('; ')
    throw error.withFacts({ why, ...OUTDATED_LIST_STEP })
  }
  const clause = await describeOldMembership(work, member)
  if (clause === undefined) return
  throw rollFailure(work, {
    what: 'its restart triggered a bug in etcd 3.6',
    member,
    why: `it ${clause}`,
    state: 'it is running, and no other member is restarted until this is fixed',
    ...OUTDATED_LIST_STEP,
  })
}

/**
 * Describes how a member's raft differs from the member list. Undefined if it matches or is unknown, if the
 * task restarts nothing, or if the member's version lacks the bug.
 */
const describeOldMembership = async (work: EngineState, member: string): Promise<string | undefined> => {
  const { driver, task } = work
  if (!restartsMembers(task)) return undefined
  try {
    const { view } = await observe(work, [])
    const version = findMember(view, member)?.status?.version
    // Unaffected versions are not queried, because that would discard the cached observation.
    if (!canLoseMembers(version ?? '') || view.listed === undefined) return undefined
    return await driver.oldMembers?.(member, version!, view.listed)
  } catch {
    // The next gate reports a member that does not respond.
    return undefined
  }
}
