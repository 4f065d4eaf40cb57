import type { Answer, HashKvEntry, StatusEntry } from '../cluster/answers.js'
import type { Layout, SnapshotPolicy } from '../cluster/desired.js'
import { folderOf } from '../cluster/places.js'
import { inMebibytes, scratchRoom, snapshotRoom, timeForBytes } from '../cluster/sizes.js'
import {
  snapshotTool,
  parseSnapshotStatus,
  snapshotName,
  snapshotPrefix,
  snapshotStatus,
} from '../etcd/data.js'
import {
  endpointHashKv,
  type EtcdctlAccess,
  endpointStatus,
  endpointHealth,
  type EtcdctlCommand,
  type EtcdctlResult,
  snapshotSave,
} from '../etcd/etcdctl.js'
import { complaintOf } from '../etcd/last-words.js'
import { answerOf, hashKvAnswer, parseEndpointHashKv, statusAnswer, healthAnswer } from '../etcd/replies.js'
import { Failure } from '../failure.js'
import { etcdctlOn } from '../host/etcdctl.js'
import { reasonIn } from '../host/refusal.js'
import { restoreScratch } from '../host/scratch.js'
import { freeRoom, checkSnapshot, discardSnapshot, keepSnapshot, prepareSnapshot } from '../host/snapshot.js'
import { NEWEST } from '../observe/ask.js'
import type { HostSession } from '../ssh/port.js'

/** What the member that a snapshot came from said around its saving, decimal. */
export interface RevisionsAround {
  /** Its revision before. */
  readonly before: string
  /** Its revision afterwards. */
  readonly after: string
  /** Asked for only where needed: the revision that it has compacted to. */
  readonly compacted: () => Promise<string>
}

/**
 * Whether a file is what its member held then. `unsure`: an older one would look the same, and only what is in it tells them apart.
 * `wrong`: why it is not, one clause.
 */
export type Age = 'right' | 'unsure' | { readonly wrong: string }

/** Of a member that nothing was ever written to; its snapshots hold revision 0 (server/storage/mvcc/kvstore.go, NewStore). */
const UNWRITTEN = 1n

/**
 * Judges a file by the revision of its newest change. It holds all up to some revision between both. Only a compaction takes the newest change out,
 * and only where that was a deletion (server/storage/mvcc/index.go, Compact): the member has compacted to that revision then.
 */
export const ageOf = async (
  revision: string,
  { before, after, compacted }: RevisionsAround,
): Promise<Age> => {
  const [held, least] = [BigInt(revision), BigInt(before)]
  if (held > BigInt(after)) {
    return {
      wrong: `the snapshot has revision ${revision}, but its member is only at ${after}`,
    }
  }
  if (held >= least || least <= UNWRITTEN) return 'right'
  if (BigInt(await compacted()) >= least) return 'unsure'
  return {
    wrong: `the snapshot is too old: it ends at revision ${revision}, but its member was already at ${before}`,
  }
}

export interface SnapshotToProve {
  readonly session: HostSession
  /** To the member that it came from. */
  readonly access: EtcdctlAccess
  readonly layout: Layout
  /** X.Y.Z that the member runs. */
  readonly version: string
  /** Where it lies for now. */
  readonly saved: string
  /** Bytes. */
  readonly size: number
  /** The newest that the snapshot holds, decimal. */
  readonly revision: string
  /** `unsure`: only what its member holds by now tells whether it lacks something. */
  readonly age: Exclude<Age, object>
  /** What was asked for; with `digest`, nothing else can tell whether it is whole. */
  readonly verify: SnapshotPolicy['verify']
  /** Milliseconds for each reading of all that is in it. */
  readonly stepMs: number
}

/** Of a member, or of a scratch member: what all keys at one revision hash to. */
type Hashed = Pick<HashKvEntry, 'hash' | 'compactRevision' | 'revision'>

/**
 * Restores a snapshot into a scratch member beside the one that it came from, and compares what both hold at its revision. Gives that
 * revision. Throws Failure where etcd does not take it, where it holds something else, or where that could not be told.
 */
