import { DIAGNOSE_SLOWNESS } from '../advice.js'
import type { HealthRule } from '../rule.js'
import { describeEndpoint } from '../verdict.js'

export const WITHIN_MAX_LATENCY: HealthRule = {
  kind: 'latency',
  title: 'Reads are within max-latency',
  applies: ({ expected }) => expected.maxLatencyMs !== undefined,
  evaluate: ({ members, expected: { maxLatencyMs = Infinity } }) =>
    members
      .filter(({ health }) => (health.tookMs ?? 0) > maxLatencyMs)
      .map(({ name, health }) => ({
        kind: 'latency',
        severity: 'error',
        members: [name],
        cause: `${describeEndpoint(health)} took ${health.took}, longer than the limit of ${maxLatencyMs}ms`,
        next: DIAGNOSE_SLOWNESS,
      })),
}
