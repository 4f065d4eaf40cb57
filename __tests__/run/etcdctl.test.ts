import { describe, expect, it, vi } from 'vitest'
import * as hostEtcdctl from '../../src/host/etcdctl.js'
import * as clusterId from '../../src/observe/cluster-id.js'
import { runUsersEtcdctl } from '../../src/run/etcdctl.js'
import * as runnerTools from '../../src/run/runner-tools.js'
import { failed, ok, urlOf } from '../cluster/answers.fixture.js'
import * as w from '../plan/fixtures.js'
import { expecting, fakeCluster } from './operation.fixture.js'

describe.each([
  ['on a host', { members: w.members.slice(0, 1) }],
  ['on this machine', { members: [], endpoints: [urlOf(0)] }],
])('with expect-cluster-id, an etcdctl command %s', (_, target) => {
  it.each([
    ['runs if every endpoint is in that cluster', ['c1', 'c1'], ''],
    ['runs if the endpoints that answer are in it', ['', 'c1'], ''],
    ['does not run if one endpoint is in another cluster', ['c1', 'c2'], 'this is cluster c2'],
    ['does not run if no endpoint answers', ['', ''], 'the ID of the cluster cannot be checked'],
  ])('%s', async (_, ids, error) => {
    const run = fakeCluster(w.freshState).start({
      operation: 'status',
      ...target,
      ...expecting({ expectClusterId: 'c1' }),
    })
    const attach = vi.spyOn(hostEtcdctl, 'attachEtcdctl').mockResolvedValue(0)
    vi.spyOn(runnerTools, 'withRunnerTools').mockImplementation((_, work) => work({ attach } as never))
    const endpoints = [urlOf(0), urlOf(1)]
    vi.spyOn(clusterId, 'queryClusterId').mockImplementation(({ access }) => {
      const id = ids[endpoints.indexOf(access.endpoint)]
      return Promise.resolve(id ? ok({ clusterId: id }) : failed('no answer'))
    })
    const call = { args: ['del', 'a'], endpoints: endpoints.join() }
    const refusal = await runUsersEtcdctl(run, call, process).then(() => '', String)
    expect(refusal).toContain(error)
    expect(attach).toHaveBeenCalledTimes(error === '' ? 1 : 0)
  })
})
