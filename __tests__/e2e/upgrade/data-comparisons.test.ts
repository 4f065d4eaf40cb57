import { expect, onTestFinished, test } from 'vitest'
import { mirrorDigests } from '../../../lab/lab.js'
import type { ReportDocument } from '../../../src/report/json.js'
import { putMany } from '../support/fill.js'
import { VERSION } from '../support/lab.js'
import { memberGateway, metricsOf } from '../support/member-gateway.js'
import { runningCluster } from '../support/running-cluster.js'
import { passed } from '../support/shape.js'

/** Too much for the comparison of a routine check. */
const [KEYS, VALUE] = [15_000, 'x'.repeat(1900)]

test('an upgrade reads all keys once for its snapshot and once after the restarts', async () => {
  const cluster = await runningCluster(3, '3.5.16')
  onTestFinished(cluster.leave)
  const { ask, close } = memberGateway(cluster.addresses[0]!, cluster.client, { timeoutMs: 60_000 })
  await putMany(ask, KEYS, (number) => `/objects/${number}`, VALUE).finally(close)

  // The members that are held back keep their counters.
  const inputs = { 'stop-after': '1', 'archive-sha256': mirrorDigests(cluster.lab) }
  const result = await cluster.go(VERSION, inputs)
  passed(result)
  const { roll, snapshot } = result.report as ReportDocument
  const onlyCompared = cluster.hosts.find(
    (host) => ![...roll!.rolled, snapshot!.member].includes(cluster.name(host)),
  )!
  const metrics = await metricsOf(cluster.addresses[onlyCompared - 1]!, cluster.client)
  const sentBytes = Number(/^etcd_network_client_grpc_sent_bytes_total (\S+)$/m.exec(metrics)![1])
  expect(sentBytes / (KEYS * VALUE.length)).toBeCloseTo(2, 0)
})
