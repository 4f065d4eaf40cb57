// Applies the stages of a plan. A stage is one kind of work on a list of members. `EXECUTORS` maps each to
// its function, and `applyStages` calls them in order. A rolling upgrade is mainly `staging` and `roll`.

import { layoutOn } from '../plan/state/installation.js'
import { finishTurns } from './stages/finish-turns.js'
import { discardUnrecordedData } from '../host/restore.js'
import { clearStaged } from '../host/staged-files.js'
import { unprotectSnapshots } from '../host/stored-snapshots.js'
import { removeTemporaryFiles } from '../host/temporary.js'
import type { Stage, StageItems, StageKind, StageOf } from '../plan/stage.js'
import {
  type StageGroup,
  stageGroupsOf,
  type StageKindOf,
  STAGES,
  membersChangedBy,
} from '../plan/stages/planners.js'
import { mustHurry, waitAtMost } from '../time/abort.js'
import {
  type ApplyContext,
  awaitAllThenThrowFirst,
  type StageContext,
  type VerifyingContext,
} from './context.js'
import { resumeDependentsAfterStages } from './dependents.js'
import { recordWhatMembersLoaded } from './record-loaded.js'
import type { RestoreContext } from './restore-state.js'
import * as bootstrap from './stages/bootstrap.js'
import { cancelRestore } from './stages/cancel-restore.js'
import * as change from './stages/change.js'
import * as defrag from './stages/defrag.js'
import * as destroy from './stages/destroy.js'
import * as downgrade from './stages/downgrade.js'
import { type KeysContext, writeKeys } from './stages/keys.js'
import { completeStoredMemberLists } from './stages/member-rows.js'
import * as members from './stages/members.js'
import { prepareNewLayout } from './stages/new-layout.js'
import { removeOldData } from './stages/old-data.js'
import { relocate, resolveEarlierChanges } from './stages/relocate.js'
import * as restart from './stages/restart.js'
import * as restore from './stages/restore.js'
import * as raft from './stages/save-snapshots.js'
import { startStoppedMembers } from './stages/start.js'
import { placeTlsFiles } from './stages/tls-files.js'
import * as users from './stages/users.js'

/** Time limit for cleanup after a cancel. An unresponsive host must not use up the time for the report. */
const CLEANUP_AFTER_CANCEL_MS = 1200

/**
 * Runs work that stages files on hosts. If the work fails or is cancelled, removes the staged files, which
 * may include a new key, and rethrows the error.
 */
export const clearStagedOnFailure = async <T>(
  { cleanupSites, signal }: Pick<ApplyContext, 'cleanupSites' | 'signal'>,
  work: () => Promise<T>,
): Promise<T> => {
  try {
    return await work()
  } catch (error) {
    const clearing = Promise.allSettled(cleanupSites.map((site) => clearStaged(site)))
    await (mustHurry(signal) ? waitAtMost(clearing, CLEANUP_AFTER_CANCEL_MS) : clearing)
    throw error
  }
}

/** The context that each operation gives to its stages. */
interface Contexts {
  readonly deploy: users.UsersContext
  readonly backup: ApplyContext
  readonly defrag: VerifyingContext
  readonly restart: restart.RestartContext
  readonly reboot: restart.RestartContext
  readonly restore: RestoreContext
  readonly 'restore-keys': KeysContext
  readonly destroy: StageContext
}

type Executors<Kinds extends StageKind, C> = {
  readonly [K in Kinds]: (items: readonly StageItems[K][], context: C) => Promise<void>
}

const verify = (_: unknown, context: VerifyingContext): Promise<void> => context.verify()

const RESTART_AND_REBOOT_STAGES = {
  'cancel-downgrade': downgrade.cancelLeftoverDowngrade,
  'finish-turns': restart.finishRestartTurns,
  'save-snapshots': raft.saveRaftSnapshots,
  verify,
  'forget-turns': restart.forgetTurns,
}

