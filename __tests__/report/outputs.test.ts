import * as fc from 'fast-check'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { shownPlan, type ShownPlan } from '../../src/plan/plan.js'
import { OUTPUT_NAMES, renderOutputs } from '../../src/report/outputs.js'
import {
  blockedPlan,
  bootstrapPlan,
  endpoint,
  outcome,
  rollPlan,
  unhealthyEndpoint,
  verdict,
} from './samples.js'

const JSON_OUTPUTS = ['latencies', 'commit-latencies', 'endpoints', 'members', 'plan'] as const

describe("rendering the action's outputs", () => {
  it.each<readonly [ShownPlan | undefined, string]>([
    [undefined, ''],
    [{ kind: 'ready', stages: [], summary: 'nothing to change' }, 'none'],
    [bootstrapPlan, 'bootstrap'],
    [rollPlan, 'change'],
    [blockedPlan, 'blocked'],
  ])('sets plan-kind for each kind of plan', (plan, kind) => {
    expect(renderOutputs(outcome({ plan }))['plan-kind']).toBe(kind)
  })

  it('renders the results of a healthy run', () => {
    const outputs = renderOutputs(
      outcome({
        plan: shownPlan({ ...bootstrapPlan, units: [{ member: 'm', text: 'a whole unit' }] }),
        changed: true,
        certificateDaysLeft: 3649,
        reportPath: '/tmp/report.json',
      }),
    )
    expect(outputs).toMatchObject({
      healthy: 'true',
      changed: 'true',
      'max-latency-ms': '3.5',
      'cluster-id': 'cdf818194e3a8c32',
      leader: '8e9e05c521646941',
      version: '3.6.14',
      'plan-kind': 'bootstrap',
      'plan-summary': 'bootstrap 1 member with etcd 3.6.14',
      'certificate-days-left': '3649',
      report: '/tmp/report.json',
      failure: '',
    })
    expect(JSON.parse(outputs.latencies)).toEqual({
      'https://192.168.1.1:2379': 1.5,
      'https://192.168.1.2:2379': 2.5,
      'https://192.168.1.3:2379': 3.5,
    })
    const { stages, summary } = bootstrapPlan
    // The text of the units is omitted.
    expect(JSON.parse(outputs.plan)).toEqual({
      kind: 'bootstrap',
      stages: stages.map((stage) => (stage.kind === 'bootstrap' ? { ...stage, kind: 'found' } : stage)),
      summary,
      differences: [],
      findings: [],
    })
    expect(JSON.parse(renderOutputs(outcome({ plan: blockedPlan })).plan)).toMatchObject({
      differences: [{ member: 'etcd-192.168.1.1', what: 'version', detail: 'runs 3.5.16, expected 3.6.14' }],
    })
  })

  it('has no latency for an endpoint that was not timed, and reports its error', () => {
    const outputs = renderOutputs(
      outcome({
        healthy: false,
        failure: { what: 'it failed' },
        verdict: verdict({
          healthy: false,
          endpoints: [endpoint(1), unhealthyEndpoint(2, 'context deadline exceeded')],
        }),
      }),
    )
    expect(outputs.healthy).toBe('false')
    expect(outputs.failure).toBe('it failed.')
    expect(JSON.parse(outputs.latencies)).toEqual({
      'https://192.168.1.1:2379': 1.5,
    })
    expect(JSON.parse(outputs.endpoints)[1]).toMatchObject({
      healthy: false,
      tookMs: null,
      error: 'context deadline exceeded',
    })
  })

  it('renders the write gap and the snapshot, or empty strings if there are none', () => {
    const outputs = renderOutputs(
      outcome({
        planDigest: 'ab12',
        writeGap: { longestMs: 812, failed: 0 },
        snapshot: {
          path: '/b/s.db',
          member: 'm1',
          sha256: 'cd',
          revision: '9007199254740993',
          copy: 'b/s.db',
        },
      }),
    )
    expect(outputs).toMatchObject({
      'plan-digest': 'ab12',
      'max-write-gap-ms': '812',
      'failed-writes': '0',
      snapshot: '/b/s.db',
      'snapshot-sha256': 'cd',
      'snapshot-revision': '9007199254740993',
      'snapshot-file': 'b/s.db',
    })
    const none = renderOutputs(outcome())
    for (const name of [
      'plan-kind',
      'plan-digest',
      'max-write-gap-ms',
      'failed-writes',
      'snapshot',
      'snapshot-sha256',
      'snapshot-revision',
      'snapshot-file',
    ] as const)
      expect(none[name]).toBe('')
    for (const operation of ['plan', 'backup'] as const)
      expect(renderOutputs(outcome({ operation, verdict: undefined, healthy: false })).healthy).toBe('')
  })

  it('takes cluster-id from the plan if there was no health check', () => {
    const plan = { ...bootstrapPlan, clusterId: 'cdf818194e3a8c32' }
    const outputs = renderOutputs(outcome({ operation: 'plan', verdict: undefined, plan }))
    expect(outputs['cluster-id']).toBe('cdf818194e3a8c32')
  })

  it.each([
    [{ operation: 'deploy', remaining: ['m2', 'm3'] }, '["m2","m3"]'],
    [{ operation: 'plan', remaining: [] }, '[]'],
    [{ operation: 'deploy' }, 'null'],
    [{ operation: 'health' }, ''],
  ] as const)('sets the remaining output for the result %j to %s', (known, text) =>
    expect(renderOutputs(outcome(known)).remaining).toBe(text),
  )

  it('keeps 64-bit numbers exact', () => {
    expect(JSON.parse(renderOutputs(outcome()).endpoints)[0].raftIndex).toBe('18446744073709551615')
  })

  it('gives commit latencies by endpoint', () => {
    const commitLatencies = [{ endpoint: 'https://192.168.1.1:2379', p50: 3, p99: 9, max: 12.5 }]
    expect(JSON.parse(renderOutputs(outcome({ commitLatencies }))['commit-latencies'])).toEqual({
      'https://192.168.1.1:2379': { p50: 3, p99: 9, max: 12.5 },
    })
  })

  it('has the same names and valid JSON for any outcome', async () => {
    await fc.assert(
      fc.property(
        fc.record({
          healthy: fc.boolean(),
          changed: fc.boolean(),
          verdict: fc.option(
            fc
              .record({
                endpoints: fc.subarray([endpoint(1), unhealthyEndpoint(2, 'no route'), endpoint(3)]),
              })
              .map(verdict),
            { nil: undefined },
          ),
          plan: fc.constantFrom(undefined, bootstrapPlan, blockedPlan),
          failure: fc.option(fc.record({ what: fc.string() }), { nil: undefined }),
          certificateDaysLeft: fc.option(fc.integer(), { nil: undefined }),
        }),
        (facts) => {
          const outputs = renderOutputs(outcome(facts))
          expect(Object.keys(outputs)).toEqual([...OUTPUT_NAMES])
          for (const value of Object.values(outputs)) expect(value).toBeTypeOf('string')
          for (const name of JSON_OUTPUTS) JSON.parse(outputs[name])
        },
      ),
    )
  })

  it('has exactly the outputs that action.yml declares', () => {
    const declared = Object.keys(parse(readFileSync('action.yml', 'utf8')).outputs)
    expect([...OUTPUT_NAMES].sort()).toEqual(declared.sort())
  })
})
