import { describe, expect, it } from 'vitest'
import { evaluateHealth } from '../../src/health/evaluate.js'
import { METRICS_PORT_CLOSED } from '../../src/health/metrics-port.js'
import { unavailable } from '../../src/health/reading.js'
import type { Outcome } from '../../src/report/outcome.js'
import { renderOutputs } from '../../src/report/outputs.js'
import {
  expected,
  failed,
  IDS,
  nameOf,
  ok,
  unhealthy,
  urlOf,
  withEndpoint,
  withStatus,
} from '../cluster/answers.fixture.js'
import { metricsAfter } from '../health/metrics.fixture.js'
import { verdictOn } from '../health/readings.fixture.js'
import { outcome } from './samples.js'

const targets = [0, 1, 2].map((index) => ({ name: nameOf(index), endpoint: urlOf(index) }))
const outputsOf = (more: Partial<Outcome>) =>
  renderOutputs(outcome({ operation: 'health', clusterName: 'production', healthy: false, targets, ...more }))
const samplesOf = (more: Partial<Outcome>): string[] => outputsOf(more).metrics.match(/^etcd.*/gm) ?? []
/** Returns the series that do not depend on what the check can read. */
const seriesOf = (more: Partial<Outcome>): string[] =>
  samplesOf(more).flatMap((line) =>
    /_(?:unchecked|certificate|database)_/.test(line) ? [] : line.split(' ')[0]!,
  )

const lastDown = withEndpoint(2, (answers) => unhealthy(answers, 'context deadline exceeded'))
const reads = [{ latencyMs: 0.8, latencyMethod: 'reads', slowestReadMs: 12 } as const]

const withoutRoot: Partial<Outcome> = {
  statusDetails: { from: 'metrics', members: [] },
  verdict: evaluateHealth({
    from: 'metrics',
    expected,
    metricsAnswers: [0, 1, 2].map((index) => ({
      name: nameOf(index),
      endpoint: `http://127.0.0.1:2381 on 10.0.0.${index + 1}`,
      ...(index === 2
        ? { report: failed(METRICS_PORT_CLOSED), check: undefined }
        : {
            report: ok({
              memberId: IDS[index]!,
              version: '3.6.14',
              hasLeader: true,
              isLeader: index === 0,
              isLearner: false,
              dbSize: 20480,
              dbSizeQuota: undefined,
              peers: [],
            }),
            check: { error: '', tookMs: 4, alarm: '' },
          }),
    })),
  }),
}

