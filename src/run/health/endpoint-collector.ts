import type { MemberPems } from '../../cluster/places.js'
import type { MemberSignals } from '../../health/signals.js'
import type { Run } from '../run.js'
import type { RunnerTools } from '../runner-tools.js'
import type { Collector } from './check.js'
import { clientCollector } from './client-collector.js'
import { metricsFromEndpoints } from './metrics-sources.js'
import { withMetrics } from './metrics.js'
import { withoutHostSignals } from './running-members.js'

/** Returns the collector for `endpoints`, which logs in to no host. */
export const endpointCollector = (run: Run, { etcdctl, clients, served }: RunnerTools): Collector => {
  const endpoints = run.inputs.desired.endpoints.map((endpoint) => ({
    endpoint,
    name: '',
    client: clients.get(endpoint),
  }))
  const signalsOf = (value: MemberPems): MemberSignals => ({
    ...withoutHostSignals('this needs a login to the hosts'),
    certificates: { ok: true, value },
  })
  const collector = clientCollector(
    run,
    { endpoints, from: [etcdctl], mayLackRights: true },
    {
      details: async () => ({ members: (await served).map(signalsOf) }),
    },
  )
  return withMetrics(run, collector, { sources: metricsFromEndpoints(run) })
}
