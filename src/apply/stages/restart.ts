// The stages of `restart` and `reboot`. A turn is one member's part of the operation. A frozen member has a
// process that does not answer, and is restarted first. A process that is only suspended can be resumed.
import type { Observed } from '../../cluster/observed.js'
import type { RestartOperation } from '../../cluster/operations.js'
import { type ResolvedSettings, withLayouts } from '../../cluster/request.js'
import type { RolloutResult, RolloutTask } from '../../engine/driver.js'
import {
  requireServicesBack,
  restartEngine,
  type RestartDriver,
  rulesForFrozenMembers,
} from '../../engine/restart.js'
import { RolloutFailure } from '../../engine/rollout-failure.js'
import { Failure, kindsOf } from '../../failure.js'
import type { RunLock } from '../../host/lock.js'
import { finishRestart, deleteRestartMarker, beginRestart, thawService } from '../../host/restarts.js'
import { type AuditEntry, restartService } from '../../host/service.js'
import type { Site } from '../../host/site.js'
import { ofMember, renderMessage } from '../../message.js'
import { pendingEdits } from '../../plan/checks/edits.js'
import { restartObstacleFindings } from '../../plan/restart/start-obstacles.js'
import { adviceOnServicesDown, disabledServiceFindings } from '../../plan/restart/neighbours.js'
import type { Item, StageItems } from '../../plan/stage.js'
import {
  bootFactsOf,
  describeEdits,
  frozenMembersIn,
  hasOpenRestartTurn,
  unknownRebootNeedWarning,
} from '../../plan/stages/restart-turns.js'
import { hostOf } from '../../plan/state/hosts.js'
import { listUnits } from '../../plan/warnings/dependents.js'
import { hostsOfItems, onAllHosts, type VerifyingContext } from '../context.js'
import { withDependentUnitChecks } from '../dependents.js'
import { rebootAndWait } from '../reboot.js'
import { defragmentTask } from '../tasks.js'
import { finishTurns } from './finish-turns.js'

export interface RestartContext extends VerifyingContext {
  readonly operation: RestartOperation
  /** The locks that the run holds, on all hosts. */
  readonly locks: ReadonlySet<RunLock>
  /** The run, for the hosts' journals. */
  readonly caller: Omit<AuditEntry, 'what'>
  /** Locates and observes the members again, as for a plan. Throws Failure. */
  readonly observeAgain: () => Promise<{ readonly desired: ResolvedSettings; readonly observed: Observed }>
}

type RestartItem = StageItems['reboot']

/** Enough for a frozen leader to try a leadership transfer, which times out after 7 s by default. */
const FROZEN_STOP_SECONDS = 10

const restartTask = (context: RestartContext, items: readonly Item[]): RolloutTask => {
  // A restart needs the same task as a defragmentation, but in the plan's order.
  const { members, ...task } = defragmentTask(context, items)
  const position = ({ name }: { name: string }): number => items.findIndex(({ member }) => member === name)
  return { ...task, kind: context.operation, members: members.toSorted((a, b) => position(a) - position(b)) }
}

/**
 * Checks whether a member still needs its restart after `before-member`. The hook may have patched the host,
 * so the plan's checks of that host are repeated. Throws Failure if the member would not come back.
 */
const needsRestartAfterHook = async (
  context: RestartContext,
  { member, ifNeeded, edits: plannedEdits = [] }: RestartItem,
): Promise<boolean> => {
  if (context.desired.roll.beforeMember === '') return true
  const { desired, observed } = await context.observeAgain()
  const facts = bootFactsOf(observed, member)
  const { answer: needsReboot, reason } = facts.need ?? {}
  if (ifNeeded && needsReboot === 'unknown') context.warn(unknownRebootNeedWarning(facts))
  else if (ifNeeded) context.say(`${member}: needs ${needsReboot === 'yes' ? 'a' : 'no'} reboot: ${reason}`)
  if (ifNeeded && needsReboot !== 'yes') return false
  const obstacles = [
    ...restartObstacleFindings(withLayouts(desired), observed, member, new Date()),
    ...disabledServiceFindings(desired, hostOf(observed, { name: member }), facts),
  ]
  const desiredMember = desired.members.find(({ name }) => name === member)!
  // The restart also applies manual edits of etcd's settings, which the hook may have made since the plan.
  const newEdits = pendingEdits(withLayouts(desired), observed, desiredMember)
    .map(({ description }) => description)
    .filter((description) => !plannedEdits.includes(description))
  if (obstacles.length === 0 && newEdits.length > 0)
    context.say(renderMessage(describeEdits(member, newEdits)))
  if (obstacles.length === 0) return true
  throw new Failure({
    what: 'it would not come back',
    why: obstacles.map(({ problem }) => problem).join('; '),
    state: 'it runs as before, and after-member has not run for it',
    next: obstacles.map(({ next }) => next).join('; '),
    kinds: kindsOf(obstacles),
  })
}

