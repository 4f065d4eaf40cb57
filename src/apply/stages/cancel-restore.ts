/*
 * Cancels a restore that an earlier run has left uncommitted. The records are removed last, so a run that
 * dies in between leaves the same work to the next one.
 */
import { FINISH_COMMITTED_RESTORE, isRestoreUnfinished } from '../../cluster/data/restore-record.js'
import { withLayouts } from '../../cluster/request.js'
import { RESTORE_CANCELLED_ENTRY } from '../../cluster/roll/history.js'
import { errorSentence, Failure, advisedRun, nextStepOf } from '../../failure.js'
import { rollBackRestore, readRestoreHostFacts } from '../../host/restore.js'
import { readServiceState } from '../../host/service.js'
import { unprotectSnapshots } from '../../host/stored-snapshots.js'
import { layoutOfRestore } from '../../plan/restore/cancel.js'
import type { StageItems } from '../../plan/stage.js'
import { hostOf } from '../../plan/state/hosts.js'
import { pollEach } from '../../time/poll.js'
import { type ApplyContext, awaitAll, type HostContext, itemsWithHosts, namesOfHosts } from '../context.js'
import { newStartQueue, timeToJoin } from '../start-queue.js'
import { servingHosts } from './start.js'

/** A host whose site points to its old data. `beforeRestore` comes from its restore record. */
interface Host extends HostContext {
  readonly beforeRestore: { readonly suffix: string; readonly wasRunning: boolean }
}

/**
 * Cancels a restore that an earlier run has left uncommitted: rolls back to the old cluster, and runs
 * `after-member` for all members. Throws Failure, also if a host has committed the restore since the plan.
 */
export const cancelRestore = async (
  items: readonly StageItems['restore-cancel'][],
  context: ApplyContext,
): Promise<void> => {
  const hosts = itemsWithHosts(context, items).map(({ host }): Host => {
    const observed = hostOf(context.observed, host.member)
    const beforeRestore = observed.unfinishedRestore ?? { suffix: '', wasRunning: false }
    return {
      ...host,
      site: {
        ...host.site,
        layout: layoutOfRestore(withLayouts(context.desired), context.observed, observed) ?? host.site.layout,
      },
      beforeRestore,
    }
  })
  await Promise.all(hosts.map((host) => requireNotCommitted(context, host)))
  await rollBackToOldCluster(context, hosts).catch((error: unknown) => {
    if (!(error instanceof Failure)) throw error
    throw error.withFacts({
      state: 'the restore is not cancelled on all hosts yet, and nothing of it is committed',
      ...(nextStepOf(error.facts) ?? {
        next: 'run deploy with cancel-restore: true again, which continues from here',
        nextRun: advisedRun('deploy', { 'cancel-restore': 'true' }),
      }),
    })
  })
}

/**
 * Throws Failure if a host has committed the restore since the plan was made. Before it reads the host's
 * record of the restore, it waits for any script that a killed run has left running.
 */
const requireNotCommitted = async ({ unchangedState }: ApplyContext, host: Host): Promise<void> => {
  const { record } = await readRestoreHostFacts(host.site)
  if (!isRestoreUnfinished(record) || record?.phase === 'begun') return
  throw new Failure({
    what: 'the restore cannot be cancelled',
    where: host.member.name,
    why: 'this host has committed it since the plan was made',
    ...unchangedState,
    next: FINISH_COMMITTED_RESTORE.next,
    advice: [FINISH_COMMITTED_RESTORE.advice],
    kinds: ['restore-committed'],
  })
}

/**
 * Puts the old data back on `hosts`, and starts the members that were running. Then, on every host,
 * unprotects the snapshots and runs `after-member`, whose failure only warns. Removes the restore's records
 * last. Throws Failure.
 */
const rollBackToOldCluster = async (context: ApplyContext, hosts: readonly Host[]): Promise<void> => {
  const { desired, signal, warn } = context
  const enqueue = newStartQueue(context)
  await awaitAll(
    hosts.map(async (host) => {
      await enqueue(host.site, () => rollBackRestore(host.site, host.beforeRestore, { keepsRecord: true }))
      void context.audit(host, RESTORE_CANCELLED_ENTRY)
    }),
    { signal },
  )
  await waitForOldMembers(
    context,
    hosts.filter(({ beforeRestore }) => beforeRestore.wasRunning),
  )
  for (const { member, site } of context.hosts) {
    await unprotectSnapshots(site, desired.snapshot.dir)
    await context.restoreHook('after', member).catch((reason: unknown) => {
      signal.throwIfAborted()
      warn(`after-member did not complete for ${member.name}: ${errorSentence(reason)}`)
    })
  }
  // Without `keepsRecord`, a second rollback removes the record.
  const removeRecord = async ({ site, beforeRestore }: Host): Promise<void> =>
    void (await rollBackRestore(site, { ...beforeRestore, wasRunning: false }))
  await awaitAll(hosts.map(removeRecord), { signal })
}

const POLL_INTERVAL_MS = 200

/**
 * Waits, up to a time limit, until each restarted member of the old cluster serves or has exited. A member
 * that does not serve is no failure: it may have been broken before the restore, and the next plan deals with
 * it.
 */
const waitForOldMembers = async (context: ApplyContext, started: readonly Host[]): Promise<void> => {
  const isSettled = async (host: Host): Promise<boolean> => {
    const { activeState, subState } = await readServiceState(host.site)
    if (activeState === 'activating') return subState.startsWith('auto-restart')
    if (activeState !== 'active') return true
    return (await servingHosts(context, [{ ...host, member: host.currentMember }])).length > 0
  }
  await pollEach(started, isSettled, {
    timeoutMs: timeToJoin(context),
    everyMs: POLL_INTERVAL_MS,
    signal: context.signal,
    onWaiting: (waiting) => context.activity.set(`waiting for ${namesOfHosts(waiting)} to serve`),
  })
}
