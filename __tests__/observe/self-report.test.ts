import { describe, expect, it } from 'vitest'
import { evaluateHealth } from '../../src/health/evaluate.js'
import { querySelfReport } from '../../src/observe/health/self-report.js'
import type { MetricsReply } from '../../src/observe/metrics-client.js'
import { expected } from '../cluster/answers.fixture.js'

/** The responses of a member's metrics port. Without `check`, its health check passes. */
interface Port {
  readonly id?: string
  readonly version?: string
  readonly leads?: boolean
  readonly hasLeader?: boolean
  readonly isLearner?: boolean
  readonly peers?: readonly string[]
  readonly metrics?: MetricsReply
  readonly check?: MetricsReply
}

const answered = (status: number, body: string): MetricsReply => ({ kind: 'answered', status, body })

const metricsOf = ({
  id,
  version = '3.6.14',
  leads,
  hasLeader = true,
  isLearner,
  peers = [],
}: Port): string =>
  [
    'etcd_mvcc_db_total_size_in_bytes 2.048e+07',
    ...peers.map((peer) => `etcd_network_active_peers{Local="${id}",Remote="${peer}"} 1`),
    '# HELP etcd_network_client_grpc_sent_bytes_total The total number of bytes sent to grpc clients.',
    `etcd_server_has_leader ${Number(hasLeader)}`,
    `etcd_server_id{server_id="${id}"} 1`,
    `etcd_server_is_leader ${Number(leads ?? 0)}`,
    `etcd_server_is_learner ${Number(isLearner ?? 0)}`,
    'etcd_server_quota_backend_bytes 8.589934592e+09',
    `etcd_server_version{server_version="${version}"} 1`,
    '',
  ].join('\n')

/**
 * Evaluates the members a, b and c, with a as the leader. Applies `all` first, then each member's changes.
 */
const evaluate = async (changes: readonly Port[], all: Port = {}) => {
  const paths = new Set<string>()
  const members = await Promise.all(
    ['a', 'b', 'c'].map(async (name, index) => {
      const port = { id: name, leads: index === 0, peers: ['a', 'b', 'c'], ...all, ...changes[index] }
      const answers = await querySelfReport(async ({ path }) => {
        paths.add(path)
        if (path === '/metrics') return port.metrics ?? answered(200, metricsOf(port))
        return port.check ?? answered(200, '{"health":"true","reason":""}')
      }, 1000)
      return { name, endpoint: `port of ${name}`, ...answers }
    }),
  )
  return { ...evaluateHealth({ from: 'metrics', metricsAnswers: members, expected }), paths: [...paths] }
}

describe('a cluster that is checked through its metrics ports', () => {
  it('is healthy with one leader, and includes the details of its members', async () => {
    const verdict = await evaluate([])
    expect(verdict).toMatchObject({
      healthy: true,
      leader: 'a',
      version: '3.6.14',
      paths: ['/metrics', '/health'],
    })
    expect(verdict.endpoints[1]).toMatchObject({ memberId: 'b', dbSize: 20_480_000, dbSizeQuota: 2 ** 33 })
  })

  const FAILED_READ = answered(503, '{"health":"false","reason":"RANGE ERROR:context deadline exceeded"}')
  it.each<[readonly Port[], string]>([
    [[{}, { metrics: { kind: 'not-listening' } }], 'b (port of b) is unhealthy: nothing listens there'],
    [[{}, { hasLeader: false }], 'b (port of b) is unhealthy: it sees no leader'],
    [[{}, { check: FAILED_READ }], 'b (port of b) is unhealthy: RANGE ERROR:context deadline exceeded'],
    [[{}, { check: answered(404, '') }], 'b (port of b) is unhealthy: HTTP 404'],
    [[{ check: { kind: 'failed', reason: 'no answer' } }], 'a (port of a) is unhealthy: no answer'],
    [
      [{ metrics: answered(200, 'node_load1 0.5\n') }],
      'a (port of a) is unhealthy: its answer (HTTP 200) is not the metrics of an etcd member',
    ],
    [[{}, { leads: true }], 'a and b each lead, so they may be of different clusters'],
    [[{ leads: false }], 'the leader is none of the members in hosts'],
    [[{}, { isLearner: true }], 'member b is a learner, not a voter'],
    [[{ peers: ['b', 'd'] }], 'the member d is connected to the others, but is not in hosts'],
    [[{ peers: [] }, { peers: [] }, { id: 'b', peers: [] }], 'b and c are the same member, b'],
    [
      [{ check: answered(503, '{"health":"false","reason":"ALARM NOSPACE"}') }],
      'the cluster has raised the alarm NOSPACE: its database has reached the quota and the cluster accepts no writes',
    ],
  ])('is unhealthy and reports the specific problem (case %#)', async (changes, text) =>
    expect(await evaluate(changes)).toMatchObject({ healthy: false, problems: [{ text }] }),
  )

  it.each<[string, Port, readonly string[]]>([
    ['3.4.37', { check: answered(200, 'ok') }, ['alarm']],
    ['3.4.23', { check: answered(404, '') }, ['quorum', 'alarm']],
  ])(
    'is never queried at /health on %s, and lists the checks that are skipped as a result',
    async (version, port, kinds) => {
      const verdict = await evaluate([], { version, ...port })
      expect(verdict).toMatchObject({ healthy: true, paths: ['/metrics', '/readyz'] })
      const always = ['data', 'raft', 'client-port', 'writes', 'cluster', 'members', 'members', 'settings']
      expect(verdict.unchecked?.map(({ kind }) => kind).sort()).toEqual([...kinds, ...always].sort())
    },
  )

  it.each([
    ['3.5.33', true],
    ['3.6.15', false],
  ])('lists learners as not checked on etcd %s: %s', async (version, isListed) => {
    const { unchecked = [] } = await evaluate([], { version })
    expect(unchecked.some(({ text }) => text.includes('learner'))).toBe(isListed)
  })
})
