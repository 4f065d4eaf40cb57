/*
 * The first start of restored members. They run outside their units and accept only a certificate of this
 * run, so no client can read or write data that may still be thrown away.
 */
import { highestKnownRevision } from '../cluster/data/restore-record.js'
import type { SnapshotContents } from '../cluster/keys/keys.js'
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
import { revokeOverConnection } from '../host/restore-leases.js'
import { askClosedMember, CLOSED_EXITED, revokeLeasesWithEtcdctl, whileClosed } from '../host/restore.js'
import type { Site } from '../host/site.js'
import { nextStartValue } from '../plan/restore/hosts.js'
import type { SharedRecord } from '../plan/restore/restore.js'
import { count, visibleLine } from '../text.js'
import { pollUntil } from '../time/poll.js'
import { type ApplyContext, awaitAllThenThrowFirst } from './context.js'
import { type RestoreSource, withAllScopes } from './restore-work.js'

export interface ClosedMember {
  readonly member: Member
  readonly site: Site
  readonly observed: HostObserved
  readonly programs: { readonly etcd: string; readonly etcdctl: string }
}

export interface ClosedStart
  extends Pick<ApplyContext, 'say' | 'signal'>, Pick<RestoreSource, 'contents' | 'quota' | 'pems'> {
  readonly members: readonly ClosedMember[]
  readonly record: SharedRecord
  readonly reference: SnapshotContents
  /** `health-timeout`. */
  readonly timeoutMs: number
}

/**
 * Starts the restored members so that no client can reach them, checks their member list, data and a write,
 * and stops them again. Meanwhile it clears the snapshot's alarms and downgrade, and revokes its leases if
 * that was asked for. Throws Failure.
 */
