import { diagnoseSlowness } from '../advice.js'
import { latencyOverhead } from '../latency.js'
import type { HealthRule } from '../rule.js'
import { describeEndpoint, type EndpointHealth } from '../verdict.js'

const describeLatency = ({ took, latencyMs, latencyMethod }: EndpointHealth): string => {
  if (latencyMethod === 'timeout') return took
  const overhead = latencyOverhead(latencyMethod)
  return `${latencyMs}ms ${overhead ? `including ${overhead}` : 'for a read (median)'}`
}

export const WITHIN_MAX_LATENCY: HealthRule = {
  kind: 'latency',
  title: 'Reads are within max-latency',
  applies: ({ expected }) => expected.maxLatencyMs !== undefined,
  evaluate: ({ members, expected: { maxLatencyMs = Infinity } }) =>
    members
      .filter(({ health }) => (health.latencyMs ?? 0) > maxLatencyMs)
      .map(({ name, health }) => ({
        kind: 'latency',
        severity: 'error',
        members: [name],
        cause: `${describeEndpoint(health)} took ${describeLatency(health)}, longer than the limit of ${maxLatencyMs}ms`,
        ...diagnoseSlowness(),
      })),
}
