/*
 * Predicts what an observation of the hosts will show once a step of a run has succeeded, so that the next
 * step can be planned in advance. Facts that no stage changes are carried over. Facts that become outdated or
 * cannot be known, such as raft snapshots, are dropped by destructuring, and the planner reads their absence
 * as "no objection". Every step is checked again against the real hosts before it begins.
 */
import type { SnapshotListing, StoredSnapshot } from '../../cluster/data/snapshots.js'
import { type Desired, stayingAndLeavingMembers, desiredFor } from '../../cluster/desired.js'
import type { DirectoryFact } from '../../cluster/facts/files.js'
import type { Member } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import {
  type ClusterObserved,
  hasDowngradeMarker,
  type MemberStatus,
  type Observed,
  type UpgradeFacts,
} from '../../cluster/observed.js'
import { tlsFilePaths, parentOf, overridePaths } from '../../cluster/paths.js'
import type { MemberListed } from '../../cluster/status/answers.js'
import { sameMembers } from '../../cluster/status/raft-members.js'
import { minorOf } from '../../cluster/version.js'
import { startAfterDropIn } from '../../etcd/drop-in/drop-in.js'
import { TEMPORARY_SNAPSHOT_COUNT } from '../../etcd/releases/upgrade-flags.js'
import { hasV2DataInStore } from '../../etcd/releases/upgrade.js'
import { parseExecStart } from '../../etcd/unit/parse-unit.js'
import { withPredictedRenewal } from '../adopted/certificates.js'
import { predictedCertificate } from '../certificates/predicted-certificate.js'
import { joinUnits } from '../locate/adopted-layout.js'
import type { ReadyPlan, PlannedUnit } from '../plan.js'
import { membersRestartedFor } from '../release/staged-settings.js'
import { membersIn, type StageKind } from '../stage.js'
import { membersWithNewCertificate } from '../stages/planners.js'
import { withAddedTlsFiles } from '../state/added-tls.js'
import { isAdopted, type AdoptedMember, startConfigOf } from '../state/adopted.js'
import { findListedMember } from '../state/member-list.js'
import { withoutOldUnit } from '../state/old-unit.js'

export interface StepWork extends Pick<ReadyPlan, 'stages' | 'units'> {
  readonly target: Desired
}

/** An observed state in which a cluster answers. Nothing can be predicted from any other state. */
type ReachableCluster = Observed & { readonly cluster: ClusterObserved }

export const predictObservedAfter = (observed: ReachableCluster, step: StepWork): Observed => {
  const { cluster, upgrade = {}, silentMembers = [], deniedAccess = [], users, usersUnread } = observed
  const members = memberListAfter(observed, step)
  const hosts = observed.hosts.map((host) => {
    const member = stayingAndLeavingMembers(step.target).find(({ name }) => name === host.member)
    if (!member) return host
    const target = desiredFor(step.target, member)
    return hostAfter(host, { ...step, target, member, cluster: { ...cluster, members } })
  })
  const serving = servingAfter(step)
  const renewedMembers = membersWithNewCertificate(step.stages)
  const statuses = cluster.statuses && statusesAfter(cluster.statuses, hosts, step)
  // The marker files of a downgrade stay until all members run the same minor release.
  const isDowngradeUnfinished =
    hasDowngradeMarker(observed.hosts) && new Set(statuses?.map(({ version }) => minorOf(version))).size > 1
  const withMarkers = hosts.map((host) =>
    isDowngradeUnfinished ? { ...host, hasDowngradeMarker: true as const } : host,
  )
  const disablesAuthentication = step.stages.some(
    (stage) => stage.kind === 'revert-authentication' && stage.items.some(({ isOutdated }) => !isOutdated),
  )
  return {
    hosts: withLivePeers(withMarkers, members, serving),
    links: observed.links.filter(({ to }) => !serving.includes(to)),
    cluster: { ...cluster, members, ...(statuses && { statuses }) },
    silentMembers: silentMembers.filter(({ member }) => !serving.includes(member)),
    // A new certificate may have a name that etcd's authentication accepts.
    deniedAccess: deniedAccess.filter(
      (refusal) => !disablesAuthentication && !refusal.members.some((name) => renewedMembers.includes(name)),
    ),
    upgrade: upgradeFactsAfter(upgrade, cluster, step),
    ...(observed.snapshots && { snapshots: snapshotsAfter(observed.snapshots, cluster, step) }),
    ...(observed.clusterVersion && { clusterVersion: observed.clusterVersion }),
    ...(observed.sparedMember && { sparedMember: observed.sparedMember }),
    ...(observed.networks && { networks: observed.networks }),
    ...historiesAfter(observed, step),
    ...(observed.v2Keys && { v2Keys: observed.v2Keys }),
    ...(users && { users: { ...users, isOn: users.isOn && !disablesAuthentication } }),
    ...(usersUnread !== undefined && { usersUnread }),
  }
}

