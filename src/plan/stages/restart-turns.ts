/**
 * Decides which members `restart` and `reboot` work on, and in which order. Each member's part is its turn.
 * Marker files on the hosts show which turns an interrupted run has already done.
 */
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { BootFacts, RestartMarker } from '../../cluster/roll/restarts.js'
import type { TargetState } from '../../cluster/target.js'
import { type Message, ofMember } from '../../message.js'
import { pendingEdits } from '../checks/edits.js'
import { describeFrozen, frozenHostsToRestart } from '../checks/frozen.js'
import type { RollingItem } from '../stage.js'
import { hostOf } from '../state/hosts.js'

export interface RestartTurn extends RollingItem {
  /** Set if the host is asked after `before-member` whether it needs a reboot, and is spared otherwise. */
  readonly ifNeeded?: true
  /** The settings that were edited since the member started, and that it gets now. */
  readonly edits?: readonly string[]
}

/** Throws Error if the observation has not read the boot facts of the member's host. */
export const bootFactsOf = ({ boots = [] }: Pick<Observed, 'boots'>, name: string): BootFacts => {
  const facts = boots.find(({ member }) => member === name)
  if (facts === undefined) throw new Error(`the boot of ${name} was not read`)
  return facts
}

/** Less than a day, so that even a nightly run never mistakes the previous run's markers for its own. */
const MAX_MARKER_AGE_MS = 20 * 3_600_000

/** Returns the marker file of an unfinished run, unless it is too old or the host's clock was set back. */
export const recentRestartMarker = ({ note }: BootFacts): RestartMarker | undefined =>
  note && note.ageMs > -60_000 && note.ageMs < MAX_MARKER_AGE_MS ? note : undefined

/** Checks whether an unfinished run of this operation has restarted the member, and not ended its turn. */
export const hasOpenRestartTurn = ({ boots = [] }: Pick<Observed, 'boots'>, name: string): boolean =>
  boots.some((facts) => facts.member === name && recentRestartMarker(facts)?.hadEffect && facts.note?.isOpen)

export const unknownRebootNeedWarning = ({ member, need }: BootFacts): Message =>
  ofMember(
    member,
    `cannot tell whether it needs a reboot, so it gets none: ${need?.reason ?? 'no reason was reported'}; install needs-restarting there, or set reboot-when to always`,
  )

export const describeEdits = (member: string, edits: readonly string[]): Message =>
  ofMember(member, `will start with edited settings, which no run can roll back: ${edits.join(', ')}`)

export const pendingRelease = ({ cluster }: Observed, { member, binaries }: HostObserved) => {
  const from = cluster?.statuses?.find((status) => status.member === member)?.version
  const to = binaries.etcd?.version
  return from && to && from !== to ? { from, to } : undefined
}

/** Checks whether a member's files are known to have changed since it started. */
const hasNewerFiles = (desired: TargetState, observed: Observed, member: Member): boolean => {
  const host = hostOf(observed, member)
  return (
    pendingEdits(desired, observed, member).length > 0 ||
    pendingRelease(observed, host) !== undefined ||
    host.service.needsReload ||
    host.process?.caChangedSince === true
  )
}

/** Returns why a member is restarted or rebooted; undefined if it is skipped. */
const planTurn = (
  desired: TargetState,
  observed: Observed,
  member: Member,
): Omit<RestartTurn, 'member'> | undefined => {
  const { reboot, roll } = desired
  const facts = bootFactsOf(observed, member.name)
  const { need } = facts
  const host = hostOf(observed, member)
  if (!reboot && frozenHostsToRestart(desired, observed).includes(host))
    return { turn: 'first', reason: describeFrozen(host) }
  // After a failed restart, people may edit the files of all members, including those already restarted.
  const isDone =
    recentRestartMarker(facts)?.hadEffect === true &&
    (reboot !== undefined || !hasNewerFiles(desired, observed, member))
  if (reboot?.when !== 'needed')
    return isDone
      ? undefined
      : { reason: reboot ? 'reboot-when is always' : 'with its current configuration' }
  if (isDone && need?.answer !== 'yes') return undefined
  // The hook may install updates that require a reboot.
  if (roll.beforeMember !== '')
    return { ifNeeded: true, reason: 'if it needs that after before-member, which runs in any case' }
  return need?.answer === 'yes' ? { reason: need.reason } : undefined
}

/**
 * Returns the turns in their order: frozen members, a member whose turn an earlier run has begun, the other
 * followers as `hosts` lists them, the leader.
 */
export const restartTurns = (desired: TargetState, observed: Observed): readonly RestartTurn[] => {
  const leader = observed.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member
  const rank = ({ member, turn }: RestartTurn): number =>
    turn === 'first'
      ? -1
      : member === leader
        ? 2
        : recentRestartMarker(bootFactsOf(observed, member))?.isOpen
          ? 0
          : 1
  return desired.members
    .flatMap((one): readonly RestartTurn[] => {
      const [member, turn] = [one.name, planTurn(desired, observed, one)]
      if (turn === undefined) return []
      const edits = pendingEdits(desired, observed, one).map(({ description }) => description)
      return [
        {
          member,
          ...turn,
          ...(edits.length > 0 && { edits }),
          ...(member === leader && { turn: 'last' as const }),
        },
      ]
    })
    .sort((a, b) => rank(a) - rank(b))
}

export const frozenMembersIn = (turns: readonly RestartTurn[]): readonly string[] =>
  turns.filter(({ turn }) => turn === 'first').map(({ member }) => member)
