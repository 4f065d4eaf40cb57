/** Faults whose symptoms suggest another cause, and with it a useless or harmful next step. */
import { describe, expect, it } from 'vitest'
import type { ClusterAnswers } from '../../src/cluster/status/answers.js'
import { alarmWarnings, healthAdvice } from '../../src/health/advice.js'
import { findingMessage } from '../../src/health/finding.js'
import { clusterStatus } from '../../src/health/status.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import { parseHostReadings } from '../../src/observe/health/host-readings.js'
import type { Outcome } from '../../src/report/outcome.js'
import { renderMetrics } from '../../src/report/prometheus.js'
import {
  CLUSTER,
  expected,
  good,
  IDS,
  member,
  nameOf,
  ok,
  unhealthy,
  urlOf,
  withEndpoint,
  withMembers,
  withStatus,
} from '../cluster/answers.fixture.js'
import { metricsAfter } from './metrics.fixture.js'
import { verdictOn } from './readings.fixture.js'

const MIB = 1024 ** 2
const TIMEOUT = 'context deadline exceeded'

const found = ({ findings }: HealthVerdict) =>
  findings.map(({ kind, members }) => [kind, ...members].join(' '))
const adviceFor = (verdict: HealthVerdict) => healthAdvice(verdict, { queriedFrom: 'hosts' })

describe('the alarm NOSPACE', () => {
  const verdictWith = (dbSize: number) =>
    verdictOn(
      { members: [{}, {}, metricsAfter({})] },
      {
        ...withStatus(2, { dbSize, dbSizeInUse: 0.6 * dbSize, dbSizeQuota: 4 * MIB }),
        alarms: ok([{ memberId: IDS[2]!, alarm: 'NOSPACE' }]),
      },
    )

  it('is blamed on a smaller quota, and no advice deletes the history', () => {
    const verdict = verdictWith(12 * MIB)
    expect(found(verdict)).toEqual([`alarm ${nameOf(2)}`, `free-pages ${nameOf(2)}`])
    expect(findingMessage(verdict.findings[0]!)).toMatchInlineSnapshot(
      `"member etcd-10.0.0.3 has raised the alarm NOSPACE: its database has reached the quota and the cluster accepts no writes (the quota is 4 MiB on etcd-10.0.0.3, but 8 GiB on another member): give every member the same quota, which deletes nothing: stop the clients that write, run etcdctl alarm disarm and deploy with --quota-backend-bytes=8589934592 in etcd-args"`,
    )
    const texts = [adviceFor(verdict), ...alarmWarnings(verdict, ''), ...verdict.findings.map(findingMessage)]
    expect(texts.join()).not.toContain('recover-space')
  })

  it('gets the usual advice if the data would also fill the largest quota', () =>
    expect(adviceFor(verdictWith(8000 * MIB))).toContain('recover-space'))
})

describe('a member that has started a cluster of its own', () => {
  const STRAY = { clusterId: '5140abe1791dec39', memberId: 'e79171b4ffa14f40', leader: 'e79171b4ffa14f40' }
  const links = IDS.map((memberId, index) => ({
    name: nameOf(index),
    memberId,
    peers: index < 2 ? IDS.slice(0, 2) : [],
  }))
  const verdictExpecting = (clusterId: string) =>
    verdictOn({ links, expected: { ...expected, clusterId } }, withStatus(2, STRAY))

  it.each(['', CLUSTER])('is the cause of all other findings, with expect-cluster-id "%s"', (clusterId) => {
    const verdict = verdictExpecting(clusterId)
    expect(found(verdict).filter((text) => text.startsWith('cluster'))).toEqual([`cluster ${nameOf(2)}`])
    expect(found(verdict)).toContain(`peer-link ${nameOf(0)}`)
    expect(adviceFor(verdict)).toContain(
      `if ${nameOf(2)} should be in another cluster, correct hosts; otherwise stop`,
    )
    expect(new Set(verdict.findings.map(({ next }) => next))).toEqual(new Set([adviceFor(verdict)]))
  })

  it('is not healthy in the table and the metrics', () => {
    const verdict = verdictExpecting('')
    const { members } = clusterStatus(verdict, { from: 'hosts', members: [] })
    expect(members.slice(0, 3).map(({ health }) => health)).toEqual(['ok', 'ok', 'failing'])
    const metrics = renderMetrics({ operation: 'health', verdict, commitLatencies: [] } as unknown as Outcome)
    expect(metrics.match(/(?<=^etcd_deploy_member_healthy\S+ )\d/gm)).toEqual(['1', '1', '0'])
  })

  it('is not blamed if expect-cluster-id names its cluster', () =>
    expect(adviceFor(verdictExpecting(STRAY.clusterId))).not.toContain('aside'))
})

describe('a reset connection', () => {
  const RESET = 'read tcp 10.0.0.2:2379: read: connection reset by peer'
  const REFUSED = 'dial tcp 10.0.0.1:2379: connect: connection refused'
  const kindsWith = (...causes: readonly string[]) => {
    const endpoints = good.endpoints.map((one, at) =>
      causes[at] ? unhealthy(one, TIMEOUT, causes[at]) : one,
    )
    return verdictOn({ from: 'endpoints' }, { ...good, endpoints }).findings.map(({ kind }) => kind)
  }

  it('means "down" if another endpoint is healthy or refuses connections', () => {
    expect(kindsWith(REFUSED, RESET)).toEqual(['down', 'down'])
    expect(kindsWith(REFUSED, RESET, RESET)).toEqual(['down', 'down', 'down'])
  })

  it('means "tls" if every endpoint rejects the client', () =>
    expect(kindsWith(RESET, 'remote error: tls: bad certificate', RESET)).toEqual(['tls', 'tls', 'tls']))
})

