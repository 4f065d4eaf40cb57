/** Observes a cluster again if it may only look broken because of an earlier run's unconfirmed change. */
import type { Observed } from '../../cluster/observed.js'
import { withLayouts } from '../../cluster/request.js'
import { planRun } from '../../plan/make-plan.js'
import { pause } from '../../time/abort.js'
import type { Observation } from '../observation.js'

const MAX_OBSERVATIONS = 4
const RETRY_MS = 2000

export const observeUntilUnblocked = async (observe: () => Promise<Observation>): Promise<Observation> => {
  const first = await observe()
  const { ci, signal, startedAt: now } = first.run
  return retryWhileBlocked(
    first,
    ({ run, observed }) => planRun(withLayouts(run.desired), observed, { now }).plan.kind === 'blocked',
    async () => {
      ci.info(
        'the change of an earlier run is unconfirmed, and the obstacle may be temporary: checking again',
      )
      await pause(RETRY_MS, signal)
      return observe()
    },
  )
}

/**
 * Repeats an observation a few times while it is blocked and an earlier run's change is unconfirmed. A member
 * that is restarting, or being rolled back, appears broken for a moment. Returns the last observation.
 */
export const retryWhileBlocked = async <T extends Pick<Observation, 'observed'>>(
  first: T,
  isBlocked: (observation: T) => boolean,
  again: () => Promise<T>,
): Promise<T> => {
  let last = first
  for (
    let attempts = 1;
    attempts < MAX_OBSERVATIONS && anyHostHasUnconfirmedChange(last.observed) && isBlocked(last);
    attempts++
  ) {
    last = await again()
  }
  return last
}

const anyHostHasUnconfirmedChange = ({ hosts }: Observed): boolean =>
  hosts.some(({ unconfirmed }) => unconfirmed)
