// Restarts members, or reboots their hosts, one at a time. No file changes, so there is nothing to roll back.
// A turn is one member's part: the user's `before-member` hook, the restart, a soak (a time for which the
// member must stay healthy), and the `after-member` hook.
import { REBOOTED_ENTRY, RESTARTED_ENTRY } from '../cluster/roll/history.js'
import { errorClause, Failure } from '../failure.js'
import { describeAbort } from '../time/abort.js'
import { checkBeforeOutage, DEFRAGMENT_RULES } from './defragment.js'
import { beginTurn, finishTurn } from './end-of-turn.js'
import {
  defineEngine,
  type Engine,
  compareDataThenTakeTurns,
  requireSameData,
  DEFAULT_RULES,
  waitForCluster,
} from './engine.js'
import type { ClusterView, RolloutResult, Verdict } from './driver.js'
import {
  cancelledBefore,
  causeFacts,
  rolloutFailure,
  type StopReason,
  thenRunAgain,
  wordingFor,
} from './rollout-failure.js'
import { soakMember } from './turn-marker.js'
import { type MemberChange, changeBetweenHooks, refuseDowntime } from './turns.js'
import { findMember } from './view.js'
import { describeTimeLimit, whyUnhealthy } from './wait.js'
import {
  enterPhase,
  type EngineState,
  memberRequirements,
  type RolloutRules,
  steadyMemberCheck,
  successResult,
} from './state.js'

/** The operations on hosts that a restart needs beyond `ClusterDriver`. Every call may throw Failure. */
export interface RestartDriver {
  /** Checks after `before-member` whether the member still needs its restart. Throws if that is unsafe. */
  needsRestart(member: string): Promise<boolean>
  /** Records on the host that the turn has begun, so that a later run can tell how far it got. */
  markTurnBegun(member: string): Promise<void>
  /** Restarts a member that does not answer, and kills its process if that does not stop soon. */
  restartFrozen(member: string): Promise<void>
  /** Reboots the host, and waits until it is back and locked again, or `wake` is aborted. */
  reboot(member: string, wake: AbortSignal): Promise<void>
  /** Records that the turn is over. If services that ran before a reboot are down, reports that instead. */
  markTurnEnded(member: string): Promise<{ readonly why: string; readonly next: string } | undefined>
}

/** The rules of a rolling restart, except that any unhealthy member blocks, as in a defragmentation. */
export const RESTART_RULES: RolloutRules = { ...DEFAULT_RULES, nextMember: DEFRAGMENT_RULES.nextMember }

/**
 * Returns `RESTART_RULES`, except that `frozen` members, whose process runs but does not answer, go first
 * while they stay so. Any other unhealthy member blocks their restart, because a frozen one may still vote.
 */
export const rulesForFrozenMembers = (frozen: readonly string[]): RolloutRules => ({
  ...RESTART_RULES,
  nextMember: (view, task, done, unhealthy) => {
    const blockers = unhealthy.filter(
      ({ member }) => !frozen.includes(member) || done.includes(member) || findMember(view, member)?.status,
    )
    return unhealthy[0] && blockers.length === 0
      ? { kind: 'next', member: unhealthy[0].member }
      : RESTART_RULES.nextMember(view, task, done, blockers)
  },
})

/** Runs `call`. If it throws, ends the rollout with a RolloutFailure that has the message in `stop`. */
const callOrFail = async <T>(engine: EngineState, stop: StopReason, call: () => Promise<T>): Promise<T> => {
  engine.cachedView = undefined
  try {
    return await call()
  } catch (cause) {
    if (engine.signal.aborted && !stop.wasTouched)
      throw cancelledBefore(engine, 'the next member was touched')
    const kinds = cause instanceof Failure ? cause.facts.kinds : undefined
    const cancelled = engine.signal.aborted
    throw rolloutFailure(engine, { ...stop, ...causeFacts(cause), ...(kinds && { kinds }), cancelled, cause })
  }
}

