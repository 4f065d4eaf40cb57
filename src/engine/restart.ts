/** Restarts members, or reboots their hosts, with the files that they have. Nothing can be reverted here. */
import { REBOOTED_ENTRY, RESTARTED_ENTRY } from '../cluster/roll/history.js'
import { errorClause, Failure } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { formatDuration } from '../time/format.js'
import { checkBeforeOutage, DEFRAGMENT_RULES } from './defragment.js'
import { beginTurn, finishTurn } from './end-of-turn.js'
import {
  defineEngine,
  type Engine,
  oneByOneWithSameData,
  requireSameData,
  ROLL_RULES,
  waitForCluster,
} from './engine.js'
import type { ClusterView, RollResult, Verdict } from './port.js'
import { cancelledBefore, causeFacts, rollFailure, type Stop, thenRunAgain, wordsForTask } from './stop.js'
import { soakMember } from './turn-marker.js'
import { type Act, actBetweenGates, refuseDowntime } from './turns.js'
import { findMember } from './view.js'
import { whyUnhealthy } from './wait.js'
import {
  enterPhase,
  type EngineState,
  memberRequirements,
  type RollRules,
  steadyMemberCheck,
  successResult,
} from './work.js'

/** What these engines need beyond `ClusterDriver`. Every call may throw Failure. */
export interface RestartHosts {
  /** Checks after `before-member` whether the member is still to be restarted. Throws if it must not be. */
  isDue(member: string): Promise<boolean>
  /** Records on the host that the turn has begun, so that a later run can tell how far it got. */
  openTurn(member: string): Promise<void>
  /** Restarts a member that does not answer, and kills its process if that does not stop soon. */
  restartFrozen(member: string): Promise<void>
  /** Reboots the host, and waits until it is back and locked again, or `wake` is aborted. */
  reboot(member: string, wake: AbortSignal): Promise<void>
  /** Records that the turn is over. If services that ran before a reboot are down, reports that instead. */
  closeTurn(member: string): Promise<{ readonly why: string; readonly next: string } | undefined>
}

/** The rules of a roll, except that a restart repairs nothing: any unhealthy member blocks it. */
export const RESTART_RULES: RollRules = { ...ROLL_RULES, nextMember: DEFRAGMENT_RULES.nextMember }

/**
 * Returns `RESTART_RULES`, except that the members in `frozen` go first while they still do not answer. Any
 * other unhealthy member blocks that, because a frozen member may still vote.
 */
export const rulesToRevive = (frozen: readonly string[]): RollRules => ({
  ...RESTART_RULES,
  nextMember: (view, task, done, sick) => {
    const others = sick.filter(
      ({ member }) => !frozen.includes(member) || done.includes(member) || findMember(view, member)?.status,
    )
    return sick[0] && others.length === 0
      ? { kind: 'next', member: sick[0].member }
      : RESTART_RULES.nextMember(view, task, done, others)
  },
})

const callOrStop = async <T>(work: EngineState, stop: Stop, call: () => Promise<T>): Promise<T> => {
  work.cachedView = undefined
  try {
    return await call()
  } catch (cause) {
    if (work.signal.aborted && !stop.inHand) throw cancelledBefore(work, 'the next member was touched')
    const kinds = cause instanceof Failure ? cause.facts.kinds : undefined
    const cancelled = work.signal.aborted
    throw rollFailure(work, { ...stop, ...causeFacts(cause), ...(kinds && { kinds }), cancelled, cause })
  }
}

