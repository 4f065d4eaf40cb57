/*
 * The stages of a restore. The new data keeps a temporary name until every host has recorded the commit, and
 * no service can start in between. So whenever a run dies, clients find either the old data or the new.
 */
import {
  CANCEL_OR_FINISH_RESTORE,
  FINISH_RESTORE,
  highestKnownRevision,
  type RestorePhase,
  type RestoreRecord,
  revisionBump,
} from '../../cluster/data/restore-record.js'
import { policyOf } from '../../cluster/layout-policy.js'
import { RESTORED_ENTRY } from '../../cluster/roll/history.js'
import { timeForDatabase } from '../../cluster/sizes.js'
import { snapshotTool } from '../../etcd/storage/data.js'
import { errorSentence, Failure } from '../../failure.js'
import { clientToolsOf } from '../../host/as-member.js'
import { ensureDirectories, ensureUser } from '../../host/files.js'
import { releasePath, tryFlags } from '../../host/release.js'
import {
  buildRestoredData,
  blockStartForRestore,
  activateRestoredData,
  discardUnrecordedData,
  rollBackRestore,
  moveOldDataAside,
  stopForRestore,
  writeRestoreRecord,
} from '../../host/restore.js'
import { unprotectSnapshots } from '../../host/stored-snapshots.js'
import { nextStartValue } from '../../plan/restore/hosts.js'
import { type Item, membersIn, type Preparation } from '../../plan/stage.js'
import { isActiveBeforeServing } from '../../plan/state/adopted.js'
import { hostOf } from '../../plan/state/hosts.js'
import { formatDuration } from '../../time/format.js'
import { pollEach } from '../../time/poll.js'
import { verifyRestoredMembers } from '../trial-start.js'
import {
  type ApplyContext,
  awaitAll,
  type HostContext,
  hostsOfItems,
  logDuration,
  withState,
} from '../context.js'
import { checkDisk } from '../disk.js'
import { requireEtcdAcceptsNewPair } from '../check-key-pair.js'
import { etcdBinary, flagsToTry, sendRelease } from '../release.js'
import { type RestoreSource, type RestoreContext, withTimeToLoadSnapshot } from '../restore-state.js'
import { waitUntilActive } from '../serving.js'
import { newStartQueue } from '../start-queue.js'
import { servingHosts } from './start.js'

type Executor = (items: readonly Item[], context: RestoreContext) => Promise<void>

/** A run that continues a committed restore has no snapshot, so this function throws Error in such a run. */
const restoreSourceOf = (context: RestoreContext): RestoreSource => {
  const { source } = context.restore
  if (source === undefined) throw new Error('this restore has no snapshot')
  return source
}

const staysInCluster = ({ desired }: ApplyContext, { member }: HostContext): boolean =>
  desired.members.some(({ name }) => name === member.name)

const awaitOnEachHost = (
  { signal }: ApplyContext,
  hosts: readonly HostContext[],
  work: (host: HostContext, index: number) => Promise<unknown>,
): Promise<void> =>
  awaitAll(
    hosts.map(async (host, index) => void (await work(host, index))),
    { signal },
  )

const restoreRecordFor = (context: RestoreContext, name: string, phase: RestorePhase): RestoreRecord => {
  const { record, stateBeforeRestore } = context.restore
  return { ...record, ...stateBeforeRestore(name), phase }
}

const isPlannedAfterCommit = ({ plan }: ApplyContext, { member }: HostContext, act: Preparation): boolean =>
  plan.stages.some(
    (stage) =>
      stage.kind === 'restore-install' &&
      stage.items.some((item) => item.member === member.name && item.act === act),
  )

/**
 * Returns the directory with etcd's binaries for a restored member: `bin-dir`, or the unpacked release if
 * that is activated only after the commit.
 */
const restoreBinDirOn = async (context: RestoreContext, host: HostContext): Promise<string> => {
  const [{ binDir }, { version }] = [host.site.layout, context.desired.release]
  if (!isPlannedAfterCommit(context, host, 'install-release')) return binDir
  const { sha256 } = await context.fileProvider.archiveFor(host.machine, version)
  return releasePath({ binDir, version, sha256 })
}

/** `tool` is the path of the binary that works on snapshot files. */
const restoreBinariesOn = async (context: RestoreContext, host: HostContext) => {
  const clientTools = clientToolsOf(host.site)
  if (clientTools && !isPlannedAfterCommit(context, host, 'install-release')) {
    const { etcd, etcdctl, etcdutl } = clientTools.programs
    return { etcd, etcdctl, tool: etcdutl || etcdctl }
  }
  const binDir = await restoreBinDirOn(context, host)
  return {
    etcd: `${binDir}/etcd`,
    etcdctl: `${binDir}/etcdctl`,
    tool: `${binDir}/${snapshotTool(context.desired.release.version)}`,
  }
}

