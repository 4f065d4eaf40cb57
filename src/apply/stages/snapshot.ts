import { mkdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { SourceCompared } from '../../cluster/data/snapshots.js'
import { timeForDatabase } from '../../cluster/sizes.js'
import { describeDivergence, DIVERGED, DIVERGED_STEP } from '../../cluster/status/divergence.js'
import { compactCommand } from '../../etcd/api/etcdctl.js'
import { Failure, retryAfter } from '../../failure.js'
import { runEtcdctl } from '../../host/etcdctl.js'
import { fetchFile } from '../../host/snapshot.js'
import { renderMessage } from '../../message.js'
import { dataSourceOn } from '../../observe/data.js'
import { compareSnapshotSource, comparisonOfSource, unreachedMembers } from '../../observe/snapshot-source.js'
import { reserveBesideSnapshots } from '../../plan/checks/space.js'
import { membersIn, type StageItems } from '../../plan/stage.js'
import { hostOf } from '../../plan/state/hosts.js'
import { v2KeysNotInSnapshot } from '../../plan/warnings/v2-keys.js'
import { formatByteProgress } from '../../time/format.js'
import { makeDownloadLogger } from '../../time/live.js'
import { type ApplyContext, type HostContext, itemsWithHosts } from '../context.js'
import { readStatusOn, type Snapshot, takeSnapshot } from '../snapshot.js'

/**
 * Takes and checks a snapshot on the host of each item's member, deletes the older ones that the plan lists,
 * and copies it to the runner if requested. Throws Failure.
 */
export const takePlannedSnapshots = async (
  items: readonly StageItems['snapshot'][],
  context: ApplyContext,
): Promise<void> => {
  for (const { item, host } of itemsWithHosts(context, items)) {
    const taken = await takeAndLogSnapshot(context, host, item)
    context.record.snapshot(taken)
    const copy = await downloadSnapshot(context, host, taken)
    if (copy !== undefined) context.record.snapshot({ ...taken, copy })
  }
}

const comparedInTrialStart = ({ stages }: ApplyContext['plan']): readonly string[] | undefined => {
  const restored = membersIn(stages, 'restore-prove')
  return restored.length > 1 ? restored : undefined
}

/**
 * Compares the data of a member with the other members' before its snapshot, and returns the result.
 * Throws Failure if they differ, even if that member is in the majority. A backup has already compared the
 * data during its observation, and a restore in its trial start, so they get that result instead.
 */
const requireSameDataAsOthers = async (
  { desired, observed, hosts, plan, signal }: ApplyContext,
  { member: { name }, site: sourceSite }: HostContext,
): Promise<SourceCompared> => {
  const { source: earlierComparison } = observed
  if (earlierComparison) return earlierComparison
  const restored = comparedInTrialStart(plan)
  if (restored) return { kind: 'same', members: restored }
  const joining = membersIn(plan.stages, 'join')
  // After a restore, `observed` is about the cluster that is gone.
  const cluster = desired.operation === 'restore' ? undefined : observed.cluster
  const reached = hosts.map(({ currentMember }) => currentMember)
  const voters = [
    ...hosts
      .filter(({ member }) => !joining.includes(member.name))
      .map(({ currentMember, site }) => dataSourceOn(site, currentMember)),
    ...(cluster ? unreachedMembers(cluster, reached, sourceSite) : []),
  ]
  const compared = await compareSnapshotSource(name, voters, { voters: voters.length, signal })
  if (compared.divergence === undefined) return comparisonOfSource(name, compared)
  throw new Failure({
    what: `cannot take a snapshot: ${DIVERGED}`,
    why: describeDivergence(compared.divergence),
    state: 'no member was touched',
    ...DIVERGED_STEP,
    kinds: ['data-diverged'],
  })
}

const takeAndLogSnapshot = async (
  context: ApplyContext,
  host: HostContext,
  { deletes = [], keeps: earlierRetention }: StageItems['snapshot'],
): Promise<Snapshot> => {
  const { desired, say, activity, startedAt } = context
  const { member, currentMember, site } = host
  const compared = await requireSameDataAsOthers(context, host)
  const access = { endpoint: currentMember.clientUrl }
  const answer = await readStatusOn(site, access)
  if (!answer.ok) {
    throw new Failure({
      what: 'cannot take a snapshot',
      where: member.name,
      why: answer.reason,
      state: 'no member was touched',
      ...retryAfter('check that member'),
      member: member.name,
    })
  }
  if (desired.operation === 'restore') await waitForCompaction(context, host, answer.value.dbSize)
  const cleanupSite = context.cleanupSites.find((candidate) => candidate.member === member.name) ?? site
  const { createScratchKeyPair } = context.fileProvider
  const source = { site, cleanupSite, access, createScratchKeyPair, status: answer.value }
  activity.set(
    `taking a snapshot of ${member.name}, whose database has ${formatByteProgress(answer.value.dbSize, undefined)}`,
    PROGRESS_KEY,
  )
  const { dir, verify, keep: count, isKeepOmitted } = desired.snapshot
  // The snapshot's record stores `snapshot-keep`, so that a run that omits the input retains its value.
  const keep = isKeepOmitted ? earlierRetention : { count, time: startedAt.toISOString() }
  const record = { takenBy: desired.operation, ...(keep && { keep }) }
  const reserve = reserveBesideSnapshots(hostOf(context.observed, member), answer.value.dbSize)
  const request = { dir, verify, reserve, compared, record, pathsToDelete: deletes.map(({ path }) => path) }
  const taken = await takeSnapshot(source, request, startedAt)
  activity.clear(PROGRESS_KEY)
  // The last line of a backup has the path and the revision.
  if (desired.operation === 'backup') context.detail(`snapshot of ${taken.member}: ${taken.size} bytes`)
  else
    context.notice(
      `snapshot of ${taken.member}: ${taken.path}, revision ${taken.revision}, ${taken.size} bytes`,
    )
  const when = comparedInTrialStart(context.plan) ? ' before the restored cluster accepted clients' : ''
  if (taken.comparedWith.length > 0)
    context.detail(`${taken.member} had the same data as ${taken.comparedWith.join(', ')}${when}`)
  // A single member has no other to compare with, so its skipped checks appear only in the final message.
  const hasOtherMembers = context.hosts.length > 1 || (context.observed.cluster?.members.length ?? 0) > 1
  const report = hasOtherMembers ? context.warn : context.debug
  for (const clause of taken.unchecked) report(`snapshot of ${taken.member}: ${clause}`)
  const { proven: verifiedRevision } = taken
  if (verifiedRevision !== undefined)
    say(`the test restore had the same data as ${taken.member} at revision ${verifiedRevision}`)
  for (const { path, reason } of deletes)
    if (taken.deleted.includes(path)) say(`${taken.member}: deleted ${path}, because ${reason}`)
  // A snapshot lacks v2 keys. The plan has already warned of that, so it is only added to the result. After a
  // restore, `observed` is about the cluster that is gone.
  const v2Warnings = desired.operation === 'restore' ? [] : v2KeysNotInSnapshot(context.observed)
  return { ...taken, unchecked: [...taken.unchecked, ...v2Warnings.map(renderMessage)] }
}

const PROGRESS_KEY = 'snapshot'

/**
 * A restored member deletes its history after it starts. bbolt cannot reuse pages while a snapshot is read,
 * so a snapshot during that compaction would enlarge the database. A physical compaction to a revision that
 * is already compacted changes nothing, and fails once earlier compactions have finished
 * (server/storage/mvcc/kvstore.go, compactBarrier). The snapshot is valid either way, so errors are ignored.
 */
const waitForCompaction = async (
  { activity }: ApplyContext,
  { site, currentMember }: HostContext,
  dbSize: number,
): Promise<void> => {
  activity.set(`waiting for ${currentMember.name} to compact the restored data`, PROGRESS_KEY)
  const access = { endpoint: currentMember.clientUrl, commandTimeoutMs: timeForDatabase(dbSize) }
  await runEtcdctl(site, compactCommand(access, '0'))
}

/** Returns the path of the copy on the runner, or undefined if no copy is requested. */
const downloadSnapshot = async (
  { desired: { snapshot: policy }, say, warn, activity, encrypt }: ApplyContext,
  { site }: HostContext,
  { path, sha256, size }: Snapshot,
): Promise<string | undefined> => {
  if (policy.download === '') return undefined
  await mkdir(policy.download, { recursive: true })
  const isEncrypted = policy.encryptTo.length > 0
  const to = join(policy.download, `${basename(path)}${isEncrypted ? '.age' : ''}`)
  const logProgress = makeDownloadLogger(basename(to), say)
  const onProgress = (bytes: number): void => {
    activity.set(`copying ${basename(to)}: ${formatByteProgress(bytes, size)}`, PROGRESS_KEY)
    logProgress(bytes, size)
  }
  const copy = await fetchFile(site, {
    path,
    to,
    sha256,
    size,
    onProgress,
    warn,
    encrypt: isEncrypted ? encrypt : undefined,
  })
  activity.clear(PROGRESS_KEY)
  say(`copied to ${copy}${isEncrypted ? ', encrypted' : ''}`)
  return copy
}
