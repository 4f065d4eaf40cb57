// The gate that stops a run if a member has restarted by itself after its turn. The other gates see only the
// present, in which systemd has long since started such a member again.

import { crashAdvice, ROLL_BACK_SETTINGS, rollBackVersion } from '../cluster/roll/history.js'
import { RUN_AGAIN } from '../failure.js'
import { rollFailure, type Stop, wordsForTask } from './stop.js'
import { restartsMembers } from './view.js'
import type { EngineState } from './work.js'

interface Turn {
  readonly member: string
  readonly sick: readonly string[]
}

/** A member that was started while others were down may need further starts until the quorum is back. */
export const watchForCrashes = ({ task, crashWatch }: EngineState, { member, sick }: Turn): void => {
  if (restartsMembers(task) && sick.every((name) => name === member)) crashWatch.watch(member)
}

/**
 * Returns why a turn must not go ahead, if another member has crashed since its change. A repair takes down
 * nothing that runs, so it goes ahead unless it may complete a minor upgrade.
 */
export const crashStop = (
  work: EngineState,
  turn: Turn,
): (Pick<Stop, 'what' | 'blames' | 'kinds' | 'next' | 'nextRun'> & { readonly why: string }) | undefined => {
  const [member] = work.crashWatch.crashed
  if (member === undefined || (turn.sick.length > 0 && !work.task.minorUpgrade)) return undefined
  const { upgradesFrom, stagesSettings } = work.task
  const rollBack = upgradesFrom === undefined ? ROLL_BACK_SETTINGS : rollBackVersion(upgradesFrom)
  const change = upgradesFrom === undefined ? wordsForTask(work.task).act : 'upgrade'
  return {
    what: `${turn.member} was not touched`,
    why: `etcd on ${member} has crashed since its ${change}`,
    blames: member,
    kinds: ['crashed-since-change'],
    ...(upgradesFrom === undefined && !stagesSettings
      ? { next: `find the cause in the journal of ${member}, then ${RUN_AGAIN}`, nextRun: {} }
      : { next: crashAdvice(member, rollBack), nextRun: null }),
  }
}

/** Throws RollFailure if a member has crashed since its own change. */
export const requireNoCrash = (work: EngineState, turn: Turn): void => {
  const stop = crashStop(work, turn)
  if (stop) throw rollFailure(work, stop)
}