/** Returns the engine's access to the hosts. Adds members that no longer need a restart to `skipped`. */
const createRestartDriver = (
  context: RestartContext,
  items: readonly RestartItem[],
  skipped: Set<string>,
): RestartDriver => {
  const { operation, desired, cleanupSites, activity } = context
  const siteOf = (name: string): Site => cleanupSites.find(({ member }) => member === name)!
  let bootId = ''
  return {
    needsRestart: async (member) => {
      const item = items.find((each) => each.member === member)!
      const isNeeded = await needsRestartAfterHook(context, item)
      if (!isNeeded) skipped.add(member)
      return isNeeded
    },
    markTurnBegun: async (member) => void (bootId = await beginRestart(siteOf(member), operation)),
    restartFrozen: (member) => restartService(siteOf(member), FROZEN_STOP_SECONDS),
    reboot: (member, signal) =>
      rebootAndWait(siteOf(member), {
        bootId,
        entry: { ...context.caller, what: 'rebooting' },
        locks: [...context.locks].filter(({ target }) => target === siteOf(member).target),
        timeoutMs: desired.reboot!.timeoutMs,
        signal,
        onWaiting: (reason) => activity.set(`${member}: rebooting its host: ${reason}`),
      }),
    markTurnEnded: async (member) => {
      // After a cancel there is no time to wait for services, so the next run ends the turn.
      if (skipped.has(member) || context.signal.aborted) return undefined
      const units = await finishRestart(siteOf(member), operation, desired.health.timeoutMs)
      // `ended` is the state of a unit that is not expected to run again after the reboot.
      const ended = units.flatMap(({ unit, state }) => (state === 'ended' ? unit : []))
      if (ended.length > 0)
        context.warn(ofMember(member, `no longer running after the reboot: ${listUnits(ended)}`))
      const down = units.flatMap(({ unit, state }) => (state === 'ended' ? [] : `${unit} is ${state}`))
      const next = adviceOnServicesDown(siteOf(member).layout.serviceName)
      return down.length > 0 ? { why: down.join(', '), next } : undefined
    },
  }
}

/** Finishes the turns of an earlier run, including the check of other services. Throws Failure. */
export const finishRestartTurns = (items: readonly Item[], context: RestartContext): Promise<void> =>
  finishTurns(items, context, async (engine, member) => {
    if (hasOpenRestartTurn(context.observed, member))
      await requireServicesBack(engine, createRestartDriver(context, [], new Set()), member)
  })

/** Restarts members, or reboots their hosts, one at a time between health checks. Throws Failure. */
export const restartInTurn = async (
  items: readonly RestartItem[],
  context: RestartContext,
): Promise<void> => {
  const skipped = new Set<string>()
  const engine = withDependentUnitChecks(context, restartEngine(createRestartDriver(context, items, skipped)))
  const record = (result: RolloutResult): void =>
    context.record.rollout({ ...result, rolled: result.rolled.filter((member) => !skipped.has(member)) })
  const rules = rulesForFrozenMembers(frozenMembersIn(items))
  try {
    record(await context.runEngine(restartTask(context, items), engine, rules))
  } catch (error) {
    if (error instanceof RolloutFailure) record(error.result)
    throw error
  }
}

/** Deletes the marker files of the members' turns. Throws Failure. */
export const forgetTurns = (items: readonly Item[], context: RestartContext): Promise<void> =>
  onAllHosts(
    hostsOfItems(context, items),
    'all members are done, and the cluster is healthy',
    ({ site }) => deleteRestartMarker(site, context.operation),
    context.signal,
  )

/** Resumes etcd processes that are suspended. Throws Failure. */
export const resumeSuspendedMembers = (items: readonly Item[], context: RestartContext): Promise<void> =>
  onAllHosts(
    hostsOfItems(context, items),
    'no member was restarted',
    async (host) => {
      await thawService(host.site)
      await context.audit(host, 'resumed its suspended process')
    },
    context.signal,
  )
