/** Checks a change of the etcd release, including the intermediate releases of a longer upgrade. */
import type { Observed, UpgradeFacts, MemberRows } from '../../cluster/observed.js'
import { toolPath } from '../../cluster/paths.js'
import { sameMembers } from '../../cluster/status/raft-members.js'
import type { TargetState, Target } from '../../cluster/target.js'
import { isDowngrade, minorOf, compareMinors, lowestVersion } from '../../cluster/version.js'
import { whyFlagUnknown } from '../../etcd/flags/check-flag.js'
import { memberFlags, unitFlags } from '../../etcd/flags/flags.js'
import {
  checkUpgrade,
  type UpgradeCheck,
  hasOnlyLoggedV2Data,
  hasV2DataInStore,
} from '../../etcd/releases/upgrade.js'
import { snapshotTool } from '../../etcd/storage/data.js'
import { caSummary } from '../certificates/ca-summary.js'
import { describeRestartOfAll, type MemberChange } from '../changes.js'
import { type HostFinding, when } from '../findings.js'
import { aboutInput, type Finding, type UpgradePlan, aboutMembers } from '../plan.js'
import { hasStaleRaftBug } from './raft-snapshots.js'

/**
 * Checks that the members may go from their releases to the requested one, and that it accepts their flags.
 * Flags are not checked for adopted members, or if `later` releases follow (see `laterReleaseFindings`).
 */
export const checkRelease = (
  desired: TargetState,
  { cluster, upgrade }: Observed,
  changes: readonly MemberChange[],
  later: readonly TargetState[],
) => {
  const first = desired.members.find((member) => unitFlags(desired, member))
  return checkUpgrade({
    from: changes.map(({ member, version, keepsVersion }) => ({
      ...cluster?.statuses?.find((status) => status.member === member.name),
      member: member.name,
      version,
      keepsVersion,
    })),
    facts: upgrade,
    allowDowngrade: desired.allowDowngrade,
    to: desired.release.version,
    flags: first === undefined || later.length > 0 ? [] : memberFlags(desired, first),
  })
}

/**
 * Returns the advice to correct the input `version`, if its value `to` is older than all `running` versions.
 * Another workflow may have upgraded the members.
 */
export const staleVersionAdvice = (to: string, running: readonly string[]): string | undefined =>
  running.length > 0 && running.every((version) => isDowngrade([version], to))
    ? `set version, or the variable that it comes from, to ${[...new Set(running)].join(' or ')}, or leave it out`
    : undefined

export const releaseFinding = ({
  reason,
  next,
  advisedFlags,
  advice,
}: Extract<UpgradeCheck, { readonly ok: false }>): Finding => ({
  kind: 'release-unreachable',
  about: aboutInput('version'),
  problem: reason,
  next,
  advisedFlags,
  ...(advice && { advice }),
})

/**
 * Reports an upgrade from 3.4 that would begin although authentication may be enabled, which `checkUpgrade`
 * refuses. Once a member has 3.5, finishing the upgrade is the quickest way to end the mixed state.
 */
export const unknownAuthenticationFindings = (
  { release }: TargetState,
  { upgrade: { authenticationError } = {} }: Observed,
  changes: readonly MemberChange[],
): readonly Finding[] =>
  when(
    authenticationError !== undefined &&
      minorOf(release.version) === '3.5' &&
      changes.every(({ version }) => minorOf(version) !== '3.5') &&
      changes.some(({ restartCauses, keepsVersion }) => restartCauses.size > 0 && !keepsVersion),
    {
      kind: 'release-unreachable',
      about: aboutInput('version'),
      problem: `3.4 and 3.5 cannot run side by side with authentication, and no member reported whether it is enabled: ${authenticationError}`,
      next: 'run again; if the error stays, the health operation shows what keeps the members from answering',
    },
  )