const restartAsItIs =
  (hosts: RestartHosts): Act =>
  async (work, { member, sick }, before) => {
    const { driver, task, signal } = work
    const { done } = wordsForTask(task)
    await callOrStop(work, { what: `${member} was not ${done}`, member, shown: true }, () =>
      hosts.openTurn(member),
    )
    const view = await checkBeforeOutage(work, member, before, sick)
    const isReboot = task.act === 'reboot'
    const what = isReboot ? 'the reboot of its host is not complete' : `${member} could not be restarted`
    enterPhase(work, member, isReboot ? 'reboot' : 'restart')
    await callOrStop(work, { what, member, inHand: true, shown: isReboot }, () =>
      isReboot
        ? hosts.reboot(member, signal).finally(() => driver.noteRestart(member))
        : sick.includes(member)
          ? hosts.restartFrozen(member).finally(() => driver.noteRestart(member))
          : driver.restart(member),
    )
    // A new boot may give etcd the PID that it had before.
    await requireHealthyAgain(work, member, isReboot ? undefined : findMember(view, member)?.mainPid)
    work.rolled.push(member)
    await driver
      .audit(member, isReboot ? REBOOTED_ENTRY : RESTARTED_ENTRY)
      .catch((error: unknown) =>
        driver.say(`${member}: could not write the audit line to its journal: ${errorClause(error)}`),
      )
  }

/** Waits until a member has stayed healthy in another process than `notPid`. Otherwise throws RollFailure. */
const requireHealthyAgain = async (work: EngineState, member: string, notPid?: number): Promise<void> => {
  const { policy, task } = work
  const check = steadyMemberCheck(work, { ...memberRequirements(work, member), notPid })
  const judge = (view: ClusterView, index: string | undefined): Verdict => {
    const verdict = check(view, index)
    // At a boot, etcd may exit until the host has its address, and systemd then tries again.
    const isRetried = task.act === 'reboot' && findMember(view, member)?.subState.startsWith('auto-restart')
    return !verdict.ok && isRetried ? { ...verdict, final: false } : verdict
  }
  const { verdict, view, cancelled } = await soakMember(work, member, { judge })
  const stop = { member, inHand: true, shown: true, cancelled }
  if (cancelled)
    throw rollFailure(work, {
      ...stop,
      what: `${describeAbort(work.signal)} before it was seen to be healthy again`,
    })
  if (verdict.ok) return
  const late = verdict.final ? '' : ` within ${formatDuration(policy.timeoutMs)} (health-timeout)`
  throw rollFailure(work, {
    ...stop,
    what: `${member} did not become healthy after its ${wordsForTask(task).act}${late}`,
    why: await whyUnhealthy(work, member, verdict.reason, view),
    state: 'this run changed none of its files, so it has nothing to roll back',
    next: 'check its journal; if its settings were edited, correct them on every host, and restart its service there; once it is healthy, run again',
    nextRun: {},
  })
}

/**
 * A unit that ran before and does not run now stops the run, because the same would happen on the next host.
 */
export const closeRestartTurn = async (
  work: EngineState,
  hosts: RestartHosts,
  member: string,
): Promise<void> => {
  enterPhase(work, member, 'other services')
  const stop = { what: 'its progress marker could not be written', member, shown: true }
  const down = await callOrStop(work, stop, () => hosts.closeTurn(member))
  if (down === undefined) return
  throw rollFailure(work, {
    ...stop,
    what: 'services that ran before the reboot are still down',
    why: down.why,
    ...thenRunAgain(down),
    kinds: ['service-down'],
  })
}

/**
 * Returns the engine that restarts members or, with the act `reboot`, their hosts: one at a time between
 * gates, never while they lead, and the leader last. Needs `RESTART_RULES`. Its result also has the members
 * that were not due after their `before-member`. It throws RollFailure.
 */
export const restartEngine = (hosts: RestartHosts): Engine<RollResult> =>
  defineEngine(async (work) => {
    const { act, done } = wordsForTask(work.task)
    refuseDowntime(work)
    await oneByOneWithSameData(work, `before the first ${act}`, async (turn) => {
      const { member } = turn
      await beginTurn(work, member)
      const stop = { what: `${member} was not ${done} after before-member`, member, shown: true }
      if (await callOrStop(work, stop, () => hosts.isDue(member)))
        await actBetweenGates(work, turn, restartAsItIs(hosts))
      else work.rolled.push(member)
      await finishTurn(work, member)
      await closeRestartTurn(work, hosts, member)
    })
    await waitForCluster(work, [], 'all members are done, but the cluster is not healthy', false)
    await requireSameData(work, `after the last ${act}`)
    return successResult(work)
  })
