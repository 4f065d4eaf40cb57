import { describe, expect, it } from 'vitest'
import { type ClusterAnswers, ALARM_LIST_ERROR } from '../../src/cluster/status/answers.js'
import { healthAdvice } from '../../src/health/advice.js'
import { toAttempt, withAttempts } from '../../src/health/attempts.js'
import type { ReadLatency } from '../../src/health/latency.js'
import type { HealthVerdict } from '../../src/health/verdict.js'
import type { RunEtcdctl } from '../../src/etcd/api/etcdctl.js'
import { assessHealth, type HealthCollector, type ProbeResult } from '../../src/run/health/check.js'
import { clientCollector } from '../../src/run/health/client-collector.js'
import { endpoint, good, nameOf, unhealthy, urlOf, withEndpoint } from '../cluster/answers.fixture.js'
import { verdictOn } from '../health/readings.fixture.js'
import { ca, type Texts } from '../inputs/setting.js'
import { makeCa } from '../pki/openssl.js'
import { healthRun } from './health-run.fixture.js'

const HOSTS = { hosts: '10.0.0.1\n10.0.0.2\n10.0.0.3' }
const downAt = (index: number): ClusterAnswers =>
  withEndpoint(index, (answers) => unhealthy(answers, 'context deadline exceeded'))
const readsOf = (...latencies: number[]): ReadLatency[] =>
  latencies.map((latencyMs) => ({ latencyMs, latencyMethod: 'reads', slowestReadMs: latencyMs }))
const found = ({ findings }: HealthVerdict): string[] =>
  findings.map(({ kind, members }) => [kind, ...members].join(' '))

/** Each probe takes the next of `probes`, and the last one repeats. */
const check = async (probes: ClusterAnswers[], texts: Texts = {}, more: Partial<HealthCollector> = {}) => {
  const waits: ProbeResult[] = []
  const { verdict } = await assessHealth(healthRun({ ...HOSTS, ...texts }), {
    from: 'hosts',
    everyMs: 1,
    probe: async () => ({ answers: probes.length > 1 ? probes.shift()! : probes[0]! }),
    readDetails: async (waited) => (waits.push(waited), {}),
    ...more,
  })
  return { verdict, waits }
}

describe('a health check with several attempts', () => {
  it('warns about every member that failed before the check passed', async () => {
    const { verdict } = await check([downAt(2), downAt(1), good])
    expect(verdict.healthy).toBe(true)
    expect(found(verdict)).toEqual([`recovered ${nameOf(1)} ${nameOf(2)}`])
  })

  it('reports what failed, and for how long', () => {
    const attempts = [
      toAttempt(1000, 8000, verdictOn({}, downAt(1))),
      toAttempt(9000, 16_000, verdictOn({}, downAt(1))),
      toAttempt(21_000, 26_000, verdictOn({}, downAt(2))),
      toAttempt(27_000, 28_000, verdictOn({})),
    ]
    const { findings, waitedMs } = withAttempts(verdictOn({}), attempts, false)
    expect(waitedMs).toBe(25_000)
    expect(findings).toMatchObject([
      {
        severity: 'warning',
        cause: 'the check failed for 25.0 s, in 3 attempts, before it passed',
        evidence:
          `for 15.0 s, ${nameOf(1)} (${urlOf(1)}) is unhealthy: context deadline exceeded; ` +
          `for 5.0 s, ${nameOf(2)} (${urlOf(2)}) is unhealthy: context deadline exceeded`,
      },
    ])
  })

  it.each([
    [7000, []],
    [12_000, [`recovered ${nameOf(1)}`]],
  ])(
    'after a change, warns only if a member was slow to recover: down until %i ms gives %j',
    (atMs, findings) => {
      const attempts = [0, atMs].map((from) => toAttempt(from, from + 5000, verdictOn({}, downAt(1))))
      expect(found(withAttempts(verdictOn({}), attempts, true))).toEqual(findings)
    },
  )

  it('reports only the lasting problem if it fails', async () => {
    const { verdict } = await check([downAt(2), downAt(1)], { 'health-timeout': '1s' })
    expect(found(verdict)).toEqual([`down ${nameOf(1)}`])
  })
})