export const proveSnapshot = async (of: SnapshotToProve): Promise<string> => {
  const { session, access, layout, version, saved, size, revision, age, verify, stepMs } = of
  const fail = (why: string, next: string): Failure =>
    new Failure({
      what: 'the test restore of the snapshot failed',
      where: session.member,
      why,
      next,
      state: 'no member was touched',
    })
  const hashAt = async (at: string): Promise<Answer<HashKvEntry>> => {
    const { argv, timeoutMs } = endpointHashKv({ ...access, commandTimeoutMs: stepMs }, at)
    return hashKvAnswer(await etcdctlOn(session)(argv, timeoutMs), access.endpoint)
  }
  const folder = folderOf(saved)
  const [free, need] = [await freeRoom(session, folder), scratchRoom(size)]
  if (free < need) {
    throw fail(
      `${inMebibytes(free)} are free beside it, and ${inMebibytes(need)} are needed to restore it there`,
      'free some space there, or choose another snapshot-dir',
    )
  }
  // Now, and not once it is restored: the member goes on compacting. What it has compacted to it does not hash anew (observe/data.ts),
  // while it does what is newest.
  const known = age === 'right' ? await hashAt(revision) : undefined
  const newest = known?.ok && known.value.revision !== revision ? known : await hashAt(NEWEST)
  const isNewest = !known?.ok || (newest.ok && newest.value.revision === revision)
  const [member, at] = isNewest ? [newest, NEWEST] : [known, revision]
  if (!member.ok) throw fail(`its member returned no hash of its keys: ${member.reason}`, 'run again')
  const { compactRevision } = member.value
  const tool = snapshotTool(version)
  const result = await restoreScratch(session, { saved, layout, tool, revision: at, compactRevision, stepMs })
  const restored = answerOf(result, parseEndpointHashKv)
  const scratch = restored.ok ? restored.value[0] : undefined
  if (scratch === undefined) {
    const refused = result.code === 22
    const why = restored.ok
      ? 'the temporary etcd returned no hash'
      : complaintOf(result.stderr) || restored.reason
    throw fail(
      `${refused ? 'etcd does not start on it' : 'it could not be tried'}: ${why}`,
      refused
        ? 'look at the disk there (dmesg), then run again'
        : `fix that${verify === 'restore' ? ', or set snapshot-verify to digest' : ', then run again'}`,
    )
  }
  const differs = difference(member.value, scratch, at)
  if (differs !== undefined) throw fail(differs, 'run again, and run health, which compares all members')
  return at === NEWEST ? scratch.revision : revision
}

/** How a scratch member differs from the one whose snapshot it holds, one clause; undefined where it does not. `at` "0": each at its newest revision. */
export const difference = (member: Hashed, scratch: Hashed, at: string): string | undefined => {
  if (at === NEWEST && member.revision !== scratch.revision) {
    return `the restored data ends at revision ${scratch.revision}, but its member is at ${member.revision} and has compacted the revisions in between`
  }
  if (member.compactRevision !== scratch.compactRevision) {
    return `its member has compacted to revision ${member.compactRevision}, but the restored data to ${scratch.compactRevision}`
  }
  return member.hash === scratch.hash
    ? undefined
    : `the restored keys hash to ${scratch.hash}, and those of its member to ${member.hash}, at the same revision`
}

/** What its member said before it was saved, and afterwards. */
export interface SaidAround {
  /** Its revision, decimal. */
  readonly before: string
  readonly after: Answer<Pick<StatusEntry, 'revision'>>
}

/**
 * Makes sure that a snapshot is what its member held when it was saved, by its newest revision and, where that is asked for or nothing else can tell,
 * by a restore, whose revision it gives. Throws Failure.
 */
export const judgeSnapshot = async (
  snapshot: Omit<SnapshotToProve, 'age'>,
  { before, after }: SaidAround,
): Promise<string | undefined> => {
  const { session, access, saved, revision, verify, stepMs } = snapshot
  const fail = (what: string, why: string, next: string): Failure =>
    new Failure({ what, where: session.member, why, state: 'no member was touched', next })
  const told = <T>(answer: Answer<T>): T => {
    if (answer.ok) return answer.value
    throw fail('cannot check the snapshot against the data of its member', answer.reason, 'run again')
  }
  const compacted = async (): Promise<string> => {
    const { argv, timeoutMs } = endpointHashKv({ ...access, commandTimeoutMs: stepMs }, NEWEST)
    return told(hashKvAnswer(await etcdctlOn(session)(argv, timeoutMs), access.endpoint)).compactRevision
  }
  const age = await ageOf(revision, { before, after: told(after).revision, compacted })
  if (typeof age !== 'object') {
    return verify === 'restore' || age === 'unsure' ? proveSnapshot({ ...snapshot, age }) : undefined
  }
  throw fail(
    'the snapshot does not match the data of its member',
    age.wrong,
    `check whether another program writes to ${folderOf(folderOf(saved))} or has replaced etcdctl on that host, then run again`,
  )
}

/** What a member says of itself, asked on a host. Throws Failure where the session is lost, and what a cancel throws. */
export const statusFrom = async (
  session: HostSession,
  access: EtcdctlAccess,
): Promise<Answer<StatusEntry>> => {
  const { argv, timeoutMs } = endpointStatus(access)
  return statusAnswer(await etcdctlOn(session)(argv, timeoutMs), access.endpoint)
}

