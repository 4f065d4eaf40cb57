import { expect, it } from 'vitest'
import { withLatency } from '../../src/health/latency.js'
import { commitLatencyLines } from '../../src/report/lines.js'
import { renderOutputs } from '../../src/report/outputs.js'
import { statusLines } from '../../src/report/status-table.js'
import { renderSummary } from '../../src/report/summary.js'
import { endpoint, outcome, unhealthyEndpoint, verdict } from './samples.js'

it('reports how each read latency was measured', () => {
  const endpoints = [
    withLatency(endpoint(1), { latencyMs: 0.4, latencyMethod: 'reads' }, 'etcdctl'),
    withLatency(endpoint(2), undefined, 'etcdctl'),
    withLatency({ ...unhealthyEndpoint(3, 'context deadline exceeded'), tookMs: 2000 }, undefined, 'etcdctl'),
  ]
  const checked = outcome({ verdict: verdict({ endpoints }), statusDetails: { from: 'hosts', members: [] } })
  const outputs = renderOutputs(checked)
  expect(Object.values(JSON.parse(outputs.latencies) as object)).toEqual([0.4, 2.5, 2000])
  expect(JSON.parse(outputs.endpoints)).toMatchObject([
    { latencyMethod: 'reads', tookMs: 1.5 },
    { latencyMethod: 'etcdctl' },
    { latencyMethod: 'timeout' },
  ])
  expect(renderSummary(checked)).toMatch(
    /\| 0\.4 ms \|\n.*\| ≤ 2\.5 ms \|\n.*\| failed after 2\.0 s \|\n\nThe latency of etcd-192.168.1.2 includes etcdctl/,
  )
  const table = statusLines(checked)
    .flat()
    .map(({ text }) => text)
  expect(table.join('')).toMatch(/ 0\.4 ms.*<2\.5 ms.*Upper bound/)
})

it('marks a commit latency that is only an upper bound wherever it appears', () => {
  const figures = { p50: 3, p99: 9, max: 12, isUpperBound: true }
  const checked = outcome({ commitLatencies: [{ endpoint: 'e', ...figures }] })
  expect(JSON.parse(renderOutputs(checked)['commit-latencies'])).toEqual({ e: figures })
  expect(renderSummary(checked)).toContain('| e | ≤ 3.0 | ≤ 9.0 | ≤ 12.0 |\n\nFigures with ≤ include')
  expect(commitLatencyLines(checked.commitLatencies)[0]).toContain('commits in at most 3.0 ms')
})
