/*
 * etcd raises the cluster version as soon as every listed member answers with the newer minor version
 * (server/etcdserver/version/monitor.go), and then rejects the older one. So restarting, replacing or
 * removing the last old member all complete an upgrade. This file finds that point in any plan, by comparing
 * the members' versions before and after each stage (one kind of work in a step of the plan).
 */
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { hasPeerAddress } from '../../cluster/member.js'
import type { Observed } from '../../cluster/observed.js'
import type { TargetState } from '../../cluster/target.js'
import { compareMinors, isNegotiatedVersion, lowestVersion, minorOf } from '../../cluster/version.js'
import { MINOR_UPGRADES } from '../../etcd/releases/upgrade-rules.js'
import { describePointOfNoReturn } from '../../etcd/releases/upgrade.js'
import { aboutInput, aboutMembers, type CompletedUpgrade, type Finding, type StepPlan } from '../plan.js'
import type { Stage, StageKind } from '../stage.js'
import { versionAtJoin } from '../state/adopted.js'
import { hostOf } from '../state/hosts.js'
import { isDowngradeEnabled, currentVersionOf } from '../state/versions.js'

/** The version of each member by name, X.Y.Z; empty if it cannot be read. */
type Versions = ReadonlyMap<string, string>

/** Returns the version of each listed member, or of each host's member if no cluster answers. */
const memberVersions = (desired: Desired, { hosts, cluster, clusterVersion }: Observed): Versions => {
  const names = cluster?.members.flatMap((entry) => {
    const nameByData = hosts.find(({ dataIdentity }) => dataIdentity?.memberId === entry.id)?.member
    // A member that has never started is no sign of an older version.
    if (nameByData === undefined && entry.name === '' && clusterVersion === undefined) return []
    const declared = stayingAndLeavingMembers(desired).find(({ peerUrl }) => hasPeerAddress(entry, peerUrl))
    return nameByData ?? declared?.name ?? (entry.name || entry.id)
  }) ?? [...hosts.map(({ member }) => member), ...(desired.forceNewCluster?.gone ?? [])]
  const versions = new Map(hosts.map((host) => [host.member, currentVersionOf(host, cluster)]))
  return new Map(names.map((name) => [name, versions.get(name) ?? '']))
}

/**
 * Returns the oldest minor version that the cluster still accepts, X.Y; empty if nothing shows it. A member
 * whose version cannot be read counts as old until the cluster version shows otherwise.
 */
export const oldestAcceptedMinor = (
  desired: Desired,
  observed: Observed,
): { readonly minor: string; readonly isMinorGuessed?: true } => {
  const { statuses = [] } = observed.cluster ?? {}
  const versions = [...memberVersions(desired, observed).values()]
  const reportedVersions = statuses.map(({ version }) => version)
  const clusterVersions = [
    observed.clusterVersion ?? '',
    ...statuses.map(({ storageVersion }) => storageVersion),
  ]
  const clusterVersion = clusterVersions.find(isNegotiatedVersion)
  // Once all members answer, the cluster version follows them within seconds.
  if (clusterVersion !== undefined && reportedVersions.length < versions.length)
    return { minor: minorOf(lowestVersion([clusterVersion, ...reportedVersions])) }
  const minor = minorOf(lowestVersion(versions))
  const isMixed = versions.some((version) => compareMinors(version, `${minor}.0`) > 0)
  const previous = MINOR_UPGRADES.find(({ to }) => to === minor)?.from
  return versions.includes('') && !isMixed && previous ? { minor: previous, isMinorGuessed: true } : { minor }
}

interface Step extends Pick<StepPlan, 'stages' | 'rollout' | 'upgrade'> {
  readonly target: TargetState
}

/** Returns the members' versions after a stage; undefined if it neither starts nor removes a member. */
const versionsAfter = (
  before: Versions,
  stage: Stage,
  { target, rollout }: Step,
  observed: Observed,
): Versions | undefined => {
  const names = stage.items.map(({ member }) => member)
  const { version, isRetained: keepsVersions } = target.release
  const withVersions = (members: readonly string[], versionOf: (name: string) => string): Versions =>
    new Map([...before, ...members.map((name) => [name, versionOf(name)] as const)])
  const { kind } = stage
  // `take-out` removes members that are down, and `remove` serving ones. `force` is force-new-cluster.
  if (kind === 'take-out' || kind === 'remove')
    return new Map([...before].filter(([name]) => !names.includes(name)))
  if (kind === 'force') return new Map([...before].filter(([name]) => names.includes(name)))
  if (stage.kind === 'start')
    return new Map([
      ...before,
      ...stage.items.flatMap((item) => (item.version ? [[item.member, item.version] as const] : [])),
    ])
  if (kind === 'join')
    return withVersions(names, (name) => versionAtJoin(hostOf(observed, { name }), version))
  // `roll` is a rolling restart. Members that `stop-after` leaves for a later run keep their version.
  const upgraded = names.filter((name) => !rollout?.remaining.includes(name))
  if (kind === 'roll' && version !== '' && !keepsVersions) return withVersions(upgraded, () => version)
  return STARTING_STAGES.includes(kind) ? before : undefined
}