/** A repair keeps a member's crash history. A member with a new release or settings has no known history. */
const historiesAfter = (
  { histories, settingsHistories }: Observed,
  { stages }: StepWork,
): Pick<Observed, 'histories' | 'settingsHistories'> => {
  const removed = membersIn(stages, 'remove')
  const withoutHistory = [...membersRestartedFor(stages, 'release'), ...removed]
  return {
    ...(histories && { histories: histories.filter(({ member }) => !withoutHistory.includes(member)) }),
    ...(settingsHistories &&
      membersRestartedFor(stages, 'unit').length === 0 && {
        settingsHistories: settingsHistories.filter(({ member }) => !removed.includes(member)),
      }),
  }
}

/** A run never deletes its own snapshots: only the first one has the data from before all its steps. */
const snapshotsAfter = (
  { found, ...listing }: SnapshotListing,
  { clusterId }: ClusterObserved,
  { stages, target }: StepWork,
): SnapshotListing => {
  const taken = stages.flatMap((stage) => (stage.kind === 'snapshot' ? stage.items : []))
  const isDeleted = ({ member, path }: StoredSnapshot): boolean =>
    taken.some((item) => item.member === member && item.deletes?.some((deleted) => deleted.path === path))
  const unknown = { name: '', path: '', revision: '', time: '', size: 0, sha256: '', proven: false }
  const added = taken.map(({ member, keeps }): StoredSnapshot => ({
    ...unknown,
    member,
    clusterId,
    release: target.release.version,
    takenBy: target.operation,
    complete: true,
    inUse: true,
    ...(keeps && { keep: keeps }),
  }))
  return { ...listing, found: [...added, ...found.filter((stored) => !isDeleted(stored))] }
}

/** Stages that remove members from the member list: those that are down, and those that serve. */
const REMOVING_STAGES: readonly StageKind[] = ['take-out', 'remove']

/** Stages that end with a new process of the member: a join, a move of its data, a rolling restart. */
const STARTING_STAGES: readonly StageKind[] = ['join', 'relocate', 'roll']

/**
 * Returns the names of the members that are known to serve when the step ends, because it starts them or
 * gives them a new address or certificate.
 */
const servingAfter = ({ stages }: StepWork): readonly string[] =>
  membersIn(stages, ...STARTING_STAGES, 'readdress', 'certificates', 'late-certificates')

const memberListAfter = (
  { cluster, hosts }: ReachableCluster,
  { stages, target }: StepWork,
): readonly MemberListed[] => {
  const removed = stages.flatMap((stage) =>
    stage.kind === 'take-out' || stage.kind === 'remove' ? stage.items.map(({ id }) => id) : [],
  )
  const byId = new Map(cluster.members.filter(({ id }) => !removed.includes(id)).map((row) => [row.id, row]))
  const published = membersIn(stages, 'join', 'roll', 'readdress')
  for (const { name, peerUrl, clientUrl } of target.members.filter(({ name }) => published.includes(name))) {
    const known = [
      findListedMember(cluster, peerUrl)?.id,
      hosts.find(({ member }) => member === name)?.dataIdentity?.memberId,
    ]
    // etcd derives a new member's ID from the time at which it is added, so this is a placeholder.
    const id = known.find((candidate) => candidate !== undefined && byId.has(candidate)) ?? `(new ${name})`
    byId.set(id, { id, name, peerUrls: [peerUrl], clientUrls: [clientUrl], isLearner: false })
  }
  return [...byId.values()]
}

