/**
 * Plans `restore-keys`: keys of a snapshot are written into the running cluster. That input has key prefixes,
 * one on each line. A `PrefixSurvey` compares the snapshot's keys below one prefix with the cluster.
 */
import type { ChosenSnapshot } from '../../cluster/data/snapshots.js'
import type { Desired } from '../../cluster/desired.js'
import {
  joinSamples,
  type KeyState,
  listSample,
  type PrefixSurvey,
  showPrefix,
  type SnapshotContents,
} from '../../cluster/keys/keys.js'
import type { UnresolvedLine } from '../../cluster/keys/prefixes.js'
import type { Member } from '../../cluster/member.js'
import { clusterNamed, type Observed } from '../../cluster/observed.js'
import { inMebibytes } from '../../cluster/sizes.js'
import { count } from '../../text.js'
import { refusalOfDivergence, blockedIfAny, blocked } from '../blocked.js'
import { alarmFindings } from '../checks/alarms.js'
import { snapshotClusterFindings, refusalWithoutSource, snapshotSources } from '../data/backup.js'
import { when } from '../findings.js'
import { refusalByGuards } from '../guards/guards.js'
import { confirmFindings } from '../guards/identity.js'
import { withUnfinishedRestore } from '../guards/unfinished-restore.js'
import { aboutInput, aboutMembers, type Finding, type Plan } from '../plan.js'
import { NO_WORK } from '../stages/planned-work.js'
import { planStages } from '../stages/planners.js'
import { quotaOfMember } from '../warnings/risks.js'
import { chooseBinariesForSnapshot } from './binaries.js'
import { addedKeysSpaceFindings, openSnapshotSpaceFindings } from './space.js'

const REFUSED = 'no keys can be restored'
const PURPOSE = 'restore keys'

/** Returns the voters that see a leader, in the order of `hosts`. */
export const writableMembers = (desired: Desired, observed: Observed): readonly Member[] =>
  observed.cluster ? snapshotSources(desired, observed, observed.cluster).map(({ member }) => member) : []

export const refusalOfWrites = (desired: Desired, observed: Observed): Plan | undefined => {
  const { cluster } = observed
  const refusal = refusalByGuards(desired, observed) ?? refusalOfDivergence(observed)
  if (refusal) return refusal
  if (cluster === undefined || writableMembers(desired, observed).length === 0) {
    const ifDown = 'restore-keys needs a cluster with a quorum'
    const down = refusalWithoutSource(desired, observed, { purpose: PURPOSE, ifDenied: REFUSED, ifDown })
    return withUnfinishedRestore(down, observed)
  }
  const findings = [
    ...confirmFindings(desired.restore?.confirm ?? '', cluster.clusterId),
    ...snapshotClusterFindings(observed, { ...cluster, alarms: [] }, PURPOSE),
    ...alarmFindings(cluster),
  ]
  return blockedIfAny(REFUSED, findings)
}

/** Refuses to open a snapshot on a member's host if that would leave the member too little disk space. */
export const refusalToOpenSnapshot = (
  desired: Desired,
  observed: Observed,
  member: Member,
  snapshot: ChosenSnapshot,
): Plan | undefined => {
  const installsRelease = chooseBinariesForSnapshot(desired, observed, member.name, snapshot) !== 'installed'
  return blockedIfAny(
    REFUSED,
    openSnapshotSpaceFindings(desired, observed, member, snapshot, installsRelease),
  )
}

export interface KeyComparison {
  /** The member that the keys are written through. */
  readonly member: string
  readonly snapshot: Pick<ChosenSnapshot, 'name' | 'sha256' | 'clusterId' | 'size'>
  readonly contents: Pick<SnapshotContents, 'members'>
  /** Ambiguous lines of `restore-keys`. If there are any, no keys were compared. */
  readonly unresolvedLines: readonly UnresolvedLine[]
  readonly surveys: readonly PrefixSurvey[]
}

const NOTHING_IN_LATEST =
  'no key comes back: if a backup has run since the mistake, pause the backups, and set restore-from to a time before it (the snapshots operation lists them)'

