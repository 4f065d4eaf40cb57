/**
 * Plans a new restore. Once a restore is committed, it can no longer be rolled back to the old data, and
 * `resume.ts` plans the rest.
 */
import { firstDestroyedMember } from '../../cluster/data/history.js'
import { isRestoreUnfinished, lostRevisions, type RestoreRecord } from '../../cluster/data/restore-record.js'
import type { ChosenSnapshot } from '../../cluster/data/snapshots.js'
import { describeCluster, stayingAndLeavingMembers } from '../../cluster/desired.js'
import type { Clients } from '../../cluster/keys/clients.js'
import type { SnapshotContents } from '../../cluster/keys/keys.js'
import { inMebibytes } from '../../cluster/sizes.js'
import type { AuthenticationRefusal } from '../../cluster/status/answers.js'
import { isDowngrade, minorOf } from '../../cluster/version.js'
import { computeClusterId, bootstrapMemberId } from '../../etcd/storage/data.js'
import { count } from '../../text.js'
import { fileTimestamp } from '../../time/format.js'
import { blockedIfAny, blocked } from '../blocked.js'
import { blockEmptyHosts } from '../checks/empty-hosts.js'
import { blockForeignFiles } from '../checks/foreign-files.js'
import { when } from '../findings.js'
import { networkFindings, withRetainedSourceAddresses } from '../members/networks.js'
import {
  aboutInput,
  aboutMembers,
  type BlockedPlan,
  type Finding,
  type Plan,
  type ReadyPlan,
} from '../plan.js'
import { NO_WORK, type RestoreFacts } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { hostOf } from '../state/hosts.js'
import {
  blockNewUnsafeFlags,
  unknownFlagFindings,
  withRetainedFlags,
  withToken,
} from '../unset-inputs/release-and-token.js'
import { v2RestoreFindings, v2RestoreWarnings } from '../warnings/v2-keys.js'
import { accessWarnings, lockedOutFindings } from './access.js'
import { clientEffects, leaseWarnings, patroniFindings } from './clients.js'
import {
  certificateFindings,
  type RestoredHost,
  planRestoredHost,
  restoreHostFindings,
  isUnprepared,
} from './hosts.js'
import {
  uncommittedRestore,
  hostsWithMember,
  oldClusterId,
  oldRevision,
  restoreRecordOn,
  type RestoreSituation,
} from './old-cluster.js'
import { isOnHosts, type Outsider, outsiderFindings } from './outsiders.js'
import { withPeerNamesAllowed, restoredPeerNameFindings } from './peer-names.js'
import { stopAfterFindings, releaseFindings, upgradeCompletedByRestore } from './release.js'

export const refusalOfRestore = (findings: readonly Finding[]): BlockedPlan | undefined =>
  blockedIfAny('the snapshot cannot be restored now', findings)

/**
 * Returns `situation` with `desired` set to the restored cluster's release and token, and the flags that its
 * members keep. A `cluster-token` that is set wins over `token`.
 */
export const withRestoreTarget = <S extends RestoreSituation>(
  situation: S,
  { version, token }: Pick<RestoreRecord, 'version' | 'token'>,
): S => {
  const { observed } = situation
  const desired = withRetainedSourceAddresses(situation.desired, observed)
  const withClusterToken = withToken(desired, desired.etcd.clusterToken || token)
  const withFlags = withRetainedFlags(withClusterToken, desired, observed)
  return { ...situation, desired: { ...withFlags, release: { ...desired.release, version } } }
}

export const planRestoredHosts = (situation: RestoreSituation, now: Date): readonly RestoredHost[] =>
  withPeerNamesAllowed(
    situation.desired,
    situation.desired.members.map((member) => planRestoredHost(situation, member, now)),
  )

/**
 * Reports the obstacles to a restore that are known before the snapshot is sent anywhere. The first argument
 * comes from `withRestoreTarget`.
 */
