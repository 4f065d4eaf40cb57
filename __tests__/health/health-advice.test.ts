import { describe, expect, it } from 'vitest'
import {
  isBlockedByAuthentication,
  distinctProblems,
  healthAdvice,
  firstDownEndpoint,
} from '../../src/health/advice.js'
import type { HealthKind } from '../../src/health/kind.js'
import { problemKindOfError } from '../../src/health/rules/serving.js'
import type { EndpointHealth, HealthProblem, HealthVerdict } from '../../src/health/verdict.js'
import { verdictOn } from './readings.fixture.js'

const well: EndpointHealth = {
  endpoint: 'https://10.0.0.1:2379',
  name: 'etcd-1',
  memberId: 'a1',
  healthy: true,
  took: '2ms',
  tookMs: 2,
  isLeader: true,
  isLearner: false,
  version: '3.6.14',
  dbSize: 1,
  raftTerm: '2',
  raftIndex: '9',
  alarms: [],
  error: '',
  down: false,
}
const ill = (error: string, alarms: readonly string[] = []): EndpointHealth => ({
  ...well,
  name: 'etcd-2',
  healthy: false,
  error,
  alarms,
  down: alarms.length === 0,
})
const verdict = (kinds: readonly HealthKind[], ...endpoints: readonly EndpointHealth[]): HealthVerdict => ({
  healthy: false,
  endpoints,
  problems: kinds.map((kind) => ({ kind, text: 'x' })),
  clusterId: 'c1',
  leader: 'a1',
  version: '3.6.14',
  members: [],
  findings: [],
  rules: [],
})

const DOWN = 'context deadline exceeded'

describe('the advice for an unhealthy cluster', () => {
  const hosts = { queriedFrom: 'hosts' } as const
  const runner = { queriedFrom: 'runner' } as const
  it.each([
    [
      'points to systemctl status for a member that is down',
      verdict(['down'], well, ill(DOWN)),
      hosts,
      'check systemctl status',
    ],
    [
      'points to the member that is down, even if another has an alarm',
      verdict(['down'], ill('Active Alarm(s): NOSPACE', ['NOSPACE']), ill(DOWN)),
      hosts,
      'check systemctl status',
    ],
    [
      'points to ca-dir for a TLS error on the hosts',
      verdict(['tls'], ill(DOWN)),
      hosts,
      'certificates in ca-dir',
    ],
    [
      'points to client-cert for a TLS error on the runner',
      verdict(['tls'], ill(DOWN)),
      runner,
      'client-cert and client-key',
    ],
    [
      'points to client-cert if etcd closes the connection',
      verdict(['down', 'tls'], ill(DOWN)),
      runner,
      'client-cert and client-key',
    ],
    [
      'points to etcd-user if the cluster requires a password',
      {
        ...verdict([]),
        problems: [{ kind: 'authentication' as const, text: 'etcdserver: user name is empty' }],
      },
      hosts,
      'set etcd-user and etcd-password',
    ],
    [
      'suggests compaction for a full database',
      verdict(['alarm'], ill('Active Alarm(s): NOSPACE', ['NOSPACE'])),
      hosts,
      'compact to the revision',
    ],
    [
      'suggests snapshots first if the data differs',
      verdict(['alarm'], ill('Active Alarm(s): CORRUPT', ['CORRUPT'])),
      hosts,
      'take a snapshot of each of them first',
    ],
    [
      'suggests diagnose if the latency limit is exceeded',
      verdictOn({ expected: { members: undefined, clusterId: '', maxLatencyMs: 0 } }),
      hosts,
      'the diagnose operation',
    ],
  ])('%s', (_, given, context, says) => expect(healthAdvice(given, context)).toContain(says))

  it('does not point to the journal of a host that may be powered off', () => {
    const adviceOn = (...problems: readonly HealthProblem[]) =>
      healthAdvice({ ...verdict([], ill(DOWN)), problems }, hosts)
    const down = { kind: 'down', text: DOWN } as const
    const off = { ...down, symptom: 'host-unreachable' } as const
    expect(adviceOn(off)).toBe(
      'check that each host that could not run the check is powered on and reachable',
    )
    expect(adviceOn(off, down)).toBe(
      `${adviceOn(off)}; check systemctl status and journalctl of the other members named here`,
    )
  })

  it('picks the journal of a member that is down, not of one that only has an alarm', () => {
    const alarmed = ill('Active Alarm(s): NOSPACE', ['NOSPACE'])
    expect(firstDownEndpoint(verdict([], alarmed, well))).toBeUndefined()
    expect(firstDownEndpoint(verdict([], alarmed, { ...ill(DOWN), name: 'etcd-3' }))?.name).toBe('etcd-3')
  })
})

describe('a cluster that passes etcdctl endpoint health but denies all other requests', () => {
  const denied = ['etcd-1 did not return its status', 'the alarms could not be read'].map((what) => ({
    kind: 'authentication' as const,
    text: `${what}: etcdserver: user name not found`,
  }))
  const down = { kind: 'down', text: DOWN } as const

  it('has unknown health, unless it also has another problem', () => {
    expect(isBlockedByAuthentication({ ...verdict([], well), problems: denied })).toBe(true)
    expect(isBlockedByAuthentication({ ...verdict([], well, ill(DOWN)), problems: [...denied, down] })).toBe(
      false,
    )
    expect(isBlockedByAuthentication(verdict([], well))).toBe(false)
  })

  it('has its authentication error reported only once', () =>
    expect(distinctProblems([...denied, down, down])).toEqual([denied[0], down, down]))
})

describe('classifying an etcdctl error', () => {
  it.each([
    ['remote error: tls: unknown certificate authority', 'tls'],
    ['x509: certificate signed by unknown authority', 'tls'],
    ['context deadline exceeded (write tcp 10.0.0.1:2379: write: connection reset by peer)', 'tls'],
    ['etcdserver: user name not found', 'authentication'],
    ['etcdserver: permission denied', 'authentication'],
    ['open /etc/kubernetes/ssl/etcd-key.pem: permission denied', 'down'],
    ['context deadline exceeded', 'down'],
  ] as const)('tells whether "%s" is a TLS problem, an authentication problem or an outage', (said, kind) =>
    expect(problemKindOfError(said, 'down')).toBe(kind),
  )
})
