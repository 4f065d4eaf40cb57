/**
 * Determines which cluster a restore would replace, whether it may, and how far an earlier restore got. Each
 * host keeps a record of a restore. A restore can be rolled back in the phase `begun`, and is committed in
 * later ones.
 */
import { peerAddressOf } from '../../cluster/addresses.js'
import { firstDestroyedMember, isRestoredFrom } from '../../cluster/data/history.js'
import {
  highestKnownRevision,
  isRestoreUnfinished,
  type RestoreRecord,
  type RestoreHostFacts,
  revisionAfterRestore,
  originOfRestore,
} from '../../cluster/data/restore-record.js'
import type { ChosenSnapshot, RestoreRequest } from '../../cluster/data/snapshots.js'
import { type Desired, stayingAndLeavingMembers } from '../../cluster/desired.js'
import { canonicalAddress } from '../../cluster/member.js'
import type { HostObserved } from '../../cluster/observed-host.js'
import type { Observed } from '../../cluster/observed.js'
import { when } from '../findings.js'
import { aboutInput, aboutMembers, type Finding } from '../plan.js'
import { hostOf } from '../state/hosts.js'

/** The inputs and the hosts, as a restore sees them. */
export interface RestoreSituation {
  readonly desired: Desired
  /** The inputs of the restore, as in `desired.restore`. */
  readonly restoreRequest: RestoreRequest
  /** `restore-from` in the form that a restore record stores, to recognize a repeated request. */
  readonly restoreFromKey: string
  readonly observed: Observed
  /** Each host's restore facts, such as its record of the latest restore. */
  readonly hostFacts: readonly RestoreHostFacts[]
}

const restoreRecordsIn = ({ hostFacts }: RestoreSituation): readonly RestoreRecord[] =>
  hostFacts.flatMap(({ record }) => record ?? [])

export const restoreRecordOn = (
  { hostFacts }: Pick<RestoreSituation, 'hostFacts'>,
  name: string,
): RestoreRecord | undefined => hostFacts.find(({ member }) => member === name)?.record

/** Returns the record of an interrupted restore, from a host that could still roll back to its old data. */
export const uncommittedRestore = (situation: RestoreSituation): RestoreRecord | undefined =>
  restoreRecordsIn(situation).find(({ phase }) => phase === 'begun')

/** Returns the record of a restore that is committed on some host, and unfinished on some host. */
export const committedRestore = (situation: RestoreSituation): RestoreRecord | undefined => {
  const records = restoreRecordsIn(situation)
  return records.find(
    ({ phase, token }) =>
      phase !== 'begun' && records.some((other) => other.token === token && isRestoreUnfinished(other)),
  )
}

/** The inputs that name the cluster which a restore replaces. Each is undefined if it is not set. */
const requestedIds = ({ restoreRequest, desired }: RestoreSituation) => ({
  confirmedId: restoreRequest.confirm || undefined,
  expectedId: desired.health.expectClusterId || undefined,
})

/**
 * Checks whether `restore-from` and `confirm` ask for the recorded restore again, and not for a new restore
 * that replaces its cluster.
 */
export const asksForSameRestore = (situation: RestoreSituation, record: RestoreRecord): boolean => {
  if (record.from !== situation.restoreFromKey) return false
  const { confirmedId } = requestedIds(situation)
  const { replacedId } = originOfRestore(record)
  if (confirmedId === undefined) return true
  // Any ID confirms data whose ID was unreadable. Only the restored cluster's ID makes a new request.
  return replacedId === undefined ? confirmedId !== record.clusterId : confirmedId === replacedId
}

/** A job is re-run soon, if at all. After this time, the same inputs request a new restore. */
const REPEAT_WITHIN_MS = 24 * 3_600_000

/**
 * Checks whether this run only repeats a recorded restore: it has the same `restore-from` and `confirm`, and
 * comes within 24 hours. Without `confirm`, `latest` requests a new restore if a backup was taken since.
 */
const isRepeatOf = (situation: RestoreSituation, record: RestoreRecord): boolean => {
  const { restoreRequest, hostFacts } = situation
  const participants = hostFacts.filter((facts) => facts.record?.token === record.token)
  const hasLaterBackup = participants.some(
    (facts) => facts.record?.phase === 'done' && facts.sinceRestore?.hasBackup,
  )
  const isRecent = participants.every(({ sinceRestore }) => (sinceRestore?.ms ?? 0) < REPEAT_WITHIN_MS)
  const selectsNewerSnapshot = restoreRequest.from.kind === 'latest' && hasLaterBackup
  const isUnconfirmed = requestedIds(situation).confirmedId === undefined
  const isNewRequest = isUnconfirmed && (originOfRestore(record).wasConfirmed || selectsNewerSnapshot)
  return asksForSameRestore(situation, record) && isRecent && !isNewRequest
}

/** Returns the record of the restore that this run repeats, if the hosts still hold its cluster. */
export const repeatedRestore = (situation: RestoreSituation): RestoreRecord | undefined =>
  uncommittedRestore(situation)
    ? undefined
    : restoreRecordsIn(situation).find(
        (record) => record.clusterId === oldClusterId(situation) && isRepeatOf(situation, record),
      )

/**
 * Returns the hosts that have a member's data or process, or whose data an interrupted restore moved aside.
 * Each comes with the ID of its cluster, which is undefined if unreadable.
 */
export const hostsWithMember = (situation: RestoreSituation) =>
  situation.observed.hosts.flatMap(({ member, hasMemberData, dataIdentity, process }) => {
    const record = restoreRecordOn(situation, member)
    const setAsideId = record?.phase === 'begun' ? originOfRestore(record).replacedId : undefined
    return hasMemberData || process || setAsideId
      ? [{ member, id: dataIdentity?.clusterId ?? setAsideId }]
      : []
  })

