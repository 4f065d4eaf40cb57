/** `backup` with `endpoints`: a member streams its snapshot to the runner, which checks and encrypts it. */
import { createReadStream } from 'node:fs'
import { mkdir, open, rm, symlink, unlink } from 'node:fs/promises'
import { machine } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'
import {
  DAMAGED_KIND,
  DAMAGED_ADVICE,
  checkSnapshotRevision,
  MIN_SAVE_BYTES_PER_S,
} from '../../apply/snapshot.js'
import { isDamagedSnapshotError, withoutQuotedRecord } from '../../cluster/data/snapshots.js'
import { timeForBytes } from '../../cluster/sizes.js'
import { type Answer, countVoters, stepOnAuthenticationError } from '../../cluster/status/answers.js'
import { compareMinors } from '../../cluster/version.js'
import { type RunEtcdctl, snapshotSave } from '../../etcd/api/etcdctl.js'
import { toAnswer } from '../../etcd/api/replies.js'
import { byteOrderMismatch } from '../../etcd/storage/byte-order.js'
import { parseSnapshotStatus, snapshotName, snapshotStatus } from '../../etcd/storage/data.js'
import { isBigEndianSnapshot, snapshotFileProblem } from '../../etcd/storage/snapshot-file.js'
import { errorClause, Failure, RETRY } from '../../failure.js'
import type { EndpointHealth } from '../../health/verdict.js'
import { requireRunnerSpace, storeOnRunner } from '../../host/snapshot.js'
import { queryEndpoint, probeRootAccess, runAndParse, STATUS } from '../../observe/query.js'
import { hasCompactedTo } from '../../observe/compare-pages.js'
import { checkData } from '../../observe/data.js'
import { comparableMembers, probeHealth } from '../../observe/health/probe.js'
import { compareSnapshotSource } from '../../observe/snapshot-source.js'
import {
  type BackupAtEndpoints,
  endpointsWithData,
  planBackupFromEndpoints,
  evaluateEndpoints,
  sourceEndpoint,
} from '../../plan/data/backup-endpoints.js'
import { describeExtent } from '../../plan/data/backup.js'
import { encryptStream } from '../../runner/files.js'
import { openSnapshotFile } from '../../runner/snapshot-file.js'
import { untilAborted } from '../../time/abort.js'
import { formatByteProgress } from '../../time/format.js'
import { showPlan } from '../deploy/show-plan.js'
import type { Run } from '../run.js'
import { findSnapshotReader, type RunnerTools, sampleLocalKeys, withRunnerTools } from '../runner-tools.js'
import { failIfDiverged, withComparison } from './comparison.js'

/**
 * Plans a backup from `endpoints` and, unless the run only plans, takes it into `snapshot-download`. Logs in
 * to no host. Throws Failure, and leaves no file then, unless the only problem is a member with other data.
 */
export const backupFromRunner = (run: Run): Promise<void> =>
  withRunnerTools(run, async (tools) => {
    const { mode, snapshot } = run.desired
    const readSnapshot = await findSnapshotReader(run)
    const inspected = await run.group('Inspect the endpoints', () =>
      untilAborted(observeEndpoints(run, tools.etcdctl), run.signal),
    )
    const observed = { hosts: [], links: [], cluster: inspected.cluster }
    await showPlan(run, observed, planBackupFromEndpoints(inspected, snapshot.download))
    const source = sourceEndpoint(inspected)!
    await run.group('Check the space on this machine', () =>
      requireSpaceFor(run, tools.tempDir, source.dbSize),
    )
    if (mode === 'plan') return failIfDiverged(run, inspected.cluster)
    const { cluster } = await backUpMajority(run, { ...tools, readSnapshot }, inspected)
    failIfDiverged(run, cluster)
  })

/**
 * Saves and stores a snapshot, and returns `inspected` with the comparison of all keys. In a large database,
 * that comparison needs a sample of the snapshot, so it can only then reveal that the source is outvoted.
 */
const backUpMajority = async (
  run: Run,
  tools: Omit<StreamingTools, 'path'>,
  inspected: BackupAtEndpoints,
): Promise<BackupAtEndpoints> => {
  const source = sourceEndpoint(inspected)!
  const compared = await withUnlinkedFile(tools.tempDir, async (path) => {
    const saved = await run.group('Take the snapshot', () =>
      streamSnapshot(run, { ...tools, path }, inspected, source),
    )
    const result = inspected.source
      ? inspected
      : await run.group("Compare the members' data", () =>
          withAllKeysCompared(run, tools.etcdctl, inspected, path),
        )
    if (endpointsWithData(result).includes(source) && planBackupFromEndpoints(result, '').kind === 'ready')
      await run.group('Store the snapshot', () => keepSnapshot(run, path, result, { ...saved, source }))
    return result
  })
  if (run.progress.snapshot) return compared
  const observed = { hosts: [], links: [], cluster: compared.cluster }
  await showPlan(run, observed, planBackupFromEndpoints(compared, run.desired.snapshot.download))
  return backUpMajority(run, tools, compared)
}

