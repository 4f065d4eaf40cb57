/**
 * The rules of a paused rollout, checked on what a run has shown and done. Neither this file nor the model
 * that it reads imports anything from src/.
 */
import {
  canStart,
  type Cluster,
  compareVersions,
  type EventName,
  hasData,
  type Host,
  hostAt,
  isRunning,
  memberHosts,
  minorOf,
  onDisk,
} from './cluster.js'
import type { ForeignEventName } from './foreign-events.js'
import { nameOf } from './inputs.js'
import type { Action, PlanRecord, RunRecord } from './record.js'
import { type Change, hasChange, hasOrHadChange } from './rollouts.js'

export const RULES = {
  'final-despite-limit': 'A run with stop-after never raises the cluster version.',
  'final-unannounced': 'A run raises the cluster version only if its first screen says so.',
  'final-before-refusal': 'A run that foresees a refusal does not raise the cluster version.',
  'unrequested-upgrade': 'A run with the old version or none gives no member the new version.',
  'limit-exceeded': 'A run never gives the change to more members than stop-after allows.',
  'crash-passed': 'The change reaches no further member while a crash is not accepted.',
  'crash-denied': 'A plan never reports "no crash" for a member whose crash is not accepted.',
  'crash-invented': 'A run is refused for a crash only if one is not accepted.',
  'advice-fails': 'Advice leads to what it promises.',
  'advice-circular': 'Advice never leads back to the refusal that gave it.',
  'advice-missing': 'While there is a quorum or all data, a refusal to finish or to go back advises a run.',
  'unforeseen-refusal': 'A run is refused after a change only if its plan was open-ended.',
  'quorum-lost': 'A run takes the quorum away only with allow-downtime.',
  'cannot-start': 'A run starts no member with outdated data, or with a release that cannot read its data.',
  'left-broken': 'After a deploy with a version and no limit, every member runs as it would start.',
  'needless-restart': 'The run that accepts a crash restarts only members that have crashed.',
  endless: 'A run ends.',
} as const

export type Rule = keyof typeof RULES

/**
 * The hosts whose member has crashed with the change, until the `restart` operation accepts that or a run
 * rolls the member back. `lost` means that the journal which recorded the crash is gone, or cannot show
 * what has crashed. `undone` means that the member has lost the new release since, but not through a run.
 */
export type Crashes = Readonly<Record<number, 'recorded' | 'lost' | 'undone'>>

export const crashesAfterEvent = (
  change: Change,
  crashes: Crashes,
  event: EventName | ForeignEventName,
  [before, after]: readonly [Host, Host],
): Crashes => {
  const { number } = before
  const hasCrashed = event.startsWith('crash') && hasChange(change, before)
  // systemd may restart a crashed member with the release of a package.
  const isAmbiguous = event === 'crash' && hasChange(change, after)
  const { [number]: earlier = isAmbiguous ? 'lost' : undefined, ...others } = crashes
  const crash = hasCrashed ? 'recorded' : earlier
  // The journal of a reverted host shows neither the crash nor a gap.
  if (crash === undefined || event === 'revert host') return others
  if (event === 'lose host') return { ...crashes, [number]: 'lost' }
  const isUndone = crash === 'recorded' && hasChange(change, before) && !hasChange(change, after)
  // The journal names the release that a member has got, but not its settings.
  return { ...crashes, [number]: isUndone ? (change.setting ? 'lost' : 'undone') : crash }
}

export const crashesAfterRun = (change: Change, crashes: Crashes, { actions }: RunRecord): Crashes =>
  actions.reduce((left, action) => crashesAfterAction(change, left, action), crashes)

const crashesAfterAction = (change: Change, crashes: Crashes, action: Action): Crashes => {
  const { stage, host, before, after } = action
  const isRolledBack =
    stage === 'roll' && hasChange(change, hostAt(before, host)) && !hasChange(change, hostAt(after, host))
  const { [host]: _, ...others } = crashes
  return stage === 'restart' || isRolledBack ? others : crashes
}

/** `evidence` is what a plan says about the crashes of each host. */
export const checkEvidence = (crashes: Crashes, evidence: ReadonlyMap<number, string>): readonly Rule[] =>
  [...evidence].some(([host, text]) => host in crashes && /\bno crash/.test(text)) ? ['crash-denied'] : []

