import { isPlainUrl } from '../../cluster/member.js'
import type { MemberPems } from '../../cluster/paths.js'
import type { MemberReadings } from '../../health/readings.js'
import type { Run } from '../run.js'
import type { RunnerTools } from '../runner-tools.js'
import type { HealthCollector } from './check.js'
import { clientCollector } from './client-collector.js'
import { metricsFromEndpoints } from './metrics-sources.js'
import { withMetrics } from './metrics.js'
import { latencyMeterAtEndpoints } from './read-latency.js'
import { withoutHostReadings } from './running-members.js'

/**
 * Returns the source of a health check's readings if the input `endpoints` is set: etcd's answers, and the
 * certificates, metrics and read latency at those URLs. It logs in to no host.
 */
export const endpointCollector = (
  run: Run,
  { etcdctl, clients, endpointCertificates }: RunnerTools,
): HealthCollector => {
  const endpoints = run.desired.endpoints.map((endpoint) => ({
    endpoint,
    name: '',
    client: clients.get(endpoint),
  }))
  const readingsFromCertificate = (pems: MemberPems, index: number): MemberReadings => ({
    ...withoutHostReadings('this needs a login to the hosts'),
    certificates:
      pems.certificate !== '' || isPlainUrl(endpoints[index]!.endpoint)
        ? { ok: true, value: pems }
        : { ok: false, reason: 'the TLS handshake failed' },
  })
  const probe = { endpoints, etcdctls: [etcdctl], mayLackPermissions: true, mayHaveOldEtcdctl: true }
  const collector = clientCollector(run, probe, {
    readDetails: async () => ({ members: (await endpointCertificates).map(readingsFromCertificate) }),
  })
  return {
    ...withMetrics(run, collector, { sources: metricsFromEndpoints(run) }),
    measureLatency: latencyMeterAtEndpoints(run),
  }
}
