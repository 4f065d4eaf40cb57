/**
 * Decides which members `restart` and `reboot` work on, and in which order. A member's turn consists of
 * the hook `before-member`, its restart or reboot, and the hook `after-member`. Marker files on the hosts
 * show how far an interrupted run got. A frozen member has a process that is suspended or hangs.
 */
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { MemberHistory } from '../../cluster/roll/history.js'
import type { BootFacts, RestartMarker } from '../../cluster/roll/restarts.js'
import type { TargetState } from '../../cluster/target.js'
import { type Message, ofMember } from '../../message.js'
import { pendingEdits } from '../checks/edits.js'
import { describeFrozen, frozenHostsToRestart } from '../checks/frozen.js'
import type { RollingItem } from '../stage.js'
import { hostOf } from '../state/hosts.js'
import { releasesOf } from '../state/versions.js'

export interface RestartTurn extends RollingItem {
  /** Set if the host is asked after `before-member` whether it needs a reboot, and is spared otherwise. */
  readonly ifNeeded?: true // Reboot only if the host reports that it needs a reboot.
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
export const recentRestartMarker = ({ note: marker }: BootFacts): RestartMarker | undefined =>
  marker && marker.ageMs > -60_000 && marker.ageMs < MAX_MARKER_AGE_MS ? marker : undefined

const wasRestarted = (facts: BootFacts): boolean => recentRestartMarker(facts)?.hadEffect === true
const hasUnfinishedTurn = (facts: BootFacts): boolean => recentRestartMarker(facts)?.isOpen === true

/** Checks whether an unfinished run of this operation has restarted the member, and not ended its turn. */
export const hasOpenRestartTurn = ({ boots = [] }: Pick<Observed, 'boots'>, name: string): boolean =>
  boots.some((facts) => facts.member === name && wasRestarted(facts) && hasUnfinishedTurn(facts))

export const unknownRebootNeedWarning = ({ member, need }: BootFacts): Message =>
  ofMember(
    member,
    `cannot tell whether it needs a reboot, so it gets none: ${need?.reason ?? 'no reason was reported'}; install needs-restarting there, or set reboot-when to always`,
  )

export const describeEdits = (member: string, edits: readonly string[]): Message =>
  ofMember(member, `will start with edited settings, which no run can roll back: ${edits.join(', ')}`)

export const pendingRelease = (observed: Observed, host: HostObserved) => {
  const { running: from, next: to } = releasesOf(observed, host)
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

/**
 * Returns the members whose crashes hold up a rollout. If the journals do not show which settings are staged,
 * any crash with the present ones may do that.
 */
const crashedMembers = ({ histories = [], settingsHistories = [] }: Observed): readonly string[] => {
  const crashedIn = (all: readonly MemberHistory[]): readonly string[] =>
    all.flatMap(({ member, crashes = 0, unread }) => (crashes > 0 || unread !== undefined ? member : []))
  const withSettings = (state: string) => settingsHistories.filter((history) => history.state === state)
  const known = crashedIn([...histories, ...withSettings('staged')])
  return known.length > 0 ? known : crashedIn(withSettings('unknown'))
}

/** Returns why a member is restarted or rebooted; undefined if it is skipped. */
const planTurn = (
  desired: TargetState,
  observed: Observed,
  member: Member,
): Omit<RestartTurn, 'member'> | undefined => {
  const { reboot, roll } = desired
  const facts = bootFactsOf(observed, member.name)
  const { need: rebootNeed } = facts
  const host = hostOf(observed, member)
  if (!reboot && frozenHostsToRestart(desired, observed).includes(host))
    return { turn: 'first', reason: describeFrozen(host) }
  if (desired.restartsOnlyCrashed)
    return crashedMembers(observed).includes(member.name) ? { reason: 'to accept its crash' } : undefined
  // After a failed restart, people may edit the files of all members, including those already restarted.
  const isDone = wasRestarted(facts) && (reboot !== undefined || !hasNewerFiles(desired, observed, member))
  if (reboot?.when !== 'needed')
    return isDone
      ? undefined
      : { reason: reboot ? 'reboot-when is always' : 'with its current configuration' }
  if (isDone && rebootNeed?.answer !== 'yes') return undefined
  // The hook may install updates that require a reboot.
  if (roll.beforeMember !== '')
    return { ifNeeded: true, reason: 'if it needs that after before-member, which runs in any case' }
  return rebootNeed?.answer === 'yes' ? { reason: rebootNeed.reason } : undefined
}

/**
 * Returns the turns in their order: frozen members, a member whose turn an earlier run has begun, the other
 * followers as `hosts` lists them, the leader.
 */
export const restartTurns = (desired: TargetState, observed: Observed): readonly RestartTurn[] => {
  const leader = observed.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member
  const rank = ({ member, turn: position }: RestartTurn): number => {
    if (position === 'first') return -1
    if (member === leader) return 2
    return hasUnfinishedTurn(bootFactsOf(observed, member)) ? 0 : 1
  }
  return desired.members
    .flatMap((member): RestartTurn | [] => {
      const planned = planTurn(desired, observed, member)
      if (planned === undefined) return []
      const edits = pendingEdits(desired, observed, member).map(({ description }) => description)
      return {
        member: member.name,
        ...planned,
        ...(edits.length > 0 && { edits }),
        ...(member.name === leader && { turn: 'last' as const }),
      }
    })
    .sort((a, b) => rank(a) - rank(b))
}

/** Only frozen members are marked to go first. */
export const frozenMembersIn = (turns: readonly RestartTurn[]): readonly string[] =>
  turns.filter(({ turn }) => turn === 'first').map(({ member }) => member)