const verdictWithRows = (rows: string, answers: ClusterAnswers) => {
  const context = {
    serviceName: 'etcd',
    isInContainer: false,
    hasUnknownPaths: false,
    sentMs: 0,
    receivedMs: 0,
  }
  const unit = ['ActiveState=active', 'LoadState=loaded', 'UnitFileState=enabled'].map(
    (line) => `unit\t${line}`,
  )
  const text = [...unit, 'now\t1', 'read\tfiles', 'read\tdisks', 'read\tmounts', rows].join('\n')
  return verdictOn({ members: [{}, {}, { host: ok(parseHostReadings(text, context)) }] }, answers)
}

describe('a member that cannot read its key', () => {
  const answers = withEndpoint(2, (one) => unhealthy(one, TIMEOUT, 'remote error: tls: internal error'))

  it('gets the advice to change the owner from a check as root', () => {
    const verdict = verdictWithRows('unreadable\t/ssl/key.pem\t998\n'.repeat(2), answers)
    expect(findingMessage(verdict.findings[0]!)).toMatchInlineSnapshot(
      `"etcd on etcd-10.0.0.3 has lost access to its files (another user owns /ssl/key.pem, so etcd cannot read it): run chown 998 /ssl/key.pem on etcd-10.0.0.3"`,
    )
    expect(adviceFor(verdict)).toBe(`run chown 998 /ssl/key.pem on ${nameOf(2)}`)
  })

  it('is blamed instead of client-cert by a check through endpoints', () =>
    expect(healthAdvice(verdictOn({ from: 'endpoints' }, answers), { queriedFrom: 'runner' })).toContain(
      'key and CA of the members named here',
    ))
})

it('a unit with both a flag and its variable gets a "boot" warning', () =>
  expect(verdictWithRows('shadowed\tETCD_NAME', good).findings.map(findingMessage)).toMatchInlineSnapshot(`
    [
      "etcd.service on etcd-10.0.0.3 would not start at boot (it sets both ETCD_NAME and its flag, which etcd refuses): remove one of them from the files that systemctl cat etcd shows on etcd-10.0.0.3, and run systemctl daemon-reload there",
    ]
  `))

describe('a unit that starts another binary than the running one', () => {
  const { version } = verdictWithRows('', good).endpoints[2]!
  const [minor] = /^3\.\d+/.exec(version)!

  it.each(['3.4.23', `${minor}.0`, '3.9.0'])('gets a "boot" warning if that is %s', (next) =>
    expect(verdictWithRows(`starts\t${next}`, good).findings.map(findingMessage)).toEqual([
      `${nameOf(2)} runs etcd ${version}, and would start as ${next}: do not restart it or reboot its host; run deploy with the version that you want, which checks that change and can roll it back`,
    ]),
  )

  it('gets no warning for a later patch', () =>
    expect(verdictWithRows(`starts\t${minor}.99`, good).findings).toEqual([]))

  it('is reported as not checked if its version is unknown', () =>
    expect(JSON.stringify(verdictWithRows('starts\t', good))).toContain('whose version is unknown'))
})

it('the advice for a member without a leader says that the others have one', () => {
  const answers = withStatus(2, { leader: '' })
  const endpoints = answers.endpoints.map((one, at) =>
    at === 2 ? { ...unhealthy(one, TIMEOUT), status: one.status } : one,
  )
  expect(adviceFor(verdictOn({}, { ...answers, endpoints }))).toContain('the others have a leader')
})

describe('a member that advertises a loopback URL', () => {
  const LOOPBACK = 'https://127.0.0.1:2379'
  const advertising = (...clientUrls: string[]) =>
    withMembers([member(0), member(1), { ...member(2), clientUrls }])

  it('gets a warning', () => {
    expect(verdictOn({}, advertising(LOOPBACK)).findings.map(findingMessage)).toMatchInlineSnapshot(`
      [
        "etcd-10.0.0.3 advertises only https://127.0.0.1:2379, so clients on other hosts that use the member list cannot reach it: set its --advertise-client-urls to an address that they reach, such as https://10.0.0.3:2379; the deploy operation corrects a unit that it has written",
      ]
    `)
    expect(found(verdictOn({ from: 'endpoints' }, advertising(LOOPBACK)))).toEqual([`settings ${urlOf(2)}`])
  })

  it('is reported as not checked if no member returns the member list', () => {
    const gaps = (...args: Parameters<typeof verdictOn>) =>
      (verdictOn(...args).unchecked ?? []).filter(({ text }) => text.startsWith('the advertised client URLs'))
    const answers = advertising(urlOf(2))
    expect(gaps({}, answers)).toEqual([])
    expect(gaps({}, { ...answers, members: { ok: false, reason: TIMEOUT } })).toHaveLength(1)
  })

  it('gets no warning if it advertises its address too, or is checked on loopback', () => {
    expect(found(verdictOn({}, advertising(LOOPBACK, urlOf(2))))).toEqual([])
    const { endpoints } = withEndpoint(2, (one) => ({ ...one, endpoint: LOOPBACK }))
    expect(found(verdictOn({}, { ...advertising(LOOPBACK), endpoints }))).toEqual([])
  })
})
