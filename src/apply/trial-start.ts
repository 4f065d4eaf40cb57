/*
 * The trial start of restored members. They run outside their units and accept only a certificate of this
 * run, so no client can read or write data that may still be discarded.
 */
import { highestKnownRevision } from '../cluster/data/restore-record.js'
import type { SnapshotContents } from '../cluster/keys/keys.js'
import { policyOn } from '../cluster/layout-policy.js'
import type { Member } from '../cluster/member.js'
import type { HostObserved } from '../cluster/observed-host.js'
import { inMebibytes, isNearQuota, timeForDatabase } from '../cluster/sizes.js'
import type { Answer, HashKvEntry, StatusEntry } from '../cluster/status/answers.js'
import { compareMinors } from '../cluster/version.js'
import {
  asFields,
  asNumber,
  parseEndpointHashKv,
  parseEndpointStatus,
  parseExactJson,
  parseMemberList,
  toAnswer,
  unreadableReply,
} from '../etcd/api/replies.js'
import { parseLeases } from '../etcd/api/transactions.js'
import { mainLoggedError } from '../etcd/exit-reason.js'
import { listenPeerUrls } from '../etcd/flags/flags.js'
import { errorClause, Failure, RETRY, retryAfter, retryWithOtherInputs } from '../failure.js'
import {
  queryIsolatedMember,
  EXIT_ETCD_STOPPED,
  revokeLeasesWithEtcdctl,
  withIsolatedMember,
} from '../host/restore.js'
import type { Site } from '../host/site.js'
import { nextStartValue } from '../plan/restore/hosts.js'
import type { SharedRecord } from '../plan/restore/restore.js'
import { count, visibleLine } from '../text.js'
import { pollUntil } from '../time/poll.js'
import { type ApplyContext, awaitAllThenThrowFirst } from './context.js'
import { type RestoreSource, withAllScopes } from './restore-state.js'
import { revokeOverConnection } from './revoke-leases.js'

export interface TrialMember {
  readonly member: Member
  readonly site: Site
  readonly observed: HostObserved
  readonly binaries: { readonly etcd: string; readonly etcdctl: string }
}

export interface TrialStart
  extends
    Pick<ApplyContext, 'say' | 'signal'>,
    Pick<RestoreSource, 'contents' | 'quota' | 'trialPems' | 'deleteCopies'> {
  readonly members: readonly TrialMember[]
  readonly record: SharedRecord
  readonly expectedContents: SnapshotContents
  /** The time limit for a member's start. */
  readonly timeoutMs: number
}

/**
 * Starts the restored members so that no client can reach them, checks their member list, data and a write,
 * and stops them again. Also clears the snapshot's alarms and downgrade, and revokes its leases if requested.
 * Throws Failure.
 */
export const verifyRestoredMembers = (start: TrialStart): Promise<void> =>
  withAllScopes<TrialMember, void, void>(
    start.members,
    (restored, whileRunning) =>
      withIsolatedMember(restored.site, trialStartCommand(restored, start.record.version), whileRunning),
    async () => {
      // No client is served meanwhile, so requests that do not depend on each other are sent together.
      const serving = start.members.map((restored) => waitForRestoredStatus(start, restored))
      const hashing = start.members.map(async (restored, index) => {
        await serving[index]
        // The keys are hashed before leases can expire.
        return requireRestoredAnswer(start, restored, HASH, readHash)
      })
      const [hashes, statuses] = await Promise.all([
        Promise.all(hashing),
        Promise.all(serving).then((all) => requireRestoredIdentity(start, all)),
      ])
      await clearDowngradeAndAlarms(start, statuses)
      await awaitAllThenThrowFirst([
        requireSnapshotData(start, hashes),
        requireRestoredAnswer(start, start.members[0]!, ['put', PROBE_KEY, 'written'], () => undefined),
      ])
      if (start.record.revokesLeases) await revokeLeases(start)
      // A member responds only after it has applied all earlier entries.
      await requireAllRestoredAnswers(start, ['del', PROBE_KEY], String)
      start.say('the new members have a leader and no alarm, and accept writes')
    },
  )

