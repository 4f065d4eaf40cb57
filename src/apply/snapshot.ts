/*
 * Takes snapshots, for `backup` and before a rolling restart. A snapshot is kept only once it is verified,
 * and older ones are deleted last. etcd appends a digest to the file, which is checked separately because
 * `snapshot status` ignores it (tried with 3.5.16 to 3.6.14).
 */
import {
  isDamagedSnapshotError,
  type SourceCompared,
  withoutQuotedRecord,
} from '../cluster/data/snapshots.js'
import type { SnapshotPolicy } from '../cluster/desired.js'
import { parentOf } from '../cluster/paths.js'
import { inMebibytes, spaceForScratch, spaceForSnapshot, timeForBytes } from '../cluster/sizes.js'
import type { Answer, StatusEntry } from '../cluster/status/answers.js'
import { type DataCompared, describeDivergence, highestRevision } from '../cluster/status/divergence.js'
import { compareMinors } from '../cluster/version.js'
import {
  type EtcdctlAccess,
  endpointStatus,
  endpointHealth,
  type RunEtcdctl,
  snapshotSave,
} from '../etcd/api/etcdctl.js'
import { toAnswer, statusAnswer, healthAnswer } from '../etcd/api/replies.js'
import { parseSnapshotStatus, snapshotName, snapshotStatus } from '../etcd/storage/data.js'
import { Failure, type NextStep, RETRY, retryAfter, advisedRun } from '../failure.js'
import { etcdctlOn, runDigest, runEtcdctl, saveSnapshotPaced } from '../host/etcdctl.js'
import { explainStderr } from '../host/run-script.js'
import { type ScratchStartError, withNewSnapshotRestored } from '../host/scratch-member.js'
import type { Site } from '../host/site.js'
import {
  checkSnapshot,
  discardSnapshot,
  storeSnapshot,
  prepareSnapshot,
  queryFreeSpace,
  type SnapshotToStore,
} from '../host/snapshot.js'
import { MARKER_DIR } from '../host/temporary.js'
import { COMPACTED, comparePages, hasCompactedTo } from '../observe/compare-pages.js'
import { dataSourceOn, findRanges } from '../observe/data.js'

/** A member's revisions before and after its snapshot was saved, in decimal. */
export interface RevisionsAround {
  readonly before: string
  readonly after: string
  /** Checks whether the member has compacted at least to `before`. Called only if needed. */
  readonly isCompacted: () => Promise<boolean>
}

/**
 * Whether a snapshot's revision shows that it has its member's latest data (`right`). `unsure` means that an
 * older snapshot would look the same, so the data must be compared. `wrong` holds the reason as one clause.
 */
export type Freshness = 'right' | 'unsure' | { readonly wrong: string }

/**
 * The revision of a member without any write. Its snapshots have revision 0 (server/storage/mvcc/kvstore.go,
 * NewStore).
 */
const INITIAL_REVISION = 1n

/**
 * Checks that a snapshot's revision lies between the member's revisions before and after the save. A lower
 * revision is `right` if nothing was ever written. It is `unsure` if the member has compacted that far,
 * because the last change may be a deletion (server/storage/mvcc/index.go, Compact).
 */
export const checkSnapshotRevision = async (
  revision: string,
  { before, after, isCompacted }: RevisionsAround,
): Promise<Freshness> => {
  const [actual, minimum] = [BigInt(revision), BigInt(before)]
  if (actual > BigInt(after)) {
    return { wrong: `the snapshot has revision ${revision}, but its member is only at ${after}` }
  }
  if (actual >= minimum || minimum <= INITIAL_REVISION) return 'right'
  if (await isCompacted()) return 'unsure'
  return {
    wrong: `the snapshot is too old: it ends at revision ${revision}, but its member was already at ${before}`,
  }
}

export interface SnapshotToVerify {
  readonly site: Site
  /** Access to the member that the snapshot came from. */
  readonly access: EtcdctlAccess
  /** Makes the certificate and key of the temporary etcd. */
  readonly createScratchKeyPair: () => Promise<() => string>
  readonly temporaryPath: string
  /** The member's status before the snapshot was saved. */
  readonly status: SnapshotSource['status']
  /** The newest revision in the snapshot, in decimal. */
  readonly revision: string
  /** With `unsure`, only the member's current data can show whether the snapshot lacks something. */
  readonly freshness: 'right' | 'unsure'
  /** The input `snapshot-verify`. With `digest`, the test restore runs only if `freshness` is `unsure`. */
  readonly verify: SnapshotPolicy['verify']
  /** The free bytes that a test restore needs, including those that must stay free. */
  readonly bytesForTest: number
  /** Time limit for each step that reads the whole snapshot. */
  readonly stepMs: number
}

