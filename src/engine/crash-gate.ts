// Stops a rollout if a member has crashed since its turn (its part of the rollout). The other health checks
// see only the current state, so they miss a crash after which systemd has already restarted etcd.

import { crashAdvice, ROLL_BACK_SETTINGS, rollBackVersion } from '../cluster/roll/history.js'
import { RUN_AGAIN } from '../failure.js'
import { rolloutFailure, type StopReason, wordingFor } from './rollout-failure.js'
import { restartsMembers } from './view.js'
import type { EngineState } from './state.js'

interface Turn {
  readonly member: string
  readonly unhealthy: readonly string[]
}

/** Counts the member's crashes from now on, unless others are down: without a quorum, starts may fail. */
export const watchForCrashes = ({ task, crashWatch }: EngineState, { member, unhealthy }: Turn): void => {
  if (restartsMembers(task) && unhealthy.every((name) => name === member)) crashWatch.watch(member)
}

/**
 * Returns the reason to stop before this turn if another member has crashed since its change. A repair stops
 * no healthy member, so it may continue unless it is part of a minor upgrade.
 */
export const findCrashBlocker = (
  engine: EngineState,
  turn: Turn,
):
  | (Pick<StopReason, 'what' | 'blamedMember' | 'kinds' | 'next' | 'nextRun'> & { readonly why: string })
  | undefined => {
  const [member] = engine.crashWatch.crashed
  if (member === undefined || (turn.unhealthy.length > 0 && !engine.task.minorUpgrade)) return undefined
  const { upgradesFrom, hasStagedSettings } = engine.task
  const rollbackAdvice = upgradesFrom === undefined ? ROLL_BACK_SETTINGS : rollBackVersion(upgradesFrom)
  const change = upgradesFrom === undefined ? wordingFor(engine.task).noun : 'upgrade'
  return {
    what: `${turn.member} was not touched`,
    why: `etcd on ${member} has crashed since its ${change}`,
    blamedMember: member,
    kinds: ['crashed-since-change'],
    ...(upgradesFrom === undefined && !hasStagedSettings
      ? { next: `find the cause in the journal of ${member}, then ${RUN_AGAIN}`, nextRun: {} }
      : { next: crashAdvice(member, rollbackAdvice), nextRun: null }),
  }
}

/** Throws RolloutFailure if a member has crashed since its own change. */
export const requireNoCrash = (engine: EngineState, turn: Turn): void => {
  const stop = findCrashBlocker(engine, turn)
  if (stop) throw rolloutFailure(engine, stop)
}