const PROBE_KEY = 'etcd-deploy/probe/restore'

/**
 * Returns etcd's command line for the first start of a restored member, which no client can reach. It leaves
 * out the directories and the listener for clients.
 */
const trialStartCommand = (
  { member, observed, binaries }: TrialMember,
  version: string,
): readonly string[] => {
  const { name, clientUrl } = member
  const keptPeerUrls = !policyOn(observed).setsAddresses && nextStartValue(observed, 'listen-peer-urls')
  const given = nextStartValue(observed, 'election-timeout') ?? ''
  const electionMs = /^\d{1,9}$/.test(given) ? Number(given) : 1000
  return [
    binaries.etcd,
    `--name=${name}`,
    `--listen-peer-urls=${keptPeerUrls || listenPeerUrls(member)}`,
    `--advertise-client-urls=${clientUrl}`,
    // A host may reach the others from any of its addresses.
    `--${compareMinors(version, '3.6.0') < 0 ? 'experimental-' : ''}peer-skip-client-san-verification`,
    '--enable-grpc-gateway=false',
    '--quota-backend-bytes=-1',
    // The timeout must suit the members' network and disks. The first election waits for two heartbeats at
    // least (server/etcdserver/server.go, adjustTicks), and etcd wants five of them in a timeout.
    `--election-timeout=${electionMs}`,
    `--heartbeat-interval=${Math.min(20, Math.floor(electionMs / 5))}`,
  ]
}

const restoreCheckFailure = (
  why: string,
  where?: string,
  step = retryAfter('check the disks of the hosts (dmesg)'),
): Failure => new Failure({ what: 'the restored members failed their check', where, why, ...step })

/**
 * Runs etcdctl with `args` against one restored member for at most `ms`, and returns the parsed reply or the
 * reason why there is none. Throws Failure if its etcd has exited.
 */
const queryRestoredMember = async <T>(
  restored: TrialMember,
  args: readonly string[],
  parse: (stdout: string) => T,
  ms: number,
): Promise<Answer<T>> => {
  const result = await queryIsolatedMember(restored.site, [restored.binaries.etcdctl, ...args], ms)
  if (result.code !== EXIT_ETCD_STOPPED) return toAnswer(result, parse)
  throw restoreCheckFailure(
    `etcd exited: ${mainLoggedError(result.stderr) || 'it logged no reason'}`,
    restored.member.name,
    retryAfter('fix that'),
  )
}

const wholeDatabaseTimeoutMs = ({ contents }: TrialStart): number => timeForDatabase(contents.sizeBytes)

const requireRestoredAnswer = async <T>(
  start: TrialStart,
  restored: TrialMember,
  args: readonly string[],
  parse: (stdout: string) => T,
): Promise<T> => {
  const answer = await queryRestoredMember(restored, args, parse, wholeDatabaseTimeoutMs(start))
  if (answer.ok) return answer.value
  throw restoreCheckFailure(`etcdctl ${args.join(' ')}: ${answer.reason}`, restored.member.name, RETRY)
}

/** The replies are in the order of the members. */
const requireAllRestoredAnswers = <T>(
  start: TrialStart,
  args: readonly string[],
  parse: (stdout: string) => T,
): Promise<readonly T[]> =>
  Promise.all(start.members.map((restored) => requireRestoredAnswer(start, restored, args, parse)))

const firstRowParser =
  <T>(parse: (stdout: string) => readonly T[]) =>
  (stdout: string): T => {
    const [row] = parse(stdout)
    if (row === undefined) throw unreadableReply('endpoint', stdout)
    return row
  }

const [STATUS, HASH] = [
  ['endpoint', 'status'],
  ['endpoint', 'hashkv'],
]
const [readStatus, readHash] = [firstRowParser(parseEndpointStatus), firstRowParser(parseEndpointHashKv)]

/**
 * Waits until a restored member serves, which needs a quorum, and returns its status. Throws Failure if it
 * exits or does not serve in time.
 */
