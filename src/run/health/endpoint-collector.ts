import { isPlainUrl } from '../../cluster/member.js'
import type { MemberPems } from '../../cluster/paths.js'
import type { MemberSignals } from '../../health/signals.js'
import type { Run } from '../run.js'
import type { RunnerTools } from '../runner-tools.js'
import type { Collector } from './check.js'
import { clientCollector } from './client-collector.js'
import { metricsFromEndpoints } from './metrics-sources.js'
import { withMetrics } from './metrics.js'
import { readTimerAtEndpoints } from './read-latency.js'
import { withoutHostSignals } from './running-members.js'

/** Returns the collector for `endpoints`, which logs in to no host. */
export const endpointCollector = (run: Run, { etcdctl, clients, served }: RunnerTools): Collector => {
  const endpoints = run.inputs.desired.endpoints.map((endpoint) => ({
    endpoint,
    name: '',
    client: clients.get(endpoint),
  }))
  const signalsOf = (value: MemberPems, index: number): MemberSignals => ({
    ...withoutHostSignals('this needs a login to the hosts'),
    certificates:
      value.certificate !== '' || isPlainUrl(endpoints[index]!.endpoint)
        ? { ok: true, value }
        : { ok: false, reason: 'the TLS handshake failed' },
  })
  const collector = clientCollector(
    run,
    { endpoints, runners: [etcdctl], mayLackPermissions: true, mayHaveOldEtcdctl: true },
    {
      details: async () => ({ members: (await served).map(signalsOf) }),
    },
  )
  return {
    ...withMetrics(run, collector, { sources: metricsFromEndpoints(run) }),
    timeReads: readTimerAtEndpoints(run),
  }
}
