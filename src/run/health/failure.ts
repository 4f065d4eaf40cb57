import { CANNOT_BE_CHECKED } from '../../cluster/status/answers.js'
import { Failure, kindsOf, type NamedHost } from '../../failure.js'
import {
  isBlockedByAuthentication,
  distinctProblems,
  memberToBlame,
  hasOutdatedRaftConfig,
  healthNextStep,
} from '../../health/advice.js'
import { causeWithEvidence, findingMessage, isError } from '../../health/finding.js'
import { isDisruptedByRun, isDueToMaintenance } from '../../health/rules/maintenance.js'
import { describeEndpoint, type HealthVerdict, problemTexts } from '../../health/verdict.js'
import { count } from '../../text.js'
import { formatDuration } from '../../time/format.js'
import type { Run } from '../run.js'

export const unhealthyFailure = ({ desired }: Run, verdict: HealthVerdict, elapsedMs: number): Failure => {
  const { endpoints, problems, divergence } = verdict
  const serving = endpoints.filter(({ healthy }) => healthy).length
  const healthyCount = `${serving} of ${endpoints.length} endpoints ${serving === endpoints.length ? 'serve reads' : 'are healthy'}`
  const isIncomplete =
    serving === endpoints.length && problems.every(({ kind }) => kind === 'status' || kind === 'unread')
  const what = isIncomplete ? 'the health check is incomplete' : 'the cluster is not healthy'
  const hasOutdatedMembership = hasOutdatedRaftConfig(verdict)
  const hasWaited = desired.health.timeoutMs > 0 && elapsedMs >= desired.health.timeoutMs
  const causes = [
    // A warning is not among the problems, but can be their cause.
    ...verdict.findings
      .filter((one) => one.isRootCause && !isError(one))
      .map((one) => ({ text: causeWithEvidence(one), subject: one.subject })),
    ...distinctProblems(problems),
  ]
  const failure = new Failure({
    // Waiting fixes neither diverged data nor an outdated membership.
    what:
      divergence === undefined && !hasOutdatedMembership && hasWaited
        ? `${what} after ${formatDuration(desired.health.timeoutMs)} (health-timeout)`
        : what,
    why: causes.map(({ text }) => text).join('; '),
    causes,
    hosts: namedHosts(verdict),
    state:
      divergence !== undefined
        ? `${healthyCount}, each with its own copy: what a client reads depends on the member it asks`
        : hasOutdatedMembership
          ? `${healthyCount}; while members disagree on who votes, acknowledged writes can be lost`
          : healthyCount,
    ...healthNextStep(verdict, { queriedFrom: desired.endpoints.length > 0 ? 'runner' : 'hosts' }),
    kinds: kindsOf(problems),
    // Setting `member` adds its journal and the advice to start it.
    member: isDisruptedByRun(verdict) ? undefined : memberToBlame(verdict),
  })
  const [found, expected] = [verdict.clusterId, desired.health.expectClusterId]
  if (found && expected && found !== expected) {
    // Advice on repairs would be about a cluster that the user did not mean.
    const others = distinctProblems(problems.filter(({ kind }) => kind !== 'cluster'))
    return failure.withFacts({
      what: `wrong cluster: found ${found}, expected ${expected}`,
      why: problemTexts(others).join('; ') || undefined,
      causes: others,
      state: undefined,
      next: `check ${desired.endpoints.length > 0 ? 'endpoints' : 'hosts'}, or correct expect-cluster-id`,
    })
  }
  return isBlockedByAuthentication(verdict)
    ? failure.withFacts({ what: CANNOT_BE_CHECKED, state: 'it may still serve its own clients' })
    : failure
}

/** Returns both forms in which rules refer to each member: with and without its endpoint. */
const namedHosts = ({ endpoints }: HealthVerdict): readonly NamedHost[] =>
  endpoints.flatMap(({ name, endpoint }) => {
    const address = URL.canParse(endpoint) ? new URL(endpoint).hostname : ''
    return [describeEndpoint({ name, endpoint }), name]
      .filter(Boolean)
      .map((where) => ({ where, name, address }))
  })

/** Throws Failure if `fail-on` selects a warning that maintenance does not explain. */
export const enforceFailOn = ({ desired, progress }: Run): void => {
  const { failsOnWarning, failsOnKinds = [] } = desired.health
  const findings = (progress.verdict?.findings ?? []).filter(
    (one) => !isDueToMaintenance(one) && (failsOnWarning || failsOnKinds.includes(one.kind)),
  )
  if (findings.length === 0) return
  const kinds = [...new Set(findings.map(({ kind }) => kind))]
  throw new Failure({
    what: `the health check has ${count(findings.length, 'warning')}`,
    why: failsOnWarning ? 'fail-on is set to warning' : `fail-on covers ${kinds.join(', ')}`,
    state: 'every endpoint is healthy',
    each: findings.map(findingMessage),
    problems: new Map(
      findings.map((one) => [
        findingMessage(one),
        { what: causeWithEvidence(one), next: one.next, nextRun: one.nextRun },
      ]),
    ),
    kinds: kindsOf(findings),
  })
}