describe('max-latency', () => {
  const LIMIT = { 'max-latency': '500ms' }

  it('adds no reads and no finding to a healthy check', async () => {
    let rounds = 0
    const { verdict, waits } = await check([good], LIMIT, {
      measureLatency: async () => (rounds++, readsOf(2, 3, 4)),
    })
    expect([found(verdict), rounds, waits.length]).toEqual([[], 1, 1])
  })

  it('keeps the slowest read, and collects the details again after the wait', async () => {
    const rounds = [readsOf(2, 900, 4), readsOf(2, 900, 4)]
    const { verdict, waits } = await check([good], LIMIT, {
      measureLatency: async () => rounds.shift() ?? readsOf(2, 3, 4),
    })
    expect(found(verdict)).toEqual([`recovered ${nameOf(1)}`])
    expect(verdict.endpoints[1]).toMatchObject({ latencyMs: 3, slowestReadMs: 900 })
    expect(waits.map(({ passedFirstProbe }) => passedFirstProbe)).toEqual([true, false])
  })

  it.each([0, 1, 2])(
    'reports every slow member, even if only member %i was slow in the first reads',
    async (unlucky) => {
      const timeReads: HealthCollector['measureLatency'] = async (_, measured) =>
        readsOf(...[0, 1, 2].map((index) => (measured || index === unlucky ? 700 : 3)))
      const { verdict } = await check(
        [good],
        { ...LIMIT, 'health-timeout': '1s' },
        { measureLatency: timeReads },
      )
      expect(found(verdict)).toEqual([0, 1, 2].map((index) => `latency ${nameOf(index)}`))
    },
  )
})

describe('a slow member', () => {
  const slow = withEndpoint(1, () => ({
    ...unhealthy(endpoint(1), ALARM_LIST_ERROR),
    status: endpoint(1).status,
  }))

  it('gives the same findings whether or not its write times out', async () => {
    const timeReads: HealthCollector['measureLatency'] = async (_, measured) =>
      measured ? readsOf(700, 700, 700) : readsOf(3, 3, 3)
    const { verdict } = await check(
      [slow],
      { 'max-latency': '500ms', 'health-timeout': '1s' },
      { measureLatency: timeReads },
    )
    expect([...new Set(found(verdict))].sort()).toEqual([0, 1, 2].map((index) => `latency ${nameOf(index)}`))
  })

  it('gets 5 s for each query, however short health-timeout is', async () => {
    const timeouts = new Set<string | undefined>()
    const etcdctl: RunEtcdctl = async (argv) => {
      timeouts.add(argv.find((word) => word.startsWith('--command-timeout')))
      return { code: 1, stdout: '', stderr: 'no answer' }
    }
    const probe = { endpoints: [{ endpoint: urlOf(0), name: '' }], etcdctls: [etcdctl] }
    await clientCollector(healthRun({ 'health-timeout': '1s' }), probe, {}).probe()
    expect([...timeouts]).toEqual(['--command-timeout=5000ms'])
  })

  it('is not down if it has served the read', () => {
    const verdict = verdictOn({}, slow)
    expect(found(verdict)).toEqual([`latency ${nameOf(1)}`])
    expect(healthAdvice(verdict, { queriedFrom: 'hosts' })).toContain('diagnose')
  })
})

it.each([
  ['warns of a client-cert that expires within renew-before', 5, ['certificates']],
  ['accepts a client-cert that lasts longer', 60, []],
  ['accepts a client-cert that was issued for one job', 1, []],
])('a health check %s', async (_, days, kinds) => {
  const extensions = ['basicConstraints=CA:FALSE', 'extendedKeyUsage=clientAuth']
  const { certPem, keyPem } = makeCa({ subject: '/CN=monitor', issuer: ca, extensions, days })
  const { verdict } = await check([good], {
    'ca-cert': ca.certPem,
    'client-cert': certPem,
    'client-key': keyPem,
  })
  expect(found(verdict)).toEqual(kinds)
  for (const { cause } of verdict.findings) expect(cause).toMatch(/^client-cert expires in [45] days/)
})
