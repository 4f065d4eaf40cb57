import { expect, onTestFinished, test } from 'vitest'
import { clusterAtWork } from '../support/cluster-at-work.js'
import { reportOf } from '../support/findings.js'
import { VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'

test('actionable advice: a new service-name with a new port is refused, and the advice leads to both', async () => {
  const cluster = await clusterAtWork(1, VERSION, { 'allow-downtime': 'true' })
  onTestFinished(() => cluster.leave())
  passed(await cluster.go(VERSION, { 'peer-port': '2480' }))
  const both = { 'service-name': 'other', 'client-port': '2379', 'peer-port': '2580' }
  const set = { 'client-port': '2379', 'peer-port': '2480' }
  const refusal = await cluster.go(VERSION, both)
  expect(reportOf(refusal).failed?.advice, refusal.outputs['failure']).toEqual([{ set, isFirst: true }])
  expect(refusal.outputs['failure']).toContain('peer-port to 2480')
  passed(await cluster.go(VERSION, { ...both, ...set }))
  passed(await cluster.go(VERSION, both))
  expect(await cluster.lab.on(1, 'systemctl cat other')).toMatch(/--listen-peer-urls=\S+:2580 /)
}, 300_000)
