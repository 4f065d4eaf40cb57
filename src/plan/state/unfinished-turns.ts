/**
 * A turn is one member's part of a rolling operation, including its hooks. A marker file records the turn
 * until it ends, so that the next run can finish it.
 */

import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { TurnMarker } from '../../cluster/roll/turn.js'

export type HostsAndCluster = Pick<Observed, 'hosts'> & Partial<Pick<Observed, 'cluster'>>

/** A turn that an earlier run began, as its marker file records it. */
export interface RecordedTurn extends TurnMarker {
  /** The name of the member whose host stores the marker. For a removal, that is a member that stays. */
  readonly host: string
}

/**
 * Returns the unfinished turns, one for each member. A removal is reported as `remove` only once the member
 * is out of the member list, and as a restart (`roll`) until then. Otherwise the `after-member` hook might
 * destroy the machine of a live member.
 */
export const recordedTurns = ({ hosts, cluster }: HostsAndCluster): readonly RecordedTurn[] => {
  const turns = hosts.flatMap(({ member: host, unfinishedTurns = [] }) =>
    unfinishedTurns.map((turn): RecordedTurn => {
      const { removal, act } = turn
      const hasLeft = removal && cluster?.members.every(({ id }) => id !== removal.id)
      return { ...turn, host, act: hasLeft ? 'remove' : act === 'remove' ? 'roll' : act }
    }),
  )
  // If a member has two markers, the marker of its removal is the newer one.
  return turns.filter(
    (turn) => turn.removal || !turns.some(({ member, removal }) => removal && member === turn.member),
  )
}

export const hasAfterHook = ({ roll }: Pick<Desired, 'roll'>): boolean => roll.afterMember !== ''
