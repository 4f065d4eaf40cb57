/** Combines the attempts of a health check, so that the verdict also reports failures that have ended. */
import { groupBy } from '../cluster/group-by.js'
import { count } from '../text.js'
import { formatDuration } from '../time/format.js'
import { causeWithEvidence, type HealthFinding } from './finding.js'
import { rankFindings } from './ranking.js'
import type { EndpointHealth, HealthVerdict } from './verdict.js'

/** One attempt of a check. Its times are those of `performance.now()`. */
export interface Attempt {
  readonly from: number
  readonly to: number
  /** Empty if the attempt passed. */
  readonly errors: readonly HealthFinding[]
  readonly endpoints: readonly EndpointHealth[]
}

/** After a change, members may need this long to connect to each other and to elect a leader. */
const SETTLE_MS = 10_000

export const toAttempt = (from: number, to: number, { findings, endpoints }: HealthVerdict): Attempt => ({
  from,
  to,
  errors: findings.filter(({ severity }) => severity === 'error'),
  endpoints,
})

/**
 * Adds the results of all `attempts` to the verdict of the last attempt. `followsChange` is true if the run
 * has just changed the hosts, so that failures in the first seconds are expected.
 */
export const withAttempts = (
  verdict: HealthVerdict,
  attempts: readonly Attempt[],
  followsChange: boolean,
): HealthVerdict => {
  const failed = attempts.filter(({ errors }) => errors.length > 0)
  const began = attempts[0]!.from
  const waitedMs = failed.length === 0 ? 0 : failed.at(-1)!.to - began
  const endpoints = verdict.endpoints.map((endpoint, index) => {
    const reads = attempts.flatMap((attempt) => attempt.endpoints[index]?.slowestReadMs ?? [])
    return reads.length === 0 ? endpoint : { ...endpoint, slowestReadMs: Math.max(...reads) }
  })
  const combined = { ...verdict, endpoints, waitedMs }
  const isUnexpected = failed.some(({ from }) => !followsChange || from - began >= SETTLE_MS)
  if (!verdict.healthy || !isUnexpected) return combined
  return {
    ...combined,
    findings: rankFindings([recoveredFinding(failed, waitedMs), ...verdict.findings]),
    rules: [...verdict.rules, { kind: 'recovered', title: 'The first attempt passes', result: 'warning' }],
  }
}

const recoveredFinding = (failed: readonly Attempt[], waitedMs: number): HealthFinding => {
  const occurrences = failed.flatMap((attempt) => attempt.errors.map((error) => ({ attempt, error })))
  // Group by kind and members, because the figures in a problem's text change between attempts.
  const problems = groupBy(occurrences, ({ error }) => [error.kind, ...error.members].join()).map((group) => {
    const attempts = [...new Set(group.map(({ attempt }) => attempt))]
    const lastedMs = attempts.at(-1)!.to - attempts[0]!.from
    return `for ${formatDuration(lastedMs)}, ${causeWithEvidence(group[0].error)}`
  })
  return {
    kind: 'recovered',
    severity: 'warning',
    members: [...new Set(occurrences.flatMap(({ error }) => error.members))].sort(),
    cause: `the check failed for ${formatDuration(waitedMs)}, in ${count(failed.length, 'attempt')}, before it passed`,
    evidence: problems.join('; '),
    next: 'unless this was planned, check the journals of those members and their hosts for that time',
  }
}
