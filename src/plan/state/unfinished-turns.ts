import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { TurnMarker } from '../../cluster/roll/turn.js'

export type TurnFacts = Pick<Observed, 'hosts'> & Partial<Pick<Observed, 'cluster'>>

/** The marker file of a member's turn in a rolling operation that an earlier run began. */
export interface RecordedTurn extends TurnMarker {
  /** The member whose host has the file. */
  readonly host: string
}

/**
 * Returns the unfinished turns that the hosts have recorded, one for each member. A turn has the act `remove`
 * only if its member has left the cluster, because a hook may dispose of a removed member's machine.
 */
export const recordedTurns = ({ hosts, cluster }: TurnFacts): readonly RecordedTurn[] => {
  const all = hosts.flatMap(({ member: host, unfinishedTurns = [] }) =>
    unfinishedTurns.map((turn): RecordedTurn => {
      const { removal, act } = turn
      const hasLeft = removal && cluster?.members.every(({ id }) => id !== removal.id)
      return { ...turn, host, act: hasLeft ? 'remove' : act === 'remove' ? 'roll' : act }
    }),
  )
  // If a member has two markers, the marker of its removal is the newer one.
  return all.filter(
    (turn) => turn.removal || !all.some(({ member, removal }) => removal && member === turn.member),
  )
}

export const hasAfterHook = ({ roll }: Pick<Desired, 'roll'>): boolean => roll.afterMember !== ''