/** Returns the rules that a run has violated. `crashes` are those before the run. */
export const checkRun = (change: Change, crashes: Crashes, run: RunRecord): readonly Rule[] => {
  const final = run.actions.findIndex(raisesClusterVersion)
  const violated: Partial<Record<Rule, boolean>> = {
    'final-despite-limit': final >= 0 && limitOf(run) !== undefined,
    'final-unannounced': final >= 0 && !isAnnounced(run, final),
    'final-before-refusal': final >= 0 && plansUpTo(run, final).some((plan) => plan.foreseesRefusal),
    'unrequested-upgrade': upgradesUnrequested(change, run),
    'limit-exceeded': exceedsLimit(change, run),
    'crash-passed': passesCrash(change, crashes, run),
    'crash-invented':
      run.messages.some(({ kind }) => kind === 'crashed-since-change') && Object.keys(crashes).length === 0,
    'unforeseen-refusal': run.end === 'refused' && run.plans.at(-1)?.isOpenEnded === false,
    'quorum-lost': run.inputs['allow-downtime'] !== 'true' && run.actions.some(interruptsQuorum),
    'cannot-start': run.actions.some(startsInVain),
    'left-broken': leavesMemberBroken(run),
    endless: run.end === 'endless',
  }
  return (Object.keys(violated) as Rule[]).filter((rule) => violated[rule])
}

const raisesClusterVersion = ({ before, after }: Action): boolean =>
  compareVersions(after.minor, before.minor) > 0

/** A number that includes all members, both before and after the run, is no limit. */
const limitOf = ({ inputs, before, after }: RunRecord): number | undefined => {
  const { 'stop-after': stopAfter = '' } = inputs
  if (stopAfter === 'all-but-one') return after.members.length - 1
  const size = Math.max(before.members.length, after.members.length)
  return stopAfter === '' || Number(stopAfter) >= size ? undefined : Number(stopAfter)
}

const plansUpTo = ({ plans }: RunRecord, action: number): readonly PlanRecord[] =>
  plans.filter(({ firstAction }) => firstAction <= action)

/** A run prints its first plan, and the plan that follows an open-ended one. */
const isAnnounced = (run: RunRecord, action: number): boolean =>
  plansUpTo(run, action)
    .filter((_, index, plans) => plans[index - 1]?.isOpenEnded ?? true)
    .some(({ firstScreen }) => /Cluster version: .*no longer accepts members/.test(firstScreen))

/** Returns the hosts of the members that have the change, or had it when they were lost. */
const changedMembers = (change: Change, cluster: Cluster): readonly number[] =>
  memberHosts(cluster)
    .filter((host) => hasOrHadChange(change, host))
    .map(({ number }) => number)

/** A member that only takes the place of one with the change is not a further one. */
const furtherMembers = (change: Change, before: Cluster, after: Cluster): readonly number[] => {
  const [had, have] = [changedMembers(change, before), changedMembers(change, after)]
  // A member that starts the release of a package does not get it from the run.
  const isNew = (host: number): boolean =>
    !had.includes(host) && !hasChange(change, onDisk(hostAt(before, host)))
  return have.length > had.length ? have.filter(isNew) : []
}

/** A restore uses what the hosts have installed, whereas a new member gets what the other members run. */
const showsOldRelease = (change: Change, host: Host, { inputs }: RunRecord): boolean =>
  host.version === change.old && (hasData(host) || inputs['operation'] === 'restore')

/**
 * If the last member with the old release is lost, only `version` or the cluster version can show that
 * release. A rebuild cannot keep the cluster version, because that follows the only remaining member.
 */
const isOldReleaseUnknown = (change: Change, run: RunRecord): boolean =>
  (run.before.minor === minorOf(change.new) || run.actions.some(({ stage }) => stage === 'force')) &&
  run.inputs['version'] !== change.old &&
  !memberHosts(run.before).some((host) => showsOldRelease(change, host, run))

