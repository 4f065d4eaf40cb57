import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { gzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { type ClusterAnswers, ALARM_LIST_ERROR } from '../../src/cluster/status/answers.js'
import { DEFAULT_TIMEOUTS } from '../../src/etcd/api/vital-signs.js'
import type { SignalSource } from '../../src/health/readings.js'
import { uncheckedItems } from '../../src/health/verdict.js'
import type { HealthCollector } from '../../src/run/health/check.js'
import {
  metricsFromEndpoints,
  metricsFromProbe,
  type MetricsSource,
} from '../../src/run/health/metrics-sources.js'
import { withMetrics } from '../../src/run/health/metrics.js'
import type { Run } from '../../src/run/run.js'
import { failed, good, IDS, ok, unhealthy, withEndpoint, withStatus } from '../cluster/answers.fixture.js'
import { type Figures, metricsText, NOW } from './metrics.fixture.js'
import { verdictOn } from './readings.fixture.js'

/** The state of the third member. */
interface Scene {
  readonly first?: Figures
  /** What has changed at the second reading. */
  readonly later?: Figures
  readonly answers?: ClusterAnswers
  readonly from?: SignalSource
  readonly latencyMs?: number
  readonly kernelMs?: number
  readonly isUnreadable?: boolean
}

const runAt = (endpoints: readonly string[]) =>
  ({
    inputs: { secrets: {}, request: { certificates: { caPem: '' }, endpoints } },
    desired: { endpoints, health: { timeoutMs: 0 } },
  }) as unknown as Run

const check = async ({
  first,
  later,
  answers = good,
  from = 'hosts',
  latencyMs = 1,
  kernelMs,
  isUnreadable,
}: Scene) => {
  /** Those after the other details, which cost a round trip. */
  let rereads = 0
  const sources = IDS.map((id, index): MetricsSource => {
    const read = async (figures: Figures | undefined, agoMs: number) =>
      isUnreadable
        ? failed('no metrics')
        : ok({
            text: metricsText({ id, ...(index === 2 && figures) }),
            now: NOW,
            receivedAt: performance.now() - agoMs,
          })
    return {
      initialReading: () => read(first, 10_000),
      readAgain: () => {
        rereads++
        return read({ ...first, ...later }, 0)
      },
      roundTrips: async () => [kernelMs, kernelMs],
    }
  })
  const members = IDS.map(() => (from === 'hosts' ? { timeouts: DEFAULT_TIMEOUTS } : {}))
  const base: HealthCollector = {
    from,
    everyMs: 0,
    probe: async () => ({ answers }),
    readDetails: async () => {
      await new Promise(setImmediate)
      rereads = 0
      return { members }
    },
  }
  const run = runAt(from === 'endpoints' ? answers.endpoints.map(({ endpoint }) => endpoint) : [])
  const probed = verdictOn({ from }, answers)
  const details = await withMetrics(run, base, { sources }).readDetails({
    verdict: probed,
    passedFirstProbe: probed.healthy,
    readLatencies: Promise.resolve([{ latencyMs, latencyMethod: 'batch' }]),
  })
  const verdict = verdictOn({ from, raftMismatches: [], ...details }, answers)
  const found = verdict.findings
    .filter(({ kind }) => kind !== 'down')
    .map(({ severity, kind }) => `${severity} ${kind}`)
  return { verdict, found, rereads }
}

const DOWN = withEndpoint(2, (answers) => unhealthy(answers, 'context deadline exceeded'))
const LEARNER = withEndpoint(2, (answers) => ({
  ...unhealthy(answers, 'etcdserver: rpc not supported for learner'),
  status: answers.status.ok ? ok({ ...answers.status.value, isLearner: true }) : answers.status,
}))
const SLOW_PROBE = withEndpoint(2, ({ health, ...answers }) => ({
  ...answers,
  health: health.ok ? ok({ ...health.value, tookMs: 640 }) : health,
}))
const MONTH = 30 * 86_400

it.each<[string, Figures]>([
  ['an idle member', {}],
  ['a few pending proposals', { pending: 3 }],
  ['watches that clients have closed', { failedWatches: 5000 }],
  [
    'an old incident',
    {
      uptimeSeconds: MONTH,
      stalled: 50,
      slow: 500,
      failedProposals: 900,
      failedReads: 900,
      slowApplies: 900,
      leaders: 20,
    },
  ],
])('a health check does not watch the metrics, and finds no problem with %s', async (_, first) => {
  const { found, rereads, verdict } = await check({ first })
  expect([found, rereads, verdict.unchecked]).toEqual([[], 0, undefined])
})

it.each<[string, Scene, ...string[]]>([
  ['an earlier stall, and fast syncs now', { first: { stalled: 1 }, later: { fast: 22 } }],
  ['continuing slow syncs', { first: { slow: 40 }, later: { slow: 42 } }, 'warning slow-disk'],
  [
    'a backlog on a disk that has become slow',
    { first: { uptimeSeconds: MONTH, fast: 1e7, pending: 40 }, later: { slow: 12 } },
    'warning slow-disk',
  ],
  [
    'one stall on a member that is down',
    { answers: DOWN, first: { fast: 1e7 }, later: { stalled: 1 } },
    'error slow-disk',
  ],
  ['a sync that hangs', { answers: DOWN, later: { waitingReads: 1 } }, 'error slow-disk'],
  ['a sync that hangs, without root', { answers: DOWN, from: 'metrics' }, 'error slow-disk'],
  [
    'a follower that serves reads, but receives no entries',
    { answers: withEndpoint(2, (one) => unhealthy(one, ALARM_LIST_ERROR)), later: { waitingReads: 1 } },
    'error latency',
  ],
  ['reads that a learner rejects', { answers: LEARNER, later: { waitingReads: 1 } }],
  ['a member that no client reaches', { answers: DOWN }],
  ['reads that wait for a leader', { answers: DOWN, later: { waitingReads: 1, hasLeader: 0 } }],
  ['reads that wait for a defragmentation', { answers: DOWN, later: { waitingReads: 1, defragmenting: 1 } }],
  [
    'reads that wait for a peer',
    { answers: DOWN, later: { waitingReads: 1, peers: [] } },
    'warning peer-link',
  ],
  ['79 % of the descriptors', { first: { openFiles: 815 } }],
  [
    'many open file descriptors on a member that serves',
    { first: { openFiles: 880 } },
    'warning file-descriptors',
  ],
  ['exhausted file descriptors', { answers: DOWN, first: { openFiles: 901 } }, 'error file-descriptors'],
  [
    'exhausted file descriptors, without root',
    { from: 'metrics', first: { openFiles: 901 } },
    'error file-descriptors',
  ],
  ['failures that have ended', { first: { failedProposals: 500, failedReads: 500, slowApplies: 500 } }],
  [
    'failing proposals',
    { first: { failedProposals: 50 }, later: { failedProposals: 60 } },
    'warning failed-proposals',
  ],
  ['failing requests', { first: { failedReads: 50 }, later: { failedReads: 60 } }, 'warning failed-requests'],
  ['slow requests', { first: { slowApplies: 50 }, later: { slowApplies: 60 } }, 'warning slow-requests'],
  [
    'slow requests after a restart in an old cluster',
    {
      first: { commitIndex: 5e8, puts: 60, slowApplies: 50 },
      later: { commitIndex: 5e8 + 10, slowApplies: 60 },
    },
    'warning slow-requests',
  ],
  [
    'failing proposals after a restart in an old cluster',
    { first: { commitIndex: 5e8, failedProposals: 50 }, later: { failedProposals: 60 } },
    'warning failed-proposals',
  ],
  ['three leader changes', { first: { leaders: 4 } }, 'warning leader-changes'],
  ['one leader change during the check', { answers: DOWN, later: { leaders: 2 } }],
  ['a slow link', { first: { slowProbes: 9 }, kernelMs: 300 }, 'warning slow-link'],
  ['a link that has just become slow', { latencyMs: 300, kernelMs: 300 }, 'warning slow-link'],
  [
    'a slow link to a member whose reads were not timed',
    { answers: SLOW_PROBE, kernelMs: 300 },
    'warning slow-link',
  ],
  [
    'requests that wait for a slow link',
    { first: { slowApplies: 50 }, later: { slowApplies: 60 }, kernelMs: 300 },
    'warning slow-link',
  ],
  ['a link that is fast again', { first: { slowProbes: 9 }, kernelMs: 1 }],
  [
    'a missing peer link, checked through endpoints',
    { from: 'endpoints', first: { peers: [] } },
    'warning peer-link',
  ],
  [
    'a quota that only the metrics show',
    { answers: withStatus(2, { dbSizeQuota: undefined }), first: { quota: 21_000 } },
    'warning database-full',
  ],
  [
    'a load balancer that picks another member',
    { from: 'endpoints', first: { id: IDS[0]!, peers: IDS.slice(1) } },
  ],
  [
    'a load balancer that switches members',
    { from: 'endpoints', first: { pending: 40 }, later: { id: IDS[0]!, failedReads: 900 } },
  ],
])('the metrics rules give the expected findings for %s', async (_, scene, ...expected) =>
  expect((await check(scene)).found).toEqual(expected),
)

it.each<[string, Figures, string]>([
  ['idle', {}, 'not checked'],
  ['writing', { fast: 330 }, 'passed'],
])(
  'a health check does not warn about a disk that was slow earlier, while the member is %s',
  async (_, later, result) => {
    const { found, verdict } = await check({
      first: { uptimeSeconds: 60, fast: 300, slow: 40, stalled: 4 },
      later,
    })
    expect([found, verdict.rules.find(({ kind }) => kind === 'slow-disk')?.result]).toEqual([[], result])
  },
)

it('a health check does not evaluate long round trips without knowing the election timeout', async () => {
  const { found, verdict } = await check({ from: 'endpoints', first: { slowProbes: 9 } })
  expect(found).toEqual([])
  expect(uncheckedItems(verdict)).toEqual([
    'whether a restarted member could reach its peers (this needs a login to the hosts)',
    'network speed (the election timeout is unknown)',
  ])
})

it('a health check lists the rules that it could not check without metrics', async () => {
  const { verdict } = await check({ isUnreadable: true, answers: withStatus(2, { dbSizeQuota: undefined }) })
  expect(verdict.healthy).toBe(true)
  expect(verdict.unchecked?.map(({ kind }) => kind).sort()).toEqual([
    'database-full',
    'failed-proposals',
    'failed-requests',
    'file-descriptors',
    'leader-changes',
    'peer-link',
    'slow-disk',
    'slow-link',
    'slow-requests',
  ])
})

it('a health check reuses the metrics that its probe has downloaded', async () => {
  let downloads = 0
  const source = metricsFromProbe(async () => ({
    kind: 'answered',
    status: 200,
    body: metricsText({ leaders: ++downloads }),
  }))
  await source.get({ path: '/metrics', timeoutMs: 1000 })
  expect([await source.initialReading(), downloads]).toMatchObject([ok({ text: metricsText() }), 1])
})

it("reading an endpoint's metrics uses one connection and the member's clock, and rejects invalid replies", async () => {
  const proxy = gzipSync('etcd_server_has_leader 0')
  const bodies = [gzipSync(metricsText()), proxy, proxy.subarray(0, 15), gzipSync(Buffer.alloc(5e6))]
  const clients = new Set<unknown>()
  const server = createServer((request, response) => {
    clients.add(request.socket)
    response.writeHead(200, {
      'Content-Encoding': request.headers['accept-encoding'],
      Date: new Date(NOW * 1000).toUTCString(),
    })
    response.end(bodies.shift())
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const source = metricsFromEndpoints(
    runAt([`http://127.0.0.1:${(server.address() as AddressInfo).port}`]),
  )[0]!
  onTestFinished(() => {
    source.close?.()
    server.close()
  })
  expect(await source.initialReading()).toMatchObject(ok({ text: metricsText(), now: NOW }))
  for (const reason of ['not from an etcd member', 'unexpected end', 'more than'])
    expect(await source.readAgain()).toEqual({ ok: false, reason: expect.stringContaining(reason) })
  expect(clients.size).toBe(1)
})

it('a release that counts only some requests can warn about failed requests, but not pass', async () => {
  const answers = withStatus(2, { version: '3.6.5' })
  const resultOf = async (scene: Scene) =>
    (await check({ ...scene, answers })).verdict.rules.find(({ kind }) => kind === 'failed-requests')?.result
  expect(await resultOf({})).toBe('not checked')
  expect(await resultOf({ first: { failedReads: 50 }, later: { failedReads: 60 } })).toBe('warning')
})