/** The leader is assumed to stay the same. */
const statusesAfter = (
  before: readonly MemberStatus[],
  hosts: readonly HostObserved[],
  step: StepWork,
): readonly MemberStatus[] => {
  const removed = membersIn(step.stages, ...REMOVING_STAGES)
  const started = membersIn(step.stages, ...STARTING_STAGES)
  const serving = servingAfter(step)
  return hosts.flatMap(({ member, binaries }) => {
    const old = removed.includes(member) ? undefined : before.find((status) => status.member === member)
    if (!serving.includes(member) || (old && !started.includes(member))) return old ?? []
    // A member that did not answer before gets the data of the others.
    const data = old ?? { storageVersion: '', ...before[0], isLeader: false }
    return { ...data, member, version: binaries.etcd?.version ?? '' }
  })
}

/**
 * Predicts that each host is connected to all other members that are up, as the step's health checks ensure.
 * The hosts are unchanged if `serving` is empty, because the step then checks no member.
 */
const withLivePeers = (
  hosts: readonly HostObserved[],
  listed: readonly MemberListed[],
  serving: readonly string[],
): readonly HostObserved[] => {
  if (serving.length === 0) return hosts
  const isUp = ({ id, name }: MemberListed): boolean =>
    hosts.some(
      ({ member, process, connectedPeerIds = [] }) =>
        connectedPeerIds.includes(id) || (member === name && process !== undefined),
    )
  const up = listed.filter(isUp)
  return hosts.map((host) =>
    host.connectedPeerIds
      ? { ...host, connectedPeerIds: up.filter(({ name }) => name !== host.member).map(({ id }) => id) }
      : host,
  )
}

const upgradeFactsAfter = (
  facts: UpgradeFacts,
  cluster: ClusterObserved,
  { stages, target }: StepWork,
): UpgradeFacts => {
  const { v2 = [], rows: storedMemberLists = [] } = facts
  const replaced = membersIn(stages, ...REMOVING_STAGES, 'join')
  const hasRestarts = membersIn(stages, 'roll').length > 0
  const savesSnapshot = hasRestarts && target.etcd.args.includes(TEMPORARY_SNAPSHOT_COUNT)
  const withCompleteList = [...replaced, ...membersIn(stages, 'member-rows')]
  // A restart clears v2 data from the WAL, but never from the store. v2 requests that were found in the WAL
  // also need the raft snapshot that members write with the temporary `--snapshot-count`.
  const remaining = v2.filter(
    (fact) =>
      hasV2DataInStore(fact) ||
      !((fact.kind === 'found' ? savesSnapshot : hasRestarts) || replaced.includes(fact.member)),
  )
  const others = target.members.filter(({ name }) => !remaining.some(({ member }) => member === name))
  return {
    ...facts,
    v2: [...remaining, ...others.map(({ name }) => ({ member: name, kind: 'none', reason: '' }) as const)],
    rows: storedMemberLists.filter(
      (stored) => !withCompleteList.includes(stored.member) && !sameMembers(stored.rows, cluster.members),
    ),
  }
}

interface HostWork extends StepWork {
  readonly member: Member
  /** The cluster with its member list after the step. */
  readonly cluster: ClusterObserved
}

type Effect = (host: HostObserved, work: HostWork) => HostObserved

/** After these stages, only the hosts can show which members are in each raft snapshot. */
const RAFT_CHANGING_STAGES: readonly StageKind[] = [
  'save-snapshots',
  'late-save-snapshots',
  'enable-downgrade',
  'take-out',
  'join',
  'remove',
]

