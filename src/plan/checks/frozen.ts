/**
 * Decides how `restart` revives frozen members, whose process is suspended or hung. A frozen member is
 * restarted before all others, unless it is suspended and the quorum needs it: then it is resumed.
 */
import { shell } from '../../advised-command.js'
import { type Desired, layoutOf } from '../../cluster/desired.js'
import { quorumOf } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import type { Remedy } from '../plan.js'
import { whyStartIsUnsafe } from '../state/versions.js'
import { deniesAccess } from './authentication.js'

/**
 * Returns the hosts whose member is suspended or hung. A member that is starting has no active service yet,
 * and a member that is partitioned or behind still reports its status.
 */
export const frozenHosts = (observed: Observed): readonly HostObserved[] =>
  observed.hosts.filter((host) => host.process?.suspended !== undefined || isHung(observed, host))

const isHung = (observed: Observed, { member, service, process }: HostObserved): boolean => {
  const { cluster, silentMembers = [] } = observed
  return (
    process !== undefined &&
    service.activeState === 'active' &&
    silentMembers.some((one) => one.member === member && one.statusTimedOut) &&
    !cluster?.statuses?.some((status) => status.member === member) &&
    !deniesAccess(observed, member)
  )
}

/** Checks whether a member is silent because it is defragmenting or receiving a snapshot. */
const isBusy = ({ boots = [] }: Observed, { member, process }: HostObserved): boolean =>
  !process?.suspended && boots.some((facts) => facts.member === member && facts.isWritingDatabase)

const othersServeAsQuorum = ({ members }: Desired, { cluster, silentMembers = [] }: Observed): boolean =>
  (cluster?.statuses ?? []).filter(
    ({ member, raft }) => raft && !silentMembers.some((one) => one.member === member),
  ).length >= quorumOf(members.length)

/** Returns the members to resume: those that the quorum needs, because a restart needs a serving cluster. */
export const frozenHostsToResume = (desired: Desired, observed: Observed): readonly HostObserved[] =>
  othersServeAsQuorum(desired, observed) ? [] : observed.hosts.filter(({ process }) => process?.suspended)

/**
 * Returns the frozen members that are restarted before all others. A hung member may still vote, so the
 * others must be a quorum without it, unless it is the only member.
 */
export const frozenHostsToRestart = (desired: Desired, observed: Observed): readonly HostObserved[] =>
  othersServeAsQuorum(desired, observed) || desired.members.length === 1
    ? frozenHosts(observed).filter((host) => !isBusy(observed, host))
    : []

const SUSPENSIONS = {
  signal: 'its process is suspended by a signal (SIGSTOP)',
  freezer: 'its process is suspended by the cgroup freezer',
}

export const describeFrozen = ({ process }: HostObserved): string =>
  process?.suspended ? SUSPENSIONS[process.suspended] : 'its process runs but does not answer'

/** Returns the remedy for a frozen member that this run does not revive. */
export const remedyForFrozen = (desired: Desired, observed: Observed, host: HostObserved): Remedy => {
  const canRevive =
    host.process?.suspended !== undefined || frozenHostsToRestart(desired, observed).includes(host)
  const wouldStart = !host.deletedOpenFile && whyStartIsUnsafe(observed, host) === undefined
  return canRevive && desired.operation !== 'restart' && wouldStart
    ? {
        next: 'run the restart operation, which revives that member first',
        advice: { set: { operation: 'restart' }, isFirst: true },
      }
    : { next: manualRevivalAdvice(desired, observed, host, canRevive) }
}

const manualRevivalAdvice = (
  desired: Desired,
  observed: Observed,
  host: HostObserved,
  canRevive: boolean,
): string => {
  const { serviceName } = layoutOf(desired, { name: host.member })
  const suspended = host.process?.suspended
  if (suspended === 'signal')
    return `run ${shell`systemctl kill --signal=CONT ${serviceName}`} on that host to resume it`
  if (suspended === 'freezer') return 'thaw its cgroup; the health operation prints the command'
  if (host.deletedOpenFile) return 'check its journal, and do not restart it: its data files were deleted'
  const whyUnsafe = whyStartIsUnsafe(observed, host)
  if (whyUnsafe !== undefined) return `check its journal, and do not restart it: it ${whyUnsafe}`
  const byHand = `run ${shell`systemctl restart ${serviceName}`} on that host`
  if (isBusy(observed, host))
    return `it is defragmenting or receiving a snapshot, so wait for that to finish; if its journal shows no progress, ${byHand}`
  return canRevive
    ? `fix any other problem listed here, or ${byHand}`
    : `it may still vote, and the quorum would then depend on it; if writes already fail or you accept downtime, ${byHand}`
}