/**
 * Plans `restore-keys` from the comparison of a snapshot with a cluster that `refusalOfWrites` has accepted.
 * The plan is blocked if a prefix is ambiguous, no prefix has keys, or the keys could exceed a quota or
 * fill a disk.
 */
export const planRestoreKeys = (desired: Desired, observed: Observed, comparison: KeyComparison): Plan => {
  const { member, snapshot, unresolvedLines, surveys } = comparison
  const { clusterId = '', members: listed = [] } = observed.cluster ?? {}
  const overwrite = desired.restore?.overwrite === true
  const emptyPrefixes = surveys.filter(hasNoKeysInSnapshot)
  const noKeys = when(emptyPrefixes.length > 0, emptyPrefixesFinding(emptyPrefixes))
  // A value that is slightly larger than a page takes two.
  const addedBytes = 2 * surveys.reduce((sum, { bytes, writes }) => sum + bytes + ROW_BYTES * writes.size, 0)
  const findings = [
    ...unresolvedLines.map(ambiguousLineFinding),
    ...(emptyPrefixes.length === surveys.length ? noKeys : []),
    ...keysOverQuotaFindings(observed, addedBytes),
    ...addedKeysSpaceFindings(desired, observed, addedBytes, { member, size: snapshot.size }),
  ]
  if (findings.length > 0) return blocked(REFUSED, { findings })
  const keysToWrite = groupForDisplay(surveys.filter(({ writes }) => writes.size > 0)).flatMap((group) => {
    const reason = describeKeysToWrite(group, overwrite)
    return group.map(({ prefix, sha256: hashOfKeys }) => ({
      member,
      prefix,
      snapshot: snapshot.sha256,
      keys: hashOfKeys,
      reason,
      ...(group.length > 1 && { among: group.length }), // How many prefixes share this `reason`.
    }))
  })
  const leaseNotes = leasedKeyNotes(surveys)
  const omitsLeasedOnRequest = desired.restore?.leases === 'revoke'
  const total = surveys.reduce((sum, { writes }) => sum + writes.size, 0)
  const skipsVerify = !doAllMembersServe(desired, observed)
  // A snapshot whose name has a cluster ID was already checked when it was chosen.
  const isForeign =
    snapshot.clusterId === '' &&
    !comparison.contents.members.some(({ id }) => listed.some((row) => row.id === id))
  const plan: Plan = {
    kind: 'ready',
    stages: planStages({ ...NO_WORK, desired, observed, keysToWrite, skipsVerify }),
    summary:
      total === 0
        ? `no key of ${snapshot.name} needs to be restored into ${clusterNamed(clusterId)}`
        : `restore ${count(total, 'key')} from ${snapshot.name} into ${clusterNamed(clusterId)}, without a restart`,
    units: [],
    clusterId,
    notes: [...changedKeyNotes(surveys, overwrite), ...(omitsLeasedOnRequest ? leaseNotes : [])],
    warnings: [
      ...when(
        isForeign,
        `${snapshot.name} is probably from another cluster: it has none of this one's members`,
      ),
      ...when(skipsVerify, 'not every member answers, so the run ends without a health check'),
      ...noKeys.map(({ problem }) => problem),
      ...when(total === 0 && desired.restore?.from.kind === 'latest', NOTHING_IN_LATEST),
      ...(omitsLeasedOnRequest ? [] : leaseNotes),
    ],
  }
  return withUnfinishedRestore(plan, observed)
}

/**
 * Checks whether all members in `hosts` are voters that see a leader, and the cluster has no others.
 * `restore-keys` goes on even if not, because keys are needed too urgently to wait.
 */
export const doAllMembersServe = (desired: Desired, observed: Observed): boolean => {
  const { length } = writableMembers(desired, observed)
  return length === desired.members.length && length === observed.cluster?.members.length
}

const hasNoKeysInSnapshot = ({ same, missing, different, leased, expired }: PrefixSurvey): boolean =>
  same.count + missing.count + different.count + leased.count + expired.count === 0