/** Predicts a host's facts after a step, from the stages that work on it. */
const hostAfter = (
  { unconfirmed, hasDowngradeMarker, raftMembers, ...host }: HostObserved,
  work: HostWork,
): HostObserved => {
  const isIn = (...kinds: readonly StageKind[]): boolean =>
    membersIn(work.stages, ...kinds).includes(host.member)
  const items = work.stages.flatMap((stage) => stage.items.filter(({ member }) => member === host.member))
  const restartCauses = items.flatMap((item) => ('parts' in item ? item.parts : []))
  const rewritesUnit = restartCauses.includes('unit') || items.some((item) => 'unit' in item)
  // A new member of a cluster that another tool installed is set up like the others, by a plan of its own.
  const setup = work.units.find(({ member }) => member === host.member)?.adoptedSetup
  if (setup) {
    const prepared = { ...(setup.installation ? withRelease(host, work) : host), ...setup.predictedFacts }
    return withNewProcess(withDataAndEnabled(prepared, work), work)
  }
  const keepsRaft = !isIn(...STARTING_STAGES) && membersIn(work.stages, ...RAFT_CHANGING_STAGES).length === 0
  const effects: readonly (readonly [applies: boolean, Effect])[] = [
    [keepsRaft, (same) => ({ ...same, ...(raftMembers && { raftMembers }) })],
    [isIn('resume', 'revert-leftovers', ...STARTING_STAGES), withoutRecordedDependents],
    [host.unfinishedTurns !== undefined, withoutEndedTurns],
    [restartCauses.includes('layout'), withNewLayout],
    [isIn('join', 'tools') || restartCauses.includes('release'), withRelease],
    [isIn('join') || restartCauses.includes('ca'), withCa],
    [membersWithNewCertificate(work.stages).includes(host.member), withNewCertificate],
    [isIn('tls-files'), (plain, { target }) => (isAdopted(plain) ? withAddedTlsFiles(plain, target) : plain)],
    [isIn('join', 'relocate') || rewritesUnit, withUnit],
    [isIn('join', 'relocate', 'correct'), withDataAndEnabled],
    [isIn('correct'), withProtectedKey], // This stage fixes file modes and owners, including the key's.
    [isIn(...STARTING_STAGES), withNewProcess],
    [isIn('retire'), withoutMember], // This stage stops a removed member's service.
    [isIn('revert-authentication'), ({ unverifiedAuthClusterId, ...undone }) => undone],
    [isIn('confirm'), (confirmed) => ({ ...confirmed, bootstrapMarker: undefined })],
  ]
  return effects.reduce<HostObserved>(
    (changed, [applies, effect]) => (applies ? effect(changed, work) : changed),
    host,
  )
}

/** A turn is one member's part of a rolling operation. An interrupted run may leave it unfinished. */
const withoutEndedTurns: Effect = ({ unfinishedTurns = [], ...host }, { stages }) => {
  const ended = membersIn(stages, 'finish-turns', ...REMOVING_STAGES, ...STARTING_STAGES)
  return { ...host, unfinishedTurns: unfinishedTurns.filter(({ member }) => !ended.includes(member)) }
}

const withoutRecordedDependents: Effect = ({ service: { notedDependents, ...service }, ...host }) => ({
  ...host,
  service,
})

/**
 * Predicts a host in its new layout: the old unit is gone, the new paths have the release, CA file, key,
 * unit and data, and the service is enabled. `destination` has the facts at the new paths. If it or `adopted`
 * is missing, only outdated facts are dropped.
 */
const withNewLayout: Effect = ({ adopted, destination, account, handshake, quotaBytes, ...host }, work) => {
  if (!adopted || !destination) return host
  const { binDir, caDir, binaries, files, exposedParents = [], kubernetesCertificates = [] } = destination
  const { layout } = work.target
  const { environment = { given: [] }, service } = withoutOldUnit({ ...host, adopted }, layout)
  const atNewPaths = { binDir, caDir, binaries, files, exposedParents, kubernetesCertificates }
  const moved = { ...host, environment, service, ...atNewPaths }
  const effects = [withRelease, withCa, withProtectedKey, withUnit, withDataAndEnabled]
  return effects.reduce<HostObserved>((changed, effect) => effect(changed, work), moved)
}

/** The checksum of a new binary is a placeholder. */
const withRelease: Effect = (host, { target }) => {
  const { version } = target.release
  const binary =
    host.binaries.etcd?.version === version ? host.binaries.etcd : { version, sha256: `(of ${version})` }
  return { ...host, binaries: { etcd: binary, etcdctl: binary, etcdutl: binary } }
}

