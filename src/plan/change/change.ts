/** Plans the rolling restart and other changes that bring an existing cluster to one desired state. */

import { shell } from '../../advised-command.js'
import { describeCluster, layoutOf } from '../../cluster/desired.js'
import { policyAfter, policyOf } from '../../cluster/layout-policy.js'
import { type Observed, clusterNamed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { describeMixedVersions } from '../../cluster/version.js'
import type { UpgradeCheck } from '../../etcd/releases/upgrade.js'
import { count } from '../../text.js'
import { blockedIfAny } from '../blocked.js'
import { caNotes, caSummary, caWarnings } from '../certificates/ca-summary.js'
import { checkTrust, type TrustCheck } from '../certificates/trust.js'
import type { MemberChange } from '../changes.js'
import { environmentNotesAndWarnings } from '../checks/environment.js'
import { linkFindings, proxyWarnings } from '../checks/links.js'
import { surplusMemberFinding } from '../checks/surplus-members.js'
import { withSubject } from '../findings.js'
import { onlyFinishesEarlierWork } from '../plan-kind.js'
import {
  type Plan,
  type PlannedUnit,
  type ReadyPlan,
  aboutMembers,
  subjectName,
  type Finding,
  type UpgradePlan,
} from '../plan.js'
import {
  downgradeEnableFindings,
  isMinorDowngrade,
  revivedSettingWarnings,
  untranslatedFlagFindings,
} from '../release/downgrade.js'
import { foreignPatchFindings } from '../release/foreign-patch.js'
import {
  limitChangesUntilRaftSnapshots,
  oldWalPrecaution,
  type SnapshotLimitedChanges,
} from '../release/raft-snapshots.js'
import {
  changesVersion,
  laterReleaseFindings,
  laterReleases,
  snapshotCountNotes,
  incompleteMemberListFindings,
  snapshotToolFindings,
  checkRelease,
  releaseFinding,
  staleVersionAdvice,
  unknownAuthenticationFindings,
  versionChangeOf,
} from '../release/upgrade.js'
import { type Stage, membersIn } from '../stage.js'
import { snapshotBeforeRestarts, snapshotMember } from '../stages/change.js'
import { summariseEarlierTurns } from '../stages/finish-turns.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { membershipDifferences } from '../state/member-list.js'
import { currentVersionsOf } from '../state/versions.js'
import { knownChangesFor } from '../warnings/known-changes.js'
import { otherEtcdNotes, riskWarnings } from '../warnings/risks.js'
import { type ChangeContext, memberChange } from './member.js'
import { checkReadiness, checkQuorum, type QuorumCheck, type Readiness } from './quorum.js'
import { changesUrls, type LimitedChanges, limitRollout, refusalOfPause } from './rollout.js'
import { summariseChange } from './summary.js'

/**
 * Reduces a member's change to what is possible without a quorum: no restart, and a new certificate only if
 * all members reject its present one.
 */
const limitWithoutQuorum = (change: MemberChange): MemberChange => ({
  ...change,
  restartCauses: new Map(),
  unitFiles: [],
  renewalReasons: change.isCertRejected ? change.renewalReasons : [],
})

const describeCurrentCluster = ({ desired, observed, limit: { rollout } }: Assessment): string => {
  const { members, release } = desired
  if (rollout)
    return `${rollout.updated.length} of ${count(members.length, 'member')} with the requested version and settings`
  // `isRetained`: each member keeps the version that it has, usually because `version` is not set.
  const version = release.isRetained ? currentVersionsOf(observed).join(' and ') : release.version
  return describeCluster({ ...desired, release: { ...release, version } })
}

/**
 * Returns the plan for a cluster that already matches the inputs. Its stages, if any, only finish earlier
 * runs: `resume` starts units that depend on etcd, and `finish-turns` runs outstanding hooks and checks.
 */
const planWithoutChanges = (
  assessment: Assessment,
  { stages, units }: { readonly stages: readonly Stage[]; readonly units: readonly PlannedUnit[] },
): ReadyPlan => {
  const { hosts, cluster } = assessment.observed
  const what = describeCurrentCluster(assessment)
  const alreadyMatches = `${cluster ? `${clusterNamed(cluster.clusterId)} already has` : 'the hosts already have'} ${what}`
  // Markers that an interrupted run has left would later be mistaken for an unfinished bootstrap.
  const summary = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
    ? `finish the bootstrap of ${what}: all of them are started`
    : stages.length === 0
      ? `nothing to change: ${alreadyMatches}`
      : stages.every(({ kind }) => kind === 'cancel-downgrade' || kind === 'verify')
        ? `cancel the downgrade that an earlier run left enabled: ${alreadyMatches}`
        : stages[0]?.kind === 'resume'
          ? `start the units that an earlier run stopped with etcd: ${alreadyMatches}`
          : stages[0]?.kind === 'finish-turns'
            ? `${summariseEarlierTurns(stages)}: ${alreadyMatches}`
            : `confirm or roll back what an earlier run left unconfirmed: ${alreadyMatches}`
  return { kind: 'ready', stages, units, summary }
}

export type ChangeOptions = Omit<ChangeContext, 'trust'>

/**
 * Plans the fewest changes that bring an existing cluster to `desired`, one restart at a time; blocked if
 * that is impossible or unsafe. Plans no restart if new certificates may restore a lost quorum.
 */
export const planChange = (
  desired: TargetState,
  observed: Observed,
  options: ChangeOptions,
  laterTargets: readonly TargetState[] = [],
): Plan => {
  const assessment = assessChange(desired, observed, options, laterTargets)
  return (
    refusalOfImpossibleChange(assessment) ??
    refusalOfPause(assessment.limit.findings) ?? // `stop-after` cannot pause this change.
    blockedIfAny('the hosts are not ready for this change', assessment.readiness.findings) ??
    planQuorumRepair(assessment) ??
    refusalOfRelease(assessment) ??
    refusalOfUnsafeChange(assessment) ??
    refusalOfSnapshot(assessment) ??
    planAllowedChange(assessment)
  )
}

/** Everything that is known about a change before it is allowed or refused. */
interface Assessment {
  readonly desired: TargetState
  readonly observed: Observed
  /** The desired states of the run's later steps. */
  readonly laterTargets: readonly TargetState[]
  /** The later steps of an upgrade across several releases: those of `laterTargets` with another version. */
  readonly releases: readonly TargetState[]
  readonly changes: readonly MemberChange[]
  readonly restarting: readonly MemberChange[]
  readonly trust: TrustCheck
  /** The effect of the input `stop-after`. Its `rollout` is set only if members are left for a later run. */
  readonly limit: Omit<LimitedChanges, 'changes'>
  /** Notes, warnings and findings on restarts that must wait until etcd has saved raft snapshots. */
  readonly raftSnapshots: Omit<SnapshotLimitedChanges, 'changes'>
  readonly quorumCheck: QuorumCheck
  /** There is no quorum, and new certificates or tools may bring it back. */
  readonly repairsQuorum: boolean
  /** The member on whose host a backup (`etcdctl snapshot save`, not a raft snapshot) is taken first. */
  readonly snapshotOn: MemberChange | undefined
  readonly readiness: Readiness
  /** Undefined if no member is restarted, or if members on different versions all keep theirs. */
  readonly releaseCheck: UpgradeCheck | undefined
  /** Advice for a stale input `version`, one that is older than what all members run; otherwise undefined. */
  readonly staleAdvice: string | undefined
  readonly deadLinks: readonly Finding[]
}

/** Compares each member with the inputs, and runs the checks from which `planChange` decides. */
const assessChange = (
  desired: TargetState,
  observed: Observed,
  { now, moved: readdressedMembers = [] }: ChangeOptions,
  laterTargets: readonly TargetState[],
): Assessment => {
  const releases = laterReleases(desired, laterTargets)
  const trust = checkTrust(desired, observed.hosts, now)
  const allChanges = desired.members.map((member) =>
    memberChange(desired, observed, member, { trust, now, moved: readdressedMembers }),
  )
  const { changes: withinLimit, ...limit } = limitRollout(desired, observed, allChanges, releases)
  const { changes, ...raftSnapshots } = limitChangesUntilRaftSnapshots(desired, observed, withinLimit)
  const restarting = changes.filter(({ restartCauses }) => restartCauses.size > 0)
  const quorumCheck = checkQuorum(desired, observed, changes, restarting)
  const repairsQuorum = !quorumCheck.hasQuorum && mayRestoreQuorum(changes)
  const hasRestarts = !repairsQuorum && restarting.length > 0
  const versionChanges = changesVersion(desired, restarting)
  const staysMixed =
    !versionChanges &&
    changes.some(({ keepsVersion, version }) => keepsVersion && version !== desired.release.version)
  const rollingRestarts = 1 + releases.length
  const obstaclesOf = (snapshotOn: MemberChange) =>
    checkReadiness(desired, observed, [snapshotOn], { snapshotOn, rollingRestarts }).findings
  const snapshotOn = hasRestarts ? snapshotMember(desired, changes, versionChanges, obstaclesOf) : undefined
  const runningVersions = changes.map(({ version }) => version)
  const possibleChanges = repairsQuorum ? changes.map(limitWithoutQuorum) : changes
  return {
    desired,
    observed,
    laterTargets,
    releases,
    changes,
    restarting,
    trust,
    limit,
    raftSnapshots,
    quorumCheck,
    repairsQuorum,
    snapshotOn,
    readiness: checkReadiness(desired, observed, possibleChanges, { snapshotOn, rollingRestarts }),
    releaseCheck: hasRestarts && !staysMixed ? checkRelease(desired, observed, changes, releases) : undefined,
    staleAdvice: staleVersionAdvice(desired.release.version, runningVersions),
    deadLinks: deadLinkFindings(desired, observed, changes),
  }
}

/** Finds missing connections between members that these changes will not restore. */
const deadLinkFindings = (
  desired: TargetState,
  observed: Observed,
  changes: readonly MemberChange[],
): readonly Finding[] => {
  const repairs = changes.flatMap(
    ({ member, linksFixedByRestart, isCertRejected, down, restartCauses, renewalReasons }) => {
      const comesBack = isCertRejected || (down && restartCauses.size + renewalReasons.length > 0)
      const links = linksFixedByRestart ?? (comesBack ? 'outgoing' : undefined)
      return links === undefined ? [] : [[member.name, links] as const]
    },
  )
  const rejected = changes.flatMap(({ member, isCertRejected }) => (isCertRejected ? [member.name] : []))
  return linkFindings(desired, observed, new Map(repairs), rejected)
}

const refusalOfImpossibleChange = ({ desired, observed, changes, trust }: Assessment): Plan | undefined =>
  blockedIfAny('the inputs cannot be applied to the cluster as it is now', [
    ...membershipFindings(desired, observed),
    ...changes.flatMap(({ member, findings }) => withSubject(aboutMembers(member.name), findings)),
    ...trust.findings,
  ])

/**
 * Plans a step without restarts whose certificates and tools may bring the quorum back. Undefined if the
 * quorum holds, or they cannot help.
 */
const planQuorumRepair = (assessment: Assessment): ReadyPlan | undefined => {
  if (!assessment.repairsQuorum) return undefined
  const { desired, observed, releases, trust, readiness } = assessment
  const changes = assessment.changes.map(limitWithoutQuorum)
  const clusterId = observed.cluster?.clusterId
  return {
    kind: 'ready',
    stages: planStages({
      ...NO_WORK,
      desired,
      observed,
      laterReleases: releases,
      changes,
      skipsVerify: true,
    }),
    ...summariseChange({ clusterId, changes, restarting: [], upgrade: undefined }),
    notes: [...trust.notes, ...changes.flatMap(({ notes }) => notes), ...readiness.notes, NO_QUORUM],
    units: changes.map(({ unit }) => unit),
  }
}

const NO_QUORUM = 'the cluster has no quorum until these members are back'

const refusalOfRelease = (assessment: Assessment): Plan | undefined => {
  const { desired, observed, releases, changes, restarting, releaseCheck, staleAdvice } = assessment
  const failed = releaseCheck?.ok === false ? releaseCheck : undefined
  const advice =
    staleAdvice === undefined || desired.allowDowngrade ? '' : `${staleAdvice}; to downgrade anyway: `
  return blockedIfAny('the members cannot be restarted with these inputs', [
    ...(failed ? [releaseFinding({ ...failed, next: `${advice}${failed.next}` })] : []),
    // An intermediate release may be an older patch, but the members do not stay on it.
    ...(failed || releases.length > 0 ? [] : foreignPatchFindings(desired, changes)),
    ...(enablesDowngrade(assessment) ? downgradeEnableFindings(changes) : []),
    ...(isMinorDowngradeStep(assessment) ? untranslatedFlagFindings(desired, changes) : []),
    ...laterReleaseFindings(desired, releases, observed),
    ...(restarting.length === 0 ? [] : incompleteMemberListFindings(desired, observed)),
  ])
}

const enablesDowngrade = ({ releaseCheck }: Assessment): boolean =>
  releaseCheck?.ok === true && releaseCheck.enablesDowngrade === true

const isMinorDowngradeStep = ({ desired, restarting, changes, releaseCheck }: Assessment): boolean =>
  releaseCheck?.ok === true &&
  isMinorDowngrade(versionChangeOf(desired, restarting, changes, /* isMinorUpgrade */ false))

const refusalOfUnsafeChange = (assessment: Assessment): Plan | undefined => {
  const { desired, observed, changes, restarting, quorumCheck, deadLinks, raftSnapshots } = assessment
  if (restarting.length === 0 && changes.every(({ renewalReasons }) => renewalReasons.length === 0))
    return undefined
  const what = restarting.length > 0 ? 'restarting members' : 'replacing certificates'
  return blockedIfAny(`${what} now is not safe`, [
    ...quorumCheck.findings,
    ...deadLinks,
    ...raftSnapshots.findings,
    ...unknownAuthenticationFindings(desired, observed, changes),
  ])
}

const refusalOfSnapshot = ({ desired, snapshotOn }: Assessment): Plan | undefined =>
  snapshotOn &&
  blockedIfAny(
    'the snapshot could not be verified',
    withSubject(aboutMembers(snapshotOn.member.name), snapshotToolFindings(desired, snapshotOn)),
  )

const planAllowedChange = (assessment: Assessment): ReadyPlan => {
  const { desired, observed, laterTargets, releases, changes, restarting, releaseCheck } = assessment
  const clusterId = observed.cluster?.clusterId
  const isMinorUpgrade = releaseCheck?.ok === true && releaseCheck.isMinorUpgrade
  const upgrade = versionChangeOf(desired, restarting, changes, isMinorUpgrade)
  const { rollout } = assessment.limit
  const snapshotOn = snapshotBeforeRestarts(assessment.snapshotOn)
  // Each stage picks its own work. stages/change.ts turns the restarts in `changes` into the stage `roll`.
  const stages = planStages({
    ...NO_WORK,
    desired,
    observed,
    laterReleases: releases,
    changes,
    snapshotOn,
    upgrade,
    rollout,
    enablesDowngrade: enablesDowngrade(assessment),
    skipsVerify: assessment.raftSnapshots.postponed?.some(changesUrls) === true,
  })
  const units = changes.map(({ unit }) => unit)
  const common = {
    clusterId: clusterId || undefined,
    ...notesAndWarnings(assessment, stages, upgrade),
    caStep: desired.certificates.caChange?.step,
    ...(rollout && { rollout }),
  }
  if (onlyFinishesEarlierWork(stages))
    return { ...planWithoutChanges(assessment, { stages, units }), ...common }
  const files = changes.flatMap(({ unitFiles }) => unitFiles)
  return {
    kind: 'ready',
    stages,
    ...summariseChange({
      clusterId,
      changes,
      restarting,
      upgrade,
      laterVersions: releases.map((target) => target.release.version),
      raftSnapshots: membersIn(stages, 'save-snapshots').length, // The number of members that save one.
      laterCaSteps: laterTargets.flatMap((target) => caSummary(target) ?? []),
    }),
    ...common,
    units,
    quorum: restarting.length > 0 ? assessment.quorumCheck.quorum : undefined,
    upgrade,
    ...(files.length > 0 && { files }),
  }
}

const notesAndWarnings = (
  assessment: Assessment,
  stages: readonly Stage[],
  upgrade: UpgradePlan | undefined,
): Pick<ReadyPlan, 'notes' | 'warnings' | 'clientEffects'> => {
  const { desired, observed, laterTargets, changes, releaseCheck, raftSnapshots, staleAdvice } = assessment
  const inOurLayout = changes
    .map(({ member }) => member)
    .filter((member) => policyOf(layoutOf(desired, member)).setsAllFlags)
  const environment = environmentNotesAndWarnings({ ...desired, members: inOurLayout }, observed)
  const { clientEffects, ...behaviorChanges } = knownChangesFor(desired, observed, assessment.restarting)
  const oldWal = oldWalPrecaution(desired, observed, upgrade)
  const notes = [
    ...(releaseCheck?.ok === true ? releaseCheck.notes : []),
    ...(typeof oldWal === 'object' ? [oldWal.note] : []),
    ...behaviorChanges.notes,
    ...snapshotCountNotes(desired, assessment.releases, observed),
    ...caNotes(desired, laterTargets, assessment.trust),
    ...assessment.trust.notes,
    ...changes.flatMap((member) => member.notes),
    ...raftSnapshots.notes,
    ...assessment.readiness.notes,
    ...environment.notes,
    ...otherEtcdNotes(desired, observed),
  ]
  const mixedVersions = desired.release.isRetained && describeMixedVersions(observed.cluster?.statuses ?? [])
  const warnings = [
    ...(mixedVersions ? [`${mixedVersions}: to continue or undo it, set version`] : []),
    ...assessment.limit.warnings,
    ...behaviorChanges.warnings,
    ...(staleAdvice === undefined || enablesDowngrade(assessment)
      ? []
      : [
          `version asks for etcd ${desired.release.version}, which is older than what the members run: unless that is intended, ${staleAdvice}`,
        ]),
    ...(isMinorDowngradeStep(assessment) ? revivedSettingWarnings(desired, changes) : []),
    ...caWarnings(desired, laterTargets, observed.hosts, assessment.trust),
    ...assessment.trust.removedCaWarnings,
    ...environment.warnings,
    ...observed.hosts.flatMap((host) =>
      riskWarnings(desired, host, !policyAfter(desired, host).setsAllFlags),
    ),
    ...changes.flatMap((member) => member.warnings),
    ...(membersIn(stages, 'late-save-snapshots').length > 0 ? [] : raftSnapshots.warnings),
    ...inOurLayout.flatMap((member) => proxyWarnings(desired, observed, member)),
    ...assessment.deadLinks.map(({ about, problem, next }) => `${subjectName(about)} ${problem}: ${next}`),
  ]
  return {
    ...(notes.length > 0 && { notes }),
    ...(warnings.length > 0 && { warnings }),
    ...(clientEffects.length > 0 && { clientEffects }),
  }
}

/**
 * Checks whether changes without a restart may bring the quorum back: a rejected certificate is replaced, or
 * a renewal is pending while tools such as etcdctl are missing, without which members may only seem down.
 */
const mayRestoreQuorum = (changes: readonly MemberChange[]): boolean =>
  changes.some(({ isCertRejected }) => isCertRejected) ||
  (changes.some(({ renewalReasons }) => renewalReasons.length > 0) &&
    changes.some(({ toolInstallReasons }) => toolInstallReasons.length > 0))

const membershipFindings = (desired: TargetState, observed: Observed): readonly Finding[] =>
  observed.cluster === undefined
    ? []
    : membershipDifferences(desired, observed.cluster).map(({ kind, about, detail, next }) =>
        about.kind === 'listed-member'
          ? surplusMemberFinding(desired, observed, about.row)
          : {
              kind,
              about,
              problem: detail,
              next: next ?? `make hosts match the member list (${shell`etcdctl member list`})`,
            },
      )