describe('the metrics output', () => {
  it('has no latency for a member that is down, and marks upper bounds', () => {
    const verdict = { ...verdictOn({ readLatencies: reads }, lastDown), waitedMs: 61_500 }
    const commitLatencies = [{ endpoint: urlOf(0), p50: 5, p99: 9, max: 9 }]
    const [upToLatencies] = outputsOf({ verdict, commitLatencies }).metrics.split(
      '# HELP etcd_deploy_database',
    )
    expect(upToLatencies).toMatchInlineSnapshot(`
      "# HELP etcd_deploy_healthy Whether the run passed.
      # TYPE etcd_deploy_healthy gauge
      etcd_deploy_healthy{cluster="production"} 0
      # HELP etcd_deploy_last_run_timestamp_seconds When the run started.
      # TYPE etcd_deploy_last_run_timestamp_seconds gauge
      etcd_deploy_last_run_timestamp_seconds{cluster="production"} 1787220000
      # HELP etcd_deploy_warnings Number of warnings of the health rules.
      # TYPE etcd_deploy_warnings gauge
      etcd_deploy_warnings{cluster="production"} 0
      # HELP etcd_deploy_wait_seconds Time until the end of the last failed attempt.
      # TYPE etcd_deploy_wait_seconds gauge
      etcd_deploy_wait_seconds{cluster="production"} 61.5
      # HELP etcd_deploy_member_healthy Whether the member was found healthy.
      # TYPE etcd_deploy_member_healthy gauge
      etcd_deploy_member_healthy{cluster="production",member="etcd-10.0.0.1",endpoint="https://10.0.0.1:2379"} 1
      etcd_deploy_member_healthy{cluster="production",member="etcd-10.0.0.2",endpoint="https://10.0.0.2:2379"} 1
      etcd_deploy_member_healthy{cluster="production",member="etcd-10.0.0.3",endpoint="https://10.0.0.3:2379"} 0
      # HELP etcd_deploy_read_latency_seconds Time of a linearizable read.
      # TYPE etcd_deploy_read_latency_seconds gauge
      etcd_deploy_read_latency_seconds{cluster="production",member="etcd-10.0.0.1",endpoint="https://10.0.0.1:2379"} 0.0008
      etcd_deploy_read_latency_seconds{cluster="production",member="etcd-10.0.0.2",endpoint="https://10.0.0.2:2379"} 0.002211
      # HELP etcd_deploy_read_latency_max_seconds Slowest read that was timed in any attempt.
      # TYPE etcd_deploy_read_latency_max_seconds gauge
      etcd_deploy_read_latency_max_seconds{cluster="production",member="etcd-10.0.0.1",endpoint="https://10.0.0.1:2379"} 0.012
      etcd_deploy_read_latency_max_seconds{cluster="production",member="etcd-10.0.0.2",endpoint="https://10.0.0.2:2379"} 0.002211
      # HELP etcd_deploy_read_latency_is_upper_bound Whether the read latency includes connection setup or the network path to the member.
      # TYPE etcd_deploy_read_latency_is_upper_bound gauge
      etcd_deploy_read_latency_is_upper_bound{cluster="production",member="etcd-10.0.0.1",endpoint="https://10.0.0.1:2379"} 0
      etcd_deploy_read_latency_is_upper_bound{cluster="production",member="etcd-10.0.0.2",endpoint="https://10.0.0.2:2379"} 1
      # HELP etcd_deploy_commit_latency_seconds Median time of the writes of commit-probe.
      # TYPE etcd_deploy_commit_latency_seconds gauge
      etcd_deploy_commit_latency_seconds{cluster="production",member="etcd-10.0.0.1",endpoint="https://10.0.0.1:2379"} 0.005
      # HELP etcd_deploy_commit_latency_is_upper_bound Whether the commit latency includes process startup or the network path to the member.
      # TYPE etcd_deploy_commit_latency_is_upper_bound gauge
      etcd_deploy_commit_latency_is_upper_bound{cluster="production",member="etcd-10.0.0.1",endpoint="https://10.0.0.1:2379"} 0
      "
    `)
  })

  it('counts the findings of every kind, the lasting risks among them, and the rules that were not checked', () => {
    const members = [{ settingRisks: ok(['a risk']), certificates: unavailable('it is unreadable') }]
    const samples = samplesOf({ verdict: verdictOn({ members }, lastDown) }).filter((line) =>
      line.includes('kind='),
    )
    expect(samples.filter((line) => !line.endsWith(' 0'))).toEqual([
      'etcd_deploy_findings{cluster="production",kind="down"} 1',
      'etcd_deploy_findings{cluster="production",kind="settings"} 1',
      'etcd_deploy_risks{cluster="production",kind="settings"} 1',
      'etcd_deploy_unchecked_rules{cluster="production",kind="certificates"} 1',
    ])
    expect(samples).toContain('etcd_deploy_findings{cluster="production",kind="leader-changes"} 0')
  })

  it("has each member's certificate days, database size and quota, if they were read", () => {
    const statusDetails = { from: 'hosts', members: [{ of: nameOf(0), certificateDaysLeft: 2 }] } as const
    const noQuota = withStatus(1, { dbSizeQuota: -1 })
    const samples = samplesOf({ verdict: verdictOn({}, noQuota), statusDetails })
    const ofMember = (index: number) =>
      samples
        .filter((line) => /certificate|database_/.test(line) && line.includes(urlOf(index)))
        .map((line) => line.replace(/\{.*\}/, ''))
    expect(ofMember(0)).toEqual([
      'etcd_deploy_certificate_remaining_seconds 172800',
      expect.stringMatching(/^etcd_deploy_database_size_bytes [1-9]/),
      'etcd_deploy_database_quota_bytes 8589934592',
    ])
    expect(ofMember(1)).toEqual([expect.stringContaining('size_bytes')])
  })

  it('has the quota of a release before 3.6 from its metrics', () => {
    const { metrics } = metricsAfter({})
    const members = [{ metrics: ok({ ...(metrics?.ok ? metrics.value : undefined)!, quota: 4096 }) }]
    const verdict = verdictOn({ members }, withStatus(0, { dbSizeQuota: undefined }))
    expect(samplesOf({ verdict }).find((line) => line.includes('quota_bytes'))).toMatch(/ 4096$/)
  })

  it('has the same series in every mode', () => {
    const asRoot = seriesOf({ verdict: verdictOn({}, lastDown) })
    const unnamed = {
      ...lastDown,
      endpoints: lastDown.endpoints.map((answers) => ({ ...answers, name: '' })),
    }
    expect(seriesOf({ verdict: verdictOn({ from: 'endpoints' }, unnamed) })).toEqual(asRoot)
    expect(seriesOf(withoutRoot)).toEqual(asRoot)
  })

  it('has a health of 0 for each member if no host answers', () => {
    expect(samplesOf({ verdict: undefined, clusterName: undefined, targets: targets.slice(0, 1) })).toEqual([
      'etcd_deploy_healthy{cluster="default"} 0',
      'etcd_deploy_last_run_timestamp_seconds{cluster="default"} 1787220000',
      `etcd_deploy_member_healthy{cluster="default",member="${nameOf(0)}",endpoint="${urlOf(0)}"} 0`,
    ])
  })

  it('has no per-member series if a deploy fails before its health check', () => {
    expect(samplesOf({ operation: 'deploy', verdict: undefined }).join()).not.toContain('member')
  })

  it.each(['plan', 'backup', 'diagnose'] as const)('is empty for %s', (operation) => {
    expect(outputsOf({ operation }).metrics).toBe('')
  })

  it('escapes the name of a member', () => {
    const odd = [{ name: 'a"} 1\n\\\r', endpoint: 'b' }]
    expect(samplesOf({ verdict: undefined, targets: odd }).at(-1)).toContain(
      String.raw`member="a\"} 1\n\\ ",endpoint="b"} 0`,
    )
  })
})

it('the latencies output omits a stopped member in a check without root', () => {
  const outputs = outputsOf(withoutRoot)
  expect(JSON.parse(outputs.latencies)).toEqual({
    'http://127.0.0.1:2381 on 10.0.0.1': 4,
    'http://127.0.0.1:2381 on 10.0.0.2': 4,
  })
  expect(outputs['max-latency-ms']).toBe('4')
  expect(JSON.parse(outputs.endpoints)[2]).toMatchObject({ latencyMethod: null })
})

it('the latencies output is empty if no host answers a health check', () => {
  expect(outputsOf({ verdict: undefined })).toMatchObject({ latencies: '{}', 'max-latency-ms': '' })
})
