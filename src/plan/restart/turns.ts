/** Decides which members have a turn in a `restart` or a `reboot`, also after a run that did not finish. */
import type { Desired } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { BootFacts, TurnNote } from '../../cluster/restarts.js'
import type { InTurn } from '../stage.js'

export interface RestartTurn extends InTurn {
  /** Set if the host is asked after `before-member` whether it needs a reboot, and is spared otherwise. */
  readonly ifNeeded?: true
}

/** Returns the facts of a member's host. Throws Error if the look has not read them. */
export const bootFactsOf = ({ boots = [] }: Pick<Observed, 'boots'>, name: string): BootFacts => {
  const facts = boots.find(({ member }) => member === name)
  if (facts === undefined) throw new Error(`the boot of ${name} was not read`)
  return facts
}

/** Less than a day, so that not even a nightly run takes the work of the last one for its own. */
const NOTE_COUNTS_MS = 20 * 3_600_000

/** Returns the note of an unfinished run, unless it is too old to count, or the host's clock went back. */
export const recentNote = ({ note }: BootFacts): TurnNote | undefined =>
  note && note.ageMs > -60_000 && note.ageMs < NOTE_COUNTS_MS ? note : undefined

/** Returns the warning for a host that is not rebooted because it cannot tell whether it needs that. */
export const unknownNeedWarning = ({ member, need }: BootFacts): string =>
  `${member}: cannot tell whether it needs a reboot, so it gets none: ${need?.reason ?? 'it did not say'}; install needs-restarting there, or set reboot-when to always`

/** Returns why a member has a turn; undefined if it has none. */
const turnOf = ({ reboot, roll }: Desired, facts: BootFacts): Omit<RestartTurn, 'member'> | undefined => {
  const { need } = facts
  const isDone = recentNote(facts)?.hadEffect === true
  if (reboot?.when !== 'needed')
    return isDone ? undefined : { reason: reboot ? 'reboot-when is always' : 'with the files that it has' }
  if (isDone && need?.answer !== 'yes') return undefined
  // The hook may install what makes a reboot needed.
  if (roll.beforeMember !== '')
    return { ifNeeded: true, reason: 'if it needs that after before-member, which runs in any case' }
  return need?.answer === 'yes' ? { reason: need.reason } : undefined
}

/**
 * Returns the turns in their order: a member whose turn an earlier run has begun, the other followers as
 * `hosts` lists them, the leader.
 */
export const restartTurns = (desired: Desired, observed: Observed): readonly RestartTurn[] => {
  const leader = observed.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member
  const rank = ({ member }: RestartTurn): number =>
    member === leader ? 2 : recentNote(bootFactsOf(observed, member))?.isOpen ? 0 : 1
  return desired.members
    .flatMap(({ name: member }): readonly RestartTurn[] => {
      const turn = turnOf(desired, bootFactsOf(observed, member))
      return turn ? [{ member, ...turn, ...(member === leader && { turn: 'last' as const }) }] : []
    })
    .sort((a, b) => rank(a) - rank(b))
}
