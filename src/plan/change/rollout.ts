/*
 * A staged rollout changes some members now, and the others in later runs. `stop-after` limits how many get
 * the requested version and settings. Hosts store no progress: each run counts the members that need no
 * restart, so repeating a run changes nothing.
 */
import { type Desired, lastFlag } from '../../cluster/desired.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { compareMinors, isDowngrade, minorOf } from '../../cluster/version.js'
import { unitFlags } from '../../etcd/flags/flags.js'
import { atAddressIn, currentFlags, knownSettings, serviceSettings } from '../../etcd/settings/settings.js'
import { blockedIfAny } from '../blocked.js'
import type { MemberChange } from '../changes.js'
import { when } from '../findings.js'
import {
  aboutInput,
  aboutMembers,
  type BlockedPlan,
  type Finding,
  type Rollout,
  WITHOUT_VERSION_FIRST_ADVICE,
} from '../plan.js'
import { membersIn, membersInNewLayout, type Stage } from '../stage.js'
import { isDowngradeEnabled } from '../state/versions.js'

/** Removes a `stop-after` that includes every member. Any other limit holds back a member that stays. */
export const withEffectiveStopAfter = (runDesired: Desired): Desired => {
  const { stopAfter, ...unlimited } = runDesired
  // A step that starts a stopped member comes before the removals, and must not spare only a leaving member.
  if (stopAfter === 'all-but-one' && runDesired.leaving?.length)
    return { ...runDesired, stopAfter: runDesired.members.length - 1 }
  return typeof stopAfter === 'number' && stopAfter >= runDesired.members.length ? unlimited : runDesired
}

export interface LimitedChanges {
  /** The changes that this step makes. */
  readonly changes: readonly MemberChange[]
  /** Undefined if no member is held back. */
  readonly rollout: Rollout | undefined
  /** Reasons why the rollout cannot pause. */
  readonly findings: readonly Finding[]
  readonly warnings: readonly string[]
}

/** Applies `stop-after` to a rolling restart, unless the run goes on to the releases in `later`. */
export const limitRollout = (
  desired: TargetState,
  observed: Observed,
  wanted: readonly MemberChange[],
  later: readonly TargetState[],
): LimitedChanges => {
  const { stopAfter } = desired
  if (stopAfter === undefined || later.length > 0)
    return { changes: wanted, rollout: undefined, findings: [], warnings: [] }
  const updated = wanted.filter((change) => !needsChange(desired, change))
  const spared = updated.length === 0 ? observed.sparedMember : undefined
  const pending = inRolloutOrder(
    desired,
    wanted.filter((change) => !updated.includes(change)),
    spared,
  )
  // Members that join later in the run count toward `stop-after`, so it can exceed the current members.
  const limit = Math.min(stopAfter === 'all-but-one' ? Infinity : stopAfter, wanted.length - 1)
  const heldBack = pending.slice(Math.max(0, limit - updated.length))
  const remaining = wanted.filter((change) => heldBack.includes(change))
  return {
    changes: wanted.map((change) => (heldBack.includes(change) ? holdBack(change) : change)),
    rollout: heldBack.length === 0 ? undefined : { updated: namesOf(updated), remaining: namesOf(remaining) },
    findings: [...cannotPauseFindings(desired, observed, wanted), ...remaining.flatMap(cannotStartFindings)],
    warnings: heldOnNewerVersionWarnings(desired, remaining),
  }
}

const namesOf = (changes: readonly MemberChange[]): readonly string[] =>
  changes.map(({ member }) => member.name)

const isStopped = ({ host }: MemberChange): boolean => host.service.activeState !== 'active'

const countMissingFlags = ({ args }: TargetState['etcd'], { host }: MemberChange): number => {
  const settings = currentFlags(host)
  return args.filter(({ name, value }) => lastFlag(settings, name) !== value).length
}

/**
 * A stopped member with the requested files has the change, and only needs a start. So does a member that
 * runs the requested release, but would start another one: no limit holds that repair back, unless it would
 * also bring new flags.
 */
const needsChange = ({ release, etcd }: TargetState, change: MemberChange): boolean => {
  const { restartCauses, version, down } = change
  if (restartCauses.has('release'))
    return down || version !== release.version || countMissingFlags(etcd, change) > 0
  return restartCauses.has('unit') || (restartCauses.size > 0 && !isStopped(change))
}

/**
 * Orders the members that still need the change.
 * 1. Members that already have the release, then those on the same minor version, then the others.
 * 2. Members that already have more of the settings, so that the change reaches no more than the limit.
 * 3. Members that are down.
 * 4. The order of `hosts`, but with `spared` last. Only the first stage spares the leader: a later one moves
 *    the leadership to a member with the change, which tries it as the leader while a rollback is easy.
 */
const inRolloutOrder = (
  { release, etcd }: TargetState,
  pending: readonly MemberChange[],
  spared: string | undefined,
): readonly MemberChange[] => {
  const distance = ({ version }: MemberChange): number =>
    version === release.version ? 0 : minorOf(version) === minorOf(release.version) ? 1 : 2
  return pending.toSorted(
    (a, b) =>
      distance(a) - distance(b) ||
      Number(a.restartCauses.has('unit')) - Number(b.restartCauses.has('unit')) ||
      countMissingFlags(etcd, a) - countMissingFlags(etcd, b) ||
      Number(b.down) - Number(a.down) ||
      Number(a.member.name === spared) - Number(b.member.name === spared),
  )
}