export const preflightFindings = (
  situation: RestoreSituation,
  snapshot: ChosenSnapshot,
  now: Date,
): readonly Finding[] => {
  const { desired, observed } = situation
  // Reuse deploy's check of `etcd-args`, which adds its findings to a plan: here an empty one.
  const flagCheck = blockNewUnsafeFlags(blocked('', {}), { ...desired, operation: 'deploy' }, observed)
  return [
    ...releaseFindings(desired.release.version, snapshot),
    ...stopAfterFindings(situation, snapshot),
    ...unknownFlagFindings(desired, desired.release.version),
    ...restoredPeerNameFindings(desired, observed),
    ...(flagCheck.kind === 'blocked' && !uncommittedRestore(situation) ? flagCheck.findings : []),
    ...(uncommittedRestore(situation) ? [] : v2RestoreFindings(desired, observed)),
    ...networkFindings(desired, { ...observed, links: [] }),
    ...restoreHostFindings(situation, snapshot, now),
    ...certificateFindings(desired, planRestoredHosts(situation, now)),
  ]
}

/** A snapshot that a temporary etcd has read, and how the old cluster differs from it. */
export interface VerifiedSnapshot {
  readonly snapshot: ChosenSnapshot
  readonly contents: SnapshotContents
  readonly clients: Clients
  /** Old members whose hosts are not in `hosts`. */
  readonly outsiders: readonly Outsider[]
  /** Why the snapshot's authentication refuses `etcd-user`; absent if it does not, or that is not set. */
  readonly loginRefusal?: AuthenticationRefusal | undefined
  /** Lines on the keys that the restore changes. */
  readonly loss: readonly string[]
  /** The number of keys that only the old cluster has; absent if it could not be queried. */
  readonly lostKeyCount?: number | undefined
}

/** Plans a restore that has passed `preflightFindings`. The contents of the snapshot may still block it. */
export const planRestore = (situation: RestoreSituation, verified: VerifiedSnapshot, now: Date): Plan => {
  const { desired } = situation
  const { snapshot, contents } = verified
  const hosts = planRestoredHosts(situation, now)
  const isServing = situation.observed.cluster?.statuses?.some(({ isLeader }) => isLeader) ?? false
  const refusal = refusalOfRestore([
    ...outsiderFindings(situation, verified.outsiders),
    ...snapshotQuotaFindings(hosts, contents),
    ...emptySnapshotFindings(situation, verified),
    ...lockedOutFindings(situation, contents.authState, verified.loginRefusal),
    ...patroniFindings(situation, verified, isServing),
  ])
  if (refusal) return refusal
  const allNames = stayingAndLeavingMembers(desired).map(({ name }) => name)
  const clusterId = oldClusterId(situation)
  const effects = clientEffects(verified.clients, situation.restoreRequest, isServing)
  const completesUpgrade = upgradeCompletedByRestore(situation, snapshot)
  const plan = {
    ...readyRestorePlan(situation, hosts, {
      sha256: snapshot.sha256,
      revokesLeases: situation.restoreRequest.leases === 'revoke',
      // The members that need each stage, in order: install files, build the new data, stop the old member,
      // commit (`closed`: the service cannot start before that), and start on the new data (`opening`).
      unprepared: hosts.filter((one) => isUnprepared(desired, one)).map(({ member }) => member.name),
      building: desired.members.map(({ name }) => name),
      stopping: allNames,
      closed: allNames,
      opening: allNames,
    }),
    summary: `restore ${snapshot.name} to ${describeCluster(desired)}${clusterId ? `, in place of cluster ${clusterId}` : ''}`,
    ...(clusterId && { clusterId, needsConfirm: clusterId }),
    ...(completesUpgrade && { completesUpgrade }),
    ...(effects.length > 0 && { clientEffects: effects }),
    notes: [...lossNotes(situation, verified, now), ...inputNotes(situation, hosts)],
    warnings: restoreWarnings(situation, verified),
  }
  return blockForeignFiles(blockEmptyHosts(plan, desired), {
    target: desired,
    observed: situation.observed,
    now,
  })
}

/**
 * Returns the stages and units of a restore as a ready plan without a summary. If members are missing, the
 * restored cluster gets no health check and no backup.
 */
export const readyRestorePlan = (
  { desired, observed }: RestoreSituation,
  firstStartHosts: readonly RestoredHost[],
  restore: RestoreFacts,
  hasAllMembers = true,
): Omit<ReadyPlan, 'summary'> => {
  const backsUp = hasAllMembers && restore.opening.length > 0 && desired.snapshot.when !== 'never'
  const snapshotOn = backsUp
    ? { member: desired.members[0]!.name, reason: 'the first backup of the restored cluster' }
    : undefined
  const skipsVerify = !hasAllMembers
  const files = firstStartHosts.flatMap(({ releaseChange }) => releaseChange?.files ?? [])
  return {
    kind: 'ready',
    stages: planStages({ ...NO_WORK, desired, observed, firstStartHosts, restore, snapshotOn, skipsVerify }),
    ...(files.length > 0 && { files }),
    units: firstStartHosts.map(
      ({ member, unit, releaseChange }) => releaseChange?.dropIn ?? { member: member.name, text: unit },
    ),
  }
}

