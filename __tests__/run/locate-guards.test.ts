/** The search for members must not mistake another cluster, or its data, for the requested one. */
import { describe, expect, it, vi } from 'vitest'
import type { OldData } from '../../src/cluster/data/old-data.js'
import type { Operation } from '../../src/cluster/operations.js'
import type { EtcdCandidate } from '../../src/cluster/observed-host.js'
import { withLayouts } from '../../src/cluster/request.js'
import * as finder from '../../src/host/find-etcds.js'
import * as oldData from '../../src/observe/old-data.js'
import * as query from '../../src/observe/query.js'
import { observeAdopted } from '../../src/run/locate/adopted.js'
import { findMembers } from '../../src/run/locate/for-queries.js'
import { findOldData } from '../../src/run/locate/old-data.js'
import * as search from '../../src/run/locate/search.js'
import * as units from '../../src/run/locate/units.js'
import { withSessions } from '../../src/run/sessions.js'
import { failed, member, ok } from '../cluster/answers.fixture.js'
import * as w from '../plan/fixtures.js'
import { etcdOf, fakeCluster } from './operation.fixture.js'

const RUNNING = { process: { pid: 7 }, program: 'etcd', dataDir: '/d', hasHostNetwork: true } as never

const hostsWith = (etcdsOn: (name: string) => readonly EtcdCandidate[]) => {
  const cluster = fakeCluster(w.freshState)
  vi.spyOn(finder, 'findEtcds').mockImplementation((session) => Promise.resolve(etcdsOn(session.member)))
  return cluster
}

it('a deploy does not guess between two existing clusters', async () => {
  const cluster = hostsWith((name) => [etcdOf(name, 'main', '/d', 4380), etcdOf(name, 'calico', '/e', 3380)])
  const run = cluster.start()
  await expect(
    withSessions(run, (sessions) =>
      observeAdopted({ ...run, desired: withLayouts(run.desired) }, sessions, {}),
    ),
  ).rejects.toThrow('several etcd clusters')
})

it('a deploy does not take hosts for blank if their etcd advertises only host names', async () => {
  const argv = [
    'etcd',
    '--initial-advertise-peer-urls=https://a.test:2380',
    '--advertise-client-urls=https://a.test:2379',
  ]
  const run = hostsWith((name) => [{ ...etcdOf(name, 'etcd', '/d'), argv, running: RUNNING }]).start()
  await expect(
    withSessions(run, (sessions) =>
      observeAdopted({ ...run, desired: withLayouts(run.desired) }, sessions, {}),
    ),
  ).rejects.toThrow('no etcd on the hosts matches the inputs')
})

it("a deploy does not adopt Kubernetes' events cluster unless the inputs select it", async () => {
  const run = hostsWith((name) => [etcdOf(name, 'etcd-events', '/e', 4380)]).start()
  const service = vi.spyOn(finder, 'readService')
  expect(
    await withSessions(run, (sessions) =>
      observeAdopted({ ...run, desired: withLayouts(run.desired) }, sessions, {}),
    ),
  ).toBeUndefined()
  expect(service).not.toHaveBeenCalled()
})

describe('the search for an existing cluster', () => {
  const find = (
    operation: Operation,
    listed: readonly number[] | undefined,
    withoutTools?: string,
    firstList?: readonly number[],
  ) => {
    const cluster = hostsWith((name) => [{ ...etcdOf(name, 'etcd', '/d'), running: RUNNING }])
    cluster.findMembers.mockRestore()
    vi.spyOn(units, 'readUnits').mockResolvedValue(w.names.map(() => ({ unit: '', missing: [] })))
    vi.spyOn(search, 'discoverMember').mockImplementation((_run, session) => {
      const toolkit =
        session.member === withoutTools ? 'it has no etcdctl' : { programs: { etcdctl: 'etcdctl' } }
      return Promise.resolve({
        owner: 'etcd.service',
        serviceName: 'etcd',
        process: {},
        toolsOrReason: toolkit,
      } as never)
    })
    vi.spyOn(query, 'runAndParse').mockResolvedValue(
      listed ? ok({ members: listed.map(member) }) : failed('no answer'),
    )
    if (firstList) vi.mocked(query.runAndParse).mockResolvedValueOnce(ok({ members: firstList.map(member) }))
    const run = cluster.start({ operation })
    return withSessions(run, async (sessions) => (await findMembers(run, sessions)).sites.length)
  }

  it.each([
    ['has a member that is not in hosts', [0, 1, 2, 3], 'the member list does not match hosts'],
    ['lacks one of the hosts', [0, 1], 'the member list does not match hosts'],
    ['cannot be read', undefined, 'no member returned the member list'],
  ])('fails if the member list %s', async (_, listed, error) => {
    await expect(find('defrag', listed)).rejects.toThrow(error)
  })

  it.each(['health', 'status', 'diagnose'] as const)(
    'leaves a wrong member list to the rules of %s',
    async (operation) => {
      expect(await find(operation, [0, 1, 2, 3], undefined, [0])).toBe(3)
    },
  )

  it('names the member whose list lacks the others, and does not advise removing them from hosts', async () => {
    await expect(find('backup', [0, 1, 2], undefined, [0])).rejects.toMatchObject({
      facts: {
        each: [1, 2].map(() =>
          expect.stringMatching(/^according to 10\.0\.0\.1, .* is not in the member list$/),
        ),
        nextRun: { set: { operation: 'health' } },
      },
    })
  })

  it.each(['defrag', 'restart', 'reboot'] as const)(
    'needs etcdctl on every host for %s',
    async (operation) => {
      await expect(find(operation, [0, 1, 2], w.names[2])).rejects.toThrow('it has no etcdctl')
    },
  )

  it('needs etcdctl on only one host for a backup', async () => {
    expect(await find('backup', [0, 1, 2], w.names[2])).toBe(3)
  })
})

describe('the old data that a backup may delete', () => {
  const listWith = (etcdsOn: (name: string) => readonly EtcdCandidate[]) => {
    const run = hostsWith(etcdsOn).start({ operation: 'backup' })
    const paths = ['/d/member.removed-c1-20260101T000000Z', '/e/member.removed-c2-20260101T000000Z']
    vi.spyOn(oldData, 'listOldData').mockResolvedValue(paths.map((path) => ({ path }) as OldData))
    return withSessions(run, (sessions) => findOldData(run, sessions.slice(0, 1)))
  }

  it("excludes what is in another etcd's directory, and on hosts that were not read", async () => {
    const listing = await listWith((name) => [etcdOf(name, 'etcd', '/d'), etcdOf(name, 'events', '/e', 3380)])
    expect(listing.found.map(({ isShared }) => isShared)).toEqual([undefined, true])
    expect([listing.services, listing.unread]).toEqual([{ [w.names[0]!]: 'etcd' }, w.names.slice(1)])
  })

  it('excludes a service that the run has not locked', async () => {
    expect((await listWith((name) => [etcdOf(name, 'main', '/d')])).services).toEqual({})
  })
})