/** Queries the endpoints, tests the client's role, and checks the members' data as `health` does. */
const observeEndpoints = async ({ desired }: Run, etcdctl: RunEtcdctl): Promise<BackupAtEndpoints> => {
  const endpoints = desired.endpoints.map((endpoint) => ({ endpoint, name: '' }))
  const probe = { endpoints, etcdctls: [etcdctl] }
  const answers = await probeHealth(probe)
  const first = evaluateEndpoints(answers, desired.health.expectClusterId)
  const { endpoint, name = '' } = sourceEndpoint(first) ?? {}
  if (endpoint === undefined || first.cluster.clusterId === '') return first
  const denial = await probeRootAccess(etcdctl, endpoint)
  if (denial !== undefined) return { ...first, denial }

  const checked = await checkData(comparableMembers(probe, answers))
  const { cluster, source } = withComparison(first.cluster, name, checked)
  return { ...first, cluster, ...(checked.keys !== undefined && { source }) }
}

/** Compares all keys of the endpoints that can give a snapshot. `path` is the snapshot of one of them. */
const withAllKeysCompared = async (
  { signal }: Run,
  etcdctl: RunEtcdctl,
  inspected: BackupAtEndpoints,
  path: string,
): Promise<BackupAtEndpoints> => {
  const source = sourceEndpoint(inspected)!
  const members = endpointsWithData(inspected).map((one) => ({
    name: one.name,
    route: { run: etcdctl, access: { endpoint: one.endpoint } },
    sample: one === source ? (dbSize: number) => sampleLocalKeys(path, dbSize) : undefined,
  }))
  const options = { voters: countVoters(inspected.cluster.members), signal }
  const compared = await compareSnapshotSource(source.name, members, options)
  return { ...inspected, ...withComparison(inspected.cluster, source.name, compared) }
}

const NO_FILE = 'no member was touched, and no file was left on this machine'

const requireSpaceFor = (run: Run, dir: string, size: number): Promise<void> =>
  requireRunnerSpace(dir, size).catch((cause: unknown) => {
    throw new Failure({
      what: 'no snapshot can be taken',
      why: errorClause(cause),
      state: NO_FILE,
      next: `free some space in ${run.environment.tempDir}`,
    })
  })

/**
 * Runs `work` with a path for `etcdctl snapshot save` that leads to an unlinked file, so the unencrypted
 * snapshot disappears with this process, however it ends. etcdctl writes PATH.part and renames it (etcd
 * client/v3/snapshot/v3_snapshot.go), so PATH.part is a symlink to the open file.
 */
const withUnlinkedFile = async <T>(dir: string, work: (path: string) => Promise<T>): Promise<T> => {
  const path = join(dir, 'snapshot.db')
  const file = await open(path, 'wx+', 0o600)
  try {
    await unlink(path)
    await symlink(`/proc/${process.pid}/fd/${file.fd}`, `${path}.part`)
    return await work(path)
  } finally {
    await Promise.all([file.close(), rm(path, { force: true })])
  }
}

interface StreamingTools extends RunnerTools {
  readonly readSnapshot: RunEtcdctl
  readonly path: string
}