const waitForRestoredStatus = async (start: TrialStart, restored: TrialMember): Promise<StatusEntry> => {
  const { timeoutMs, signal } = start
  const observe = () => queryRestoredMember(restored, STATUS, readStatus, 3000)
  const status = await pollUntil(observe, ({ ok }) => ok, { timeoutMs, everyMs: 100, signal })
  if (status.ok) return status.value
  throw restoreCheckFailure(`it did not join the others: ${status.reason}`, restored.member.name, {
    next: 'check that the peer port is open between the hosts, or raise health-timeout',
  })
}

/**
 * Throws Failure unless the member list has exactly the restored members, and each has the planned cluster ID
 * and a revision above the old one. Returns `statuses` unchanged.
 */
const requireRestoredIdentity = async (
  start: TrialStart,
  statuses: readonly StatusEntry[],
): Promise<readonly StatusEntry[]> => {
  const { members, record } = start
  const list = await requireRestoredAnswer(start, members[0]!, ['member', 'list'], parseMemberList)
  const [listed, found] = [list.members.map(({ id }) => id), statuses.map(({ memberId }) => memberId)].map(
    (ids) => ids.sort().join(', '),
  )
  if (listed !== found) throw restoreCheckFailure(`the member list has ${listed}, but the hosts run ${found}`)
  const oldRevision = highestKnownRevision([record.oldRevision, record.revision])
  for (const [index, { clusterId, revision }] of statuses.entries()) {
    const { name } = members[index]!.member
    if (clusterId !== record.clusterId)
      throw restoreCheckFailure(`it belongs to cluster ${clusterId} instead of ${record.clusterId}`, name)
    if (BigInt(revision) <= BigInt(oldRevision))
      throw restoreCheckFailure(`its revision ${revision} is not above the old one, ${oldRevision}`, name)
  }
  return statuses
}

/**
 * Cancels a downgrade and disarms the alarms that came with the snapshot, and first defragments a restored
 * database that is full. Throws Failure if it is still at its quota.
 */
const clearDowngradeAndAlarms = async (
  start: TrialStart,
  statuses: readonly StatusEntry[],
): Promise<void> => {
  const { members, contents, quota, say } = start
  if (statuses.some(({ downgradeTo }) => downgradeTo)) {
    await requireRestoredAnswer(start, members[0]!, ['downgrade', 'cancel'], String)
    say('the downgrade that was enabled in the snapshot is cancelled')
  }
  const isFull = contents.alarms.includes('NOSPACE') || isNearQuota(contents.sizeBytes, quota)
  if (!isFull && statuses.every(({ errors }) => errors.length === 0)) return
  if (isFull) {
    // A defragmentation writes a second database, which takes the space of the snapshot's copy.
    await start.deleteCopies()
    // Each member has been compacting since its start. This request fails, but only once that is finished
    // (server/storage/mvcc/kvstore.go, updateCompactRev).
    await Promise.all(
      members.map((restored) =>
        queryRestoredMember(restored, ['compact', '--physical', '1'], String, wholeDatabaseTimeoutMs(start)),
      ),
    )
    await requireAllRestoredAnswers(start, ['defrag'], String)
  }
  await requireRestoredAnswer(start, members[0]!, ['alarm', 'disarm'], String)
  const size = Math.max(
    ...(await requireAllRestoredAnswers(start, STATUS, readStatus)).map(({ dbSize }) => dbSize),
  )
  if (size >= quota)
    throw restoreCheckFailure(
      `without its history the database still holds ${inMebibytes(size)}, and the quota is ${inMebibytes(quota)}`,
      undefined,
      retryWithOtherInputs('raise --quota-backend-bytes'),
    )
  say(`the database holds ${inMebibytes(size)}, and all alarms are disarmed`)
}

/** Returns the IDs of the leases that any restored member has. Throws Failure. */
const listLeases = async (start: TrialStart): Promise<readonly string[]> => {
  // A member lists leases from its local state, so this linearizable read first makes it catch up.
  await requireAllRestoredAnswers(start, ['get', PROBE_KEY], String)
  return [...new Set((await requireAllRestoredAnswers(start, ['lease', 'list'], parseLeases)).flat())]
}

