import { describe, expect, it } from 'vitest'
import { COLOURS, plainLog } from '../../src/ci/log.js'
import { shortSize } from '../../src/cluster/sizes.js'
import { NO_SESSION } from '../../src/health/metrics-port.js'
import type { StatusDetails } from '../../src/health/status.js'
import type { EndpointHealth, HealthVerdict } from '../../src/health/verdict.js'
import { reportDocument } from '../../src/report/json.js'
import type { Outcome } from '../../src/report/outcome.js'
import { statusLines } from '../../src/report/status-table.js'
import { endpoint, outcome, verdict } from './samples.js'

const GIB = 2 ** 30
const nameOf = (number: number): string => `etcd-192.168.1.${number}`
const up = (number: number, more: Partial<EndpointHealth> = {}): EndpointHealth =>
  endpoint(number, { dbSize: 20_480, dbSizeQuota: 8 * GIB, tookMs: 2.21, isLeader: number === 1, ...more })
const SILENT = { healthy: false, down: true, version: '', memberId: '', error: 'context deadline exceeded' }
const listed = (number: number, isLearner = false) => ({
  id: endpoint(number).memberId,
  name: nameOf(number),
  peerUrls: [],
  clientUrls: [endpoint(number).endpoint],
  isLearner,
})

const newest = { time: '2026-12-19T00:50:07Z', member: nameOf(2), path: '/b/a.db', size: 1, clusterId: 'c1' }
const ON_HOSTS: StatusDetails = {
  from: 'hosts',
  members: [1, 2, 3].map((number) => ({ of: nameOf(number), certificateDaysLeft: 364, quota: 2 * GIB })),
  snapshots: { dir: '/b', hosts: 3, hostsRead: 3, newest },
}

const checked = (seen: Partial<HealthVerdict>, readings = ON_HOSTS): Outcome =>
  outcome({
    operation: 'status',
    startedAt: '2026-12-19T02:55:10.000Z',
    verdict: verdict({ clusterId: 'c1', members: [], ...seen }),
    statusDetails: readings,
  })

/** Returns the table as text, and asserts that it fits into 80 columns. */
const shown = (result: Outcome): string => {
  const lines = statusLines(result).map((pieces) => pieces.map(({ text }) => text).join(''))
  expect(lines.filter((line) => line.length > 80 || line.endsWith(' '))).toEqual([])
  return lines.join('\n')
}

