import type { HealthKind } from '../../src/health/kind.js'
import type { EndpointHealth, HealthVerdict } from '../../src/health/verdict.js'
import { aboutMembers, type BlockedPlan, type ReadyPlan } from '../../src/plan/plan.js'
import type { Outcome } from '../../src/report/outcome.js'

export const endpoint = (number: number, more: Partial<EndpointHealth> = {}): EndpointHealth => ({
  endpoint: `https://192.168.1.${number}:2379`,
  name: `etcd-192.168.1.${number}`,
  memberId: `8e9e05c52164694${number}`,
  healthy: true,
  took: `${number}.5ms`,
  tookMs: number + 0.5,
  isLeader: number === 1,
  isLearner: false,
  version: '3.6.14',
  dbSize: 20480,
  raftTerm: '2',
  raftIndex: '18446744073709551615',
  alarms: [],
  error: '',
  down: false,
  ...more,
})

export const unhealthyEndpoint = (number: number, error: string): EndpointHealth =>
  endpoint(number, {
    healthy: false,
    took: '',
    tookMs: undefined,
    version: '',
    memberId: '',
    error,
    down: true,
  })

export const verdict = (more: Partial<HealthVerdict> = {}): HealthVerdict => ({
  healthy: true,
  endpoints: [endpoint(1), endpoint(2), endpoint(3)],
  problems: [],
  findings: [],
  rules: [],
  clusterId: 'cdf818194e3a8c32',
  leader: '8e9e05c521646941',
  version: '3.6.14',
  members: [
    {
      id: '8e9e05c521646941',
      name: 'etcd-192.168.1.1',
      peerUrls: ['https://192.168.1.1:2380'],
      clientUrls: [],
      isLearner: false,
    },
  ],
  ...more,
})

export const bootstrapPlan: ReadyPlan = {
  kind: 'ready',
  summary: 'bootstrap 1 member with etcd 3.6.14',
  stages: [
    {
      kind: 'prepare',
      items: [{ act: 'write-unit', member: 'etcd-192.168.1.1', reason: 'there is none' }],
    },
    { kind: 'bootstrap', items: [{ member: 'etcd-192.168.1.1', reason: 'all at once' }] },
    { kind: 'guard', items: [{ member: 'etcd-192.168.1.1', reason: 'its unit asks for its log' }] },
  ],
  units: [],
}

export const rollPlan: ReadyPlan = {
  kind: 'ready',
  summary: 'change cluster abc: restart 1 of 3 members',
  stages: [
    { kind: 'certificates', items: [{ member: 'm2', reason: 'expires in 3 days' }] },
    { kind: 'staging', items: [{ member: 'm1', parts: ['unit'], reason: 'unit' }] },
    {
      kind: 'roll',
      items: [{ member: 'm1', parts: ['unit'], reason: 'its unit differs: Restart: no -> always' }],
    },
    { kind: 'verify', items: ['m1', 'm2', 'm3'].map((member) => ({ member, reason: 'all is healthy' })) },
  ],
  units: [],
  clusterId: 'abc',
  quorum: { voters: 3, quorum: 2, tolerance: 1, note: '3 voters, 1 down at a time, quorum 2 held' },
  files: [
    {
      member: 'm1',
      path: '/etc/systemd/system/etcd.service',
      before: 'aa',
      after: 'bb',
      diff: [' [Service]', '-Restart=no', '+Restart=always', ' ```'],
    },
  ],
  notes: ['clients with a certificate from CN=old are refused'],
}

export const blockedPlan: BlockedPlan = {
  kind: 'blocked',
  summary: 'existing cluster differs from what is asked',
  differences: [
    {
      member: 'etcd-192.168.1.1',
      aspect: 'release',
      fixedBy: 'impossible',
      detail: 'runs 3.5.16, expected 3.6.14',
    },
  ],
  findings: [
    {
      kind: 'no-systemd',
      about: aboutMembers('etcd-192.168.1.2'),
      problem: 'no systemd',
      next: 'choose another host',
    },
  ],
}

export const outcome = (more: Partial<Outcome> = {}): Outcome => ({
  operation: 'deploy',
  healthy: true,
  changed: false,
  verdict: verdict(),
  timings: [
    { label: 'observe', from: 0, ms: 120, ok: true },
    { label: 'health', from: 120, ms: 1880, ok: true },
  ],
  commitLatencies: [],
  warnings: [],
  startedAt: '2026-08-20T10:00:00.000Z',
  ...more,
})

export const problemsOfKind = (kind: HealthKind, texts: readonly string[]) =>
  texts.map((text) => ({ kind, text }))