const LEASES_PER_CALL = 128

/**
 * Tries to revoke leases with etcdctl, spreading them over all hosts. Returns the last error line that
 * etcdctl printed; empty if there was none.
 */
const revokeLeasesFromAllHosts = async ({ members }: TrialStart, ids: readonly string[]): Promise<string> => {
  const remaining = [...ids]
  const batchSize = Math.min(LEASES_PER_CALL, Math.ceil(ids.length / members.length))
  let lastError = ''
  await awaitAllThenThrowFirst(
    members.map(async (restored) => {
      while (remaining.length > 0) {
        const output = await revokeLeasesWithEtcdctl(
          restored.site,
          restored.binaries.etcdctl,
          remaining.splice(0, batchSize),
        )
        lastError = output.trim().split('\n').at(-1) || lastError
      }
    }),
  )
  return visibleLine(lastError)
}

/**
 * Revokes all leases of the restored cluster, and throws Failure if a member has one left. Deleting only
 * their keys would not do: a client that can still renew its lease believes that it holds its locks.
 */
const revokeLeases = async (start: TrialStart): Promise<void> => {
  const { members, trialPems, say, signal } = start
  const all = await listLeases(start)
  if (all.length === 0) return say('there is no lease to revoke')
  await revokeOverConnection(members[0]!.site, trialPems(), all, signal).catch((error: unknown) => {
    if (signal.aborted) throw error
    say(`leases are revoked with etcdctl, which is slow if there are many: ${errorClause(error)}`)
  })
  let remaining = await listLeases(start)
  if (remaining.length > 0) {
    const lastError = await revokeLeasesFromAllHosts(start, remaining)
    remaining = await listLeases(start)
    const why = `${remaining.length} of ${count(all.length, 'lease')} could not be revoked: ${lastError}`
    if (remaining.length > 0) throw restoreCheckFailure(why, undefined, RETRY)
  }
  say(`revoked ${count(all.length, 'lease')}, and no member has one left`)
}

const parseKeyCount = (stdout: string): number =>
  asNumber(asFields(parseExactJson(stdout, 'get'))['count']) ?? 0

/**
 * Throws Failure unless all restored members have the snapshot's number of keys and the same hash. If nothing
 * was written since their start, the hash must also match that of the snapshot in a temporary etcd, if known.
 * `firstHashes` are from right after the start.
 */
const requireSnapshotData = async (start: TrialStart, firstHashes: readonly HashKvEntry[]): Promise<void> => {
  const { members, expectedContents, say } = start
  const restoredAt = firstHashes[0]!.compactRevision
  // This read also waits until each member has caught up with the others.
  const counts = await requireAllRestoredAnswers(
    start,
    ['get', '--from-key', '', '--keys-only', '--limit=1', `--rev=${restoredAt}`],
    parseKeyCount,
  )
  // Expired leases may have advanced the revision, and older releases cannot hash a compacted revision.
  const hashedAt = highestKnownRevision(firstHashes.map(({ revision }) => revision))
  const hashes =
    hashedAt === restoredAt
      ? firstHashes
      : await requireAllRestoredAnswers(start, [...HASH, `--rev=${hashedAt}`], readHash)
  const isComparable = hashedAt === restoredAt && expectedContents.hash !== ''
  const expected = isComparable ? expectedContents.hash : hashes[0]!.hash
  for (const [index, { member }] of members.entries()) {
    const [keys, { hash }] = [counts[index]!, hashes[index]!]
    if (hash !== expected)
      throw restoreCheckFailure(`its keys hash to ${hash} instead of ${expected}`, member.name)
    if (keys !== start.contents.keys)
      throw restoreCheckFailure(
        `it has ${count(keys, 'key')}, and the snapshot has ${start.contents.keys}`,
        member.name,
      )
  }
  say(
    `every member has the snapshot's ${count(start.contents.keys, 'key')}, and HashKV ${expected} at revision ${hashedAt}${isComparable ? ', like the test restore' : ''}`,
  )
}