const UNTOUCHED = 'no member was touched'

class TestRestoreFailure extends Failure {}

/** The kind of a failure that shows damage in the member's own database. */
export const DAMAGED_KIND = 'snapshot-damaged'

export const DAMAGED_ADVICE =
  'the database of that member is damaged, and it would not start again either: replace that member if others are intact, and otherwise restore an earlier snapshot'

/** The result of a test restore on which etcd has started. */
interface TestRestore {
  /** The revision at which the restored keys were the same as the member's. */
  readonly verifiedRevision?: string
  /** What could not be checked, as a clause. */
  readonly unchecked?: string
}

/**
 * Restores a snapshot into a temporary etcd on the same host, and compares its keys with the real member's.
 * Throws Failure if the restore fails, cannot be tried, or has other data.
 */
export const requireTestRestoreMatches = async (snapshot: SnapshotToVerify): Promise<TestRestore> => {
  const { site, access, createScratchKeyPair, temporaryPath, status, freshness, verify, stepMs } = snapshot
  const fail = (why: string, advice: NextStep, kinds?: readonly string[]): Failure =>
    new TestRestoreFailure({
      kinds,
      what: 'the test restore of the snapshot failed',
      where: site.member,
      why,
      ...advice,
      state: UNTOUCHED,
    })
  const explain = ({ why, isRejected, nextStep }: ScratchStartError): Failure => {
    if (!isRejected) {
      const otherwise =
        verify === 'restore' ? { next: 'fix that, or set snapshot-verify to digest' } : retryAfter('fix that')
      return fail(`it could not be tested: ${why}`, nextStep ?? otherwise)
    }
    return isDamagedSnapshotError(why)
      ? fail(`etcd does not start on it: ${why}`, { next: DAMAGED_ADVICE }, [DAMAGED_KIND])
      : fail(`etcd does not start on it: ${why}`, retryAfter('check the disk there (dmesg)'))
  }
  const free = await queryFreeSpace(site, parentOf(temporaryPath))
  if (free < snapshot.bytesForTest) {
    const why = `its disk has ${inMebibytes(free)} free, and ${inMebibytes(snapshot.bytesForTest)} are needed`
    throw explain({ why, isRejected: false, nextStep: retryAfter('free some space there') })
  }
  const tlsPair = await createScratchKeyPair()
  const request = { path: temporaryPath, tlsPair, readTimeoutMs: stepMs, explain }
  // A compaction may have removed the snapshot's last change, but not its revision.
  const revision = highestRevision([snapshot.revision, status.revision])
  const member = dataSourceOn(site, { name: site.member, clientUrl: access.endpoint })
  // etcd exits when it reads a damaged record, so the member is read only once the temporary etcd runs.
  const compared = await withNewSnapshotRestored(site, request, async (client): Promise<DataCompared> => {
    const ranges = await findRanges([{ ...member, status }])
    if (!ranges.ok) return { unknown: ranges.reason }
    const run: RunEtcdctl = (_, timeoutMs, digest) => runDigest(site, [...client, 'txn'], timeoutMs, digest!)
    const restored = { name: 'the test restore', route: { run, access } }
    return comparePages([member, restored], ranges.value, { revision, isRevisionFixed: true })
  })
  if (compared.matching) return { verifiedRevision: revision }
  if (compared.divergence) {
    const why =
      compared.divergence.shownBy === 'revisions'
        ? `the restored data ends at revision ${snapshot.revision}, but its member was at ${revision} and has compacted the revisions in between`
        : describeDivergence(compared.divergence)
    throw fail(why, {
      next: 'run again, and run health, which compares all members',
      nextRun: advisedRun('health'),
    })
  }
  if (freshness === 'right' && COMPACTED.test(compared.unknown))
    return {
      unchecked: `etcd starts on it, but its member compacted revision ${revision} before all keys were compared`,
    }
  throw fail(`its keys could not be compared with its member's: ${compared.unknown}`, RETRY)
}

/**
 * Checks that a snapshot holds its member's data: by its revision, and by a test restore if that is requested
 * or the revision leaves doubt. `after` is the member's status after the save. Returns the result of the test
 * restore, if any. Throws Failure.
 */