/** Returns the ID of the cluster on the hosts; undefined if there is none, or its ID is unreadable. */
export const oldClusterId = (situation: RestoreSituation): string | undefined =>
  situation.observed.cluster?.clusterId ?? hostsWithMember(situation).find(({ id }) => id !== undefined)?.id

/**
 * Returns the highest revision that these hosts are known to have served, if any. A destroyed
 * cluster's revision counts only if the hosts have no member now, or `snapshot` is of that cluster.
 */
export const oldRevision = (
  situation: RestoreSituation,
  snapshot?: Pick<ChosenSnapshot, 'clusterId'>,
): string | undefined => {
  const { cluster, offlineData = [], hosts } = situation.observed
  const includesDestroyed =
    hostsWithMember(situation).length === 0 || firstDestroyedMember(hosts)?.clusterId === snapshot?.clusterId
  const highest = highestKnownRevision([
    ...[...(cluster?.statuses ?? []), ...offlineData].map(({ revision }) => revision),
    // An earlier restore has raised the revision, even if its data is lost by now.
    ...restoreRecordsIn(situation).map((record) =>
      record.phase === 'begun' ? record.oldRevision : revisionAfterRestore(record),
    ),
    ...(includesDestroyed ? situation.hostFacts.map(({ destroyedRevision }) => destroyedRevision) : []),
  ])
  return highest || undefined
}

export const identityFindings = (situation: RestoreSituation): readonly Finding[] => {
  const { confirmedId, expectedId } = requestedIds(situation)
  const [id, memberHosts] = [oldClusterId(situation), hostsWithMember(situation)]
  const inOtherCluster = memberHosts.filter((host) => host.id !== undefined && host.id !== id)
  if (inOtherCluster.length > 0) {
    return inOtherCluster.map((host) => ({
      kind: 'several-clusters',
      about: aboutMembers(host.member),
      problem: `holds data of cluster ${host.id}, and other hosts of cluster ${id}`,
      next: 'list only the hosts of one cluster in hosts',
    }))
  }
  // A plan needs no confirmation, because it is how people learn the ID.
  if (memberHosts.length > 0 && confirmedId === undefined && situation.desired.mode === 'do') {
    return [
      {
        kind: 'confirm-missing',
        about: aboutInput('confirm'),
        problem: `is not set, but the hosts hold data of ${id ? `cluster ${id}` : 'a cluster whose ID is unreadable'}`,
        next: `to replace that data, set confirm to ${id ?? 'the ID that the cluster had, or to 1 if it is unknown'}; for a clone, use hosts without data`,
      },
    ]
  }
  if (id === undefined) return []
  return Object.entries({ confirm: confirmedId, 'expect-cluster-id': expectedId }).flatMap(
    ([input, given = id]) =>
      when(given !== id, {
        kind: input === 'confirm' ? 'confirm-mismatch' : 'unexpected-cluster',
        about: aboutInput(input),
        ...(isRestoredFrom(situation.observed.hosts, id, given)
          ? {
              problem: `is set to cluster ${given}, which an earlier restore has replaced with cluster ${id}`,
              next: `to restore again, which loses all writes since then, set ${input} to ${id}`,
            }
          : {
              problem: `is set to cluster ${given}, but the data on these hosts belongs to cluster ${id}`,
              next: `check hosts and ${input}`,
            }),
      }),
  )
}

/** Reports an `expect-cluster-id` that is neither the old nor the new ID of a restore that is continued. */
export const continuedIdentityFindings = (
  situation: RestoreSituation,
  record: RestoreRecord,
): readonly Finding[] => {
  const { expectedId } = requestedIds(situation)
  if (expectedId === undefined) return []
  const { replacedId } = originOfRestore(record)
  // On blank hosts the input only selected the snapshot. A record that lacks it accepts any value.
  const oldIds = replacedId ? [replacedId] : [record.snapshot.clusterId, record.expectClusterId ?? expectedId]
  return when(![record.clusterId, ...oldIds].includes(expectedId), {
    kind: 'unexpected-cluster',
    about: aboutInput('expect-cluster-id'),
    problem: `is set to cluster ${expectedId}, but the restore on these hosts creates cluster ${record.clusterId}${replacedId ? ` in place of ${replacedId}` : ''}`,
    next: 'check hosts and expect-cluster-id',
  })
}

/**
 * Pairs each member in the record of a restore with its host, or with undefined if that is not in `hosts`. A
 * host matches by its peer address. As `peer=` may have changed, its main address matches too, unless the
 * host has the name of another recorded member.
 */
export const recordedMembersWithHosts = (
  { desired, observed }: Pick<RestoreSituation, 'desired' | 'observed'>,
  recorded: RestoreRecord['members'],
): readonly { readonly name: string; readonly peerUrl: string; readonly host: HostObserved | undefined }[] =>
  Object.entries(recorded).map(([name, peerUrl]) => {
    const isRecordedAddress = (address: string): boolean =>
      canonicalAddress(address) === canonicalAddress(peerAddressOf({ peerUrl }))
    const found = stayingAndLeavingMembers(desired).find((member) => {
      const isOtherMember = member.name !== name && Object.hasOwn(recorded, member.name)
      const isListedThere = [peerAddressOf(member), ...(isOtherMember ? [] : [member.address])].some(
        isRecordedAddress,
      )
      // A matching name is not enough, because a leaving host may have had that name. Such a host gets no
      // restored data, and lacks the recorded address.
      const { addresses = [], restoring, hasNewData } = hostOf(observed, member)
      const isSameHost = restoring ? hasNewData === true : addresses.some(isRecordedAddress)
      return isListedThere || (member.name === name && isSameHost)
    })
    return { name, peerUrl, host: found && hostOf(observed, found) }
  })