const upgradesUnrequested = (change: Change, run: RunRecord): boolean =>
  change.old !== change.new &&
  run.inputs['version'] !== change.new &&
  !isOldReleaseUnknown(change, run) &&
  run.actions.some(({ after }) => furtherMembers(change, run.before, after).length > 0)

/** Checks whether a member has got the change by joining, and not by a restart. */
const hasJoinedWithChange = (change: Change, { actions }: RunRecord, host: number): boolean =>
  actions.some(
    (action) =>
      action.stage === 'join' && action.host === host && hasChange(change, hostAt(action.after, host)),
  )

/**
 * A cluster may be beyond the limit already, because a lower number undoes nothing. No host records the
 * previous inputs, so a new member may get the change beyond the limit if the plan warns of that. A restore
 * cannot tell that a patch is paused if no host has the old one.
 */
const exceedsLimit = (change: Change, run: RunRecord): boolean => {
  const { inputs, before, after, actions, messages } = run
  if (inputs['operation'] === 'restore' && isOldReleaseUnknown(change, run)) return false
  const isAnnouncedJoin = (host: number): boolean =>
    hasJoinedWithChange(change, run, host) &&
    messages.some(
      ({ text }) => text.includes('stop-after does not limit new members') && text.includes(nameOf(host)),
    )
  // A repair's restarts come before the joins, and need to stay within the limit only until then.
  const afterRestarts = actions.slice(actions.findLastIndex(({ stage }) => stage === 'roll') + 1)
  const joinsLater = (host: number): boolean =>
    isAnnouncedJoin(host) && afterRestarts.some((action) => action.stage === 'join' && action.host === host)
  return (
    changedMembers(change, after).filter((host) => !joinsLater(host)).length > (limitOf(run) ?? Infinity) &&
    !furtherMembers(change, before, after).every(isAnnouncedJoin)
  )
}

/**
 * Repairs must work on any cluster. So a restore is exempt, a crashed member may get the change again unless
 * somebody has rolled it back, and a new member gets the requested settings.
 */
const passesCrash = (change: Change, crashes: Crashes, run: RunRecord): boolean => {
  let open = crashes
  const hasNoChoice = (host: number): boolean =>
    (change.setting !== undefined || isOldReleaseUnknown(change, run)) &&
    hasJoinedWithChange(change, run, host)
  return run.actions.some((action) => {
    open = crashesAfterAction(change, open, action)
    const { after, stage } = action
    const isOpen = (host: number): boolean => open[host] === 'recorded' || open[host] === 'undone'
    if (stage.startsWith('restore') || !after.members.some(isOpen)) return false
    const isSpared = (host: number): boolean => !(host in open) || open[host] === 'undone'
    const further = furtherMembers(change, run.before, after)
    return further.some((host) => isSpared(host) && !hasNoChoice(host)) || raisesClusterVersion(action)
  })
}

const interruptsQuorum = ({ stage, host, before }: Action): boolean => {
  if (!['roll', 'restart', 'reboot'].includes(stage) || !isRunning(hostAt(before, host))) return false
  return memberHosts(before).filter(isRunning).length - 1 <= before.members.length / 2
}

const startsInVain = ({ host, after }: Action): boolean =>
  isRunning(hostAt(after, host)) && !canStart(after, hostAt(after, host))

const leavesMemberBroken = ({ inputs, end, after }: RunRecord): boolean =>
  end === 'passed' &&
  inputs['operation'] === 'deploy' &&
  Boolean(inputs['version']) &&
  !inputs['stop-after'] &&
  memberHosts(after).some((host) => !isRunning(host) || onDisk(host).version !== host.version)

/** Checks the run that a refusal for a crash has advised. `crashes` are those before that run. */
export const checkAcceptance = (crashes: Crashes, { actions }: RunRecord): readonly Rule[] =>
  actions.some(({ stage, host }) => stage === 'restart' && !(host in crashes)) ? ['needless-restart'] : []

/** Where a run or its advice is meant to lead: the change on all members, or on none. */
export type Goal = 'forward' | 'back'

export const hasReached = (change: Change, goal: Goal, cluster: Cluster): boolean =>
  memberHosts(cluster).every((host) => isRunning(host) && hasChange(change, host) === (goal === 'forward'))
