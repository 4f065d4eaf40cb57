/** @module-tag long */
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { type RunningCluster, runningCluster } from '../support/running-cluster.js'
import { type ApiServer, startApiServer } from '../support/kube-apiserver.js'
import { callApi, listObjects, startWatch } from '../support/kubernetes-client.js'
import { VERSION } from '../support/lab.js'
import { passed } from '../support/shape.js'
import { findTool } from '../support/tools.js'

const tool = findTool('kube-apiserver')

interface ApiObject {
  readonly metadata: { readonly uid: string }
  readonly data: { readonly value: string }
}

describe.skipIf('missing' in tool)('a running Kubernetes API server', () => {
  let cluster: RunningCluster
  let api: ApiServer
  let backup: Readonly<Record<string, string>>
  let saved: unknown

  const target = () => api.target
  const call = async (method: string, path: string, body?: object): Promise<ApiObject> => {
    const { status, text } = await callApi(api.target, method, `/api/v1/namespaces/default/${path}`, body)
    expect(status, text).toBeLessThan(300)
    return JSON.parse(text) as ApiObject
  }
  const object = (name: string, value: string) => ({ metadata: { name }, data: { value } })
  const identities = async () =>
    (await Promise.all(['configmaps/lost', 'secrets/lost'].map((path) => call('GET', path)))).map(
      ({ metadata, data }) => [metadata.uid, data],
    )
  const deleteBoth = () => Promise.all([call('DELETE', 'configmaps/lost'), call('DELETE', 'secrets/lost')])

  beforeAll(async () => {
    cluster = await runningCluster(3, VERSION)
    api = await startApiServer('path' in tool ? tool.path : '', {
      addresses: cluster.addresses,
      tls: cluster.client,
    })
    for (const name of ['lost', 'edited']) await call('POST', 'configmaps', object(name, 'saved'))
    await call('POST', 'secrets', object('lost', 'AP8KDQ=='))
    saved = await identities()
    backup = (await cluster.go('', { operation: 'backup' })).outputs
    await call('PUT', 'configmaps/edited', object('edited', 'newer'))
    await call('POST', 'configmaps', object('later', 'newer'))
  })
  afterAll(async () => {
    await api?.stop()
    await cluster?.leave()
  })

  test('gets deleted objects back from restore-keys with their UIDs, and its watches report them', async () => {
    await deleteBoth()
    const watch = await startWatch(target)
    const prefixes = '/registry/configmaps/default/\n/registry/secrets/default/'
    passed(await cluster.go('', { operation: 'restore', 'restore-from': 'latest', 'restore-keys': prefixes }))
    await watch.until('lost').finally(() => watch.stop())
    expect([watch.seen(), watch.lists()]).toEqual([['lost'], 0])
    expect(await identities()).toEqual(saved)
    expect((await call('GET', 'configmaps/edited')).data.value).toBe('newer')
    await call('PUT', 'configmaps/lost', { ...(await call('GET', 'configmaps/lost')), data: { value: 'x' } })
  })

  test("serves the snapshot's objects after a restore, at a higher resource version, and its watches get 410", async () => {
    await deleteBoth()
    const { version } = await listObjects(target)
    const watch = await startWatch(target)
    const result = await cluster.go('', {
      operation: 'restore',
      'restore-from': 'latest',
      confirm: backup['cluster-id']!,
    })
    passed(result)
    expect(result.log).toContain(
      '/registry/configmaps: the restore deletes 1 newer key, sets 1 key back to an older value, brings back 1 deleted key',
    )
    await expect.poll(() => watch.lists(), { timeout: 120_000 }).toBeGreaterThan(0)
    const after = await listObjects(target)
    expect(after.names).toEqual(['edited', 'lost'])
    expect(Number(after.version)).toBeGreaterThan(Number(version))
    await expect.poll(identities, { timeout: 120_000 }).toEqual(saved)
    expect((await call('GET', 'configmaps/edited')).data.value).toBe('saved')
    await call('POST', 'configmaps', object('next', 'x'))
    await watch.until('next').finally(() => watch.stop())
  })
})