/** A snapshot with the alarm NOSPACE is not checked, because its size is known only after compaction. */
const snapshotQuotaFindings = (
  hosts: readonly RestoredHost[],
  { sizeInUseBytes, alarms }: SnapshotContents,
): readonly Finding[] =>
  hosts
    .filter(({ quota }) => sizeInUseBytes >= quota && !alarms.includes('NOSPACE'))
    .map(({ member, quota }) => ({
      kind: 'snapshot-above-quota',
      about: aboutMembers(member.name),
      problem: `has a quota of ${inMebibytes(quota)}, and the snapshot holds ${inMebibytes(sizeInUseBytes)}`,
      next: 'raise --quota-backend-bytes',
    }))

/** Returns a clause if a snapshot without keys would replace a cluster that has keys, or may have. */
const describeLossToEmptySnapshot = (
  situation: RestoreSituation,
  { snapshot, contents, lostKeyCount }: VerifiedSnapshot,
): string | undefined =>
  contents.keys > 0 || lostKeyCount === 0 || hostsWithMember(situation).length === 0
    ? undefined
    : `${snapshot.name} has no keys, so the cluster would lose ${lostKeyCount ? `all of its ${count(lostKeyCount, 'key')}` : 'all that it has'}`

/**
 * Reports a snapshot without keys that `latest` or a time has chosen, if the cluster has keys or may have. A
 * backup may have run after the keys were deleted, so only a named snapshot may empty a cluster.
 */
const emptySnapshotFindings = (
  situation: RestoreSituation,
  verified: VerifiedSnapshot,
): readonly Finding[] => {
  const problem =
    ['latest', 'time'].includes(situation.restoreRequest.from.kind) &&
    describeLossToEmptySnapshot(situation, verified)
  const next = 'set it to the name of an earlier snapshot, or to this name if the cluster is to be empty'
  return problem ? [{ kind: 'snapshot-empty', about: aboutInput('restore-from'), problem, next }] : []
}

const lossNotes = (
  situation: RestoreSituation,
  { snapshot, contents: { revision, keys }, loss }: VerifiedSnapshot,
  now: Date,
): readonly string[] => {
  const minutes = Math.max(0, Math.round((now.getTime() - Date.parse(snapshot.time)) / 60_000))
  const lost = lostRevisions({
    snapshot,
    revision,
    oldClusterId: oldClusterId(situation) ?? '',
    oldRevision: oldRevision(situation, snapshot) ?? '',
  })
  const age = snapshot.time && `, and was taken ${count(minutes, 'minute')} ago`
  return [
    `the snapshot has ${count(keys, 'key')} at revision ${revision}${age}`,
    ...when(
      hostsWithMember(situation).length > 0,
      `all later writes are lost${lost === undefined ? '' : ` (${count(Number(lost), 'revision')} so far)`}, and keys that were deleted since come back`,
    ),
    ...loss,
  ]
}

const inputNotes = (situation: RestoreSituation, hosts: readonly RestoredHost[]): readonly string[] => {
  const id = oldClusterId(situation)
  const destroyed = firstDestroyedMember(situation.observed.hosts)
  return [
    ...when(
      Boolean(destroyed?.unitText) && hosts.every(({ host }) => host.service.unit === undefined),
      `cluster ${destroyed?.clusterId} was destroyed on these hosts: the members get its directories, ports and etcd-args unless inputs set others`,
    ),
    ...when(
      uncommittedRestore(situation) !== undefined,
      'an earlier restore was interrupted before it was committed: this one takes its place',
    ),
    ...when(id !== undefined && situation.restoreRequest.confirm === '', `the restore needs confirm: ${id}`),
    ...when(
      hosts.some(({ unit, host }) => unit === host.service.unit?.text) &&
        hosts.every(({ releaseChange }) => !releaseChange?.files.length),
      'existing members keep their settings: only a deploy changes those',
    ),
    ...when(
      hosts.some(({ hasOtherCa }) => hasOtherCa),
      'the members keep their CA, which is not ca-cert: only a deploy changes it',
    ),
    'the cluster gets a new ID from a random token: update expect-cluster-id wherever it is set',
  ]
}

