/** A check without root or with `endpoints` can repair nothing, so its advice says which login to use. */
import { Failure, type Problem } from '../../failure.js'
import type { SignalSource } from '../../health/readings.js'
import type { HealthVerdict } from '../../health/verdict.js'

const REPAIR_LOGIN = {
  metrics: 'with the ssh-user and SSH key that you deploy with, because this login cannot become root',
  endpoints: 'with hosts and the SSH login that you deploy with, instead of endpoints',
}

/** Returns a note on that login, for the advice of warnings and for advice that has no exact command. */
export const rootLoginHints = ({ findings }: HealthVerdict, from: SignalSource): readonly string[] =>
  from === 'hosts' || findings.length === 0
    ? []
    : [`run any command or operation that repairs the cluster ${REPAIR_LOGIN[from]}`]

/** Changes the login in each step of a failure that advises a run other than a check. */
export const withRootLoginAdvice = (error: unknown, from: SignalSource = 'hosts'): unknown => {
  if (from === 'hosts' || !(error instanceof Failure)) return error
  const withLogin = <Step extends Problem>(step: Step): Step => {
    const { next, nextRun } = step
    const operation = nextRun?.set?.['operation'] ?? 'health'
    if (operation === 'health') return step
    return {
      ...step,
      next: `${next}; run the ${operation} operation ${REPAIR_LOGIN[from]}`,
      nextRun: { ...nextRun, set: { ...nextRun?.set, 'ssh-user': 'DEPLOY_USER' } },
    }
  }
  const { problems } = error.facts
  return new Failure({
    ...withLogin(error.facts),
    ...(problems && { problems: new Map([...problems].map(([text, step]) => [text, withLogin(step)])) }),
  })
}