describe('the status table', () => {
  it('shows a healthy cluster, with the configured quota if etcd reports none', () => {
    const old = up(3, { version: '3.5.21', dbSizeQuota: undefined })
    expect(shown(checked({ endpoints: [up(1), up(2), old] }))).toMatchInlineSnapshot(`
      "
      MEMBER            HEALTH  ROLE      VERSION    SIZE / QUOTA  LATENCY   CERT
      etcd-192.168.1.1  ok      leader    3.6.14   20 KiB / 8 GiB   2.2 ms  364 d
      etcd-192.168.1.2  ok      follower  3.6.14   20 KiB / 8 GiB   2.2 ms  364 d
      etcd-192.168.1.3  ok      follower  3.5.21   20 KiB / 2 GiB   2.2 ms  364 d

      Cluster ID       c1
      Newest snapshot  2 h 5 min old (2026-12-19T00:50:07Z), on etcd-192.168.1.2
      "
    `)
  })

  it('distinguishes members that are down, without a quorum, alarmed, learners, or not in hosts', () => {
    const failing = { healthy: false, down: true, error: 'no leader' }
    const endpoints = [
      up(1, { healthy: false, error: 'Active Alarm(s): NOSPACE', dbSize: 8 * GIB }),
      up(2, SILENT),
      up(3, failing),
      up(4, { ...failing, isLearner: true }),
    ]
    const readings = { ...ON_HOSTS, snapshots: { dir: '/b', hosts: 4, hostsRead: 3, newest: null } }
    expect(shown(checked({ endpoints, members: [listed(5, true)] }, readings))).toMatchInlineSnapshot(`
      "
      MEMBER            HEALTH   ROLE      VERSION    SIZE / QUOTA  LATENCY   CERT
      etcd-192.168.1.1  alarm    leader    3.6.14    8 GiB / 8 GiB   2.2 ms  364 d
      etcd-192.168.1.2  down     -         -                     -        -  364 d
      etcd-192.168.1.3  failing  follower  3.6.14   20 KiB / 8 GiB        -  364 d
      etcd-192.168.1.4  joining  learner   3.6.14   20 KiB / 8 GiB        -      ?
      etcd-192.168.1.5  ?        learner   ?                     ?        ?      ?

      Cluster ID       c1
      Newest snapshot  none in /b; 1 host could not be read
      Unknown (?)      This run could not query etcd-192.168.1.5.
                       The certificate of etcd-192.168.1.4 could not be read.
      "
    `)
  })

  it('takes the name of a down endpoint from the member list, and explains what endpoints cannot show', () => {
    const endpoints = [
      up(1, { dbSizeQuota: undefined }),
      up(2, { ...SILENT, name: '' }),
      up(3, { version: '', endpoint: 'http://192.168.1.3:2379' }),
    ]
    const readings: StatusDetails = {
      from: 'endpoints',
      members: [{ of: up(1).endpoint, certificateDaysLeft: -1 }],
    }
    expect(shown(checked({ endpoints, members: [listed(2)] }, readings))).toMatchInlineSnapshot(`
      "
      MEMBER            HEALTH  ROLE    VERSION  SIZE / QUOTA  LATENCY     CERT
      etcd-192.168.1.1  ok      leader  3.6.14     20 KiB / ?   2.2 ms  expired
      etcd-192.168.1.2  down    -       -                   -        -        ?
      etcd-192.168.1.3  ok      ?       ?                   ?   2.2 ms   no TLS

      Cluster ID       c1
      Newest snapshot  ?
      Unknown (?)      etcd did not report the status of etcd-192.168.1.3.
                       The quota of etcd-192.168.1.1 could not be read: etcd reports
                         it since 3.6.
                       The certificate of etcd-192.168.1.2 could not be read.
                       Snapshots are on the hosts, which endpoints do not reach.
      "
    `)
  })

  it('shows the certificate of a member that serves TLS but advertises plain HTTP', () => {
    const endpoints = [1, 2].map((number) => up(number, { endpoint: `http://192.168.1.${number}:2379` }))
    const members = ON_HOSTS.members.map((one, at) => ({ ...one, servesTls: at === 0 }))
    expect(shown(checked({ endpoints }, { ...ON_HOSTS, members }))).toMatch(/ 364 d\n.* no TLS\n/)
  })

  it('groups the rules that were skipped for the same reason', () => {
    const reason = 'no metrics'
    const unchecked = ['disk speed', 'leader changes'].map((subject) => ({
      kind: subject,
      subject,
      reason,
      text: `${subject} (${reason})`,
    }))
    expect(shown(checked({ unchecked }))).toContain(
      'Not checked      disk speed; leader changes (no metrics)\n',
    )
  })

  it('shows a member as unknown, not down, if a check without root could not query it', () => {
    const seen: Partial<HealthVerdict> = {
      endpoints: [up(1), up(2, { ...SILENT, error: NO_SESSION })],
      clusterId: '',
      unchecked: [{ kind: 'data', text: 'whether the members hold the same data' }],
    }
    expect(shown(checked(seen, { from: 'metrics', members: [] }))).toMatchInlineSnapshot(`
      "
      MEMBER            HEALTH  ROLE    VERSION    SIZE / QUOTA  LATENCY  CERT
      etcd-192.168.1.1  ok      leader  3.6.14   20 KiB / 8 GiB   2.2 ms     ?
      etcd-192.168.1.2  ?       ?       ?                     ?        ?     ?

      Cluster ID       ?
      Newest snapshot  ?
      Unknown (?)      This run could not query etcd-192.168.1.2.
                       Certificates, snapshots and the cluster's ID need root.
      Not checked      whether the members hold the same data
      "
    `)
  })

  it.each([
    ['etcd-192.168.100.101', 1],
    ['etcd-01.eu-central-1.production.example.com', 2],
  ])('does not truncate the name %s, and uses a row of %i lines', (name, height) => {
    const lines = shown(checked({ endpoints: [up(1, { name, dbSize: GIB / 2, isLeader: false })] })).split(
      '\n',
    )
    expect(lines[2]).toContain(name)
    expect(lines[1 + height]?.indexOf('follower')).toBe(lines[1]?.indexOf('ROLE'))
  })

  it('is omitted for other operations, and for a check without a result', () => {
    expect(statusLines(outcome())).toEqual([])
    expect(statusLines({ ...checked({}), verdict: undefined })).toEqual([])
  })

  it('uses color only if the log supports it, and escapes control characters in names', () => {
    const row = statusLines(checked({ endpoints: [up(1, { ...SILENT, name: 'a\x1b[2J' })] }))[2]!
    const printed: string[] = []
    const settings = { print: (text: string) => void printed.push(text), redact: String, debugging: false }
    plainLog(settings).styled?.(row)
    plainLog({ ...settings, style: COLOURS }).styled?.(row)
    expect(printed[0]).not.toContain('\x1b')
    expect(printed[1]).toContain('a{U+001B}[2J \x1b[31m  down  \x1b[39m')
  })
})

it('the report contains the data of the status table', () => {
  expect(reportDocument(checked({ endpoints: [up(1)] })).status).toEqual({
    from: 'hosts',
    clusterId: 'c1',
    members: [
      {
        name: nameOf(1),
        health: 'ok',
        role: 'leader',
        version: up(1).version,
        dbSize: 20_480,
        quota: 8 * GIB,
        latencyMs: 2.21,
        hasCertificate: true,
        certificateDaysLeft: 364,
      },
    ],
    snapshots: ON_HOSTS.snapshots,
  })
})

it.each([
  ['reads', undefined, ' 1.5 ms'],
  ['batch', true, '<1.5 ms'],
  ['etcdctl', true, '<1.5 ms'],
  ['request', true, '<1.5 ms'],
] as const)('a latency measured by %s has isLatencyUpperBound %s', (latencyMethod, isUpperBound, cell) => {
  const result = checked({ endpoints: [up(1, { latencyMs: 1.5, latencyMethod })] })
  expect(reportDocument(result).status!.members[0]!.isLatencyUpperBound).toBe(isUpperBound)
  expect(shown(result)).toContain(cell)
})

it.each([
  [0, '0 B'],
  [20_480, '20 KiB'],
  [1023 * 1024, '1 MiB'],
  [1.5 * GIB, '1.5 GiB'],
  [999 * 2 ** 20, '999 MiB'],
])('shortSize formats %i bytes as %s', (bytes, text) => expect(shortSize(bytes)).toBe(text))
