import { canLoseMembers, OLD_NEXT } from '../cluster/raft-members.js'
import type { RollTask } from './port.js'
import { RollFailure, stopped } from './stop.js'
import { memberOf } from './view.js'
import { look, type EngineState } from './work.js'

const RESTARTS: ReadonlySet<RollTask['act']> = new Set([undefined, 'roll', 'move'] as const)

/**
 * Does what restarts a member, and ends the way there if it came back with old members, as etcd 3.6 can. If it fails, that is the reason, although
 * another member may be the one that is unhealthy. Throws RollFailure.
 */
export const withItsMembers = async (
  work: EngineState,
  member: string,
  act: () => Promise<void>,
): Promise<void> => {
  try {
    await act()
  } catch (error) {
    const says = error instanceof RollFailure && !error.cancelled && (await oldMembersOf(work, member))
    if (!says) throw error
    const why = [`${member} ${says}`, error.facts.why].filter((clause) => clause !== undefined).join('; ')
    throw error.withFacts({ why, next: OLD_NEXT })
  }
  const says = await oldMembersOf(work, member)
  if (says === undefined) return
  throw stopped(work, {
    what: 'its restart triggered a bug in etcd 3.6',
    member,
    why: `it ${says}`,
    state: 'it is running, and no other member is restarted until this is fixed',
    next: OLD_NEXT,
  })
}

const oldMembersOf = async (work: EngineState, member: string): Promise<string | undefined> => {
  const { world, task } = work
  if (!RESTARTS.has(task.act)) return undefined
  try {
    const { view } = await look(work, [])
    const version = memberOf(view, member)?.status?.version
    // Nothing is asked where that cannot be: another look would follow.
    if (!canLoseMembers(version ?? '') || view.listed === undefined) return undefined
    return await world.oldMembers?.(member, version!, view.listed)
  } catch {
    // Whoever does not answer is told of by the gate that follows.
    return undefined
  }
}