export const changesVersion = (
  { release }: Pick<TargetState, 'release'>,
  restarting: readonly MemberChange[],
): boolean => restarting.some(({ version, keepsVersion }) => !keepsVersion && version !== release.version)

/**
 * Describes the change of version for the plan; undefined if no restarted member changes its version. `minor`
 * is true for an upgrade to a later minor.
 */
export const versionChangeOf = (
  { release }: TargetState,
  restarting: readonly MemberChange[],
  changes: readonly MemberChange[],
  minor: boolean,
): UpgradePlan | undefined =>
  changesVersion({ release }, restarting)
    ? {
        from: changes.map(({ member, version }) => ({ member: member.name, version })),
        to: release.version,
        minor,
      }
    : undefined

export const describeIntermediateStep = (previous: TargetState, target: Target): string => {
  const [from, to] = [previous.release.version, target.release.version]
  const work = from === to ? 'remove the temporary --snapshot-count' : `upgrade it from ${from} to ${to}`
  const savesRaftSnapshots =
    target.laterTargets.length === 0 && hasStaleRaftBug(to) && minorOf(from) !== minorOf(to)
  return (
    caSummary(target) ??
    `${work}: ${describeRestartOfAll(target)}${savesRaftSnapshots ? ', then save raft snapshots' : ''}`
  )
}

export const laterReleases = (desired: TargetState, later: readonly TargetState[]): readonly TargetState[] =>
  later.filter(({ release }, index) => release.version !== (later[index - 1] ?? desired).release.version)

/** Reports what is already known to block the later releases of an upgrade: archive, flags, rules. */
export const laterReleaseFindings = (
  desired: TargetState,
  later: readonly TargetState[],
  { upgrade }: Observed,
): readonly Finding[] => {
  if (later.length === 0) return []
  const previousTargets = [desired, ...later.slice(0, -1)]
  return [
    ...archiveFindings(desired, later),
    ...intermediateFlagFindings([desired, ...later]),
    ...later.flatMap((target, index) =>
      upgradeStepFindings(previousTargets[index] ?? desired, target, upgrade),
    ),
  ]
}

const archiveFindings = ({ release }: TargetState, later: readonly TargetState[]): readonly Finding[] => {
  if (release.archive === '' || release.archive.includes('{version}')) return []
  const releases = [release, ...later.map((target) => target.release)]
  const versions = releases.filter(({ isRetained }) => !isRetained).map(({ version }) => version)
  if (versions.length < 2) return []
  return [
    {
      kind: 'archive-has-one-release',
      about: aboutInput('archive'),
      problem: `holds one release, but the upgrade needs ${versions.join(', ')}`,
      next: 'put the archives of all of them on this machine, and write {version} where their names differ',
    },
  ]
}

/**
 * Input parsing checks `etcd-args` only against the last release of `path`, so the others are checked here. A
 * new flag may replace one that the members need, so the advice keeps the current flags until the members run
 * a release that knows the new one.
 */
const intermediateFlagFindings = (path: readonly TargetState[]): readonly Finding[] => {
  const versions = path.map(({ release }) => release.version)
  const last = versions.at(-1)
  return path.at(-1)!.etcd.args.flatMap((flag) => {
    const lastWithoutFlag = versions.slice(0, -1).findLastIndex((version) => whyFlagUnknown(version, flag))
    if (lastWithoutFlag < 0) return []
    const version = versions[lastWithoutFlag + 1]!
    return [
      {
        kind: 'flag-unknown-to-release',
        about: aboutInput('etcd-args'),
        problem: `on the way to ${last}, --${flag.name} ${whyFlagUnknown(versions[lastWithoutFlag]!, flag)}`,
        next: `first deploy ${version} with the etcd-args that the members have now, then repeat this run`,
        advice: { set: { version }, asBefore: ['etcd-args'], isFirst: true },
      },
    ]
  })
}