export const verifyRestoredMembers = (start: ClosedStart): Promise<void> =>
  withAllScopes<ClosedMember, void, void>(
    start.members,
    (one, inside) => whileClosed(one.site, trialStartCommand(one, start.record.version), inside),
    async () => {
      // No client is served meanwhile, so requests that do not depend on each other are sent together.
      const serving = start.members.map((one) => waitForRestoredStatus(start, one))
      const hashing = start.members.map(async (one, index) => {
        await serving[index]
        // The keys are hashed before leases can expire.
        return requireRestoredAnswer(start, one, HASH, readHash)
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
      // Each member answers only once it has applied all that came before.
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
  { member, observed, programs }: ClosedMember,
  version: string,
): readonly string[] => {
  const { name, clientUrl } = member
  const given = nextStartValue(observed, 'election-timeout') ?? ''
  const electionMs = /^\d{1,9}$/.test(given) ? Number(given) : 1000
  return [
    programs.etcd,
    `--name=${name}`,
    `--listen-peer-urls=${(observed.adopted && nextStartValue(observed, 'listen-peer-urls')) || listenPeerUrls(member)}`,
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
 * Runs etcdctl with `words` against one restored member for at most `ms`, and returns the parsed reply or the
 * reason why there is none. Throws Failure if its etcd has exited.
 */
const askRestoredMember = async <T>(
  one: ClosedMember,
  words: readonly string[],
  parse: (stdout: string) => T,
  ms: number,
): Promise<Answer<T>> => {
  const result = await askClosedMember(one.site, [one.programs.etcdctl, ...words], ms)
  if (result.code !== CLOSED_EXITED) return toAnswer(result, parse)
  throw restoreCheckFailure(
    `etcd exited: ${mainLoggedError(result.stderr) || 'it logged no reason'}`,
    one.member.name,
    retryAfter('fix that'),
  )
}

const wholeDatabaseTimeoutMs = ({ contents }: ClosedStart): number => timeForDatabase(contents.sizeBytes)

const requireRestoredAnswer = async <T>(
  start: ClosedStart,
  one: ClosedMember,
  words: readonly string[],
  parse: (stdout: string) => T,
): Promise<T> => {
  const answer = await askRestoredMember(one, words, parse, wholeDatabaseTimeoutMs(start))
  if (answer.ok) return answer.value
  throw restoreCheckFailure(`etcdctl ${words.join(' ')}: ${answer.reason}`, one.member.name, RETRY)
}

/** The replies are in the order of the members. */
const requireAllRestoredAnswers = <T>(
  start: ClosedStart,
  words: readonly string[],
  parse: (stdout: string) => T,
): Promise<readonly T[]> =>
  Promise.all(start.members.map((one) => requireRestoredAnswer(start, one, words, parse)))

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
const waitForRestoredStatus = async (start: ClosedStart, one: ClosedMember): Promise<StatusEntry> => {
  const timeoutMs = start.timeoutMs + wholeDatabaseTimeoutMs(start) - timeForDatabase(0)
  const observe = () => askRestoredMember(one, STATUS, readStatus, 3000)
  const status = await pollUntil(observe, ({ ok }) => ok, { timeoutMs, everyMs: 100, signal: start.signal })
  if (status.ok) return status.value
  throw restoreCheckFailure(`it did not join the others: ${status.reason}`, one.member.name, {
    next: 'check that the peer port is open between the hosts, or raise health-timeout',
  })
}

/**
 * Throws Failure unless the member list has exactly the restored members, and each has the planned cluster ID
 * and a revision above the old one. Returns `statuses` unchanged.
 */
const requireRestoredIdentity = async (
  start: ClosedStart,
  statuses: readonly StatusEntry[],
): Promise<readonly StatusEntry[]> => {
  const { members, record } = start
  const list = await requireRestoredAnswer(start, members[0]!, ['member', 'list'], parseMemberList)
  const [listed, found] = [list.members.map(({ id }) => id), statuses.map(({ memberId }) => memberId)].map(
    (ids) => ids.sort().join(', '),
  )
  if (listed !== found) throw restoreCheckFailure(`the member list has ${listed}, but the hosts run ${found}`)
  const old = highestKnownRevision([record.oldRevision, record.revision])
  for (const [index, { clusterId, revision }] of statuses.entries()) {
    const { name } = members[index]!.member
    if (clusterId !== record.clusterId)
      throw restoreCheckFailure(`it belongs to cluster ${clusterId} instead of ${record.clusterId}`, name)
    if (BigInt(revision) <= BigInt(old))
      throw restoreCheckFailure(`its revision ${revision} is not above the old one, ${old}`, name)
  }
  return statuses
}

/**
 * Cancels a downgrade and disarms the alarms that came with the snapshot, and first defragments a restored
 * database that is full. Throws Failure if it is still at its quota.
 */
const clearDowngradeAndAlarms = async (
  start: ClosedStart,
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
    // Each member has been compacting since its start. This request fails, but only once that is finished
    // (server/storage/mvcc/kvstore.go, updateCompactRev).
    await Promise.all(
      members.map((one) =>
        askRestoredMember(one, ['compact', '--physical', '1'], String, wholeDatabaseTimeoutMs(start)),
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
const listLeases = async (start: ClosedStart): Promise<readonly string[]> => {
  // A member lists its own leases, so it must first catch up with the others, as it does for this read.
  await requireAllRestoredAnswers(start, ['get', PROBE_KEY], String)
  return [...new Set((await requireAllRestoredAnswers(start, ['lease', 'list'], parseLeases)).flat())]
}

const LEASES_PER_CALL = 128

/**
 * Tries to revoke leases with etcdctl, shared out among all hosts. Returns the last error line that etcdctl
 * printed; empty if there was none.
 */
const revokeLeasesFromAllHosts = async (
  { members }: ClosedStart,
  ids: readonly string[],
): Promise<string> => {
  const left = [...ids]
  const share = Math.min(LEASES_PER_CALL, Math.ceil(ids.length / members.length))
  let complaint = ''
  await awaitAllThenThrowFirst(
    members.map(async (one) => {
      while (left.length > 0) {
        const said = await revokeLeasesWithEtcdctl(one.site, one.programs.etcdctl, left.splice(0, share))
        complaint = said.trim().split('\n').at(-1) || complaint
      }
    }),
  )
  return visibleLine(complaint)
}

/**
 * Revokes all leases of the restored cluster, and throws Failure if a member has one left. Deleting only
 * their keys would not do: a client that can still renew its lease believes that it holds its locks.
 */
const revokeLeases = async (start: ClosedStart): Promise<void> => {
  const { members, pems, say, signal } = start
  const all = await listLeases(start)
  if (all.length === 0) return say('there is no lease to revoke')
  await revokeOverConnection(members[0]!.site, pems(), all, signal).catch((error: unknown) => {
    if (signal.aborted) throw error
    say(`leases are revoked with etcdctl, which is slow if there are many: ${errorClause(error)}`)
  })
  let left = await listLeases(start)
  if (left.length > 0) {
    const complaint = await revokeLeasesFromAllHosts(start, left)
    left = await listLeases(start)
    const why = `${left.length} of ${count(all.length, 'lease')} could not be revoked: ${complaint}`
    if (left.length > 0) throw restoreCheckFailure(why, undefined, RETRY)
  }
  say(`revoked ${count(all.length, 'lease')}, and no member has one left`)
}

const parseKeyCount = (stdout: string): number =>
  asNumber(asFields(parseExactJson(stdout, 'get'))['count']) ?? 0

/**
 * Throws Failure unless all restored members have the snapshot's number of keys and the same hash. If nothing
 * was written since their start, the hash must also match that of the snapshot in a temporary etcd, if known.
 * `first` has the hashes from right after the start.
 */
const requireSnapshotData = async (start: ClosedStart, first: readonly HashKvEntry[]): Promise<void> => {
  const { members, reference, say } = start
  const restoredAt = first[0]!.compactRevision
  // This read also waits until each member has caught up with the others.
  const counts = await requireAllRestoredAnswers(
    start,
    ['get', '--from-key', '', '--keys-only', '--limit=1', `--rev=${restoredAt}`],
    parseKeyCount,
  )
  // Expired leases may have moved members on, and older releases cannot hash a compacted revision.
  const at = highestKnownRevision(first.map(({ revision }) => revision))
  const hashes =
    at === restoredAt ? first : await requireAllRestoredAnswers(start, [...HASH, `--rev=${at}`], readHash)
  const isComparable = at === restoredAt && reference.hash !== ''
  const expected = isComparable ? reference.hash : hashes[0]!.hash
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
    `every member has the snapshot's ${count(start.contents.keys, 'key')}, and HashKV ${expected} at revision ${at}${isComparable ? ', like the test restore' : ''}`,
  )
}
