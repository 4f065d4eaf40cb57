/** @module-tag long */
import { expect, onTestFinished, test } from 'vitest'
import { runningCluster } from '../support/running-cluster.js'
import { countThroughApi, diagnosisOf, lastingCausesIn } from '../support/diagnosis.js'
import { startApiServer } from '../support/kube-apiserver.js'
import { callApi } from '../support/kubernetes-client.js'
import { e2eLab, newestIn } from '../support/lab.js'
import { memberGateway } from '../support/member-gateway.js'
import { findTool } from '../support/tools.js'

const tool = findTool('kube-apiserver')

const WIDGETS = {
  metadata: { name: 'widgets.example.com' },
  spec: {
    group: 'example.com',
    scope: 'Namespaced',
    names: { plural: 'widgets', kind: 'Widget' },
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } },
      },
    ],
  },
}

test.skipIf('missing' in tool)('diagnose shows the keys of a Kubernetes API server by resource', async () => {
  const cluster = await runningCluster(1, newestIn(await e2eLab()))
  const { addresses, client: tls } = cluster
  const api = await startApiServer('path' in tool ? tool.path : '', { addresses, tls })
  const { ask, close } = memberGateway(addresses[0]!, tls, { timeoutMs: 30_000 })
  onTestFinished(async () => {
    close()
    await api.stop()
    await cluster.leave()
  })
  const post = async (path: string, body: object) => (await callApi(api.target, 'POST', path, body)).status
  const create = async (resource: string, body: object) =>
    expect(await post(`/api/v1/namespaces/default/${resource}`, body)).toBe(201)
  const widget = (name: string) =>
    post('/apis/example.com/v1/namespaces/default/widgets', {
      apiVersion: 'example.com/v1',
      kind: 'Widget',
      metadata: { name },
      spec: 'w'.repeat(3000),
    })
  await post('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', WIDGETS)
  await create('serviceaccounts', { metadata: { name: 'default' } })
  await expect.poll(() => widget('first'), { timeout: 30_000 }).toBe(201)
  for (let n = 0; n < 30; n++) {
    const metadata = { name: `object-${n}` }
    await create('pods', { metadata, spec: { containers: [{ name: 'app', image: 'app' }] } })
    await create('events', { metadata, involvedObject: { namespace: 'default' }, message: 'e'.repeat(900) })
    await create('secrets', { metadata, stringData: { password: 'what-no-report-may-have' } })
    await widget(metadata.name)
  }

  const result = await cluster.go('', { operation: 'diagnose' })
  const diagnosis = diagnosisOf(result)
  expect(lastingCausesIn(diagnosis)).toEqual([])
  for (const resource of ['pods', 'events', 'secrets', 'clusterroles', 'example.com/widgets']) {
    const prefix = `/registry/${resource}/`
    expect(diagnosis.prefixes).toContainEqual(
      expect.objectContaining({ prefix, ...(await countThroughApi(ask, prefix)) }),
    )
  }
  expect(JSON.stringify([result.log, result.summary, result.report])).not.toContain('what-no-report-may-have')
})