/** The executor of each stage of each operation. All throw a Failure with the state of the hosts. */
const EXECUTORS: { readonly [O in keyof Contexts]: Executors<StageKindOf<O>, Contexts[O]> } = {
  deploy: {
    'restore-cancel': cancelRestore,
    'revert-leftovers': resolveEarlierChanges,
    // `applyStages` does this work after any stage that starts a member.
    resume: () => Promise.resolve(),
    'revert-authentication': users.rollBackUnverifiedAuthentication,
    disband: members.retireOtherMembers,
    force: members.rebuildFromOneMember,
    fetch: bootstrap.fetchReleases,
    prepare: bootstrap.prepareHosts,
    bootstrap: bootstrap.startNewCluster,
    guard: bootstrap.requireWalOnceActive,
    'new-places': prepareNewLayout,
    'tls-files': placeTlsFiles,
    correct: change.correctHosts,
    tools: change.installTools,
    certificates: change.renewCertificatesBeforeRestarts,
    start: startStoppedMembers,
    'finish-turns': finishTurns,
    'cancel-downgrade': downgrade.cancelLeftoverDowngrade,
    'save-snapshots': raft.saveRaftSnapshots,
    'member-rows': completeStoredMemberLists,
    snapshot: change.takePlannedSnapshots,
    staging: change.stageFilesForRestarts,
    'take-out': members.removeFaultyMembers,
    'make-ready': members.prepareJoiningHosts,
    join: members.joinMembers,
    remove: members.removeRunningMembers,
    retire: members.retireRemovedMembers,
    readdress: members.updatePeerUrls,
    relocate,
    'enable-downgrade': downgrade.lowerStorageVersion,
    roll: change.applyRollingRestart,
    prune: change.pruneOldReleases,
    'end-downgrade': downgrade.finishDowngrade,
    'late-save-snapshots': raft.saveRaftSnapshots,
    'late-certificates': change.renewCertificatesAfterRestarts,
    verify,
    confirm: bootstrap.removeBootstrapMarkers,
    users: users.changeUsers,
    authentication: users.switchAuthentication,
    logins: users.verifyLogins,
  },
  backup: { snapshot: change.takePlannedSnapshots, 'remove-old-data': removeOldData },
  defrag: {
    'finish-turns': finishTurns,
    compact: defrag.compactHistory,
    defragment: defrag.defragment,
    disarm: defrag.disarmNoSpaceAlarm,
    verify,
  },
  restart: {
    ...RESTART_AND_REBOOT_STAGES,
    thaw: restart.resumeSuspendedMembers,
    restart: restart.restartInTurn,
  },
  reboot: { ...RESTART_AND_REBOOT_STAGES, reboot: restart.restartInTurn },
  restore: {
    fetch: bootstrap.fetchReleases,
    'restore-prepare': restore.prepareRestoreHosts,
    'restore-build': restore.buildRestoreData,
    'restore-stop': restore.stopOldMembers,
    'restore-set-aside': restore.moveAllOldDataAside,
    'restore-prove': restore.runRestoreTrial,
    'restore-commit': restore.commitRestore,
    'restore-install': bootstrap.prepareHosts,
    'restore-open': restore.startRestoredMembers,
    verify,
    snapshot: change.takePlannedSnapshots,
    'restore-finish': restore.finishRestore,
  },
  'restore-keys': { 'write-keys': writeKeys, verify },
  destroy: { 'shut-down': destroy.shutDownMembers, dispose: destroy.disposeOfAllData },
}

/**
 * Removes what a killed run has left on the hosts: staged and temporary files, an idle rollback unit, and new
 * data for a restore that never began, with the protection of its snapshot. The files may hold a key or a
 * snapshot. No member uses them, so the removal does not count as a change. Errors are ignored: the next run
 * tries again.
 */