const restoreWarnings = (situation: RestoreSituation, verified: VerifiedSnapshot): readonly string[] => {
  const { snapshot, contents } = verified
  const { release } = situation.desired
  const isClone = !contents.members.some((row) => isOnHosts(situation, row))
  const onDeletedFiles = situation.observed.hosts.filter(
    ({ process, hasMemberData }) => process && !hasMemberData,
  )
  return [
    ...[describeLossToEmptySnapshot(situation, verified) ?? []].flat(),
    ...v2RestoreWarnings(situation.observed),
    ...when(
      isClone,
      'the snapshot comes from other hosts: this cluster will hold all their secrets, and applications that use it act on the same real systems; give a clone its own CA',
    ),
    ...accessWarnings(
      situation.hostFacts.flatMap(({ oldAuthState }) => oldAuthState ?? []),
      contents.authState,
    ),
    ...leaseWarnings(verified.clients, situation.restoreRequest),
    ...when(
      !isClone && contents.members.some(({ peerUrls }) => peerUrls.length > 1),
      'each restored member is listed with one peer URL, at its address in hosts: add the others with etcdctl member update',
    ),
    ...when(
      contents.alarms.includes('NOSPACE'),
      'the snapshot has the alarm NOSPACE: the new data is compacted and defragmented, and the alarm disarmed',
    ),
    ...when(
      contents.alarms.includes('CORRUPT'),
      'the snapshot has the alarm CORRUPT, which is disarmed: it may come from the member whose data was wrong',
    ),
    ...when(
      // A member of a later minor version writes the format of its cluster until the upgrade is complete.
      minorOf(snapshot.release) === minorOf(release.version) &&
        isDowngrade([snapshot.release], release.version),
      `the snapshot comes from etcd ${snapshot.release}, a later patch than ${release.version}`,
    ),
    ...when(
      !isClone && hostsWithMember(situation).length === 0 && oldRevision(situation) === undefined,
      'no old data shows the last revision: it is raised by a billion or more, but restart all clients if they may have seen a higher one',
    ),
    ...onDeletedFiles.map(
      ({ member }) =>
        `${member} runs on deleted files: its data is lost when it stops, and cannot be recovered`,
    ),
  ]
}

/** The part of a record that is the same on all hosts. */
export type SharedRecord = Omit<RestoreRecord, 'phase' | 'suffix' | 'wasRunning'>

/** Returns the record that all hosts keep of a new restore, still without the digest of its plan. */
export const newRestoreRecord = (
  situation: RestoreSituation,
  { snapshot, contents }: VerifiedSnapshot,
  token: string,
): SharedRecord => {
  const { members, release } = situation.desired
  return {
    token,
    clusterId: computeClusterId(members.map(({ peerUrl }) => bootstrapMemberId([peerUrl], token))),
    oldClusterId: oldClusterId(situation) ?? '',
    confirm: situation.restoreRequest.confirm,
    expectClusterId: situation.desired.health.expectClusterId,
    from: situation.restoreFromKey,
    snapshot,
    digest: '',
    version: release.version,
    members: Object.fromEntries(members.map(({ name, peerUrl }) => [name, peerUrl])),
    ...(situation.restoreRequest.leases === 'revoke' && { revokesLeases: true }),
    revision: contents.revision,
    oldRevision: oldRevision(situation, snapshot) ?? '',
  }
}

/**
 * Returns what is needed to roll back a restore on a host: the suffix that its old data gets, and whether
 * etcd was running. After an interrupted restore, both come from the host's record of that restore.
 */
export const stateBeforeRestore = (
  situation: RestoreSituation,
  name: string,
  { token, now }: { readonly token: string; readonly now: Date },
): Pick<RestoreRecord, 'suffix' | 'wasRunning'> => {
  const record = restoreRecordOn(situation, name)
  if (record && (isRestoreUnfinished(record) || record.token === token))
    return { suffix: record.suffix, wasRunning: record.wasRunning }
  const { dataIdentity, service } = hostOf(situation.observed, { name })
  return {
    suffix: `removed-${dataIdentity?.memberId ?? 'unknown'}-${fileTimestamp(now)}`,
    wasRunning: ['active', 'activating'].includes(service.activeState),
  }
}