/** The line `/a, /b` may be one prefix (`narrow`, the literal reading) or two (`wide`). */
const ambiguousLineFinding = ({ line, bothMatch, narrow, wide }: UnresolvedLine): Finding => {
  const [asNarrow, asWide] = [narrow, wide].map((prefixes) => JSON.stringify(prefixes))
  return {
    kind: 'unclear-prefix',
    about: aboutInput('restore-keys'),
    problem: bothMatch
      ? `the line ${showPrefix(line)} can be read in two ways, and the snapshot has keys for both`
      : `the snapshot has no key that begins with ${narrow.map(showPrefix).join(' or ')}, and a part of that line would match other keys`,
    next: `write that line as a JSON list, whose strings are taken as they are: ${asNarrow} or ${asWide}`,
  }
}

const emptyPrefixesFinding = (surveys: readonly PrefixSurvey[]): Finding => ({
  kind: 'no-such-keys',
  about: aboutInput('restore-keys'),
  problem: `the snapshot has no key that begins with ${listSample(joinSamples(surveys.map(({ prefix }) => ({ count: 1, names: [showPrefix(prefix)] }))))}`,
  next: 'check the prefix, or set restore-from to a time before the keys were deleted',
})

/** The bytes that etcd stores with each key: its revisions, its lease, and the header of its row. */
const ROW_BYTES = 80

/** A database that reaches its quota stops all writes, including those of other clients. */
const keysOverQuotaFindings = (observed: Observed, neededBytes: number): readonly Finding[] =>
  (observed.cluster?.statuses ?? []).flatMap(({ member, dbSize = 0 }) => {
    const quota = quotaOfMember(observed, member)
    if (neededBytes === 0 || dbSize + neededBytes < quota) return []
    return {
      kind: 'keys-exceed-quota',
      about: aboutMembers(member),
      problem: `the keys need up to ${inMebibytes(neededBytes)}, and its database has ${inMebibytes(dbSize)} of its quota of ${inMebibytes(quota)}`,
      next: 'run the defrag operation, raise --quota-backend-bytes in etcd-args, or restore fewer keys',
    }
  })

/** Limits the length of the printed plan, however many prefixes there are. */
const MAX_GROUPS = 10

/** Gives each prefix a group of its own, except that the last of `MAX_GROUPS` groups takes all the rest. */
const groupForDisplay = (surveys: readonly PrefixSurvey[]): readonly (readonly PrefixSurvey[])[] =>
  surveys.slice(0, MAX_GROUPS).map((survey, at) => (at < MAX_GROUPS - 1 ? [survey] : surveys.slice(at)))

const describeKeysToWrite = (group: readonly PrefixSurvey[], overwrite: boolean): string => {
  const total = (state: KeyState): number => group.reduce((sum, survey) => sum + survey[state].count, 0)
  return `${total('missing')} missing${overwrite ? `, ${total('different')} with another value` : ''}`
}

const keySamplesInState = (surveys: readonly PrefixSurvey[], state: KeyState): readonly string[] =>
  groupForDisplay(surveys.filter((survey) => survey[state].count > 0)).map((group) =>
    listSample(joinSamples(group.map((survey) => survey[state]))),
  )

const changedKeyNotes = (surveys: readonly PrefixSurvey[], overwrite: boolean): readonly string[] => {
  const label = overwrite
    ? 'values to replace'
    : 'values that differ are kept, unless restore-overwrite is true'
  return [
    ...keySamplesInState(surveys, 'missing').map((keys) => `missing keys: ${keys}`),
    ...keySamplesInState(surveys, 'different').map((keys) => `${label}: ${keys}`),
  ]
}

const leasedKeyNotes = (surveys: readonly PrefixSurvey[]): readonly string[] => [
  ...keySamplesInState(surveys, 'leased').map(
    (keys) =>
      `keys with a lease, such as locks and leader keys, are not restored unless restore-leases is keep: ${keys}`,
  ),
  ...keySamplesInState(surveys, 'expired').map(
    (keys) => `keys whose lease has ended are not restored: ${keys}`,
  ),
]
