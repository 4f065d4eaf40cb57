/**
 * A "turn" is one member's part of a rolling operation: `before-member`, the change, the soak (a period in
 * which the member must stay healthy), and `after-member`.
 */

export const TURN_ACTIONS = ['roll', 'restart', 'reboot', 'defragment', 'join', 'remove', 'move'] as const

/** The change that a turn makes to its member. */
export type TurnAction = (typeof TURN_ACTIONS)[number]

/** A turn that has begun and has not ended, as the marker file on a host records it. */
export interface UnfinishedTurn {
  readonly member: string
  readonly act: TurnAction
  /** True until the member has stayed healthy for the soak time. */
  readonly needsSoak: boolean
  /** True if a run with `after-member` began the turn. */
  readonly needsHook: boolean
  /** True if that run also had `before-member`, which may have drained the member of clients. */
  readonly mayBeDrained: boolean
}

export interface TurnMarker extends UnfinishedTurn {
  /**
   * Set if the turn began as a removal. Another member's host has that marker file, because later runs do not
   * connect to the host of a removed member.
   */
  readonly removal?: { readonly id: string; readonly endpoint: string }
}

/** Checks whether only a run with `after-member` can end the turn. A removed member stays drained anyway. */
export const waitsForHook = ({ act, mayBeDrained }: UnfinishedTurn): boolean =>
  mayBeDrained && act !== 'remove'

/** Checks whether a run has anything left to do for the turn. */
export const canAdvanceTurn = (turn: UnfinishedTurn, hasAfterHook: boolean): boolean =>
  hasAfterHook || turn.needsSoak || !waitsForHook(turn)

/** Returns what is left of the turn, as a clause that names the member. */
export const describeUnfinishedTurn = (turn: UnfinishedTurn): string => {
  if (!turn.needsHook) return `the soak of ${turn.member} is unfinished`
  return turn.mayBeDrained
    ? `${turn.member} may still be drained, because after-member has not succeeded for it`
    : `after-member has not succeeded for ${turn.member}`
}
