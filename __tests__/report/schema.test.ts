import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { Failure, failureFacts } from '../../src/failure.js'
import { makePlan } from '../../src/plan/make-plan.js'
import { shownPlan } from '../../src/plan/plan.js'
import { recordFacts } from '../../src/plan/record.js'
import { renderReportJson } from '../../src/report/json.js'
import { textOf } from '../docs/pages.js'
import { anyObserved } from '../plan/any-observed.js'
import * as w from '../plan/fixtures.js'
import { blockedPlan, bootstrapPlan, outcome } from './samples.js'
import { schemaFaults } from './schema.js'

const documentOf = (...args: Parameters<typeof outcome>): unknown =>
  JSON.parse(renderReportJson(outcome(...args))) as unknown

describe('docs/report.schema.json', () => {
  it.each([
    ['a deploy', documentOf({ plan: bootstrapPlan, planDigest: 'aa' })],
    ['a blocked deploy', documentOf({ plan: blockedPlan, healthy: false })],
    [
      'a failed deploy',
      documentOf({ failure: failureFacts(new Failure({ what: 'it broke', each: ['a'] })) }),
    ],
    ['a run that did not start', documentOf({ verdict: undefined, timings: [] })],
  ])('describes the report of %s', (_, document) => expect(schemaFaults(document)).toEqual([]))

  it('accepts a stage that a later release adds', () => {
    const report = documentOf({ plan: bootstrapPlan }) as { plan: { stages: object[] } }
    report.plan.stages.push({ kind: 'later', items: [{}] })
    expect(schemaFaults(report)).toEqual([])
  })

  // The generator writes {}, which accepts anything, for a type that it cannot follow.
  it('has a type for every field', () => {
    const untyped: string[] = []
    JSON.parse(textOf('docs/report.schema.json'), (key, value: object) => {
      if (key === 'properties')
        for (const [name, field] of Object.entries<object>({ ...value }))
          if (Object.keys(field).every((word) => word === 'description')) untyped.push(name)
      return value
    })
    expect(untyped).toEqual([])
  })

  it('describes the recorded facts and the plan for any observed state', async () => {
    await fc.assert(
      fc.property(anyObserved, (observed) => {
        const plan = shownPlan(makePlan(w.desired, observed, { now: w.now }))
        expect(schemaFaults(documentOf({ plan, recorded: recordFacts(w.desired, observed, w.now) }))).toEqual(
          [],
        )
      }),
      { numRuns: 100 },
    )
  })

  it.each([
    ['another schema version', { schema: 99 }, '/schema must be equal to constant'],
    ['a report without a verdict', { verdict: undefined }, " must have required property 'verdict'"],
    ['a string instead of a boolean', { healthy: 'yes' }, '/healthy must be boolean'],
  ])('rejects %s', (_, change, fault) =>
    expect(schemaFaults(JSON.parse(JSON.stringify({ ...(documentOf() as object), ...change })))).toContain(
      fault,
    ),
  )
})