/** Saves the snapshot of `source`, and checks its digest, its structure and its revision. Throws Failure. */
const streamSnapshot = async (
  run: Run,
  { etcdctl, readSnapshot, path }: StreamingTools,
  { cluster }: BackupAtEndpoints,
  source: EndpointHealth,
) => {
  const { name, endpoint, dbSize, version } = source
  const fail = (what: string, why: string, step = RETRY): Failure =>
    new Failure({ what, where: name, why, state: NO_FILE, ...step })
  const valueOrThrow = async <T>(what: string, pending: Promise<Answer<T>>): Promise<T> => {
    const answer = await untilAborted(pending, run.signal)
    if (answer.ok) return answer.value
    const failure = fail(what, withoutQuotedRecord(answer.reason), stepOnAuthenticationError(answer.reason))
    throw isDamagedSnapshotError(answer.reason)
      ? failure.withFacts({ next: DAMAGED_ADVICE, kinds: [DAMAGED_KIND] })
      : failure
  }
  run.activity.set(
    `receiving the snapshot of ${name}, whose database has ${formatByteProgress(dbSize, undefined)}`,
  )
  const save = snapshotSave({ endpoint, commandTimeoutMs: timeForBytes(dbSize, MIN_SAVE_BYTES_PER_S) }, path)
  await valueOrThrow(
    'cannot save a snapshot',
    runAndParse(etcdctl, save, (result) => toAnswer(result, String)),
  )
  const route = { run: etcdctl, access: { endpoint } }
  const after = await valueOrThrow(NOT_COMPARED, queryEndpoint(route, STATUS))
  if (after.memberId !== source.memberId)
    throw fail(NOT_COMPARED, `another member answers at ${endpoint} now`, {
      next: "list each member's own URL in endpoints",
    })

  run.activity.set('checking the snapshot')
  const { facts } = await openSnapshotFile({ path, identities: [], signal: run.signal })
  const problem = snapshotFileProblem(facts, false)
  if (problem !== undefined) throw fail('the snapshot download is incomplete', problem.why)
  const mismatch = byteOrderMismatch(isBigEndianSnapshot(facts), machine())
  if (mismatch)
    throw fail('cannot verify the snapshot on this machine', mismatch, {
      next: 'set hosts instead of endpoints',
    })
  const { revision } = await valueOrThrow(
    'the snapshot cannot be read back',
    runAndParse(readSnapshot, snapshotStatus(version, path), (result) =>
      toAnswer(result, parseSnapshotStatus),
    ),
  )
  const before = cluster.statuses!.find(({ member }) => member === name)!.revision!
  const freshness = await checkSnapshotRevision(revision, {
    before,
    after: after.revision,
    isCompacted: () => valueOrThrow(NOT_COMPARED, hasCompactedTo(route, before)),
  })
  if (typeof freshness === 'object')
    throw fail('the snapshot does not match the data of its member', freshness.wrong)
  return { facts, revision, freshness }
}

/** Stores a saved snapshot in `snapshot-download`, and logs and records the result. Throws Failure. */
const keepSnapshot = async (
  run: Run,
  path: string,
  { cluster, source: comparison }: BackupAtEndpoints,
  saved: Awaited<ReturnType<typeof streamSnapshot>> & { readonly source: EndpointHealth },
): Promise<void> => {
  const { facts, revision, freshness } = saved
  const { name, version } = saved.source
  const copy = await storeSnapshot(run, path, {
    ...facts,
    name: snapshotName(cluster.clusterId, run.startedAt, revision),
  })
  const comparedWith = comparison?.kind === 'same' ? comparison.members.filter((other) => other !== name) : []
  const unchecked = [
    ...(comparison?.kind === 'unknown'
      ? [`its data was not compared with another member (${comparison.reason})`]
      : []),
    ...(comparedWith.length === 0 && compareMinors(version, '3.6.0') < 0 ? [NO_TEST_RESTORE] : []),
    ...(freshness === 'unsure'
      ? [`its revision does not show that it is current, because ${name} has compacted a later deletion`]
      : []),
  ]
  run.progress.snapshot = {
    path: '',
    member: name,
    sha256: facts.sha256,
    revision,
    copy,
    comparedWith,
    unchecked,
  }
  run.ci.info(`snapshot of ${name}: ${facts.size} bytes`)
  if (comparison?.kind === 'same')
    run.ci.info(`${name} had the same data as ${comparedWith.join(', ')}${describeExtent(comparison)}`)
  // A single member has nothing to be compared with, so it gets no warning.
  for (const clause of unchecked)
    run.ci[cluster.members.length > 1 ? 'warning' : 'info'](`snapshot of ${name}: ${clause}`)
}

const NOT_COMPARED = 'cannot check the snapshot against the data of its member'
const NO_TEST_RESTORE = 'no test restore showed that etcd can read it (that needs hosts)'

/** Returns the path of the copy in `snapshot-download`. */
const storeSnapshot = async (
  { desired, ci, activity, signal }: Run,
  path: string,
  { name, sha256, size }: { readonly name: string; readonly sha256: string; readonly size: number },
): Promise<string> => {
  const { download, encryptTo } = desired.snapshot
  const isEncrypted = encryptTo.length > 0
  const to = join(download, `${name}${isEncrypted ? '.age' : ''}`)
  try {
    await mkdir(download, { recursive: true })
    return await storeOnRunner(
      {
        to,
        sha256,
        size,
        encrypt: isEncrypted ? (plain) => encryptStream(encryptTo, plain) : undefined,
        warn: (message) => ci.warning(message),
        onProgress: (bytes) => activity.set(`writing ${to}: ${formatByteProgress(bytes, size)}`),
      },
      // An error destroys the stream, which fails the copy.
      (content) => pipeline(createReadStream(path), content, { signal }).catch(() => undefined),
    )
  } catch (cause) {
    signal.throwIfAborted()
    const next = 'free some space on this machine, or set snapshot-download to another directory'
    throw new Failure({ what: `cannot write ${to}`, why: errorClause(cause), state: NO_FILE, next, cause })
  }
}