const restartOrReboot =
  (hosts: RestartDriver): MemberChange =>
  async (engine, { member, unhealthy }, before) => {
    const { driver, task, signal } = engine
    const { pastTense } = wordingFor(task)
    await callOrFail(engine, { what: `${member} was not ${pastTense}`, member, skipJournal: true }, () =>
      hosts.markTurnBegun(member),
    )
    const view = await checkBeforeOutage(engine, member, before, unhealthy)
    const isReboot = task.kind === 'reboot'
    const what = isReboot ? 'the reboot of its host is not complete' : `${member} could not be restarted`
    enterPhase(engine, member, isReboot ? 'reboot' : 'restart')
    await callOrFail(engine, { what, member, wasTouched: true, skipJournal: isReboot }, () =>
      isReboot
        ? hosts.reboot(member, signal).finally(() => driver.rememberRestart(member))
        : unhealthy.includes(member)
          ? hosts.restartFrozen(member).finally(() => driver.rememberRestart(member))
          : driver.restart(member),
    )
    // A new boot may give etcd the PID that it had before.
    await requireHealthyAgain(engine, member, isReboot ? undefined : findMember(view, member)?.mainPid)
    engine.finishedMembers.push(member)
    await driver
      .audit(member, isReboot ? REBOOTED_ENTRY : RESTARTED_ENTRY)
      .catch((error: unknown) =>
        driver.say(`${member}: could not write the audit line to its journal: ${errorClause(error)}`),
      )
  }

/** Waits until a member has stayed healthy with a PID other than `oldPid`. Throws RolloutFailure. */
const requireHealthyAgain = async (engine: EngineState, member: string, oldPid?: number): Promise<void> => {
  const { task } = engine
  const checkSteady = steadyMemberCheck(engine, { ...memberRequirements(engine, member), oldPid })
  const check = (view: ClusterView, leaderIndex: string | undefined): Verdict => {
    const verdict = checkSteady(view, leaderIndex)
    // At a boot, etcd may exit until the host has its address. systemd tries again, so the wait goes on.
    const isRetried = task.kind === 'reboot' && findMember(view, member)?.subState.startsWith('auto-restart')
    return !verdict.ok && isRetried ? { ...verdict, isPermanent: false } : verdict
  }
  const { verdict, view, cancelled } = await soakMember(engine, member, { check })
  const facts = { member, wasTouched: true, skipJournal: true, cancelled }
  if (cancelled) {
    const what = `${describeAbort(engine.signal)} before it was seen to be healthy again`
    throw rolloutFailure(engine, { ...facts, what })
  }
  if (verdict.ok) return
  const timeLimit = verdict.isPermanent ? '' : ` within ${describeTimeLimit(engine)}`
  throw rolloutFailure(engine, {
    ...facts,
    what: `${member} did not become healthy after its ${wordingFor(task).noun}${timeLimit}`,
    why: await whyUnhealthy(engine, member, verdict.reason, view),
    state: 'this run changed none of its files, so it has nothing to roll back',
    next: 'check its journal; if its settings were edited, correct them on every host, and restart its service there; once it is healthy, run again',
    nextRun: {},
  })
}

/**
 * Marks the restart as ended on the host, once the services that ran before are back. A service that stays
 * down fails the run, because the same would happen on the next host.
 */
export const requireServicesBack = async (
  engine: EngineState,
  hosts: RestartDriver,
  member: string,
): Promise<void> => {
  enterPhase(engine, member, 'other services')
  const facts = { what: 'its progress marker could not be written', member, skipJournal: true }
  const down = await callOrFail(engine, facts, () => hosts.markTurnEnded(member))
  if (down === undefined) return
  throw rolloutFailure(engine, {
    ...facts,
    what: 'services that ran before the reboot are still down',
    why: down.why,
    ...thenRunAgain(down),
    kinds: ['service-down'],
  })
}

/**
 * Returns the engine that restarts members or, for a `reboot` task, their hosts: one at a time between health
 * checks, never while they lead, and the leader last. Needs `RESTART_RULES`. The result also lists the
 * members that no longer needed a restart after `before-member`. The engine throws RolloutFailure.
 */
export const restartEngine = (hosts: RestartDriver): Engine<RolloutResult> =>
  defineEngine(async (engine) => {
    const { noun, pastTense } = wordingFor(engine.task)
    refuseDowntime(engine)
    await compareDataThenTakeTurns(engine, `before the first ${noun}`, async (turn) => {
      const { member } = turn
      await beginTurn(engine, member)
      const facts = { what: `${member} was not ${pastTense} after before-member`, member, skipJournal: true }
      if (await callOrFail(engine, facts, () => hosts.needsRestart(member)))
        await changeBetweenHooks(engine, turn, restartOrReboot(hosts))
      else engine.finishedMembers.push(member)
      await finishTurn(engine, member)
      await requireServicesBack(engine, hosts, member)
    })
    // `false`: no soak, because each member has had one.
    await waitForCluster(engine, [], 'all members are done, but the cluster is not healthy', false)
    await requireSameData(engine, `after the last ${noun}`)
    return successResult(engine)
  })
