/** The inputs that must fail a check of a cluster whose endpoints are healthy. */
import { describe, expect, it, vi } from 'vitest'
import type { Desired } from '../../src/cluster/desired.js'
import { Failure } from '../../src/failure.js'
import * as clusterId from '../../src/observe/cluster-id.js'
import * as clientFiles from '../../src/run/certificates/client-files.js'
import { issueCheckedCertificates } from '../../src/run/certificates/auth-reading.js'
import * as check from '../../src/run/health/check.js'
import * as endpointCollector from '../../src/run/health/endpoint-collector.js'
import { healthWithoutRoot } from '../../src/run/health/without-root.js'
import * as runnerTools from '../../src/run/runner-tools.js'
import type { HostSession } from '../../src/ssh/host-session.js'
import { member, urlOf, withMembers } from '../cluster/answers.fixture.js'
import * as w from '../plan/fixtures.js'
import { verdict } from '../report/samples.js'
import { DIVERGED, expecting, fakeCluster } from './operation.fixture.js'

describe('a health check from the hosts', () => {
  it.each<readonly [string, Partial<Desired>, string]>([
    ['another cluster answers', expecting({ expectClusterId: 'c0ffee' }), 'wrong cluster'],
    ['no snapshot is as recent as max-snapshot-age', { maxSnapshotAgeMs: 1000 }, 'has no recent snapshot'],
  ])('fails if %s', async (_, change, error) => {
    const cluster = fakeCluster(w.convergedState)
    await expect(cluster.perform({ operation: 'health', ...change })).rejects.toThrow(error)
  })

  it('fails if the member list has a member that is not in hosts', async () => {
    const cluster = fakeCluster(w.convergedState)
    cluster.answers = withMembers([0, 1, 2, 3].map(member))
    await expect(cluster.perform({ operation: 'health' })).rejects.toThrow('etcd-10.0.0.4')
  })

  it('fails if the members have different data', async () => {
    const cluster = fakeCluster(w.convergedState)
    cluster.compareData.mockResolvedValue(DIVERGED)
    await expect(cluster.perform({ operation: 'health' })).rejects.toThrow('each with its own copy')
  })

  it('fails on a warning only with fail-on: warning, and takes no lock', async () => {
    const cluster = fakeCluster(w.convergedState)
    const finding = { kind: 'slow-disk', severity: 'warning', members: [], cause: 'slow', next: '' } as const
    vi.spyOn(check, 'requireHealthy').mockImplementation(({ progress }) =>
      Promise.resolve(void (progress.verdict = verdict({ findings: [finding] }))),
    )
    await cluster.perform({ operation: 'health' })
    await expect(
      cluster.perform({ operation: 'health', ...expecting({ failsOnWarning: true }) }),
    ).rejects.toThrow('fail-on is set to warning')
    expect(cluster.everLocked.size).toBe(0)
  })
})

it('a health check through endpoints fails if its verdict does, and then issues no certificate', async () => {
  const cluster = fakeCluster(w.convergedState)
  vi.spyOn(runnerTools, 'withRunnerTools').mockImplementation((_, work) =>
    work({ endpointCertificates: [] } as never),
  )
  vi.spyOn(endpointCollector, 'endpointCollector').mockReturnValue({} as never)
  vi.spyOn(check, 'requireHealthy').mockRejectedValue(new Failure({ what: 'it is not healthy' }))
  const issue = vi.spyOn(clientFiles, 'issueClientCertificates')
  const done = cluster.perform({ operation: 'health', members: [], endpoints: [urlOf(0)] })
  await expect(done).rejects.toThrow('it is not healthy')
  expect(issue).not.toHaveBeenCalled()
})

it.each<readonly [string, Partial<Desired>]>([
  ['cannot answer expect-cluster-id', expecting({ expectClusterId: 'c1' })],
  ['cannot answer commit-probe', expecting({ commitProbe: 1 })],
  ['cannot answer max-snapshot-age', { maxSnapshotAgeMs: 1000 }],
  ['may mean a second cluster', { etcd: { ...w.desired.etcd, peerPort: 3380 } }],
  ['may mean a second cluster', { layout: { ...w.desired.layout, serviceName: 'events' } }],
])('a check without root refuses to skip a guard: %s (case %#)', async (why, change) => {
  const run = fakeCluster(w.convergedState).start({ operation: 'health', ...change })
  const sessions = w.names.map((name) => ({ member: name }) as HostSession)
  await expect(healthWithoutRoot(run, { sessions } as never)).rejects.toThrow(why)
})

it('a check without root fails if its verdict does', async () => {
  const run = fakeCluster(w.convergedState).start({ operation: 'health' })
  vi.spyOn(check, 'requireHealthy').mockRejectedValue(new Failure({ what: 'it is not healthy' }))
  const logins = { sessions: [], failures: new Map(), logIn: () => Promise.reject(new Error('no login')) }
  await expect(healthWithoutRoot(run, logins)).rejects.toThrow('it is not healthy')
})

it('diagnose refuses a cluster other than the expected one', async () => {
  const cluster = fakeCluster(w.convergedState)
  vi.spyOn(clusterId, 'readClusterId').mockResolvedValue('c2')
  const done = cluster.perform({ operation: 'diagnose', ...expecting({ expectClusterId: 'c1' }) })
  await expect(done).rejects.toThrow('a different cluster than expected')
})

describe('a client certificate without a CN', () => {
  const issueWith = (access: Parameters<typeof issueCheckedCertificates>[2]) => {
    const cluster = fakeCluster(w.convergedState)
    const clients = [{ name: 'app', folder: '/none', usesPassword: true as const }]
    const run = cluster.start({ operation: 'health', certificates: { ...w.desired.certificates, clients } })
    const issue = vi.spyOn(clientFiles, 'issueClientCertificates').mockResolvedValue()
    return { cluster, issue, done: issueCheckedCertificates(run, [], access) }
  }

  it("is not issued if it could act as the members' user at the gateway", async () => {
    const config = { member: 'a', acceptsCnLogin: true, etcdctlUser: '', plainAddresses: [], isNew: false }
    const users = [{ name: 'etcd', roles: ['root'] }]
    const { issue, done } = issueWith({
      authConfigs: [{ ...config, gatewayUser: 'etcd' }],
      currentAuth: { isOn: true, names: ['etcd'], users, roles: [], withOtherPair: [] } as never,
      willAuthBeOn: true,
      changes: [],
    })
    await expect(done).rejects.toThrow('cannot issue a client certificate')
    expect(issue).not.toHaveBeenCalled()
  })

  it("causes a warning if etcd's users cannot be read", async () => {
    const { cluster, done } = issueWith({ unread: 'no answer' })
    await done
    expect(cluster.lines).toEqual([expect.stringContaining('bypasses authentication')])
  })
})
