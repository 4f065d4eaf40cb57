/** Evaluates a health check as a whole, so that its last attempt does not erase what the others saw. */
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
  /** Empty if it passed. */
  readonly errors: readonly HealthFinding[]
  readonly endpoints: readonly EndpointHealth[]
}

/** After a change, members may need this long to connect to each other and to elect a leader. */
const SETTLE_MS = 10_000

export const attemptOf = (from: number, to: number, { findings, endpoints }: HealthVerdict): Attempt => ({
  from,
  to,
  errors: findings.filter(({ severity }) => severity === 'error'),
  endpoints,
})

/**
 * Adds what all `attempts` saw to the verdict on the last one. `followsChange` is true if the run has just
 * changed the hosts, so that failures in the first seconds are expected.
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
  const whole = { ...verdict, endpoints, waitedMs }
  const isUnexpected = failed.some(({ from }) => !followsChange || from - began >= SETTLE_MS)
  if (!verdict.healthy || !isUnexpected) return whole
  return {
    ...whole,
    findings: rankFindings([recoveredFinding(failed, waitedMs), ...verdict.findings]),
    rules: [...verdict.rules, { kind: 'recovered', title: 'The first attempt passes', result: 'warning' }],
  }
}

const recoveredFinding = (failed: readonly Attempt[], waitedMs: number): HealthFinding => {
  const sightings = failed.flatMap((attempt) => attempt.errors.map((error) => ({ attempt, error })))
  // The text of a problem has figures that change between attempts.
  const problems = groupBy(sightings, ({ error }) => [error.kind, ...error.members].join()).map((seen) => {
    const attempts = [...new Set(seen.map(({ attempt }) => attempt))]
    const lastedMs = attempts.at(-1)!.to - attempts[0]!.from
    return `for ${formatDuration(lastedMs)}, ${causeWithEvidence(seen[0].error)}`
  })
  return {
    kind: 'recovered',
    severity: 'warning',
    members: [...new Set(sightings.flatMap(({ error }) => error.members))].sort(),
    cause: `the check failed for ${formatDuration(waitedMs)}, in ${count(failed.length, 'attempt')}, before it passed`,
    evidence: problems.join('; '),
    next: 'unless this was planned, check the journals of those members and their hosts for that time',
  }
}