export const requireSnapshotMatchesMember = async (
  snapshot: Omit<SnapshotToVerify, 'freshness'>,
  after: Answer<Pick<StatusEntry, 'revision'>>,
): Promise<TestRestore | undefined> => {
  const { site, access, temporaryPath, revision, verify } = snapshot
  const { revision: before } = snapshot.status
  const fail = (what: string, why: string, advice: NextStep): Failure =>
    new Failure({ what, where: site.member, why, state: UNTOUCHED, ...advice })
  const valueOrThrow = <T>(answer: Answer<T>): T => {
    if (answer.ok) return answer.value
    throw fail('cannot check the snapshot against the data of its member', answer.reason, RETRY)
  }
  const freshness = await checkSnapshotRevision(revision, {
    before,
    after: valueOrThrow(after).revision,
    isCompacted: async () => valueOrThrow(await hasCompactedTo({ run: etcdctlOn(site), access }, before)),
  })
  if (typeof freshness !== 'object') {
    return verify === 'restore' || freshness === 'unsure'
      ? requireTestRestoreMatches({ ...snapshot, freshness })
      : undefined
  }
  throw fail(
    'the snapshot does not match the data of its member',
    freshness.wrong,
    retryAfter(
      `check whether another program writes to ${parentOf(parentOf(temporaryPath))} or has replaced etcdctl on that host`,
    ),
  )
}

/** Reads a member's status with etcdctl on a host. Throws only if the session is lost or cancelled. */
export const readStatusOn = async (site: Site, access: EtcdctlAccess): Promise<Answer<StatusEntry>> =>
  statusAnswer(await runEtcdctl(site, endpointStatus(access)), access.endpoint)

export interface SnapshotSource {
  /** The member's own host; the snapshot stays there. */
  readonly site: Site
  /** A session to the same host that keeps working after a cancel, to remove a partial file. */
  readonly cleanupSite: Site
  readonly access: EtcdctlAccess
  /** Makes the certificate and key of the temporary etcd. */
  readonly createScratchKeyPair: () => Promise<() => string>
  /** The status that the member has just reported. */
  readonly status: Pick<StatusEntry, 'clusterId' | 'dbSize' | 'dbSizeInUse' | 'revision' | 'version'>
}

/** A snapshot with a verified digest, which `snapshot status` could read. */
export interface Snapshot {
  readonly member: string
  /** The path on the member's host. */
  readonly path: string
  /** SHA-256 of the file, in lower-case hex. */
  readonly sha256: string
  /** Decimal text. */
  readonly revision: string
  /** Bytes. */
  readonly size: number
  /** The hash of its keys, in hex. */
  readonly hash: string
  readonly totalKeys: number
  /** Paths of the older snapshots that were deleted. */
  readonly deleted: readonly string[]
  /** The revision at which a test restore matched the member; undefined if there was no test restore. */
  readonly proven: string | undefined
  /** The members that had the same data as its member. */
  readonly comparedWith: readonly string[]
  /** What could not be checked, a clause each. */
  readonly unchecked: readonly string[]
  /** The path of the copy on the runner, if there is one. */
  readonly copy?: string
}

/** A disk slower than this many bytes a second counts as stalled. */
export const MIN_SAVE_BYTES_PER_S = 1_000_000

/** A larger file is synced in pieces while it is saved, because one big sync would hold up etcd's writes. */
const SYNC_IN_PIECES_FROM_BYTES = 32 * 1024 ** 2

/**
 * Throws Failure unless the member serves a linearizable read. The read verifies that the member has applied
 * all committed writes, so its snapshot will hold them. The alarm NOSPACE is tolerated, because a snapshot is
 * wanted before anything is deleted.
 */
const requireHealthySource = async (site: Site, access: EtcdctlAccess): Promise<void> => {
  const answer = healthAnswer(await runEtcdctl(site, endpointHealth(access)), access.endpoint)
  if (answer.ok && (answer.value.healthy || ONLY_NOSPACE.test(answer.value.error))) return
  const why = answer.ok ? [answer.value.error, answer.value.cause].filter(Boolean).join(': ') : answer.reason
  throw new Failure({
    what: 'cannot take a snapshot: its member is not healthy',
    where: site.member,
    why,
    state: UNTOUCHED,
    ...retryAfter('bring that member back'),
    member: site.member,
  })
}

/** The error of `endpoint health` if NOSPACE is the only alarm (etcdctl/ctlv3/command/ep_command.go). */
const ONLY_NOSPACE = /^Active Alarm\(s\): (?:NOSPACE ?){1,9}$/

/**
 * Test-restores a snapshot to find records that etcd cannot read: `snapshot status` decodes them only since
 * 3.6 (etcdutl/snapshot/v3_snapshot.go, Status). Returns the revision compared with the member, or why the
 * test failed. The user has not asked for the test, so only damage makes it throw Failure.
 */
