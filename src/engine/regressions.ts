/** Finds regressions: errors that the health rules report after a member's restart, and did not before. */
import type { HealthBaseline } from '../cluster/roll/restarts.js'
import type { Answer, EndpointAnswers } from '../cluster/status/answers.js'
import { openClientPortAdvice } from '../cluster/status/client-port.js'
import { evaluateHealth } from '../health/evaluate.js'
import type { HealthFinding } from '../health/finding.js'
import type { HealthVerdict, Unchecked } from '../health/verdict.js'
import type { ClusterView, HostSample, MemberView } from './driver.js'

/** The state of the cluster, and the readings from the host of the member that is restarted. */
export interface HealthSample extends HostSample {
  readonly member: string
  readonly view: ClusterView
}

export interface HealthComparison {
  readonly regressions: readonly HealthFinding[]
  readonly unchecked: readonly Unchecked[]
}

const answerOr = <T>(value: T | undefined, reason: string): Answer<T> =>
  value === undefined ? { ok: false, reason } : { ok: true, value }

const toEndpointAnswers = ({ name, ready, status, reason }: MemberView): EndpointAnswers => {
  const endpoint = status?.endpoint ?? name
  const healthy = { endpoint, healthy: true, took: '', tookMs: undefined, error: '', cause: '' }
  const health = answerOr(ready ? healthy : undefined, reason || 'it serves no linearizable reads')
  return { endpoint, name, health, status: answerOr(status, reason) }
}

const evaluateSample = ({ member, view, readings }: HealthSample): HealthVerdict => {
  // A member that only its peers can reach gives no answers, which the rules would report as an error.
  const queried = view.members.filter(({ isReachedOnlyByPeers }) => !isReachedOnlyByPeers)
  const unanswered = 'no healthy member answered'
  return evaluateHealth({
    from: 'hosts',
    // Any restart may be part of an upgrade, and the cluster version follows only some seconds later.
    mayHaveChangedVersion: true,
    // The engine checks identities itself, because it knows which of them the run changes.
    expected: { members: undefined, maxLatencyMs: undefined, clusterId: '' },
    answers: {
      endpoints: queried.map(toEndpointAnswers),
      members: answerOr(
        view.memberList && { clusterId: '', memberId: '', members: view.memberList },
        unanswered,
      ),
      alarms: answerOr(view.alarms, unanswered),
    },
    members: queried.map(({ name }) => (name === member ? readings : {})),
  })
}

const errorFindings = ({ findings = [] }: HealthVerdict): readonly HealthFinding[] =>
  findings.filter(({ severity }) => severity === 'error')

const errorKeys = ({ kind, members }: HealthFinding): readonly string[] =>
  (members.length > 0 ? members : ['*']).map((name) => `${kind} ${name}`)

/**
 * Records the state before a restart. `knownErrors` has `KIND MEMBER` for each error, and a bare `KIND` for
 * each rule that cannot be evaluated, which excuses all errors of that kind. `openEndpoints` has the address
 * at which other hosts reach the client port, followed by the member's listeners.
 */
export const createBaseline = (sample: HealthSample): HealthBaseline => {
  const verdict = evaluateSample(sample)
  const { clientPort } = sample.readings
  // A rule that was skipped unexpectedly, because a read failed, excuses no later error.
  const unchecked = (verdict.unchecked ?? []).filter((rule) => !rule.isUnexpected).map(({ kind }) => kind)
  return {
    knownErrors: [...errorFindings(verdict).flatMap(errorKeys), ...unchecked],
    openEndpoints:
      clientPort?.ok && clientPort.value.isOpen
        ? [clientPort.value.address, ...(sample.listeners ?? [])]
        : [],
  }
}

export const uncheckedRules = (sample: HealthSample): readonly Unchecked[] =>
  evaluateSample(sample).unchecked ?? []

/** Returns the errors that `before` does not excuse. A client port that has closed counts as an error. */
export const compareWithBaseline = (before: HealthBaseline, after: HealthSample): HealthComparison => {
  const isNew = (error: HealthFinding): boolean =>
    !before.knownErrors.includes(error.kind) &&
    errorKeys(error).some((key) => !before.knownErrors.includes(key))
  const errors = errorFindings(evaluateSample(after)).filter(isNew)
  const port = compareClientPort(before, after)
  return {
    regressions: [...errors, ...(port.regressions ?? [])],
    unchecked: [...uncheckedRules(after), ...(port.unchecked ?? [])],
  }
}

const compareClientPort = (
  { openEndpoints: [oldAddress, ...oldListeners] }: HealthBaseline,
  { member, readings: { clientPort }, listeners = oldListeners }: HealthSample,
): Partial<HealthComparison> => {
  if (oldAddress === undefined || !clientPort?.ok || clientPort.value.isOpen) return {}
  const { address, evidence } = clientPort.value
  if (address !== oldAddress || oldListeners.some((listener) => !listeners.includes(listener))) {
    const text = `its address or port was changed, and other hosts do not reach ${address}`
    return { unchecked: [{ kind: 'client-port', text }] }
  }
  const cause = `other hosts could connect to its client port ${address} before, and now cannot`
  const next = openClientPortAdvice(address)
  return {
    regressions: [{ kind: 'client-port', severity: 'error', members: [member], cause, evidence, next }],
  }
}