const withCa: Effect = (host, { target: { layout, certificates } }) => ({
  ...host,
  files: {
    ...host.files,
    ca: { path: tlsFilePaths(layout).ca, mode: '644', owner: 'root', text: certificates.caPem },
  },
})

const withNewCertificate: Effect = ({ handshake, keyPairError, rejectedFrom, ...host }, work) => {
  if (host.adopted && work.target.adoptedLayouts) return { ...host, files: withPredictedRenewal(host.files) }
  const certificate = predictedCertificate(work.target, work.member, host.files.ca?.text ?? '')
  const files = { ...host.files, serverCertificate: certificate, peerCertificate: certificate }
  return withProtectedKey({ ...host, files }, work)
}

const withProtectedKey: Effect = (host, { target: { layout } }) => {
  const key = { path: tlsFilePaths(layout).serverKey, mode: '600', owner: layout.serviceUser, text: '' }
  return { ...host, files: { ...host.files, serverKey: key, peerKey: key } }
}

const withUnit: Effect = (host, { units }) => {
  const planned = units.find(({ member }) => member === host.member)
  if (planned?.flags && isAdopted(host)) return withDropIn(host, planned)
  const text = planned?.text ?? ''
  const unit = { mode: '644', owner: 'root', text }
  return { ...host, service: { ...host.service, loadState: 'loaded', needsReload: false, unit } }
}

const withDataAndEnabled: Effect = (host, { target, member, cluster }) => {
  const filled = (directory: DirectoryFact): DirectoryFact => ({
    ...directory,
    exists: true,
    empty: false,
    mode: '700',
    owner: target.layout.serviceUser,
  })
  const row = findListedMember(cluster, member.peerUrl)
  return {
    ...host,
    ...(row && { dataIdentity: { clusterId: cluster.clusterId, memberId: row.id } }),
    hasMemberData: true,
    dataDir: filled(host.dataDir),
    walDir: target.layout.walDir === '' ? undefined : filled(host.walDir ?? host.dataDir),
    service: { ...host.service, unitFileState: 'enabled' },
  }
}

/** Predicts a host whose member has just started on the files that the host has by then. */
const withNewProcess: Effect = (
  { damaged, deletedOpenFile, inaccessibleData, addresses, stoppedUnitDataDirs, raftSnapshot, ...host },
  { target },
) => ({
  ...host,
  ...(host.environment && { environment: { given: host.environment.given } }),
  userExists: true,
  service: { ...host.service, activeState: 'active', subState: 'running', needsReload: false },
  process: {
    pid: host.service.mainPid,
    exeSha256: host.binaries.etcd?.sha256 ?? '',
    // Another tool's ExecStart may contain variables, whose values only the process shows.
    argv:
      (target.layout.adopted && host.process?.argv) ?? parseExecStart(host.service.unit?.text ?? '') ?? [],
  },
})

/** Predicts a host whose service is stopped and disabled, and whose data is moved aside. */
const withoutMember: Effect = ({
  dataIdentity,
  damaged,
  deletedOpenFile,
  inaccessibleData,
  addresses,
  connectedPeerIds,
  handshake,
  ...host
}) => ({
  ...host,
  hasMemberData: false,
  process: undefined,
  listeners: [],
  service: { ...host.service, activeState: 'inactive', subState: 'dead', unitFileState: 'disabled' },
})

/** Predicts an adopted member after it was restarted with a new drop-in. */
export const withDropIn = (host: AdoptedMember, { text: unitText, config }: PlannedUnit): HostObserved => {
  const { adopted, service } = host
  const paths = overridePaths(adopted.layout)
  const files = { dropIn: unitText, ...(config !== undefined && { config }) }
  const { argv = [] } = startAfterDropIn(startConfigOf(host), parentOf(paths.dropIn), files)
  const override = {
    unitText,
    ...(config !== undefined && { config: { path: paths.config, lines: config } }),
  }
  const unit = { mode: '644', owner: 'root', text: joinUnits([...adopted.units, override]) }
  return {
    ...host,
    adopted: { ...adopted, override },
    service: { ...service, unit },
    process: { pid: service.mainPid, exeSha256: '', argv },
  }
}