/** These stages start members with the binaries that they have. */
const STARTING_STAGES: readonly StageKind[] = ['roll', 'restart', 'reboot', 'relocate']

/** Returns the minor upgrade that a step makes final, if any. */
export const upgradeCompletedBy = (step: Step, observed: Observed): CompletedUpgrade | undefined => {
  // Nothing is final while a downgrade is enabled: it lowers the cluster version, and can be enabled again.
  const isMinorUpgrade = step.upgrade?.minor === true
  if (isDowngradeEnabled(observed) && !isMinorUpgrade) return undefined
  const { minor: from, ...certainty } = oldestAcceptedMinor(step.target, observed)
  const before = memberVersions(step.target, observed)
  let versions = before
  // A replacement removes the old member first, so even a state between two stages counts.
  for (const stage of step.stages) {
    const after = versionsAfter(versions, stage, step, observed)
    if (after === undefined) continue
    versions = after
    const to = lowestVersion([...after.values()].map((version) => version || `${from}.0`))
    if (from === '' || compareMinors(to, `${from}.0`) <= 0) continue
    const isOld = (name: string): boolean => compareMinors(before.get(name) ?? '', to) < 0
    const removed = [...before.keys()].filter((name) => !after.has(name)).sort()
    return { from, to, removed: removed.some(isOld) ? removed.filter(isOld) : removed, ...certainty }
  }
  return undefined
}

const describeUncertainty = ({ isMinorGuessed }: CompletedUpgrade): string =>
  isMinorGuessed ? ' (unless it is complete already: the cluster version could not be read)' : ''

export const describeCompletionEffect = (upgrade: CompletedUpgrade): string =>
  `leaves no member on ${upgrade.from} and so completes the upgrade to ${minorOf(upgrade.to)}${describeUncertainty(upgrade)}`

/** Describes what is no longer possible afterwards, as one clause. */
export const describeCompletedUpgrade = (upgrade: CompletedUpgrade): string => {
  const { removed, to } = upgrade
  return removed.length === 0
    ? describePointOfNoReturn(to)
    : `removing ${removed.join(', ')} completes the upgrade to ${minorOf(to)}${describeUncertainty(upgrade)}: ${describePointOfNoReturn(to, 'after that')}`
}

/** Returns the minor upgrades that these steps make final. */
export const completedUpgrades = (steps: readonly StepPlan[]): readonly CompletedUpgrade[] =>
  steps.flatMap(({ completesUpgrade }) => completesUpgrade ?? [])

/**
 * Checks whether `stop-after` holds a member back, in the member list as it is or as it is requested. Without
 * a quorum, only the members' databases have the current list.
 */
export const holdsMembersBack = (
  { stopAfter = Infinity, members }: Desired,
  { cluster, offlineData = [] }: Observed,
): boolean =>
  stopAfter === 'all-but-one' ||
  stopAfter < members.length ||
  (cluster ? [cluster] : offlineData).some((current) => stopAfter < current.members.length)

/**
 * Returns the finding for a run that must not complete an upgrade, because it has `stop-after`. `undo` is the
 * advice for rolling back instead. In these messages and kinds, "stage" means a partial rollout.
 */
export const stopAfterExceededFinding = (
  upgrade: CompletedUpgrade,
  requestedVersion: string,
  undo?: string,
): Finding => {
  const { from, to, removed } = upgrade
  if (compareMinors(requestedVersion, to) > 0 && removed.length === 0) {
    return {
      kind: 'stage-crosses-minor',
      about: aboutInput('stop-after'),
      problem: `limits only the last rolling restart, but all members would first go from ${from} to ${minorOf(to)}, which setting the old version does not undo`,
      next: `stage each minor version separately, starting with version ${to}`,
      advice: { set: { version: to } },
    }
  }
  const effect = describeCompletionEffect(upgrade)
  const remedy = {
    next: `to complete the upgrade, run without stop-after${undo ? `; to undo it, ${undo}` : ''}`,
    advice: { set: { 'stop-after': '' } },
  }
  return removed.length > 0
    ? {
        kind: 'stage-removes-old-member',
        about: aboutMembers(...removed),
        problem: `would be removed, which ${effect}`,
        ...remedy,
      }
    : {
        kind: 'stage-crosses-minor',
        about: aboutInput('stop-after'),
        problem: `is set, but this run ${effect}`,
        ...remedy,
      }
}