/**
 * Installs what a restore needs without affecting the old members: the user, directories and an inactive
 * release. Checks the disk if `max-fsync` is set, and tests the flags and any new certificate with etcd.
 * Throws Failure.
 */
export const prepareRestoreHosts: Executor = (items, context) =>
  awaitOnEachHost(context, hostsOfItems(context, items), async (host) => {
    const { desired, fileProvider } = context
    const { site, member } = host
    const { layout } = site
    if (!hostOf(context.observed, member).userExists) await ensureUser(site, layout.serviceUser)
    await ensureDirectories(site)
    if (desired.maxFsyncMs !== undefined) await checkDisk(context, host)
    const release = isPlannedAfterCommit(context, host, 'install-release')
      ? await sendRelease(context, host)
      : undefined
    const flags = flagsToTry(host.unit())
    await tryFlags(site, { binary: etcdBinary(layout, release), version: desired.release.version, flags })
    if (isPlannedAfterCommit(context, host, 'place-certificates'))
      await requireEtcdAcceptsNewPair(context, host, await fileProvider.certificateFor(member), {
        release,
        caPem: desired.certificates.caPem,
      })
  })

/**
 * Sends each host the snapshot and TLS files for the trial start, and builds its new data beside the old.
 * Throws Failure.
 */
export const buildRestoreData: Executor = (items, context) =>
  buildRestoreDataOn(context, hostsOfItems(context, items))

/**
 * Returns what the snapshot holds once its revision is raised by `bump`. The test before the plan has found
 * that, unless it predicted another amount. Then `host`, the first one, repeats the test.
 */
const expectedContentsWith = async (context: RestoreContext, bump: string, host: HostContext) => {
  const { contents, testedBump, readBumpedContents } = restoreSourceOf(context)
  if (bump === testedBump) return contents
  // The plan has allowed space for the temporary etcd or for the new data, but not for both.
  await discardUnrecordedData(host.site, { evenIfBegun: true })
  return readBumpedContents(bump, await restoreBinDirOn(context, host))
}

/** Also stores the hash of the snapshot in `context.restore.expectedContents`. */
const buildRestoreDataOn = async (context: RestoreContext, hosts: readonly HostContext[]): Promise<void> => {
  const { restore } = context
  const { copyToHosts, trialPems } = restoreSourceOf(context)
  const { token, snapshot, members } = restore.record
  const bump = revisionBump(restore.record)
  restore.expectedContents = await expectedContentsWith(context, bump, hosts[0]!)
  const files = await copyToHosts()
  const buildOne = async (host: HostContext, file: string): Promise<void> => {
    const command = [
      (await restoreBinariesOn(context, host)).tool,
      `--name=${host.member.name}`,
      `--initial-advertise-peer-urls=${host.member.peerUrl}`,
      `--initial-cluster=${Object.entries(members)
        .map((entry) => entry.join('='))
        .join(',')}`,
      `--bump-revision=${bump}`,
      '--mark-compacted',
      ...(snapshot.hasHash ? [] : ['--skip-hash-check']),
    ]
    await buildRestoredData(host.site, {
      file,
      token,
      command,
      pems: trialPems,
      workMs: timeForDatabase(snapshot.size),
    })
  }
  await awaitOnEachHost(context, hosts, (host, index) =>
    logDuration(context, host, `new data, with the revision raised by ${bump}, built`, () =>
      buildOne(host, files[index]!),
    ),
  )
}

/**
 * Protects the snapshot from deletion, runs `before-member` for all, and records the restore on each host,
 * which keeps etcd from starting. Then stops or kills the members, the leader last. Throws Failure.
 */