/** Removes a member's restart. A stopped member is still started, with the files that it has. */
const holdBack = (change: MemberChange): MemberChange => {
  const { restartCauses, unitIfHeldBack } = change
  const startCauses = [...restartCauses].filter(
    ([cause]) => isStopped(change) && ['process', 'certificate'].includes(cause),
  )
  return {
    ...change,
    restartCauses: new Map(startCauses),
    keepsVersion: true,
    linksFixedByRestart: undefined,
    unit: unitIfHeldBack,
    ...(restartCauses.has('unit') && { unitFiles: [] }),
  }
}

const cannotStartFindings = (change: MemberChange): readonly Finding[] =>
  when(isStopped(change) && (change.version === '' || change.host.service.unit === undefined), {
    kind: 'member-down',
    about: aboutMembers(change.member.name),
    problem: 'is stopped, and lacks the binary or the unit to start without the requested change',
    next: 'deploy the version that it ran before, without stop-after, then repeat the stages',
  })

const heldOnNewerVersionWarnings = (
  { release }: TargetState,
  held: readonly MemberChange[],
): readonly string[] => {
  const newer = held.filter(({ version }) => isDowngrade([version], release.version))
  return when(
    newer.length > 0 && !release.isRetained, // `isRetained`: each member keeps its version.
    `stop-after keeps ${namesOf(newer).join(', ')} on a newer version than ${release.version}: to return all members to ${release.version}, deploy without stop-after`,
  )
}

const cannotPauseFindings = (
  desired: TargetState,
  observed: Observed,
  wanted: readonly MemberChange[],
): readonly Finding[] => {
  const differences = wanted
    .filter(({ version }) => version !== '')
    .map(({ version }) => compareMinors(version, desired.release.version))
  const isDowngrading = isDowngradeEnabled(observed)
    ? differences.some((difference) => difference !== 0)
    : differences.length > 0 && differences.every((difference) => difference > 0)
  if (isDowngrading) return [DOWNGRADE_CANNOT_PAUSE]
  if (desired.tlsStep !== undefined) return [cannotPauseFinding('a migration to TLS')]
  return [
    ...when(
      wanted.some(({ restartCauses }) => restartCauses.has('ca')),
      'a change of the CA certificates',
    ),
    ...when(wanted.some(changesUrls), 'a change of addresses or ports'),
    ...when(
      wanted.some((change) => changesAuthToken(desired, change)),
      "a change of --auth-token, during which members reject each other's tokens",
    ),
  ].map(cannotPauseFinding)
}

/** The health checks use the requested URLs, at which a member that is held back would not answer. */
export const changesUrls = ({ member, host, restartCauses }: MemberChange): boolean =>
  restartCauses.has('address') ||
  (restartCauses.has('unit') && atAddressIn(serviceSettings(host), member).clientUrl !== member.clientUrl)

const changesAuthToken = (desired: TargetState, { member, host, restartCauses }: MemberChange): boolean => {
  const running = knownSettings(host)
  if (!restartCauses.has('unit') || running === undefined) return false
  const present = lastFlag(running, 'auth-token')
  const requested = lastFlag(unitFlags(desired, member) ?? [...running, ...desired.etcd.args], 'auth-token')
  return (requested ?? 'simple') !== (present ?? 'simple')
}

/** The advised run has no `version`, because without `stop-after` it would upgrade every member. */
const cannotPauseFinding = (change: string): Finding => ({
  kind: 'stage-cannot-pause',
  about: aboutInput('stop-after'),
  problem: `cannot pause ${change}`,
  next: 'make that change first, in a run without stop-after and without a new version',
  advice: WITHOUT_VERSION_FIRST_ADVICE,
})

const DOWNGRADE_CANNOT_PAUSE: Finding = {
  kind: 'stage-cannot-pause',
  about: aboutInput('stop-after'),
  problem: 'cannot pause a downgrade to another minor version, during which etcd accepts no new members',
  next: 'deploy without stop-after',
  advice: { set: { 'stop-after': '' } },
}

export const refusalOfPause = (findings: readonly Finding[]): BlockedPlan | undefined =>
  blockedIfAny('this change cannot be rolled out in stages', findings)

/** Refuses `stop-after` for a step that it cannot limit: a new layout, a data move or a new common name. */
export const refusalIfStepCannotPause = (
  runDesired: Desired,
  observed: Observed,
  { stages, changesCommonName }: { readonly stages: readonly Stage[]; readonly changesCommonName: boolean },
): BlockedPlan | undefined => {
  if (runDesired.stopAfter === undefined) return undefined
  // An interrupted move is finished whatever the inputs are.
  const beginsMove =
    membersIn(stages, 'relocate').length > 0 && !observed.hosts.some(({ isMovingData }) => isMovingData)
  return refusalOfPause([
    ...when(membersInNewLayout(stages).length > 0, cannotPauseFinding('a change of the layout')),
    ...when(beginsMove, cannotPauseFinding('a move of the data')),
    ...when(changesCommonName, cannotPauseFinding("a change of the members' common name")),
  ])
}
