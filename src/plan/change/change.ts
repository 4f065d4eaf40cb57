import { shell } from '../../advised-command.js'
import { describeCluster } from '../../cluster/desired.js'
import { keepsOtherLayout } from '../../cluster/observed-host.js'
import { type Observed, clusterNamed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { describeMixedVersions } from '../../cluster/version.js'
import type { UpgradeCheck } from '../../etcd/releases/upgrade.js'
import { count } from '../../text.js'
import { overrideChanges } from '../adopted/differences.js'
import { blockedIfAny } from '../blocked.js'
import { caNotes, caSummary, caWarnings } from '../certificates/ca-summary.js'
import { judgeTrust, type Trust } from '../certificates/trust.js'
import type { MemberChange } from '../changes.js'
import { environmentRemarks } from '../checks/environment.js'
import { linkFindings, proxyWarnings } from '../checks/links.js'
import { surplusFinding } from '../checks/surplus-members.js'
import { unitChange } from '../differences/text-diff.js'
import { withSubject } from '../findings.js'
import { onlyFinishesEarlierWork } from '../plan-kind.js'
import {
  type BlockedPlan,
  type Plan,
  type PlannedUnit,
  type ReadyPlan,
  aboutMembers,
  subjectName,
  type Finding,
  type PlanOptions,
  type Rollout,
  type UpgradePlan,
} from '../plan.js'
import {
  enablingFindings,
  goesBackAMinor,
  revivedSettingWarnings,
  untranslatedFlagFindings,
} from '../release/downgrade.js'
import {
  limitChangesUntilRaftSnapshots,
  oldLogPrecaution,
  type WhileSnapshotsWait,
} from '../release/raft-snapshots.js'
import {
  changesVersion,
  laterFindings,
  laterReleases,
  snapshotCountNotes,
  incompleteMemberListFindings,
  snapshotToolFindings,
  judgeRelease,
  releaseFinding,
  staleVersionAdvice,
  upgradeOf,
} from '../release/upgrade.js'
import { type Stage, membersIn } from '../stage.js'
import { snapshotBeforeRoll, snapshotMember } from '../stages/change.js'
import { summariseEarlierTurns } from '../stages/finish-turns.js'
import { NO_WORK } from '../stages/planned-work.js'
import { stagesFor } from '../stages/planners.js'
import { isAdopted } from '../state/adopted.js'
import { membershipDifferences } from '../state/member-list.js'
import type { Moved } from '../state/moved-members.js'
import { servedVersions } from '../state/versions.js'
import { knownChangesFor } from '../warnings/known-changes.js'
import { otherEtcdNotes, riskWarnings } from '../warnings/risks.js'
import { memberChange } from './member.js'
import { judgeReadiness, judgeQuorum, type QuorumCheck, type Readiness } from './quorum.js'
import { type LimitedChanges, limitRollout, refusalOfPause } from './rollout.js'
import { summariseChange } from './summary.js'

/**
 * Reduces a member's change to what is possible without a quorum: no restart, and a new certificate only if
 * all members reject its present one.
 */
const onlyCutOffRenewal = (change: MemberChange): MemberChange => ({
  ...change,
  parts: new Map(),
  rewritten: false,
  renew: change.cutOff ? change.renew : [],
})

const describePresent = (desired: TargetState, observed: Observed, rollout: Rollout | undefined): string => {
  const { members, release } = desired
  if (rollout)
    return `${rollout.updated.length} of ${count(members.length, 'member')} with the requested version and settings`
  const version = release.kept ? servedVersions(observed).join(' and ') : release.version
  return describeCluster({ ...desired, release: { ...release, version } })
}

/**
 * Returns the plan for a cluster that already matches the inputs. Its stages, if any, only finish the work of
 * earlier runs.
 */
const planWithoutChanges = (
  { desired, observed, limit }: Assessment,
  { stages, units }: { readonly stages: readonly Stage[]; readonly units: readonly PlannedUnit[] },
): ReadyPlan => {
  const { hosts, cluster } = observed
  const what = describePresent(desired, observed, limit.rollout)
  const asAsked = `${cluster ? `${clusterNamed(cluster.clusterId)} already has` : 'the hosts already have'} ${what}`
  // Markers that an interrupted run has left would be mistaken for an unfinished bootstrap one day.
  const summary = hosts.some(({ bootstrapMarker }) => bootstrapMarker !== undefined)
    ? `finish the bootstrap of ${what}: all of them are started`
    : stages.length === 0
      ? `nothing to change: ${asAsked}`
      : stages.every(({ kind }) => kind === 'cancel-downgrade' || kind === 'verify')
        ? `cancel the downgrade that an earlier run left enabled: ${asAsked}`
        : stages[0]?.kind === 'resume'
          ? `start the units that an earlier run stopped with etcd: ${asAsked}`
          : stages[0]?.kind === 'finish-turns'
            ? `${summariseEarlierTurns(stages)}: ${asAsked}`
            : `confirm or roll back what an earlier run left unconfirmed: ${asAsked}`
  return { kind: 'ready', stages, units, summary }
}

export interface ChangeOptions extends Pick<PlanOptions, 'now'> {
  /** Members whose restart also brings them to another address or peer port; absent: none. */
  readonly moved?: readonly Moved[]
}

/**
 * Plans the fewest changes that bring an existing cluster to `desired`, one restart at a time; blocked if
 * that is impossible or unsafe. Plans no restart if new certificates may restore a lost quorum. `waypoints`
 * are the run's later targets.
 */
export const planChange = (
  desired: TargetState,
  observed: Observed,
  options: ChangeOptions,
  waypoints: readonly TargetState[] = [],
): Plan => {
  const change = assessChange(desired, observed, options, waypoints)
  return (
    refusalOfImpossible(change) ??
    refusalOfPause(change.limit.findings) ??
    blockedIfAny('the hosts are not ready for this change', change.readiness.findings) ??
    planQuorumRepair(change) ??
    refusalOfRelease(change) ??
    refusalOfUnsafe(change) ??
    refusalOfSnapshot(change) ??
    planAllowedChange(change)
  )
}

/** Everything that is known about a change before it is allowed or refused. */
interface Assessment {
  readonly desired: TargetState
  readonly observed: Observed
  readonly waypoints: readonly TargetState[]
  /** The waypoints that bring another release. */
  readonly releases: readonly TargetState[]
  readonly changes: readonly MemberChange[]
  /** The changes that need a restart. */
  readonly rolling: readonly MemberChange[]
  readonly trust: Trust
  readonly limit: Omit<LimitedChanges, 'changes'>
  readonly raftSnapshots: Omit<WhileSnapshotsWait, 'changes'>
  readonly voters: QuorumCheck
  /** There is no quorum, and new certificates or tools may bring it back. */
  readonly repairsQuorum: boolean
  readonly snapshotOn: MemberChange | undefined
  readonly readiness: Readiness
  /** Undefined if no member is restarted, or if members on different versions all keep theirs. */
  readonly release: UpgradeCheck | undefined
  /** Advice for a `version` that is older than what all members run; undefined if it is not. */
  readonly staleAdvice: string | undefined
  readonly deadLinks: readonly Finding[]
}

/**
 * Compares each member with the inputs, and gathers the results of the checks on trust, quorum, hosts,
 * release and connections from which `planChange` allows or refuses the change.
 */
const assessChange = (
  desired: TargetState,
  observed: Observed,
  { now, moved = [] }: ChangeOptions,
  waypoints: readonly TargetState[],
): Assessment => {
  const releases = laterReleases(desired, waypoints)
  const trust = judgeTrust(desired, observed.hosts, now)
  const wanted = desired.members.map((member) =>
    memberChange(desired, observed, member, { trust, now, moved }),
  )
  const { changes: staged, ...limit } = limitRollout(desired, observed, wanted, releases)
  const { changes, ...raftSnapshots } = limitChangesUntilRaftSnapshots(desired, observed, staged)
  const rolling = changes.filter(({ parts }) => parts.size > 0)
  const voters = judgeQuorum(desired, observed, changes, rolling)
  const repairsQuorum = !voters.held && mayRestoreQuorum(changes)
  const restarts = !repairsQuorum && rolling.length > 0
  const versionChanges = changesVersion(desired, rolling)
  const staysMixed =
    !versionChanges &&
    changes.some(({ keepsVersion, version }) => keepsVersion && version !== desired.release.version)
  const snapshotOn = restarts ? snapshotMember(desired, changes, versionChanges) : undefined
  const possible = repairsQuorum ? changes.map(onlyCutOffRenewal) : changes
  return {
    desired,
    observed,
    waypoints,
    releases,
    changes,
    rolling,
    trust,
    limit,
    raftSnapshots,
    voters,
    repairsQuorum,
    snapshotOn,
    readiness: judgeReadiness(desired, observed, possible, { snapshotOn, rolls: 1 + releases.length }),
    release: restarts && !staysMixed ? judgeRelease(desired, observed, changes, releases) : undefined,
    staleAdvice: staleVersionAdvice(
      desired.release.version,
      changes.map(({ version }) => version),
    ),
    deadLinks: deadLinkFindings(desired, observed, changes),
  }
}

/** Finds missing connections between members that these changes will not restore. */
const deadLinkFindings = (
  desired: TargetState,
  observed: Observed,
  changes: readonly MemberChange[],
): readonly Finding[] => {
  const restored = changes.flatMap(({ member, mendsLinks, cutOff, down, parts, renew }) => {
    const comesBack = cutOff || (down && parts.size + renew.length > 0)
    const links = mendsLinks ?? (comesBack ? 'own' : undefined)
    return links === undefined ? [] : [[member.name, links] as const]
  })
  const rejected = changes.flatMap(({ member, cutOff }) => (cutOff ? [member.name] : []))
  return linkFindings(desired, observed, new Map(restored), rejected)
}

const refusalOfImpossible = ({ desired, observed, changes, trust }: Assessment): BlockedPlan | undefined =>
  blockedIfAny('the cluster differs from the inputs in ways that restarting its members cannot change', [
    ...membershipFindings(desired, observed),
    ...changes.flatMap(({ member, findings }) => withSubject(aboutMembers(member.name), findings)),
    ...trust.findings,
  ])

/**
 * Plans a step without restarts whose certificates and tools may bring the quorum back. Undefined if the
 * quorum holds, or they cannot help.
 */
const planQuorumRepair = (change: Assessment): ReadyPlan | undefined => {
  if (!change.repairsQuorum) return undefined
  const { desired, observed, releases, trust, readiness } = change
  const changes = change.changes.map(onlyCutOffRenewal)
  return {
    kind: 'ready',
    stages: stagesFor({ ...NO_WORK, desired, observed, later: releases, changes, skipsVerdict: true }),
    ...summariseChange({
      clusterId: observed.cluster?.clusterId,
      changes,
      rolling: [],
      upgrade: undefined,
    }),
    notes: [...trust.notes, ...changes.flatMap(({ notes }) => notes), ...readiness.notes, NO_QUORUM],
    units: plannedUnits(changes),
  }
}

const NO_QUORUM = 'the cluster has no quorum until these members are back'

const refusalOfRelease = (change: Assessment): BlockedPlan | undefined => {
  const { desired, observed, releases, changes, rolling, release, staleAdvice } = change
  const advice =
    staleAdvice === undefined || desired.allowDowngrade ? '' : `${staleAdvice}; to downgrade anyway: `
  return blockedIfAny('the members cannot be restarted with these inputs', [
    ...(release?.ok === false ? [releaseFinding({ ...release, next: `${advice}${release.next}` })] : []),
    ...(enablesDowngrade(change) ? enablingFindings(changes) : []),
    ...(goesBack(change) ? untranslatedFlagFindings(desired, changes) : []),
    ...laterFindings(desired, releases, observed),
    ...(rolling.length === 0 ? [] : incompleteMemberListFindings(desired, observed)),
  ])
}

const enablesDowngrade = ({ release }: Assessment): boolean =>
  release?.ok === true && release.enablesDowngrade === true

const goesBack = ({ desired, rolling, changes, release }: Assessment): boolean =>
  release?.ok === true && goesBackAMinor(upgradeOf(desired, rolling, changes, false))

const refusalOfUnsafe = ({
  changes,
  rolling,
  voters,
  deadLinks,
  raftSnapshots,
}: Assessment): BlockedPlan | undefined => {
  if (rolling.length === 0 && changes.every(({ renew }) => renew.length === 0)) return undefined
  const what = rolling.length > 0 ? 'restarting members' : 'replacing certificates'
  return blockedIfAny(`${what} now is not safe`, [
    ...voters.findings,
    ...deadLinks,
    ...raftSnapshots.findings,
  ])
}

const refusalOfSnapshot = ({ desired, snapshotOn }: Assessment): BlockedPlan | undefined =>
  snapshotOn &&
  blockedIfAny(
    'the snapshot could not be verified',
    withSubject(aboutMembers(snapshotOn.member.name), snapshotToolFindings(desired, snapshotOn)),
  )

const planAllowedChange = (change: Assessment): ReadyPlan => {
  const { desired, observed, waypoints, releases, changes, rolling, release } = change
  const clusterId = observed.cluster?.clusterId
  const upgrade = upgradeOf(desired, rolling, changes, release?.ok === true && release.minor)
  const { rollout } = change.limit
  const snapshotOn = snapshotBeforeRoll(change.snapshotOn)
  const stages = stagesFor({
    ...NO_WORK,
    desired,
    observed,
    later: releases,
    changes,
    snapshotOn,
    upgrade,
    rollout,
    enablesDowngrade: enablesDowngrade(change),
    skipsVerdict: false,
  })
  const units = plannedUnits(changes)
  const common = {
    clusterId: clusterId || undefined,
    ...notesAndWarnings(change, stages, upgrade),
    caStep: desired.certificates.caChange?.step,
    ...(rollout && { rollout }),
  }
  if (onlyFinishesEarlierWork(stages)) return { ...planWithoutChanges(change, { stages, units }), ...common }
  const files = changes
    .filter(({ rewritten }) => rewritten)
    .flatMap(({ host, unit, override }) =>
      override && isAdopted(host)
        ? overrideChanges(host, unit, override.config)
        : unitChange(desired, host, unit),
    )
  return {
    kind: 'ready',
    stages,
    ...summariseChange({
      clusterId,
      changes,
      rolling,
      upgrade,
      later: releases.map((waypoint) => waypoint.release.version),
      saving: membersIn(stages, 'save-snapshots').length,
      last: waypoints.flatMap((waypoint) => caSummary(waypoint) ?? []),
    }),
    ...common,
    units,
    quorum: rolling.length > 0 ? change.voters.quorum : undefined,
    upgrade,
    ...(files.length > 0 && { files }),
  }
}

const notesAndWarnings = (
  change: Assessment,
  stages: readonly Stage[],
  upgrade: UpgradePlan | undefined,
): Pick<ReadyPlan, 'notes' | 'warnings' | 'clientEffects'> => {
  const { desired, observed, waypoints, changes, release, raftSnapshots, staleAdvice } = change
  const ours = changes.flatMap(({ member, override }) => (override ? [] : member))
  const environment = environmentRemarks({ ...desired, members: ours }, observed)
  const { clientEffects, ...known } = knownChangesFor(desired, observed, change.rolling)
  const oldLog = oldLogPrecaution(desired, observed, upgrade)
  const notes = [
    ...(release?.ok === true ? release.notes : []),
    ...(typeof oldLog === 'object' ? [oldLog.note] : []),
    ...known.notes,
    ...snapshotCountNotes(desired, change.releases, observed),
    ...caNotes(desired, waypoints, change.trust),
    ...change.trust.notes,
    ...changes.flatMap((member) => member.notes),
    ...raftSnapshots.notes,
    ...change.readiness.notes,
    ...environment.notes,
    ...otherEtcdNotes(desired, observed),
  ]
  const mixed = desired.release.kept && describeMixedVersions(observed.cluster?.statuses ?? [])
  const warnings = [
    ...(mixed ? [`${mixed}: to continue or undo it, set version`] : []),
    ...change.limit.warnings,
    ...known.warnings,
    ...(staleAdvice === undefined || enablesDowngrade(change)
      ? []
      : [
          `version asks for etcd ${desired.release.version}, which is older than what the members run: unless that is intended, ${staleAdvice}`,
        ]),
    ...(goesBack(change) ? revivedSettingWarnings(desired, changes) : []),
    ...caWarnings(desired, waypoints, observed.hosts, change.trust),
    ...change.trust.stillAccepted,
    ...environment.warnings,
    ...observed.hosts.flatMap((host) => riskWarnings(desired, host, keepsOtherLayout(desired, host))),
    ...changes.flatMap((member) => member.warnings),
    ...(membersIn(stages, 'late-save-snapshots').length > 0 ? [] : raftSnapshots.warnings),
    ...ours.flatMap((member) => proxyWarnings(desired, observed, member)),
    ...change.deadLinks.map(({ about, problem, next }) => `${subjectName(about)} ${problem}: ${next}`),
  ]
  return {
    ...(notes.length > 0 && { notes }),
    ...(warnings.length > 0 && { warnings }),
    ...(clientEffects.length > 0 && { clientEffects }),
  }
}

/**
 * Checks whether changes without a restart may bring the quorum back: a rejected certificate is replaced, or
 * certificates are renewed while the tools that query a member need installing.
 */
const mayRestoreQuorum = (changes: readonly MemberChange[]): boolean =>
  changes.some(({ cutOff }) => cutOff) ||
  (changes.some(({ renew }) => renew.length > 0) && changes.some(({ tools }) => tools.length > 0))

const plannedUnits = (changes: readonly MemberChange[]): readonly PlannedUnit[] =>
  changes.map(({ member, unit, override }) => ({ member: member.name, settled: unit, ...override }))

const membershipFindings = (desired: TargetState, observed: Observed): readonly Finding[] =>
  observed.cluster === undefined
    ? []
    : membershipDifferences(desired, observed.cluster).map(({ kind, about, detail, next }) =>
        about.kind === 'listed'
          ? surplusFinding(desired, observed, about.row)
          : {
              kind,
              about,
              problem: detail,
              next: next ?? `make hosts match the member list (${shell`etcdctl member list`})`,
            },
      )