export const stopOldMembers: Executor = async (items, context) => {
  const [restore, hosts] = [context.restore, hostsOfItems(context, items)]
  await restoreSourceOf(context).protectFromDeletion()
  restore.membersPastBeforeHook = []
  for (const { member } of hosts) {
    await context.restoreHook('before', member)
    restore.membersPastBeforeHook.push(member)
  }
  restore.hasBegun = true
  // This takes a reload of systemd, so it is done on all hosts while the members still serve.
  await awaitOnEachHost(context, hosts, (host) =>
    blockStartForRestore(host.site, restoreRecordFor(context, host.member.name, 'begun')),
  )
  const leader = context.observed.cluster?.statuses?.find(({ isLeader }) => isLeader)?.member
  const leads = ({ member }: HostContext): boolean => member.name === leader
  if (leader !== undefined) restore.stoppedAt = performance.now()
  // A stopping leader would wait for a follower that is stopping too (server/etcdserver/server.go, Stop).
  for (const group of [hosts.filter((host) => !leads(host)), hosts.filter(leads)])
    await awaitOnEachHost(context, group, (host) => {
      // A rollback reads only the database, which with this setting can be seconds behind until etcd exits.
      const batchInterval = nextStartValue(hostOf(context.observed, host.member), 'backend-batch-interval')
      return stopForRestore(host.site, batchInterval ? 'wait' : 'kill')
    })
}

/**
 * Renames the old data on all hosts, and keeps its highest revision in `context.restore.record`. Builds the
 * new data again if it is not far enough above that revision. Throws Failure.
 */
export const moveAllOldDataAside: Executor = async (items, context) => {
  const [restore, hosts] = [context.restore, hostsOfItems(context, items)]
  const builtBump = revisionBump(restore.record)
  await awaitOnEachHost(context, hosts, async (host) => {
    const { member, site } = host
    const record = restoreRecordFor(context, member.name, 'begun')
    const revision = await moveOldDataAside(site, record)
    restore.record = {
      ...restore.record,
      oldRevision: highestKnownRevision([restore.record.oldRevision, revision]),
    }
    if (revision !== undefined || hostOf(context.observed, member).hasMemberData)
      context.say(
        `${member.name}: its old data (revision ${revision ?? 'unreadable'}) is kept as ${site.layout.dataDir}/member.${record.suffix}`,
      )
  })
  if (revisionBump(restore.record) !== builtBump)
    await buildRestoreDataOn(
      context,
      hosts.filter((host) => staysInCluster(context, host)),
    )
}

/**
 * Starts the restored members where no client can reach them, checks their data and a write, clears alarms
 * and a downgrade, and revokes leases if requested. Throws Failure.
 */
export const runRestoreTrial: Executor = async (items, context) => {
  const { say, signal, observed } = context
  const { record, expectedContents } = context.restore
  if (expectedContents === undefined) throw new Error('the new data was not built')
  const members = await Promise.all(
    hostsOfItems(context, items).map(async (host) => ({
      ...host,
      observed: hostOf(observed, host.member),
      binaries: await restoreBinariesOn(context, host),
    })),
  )
  await verifyRestoredMembers({
    ...restoreSourceOf(context),
    members,
    record,
    expectedContents,
    say,
    signal,
    timeoutMs: withTimeToLoadSnapshot(context).desired.health.timeoutMs,
  })
}

/**
 * Records on all hosts that the restore is committed, after which it can only be finished and not undone.
 * Throws Failure.
 */
export const commitRestore: Executor = async (items, context) => {
  const hosts = hostsOfItems(context, items)
  // The record lists only the hosts that stay, so they commit first. Otherwise a cancel could miss a commit.
  for (const isStaying of [true, false]) {
    const group = hosts.filter((host) => staysInCluster(context, host) === isStaying)
    await awaitOnEachHost(context, group, (host) =>
      writeRestoreRecord(host.site, restoreRecordFor(context, host.member.name, 'committed')),
    )
  }
}

/**
 * Moves the restored data into place, starts the members, and disables etcd on hosts that leave. If the plan
 * checks health, waits and reports the downtime. Then runs `after-member` for all. Throws Failure.
 */
export const startRestoredMembers: Executor = async (items, restoreContext) => {
  const context = withTimeToLoadSnapshot(restoreContext)
  const [{ record }, hosts] = [context.restore, hostsOfItems(context, items)]
  // A committed restore no longer reads its snapshot. Once the members have started, no run has to continue
  // the restore, so a later step might never lift the protection.
  await awaitOnEachHost(context, hosts, ({ site }) => unprotectSnapshots(site, context.desired.snapshot.dir))
  const enqueue = newStartQueue(context)
  await awaitOnEachHost(context, hosts, async (host) => {
    const opened = restoreRecordFor(context, host.member.name, 'open')
    // Another tool's service that was running may be disabled on purpose.
    const how = !staysInCluster(context, host)
      ? 'disable'
      : !policyOf(host.site.layout).managesService && opened.wasRunning
        ? 'start'
        : 'enable'
    await enqueue(host.site, () => activateRestoredData(host.site, opened, how))
    void context.audit(host, `${RESTORED_ENTRY} ${record.snapshot.name} as cluster ${record.clusterId}`)
  })
  // If members are missing, the plan has no health check, and the others may lack a quorum.
  if (membersIn(context.plan.stages, 'verify').length > 0)
    await waitAndReportDowntime(
      context,
      hosts.filter((host) => staysInCluster(context, host)),
    )
  for (const { member } of hosts) await context.restoreHook('after', member)
  // The first backup needs their space. Deleting large files is slow, so it waits until clients are served.
  await context.restore.source?.deleteCopies()
}