const searchForDamage = (snapshot: Omit<SnapshotToVerify, 'freshness'>): Promise<TestRestore> =>
  requireTestRestoreMatches({ ...snapshot, freshness: 'right' }).catch((error: unknown) => {
    if (!(error instanceof TestRestoreFailure) || error.facts.kinds?.includes(DAMAGED_KIND)) throw error
    return { unchecked: `no test restore showed that etcd can read it (${error.facts.why})` }
  })

export interface SnapshotRequest
  extends Pick<SnapshotPolicy, 'dir' | 'verify'>, Pick<SnapshotToStore, 'pathsToDelete'> {
  /** The bytes that must stay free in `dir`. */
  readonly reserve: number
  readonly compared: SourceCompared
  readonly record: Pick<SnapshotToStore['record'], 'takenBy' | 'keep'>
}

/**
 * Saves a snapshot of a healthy member on its host, checks it there, if needed by a test restore, and keeps
 * it with a record. Then deletes `pathsToDelete`. Throws Failure, after removing the partial file.
 */
export const takeSnapshot = async (
  { site, cleanupSite, access, createScratchKeyPair, status }: SnapshotSource,
  { dir, verify, reserve, pathsToDelete, compared, record: requestedRecord }: SnapshotRequest,
  now: Date,
): Promise<Snapshot> => {
  await requireHealthySource(site, access)
  const neededBytes = spaceForSnapshot(status.dbSize, verify) + reserve
  const temporaryPath = await prepareSnapshot(site, dir, neededBytes, MARKER_DIR)

  const valueOrThrow = <T>(what: string, answer: Answer<T>): T => {
    if (answer.ok) return answer.value
    throw new Failure({
      what,
      where: site.member,
      why: withoutQuotedRecord(answer.reason),
      state: UNTOUCHED,
      ...(isDamagedSnapshotError(answer.reason)
        ? { next: DAMAGED_ADVICE, kinds: [DAMAGED_KIND] }
        : (explainStderr(answer.reason)?.step ?? retryAfter('check the disk and the journal there'))),
    })
  }
  try {
    const stepMs = timeForBytes(status.dbSize, MIN_SAVE_BYTES_PER_S)
    const save = snapshotSave({ ...access, commandTimeoutMs: stepMs }, temporaryPath)
    const saving =
      status.dbSize < SYNC_IN_PIECES_FROM_BYTES
        ? runEtcdctl(site, save)
        : saveSnapshotPaced(site, temporaryPath, save)
    valueOrThrow('cannot save a snapshot', toAnswer(await saving, String))
    const [checked, statusAfter] = await Promise.all([
      checkSnapshot(site, temporaryPath),
      readStatusOn(site, access),
    ])
    const { revision, hash, totalKeys } = valueOrThrow(
      'the snapshot cannot be read back',
      toAnswer(await runEtcdctl(site, snapshotStatus(status.version, temporaryPath)), parseSnapshotStatus),
    )
    const { version } = status
    const bytesForTest = spaceForScratch(checked.size) + reserve
    const snapshot = {
      site,
      access,
      createScratchKeyPair,
      temporaryPath,
      status,
      revision,
      verify,
      bytesForTest,
      stepMs,
    }
    const isCompared = compared.kind === 'same'
    const isKnownReadable = isCompared || compareMinors(version, '3.6.0') >= 0
    const { verifiedRevision, unchecked } =
      (await requireSnapshotMatchesMember(snapshot, statusAfter)) ??
      (isKnownReadable ? {} : await searchForDamage(snapshot))
    const name = snapshotName(status.clusterId, now, revision)
    const record = {
      ...checked,
      ...requestedRecord,
      release: version,
      proven: verifiedRevision !== undefined,
      compared: isCompared,
    }
    const { path, deleted } = await storeSnapshot(
      site,
      { dir, temporaryPath, name, pathsToDelete, record },
      MARKER_DIR,
    )
    return {
      member: site.member,
      path,
      ...checked,
      revision,
      hash,
      totalKeys,
      deleted,
      proven: verifiedRevision,
      comparedWith: isCompared ? compared.members.filter((member) => member !== site.member) : [],
      unchecked: [
        ...(isCompared ? [] : [`its data was not compared with another member (${compared.reason})`]),
        ...(unchecked === undefined ? [] : [unchecked]),
      ],
    }
  } catch (error) {
    const isDiscarded = await discardSnapshot(cleanupSite, temporaryPath, MARKER_DIR)
    throw isDiscarded && error instanceof Failure ? error.withState('no partial file was left behind') : error
  }
}