export interface SnapshotSource {
  /** The member's own host; the snapshot stays there. */
  readonly session: HostSession
  /** The same, which goes on working after a cancel: what is unfinished has to go. */
  readonly steady: HostSession
  /** To that member's endpoint, with the tools of the release that runs. */
  readonly access: EtcdctlAccess
  readonly layout: Layout
  /** What the member has just said of itself. */
  readonly status: Pick<StatusEntry, 'clusterId' | 'dbSize' | 'revision' | 'version'>
}

/** A snapshot whose digest was checked, and that etcd's own tool has read through. */
export interface Snapshot {
  readonly member: string
  /** On the member's host. */
  readonly path: string
  /** Lower-case hex of the file. */
  readonly sha256: string
  /** Decimal text. */
  readonly revision: string
  /** Bytes. */
  readonly size: number
  /** Of the keys in it, hex. */
  readonly hash: string
  readonly totalKeys: number
  /** Paths of older ones that went for it. */
  readonly deleted: readonly string[]
  /** Revision at which a member restored from it held the same as the one that it came from; absent: none was. */
  readonly proven: string | undefined
  /** On the runner; absent: there is none. */
  readonly copy?: string
}

/** Slower than this a disk counts as stalled, in bytes a second. */
const SLOWEST_SAVE = 1_000_000

const UNTOUCHED = 'no member was touched'

/**
 * A linearizable read through the member: it has applied all that was committed before, so that its snapshot holds it. The alarm
 * NOSPACE is no reason to have none: it is wanted before anything is deleted.
 */
const mustBeHealthy = async (session: HostSession, access: EtcdctlAccess): Promise<void> => {
  const { argv, timeoutMs } = endpointHealth(access)
  const answer = healthAnswer(await etcdctlOn(session)(argv, timeoutMs), access.endpoint)
  if (answer.ok && (answer.value.healthy || FULL.test(answer.value.error))) return
  const why = answer.ok ? [answer.value.error, answer.value.cause].filter(Boolean).join(': ') : answer.reason
  throw new Failure({
    what: 'cannot take a snapshot: its member is not healthy',
    where: session.member,
    why,
    state: UNTOUCHED,
    next: 'bring that member back, then run again',
    member: session.member,
  })
}

/** What `endpoint health` says after its read where that alarm alone is raised (etcdctl/ctlv3/command/ep_command.go). */
const FULL = /^Active Alarm\(s\): (?:NOSPACE ?){1,9}$/

/**
 * Saves a snapshot of a healthy member on its own host, checks it there and keeps the newest `keep` of this cluster.
 * Throws Failure, also where there is no room; nothing unfinished is left then.
 */
export const takeSnapshot = async (
  { session, steady, access, layout, status }: SnapshotSource,
  { dir, keep, verify }: Pick<SnapshotPolicy, 'dir' | 'keep' | 'verify'>,
  now: Date,
): Promise<Snapshot> => {
  await mustBeHealthy(session, access)
  const saved = await prepareSnapshot(session, dir, snapshotRoom(status.dbSize, verify))
  const run = ({ argv, timeoutMs }: EtcdctlCommand): Promise<EtcdctlResult> =>
    etcdctlOn(session)(argv, timeoutMs)
  const told = <T>(what: string, answer: Answer<T>): T => {
    if (answer.ok) return answer.value
    throw new Failure({
      what,
      where: session.member,
      why: answer.reason,
      state: UNTOUCHED,
      next: reasonIn(answer.reason)?.next ?? 'look at the disk and the journal there, then run again',
    })
  }
  try {
    const stepMs = timeForBytes(status.dbSize, SLOWEST_SAVE)
    const patient = { ...access, commandTimeoutMs: stepMs }
    told('cannot save a snapshot', answerOf(await run(snapshotSave(patient, saved)), String))
    const [checked, later] = await Promise.all([checkSnapshot(session, saved), statusFrom(session, access)])
    const { revision, hash, totalKeys } = told(
      'the snapshot cannot be read back',
      answerOf(await run(snapshotStatus(layout.binDir, status.version, saved)), parseSnapshotStatus),
    )
    const proven = await judgeSnapshot(
      { session, access, layout, version: status.version, saved, ...checked, revision, verify, stepMs },
      { before: status.revision, after: later },
    )
    const prefix = snapshotPrefix(status.clusterId)
    const name = snapshotName(status.clusterId, now, revision)
    const deleted = await keepSnapshot(session, { dir, saved, name, prefix, keep })
    return {
      member: session.member,
      path: `${dir}/${name}`,
      ...checked,
      revision,
      hash,
      totalKeys,
      deleted,
      proven,
    }
  } catch (error) {
    const gone = await discardSnapshot(steady, saved)
    throw gone && error instanceof Failure ? error.withState('no partial file was left behind') : error
  }
}