/**
 * Waits until the restored members are active, or throws Failure. If this run stopped a cluster that served,
 * and sees it serve again, reports the downtime.
 */
const waitAndReportDowntime = async (
  context: RestoreContext,
  hosts: readonly HostContext[],
): Promise<void> => {
  const { desired, observed, signal, restore } = context
  let firstServedAt: number | undefined
  const isActiveEarly = ({ member }: HostContext): boolean => isActiveBeforeServing(hostOf(observed, member))
  const onActive = (host: HostContext): void => {
    if (!isActiveEarly(host)) firstServedAt ??= performance.now()
  }
  // The trial start has shown that the members reach each other, so the usual advice would mislead.
  await waitUntilActive({ ...context, hosts }, onActive, {
    next: `etcd is still starting and may only need more time: check its journal in the log, then ${FINISH_RESTORE}`,
  })
  const serves = async (host: HostContext): Promise<boolean> => {
    const isServing = (await servingHosts(context, [host])).length > 0
    if (isServing) firstServedAt ??= performance.now()
    return isServing
  }
  // If such a member never serves, the health check says so.
  const pollOptions = { timeoutMs: desired.health.timeoutMs, everyMs: 100, signal }
  await pollEach(hosts.filter(isActiveEarly), serves, pollOptions)
  if (restore.stoppedAt === undefined || firstServedAt === undefined) return
  const ms = Math.ceil(firstServedAt - restore.stoppedAt)
  context.say(`no member served for ${formatDuration(ms)}`)
  context.record.downtime(ms)
}

/** Records the restore as done on all hosts. Throws Failure. */
export const finishRestore: Executor = async (items, context) => {
  const hosts = hostsOfItems(context, items)
  await awaitOnEachHost(context, hosts, (host) =>
    writeRestoreRecord(host.site, restoreRecordFor(context, host.member.name, 'done')),
  )
}

/**
 * Undoes an uncommitted restore: restores the old data, starts the members that ran, unprotects the snapshot,
 * and runs `after-member`. Failures only warn. Returns `error` with the hosts' state, for the caller to
 * throw.
 */
export const undoRestore = async (context: RestoreContext, error: unknown): Promise<unknown> => {
  const { desired, cleanupSites, warn } = context
  const { hasBegun, membersPastBeforeHook } = context.restore
  const failedHosts: string[] = []
  const enqueue = newStartQueue(context)
  await Promise.all(
    cleanupSites.map((site) => {
      const { member: name } = site
      const restoreOldData = () => rollBackRestore(site, restoreRecordFor(context, name, 'begun'))
      return (hasBegun ? enqueue(site, restoreOldData) : restoreOldData()).catch((reason: unknown) => {
        failedHosts.push(name)
        warn(errorSentence(reason))
      })
    }),
  )
  if (failedHosts.length === 0 && (hasBegun || membersPastBeforeHook))
    await Promise.allSettled(cleanupSites.map((site) => unprotectSnapshots(site, desired.snapshot.dir)))
  for (const member of hasBegun ? context.hosts.map(({ member }) => member) : (membersPastBeforeHook ?? []))
    await context
      .restoreHook('after', member)
      .catch((reason: unknown) =>
        warn(`after-member did not complete for ${member.name}: ${errorSentence(reason)}`),
      )
  if (!hasBegun) return withState(error, 'no member was stopped, and no old data was touched')
  if (failedHosts.length === 0 || !(error instanceof Failure))
    return withState(
      error,
      'the old data is back in place, and the members that ran before were started again',
    )
  return error
    .withState(
      `the old data is back in place except on ${failedHosts.sort().join(', ')}, where etcd may be unable to start`,
    )
    .withFacts({
      next: CANCEL_OR_FINISH_RESTORE.next,
      advice: [CANCEL_OR_FINISH_RESTORE.advice],
      kinds: [...(error.facts.kinds ?? []), 'restore-unfinished'],
    })
}
