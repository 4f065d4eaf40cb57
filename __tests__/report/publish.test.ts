import type { Schema } from 'ts-json-schema-generator'
import { describe, expect, it } from 'vitest'
import { publishedSchema } from '../../script/generators/published-schema.js'
import { planRun } from '../../src/plan/make-plan.js'
import { shownPlan } from '../../src/plan/plan.js'
import { type RecordedFacts, recordFacts } from '../../src/plan/record.js'
import { renderReportJson, type ReportDocument } from '../../src/report/json.js'
import type { Outcome } from '../../src/report/outcome.js'
import { renderOutputs } from '../../src/report/outputs.js'
import { parseRecorded } from '../../src/report/recorded.js'
import { toReleasedNames } from '../../src/report/released-names.js'
import { makeSecretRegistry, redactAll } from '../../src/report/redact.js'
import { replay } from '../../src/report/replay.js'
import { textOf } from '../docs/pages.js'
import { running } from '../plan/change/fixtures.js'
import * as w from '../plan/fixtures.js'
import { outcome } from './samples.js'

/** Fields whose keys are data. */
const MAPS = new Set(['variables', 'layouts', 'services', 'set'])

/** Adds the field `internal` to every object at any depth. */
const withInternal = <T>(data: T, internal: unknown = { list: [1] }): T =>
  JSON.parse(JSON.stringify(data), (name, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value) && !MAPS.has(name)
      ? { ...value, internal }
      : value,
  ) as T

const observed = running('3.4.23', '3.4.23', '3.4.23')
const plan = shownPlan(planRun(w.desired, observed, { now: w.now }).plan)
const facts = (internal?: unknown): RecordedFacts =>
  recordFacts(withInternal(w.desired, internal), withInternal(observed, internal), w.now)
const reportOf = (results: Outcome): ReportDocument => JSON.parse(renderReportJson(results)) as ReportDocument

describe('internal fields of the desired and observed state in a JSON report', () => {
  it('appear only in replayData', () => {
    const { replayData, ...others } = reportOf(outcome({ recorded: facts() })).recorded!
    expect(others).toEqual(toReleasedNames(recordFacts(w.desired, observed, w.now)))
    expect(replayData).toMatchObject({ version: 1 })
  })

  it('are restored for a replay', () =>
    expect(parseRecorded(reportOf(outcome({ recorded: facts() })).recorded!)).toEqual(facts()))

  it('include isPod, which a report of 1.1.0 shows only in runBy', () => {
    const owners = ['the static pod /etcd.yaml', 'the container kubepods/abc', 'the container etcd']
    const hosts = observed.hosts.map((host, index) => ({ ...host, runBy: owners[index]! }))
    const replayed = parseRecorded(recordFacts(w.desired, { ...observed, hosts }, w.now)).observed
    expect(replayed.hosts.map(({ isPod }) => isPod)).toEqual([true, true, undefined])
  })

  it.each([
    ['a variable', 'PASSWORD=hunter2'],
    ['a command line', { argv: ['etcd', 'hunter2'] }],
    ['a unit', { unitText: 'Environment=A=hunter2' }],
  ])('hide a secret in %s', (_, internal) => {
    const report = renderReportJson(outcome({ recorded: facts(internal) }))
    expect(report).not.toContain('hunter2')
    expect(report).toContain('"hides": true')
  })

  it('hide the secret inputs of the run', () => {
    const secrets = makeSecretRegistry()
    secrets.add('hunter2')
    const report = renderReportJson(redactAll(outcome({ recorded: facts('hunter2') }), secrets))
    expect(report).not.toContain('hunter2')
    expect(report).toContain('"internal": "***"')
  })
})

describe("internal fields of a run's results", () => {
  const results = outcome({
    plan,
    before: observed.cluster!.statuses,
    failure: { what: 'it broke', advice: [{ isFirst: true }] },
  })

  it('stay out of the report', () => expect(reportOf(withInternal(results))).toEqual(reportOf(results)))

  it('stay out of the outputs', () =>
    expect(renderOutputs(withInternal(results))).toEqual(renderOutputs(results)))
})

describe('replaying a JSON report', () => {
  it('reproduces the plan in a report without replayData', () =>
    expect(replay(textOf('__tests__/report/report-1.1.0.json'))).toMatchObject({ same: true }))

  it('refuses replay data of a later version', () => {
    const report = reportOf(outcome({ plan, recorded: facts() }))
    const text = JSON.stringify({ ...report, recorded: { ...report.recorded, replayData: { version: 2 } } })
    expect(() => replay(text)).toThrow('its replay data has version 2, which needs a newer release')
  })
})

describe('the schema generator', () => {
  const text = textOf('docs/report.schema.json')
  const edited = (edit: (definitions: Record<string, Schema>) => unknown): Schema => {
    const schema = JSON.parse(text) as Schema
    edit(schema.definitions as Record<string, Schema>)
    return schema
  }

  it('writes the same file after every type has gained an internal field', () => {
    const schema = JSON.parse(text, (name, node: Schema | null) =>
      node?.type === 'object' && node.properties && !node.additionalProperties && name !== 'ReplayData'
        ? {
            ...node,
            properties: { internal: { $ref: '#/definitions/Internal' }, ...node.properties },
            required: ['internal', ...(node.required ?? [])],
          }
        : node,
    ) as Schema
    schema.definitions = { Internal: { type: 'string' }, ...schema.definitions }
    expect(`${JSON.stringify(publishedSchema(schema), undefined, 2)}\n`).toBe(text)
  })

  it('fails if a published field was removed', () =>
    expect(() =>
      publishedSchema(edited((types) => delete types['MountFact']!.properties!['noexec'])),
    ).toThrow('MountFact.noexec'))

  it('fails if a published field would expose an unlisted object', () => {
    const object: Schema = { type: 'object', properties: { internal: { type: 'string' } } }
    expect(() =>
      publishedSchema(edited((types) => (types['MountFact']!.properties!['noexec'] = object))),
    ).toThrow('MountFact.noexec is an object')
  })
})