const upgradeStepFindings = (
  before: TargetState,
  target: TargetState,
  { authentication, v2 = [] }: UpgradeFacts = {},
): readonly Finding[] => {
  const check = checkUpgrade({
    from: target.members.map(({ name }) => ({ member: name, version: before.release.version })),
    to: target.release.version,
    flags: [],
    // v2 data that is only in the WAL is gone by then, because each step writes a new raft snapshot.
    facts: { ...(authentication !== undefined && { authentication }), v2: v2.filter(hasV2DataInStore) },
  })
  return check.ok ? [] : [releaseFinding(check)]
}

/**
 * Returns a note if this step of an upgrade uses another `--snapshot-count` than the next. The value is
 * lowered to clear the WAL of entries that the next release rejects.
 */
export const snapshotCountNotes = (
  desired: TargetState,
  later: readonly TargetState[],
  { upgrade }: Observed,
): readonly string[] => {
  const countOf = ({ etcd }: TargetState) => etcd.args.find(({ name }) => name === 'snapshot-count')?.value
  const [next] = later
  return next === undefined || countOf(desired) === countOf(next)
    ? []
    : [
        `until the next step, members write a raft snapshot every ${countOf(desired)} entries (--snapshot-count), because ${next.release.version} ` +
          'does not start with entries that older releases may have left in the log',
        ...when(
          hasOnlyLoggedV2Data(upgrade?.v2 ?? []),
          `the log has requests of the v2 API; if they have left keys behind, the run stops before it installs ${next.release.version}`,
        ),
      ]
}

/**
 * Returns the 3.5 members whose stored member list is wrong or unreadable, if 3.6 or later is requested. They
 * would not start there ("too many learner members in cluster"), or would treat others as never started (etcd
 * issue 19557).
 */
export const incompleteMemberLists = (
  { release }: Pick<TargetState, 'release'>,
  { cluster, upgrade }: Pick<Observed, 'cluster' | 'upgrade'>,
): readonly MemberRows[] =>
  cluster === undefined || compareMinors(release.version, '3.5.0') <= 0
    ? []
    : (upgrade?.rows ?? []).filter(({ rows }) => !sameMembers(rows, cluster.members))

/** Returns the oldest version that a member reports, X.Y.Z; empty if none answers. */
export const lowestReportedVersion = ({ cluster }: Pick<Observed, 'cluster'>): string =>
  lowestVersion((cluster?.statuses ?? []).map(({ version }) => version))

/**
 * Reports 3.5 members that are down while the member list in their database is incomplete. It cannot be
 * completed then, and the requested release would not start from it.
 */
export const incompleteMemberListFindings = (
  desired: Pick<TargetState, 'release'>,
  observed: Pick<Observed, 'cluster' | 'upgrade'>,
): readonly Finding[] =>
  incompleteMemberLists(desired, observed)
    .filter(({ member }) => observed.cluster?.statuses?.some((status) => status.member === member) === false)
    .map(({ member }) => ({
      kind: 'member-rows-incomplete',
      about: aboutMembers(member),
      problem: `is down, and the member list in its database is incomplete, so it would not start on ${desired.release.version}`,
      next: `deploy ${lowestReportedVersion(observed)} first, which starts it so that the list can be completed; then deploy this version`,
      advice: { set: { version: lowestReportedVersion(observed) }, isFirst: true },
    }))

/** Reports a host without the tool that verifies snapshots, if the run installs no release that has it. */
export const snapshotToolFindings = (
  { release, layout }: Pick<TargetState, 'release' | 'layout'>,
  { host, version }: Pick<MemberChange, 'host' | 'version'>,
  next = `set version to ${version}, which installs it, or snapshot to never`,
): readonly HostFinding[] => {
  const tool = snapshotTool(version)
  return when(release.isRetained === true && host.binaries[tool] === undefined, {
    kind: 'snapshot-tool-missing',
    problem: `there is no ${toolPath(layout, tool)}, which is needed to verify a snapshot`,
    next,
  })
}
