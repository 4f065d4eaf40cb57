import { hasStaleRaftBug, OUTDATED_LIST_STEP } from '../cluster/status/raft-members.js'
import { RolloutFailure, rolloutFailure } from './rollout-failure.js'
import { findMember, restartsMembers } from './view.js'
import { observe, type EngineState } from './state.js'

/**
 * Runs `change`, then throws RolloutFailure if the member restarted with an outdated raft membership, which
 * is a bug in etcd 3.6. If `change` fails and the member has that bug, the failure also reports the bug,
 * because it can make a different member look unhealthy.
 */
export const withMembershipCheck = async (
  engine: EngineState,
  member: string,
  change: () => Promise<void>,
): Promise<void> => {
  try {
    await change()
  } catch (error) {
    const clause =
      error instanceof RolloutFailure &&
      !error.cancelled &&
      (await describeOutdatedMembership(engine, member))
    if (!clause) throw error
    const why = [`${member} ${clause}`, error.facts.why].filter((clause) => clause !== undefined).join('; ')
    throw error.withFacts({ why, ...OUTDATED_LIST_STEP })
  }
  const clause = await describeOutdatedMembership(engine, member)
  if (clause === undefined) return
  throw rolloutFailure(engine, {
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
const describeOutdatedMembership = async (
  engine: EngineState,
  member: string,
): Promise<string | undefined> => {
  const { driver, task } = engine
  if (!restartsMembers(task)) return undefined
  try {
    const { view } = await observe(engine, [])
    const version = findMember(view, member)?.status?.version
    // Unaffected versions are not queried, because that would discard the cached observation.
    if (!hasStaleRaftBug(version ?? '') || view.memberList === undefined) return undefined
    return await driver.compareMembership?.(member, version!, view.memberList)
  } catch {
    // The next gate reports a member that does not respond.
    return undefined
  }
}
