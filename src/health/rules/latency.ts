import { slownessAdvice } from '../advice.js'
import { memberCause } from '../finding.js'
import { latencyOverhead } from '../latency.js'
import { memberRule } from '../rule.js'
import { unavailable, readingOf } from '../reading.js'
import { describeEndpoint, type EndpointHealth } from '../verdict.js'

const describeLatency = ({ latencyMs, latencyMethod }: EndpointHealth): string => {
  const overhead = latencyOverhead(latencyMethod)
  return `${latencyMs}ms ${overhead ? `including ${overhead}` : 'for a read (median)'}`
}

export const WITHIN_MAX_LATENCY = memberRule({
  kind: 'latency',
  title: 'Reads are within max-latency',
  subject: 'max-latency',
  reading: ({ health: { latencyMs, latencyMethod } }, { expected }) => {
    if (expected.maxLatencyMs === undefined) return undefined
    return latencyMs === undefined || latencyMethod === 'timeout'
      ? unavailable('no read was timed')
      : readingOf(latencyMs)
  },
  evaluate: (members, { expected: { maxLatencyMs = Infinity } }) =>
    members
      .filter(({ reading }) => reading > maxLatencyMs)
      .map(({ name, health }) => ({
        severity: 'error',
        members: [name],
        ...memberCause(
          describeEndpoint(health),
          `took ${describeLatency(health)}, longer than the limit of ${maxLatencyMs}ms`,
        ),
        ...slownessAdvice(),
      })),
})
