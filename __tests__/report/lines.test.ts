import { describe, expect, it } from 'vitest'
import { renderReportJson } from '../../src/report/json.js'
import { finalSentence, planLines, verdictLines } from '../../src/report/lines.js'
import {
  problemsOfKind,
  blockedPlan,
  bootstrapPlan,
  endpoint,
  outcome,
  unhealthyEndpoint,
  verdict,
} from './samples.js'

describe('the log of a health check', () => {
  it('prints the lines of etcdctl endpoint health, in order', () => {
    const endpoints = [endpoint(1, { took: '2.210885ms' }), unhealthyEndpoint(2, 'context deadline exceeded')]
    expect(
      verdictLines(
        verdict({
          healthy: false,
          endpoints,
          problems: problemsOfKind('leader', ['no leader is agreed on']),
        }),
      ),
    ).toEqual([
      'https://192.168.1.1:2379 is healthy: successfully committed proposal: took = 2.210885ms',
      'https://192.168.1.2:2379 is unhealthy: failed to commit proposal: context deadline exceeded',
      'problem: no leader is agreed on',
    ])
  })

  it('has one line for all rules that could not read a member that is down', () => {
    const down = unhealthyEndpoint(2, 'connection refused')
    const item = (text: string, ...members: string[]) => ({ kind: text, text, members })
    const unchecked = [item('clocks', down.name), item('disks', down.name), item('settings', down.name, 'm1')]
    expect(verdictLines(verdict({ endpoints: [endpoint(1), down], unchecked })).slice(2)).toEqual([
      `not checked: 2 rules on ${down.name}, which is down`,
      'not checked: settings',
    ])
  })
})

describe('the log of a plan', () => {
  it('marks additions with +, and shows a single member by name', () => {
    expect(planLines(bootstrapPlan)).toEqual([
      'bootstrap 1 member with etcd 3.6.14',
      '  + write unit on etcd-192.168.1.1: there is none',
      '  + start etcd-192.168.1.1: all at once',
      '    wait for etcd-192.168.1.1: its unit asks for its log',
    ])
  })

  it('lists every reason that blocks a plan', () => {
    expect(planLines(blockedPlan)).toEqual([
      'existing cluster differs from what is asked',
      '  - etcd-192.168.1.1: version: runs 3.5.16, expected 3.6.14',
      '  - etcd-192.168.1.2: no systemd; choose another host',
    ])
  })
})

describe('the last log line of a run', () => {
  const cases: readonly [name: string, of: Parameters<typeof outcome>[0], expected: string][] = [
    ['reports that nothing was changed', {}, '3 of 3 endpoints healthy, nothing was changed (2.0 s).'],
    [
      'reports that the plan was applied',
      { changed: true },
      'Applied the plan; 3 of 3 endpoints healthy (2.0 s).',
    ],
    [
      'reports the healthy endpoints after a health check',
      { operation: 'health' },
      '3 of 3 endpoints healthy (2.0 s).',
    ],
    [
      'reports healthy endpoints in an unhealthy cluster',
      { operation: 'health', healthy: false },
      '3 of 3 endpoints healthy, but the cluster is not healthy (2.0 s).',
    ],
    [
      'reports unknown health if there was no check',
      { healthy: false, verdict: undefined },
      'The health of the cluster is unknown, nothing was changed (2.0 s).',
    ],
  ]
  it.each(cases)('%s', (_, of, expected) => {
    expect(finalSentence(outcome(of))).toBe(expected)
  })
})

describe('the JSON report', () => {
  it('contains the whole outcome, with null for unknown values', () => {
    const report = JSON.parse(renderReportJson(outcome({ plan: bootstrapPlan })))
    expect(report).toMatchObject({
      schema: 3,
      operation: 'deploy',
      healthy: true,
      failure: null,
      failed: null,
      certificateDaysLeft: null,
      plan: { kind: 'bootstrap' },
      verdict: { clusterId: 'cdf818194e3a8c32' },
    })
    expect(report.timings).toHaveLength(2)
  })
})