export const removeAbandonedFiles = async ({
  desired,
  observed,
  cleanupSites,
}: ApplyContext): Promise<void> => {
  const isRestoring = observed.hosts.some(({ restoring }) => restoring)
  const endsRestore = !isRestoring && observed.hosts.some(({ hasNewData }) => hasNewData)
  await Promise.allSettled(
    cleanupSites.flatMap((site) => {
      const host = observed.hosts.find(({ member }) => member === site.member)
      // A step that moves a member has the new layout, but the leftovers may be in the old one.
      const layouts = [site.layout, ...(host?.destination ? [layoutOn(host, site.layout)] : [])]
      const removeFiles = async (): Promise<void> => {
        await clearStaged(site).catch(() => {})
        for (const layout of layouts) await removeTemporaryFiles({ ...site, layout }, desired.snapshot.dir)
      }
      return [
        ...(host?.hasLeftoverFiles || host?.destination?.hasLeftoverFiles ? [removeFiles()] : []),
        ...(host?.hasNewData && !isRestoring ? [discardUnrecordedData(site)] : []),
        ...(endsRestore ? [unprotectSnapshots(site, desired.snapshot.dir)] : []),
      ]
    }),
  )
}

const isRollingRestart = ({ kind }: Stage): boolean => kind === 'roll'
const isPreparation = ({ kind }: Stage): boolean => ['snapshot', 'staging', 'enable-downgrade'].includes(kind)

const STARTS_MEMBERS: readonly (keyof Contexts)[] = ['deploy', 'restart', 'reboot', 'restore']

/**
 * Applies the stages in their operation's order, then starts the units that were stopped with etcd, and
 * records which files the members have loaded. Marks the run as changed before a stage that touches a member.
 * Throws Failure if a stage fails.
 */
export const applyStages = async <O extends keyof Contexts>(
  operation: O,
  stages: readonly Stage[],
  context: Contexts[O],
): Promise<void> => {
  // The cast is safe, because the loop below runs only this operation's stages.
  const executors = EXECUTORS[operation] as Executors<StageKind, Contexts[O]>
  const call = <K extends StageKind>({ kind, items }: StageOf<K>): Promise<void> =>
    executors[kind](items, context)
  const execute = (stage: Stage): Promise<void> => {
    if (membersChangedBy(stage).length > 0) context.markChanged(stage)
    return call(stage)
  }
  const probe = stages.some(isRollingRestart) ? context.preparationProbe : undefined
  try {
    for (const group of stageGroupsOf(operation)) {
      const planned = stages.filter(({ kind }) => group.stages.some((record) => record.kind === kind))
      if (planned.length === 0) continue
      // The rolling restart takes over the write probe. Any other stage may change the members it writes to.
      if (planned.some(isPreparation)) await probe?.start()
      else if (!planned.some(isRollingRestart)) await probe?.stop()
      await applyStageGroup(group, planned, context, execute)
    }
  } finally {
    await probe?.stop()
  }
  await resumeDependentsAfterStages(stages, context)
  if (STARTS_MEMBERS.includes(operation)) await recordWhatMembersLoaded(stages, context)
}

/**
 * Applies a group of stages that share a title in the log, in parallel if the group allows that. If they
 * stage files on the hosts and fail, those files are removed.
 */
const applyStageGroup = (
  { title, parallel }: StageGroup,
  stages: readonly Stage[],
  context: StageContext,
  execute: (stage: Stage) => Promise<void>,
): Promise<void> => {
  const work = async (): Promise<void> => {
    if (parallel) await awaitAllThenThrowFirst(stages.map(execute))
    else for (const stage of stages) await execute(stage)
  }
  const changesHosts = stages.some((stage) => membersChangedBy(stage).length > 0)
  const runInLogGroup = (): Promise<void> =>
    title ? context.group(title(stages[0]?.items.length ?? 0), work, changesHosts) : work()
  // The cleanup wraps the whole log group, because a cancelled run fails before the group's work begins.
  return stages.some(({ kind }) => STAGES[kind].leavesStagedFiles)
    ? clearStagedOnFailure(context, runInLogGroup)
    : runInLogGroup()
}
